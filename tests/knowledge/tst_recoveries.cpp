// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Which plan or refusal the built-in recoveries give for the labels of three control plane nodes.

#include "fix/recoveryplan.h"
#include "pluginhost/pluginhost.h"

#include <QTest>

using namespace gordian;

class TestRecoveries : public QObject {
    Q_OBJECT

private:
    /// `labels`: those of each node, separated by semicolons.
    Plan plan(const QString &id, const QByteArray &labels, const QString &distribution = {}) const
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
        return RecoveryCluster(*std::ranges::find(knowledge.recoveries(), id, &RecoveryRule::id), {}, nodes)
            .complete({});
    }
    static QString refusalOf(const Plan &made)
    {
        return made.refusals.value(0).text.in(QStringLiteral("en"));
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
        row("etcd-quorum", ";forced=yes;", "cp2 still has --force-new-cluster");
        row("etcd-quorum", ";quorum=1 eligible=;quorum=1 eligible=", "Several members have a quorum");
        row("etcd-quorum", ";;ca=b", "cp3 has a different cluster CA");
        row("etcd-quorum", "unfenced=https://cp3:2380;", "is running");
        row("etcd-quorum", "learner=yes;data=;data=", "No matching member");
        row("etcd-quorum", "data= moved-aside=yes;;", "unfinished recovery");
        row("etcd-quorum", ";space=;", "disk space on cp2");
        row("etcd-restore", "snapshot=1;;", "fails its checksum");
        row("etcd-member", "quorum=1;;target=yes", "not a healthy majority");
        row("etcd-member", "quorum=1;quorum=2;target=yes", "separate etcd clusters");
        row("control-plane-node", "quorum=1 majority=yes api=yes dead=x;replacement=yes;replacement=yes",
            "Several nodes");
        row("certificates", "expiring=yes external=/ca.crt;;", "external CA");
        row("upgrade-finish", ";busy=yes;", "still running on cp2");
    }

    void refuses()
    {
        QFETCH(const QString, id);
        QFETCH(const QByteArray, labels);
        const Plan made = plan(id, labels);
        QVERIFY2(refusalOf(made).contains(QLatin1String(QTest::currentDataTag())),
                 qPrintable(refusalOf(made)));
        QVERIFY(made.actions.isEmpty());
    }

    void rebuildsFromTheMostRecentMember()
    {
        const Plan made =
            plan(QStringLiteral("etcd-quorum"), "role=primary index=9;index=10;index=11 learner=yes");
        QCOMPARE(made.node.name, u"cp2");
        QCOMPARE(made.peers.size(), 2);
        QCOMPARE(hashOf(made), hashOf(plan(QStringLiteral("etcd-quorum"), "index=19;index=20;learner=yes")));
        QVERIFY(hashOf(made) != hashOf(plan(QStringLiteral("etcd-quorum"), "index=21;index=20;learner=yes")));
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
#include "tst_recoveries.moc"
