// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Nodes from what people already have: typed lines, ssh config, an Ansible inventory, a kubeconfig, a file of
// lines; and from the artifacts of one control-plane node while the API is down. Pure functions of text; any
// thread.

#include "core/case.h"
#include "core/result.h"
#include "transport/transportfactory.h"

#include <QByteArray>

namespace gordian {

/// As many as the largest cluster has. What names more is refused, TooLarge with context "line", before it is
/// unfolded.
inline constexpr qsizetype kMostNodes = 5'000;

struct InventoryFind {
    Node node;
    QString source; ///< "/etc/hosts", "etcd members", "inventory.ini:12": shown beside it
    bool already = false;
    QString teller; ///< id of the node that told of it, if that was signed in to: `node` is reached like it
};

struct TypedNodes {
    struct Refusal {
        QString line;
        Error why;
    };
    QVector<Node> nodes;
    QVector<Refusal> refused;
};

/// Lines of user@host[:port], whole commands of ssh, rows of `kubectl get nodes` or of hosts(5); '#'
/// comments. The first line that names no machine comes back as Malformed with context "line".
Result<QVector<Node>> nodesFromLines(const QString &text);
/// The same for somebody who can correct them: a bad line does not cost the others.
TypedNodes nodesFromTyped(const QString &text);
/// Hosts named by `Host` lines without patterns, with that file as their configuration. `path` empty:
/// ~/.ssh/config, the only file whose Includes are followed.
Result<NodeList> nodesFromSshConfig(const QString &path);
/// With group_vars, host_vars and ansible.cfg, if `path` is a file and they lie beside it.
Result<NodeList> nodesFromAnsible(const QByteArray &text, const QString &path);
/// The server of its current context; of all clusters where it has none.
Result<NodeList> nodesFromKubeconfig(const QByteArray &text);
/// Looks at what the file is and uses the right one of the above.
Result<NodeList> nodesFromFile(const QString &path);
/// Without what files name and is no node, and with each machine once. Reads ssh's configurations; asks
/// nobody.
NodeList sifted(const NodeList &named, const SshSettings &settings);
/// Other nodes of the cluster that this case's artifacts speak of: etcd members, kubelet.conf, manifests,
/// logs, /etc/hosts. Loopback and service addresses are left out.
QVector<InventoryFind> discoverNodes(const Case &examined);
/// Adds what the ssh config at `path` (empty: the usual) says of the way to a find's teller, where it says
/// nothing of the find.
void inheritFromSshConfig(QVector<InventoryFind> &finds, const Case &examined, const QString &path);

/// Gives each an id unlike those in `taken`.
void assignIds(QVector<Node> &nodes, const QStringList &taken);

} // namespace gordian
