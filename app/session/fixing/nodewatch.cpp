// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/nodewatch.h"

#include "core/fixing/workaround.h"
#include "core/overallhealth.h"
#include "core/vertexstate.h"

#include <algorithm>

namespace gordian {

namespace {

/// Typical of a rebooting or overloaded node.
bool isTransientFailure(ConnectLayer layer)
{
    switch (layer) {
    case ConnectLayer::Name:
    case ConnectLayer::TcpRefused:
    case ConnectLayer::TcpUnreachable:
    case ConnectLayer::TcpTimedOut:
    case ConnectLayer::Banner:
    case ConnectLayer::Jump:
    case ConnectLayer::Command:
    case ConnectLayer::LinkLost:
    case ConnectLayer::NoResponse:
        return true;
    default:
        return false;
    }
}

bool wasCancelled(const NodeRecord &record, const Case &investigated)
{
    return (record.failure && record.failure->layer == ConnectLayer::Cancelled)
        || std::ranges::any_of(investigated.artifacts, [&record](const Artifact &artifact) {
               return artifact.node == record.node.id && artifact.note == QLatin1String("cancelled");
           });
}

} // namespace

WatchGoal goalOf(const Plan &plan, const Diagnosis &before)
{
    WatchGoal goal{plan.clears, plan.stays};
    for (const Finding &finding : before.findings) {
        if (plan.isRecovery() && finding.health == Health::Degraded) {
            goal.stays << findingKey(finding);
        }
    }
    return goal;
}

QStringList withRelatedNodes(const QString &node, const Investigation &investigation)
{
    constexpr qsizetype kEnoughNodes = 8;
    const QHash<QString, Health> healths = nodeHealths(investigation.diagnosis());
    QStringList needed{node};
    QStringList others;
    for (const NodeRecord &record : investigation.currentCase().nodes) {
        const QString &id = record.node.id;
        if (id != node && !record.failure && investigation.progress(id).probesDone > 0) {
            const bool isRelated =
                isFaulty(healths.value(id, Health::Unknown)) || record.node.role == NodeRole::ControlPlane
                || std::ranges::any_of(investigation.knowledge().probes(), [&](const Probe &probe) {
                       return probe.isClusterWide && investigation.currentCase().artifact(id, probe.id);
                   });
            (isRelated ? needed : others).append(id);
        }
    }
    return needed + others.mid(0, std::max<qsizetype>(0, kEnoughNodes - needed.size()));
}

NodeWatch::NodeWatch(Investigation &investigation, WatchTiming pace, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_pace(pace)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &NodeWatch::look);
    connect(&investigation, &Investigation::diagnosisChanged, this, &NodeWatch::handleCheckResult);
    connect(&investigation, &Investigation::collectingChanged, this, &NodeWatch::handleCheckResult);
    connect(&investigation, &Investigation::caseReplaced, this, &NodeWatch::stop);
}

void NodeWatch::start(const QString &node, const WatchGoal &goal, const CollectOptions &options)
{
    stop();
    m_now = {};
    m_now.node = node;
    m_goal = goal;
    m_options = options;
    m_until = QDeadlineTimer(m_pace.limit);
    m_pause.setInterval(m_pace.firstPause);
    m_isWatching = true;
    look();
}

void NodeWatch::stop()
{
    if (m_isWatching) {
        end(Outcome::Stopped);
    }
}

void NodeWatch::look()
{
    // Changes are relative to the node's original state, however many polls it takes.
    m_investigation.collect(m_options, withRelatedNodes(m_now.node, m_investigation),
                            m_now.looks == 0 ? Investigation::ChangeBaseline::LastRun
                                             : Investigation::ChangeBaseline::KeepCurrent);
    if (!m_investigation.isCollecting()) {
        stop(); // the node was removed or cannot be probed
        return;
    }
    m_now.isChecking = true;
    emit changed();
}

void NodeWatch::handleCheckResult()
{
    // A check that the user started counts too, or the status would contradict the diagnosis.
    if (m_isWatching && !m_now.isChecking && m_investigation.isCollecting()
        && m_investigation.progress(m_now.node).state == ConnectState::Running) {
        m_pause.stop();
        m_now.isChecking = true;
        emit changed();
    }
    if (!m_now.isChecking || m_investigation.isBusy()) {
        return;
    }
    const NodeRecord *record = m_investigation.currentCase().node(m_now.node);
    if (record == nullptr || wasCancelled(*record, m_investigation.currentCase())) {
        stop();
        return;
    }
    // Check twice: a crash-looping process briefly looks healthy.
    const bool lookedHealthy = m_now.looksHealthy();
    count(*record);
    if (lookedHealthy && m_now.looksHealthy()) {
        end(m_now.staying == 0 ? Outcome::Healthy : Outcome::Cleared);
    } else if (record->failure && !isTransientFailure(record->failure->layer)) {
        end(Outcome::LoginRejected);
    } else if (m_until.hasExpired() && !m_now.looksHealthy()) {
        end(Outcome::DeadlineExceeded);
    } else {
        const bool isSoon = m_now.looks == 1 || m_now.looksHealthy();
        m_pause.start(isSoon ? m_pace.firstPause
                             : std::min(m_pause.intervalAsDuration() * 3 / 2, m_pace.longestPause));
        emit changed();
    }
}

void NodeWatch::count(const NodeRecord &record)
{
    ++m_now.looks;
    m_now.isChecking = false;
    m_now.isReached = !record.failure; // otherwise the findings are stale
    m_now.awaited = 0;
    m_now.staying = 0;
    for (const Finding &finding : m_investigation.diagnosis().findings) {
        const QString id = findingKey(finding);
        if (finding.node != m_now.node) {
            m_now.awaited += finding.health == Health::Failed && !m_goal.stays.contains(id) ? 1 : 0;
            continue;
        }
        const bool lacksOutput =
            finding.health == Health::Unknown && finding.reason != UnknownReason::NotApplicable;
        if (isFaulty(finding.health) && (m_goal.stays.contains(id) || finding.id == kWorkaroundCheck)) {
            ++m_now.staying;
        } else if (isFaulty(finding.health) || (lacksOutput && m_goal.clears.contains(id))) {
            ++m_now.awaited;
        }
    }
    // Its own checks can pass while it waits for a failed component of another node.
    if (m_now.awaited + m_now.staying == 0
        && nodeHealths(m_investigation.diagnosis()).value(m_now.node) == Health::Blocked) {
        ++m_now.awaited;
    }
}

void NodeWatch::end(Outcome outcome)
{
    m_pause.stop();
    m_isWatching = false;
    m_now.isChecking = false;
    emit changed();
    emit ended(outcome);
}

} // namespace gordian
