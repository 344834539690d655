// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "dialects.h"

#include <QByteArrayList>
#include <QRegularExpression>

namespace gordian::bench {

namespace {

QString withoutNames(QString pattern)
{
    static const QRegularExpression name(QStringLiteral(R"(\(\?P<\w+>)"));
    return pattern.replace(name, QStringLiteral("(?:"));
}

/// Splits a pattern into escapes, classes, group openings, repetitions and single bytes.
QByteArrayList tokensOf(const QByteArray &pattern)
{
    static const QRegularExpression token(QStringLiteral(
        R"(\\.|\[\^?\]?(?:\\.|[^\]])*\]|\(\?[a-zU-]*[:)]|(?:[*+?]|\{\d+(?:,\d*)?\})\??|(?s:.))"));
    QByteArrayList result;
    for (auto found = token.globalMatch(QString::fromLatin1(pattern)); found.hasNext();) {
        result.append(found.next().captured().toLatin1());
    }
    return result;
}

/// "[...]" in POSIX syntax, where a backslash is literal; empty if there is no simple conversion.
QByteArray bracket(const QByteArray &text)
{
    QByteArray inner = text.mid(1, text.size() - 2);
    QByteArray result;
    for (qsizetype at = 0; at < inner.size(); ++at) {
        const char escaped = inner.at(at) == '\\' && at + 1 < inner.size() ? inner.at(++at) : '\0';
        if (escaped == '\0') {
            result += inner.at(at);
        } else if (escaped == 'd' || escaped == 's' || escaped == 'w') {
            result += escaped == 'd' ? "0-9" : escaped == 's' ? "[:space:]" : "[:alnum:]_";
        } else if (escaped != 'n' && QByteArray("]-^[SDW").contains(escaped)) {
            return {};
        } else if (escaped != 'n') {
            result += escaped;
        }
    }
    return result == "^" ? QByteArray(".") : '[' + result + ']';
}

/// One byte or class; empty if grep -E lacks it.
QByteArray extendedByte(const QByteArray &text, bool anyCase)
{
    const char last = text.back();
    const bool letter = (last >= 'a' && last <= 'z') || (last >= 'A' && last <= 'Z');
    if (text.front() == '[') {
        return anyCase ? QByteArray() : bracket(text);
    }
    if (text == "\\d" || text == "\\D") {
        return last == 'd' ? "[0-9]" : "[^0-9]";
    }
    if (text == "." || (text.size() == 2 && letter)) {
        return text;
    }
    if (letter && anyCase) {
        return QByteArray("[") + char(last & ~0x20) + char(last | 0x20) + ']';
    }
    return QByteArray(".[]{}()*+?^$|\\").contains(last) ? QByteArray("\\") + last : QByteArray(1, last);
}

} // namespace

QByteArray asRust(const QString &pattern)
{
    QByteArray result;
    for (QByteArray text : tokensOf(withoutNames(pattern).toUtf8())) {
        const bool plain =
            text.size() == 2 && text.at(0) == '\\' && QByteArray("\"'/ :=<>,!@%;_`").contains(text.at(1));
        if (plain) {
            text = text.mid(1);
        } else if (text == "{" || text == "}") {
            text.prepend('\\');
        } else if (text.startsWith('[')) {
            for (const char escaped : QByteArray("\"'/ :=<>,!@%;")) {
                text.replace(QByteArray("\\") + escaped, QByteArray(1, escaped));
            }
            QByteArray inner = text.mid(1, text.size() - 2);
            inner.replace("\\[", "[").replace("[", "\\[").replace("&&", "\\&&").replace("~~", "\\~~");
            text = '[' + inner + ']';
        }
        result += text;
    }
    return result;
}

QByteArray asExtended(const QString &pattern)
{
    QByteArray result;
    const QByteArray given = withoutNames(pattern).toUtf8();
    const bool anyCase = given.startsWith("(?i)");
    if (given.indexOf("(?i", 1) > 0 || given.contains("\\z") || given.contains("\\A")
        || given.contains("\\x")) {
        return {};
    }
    for (const QByteArray &text : tokensOf(anyCase ? given.mid(4) : given)) {
        if (text.startsWith('(')) {
            result += '(';
        } else if (QByteArray("*+?").contains(text.front()) || (text.startsWith('{') && text.size() > 1)) {
            result += text.size() > 1 && text.endsWith('?') ? text.chopped(1) : text;
        } else if (QByteArray(")|^$").contains(text.front()) || text == "\\b" || text == "\\B") {
            result += text;
        } else if (const QByteArray byte = extendedByte(text, anyCase); !byte.isEmpty()) {
            result += byte;
        } else {
            return {};
        }
    }
    return result;
}

} // namespace gordian::bench
