// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/workaroundrecord.h"

#include "core/fixing/workaround.h"
#include "fix/edit/apiedit.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kRecordDirectory("/var/lib/gordian/workarounds/");
constexpr QLatin1String kVolatileRecordDirectory("/run/gordian/workarounds/");

/// Without spaces, quotes and commas, which an editor or the position in a list may change.
QStringList comparableLines(const QByteArray &text)
{
    static const QRegularExpression punctuation(uR"([ \t\r"',])"_s);
    return QString::fromUtf8(text).remove(punctuation).split(u'\n');
}

/// The lines that only `text` has, and that the node can find again.
QStringList linesOnlyIn(const QByteArray &text, const QByteArray &other)
{
    static const QRegularExpression word(u"[A-Za-z0-9]"_s);
    const QStringList others = comparableLines(other);
    QStringList lines = comparableLines(text);
    lines.removeIf([&](const QString &line) {
        return !line.contains(word) || line.contains(u"withheld") || others.contains(line);
    });
    return lines;
}

/// "has TEXT SOURCE" or "lacks TEXT SOURCE". The change is in place while one of them holds.
QStringList tracesOf(const Action &action, const PlannedAction &planned)
{
    const bool isApiField = action.kind == Action::Kind::ApiEdit;
    if (planned.isDone || (!isApiField && action.file.isEmpty())) {
        return {};
    }
    const QString source = isApiField ? u"api %1 %2"_s.arg(action.apiObject, apiOutputFormatOf(action))
                                      : u"file %1"_s.arg(planned.kept.value(0).path);
    if (action.kind == Action::Kind::MoveToBackup) {
        return {u"absent - "_s + source};
    }
    QStringList traces;
    for (const QString &line : linesOnlyIn(planned.after, planned.before)) {
        traces << u"has %1 %2"_s.arg(line, source);
    }
    const QString after = comparableLines(planned.after).join(u'\n');
    for (const QString &line :
         traces.isEmpty() ? linesOnlyIn(planned.before, planned.after) : QStringList()) {
        // A removed setting may come back with a corrected value.
        const QString name = line.section(u'=', 0, 0).section(u':', 0, 0);
        if (const QString text = after.contains(name) ? line : name; !after.contains(text)) {
            traces << u"lacks %1 %2"_s.arg(text, source);
        }
    }
    return traces;
}

} // namespace

std::optional<Action> workaroundRecordOf(const Plan &plan)
{
    if (!isWorkaround(plan.fix) || plan.fix.stage > 0
        || std::ranges::all_of(plan.actions, &PlannedAction::isDone)) {
        return std::nullopt;
    }
    QStringList lines{u"fix %1 %2"_s.arg(plan.fix.id, plan.fix.title.in(u"en"_s).simplified())};
    // Planning has turned API edits into commands, and may have put a snapshot first.
    const qsizetype first = plan.actions.size() - plan.fix.actions.size();
    for (qsizetype i = 0; i < plan.fix.actions.size(); ++i) {
        lines += tracesOf(plan.fix.actions.at(i), plan.actions.at(first + i));
    }
    Action record;
    record.kind = Action::Kind::Place;
    record.text.byLanguage = {
        {u"en"_s, u"Record the workaround, so that every diagnosis reports it until it is undone."_s},
        {u"ru"_s,
         u"Записать обходное решение, чтобы каждая диагностика сообщала о нём, пока оно не отменено."_s}};
    record.content = lines.join(u'\n').toUtf8() + '\n';
    record.mode = 0600;
    constexpr int kDigits = 8;
    const QByteArray digest = QCryptographicHash::hash(record.content, QCryptographicHash::Sha256).toHex();
    // A change to the running firewall, routes or links ends with the next boot, and so does its record.
    const bool isVolatile = std::ranges::all_of(plan.fix.actions, &Action::isGuarded);
    record.file = (isVolatile ? kVolatileRecordDirectory : kRecordDirectory) + plan.fix.id + u'-'
        + QLatin1String(digest.left(kDigits));
    return record;
}

bool isWorkaroundRecord(const Action &action)
{
    return action.kind == Action::Kind::Place
        && (action.file.startsWith(kRecordDirectory) || action.file.startsWith(kVolatileRecordDirectory));
}

} // namespace gordian
