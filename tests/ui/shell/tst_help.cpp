// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests cause help pages in the real window.

#include "shared/messagebar.h"
#include "shell/help/knowledgepanel.h"
#include "ui/shell/uiharness.h"

#include "knowledge/runbookindex.h"

#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>
#include <QTextBrowser>

namespace tst_help {

class TestHelp : public QObject {
    Q_OBJECT

private slots:
    void aPackIsApprovedInTheWindow()
    {
        using namespace gordian;
        test::UiHarness harness;
        QFile pack(harness.directory.filePath(QStringLiteral("own.yaml")));
        QVERIFY(pack.open(QIODevice::WriteOnly));
        pack.write("probes:\n  own.hello: {component: kubelet, title: Hello, run: echo hello}\n");
        pack.close();
        PluginHost plugins;
        QVERIFY(plugins.load({}, {harness.directory.path()}) && plugins.failures().isEmpty());
        Investigation investigation(plugins, harness.transports);
        ui::MainWindow window(investigation, *harness.checker, *harness.words, *harness.theme);
        Node node;
        node.endpoint = {{}, QStringLiteral("127.0.0.1"), 1};
        window.analyze(node);
        QVERIFY(window.messages().text().contains(u"is not approved"));
        QTRY_VERIFY(!investigation.isCollecting());

        const ui::KnowledgePanel panel(plugins, harness.words->phrases(), nullptr);
        QVERIFY(panel.findChild<QPlainTextEdit *>(QStringLiteral("packCommands"))
                    ->toPlainText()
                    .contains(u"run: echo hello"));
        const QVector<Probe> &probes = plugins.knowledge().probes();
        QVERIFY(plugins.approvals().runnable(probes) != probes);
        panel.findChild<QPushButton *>(QStringLiteral("approvePack"))->click();
        QVERIFY(plugins.approvals().runnable(probes) == probes);
    }

    void aCauseIsFoundByItsMessage()
    {
        gordian::test::UiHarness harness;
        harness.window->show();
        QVERIFY(QTest::qWaitForWindowActive(harness.window.get()));
        QTest::keyClick(harness.window.get(), Qt::Key_F1);
        const auto *panel = harness.find<QDialog>("causesPanel");
        QVERIFY(panel);
        auto *search = panel->findChild<QLineEdit *>();
        auto *page = panel->findChild<QTextBrowser *>();
        const auto *list = panel->findChild<QListWidget *>();
        QCOMPARE(list->count(), harness.plugins.knowledge().runbooks().all().size());

        search->setText(QStringLiteral("swap on is NOT supported"));
        QVERIFY(page->toPlainText().contains(QLatin1String("swap-enabled")));

        emit page->anchorClicked(QUrl(QStringLiteral("containerd-systemdcgroup-false.md")));
        QVERIFY(page->toPlainText().startsWith(QLatin1String("cgroup driver mismatch")));
        QVERIFY(page->toPlainText().contains(QLatin1String("Similar causes")));

        QTest::keyClicks(search, QStringLiteral("zzz"));
        QCOMPARE(list->count(), 0);
        QVERIFY(page->toPlainText().startsWith(QLatin1String("No cause matches")));
    }
};

QTEST_MAIN(TestHelp)

} // namespace tst_help

#include "tst_help.moc"
