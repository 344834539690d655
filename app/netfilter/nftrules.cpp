// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "netfilter/ruleset.h"

#include <QRegularExpression>

namespace gordian::netfilter {

using namespace Qt::StringLiterals;

namespace {

using NftSets = QHash<QString, QStringList>; ///< by "@NAME"

/// "{ a, b }" or "a,b".
QStringList elementsOf(QString text)
{
    static const QRegularExpression extra(uR"( (?:comment "[^"]*"|(?:timeout|expires) \w+|counter)|[{}"])"_s);
    QStringList elements = text.remove(extra).split(u',');
    for (QString &each : elements) {
        each = each.trimmed();
    }
    return elements;
}

/// Consumes the words of one rule.
class NftRuleReader {
public:
    NftRuleReader(const QString &line, int index, const NftSets &sets)
        : m_words(ruleWords(line)),
          m_sets(sets)
    {
        m_rule.line = index;
        m_rule.text = line;
        m_words.removeAll(u"meta"_s);
    }

    /// A verdict map yields one rule per element.
    QVector<Rule> read()
    {
        while (!m_words.isEmpty()) {
            if (!readStatement()) {
                readExpression();
            }
        }
        return m_mapped.isEmpty() ? QList{m_rule} : m_mapped;
    }

private:
    using enum Rule::Action;

    QString next() { return m_words.isEmpty() ? QString() : m_words.takeFirst(); }
    bool skip(QStringView word) { return m_words.value(0) == word && !next().isEmpty(); }
    void require(const QString &field, const QString &value)
    {
        m_rule.matches.append(Match{{field}, {value}});
    }

    static Rule::Action actionOf(const QString &word)
    {
        static const QHash<QStringView, Rule::Action> actions{
            {u"accept", Accept}, {u"drop", Drop},       {u"reject", Drop},     {u"return", Return},
            {u"jump", Jump},     {u"goto", Goto},       {u"dnat", Dnat},       {u"redirect", Dnat},
            {u"snat", Snat},     {u"masquerade", Snat}, {u"notrack", NoTrack}, {u"queue", Divert},
            {u"tproxy", Divert}, {u"fwd", Divert}};
        return actions.value(word, None);
    }

    bool readStatement()
    {
        if (const Rule::Action action = actionOf(m_words.first()); action != None) {
            const qsizetype to = action == Jump || action == Goto ? 0 : m_words.indexOf(u"to");
            m_rule.action = action == Divert && m_words.contains(u"bypass") ? Accept : action;
            m_rule.argument = to < 0 ? QString() : m_words.value(to + 1);
            m_words.clear();
        } else if (skip(u"counter")) {
            m_rule.isCounted = !skip(u"name") || next().isEmpty();
        } else if (skip(u"comment")) {
            next();
        } else if (skip(u"log")) {
            while (skip(u"prefix") || skip(u"level") || skip(u"group") || skip(u"flags")
                   || skip(u"snaplen")) {
                next();
            }
        } else {
            return false;
        }
        return true;
    }

    /// Also adds the protocol that the selector implies. Empty: not a selector.
    QString readField()
    {
        static const QStringList plain =
            u"iifname oifname iifgroup oifgroup ibrname obrname l4proto nfproto mark length protocol pkttype skuid skgid"_s
                .split(u' ');
        QString word = next();
        if (word == u"ip" || word == u"ip6") {
            require(u"protocol"_s, word);
            return skip(u"protocol") || skip(u"nexthdr") ? u"l4proto"_s
                : skip(u"hoplimit")                      ? u"ttl"_s
                                                         : next();
        }
        if (word == u"tcp" || word == u"udp" || word == u"sctp" || word == u"icmp" || word == u"icmpv6") {
            require(u"l4proto"_s, word);
            return skip(u"length") ? word : next();
        }
        if (word == u"arp") {
            require(u"protocol"_s, word);
            const QString field = next();
            return skip(u"ip") ? field : QString(word + u' ' + field);
        }
        m_rule.checksReversePath |= word == u"fib" && m_words.contains(u"oif");
        if (word == u"fib" && m_words.value(1) == u"type") {
            word += u' ' + next();
        }
        if (word == u"ct" || word == u"ether" || word.startsWith(u"fib ")) {
            return skip(u"status")                  ? u"ct state"_s
                : word == u"ether" && skip(u"type") ? u"protocol"_s
                                                    : QString(word + u' ' + next());
        }
        m_rule.isIntermittent |= word == u"numgen" || word == u"limit" || word == u"jhash";
        return word == u"th"                   ? next()
            : word == u"iif" || word == u"oif" ? QString(word + u"name"_s)
            : plain.contains(word)             ? word
                                               : QString();
    }

    void readAssignment(const QString &field)
    {
        if (field == u"mark") {
            bool isKnown = skip(u"mark");
            if (!isKnown) {
                m_rule.markAnd = 0;
                m_rule.markXor = next().toUInt(&isKnown, 0);
            }
            m_rule.markAnd &= skip(u"&") ? next().toUInt(nullptr, 0) : ~0U;
            const quint32 added = skip(u"|") ? next().toUInt(nullptr, 0) : 0;
            m_rule.markAnd &= ~added;
            m_rule.markXor ^= added ^ (skip(u"^") ? next().toUInt(nullptr, 0) : 0);
            m_rule.obscuresMark = !isKnown;
            return;
        }
        m_rule.clearedConnectionBits |= field == u"ct mark" ? ~0U : 0;
        m_rule.argument = next();
        const bool redirects =
            field.endsWith(u"addr") || field.endsWith(u"port") || field == u"checksum" || field == u"ct zone";
        m_rule.action = field == u"ttl" ? SetTtl : redirects ? Divert : None;
    }

    QStringList readValues(Match &match)
    {
        const QString word = next();
        if (word.startsWith(u'@') && !m_sets.contains(word)) {
            match.fields.clear();
        }
        return word.startsWith(u'@') ? m_sets.value(word) : elementsOf(word);
    }

    void readMap(Match match)
    {
        for (const QString &element : readValues(match)) {
            const QString verdict = element.section(u" : "_s, 1);
            match.values = QStringList{element.section(u" : "_s, 0, 0)};
            Rule &rule = m_mapped.emplace_back(m_rule);
            rule.matches.append(match);
            rule.action = actionOf(verdict.section(u' ', 0, 0));
            rule.argument = verdict.section(u' ', 1);
            rule.isCounted = false;
        }
        // If no other element was drawn, the last one is.
        if (m_rule.isIntermittent && !m_mapped.isEmpty() && m_mapped.last().action == Goto) {
            m_mapped.last().matches.clear();
            m_mapped.last().isIntermittent = false;
        }
        m_words.clear();
    }

    void readExpression()
    {
        Match match{{readField()}, {}};
        while (skip(u".")) {
            match.fields.append(readField());
        }
        if (skip(u"vmap")) {
            readMap(match);
        } else if (match.fields.contains(QString())) {
            m_rule.matches.append(Match());
        } else if (skip(u"set")) {
            readAssignment(match.fields.first());
        } else {
            readComparison(match);
        }
    }

    void readComparison(Match match)
    {
        bool isNumber = true;
        match.mask = skip(u"&") ? next().toUInt(&isNumber, 0) : ~0U;
        const QString relation = m_words.value(0);
        if (skip(u">") || skip(u"<=") || skip(u"<") || skip(u">=")) {
            const bool includesBound = relation == u">" || relation == u"<=";
            match.values.append(u"0-%1"_s.arg(qint64(next().toUInt(&isNumber, 0)) - (includesBound ? 0 : 1)));
            match.isNegated = relation.startsWith(u'>');
        } else {
            match.isNegated = !skip(u"==") && (skip(u"!=") || skip(u"!"));
            match.values = readValues(match);
        }
        m_rule.matches.append(isNumber ? match : Match());
    }

    QStringList m_words;
    const NftSets &m_sets;
    Rule m_rule;
    QVector<Rule> m_mapped;
};

void readHook(Chain &chain, const QString &line)
{
    static const QRegularExpression form(
        uR"(^type (\w+) hook (\w+) (?:devices? (?:= )?(.*) )?priority ([a-z]*)([-+ \d]{0,9}))"_s);
    static const QHash<QStringView, int> priorities{
        {u"raw", -300}, {u"mangle", -150}, {u"dstnat", -100}, {u"security", 50}, {u"srcnat", 100}};
    const QRegularExpressionMatch found = form.match(line);
    chain.isNat = found.captured(1) == u"nat";
    chain.hook = found.captured(2);
    chain.devices = found.captured(3).isEmpty() ? QStringList() : elementsOf(found.captured(3));
    chain.priority = priorities.value(found.captured(4)) + found.captured(5).remove(u' ').toInt();
    chain.dropPolicy = line.contains(u"policy drop") ? u"hook %1 policy drop"_s.arg(chain.hook) : QString();
}

} // namespace

Chains readNftRuleset(const QStringList &lines)
{
    static const QRegularExpression counts(uR"( packets \d+ bytes \d+)"_s);
    Chains chains;
    NftSets sets;
    QString table;
    QString set;
    Chain chain;
    bool isDormant = false;
    qsizetype rulesLeft = 100'000; // verdict maps multiply rules, and a pod can write its own
    for (int next = 0; next < lines.size();) {
        const int at = next;
        QString line = lines.at(next++);
        while (line.endsWith(u',') && next < lines.size()) {
            line += u' ' + lines.at(next++);
        }
        const QString keyword = line.remove(counts).section(u' ', 0, 0);
        if (keyword == u"table") {
            table = line.section(u' ', 1, 2);
            isDormant = false;
        } else if (keyword == u"flags") {
            isDormant |= line.contains(u"dormant");
        } else if (keyword == u"set" || keyword == u"map") {
            set = u'@' + line.section(u' ', 1, 1);
            sets.insert(set, {});
        } else if (keyword == u"elements") {
            sets.insert(set, elementsOf(line.section(u'=', 1)));
        } else if (keyword == u"chain" && !isDormant) {
            chain.table = u"nftables "_s + table;
            chain.family = table.section(u' ', 0, 0);
            chain.name = line.section(u' ', 1, 1);
        } else if (chain.name.isEmpty()) {
            continue;
        } else if (keyword == u"}") {
            chains.insert(chain.location(), chain);
            chain = {};
        } else if (keyword == u"type") {
            readHook(chain, line);
            chain.policyLine = at;
        } else {
            const QVector<Rule> rules = NftRuleReader(line, at, sets).read();
            rulesLeft -= rules.size();
            if (rulesLeft < 0) {
                return {};
            }
            chain.rules += rules;
        }
    }
    return chains;
}

} // namespace gordian::netfilter
