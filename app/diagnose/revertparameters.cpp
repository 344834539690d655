// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/revertparameters.h"

#include "core/text/glob.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

/// Tables for the component's config: a missing setting has no table of its own.
QVector<const ErrorPattern *> tablesOf(const KnowledgeBase &knowledge, const ConfigChange &changed)
{
    const auto isOwnEntry = [&](const QString &id) {
        const Probe *probe = knowledge.probe(id);
        return probe && probe->component == changed.component->id;
    };
    QVector<const ErrorPattern *> found;
    for (const ErrorPattern &each : knowledge.errorPatterns()) {
        if (&each == changed.differences.first().errorPattern
            || (each.kind == ErrorPattern::Kind::Difference && std::ranges::any_of(each.in, isOwnEntry))) {
            found.append(&each);
        }
    }
    return found;
}

bool isNestedKey(const ErrorMatch &difference)
{
    return difference.line.text.startsWith(' ') && !difference.object().startsWith(u'-');
}

/// A YAML key and its nested lines are one setting.
bool isOneSetting(const QVector<ErrorMatch> &differences)
{
    for (qsizetype i = 1; i < differences.size(); ++i) {
        const bool follows =
            differences.at(i).line.source.firstLine == differences.at(i - 1).line.source.firstLine + 1;
        if (!follows || !isNestedKey(differences.at(i)) || isNestedKey(differences.first())) {
            return false;
        }
    }
    return true;
}

/// Patterns for the values the installer assigns to that name.
QStringList usualValues(const ErrorCatalog &catalog, const ConfigChange &changed, const QString &name)
{
    // A row without a letter in its name stands for empty values of any key.
    static const QRegularExpression parts(QStringLiteral(R"(^(?!\\w\+)(.+?)(?:=| = |: |:$)(.*)$)"));
    QStringList values;
    for (const ErrorPattern *table : tablesOf(catalog.facts().knowledge(), changed)) {
        for (const QString &row : table->usual) {
            const auto part = parts.match(catalog.facts().distribution(changed.node).filled(row));
            if (part.hasMatch() && catalog.matches(QStringLiteral("^(?:%1)$").arg(part.captured(1)), name)) {
                values.append(part.captured(2));
            }
        }
    }
    return values;
}

/// The only string the pattern matches; empty if there are several.
QString onlyValueOf(QString pattern)
{
    static const QRegularExpression plain(QStringLiteral(R"(^(?:[\w./,:-]|\\\*)+$)"));
    pattern.replace(QLatin1String("(?:true|withheld)"), QLatin1String("true"));
    return plain.match(pattern).hasMatch() ? pattern.remove(u'\\') : QString();
}

/// Only the file is known to have changed recently: the setting itself may have been there for years.
bool isTuning(const KnowledgeBase &knowledge, const QString &name)
{
    return std::ranges::any_of(knowledge.settings(), [&name](const SettingTable &table) {
        return anyGlobMatches(table.tuning, name.startsWith(u"--") ? name.mid(2) : name);
    });
}

} // namespace

QMap<QString, QString> revertParameters(const ErrorCatalog &catalog, const ConfigChange &changed)
{
    if (!changed.isNarrow()) {
        return {};
    }
    for (const ErrorPattern *table : tablesOf(catalog.facts().knowledge(), changed)) {
        const auto isKept = [&](const ErrorMatch &each) {
            return catalog.matches(table->keep, changed.change->subject + u' ' + each.object());
        };
        if (std::ranges::any_of(changed.differences, isKept)) {
            return {};
        }
    }
    QMap<QString, QString> ways{{QStringLiteral("file"), changed.change->subject}};
    static const QRegularExpression setting(
        QStringLiteral(R"(^(?:without |["'])?(--[\w-]+|\w+)(?:[=:]| = |$))"));
    const ErrorMatch &first = changed.differences.first();
    const QString name = setting.match(first.object()).captured(1);
    if (name.isEmpty() || !isOneSetting(changed.differences)) {
        return ways;
    }
    const QString kind = name.startsWith(u'-') ? QStringLiteral("flag") : QStringLiteral("key");
    const QStringList values = usualValues(catalog, changed, name);
    const bool isMissing = first.object().startsWith(QLatin1String("without "));
    if (values.isEmpty() && !isMissing && !isNestedKey(first)
        && isTuning(catalog.facts().knowledge(), name)) {
        ways.insert(QLatin1String("added-") + kind, name);
    } else if (const QString usual = onlyValueOf(values.value(0));
               values.size() == 1 && !usual.isEmpty() && (!isMissing || name.startsWith(u'-'))) {
        ways.insert(QLatin1String("changed-") + kind, name);
        ways.insert(QStringLiteral("usual"), usual);
    }
    return ways;
}

} // namespace gordian
