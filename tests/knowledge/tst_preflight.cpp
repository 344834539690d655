// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Preflight results for clean lab clusters, and for the same cases with evidence removed.

#include "casefile/casestore.h"
#include "cli/options/commandline.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "kube/risks.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "report/changes/comparison.h"
#include "report/formats/brief.h"
#include "report/formats/calendar.h"
#include "report/summary/clustercheck.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QJsonDocument>
#include <QTest>

namespace tst_preflight {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestPreflight : public QObject {
    Q_OBJECT

    PluginHost m_plugins;
    std::unique_ptr<DiagnosisEngine> m_engine;

    static Case saved(const char *name)
    {
        return CaseStore::read(inSources("tests/data/preflight/") + QLatin1String(name) + u".json"_s).value();
    }
    /// As `saved("upgrade")` was before its upgrade: the two labs differ in their addresses and their CAs.
    static Case savedBeforeUpgrade()
    {
        Case older = saved("reboot");
        for (Artifact &artifact : older.artifacts) {
            artifact.output.replace("10.77.70.", "10.77.76.");
        }
        return older;
    }
    static QByteArray contentsOf(const char *name)
    {
        QFile file(inSources("tests/data/preflight/") + QLatin1String(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    ExitCode exitCode(const Case &checked) const
    {
        return exitCodeFor(m_engine->diagnose(checked), FailOn::Fail);
    }
    ClusterSnapshot snapshot(const Case &checked) const
    {
        return snapshotOf(checked, m_engine->diagnose(checked), m_plugins.knowledge());
    }

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_engine = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
    }

    void missingOutputIsNeverGo()
    {
        for (const Case &clean : {saved("upgrade"), saved("reboot")}) {
            QCOMPARE(exitCode(clean), ExitCode::NoProblems);
            for (Artifact artifact : clean.artifacts) {
                if (artifact.probe.startsWith(u"preflight.") && artifact.state == ArtifactState::Collected) {
                    Case partial = clean;
                    artifact.output.clear();
                    artifact.sections.clear();
                    partial.put(artifact);
                    QVERIFY2(exitCode(partial) == ExitCode::PartlyDiagnosed, qPrintable(artifact.probe));
                }
            }
        }
    }

    void oneResultDoesNotHideAnother()
    {
        Case checked = saved("upgrade");
        for (Artifact artifact : saved("upgrade").artifacts) {
            if (artifact.probe == QLatin1String("preflight.api-objects")
                && artifact.state == ArtifactState::Collected) {
                artifact.output +=
                    test::storedManifests(contentsOf("several-risks.yaml"), kube::Purpose::Preflight);
                artifact.sections.clear();
                checked.put(artifact);
            }
        }
        const Diagnosis diagnosis = m_engine->diagnose(checked);
        const QByteArray json = renderJson({checked, diagnosis, m_plugins.knowledge()}, {});
        QVERIFY(json.contains("another: shop/cart") && json.contains("--force: shop/debug"));
        QVERIFY(json.contains("there: shop/agent") && json.contains("not checked: shop/sync"));
    }

    /// Each case follows its expected risks and a comment. What precedes the first is part of each.
    void risks_data()
    {
        QTest::addColumn<QByteArray>("manifests");
        QTest::addColumn<QString>("expected");
        const QStringList parts = QString::fromUtf8(contentsOf("risks.yaml")).split(u"# expected:"_s);
        for (const QString &part : parts.mid(1)) {
            QTest::newRow(qPrintable(part.section(u'\n', 1, 1)))
                << QString(parts.first() + part.section(u'\n', 2)).toUtf8()
                << part.section(u'\n', 0, 0).trimmed();
        }
    }

    void risks()
    {
        QFETCH(const QByteArray, manifests);
        const QByteArray lines = test::storedManifests(manifests, kube::Purpose::Preflight);
        const kube::Store store(lines);
        QStringList found;
        for (const kube::Relation &each : kube::risksIn(store)) {
            QVERIFY2(m_plugins.knowledge().fact(QLatin1String(each.key)), each.key);
            found << u"%1 %2 %3"_s
                         .arg(QString::fromLatin1(each.key).section(u'.', 1), each.value, each.subject)
                         .trimmed();
        }
        QVERIFY(found.removeOne(u"node cp1"_s) && found.removeOne(u"node w1"_s));
        QTEST(found.join(u"; "), "expected");
        QVERIFY(
            kube::risksIn(
                kube::Store(lines + kube::listLine(kube::kinds(kube::Purpose::Preflight).back(), {}, false)))
                .isEmpty());
    }

    void missingNodeIsNeverGo()
    {
        Case checked = saved("reboot");
        checked.nodes.last().state = ConnectState::Failed;
        checked.nodes.last().failure = ConnectFailure();
        QCOMPARE(exitCode(checked), ExitCode::PartlyDiagnosed);
        checked = saved("reboot");
        checked.nodes.first().isChangeTarget = checked.nodes.last().isChangeTarget = false;
        QCOMPARE(exitCode(checked), ExitCode::PartlyDiagnosed);
    }

    void certificatesOfWorkersAloneAreNeverGo()
    {
        Case checked = saved("reboot");
        for (NodeRecord &record : checked.nodes) {
            record.change = {kExpiry, {}};
            record.isChangeTarget = true;
        }
        QCOMPARE(exitCode(checked), ExitCode::NoProblems);
        const QString controlPlane = checked.nodes.takeFirst().node.id;
        checked.artifacts.removeIf([&](const Artifact &each) { return each.node == controlPlane; });
        QCOMPARE(exitCode(checked), ExitCode::PartlyDiagnosed);
    }

    void connectionErrorIsShown()
    {
        Case checked = saved("reboot");
        checked.nodes.first().isChangeTarget = checked.nodes.last().isChangeTarget = false;
        ConnectFailure failure;
        failure.layer = ConnectLayer::Authentication;
        checked.nodes.last().state = ConnectState::Failed;
        checked.nodes.last().failure = failure;
        const Diagnosis diagnosis = m_engine->diagnose(checked);
        const auto json =
            QJsonDocument::fromJson(renderJson({checked, diagnosis, m_plugins.knowledge()}, {}));
        QCOMPARE(json[u"preflight"][u"items"][0][u"message"].toString(),
                 Phrases(u"en"_s).failure(failure).title);
    }

    void reportsLeadWithTheVerdict()
    {
        Case checked = saved("upgrade");
        checked.nodes.first().change.version = checked.nodes.last().change.version = u"1.36"_s;
        const Diagnosis diagnosis = m_engine->diagnose(checked);
        const ReportInput input{checked, diagnosis, m_plugins.knowledge()};
        QCOMPARE(exitCodeFor(diagnosis, FailOn::AsFound), ExitCode::Failures);
        QVERIFY(renderHtml(input, {}).contains("No-go: upgrade to Kubernetes 1.36"));
        QVERIFY(renderMarkdown(input, {}).contains("minor versions cannot be skipped"));
        QVERIFY(briefOf(input, Phrases(u"en"_s)).startsWith(u"No-go"));
        const auto json = QJsonDocument::fromJson(renderJson(input, {}));
        QCOMPARE(json[u"preflight"][u"verdict"].toString(), u"no-go"_s);
        QVERIFY(json[u"verdict"].toString().startsWith(u"No-go"));
        QCOMPARE(json[u"overall"].toString(), u"failures"_s);
        QCOMPARE(json[u"headline"][u"situation"].toString(), u"cause"_s);
        QVERIFY(clusterCheckOf(input, snapshot(checked), {}).detail.in(u"en"_s).startsWith(u"No-go"));
    }

    void ordinaryDiagnosisRunsNoPreflightProbe()
    {
        const Case checked = saved("reboot");
        NodeRecord node = checked.nodes.first();
        const auto planned = [&] {
            return std::ranges::count(m_engine->plan(node, 2, checked.artifacts), kPreflightWave,
                                      &Probe::wave);
        };
        QVERIFY(planned() > 0);
        node.change = {};
        QCOMPARE(planned(), 0);
    }

    void calendarEscapesAndFolds()
    {
        Case checked = saved("reboot");
        checked.nodes.last().node.name = u"w1,\r\nATTENDEE:x"_s + QString(90, u'я');
        const Diagnosis diagnosis = m_engine->diagnose(checked);
        const QByteArray calendar = renderCalendar({checked, diagnosis, m_plugins.knowledge()}, {});
        QCOMPARE(calendar.count("BEGIN:VEVENT"), 9);
        QVERIFY(calendar.contains("w1\\,"));
        for (const QByteArray &line : calendar.split('\n')) {
            QVERIFY(line.size() <= 76 && line.isValidUtf8() && !line.startsWith("ATTENDEE"));
        }
    }

    void calendarStatesAnIncompleteCheck()
    {
        Case checked = saved("reboot");
        const auto isMarked = [&] {
            const Diagnosis diagnosis = m_engine->diagnose(checked);
            return renderCalendar({checked, diagnosis, m_plugins.knowledge()}, {})
                .replace("\r\n ", "")
                .contains("was incomplete");
        };
        QVERIFY(!isMarked());
        checked.nodes.emplace_back().node.id = u"unreachable"_s;
        QVERIFY(isMarked());
    }

    void onlyAnUpgradeHasExpectedChanges()
    {
        const ClusterSnapshot older = snapshot(savedBeforeUpgrade());
        const ClusterSnapshot newer = snapshot(saved("upgrade"));
        const ClusterComparison upgrade = compareChecks(older, newer, m_plugins.knowledge());
        QCOMPARE(upgrade.expected.size(), 12); // two versions, three images and seven certificates
        QCOMPARE(
            mapped(upgrade.unexpected, &ObjectChange::label).join(u", ").remove(u"/etc/kubernetes/pki/"_s),
            u"kube-scheduler --profiling, notAfter ca.crt, notAfter etcd/ca.crt, notAfter front-proxy-ca.crt"_s);
        QCOMPARE(compareChecks(newer, older, m_plugins.knowledge()).unexpected.size(), 16);
    }

    void aCleanClusterHasNoDrift()
    {
        const Case checked = saved("upgrade");
        const Drift drift = overviewOf(checked, m_engine->diagnose(checked), m_plugins.knowledge()).drift;
        QCOMPARE(mapped(drift.different, &ComparedSetting::name), QStringList());
        QVERIFY(drift.identical.size() > 100);
    }

    void reportsShowTheComparison()
    {
        const Case older = saved("reboot"), newer = saved("upgrade");
        const Diagnosis before = m_engine->diagnose(older), after = m_engine->diagnose(newer);
        const ReportInput earlier{older, before, m_plugins.knowledge()};
        const QByteArray html = renderHtml({newer, after, m_plugins.knowledge(), {}, &earlier}, {});
        QVERIFY(html.contains("--profiling") && html.contains("Expected changes of the upgrade: 12"));
    }

    void aFailureThatWasNotCheckedAgainMakesTheComparisonIncomplete()
    {
        const Case checked = saved("reboot");
        const Diagnosis after = m_engine->diagnose(checked);
        Diagnosis before = after;
        Finding &lost = before.findings.emplace_back();
        lost.id = u"connectivity.not-run-again"_s;
        lost.health = Health::Failed;
        const ReportInput later{checked, after, m_plugins.knowledge()};
        const Phrases phrases(u"en"_s);
        QVERIFY(differenceOf(later, later, phrases).isComplete);
        const CheckDifference found = differenceOf({checked, before, m_plugins.knowledge()}, later, phrases);
        QCOMPARE(found.unverified.size(), 1);
        QVERIFY(found.resolved.isEmpty() && !found.isComplete);
    }

    void aNewCauseOfAnEarlierFailureIsNew()
    {
        const Case checked = saved("reboot");
        Diagnosis before = m_engine->diagnose(checked);
        before.findings.first().health = Health::Failed;
        Diagnosis after = before;
        after.causes.emplace_back().confidence = Confidence::Confirmed;
        const ReportInput later{checked, after, m_plugins.knowledge()};
        const Phrases phrases(u"en"_s);
        QCOMPARE(differenceOf({checked, before, m_plugins.knowledge()}, later, phrases).appeared.size(), 1);
        QVERIFY(differenceOf(later, later, phrases).appeared.isEmpty());
    }

    void aFailureIsNotResolvedByOmittingItsPeer()
    {
        const Case both = saved("reboot");
        Case one = both;
        const Node peer = one.nodes.takeLast().node;
        one.artifacts.removeIf([&](const Artifact &each) { return each.node == peer.id; });
        Diagnosis before = m_engine->diagnose(both);
        Finding &lost = *std::ranges::find_if(before.findings, [&](const Finding &each) {
            return each.id == u"host.swap" && each.node != peer.id;
        });
        lost.health = Health::Failed;
        lost.says = {{{u"en"_s, u"No reply from %1"_s.arg(peer.name)}}, {}};
        const auto resolvedIn = [&](const Case &later) {
            return differenceOf({both, before, m_plugins.knowledge()},
                                {later, m_engine->diagnose(later), m_plugins.knowledge()}, Phrases(u"en"_s))
                .resolved.size();
        };
        QCOMPARE(resolvedIn(both), 1);
        QCOMPARE(resolvedIn(one), 0);
    }

    void rejectsAmbiguousCommandLines()
    {
        QCOMPARE(parseArguments(u"preflight cp1 --upgrade=v1.35.2"_s.split(u' ')).value().change.version,
                 u"1.35.2"_s);
        for (const QString &line :
             {u"preflight cp1"_s, u"preflight cp1 --upgrade latest"_s, u"diagnose cp1 --reboot cp1"_s,
              u"preflight cp1 --reboot cp1 --reboot cp2"_s, u"preflight --demo --certificates"_s,
              u"preflight cp1 --reboot="_s, u"preflight cp1 --reboot root@"_s, u"compare one"_s}) {
            QVERIFY2(!parseArguments(line.split(u' ')), qPrintable(line));
        }
    }
};

QTEST_GUILESS_MAIN(TestPreflight)

} // namespace tst_preflight

#include "tst_preflight.moc"
