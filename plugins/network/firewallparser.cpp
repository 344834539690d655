// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/firewallparser.h"

#include "core/completeness.h"
#include "netfilter/passage.h"
#include "netfilter/traversal.h"
#include "sdk/lines.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {
namespace {

using namespace Qt::StringLiterals;
using netfilter::Applies;
using netfilter::Chain;
using netfilter::Chains;
using netfilter::Match;
using netfilter::PacketFields;
using netfilter::Rule;

// https://kubernetes.io/docs/reference/networking/ports-and-protocols/ and the ports of the common CNIs.
const QVector<int> kWatchedPorts = {6443, 2379, 2380, 10250, 10257, 10259, 179, 4789, 8472, 5473, 9345};

/// One section: the rules of one tool, or one ruleset of nft.
struct Ruleset {
    QString name;
    QVector<ArtifactLine> lines;
};

/// Pasted text has no sections, but each line of iptables starts with a sign.
QVector<Ruleset> pastedRulesetsOf(const Artifact &artifact)
{
    static const QRegularExpression ofIptables(uR"(^\s*[-:*\[])"_s);
    QVector<Ruleset> sets{{}, {u"nft"_s, {}}};
    for (const ArtifactLine &line : linesOf(artifact)) {
        sets[QString::fromUtf8(line.text).contains(ofIptables) ? 0 : 1].lines.append(line);
    }
    sets.removeIf([](const Ruleset &each) { return each.lines.isEmpty(); });
    return sets;
}

QVector<Ruleset> rulesetsOf(const Artifact &artifact)
{
    if (artifact.note == PastedNote) {
        return pastedRulesetsOf(artifact);
    }
    QVector<Ruleset> sets;
    int section = -2;
    for (const ArtifactLine &line : linesOf(artifact)) {
        if (line.section != section) {
            section = line.section;
            sets.append({sectionName(artifact, line), {}});
        }
        sets.last().lines.append(line);
    }
    return sets;
}

QStringList textsOf(const Ruleset &set)
{
    constexpr qsizetype kMaxRuleLength = 4000;
    static const QRegularExpression counters(uR"(^\[\d+:\d+\] )"_s);
    QStringList texts;
    for (const ArtifactLine &line : set.lines) {
        texts << QString::fromUtf8(line.text.first(qMin(line.text.size(), kMaxRuleLength)))
                     .trimmed()
                     .remove(counters);
    }
    return texts;
}

bool calls(const Rule &rule)
{
    return rule.action == Rule::Action::Jump || rule.action == Rule::Action::Goto;
}

/// The default pod and Service CIDRs of kubeadm with Flannel, and of k3s and RKE2.
const QRegularExpression kInnerRange(uR"(^10\.(?:(?:244|42|43)\.0\.0/16|96\.0\.0/12)$)"_s);

/// A packet that opens a connection, from anywhere.
PacketFields requestTo(int port)
{
    PacketFields packet;
    packet.protocol = port == 4789 || port == 8472 ? u"udp"_s : u"tcp"_s; // VXLAN
    packet.sourcePort = -1;
    packet.targetPort = port;
    return packet;
}

/// Whether the rule applies to a peer of the node, whose address and interface are unknown. A rule that is
/// for some packets only is taken to be about the cluster if it names the port.
Applies appliesToPeer(Rule rule, const PacketFields &packet)
{
    // These drop only marked and invalid packets, never a cluster port.
    static const QRegularExpression clusterChain(u"^(?:KUBE-|cali-|CILIUM_|FLANNEL-|DOCKER)"_s);
    static const QRegularExpression innerInterface(u"^(?:lo$|cni|cali|docker)"_s);
    const auto isOn = [](const Match &match, QStringView end) {
        return match.fields.size() == 1 && match.fields.first().endsWith(end);
    };
    const auto staysInside = [&](const Match &match) {
        return !match.isNegated && (isOn(match, u"ifname") || isOn(match, u"saddr"))
            && match.values.filter(isOn(match, u"saddr") ? kInnerRange : innerInterface) == match.values;
    };
    if ((calls(rule) && rule.argument.contains(clusterChain))
        || std::ranges::any_of(rule.matches, staysInside)) {
        return Applies::No;
    }
    const bool isForInterface =
        rule.matches.removeIf([&](const Match &match) { return isOn(match, u"ifname"); }) > 0;
    const bool isForAddress =
        rule.matches.removeIf([&](const Match &match) { return isOn(match, u"addr"); }) > 0;
    const Applies rest = ruleApplies(rule, packet);
    const bool isForSome =
        isForAddress || rest == Applies::Maybe || (isForInterface && rule.action == Rule::Action::Drop);
    const bool namesPort = std::ranges::any_of(
        rule.matches, [&](const Match &match) { return isOn(match, u"dport") && !match.isNegated; });
    return !isForSome || namesPort ? rest : std::min(rest, calls(rule) ? Applies::Maybe : Applies::No);
}

/// Whether the rule applies to a new connection between pods.
Applies appliesToPods(const Rule &rule)
{
    constexpr int kDiscardPort = 9;
    static const QRegularExpression otherBridge(uR"((?<!! )-[io] (docker|br-|virbr|lxdbr|podman|lo\b))"_s);
    return rule.text.contains(otherBridge) ? Applies::No : ruleApplies(rule, requestTo(kDiscardPort));
}

/// The same for a packet to the address of a pod, which passes no network card outside of a tunnel.
Applies appliesBetweenPods(const Rule &rule)
{
    static const QRegularExpression hostInterface(u"^(?:lo$|eth|en|wl|bond|team|docker|virbr)"_s);
    const auto isForOtherPackets = [](const Match &match) {
        return !match.isNegated && match.fields.size() == 1 && match.fields.first().endsWith(u"ifname")
            && match.values.filter(hostInterface) == match.values;
    };
    return rule.text.contains(u"ct status dnat") || std::ranges::any_of(rule.matches, isForOtherPackets)
        ? Applies::No
        : appliesToPods(rule);
}

/// The chain of a network plugin decides for itself. kube-proxy's accept only marked packets and replies,
/// Docker's cover its bridge, and the rest are the firewall's.
bool callsNetworkPlugin(const Rule &rule)
{
    return calls(rule) && !netfilter::isHostChain(rule.argument);
}

class RulesetEvaluator {
public:
    RulesetEvaluator(const Artifact &artifact, FactSink &sink) : m_artifact(artifact), m_sink(sink) { }

    void evaluate(const Ruleset &set)
    {
        const bool isNft = set.name == u"nft";
        const Chains chains = isNft ? netfilter::readNftRuleset(textsOf(set))
                                    : netfilter::readIptablesSave({}, textsOf(set), {});
        QStringList locations = chains.keys();
        locations.sort();
        for (const QString &location : std::as_const(locations)) {
            const Chain &chain = *chains.constFind(location);
            // nft also lists the chains of iptables-nft, in an incomplete translation.
            const bool isTranslated = isNft && chain.family == u"ip" && m_iptablesHooks.contains(chain.name);
            if (!chain.hook.isEmpty() && !chain.isNat && !isTranslated
                && (chain.family == u"ip" || chain.family == u"inet")) {
                evaluateHook(set, chains, chain);
                m_iptablesHooks.insert(isNft ? QString() : chain.name);
            }
        }
        reportTrustedSources(set);
        const auto isFromCluster = [](const Chain &chain) {
            return chain.name.startsWith(u"KUBE-SERVICES") || chain.name.startsWith(u"cali-");
        };
        if (!isNft && std::ranges::any_of(chains, isFromCluster)) {
            m_sink.add(factAt(sourceAt(m_artifact, set.lines.first(), set.lines.last()),
                              u"firewall.cluster-rules-in"_s, set.name));
        }
    }

private:
    /// Networks from which everything is accepted, and which may be those of the nodes.
    void reportTrustedSources(const Ruleset &set)
    {
        static const QRegularExpression accepted(
            uR"((?:(?:^|\] )-A \S*(?i:input)\S* -s |ip saddr )([\d./]+) (?:-j ACCEPT|goto \S+_IN_trusted))"_s);
        for (const ArtifactLine &line : set.lines) {
            const QString source = accepted.match(QString::fromUtf8(line.text)).captured(1);
            if (!source.isEmpty() && !source.contains(kInnerRange)) {
                m_sink.add(factAt(sourceAt(m_artifact, line, line), u"firewall.trusted-source"_s, source,
                                  source.section(u'/', 0, 0)));
            }
        }
    }

    void evaluateHook(const Ruleset &set, const Chains &chains, Chain base)
    {
        for (Rule &rule : base.rules) {
            rule.action =
                base.hook == u"forward" && callsNetworkPlugin(rule) ? Rule::Action::Accept : rule.action;
        }
        const auto report = [&](const QString &key, const QString &subject,
                                const netfilter::RuleTest &applies) {
            if (const auto [drops, rule] = dropVerdict(chains, base, applies); drops == Applies::Yes) {
                const ArtifactLine &line = set.lines.at(rule.line);
                m_sink.add(factAt(sourceAt(m_artifact, line, line), key,
                                  rule.text.startsWith(u"-P ") ? base.name + u" policy DROP"_s : rule.text,
                                  subject));
            }
        };
        const bool isInput = base.hook == u"input";
        for (const int port : isInput || base.hook == u"output" ? kWatchedPorts : QVector<int>()) {
            PacketFields packet = requestTo(port);
            (isInput ? packet.isTargetLocal : packet.isSourceLocal) = true;
            packet.unknownMarkBits = ~0U;
            report(isInput ? u"firewall.blocks"_s : u"firewall.blocks-outgoing"_s, QString::number(port),
                   [&](const Rule &rule) { return appliesToPeer(rule, packet); });
        }
        if (base.name == u"FORWARD" && set.name != u"nft") {
            report(u"firewall.forward-drops"_s, {}, appliesToPods);
        }
        if (base.hook == u"forward") {
            const auto [drops, rule] = dropVerdict(chains, base, appliesBetweenPods);
            const ArtifactLine &line = set.lines.at(drops == Applies::Yes ? rule.line : base.policyLine);
            m_sink.add(factAt(sourceAt(m_artifact, line, line), u"firewall.forwards-pods"_s,
                              drops != Applies::Yes, base.location()));
        }
    }

    const Artifact &m_artifact;
    FactSink &m_sink;
    QSet<QString> m_iptablesHooks; ///< the base chains of the sections so far; that of nft comes last
};

} // namespace

QStringList FirewallParser::probes() const
{
    return {QStringLiteral("firewall.rules")};
}

void FirewallParser::parse(const Artifact &artifact, FactSink &sink) const
{
    RulesetEvaluator evaluator(artifact, sink);
    for (const Ruleset &set : rulesetsOf(artifact)) {
        // The ports are watched on IPv4.
        if (!set.name.startsWith(u"ip6")) {
            evaluator.evaluate(set);
        }
    }
}

} // namespace gordian
