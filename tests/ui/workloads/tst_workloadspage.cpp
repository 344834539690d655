// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The Workloads view in the window, on the objects recorded from the lab. GORDIAN_SCREENSHOTS=DIRECTORY saves
// what the tests see.

#include "shared/rowtable.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"
#include "workloads/grouplist.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_workloadspage {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;
using test::UiHarness;

namespace {

bool open(const UiHarness &harness, QSize size)
{
    const auto settle = [&] {
        return QTest::qWaitFor(
            [&] { return harness.investigation->diagnosis().workloads && harness.window->isSettled(); },
            60'000);
    };
    harness.window->resize(size);
    harness.window->show();
    harness.window->openFiles({inSources("tests/data/objects/lab.jsonl")});
    settle();
    harness.window->goTo(Page::Workloads);
    return settle();
}

void click(const UiHarness &harness, const char *name)
{
    QTest::mouseClick(harness.find<QWidget>(name), Qt::LeftButton);
}

} // namespace

class TestWorkloadsPage : public QObject {
    Q_OBJECT

private slots:
    void aFilterLeadsToTheCauseAndItsObject();
    void aContextOnHomeOpensItsCluster();
    void fits_data();
    void fits();
};

void TestWorkloadsPage::aFilterLeadsToTheCauseAndItsObject()
{
    const UiHarness harness;
    QVERIFY(open(harness, {1440, 900}));
    const auto *list = harness.window->findChild<GroupList *>();
    const int all = list->topLevelItemCount();
    QVERIFY(all > 20);
    auto *filter = harness.find<QLineEdit>("workloadsFilter");
    filter->setText(u"Node-Label/"_s);
    QCOMPARE(list->topLevelItemCount(), 1);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    const QString cause = harness.find<QLabel>("workloadCause")->text();
    QVERIFY2(cause.contains(u"node-label/"), qPrintable(cause));
    click(harness, "workloadYaml");
    auto *yaml = harness.find<QPlainTextEdit>("objectYaml");
    QVERIFY(yaml && yaml->toPlainText().contains(u"namespace: node-label"));
    yaml->window()->close();

    click(harness, "workloadsPods");
    auto tables = harness.window->findChildren<RowTable *>();
    tables.removeIf([](const RowTable *each) { return !each->isVisible(); });
    QCOMPARE(tables.size(), 1);
    RowTable *pods = tables.first();
    const int failing = pods->model()->rowCount();
    pods->sortByColumn(1, Qt::DescendingOrder);
    filter->setText(u"no such pod"_s);
    QVERIFY(failing > 0 && !pods->isVisible());
    filter->clear();
    QVERIFY(pods->model()->rowCount() > failing);
    QStringList names;
    for (int row = 0; row < pods->model()->rowCount(); ++row) {
        names.prepend(pods->model()->index(row, 1).data().toString());
    }
    QVERIFY(std::ranges::is_sorted(names));
}

void TestWorkloadsPage::aContextOnHomeOpensItsCluster()
{
    const QTemporaryDir directory;
    QFile kubectl(directory.filePath(u"kubectl"_s));
    QVERIFY(kubectl.open(QIODevice::WriteOnly)
            && kubectl.setPermissions(kubectl.permissions() | QFile::ExeOwner));
    kubectl.write(
        "#!/bin/sh\ncase $* in\n*--context=prod*--minify*) echo '{\"contexts\":[{\"name\":\"prod\"}]}' ;;\n"
        "*config*view*) echo '{\"current-context\":\"prod\",\"contexts\":["
        "{\"name\":\"test\"},{\"name\":\"prod\",\"context\":{\"cluster\":\"a\"}}],"
        "\"clusters\":[{\"name\":\"a\",\"cluster\":{\"server\":\"https://192.0.2.1\"}}]}' ;;\n"
        "*--context=prod*) echo '{\"items\":[]}' ;;\n*) exit 1 ;;\nesac\n");
    kubectl.close();
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&] { qputenv("PATH", path); });
    qputenv("PATH", QByteArray(QFile::encodeName(directory.path()) + ':' + path));
    const UiHarness harness;
    harness.window->show();
    QTRY_COMPARE(harness.window->findChildren<QWidget *>(u"contextCard"_s).size(), 2);
    if (const QString pictures = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !pictures.isEmpty()) {
        QTest::qWait(50);
        harness.window->grab().save(pictures + u"/contexts.png"_s);
    }
    click(harness, "contextCard");
    QTRY_VERIFY_WITH_TIMEOUT(harness.investigation->diagnosis().workloads, 60'000);
    QCOMPARE(harness.investigation->currentCase().nodes.first().api->context, u"prod"_s);
}

void TestWorkloadsPage::fits_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    QTest::newRow("en") << "en" << QSize(1440, 900);
    QTest::newRow("ru-narrow") << "ru" << QSize(1024, 700);
}

void TestWorkloadsPage::fits()
{
    QFETCH(const QString, language);
    QFETCH(const QSize, size);
    const UiHarness harness(language, language == u"ru" ? ThemeChoice::Dark : ThemeChoice::Light);
    QVERIFY(open(harness, size));
    const auto verify = [&](const char *name) {
        QTest::qWait(50);
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            harness.window->grab().save(u"%1/%2-%3.png"_s.arg(directory, QLatin1String(name), language));
        }
        const QWidget &page = *harness.find<QWidget>("workloadsPage");
        const QStringList problems =
            test::clippedTexts(page) + test::overlappingSiblings(page) + test::unnamedControls(page);
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    };
    for (const char *tab : {"workloadsPods", "workloadsEvents", "workloadsByCause"}) {
        click(harness, tab);
        verify(tab);
    }
    QTest::keyClick(harness.window->findChild<GroupList *>(), Qt::Key_Return);
    QVERIFY(harness.find<QWidget>("workloadGroup")->isVisible());
    verify("workloadGroup");
}

QTEST_MAIN(TestWorkloadsPage)

} // namespace tst_workloadspage

#include "tst_workloadspage.moc"
