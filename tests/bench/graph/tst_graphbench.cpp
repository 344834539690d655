// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "graph/graphpanel.h"
#include "graph/graphview.h"
#include "pluginhost/pluginhost.h"
#include "ui/graph/graphsample.h"

#include <QTest>

#include <ctime>

namespace tst_graphbench {

using namespace gordian;

class TestGraphBench : public QObject {
    Q_OBJECT

private slots:
    void twoHundredNodes()
    {
        PluginHost plugins;
        QVERIFY(plugins.load({}, {}).has_value());
        const Diagnosis diagnosis = test::brokenCluster(plugins.knowledge(), 200);
        const Phrases phrases(QStringLiteral("en"));
        ui::GraphPanel panel;
        panel.resize(1010, 560);
        panel.show();
        QVERIFY(QTest::qWaitForWindowExposed(&panel));
        const auto measure = [&](const char *name, const std::function<void()> &action) {
            const std::clock_t start = std::clock();
            action();
            panel.repaint();
            qInfo("%s and paint: %.1f ms of CPU time", name,
                  1000.0 * double(std::clock() - start) / CLOCKS_PER_SEC);
        };
        measure("load", [&] { panel.setDiagnosis(diagnosis, {}, phrases); });
        measure("resize", [&] { panel.resize(1000, 550); });
        measure("zoom", [&] { panel.view()->zoomIn(); });
        measure("open a node", [&] { panel.setCurrent(QStringLiteral("w150/kubelet")); });
        QCOMPARE(panel.view()->picture().node, QStringLiteral("w150"));
        measure("open the list", [&] { panel.setMode(ui::GraphPanel::Mode::List); });
    }
};

QTEST_MAIN(TestGraphBench)

} // namespace tst_graphbench

#include "tst_graphbench.moc"
