// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/packetrules.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {
namespace {

using Verdict = PacketRule::Verdict;

constexpr qsizetype kMaxRuleLength = 4000;

QString textOf(const ArtifactLine &line)
{
    return QString::fromUtf8(line.text.first(qMin(line.text.size(), kMaxRuleLength)));
}

/// Chains managed by Kubernetes and CNIs: they drop only marked and invalid packets, never a cluster port.
bool isClusterChain(const QString &chain)
{
    return chain.startsWith(QLatin1String("KUBE-")) || chain.startsWith(QLatin1String("cali-"))
        || chain.startsWith(QLatin1String("CILIUM_")) || chain.startsWith(QLatin1String("FLANNEL-"))
        || chain.startsWith(QLatin1String("DOCKER"));
}

/// FORWARD chains that do not allow pod traffic by themselves: kube-proxy's accept only marked packets and
/// replies, Docker's cover its bridge, the rest are the firewall's.
bool isHostChain(const QString &chain)
{
    static const QRegularExpression own(QStringLiteral(
        "^(KUBE-(?!ROUTER)|DOCKER|ufw6?-|FORWARD_|FWD[IO]?_|FINAL_|LIBVIRT_|filter_|RH-Firewall|LOG)"));
    return own.match(chain).hasMatch();
}

/// "-A FORWARD -i docker0 ! -o docker0 -j ACCEPT" and the like.
bool isBridgeRule(const QString &rule)
{
    static const QRegularExpression own(QStringLiteral("-[io] (docker|br-|virbr|lxdbr|podman|lo\\b)"));
    return own.match(rule).hasMatch();
}

void addPorts(PacketRule &rule, const QString &list, QChar rangeMark)
{
    const QStringList parts = list.split(u',', Qt::SkipEmptyParts);
    for (const QString &part : parts) {
        const QString first = part.trimmed().section(rangeMark, 0, 0);
        const QString last = part.trimmed().section(rangeMark, -1);
        bool numbers = false;
        const int from = first.toInt(&numbers);
        const int to = numbers ? last.toInt(&numbers) : 0;
        rule.ports.append(numbers ? qMakePair(from, to)
                                  : qMakePair(-1, -1)); // named services are not watched
    }
}

/// A chain's verdict on a new connection to one port.
struct PacketVerdict {
    bool decided = false; ///< accepted or blocked; otherwise the packet returns to the calling chain
    std::optional<PacketRules::Block> blocked;
};

/// Traces a connection to one port through the chains. A node may send arbitrary rules that jump to the same
/// chains repeatedly, so verdicts are memoized and cycles are broken. Iterative, so depth uses no stack.
class PortWalk {
public:
    PortWalk(const PacketRules &rules, int port) : m_rules(rules), m_port(port) { }

    PacketVerdict through(const QString &chain)
    {
        enter(chain);
        while (!m_inProgress.isEmpty()) {
            Visit &visit = m_inProgress.last();
            if (visit.next == visit.rules.size()) {
                leave({});
                continue;
            }
            const PacketRule &rule = visit.rules.at(visit.next);
            const bool matches = matchesRule(rule);
            if (matches && follows(rule) && !m_known.contains(rule.target)) {
                enter(rule.target); // revisit this rule once it is evaluated
                continue;
            }
            ++visit.next;
            const PacketVerdict fate = matches ? ruleVerdict(rule) : PacketVerdict();
            if (fate.decided || (matches && rule.verdict == Verdict::Return)) {
                leave(fate);
            }
        }
        return m_known.value(chain);
    }

private:
    struct Visit {
        QString chain;
        QVector<PacketRule> rules;
        qsizetype next = 0;
    };

    // Mark as visited: a jump that cycles back to this chain yields no verdict.
    void enter(const QString &chain)
    {
        m_known.insert(chain, {});
        m_inProgress.append({chain, m_rules.chains.value(chain), 0});
    }
    void leave(const PacketVerdict &fate) { m_known.insert(m_inProgress.takeLast().chain, fate); }

    bool matchesRule(const PacketRule &rule) const
    {
        return rule.canMatch(m_port == 4789 || m_port == 8472 ? "udp" : "tcp") // VXLAN
            && (rule.listsPort(m_port)
                || (rule.ports.isEmpty() && (rule.verdict == Verdict::Jump || !rule.conditional)));
    }
    static bool follows(const PacketRule &rule)
    {
        return rule.verdict == Verdict::Jump && !isClusterChain(rule.target);
    }

    PacketVerdict ruleVerdict(const PacketRule &rule) const
    {
        if (rule.verdict == Verdict::Accept) {
            return {true, std::nullopt};
        }
        if (rule.verdict == Verdict::Block) {
            return rule.isUnknown ? PacketVerdict()
                                  : PacketVerdict{true, PacketRules::Block{rule.text, rule.line}};
        }
        if (!follows(rule)) {
            return {};
        }
        const PacketVerdict there = m_known.value(rule.target);
        // A block in a conditionally entered chain does not apply to all packets.
        const bool forAll =
            !there.blocked || !rule.conditional || (rule.listsPort(m_port) && !rule.isUnknown);
        return there.decided && forAll ? there : PacketVerdict();
    }

    const PacketRules &m_rules;
    const int m_port;
    QHash<QString, PacketVerdict> m_known;
    QVector<Visit> m_inProgress;
};

bool isVerdict(PacketRule &rule, const QString &target)
{
    if (target == QLatin1String("ACCEPT")) {
        rule.verdict = Verdict::Accept;
    } else if (target == QLatin1String("DROP") || target == QLatin1String("REJECT")) {
        rule.verdict = Verdict::Block;
    } else if (target == QLatin1String("RETURN")) {
        rule.verdict = Verdict::Return;
    } else {
        return false;
    }
    return true;
}

/// Interfaces that carry no traffic between hosts.
bool isInner(const QString &interface)
{
    return interface == QLatin1String("lo") || interface.startsWith(QLatin1String("cni"))
        || interface.startsWith(QLatin1String("cali")) || interface.startsWith(QLatin1String("docker"));
}

class IptablesRule {
public:
    explicit IptablesRule(const QString &text) : m_words(text.split(u' ', Qt::SkipEmptyParts))
    {
        m_rule.text = text;
    }

    PacketRule read()
    {
        for (m_at = 2; m_at < m_words.size(); ++m_at) {
            word(m_words.at(m_at));
        }
        return m_rule;
    }

private:
    QString next() { return m_words.value(++m_at); }

    void word(const QString &option)
    {
        if (option == QLatin1String("-p")) {
            const QString protocol = next();
            m_rule.protocol = protocol == QLatin1String("all") || m_negated ? QString() : protocol;
            condition(m_negated, false);
        } else if (option == QLatin1String("--dport") || option == QLatin1String("--dports")) {
            m_negated ? void(m_rule.conditional = true) : addPorts(m_rule, next(), u':');
        } else if (option == QLatin1String("-j") || option == QLatin1String("-g")) {
            target(next());
        } else if (option == QLatin1String("-i")) {
            const QString interface = next();
            m_rule.never = m_rule.never || (!m_negated && isInner(interface));
        } else if (option == QLatin1String("--ctstate") || option == QLatin1String("--state")) {
            const QString states = next();
            m_rule.never = m_rule.never || (states.contains(QLatin1String("NEW")) == m_negated);
        } else if (option == QLatin1String("--dst-type")) {
            // The packets in question are addressed to the node.
            condition(next().split(u',').contains(QLatin1String("LOCAL")) == m_negated, false);
        } else if (option == QLatin1String("--comment")) {
            comment();
        } else if (option == QLatin1String("-m")) {
            static const QStringList extensions =
                QStringLiteral("addrtype comment conntrack iprange multiport set state tcp udp").split(u' ');
            condition(!extensions.contains(next()), false);
        } else if (option == QLatin1String("!")) {
            m_negated = true;
            return;
        } else if (option.startsWith(u'-') && m_rule.verdict == Verdict::None) {
            static const QStringList known =
                QStringLiteral("-s -d -o --src-range --dst-range --match-set --syn").split(u' ');
            // iptables-save prints --syn in this form.
            const bool isSyn = option == QLatin1String("--tcp-flags")
                && m_words.value(m_at + 2) == QLatin1String("SYN") && !m_negated;
            condition(true, known.contains(option) || isSyn);
        }
        m_negated = false;
    }

    void condition(bool isPresent, bool isKnown)
    {
        m_rule.conditional |= isPresent;
        m_rule.isUnknown |= isPresent && !isKnown;
    }

    void target(const QString &name)
    {
        if (!isVerdict(m_rule, name)) {
            m_rule.verdict =
                name == QLatin1String("LOG") || name == QLatin1String("MARK") ? Verdict::None : Verdict::Jump;
            m_rule.target = name;
        }
    }

    void comment()
    {
        QString word = next();
        while (word.startsWith(u'"') && !(word.size() > 1 && m_words.value(m_at).endsWith(u'"'))
               && m_at < m_words.size()) {
            ++m_at;
        }
    }

    QStringList m_words;
    qsizetype m_at = 0;
    PacketRule m_rule;
    bool m_negated = false;
};

QString withoutCounters(const QString &line)
{
    static const QRegularExpression counters(QStringLiteral("^\\[\\d+:\\d+\\] "));
    QString text = line;
    return text.remove(counters);
}

PacketRule nftRule(const QString &text)
{
    static const QRegularExpression dport(
        QStringLiteral("\\b(?:tcp|udp|th) dport (?:\\{ *([^}]*)\\}|(\\S+))"));
    static const QRegularExpression verdict(
        QStringLiteral("\\b(accept|drop|reject|return|jump|goto)\\b(?: (\\S+))?"));
    static const QRegularExpression plain(
        QStringLiteral("^(counter( packets \\d+ bytes \\d+)? )?(accept|drop|reject.*|return|(jump|goto) "
                       "\\S+)( comment .*)?$"));
    PacketRule rule;
    rule.text = text;
    if (const auto match = dport.match(text); match.hasMatch()) {
        addPorts(rule, match.captured(1) + match.captured(2), u'-');
    }
    static const QRegularExpression interface(QStringLiteral("^iifname (?:\\{[^}]*\\}|\\S+) "));
    rule.conditional = !plain.match(QString(text).remove(interface)).hasMatch();
    static const QRegularExpression known(QStringLiteral(
        R"re(\b(?:(?:tcp|udp|th) dport|ip [sd]addr|[io]if(?:name)?|ct state|meta l4proto|ip protocol|comment))re"
        R"re( (?:!= )?(?:\{[^}]*\}|"[^"]*"|\S+)|\bcounter(?: packets \d+ bytes \d+)?|\blog(?: prefix "[^"]*")?)re"
        R"re(|\b(?:accept|drop|return|reject.*|(?:jump|goto) \S+))re"));
    rule.isUnknown = !QString(text).remove(known).trimmed().isEmpty();
    const bool isUdp = text.contains(QLatin1String("udp "));
    rule.protocol = isUdp                      ? QStringLiteral("udp")
        : text.contains(QLatin1String("tcp ")) ? QStringLiteral("tcp")
                                               : QString();
    // "reject with icmpx admin-prohibited" names the reply, not the packets that it applies to.
    const bool isIcmp = text.section(QLatin1String("reject with "), 0, 0).contains(QLatin1String("icmp"));
    rule.never = text.contains(QLatin1String("iifname \"lo\"")) || isIcmp
        || (text.contains(QLatin1String("ct state")) && !text.contains(QLatin1String("new")))
        || text.contains(QLatin1String("dport !="));
    const auto what = verdict.match(text);
    const QString word = what.captured(1);
    if (word == QLatin1String("jump") || word == QLatin1String("goto")) {
        rule.verdict = Verdict::Jump;
        rule.target = what.captured(2);
    } else if (!word.isEmpty()) {
        isVerdict(rule, word.toUpper());
    }
    return rule;
}

/// Whether `chain`, or one that it leads to, accepts new connections whatever their port. A firewall manager
/// keeps such a rule in a chain of its own: `ufw route allow from 10.244.0.0/16` is two jumps from FORWARD.
bool acceptsAnyPort(const PacketRules &rules, const QString &chain)
{
    QStringList reached{chain};
    for (qsizetype i = 0; i < reached.size(); ++i) {
        for (const PacketRule &rule : rules.chains.value(reached.at(i))) {
            if (!rule.canMatch("tcp") || rule.isUnknown || !rule.ports.isEmpty() || isBridgeRule(rule.text)) {
                continue;
            }
            if (rule.verdict == Verdict::Accept) {
                return true;
            }
            if (rule.verdict == Verdict::Jump && !reached.contains(rule.target)) {
                reached.append(rule.target);
            } else if (!rule.conditional && rule.verdict != Verdict::Jump && rule.verdict != Verdict::None) {
                break;
            }
        }
    }
    return false;
}

} // namespace

bool PacketRule::listsPort(int port) const
{
    return std::any_of(ports.cbegin(), ports.cend(),
                       [port](const auto &range) { return range.first <= port && port <= range.second; });
}

std::optional<PacketRules::Block> PacketRules::blocks(const QString &chain, int port) const
{
    const PacketVerdict fate = PortWalk(*this, port).through(chain);
    const Policy policy = policies.value(chain);
    if (!fate.decided && policy.text == QLatin1String("DROP")) {
        return Block{policy.said, policy.line};
    }
    return fate.blocked;
}

std::optional<PacketRules::Block> PacketRules::dropsForwarded() const
{
    const QString forward = QStringLiteral("FORWARD");
    for (const PacketRule &rule : chains.value(forward)) {
        // Network plugins send pod traffic to their own chains, or accept the pod CIDR with a rule.
        const bool plugins = rule.verdict == Verdict::Jump && !isHostChain(rule.target);
        const bool accepts = rule.verdict == Verdict::Accept
            || (rule.verdict == Verdict::Jump && acceptsAnyPort(*this, rule.target));
        const bool allows = accepts && rule.canMatch("tcp") && !isBridgeRule(rule.text);
        if (plugins || allows) {
            return std::nullopt;
        }
        if (rule.verdict == Verdict::Block && !rule.conditional && rule.ports.isEmpty()
            && rule.canMatch("tcp")) {
            return Block{rule.text, rule.line};
        }
    }
    const Policy policy = policies.value(forward);
    return policy.text == QLatin1String("DROP") ? std::optional(Block{policy.said, policy.line})
                                                : std::nullopt;
}

PacketRules readIptables(const QVector<ArtifactLine> &lines)
{
    PacketRules rules;
    bool filter = true;
    for (const ArtifactLine &line : lines) {
        if (line.text.startsWith('*')) {
            filter = line.text.startsWith("*filter");
            continue;
        }
        const QString text = withoutCounters(textOf(line));
        if (text.startsWith(u':')) {
            // List chains of all tables: their names identify the rule owners.
            const QString chain = text.section(u' ', 0, 0).mid(1);
            const QString policy = text.section(u' ', 1, 1);
            rules.chains[chain];
            if (filter && policy != QLatin1String("-")) {
                rules.policies.insert(chain, {policy, line, chain + QStringLiteral(" policy ") + policy});
            }
        } else if (filter && text.startsWith(QLatin1String("-A "))) {
            PacketRule rule = IptablesRule(text).read();
            rule.line = line;
            rules.chains[text.section(u' ', 1, 1)].append(rule);
        }
    }
    return rules;
}

PacketRules readNft(const QVector<ArtifactLine> &lines)
{
    static const QRegularExpression head(QStringLiteral("^\\s*chain (\\S+) \\{"));
    static const QRegularExpression base(
        QStringLiteral("^type filter hook (input|output|forward) .*?policy (accept|drop);"));
    PacketRules rules;
    QString chain;
    for (const ArtifactLine &line : lines) {
        const QString text = textOf(line).trimmed();
        if (const auto match = head.match(text); match.hasMatch()) {
            chain = match.captured(1);
            rules.chains[chain];
        } else if (const auto hook = base.match(text); hook.hasMatch()) {
            chain = hook.captured(1).toUpper();
            const QString policy = hook.captured(2).toUpper();
            if (rules.policies.value(chain).text != QLatin1String("DROP")) {
                rules.policies.insert(
                    chain,
                    {policy, line,
                     QStringLiteral("hook %1 policy %2").arg(hook.captured(1), hook.captured(2))});
            }
        } else if (text == QLatin1String("}")) {
            chain.clear();
        } else if (!chain.isEmpty() && !text.isEmpty()) {
            PacketRule rule = nftRule(text);
            rule.line = line;
            rules.chains[chain].append(rule);
        }
    }
    return rules;
}

} // namespace gordian
