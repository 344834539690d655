// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/rulematch.h"
#include "network/firewall/clustertraffic.h"
#include "network/firewall/rulesyntax.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace network {
namespace {

using netfilter::Chain;
using netfilter::Chains;
using netfilter::Passage;
using netfilter::Traffic;
using From = Traffic::From;

Chains chainsIn(const Artifact &rules)
{
    static const QRegularExpression counters(uR"(^\[\d+:\d+\] )"_s);
    static const QRegularExpression saved(uR"(\A(iptables(?:-legacy|-nft)?)-save\z)"_s);
    Chains chains;
    for (const Section &section : rules.sections) {
        QStringList lines = QString::fromUtf8(rules.output.mid(section.offset, section.length)).split(u'\n');
        for (QString &line : lines) {
            line = line.trimmed().remove(counters);
        }
        lines.removeAll(QString());
        if (section.name == u"nft") {
            chains.insert(netfilter::readNftRuleset(lines));
        } else if (const QString program = saved.match(section.name).captured(1); !program.isEmpty()) {
            chains.insert(netfilter::readIptablesSave(program, lines, {}));
        }
    }
    return chains;
}

/// A base chain of the host's own firewall. nft also lists those of iptables-nft, which a native rule would
/// make unreadable for iptables.
bool isHostFilter(const Chain &chain)
{
    static const QRegularExpression other(
        uR"(^nftables (?:ip (?:filter|mangle|security) (?:INPUT|FORWARD)$|\w+ (?:kube|kindnet|calico|cilium|antrea|flannel|cni|f2b)))"_s);
    return (chain.hook == u"input" || chain.hook == u"forward") && !chain.isNat
        && (chain.family == u"ip" || chain.family == u"inet") && !chain.location().contains(other);
}

class OpeningFinder {
public:
    OpeningFinder(const Chains &chains, const FirewalledNode &node) : m_chains(chains), m_node(node)
    {
        for (const Chain &chain : chains) {
            for (const netfilter::Rule &rule : chain.rules) {
                for (const netfilter::Match &match : rule.matches) {
                    const qsizetype field = match.fields.indexOf(u"saddr");
                    for (const QString &value : field < 0 ? QStringList() : match.values) {
                        m_namedSources.insert(value.split(u" . "_s).value(field));
                    }
                }
            }
        }
    }

    const QVector<Opening> &openings() const { return m_openings; }

    void openInput(const Chain &base)
    {
        for (const Demand &demand : inputDemands(m_node)) {
            open(base, demand, demand.traffic.from == From::Pod);
        }
    }

    /// Pods are let out only by a chain that drops their traffic among themselves too. Any other means to
    /// keep them in.
    void openForwarding(const Chain &base)
    {
        for (const QString &range : podRangesOf(m_node)) {
            const Traffic inside{From::Pod, range, range};
            const Traffic outgoing{From::Pod, range};
            const std::optional<RulePlace> needed = placeOf(base, inside, true);
            if (!needed) {
                continue;
            }
            const bool isWholesale = placeOf(base, outgoing, false) == needed;
            m_openings.append({*needed, isWholesale ? outgoing : inside, true});
            // firewalld could forward the traffic of a node only by trusting it with everything.
            if (isWholesale && needed->tool != RulePlace::Tool::Firewalld) {
                open(base, {{.from = From::Anywhere, .target = range, .isReply = true}, {QString()}}, true);
                open(base, {{.from = From::Node, .target = range, .uplink = m_node.uplink}, peersOf(m_node)},
                     false);
            }
        }
    }

private:
    /// The interfaces of pods and the state of a network plugin are not known, so an earlier rule may accept
    /// the traffic. And a rule that names the pods was written for them. With `needsProof`, such a drop
    /// counts only if the network tests ran into it.
    std::optional<RulePlace> placeOf(const Chain &base, const Traffic &traffic, bool needsProof) const
    {
        const Passage passage = passageOf(m_chains, base, traffic, m_node.witnessedDrop);
        if (passage.drop < 0) {
            return std::nullopt;
        }
        const Passage::Step &drop = passage.steps.at(passage.drop);
        const bool isDoubtful = needsProof && (passage.mayBeAccepted || drop.selectsBySource())
            && drop.text().simplified() != m_node.witnessedDrop;
        return isDoubtful ? std::nullopt : placementFor(passage, base, traffic, m_node);
    }

    /// Sources that the same rules name take the same way, so a large cluster needs only a few passages.
    void open(const Chain &base, Demand demand, bool needsProof)
    {
        QHash<QStringList, std::optional<RulePlace>> byRules;
        for (const QString &source : std::as_const(demand.sources)) {
            demand.traffic.source = source;
            const QStringList &key = rulesNaming(source);
            if (!byRules.contains(key)) {
                byRules.insert(key, placeOf(base, demand.traffic, needsProof));
            }
            if (const std::optional<RulePlace> placement = byRules.value(key)) {
                m_openings.append({*placement, demand.traffic, base.hook == u"forward"});
            }
        }
    }

    const QStringList &rulesNaming(const QString &source)
    {
        if (!m_naming.contains(source)) {
            QStringList &ranges = m_naming[source] =
                source.contains(u'/') ? QStringList{source} : QStringList();
            std::ranges::copy_if(m_namedSources, std::back_inserter(ranges),
                                 [&](const QString &range) { return netfilter::rangeCovers(range, source); });
        }
        return m_naming[source];
    }

    const Chains &m_chains;
    const FirewalledNode &m_node;
    QSet<QString> m_namedSources;
    QHash<QString, QStringList> m_naming;
    QVector<Opening> m_openings;
};

} // namespace
} // namespace network

FirewallOpenings firewallOpenings(const Artifact &rules, const FirewalledNode &node)
{
    const netfilter::Chains chains = network::chainsIn(rules);
    network::OpeningFinder finder(chains, node);
    QStringList locations = chains.keys();
    locations.sort();
    // An accept ends only its own base chain, so each needs its own.
    for (const QString &location : std::as_const(locations)) {
        if (const netfilter::Chain &base = *chains.constFind(location); network::isHostFilter(base)) {
            base.hook == u"input" ? finder.openInput(base) : finder.openForwarding(base);
        }
    }
    return network::commandsFor(finder.openings());
}

} // namespace gordian
