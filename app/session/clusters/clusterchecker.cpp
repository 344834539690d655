// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/clusterchecker.h"

#include "session/clusters/clustertracker.h"
#include "session/investigation.h"

namespace gordian {

namespace {

void declineAllPrompts(PendingQuestions &questions)
{
    // Queued: the queues signal while they are being changed.
    QObject::connect(&questions.secrets, &SecretQueue::frontChanged, &questions.secrets,
                     &SecretQueue::decline, Qt::QueuedConnection);
    const auto rejectKeys = [&keys = questions.hostKeys] {
        for (const HostKeyOffer &offer : keys.pending()) {
            keys.reject({offer.node});
        }
    };
    QObject::connect(&questions.hostKeys, &HostKeyQueue::pendingChanged, &questions.hostKeys, rejectKeys,
                     Qt::QueuedConnection);
}

} // namespace

ClusterChecker::ClusterChecker(ClusterStore &store, const PluginHost &plugins, TransportFactory &transports,
                               KeyringFactory keyring)
    : m_store(store),
      m_plugins(plugins),
      m_transports(transports),
      m_keyring(std::move(keyring))
{
}

void ClusterChecker::check(const QStringList &ids, bool testsNetwork)
{
    m_testsNetwork = testsNetwork;
    for (const QString &id : ids) {
        if (!isRunning(id) && !isQueued(id)) {
            m_queue << id;
        }
    }
    startQueued();
}

void ClusterChecker::stop()
{
    m_queue.clear();
    for (Investigation *investigation : std::as_const(m_running)) {
        investigation->cancel();
    }
    emit stateChanged();
}

void ClusterChecker::startQueued()
{
    while (!m_queue.isEmpty() && m_running.size() < kMaxRunning) {
        if (const auto cluster = m_store.read(m_queue.takeFirst())) {
            start(*cluster);
        } else if (cluster.error().code != ErrorCode::FileNotFound) { // removed while it was queued
            emit failed(cluster.error());
        }
    }
    emit stateChanged();
}

void ClusterChecker::start(const SavedCluster &cluster)
{
    auto *investigation = new Investigation(m_plugins, m_transports, this);
    m_running.insert(cluster.id, investigation);
    if (m_keyring) {
        investigation->questions().secrets.setStore(m_keyring());
    }
    declineAllPrompts(investigation->questions());
    auto *tracker = new ClusterTracker(*investigation, m_store, investigation);
    connect(tracker, &ClusterTracker::failed, this, &ClusterChecker::failed);
    tracker->follow(cluster);
    // Connected after the tracker, which has recorded the result by then.
    connect(investigation, &Investigation::diagnosisChanged, this,
            [this, investigation, tracker, id = cluster.id] {
                if (!investigation->isBusy()) {
                    m_running.remove(id);
                    investigation->deleteLater();
                    if (tracker->lastCheck()) {
                        emit checked(id);
                    }
                    startQueued();
                }
            });
    CollectOptions options;
    options.privileges = cluster.privileges;
    options.networkTests = m_testsNetwork;
    investigation->addNodes(cluster.nodes);
    investigation->collect(options);
}

} // namespace gordian
