// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What is not blamed for a failure: the age of a file, a change that a healthy check has tested, Gordian's
// own fixes, and a cause that only ambiguous lines speak for. On tests/data/changes.case and defaults.case.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "fix/edit/textedit.h"
#include "import/pastedtext.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "report/changes/changesummary.h"
#include "report/summary/caseformatter.h"
#include "session/clusters/snapshotstore.h"
#include "session/fixing/journaledits.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_blame {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QString kConfig = u"/var/lib/kubelet/config.yaml"_s;
const QByteArray kSettings =
    "kind: KubeletConfiguration\ncgroupDriver: systemd\nmaxPods: 110\nfanSpeedLimit: 10\n";
const QByteArray kMorePods = QByteArray(kSettings).replace("110", "120");
const QByteArray kFasterFan = QByteArray(kSettings).replace(": 10", ": 99");

/// On the day of the fixtures, whose failures are collected at 15:20.
QDateTime at(const char *time)
{
    return QDateTime::fromString(u"2026-11-23T%1:00Z"_s.arg(QLatin1String(time)), Qt::ISODate);
}

Artifact &outputOf(Case &checked, const QString &probe)
{
    if (!findBy(checked.artifacts, probe, &Artifact::probe)) {
        Artifact added = *findBy(checked.artifacts, u"kubelet.config"_s, &Artifact::probe);
        added.probe = probe;
        added.output.clear();
        added.sections.clear();
        checked.put(added);
    }
    return *std::ranges::find(checked.artifacts, probe, &Artifact::probe);
}

void touch(Case &checked, const QString &file, const char *time)
{
    outputOf(checked, u"host.changes"_s).output +=
        u"%1 changed %2\n"_s.arg(at(time).toString(Qt::ISODate), file).toUtf8();
}

void write(Case &checked, const QString &probe, const QMap<QString, QByteArray> &files)
{
    Artifact &output = outputOf(checked, probe);
    output.output.clear();
    output.sections.clear();
    for (const auto &[path, text] : files.asKeyValueRange()) {
        output.sections.append({path, output.output.size(), text.size()});
        output.output += text;
    }
}

void startKubelet(Case &checked, const char *time)
{
    outputOf(checked, u"kubelet.unit"_s).output =
        "Id=kubelet.service\nLoadState=loaded\nActiveState=active\nSubState=running\nUnitFileState=enabled\n"
        "ExecMainStartTimestamp=Mon 2026-11-23 "
        + QByteArray(time) + ":10 UTC\n";
}

QStringList blamed(const Diagnosis &diagnosis)
{
    QVector<AssessedChange> changes = diagnosis.stateChanges.all;
    changes.removeIf([](const AssessedChange &each) { return each.relevance != Relevance::Cause; });
    return mapped(changes, [](const AssessedChange &each) { return each.object.name; });
}

AssessedChange changeOf(const Diagnosis &diagnosis, const QString &name)
{
    const AssessedChange *found = findIf(
        diagnosis.stateChanges.all, [&](const AssessedChange &each) { return each.object.name == name; });
    return found ? *found : AssessedChange();
}

FixRunRecord fixThatWrote(const Case &checked, const QByteArray &text)
{
    FixRunRecord run;
    run.id = u"run-1"_s;
    run.fix = u"set-kubelet-setting"_s;
    run.node = checked.nodes.first().node.id;
    run.state = FixRunState::Applied;
    FixRunStep &step = run.steps.emplace_back();
    step.change = QString::fromUtf8(unifiedDiff(kSettings, text, kConfig));
    step.isDiff = true;
    step.places = {{kConfig, {}, {}}};
    step.state = ActionState::Done;
    step.began = step.ended = at("15:10");
    return run;
}

} // namespace

class TestBlame : public QObject {
    Q_OBJECT

    enum Fixture { Healthy, Edited, Exits };

    Diagnosis diagnose(const Case &checked) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(checked);
    }
    Case with(Fixture fixture, const QByteArray &settings, const char *modified = nullptr) const
    {
        Case checked = m_fixtures.at(fixture).inspected;
        write(checked, u"kubelet.config"_s, {{kConfig, settings}});
        if (modified) {
            touch(checked, kConfig, modified);
        }
        return checked;
    }
    Case comparedWithStored(Case checked) const
    {
        checked.baseline.snapshot = store().baseline().value();
        checked.baseline.isLastHealthy = true;
        return checked;
    }
    SnapshotStore store() const { return {m_directory->path(), u"cluster"_s}; }
    /// Records a check of the saved cluster.
    bool check(const Case &healthy, const char *time) const
    {
        const Case checked = comparedWithStored(healthy);
        const Diagnosis diagnosis = diagnose(checked);
        ClusterCheck result;
        result.snapshot = snapshotOf(checked, diagnosis, m_plugins.knowledge());
        result.snapshot.time = at(time);
        result.hasData = result.isComplete = true;
        return result.snapshot.failures.isEmpty() && store().keep(result, checked, diagnosis.stateChanges);
    }

    PluginHost m_plugins;
    QVector<test::CheckFixture> m_fixtures;
    std::optional<QTemporaryDir> m_directory;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_fixtures = test::readCheckFixtures(inSources("tests/data/changes.case")).value();
    }

    void init()
    {
        m_directory.emplace();
        QVERIFY(check(with(Healthy, kSettings), "14:00"));
    }

    void aFileThatAnErrorNamesIsNotBlamedForItsAge()
    {
        const QString file = u"/etc/kubernetes/fan.crt"_s;
        const QByteArray settings = kSettings + "tlsCertFile: " + file.toUtf8() + '\n';
        QVERIFY(check(with(Healthy, settings), "14:30"));
        Case checked = comparedWithStored(with(Exits, settings));
        outputOf(checked, u"kubelet.journal"_s).output.replace("the fan speed limit", "fan.crt");
        touch(checked, file, "15:18");
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(changeOf(diagnosis, file).relevance, Relevance::Related);
        QVERIFY(!changeOf(diagnosis, file).citation.lines.isEmpty());
        QCOMPARE(mapped(diagnosis.causes, &CauseVerdict::id), QStringList());
    }

    void aChangeThatPassedAHealthyCheckIsNoSuspect_data()
    {
        QTest::addColumn<QByteArrayList>("checks");
        QTest::addColumn<QByteArray>("started");
        QTest::addColumn<bool>("isBlamed");
        const auto row = [](const char *name, const QByteArrayList &checks,
                            const char *started) -> QTestData & {
            return QTest::newRow(name) << checks << QByteArray(started);
        };
        row("never checked", {}, "15:00") << true;
        row("checked at once", {"15:01"}, "15:00") << false;
        row("checked later", {"15:10"}, "15:00") << false;
        row("checked at once and later", {"15:01", "15:10"}, "15:00") << false;
        row("not loaded at the checks", {"15:01", "15:10"}, "14:30") << true;
    }

    void aChangeThatPassedAHealthyCheckIsNoSuspect()
    {
        QFETCH(const QByteArrayList, checks);
        QFETCH(const QByteArray, started);
        Case edited = with(Healthy, kMorePods, "15:00");
        startKubelet(edited, started.constData());
        for (const QByteArray &time : checks) {
            QVERIFY(check(edited, time.constData()));
        }
        QTEST(blamed(diagnose(comparedWithStored(with(Exits, kMorePods, "15:00")))).contains(u"maxPods"),
              "isBlamed");
    }

    void aPassedChangeIsStillBlamedIfTheErrorNamesIt()
    {
        Case edited = with(Healthy, kFasterFan, "15:00");
        startKubelet(edited, "15:00");
        QVERIFY(check(edited, "15:01"));
        QCOMPARE(blamed(diagnose(comparedWithStored(with(Exits, kFasterFan, "15:00")))),
                 {u"fanSpeedLimit"_s});
    }

    void aNewEditHoldsBackOnlyItsOwnManifest()
    {
        const QString older = u"/etc/kubernetes/manifests/kube-apiserver.yaml"_s;
        const QString newer = u"/etc/kubernetes/manifests/kube-scheduler.yaml"_s;
        const auto withManifests = [&](const QByteArray &text) {
            Case checked = with(Healthy, kSettings);
            const QByteArray pod =
                "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - {name: a, image: a}\n  priority: "
                + text;
            write(checked, u"static-pods.manifests"_s,
                  {{older, pod + "\nmetadata: {name: a}\n"}, {newer, pod + "\nmetadata: {name: b}\n"}});
            return checked;
        };
        QVERIFY(check(withManifests("1"), "14:30"));
        Case edited = withManifests("2");
        touch(edited, older, "15:00");
        touch(edited, newer, "15:11");
        QVERIFY(check(edited, "15:12"));
        QCOMPARE(mapped(diagnose(comparedWithStored(edited)).stateChanges.all, &AssessedChange::file),
                 {newer});
    }

    void itsOwnChangeIsLabeledAndNotBlamed()
    {
        Case checked = comparedWithStored(with(Exits, kMorePods, "15:10"));
        QCOMPARE(blamed(diagnose(checked)), {u"maxPods"_s});
        checked.put(fixThatWrote(checked, kMorePods));
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(blamed(diagnosis), QStringList());
        QCOMPARE(changeOf(diagnosis, u"maxPods"_s).fixRun, u"run-1");
        const Phrases phrases(u"en"_s);
        const ReportInput input{checked, diagnosis, m_plugins.knowledge()};
        const QString subject = reportedChanges(CaseFormatter(input, phrases)).unfolded().value(0).subject;
        QVERIFY2(subject.contains(u"made by Gordian's fix set-kubelet-setting"), qPrintable(subject));
    }

    void aChangeOfSomeoneElseInTheSameFileIsNotItsOwn()
    {
        Case checked =
            comparedWithStored(with(Exits, QByteArray(kMorePods).replace(": 10", ": 120"), "15:15"));
        checked.put(fixThatWrote(checked, kMorePods));
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(blamed(diagnosis), {u"fanSpeedLimit"_s});
        QCOMPARE(changeOf(diagnosis, u"fanSpeedLimit"_s).fixRun, QString());
        QCOMPARE(changeOf(diagnosis, u"maxPods"_s).fixRun, u"run-1");
    }

    void aFixThatWasRolledBackMadeNoChange()
    {
        Case checked = comparedWithStored(with(Exits, kMorePods, "15:15"));
        FixRunRecord run = fixThatWrote(checked, kMorePods);
        run.state = FixRunState::RolledBack;
        run.steps.first().state = ActionState::RolledBack;
        checked.put(run);
        QCOMPARE(blamed(diagnose(checked)), {u"maxPods"_s});
    }

    void itsOwnChangeThatAnErrorNamesIsNotReverted()
    {
        Case checked = comparedWithStored(with(Exits, kFasterFan, "15:10"));
        checked.put(fixThatWrote(checked, kFasterFan));
        const CauseVerdict cause = diagnose(checked).causes.value(0);
        QVERIFY2(cause.sentence.in({}).contains(u"which Gordian changed with the fix set-kubelet-setting"),
                 qPrintable(cause.sentence.in({})));
        QVERIFY(cause.steps.value(0).text.in({}).contains(u"run-1"));
        QVERIFY(std::ranges::all_of(cause.fixes, [](const Fix &each) { return each.reverts.isEmpty(); }));
    }

    void aFixOfAnotherCaseIsKnownFromItsJournal()
    {
        Case checked = comparedWithStored(with(Exits, kMorePods));
        Node &node = checked.nodes.first().node;
        node.via = Via::Ssh;
        node.endpoint = {u"root"_s, u"192.0.2.1"_s, 22};
        Plan plan;
        plan.id = u"20261123-151000-abcdef"_s;
        plan.at = QDateTime::currentDateTimeUtc();
        plan.fix.id = u"set-kubelet-setting"_s;
        plan.node = node;
        PlannedAction &edit = plan.actions.emplace_back();
        edit.action.kind = Action::Kind::Edit;
        edit.action.file = kConfig;
        edit.kept = {{kConfig, u"absent"_s}};
        edit.diff = unifiedDiff(kSettings, kMorePods, kConfig);
        plan.fix.actions = {edit.action};
        const QString journals = m_directory->filePath(u"journals"_s);
        auto journal = Journal::begin(journals, plan);
        QVERIFY(journal && journal->write(JournalEvent::Begin, 0) && journal->write(JournalEvent::Done, 0));
        journal->close();

        checked.baseline = withOwnEdits(checked.baseline, checked, journals);
        const QString saved = m_directory->filePath(u"a.gordian"_s);
        QVERIFY(CaseStore::create(saved, checked));
        const Diagnosis diagnosis = diagnose(CaseStore::read(saved).value());
        QCOMPARE(changeOf(diagnosis, u"maxPods"_s).fixRun, plan.id);
        QCOMPARE(blamed(diagnosis), QStringList());

        node.endpoint.host = u"192.0.2.2"_s;
        QVERIFY(withOwnEdits(checked.baseline, checked, journals).ownEdits.isEmpty());
    }

    void changesOnTheFailingNodeComeFirst()
    {
        Case checked = with(Healthy, kSettings);
        touch(checked, u"/usr/local/bin/a"_s, "15:18");
        Case failing = with(Exits, kSettings);
        touch(failing, u"/usr/local/bin/b"_s, "15:10");
        NodeRecord second = failing.nodes.first();
        second.node.id = second.node.name = u"cp2"_s;
        checked.nodes << second;
        for (Artifact each : std::as_const(failing.artifacts)) {
            each.node = second.node.id;
            checked.put(each);
        }
        QCOMPARE(diagnose(checked).stateChanges.all.value(0).node, second.node.id);
    }

    void aPossibleCauseNeedsMoreThanTheSymptom_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<bool>("isOffered");
        const auto row = [](const char *name, const char *line) -> QTestData & {
            return QTest::newRow(name) << QByteArray(line);
        };
        row("a container has exited",
            "Mar 16 01:48:44 w1 containerd[712]: time=\"2026-03-16T01:48:44.1Z\" level=warning "
            "msg=\"cleaning up after shim disconnected\" id=6f693e90c6d20 namespace=k8s.io")
            << false;
        row("a sandbox was recreated",
            "  Normal  SandboxChanged  2m  kubelet  Pod sandbox changed, it will be killed and re-created.")
            << false;
        row("kubeadm timed out",
            "[kubelet-check] Initial timeout of 40s passed.\n\tUnfortunately, an error has occurred:\n"
            "\t\ttimed out waiting for the condition\n\tThis error is likely caused by:\n"
            "\t\t- The kubelet is not running")
            << false;
        row("the whole control plane keeps restarting",
            "NAME                 READY   STATUS    RESTARTS      AGE\n"
            "etcd-cp1             1/1     Running   5 (40s ago)   9m\n"
            "kube-apiserver-cp1   1/1     Running   5 (40s ago)   9m\n"
            "kube-scheduler-cp1   1/1     Running   5 (40s ago)   9m")
            << true;
    }

    void aPossibleCauseNeedsMoreThanTheSymptom()
    {
        QFETCH(const QByteArray, line);
        const QByteArray pods = "NAME                   READY   STATUS             RESTARTS      AGE\n"
                                "web-6d4cf56db6-x7k2p   0/1     CrashLoopBackOff   6 (40s ago)   9m\n";
        const Diagnosis diagnosis =
            diagnose(caseFromText({pods, line + '\n'}, m_plugins.knowledge().probes()));
        QTEST(findBy(diagnosis.causes, u"containerd-systemdcgroup-false"_s, &CauseVerdict::id) != nullptr,
              "isOffered");
    }

    void aCheckOfAManifestDoesNotOutweighItsRunningComponent()
    {
        Case checked = with(Healthy, kSettings);
        Artifact &manifest = outputOf(checked, u"apiserver.manifest"_s);
        const QByteArray missing = "absent /etc/kubernetes/audit/policy.yaml\n";
        manifest.sections.removeIf([](const Section &each) { return each.name == u"named-files"; });
        manifest.sections.append({u"named-files"_s, manifest.output.size(), missing.size()});
        manifest.output += missing;
        touch(checked, u"/etc/kubernetes/manifests/kube-apiserver.yaml"_s, "15:18");
        const Diagnosis diagnosis = diagnose(checked);
        QCOMPARE(findBy(diagnosis.findings, u"apiserver.files"_s, &Finding::id)->health, Health::Degraded);
        QCOMPARE(diagnosis.overall, Overall::Warnings);
        QVERIFY(diagnosis.causes.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestBlame)

} // namespace tst_blame

#include "tst_blame.moc"
