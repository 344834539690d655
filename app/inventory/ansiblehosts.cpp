// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansiblehosts.h"

#include "core/privatefile.h"
#include "inventory/ansibletemplates.h"
#include "transport/config/sshline.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

/// The maximum nesting depth of each group. Ansible also rejects groups that contain themselves: variable
/// precedence would be undefined. Repeatedly removes groups without a parent; any that remain indicate a
/// cycle.
QHash<QString, int> depthsOf(const Inventory &inventory)
{
    QHash<QString, int> depths{{QStringLiteral("all"), -1}};
    QHash<QString, qsizetype> open; // group -> parents not yet removed
    QHash<QString, QStringList> children;
    QStringList free;
    for (auto it = inventory.parents.cbegin(); it != inventory.parents.cend(); ++it) {
        open.insert(it.key(), it->size());
        for (const QString &parent : *it) {
            children[parent].append(it.key());
            if (!inventory.parents.contains(parent) && children[parent].size() == 1) {
                free.append(parent);
            }
        }
    }
    while (!free.isEmpty()) {
        const QString parent = free.takeLast();
        for (const QString &child : children.value(parent)) {
            depths.insert(child, std::max(depths.value(child), depths.value(parent) + 1));
            if (--open[child] == 0) {
                open.remove(child);
                free.append(child);
            }
        }
    }
    if (!open.isEmpty()) {
        QVector<int> lines;
        for (auto it = open.cbegin(); it != open.cend(); ++it) {
            lines.append(inventory.childLines.value(it.key()));
        }
        refuse("itself", 0, *std::min_element(lines.cbegin(), lines.cend()));
    }
    return depths;
}

QStringList sorted(const QSet<QString> &names)
{
    QStringList list(names.cbegin(), names.cend());
    list.sort();
    return list;
}

/// The groups in `direct` and all their ancestors, in Ansible's variable precedence order: outermost first,
/// then by priority and name.
QStringList withParents(const Inventory &inventory, const QHash<QString, int> &depths,
                        const QStringList &direct)
{
    QStringList groups = direct;
    QSet<QString> known(groups.cbegin(), groups.cend());
    for (qsizetype i = 0; i < groups.size(); ++i) {
        const QStringList parents = sorted(inventory.parents.value(groups[i]));
        for (const QString &parent : parents) {
            if (!known.contains(parent)) {
                known.insert(parent);
                groups.append(parent);
            }
        }
    }
    if (!known.contains(QStringLiteral("all"))) {
        groups.append(QStringLiteral("all"));
    }
    std::ranges::sort(groups, {}, [&](const QString &group) {
        const QString priority = inventory.groupVariables.value(group).value(
            QStringLiteral("ansible_group_priority"), QStringLiteral("1"));
        return std::tuple(depths.value(group), priority.toInt(), group);
    });
    return groups;
}

NodeRole roleFromGroups(const QStringList &groups)
{
    static const QRegularExpression control(
        QStringLiteral("control|master|^etcd$|^(k3s[_-]|rke2[_-])servers?$|^server$"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression worker(
        QStringLiteral("worker|minion|^(k3s[_-]|rke2[_-])?agents?$|^(kube[_-]|k8s[_-])?nodes?$"),
        QRegularExpression::CaseInsensitiveOption);
    for (const QString &group : groups) {
        if (control.match(group).hasMatch()) {
            return NodeRole::ControlPlane;
        }
    }
    const auto isWorkerGroup = [&](const QString &group) { return worker.match(group).hasMatch(); };
    return std::ranges::any_of(groups, isWorkerGroup) ? NodeRole::Worker : NodeRole::Unknown;
}

/// Data a host inherits from its groups. Usually shared by many hosts.
struct InheritedVars {
    NodeRole role = NodeRole::Unknown;
    bool isBastion = false;
    QSet<QString> groups;
    Variables variables;
};

class InheritanceCache {
public:
    InheritanceCache(const Inventory &inventory, AnsibleFiles &files)
        : m_inventory(inventory),
          m_files(files),
          m_depths(depthsOf(inventory)),
          m_defaults(files.defaults())
    {
    }

    /// In the order of precedence, lowest first: ansible.cfg, groups, their files, the host, its files.
    Variables variablesOf(const QString &host)
    {
        if (!m_inventory.hosts.contains(host)) {
            return {};
        }
        Variables variables = of(host).variables;
        const Endpoint written = parseEndpoint(host);
        if (written.port != 0) {
            variables.insert(QStringLiteral("ansible_port"), QString::number(written.port));
        }
        if (!m_hostFiles.contains(host)) {
            m_hostFiles.insert(host, m_files.ofHost(written.port != 0 ? written.host : host));
        }
        count(m_inventory.hosts.value(host).size() + m_hostFiles.value(host).size());
        variables.insert(m_inventory.hosts.value(host));
        variables.insert(m_hostFiles.value(host));
        // The address of a host can be one of its own secrets.
        if (m_hostFiles.value(host).contains(kUnreadSecrets)
            && !variables.contains(QStringLiteral("ansible_host"))
            && !variables.contains(QStringLiteral("ansible_ssh_host"))) {
            variables.insert(kUnreadFile, variables.value(kUnreadSecrets));
        }
        variables.insert(QStringLiteral("inventory_hostname"), host);
        variables.insert(QStringLiteral("inventory_hostname_short"), host.section(u'.', 0, 0));
        return variables;
    }

    QStringList hostsOf(const QString &group)
    {
        if (!m_members.contains(group)) {
            QStringList hosts = m_inventory.order;
            hosts.removeIf([&](const QString &host) { return !of(host).groups.contains(group); });
            m_members.insert(group, hosts);
        }
        return m_members.value(group);
    }

    const InheritedVars &of(const QString &host)
    {
        const QStringList direct = sorted(m_inventory.groups.value(host));
        auto known = m_inherited.find(direct);
        if (known == m_inherited.end()) {
            known = m_inherited.insert(direct, inherit(direct));
        }
        count(1 + known->variables.size()); // they are copied for each host
        return *known;
    }

private:
    InheritedVars inherit(const QStringList &direct)
    {
        const QStringList groups = withParents(m_inventory, m_depths, direct);
        count(groups.size());
        static const QRegularExpression bastionNames(
            QStringLiteral("^(?:bastion|jump[_-]?(?:host|box)?)s?$"));
        const NodeRole role = roleFromGroups(groups);
        InheritedVars heritage{role, role == NodeRole::Unknown && groups.indexOf(bastionNames) >= 0,
                               QSet<QString>(groups.cbegin(), groups.cend()), m_defaults};
        for (const QString &group : groups) {
            const Variables theirs = m_inventory.groupVariables.value(group);
            count(theirs.size());
            heritage.variables.insert(theirs);
        }
        for (const QString &group : groups) {
            if (!m_groupFiles.contains(group)) {
                m_groupFiles.insert(group, m_files.ofGroup(group));
            }
            count(m_groupFiles.value(group).size());
            heritage.variables.insert(m_groupFiles.value(group));
        }
        return heritage;
    }
    void count(qint64 steps)
    {
        m_steps += steps;
        if (m_steps > kMaxSteps) {
            throw Refused{tooLarge({}, QStringLiteral("work"), kMaxSteps)};
        }
    }

    const Inventory &m_inventory;
    AnsibleFiles &m_files;
    const QHash<QString, int> m_depths;
    const Variables m_defaults;
    QHash<QString, Variables> m_hostFiles;
    QHash<QString, Variables> m_groupFiles;
    QHash<QString, QStringList> m_members;
    QHash<QStringList, InheritedVars> m_inherited; ///< by the groups that list the host
    qint64 m_steps = 0;
};

/// Kubespray implicitly uses a host of this name as jump host (its docs/ansible/inventory.md, "Bastion
/// host").
void routeViaBastion(QVector<Node> &nodes)
{
    const auto bastion = std::ranges::find(nodes, QStringLiteral("bastion"), &Node::name);
    for (Node &node : nodes) {
        if (bastion != nodes.end() && node.role != NodeRole::Unknown && &node != &*bastion
            && !hasProxyRoute(node)) {
            node.jumps = {bastion->endpoint};
            node.blockedBy = node.blockedBy.isEmpty() ? bastion->blockedBy : node.blockedBy;
        }
    }
}

} // namespace

NodeList nodesOf(const Inventory &inventory, AnsibleFiles files)
{
    InheritanceCache inheritance(inventory, files);
    const TemplateContext templateContext{[&](const QString &host) { return inheritance.variablesOf(host); },
                                          [&](const QString &group) { return inheritance.hostsOf(group); }};
    NodeList list;
    QSet<QString> bastions;
    for (const QString &name : inventory.order) {
        Node node;
        node.endpoint = parseEndpoint(name);
        node.name = node.endpoint.host.isEmpty() ? name : node.endpoint.host;
        const InheritedVars heritage = inheritance.of(name);
        node.role = heritage.role;
        node.origin = NodeOrigin::AnsibleInventory;
        if (!applyConnection(inheritance.variablesOf(name), templateContext, node)) {
            list.leftOut.append({node.name, SkippedHost::Why::ThisMachine, {}});
            continue;
        }
        if (heritage.isBastion) {
            bastions.insert(node.name);
        }
        node.identityFile = files.found(node.identityFile);
        node.sshConfigFile = files.found(node.sshConfigFile);
        list.nodes.append(node);
    }
    if (!inheritance.hostsOf(QStringLiteral("kube_control_plane")).isEmpty()
        || !inheritance.hostsOf(QStringLiteral("kube-master")).isEmpty()) {
        routeViaBastion(list.nodes);
    }
    list.nodes.removeIf([&](const Node &node) {
        const bool isJumpHost = bastions.contains(node.name);
        if (isJumpHost) {
            list.leftOut.append({node.name, SkippedHost::Why::JumpHost, {}});
        }
        return isJumpHost;
    });
    list.leftOut = files.skipped() + list.leftOut; // first, since a display may cut the list
    return list;
}

} // namespace gordian
