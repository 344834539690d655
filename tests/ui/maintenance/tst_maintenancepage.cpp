// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The Maintenance view in the window. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "demo/recordeddemos.h"
#include "maintenance/maintenancecard.h"
#include "maintenance/maintenancepage.h"
#include "shell/frame/searchindex.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/situations.h"
#include "ui/workflow/user.h"

#include <QComboBox>
#include <QSignalSpy>

namespace tst_maintenancepage {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;
using test::UiHarness;
using test::User;

namespace {

bool settle(const UiHarness &harness)
{
    return QTest::qWaitFor([&] { return !harness.investigation->isBusy() && harness.window->isSettled(); },
                           60'000);
}

bool open(const UiHarness &harness, const QString &path, QSize size = {1440, 900})
{
    harness.window->resize(size);
    harness.window->show();
    harness.window->openFiles({path});
    return QTest::qWaitFor([&] { return !harness.investigation->diagnosis().vertices.isEmpty(); }, 60'000)
        && settle(harness);
}

QAction *search(const UiHarness &harness, const QString &words)
{
    const SearchIndex index(*harness.investigation, u"en"_s, harness.window->actions());
    const QVector<SearchResult> results = index.find(words);
    const SearchResult *found = findBy(results, SearchResult::Kind::Action, &SearchResult::kind);
    return found ? found->action : nullptr;
}

} // namespace

class TestMaintenancePage : public QObject {
    Q_OBJECT

private slots:
    void aSavedCheckOpensOnItsResult()
    {
        UiHarness harness;
        const User user(*harness.window, User::Input::Mouse);
        QVERIFY(open(harness, recordedDemoCase(u"upgrade"_s)));
        QCOMPARE(harness.window->page(), Page::Maintenance);
        QCOMPARE(harness.find<QLabel>("maintenanceHeadline")->text(), u"No-go: upgrade to Kubernetes 1.35");
        QVERIFY(!harness.find<QWidget>("maintenance-upgrade")->findChild<QComboBox *>()->isEnabled());
        QVERIFY(user.press("Show blockers") && user.waitFor<QAbstractButton>("Back"));
        test::takeScreenshots(harness, u"preflight"_s);
        QVERIFY(user.press("Show evidence"));
        QTRY_COMPARE(harness.window->page(), Page::Logs);
    }

    void aResultOutlivesOnlyItsCase()
    {
        const UiHarness harness;
        QVERIFY(open(harness, inSources("tests/data/preflight/reboot.json")));
        const auto texts = [&] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            return mapped(harness.find<QWidget>("maintenance-reboot")->findChildren<QLabel *>(),
                          &QLabel::text)
                .join(u'\n');
        };
        QVERIFY2(texts().contains(u": reboot of "), qPrintable(texts()));
        harness.investigation->resume(CaseStore::read(healthyDemoCase()).value());
        QVERIFY(settle(harness));
        QVERIFY2(texts().contains(u"Not checked yet"), qPrintable(texts()));
    }

    void searchFindsEveryActionAndLeadsToConnect()
    {
        const UiHarness harness;
        harness.window->show();
        QStringList wanted{u"check upgrade"_s, u"reboot"_s, u"calendar"_s, u"schedule"_s};
        wanted += mapped(harness.plugins.knowledge().recoveries(),
                         [](const RecoveryRule &rule) { return rule.title.in(u"en"_s); });
        for (const QString &words : std::as_const(wanted)) {
            QAction *action = search(harness, words);
            QVERIFY2(action, qPrintable(words));
            harness.window->goTo(Page::Report);
            action->trigger();
            QCOMPARE(harness.window->page(), Page::Connect);
        }
    }

    void theMenuRunsACheckAndOpensARecovery()
    {
        const UiHarness harness;
        const User user(*harness.window, User::Input::Keyboard);
        QVERIFY(open(harness, inSources("tests/data/preflight/upgrade.json")));
        search(harness, u"restore snapshot"_s)->trigger();
        QVERIFY2(harness.window->page() == Page::Connect, "a saved case has no connection");
        Node local;
        local.via = Via::Local;
        CollectOptions login;
        login.connectOnly = true;
        harness.investigation->collectNode(harness.investigation->addNodes({local}).first(), login);
        QVERIFY(settle(harness));
        search(harness, u"restore snapshot"_s)->trigger();
        QCOMPARE(user.waitFor<QComboBox>("Restore|Back up")->currentData().toString(), u"etcd-restore");
        QVERIFY(user.press("Cancel"));
        // Nothing is collected: the nodes of this recording do not exist.
        auto *page = harness.window->findChild<MaintenancePage *>();
        page->disconnect();
        QSignalSpy requested(page, &MaintenancePage::activated);
        search(harness, u"check upgrade"_s)->trigger();
        QVERIFY(requested.wait());
        QCOMPARE(requested.first().first().value<MaintenanceAction>().change,
                 (PlannedChange{kUpgrade, u"1.34"_s}));
    }

    void fits_data()
    {
        QTest::addColumn<QString>("demo");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::newRow("upgrade-en") << "upgrade"
                                    << "en" << QSize(1440, 900);
        QTest::newRow("upgrade-ru") << "upgrade"
                                    << "ru" << QSize(1280, 720);
        QTest::newRow("quorum-ru") << "quorum"
                                   << "ru" << QSize(1024, 700);
    }

    void fits()
    {
        QFETCH(const QString, demo);
        QFETCH(const QString, language);
        QFETCH(const QSize, size);
        const UiHarness harness(language, language == u"ru" ? ThemeChoice::Dark : ThemeChoice::Light);
        QVERIFY(open(harness, recordedDemoCase(demo), size));
        harness.window->goTo(Page::Maintenance);
        QVERIFY(settle(harness));
        const auto &page = *harness.window->findChild<MaintenancePage *>();
        const auto problems = [&] {
            return test::clippedTexts(page) + test::overlappingSiblings(page) + test::unnamedControls(page);
        };
        // Qt shows new rows, and lays them out, in later events. Hidden rows would pass every check.
        const auto cards = page.findChildren<MaintenanceCard *>();
        QVERIFY(!cards.isEmpty());
        QTRY_VERIFY(std::ranges::all_of(
            cards, [](MaintenanceCard *card) { return card->body()->itemAt(0)->widget()->isVisible(); }));
        QTRY_VERIFY2(problems().isEmpty(), qPrintable(problems().join(u'\n')));
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            harness.window->grab().save(
                u"%1/maintenance-%2.png"_s.arg(directory, QLatin1String(QTest::currentDataTag())));
        }
        QCOMPARE(harness.window->size(), size);
        QVERIFY(page.widget()->width() <= page.viewport()->width());
    }
};

QTEST_MAIN(TestMaintenancePage)

} // namespace tst_maintenancepage

#include "tst_maintenancepage.moc"
