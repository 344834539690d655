// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What is shown when no cause is identified, on tests/data/workbench.case.

#include "core/json.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "knowledge/probeofcommand.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "report/changes/workbench.h"
#include "report/formats/brief.h"
#include "report/summary/caseformatter.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_workbench {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestWorkbench : public QObject {
    Q_OBJECT

    Diagnosis diagnose(const Case &checked) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(checked);
    }
    Workbench benchOf(const Case &checked) const { return benchOf(checked, diagnose(checked)); }
    Workbench benchOf(const Case &checked, const Diagnosis &diagnosis) const
    {
        const ReportInput input{checked, diagnosis, m_plugins.knowledge()};
        const Phrases phrases(u"en"_s);
        const CaseFormatter words(input, phrases);
        return workbenchOf(workbenchSubject(narrate(input, phrases), words), words);
    }
    static QStringList rowsOf(const Workbench &bench)
    {
        return mapped(bench.log, [](const DigestRow &row) {
            return u"%1 %2 [%3]"_s.arg(row.time, row.message, remarkOn(row, Phrases(u"en"_s)));
        });
    }

    PluginHost m_plugins;
    Case m_healthy;
    Case m_failing;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        const auto fixtures = test::readCheckFixtures(inSources("tests/data/workbench.case")).value();
        m_healthy = fixtures.first().inspected;
        m_failing = fixtures.last().inspected;
        m_failing.baseline = {snapshotOf(m_healthy, diagnose(m_healthy), m_plugins.knowledge()), true, {}};
    }

    void repeatsTakeOneRowAtTheirLastTime()
    {
        const Workbench bench = benchOf(m_failing);
        QCOMPARE(bench.subject.component, u"kubelet");
        QCOMPARE(rowsOf(bench),
                 (QStringList{u"15:19:01 Started the loop [New]"_s,
                              u"15:19:20 Could not read the sensor [Also when healthy]"_s,
                              u"15:19:50 The fan does not turn [New · ×2]"_s}));
        QCOMPARE(bench.log.last().source.firstLine, 4);
        QCOMPARE(bench.changes.value(0).detail, u"1.0 → 2.0");
        QCOMPARE(benchOf(m_healthy).subject.id, QString());
    }

    void withoutABaselineAHealthyPeerIsTheReference()
    {
        Case checked = m_failing;
        checked.baseline = {};
        QCOMPARE(mapped(benchOf(checked).log, &DigestRow::novelty), QVector<Novelty>(3, Novelty::Unknown));
        Diagnosis diagnosis = diagnose(checked);
        Artifact log = *m_healthy.artifact(u"cp1"_s, u"kubelet.journal"_s);
        log.node = u"cp2"_s;
        checked.put(log);
        diagnosis.vertices.append(
            {u"cp2/kubelet"_s, log.node, u"kubelet"_s, {}, Health::Unknown, {}, {}, {}});
        QVERIFY(!findBy(benchOf(checked, diagnosis).log, Novelty::New, &DigestRow::novelty));
        diagnosis.vertices.last().health = Health::Healthy;
        const Workbench bench = benchOf(checked, diagnosis);
        QVERIFY2(bench.logNote.contains(u"compared with cp2"), qPrintable(bench.logNote));
        QCOMPARE(rowsOf(bench), rowsOf(benchOf(m_failing)));
    }

    void anEarlyErrorOutlastsLaterRoutine()
    {
        Artifact log = *m_failing.artifact(u"cp1"_s, u"kubelet.journal"_s);
        for (char letter = 'a'; letter <= 'z'; ++letter) {
            log.output +=
                "2026-11-23T15:19:55.000000+0000 cp1 kubelet[2301]: I1123 15:19:55.000000 1 a.go:1] step "
                + QByteArray(2, letter) + '\n';
        }
        const QStringList shown = mapped(digestOf(log, std::nullopt, 3), &DigestRow::message);
        QCOMPARE(shown,
                 (QStringList{u"Could not read the sensor"_s, u"The fan does not turn"_s, u"step zz"_s}));
    }

    void theNextCheckAsksOnlyForWhatTheCaseLacks()
    {
        const QVector<NextProbe> next = diagnose(m_failing).next;
        QVERIFY(!next.isEmpty());
        for (const NextProbe &each : next) {
            const Probe *probe = probeOfCommand(each.command, {}, m_plugins.knowledge());
            QVERIFY2(!probe || !m_failing.artifact(each.node, probe->id), qPrintable(each.command));
        }
    }

    void everyOutputHasTheNewMessageButNotTheOldOne()
    {
        const Diagnosis diagnosis = diagnose(m_failing);
        const ReportInput input{m_failing, diagnosis, m_plugins.knowledge()};
        const Json log = valueAt(valueAt(parseJson(renderJson(input, {})).value(), "workbench"), "log");
        QCOMPARE(log.size(), 1U);
        for (const QByteArray &text :
             {compactJson(log), renderMarkdown(input, {}), renderHtml(input, {}), renderBrief(input, {})}) {
            QVERIFY2(text.contains("The fan does not turn"), text.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestWorkbench)

} // namespace tst_workbench

#include "tst_workbench.moc"
