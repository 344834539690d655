// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the engine makes of the changes since a baseline, on tests/data/changes.case.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_changecauses {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestChangeCauses : public QObject {
    Q_OBJECT

    enum Fixture { Healthy, Edited, Exits, Logs };

    Diagnosis diagnose(const Case &checked) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(checked);
    }
    Case withBaseline(Fixture fixture) const
    {
        Case checked = m_fixtures.at(fixture).inspected;
        const Case &healthy = m_fixtures.at(Healthy).inspected;
        checked.baseline = {snapshotOf(healthy, diagnose(healthy), m_plugins.knowledge()), true, {}};
        return checked;
    }
    static QStringList blamed(const Diagnosis &diagnosis)
    {
        QVector<AssessedChange> changes = diagnosis.stateChanges.all;
        changes.removeIf([](const AssessedChange &each) { return each.relevance != Relevance::Cause; });
        return mapped(changes, [](const AssessedChange &each) { return each.object.name; });
    }

    PluginHost m_plugins;
    QVector<test::CheckFixture> m_fixtures;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_fixtures = test::readCheckFixtures(inSources("tests/data/changes.case")).value();
    }

    void theChangeThatTheErrorNamesIsALikelyCause()
    {
        const Diagnosis diagnosis = diagnose(withBaseline(Exits));
        QCOMPARE(blamed(diagnosis), {u"fanSpeedLimit"_s});
        const CauseVerdict &cause = diagnosis.causes.first();
        QCOMPARE(cause.confidence, Confidence::Likely);
        QCOMPARE(cause.fault.expected + u' ' + cause.fault.actual, u"10 99");
        QCOMPARE(cause.fixes.value(0).actions.value(1).changes.value(0).path, {u"fanSpeedLimit"_s});
    }

    void withoutAnEarlierValueTheFixAsksForOne()
    {
        Case checked = m_fixtures.at(Exits).inspected;
        Artifact times = *findBy(checked.artifacts, u"kubelet.unit"_s, &Artifact::probe);
        times.probe = u"host.changes"_s;
        times.output = "2026-11-23T15:18:00Z changed /var/lib/kubelet/config.yaml\n";
        checked.put(times);
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(blamed(diagnosis), {u"fanSpeedLimit"_s});
        const Fix fix = diagnosis.causes.first().fixes.value(0);
        QCOMPARE(fix.id, u"set-fanspeedlimit");
        QCOMPARE(fix.options.value(0).value, QString());
    }

    void anEditOfTheLastMinutesExplainsAFailureThatNothingElseDoes()
    {
        const auto blamedIfEditedAt = [&](const QByteArray &time) {
            Case checked = withBaseline(Edited);
            Artifact added = *findBy(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
            added.sections.clear();
            added.probe = u"host.changes"_s;
            added.output = time + " changed /var/lib/kubelet/config.yaml\n";
            checked.put(added);
            added.probe = u"workloads.duties"_s;
            added.output =
                "2026-11-23T15:19:00Z Node /cp1 unserved Error from server: the tunnel is closed\n";
            checked.put(added);
            return blamed(diagnose(checked));
        };
        QCOMPARE(blamedIfEditedAt("2026-11-23T15:18:00Z").size(), 2);
        QCOMPARE(blamedIfEditedAt("2026-11-23T14:18:00Z"), QStringList());
    }

    void aRevertThatDidNotHelpLeadsToTheNextChange()
    {
        Case checked = withBaseline(Exits);
        for (const QStringList &next : {QStringList{u"maxPods"_s}, QStringList()}) {
            checked.baseline.marks.ruledOut += diagnose(checked).causes.first().changes;
            QCOMPARE(blamed(diagnose(checked)), next);
        }
    }

    void aChangeAloneIsNoCause()
    {
        const Diagnosis healthy = diagnose(withBaseline(Edited));
        QCOMPARE(healthy.stateChanges.all.size(), 2);
        QVERIFY(blamed(healthy).isEmpty() && healthy.causes.isEmpty());
        const Diagnosis logged = diagnose(withBaseline(Logs));
        QCOMPARE(logged.stateChanges.all.value(0).relevance, Relevance::Related);
        QCOMPARE(blamed(logged), QStringList());
    }

    void anUncitedChangeIsJudgedByItsSetting_data()
    {
        QTest::addColumn<QByteArray>("added");
        QTest::addColumn<QStringList>("expected");
        QTest::addColumn<bool>("isOffered");
        const auto row = [](const char *name, const char *added) -> QTestData & {
            return QTest::newRow(name) << QByteArray(added);
        };
        row("a minor one", "containerLogMaxFiles: 9\n") << QStringList() << false;
        row("beside a minor one", "containerLogMaxFiles: 9\nmaxPods: 1\n")
            << QStringList{u"maxPods"_s} << true;
        row("hardening by itself", "authorization: {mode: Webhook}\n")
            << QStringList{u"authorization.mode"_s} << true;
        row("hardening among others", "authorization: {mode: Webhook}\nmaxPods: 1\n")
            << QStringList{u"authorization.mode"_s, u"maxPods"_s} << false;
    }

    void anUncitedChangeIsJudgedByItsSetting()
    {
        QFETCH(const QByteArray, added);
        const auto with = [&](Fixture fixture, const QByteArray &text) {
            Case checked = m_fixtures.at(fixture).inspected;
            Artifact &file = *std::ranges::find(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
            file.output = "kind: KubeletConfiguration\ncgroupDriver: systemd\n" + text;
            file.sections.first().length = file.output.size();
            return checked;
        };
        Case checked = with(Exits, added);
        checked.baseline.snapshot =
            snapshotOf(with(Healthy, {}), diagnose(with(Healthy, {})), m_plugins.knowledge());
        const Diagnosis diagnosis = diagnose(checked);
        QTEST(blamed(diagnosis), "expected");
        QTEST(!diagnosis.causes.value(0).fixes.value(0).reverts.isEmpty(), "isOffered");
    }

    void aPodNamedAfterAHardeningSettingDoesNotCiteIt()
    {
        Case checked = withBaseline(Logs);
        Artifact &file = *std::ranges::find(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
        file.output += "protectKernelDefaults: true\n";
        file.sections.first().length = file.output.size();
        Artifact log = file;
        log.probe = u"kubelet.journal"_s;
        log.sections.clear();
        log.output.clear();
        for (const char second : {'3', '4', '5'}) {
            log.output += "2026-11-23T15:19:" + QByteArray(1, second)
                + "5+0000 cp1 kubelet[7]: E1123 15:19:" + second
                + "5.000000 7 pod_workers.go:1] \"Error syncing pod, skipping\" err=\"failed to "
                  "\\\"CreatePodSandbox\\\" "
                  "for \\\"protect-kernel-defaults_shop(1)\\\" with CreatePodSandboxError\"\n";
        }
        checked.put(log);
        const Diagnosis diagnosis = diagnose(checked);
        const AssessedChange *change = findIf(diagnosis.stateChanges.all, [](const AssessedChange &each) {
            return each.object.name == u"protectKernelDefaults";
        });
        QVERIFY(change && change->relevance <= Relevance::Related);
        QCOMPARE(change->citation.lines, QStringList());
    }

    void theBaselineOfOtherMachinesIsIgnored()
    {
        Case checked = withBaseline(Exits);
        checked.baseline.snapshot.nodes.first().id = checked.baseline.snapshot.nodes.first().name =
            u"other"_s;
        const Diagnosis diagnosis = diagnose(checked);
        QVERIFY(blamed(diagnosis).isEmpty() && !diagnosis.stateChanges.baselineTime.isValid());
    }

    void whatTheClusterMayDependOnIsNotReverted_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<bool>("isOffered");
        const auto row = [](const char *name, const char *before, const char *after) -> QTestData & {
            return QTest::newRow(name) << QByteArray(before) << QByteArray(after);
        };
        row("another flag", "ARGS=--v=2\n", "ARGS=--v=2 --fan-speed-limit=9\n") << true;
        row("the root directory", "ARGS=--v=2\n", "ARGS=--v=2 --root-dir=/data\n") << false;
        row("a new file", "", "ARGS=--fan-speed-limit=9\n") << true;
        row("a new file with the root directory", "", "ARGS=--fan-speed-limit=9 --root-dir=/data\n") << false;
        row("broken syntax", "---\na: [--v=2]\n", "---\na: [--v=2, --b=1\n") << true;
        row("broken syntax around a new directory", "---\na: [--v=2]\n", "---\na: [--v=2, --root-dir=/data\n")
            << false;
        row("broken syntax around another directory", "---\na: [--root-dir=/data]\n",
            "---\na: [--root-dir=/data2\n")
            << false;
    }

    void whatTheClusterMayDependOnIsNotReverted()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QFETCH(const bool, isOffered);
        const QString path =
            before.startsWith("---") ? u"/var/lib/kubelet/instance-config.yaml"_s : u"/etc/default/kubelet"_s;
        const auto with = [&](Fixture fixture, const QByteArray &text) {
            Case checked = m_fixtures.at(fixture).inspected;
            Artifact &file = *std::ranges::find(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
            file.probe = u"kubelet.flags"_s;
            file.output = text;
            file.sections = {{text.isEmpty() ? u"/etc/sysconfig/kubelet"_s : path, 0, text.size()}};
            return checked;
        };
        Case checked = with(Exits, after);
        checked.baseline.snapshot =
            snapshotOf(with(Healthy, before), diagnose(with(Healthy, before)), m_plugins.knowledge());
        const Diagnosis diagnosis = diagnose(checked);
        QVERIFY(!blamed(diagnosis).isEmpty());
        QCOMPARE(!diagnosis.causes.first().fixes.isEmpty(), isOffered);
    }

    void aFileWithASecretKeepsTheRestOfItsText()
    {
        Case checked = m_fixtures.at(Healthy).inspected;
        Artifact &file = *std::ranges::find(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
        file.output = "tlsKey: ''\npassword:\n  value: PLANTED\nmaxPods: 110\n";
        file.sections = {{u"/etc/a.yaml"_s, 0, file.output.size()}};
        const ClusterSnapshot snapshot = snapshotOf(checked, diagnose(checked), m_plugins.knowledge());
        QCOMPARE(snapshot.nodes.first().groups.value(u"kubelet-config /etc/a.yaml"_s).text,
                 u"tlsKey: ''\npassword:\n  value: withheld\nmaxPods: 110\n");
    }

    void aRolloutIsComparedWithTheRevisionThatWorks_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<bool>("isBlamed");
        const auto row = [](const char *name, const char *from, const char *to) -> QTestData & {
            return QTest::newRow(name) << QByteArray(from) << QByteArray(to);
        };
        row("only the old one has a ready pod", "", "") << true;
        row("neither has", R"("readyReplicas":1)", R"("readyReplicas":0)") << false;
        row("both have", R"("readyReplicas":0)", R"("readyReplicas":1)") << false;
    }

    void aRolloutIsComparedWithTheRevisionThatWorks()
    {
        QFETCH(const QByteArray, from);
        QFETCH(const QByteArray, to);
        QFETCH(const bool, isBlamed);
        Case checked = test::readCheckFixtures(inSources("tests/data/remembered.case"))->first().inspected;
        std::ranges::find(checked.artifacts, kObjectsProbe, &Artifact::probe)->output.replace(from, to);
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(blamed(diagnosis),
                 isBlamed ? QStringList{u"spec.template.spec.containers[web].image"_s} : QStringList());
        const Fix fix = diagnosis.causes.value(0).fixes.value(0);
        QCOMPARE(fix.actions.value(1).changes.value(0).to, isBlamed ? R"("web:1")" : "");
    }

    void logsHaveEarlierValues()
    {
        const Diagnosis diagnosis =
            diagnose(test::readCheckFixtures(inSources("tests/data/remembered.case"))->last().inspected);
        QStringList found = mapped(diagnosis.stateChanges.all, [](const AssessedChange &each) {
            return QStringList{each.object.name, each.before, each.after, each.modified.toString(Qt::ISODate)}
                .join(u' ')
                .trimmed();
        });
        found.sort();
        QCOMPARE(found,
                 QStringList({u"Linux 6.1.9 6.12.1"_s, u"containerd 1.7.24-1 2.0.5-1 2026-11-22T06:25:00Z"_s,
                              u"ipv6.disable default 1"_s}));
        QCOMPARE(blamed(diagnosis), QStringList());
    }

    void aCaseKeepsItsBaseline()
    {
        const QTemporaryDir directory;
        const Case checked = withBaseline(Exits);
        QVERIFY(CaseStore::create(directory.filePath(u"a.gordian"_s), checked));
        QVERIFY(CaseStore::read(directory.filePath(u"a.gordian"_s)).value().baseline == checked.baseline);
    }
};

QTEST_GUILESS_MAIN(TestChangeCauses)

} // namespace tst_changecauses

#include "tst_changecauses.moc"
