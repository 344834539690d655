// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The post that inspired Gordian, pasted verbatim: the cycle is explained, and candidate causes are listed
// best first, none confirmed, with the probe that would decide.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "import/filetexts.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "support/diagnosistext.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QTest>

#include <algorithm>

namespace tst_scenario {

using namespace gordian;
using namespace gordian::test;

class TestScenario : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void explainsCycle();
    void nothingIsConfirmed();
    void theBestGuessComesFirst();
    void severalCausesArePossible();
    void theOutputOfItsCheckDecides();
    void aBackupConfirmsNothing();
    void errorsBeforeAManualRestartAreHistory();
    void aStatusBeforeAStartIsOutdated();
    void completedProbeIsNotRepeated();
    void restartsAreOnTheTimeline();
    void firstErrorIsThatOfTheCurrentFailure();

private:
    PluginHost m_plugins;
    Case m_pasted;
    Diagnosis m_found;
};

void TestScenario::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    QFile scenarioText(inSources("tests/data/story/pasted.txt"));
    QVERIFY(scenarioText.open(QIODevice::ReadOnly));
    m_pasted = caseFromText({scenarioText.readAll()}, m_plugins.knowledge().probes());
    QVERIFY(!m_pasted.artifacts.isEmpty());
    const DiagnosisEngine diagnostician(m_plugins.knowledge(), m_plugins.parsers());
    m_found = diagnostician.diagnose(m_pasted);
    if (qEnvironmentVariableIsSet("GORDIAN_SHOW")) {
        qInfo("%s", qPrintable(diagnosisText(m_found)));
    }
}

void TestScenario::explainsCycle()
{
    QCOMPARE(m_found.cycles.size(), 1);
    const CycleExplanation &cycle = m_found.cycles.first();
    QCOMPARE(cycle.vertices.size(), 2);
    QVERIFY(cycle.evidence.size() >= 2);
    const auto drawn = std::find_if(m_found.edges.cbegin(), m_found.edges.cend(),
                                    [](const GraphEdge &edge) { return edge.kind == EdgeKind::Apparent; });
    QVERIFY(drawn != m_found.edges.cend());
    QVERIFY(!drawn->why.in(QStringLiteral("ru")).isEmpty());
    for (const QString &id : {drawn->from, drawn->to}) {
        QVERIFY2(std::any_of(m_found.vertices.cbegin(), m_found.vertices.cend(),
                             [&](const GraphVertex &vertex) { return vertex.id == id; }),
                 qPrintable(id));
    }
}

void TestScenario::nothingIsConfirmed()
{
    QVERIFY2(!m_found.causes.isEmpty(), qPrintable(diagnosisText(m_found)));
    for (const CauseVerdict &cause : m_found.causes) {
        QVERIFY2(cause.confidence != Confidence::Confirmed, qPrintable(verdictText(m_found)));
    }
}

void TestScenario::theBestGuessComesFirst()
{
    QCOMPARE(m_found.causes.first().id, QStringLiteral("containerd-systemdcgroup-false"));
    QVERIFY(!m_found.causes.first().supports.isEmpty());
    QVERIFY2(m_found.causes.first().decidedBy.contains(QLatin1String("runtime.config")),
             qPrintable(m_found.causes.first().decidedBy.join(QLatin1Char(' '))));
}

void TestScenario::severalCausesArePossible()
{
    // That pods restart does not speak for a full disk, a slow one or a lack of memory.
    QCOMPARE(mapped(m_found.causes, &CauseVerdict::id),
             QStringList({QStringLiteral("containerd-systemdcgroup-false"),
                          QStringLiteral("containerd-systemdcgroup-ignored")}));
    for (const CauseVerdict &cause : m_found.causes) {
        QCOMPARE(cause.confidence,
                 cause.id == m_found.causes.first().id ? Confidence::Likely : Confidence::Possible);
        QVERIFY2(!cause.decidedBy.isEmpty(), qPrintable(cause.id));
    }
}

void TestScenario::theOutputOfItsCheckDecides()
{
    QVERIFY(m_found.next.first().command.contains(u"grep SystemdCgroup; grep cgroupDriver"));
    const auto after = [&](const QByteArray &option) {
        const QVector<Probe> &probes = m_plugins.knowledge().probes();
        Case continued = m_pasted;
        addFollowUp(continued,
                    caseFromText({"      SystemdCgroup = " + option + "\ncgroupDriver: systemd\n"}, probes),
                    probes);
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
            .diagnose(continued)
            .causes.value(0);
    };
    const CauseVerdict confirmed = after("false");
    QCOMPARE(confirmed.id, m_found.causes.first().id);
    QCOMPARE(confirmed.confidence, Confidence::Confirmed);
    QCOMPARE(confirmed.chain.first().component, QStringLiteral("runtime"));
    QCOMPARE(confirmed.chain.last().component, QStringLiteral("cni"));
    QVERIFY(after("true").id != confirmed.id);
    QVERIFY(after("false\nSystemdCgroup = true").confidence != Confidence::Confirmed);
    QVERIFY(after("true\n# SystemdCgroup = false").id != confirmed.id);
}

void TestScenario::aBackupConfirmsNothing()
{
    const QVector<Probe> &probes = m_plugins.knowledge().probes();
    for (const QByteArray command :
         {"$ containerd config default | grep Systemd", "$ grep Systemd config.toml.bak",
          "A blog says that it looks like this:"}) {
        Case continued = m_pasted;
        const Case answer = caseFromText(
            {command + "\nSystemdCgroup = false\n$ grep cgroup config.yaml\ncgroupDriver: systemd\n"},
            probes);
        markAnswered(continued, m_found, answer);
        addFollowUp(continued, answer, probes);
        const Diagnosis found =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(continued);
        QCOMPARE(found.causes.value(0).confidence, Confidence::Likely);
        QCOMPARE(found.next.value(0).command, m_found.next.first().command);
    }
}

void TestScenario::errorsBeforeAManualRestartAreHistory()
{
    const auto causesAfterStartAt = [&](const QByteArray &time) {
        const QByteArray log = "Dec 27 09:10:01 w1 kubelet[9]: E1227 09:10:01.100231 9 run.go:74] \"command "
                               "failed\" err=\"failed to run Kubelet: running with swap on is not supported, "
                               "please disable swap\"\nDec 27 "
            + time + " w1 systemd[1]: Started kubelet.service - kubelet.\n";
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
            .diagnose(caseFromText({log}, m_plugins.knowledge().probes()))
            .causes;
    };
    QCOMPARE(causesAfterStartAt("09:10:11").value(0).id, QStringLiteral("swap-enabled"));
    QVERIFY(causesAfterStartAt("09:20:00").isEmpty());
}

void TestScenario::aStatusBeforeAStartIsOutdated()
{
    const auto confidenceAfter = [&](const QByteArray &commands) {
        const QByteArray status =
            "$ systemctl status containerd\n* containerd.service - containerd\n"
            "  Loaded: loaded (containerd.service; disabled)\n  Active: inactive (dead)\n";
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
            .diagnose(caseFromText({status + commands}, m_plugins.knowledge().probes()))
            .causes.value(0)
            .confidence;
    };
    QCOMPARE(confidenceAfter("$ systemctl start cron\n$ true\n"), Confidence::Confirmed);
    QCOMPARE(confidenceAfter("$ systemctl start containerd\n$ true\n"), Confidence::Possible);
}

void TestScenario::completedProbeIsNotRepeated()
{
    const DiagnosisEngine diagnostician(m_plugins.knowledge(), m_plugins.parsers());
    Case pasted = caseFromText({"The connection to the server 10.0.0.1:6443 was refused - did you specify "
                                "the right host or port?\n"},
                               m_plugins.knowledge().probes());
    const Diagnosis first = diagnostician.diagnose(pasted);
    markAnswered(pasted, first, caseFromText({"inactive\n"}, m_plugins.knowledge().probes()));
    const QString next = diagnostician.diagnose(pasted).next.value(0).command;
    QVERIFY(!next.isEmpty());
    QVERIFY(!first.next.value(0).command.contains(next));
}

/// "29 seconds ago" counts from the newest line of the log that was pasted with it.
void TestScenario::restartsAreOnTheTimeline()
{
    const auto restart =
        std::find_if(m_found.timeline.cbegin(), m_found.timeline.cend(), [](const TimelineEvent &event) {
            return event.attempt == 7 && event.subject.contains(QLatin1String("kube-proxy"));
        });
    QVERIFY(restart != m_found.timeline.cend());
    QCOMPARE(restart->time.time(), QTime(1, 48, 16));
}

void TestScenario::firstErrorIsThatOfTheCurrentFailure()
{
    QByteArray log;
    for (const char *time : {"00:00", "20:00", "20:20", "20:40"}) {
        log += "2026-03-16T01:" + QByteArray(time)
            + "+00:00 cp1 kubelet[1]: Network plugin returns error: cni plugin not initialized\n";
    }
    Case pasted = caseFromText({log}, m_plugins.knowledge().probes());
    const auto firstError = [&] {
        const Diagnosis found = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(pasted);
        const auto event = std::ranges::find(found.timeline, TimelineKind::FirstError, &TimelineEvent::kind);
        return event == found.timeline.cend() ? QDateTime() : event->time;
    };
    const QDateTime start = firstError();
    QCOMPARE(start.time(), QTime(1, 20));
    pasted.baseline.isLastHealthy = true;
    pasted.baseline.snapshot.time = start.addSecs(10);
    QCOMPARE(firstError(), start.addSecs(20));
    pasted.fixRuns.emplace_back().events.emplace_back().at = start.addSecs(30);
    QCOMPARE(firstError(), start.addSecs(40));
}

QTEST_GUILESS_MAIN(TestScenario)

} // namespace tst_scenario

#include "tst_scenario.moc"
