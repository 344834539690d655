// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/transcript.h"

#include "fix/nodeshell.h"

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
    FixRunStep made;
    made.text = planned.action.text;
    made.isIrreversible = planned.action.isIrreversible;
    if (planned.isDone) {
        made.state = ActionState::Skipped;
        return made;
    }
    made.isDiff = !planned.diff.isEmpty();
    made.change = changeOf(planned);
    made.undo = rollbackTextOf(planned);
    for (const BackedUpPath &kept : planned.kept) {
        made.places.append({kept.path, kept.digest, {}});
    }
    return made;
}

QVector<Prediction> predicted(const QStringList &findings, const Plan &plan)
{
    QVector<Prediction> made;
    for (const QString &finding : findings) {
        made.append({finding, plan.says.value(finding)});
    }
    return made;
}

} // namespace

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
        break;
    }
    return action.command;
}

QString rollbackTextOf(const PlannedAction &planned)
{
    const QString &undo = planned.action.undo;
    return undo.isEmpty() || planned.was.isEmpty() ? undo
                                                   : QStringLiteral("WAS=")
            + QString::fromUtf8(shellWord(planned.was.toUtf8())) + QStringLiteral("; ") + undo;
}

FixRunRecord transcriptOf(const FixRun &fixRun, const QString &node)
{
    const Plan &plan = fixRun.plan;
    FixRunRecord made;
    made.id = plan.id;
    made.node = node;
    made.nodeName = plan.node.name;
    made.address = plan.node.endpoint.display();
    made.by = plan.by;
    made.account = plan.account;
    made.cause = plan.cause;
    made.causeSentence = plan.causeSentence;
    made.fix = plan.fix.id;
    made.title = plan.fix.title;
    made.effect = plan.fix.effect;
    for (const LocalizedText &warning : plan.recovery.warnings) {
        for (auto [language, text] : made.effect.byLanguage.asKeyValueRange()) {
            text += u' ' + warning.in(language);
        }
    }
    made.planHash = hashOf(plan);
    made.state = fixRun.state;
    made.plannedAt = plan.at;
    made.verification = plan.fix.verification.says;
    made.verificationCommand = plan.fix.verification.command;
    made.clears = predicted(plan.clears, plan);
    made.stays = predicted(plan.stays, plan);
    for (const PlannedAction &planned : plan.actions) {
        made.steps.append(stepOf(planned));
    }
    for (const JournalEntry &entry : fixRun.entries) {
        made.events.append({entry.at, entry.what, entry.action, entry.detail});
        if (entry.action >= 0 && entry.action < made.steps.size()) {
            follow(made.steps[entry.action], entry);
            if (const QString after = digestAfter(plan.actions.at(entry.action));
                entry.what == JournalEvent::Done && !after.isEmpty()
                && !made.steps.at(entry.action).places.isEmpty()) {
                made.steps[entry.action].places.first().after = after;
            }
        }
    }
    return made;
}

} // namespace gordian
