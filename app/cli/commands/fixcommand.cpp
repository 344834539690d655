// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/fixcommand.h"

#include "cli/answerprompt.h"
#include "cli/clitext.h"
#include "cli/outputs.h"
#include "cli/planjson.h"
#include "cli/plantext.h"
#include "cli/proposalreview.h"
#include "cli/typedchanges.h"
#include "core/lists.h"
#include "core/vertexstate.h"
#include "fix/transcript.h"
#include "remedy/changetext.h"
#include "remedy/offers.h"
#include "remedy/remedy.h"
#include "report/summary/fixruntranscript.h"
#include "report/summary/narrative.h"

#include <QTimer>

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

/// Longer than systemd's kubelet restart delay, and than an API server's wait for etcd.
constexpr int kCauseWaitSeconds = 45;

QString actionHeading(const Plan &plan, int action, ActionState state, const Phrases &phrases)
{
    return QStringLiteral("%1. %2 [%3]")
        .arg(action + 1)
        .arg(actionText(plan.actions.at(action), phrases), phrases.actionState(state));
}

QString statusLine(const FixRun &fixRun, const Phrases &phrases)
{
    const Node &node = fixRun.plan.node;
    const QString state = fixRun.isUncertain ? CliText::tr("unfinished") : phrases.fixRunState(fixRun.state);
    return QStringLiteral("%1\t%2\t%3\t%4\n")
        .arg(Terminal::harmless(fixRun.plan.id),
             Terminal::harmless(node.name.isEmpty() ? node.endpoint.host : node.name), fixRun.plan.fix.id,
             fixRun.isDamaged() ? CliText::tr("%1 (journal damaged)").arg(state) : state);
}

QString damageOf(const FixRun &fixRun)
{
    const QString id = Terminal::harmless(fixRun.plan.id);
    if (fixRun.isPlanLost) {
        return CliText::tr("The journal of fix %1 is damaged: its plan is unreadable.").arg(id);
    }
    return fixRun.lostRecords == 0
        ? CliText::tr("The journal of fix %1 is damaged, or ends before its first step.").arg(id)
        : CliText::tr("The journal of fix %1 is damaged. Unreadable records: %2.")
              .arg(id)
              .arg(fixRun.lostRecords);
}

/// `words` name the fix run in a command, and `backups` is its directory on a node.
QString damageAdvice(const FixRun &fixRun, const QString &words, const QString &backups)
{
    if (!fixRun.isUncertain && !fixRun.isPlanLost) {
        return damageOf(fixRun);
    }
    const QString advice = fixRun.isPlanLost
        ? CliText::tr(
              "The fix may be half applied. Recover the journal from its node, then resume or roll back:\n"
              "  gordianctl fix adopt NODE\n"
              "A fix for several nodes cannot be recovered. On each node, restore the files that "
              "%2/plan.json names from the directory backup beside it, and delete %2/../lock. Then, or if no "
              "node has that plan:\n"
              "  gordianctl fix abandon %1")
              .arg(words, backups)
        : CliText::tr(
              "The fix may be half applied. Either command first completes the journal from the nodes:\n"
              "  gordianctl fix resume %1\n"
              "  gordianctl fix rollback %1")
              .arg(words);
    return damageOf(fixRun) + u' ' + advice;
}

void printDamage(const FixRun &fixRun, const FixRunner &runner, const Arguments &arguments,
                 Terminal &terminal)
{
    // In the list, a closed fix needs no advice.
    if (fixRun.isDamaged() && (fixRun.isUncertain || !arguments.targets.isEmpty())) {
        const QString id = Terminal::harmless(fixRun.plan.id);
        terminal.say(damageAdvice(fixRun, fixRunWords(arguments, id), runner.backupDirectory(id)));
    }
}

/// Only while something is wrong.
std::optional<CauseVerdict> earlierOffer(const QString &id, const Investigation &investigation)
{
    const Diagnosis &now = investigation.diagnosis();
    return isIdOfChange(id) && std::ranges::any_of(now.findings, isFaulty, &Finding::health) ? outrankedOffer(
               id, now, RemedyContext::of(investigation.currentCase(), now, investigation.knowledge()))
                                                                                             : std::nullopt;
}

} // namespace

FixCommand::FixCommand(const Arguments &arguments, Investigation &investigation, Terminal &terminal,
                       const Phrases &phrases)
    : NodeCommand(arguments, investigation, terminal, phrases),
      m_fixRunner(investigation, defaultJournalDirectory()),
      m_session(investigation, m_fixRunner)
{
    connect(&m_session, &FixSession::diagnosisRequested, this,
            [this] { m_investigation.collect(m_questions.collectOptions()); });
    connect(&m_session, &FixSession::undecided, this, [this] {
        if (trialOf(m_plan.fix) == Trial::None && !std::exchange(m_recheckAnnounced, true)) {
            m_terminal.say(
                CliText::tr("The component is healthy, but some symptoms remain. Rechecking for up to %1 s.")
                    .arg(m_session.secondsLeft()));
        }
    });
    connect(&m_session, &FixSession::judged, this, &FixCommand::onEffectKnown);
    connect(&m_session, &FixSession::rollbackFailed, this,
            [this](const Error &why) { reportPlanning(std::unexpected(why)); });
    connect(&m_investigation, &Investigation::collectingChanged, this, &FixCommand::judged);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &FixCommand::judged);
    connectFixRunner();
}

FixCommand::~FixCommand() = default;

void FixCommand::connectFixRunner()
{
    connect(&m_fixRunner, &FixRunner::planned, this, &FixCommand::onPlanReady);
    connect(&m_fixRunner, &FixRunner::finished, this, &FixCommand::onFixRunFinished);
    connect(&m_fixRunner, &FixRunner::adopted, this, &FixCommand::onAdopted);
    connect(&m_fixRunner, &FixRunner::adoptionFailed, this, [this](const Error &why) {
        m_hasAdoptionFailed = true;
        m_terminal.say(Terminal::harmless(m_phrases.error(why)));
    });
    connect(&m_fixRunner, &FixRunner::actionChanged, this, &FixCommand::showAction);
    connect(&m_fixRunner, &FixRunner::stateChanged, this,
            [this](FixRunState state) { m_terminal.say(m_phrases.fixRunState(state)); });
    connect(&m_fixRunner, &FixRunner::printed, this, &FixCommand::takeOutput);
    connect(&m_fixRunner, &FixRunner::verified, this, [this](int seconds, int wanted) {
        if (!m_arguments.quiet && m_terminal.showsProgress()) {
            m_terminal.progress(CliText::tr("stable for %1 of %2 s").arg(seconds).arg(wanted));
        }
    });
    connect(&m_fixRunner, &FixRunner::lost, this, [this](const ConnectFailure &failure) {
        m_terminal.say(m_phrases.failure(failure).title);
        if (!m_plan.id.isEmpty() && !printIfPastRollback()) {
            m_terminal.say(
                CliText::tr("Progress is saved. Check the state of the fix, then resume or roll back:\n"
                            "  gordianctl fix resume %1\n"
                            "  gordianctl fix rollback %1")
                    .arg(fixRunWords(m_arguments, m_plan.id)));
        }
        end(ExitCode::NothingDiagnosed);
    });
}

void FixCommand::start(const QVector<Node> &nodes)
{
    switch (m_arguments.fixVerb) {
    case FixVerb::Status:
        m_arguments.targets.isEmpty() ? printFixRuns(m_fixRunner.knownRuns()) : printTranscript();
        return;
    case FixVerb::Resume:
        resume(FixRunner::Way::Proceed);
        return;
    case FixVerb::Rollback:
        resume(FixRunner::Way::Undo);
        return;
    case FixVerb::Abandon:
        abandon();
        return;
    case FixVerb::Decline:
        end(declineProposal(m_arguments.targets.value(0), m_terminal, m_phrases));
        return;
    case FixVerb::Adopt:
        m_toAdopt = m_investigation.addNodes(nodes);
        adoptNext();
        return;
    default:
        break;
    }
    const auto changes = typedChanges(m_arguments.changes, m_phrases);
    if (!changes) {
        m_terminal.say(Terminal::harmless(changes.error()));
        end(ExitCode::UsageOrInternal);
        return;
    }
    m_changes = *changes;
    m_investigation.addNodes(nodes);
    m_investigation.collect(m_questions.collectOptions());
}

void FixCommand::interrupt()
{
    if (m_fixRunner.isBusy()) {
        m_terminal.say(CliText::tr("Stopping after the current step. Press Ctrl+C again to exit now."));
        m_fixRunner.stop();
    } else {
        m_investigation.cancel();
        end(ExitCode::UsageOrInternal);
    }
}

void FixCommand::judged()
{
    if (m_done || m_fixRunner.isBusy() || m_investigation.isBusy() || m_session.isJudging()) {
        return;
    }
    if (m_isRevertRejected) {
        printNextCandidate();
    } else if (m_awaitsReport) {
        const bool remains =
            std::ranges::contains(m_investigation.diagnosis().causes, m_plan.cause, &CauseVerdict::id);
        end(withReports(remains ? ExitCode::Failures : ExitCode::NoProblems));
    } else if (!m_plan.id.isEmpty()) {
        return; // it has run, and a canceled diagnosis must not start it again
    } else if (m_arguments.isRecovery) {
        planRecovery(m_arguments.fix, m_arguments.answers);
    } else if (m_investigation.diagnosis().overall == Overall::NothingDiagnosed) {
        m_terminal.say(CliText::tr("No nodes could be diagnosed."));
        end(ExitCode::NothingDiagnosed);
    } else if (m_arguments.fixVerb == FixVerb::List) {
        printOffers();
    } else {
        m_arguments.isChange || isIdOfProposal(m_arguments.fix) ? planChanges() : makePlan();
    }
}

void FixCommand::planChanges()
{
    const auto remedy = m_arguments.isChange
        ? Remedies(m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge())
              .remedyFor(m_changes)
              .transform_error([this](const LocalizedText &why) { return why.in(m_phrases.language()); })
        : proposedRemedy(m_arguments, m_investigation, m_terminal, m_phrases);
    if (!remedy) {
        m_terminal.say(Terminal::harmless(remedy.error()));
        end(ExitCode::UsageOrInternal);
        return;
    }
    reportPlanning(m_fixRunner.plan(remedy->cause, remedy->fix(), remedy->answers));
}

QVector<FixCommand::Offer> FixCommand::offers() const
{
    QVector<Offer> found;
    for (const CauseVerdict &cause : m_investigation.diagnosis().causes) {
        for (const Fix &fix : cause.fixes) {
            found.append({&cause, &fix});
        }
    }
    return found;
}

void FixCommand::printOffers()
{
    const QVector<Offer> all = offers();
    const QVector<Proposal> proposals = ProposalStore().waitingFor(m_investigation.currentCase());
    if (m_arguments.hasJson()) {
        printJson(offersJson(m_investigation.diagnosis(), proposals, m_investigation.knowledge().settings(),
                             m_phrases));
        end(ExitCode::NoProblems);
        return;
    }
    for (const Offer &offer : all) {
        m_terminal.print(offerLines(*offer.cause, *offer.fix, m_phrases,
                                    fixCommandLine(m_arguments, QStringLiteral("apply"), offer.fix->id)));
    }
    for (const Proposal &proposal : proposals) {
        m_terminal.print(proposalLines(proposal, m_arguments, m_investigation.knowledge(), m_phrases));
    }
    if (all.isEmpty() && proposals.isEmpty()) {
        m_terminal.say(CliText::tr(
            "No automated fixes are available. Run `gordianctl diagnose` for findings and manual steps."));
    }
    end(ExitCode::NoProblems);
}

void FixCommand::makePlan()
{
    for (const CauseVerdict &cause : m_investigation.diagnosis().causes) {
        const QString wanted = m_arguments.fix.isEmpty() ? cause.firstOffer() : m_arguments.fix;
        const Fix *fix = findBy(cause.fixes, wanted, &Fix::id);
        if (!fix && !(cause.isRecoveryNext && cause.recovery == wanted)) {
            continue;
        }
        printCause(cause);
        const auto answers = askForAnswers(fix ? fix->options : cause.recoveryOptions, m_arguments.answers,
                                           m_terminal, m_phrases);
        m_typedAnswers = answers ? answers->typed : QString();
        if (!answers) {
            end(ExitCode::UsageOrInternal);
        } else if (fix) {
            reportPlanning(m_fixRunner.plan(cause, *fix, answers->all));
        } else {
            planRecovery(wanted, answers->all);
        }
        return;
    }
    // A hash covers the cause too, so that first gets time to come back.
    const bool isDue = m_arguments.yes.isEmpty() || (m_causeDeadline && m_causeDeadline->hasExpired());
    if (m_arguments.fix.isEmpty() && m_arguments.fixVerb == FixVerb::Apply) {
        printVerdict(reportInput(), m_arguments, {},
                     {CliText::tr("No automated fix is available. No changes were made.")}, m_terminal,
                     m_phrases);
        end(withReports(exitCodeFor(m_investigation.diagnosis(), m_arguments.failOn)));
    } else if (const auto earlier = isDue ? earlierOffer(m_arguments.fix, m_investigation) : std::nullopt) {
        m_terminal.say(CliText::tr("The diagnosis no longer ranks the cause of %1 first.")
                           .arg(Terminal::harmless(m_arguments.fix)));
        reportPlanning(m_fixRunner.plan(*earlier, earlier->fixes.first()));
    } else if (causeMayStillAppear()) {
        diagnoseAgain();
    } else {
        m_terminal.say(CliText::tr(
            "No such fix for the current findings. Run `gordianctl fix list` to see available fixes."));
        m_terminal.print(rankedCauseLines(m_investigation.diagnosis(), m_phrases));
        end(ExitCode::UsageOrInternal);
    }
}

/// With a hash, the user has seen it already.
void FixCommand::printCause(const CauseVerdict &cause)
{
    if (printsJson() || !m_arguments.yes.isEmpty()) {
        return;
    }
    const Narrative narrative = narrate(reportInput(), m_phrases);
    const QVector<ReportedCause> stated = narrative.causes + narrative.otherIssues;
    if (const ReportedCause *reported = findBy(stated, cause.id, &ReportedCause::id)) {
        const QString text =
            cause.id == narrative.headline.causeId ? narrative.headline.title() : reported->sentence;
        m_terminal.print({{Tone::Failed, 0, text}, {}});
    }
}

void FixCommand::reportPlanning(const Result<void> &begun)
{
    if (!begun) {
        m_terminal.say(m_phrases.error(begun.error()));
        end(ExitCode::Failures);
    }
}

void FixCommand::planRecovery(const QString &id, const Labels &answers)
{
    bool isConnected = false;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        isConnected |= !record.failure;
        if (record.failure) {
            const auto why = m_phrases.failure(*record.failure);
            m_terminal.say(why.title + u'\n' + why.advice);
        }
    }
    if (!isConnected) {
        end(ExitCode::NothingDiagnosed);
        return;
    }
    reportPlanning(m_fixRunner.planRecovery(
        *findBy(m_investigation.knowledge().recoveries(), id, &RecoveryRule::id), answers));
}

void FixCommand::askToPassPointOfNoReturn()
{
    const RecoveryTerms &terms = m_plan.recovery;
    for (const LocalizedText &warning : terms.warnings) {
        m_terminal.say(warning.in(m_phrases.language()));
    }
    m_terminal.say(CliText::tr("Point of no return: %1").arg(terms.consequence.in(m_phrases.language())));
    const QString typed = m_arguments.confirmation.isEmpty()
        ? m_terminal.ask(CliText::tr("Type %1 to continue:").arg(terms.confirmation))
        : m_arguments.confirmation;
    if (typed != terms.confirmation || !m_fixRunner.resume(m_plan.id, FixRunner::Way::Proceed, typed)) {
        m_terminal.say(CliText::tr("The recovery is paused. Continue or roll back:\n  gordianctl fix resume "
                                   "%1 --confirm %2\n  gordianctl fix rollback %1")
                           .arg(fixRunWords(m_arguments, m_plan.id), terms.confirmation));
        end(withReports(ExitCode::Warnings));
    }
}

bool FixCommand::printIfPastRollback()
{
    const auto known = m_fixRunner.knownRun(m_plan.id);
    if (!known || !known->isPastRollback()) {
        return false;
    }
    m_terminal.say(CliText::tr("The recovery is past its point of no return and cannot be rolled back."));
    if (known->isUnfinished()) {
        m_terminal.say(CliText::tr("To continue: gordianctl fix resume %1").arg(m_plan.id));
    }
    return true;
}

/// The cause for a known fix may still appear: the node may have looked healthy only briefly.
bool FixCommand::causeMayStillAppear()
{
    const QVector<FixRule> &known = m_investigation.knowledge().fixes();
    const bool isKnown = isIdOfChange(m_arguments.fix)
        || std::ranges::any_of(known, [this](const FixRule &rule) { return rule.fix.id == m_arguments.fix; });
    if (isKnown && !m_causeDeadline) {
        m_causeDeadline = QDeadlineTimer(1000LL * kCauseWaitSeconds);
        m_terminal.say(CliText::tr("The issue that %1 fixes is not currently detected. A crash-looping "
                                   "component can briefly appear healthy; rechecking for up to %2 s.")
                           .arg(Terminal::harmless(m_arguments.fix))
                           .arg(kCauseWaitSeconds));
    }
    return isKnown && !m_causeDeadline->hasExpired();
}

void FixCommand::onPlanReady(const Plan &plan)
{
    const bool isApplyVerb = m_arguments.fixVerb == FixVerb::Apply;
    const QString hash = hashOf(plan);
    if (!isApplyVerb && m_arguments.hasJson()) {
        printJson(planJson(plan, m_phrases));
    } else if (!isApplyVerb || !plan.isAllowed() || m_arguments.yes != hash) {
        m_terminal.print(m_arguments.verbose ? plan.recovery.script : QString());
        m_terminal.print(
            planLines(plan, m_investigation.diagnosis(), m_phrases,
                      fixCommandLine(m_arguments, QStringLiteral("apply"), plan.fix.id) + m_typedAnswers,
                      m_arguments.verbose));
        if (m_fixRunner.belongsToOther(plan)) {
            m_terminal.say(
                CliText::tr("If the computer that started the fix is no longer available, take over "
                            "the fix with: gordianctl fix adopt %1")
                    .arg(Terminal::harmless(plan.node.endpoint.display())));
        }
    }
    if (!isApplyVerb || !plan.isAllowed()) {
        end(plan.isAllowed() ? ExitCode::NoProblems : ExitCode::Failures);
        return;
    }
    if (m_arguments.yes.isEmpty()) {
        if (!m_terminal.confirm(CliText::tr("Apply this plan now? (yes/no)"))) {
            m_terminal.say(CliText::tr("The plan was not confirmed. No changes were made."));
            end(ExitCode::UsageOrInternal);
            return;
        }
    } else if (m_arguments.yes != hash) {
        m_terminal.say(CliText::tr("The plan does not match the --yes hash. No changes were made. Review the "
                                   "plan and pass its hash."));
        end(ExitCode::Failures);
        return;
    }
    m_plan = plan;
    if (auto begun = m_session.apply(plan, hash); !begun) {
        m_terminal.say(m_phrases.error(begun.error()));
        end(ExitCode::UsageOrInternal);
    }
}

/// If another workstation holds the node.
void FixCommand::resume(FixRunner::Way way)
{
    const auto known = named();
    if (!known) {
        printUnknown();
        return;
    }
    if (known->isPlanLost) {
        printDamage(*known, m_fixRunner, m_arguments, m_terminal);
        end(ExitCode::Failures);
        return;
    }
    if (known->isDamaged()) {
        m_terminal.say(damageOf(*known) + u' ' + CliText::tr("Completing it from the nodes."));
    }
    m_plan = known->plan;
    if (way == FixRunner::Way::Undo && printIfPastRollback()) {
        end(ExitCode::UsageOrInternal);
    } else if (auto begun = m_fixRunner.resume(m_plan.id, way); !begun) {
        m_terminal.say(m_phrases.error(begun.error()));
        end(ExitCode::UsageOrInternal);
    }
}

/// Output arrives in arbitrary chunks; print whole lines.
void FixCommand::takeOutput(const QByteArray &bytes)
{
    m_output += bytes;
    const qsizetype whole = m_output.lastIndexOf('\n') + 1;
    showOutput(m_output.left(whole));
    m_output.remove(0, whole);
}

void FixCommand::showOutput(const QByteArray &lines)
{
    const QStringList all = QString::fromUtf8(lines).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    for (const QString &line : m_arguments.quiet ? QStringList() : all) {
        // Without its own heading, the output would read as that of the previous step.
        if (const auto action = std::exchange(m_silentAction, {})) {
            m_terminal.say(actionHeading(m_plan, *action, ActionState::Running, m_phrases));
        }
        m_terminal.say(QStringLiteral("  ") + Terminal::harmless(line));
    }
}

void FixCommand::showAction(int action, ActionState state)
{
    showOutput(std::exchange(m_output, {}));
    m_silentAction.reset();
    if (action >= m_plan.actions.size()) {
        return;
    }
    if (state == ActionState::Running) {
        m_silentAction = action;
    } else {
        m_terminal.say(actionHeading(m_plan, action, state, m_phrases));
    }
}

void FixCommand::onFixRunFinished(const FixRunResult &how)
{
    if (how.awaitsConfirmation) {
        askToPassPointOfNoReturn();
        return;
    }
    for (const auto &trouble : {how.trouble, how.rollbackError}) {
        if (trouble) {
            m_terminal.say(Terminal::harmless(m_phrases.trouble(*trouble)));
        }
    }
    for (const QString &path : how.notRestored) {
        m_terminal.say(CliText::tr("Skipped %1: modified outside this fix.").arg(Terminal::harmless(path)));
    }
    const bool isOver = how.state == FixRunState::Applied || how.state == FixRunState::RolledBack;
    if (!isOver && how.state != FixRunState::Planned && !printIfPastRollback()) {
        m_terminal.say(CliText::tr("The fix is incomplete. Resume or roll back:\n"
                                   "  gordianctl fix resume %1\n"
                                   "  gordianctl fix rollback %1")
                           .arg(fixRunWords(m_arguments, m_plan.id)));
    }
    if (isOver && m_plan.isRecovery()) {
        m_terminal.say(CliText::tr("Backups on each node: %1").arg(m_fixRunner.backupDirectory(m_plan.id)));
        if (how.state == FixRunState::Applied && !m_plan.recovery.download.isEmpty()) {
            m_terminal.say(CliText::tr("Downloaded to %1").arg(m_plan.recovery.download));
        }
        if (how.state == FixRunState::Applied && m_arguments.outputs.hasReport()) {
            m_awaitsReport = true;
            m_investigation.collect(m_questions.collectOptions());
            return;
        }
    } else if (how.state == FixRunState::Applied && m_arguments.fixVerb == FixVerb::Apply) {
        if (!m_arguments.demo) { // the demo ends on exit
            m_terminal.say(CliText::tr("To roll back: gordianctl fix rollback %1")
                               .arg(fixRunWords(m_arguments, m_plan.id)));
        }
        if (const Trial trial = trialOf(m_plan.fix); trial != Trial::None) {
            m_terminal.say(trialText(trial, m_phrases));
        }
        return;
    } else if (isOver && m_arguments.fixVerb == FixVerb::Apply && !m_plan.fix.reverts.isEmpty()
               && m_investigation.currentCase().baseline.marks.ruledOut.contains(
                   m_plan.fix.reverts.first())) {
        m_isRevertRejected = true;
        m_investigation.collect(m_questions.collectOptions());
        return;
    }
    const bool endedAsRequested = isOver && !how.trouble && !m_wasUnhelpful;
    end(withReports(endedAsRequested ? ExitCode::NoProblems : ExitCode::Failures));
}

void FixCommand::onEffectKnown(const FixEffect &effect, bool isKept)
{
    const Diagnosis &now = m_investigation.diagnosis();
    if (!printsJson()) {
        m_terminal.print(effectLines(m_plan, effect, now, m_phrases)
                         + (isKept ? rankedCauseLines(now, m_phrases) : QVector<TextLine>()));
    }
    if (trialOf(m_plan.fix) != Trial::None) {
        m_terminal.say(effectText(effect.outcome, isKept, m_phrases));
    }
    m_wasUnhelpful = !isKept;
    if (!isKept) {
        return;
    }
    const bool remains = std::ranges::contains(now.causes, m_plan.cause, &CauseVerdict::id)
        || (trialOf(m_plan.fix) != Trial::None && now.overall == Overall::Failures
            && effect.outcome != FixOutcome::Resolved);
    end(withReports(remains                                   ? ExitCode::Failures
                        : effect.symptoms.unchecked.isEmpty() ? ExitCode::NoProblems
                                                              : ExitCode::PartlyDiagnosed));
}

void FixCommand::printNextCandidate()
{
    m_terminal.say(CliText::tr("The revert did not help and was rolled back. That change is ruled out."));
    if (!printsJson()) {
        const QString offer = m_investigation.diagnosis().causes.value(0).firstOffer();
        printVerdict(reportInput(), m_arguments, fixCommandLine(m_arguments, QStringLiteral("apply"), offer),
                     {}, m_terminal, m_phrases);
    }
    end(withReports(ExitCode::Failures));
}

/// Delayed.
void FixCommand::diagnoseAgain()
{
    constexpr int kRecheckIntervalMs = 5000;
    QTimer::singleShot(kRecheckIntervalMs, this, [this] {
        if (!m_done) {
            m_investigation.collect(m_questions.collectOptions());
        }
    });
}

/// To the --json target.
void FixCommand::printJson(const QByteArray &json)
{
    const QString &file = m_arguments.outputs.json;
    if (file.isEmpty()) {
        m_terminal.print(QString::fromUtf8(json));
    } else if (auto written = writeExport(file, json, m_terminal); !written) {
        m_terminal.say(m_phrases.error(written.error()));
        end(ExitCode::UsageOrInternal);
    }
}

ExitCode FixCommand::withReports(ExitCode code)
{
    const ReportInput input = reportInput();
    const auto errors =
        writeOutputs(m_arguments.outputs, input, m_investigation.plugins(), m_terminal, m_phrases);
    for (const Error &error : errors) {
        m_terminal.say(m_phrases.error(error));
    }
    return errors.isEmpty() ? code : ExitCode::UsageOrInternal;
}

void FixCommand::end(ExitCode code)
{
    if (!m_done) {
        m_done = true;
        emit finished(code);
    }
}

std::optional<FixRun> FixCommand::named() const
{
    return m_fixRunner.knownRun(m_arguments.targets.value(0));
}

void FixCommand::printUnknown()
{
    m_terminal.say(CliText::tr("Fix run %1 not found; see gordianctl fix status")
                       .arg(Terminal::harmless(m_arguments.targets.value(0))));
    end(ExitCode::UsageOrInternal);
}

void FixCommand::adoptNext()
{
    if (m_toAdopt.isEmpty()) {
        printFixRuns(m_adopted);
        return;
    }
    m_fixRunner.adopt(m_toAdopt.first());
}

void FixCommand::onAdopted(const QVector<FixRun> &fixRuns)
{
    const NodeRecord *record = m_investigation.currentCase().node(m_toAdopt.takeFirst());
    if (fixRuns.isEmpty() && record != nullptr && !m_hasAdoptionFailed) {
        m_terminal.say(
            CliText::tr("No fixes to take over on %1: none are missing from this computer's fix history.")
                .arg(Terminal::harmless(record->node.endpoint.display())));
    }
    m_adopted += fixRuns;
    adoptNext();
}

void FixCommand::abandon()
{
    if (!named()) {
        printUnknown();
        return;
    }
    const auto left = m_fixRunner.leave(m_arguments.targets.value(0));
    if (!left) {
        m_terminal.say(m_phrases.error(left.error()));
    }
    end(left ? ExitCode::NoProblems : ExitCode::UsageOrInternal);
}

void FixCommand::printFixRuns(const QVector<FixRun> &all)
{
    if (m_arguments.hasJson()) {
        printJson(fixRunsJson(all, m_phrases));
    }
    for (const FixRun &fixRun : all) {
        if (!m_arguments.hasJson()) {
            m_terminal.print(statusLine(fixRun, m_phrases));
        }
        printDamage(fixRun, m_fixRunner, m_arguments, m_terminal);
    }
    const bool isWaiting = std::ranges::any_of(all, [](const FixRun &each) { return each.isUnfinished(); });
    end(isWaiting || m_hasAdoptionFailed ? ExitCode::Failures : ExitCode::NoProblems);
}

void FixCommand::printTranscript()
{
    const auto known = named();
    if (!known) {
        printUnknown();
        return;
    }
    printDamage(*known, m_fixRunner, m_arguments, m_terminal);
    if (known->isPlanLost) {
        end(ExitCode::Failures);
        return;
    }
    const FixRunRecord record = transcriptOf(*known, {});
    m_investigation.put(record);
    if (!printsJson()) {
        m_terminal.print(transcriptLines(record, m_investigation.diagnosis(), m_phrases));
    }
    end(withReports(known->isUnfinished() ? ExitCode::Failures : ExitCode::NoProblems));
}

} // namespace gordian
