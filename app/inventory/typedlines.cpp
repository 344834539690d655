// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Parses typed and pasted hosts. Anything treated as a host is sent to a DNS server.

#include "inventory/hostlist.h"
#include "inventory/inventory.h"
#include "inventory/sshcommand.h"
#include "inventory/tables.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

struct TypedLine {
    QString text;
    int number = 0;
    Result<QVector<Node>> nodes;
};

/// `word` in `line` is invalid. name:password@host is not echoed: errors are seen and saved.
Error noAddress(const QString &word, const QString &line, int number)
{
    static const QRegularExpression login(QStringLiteral("^(ssh://)?[^\\s@:/]+:.*@"));
    const bool holdsPassword = login.match(line.mid(line.indexOf(word))).hasMatch();
    return {ErrorCode::Malformed,
            holdsPassword ? line.section(QLatin1Char('@'), -1) : word,
            {{QStringLiteral("line"), QString::number(number)},
             {QStringLiteral("bound"), holdsPassword ? QStringLiteral("login") : QStringLiteral("address")}}};
}

Error prose(int number)
{
    return {ErrorCode::Malformed,
            {},
            {{QStringLiteral("line"), QString::number(number)},
             {QStringLiteral("bound"), QStringLiteral("prose")}}};
}

bool isProse(const TypedLine &line)
{
    return !line.nodes && line.nodes.error().context.value(QStringLiteral("bound")) == QLatin1String("prose");
}

bool hasPlainWord(const QVector<Node> &nodes)
{
    return std::ranges::any_of(nodes, [](const Node &node) { return mayBePlainWord(node.endpoint); });
}

/// Several names on a line are several nodes, unless it reads like a sentence. Comma lists allow initials.
bool isSentence(const QVector<Node> &nodes, const QString &line)
{
    static const QRegularExpression blank(QStringLiteral("[^\\s,;]\\s++[^\\s,;]"));
    constexpr qsizetype kMaxInitialLength = 3;
    const bool isList = !blank.match(line).hasMatch();
    return nodes.size() > 1 && std::ranges::any_of(nodes, [&](const Node &node) {
               return !isHostName(node.endpoint.host)
                   || (mayBePlainWord(node.endpoint)
                       && (!isList || node.endpoint.host.size() > kMaxInitialLength));
           });
}

Result<QVector<Node>> nodesOfLine(const QString &line, int number)
{
    if (isSshCommand(line)) {
        auto node = nodeFromSshCommand(line);
        if (!node) {
            node.error().context.insert(QStringLiteral("line"), QString::number(number));
            return std::unexpected(node.error());
        }
        return QVector<Node>{*node};
    }
    if (const auto row = nodesOfRow(line)) {
        return *row;
    }
    static const QRegularExpression between(QStringLiteral("[\\s,;]+"));
    const QStringList words = line.split(between, Qt::SkipEmptyParts);
    QVector<Node> nodes;
    for (const QString &word : words) {
        Node node;
        node.endpoint = parseEndpoint(word);
        node.name = node.endpoint.host;
        if (node.name.isEmpty() || (words.size() == 1 && !isHostName(node.name))) {
            return std::unexpected(isSentence(nodes, line) ? prose(number) : noAddress(word, line, number));
        }
        nodes.append(node);
        if (nodes.size() > kMaxNodes) {
            return std::unexpected(tooManyNodes(number));
        }
    }
    return isSentence(nodes, line) ? std::unexpected(prose(number)) : Result<QVector<Node>>(nodes);
}

/// Passes each line with content to `take` until it returns false. A trailing backslash continues a line.
template <typename Consumer> void readLines(const QString &text, Consumer take)
{
    const QStringList lines = text.split(QLatin1Char('\n'));
    qsizetype count = 0;
    for (int at = 0; at < lines.size(); ++at) {
        const int number = at + 1;
        QString line = lines.at(at).trimmed();
        while (line.endsWith(u'\\') && at + 1 < lines.size()) {
            line.chop(1);
            line += u' ' + lines.at(++at).trimmed();
        }
        const QString said = line.section(QLatin1Char('#'), 0, 0).trimmed();
        if (said.isEmpty()) {
            continue;
        }
        auto nodes = nodesOfLine(said, number);
        count += nodes ? nodes->size() : 0;
        if (!take(
                TypedLine{line, number, count > kMaxNodes ? std::unexpected(tooManyNodes(number)) : nodes})) {
            return;
        }
    }
}

} // namespace

Result<QVector<Node>> nodesFromLines(const QString &text)
{
    Result<QVector<Node>> all;
    readLines(text, [&](const TypedLine &line) {
        if (line.nodes) {
            *all += *line.nodes;
        } else {
            all = line.nodes;
        }
        return all.has_value();
    });
    return all;
}

TypedNodes nodesFromTyped(const QString &text)
{
    QVector<TypedLine> lines;
    readLines(text, [&](const TypedLine &line) {
        lines.append(line);
        return true;
    });
    const bool hasProse = std::ranges::any_of(lines, isProse);
    TypedNodes typed;
    for (const TypedLine &line : std::as_const(lines)) {
        if (!line.nodes) {
            typed.refused.append({line.text, line.nodes.error()});
        } else if (hasProse && !isSshCommand(line.text) && hasPlainWord(*line.nodes)) {
            typed.refused.append({line.text, prose(line.number)}); // a heading, a greeting
        } else {
            typed.nodes += *line.nodes;
        }
    }
    return typed;
}

} // namespace gordian
