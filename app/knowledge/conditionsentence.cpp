// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/conditionsentence.h"

#include <QRegularExpression>

namespace gordian {

namespace {

QString valueText(const FactValue &value)
{
    static const QRegularExpression plain(QStringLiteral(R"(^[^\s()\[\],"']+$)"));
    const QString text = displayValue(value);
    const bool isText = std::holds_alternative<QString>(value);
    if (!isText || plain.match(text).hasMatch()) {
        return text;
    }
    const QLatin1Char quote(text.contains(QLatin1Char('"')) ? '\'' : '"');
    return quote + text + quote;
}

QString list(const QStringList &items)
{
    return QLatin1Char('[') + items.join(QStringLiteral(", ")) + QLatin1Char(']');
}

QString keyed(const QString &key, const QString &subject)
{
    return subject.isEmpty() ? key : key + QLatin1Char('[') + subject + QLatin1Char(']');
}

QString nodes(Expression::Where where)
{
    switch (where) {
    case Expression::Where::AnyNode:
        return QStringLiteral("any node");
    case Expression::Where::OtherNode:
        return QStringLiteral("another node");
    case Expression::Where::MostNodes:
        return QStringLiteral("most nodes");
    case Expression::Where::SameNode:
        break;
    }
    return {};
}

/// " on any node"; nothing for the same one.
QString place(const char *word, Expression::Where where)
{
    const QString named = nodes(where);
    return named.isEmpty() ? QString() : QStringLiteral(" %1 %2").arg(QLatin1String(word), named);
}

const char *wordsOf(Expression::Test test)
{
    // In the order of Expression::Test.
    constexpr const char *kWords[] = {"exists",  "is",       "is not",       "in",         "not in",
                                      "matches", "contains", "at least",     "at most",    "above",
                                      "below",   "same as",  "differs from", "newer than", "older than"};
    return kWords[int(test)];
}

QString factSentence(const Expression &fact)
{
    const bool isEvery = fact.quantifier == Expression::Quantifier::Every;
    const QString subject =
        (isEvery ? QStringLiteral("every ") : QString()) + keyed(fact.id, fact.subject) + QLatin1Char(' ');
    if (fact.test == Expression::Test::Exists) {
        const bool isThere =
            fact.values.isEmpty() || displayValue(fact.values.first()) != QLatin1String("false");
        return subject + (isThere ? QStringLiteral("exists") : QStringLiteral("does not exist"))
            + place("on", fact.where);
    }
    QStringList values;
    for (const FactValue &value : fact.values) {
        values.append(valueText(value));
    }
    const bool isList = fact.test == Expression::Test::In || fact.test == Expression::Test::NotIn;
    QString operand = isList ? list(values) : values.join(QLatin1Char(' '));
    if (!fact.otherKey.isEmpty()) {
        operand = keyed(fact.otherKey, fact.ofSubject) + place("of", fact.of);
    }
    if (fact.byMinors > 0) {
        operand += QStringLiteral(" by %1 minors").arg(fact.byMinors);
    }
    return subject + QLatin1String(wordsOf(fact.test)) + QLatin1Char(' ') + operand + place("on", fact.where);
}

QString seenSentence(const Expression &seen)
{
    QString text = QStringLiteral("seen ") + seen.id;
    if (!seen.in.isEmpty()) {
        text += QStringLiteral(" in ") + list(seen.in);
    }
    if (seen.atLeast > 1) {
        text += QStringLiteral(" %1 times").arg(seen.atLeast);
    }
    if (seen.withinMinutes) {
        text += QStringLiteral(" within %1 minutes").arg(*seen.withinMinutes);
    }
    return text + (seen.history ? QStringLiteral(" ever") : QString()) + place("on", seen.where);
}

QString joined(const Expression &group, const char *joint)
{
    QStringList parts;
    for (const ExpressionPtr &child : group.children) {
        const bool isGroup = child->kind == Expression::Kind::All || child->kind == Expression::Kind::Any;
        parts.append(isGroup ? QLatin1Char('(') + sentenceOf(*child) + QLatin1Char(')') : sentenceOf(*child));
    }
    return parts.join(QLatin1Char(' ') + QLatin1String(joint) + QLatin1Char(' '));
}

} // namespace

QString sentenceOf(const Expression &condition)
{
    switch (condition.kind) {
    case Expression::Kind::All:
        return joined(condition, "and");
    case Expression::Kind::Any:
        return joined(condition, "or");
    case Expression::Kind::Not:
        return QStringLiteral("not ") + joined(condition, "and");
    case Expression::Kind::Fact:
        return factSentence(condition);
    case Expression::Kind::Seen:
        return seenSentence(condition);
    case Expression::Kind::Finding:
        return QStringLiteral("check %1 ").arg(condition.id)
            + (condition.health.size() == 1 ? QStringLiteral("is ") + condition.health.first()
                                            : QStringLiteral("in ") + list(condition.health))
            + place("on", condition.where);
    case Expression::Kind::Always:
        break;
    }
    return QStringLiteral("true");
}

} // namespace gordian
