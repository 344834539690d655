// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/citation.h"

#include "state/configfile.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMinWord = 5;
constexpr qsizetype kMinCompound = 7;
constexpr qsizetype kMinValue = 4;

/// Most errors have one of these, whatever they are about.
bool isCommon(const QString &word, const ObjectChange &change)
{
    static const QRegularExpression common(
        u"^(?:true|false|none|null|present|invalid|withheld|https?|error|failed|default|enabled?|config\\w*|"
        "containers?|cluster|client|server|services?|system|runtimes?|plugins?|network|version|timeout|"
        "requests?|metadata|template|command|options|context|status|127\\.0\\.0\\.1|0\\.0\\.0\\.0)$"_s,
        QRegularExpression::CaseInsensitiveOption);
    return word.contains(common) || change.object.in.contains(word, Qt::CaseInsensitive);
}

bool hasWord(const QString &message, const QString &word)
{
    const auto isPartOfWord = [&](qsizetype at, int away) {
        const auto is = [&](qsizetype place) {
            return place >= 0 && place < message.size() && message.at(place).isLetterOrNumber();
        };
        return is(at) || (at >= 0 && at < message.size() && message.at(at) == u'.' && is(at + away));
    };
    for (qsizetype at = 0; (at = message.indexOf(word, at, Qt::CaseInsensitive)) >= 0; ++at) {
        if (!isPartOfWord(at - 1, -1) && !isPartOfWord(at + word.size(), 1)) {
            return true;
        }
    }
    return false;
}

QString squeezed(QString text)
{
    return text.removeIf([](QChar each) { return !each.isLetterOrNumber(); }).toLower();
}

/// The last two keys: those before them are shared with many other settings.
Mention mentionOfName(const ObjectChange &change, const QString &message)
{
    static const QRegularExpression keys(uR"([.\[\]]+)"_s);
    static const QRegularExpression words(uR"([-_]+|(?<=[a-z])(?=[A-Z]))"_s);
    const QStringList path = change.object.name.split(keys, Qt::SkipEmptyParts);
    Mention found = Mention::None;
    for (const QString &key : path.mid(std::max<qsizetype>(0, path.size() - 2))) {
        const QStringList parts = key.split(words, Qt::SkipEmptyParts);
        if (parts.size() > 1 && squeezed(key).size() >= kMinCompound && !isCommon(key, change)
            && squeezed(message).contains(squeezed(key))) {
            return Mention::Strong;
        }
        if (std::ranges::any_of(parts, [&](const QString &each) {
                return each.size() >= kMinWord && !isCommon(each, change) && hasWord(message, each);
            })) {
            found = Mention::Weak;
        }
    }
    return found;
}

/// An error has a URL without its scheme, and an address without its prefix length.
QSet<QString> tokensOf(const QString &value)
{
    static const QRegularExpression token(uR"((?:\w+://)?([\w/][\w./:@-]*))"_s);
    static const QRegularExpression length(uR"((?<=\d)/\d+$|/$)"_s);
    QSet<QString> tokens;
    for (const QRegularExpressionMatch &match : token.globalMatch(value)) {
        const QString whole = match.captured(1).remove(length);
        tokens << whole << whole.section(u':', 0, 0) << whole.section(u':', -1);
    }
    return tokens;
}

Mention mentionOfValues(const ObjectChange &change, const QSet<QString> &tokens, const QString &message)
{
    static const QRegularExpression ordinary(uR"(^[A-Za-z][a-z]*$)"_s);
    Mention found = Mention::None;
    for (const QString &each : tokens) {
        if (each.size() >= kMinValue && !isCommon(each, change) && hasWord(message, each)) {
            const bool isDistinctive = !each.contains(ordinary) || message.contains(u'"' + each + u'"');
            found = std::max(found, isDistinctive ? Mention::Strong : Mention::Weak);
        }
    }
    return found;
}

} // namespace

Mention mentionOf(const ObjectChange &change, const QString &message)
{
    const ObjectRef &object = change.object;
    // Errors name a program that exists for many reasons.
    const bool isMissingProgram =
        object.kind == ObjectKind::Program && object.name.startsWith(u'/') && change.after.isEmpty();
    if (object.kind == ObjectKind::File || object.kind == ObjectKind::ApiObject || isMissingProgram) {
        const QString name = object.name.section(u'/', -1);
        // "ClusterRoleBinding admins"
        return hasWord(message, object.kind == ObjectKind::ApiObject ? name.section(u' ', -1) : name)
            ? Mention::Strong
            : Mention::None;
    }
    // The name of a rule or a route is all that there is to it.
    const bool hasKeys = !object.in.isEmpty() || object.kind == ObjectKind::Sysctl;
    const QSet<QString> before = tokensOf(change.before);
    const QSet<QString> after = tokensOf(change.after);
    return std::max({hasKeys ? mentionOfName(change, message) : Mention::None,
                     hasKeys ? Mention::None
                             : std::min(object.kind == ObjectKind::Program ? Mention::Weak : Mention::Strong,
                                        mentionOfValues(change, tokensOf(object.name), message)),
                     mentionOfValues(change, after - before, message),
                     std::min(Mention::Weak, mentionOfValues(change, before - after, message))});
}

bool namesContentOf(const AssessedChange &change, const QString &message)
{
    if (change.object.kind != ObjectKind::File || !change.before.isEmpty()) {
        return false;
    }
    const QByteArray text = change.currentText.toUtf8();
    const auto settings = settingsOfText(formatOfFile(change.file(), text), text).value_or(FileSettings());
    return std::ranges::any_of(settings.all, [&](const FileSetting &each) {
        return mentionOf({{ObjectKind::Setting, each.name, change.file()}, {}, {}, each.value, {}}, message)
            == Mention::Strong;
    });
}

} // namespace gordian
