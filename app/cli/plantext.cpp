// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/plantext.h"

#include "cli/clitext.h"
#include "cli/terminal.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/overallhealth.h"
#include "fix/transcript.h"
#include "report/summary/fixruntranscript.h"

namespace gordian {

namespace {

/// Collects the lines and sanitizes their text.
class Sheet {
public:
    explicit Sheet(const Phrases &phrases, bool isVerbose = true) : m_phrases(phrases), m_isVerbose(isVerbose)
    {
    }

    bool isVerbose() const { return m_isVerbose; }

    void add(Tone tone, int indent, const QString &text)
    {
        const QStringList parts = text.split(QLatin1Char('\n'));
        for (const QString &part : parts) {
            m_lines.append({tone, indent, Terminal::harmless(part), 0});
        }
    }
    QString in(const LocalizedText &text) const { return text.in(m_phrases.language()); }
    const QVector<TextLine> &lines() const { return m_lines; }

private:
    const Phrases &m_phrases;
    bool m_isVerbose;
    QVector<TextLine> m_lines;
};

/// Unless the sheet is verbose, the lines beyond `limit` are counted.
QStringList limited(const Sheet &sheet, const QString &text, qsizetype limit)
{
    const QStringList lines = text.split(u'\n', Qt::SkipEmptyParts);
    return sheet.isVerbose() || lines.size() <= limit + 1
        ? lines
        : lines.first(limit) << CliText::tr("(%1 more lines: see --verbose)").arg(lines.size() - limit);
}

QString shownCommand(const Sheet &sheet, const QString &shell)
{
    return sheet.isVerbose() ? shell : splitFunctions(shell).commands;
}

void addDiff(Sheet &sheet, const QByteArray &diff)
{
    constexpr qsizetype kMaxLines = 60;
    for (const QString &line : limited(sheet, QString::fromUtf8(diff), kMaxLines)) {
        const Tone tone = line.startsWith(QLatin1Char('+')) ? Tone::Healthy
            : line.startsWith(QLatin1Char('-'))             ? Tone::Failed
                                                            : Tone::Evidence;
        sheet.add(tone, 6, line);
    }
}

/// Exact commands.
void addChange(Sheet &sheet, const PlannedAction &planned)
{
    const Action &action = planned.action;
    switch (action.kind) {
    case Action::Kind::Edit:
    case Action::Kind::Place:
        addDiff(sheet, planned.diff);
        break;
    case Action::Kind::MoveToBackup:
        sheet.add(Tone::Command, 6,
                  QStringLiteral("mv %1").arg(action.file) + QStringLiteral(" -> ") + CliText::tr("backup"));
        break;
    case Action::Kind::Unit:
        sheet.add(Tone::Command, 6, changeOf(planned));
        break;
    case Action::Kind::Command:
        if (action.isFollowUp && action.undo.isEmpty() && !sheet.isVerbose()) {
            break; // the verification, which only reads
        }
        addDiff(sheet, planned.diff);
        if (planned.diff.isEmpty() || sheet.isVerbose()) {
            sheet.add(Tone::Command, 6, shownCommand(sheet, action.command));
        }
        if (!action.undo.isEmpty() && (planned.diff.isEmpty() || sheet.isVerbose())) {
            sheet.add(Tone::Evidence, 6,
                      CliText::tr("rollback: %1").arg(shownCommand(sheet, rollbackTextOf(planned))));
        }
        break;
    case Action::Kind::ApiEdit: // the object could not be read
        break;
    }
}

void addFindings(Sheet &sheet, const QStringList &ids, const Plan &plan, const Diagnosis &diagnosis)
{
    constexpr qsizetype kMaxLines = 4;
    QStringList lines;
    for (const QString &id : ids) {
        const Finding *finding = findBy(diagnosis.findings, id, findingKey);
        const QString said = sheet.in(plan.says.value(id));
        lines << (finding != nullptr ? sheet.in(finding->says) : said.isEmpty() ? id : said);
    }
    lines.removeDuplicates();
    for (const QString &line : limited(sheet, lines.join(u'\n'), kMaxLines)) {
        sheet.add(Tone::Plain, 6, line);
    }
}

void addActions(Sheet &sheet, const Plan &plan, const Phrases &phrases)
{
    int number = 0;
    for (const PlannedAction &planned : plan.actions) {
        if (number == plan.recovery.pointOfNoReturn) {
            sheet.add(Tone::Failed, 0,
                      CliText::tr("Point of no return: %1").arg(sheet.in(plan.recovery.consequence)));
        }
        const QString done = planned.isDone
            ? QStringLiteral(" (%1)").arg(phrases.actionState(ActionState::Skipped))
            : QString();
        sheet.add(Tone::Plain, 2,
                  QStringLiteral("%1. %2%3").arg(++number).arg(actionText(planned, phrases), done));
        if (!planned.isDone) {
            addChange(sheet, planned);
            for (const BackedUpPath &kept : planned.kept) {
                sheet.add(Tone::Evidence, 6, CliText::tr("backup: %1").arg(kept.path));
            }
        }
        if (planned.action.isIrreversible) {
            sheet.add(Tone::Degraded, 6, CliText::tr("This step cannot be rolled back"));
        }
        if (!planned.action.risk.isEmpty()) {
            sheet.add(Tone::Degraded, 6, sheet.in(planned.action.risk));
        }
    }
}

void addFix(Sheet &sheet, const Plan &plan, const Diagnosis &diagnosis, const Phrases &phrases)
{
    const Fix &fix = plan.fix;
    sheet.add(
        Tone::Heading, 0,
        QStringLiteral("%1: %2").arg(mapped(plan.nodes(), &Node::name).join(u", "), sheet.in(fix.title)));
    sheet.add(Tone::Plain, 2, sheet.in(fix.effect));
    sheet.add(Tone::Plain, 2, CliText::tr("Risk: %1").arg(phrases.risk(fix.risk)));
    if (const QString notice = untestedNotice(fix, phrases); !notice.isEmpty()) {
        sheet.add(Tone::Degraded, 2, notice);
    }
    if (fix.downtimeSeconds > 0) {
        sheet.add(
            Tone::Plain, 2,
            CliText::tr("Expected downtime: %1").arg(phrases.duration(fix.downtimeSeconds * qint64(1000))));
    }
    addActions(sheet, plan, phrases);
    sheet.add(Tone::Plain, 2,
              CliText::tr("Verification (must keep passing for %1 s): %2")
                  .arg(fix.verification.stableSeconds)
                  .arg(sheet.in(fix.verification.says)));
    if (sheet.isVerbose()) {
        sheet.add(Tone::Command, 6, fix.verification.command);
    }
    sheet.add(Tone::Plain, 2, CliText::tr("If verification fails, the fix is rolled back."));
    if (const Trial trial = trialOf(fix); trial != Trial::None) {
        sheet.add(Tone::Plain, 2, trialText(trial, phrases));
    }
    sheet.add(Tone::Plain, 2, CliText::tr("%n symptom(s) should clear", nullptr, int(plan.clears.size())));
    addFindings(sheet, plan.clears, plan, diagnosis);
    if (!plan.stays.isEmpty()) {
        sheet.add(Tone::Plain, 2,
                  CliText::tr("%n not linked to the cause may remain", nullptr, int(plan.stays.size())));
        addFindings(sheet, plan.stays, plan, diagnosis);
    }
}

void addRecovery(Sheet &sheet, const Plan &plan, const Phrases &phrases)
{
    sheet.add(Tone::Heading, 0, sheet.in(plan.fix.title));
    if (!plan.isAllowed()) {
        return;
    }
    sheet.add(Tone::Plain, 2, sheet.in(plan.fix.effect));
    for (const Participant &each : plan.participants) {
        sheet.add(Tone::Evidence, 4, QStringLiteral("%1: %2").arg(each.name, sheet.in(each.role)));
    }
    addActions(sheet, plan, phrases);
    sheet.add(Tone::Plain, 2, CliText::tr("Verification: %1").arg(sheet.in(plan.fix.verification.says)));
    sheet.add(Tone::Command, 6, plan.fix.verification.command);
    sheet.add(Tone::Plain, 2,
              CliText::tr("If a step fails, the recovery pauses. --verbose prints the shell functions."));
    for (const LocalizedText &warning : plan.recovery.warnings) {
        sheet.add(Tone::Degraded, 0, CliText::tr("Warning: %1").arg(sheet.in(warning)));
    }
}

} // namespace

QString actionText(const PlannedAction &planned, const Phrases &phrases)
{
    return Terminal::harmless(planned.action.text.in(phrases.language()));
}

QVector<TextLine> offerLines(const CauseVerdict &cause, const Fix &fix, const Phrases &phrases,
                             const QString &applyCommand)
{
    Sheet sheet(phrases);
    sheet.add(Tone::Heading, 0, sheet.in(cause.sentence));
    sheet.add(Tone::Plain, 2, QStringLiteral("%1  %2").arg(fix.id, sheet.in(fix.title)));
    sheet.add(Tone::Plain, 2, sheet.in(fix.effect));
    sheet.add(Tone::Plain, 2, CliText::tr("Risk: %1").arg(phrases.risk(fix.risk)));
    sheet.add(Tone::Command, 2, applyCommand);
    sheet.add(Tone::Plain, 0, {});
    return sheet.lines();
}

QVector<TextLine> planLines(const Plan &plan, const Diagnosis &diagnosis, const Phrases &phrases,
                            const QString &applyCommand, bool isVerbose)
{
    Sheet sheet(phrases, isVerbose);
    plan.isRecovery() ? addRecovery(sheet, plan, phrases) : addFix(sheet, plan, diagnosis, phrases);
    for (const Refusal &refusal : plan.refusals) {
        const QString where = refusal.action < 0 ? QString() : QStringLiteral("%1. ").arg(refusal.action + 1);
        sheet.add(Tone::Failed, 2, where + phrases.refusal(refusal));
    }
    if (plan.isAllowed() && !applyCommand.isEmpty()) {
        sheet.add(Tone::Plain, 0, CliText::tr("No changes were made. To apply this plan:"));
        sheet.add(Tone::Command, 2, applyCommand + QLatin1String(" --yes ") + hashOf(plan));
        if (plan.recovery.pointOfNoReturn >= 0) {
            sheet.add(Tone::Plain, 0,
                      CliText::tr("It pauses at the point of no return. To run unattended, add --confirm %1")
                          .arg(Terminal::harmless(plan.recovery.confirmation)));
        }
    } else if (!plan.isAllowed()) {
        sheet.add(Tone::Failed, 0, CliText::tr("This plan cannot be applied. No changes were made."));
    }
    return sheet.lines();
}

QVector<TextLine> questionLines(const FixOption &option, const Phrases &phrases)
{
    Sheet sheet(phrases);
    sheet.add(Tone::Heading, 0, sheet.in(option.title));
    int number = 0;
    for (const QString &candidate : option.candidates) {
        sheet.add(Tone::Plain, 2,
                  QStringLiteral("%1. %2  %3")
                      .arg(++number)
                      .arg(candidate, option.notes.value(candidate))
                      .trimmed());
    }
    return sheet.lines();
}

QVector<TextLine> transcriptLines(const FixRunRecord &record, const Diagnosis &now, const Phrases &phrases)
{
    Sheet sheet(phrases);
    const Transcript transcript = transcriptText(record, now, phrases);
    sheet.add(Tone::Heading, 0, transcript.title);
    for (const auto &[name, value] : transcript.facts) {
        sheet.add(Tone::Plain, 2, QStringLiteral("%1: %2").arg(name, value));
    }
    for (const TranscriptStep &step : transcript.steps) {
        sheet.add(Tone::Plain, 0, step.title);
        if (!step.when.isEmpty()) {
            sheet.add(Tone::Evidence, 4, step.when);
        }
        if (step.isDiff) {
            addDiff(sheet, step.change.toUtf8());
        } else if (!step.change.isEmpty()) {
            sheet.add(Tone::Command, 6, step.change);
        }
        for (const ChangedPath &place : step.places) {
            sheet.add(Tone::Evidence, 4, place.path);
            sheet.add(Tone::Evidence, 6, CliText::tr("before: %1").arg(place.before));
            if (!place.after.isEmpty()) {
                sheet.add(Tone::Evidence, 6, CliText::tr("after: %1").arg(place.after));
            }
        }
        for (const QString &note : step.notes) {
            sheet.add(Tone::Degraded, 4, note);
        }
    }
    sheet.add(Tone::Plain, 0, CliText::tr("Verification: %1").arg(transcript.verification));
    sheet.add(Tone::Command, 6, transcript.verificationCommand);
    for (const auto &[when, what] : transcript.events) {
        sheet.add(Tone::Evidence, 2, when + QStringLiteral("  ") + what);
    }
    return sheet.lines();
}

QVector<TextLine> effectLines(const Plan &plan, const FixEffect &effect, const Diagnosis &after,
                              const Phrases &phrases)
{
    Sheet sheet(phrases);
    const PredictionResults &results = effect.symptoms;
    const qsizetype awaited = results.cleared.size() + results.left.size() + results.unchecked.size();
    if (awaited > 0 || trialOf(plan.fix) == Trial::None) {
        sheet.add(results.cleared.size() == awaited ? Tone::Healthy : Tone::Degraded, 0,
                  CliText::tr("%1 of %2 targeted symptoms cleared").arg(results.cleared.size()).arg(awaited));
    }
    for (const Prediction &each : effect.appeared) {
        sheet.add(Tone::Failed, 2, CliText::tr("new: %1").arg(sheet.in(each.says)));
    }
    for (const Prediction &each : results.left) {
        const Finding *finding = findBy(after.findings, each.finding, findingKey);
        sheet.add(Tone::Degraded, 2, CliText::tr("still present: %1").arg(sheet.in(finding->says)));
    }
    for (const Prediction &each : results.unchecked) {
        sheet.add(Tone::Degraded, 2,
                  CliText::tr("not checked again: %1")
                      .arg(each.says.isEmpty() ? each.finding : sheet.in(each.says)));
    }
    if (isWorkaround(plan.fix)) {
        sheet.add(Tone::Degraded, 0,
                  CliText::tr("This is a workaround, and stays a warning until it is undone. %1")
                      .arg(sheet.in(plan.fix.workaround)));
    }
    return sheet.lines();
}

QVector<TextLine> rankedCauseLines(const Diagnosis &diagnosis, const Phrases &phrases)
{
    Sheet sheet(phrases);
    QVector<CauseVerdict> stated = diagnosis.causes;
    stated.removeIf([](const CauseVerdict &each) {
        return each.confidence == Confidence::Possible || each.isOtherIssue;
    });
    sheet.add(Tone::Plain, 0,
              stated.isEmpty() ? phrases.overall(diagnosis) : CliText::tr("Current root causes:"));
    for (const CauseVerdict &cause : std::as_const(stated)) {
        sheet.add(Tone::Plain, 2, sheet.in(cause.sentence));
    }
    return sheet.lines();
}

} // namespace gordian
