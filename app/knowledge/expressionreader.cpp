// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/expressionreader.h"

#include "knowledge/conditiontext.h"
#include "knowledge/pattern.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kMaximumDepth = 20;

struct TestWord {
    const char *word;
    Expression::Test test;
};

constexpr TestWord kTests[] = {
    {"exists", Expression::Test::Exists},
    {"is", Expression::Test::Is},
    {"isnt", Expression::Test::IsNot},
    {"in", Expression::Test::In},
    {"notIn", Expression::Test::NotIn},
    {"matches", Expression::Test::Matches},
    {"contains", Expression::Test::Contains},
    {"atLeast", Expression::Test::AtLeast},
    {"atMost", Expression::Test::AtMost},
    {"above", Expression::Test::Above},
    {"below", Expression::Test::Below},
    {"sameAs", Expression::Test::SameAs},
    {"differsFrom", Expression::Test::DiffersFrom},
    {"newerThan", Expression::Test::NewerThan},
    {"olderThan", Expression::Test::OlderThan},
};

bool isVersionTest(Expression::Test test)
{
    return test == Expression::Test::NewerThan || test == Expression::Test::OlderThan;
}

bool isComparison(Expression::Test test)
{
    return test == Expression::Test::SameAs || test == Expression::Test::DiffersFrom || isVersionTest(test);
}

class Reader {
public:
    explicit Reader(QVector<Reference> &references) : m_references(references) { }

    ExpressionPtr read(const Cursor &at, int depth) const;

private:
    ExpressionPtr readGroup(const Cursor &at, const char *key, Expression::Kind kind, int depth) const;
    ExpressionPtr readUnary(const Cursor &at, const char *key, Expression::Kind kind, int depth) const;
    ExpressionPtr readSentence(const Cursor &at, int depth) const;
    ExpressionPtr readFact(const Cursor &at) const;
    ExpressionPtr readSeen(const Cursor &at) const;
    ExpressionPtr readFinding(const Cursor &at) const;
    void readTest(const Cursor &at, Expression &fact) const;
    void readOperands(const Cursor &at, Expression &fact) const;
    void readOther(const Cursor &at, const char *word, Expression &fact) const;
    static void readOf(const Cursor &at, Expression &fact);
    static Expression::Where place(const Cursor &at, const char *key, const QStringList &more = {});

    QVector<Reference> &m_references;
};

Expression::Where Reader::place(const Cursor &at, const char *key, const QStringList &more)
{
    static const QHash<QString, Expression::Where> places{
        {QStringLiteral("anyNode"), Expression::Where::AnyNode},
        {QStringLiteral("otherNode"), Expression::Where::OtherNode},
        {QStringLiteral("mostNodes"), Expression::Where::MostNodes}};
    const QString same = QStringLiteral("sameNode");
    const QStringList words =
        QStringList{same, QStringLiteral("anyNode"), QStringLiteral("otherNode")} + more;
    return places.value(at.oneOf(key, words, same), Expression::Where::SameNode);
}

ExpressionPtr Reader::readGroup(const Cursor &at, const char *key, Expression::Kind kind, int depth) const
{
    at.object({key});
    Expression group;
    group.kind = kind;
    const auto parts = at.child(key).items();
    if (at.child(key).json().is_array() && parts.isEmpty()) {
        at.child(key).error(QStringLiteral("needs at least one condition"));
    }
    for (const Cursor &part : parts) {
        if (auto child = read(part, depth + 1)) {
            group.children.append(child);
        }
    }
    return group.children.isEmpty() ? nullptr : std::make_shared<const Expression>(group);
}

ExpressionPtr Reader::readUnary(const Cursor &at, const char *key, Expression::Kind kind, int depth) const
{
    at.object({key});
    Expression unary;
    unary.kind = kind;
    unary.children.append(read(at.child(key), depth + 1));
    return unary.children.first() ? std::make_shared<const Expression>(unary) : nullptr;
}

void Reader::readOperands(const Cursor &at, Expression &fact) const
{
    switch (fact.test) {
    case Expression::Test::In:
    case Expression::Test::NotIn:
        for (const Cursor &item : at.items()) {
            if (const auto value = item.scalar()) {
                fact.values.append(*value);
            }
        }
        if (fact.values.isEmpty()) {
            at.error(QStringLiteral("needs at least one value"));
        }
        return;
    case Expression::Test::Exists:
        if (!at.json().is_boolean()) {
            at.error(QStringLiteral("must be true or false"));
            return;
        }
        break;
    case Expression::Test::AtLeast:
    case Expression::Test::AtMost:
    case Expression::Test::Above:
    case Expression::Test::Below:
        if (at.json().is_boolean()) {
            at.error(QStringLiteral("must be a number or a timestamp string"));
            return;
        }
        break;
    default:
        break;
    }
    if (const auto value = at.scalar()) {
        fact.values.append(*value);
    }
}

/// Another fact's key, or a version literal. Versions start with a digit; keys never do.
void Reader::readOther(const Cursor &at, const char *word, Expression &fact) const
{
    const Cursor operand = at.child(word);
    const QString other = at.text(word, Presence::Required);
    if (!isVersionTest(fact.test) || other.isEmpty() || !other.front().isDigit()) {
        fact.otherKey = other;
        m_references.append({Reference::Kind::Fact, fact.otherKey, operand.place()});
        return;
    }
    static const QRegularExpression version(QStringLiteral("^[0-9]{1,4}(\\.[0-9]{1,5}){1,2}$"));
    if (!version.match(other).hasMatch()) {
        operand.error(QStringLiteral("not a version: \"%1\" (\"1.28\" or \"1.28.3\")").arg(other));
    }
    fact.values.append(other);
}

void Reader::readOf(const Cursor &at, Expression &fact)
{
    if (fact.otherKey.isEmpty()) {
        for (const char *word : {"of", "ofSubject"}) {
            if (at.has(word)) {
                at.child(word).error(
                    QStringLiteral("\"%1\" applies only when comparing two facts").arg(QLatin1String(word)));
            }
        }
    }
    fact.of = place(at, "of", {QStringLiteral("mostNodes")});
    fact.ofSubject = at.text("ofSubject");
    const bool itself = fact.otherKey == fact.id && fact.of == Expression::Where::SameNode;
    if (itself && !fact.otherKey.isEmpty() && fact.ofSubject.isEmpty()) {
        at.child("fact").error(
            QStringLiteral("\"%1\" is compared with itself: set a node in \"of\"").arg(fact.id));
    }
    if (at.has("byMinors")) {
        fact.byMinors = at.integer("byMinors", 1, 1, 1000);
        if (!isVersionTest(fact.test)) {
            at.child("byMinors").error(QStringLiteral("minor version skew requires newerThan or olderThan"));
        }
    }
}

void Reader::readTest(const Cursor &at, Expression &fact) const
{
    int tests = 0;
    for (const TestWord &known : kTests) {
        if (!at.has(known.word)) {
            continue;
        }
        if (++tests > 1) {
            at.child(known.word).error(QStringLiteral("multiple tests; combine with \"all\""));
            return;
        }
        fact.test = known.test;
        const Cursor operand = at.child(known.word);
        if (isComparison(known.test)) {
            readOther(at, known.word, fact);
        } else {
            readOperands(operand, fact);
        }
        if (known.test == Expression::Test::Matches && !fact.values.isEmpty()) {
            const QString mistake = patternError(displayValue(fact.values.first()));
            if (!mistake.isEmpty()) {
                operand.error(mistake);
            }
        }
    }
    if (tests == 0) {
        at.error(QStringLiteral(
            "no test: one of is, isnt, in, notIn, matches, contains, atLeast, atMost, above, below, "
            "sameAs, differsFrom, newerThan, olderThan, exists"));
    }
    readOf(at, fact);
}

ExpressionPtr Reader::readFact(const Cursor &at) const
{
    at.object({"fact",        "subject",   "every",     "where",   "exists",    "is",      "isnt",  "in",
               "notIn",       "matches",   "contains",  "atLeast", "atMost",    "above",   "below", "sameAs",
               "differsFrom", "newerThan", "olderThan", "of",      "ofSubject", "byMinors"});
    Expression fact;
    fact.kind = Expression::Kind::Fact;
    fact.id = readReference(at, "fact", Reference::Kind::Fact, m_references);
    fact.subject = at.text("subject");
    fact.quantifier = at.flag("every", false) ? Expression::Quantifier::Every : Expression::Quantifier::Some;
    fact.where = place(at, "where");
    readTest(at, fact);
    const auto hasLocation = [](const FactValue &value) {
        const auto *text = std::get_if<QString>(&value);
        return text && text->contains(QLatin1Char('{'));
    };
    fact.hasPathPlaceholders = hasLocation(fact.subject) || hasLocation(fact.ofSubject)
        || std::any_of(fact.values.cbegin(), fact.values.cend(), hasLocation);
    if (fact.test == Expression::Test::Exists && fact.quantifier == Expression::Quantifier::Every) {
        at.child("every").error(QStringLiteral("\"every\" has no effect with \"exists\""));
    }
    return std::make_shared<const Expression>(fact);
}

ExpressionPtr Reader::readSeen(const Cursor &at) const
{
    at.object({"seen", "in", "atLeast", "withinMinutes", "history", "where"});
    Expression seen;
    seen.kind = Expression::Kind::Seen;
    seen.id = readReference(at, "seen", Reference::Kind::Signature, m_references);
    seen.in = readReferences(at, "in", Reference::Kind::Probe, m_references);
    seen.atLeast = at.integer("atLeast", 1, 1, 1'000'000);
    if (at.has("withinMinutes")) {
        seen.withinMinutes = at.integer("withinMinutes", 10, 1, 60 * 24 * 366);
    }
    seen.history = at.flag("history", false);
    if (seen.history && seen.withinMinutes) {
        at.child("history").error(
            QStringLiteral("\"withinMinutes\" already counts lines from before the last start"));
    }
    seen.where = place(at, "where");
    return std::make_shared<const Expression>(seen);
}

ExpressionPtr Reader::readFinding(const Cursor &at) const
{
    at.object({"finding", "is", "where"});
    Expression finding;
    finding.kind = Expression::Kind::Finding;
    finding.id = readReference(at, "finding", Reference::Kind::Check, m_references);
    finding.where = place(at, "where");
    const QStringList words{QStringLiteral("healthy"), QStringLiteral("degraded"), QStringLiteral("failed")};
    if (at.has("is") && at.child("is").json().is_string()) {
        finding.health = {at.oneOf("is", words, words.last())};
    } else if (at.require("is")) {
        finding.health = at.texts("is");
        for (const QString &word : std::as_const(finding.health)) {
            if (!words.contains(word)) {
                at.child("is").error(
                    QStringLiteral("\"%1\" is not one of: %2 (an unknown finding makes the condition "
                                   "unknown by itself)")
                        .arg(word, words.join(QStringLiteral(", "))));
            }
        }
        if (finding.health.isEmpty()) {
            at.child("is").error(QStringLiteral("needs at least one health state"));
        }
    }
    return std::make_shared<const Expression>(finding);
}

ExpressionPtr Reader::readSentence(const Cursor &at, int depth) const
{
    const auto said = expandCondition(QString::fromStdString(at.json().get<std::string>()));
    if (!said) {
        at.error(said.error().detail);
        return nullptr;
    }
    return read(Cursor(*said, at.place(), at.problems()), depth + 1);
}

ExpressionPtr Reader::read(const Cursor &at, int depth) const
{
    if (depth > kMaximumDepth) {
        at.error(QStringLiteral("nested deeper than %1").arg(kMaximumDepth));
        return nullptr;
    }
    if (at.json().is_boolean()) {
        if (!at.json().get<bool>()) {
            at.error(QStringLiteral("\"false\" never matches"));
        }
        return std::make_shared<const Expression>();
    }
    if (at.json().is_string()) {
        return readSentence(at, depth);
    }
    if (at.has("all")) {
        return readGroup(at, "all", Expression::Kind::All, depth);
    }
    if (at.has("any")) {
        return readGroup(at, "any", Expression::Kind::Any, depth);
    }
    for (const auto &[key, kind] :
         {std::pair("not", Expression::Kind::Not), std::pair("given", Expression::Kind::Given)}) {
        if (at.has(key)) {
            return readUnary(at, key, kind, depth);
        }
    }
    if (at.has("fact")) {
        return readFact(at);
    }
    if (at.has("seen")) {
        return readSeen(at);
    }
    if (at.has("finding")) {
        return readFinding(at);
    }
    at.error(QStringLiteral(
        "not a condition: needs all, any, not, given, inferred, fact, seen or finding, or is true"));
    return nullptr;
}

} // namespace

QString readReference(const Cursor &at, const char *key, Reference::Kind kind, QVector<Reference> &references,
                      Presence presence)
{
    QString id = at.text(key, presence);
    if (!id.isEmpty()) {
        references.append({kind, id, at.child(key).place()});
    }
    return id;
}

QStringList readReferences(const Cursor &at, const char *key, Reference::Kind kind,
                           QVector<Reference> &references)
{
    QStringList ids = at.texts(key);
    for (qsizetype i = 0; i < ids.size(); ++i) {
        references.append({kind, ids.at(i), at.child(key).place().at(i)});
    }
    return ids;
}

ExpressionPtr readExpression(const Cursor &at, QVector<Reference> &references)
{
    return Reader(references).read(at, 0);
}

} // namespace gordian
