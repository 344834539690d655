// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/firewall/rulesyntax.h"

#include "core/lists.h"

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

using From = netfilter::Traffic::From;
using Tool = RulePlace::Tool;

struct Group : Opening {
    QStringList sources;
    QStringList ports;

    bool isLike(const Group &other) const
    {
        const auto kind = [](const Group &each) {
            return std::tuple(each.isForwarded, each.traffic.from == From::Itself, each.traffic.target,
                              each.traffic.protocol, each.traffic.isReply);
        };
        return placement == other.placement && kind(*this) == kind(other);
    }
    /// Empty for the node itself, whichever of its addresses the traffic is for.
    QString target() const { return isForwarded ? traffic.target : QString(); }
    QString protocol() const { return traffic.protocol == u"ipip" ? u"4"_s : traffic.protocol; }
};

/// Joins the lists `joined` of the groups that agree in `kept`.
QVector<Group> merged(const QVector<Group> &groups, QStringList Group::*joined, QStringList Group::*kept)
{
    QVector<Group> result;
    for (const Group &group : groups) {
        const int at = indexWhere(
            result, [&](const Group &each) { return each.*kept == group.*kept && each.isLike(group); });
        if (at < 0) {
            result.append(group);
        } else {
            result[at].*joined += group.*joined;
        }
    }
    return result;
}

/// From 1; 0 for the end of the chain. A verdict map is one rule, and the comment of a chain is none.
qsizetype positionOf(const RulePlace &placement)
{
    if (!placement.rule) {
        return 0;
    }
    QSet<int> lines;
    for (const netfilter::Rule &rule : placement.chain->rules) {
        if (rule.line <= placement.rule->line && !rule.text.startsWith(u"comment ")) {
            lines.insert(rule.line);
        }
    }
    return lines.size();
}

/// `words`, unless `value` is empty.
QStringList with(const QString &words, const QString &value)
{
    return value.isEmpty() ? QStringList() : words.split(u' ') << value;
}

void addToUfw(FirewallOpenings &commands, const Group &group)
{
    for (const QString &source : group.sources) {
        commands.ufw.append(QStringList{group.isForwarded ? u"route"_s : u"rule"_s}
                            + QString(group.placement.isFirst ? u"prepend allow"_s : u"allow"_s).split(u' ')
                            + with(u"proto"_s, group.protocol()) + with(u"from"_s, source)
                            + with(u"to"_s, group.target()) + with(u"to any port"_s, group.ports.join(u',')));
    }
}

void addToFirewalld(FirewallOpenings &commands, const Group &group)
{
    if (group.isForwarded) {
        commands.firewalld.append(QStringList{group.placement.zone, u"source"_s} + group.sources);
        return;
    }
    for (const QString &source : group.sources) {
        const QString rule = uR"(rule priority="%1" family="ipv4" source address="%2" )"_s.arg(
            group.placement.isFirst ? u"-32768"_s : u"32767"_s, source);
        QStringList &words =
            commands.firewalld.emplace_back(QStringList{group.placement.zone, u"rich-rule"_s});
        for (const QString &port : group.ports) {
            words.append(rule + uR"(port port="%1" protocol="%2" accept)"_s.arg(port, group.protocol()));
        }
        if (group.ports.isEmpty()) {
            words.append(rule + uR"(protocol value="%1" accept)"_s.arg(group.protocol()));
        }
    }
}

void addToIptables(FirewallOpenings &commands, const Group &group)
{
    const netfilter::Chain &chain = *group.placement.chain;
    const QStringList place = chain.table.split(u' ');
    const QString position = QString::number(positionOf(group.placement));
    if (group.placement.rule) {
        commands.iptablesAnchors.append(place
                                        + QStringList{chain.name, position, group.placement.rule->text});
    }
    commands.iptables.append(
        place.mid(0, 1) + with(u"-t"_s, place.value(1))
        + (group.placement.rule ? QStringList{u"-I"_s, chain.name, position}
                                : QStringList{u"-A"_s, chain.name})
        + (group.traffic.from == From::Itself ? with(u"-i"_s, u"lo"_s)
                                              : with(u"-s"_s, group.sources.join(u',')))
        + with(u"-d"_s, group.target()) + with(u"-p"_s, group.protocol())
        + with(u"-m multiport --dports"_s, group.ports.join(u','))
        + with(u"-m conntrack --ctstate"_s, group.traffic.isReply ? u"ESTABLISHED,RELATED"_s : QString()));
}

void addToNftables(FirewallOpenings &commands, const Group &group)
{
    const auto setOf = [](const QStringList &items) {
        return items.size() > 1 ? u"{ %1 }"_s.arg(items.join(u", ")) : items.value(0);
    };
    const netfilter::Chain &chain = *group.placement.chain;
    const QStringList place = chain.table.split(u' ').mid(1) << chain.name;
    const qsizetype position = positionOf(group.placement);
    if (group.placement.rule) {
        commands.nftablesAnchors.append(place
                                        + QStringList{QString::number(position), group.placement.rule->text});
    }
    commands.nftables.append(
        QStringList{position > 0 ? u"insert"_s : u"add"_s, u"rule"_s} + place
        + with(u"index"_s, position > 0 ? QString::number(position - 1) : QString())
        + (group.traffic.from == From::Itself ? with(u"iifname"_s, u"lo"_s)
                                              : with(u"ip saddr"_s, setOf(group.sources)))
        + with(u"ip daddr"_s, group.target())
        + (group.ports.isEmpty() ? with(u"ip protocol"_s, group.protocol())
                                 : with(group.protocol() + u" dport"_s, setOf(group.ports)))
        + with(u"ct state"_s, group.traffic.isReply ? u"established,related"_s : QString()));
}

} // namespace

FirewallOpenings commandsFor(const QVector<Opening> &openings)
{
    QVector<Group> groups = mapped(openings, [](const Opening &each) {
        return Group{each,
                     {each.traffic.source},
                     each.traffic.port > 0 ? QStringList{QString::number(each.traffic.port)} : QStringList()};
    });
    groups = merged(merged(groups, &Group::ports, &Group::sources), &Group::sources, &Group::ports);
    // From the end of each chain, so that no rule moves the position of the next.
    std::ranges::stable_sort(groups, std::ranges::greater(), [](const Group &each) {
        return each.placement.rule ? each.placement.rule->line : -1;
    });
    FirewallOpenings commands;
    for (const Group &group : std::as_const(groups)) {
        switch (group.placement.tool) {
        case Tool::Ufw:
            addToUfw(commands, group);
            break;
        case Tool::Firewalld:
            addToFirewalld(commands, group);
            break;
        case Tool::Iptables:
            addToIptables(commands, group);
            break;
        case Tool::Nftables:
            addToNftables(commands, group);
            break;
        }
    }
    for (FirewallOpenings::Commands *anchors : {&commands.iptablesAnchors, &commands.nftablesAnchors}) {
        anchors->erase(std::ranges::unique(*anchors).begin(), anchors->end());
    }
    return commands;
}

} // namespace gordian::network
