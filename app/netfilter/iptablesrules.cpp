// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/ruleset.h"

#include <QRegularExpression>

namespace gordian::netfilter {

using namespace Qt::StringLiterals;

namespace {

/// Only the sets of plain addresses.
QHash<QString, QStringList> readIpSets(const QStringList &lines)
{
    QHash<QString, QStringList> sets;
    for (const QString &line : lines) {
        const QStringList words = line.split(u' ');
        if (words.first() == u"create" && (words.value(2) == u"hash:ip" || words.value(2) == u"hash:net")) {
            sets.insert(words.at(1), {});
        } else if (words.contains(u"nomatch")) {
            sets.remove(words.value(1));
        } else if (sets.contains(words.value(1))) {
            sets[words.value(1)].append(words.value(2));
        }
    }
    return sets;
}

quint32 maskOf(const QString &value)
{
    return value.contains(u'/') ? value.section(u'/', 1).toUInt(nullptr, 0) : ~0U;
}

Match optionMatch(const QString &option, const QStringList &arguments,
                  const QHash<QString, QStringList> &sets)
{
    static const QHash<QStringView, QStringView> fields{{u"-s", u"saddr"},
                                                        {u"-d", u"daddr"},
                                                        {u"--src-range", u"saddr"},
                                                        {u"--dst-range", u"daddr"},
                                                        {u"-i", u"iifname"},
                                                        {u"-o", u"oifname"},
                                                        {u"-p", u"l4proto"},
                                                        {u"--sport", u"sport"},
                                                        {u"--sports", u"sport"},
                                                        {u"--dport", u"dport"},
                                                        {u"--dports", u"dport"},
                                                        {u"--uid-owner", u"skuid"},
                                                        {u"--gid-owner", u"skgid"},
                                                        {u"--length", u"length"},
                                                        {u"--ctstate", u"ct state"},
                                                        {u"--state", u"ct state"},
                                                        {u"--src-type", u"fib saddr type"},
                                                        {u"--dst-type", u"fib daddr type"},
                                                        {u"--icmp-type", u"type"},
                                                        {u"--icmpv6-type", u"type"}};
    QString value = arguments.value(0);
    if (option == u"--match-set" && sets.contains(value)) {
        return {{arguments.value(1).startsWith(u"src") ? u"saddr"_s : u"daddr"_s}, sets.value(value)};
    }
    if (option == u"--tcp-flags" && arguments == QStringList{u"FIN,SYN,RST,ACK"_s, u"SYN"_s}) {
        return {{u"syn"_s}, {u"set"_s}};
    }
    if (option == u"--mark") {
        return {{u"mark"_s}, {value.section(u'/', 0, 0)}, false, maskOf(value)};
    }
    if (!fields.contains(option) || value == u"any") {
        return {};
    }
    const QString field = fields.value(option).toString();
    if (field.endsWith(u"ifname")) {
        value.replace(u'+', u'*');
    } else if (!field.endsWith(u"addr")) {
        value = value.toLower().replace(u':', u'-');
    }
    return {{field}, value.split(u',')};
}

/// `words`: from -j or -g to the end.
void readTarget(Rule &rule, const QStringList &words)
{
    using enum Rule::Action;
    static const QHash<QStringView, Rule::Action> actions{
        {u"ACCEPT", Accept},   {u"DROP", Drop},      {u"REJECT", Drop},  {u"RETURN", Return},
        {u"DNAT", Dnat},       {u"REDIRECT", Dnat},  {u"SNAT", Snat},    {u"MASQUERADE", Snat},
        {u"NOTRACK", NoTrack}, {u"NFQUEUE", Divert}, {u"QUEUE", Divert}, {u"TPROXY", Divert},
        {u"NETMAP", Divert},   {u"SYNPROXY", Divert}};
    const QString target = words.value(1);
    const QString option = words.value(2);
    const QString value = words.value(3);
    rule.action = actions.value(target, words.first() == u"-g" ? Goto : Jump);
    rule.argument = !actions.contains(target) ? target
        : option == u"--to-ports"             ? QString(u':' + value)
        : option.startsWith(u"--to")          ? value
                                              : QString();
    if (option == u"--notrack") {
        rule.action = NoTrack;
    } else if (option == u"--ttl-set" || option == u"--hl-set") {
        rule.action = SetTtl;
        rule.argument = value;
    } else if (option == u"--ttl-dec" || option.startsWith(u"--zone")) {
        rule.action = Divert;
    } else if (words.contains(u"--queue-bypass")) {
        rule.action = Accept;
    } else if (target == u"MARK") {
        rule.markAnd = ~maskOf(value);
        rule.markXor = value.section(u'/', 0, 0).toUInt(nullptr, 0);
    } else if (target == u"CONNMARK" && option == u"--set-xmark") {
        // It clears the bits of the mask, then toggles those of the value: iptables-extensions(8).
        const quint32 toggled = value.section(u'/', 0, 0).toUInt(nullptr, 0);
        rule.connectionMark = toggled & maskOf(value);
        rule.clearedConnectionBits = toggled ^ maskOf(value);
    } else if (option == u"--save-mark") {
        rule.clearedConnectionBits = ~0U;
    } else if (option == u"--restore-mark") {
        rule.restoredMarkBits = words.last().toUInt(nullptr, 0); // --ctmask
    }
    rule.obscuresMark = option == u"--restore-mark";
}

Rule iptablesRule(const QString &line, const QHash<QString, QStringList> &sets)
{
    // Any other may need no option, or give a known option another meaning.
    static const QStringList extensions =
        u"addrtype comment conntrack icmp icmp6 iprange length mark multiport owner set state tcp udp"_s
            .split(u' ');
    Rule rule;
    rule.text = line;
    rule.isCounted = true;
    const QStringList words = ruleWords(line);
    QString extension;
    for (qsizetype at = 2; at < words.size(); ++at) {
        const QString &word = words.at(at);
        if (word == u"-j" || word == u"-g") {
            readTarget(rule, words.mid(at));
            break;
        }
        if (word == u"--comment") {
            ++at;
        } else if (word == u"-m") {
            extension = words.value(++at);
            rule.isIntermittent |= extension == u"statistic" || extension.endsWith(u"limit");
            rule.checksReversePath |= extension == u"rpfilter";
            if (!extensions.contains(extension)) {
                rule.matches.append(Match());
            }
        } else if (word.startsWith(u'-')) {
            const bool isKnown = extension.isEmpty() || extensions.contains(extension);
            rule.matches.append(isKnown ? optionMatch(word, words.mid(at + 1, 2), sets) : Match());
            rule.matches.last().isNegated = words.at(at - 1) == u"!";
        }
    }
    return rule;
}

Chain emptyChain(const QString &tool, const QString &table, const QString &name)
{
    static const QStringList builtIn = u"PREROUTING INPUT FORWARD OUTPUT POSTROUTING"_s.split(u' ');
    static const QHash<QStringView, int> priorities{
        {u"raw", -300}, {u"mangle", -150}, {u"nat", -100}, {u"security", 50}};
    Chain chain;
    chain.table = tool + u' ' + table;
    chain.name = name;
    if (builtIn.contains(name)) {
        chain.family = tool.startsWith(u"ip6") ? u"ip6"_s : u"ip"_s;
        chain.hook = name.toLower();
        chain.isNat = table == u"nat";
        const bool isSourceNat = chain.isNat && (chain.hook == u"input" || chain.hook == u"postrouting");
        chain.priority = isSourceNat ? -priorities.value(table) : priorities.value(table);
    }
    return chain;
}

} // namespace

QStringList ruleWords(const QString &text)
{
    static const QRegularExpression word(uR"("(?:[^"\\]|\\.)*+"|\{[^{}]*+\}|\S+)"_s);
    QStringList words;
    for (const QRegularExpressionMatch &each : word.globalMatch(text)) {
        words.append(each.captured().remove(u'"'));
    }
    return words;
}

Chains readIptablesSave(const QString &tool, const QStringList &lines, const QStringList &sets)
{
    const QHash<QString, QStringList> members = readIpSets(sets);
    Chains chains;
    QString table = u"filter"_s;
    const auto chainNamed = [&](const QString &name) -> Chain & {
        Chain &chain = chains[u"%1 %2 %3"_s.arg(tool, table, name)];
        return chain.name.isEmpty() ? chain = emptyChain(tool, table, name) : chain;
    };
    for (int at = 0; at < lines.size(); ++at) {
        const QString &line = lines.at(at);
        const QString second = line.section(u' ', 1, 1);
        if (line.startsWith(u'*')) {
            table = line.mid(1);
        } else if (line.startsWith(u"-A ")) {
            chainNamed(second).rules.emplace_back(iptablesRule(line, members)).line = at;
        } else if (line.startsWith(u':')) {
            Chain &chain = chainNamed(line.section(u' ', 0, 0).mid(1));
            chain.dropPolicy = second == u"DROP" ? u"-P %1 DROP"_s.arg(chain.name) : QString();
            chain.policyLine = at;
        }
    }
    return chains;
}

} // namespace gordian::netfilter
