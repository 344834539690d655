// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/observe/nodenetwork.h"

#include "network/plan/targetvalidation.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

namespace {

constexpr int kMaxPods = 12;
constexpr int kMaxRoutedPods = 256;
constexpr int kMaxPodRanges = 2000;
constexpr int kMaxResolvers = 3;
constexpr int kMaxServices = 100;
constexpr int kMaxPort = 65535;

/// A unicast literal. Anything else could be resolved as a name, or be interpreted by a shell.
bool isAddress(const QString &text)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(
        QStringLiteral(R"((?!0\.|22[4-9]|23\d|255)(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?1)){3})"
                       R"(|(?:[23][0-9a-f]|f[cd])[0-9a-f]{2}(?::[0-9a-f]{0,4}){2,7})")));
    return text.contains(form);
}

/// Only DNS servers can be on loopback or link-local addresses, which include cloud metadata services.
bool isClusterAddress(const QString &text)
{
    return isAddress(text) && !text.startsWith(u"127.") && !text.startsWith(u"169.254.");
}

QVector<QStringList> rowsOf(const Artifact *artifact)
{
    QVector<QStringList> rows;
    QByteArrayList lines = (artifact ? artifact->output : QByteArray()).split('\n');
    lines.removeLast(); // empty or incomplete
    for (const QByteArray &line : std::as_const(lines)) {
        if (const QStringList row = QString::fromUtf8(line).simplified().split(u' '); row.size() > 1) {
            rows.append(row);
        }
    }
    return rows;
}

bool isComplete(const Artifact *artifact)
{
    return artifact && artifact->state == ArtifactState::Collected && !artifact->truncated;
}

Link linkFrom(const QStringList &row)
{
    const QString text = row.join(u' ');
    const QString vxlan =
        text.contains(u" external ") ? QString() : text.section(QLatin1String(" vxlan "), 1);
    return {row.value(2).section(u':', 0, 0).section(u'@', 0, 0),
            row.at(1).section(u':', 0, 0).toInt(),
            wordAfter(text, "mtu").toInt(),
            wordAfter(text, "link/ether"),
            wordAfter(vxlan, "id"),
            wordAfter(vxlan, "dstport"),
            wordAfter(vxlan, "dev")};
}

/// "service NAMESPACE/NAME ADDRESS PORT BACKEND..."
void readService(NodeNetwork &node, const QStringList &row)
{
    static const QRegularExpression name(QStringLiteral(R"(\A[a-z0-9-]{1,63}/[a-z0-9-]{1,63}\z)"));
    const ServicePort service{row.at(1), row.value(2), row.value(3).toUShort(), row.mid(4)};
    if (service.name.contains(name) && isClusterAddress(service.address) && service.port > 0
        && !service.backends.isEmpty() && node.services.size() < kMaxServices) {
        node.services.insert(service.name, service);
    }
}

void readEndpoint(NodeNetwork &node, const QStringList &row)
{
    static const QRegularExpression domain(QStringLiteral(R"(\A[a-z0-9][a-z0-9.-]{0,200}\z)"));
    const QString &kind = row.at(0);
    const QString &first = row.at(1);
    const int number = row.value(2).toInt();
    if (kind == u"link") {
        node.links.append(linkFrom(row));
    } else if (kind == u"service") {
        readService(node, row);
    } else if (kind == u"missing") {
        node.unavailable = NetworkTest::Reason::MissingTool;
    } else if (kind == u"neighbor" || kind == u"fdb" || kind == u"no-forwarding") {
        node.state.insert(row.mid(0, 3).join(u' '), row.last());
    } else if (kind == u"address" || kind == u"kubelet-server" || kind == u"policy-engine") {
        node.state.insert(row.mid(0, 2).join(u' '), row.last());
    } else if (kind == u"pod-range" && node.podRanges.size() < kMaxPodRanges) {
        node.podRanges.append(
            {first, row.value(2) == u"local" ? QString() : row.value(2), row.value(2) == u"local"});
        if (node.podRanges.last().isLocal && isClusterAddress(first)
            && node.routedPods.size() < kMaxRoutedPods) {
            node.routedPods.append({first});
        }
    } else if (kind == u"dns-name" && first.contains(domain)) {
        node.dnsName = first;
    } else if (kind == u"dns-service" && isAddress(first)) {
        node.dnsService = first;
    } else if (kind == u"resolver" && isAddress(first) && node.resolvers.size() < kMaxResolvers) {
        node.resolvers.append(first);
    } else if (!isClusterAddress(first)) {
        return;
    } else if (kind == u"pod" && number > 1 && node.pods.size() < kMaxPods) {
        node.pods.append({first, number, row.value(3).toInt(), std::clamp(row.value(4).toInt(), 68, 65535),
                          row.value(5) == u"dns"});
    } else if (kind == u"tunnel-end") {
        node.tunnelEnds.append({first, 1, 0, std::clamp(number, 68, 65535), false});
    } else if (kind == u"node") {
        node.nodeAddresses.append(first);
    } else if (kind == u"api" && number > 0 && number <= kMaxPort) {
        node.api = first;
        node.apiPort = number;
        node.isApiDown = row.value(3) == u"down";
    } else if (kind == u"api-service") {
        node.apiService = first;
    }
}

void readAnswers(NodeNetwork &node, const Artifact *artifact, QMap<QString, QStringList> &answers)
{
    for (const QStringList &row : rowsOf(artifact)) {
        if (row.first() == u"test") {
            answers.insert(row.mid(1, 4).join(u','), row.mid(5));
        } else {
            node.state.insert(row.mid(0, 2).join(u' '), row.mid(2).join(u' '));
        }
    }
}

void readCounters(NodeNetwork &node, const Artifact *before, const Artifact *after)
{
    constexpr qint64 kMaxValue = 1LL << 48; // keeps the arithmetic from overflowing
    if (!isComplete(before) || !isComplete(after)) {
        return;
    }
    for (const QStringList &row : rowsOf(before) + rowsOf(after)) {
        NetworkDrop::Counter &counter = node.counters[row.mid(2).join(u' ')];
        qint64 &reading = row.first() == u"idle" ? counter.idle
            : row.first() == u"before"           ? counter.before
                                                 : counter.after;
        reading = std::min(kMaxValue, reading + std::clamp<qint64>(row.at(1).toLongLong(), 0, kMaxValue));
    }
    for (NetworkDrop::Counter &counter : node.counters) {
        counter.idle = qAbs(counter.before - counter.idle);
    }
}

void readWebhooks(NodeNetwork &node, const Artifact *objects, const Artifact *log)
{
    constexpr int kMaxWebhooks = 3;
    for (const QStringList &row : rowsOf(log ? objects : nullptr)) {
        const Webhook hook{row.at(1), row.value(2), row.value(3).toInt()};
        if (row.first() == u"backend" && node.failingWebhooks.size() < kMaxWebhooks
            && isClusterAddress(hook.address) && hook.port > 0 && hook.port <= kMaxPort
            && log->output.contains("failed calling webhook \"" + hook.name.toUtf8() + '"')) {
            node.failingWebhooks.append(hook);
        }
    }
}

NodeNetwork readNode(const Case &investigated, const NodeRecord &record)
{
    const Node &identity = record.node;
    using enum NetworkTest::Reason;
    const auto output = [&](const QString &probe) { return investigated.artifact(identity.id, probe); };
    NodeNetwork node;
    node.id = identity.id;
    node.name = identity.name.isEmpty() ? identity.id : identity.name;
    node.sshAddresses =
        QStringList{identity.endpoint.host, parseEndpoint(record.connection.place.section(u' ', -1)).host};
    const Artifact *endpoints = output(EndpointsProbe);
    if (!isComplete(endpoints)) {
        const ArtifactState state = endpoints ? endpoints->state : ArtifactState::NotCollected;
        node.unavailable = state == ArtifactState::NotPermitted ? NotPermitted
            : state == ArtifactState::CommandMissing            ? MissingTool
                                                                : NotCollected;
        return node;
    }
    for (const QStringList &row : rowsOf(endpoints)) {
        readEndpoint(node, row);
    }
    // A pod with NET_ADMIN chooses its own address.
    std::ranges::stable_sort(node.pods, {}, [&](const Pod &pod) {
        return std::pair(!isPodAddress(pod.address, node, node), pod.servesDns);
    });
    readWebhooks(node, output(QStringLiteral("apiserver.objects")), output(QStringLiteral("apiserver.log")));
    readAnswers(node, output(TestsProbe), node.answers);
    node.hasAllAnswers = isComplete(output(TestsProbe));
    readAnswers(node, output(SuspectsProbe), node.answers);
    readAnswers(node, output(RecheckProbe), node.answers);
    readAnswers(node, output(ResendProbe), node.resendAnswers);
    readCounters(node, output(BeforeProbe), output(AfterProbe));
    node.dump = isComplete(output(StateProbe)) ? output(StateProbe)->output : QByteArray();
    return node;
}

} // namespace

QString flowKey(const QString &source, const QString &target, const QString &protocol, int port)
{
    return QStringList{source, target, netfilter::protocolNames(protocol, target).last(),
                       QString::number(protocol == u"icmp" ? 0 : port)}
        .join(u',');
}

QString wordAfter(const QString &text, const char *word)
{
    const QStringList words = text.split(u' ');
    const qsizetype at = words.indexOf(QLatin1String(word));
    return at < 0 ? QString() : words.value(at + 1);
}

QString NodeNetwork::value(const char *kind, const QString &key) const
{
    return state.value(QString::fromLatin1(kind) + u' ' + key);
}

Link NodeNetwork::linkTo(const QString &address) const
{
    const auto found = std::ranges::find(links, wordAfter(value("route", address), "dev"), &Link::name);
    return found == links.cend() ? Link() : *found;
}

Link NodeNetwork::vethOf(const Pod &pod) const
{
    const auto found = std::ranges::find(links, pod.hostLink, &Link::index);
    return found == links.cend() ? Link() : *found;
}

qint64 NodeNetwork::excess(const QString &counter) const
{
    // Background traffic varies, so allow for twice its idle rate.
    const NetworkDrop::Counter clock = counters.value(QStringLiteral("clock"));
    const qint64 factor =
        std::clamp<qint64>(2 * (clock.after - clock.before) / std::max<qint64>(clock.idle, 1), 2, 1000);
    const NetworkDrop::Counter read = counters.value(counter);
    return read.after - read.before - factor * read.idle;
}

bool hasPolicyEngine(const NodeNetwork *node, const char *kind)
{
    return node && !node->value("policy-engine", QLatin1String(kind)).isEmpty();
}

QVector<NodeNetwork> readNodes(const Case &investigated)
{
    QVector<NodeNetwork> nodes;
    if (std::ranges::any_of(investigated.artifacts, [](const Artifact &each) {
            return each.probe == EndpointsProbe && each.state != ArtifactState::NotApplicable;
        })) {
        for (const NodeRecord &record : investigated.nodes) {
            const Artifact *endpoints = investigated.artifact(record.node.id, EndpointsProbe);
            if (endpoints ? endpoints->state != ArtifactState::NotApplicable
                          : record.node.origin != NodeOrigin::Pasted) {
                nodes.append(readNode(investigated, record));
            }
        }
    }
    return nodes;
}

} // namespace gordian::network
