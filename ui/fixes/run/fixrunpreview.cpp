// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunpreview.h"

#include "core/lists.h"
#include "demo/demonode.h"
#include "fix/transcript.h"
#include "report/summary/fixruntranscript.h"
#include "shared/exacttext.h"
#include "shared/labels.h"

#include <QCoreApplication>
#include <QFile>

namespace gordian::ui {

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(FixRunPreview)
};

/// The finding texts at prediction time.
QStringList says(const QStringList &ids, const Plan &plan, const QString &language)
{
    QStringList said;
    for (const QString &id : ids) {
        const QString then = plan.says.value(id).in(language);
        said.append(safeText(then.isEmpty() ? id : then));
    }
    said.removeDuplicates();
    return said;
}

QString shownChange(const PlannedAction &planned)
{
    return planned.action.kind == Action::Kind::MoveToBackup
        ? QStringLiteral("mv %1  →  %2").arg(planned.action.file, Texts::tr("backup"))
        : splitFunctions(changeOf(planned)).commands;
}

/// Keeps trailing whitespace on the last line.
QString shownDiff(const QString &diff)
{
    return visibleLines(diff.endsWith(u'\n') ? diff.chopped(1) : diff);
}

FixRunAction actionOf(const PlannedAction &planned, const QString &language)
{
    FixRunAction result;
    result.text = safeText(planned.action.text.in(language));
    result.isDone = planned.isDone;
    result.risk = safeText(planned.action.risk.in(language));
    result.isIrreversible = planned.action.isIrreversible;
    if (planned.isDone) {
        return result;
    }
    result.isDiff = planned.action.kind == Action::Kind::Edit || !planned.diff.isEmpty();
    result.change = result.isDiff ? shownDiff(changeOf(planned)) : safeText(shownChange(planned)).trimmed();
    result.undo = result.isDiff ? QString() : safeText(splitFunctions(rollbackTextOf(planned)).commands);
    result.isChore = planned.action.isFollowUp && planned.action.kind == Action::Kind::Command
        && planned.action.undo.isEmpty() && !result.isDiff && result.change.contains(u'\n');
    for (const BackedUpPath &kept : planned.kept) {
        result.kept.append(safeText(kept.path));
    }
    return result;
}

/// What the steps leave out: their functions, once each, and the verification.
QString scriptOf(const Plan &plan)
{
    QStringList functions{plan.recovery.script};
    for (const PlannedAction &planned : plan.actions) {
        functions << splitFunctions(planned.action.command).functions
                  << splitFunctions(planned.action.undo).functions;
    }
    functions.removeDuplicates();
    return functions.join(QString()) + u'\n' + plan.fix.verification.command;
}

QString rollbackStepText(const RollbackStep &step, const QString &original)
{
    switch (step.kind) {
    case RollbackStep::Kind::RestorePath:
        return Texts::tr("Restore %1 from the backup.").arg(step.target);
    case RollbackStep::Kind::RemovePath:
        return Texts::tr("Remove %1, which did not exist before the fix.").arg(step.target);
    case RollbackStep::Kind::Unit:
        return Texts::tr("Return %1 to its previous state.").arg(step.target);
    case RollbackStep::Kind::Irreversible:
        return Texts::tr("Stays in effect: %1").arg(original);
    case RollbackStep::Kind::Command:
        break;
    }
    return Texts::tr("Revert: %1").arg(original);
}

} // namespace

QString nodeNamesOf(const Plan &plan)
{
    constexpr int kMaxNames = 3;
    const QStringList names = mapped(plan.nodes().mid(0, kMaxNames), [&](const Node &node) {
        return safeText(node.name.isEmpty() ? node.endpoint.host : node.name);
    });
    const qsizetype more = plan.nodes().size() - names.size();
    return names.join(u", ") + (more > 0 ? QStringLiteral(" +%1").arg(more) : QString());
}

QString fixFacts(const Fix &fix, const Phrases &phrases)
{
    QStringList facts{Texts::tr("Risk: %1").arg(phrases.risk(fix.risk))};
    if (fix.downtimeSeconds > 0) {
        constexpr qint64 kSecond = 1000;
        facts.append(Texts::tr("Expected downtime: %1").arg(phrases.duration(fix.downtimeSeconds * kSecond)));
    }
    if (!fix.interrupts.isEmpty()) {
        facts.append(Texts::tr("Will be interrupted: %1").arg(safeText(fix.interrupts.join(u", "))));
    }
    return facts.join(QLatin1Char('\n'));
}

FixRunPreview sheetOf(const Plan &plan, const Phrases &phrases)
{
    const QString language = phrases.language();
    FixRunPreview result;
    result.title = safeText(plan.fix.title.in(language));
    result.effect =
        QString(safeText(plan.fix.effect.in(language)) + u' ' + untestedNotice(plan.fix, phrases)).trimmed();
    result.node = nodeNamesOf(plan);
    for (const Participant &each : plan.participants) {
        result.roles.append({safeText(each.name), safeText(each.role.in(language))});
    }
    for (const LocalizedText &warning : plan.recovery.warnings) {
        result.warnings.append(safeText(warning.in(language)));
    }
    result.pointOfNoReturn = plan.recovery.pointOfNoReturn;
    result.consequence = safeText(plan.recovery.consequence.in(language));
    result.script = safeText(scriptOf(plan)).trimmed();
    for (const Refusal &refusal : plan.refusals) {
        const QString where = refusal.action < 0 ? QString() : Texts::tr("Step %1: ").arg(refusal.action + 1);
        result.refusals.append(where + safeText(phrases.refusal(refusal)));
    }
    for (const PlannedAction &planned : plan.actions) {
        result.actions.append(actionOf(planned, language));
        result.toDo += planned.isDone ? 0 : 1;
    }
    result.verification = Texts::tr("Verification (must keep passing for %1 s): %2")
                              .arg(plan.fix.verification.stableSeconds)
                              .arg(safeText(plan.fix.verification.says.in(language)));
    result.clears = says(plan.clears, plan, language);
    result.stays = says(plan.stays, plan, language);
    return result;
}

FixRunPreview rollbackSheetOf(const Plan &plan, const QVector<RollbackStep> &steps, const Phrases &phrases)
{
    using Kind = RollbackStep::Kind;
    const QString language = phrases.language();
    FixRunPreview result;
    result.title = Texts::tr("Roll back: %1").arg(safeText(plan.fix.title.in(language)));
    result.node = nodeNamesOf(plan);
    if (steps.isEmpty()) {
        result.effect =
            Texts::tr("No step has changed the node. The rollback only releases the lock on the node.");
    }
    for (const RollbackStep &step : steps) {
        FixRunAction &action = result.actions.emplace_back();
        action.text = safeText(rollbackStepText(step, plan.actions.at(step.action).action.text.in(language)));
        action.isIrreversible = step.kind == Kind::Irreversible;
        action.isDiff = step.kind == Kind::RestorePath || step.kind == Kind::RemovePath;
        action.change = action.isDiff ? shownDiff(step.change) : safeText(step.change).trimmed();
    }
    return result;
}

QString comparisonText(const Plan &plan, const Diagnosis &after)
{
    QVector<Prediction> expected;
    for (const QString &finding : plan.clears) {
        expected.append({finding, {}});
    }
    return Texts::tr("Symptoms resolved in the latest diagnosis: %1 of %2 expected.")
        .arg(checkPredictions(expected, after).cleared.size())
        .arg(expected.size());
}

QString unfixableReason(const Node &node)
{
    if (isDemo(node)) {
        // Exit deletes its key.
        return QFile::exists(node.identityFile)
            ? QString()
            : Texts::tr("The demo has ended. Restart it on the Connect page to try the fix.");
    }
    if (node.via == Via::Offline || node.origin == NodeOrigin::Recorded) {
        return Texts::tr("This node was imported from a file or text. Connect to it to apply the fix.");
    }
    return {};
}

} // namespace gordian::ui
