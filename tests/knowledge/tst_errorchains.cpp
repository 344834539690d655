// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// How pasted errors are read: in any log format, link by link, and in their order.

#include "diagnose/diagnose.h"
#include "import/filetexts.h"
#include "import/pastedtext.h"
#include "match/errorchain.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/narrative.h"
#include "report/summary/relatedrunbooks.h"

#include <QTest>

namespace tst_errorchains {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestErrorChains : public QObject {
    Q_OBJECT

    struct Answer {
        Situation situation;
        QString cause;
        QStringList related;
    };

    Answer answerTo(const Case &pasted) const
    {
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(pasted);
        const ReportInput input{pasted, diagnosis, m_plugins.knowledge()};
        const Phrases phrases(u"en"_s);
        const Narrative narrative = narrate(input, phrases);
        Answer answer{narrative.situation, narrative.headline.causeId, {}};
        for (const RelatedRunbook &each : runbooksForText(narrative, CaseFormatter(input, phrases))) {
            answer.related << each.cause;
        }
        return answer;
    }
    Case caseOf(const QByteArray &text) const
    {
        return caseFromText({text + '\n'}, m_plugins.knowledge().probes());
    }
    Answer answerTo(const QByteArray &text) const { return answerTo(caseOf(text)); }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void everyFormatHasTheSameMessage_data()
    {
        QTest::addColumn<QByteArray>("line");
        const auto row = [](const char *name, const char *line) { QTest::newRow(name) << QByteArray(line); };
        row("klog",
            "E0102 03:04:05.000001 1 a.go:1] \"Sync failed\" pod=\"p\" err=\"open \\\"f\\\": denied\"");
        row("journal",
            " w1 kubelet[7]: E0102 03:04:05.000001 7 a.go:1] \"Sync failed\" err=\"open \\\"f\\\": denied\"");
        row("logfmt", "ts=1 caller=a.go:1 level=error msg=\"Sync failed\" error=\"open \\\"f\\\": denied\"");
        row("logrus JSON",
            "{\"error\":\"open \\\"f\\\": denied\",\"level\":\"error\",\"msg\":\"Sync failed\"}");
        row("Kubernetes JSON",
            "{\"ts\":1.5,\"caller\":\"a.go:1\",\"msg\":\"Sync failed\",\"err\":\"open \\\"f\\\": denied\"}");
        row("zap console",
            "2026-01-02T03:04:05Z\tERROR\tSync failed\t{\"id\": 1, \"error\": \"open \\\"f\\\": denied\"}");
        row("journal JSON",
            "{\"_PID\":\"7\",\"MESSAGE\":\"level=error msg=\\\"Sync failed: open \\\\\\\"f\\\\\\\": "
            "denied\\\"\"}");
        row("Docker",
            "{\"log\":\"level=error msg=\\\"Sync failed: open \\\\\\\"f\\\\\\\": "
            "denied\\\"\\n\",\"stream\":\"stderr\"}");
    }

    void everyFormatHasTheSameMessage()
    {
        QFETCH(const QByteArray, line);
        QCOMPARE(ErrorChain::ofLine(line).forms().value(0), "Sync failed: open \"f\": denied");
    }

    void onlyALinkWithoutAnObjectIsSkipped()
    {
        const QByteArrayList forms =
            ErrorChain("run: set up: load it: open /a: dial 10.0.0.1: denied").forms();
        QCOMPARE(forms.mid(1),
                 QByteArrayList({"run: load it: open /a: dial 10.0.0.1: denied",
                                 "run: open /a: dial 10.0.0.1: denied",
                                 "run: set up: open /a: dial 10.0.0.1: denied"}));
        QCOMPARE(ErrorChain("dial unix /a: connect: no such file").forms().size(), 1);
        QCOMPARE(ErrorChain("open a: denied, then open b: missing").forms().size(), 1);
    }

    void aCauseMustExplainTheFatalLine()
    {
        const QByteArray start =
            "# kubelet\nI0123 09:24:28.724337 312 server.go:676] \"Standalone mode, no API client\"\n";
        const QByteArray fatal =
            "E0123 09:24:28.725833 312 run.go:72] \"command failed\" err=\"failed to run Kubelet: ";
        QCOMPARE(answerTo(start + fatal + "the kernel is haunted\"").cause, QString());
        QCOMPARE(
            answerTo(start + fatal + "running with swap on is not supported, please disable swap\"").cause,
            u"swap-enabled");
    }

    void aLaterEventEndsAWarningOfTheSameObject_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isOver");
        const QByteArray why = "0/2 nodes are available: 2 Insufficient cpu.\n";
        const QByteArray failed = "  Warning  FailedScheduling  53s  default-scheduler  " + why;
        const auto scheduled = [](const QByteArray &age) {
            return QByteArray("  Normal   Scheduled  " + age
                              + "  default-scheduler  Successfully assigned a/web to w1\n");
        };
        const auto listed = [&](const QByteArray &pod) {
            return QByteArray("51s  Normal  Scheduled  pod/" + pod
                              + "  Successfully assigned\n53s  Warning  FailedScheduling  pod/web-1  " + why);
        };
        QTest::newRow("described") << failed + scheduled("51s") << true;
        QTest::newRow("the success is older") << failed + scheduled("2m") << false;
        QTest::newRow("in the next table") << failed + "Events:\n" + scheduled("51s") << false;
        QTest::newRow("listed out of order") << listed("web-1") << true;
        QTest::newRow("of another pod") << listed("web") << false;
    }

    void aLaterEventEndsAWarningOfTheSameObject()
    {
        QFETCH(const QByteArray, text);
        const Answer answer = answerTo(text);
        QTEST(answer.cause.isEmpty(), "isOver");
        QTEST(answer.situation == Situation::Harmless, "isOver");
    }

    void aHarmlessAnswerDoesNotClearTheQuestion()
    {
        const QByteArray noise = "E0203 09:00:00.000100 88 dns.go:153] \"Nameserver limits exceeded\"";
        QCOMPARE(answerTo(noise).situation, Situation::Harmless);
        QCOMPARE(answerTo("None of my pods start.\n" + noise).situation, Situation::Inconclusive);
        Case pasted = caseOf("Broken.");
        markAnswered(pasted, DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(pasted),
                     caseOf(noise));
        addFollowUp(pasted, caseOf(noise), m_plugins.knowledge().probes());
        QCOMPARE(answerTo(pasted).situation, Situation::Inconclusive);
    }

    void aPodIsNotDescribedTwice()
    {
        const DiagnosisEngine engine(m_plugins.knowledge(), m_plugins.parsers());
        Case pasted = caseOf("NAMESPACE   NAME    READY   STATUS             RESTARTS   AGE\n"
                             "shop        web-1   0/1     ImagePullBackOff   0          9m");
        const Diagnosis first = engine.diagnose(pasted);
        QCOMPARE(first.next.value(0).command, u"kubectl -n shop describe pod web-1");
        markAnswered(pasted, first, caseOf("Events: <none>"));
        QVERIFY(engine.diagnose(pasted).next.value(0).command != first.next.first().command);
    }

    void textOnAnotherSubjectGetsNoRunbooks()
    {
        QCOMPARE(answerTo("The permission to copy the binary directory is denied unless the owner of the "
                          "data files has signed the certificate.")
                     .related,
                 QStringList());
    }

    void textWithoutACauseGetsRelatedRunbooks()
    {
        const QStringList related = answerTo("[FIRING:1] KubeNodeNotReady node=w1").related;
        QCOMPARE(related, QStringList({u"kubelet-stopped"_s, u"runtime-stopped"_s, u"node-down"_s}));
        QVERIFY(answerTo("Large packets between pods hang. Is it the MTU?")
                    .related.contains(u"overlay-mtu-too-large"));
        QCOMPARE(answerTo("[ERROR Swap]: running with swap on is not supported").related, QStringList());
        QCOMPARE(answerTo("My printer is out of paper.").related, QStringList());
    }
};

QTEST_GUILESS_MAIN(TestErrorChains)

} // namespace tst_errorchains

#include "tst_errorchains.moc"
