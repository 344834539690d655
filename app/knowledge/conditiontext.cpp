// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/conditiontext.h"

#include "core/lists.h"

#include <QRegularExpression>
#include <QStringList>
#include <QVector>

#include <algorithm>

namespace gordian {

namespace {

struct Token {
    QString text;
    bool isQuoted = false;
    bool is(const char *word) const { return !isQuoted && text == QLatin1String(word); }
};

/// Thrown to unwind the parser: only the first error is reported.
struct SyntaxError {
    QString message;
};

class Scanner {
public:
    explicit Scanner(const QString &sentence) : m_text(sentence) { }

    QVector<Token> all()
    {
        QVector<Token> found;
        for (skipSpace(); m_at < m_text.size(); skipSpace()) {
            found.append(next());
        }
        return found;
    }

private:
    void skipSpace()
    {
        while (m_at < m_text.size() && m_text.at(m_at).isSpace()) {
            ++m_at;
        }
    }

    Token next()
    {
        const QChar first = m_text.at(m_at);
        if (first == QLatin1Char('"') || first == QLatin1Char('\'')) {
            return quoted(first);
        }
        const bool isMark = first == QLatin1Char('(') || first == QLatin1Char(')')
            || first == QLatin1Char('[') || first == QLatin1Char(']') || first == QLatin1Char(',');
        if (isMark) {
            m_isList = first == QLatin1Char('[') || (m_isList && first != QLatin1Char(']'));
            return {m_text.mid(m_at++, 1)};
        }
        return word();
    }

    Token quoted(QChar quote)
    {
        const qsizetype end = m_text.indexOf(quote, m_at + 1);
        if (end < 0) {
            throw SyntaxError{QStringLiteral("unclosed quote: %1").arg(m_text.mid(m_at))};
        }
        const Token result{m_text.mid(m_at + 1, end - m_at - 1), true};
        m_at = end + 1;
        return result;
    }

    /// A subject in brackets belongs to the word before it: unit.state[kubelet*].
    Token word()
    {
        const qsizetype start = m_at;
        while (m_at < m_text.size() && !endsWord(m_text.at(m_at))) {
            const bool opens = m_text.at(m_at) == QLatin1Char('[');
            const qsizetype close = opens ? m_text.indexOf(QLatin1Char(']'), m_at) : m_at;
            if (close < 0) {
                throw SyntaxError{QStringLiteral("unclosed bracket: %1").arg(m_text.mid(start))};
            }
            m_at = close + 1;
        }
        return {m_text.mid(start, m_at - start)};
    }

    bool endsWord(QChar letter) const
    {
        return letter.isSpace() || letter == QLatin1Char('(') || letter == QLatin1Char(')')
            || (m_isList && (letter == QLatin1Char(',') || letter == QLatin1Char(']')));
    }

    const QString &m_text;
    qsizetype m_at = 0;
    bool m_isList = false;
};

struct Phrase {
    QStringList words;
    const char *test; ///< the key of the long form
};

const QVector<Phrase> &phrases()
{
    // On a shared prefix, the longer phrase is first.
    static const QVector<Phrase> all{
        {{QStringLiteral("is"), QStringLiteral("not")}, "isnt"},
        {{QStringLiteral("is")}, "is"},
        {{QStringLiteral("in")}, "in"},
        {{QStringLiteral("not"), QStringLiteral("in")}, "notIn"},
        {{QStringLiteral("matches")}, "matches"},
        {{QStringLiteral("contains")}, "contains"},
        {{QStringLiteral("at"), QStringLiteral("least")}, "atLeast"},
        {{QStringLiteral("at"), QStringLiteral("most")}, "atMost"},
        {{QStringLiteral("above")}, "above"},
        {{QStringLiteral("below")}, "below"},
        {{QStringLiteral("same"), QStringLiteral("as")}, "sameAs"},
        {{QStringLiteral("differs"), QStringLiteral("from")}, "differsFrom"},
        {{QStringLiteral("newer"), QStringLiteral("than")}, "newerThan"},
        {{QStringLiteral("older"), QStringLiteral("than")}, "olderThan"},
        {{QStringLiteral("exists")}, "exists"},
        {{QStringLiteral("does"), QStringLiteral("not"), QStringLiteral("exist")}, "exists"},
    };
    return all;
}

nlohmann::json valueOf(const Token &token)
{
    return token.isQuoted ? nlohmann::json(token.text.toStdString()) : plainValue(token.text);
}

/// KEY or KEY[SUBJECT]
void putKey(const Token &token, const char *key, const char *subject, nlohmann::json &into)
{
    const qsizetype open = token.isQuoted ? -1 : token.text.indexOf(QLatin1Char('['));
    into[key] = token.text.left(open).toStdString();
    if (open >= 0) {
        into[subject] = token.text.mid(open + 1).chopped(1).toStdString();
    }
}

/// condition = part { "or" part }; part = unit { "and" unit }; unit = "not" unit, "given" unit,
/// "(" condition ")" or a test.
class DescentParser {
public:
    explicit DescentParser(QVector<Token> tokens) : m_tokens(std::move(tokens)) { }

    nlohmann::json whole()
    {
        nlohmann::json found = group("or", "any", 0);
        if (m_at < m_tokens.size()) {
            throw SyntaxError{QStringLiteral("syntax error at \"%1\"").arg(m_tokens.at(m_at).text)};
        }
        return found;
    }

private:
    static constexpr int kMaxNestingDepth = 20;

    nlohmann::json group(const char *joint, const char *key, int depth)
    {
        const bool isOuter = joint == std::string_view("or");
        const auto part = [&] { return isOuter ? group("and", "all", depth) : unit(depth); };
        nlohmann::json first = part();
        if (!has(joint)) {
            return first;
        }
        nlohmann::json parts = nlohmann::json::array({std::move(first)});
        while (take(joint)) {
            parts.push_back(part());
        }
        return {{key, std::move(parts)}};
    }

    nlohmann::json unit(int depth)
    {
        if (depth > kMaxNestingDepth) {
            throw SyntaxError{QStringLiteral("nested deeper than %1").arg(kMaxNestingDepth)};
        }
        if (take("given")) {
            return {{"given", unit(depth + 1)}};
        }
        if (take("not")) {
            return {{"not", unit(depth + 1)}};
        }
        if (take("(")) {
            nlohmann::json inner = group("or", "any", depth + 1);
            expect(")");
            return inner;
        }
        if (take("seen")) {
            return seen();
        }
        if (take("check")) {
            return finding();
        }
        return fact();
    }

    nlohmann::json seen()
    {
        nlohmann::json result{{"seen", word("a signature").text.toStdString()}};
        for (bool more = true; more;) {
            if (take("in")) {
                result["in"] = list();
            } else if (take("within")) {
                result["withinMinutes"] = number();
                expect("minutes");
            } else if (take("ever")) {
                result["history"] = true;
            } else if (m_at + 1 < m_tokens.size() && m_tokens.at(m_at + 1).is("times")) {
                result["atLeast"] = number();
                expect("times");
            } else {
                more = where(result);
            }
        }
        return result;
    }

    nlohmann::json finding()
    {
        nlohmann::json result{{"finding", word("a check").text.toStdString()}};
        if (take("in")) {
            result["is"] = list();
        } else {
            expect("is");
            result["is"] = word("healthy, degraded or failed").text.toStdString();
        }
        where(result);
        return result;
    }

    nlohmann::json fact()
    {
        nlohmann::json result = nlohmann::json::object();
        if (take("every")) {
            result["every"] = true;
        }
        const Token key = word("a fact");
        putKey(key, "fact", "subject", result);
        const Phrase *phrase = test();
        if (!phrase) {
            throw SyntaxError{QStringLiteral("missing test for \"%1\": use %2").arg(key.text, known())};
        }
        const QLatin1String name(phrase->test);
        if (name == QLatin1String("exists")) {
            result["exists"] = phrase->words.size() == 1;
        } else if (name == QLatin1String("in") || name == QLatin1String("notIn")) {
            result[phrase->test] = list();
        } else if (name.endsWith(QLatin1String("Than")) || name == QLatin1String("sameAs")
                   || name == QLatin1String("differsFrom")) {
            putKey(word("a fact"), phrase->test, "ofSubject", result);
            compared(result);
        } else {
            result[phrase->test] = valueOf(word("a value"));
        }
        where(result);
        return result;
    }

    /// The "of" and "by" clauses.
    void compared(nlohmann::json &result)
    {
        if (take("of")) {
            result["of"] = take("most") ? (expect("nodes"), "mostNodes") : node();
        }
        if (take("by")) {
            result["byMinors"] = number();
            expect("minors");
        }
    }

    bool where(nlohmann::json &result)
    {
        if (!take("on")) {
            return false;
        }
        result["where"] = node();
        return true;
    }

    const char *node()
    {
        const bool isAny = take("any");
        if (!isAny) {
            expect("another");
        }
        expect("node");
        return isAny ? "anyNode" : "otherNode";
    }

    nlohmann::json list()
    {
        nlohmann::json result = nlohmann::json::array();
        expect("[");
        do {
            result.push_back(valueOf(word("a value")));
        } while (take(","));
        expect("]");
        return result;
    }

    qint64 number()
    {
        const nlohmann::json value = valueOf(word("a number"));
        if (!value.is_number_integer()) {
            throw SyntaxError{QStringLiteral("\"%1\" is not an integer").arg(m_tokens.at(m_at - 1).text)};
        }
        return value.get<qint64>();
    }

    const Phrase *test()
    {
        for (const Phrase &phrase : phrases()) {
            const bool fits = m_at + phrase.words.size() <= m_tokens.size()
                && std::equal(phrase.words.cbegin(), phrase.words.cend(), m_tokens.cbegin() + m_at,
                              [](const QString &expected, const Token &token) {
                                  return !token.isQuoted && token.text == expected;
                              });
            if (fits) {
                m_at += phrase.words.size();
                return &phrase;
            }
        }
        return nullptr;
    }

    static QString known()
    {
        const QStringList all =
            mapped(phrases(), [](const Phrase &phrase) { return phrase.words.join(QLatin1Char(' ')); });
        return all.join(QStringLiteral(", "));
    }

    bool has(const char *word) const { return m_at < m_tokens.size() && m_tokens.at(m_at).is(word); }
    bool take(const char *word)
    {
        const bool found = has(word);
        m_at += found ? 1 : 0;
        return found;
    }
    void expect(const char *word)
    {
        if (!take(word)) {
            throw SyntaxError{QStringLiteral("\"%1\" is missing %2").arg(QLatin1String(word), here())};
        }
    }
    Token word(const char *what)
    {
        if (m_at == m_tokens.size()) {
            throw SyntaxError{QStringLiteral("%1 is missing %2").arg(QLatin1String(what), here())};
        }
        return m_tokens.at(m_at++);
    }
    QString here() const
    {
        return m_at < m_tokens.size() ? QStringLiteral("before \"%1\"").arg(m_tokens.at(m_at).text)
                                      : QStringLiteral("at the end");
    }

    QVector<Token> m_tokens;
    qsizetype m_at = 0;
};

} // namespace

nlohmann::json plainValue(const QString &word)
{
    static const QRegularExpression whole(QStringLiteral("^-?(0|[1-9][0-9]{0,17})$"));
    static const QRegularExpression broken(QStringLiteral("^-?[0-9]+\\.[0-9]+$"));
    if (word == QLatin1String("true") || word == QLatin1String("false")) {
        return word == QLatin1String("true");
    }
    if (whole.match(word).hasMatch()) {
        return word.toLongLong();
    }
    return broken.match(word).hasMatch() ? nlohmann::json(word.toDouble())
                                         : nlohmann::json(word.toStdString());
}

Result<nlohmann::json> expandCondition(const QString &sentence)
{
    try {
        return DescentParser(Scanner(sentence).all()).whole();
    } catch (const SyntaxError &mistake) {
        return failure(ErrorCode::Malformed, mistake.message);
    }
}

} // namespace gordian
