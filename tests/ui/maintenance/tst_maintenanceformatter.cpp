// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the Maintenance page says and offers, for variations of the recorded clusters.

#include "core/lists.h"
#include "demo/recordeddemos.h"
#include "fix/journal.h"
#include "maintenance/maintenanceformatter.h"
#include "report/reportcontext.h"
#include "session/clusters/schedule.h"
#include "support/sourcetree.h"

#include <QTemporaryFile>
#include <QTest>

namespace tst_maintenanceformatter {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

class TestMaintenanceFormatter : public QObject {
    Q_OBJECT

    ExportedCase read(const QString &path) const { return readDiagnosedCase(path, m_plugins).value(); }
    /// As if its nodes were connected.
    MaintenanceState stateOf(const ExportedCase &shown, const QMap<QString, ExportedCase> &checked = {},
                             int hoursLater = 0) const
    {
        return maintenanceStateOf({shown.investigated, shown.diagnosis, m_plugins.knowledge()}, checked,
                                  m_phrases, reportTime(shown.investigated).addSecs(hoursLater * 3600));
    }
    MaintenanceContent contentOf(const MaintenanceState &state, const SavedCluster &cluster = {}) const
    {
        return MaintenanceFormatter(state, cluster, m_phrases).content();
    }
    MaintenanceSection section(const MaintenanceState &state, const QString &id,
                               const SavedCluster &cluster = {}) const
    {
        return *findBy(contentOf(state, cluster).sections, id, &MaintenanceSection::id);
    }
    MaintenanceRow recovery(const MaintenanceState &state, const QString &id) const
    {
        return *findIf(section(state, u"recoveries"_s).rows,
                       [&](const MaintenanceRow &row) { return row.actions.first().target == id; });
    }

    PluginHost m_plugins;
    Phrases m_phrases{u"en"_s};
    MaintenanceState m_healthy;

private slots:
    void initTestCase()
    {
        QVERIFY(m_plugins.load({}, {}));
        m_healthy = stateOf(read(healthyDemoCase()));
        m_healthy.overview.backups << DatastoreSnapshot{u"cp1"_s, u"cp1"_s, u"/root/a.db"_s, m_healthy.now,
                                                        1024};
    }

    void aHealthyClusterNeedsNoRecovery()
    {
        QCOMPARE(contentOf(m_healthy).lead.title, u"Nothing is due");
        QCOMPARE(recovery(m_healthy, u"etcd-quorum"_s).detail, u"Not needed: etcd has its quorum");
        for (const QString &id : {u"etcd-quorum"_s, u"upgrade-finish"_s, u"certificates"_s}) {
            QVERIFY2(!recovery(m_healthy, id).actions.first().isEnabled, qPrintable(id));
        }
        QVERIFY(recovery(m_healthy, u"etcd-restore"_s).actions.first().isEnabled);
    }

    void missingDataIsNoAllClear()
    {
        MaintenanceState partial = m_healthy;
        partial.situation = Situation::Warnings;
        partial.headline.health = Health::Degraded;
        partial.hasGaps = true;
        QCOMPARE(contentOf(partial).lead.health, Health::Unknown);
        QVERIFY(!recovery(partial, u"etcd-quorum"_s).detail.startsWith(u"Not needed"));
        MaintenanceState unread = m_healthy;
        unread.overview.certificates.clear();
        QCOMPARE(contentOf(unread).lead.health, Health::Unknown);
    }

    void anExpiryLeadsToTheRenewal()
    {
        MaintenanceState state = m_healthy;
        CertificateExpiry &first = state.overview.certificates.first();
        first.isOptional = false;
        first.daysLeft = 21;
        first.health = Health::Degraded;
        const MaintenanceRow lead = contentOf(state).lead;
        QVERIFY2(lead.title.contains(u"21 day"), qPrintable(lead.title));
        QCOMPARE(lead.actions.value(0).target, u"certificates");
        QVERIFY(recovery(state, u"certificates"_s).actions.first().isEnabled);
    }

    void anOutagePutsItsRecoveryFirst()
    {
        const MaintenanceContent content =
            contentOf(stateOf(read(inSources("resources/demo/quorum/cluster.gordian"))));
        QCOMPARE(content.sections.first().id, u"recoveries");
        const MaintenanceAction first = content.sections.first().rows.first().actions.first();
        QCOMPARE(first.target, u"etcd-quorum");
        QVERIFY(mapped(first.options, &FixOption::id).contains(u"fenced"));
        QCOMPARE(content.lead.actions.value(0).target, first.target);
    }

    void snapshotsAreListedAndAge()
    {
        MaintenanceState state = m_healthy;
        state.overview.backups.clear();
        QCOMPARE(contentOf(state).lead.health, Health::Unknown);
        state.overview.backupDirectories << u"/var/backups"_s;
        QCOMPARE(section(state, u"snapshots"_s).summary.detail, u"Searched: /var/backups");
        QCOMPARE(contentOf(state).lead.actions.value(0).target, u"etcd-snapshot");
        state.overview.backups << DatastoreSnapshot{u"cp1"_s, u"cp1"_s, u"/root/a.db"_s,
                                                    state.now.addDays(-3), 1024};
        QVERIFY(contentOf(state).lead.title.contains(u"3 day"));
        const QVector<MaintenanceAction> actions = section(state, u"snapshots"_s).rows.first().actions;
        QCOMPARE(mapped(actions, &MaintenanceAction::target),
                 QStringList({u"etcd-snapshot-download"_s, u"etcd-restore"_s}));
        QCOMPARE(actions.last().options.first().value, u"/root/a.db");
        state.overview.backups.first().time = state.now.addSecs(-3600);
        QCOMPARE(contentOf(state).lead.health, Health::Healthy);
        state.overview.backups.first().time = state.now.addDays(3);
        QCOMPARE(contentOf(state).lead.health, Health::Degraded);
    }

    void aResultTurnsGrayAfterADayOrAChange()
    {
        ExportedCase checked = read(inSources("tests/data/preflight/upgrade.json"));
        const auto health = [&](const ExportedCase &now, int hours) {
            return section(stateOf(now, {{kUpgrade, checked}}, hours), kUpgrade).summary.health;
        };
        QCOMPARE(health(checked, 23), Health::Degraded);
        QCOMPARE(health(checked, 25), Health::Unknown);
        ExportedCase fixed = checked;
        fixed.investigated.fixRuns.emplace_back().events.emplace_back().at =
            reportTime(checked.investigated).addSecs(60);
        QCOMPARE(health(fixed, 1), Health::Unknown);
        ExportedCase later = checked;
        later.investigated.artifacts.first().collectedAt = reportTime(checked.investigated).addSecs(60);
        QCOMPARE(health(later, 1), Health::Degraded);
        const int passed = indexWhere(later.diagnosis.findings, [](const Finding &each) {
            return each.health == Health::Healthy && each.component == u"etcd";
        });
        later.diagnosis.findings[passed].health = Health::Failed;
        QCOMPARE(health(later, 1), Health::Unknown);
    }

    void aRebootCheckHasARowForEachState()
    {
        MaintenanceState state = m_healthy;
        PreflightResult &result = state.checks[kReboot];
        for (const QString &node : {u"cp1"_s, u"w1"_s, u"w2"_s, u"w3"_s}) {
            result.targets.insert(node, node);
        }
        const auto add = [&](Health health, const QStringList &nodes) {
            PreflightEntry &entry = result.summary.entries.emplace_back();
            entry.health = health;
            entry.nodes = nodes;
        };
        add(Health::Failed, {u"w1"_s});
        add(Health::Degraded, {u"w1"_s, u"w3"_s});
        add(Health::Healthy, result.targets.keys());
        result.summary.entries.first().message = u"swap"_s;
        const QVector<MaintenanceRow> rows = section(state, kReboot).rows;
        QCOMPARE(mapped(rows, &MaintenanceRow::title).first(3),
                 QStringList({u"w1: No-go"_s, u"w3: Warnings"_s, u"cp1, w2: No findings"_s}));
        QCOMPARE(rows.first().detail, u"swap");
    }

    void aDownloadIsListedWhileItsFileExists()
    {
        const Case shown = read(inSources("tests/data/preflight/upgrade.json")).investigated;
        QTemporaryFile file;
        QVERIFY(file.open());
        FixRun run;
        run.state = FixRunState::Applied;
        run.plan.recovery.download = file.fileName();
        QVERIFY2(downloadedSnapshots(shown, {run}).isEmpty(), "it is from another cluster");
        run.plan.node = shown.nodes.first().node;
        MaintenanceState state = m_healthy;
        QCOMPARE(section(state, u"snapshots"_s).rows.last().actions.value(0).target,
                 u"etcd-snapshot-download");
        state.downloads = downloadedSnapshots(shown, {run, run});
        QCOMPARE(state.downloads.size(), 1);
        QVERIFY(section(state, u"snapshots"_s).rows.last().detail.contains(file.fileName()));
        QCOMPARE(section(state, u"snapshots"_s).rows.last().actions.value(0).options.value(0).value,
                 file.fileName());
        file.remove();
        QVERIFY(downloadedSnapshots(shown, {run}).isEmpty());
    }

    void anUploadIsNoRecentBackup()
    {
        MaintenanceState state = m_healthy;
        state.overview.backups = {{{}, u"cp1"_s, u"/uploaded.db"_s, {}, 1}};
        QCOMPARE(section(state, u"snapshots"_s).summary.health, Health::Degraded);
        QCOMPARE(section(state, u"snapshots"_s).rows.first().actions.last().target, u"etcd-restore");
        state.overview.backups.append({{}, u"cp1"_s, u"/own.db"_s, state.now, 1});
        QCOMPARE(section(state, u"snapshots"_s).summary.health, Health::Healthy);
    }

    void oldDataCountsFromToday()
    {
        const MaintenanceState state =
            stateOf(read(inSources("tests/data/preflight/upgrade.json")), {}, 400 * 24);
        QCOMPARE(contentOf(state).lead.actions.value(0).kind, MaintenanceAction::Kind::CollectAgain);
        QCOMPARE(section(state, kExpiry).summary.title, u"Expired");
    }

    void aMissedCheckIsNeverHealthy()
    {
        SavedCluster cluster;
        cluster.id = u"prod"_s;
        setInterval(cluster.schedule, 60, m_healthy.now.addDays(-3));
        ClusterCheck &last = cluster.history.emplace_back();
        last.health = Health::Healthy;
        last.isComplete = true;
        last.snapshot.time = m_healthy.now;
        QCOMPARE(section(m_healthy, u"schedule"_s, cluster).summary.health, Health::Healthy);
        last.snapshot.time = m_healthy.now.addDays(-2);
        QCOMPARE(contentOf(m_healthy, cluster).lead.title, u"A scheduled check was missed");
    }
};

QTEST_GUILESS_MAIN(TestMaintenanceFormatter)

} // namespace tst_maintenanceformatter

#include "tst_maintenanceformatter.moc"
