// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/clustertracker.h"

#include "overview/overview.h"
#include "report/summary/headline.h"
#include "session/fixing/sametarget.h"
#include "session/investigation.h"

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

ClusterTracker::ClusterTracker(const Investigation &investigation, ClusterStore &store, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_store(store)
{
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_isUnrecorded = false;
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
    connect(&store, &ClusterStore::changed, this, &ClusterTracker::reload);
}

void ClusterTracker::follow(const SavedCluster &cluster)
{
    m_cluster = cluster;
    m_baseline = cluster.baseline;
    m_lastCheck.reset();
    emit changed();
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

std::optional<ClusterSnapshot> ClusterTracker::baseline() const
{
    return m_baseline.time.isValid() ? std::optional(m_baseline) : std::nullopt;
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
    return saved.map([&](const SavedCluster &cluster) {
        // The recorded result was for other nodes.
        m_isUnrecorded = m_isUnrecorded || m_lastCheck.has_value();
        follow(cluster);
        recordIfComplete();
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
    const auto recorded = m_store.update(m_cluster.id, [&](SavedCluster &cluster) {
        const ClusterSnapshot previous = cluster.baseline;
        const bool followsOwnCheck = m_lastCheck && !cluster.history.isEmpty()
            && cluster.history.first().snapshot.time.secsTo(m_lastCheck->snapshot.time) == 0;
        cluster.addCheck(check);
        if (followsOwnCheck && isRepeatedCheck(*m_lastCheck, cluster.history.first())) {
            const ClusterCheck repeated = cluster.history.takeFirst();
            cluster.history.first().snapshot = repeated.snapshot;
        } else {
            m_baseline = previous;
        }
    });
    if (recorded) {
        m_lastCheck = recorded->history.first();
    } else {
        emit failed(recorded.error());
    }
}

} // namespace gordian
