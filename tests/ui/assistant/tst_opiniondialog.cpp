// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/casestore.h"
#include "integration/assistant/scriptedmodel.h"
#include "ui/shell/uiharness.h"
#include "ui/workflow/user.h"

#include <QClipboard>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTextBrowser>

namespace tst_opiniondialog {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestOpinionDialog : public QObject {
    Q_OBJECT

private slots:
    void sendsOnlyOnRequest()
    {
        test::UiHarness harness;
        harness.window->resize(1440, 900);
        harness.window->show();
        const test::User user(*harness.window, test::User::Input::Mouse);
        harness.investigation->resume(
            caseFromText({test::scenarioText()}, harness.plugins.knowledge().probes()));
        QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->isBusy(), 60'000);
        harness.window->goTo(ui::Page::Findings);
        QVERIFY(user.press("Copy for an assistant"));
        QTRY_VERIFY_WITH_TIMEOUT(QGuiApplication::clipboard()->text().contains(u"<untrusted-data"), 60'000);

        ScriptedModel model({ScriptedModel::says("> the disk is on fire")});
        QVERIFY(user.press("Second opinion"));
        QVERIFY(user.type<QLineEdit>("Endpoint", model.endpoint())
                && user.type<QLineEdit>("Model", u"scripted"_s));
        QVERIFY(user.waitFor("This text and the results"));
        QVERIFY(user.waitFor<QPlainTextEdit>("Data sent")
                    ->toPlainText()
                    .contains(QGuiApplication::clipboard()->text().trimmed()));
        QVERIFY(model.requests.isEmpty());
        QVERIFY(user.press("Send") && user.waitFor("The report now"));
        QVERIFY(
            user.waitFor<QPlainTextEdit>("Answer")->toPlainText().contains(u"possibly invented: the disk"));
        QVERIFY(!model.requests.first().contains("read_file"));
        QVERIFY(user.press("Send") && user.press("Stop") && user.waitFor("Stopped") && user.press("Close"));

        harness.window->goTo(ui::Page::Report);
        const auto *report = user.waitFor<QTextBrowser>("Report preview");
        QTRY_VERIFY_WITH_TIMEOUT(report->toPlainText().contains(u"Suggested by the model scripted"), 60'000);
    }

    void applicationLogsAreOptIn()
    {
        test::UiHarness harness;
        harness.window->resize(1440, 900);
        harness.window->show();
        const test::User user(*harness.window, test::User::Input::Mouse);
        Case saved = caseFromText({test::scenarioText()}, harness.plugins.knowledge().probes());
        Artifact log = saved.artifacts.first();
        log.probe = u"workloads.log"_s;
        log.output = "order of T3NANT\n";
        log.sections.clear();
        saved.put(log);
        harness.investigation->resume(saved);
        QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->isBusy(), 60'000);
        harness.window->goTo(ui::Page::Findings);
        QVERIFY(user.press("Second opinion"));
        for (const bool isShared : {false, true}) {
            ScriptedModel model(
                {ScriptedModel::calls("search_logs", "{'pattern':'order of'}"), ScriptedModel::says("Done")});
            QVERIFY(user.type<QLineEdit>("Endpoint", model.endpoint())
                    && user.type<QLineEdit>("Model", u"scripted"_s));
            QVERIFY(!isShared || user.press("Share application logs"));
            QVERIFY(user.waitFor("This text and the results") && user.press("Send")
                    && user.waitFor("The report now"));
            QCOMPARE(model.requests.last().contains("T3NANT"), isShared);
        }
    }
};

QTEST_MAIN(TestOpinionDialog)

} // namespace tst_opiniondialog

#include "tst_opiniondialog.moc"
