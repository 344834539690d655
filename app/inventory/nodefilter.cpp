// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Typed hosts are intentional. Files list extra ones: an ssh config has every host ever used.

#include "inventory/inventory.h"
#include "transport/config/route.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

namespace gordian {

namespace {

bool isCodeHost(const Endpoint &machine)
{
    constexpr quint16 kGerrit = 29418;
    static const QRegularExpression known(QStringLiteral(
        R"((?:^|\.)(?:github\.com|gitlab\.com|bitbucket\.org|codeberg\.org|gitee\.com|sr\.ht|dev\.azure\.com|visualstudio\.com)"
        R"(|aur\.archlinux\.org|launchpad\.net|heroku\.com|hf\.co)$|^git-codecommit\.)"));
    return machine.user == QLatin1String("git") || machine.port == kGerrit
        || machine.host.toLower().contains(known);
}

/// A control-plane node is often the workers' jump host, so the name must match too.
bool isOnlyAJumpHost(const Node &node, const NodeRoute &way, const QSet<QString> &passedThrough)
{
    static const QRegularExpression called(
        QStringLiteral("bastion|jump|gateway|(?:^|[^a-z])(?:gw|proxy)(?:[^a-z]|$)"),
        QRegularExpression::CaseInsensitiveOption);
    return node.role == NodeRole::Unknown && node.name.contains(called)
        && passedThrough.contains(placeOf(way));
}

QSet<QString> jumpHostsOn(const QVector<NodeRoute> &ways)
{
    QSet<QString> places;
    for (NodeRoute way : ways) {
        while (way.hops.size() > 1) {
            way.hops.removeLast();
            places.insert(placeOf(way));
        }
    }
    return places;
}

/// A kubeconfig has only an address; an entry with a user or key says how to connect.
bool hasMoreDetail(const Node &later, const Node &first)
{
    const auto isBare = [](const Node &node) {
        return node.origin != NodeOrigin::SshConfig && node.endpoint.user.isEmpty()
            && node.identityFile.isEmpty();
    };
    return isBare(first) && !isBare(later);
}

} // namespace

NodeList filteredNodes(const NodeList &named, const SshSettings &settings)
{
    HopPlanner planner(settings);
    QVector<NodeRoute> ways;
    for (const Node &node : named.nodes) {
        ways.append(node.via == Via::Ssh ? routeTo(node, planner) : NodeRoute());
    }
    const QSet<QString> passedThrough = jumpHostsOn(ways);
    NodeList list{{}, named.leftOut};
    QHash<QString, qsizetype> kept; // by route
    for (qsizetype i = 0; i < named.nodes.size(); ++i) {
        Node node = named.nodes.at(i);
        const NodeRoute &way = ways.at(i);
        const bool isTyped = node.origin == NodeOrigin::Typed;
        const QString place =
            placeOf(way) + (isTyped && !way.hops.isEmpty() ? way.hops.last().user : QString());
        if (!isTyped && isCodeHost(way.hops.isEmpty() ? node.endpoint : way.hops.last())) {
            list.leftOut.append({node.name, SkippedHost::Why::CodeHost, {}});
        } else if (!isTyped && isOnlyAJumpHost(node, way, passedThrough)) {
            list.leftOut.append({node.name, SkippedHost::Why::JumpHost, {}});
        } else if (!place.isEmpty() && kept.contains(place)) {
            Node &first = list.nodes[kept.value(place)];
            if (hasMoreDetail(node, first)) {
                std::swap(node, first);
            }
            first.role = first.role == NodeRole::Unknown ? node.role : first.role;
            if (node.name != first.name) {
                list.leftOut.append({node.name, SkippedHost::Why::SameMachine, first.name});
            }
        } else {
            kept.insert(place, list.nodes.size());
            list.nodes.append(node);
        }
    }
    return list;
}

} // namespace gordian
