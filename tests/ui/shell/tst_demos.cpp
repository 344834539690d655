// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The recorded demos in the window. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "connect/demomenu.h"
#include "core/lists.h"
#include "graph/graphview.h"
#include "ui/shell/uiharness.h"
#include "ui/workflow/user.h"

namespace tst_demos {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

class TestDemos : public QObject {
    Q_OBJECT

private slots:
    void showsItsFaultInASmallWindow_data()
    {
        QTest::addColumn<int>("entry");
        QTest::addColumn<QString>("cause");
        QTest::addColumn<bool>("hasPacketPath");
        QTest::newRow("certificates") << 1 << "etcd-cert-expired" << false;
        QTest::newRow("vxlan") << 2 << "firewall-rule-drops-test-traffic" << true;
        QTest::newRow("bad-edit") << 3 << "static-pod-manifest-invalid" << false;
        QTest::newRow("workloads") << 4 << "derived.workloads.image-absent" << false;
        QTest::newRow("quorum") << 5 << "etcd-quorum-lost" << false;
    }

    void showsItsFaultInASmallWindow()
    {
        QFETCH(const int, entry);
        const test::UiHarness harness(u"ru"_s);
        const test::User user(*harness.window, test::User::Input::Mouse);
        harness.window->resize(1280, 720);
        harness.window->show();
        harness.window->findChild<DemoMenu *>()->actions().at(entry)->trigger();
        QVERIFY(user.waitFor<QAbstractButton>("Демозапись", 20'000));
        QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->isBusy() && harness.window->isSettled(), 60'000);
        QTest::qWait(100); // layouts pick up new text one at a time
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            harness.window->grab().save(
                u"%1/demo-%2.png"_s.arg(directory, QLatin1String(QTest::currentDataTag())));
        }
        QTEST(harness.investigation->diagnosis().causes.value(0).id, "cause");
        const int zoom = harness.window->findChild<GraphView *>()->zoomPercent();
        QVERIFY2(zoom >= 90, qPrintable(QString::number(zoom)));
        const QWidget *path = harness.find<QWidget>("verdictPath");
        QTEST(path->isVisible(), "hasPacketPath");
        if (path->isVisible()) {
            QVERIFY(user.press("Путь пакета"));
            QCOMPARE(harness.window->page(), Page::Network);
        }
    }
};

QTEST_MAIN(TestDemos)

} // namespace tst_demos

#include "tst_demos.moc"
