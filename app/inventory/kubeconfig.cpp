// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. The users section is never read.

#include "core/text/yamltree.h"
#include "inventory/hostlist.h"
#include "inventory/inventory.h"

#include <QRegularExpression>
#include <QUrl>

namespace gordian {

namespace {

QString scalarAt(const YAML::Node &map, const char *key)
{
    return map && map.IsMap() && map[key] && map[key].IsScalar() ? QString::fromStdString(map[key].Scalar())
                                                                 : QString();
}

/// Empty if the current context is unset or does not exist.
QString currentCluster(const YAML::Node &root)
{
    const QString current = scalarAt(root, "current-context");
    for (const YAML::Node &context : root["contexts"]) {
        if (!current.isEmpty() && scalarAt(context, "name") == current) {
            return scalarAt(context["context"], "cluster");
        }
    }
    return {};
}

bool isManaged(const QString &host)
{
    static const QRegularExpression clouds(QStringLiteral(
        R"(\.(?:eks\.amazonaws\.com(?:\.cn)?|azmk8s\.io|gke\.goog|k8s\.ondigitalocean\.com|linodelke\.net|k8s\.ovh\.net)$)"));
    return host.contains(clouds);
}

void addCluster(const YAML::Node &cluster, const QString &current, NodeList &list)
{
    const QString name = scalarAt(cluster, "name");
    const QUrl server(scalarAt(cluster["cluster"], "server"));
    const QString host = server.host();
    if (host.isEmpty()) {
        return;
    }
    if (!current.isEmpty() && name != current) {
        list.leftOut.append({name, SkippedHost::Why::OtherContext, {}});
    } else if (isManaged(host) || server.path().startsWith(QLatin1String("/k8s/clusters/")) /* Rancher */
               || name.startsWith(QLatin1String("gke_"))) {
        list.leftOut.append({host, SkippedHost::Why::Managed, {}});
    } else if (isReservedAddress(host)) {
        list.leftOut.append({host, SkippedHost::Why::ThisMachine, {}});
    } else {
        Node node;
        node.name = node.endpoint.host = host;
        node.role = NodeRole::ControlPlane;
        node.origin = NodeOrigin::Kubeconfig;
        list.nodes.append(node);
    }
}

} // namespace

Result<NodeList> nodesFromKubeconfig(const QByteArray &text)
{
    const auto root = yamlTree(text);
    if (!root) {
        return std::unexpected(root.error());
    }
    try {
        NodeList list;
        const QString current = currentCluster(*root);
        for (const YAML::Node &cluster : (*root)["clusters"]) {
            if (list.nodes.size() + list.leftOut.size() == kMaxNodes) {
                return std::unexpected(tooManyNodes(cluster.Mark().line + 1));
            }
            addCluster(cluster, current, list);
        }
        return list;
    } catch (const YAML::Exception &problem) {
        return std::unexpected(yamlError(problem));
    }
}

} // namespace gordian
