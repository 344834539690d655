// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/indirectevidence.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

namespace {

/// All failed tests are resent together, so a rule may have counted the packets of another one.
bool canMatch(const QString &rule, const PlannedTest &test)
{
    static const QRegularExpression port(QStringLiteral(R"((?<!! --)dport (\d+) )"));
    const QString named = port.match(rule).captured(1);
    return named.isEmpty() || test.kind == NetworkTest::Kind::ApiService || named.toInt() == test.port
        || (test.from != test.to && std::ranges::contains(test.sender->links, named, &Link::port));
}

/// A rule of this class that counted the resent packets. Its counter is named "CLASS VETH LOCATION | RULE".
Drop ruleDrop(const PlannedTest &test, const NodeNetwork *node, QStringView ruleClass, const Pod &pod = {})
{
    for (const QString &name : node &&test.resent > 0 ? node->counters.keys() : QStringList()) {
        if (!name.startsWith(ruleClass) || node->excess(name) < test.resent || !canMatch(name, test)) {
            continue;
        }
        if (const QString veth = name.section(u' ', 1, 1); veth == u"any" || veth == node->vethOf(pod).name) {
            const QString location = name.section(u'|', 0, 0).section(u' ', 2).trimmed();
            const bool isReply = test.from != test.to
                && location.contains(QLatin1String(node == test.sender ? "input" : "output"),
                                     Qt::CaseInsensitive);
            const auto kind = ruleClass == u"rule" ? NetworkDrop::Kind::Firewall : NetworkDrop::Kind::Policy;
            return NetworkDrop{kind,
                               node->id,
                               location,
                               name.section(u'|', 1).trimmed(),
                               node->counters.value(name),
                               isReply,
                               networkCode(kind),
                               NetworkHop::Kind::Firewall,
                               observedIf(kind == NetworkDrop::Kind::Policy)};
        }
    }
    return {};
}

Drop suspectAt(const Walk &walk, const Netns &at, const char *code, const QString &evidence)
{
    NetworkDrop drop = walk.describe(at, code, QLatin1String(code), evidence);
    drop.reply = false;
    return drop;
}

/// The sysctls and VXLAN options that apply to packets on a device.
QMap<QString, QString> settingsAt(const Netns &netns, const QString &device)
{
    static const QRegularExpression own(QStringLiteral(R"((?:local|dev) \S+ | addrgenmode .*)"));
    QMap<QString, QString> settings;
    for (const auto &[name, value] : netns.sysctls.asKeyValueRange()) {
        if (const QString scope = name.section(u'/', 3, 3);
            scope.isEmpty() || scope == u"all" || scope == device) {
            settings.insert(name, value);
        }
    }
    if (const Device tunnel = netns.devices.value(device); tunnel.isVxlan()) {
        settings.insert(device, tunnel.text.section(QLatin1String(" vxlan "), 1).remove(own));
    }
    return settings;
}

} // namespace

Drop firstDrop(std::initializer_list<Drop> drops)
{
    const auto *found = std::ranges::find_if(drops, [](const Drop &drop) { return drop.has_value(); });
    return found == drops.end() ? Drop() : *found;
}

Drop countedDrop(const Walk &walk)
{
    const PlannedTest &test = walk.test;
    const Drop atSender = ruleDrop(test, test.sender, u"rule");
    Drop fault = firstDrop(
        {atSender && !atSender->reply ? atSender : Drop(), ruleDrop(test, test.receiver, u"rule"), atSender});
    if (fault) {
        // A rule without a port also counts unrelated packets, such as those of a port scan.
        fault->basis = observedIf(!walk.isComplete && fault->evidence.contains(u"dport "));
    }
    const NodeNetwork *egress = test.source.isEmpty() || walk.isComplete ? nullptr : test.sender;
    const NodeNetwork *ingress = test.isBetweenPods() && !walk.isComplete ? test.receiver : nullptr;
    // Certain faults come first: a policy that counted other packets must not hide one.
    return firstDrop({fault && !fault->isSuspect() ? fault : Drop(),
                      ruleDrop(test, egress, u"egress", test.sourcePod),
                      ruleDrop(test, ingress, u"ingress", test.targetPod), ruleDrop(test, ingress, u"policy"),
                      ruleDrop(test, egress, u"policy"), fault});
}

Drop kernelDrop(const Walk &walk)
{
    for (const auto &[netns, device] : walk.devices) {
        const QString start = netns->counterName(QStringLiteral("kernel "));
        const auto &counters = netns->node->counters;
        for (auto each = counters.lowerBound(start); each != counters.cend() && each.key().startsWith(start);
             ++each) {
            if (!each.key().endsWith(u"InEchos") && netns->node->excess(each.key()) >= walk.threshold()) {
                return suspectAt(walk, *netns, "nstat",
                                 each.key().mid(start.size())
                                     + QStringLiteral(" +%1").arg(each->after - each->before));
            }
        }
    }
    return {};
}

Drop differenceDrop(const Walk &walk)
{
    constexpr qsizetype kMaxCompared = 4;
    for (const auto &[netns, device] : walk.devices) {
        QVector<QMap<QString, QString>> others;
        for (const Netns &other : walk.topology.all()) {
            if (&other != netns && other.isPod() == netns->isPod() && others.size() < kMaxCompared) {
                others.append(settingsAt(other, device));
            }
        }
        const QMap<QString, QString> own = settingsAt(*netns, device);
        for (auto each = own.cbegin(); each != own.cend() && others.size() > 1; ++each) {
            const QString usual = others.first().value(each.key(), *each);
            if (usual != *each && std::ranges::all_of(others, [&](const auto &other) {
                    return other.value(each.key()) == usual;
                })) {
                return suspectAt(walk, *netns, each.key() == device ? "vxlan" : "sysctl",
                                 QStringLiteral("%1 = %2 (≠ %3)").arg(each.key(), *each, usual));
            }
        }
    }
    return {};
}

Drop conntrackDrop(const Walk &walk, const Drop &counted, const Drop &difference)
{
    if (!counted || !counted->evidence.contains(u"state invalid", Qt::CaseInsensitive)) {
        return {};
    }
    for (NetworkDrop obstacle : walk.obstacles) {
        if (obstacle.node == counted->node && obstacle.code == u"diverted") {
            obstacle.basis.reset(); // other packets have passed it
            return obstacle;
        }
    }
    return difference && difference->evidence.contains(u"nf_conntrack") ? difference : Drop();
}

} // namespace gordian::network
