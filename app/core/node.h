// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A machine reached over SSH (or the local one), as the inventory knows it. A plain value, any thread.

#include <QString>
#include <QStringList>
#include <QVector>

namespace gordian {

struct Endpoint {
    QString user; ///< empty: from ssh config or the local account
    QString host; ///< name or address as given; IPv6 without brackets
    quint16 port = 0; ///< 0: from ssh config, else 22

    /// "[user@]host[:port]", IPv6 in brackets when a port follows.
    QString display() const;
    friend bool operator==(const Endpoint &, const Endpoint &) = default;
};

enum class NodeRole { Unknown, ControlPlane, Worker };

/// Where a node came from; displayed next to it.
enum class NodeOrigin {
    Typed,
    SshConfig,
    AnsibleInventory,
    Kubeconfig,
    LineFile,
    Discovered,
    Local,
    Pasted,
    Recorded
};

enum class Via { Ssh, Local, Offline /* artifacts only: a saved case or pasted text */ };

struct Node {
    QString id; ///< unique within a case and stable: what artifacts, facts and findings refer to
    QString name; ///< display name; the host name once known
    Via via = Via::Ssh;
    Endpoint endpoint;
    QVector<Endpoint> jumps; ///< jump hosts, first hop first; empty: from ssh config
    QString identityFile; ///< private key to try first; empty: ssh config's and the agent's
    QStringList sshOptions; ///< extra options, as ssh_config(5) lines; they take precedence over any file
    QString sshConfigFile; ///< the file defining it, read instead of the user's own; empty: the user's
    QString approvedCommand; ///< the ProxyCommand that the user reviewed and approved; never persisted
    /// The inventory's connection setting that Gordian does not support; never connected to.
    QString blockedBy;
    NodeRole role = NodeRole::Unknown;
    NodeOrigin origin = NodeOrigin::Typed;

    friend bool operator==(const Node &, const Node &) = default;
};

/// A host list entry that is excluded from diagnosis, or a file of an inventory that was not read.
struct SkippedHost {
    enum class Why {
        CodeHost,
        JumpHost,
        ThisMachine,
        OtherContext,
        Managed,
        SameMachine,
        // `name` is the file, relative to the inventory.
        SecretsFile, ///< encrypted, and taken to hold no connection setting
        EncryptedFile,
        InvalidFile,
        UnreadableFile,
        OversizedFile,
        LinkedFile,
    };
    QString name;
    Why why = Why::CodeHost;
    QString instead; ///< SameMachine: the name it is diagnosed under

    friend bool operator==(const SkippedHost &, const SkippedHost &) = default;
};

struct NodeList {
    QVector<Node> nodes;
    QVector<SkippedHost> leftOut;

    NodeList &operator+=(const NodeList &more)
    {
        nodes += more.nodes;
        leftOut += more.leftOut;
        return *this;
    }
};

/// "[user@]host[:port]", "ssh://user@host:port", bare IPv6 or "[IPv6]:port". Empty host: parse error.
Endpoint parseEndpoint(const QString &text);

} // namespace gordian
