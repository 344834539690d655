// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The route to a node: every hop with its login parameters, built from the node, the settings and ssh config.
// Plain values and a pure function of files; any thread.

#include "transport/config/sshconfig.h"
#include "transport/transportfactory.h"

#include <expected>

#include <QStringList>
#include <QVector>

#include <map>

namespace gordian {

struct HopPlan {
    Endpoint endpoint; ///< resolved: user, port and the name as given
    QString address; ///< connect target: HostName, else the name as given
    QString hostId; ///< known_hosts lookup key
    QString hostName; ///< same without the port: the host certificate must list it
    QString account; ///< password identity: "user@host", plus the route if not direct
    QString proxyCommand; ///< as written, tokens unexpanded; empty: none
    QString commandLine; ///< same, expanded
    bool isDirect = true; ///< no jump host or proxy command
    bool hasUntrustedSettings = false; ///< the node came with options or a configuration file
    QStringList ignored; ///< as SshHostConfig::ignored
    SshRules rules;
    QStringList identityFiles; ///< in the order they are tried
    QStringList certificateFiles;
    bool identitiesOnly = false;
    QString agentSocket; ///< empty: no agent
    QStringList knownHostsFiles; ///< all that are read
    QString acceptedKeysFile; ///< where an accepted key is written; empty: none may be accepted
    bool hashNames = false;
    bool compresses = false; ///< final hop only: traffic through the others is already encrypted
    int connectSeconds = 8;
    int keepAliveSeconds = 10;

    friend bool operator==(const HopPlan &, const HopPlan &) = default;
};

using HopPlans = std::expected<QVector<HopPlan>, ConnectFailure>;

/// For many nodes: it reads each configuration once. One thread.
class HopPlanner {
public:
    explicit HopPlanner(SshSettings settings) : m_settings(std::move(settings)) { }

    /// Does not check whether the user approved a proxy command.
    HopPlans plan(const Node &node);
    /// `file`: as Node::sshConfigFile. Untrusted, unless it is the user's own configuration.
    const Result<SshConfig> &config(const QString &file);
    const SshSettings &settings() const { return m_settings; }

private:
    SshSettings m_settings;
    std::map<QString, Result<SshConfig>> m_configs;
};

/// The permitted route: fails on a command that the user has not approved, see commandToApprove().
HopPlans planHops(const Node &node, const SshSettings &settings);

} // namespace gordian
