// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/packetwalk.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

/// The selectors that ip-rule(8) and ip-xfrm(8) share, under their respective names.
Applies flowSelects(const QString &name, const QString &value, const Packet &packet)
{
    if (name == u"from" || name == u"src" || name == u"to" || name == u"dst") {
        const bool isSource = name == u"from" || name == u"src";
        return value == u"all" ? Applies::Yes
                               : addressMatches(value, isSource ? packet.source : packet.target);
    }
    if (name == u"sport" || name == u"dport") {
        return numberMatches(value, quint32(name == u"sport" ? packet.sourcePort : packet.targetPort));
    }
    if (name == u"ipproto" || name == u"proto") {
        return appliesIf(netfilter::protocolNames(packet.protocol, packet.target)
                             .contains(QString(value).remove(u"ipproto-"_s)));
    }
    return Applies::Maybe;
}

Applies selectorApplies(const QString &name, const QString &value, const Packet &packet)
{
    if (name == u"fwmark") {
        const quint32 mask = value.contains(u'/') ? value.section(u'/', 1).toUInt(nullptr, 0) : ~0U;
        return (packet.local.unknownMarkBits & mask) != 0
            ? Applies::Maybe
            : numberMatches(value.section(u'/', 0, 0), packet.local.mark & mask);
    }
    if (name == u"iif") {
        return appliesIf(value == (packet.local.in.isEmpty() ? u"lo"_s : packet.local.in));
    }
    // The tests run as root, with no type of service and unbound to a device. A tunnel may bind to one.
    if (name == u"uidrange") {
        return numberMatches(value, 0);
    }
    return name == u"tos" || (name == u"oif" && !packet.inner) ? Applies::No
                                                               : flowSelects(name, value, packet);
}

/// Every word of the rule must be known for it to apply.
Applies ruleSelects(const QString &rule, const Packet &packet)
{
    static const QStringList plain = u"not nop blackhole unreachable prohibit"_s.split(u' ');
    static const QStringList withValue = u"lookup goto suppress_prefixlength proto realms"_s.split(u' ');
    const QStringList words = rule.split(u' ');
    Applies all = Applies::Yes;
    for (qsizetype at = 1; at < words.size(); ++at) {
        const QString &word = words.at(at);
        if (withValue.contains(word)) {
            ++at;
        } else if (!plain.contains(word)) {
            const Applies selects = selectorApplies(word, words.value(at + 1), packet);
            all = std::min(all, selects);
            at += selects == Applies::Maybe ? 0 : 1; // an unknown word may have no value
        }
    }
    return words.contains(u"not") ? negated(all) : all;
}

/// A line of ip-route(8).
class RouteLine {
public:
    explicit RouteLine(const QString &text)
        : m_text(text),
          m_words(QString(text).remove(u" lock"_s).split(u' '))
    {
        const QString first = m_words.takeFirst();
        const bool hasType = first != u"default" && !first.contains(u'.') && !first.contains(u':');
        m_type = hasType ? first : QString();
        m_range = hasType && !m_words.isEmpty() ? m_words.takeFirst() : first;
    }

    bool covers(const QString &target) const { return m_range == u"default" || rangeCovers(m_range, target); }

    /// The longest prefix, and then the lowest metric.
    std::pair<int, qint64> rank() const
    {
        const int length = m_range == u"default" ? 0
            : m_range.contains(u'/')             ? m_range.section(u'/', 1).toInt()
                                                 : 128;
        return {length, -qint64(wordAfter(m_text, "metric").toUInt())};
    }

    /// The kernel skips a dead route, and one for another type of service than that of the tests.
    bool isSkipped() const
    {
        return m_words.value(0) == u"tos" || m_words.mid(0, m_words.indexOf(u"nexthop")).contains(u"dead");
    }

    bool isReadable() const
    {
        static const QStringList types =
            u"local broadcast blackhole unreachable prohibit throw"_s.split(u' ');
        static const QStringList plain =
            u"\\ nexthop onlink linkdown dead pervasive notify offload trap rt_offload rt_trap"_s.split(u' ');
        static const QStringList withValue =
            u"via dev nhid proto scope src metric table pref weight expires error realm realms mtu advmss "
            u"hoplimit "
            u"window cwnd initcwnd initrwnd ssthresh rtt rttvar rto_min reordering congctl quickack features"_s
                .split(u' ');
        for (qsizetype at = 0; at < m_words.size(); ++at) {
            if (withValue.contains(m_words.at(at))) {
                ++at;
            } else if (!plain.contains(m_words.at(at))) {
                return false;
            }
        }
        return m_type.isEmpty() ? m_words.contains(u"dev") : types.contains(m_type);
    }

    Route route() const
    {
        Route result;
        result.text = m_text;
        result.device = m_type.isEmpty() || m_type == u"broadcast" ? wordAfter(m_text, "dev") : QString();
        result.gateway = wordAfter(m_text, "via");
        result.isLocal = m_type == u"local";
        return result;
    }

private:
    QString m_text;
    QStringList m_words; ///< after the destination
    QString m_type;
    QString m_range;
};

/// In the table of `rule`. A better route that cannot be read is passed over, and listed as undecided.
Route bestRoute(const Netns &at, const QString &rule, const QString &target)
{
    const QString table = wordAfter(rule, "lookup");
    const QString suppressed = wordAfter(rule, "suppress_prefixlength");
    Route best;
    QString unreadable;
    std::pair<int, qint64> bestRank(-1, 0);
    auto unreadableRank = bestRank;
    for (const QString &text : at.rows(isIpv6(target) ? "route6" : "route")) {
        if (text.contains(u" table ") ? wordAfter(text, "table") != table : table != u"main") {
            continue;
        }
        const RouteLine line(text);
        if (!line.covers(target) || line.isSkipped() || line.rank() <= bestRank) {
            continue;
        }
        if (line.isReadable()) {
            bestRank = line.rank();
            best = line.route();
        } else if (line.rank() > unreadableRank) {
            unreadableRank = line.rank();
            unreadable = text;
        }
    }
    // The kernel suppresses only a route that it could use. One that discards the packet ends the lookup.
    const bool isSuppressed = !suppressed.isEmpty() && bestRank.first <= suppressed.toInt()
        && (best.isLocal || !best.device.isEmpty());
    best = isSuppressed || best.text.startsWith(u"throw") ? Route() : best;
    if (!unreadable.isEmpty() && unreadableRank >= bestRank) {
        best.undecided.append(unreadable);
        best.isUnreadable = true;
    }
    return best;
}

/// From the listed rules and routes alone. A rule that only may apply is passed over, and listed as
/// undecided.
Route simulatedRoute(const Netns &at, const Packet &packet)
{
    Route found;
    QStringList undecided;
    bool isUnreadable = false;
    uint resumesAt = 0;
    for (const QString &rule : at.rows(isIpv6(packet.target) ? "rule6" : "rule")) {
        const Applies selects = ruleSelects(rule, packet);
        if (rule.section(u':', 0, 0).toUInt() < resumesAt || selects == Applies::No
            || rule.contains(u" nop")) {
            continue;
        }
        const QString table = wordAfter(rule, "lookup");
        const Route route = bestRoute(at, rule, packet.target);
        const bool decides = table.isEmpty() || !route.text.isEmpty();
        undecided += route.undecided;
        isUnreadable |= route.isUnreadable;
        if (selects == Applies::Maybe) {
            undecided += decides ? QStringList{rule} : QStringList();
        } else if (rule.contains(u" goto ")) {
            resumesAt = wordAfter(rule, "goto").toUInt();
        } else if (decides) {
            found = route;
            found.rule = table == u"main" || table == u"local" ? QString() : rule;
            break;
        }
    }
    found.undecided = undecided;
    found.isUnreadable = isUnreadable;
    return found;
}

/// What `ip route get` looks up: a packet from the namespace itself, without a source, ports or a mark.
Packet askedPacket(const QString &target)
{
    Packet packet;
    packet.target = target;
    packet.protocol = isIpv6(target) ? QString() : u"udp"_s;
    return packet;
}

/// Empty if the kernel was not asked, or if ip itself failed.
std::optional<Route> kernelRoute(const QString &answer, const QString &target)
{
    static const QRegularExpression refusal(
        u"^RTNETLINK answers: (?:Invalid argument|Permission denied|No route to host|[\\w ]+ unreachable)"_s);
    if (const QRegularExpressionMatch refused = refusal.match(answer); refused.hasMatch()) {
        Route discarding;
        discarding.text = refused.captured();
        return discarding;
    }
    const RouteLine line(answer);
    // A kernel that ignores fibmatch prints a cached route, which is not one of the listed ones.
    if (!line.covers(target) || answer.contains(u" cache")) {
        return std::nullopt;
    }
    Route route = line.isReadable() ? line.route() : Route();
    route.isUnreadable = !line.isReadable();
    return route;
}

bool agrees(const Route &simulated, const Route &kernel)
{
    if (kernel.text.startsWith(u"RTNETLINK")) {
        // Each way to discard a packet has its own error.
        const QString action = simulated.text.isEmpty() ? simulated.rule : simulated.text;
        return simulated.device.isEmpty() && !simulated.isLocal
            && action.contains(u"blackhole") == kernel.text.endsWith(u"argument")
            && action.contains(u"prohibit") == kernel.text.endsWith(u"denied");
    }
    // The kernel reports local routes as part of the main table until a rule is added.
    static const QRegularExpression varying(uR"( (?:table local|expires \S+))"_s);
    return !kernel.isUnreadable
        && QString(simulated.text).remove(varying) == QString(kernel.text).remove(varying);
}

bool isSameChoice(const Route &one, const Route &other)
{
    return std::tie(one.text, one.rule, one.undecided) == std::tie(other.text, other.rule, other.undecided);
}

/// The kernel's answer for a forwarded packet with these addresses, this protocol and this port. Empty if it
/// was not asked, or if a rule tells the packet from that one by its mark or its source port.
std::optional<Route> flowRoute(const Netns &at, const Packet &packet, const Route &simulated)
{
    const QString question =
        flowKey(packet.source, packet.target, packet.protocol, packet.targetPort) + u',' + packet.local.in;
    const auto kernel =
        kernelRoute(at.isPod() ? QString() : at.node->value("flow-route", question), packet.target);
    Packet asked = packet;
    asked.sourcePort = 0;
    asked.local.mark = asked.local.unknownMarkBits = 0;
    if (!kernel || kernel->isUnreadable || !isSameChoice(simulatedRoute(at, asked), simulated)) {
        return std::nullopt;
    }
    const bool isRight = agrees(simulated, *kernel);
    // This lookup also fails if forwarding is off, or if the source fails the reverse path check.
    if (!isRight && kernel->text.startsWith(u"RTNETLINK")) {
        return std::nullopt;
    }
    Route route = isRight ? simulated : *kernel;
    route.undecided.clear();
    route.isUnreadable = false;
    route.verifiedBy = u"flow-route "_s + question;
    return route;
}

} // namespace

Route lookUpRoute(const Netns &at, const Packet &packet)
{
    Route route = simulatedRoute(at, packet);
    if (const std::optional<Route> exact = flowRoute(at, packet, route)) {
        return *exact;
    }
    const QString question = at.isPod() ? QString(at.pod.address + u',' + packet.target) : packet.target;
    const char *kind = at.isPod() ? "pod-route" : "route";
    const QString answer = at.node->value(kind, question);
    const std::optional<Route> kernel = kernelRoute(answer, packet.target);
    if (!kernel) {
        return route;
    }
    const Route asked = simulatedRoute(at, askedPacket(packet.target));
    const bool isRight = agrees(asked, *kernel);
    // A rule tells this packet from the one that the kernel looked up, so its answer can only test the model.
    if (!isSameChoice(asked, route)) {
        route.undecided += isRight ? QStringList() : QStringList{answer};
        return route;
    }
    route = isRight ? route : *kernel;
    route.isUnreadable = kernel->isUnreadable;
    route.undecided = kernel->isUnreadable ? QStringList{answer} : QStringList();
    route.verifiedBy = kernel->isUnreadable ? QString() : QString(QLatin1String(kind) + u' ' + question);
    return route;
}

Route routeTo(const Netns &at, const QString &target)
{
    return lookUpRoute(at, askedPacket(target));
}

Applies policySelects(const QString &policy, const Packet &packet)
{
    static const QStringList actionParts = u"dir tmpl proto level"_s.split(u' ');
    const QStringList parts = policy.split(u'\\');
    const QStringList words = parts.first().split(u' ', Qt::SkipEmptyParts);
    Applies all = Applies::Yes;
    for (qsizetype at = 0; at < words.size() && words.first() != u"default"; at += 2) {
        all = std::min(all, flowSelects(words.at(at), words.value(at + 1), packet));
    }
    for (const QString &part : parts.mid(1)) {
        const QString first = part.trimmed().section(u' ', 0, 0);
        all = first.isEmpty() || actionParts.contains(first) ? all : std::min(all, Applies::Maybe);
    }
    return all;
}

} // namespace gordian::network
