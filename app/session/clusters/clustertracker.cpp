// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/clustertracker.h"

#include "core/lists.h"
#include "overview/overview.h"
#include "report/summary/headline.h"
#include "session/clusters/schedule.h"
#include "session/fixing/sametarget.h"
#include "session/investigation.h"
#include "state/diff.h"

#include <algorithm>

namespace gordian {

namespace {

/// A node is polled after a fix. Each poll would hide what the fix changed and push out older checks.
bool isRepeatedCheck(const ClusterCheck &earlier, const ClusterCheck &later)
{
    constexpr int kPollingSeconds = 15 * 60;
    return later.changeCount == 0 && later.summary == earlier.summary
        && later.isComplete == earlier.isComplete
        && earlier.snapshot.time.secsTo(later.snapshot.time) < kPollingSeconds;
}

} // namespace

ClusterTracker::ClusterTracker(Investigation &investigation, ClusterStore &store, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_store(store)
{
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_isUnrecorded = false;
        m_isBaselineChosen = false;
        m_duplicates.clear();
        follow({});
    });
    // Not collectingChanged(): it is not emitted while the previous case's collection is still ending.
    connect(&investigation, &Investigation::nodeChanged, this,
            [this] { m_isUnrecorded = m_isUnrecorded || m_investigation.isCollecting(); });
    connect(&investigation, &Investigation::leftOut, this,
            [this](const SkippedHost &host) { m_duplicates << host.name; });
    connect(&investigation, &Investigation::diagnosisChanged, this, &ClusterTracker::recordIfComplete);
    connect(&investigation, &Investigation::nodesChanged, this, &ClusterTracker::changed);
    // An earlier check of this case may have become the baseline. follow() has reported an unusable one.
    connect(&investigation, &Investigation::collectingChanged, this, [this](bool isCollecting) {
        if (isCollecting && !m_cluster.id.isEmpty() && !m_isBaselineChosen) {
            std::ignore = compareWith(QDateTime());
        }
    });
    connect(&investigation, &Investigation::changesMarked, this, [this] {
        const auto keep = [this](SavedCluster &cluster) {
            cluster.marks = m_investigation.currentCase().baseline.marks;
        };
        if (const auto kept = m_cluster.id.isEmpty() ? SavedCluster() : m_store.update(m_cluster.id, keep);
            !kept) {
            emit failed(kept.error());
        }
    });
    connect(&store, &ClusterStore::changed, this, &ClusterTracker::reload);
}

void ClusterTracker::follow(const SavedCluster &cluster)
{
    m_cluster = cluster;
    m_previousState = cluster.lastKnown;
    m_lastCheck.reset();
    if (const auto read =
            cluster.id.isEmpty() || m_isBaselineChosen ? Result<void>() : compareWith(QDateTime());
        !read) {
        emit failed(read.error());
    }
    emit changed();
}

QVector<ClusterCheck> ClusterTracker::comparableChecks() const
{
    const QVector<QDateTime> kept =
        m_cluster.id.isEmpty() ? QVector<QDateTime>() : m_store.snapshots(m_cluster.id).checks();
    QVector<ClusterCheck> checks = m_cluster.history;
    checks.removeIf([&](const ClusterCheck &each) {
        return !kept.contains(each.snapshot.time)
            || (m_lastCheck && m_lastCheck->snapshot.time == each.snapshot.time);
    });
    return checks;
}

Result<void> ClusterTracker::compareWith(const QDateTime &check)
{
    const SnapshotStore snapshots = m_store.snapshots(m_cluster.id);
    const auto read = m_cluster.id.isEmpty() ? ClusterSnapshot()
        : check.isValid()                    ? snapshots.ofCheck(check)
                                             : snapshots.baseline();
    m_isBaselineChosen = read && check.isValid();
    const ClusterSnapshot snapshot = read.value_or(ClusterSnapshot());
    m_investigation.setBaseline({snapshot, snapshot.time.isValid() && !check.isValid(), m_cluster.marks});
    return read.transform([](const ClusterSnapshot &) {});
}

void ClusterTracker::compareWith(const ClusterSnapshot &snapshot)
{
    m_isBaselineChosen = true;
    m_investigation.setBaseline({snapshot, false, m_investigation.currentCase().baseline.marks});
}

void ClusterTracker::reload()
{
    if (m_cluster.id.isEmpty()) {
        return;
    }
    if (const auto stored = m_store.read(m_cluster.id)) {
        m_cluster = *stored;
        emit changed();
    } else if (stored.error().code == ErrorCode::FileNotFound) {
        follow({});
    }
}

std::optional<ClusterSnapshot> ClusterTracker::previousState() const
{
    return m_previousState.time.isValid() ? std::optional(m_previousState) : std::nullopt;
}

QVector<Node> ClusterTracker::caseNodes() const
{
    QVector<Node> nodes;
    std::ranges::transform(m_investigation.currentCase().nodes, std::back_inserter(nodes), &NodeRecord::node);
    return nodes;
}

QVector<Node> ClusterTracker::skippedNodes() const
{
    QVector<Node> skipped = m_cluster.nodes;
    skipped.removeIf([this](const Node &saved) {
        const NodeRecord *record = m_investigation.currentCase().node(saved.id);
        return record ? record->node.endpoint == saved.endpoint && record->node.jumps == saved.jumps
                      : m_duplicates.contains(saved.id);
    });
    return skipped;
}

bool ClusterTracker::hasUnsavedNodes() const
{
    const QVector<Node> nodes = caseNodes();
    return ClusterStore::canSave(nodes)
        && !std::ranges::equal(nodes, m_cluster.nodes, [](const Node &one, const Node &other) {
               return isSameTarget(one, other) && one.jumps == other.jumps
                   && one.identityFile == other.identityFile;
           });
}

Result<void> ClusterTracker::save(const QString &name, ShellPrivileges privileges)
{
    const auto replaceNodes = [&](SavedCluster &cluster) {
        cluster.nodes = caseNodes();
        cluster.privileges = privileges;
    };
    const bool isNew = m_cluster.id.isEmpty() || name != m_cluster.name;
    const auto saved =
        isNew ? m_store.add(name, caseNodes(), privileges) : m_store.update(m_cluster.id, replaceNodes);
    return saved.transform([&](const SavedCluster &cluster) {
        // The recorded result was for other nodes.
        m_isUnrecorded = m_isUnrecorded || m_lastCheck.has_value();
        follow(cluster);
        recordIfComplete();
    });
}

Result<void> ClusterTracker::keepSnapshot(const ClusterCheck &check, SavedCluster &cluster) const
{
    return m_store.snapshots(cluster.id)
        .keep(check, m_investigation.currentCase(), m_investigation.diagnosis().stateChanges)
        .transform([&](bool isBaseline) {
            if (isBaseline) {
                cluster.marks.ruledOut.clear();
            }
        });
}

void ClusterTracker::recordIfComplete()
{
    if (!m_isUnrecorded || m_cluster.id.isEmpty() || m_investigation.isBusy()) {
        return;
    }
    // A node that was not saved may belong to another cluster. save() records the check.
    const auto isSaved = [this](const Node &node) {
        return std::ranges::any_of(m_cluster.nodes, [&](const Node &saved) {
            return saved.endpoint.host == node.endpoint.host && saved.endpoint.port == node.endpoint.port;
        });
    };
    if (!std::ranges::all_of(caseNodes(), isSaved)) {
        return;
    }
    m_isUnrecorded = false;
    const Case &checked = m_investigation.currentCase();
    if (wasStopped(checked)) {
        return;
    }
    const ReportInput input{checked, m_investigation.diagnosis(), m_investigation.knowledge()};
    ClusterCheck check =
        clusterCheckOf(input, snapshotOf(checked, input.diagnosis, input.knowledge), skippedNodes());
    if (!check.hasData || !check.snapshot.time.isValid()) {
        check.snapshot.time = QDateTime::currentDateTimeUtc();
    }
    addToHistory(check);
}

void ClusterTracker::addToHistory(const ClusterCheck &check)
{
    const auto isRoutine = [&](const ObjectChange &change) {
        const StateItem *item = findBy(m_investigation.knowledge().state(), change.item, &StateItem::id);
        return item && describesChange(item->routine, change);
    };
    Result<void> kept;
    bool wasUnsaved = false;
    const auto recorded = m_store.record(m_cluster.id, [&](SavedCluster &cluster) {
        wasUnsaved = cluster.isUnsaved;
        kept = keepSnapshot(check, cluster);
        const ClusterSnapshot previous = cluster.lastKnown;
        const bool followsOwnCheck = m_lastCheck && !cluster.history.isEmpty()
            && cluster.history.first().snapshot.time.secsTo(m_lastCheck->snapshot.time) == 0;
        cluster.addCheck(check, isRoutine);
        forgetResolvedFindings(cluster);
        if (followsOwnCheck && isRepeatedCheck(*m_lastCheck, cluster.history.first())) {
            const ClusterCheck repeated = cluster.history.takeFirst();
            cluster.history.first().snapshot = repeated.snapshot;
            cluster.history.first().findings = repeated.findings;
            cluster.history.first().checkedNodes = repeated.checkedNodes;
            cluster.history.first().uncheckedNodes = repeated.uncheckedNodes;
        } else {
            m_previousState = previous;
        }
        m_lastCheck = cluster.history.first();
    });
    if (!recorded && !wasUnsaved) {
        std::ignore = m_store.record(m_cluster.id, forgetReportedOutages);
    }
    if (!recorded || !kept) {
        emit failed(recorded ? kept.error() : recorded.error());
    }
}

} // namespace gordian
