// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The pages of the causes, in the real window.

#include "ui/shell/desk.h"

#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QTest>
#include <QTextBrowser>

class TestHelp : public QObject {
    Q_OBJECT

private slots:
    void aCauseIsFoundByItsMessage()
    {
        gordian::test::Desk desk;
        desk.window->show();
        QVERIFY(QTest::qWaitForWindowActive(desk.window.get()));
        QTest::keyClick(desk.window.get(), Qt::Key_F1);
        const auto *panel = desk.find<QDialog>("causesPanel");
        QVERIFY(panel);
        auto *search = panel->findChild<QLineEdit *>();
        auto *page = panel->findChild<QTextBrowser *>();
        const auto *list = panel->findChild<QListWidget *>();
        QCOMPARE(list->count(), desk.plugins.knowledge().causes().size());

        search->setText(QStringLiteral("swap on is NOT supported"));
        QVERIFY(page->toPlainText().contains(QLatin1String("swap-enabled")));

        emit page->anchorClicked(QUrl(QStringLiteral("containerd-systemdcgroup-false.md")));
        QVERIFY(page->toPlainText().startsWith(QLatin1String("containerd does not use the systemd")));
        QVERIFY(page->toPlainText().contains(QLatin1String("What looks alike")));

        QTest::keyClicks(search, QStringLiteral("zzz"));
        QCOMPARE(list->count(), 0);
        QVERIFY(page->toPlainText().startsWith(QLatin1String("No cause is known")));
    }
};

QTEST_MAIN(TestHelp)
#include "tst_help.moc"
