// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/transcript.h"

#include "core/fixing/workaround.h"
#include "core/text/shellquote.h"

#include <QRegularExpression>

#include <utility>

namespace gordian {

namespace {

/// Applies a step's journal entries in the order they were written.
void follow(FixRunStep &step, const JournalEntry &entry)
{
    if (entry.what == JournalEvent::Begin) {
        step.began = step.began.isValid() ? step.began : entry.at;
        step.state = ActionState::Running;
    } else if (entry.what == JournalEvent::Done) {
        step.ended = entry.at;
        step.state = ActionState::Done;
    } else if (entry.what == JournalEvent::Failed) {
        step.ended = step.ended.isValid() ? step.ended : entry.at;
        step.state = ActionState::Failed;
        step.trouble = entry.detail;
    } else if (entry.what == JournalEvent::RolledBack) {
        step.rolledBack = entry.at;
        step.state = ActionState::RolledBack;
    } else if (entry.what == JournalEvent::NotRestored) {
        step.state = ActionState::NotRestored;
    } else if (entry.what == JournalEvent::After) {
        const int place = entry.detail.section(QLatin1Char(' '), 0, 0).toInt();
        if (place >= 0 && place < step.places.size()) {
            step.places[place].after = entry.detail.section(QLatin1Char(' '), 1);
        }
    }
}

FixRunStep stepOf(const PlannedAction &planned)
{
    FixRunStep result;
    result.text = planned.action.text;
    result.isIrreversible = planned.action.isIrreversible;
    if (planned.isDone) {
        result.state = ActionState::Skipped;
        return result;
    }
    result.isDiff = !planned.diff.isEmpty();
    result.change = changeOf(planned);
    result.undo = rollbackTextOf(planned);
    for (const BackedUpPath &kept : planned.kept) {
        result.places.append({kept.path, kept.digest, {}});
    }
    return result;
}

} // namespace

QVector<Prediction> predicted(const QStringList &findings, const Plan &plan)
{
    QVector<Prediction> result;
    for (const QString &finding : findings) {
        result.append({finding, plan.says.value(finding)});
    }
    return result;
}

QString changeOf(const PlannedAction &planned)
{
    const Action &action = planned.action;
    switch (action.kind) {
    case Action::Kind::Edit:
    case Action::Kind::Place:
        return QString::fromUtf8(planned.diff);
    case Action::Kind::MoveToBackup:
        return QStringLiteral("rm %1").arg(action.file);
    case Action::Kind::Unit:
        return action.unit.startsWith(QLatin1String("static-pod:"))
            ? QStringLiteral("pkill -TERM -f '^%1 '").arg(action.unit.section(QLatin1Char(':'), 1))
            : QStringLiteral("systemctl %1 %2").arg(action.verb, action.unit);
    case Action::Kind::Command:
    case Action::Kind::ApiEdit:
        break;
    }
    return planned.diff.isEmpty() ? action.command : QString::fromUtf8(planned.diff);
}

ShellText splitFunctions(const QString &shell)
{
    static const QRegularExpression function(
        QStringLiteral(R"(^(?:#.*\n)*\w+\(\) *(?:[{(].*[})] *$|[{(] *\n(?s:.*?)^[})] *$)\n?)"),
        QRegularExpression::MultilineOption);
    ShellText parts;
    for (const QRegularExpressionMatch &match : function.globalMatch(shell)) {
        parts.functions += match.captured();
    }
    parts.commands = QString(shell).remove(function).split(u'\n', Qt::SkipEmptyParts).join(u'\n');
    return parts;
}

QString rollbackTextOf(const PlannedAction &planned)
{
    const QString &undo = planned.action.undo;
    return undo.isEmpty() || planned.was.isEmpty() ? undo
                                                   : QStringLiteral("WAS=") + shellQuoted(planned.was)
            + QLatin1String(undo.contains(u'\n') ? ";\n" : "; ") + undo;
}

FixRunRecord transcriptOf(const FixRun &fixRun, const QString &node)
{
    const Plan &plan = fixRun.plan;
    FixRunRecord result;
    result.id = plan.id;
    result.node = node;
    result.nodeName = plan.node.name;
    result.address = plan.node.endpoint.display();
    result.by = plan.by;
    result.account = plan.account;
    result.cause = plan.cause;
    result.causeSentence = plan.causeSentence;
    result.fix = plan.fix.id;
    result.title = plan.fix.title;
    result.effect = plan.fix.effect;
    result.isWorkaround = isWorkaround(plan.fix);
    for (const LocalizedText &warning : plan.recovery.warnings) {
        for (auto [language, text] : result.effect.byLanguage.asKeyValueRange()) {
            text += u' ' + warning.in(language);
        }
    }
    result.planHash = hashOf(plan);
    result.state = fixRun.state;
    result.plannedAt = plan.at;
    result.verification = plan.fix.verification.says;
    result.verificationCommand = plan.fix.verification.command;
    result.clears = predicted(plan.clears, plan);
    result.stays = predicted(plan.stays, plan);
    for (const PlannedAction &planned : plan.actions) {
        result.steps.append(stepOf(planned));
    }
    for (const JournalEntry &entry : fixRun.entries) {
        result.events.append({entry.at, entry.what, entry.action, entry.detail});
        if (entry.action >= 0 && entry.action < result.steps.size()) {
            follow(result.steps[entry.action], entry);
            if (const QString after = digestAfter(plan.actions.at(entry.action));
                entry.what == JournalEvent::Done && !after.isEmpty()
                && !result.steps.at(entry.action).places.isEmpty()) {
                result.steps[entry.action].places.first().after = after;
            }
        }
    }
    return result;
}

} // namespace gordian
