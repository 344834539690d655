// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/ansibletemplates.h"

#include "transport/config/untrustedsettings.h"

#include <QRegularExpression>

namespace gordian {

namespace {

constexpr int kMaxExpressions = 64; // per text: variable references may be cyclic or grow exponentially
constexpr qsizetype kMaxValueLength = 4096;

class Resolver {
public:
    Resolver(const TemplateContext &templateContext, QStringList &unread)
        : m_templateContext(templateContext),
          m_unread(unread)
    {
    }

    std::optional<QString> text(const QString &given, const Variables &variables);

private:
    /// A default applies to an undefined variable, but not to an unsupported expression.
    struct Value {
        std::optional<QString> text;
        bool isUndefined = false;
    };

    Value expression(const QString &written, const Variables &variables);
    Value term(const QString &written, const Variables &variables);
    Value variable(const QString &name, const Variables &variables);
    static bool mayRead(const QString &name);

    const TemplateContext &m_templateContext;
    QStringList &m_unread;
    int m_left = kMaxExpressions;
};

QRegularExpression whole(const char *pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern)));
}

/// The Jinja subset that inventories use.
struct Grammar {
    QRegularExpression kept = whole(R"((.*)\|\s*(?:int|string|trim|mandatory|expanduser)\s*)");
    QRegularExpression either = whole(R"((.*?)\|\s*(?:default|d)\s*\((.*?)(,\s*[Tt]rue\s*)?\)\s*)");
    QRegularExpression plain = whole(R"re((?|'([^'\\]*)'|"([^"\\]*)"|(\d+)))re");
    QRegularExpression name = whole(R"([A-Za-z_]\w*)");
    QRegularExpression env =
        whole(R"(lookup\(\s*['"](?:ansible\.builtin\.)?env['"]\s*,\s*['"](\w+)['"]\s*\))");
    QRegularExpression member =
        whole(R"(groups(?|\.(\w+)|\[['"]([^'"]+)['"]\])(?|\[(\d+)\]|\.(\d+)|\s*\|\s*first))");
    QRegularExpression other = whole(R"(hostvars(?:\.(\w+)|\[(.+)\])(?|\.(\w+)|\[['"](\w+)['"]\]))");
};

const Grammar &grammar()
{
    static const Grammar result;
    return result;
}

std::optional<QString> Resolver::text(const QString &given, const Variables &variables)
{
    if (given.size() > kMaxValueLength || given.contains(QLatin1String("{%"))
        || given.startsWith(QLatin1String("$ANSIBLE_VAULT;"))) {
        return std::nullopt;
    }
    QString result;
    qsizetype done = 0;
    for (qsizetype open = 0; (open = given.indexOf(QLatin1String("{{"), done)) >= 0;) {
        const qsizetype close = given.indexOf(QLatin1String("}}"), open);
        const auto value =
            close < 0 ? std::nullopt : expression(given.mid(open + 2, close - open - 2), variables).text;
        if (!value) {
            return std::nullopt;
        }
        result += given.mid(done, open - done) + *value;
        done = close + 2;
    }
    return result + given.mid(done);
}

Resolver::Value Resolver::expression(const QString &written, const Variables &variables)
{
    if (--m_left < 0) {
        return {};
    }
    if (const auto kept = grammar().kept.match(written); kept.hasMatch()) {
        return expression(kept.captured(1), variables);
    }
    if (const auto either = grammar().either.match(written); either.hasMatch()) {
        const Value first = expression(either.captured(1), variables);
        const bool isEmpty = either.capturedLength(3) > 0 && first.text && first.text->isEmpty();
        return first.isUndefined || isEmpty ? expression(either.captured(2), variables) : first;
    }
    return term(written.trimmed(), variables);
}

Resolver::Value Resolver::term(const QString &written, const Variables &variables)
{
    if (const auto plain = grammar().plain.match(written); plain.hasMatch()) {
        return {plain.captured(1)};
    }
    if (grammar().name.match(written).hasMatch()) {
        return variable(written, variables);
    }
    if (const auto env = grammar().env.match(written); env.hasMatch()) {
        if (isPublicVariable(env.captured(1))) {
            return {qEnvironmentVariable(env.captured(1).toLatin1().constData())};
        }
        m_unread.append(env.captured(1));
        return {std::nullopt, true};
    }
    if (const auto member = grammar().member.match(written); member.hasMatch()) {
        const QString host = m_templateContext.hostsOf(member.captured(1)).value(member.captured(2).toInt());
        return host.isEmpty() ? Value() : Value{host};
    }
    if (const auto other = grammar().other.match(written); other.hasMatch()) {
        const auto host =
            other.capturedLength(1) > 0 ? other.captured(1) : expression(other.captured(2), variables).text;
        return host ? variable(other.captured(3), m_templateContext.variablesOf(*host)) : Value();
    }
    return {};
}

Resolver::Value Resolver::variable(const QString &name, const Variables &variables)
{
    // A file that was not read may set or override it.
    if (variables.contains(kUnreadLink) || variables.contains(kUnreadFile)) {
        return {};
    }
    if (!variables.contains(name)) {
        return {std::nullopt,
                !variables.contains(kUnreadSecrets) || !name.contains(u"vault", Qt::CaseInsensitive)};
    }
    return {mayRead(name) ? text(variables.value(name), variables) : std::nullopt};
}

bool Resolver::mayRead(const QString &name)
{
    static const QRegularExpression secret(QStringLiteral("pass|secret|token|credential|(?:api|access)_?key"),
                                           QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression location(QStringLiteral("_(?:dir|path|file)$")); // credentials_dir
    return !name.contains(secret) || name.contains(location);
}

} // namespace

std::optional<QString> resolved(const QString &text, const Variables &variables,
                                const TemplateContext &templateContext, QStringList &unread)
{
    return Resolver(templateContext, unread).text(text, variables);
}

} // namespace gordian
