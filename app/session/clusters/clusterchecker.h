// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Diagnoses saved clusters in the background, a few at a time, and records the results. It never prompts: a
// node that would need the user fails to log in. Owned by main(); lives on its thread; its arguments outlive
// it.

#include "session/clusters/clusterstore.h"
#include "session/secretstore.h"

#include <QHash>

#include <memory>

namespace gordian {

class Investigation;
class PluginHost;
class TransportFactory;

class ClusterChecker : public QObject {
    Q_OBJECT

public:
    static constexpr int kMaxRunning = 2; ///< each holds the output of all its nodes in memory
    using KeyringFactory = std::function<std::unique_ptr<SecretStore>()>;

    ClusterChecker(ClusterStore &store, const PluginHost &plugins, TransportFactory &transports,
                   KeyringFactory keyring = {});

    ClusterStore &store() const { return m_store; }
    void check(const QStringList &ids, bool testsNetwork);
    /// Unfinished checks are discarded.
    void stop();
    bool isBusy() const { return !m_running.isEmpty(); }
    bool isRunning(const QString &id) const { return m_running.contains(id); }
    bool isQueued(const QString &id) const { return m_queue.contains(id); }

signals:
    void stateChanged();
    void checked(const QString &id); ///< the store has the result, even if it could not be saved
    void failed(const gordian::Error &error);

private:
    void startQueued();
    void start(const SavedCluster &cluster);

    ClusterStore &m_store;
    const PluginHost &m_plugins;
    TransportFactory &m_transports;
    KeyringFactory m_keyring;
    QStringList m_queue;
    bool m_testsNetwork = false; ///< the latest choice applies to the whole queue
    QHash<QString, Investigation *> m_running; ///< children
};

} // namespace gordian
