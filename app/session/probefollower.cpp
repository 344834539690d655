// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/probefollower.h"
#include "session/casetransportfactory.h"
#include "transport/config/sshline.h"

namespace gordian {

ProbeFollower::ProbeFollower(Investigation &investigation, FollowTiming pace, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_pace(pace),
      m_transportFactory(std::make_unique<CaseTransportFactory>(investigation))
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &ProbeFollower::ask);
    connect(&investigation, &Investigation::caseReplaced, this, &ProbeFollower::stop);
    investigation.questions().whenAsked(this, [this] {
        if (m_collector && !m_investigation.isCollecting()) {
            end(Reason::PromptsEachTime);
        }
    });
}

ProbeFollower::~ProbeFollower()
{
    if (m_collector) {
        m_collector->disconnect(this);
    }
}

bool ProbeFollower::canFollow(const QString &node, const QString &probe) const
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    return record != nullptr && record->node.via != Via::Offline
        && m_investigation.knowledge().probe(probe) != nullptr;
}

void ProbeFollower::start(const QString &node, const QString &probe, const CollectOptions &options,
                          const QMap<QString, QString> &variables)
{
    stop();
    m_node = node;
    m_probe = probe;
    m_assignments.clear();
    for (const auto &[name, value] : variables.asKeyValueRange()) {
        m_assignments += name + u'=' + shellLine({value}) + u'\n';
    }
    m_options = options;
    m_options.authPrompter = &m_investigation.questions();
    m_options.distributions =
        m_investigation.plugins().approvals().runnable(m_investigation.knowledge().distributions());
    m_until = QDeadlineTimer(m_pace.limit);
    m_investigation.note(
        {QDateTime::currentDateTimeUtc(), node, QStringLiteral("follow ") + probe, QStringLiteral("ok")});
    ask();
}

void ProbeFollower::stop()
{
    m_pause.stop();
    if (m_collector) {
        m_collector->disconnect(this);
        m_collector->cancel();
        m_collector.release()->deleteLater(); // it may be emitting a signal
    }
}

void ProbeFollower::ask()
{
    if (!canFollow(m_node, m_probe)) {
        end(Reason::NotReached);
        return;
    }
    if (m_investigation.isCollecting()) {
        m_pause.start(m_pace.pause); // the node is already busy
        return;
    }
    QVector<Probe> probes =
        m_investigation.plugins().approvals().runnable(QList{*m_investigation.knowledge().probe(m_probe)});
    for (Probe &probe : probes) {
        probe.run.prepend(m_assignments);
    }
    const auto onlyThisProbe = [probes](const NodeRecord &, int wave, const QVector<Artifact> &) {
        return wave == 1 ? probes : QVector<Probe>();
    };
    m_hasFailed = false;
    m_collector = std::make_unique<Collector>(*m_transportFactory, onlyThisProbe, this);
    connect(m_collector.get(), &Collector::nodeChanged, this,
            [this](const NodeRecord &record) { m_hasFailed = record.failure.has_value(); });
    connect(m_collector.get(), &Collector::artifactCollected, this, [this](const Artifact &artifact) {
        if (artifact.state != ArtifactState::NotCollected) {
            emit answered(artifact);
        }
    });
    connect(m_collector.get(), &Collector::finished, this, &ProbeFollower::handleRound);
    m_collector->start({m_investigation.currentCase().node(m_node)->node}, m_options);
}

void ProbeFollower::handleRound()
{
    m_collector->disconnect(this);
    m_collector.release()->deleteLater();
    if (m_hasFailed) {
        end(Reason::NotReached);
    } else if (m_until.hasExpired()) {
        end(Reason::DeadlineExceeded);
    } else {
        m_pause.start(m_pace.pause);
    }
}

void ProbeFollower::end(Reason reason)
{
    stop();
    emit ended(reason);
}

} // namespace gordian
