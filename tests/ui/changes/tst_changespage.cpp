// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The Changes view in the window. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "casefile/casestore.h"
#include "changes/baselinepicker.h"
#include "changes/changelist.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_changespage {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;
using test::UiHarness;

namespace {

QString title(const UiHarness &harness)
{
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    const auto *label = harness.window->findChild<QLabel *>(u"changeTitle"_s);
    return label ? label->text() : QString();
}

/// Opens the failing case, and chooses the healthy one as its baseline.
bool open(const UiHarness &harness, QSize size)
{
    const auto fixtures = test::readCheckFixtures(inSources("tests/data/changes.case")).value();
    const QTemporaryDir directory;
    const QString healthy = directory.filePath(u"healthy.gordian"_s);
    harness.window->resize(size);
    harness.window->show();
    harness.investigation->resume(fixtures.at(2).inspected);
    harness.window->goTo(Page::Changes);
    if (!CaseStore::create(healthy, fixtures.first().inspected)) {
        return false;
    }
    harness.window->findChild<BaselinePicker *>()->openCase(healthy);
    return QTest::qWaitFor([&] { return title(harness).contains(u"fanSpeedLimit"); }, 60'000);
}

} // namespace

class TestChangesPage : public QObject {
    Q_OBJECT

private slots:
    void aMarkTurnsToTheNextChangeAndCanBeRemoved();
    void fits_data();
    void fits();
};

void TestChangesPage::aMarkTurnsToTheNextChangeAndCanBeRemoved()
{
    const UiHarness harness;
    QVERIFY(open(harness, {1440, 900}));
    QVERIFY(title(harness).endsWith(u"10 → 99"));
    const QString diff = harness.find<QWidget>("changePanel")
                             ->findChild<QWidget *>(u"diff"_s)
                             ->property("plainText")
                             .toString();
    QVERIFY2(diff.contains(u"\n maxPods: 120\n-fanSpeedLimit: 10\n+fanSpeedLimit: 99"), qPrintable(diff));
    const auto cause = [&] { return harness.investigation->diagnosis().causes.value(0).fault.object.name; };
    for (const QString &next : {u"maxPods"_s, u"fanSpeedLimit"_s}) {
        QTest::mouseClick(harness.find<QWidget>("markExpected"), Qt::LeftButton);
        QTRY_COMPARE(cause(), next);
        QVERIFY(title(harness).contains(u"fanSpeedLimit"));
    }
    QTest::mouseClick(harness.find<QWidget>("reviewRevert"), Qt::LeftButton);
    QCOMPARE(harness.window->page(), Page::Fixes);
}

void TestChangesPage::fits_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    QTest::newRow("en") << "en" << QSize(1440, 900);
    QTest::newRow("ru-narrow") << "ru" << QSize(1024, 700);
}

void TestChangesPage::fits()
{
    QFETCH(const QString, language);
    QFETCH(const QSize, size);
    const UiHarness harness(language, language == u"ru" ? ThemeChoice::Dark : ThemeChoice::Light);
    QVERIFY(open(harness, size));
    for (const char *next : {"changeList", "changesPeers", "changesNextBoot", "changesSince"}) {
        QTest::keyClick(harness.find<QWidget>(next),
                        next == "changeList"_ba ? Qt::Key_Return : Qt::Key_Space);
        QTest::qWait(50);
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            harness.window->grab().save(u"%1/%2-%3.png"_s.arg(directory, QLatin1String(next), language));
        }
        const QWidget &page = *harness.find<QWidget>("changesPage");
        const QStringList problems =
            test::clippedTexts(page) + test::overlappingSiblings(page) + test::unnamedControls(page);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }
}

QTEST_MAIN(TestChangesPage)

} // namespace tst_changespage

#include "tst_changespage.moc"
