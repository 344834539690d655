// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Which plan or refusal the built-in recoveries give for the labels of three control plane nodes, and which
// preconditions they and the fixes inherit.

#include "diagnose/diagnose.h"
#include "fix/disruptions.h"
#include "fix/quorum.h"
#include "fix/recoveryplan.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"

#include <QTest>

namespace tst_recoveries {

using namespace gordian;

class TestRecoveries : public QObject {
    Q_OBJECT

private:
    /// `labels`: those of each node, separated by semicolons.
    Plan plan(const QString &id, const QByteArray &labels, const QString &distribution = {},
              const QVector<LabeledNode> &unreachable = {}, const Labels &options = {}) const
    {
        const KnowledgeBase &knowledge = m_plugins.knowledge();
        QVector<LabeledNode> nodes;
        for (const QByteArray &own : labels.split(';')) {
            QByteArray all =
                "etcd=yes control-plane=yes tools=yes space=yes data=yes eligible=yes rebuild=yes ca=a "
                + own;
            Node node;
            node.id = node.name = node.endpoint.host = QStringLiteral("cp%1").arg(nodes.size() + 1);
            nodes.append({node, knowledge.distribution(distribution), true,
                          parseLabels(all.replace(' ', '\n')).value()});
        }
        return RecoveryCluster(*std::ranges::find(knowledge.recoveries(), id, &RecoveryRule::id), options,
                               nodes + unreachable)
            .complete({});
    }
    static QString refusalOf(const Plan &result)
    {
        return result.refusals.value(0).text.in(QStringLiteral("en"));
    }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }

    void refuses_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QByteArray>("labels");
        const auto row = [](const char *id, const char *labels, const char *reason) {
            QTest::newRow(reason) << QString::fromLatin1(id) << QByteArray(labels);
        };
        row("etcd-quorum", ";quorum=1;quorum=1", "cp2 has a quorum");
        row("etcd-quorum", ";quorum=1 eligible=;quorum=1 eligible=", "Several members have a quorum");
        row("etcd-quorum", ";;ca=b", "cp3 has a different cluster CA");
        row("etcd-quorum", "running=cp3;", "running, but could not be inspected: cp3");
        row("etcd-quorum", "answered=10.0.0.3;", "answer this computer");
        row("etcd-quorum", "api=yes", "The API serves data");
        row("etcd-quorum", "unknown=cp3 absent-names=cp2,cp3", "fenced=cp2,cp3");
        row("etcd-restore", "snapshot=1 intact=yes kubernetes=yes;stranger=yes", "a different cluster than");
        row("etcd-restore", "snapshot=1 intact=yes kubernetes=yes unrecorded=yes name=cp1", "members=cp1");
        row("etcd-quorum", "unrecorded=yes", "No node has a complete record");
        row("etcd-quorum", "unlisted=cp2", "neither among the nodes nor fenced: cp2");
        row("etcd-restore", ";mismatch=yes", "same minor version");
        row("etcd-quorum", "learner=yes;data=;data=", "No matching member");
        row("etcd-quorum", "data= moved-aside=yes;;", "unfinished recovery");
        row("etcd-quorum", ";space=;", "disk space on cp2");
        row("etcd-restore", "snapshot=1;;", "fails its checksum");
        row("etcd-member", "quorum=1;;target=yes", "not a healthy majority");
        row("etcd-member", "quorum=1;quorum=2;target=yes", "separate etcd clusters");
        row("control-plane-node", "quorum=1 majority=yes api=yes dead=x;replacement=yes;replacement=yes",
            "Several nodes");
        row("control-plane-node",
            "quorum=1 majority=yes api=yes dead=x;replacement=yes blank=yes uncopied=/e",
            "Copy them from cp1 to cp2");
        row("certificates", "expiring=yes external=/ca.crt;;", "external CA");
        row("upgrade-finish", ";busy=yes;", "still running on cp2");
    }

    void refuses()
    {
        QFETCH(const QString, id);
        QFETCH(const QByteArray, labels);
        const Plan result = plan(id, labels);
        QVERIFY2(refusalOf(result).contains(QLatin1String(QTest::currentDataTag())),
                 qPrintable(refusalOf(result)));
        QVERIFY(result.actions.isEmpty());
    }

    void sendsAHealthyMajorityToEtcdMember()
    {
        for (const char *others :
             {"running=cp2,cp3", "answered=10.0.0.2", "unknown=cp2,cp3", "unrecorded=yes", "answers=yes"}) {
            const QString text =
                refusalOf(plan(QStringLiteral("etcd-restore"),
                               QByteArray("snapshot=1 intact=yes kubernetes=yes ") + others));
            QVERIFY2(text.contains(u"use etcd-member") && !text.contains(u"power"), qPrintable(text));
        }
    }

    void restoresWithoutRecordsOnceTheMembersAreNamed()
    {
        QVERIFY(plan(QStringLiteral("etcd-restore"), "snapshot=1 intact=yes kubernetes=yes unrecorded=yes",
                     {}, {}, {{QStringLiteral("members"), QStringLiteral("cp1")}})
                    .isAllowed());
    }

    void offersARestoreOnlyToAMemberThatIsAlone_data()
    {
        QTest::addColumn<QString>("recovery");
        QTest::newRow("sick-alone.case") << "etcd-restore";
        QTest::newRow("sick-first-of-three.case") << "";
        QTest::newRow("sick-three.case") << "etcd-member";
        QTest::newRow("sick.case") << ""; // without the records
    }

    void offersARestoreOnlyToAMemberThatIsAlone()
    {
        const auto damaged = test::readCaseFixture(test::causeDirectory(QStringLiteral("etcd-db-corrupt"))
                                                   + u'/' + QLatin1String(QTest::currentDataTag()));
        QVERIFY(damaged.has_value());
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(*damaged);
        QCOMPARE(diagnosis.causes.value(0).id, u"etcd-db-corrupt");
        QTEST(diagnosis.causes.value(0).recovery, "recovery");
    }

    void aChangeOfTheCgroupDriverRestartsEtcd_data()
    {
        QTest::addColumn<QString>("cause");
        for (const char *cause : {"containerd-systemdcgroup-false", "kubelet-cgroupfs-runtime-systemd",
                                  "crio-cgroupfs-kubelet-systemd"}) {
            QTest::newRow(cause) << cause;
        }
    }

    void aChangeOfTheCgroupDriverRestartsEtcd()
    {
        QFETCH(const QString, cause);
        const auto sick = test::readCaseFixture(test::causeDirectory(cause) + QStringLiteral("/sick.case"));
        QVERIFY(sick.has_value());
        Diagnosis diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(*sick);
        const Fix fix = diagnosis.causes.value(0).fixes.value(0);
        QVERIFY(disruptionsOf(fix).contains(u"etcd-restart"));
        QVERIFY(!quorumRefusal(fix, diagnosis));

        const auto report = [&](const char *key, const FactValue &value) {
            Fact &fact = diagnosis.facts.emplace_back();
            fact.key = QLatin1String(key);
            fact.value = value;
            fact.source.node = fix.node;
        };
        // It was down when it was asked, and up again when the pods were listed.
        diagnosis.facts.clear();
        QVERIFY(quorumRefusal(fix, diagnosis));
        report("etcd.membership", QStringLiteral("alone"));
        QVERIFY(!quorumRefusal(fix, diagnosis));

        diagnosis.facts.clear();
        report("etcd.leader-metric", qint64(1));
        report("etcd.members", qint64(3));
        report("etcd.members-answering", qint64(2));
        QCOMPARE(quorumRefusal(fix, diagnosis).value_or(Refusal()).detail, u"1/3");
    }

    void rebuildsFromTheMostRecentMember()
    {
        const Plan result =
            plan(QStringLiteral("etcd-quorum"), "role=primary index=9;index=10;index=11 learner=yes");
        QCOMPARE(result.node.name, u"cp2");
        QCOMPARE(result.peers.size(), 2);
        QCOMPARE(hashOf(result),
                 hashOf(plan(QStringLiteral("etcd-quorum"), "index=19;index=20;learner=yes")));
        QVERIFY(hashOf(result)
                != hashOf(plan(QStringLiteral("etcd-quorum"), "index=21;index=20;learner=yes")));
    }

    void deletesTheNodesOfLostMembersOnlyIfAsked()
    {
        const auto lastCommand = [this](const char *answer) {
            const Plan result =
                plan(QStringLiteral("etcd-quorum"), "absent=https://10.0.0.2:2380 absent-names=cp2", {}, {},
                     {{QStringLiteral("delete-nodes"), QLatin1String(answer)}});
            return result.actions.value(result.actions.size() - 1).action.command.trimmed();
        };
        QVERIFY(lastCommand("yes").endsWith(u"delete_nodes 'cp2' 'https://10.0.0.2:2380'"));
        QVERIFY(lastCommand("no").endsWith(u"await_control_plane"));
    }

    void aMachineThatAnswersIsUp_data()
    {
        QTest::addColumn<ConnectFailure>("failure");
        QTest::addColumn<bool>("isUp");
        using enum ConnectLayer;
        QTest::newRow("a refused login") << failureOf(Authentication, {}) << true;
        QTest::newRow("a reset") << failureOf(TcpRefused, {}) << true;
        QTest::newRow("another host key") << failureOf(HostKeyChanged, {}) << true;
        QTest::newRow("a reset behind a jump host")
            << failureOf(Jump, QStringLiteral("connect failed: Connection refused")) << true;
        QTest::newRow("silence behind a jump host")
            << failureOf(Jump, QStringLiteral("connect failed: No route to host")) << false;
        QTest::newRow("silence") << failureOf(TcpTimedOut, {}) << false;
    }

    void aMachineThatAnswersIsUp()
    {
        QFETCH(const ConnectFailure, failure);
        QFETCH(const bool, isUp);
        Node node;
        node.id = node.name = QStringLiteral("cp2");
        const Plan result = plan(QStringLiteral("etcd-quorum"), "", {}, {unreachableNode(node, {}, failure)});
        QVERIFY2(refusalOf(result).startsWith(u"cp2 answers") == isUp, qPrintable(refusalOf(result)));
        QCOMPARE(result.isAllowed(), !isUp);
    }

    void inheritsPreconditions_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QByteArray>("labels");
        QTest::addColumn<QString>("disruptions"); // of each node
        const auto row = [](const char *id, const char *labels, const char *disruptions) {
            QTest::addRow("%s %s", id, labels)
                << QString::fromLatin1(id) << QByteArray(labels) << QString::fromLatin1(disruptions);
        };
        row("etcd-snapshot", "responds=1", "");
        row("certificates", "expiring=yes kubeadm=yes", "apiserver-restart etcd-restart kubelet-restart");
        row("etcd-restore", "snapshot=1 intact=yes kubernetes=yes",
            "apiserver-restart etcd-restart etcd-write kubelet-restart");
        row("etcd-member", "quorum=1 majority=yes;target=yes",
            "etcd-membership;apiserver-restart etcd-restart etcd-write kubelet-restart");
        row("upgrade-finish", "configured=v1 unapplied=yes kubeadm-ready=yes",
            "apiserver-restart etcd-restart manifest-rewrite");
        // Refused, perhaps only because a disk is not mounted.
        row("etcd-quorum", "data=", "etcd-write");
    }

    void inheritsPreconditions()
    {
        QFETCH(const QString, id);
        QFETCH(const QByteArray, labels);
        QStringList found;
        for (const NodeImpact &impact : plan(id, labels).impacts) {
            found.append(impact.disruptions.join(u' '));
        }
        QTEST(found.join(u';'), "disruptions");
    }

    /// A worker has no control plane that would have to start again.
    void aVerbOfSystemctlIsNoCallOfAFunction()
    {
        const QString script = QStringLiteral("stop() {\n    : disrupts etcd-restart\n}\n");
        QCOMPARE(disruptionsOf(QStringLiteral("systemctl -q stop kubelet"), script, {}).join(u' '),
                 u"kubelet-restart");
        QCOMPARE(disruptionsOf(QStringLiteral("stop etcd"), script, {}).join(u' '), u"etcd-restart");
    }

    void aFixInheritsPreconditionsWithoutDeclaringThem()
    {
        Fix fix;
        fix.distribution = m_plugins.knowledge().distribution({});
        fix.actions.emplace_back().command =
            QStringLiteral("set -e; systemctl -q try-restart kubelet.service");
        fix.actions.emplace_back().touches = QStringList{QStringLiteral("/var/lib/etcd/member")};
        fix.actions.emplace_back().file = QStringLiteral("/etc/kubernetes/manifests/kube-apiserver.yaml.bak");
        QCOMPARE(disruptionsOf(fix).join(u' '), u"apiserver-restart etcd-write kubelet-restart");
    }

    /// With expired certificates, etcd is known only from its metrics.
    void theOnlyMemberMayRestart()
    {
        auto expired = test::readCaseFixture(test::causeDirectory(QStringLiteral("etcd-cert-expired"))
                                             + QStringLiteral("/sick.case"));
        QVERIFY(expired.has_value());
        expired->artifacts.removeIf([](const Artifact &each) { return each.probe == u"etcd.status"; });
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(*expired);
        Fix fix;
        fix.node = expired->nodes.first().node.id;
        fix.distribution = m_plugins.knowledge().distribution({});
        fix.interrupts = {QStringLiteral("etcd")};
        QVERIFY(!quorumRefusal(fix, diagnosis));
    }

    /// Failing TLS handshakes keep such a node busy, and the probe that reads every file can time out.
    void theRenewalIsOfferedIfReadingTheFilesTimesOut_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::addColumn<bool>("hasOutput");
        QTest::newRow("only the served certificate") << "etcd-cert-expired" << false;
        QTest::newRow("some of the files") << "apiserver-etcd-client-cert-expired" << true;
    }

    void theRenewalIsOfferedIfReadingTheFilesTimesOut()
    {
        QFETCH(QString, cause);
        QFETCH(bool, hasOutput);
        auto expired = test::readCaseFixture(test::causeDirectory(cause) + QStringLiteral("/sick.case"));
        QVERIFY(expired.has_value());
        const auto files =
            std::ranges::find(expired->artifacts, QStringLiteral("certificates.files"), &Artifact::probe);
        QVERIFY(files != expired->artifacts.end());
        files->state = ArtifactState::TimedOut;
        if (!hasOutput) {
            files->output.clear();
            files->sections.clear();
        }
        const Diagnosis diagnosis =
            DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(*expired);
        QCOMPARE(diagnosis.causes.value(0).id, cause);
        QCOMPARE(diagnosis.causes.value(0).recovery, u"certificates");
    }

    void restartsOneMemberAtATime()
    {
        const Plan result = plan(
            QStringLiteral("certificates"),
            "expiring=yes kubeadm=yes leader=yes;kubeadm=yes joined=yes leader=yes;kubeadm=yes joined=yes");
        QStringList restarts;
        for (const PlannedAction &planned : result.actions) {
            if (disruptionsOf(planned.action.command, result.recovery.script, {}).contains(u"etcd-restart")) {
                restarts << result.nodes().at(planned.node).name + u' ' + planned.action.command;
            }
        }
        QCOMPARE(restarts.join(u';'),
                 u"cp3 restart_control_plane '';cp1 restart_control_plane yes;cp2 restart_control_plane yes");
    }

    void showsTheProcedureOfOtherDistributions()
    {
        const QString text = refusalOf(plan(QStringLiteral("etcd-quorum"), ";;", QStringLiteral("rke2")));
        QVERIFY2(text.contains(u"rke2 server --cluster-reset\nsystemctl start rke2-server")
                     && text.contains(u"mv /var/lib/rancher/rke2/server/db "),
                 qPrintable(text));
    }
};

QTEST_GUILESS_MAIN(TestRecoveries)

} // namespace tst_recoveries

#include "tst_recoveries.moc"
