// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/inventory.h"

#include "core/lists.h"
#include "inventory/hostlist.h"
#include "transport/config/hopplan.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

// Discovers a control-plane node's peers without the API: etcd's members and initial cluster, the server in
// kubelet.conf, addresses in kubelet and apiserver logs, /etc/hosts. On a k3s or RKE2 agent, the load
// balancer lists the servers and the tunnel endpoints list all nodes.

namespace gordian {

namespace {

constexpr qsizetype kMaxBytesRead =
    2 * 1024 * 1024; // per artifact: names are in the configuration, not deep in logs
constexpr qsizetype kMaxDiscovered = 1'000; // candidates; a node can report any number

struct Trace {
    QRegularExpression form; ///< groups "host", optional "name"
    QString source;
    NodeRole role;
};

const QVector<Trace> &traces()
{
    static const QVector<Trace> all{
        {QRegularExpression(QStringLiteral(
             R"((?:--initial-cluster=|,)(?<name>[A-Za-z0-9][\w.-]*)=https?://\[?(?<host>[\w.:-]+?)\]?:2380)")),
         QStringLiteral("etcd initial-cluster"), NodeRole::ControlPlane},
        {QRegularExpression(QStringLiteral(
             R"RE("name"\s*:\s*"(?<name>[\w.-]+)"\s*,\s*"peerURLs"\s*:\s*\[\s*"https?://\[?(?<host>[\w.:-]+?)\]?:\d+")RE")),
         QStringLiteral("etcd members"), NodeRole::ControlPlane},
        {QRegularExpression(QStringLiteral(R"(https?://\[?(?<host>[\w.:-]+?)\]?:2380)")),
         QStringLiteral("etcd peers"), NodeRole::ControlPlane},
        {QRegularExpression(QStringLiteral(R"(--etcd-servers=\S*?https?://\[?(?<host>[\w.:-]+?)\]?:2379)")),
         QStringLiteral("etcd servers of kube-apiserver"), NodeRole::ControlPlane},
        {QRegularExpression(QStringLiteral(R"(^balanced \[?(?<host>[\w.:-]+?)\]?:\d+$)"),
                            QRegularExpression::MultilineOption),
         QStringLiteral("agent load balancer"), NodeRole::ControlPlane},
        {QRegularExpression(QStringLiteral(R"(^\s*server:\s*https://\[?(?<host>[\w.:-]+?)\]?:\d+\s*$)"),
                            QRegularExpression::MultilineOption),
         QStringLiteral("kubelet.conf"), NodeRole::ControlPlane},
        {QRegularExpression(
             QStringLiteral(R"((?:dial tcp |https://)\[?(?<host>\d+\.\d+\.\d+\.\d+)\]?:6443)")),
         QStringLiteral("logs (API server)"), NodeRole::ControlPlane},
        {QRegularExpression(
             QStringLiteral(R"((?:dial tcp |https://)\[?(?<host>\d+\.\d+\.\d+\.\d+)\]?:10250)")),
         QStringLiteral("logs (kubelet)"), NodeRole::Unknown},
        {QRegularExpression(QStringLiteral(R"(^kubelet (?<name>[\w.-]+) \[?(?<host>[\w.:]+?)\]?:\d+ ready )"),
                            QRegularExpression::MultilineOption),
         QStringLiteral("API node list"), NodeRole::Unknown},
        {QRegularExpression(QStringLiteral(R"(^tunnel (?<host>[\da-f.:]+)$)"),
                            QRegularExpression::MultilineOption),
         QStringLiteral("pod network"), NodeRole::Unknown},
    };
    return all;
}

/// Not a host to log in to: a local, broadcast or virtual address.
bool isNonNodeHost(const QString &host)
{
    return host.isEmpty() || isReservedAddress(host) || host.endsWith(QLatin1String(".svc"))
        || host.endsWith(QLatin1String(".cluster.local"));
}

/// The API service address is the first in the service range (10.96.0.1 by default).
QSet<QString> serviceAddresses(const Case &inspected)
{
    static const QRegularExpression range(
        QStringLiteral(R"(--service-cluster-ip-range=(\d+\.\d+\.\d+\.\d+)/)"));
    QSet<QString> addresses{QStringLiteral("10.96.0.1")};
    for (const Artifact &artifact : inspected.artifacts) {
        const auto match = range.match(QString::fromUtf8(artifact.output.left(kMaxBytesRead)));
        if (match.hasMatch()) {
            addresses.insert(QHostAddress(QHostAddress(match.captured(1)).toIPv4Address() + 1).toString());
        }
    }
    return addresses;
}

/// An ssh_config(5) line that would point another node at the same machine.
bool isAboutOneMachine(const QString &line)
{
    static const QRegularExpression own(
        QStringLiteral("^(?:host(?:name|keyalias) |proxycommand (?!none$|.*%[hn]))"),
        QRegularExpression::CaseInsensitiveOption);
    return line.contains(own);
}

class DiscoveredNodes {
public:
    explicit DiscoveredNodes(const Case &inspected)
        : m_inspected(inspected),
          m_service(serviceAddresses(inspected)),
          m_own(ownAddresses(inspected))
    {
    }

    /// Sets the node being read from.
    void setSourceNode(const QString &node) { m_sourceNode = m_inspected.node(node); }

    void add(const QString &host, const QString &name, NodeRole role, const QString &source)
    {
        if (isNonNodeHost(host) || m_service.contains(host)) {
            return;
        }
        // Unless a text shows the node's own addresses, the server that it calls may be the node itself.
        const bool mayBeSource = m_sourceNode && m_sourceNode->node.origin == NodeOrigin::Pasted
            && m_own.isEmpty() && name.isEmpty() && role == NodeRole::ControlPlane;
        if (mayBeSource || m_found.size() == kMaxDiscovered) {
            return;
        }
        const auto known = std::find_if(m_found.begin(), m_found.end(), [&](const DiscoveredNode &f) {
            return f.node.endpoint.host == host;
        });
        if (known != m_found.end()) {
            if (known->node.name == host && !name.isEmpty()) {
                known->node.name = name;
            }
            if (known->node.role == NodeRole::Unknown) {
                known->node.role = role;
            }
            return;
        }
        DiscoveredNode find;
        find.node.endpoint.host = host;
        find.node.name = name.isEmpty() ? host : name;
        find.node.role = role;
        find.node.origin = NodeOrigin::Discovered;
        find.source = source;
        if (m_sourceNode && m_sourceNode->node.via == Via::Ssh
            && m_sourceNode->node.origin != NodeOrigin::Recorded) {
            const Node &sourceNode = m_sourceNode->node;
            find.sourceNode = sourceNode.id;
            find.node.endpoint = {sourceNode.endpoint.user, host, sourceNode.endpoint.port};
            find.node.jumps = sourceNode.jumps;
            find.node.identityFile = sourceNode.identityFile;
            find.node.sshConfigFile = sourceNode.sshConfigFile;
            find.node.approvedCommand = sourceNode.approvedCommand;
            find.node.sshOptions = sourceNode.sshOptions;
            find.node.sshOptions.removeIf(isAboutOneMachine);
        }
        m_found.append(find);
    }

    QVector<DiscoveredNode> take()
    {
        for (DiscoveredNode &find : m_found) {
            find.already = std::any_of(
                m_inspected.nodes.cbegin(), m_inspected.nodes.cend(), [&](const NodeRecord &record) {
                    return record.node.endpoint.host == find.node.endpoint.host
                        || record.node.name == find.node.name || m_own.contains(find.node.endpoint.host);
                });
        }
        return std::move(m_found);
    }

private:
    /// Diagnosed nodes' addresses, per `ip addr`.
    static QSet<QString> ownAddresses(const Case &inspected)
    {
        static const QRegularExpression form(QStringLiteral(R"(inet (\d+\.\d+\.\d+\.\d+)/)"));
        QSet<QString> addresses;
        for (const Artifact &artifact : inspected.artifacts) {
            if (artifact.probe.startsWith(QLatin1String("network."))) {
                auto matches = form.globalMatch(QString::fromUtf8(artifact.output.left(kMaxBytesRead)));
                while (matches.hasNext()) {
                    addresses.insert(matches.next().captured(1));
                }
            }
        }
        return addresses;
    }

    const Case &m_inspected;
    const NodeRecord *m_sourceNode = nullptr;
    QSet<QString> m_service;
    QSet<QString> m_own;
    QVector<DiscoveredNode> m_found;
};

void readHosts(const QString &text, DiscoveredNodes &finds)
{
    const QStringList lines = text.split(QLatin1Char('\n'));
    for (const QString &raw : lines) {
        const QStringList words =
            raw.section(QLatin1Char('#'), 0, 0).simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
        if (words.size() >= 2 && !QHostAddress(words[0]).isNull()) {
            finds.add(words[0], words[1], NodeRole::Unknown, QStringLiteral("/etc/hosts"));
        }
    }
}

void inherit(const SshHostConfig &sourceNode, const SshHostConfig &own, Node &node)
{
    if (sourceNode.refused) {
        return; // the file may not be an SSH configuration at all
    }
    const auto none = QLatin1String("none");
    if (node.endpoint.user.isEmpty() && own.user.isEmpty()) {
        node.endpoint.user = sourceNode.user;
    }
    if (node.endpoint.port == 0 && own.port == 0) {
        node.endpoint.port = sourceNode.port;
    }
    if (const QString key = sourceNode.identityFiles.value(0);
        node.identityFile.isEmpty() && key != none && !own.identityFiles.contains(key)) {
        node.identityFile = key;
    }
    if (node.jumps.isEmpty() && own.proxyJump.isEmpty() && own.proxyCommand.isEmpty()
        && sourceNode.proxyJump != none) {
        for (const QString &hop : sourceNode.proxyJump.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
            node.jumps.append(parseEndpoint(hop));
        }
        if (const QString line = kUnapprovedCommand + sourceNode.proxyCommand; !isAboutOneMachine(line)) {
            node.sshOptions.append(line);
        }
    }
    for (const QString &certificate : sourceNode.certificateFiles) {
        if (own.certificateFiles.isEmpty() && !certificate.contains(u'"')) {
            node.sshOptions.append(QStringLiteral("CertificateFile \"%1\"").arg(certificate));
        }
    }
}

} // namespace

QVector<DiscoveredNode> discoverNodes(const Case &inspected)
{
    DiscoveredNodes finds(inspected);
    const QVector<QString> texts = mapped(inspected.artifacts, [&](const Artifact &artifact) {
        return QString::fromUtf8(artifact.output.left(kMaxBytesRead));
    });
    // Loop over traces first, so the best source determines the node name.
    for (const Trace &trace : traces()) {
        for (qsizetype at = 0; at < texts.size(); ++at) {
            finds.setSourceNode(inspected.artifacts.at(at).node);
            auto matches = trace.form.globalMatch(texts.at(at));
            while (matches.hasNext()) {
                const auto match = matches.next();
                finds.add(match.captured(u"host"), match.captured(u"name"), trace.role, trace.source);
            }
        }
    }
    for (const Artifact &artifact : inspected.artifacts) {
        finds.setSourceNode(artifact.node);
        for (const Section &section : artifact.sections) {
            if (section.name.endsWith(QLatin1String("/etc/hosts"))) {
                readHosts(QString::fromUtf8(artifact.section(section.name)), finds);
            }
        }
    }
    return finds.take();
}

void inheritFromSshConfig(QVector<DiscoveredNode> &finds, const Case &inspected, const QString &path)
{
    SshSettings settings;
    settings.sshConfigFile = path;
    HopPlanner files(settings);
    for (DiscoveredNode &find : finds) {
        const Result<SshConfig> &config = files.config(find.node.sshConfigFile);
        if (const NodeRecord *sourceNode = inspected.node(find.sourceNode); config && sourceNode) {
            const Endpoint &reportedInfo = sourceNode->node.endpoint;
            inherit(
                config->lookup(reportedInfo.host, reportedInfo.user),
                config->after(find.node.sshOptions).lookup(find.node.endpoint.host, find.node.endpoint.user),
                find.node);
        }
    }
}

} // namespace gordian
