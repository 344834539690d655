// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/modelsettings.h"
#include "import/pastedtext.h"
#include "integration/assistant/scriptedmodel.h"
#include "report/opinion/modelanswer.h"
#include "ui/shell/situations.h"
#include "ui/workflow/user.h"

#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTextBrowser>

namespace tst_opiniondialog {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestOpinionDialog : public QObject {
    Q_OBJECT

private slots:
    void cleanup() { ModelSettings().save(); }

    void sendsOnlyOnRequest()
    {
        test::UiHarness harness;
        harness.window->resize(1440, 1100); // the whole conversation fits
        harness.window->show();
        const test::User user(*harness.window, test::User::Input::Mouse);
        harness.investigation->resume(
            caseFromText({test::scenarioText()}, harness.plugins.knowledge().probes()));
        QTRY_VERIFY_WITH_TIMEOUT(!harness.investigation->isBusy(), 60'000);
        harness.window->goTo(ui::Page::Findings);
        QVERIFY(user.press("Copy for an assistant"));
        QTRY_VERIFY_WITH_TIMEOUT(QGuiApplication::clipboard()->text().contains(u"<untrusted-data"), 60'000);

        ScriptedModel model(
            {ScriptedModel::http(R"({"data":[{"id":"scripted"}]})"),
             ScriptedModel::says("**The disk is too hot.**\\nIt cannot keep up with etcd.\\n"
                                 "> Container runtime network not ready\\n> the disk is on fire"),
             ScriptedModel::says("Cool it down:\\n```\\nsensors\\n```")});
        QVERIFY(user.press("Set up"));
        auto *server = user.waitFor<QComboBox>("Server|Choose");
        server->setCurrentText(u"OpenAI"_s);
        emit server->activated(server->currentIndex());
        QCOMPARE(user.waitFor<QLineEdit>("Endpoint")->text(), u"https://api.openai.com/v1");
        QVERIFY(user.type<QLineEdit>("Endpoint", model.endpoint()) && user.press("List models"));
        QCOMPARE(server->currentText(), u"Other");
        QVERIFY(user.waitFor("This text and the results .* to scripted at 127.0.0.1"));
        QVERIFY(user.waitFor<QPlainTextEdit>("Data sent")
                    ->toPlainText()
                    .contains(QGuiApplication::clipboard()->text().trimmed()));
        QCOMPARE(model.requests.size(), 1);
        QVERIFY(user.press("Send") && user.waitFor("The disk is too hot"));
        QVERIFY(user.waitFor("Found in the evidence.*Container runtime network not ready"));
        QVERIFY(user.waitFor("Not in the evidence.*the disk is on fire"));
        QVERIFY(!model.requests.last().contains("read_file"));

        // Once it is set up, the dialog has only the request.
        QVERIFY(user.type<QLineEdit>("Ask a follow-up", u"And now? password=hunter2"_s)
                && user.press("Send"));
        QVERIFY(user.waitFor("This text and the results") && user.waitFor<QAbstractButton>("Settings"));
        QCOMPARE(model.requests.size(), 2);
        QVERIFY(user.press("Send") && user.waitFor("Cool it down"));
        const QByteArray reply = model.requests.last();
        QVERIFY(reply.indexOf("too hot") > 0 && reply.indexOf("And now?") > reply.indexOf("too hot"));
        QVERIFY(!reply.contains("hunter2")
                && !latestModelAnswer(harness.investigation->currentCase())->question.contains(u"hunter2"));

        QVERIFY(user.type<QLineEdit>("Ask a follow-up", u"Why?"_s) && user.press("Send"));
        QVERIFY(user.waitFor("This text and the results") && user.press("Send") && user.press("Stop")
                && user.waitFor("Stopped") && user.press("Close"));
        QVERIFY(user.press("scripted") && user.waitFor("The disk is too hot"));
        test::takeScreenshots(harness, u"second-opinion"_s);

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
        for (const bool isShared : {false, true}) {
            QVERIFY(isShared ? user.type<QLineEdit>("Ask a follow-up", u"More"_s) && user.press("Send")
                            && user.press("Settings")
                             : user.press("Set up"));
            ScriptedModel model({ScriptedModel::calls("search_logs", "{'pattern':'order of'}"),
                                 ScriptedModel::says(isShared ? "It is there" : "I see none")});
            QVERIFY(user.type<QLineEdit>("Endpoint", model.endpoint())
                    && user.type<QLineEdit>("Model", u"scripted"_s));
            QVERIFY(!isShared || user.press("Share application logs"));
            QVERIFY(user.waitFor("This text and the results") && user.press("Send")
                    && user.waitFor(isShared ? "It is there" : "I see none"));
            QCOMPARE(model.requests.last().contains("T3NANT"), isShared);
        }
    }
};

QTEST_MAIN(TestOpinionDialog)

} // namespace tst_opiniondialog

#include "tst_opiniondialog.moc"
