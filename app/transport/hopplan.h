// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The way to a node as a value: every hop with all that its sign-in needs, from the node, the settings and
// ssh config. Plain values and a pure function of files; any thread.

#include "transport/sshconfig.h"
#include "transport/transportfactory.h"

#include <tl/expected.hpp>

#include <QStringList>
#include <QVector>

#include <map>

namespace gordian {

struct HopPlan {
    Endpoint endpoint; ///< resolved: user, port and the name as given
    QString address; ///< what is connected to: HostName, else the name as given
    QString hostId; ///< what known_hosts is asked for
    QString hostName; ///< the same without a port: what a host's certificate must name
    QString account; ///< whose password: "user@host", and the way there if it is not direct
    QString proxyCommand; ///< as it is written, with its tokens; empty: none leads here
    QString commandLine; ///< the same as it is run
    bool isDirect = true; ///< neither a hop nor a command before it
    bool hasUntrustedSettings = false; ///< the node came with options or a configuration file
    QStringList ignored; ///< as SshHostConfig::ignored
    SshRules rules;
    QStringList identityFiles; ///< in the order they are tried
    QStringList certificateFiles;
    bool identitiesOnly = false;
    QString agentSocket; ///< empty: no agent
    QStringList knownHostsFiles; ///< all that are read
    QString rememberFile; ///< where an accepted key is written; empty: none may be accepted
    bool hashNames = false;
    bool compresses = false; ///< the node's own hop: what passes through the others is encrypted by then
    int connectSeconds = 8;
    int keepAliveSeconds = 10;

    friend bool operator==(const HopPlan &, const HopPlan &) = default;
};

using HopPlans = tl::expected<QVector<HopPlan>, ConnectFailure>;

/// For many nodes: it reads each configuration once. One thread.
class HopPlanner {
public:
    explicit HopPlanner(SshSettings settings) : m_settings(std::move(settings)) { }

    /// Whether the person has agreed to a command on the way is not asked here.
    HopPlans plan(const Node &node);
    /// `file`: as Node::sshConfigFile. Untrusted, unless it is the user's own configuration.
    const Result<SshConfig> &config(const QString &file);
    const SshSettings &settings() const { return m_settings; }

private:
    SshSettings m_settings;
    std::map<QString, Result<SshConfig>> m_configs;
};

/// What may be gone: a command that the person has not agreed to is a failure, see wantedCommand().
HopPlans planHops(const Node &node, const SshSettings &settings);

} // namespace gordian
