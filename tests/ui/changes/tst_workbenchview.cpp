// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The workbench in the window. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see, and GORDIAN_CASE=FILE
// makes fits() open that case.

#include "casefile/casestore.h"
#include "findings/findingsview.h"
#include "findings/inspector.h"
#include "overview/overview.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"

#include <QAbstractButton>
#include <QTest>

namespace tst_workbenchview {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;
using test::UiHarness;

namespace {

FindingsView &viewOf(const UiHarness &harness)
{
    return *harness.window->findChild<FindingsView *>();
}

bool settles(const UiHarness &harness)
{
    return QTest::qWaitFor([&] { return !harness.investigation->isBusy() && viewOf(harness).isSettled(); },
                           60'000);
}

QStringList rowsOf(const UiHarness &harness)
{
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QStringList rows;
    for (const QWidget *row : harness.window->findChildren<QWidget *>(u"digestRow"_s)) {
        rows << row->accessibleName().section(u'\n', 1, 1);
    }
    return rows;
}

bool open(const UiHarness &harness, QSize size, const QString &path = {})
{
    const auto fixtures = test::readCheckFixtures(inSources("tests/data/workbench.case")).value();
    Case failing = fixtures.last().inspected;
    harness.window->resize(size);
    harness.window->show();
    harness.investigation->resume(fixtures.first().inspected);
    if (!settles(harness)) {
        return false;
    }
    failing.baseline = {snapshotOf(fixtures.first().inspected, harness.investigation->diagnosis(),
                                   harness.plugins.knowledge()),
                        true,
                        {}};
    harness.investigation->resume(path.isEmpty() ? failing : CaseStore::read(path).value());
    harness.window->goTo(Page::Findings);
    return settles(harness);
}

} // namespace

class TestWorkbenchView : public QObject {
    Q_OBJECT

private slots:
    void opensOnTheDeepestFailureAndFollowsTheSelection();
    void aChangeLeadsToTheChangesView();
    void fits_data();
    void fits();
};

void TestWorkbenchView::opensOnTheDeepestFailureAndFollowsTheSelection()
{
    const UiHarness harness;
    QVERIFY(open(harness, {1440, 900}));
    QCOMPARE(viewOf(harness).inspector()->page().subject.id, u"cp1/kubelet");
    QCOMPARE(rowsOf(harness).size(), 3);
    harness.find<QAbstractButton>("workbenchNewOnly")->click();
    QCOMPARE(rowsOf(harness), (QStringList{u"Started the loop"_s, u"The fan does not turn"_s}));
    QVERIFY(harness.find<QWidget>("workbenchOutput")->isVisible()); // no node is connected

    viewOf(harness).showVertex(u"cp1/host"_s);
    QVERIFY(settles(harness));
    QVERIFY(!rowsOf(harness).isEmpty() && !rowsOf(harness).contains(u"The fan does not turn"));

    harness.find<QAbstractButton>("showGraph")->click();
    QVERIFY(!harness.find<QWidget>("workbench")->isVisible());
}

void TestWorkbenchView::aChangeLeadsToTheChangesView()
{
    const UiHarness harness;
    QVERIFY(open(harness, {1440, 900}));
    harness.find<QWidget>("workbenchChangesRows")->findChild<QAbstractButton *>()->click();
    QCOMPARE(harness.window->page(), Page::Changes);
    QVERIFY(harness.find<QLabel>("changeTitle")->text().contains(u"fancontrol"));
}

void TestWorkbenchView::fits_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    QTest::newRow("en") << "en" << QSize(1440, 900);
    QTest::newRow("ru-narrow") << "ru" << QSize(1024, 700);
}

void TestWorkbenchView::fits()
{
    QFETCH(const QString, language);
    QFETCH(const QSize, size);
    const UiHarness harness(language, language == u"ru" ? ThemeChoice::Dark : ThemeChoice::Light);
    QVERIFY(open(harness, size, qEnvironmentVariable("GORDIAN_CASE")));
    const auto hasItsHeight = [](const QWidget *row) {
        return row->height() >= row->heightForWidth(row->width());
    };
    QTRY_VERIFY(std::ranges::all_of(harness.window->findChildren<QWidget *>(u"digestRow"_s), hasItsHeight));
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        harness.window->grab().save(u"%1/workbench-%2.png"_s.arg(directory, language));
    }
    QVERIFY(harness.find<QWidget>("workbench")->isVisible());
    const QStringList problems = test::clippedTexts(viewOf(harness))
        + test::overlappingSiblings(viewOf(harness)) + test::unnamedControls(viewOf(harness));
    QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
}

QTEST_MAIN(TestWorkbenchView)

} // namespace tst_workbenchview

#include "tst_workbenchview.moc"
