// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/headline.h"

#include "core/overallhealth.h"
#include "core/text/join.h"
#include "report/document/distributionpage.h"
#include "report/document/networkblocks.h"
#include "report/summary/casedamage.h"
#include "report/summary/fixruntranscript.h"
#include "report/summary/impactsummary.h"
#include "report/summary/leadingsymptom.h"
#include "report/summary/workloadsummary.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

class HeadlineWriter {
public:
    HeadlineWriter(const Narrative &reportedInfo, const CaseFormatter &words, DiagnosisPhase diagnosisPhase)
        : m_narrative(reportedInfo),
          m_words(words),
          m_diagnosisPhase(diagnosisPhase)
    {
    }

    Headline write() const;

private:
    const Diagnosis &diagnosis() const { return m_words.input().diagnosis; }
    const Case &investigated() const { return m_words.input().investigated; }
    QString say(const char *marked) const { return m_words.say(marked); }
    bool isMostlyUnreachable() const
    {
        return 2 * m_narrative.unreached.size() >= investigated().nodes.size();
    }
    int percentCollected() const;
    const FixRunRecord *lastFixRun(FixRunState state) const;
    bool isOlderThan(const FixRunRecord &fixRun) const;

    QString notCompleted() const
    {
        return say(QT_TRANSLATE_NOOP("report", "Some checks were not completed"));
    }
    QString incomplete() const;
    QString withNotChecked(const QString &why) const;
    QString notReached() const;
    QString unreachableReason() const;
    QString caveat() const;
    QString lead() const;
    NextStep fixStepFor(const ReportedCause &cause) const;
    NextStep ask() const;
    NextStep analyze() const;
    NextStep tryAgain() const;

    Headline forCause() const;
    Headline forNoCause() const;
    Headline forNothingFound() const;
    Headline forHealthy() const;
    Headline forWorkloads() const;
    Headline forSituation() const;

    const Narrative &m_narrative;
    const CaseFormatter &m_words;
    DiagnosisPhase m_diagnosisPhase;
};

int HeadlineWriter::percentCollected() const
{
    const Coverage &coverage = diagnosis().coverage;
    return coverage.checks > 0 ? int(100LL * coverage.checksEvaluated / coverage.checks) : 0;
}

const FixRunRecord *HeadlineWriter::lastFixRun(FixRunState state) const
{
    const auto &fixRuns = investigated().fixRuns;
    return !fixRuns.isEmpty() && fixRuns.last().state == state ? &fixRuns.last() : nullptr;
}

/// The node's data was collected before the fix finished.
bool HeadlineWriter::isOlderThan(const FixRunRecord &fixRun) const
{
    const QDateTime ended = fixRun.events.isEmpty() ? fixRun.plannedAt : fixRun.events.last().at;
    return std::ranges::none_of(investigated().artifacts, [&](const Artifact &artifact) {
        return artifact.node == fixRun.node && artifact.collectedAt >= ended;
    });
}

QString HeadlineWriter::incomplete() const
{
    const auto &covered = diagnosis().workloads;
    return say(covered && !covered->arePodsRead
                   ? QT_TRANSLATE_NOOP("report", "The diagnosis is incomplete: no pods were read")
                   : covered && !covered->uncheckedKinds.isEmpty()
                   ? QT_TRANSLATE_NOOP("report", "The diagnosis is incomplete: some objects were not checked")
                   : QT_TRANSLATE_NOOP("report", "No issues found, but the diagnosis is incomplete"));
}

/// For every verdict that finds no failure.
QString HeadlineWriter::withNotChecked(const QString &why) const
{
    return why.isEmpty() ? m_narrative.notChecked
                         : why + QLatin1String(why.endsWith(u'.') ? " " : ". ") + m_narrative.notChecked;
}

QString HeadlineWriter::notReached() const
{
    return m_narrative.unreached.size() == 1
        ? say(QT_TRANSLATE_NOOP("report", "%1 could not be diagnosed"))
              .arg(m_narrative.unreached.first().name)
        : say(QT_TRANSLATE_NOOP("report", "%1 of %2 nodes could not be diagnosed"))
              .arg(m_narrative.unreached.size())
              .arg(investigated().nodes.size());
}

QString HeadlineWriter::unreachableReason() const
{
    const QString &first = m_narrative.unreached.first().why.title;
    QSet<ConnectLayer> reasons;
    for (const UnreachableNode &each : m_narrative.unreached) {
        reasons << investigated().node(each.node)->failure->layer;
    }
    const QString forMany = reasons.size() == 1
        ? say(QT_TRANSLATE_NOOP("report", "%1; same for the other nodes"))
        : say(QT_TRANSLATE_NOOP("report", "%1; see the list for errors on the other nodes"));
    return m_narrative.unreached.size() > 1 ? forMany.arg(first) : first;
}

QString HeadlineWriter::caveat() const
{
    const Situation situation = m_narrative.situation;
    QStringList parts{damageCaveat(investigated(), m_words.phrases())};
    const bool isAlreadyStated = situation == Situation::NotReached || situation == Situation::NothingFound
        || (situation == Situation::Warnings && isMostlyUnreachable());
    if (!m_narrative.unreached.isEmpty() && !isAlreadyStated) {
        parts << notReached();
    }
    if (m_diagnosisPhase == DiagnosisPhase::InProgress) {
        parts << (situation == Situation::Cause ? say(QT_TRANSLATE_NOOP("report", "Preliminary result"))
                                                : QString());
    } else if (investigated().unfinished) {
        parts << m_words.phrases().unfinished();
    } else if (situation == Situation::Cause && wasStopped(investigated())) {
        parts << say(QT_TRANSLATE_NOOP("report", "Stopped at %1%")).arg(percentCollected());
    } else if ((situation == Situation::Cause || situation == Situation::CauseUnknown)
               && hasIncompleteOutput(diagnosis().coverage)) {
        parts << notCompleted();
    }
    parts << objectGaps(m_words);
    if (const auto &covered = diagnosis().workloads;
        covered && covered->groups.size() > covered->gradedGroups && hasOnlyObjects(investigated())) {
        parts << say(QT_TRANSLATE_NOOP("report", "%1 more workload failures are listed only under Workloads"))
                     .arg(covered->groups.size() - covered->gradedGroups);
    }
    if (const FixRunRecord *rolledBack = lastFixRun(FixRunState::RolledBack)) {
        parts << (hasFailed(*rolledBack)
                      ? say(QT_TRANSLATE_NOOP("report", "Fix failed and was rolled back: %1"))
                      : say(QT_TRANSLATE_NOOP("report", "Fix rolled back: %1")))
                     .arg(m_words.in(rolledBack->title));
    } else if (const FixRunRecord *done = lastFixRun(FixRunState::Applied); done && isOlderThan(*done)) {
        parts << say(QT_TRANSLATE_NOOP("report", "Data collected before the fix: %1"))
                     .arg(m_words.in(done->title));
    }
    parts << limitsIn(investigated(), m_words.input().knowledge, m_words.phrases());
    return dotSeparated(parts);
}

/// The best hypothesis for text input; else the unexplained error, or the components whose checks passed.
QString HeadlineWriter::lead() const
{
    if (const ReportedCause guess = m_narrative.possibleCauses.value(0);
        m_words.isPasted(guess.nodes.value(0)) && diagnosis().causes.first().weight >= 1) {
        return say(QT_TRANSLATE_NOOP("report", "possible cause: %1")).arg(guess.title);
    }
    if (const QString error = quotedError(m_words);
        !error.isEmpty() && error != leadingSymptom(m_narrative, m_words)) {
        return error;
    }
    if (m_narrative.situation == Situation::Inconclusive && !m_narrative.harmless.isEmpty()) {
        return say(QT_TRANSLATE_NOOP("report", "One message is harmless: %1"))
            .arg(m_narrative.harmless.first().says);
    }
    return m_narrative.cleared.isEmpty()
        ? QString()
        : say(QT_TRANSLATE_NOOP("report", "no fault found in %1")).arg(m_words.list(m_narrative.cleared));
}

NextStep HeadlineWriter::fixStepFor(const ReportedCause &cause) const
{
    if (const FixRunRecord *done = lastFixRun(FixRunState::Applied); done && isOlderThan(*done)) {
        return analyze();
    }
    // A change has a risk or is made by hand. Earlier steps only read or make a backup, and its command is
    // not offered without them.
    const auto change = std::ranges::find_if(
        cause.steps, [](const ReportedStep &step) { return !step.risk.isEmpty() || step.command.isEmpty(); });
    if (!cause.fixes.isEmpty() && cause.recovery.isEmpty() && !m_words.isPasted(cause.nodes.first())) {
        // The repair comes before a workaround, whose title says what it is.
        return {
            NextStep::Kind::FixRun,
            cause.isWorkedAround && change != cause.steps.cend()
                ? QString(change->text + u' ' + cause.fixes.first())
                : say(QT_TRANSLATE_NOOP("report", "Automated fix available: %1")).arg(cause.fixes.first()),
            {}};
    }
    if (!cause.recovery.isEmpty() && !m_words.isPasted(cause.nodes.first())) {
        return {NextStep::Kind::FixRun,
                say(QT_TRANSLATE_NOOP("report", "Guided recovery available: %1")).arg(cause.recovery),
                {}};
    }
    const auto &questions = m_words.input().knowledge.questions();
    const auto confirmsCause = [&](const Question &each) { return each.confirms.contains(cause.id); };
    // An excerpt may not even say which program wrote it. That is too little to start with a change.
    const bool isRiskyGuess = cause.confidence != Confidence::Confirmed
        && m_words.isPasted(cause.nodes.first()) && change == cause.steps.cbegin();
    if (cause.steps.isEmpty()
        || (!m_narrative.questions.isEmpty()
            && (isRiskyGuess || std::ranges::any_of(questions, confirmsCause)))) {
        return ask();
    }
    const bool startsReadOnly = change != cause.steps.cend() && change != cause.steps.cbegin();
    if (cause.confidence == Confidence::Confirmed && startsReadOnly) {
        return {NextStep::Kind::Steps,
                cause.isWorkedAround ? change->text : cause.fixes.value(0, change->text),
                {}};
    }
    const ReportedStep &first = cause.steps.first();
    const QString then = say(QT_TRANSLATE_NOOP("report", "%1 If confirmed: %2"));
    return {NextStep::Kind::Steps, startsReadOnly ? then.arg(first.text, change->text) : first.text,
            first.command.contains(u'\n') ? QString() : first.command};
}

NextStep HeadlineWriter::ask() const
{
    if (!m_narrative.questions.isEmpty()) {
        return m_narrative.questions.first();
    }
    return m_narrative.unreached.isEmpty() ? analyze() : tryAgain();
}

NextStep HeadlineWriter::analyze() const
{
    const bool isText = std::ranges::all_of(
        investigated().nodes, [&](const NodeRecord &record) { return m_words.isPasted(record.node.id); });
    return {NextStep::Kind::RunDiagnosis,
            isText ? say(QT_TRANSLATE_NOOP("report", "Add the node and run a diagnosis."))
                   : say(QT_TRANSLATE_NOOP("report", "Diagnose the nodes again.")),
            {}};
}

NextStep HeadlineWriter::tryAgain() const
{
    return {NextStep::Kind::TryAgain, m_narrative.unreached.first().why.advice, {}};
}

Headline HeadlineWriter::forCause() const
{
    const ReportedCause &cause = m_narrative.causes.first();
    Headline result;
    result.health = diagnosis().overall == Overall::Failures ? Health::Failed : Health::Degraded;
    const ImpactSummary impact = impactSummary(m_narrative.causes, m_words);
    result.what = impact.overall;
    result.impact = impact.ofCause;
    result.causeId = cause.id;
    result.confidenceText = cause.confidence == Confidence::Confirmed
        ? say(QT_TRANSLATE_NOOP("report", "Root cause (confirmed)"))
        : say(QT_TRANSLATE_NOOP("report", "Most likely"));
    const ReportedCause other = m_narrative.causes.value(1);
    if (const qsizetype more = m_narrative.causes.size() - 2; more >= 0) {
        const QString second = QStringLiteral("%1 (%2)").arg(other.sentence, other.confidenceText);
        result.also = more > 0
            ? say(QT_TRANSLATE_NOOP("report", "%1 and %2 more")).arg(second, QString::number(more))
            : second;
    }
    result.why = cause.sentence;
    result.next = fixStepFor(cause);
    const bool fixesBoth = (!other.fixes.isEmpty() && result.next.text.contains(other.fixes.first()))
        || (!cause.recovery.isEmpty() && cause.recovery == other.recovery);
    if (!other.id.isEmpty() && !fixesBoth && result.next.command.isEmpty()
        && result.next.kind != NextStep::Kind::RunDiagnosis) {
        const QString first = result.next.text.endsWith(u'.') ? result.next.text : result.next.text + u'.';
        const NextStep then = fixStepFor(other);
        result.next.text = then.kind == NextStep::Kind::FixRun
            ? say(QT_TRANSLATE_NOOP("report", "%1 Then apply the automated fix for the other cause: %2"))
                  .arg(first, other.recovery.isEmpty() ? other.fixes.first() : other.recovery)
            : say(QT_TRANSLATE_NOOP("report", "%1 For the other cause: %2")).arg(first, then.text);
    }
    return result;
}

Headline HeadlineWriter::forNoCause() const
{
    Headline result;
    result.health = diagnosis().overall == Overall::Warnings ? Health::Degraded : Health::Failed;
    result.what = leadingSymptom(m_narrative, m_words);
    const auto &meanings = diagnosis().meanings;
    const auto telling = std::ranges::find(meanings, Health::Failed, &LineMeaning::health);
    if (result.what.isEmpty() && telling != meanings.cend()) {
        result.what = m_words.in(telling->meaning);
    } else if (result.what.isEmpty() && !m_narrative.otherIssues.isEmpty()) {
        result.what =
            say(QT_TRANSLATE_NOOP("report", "Warning: %1")).arg(m_narrative.otherIssues.first().sentence);
    } else if (result.what.isEmpty()) {
        result.what = say(QT_TRANSLATE_NOOP("report", "Failure detected"));
    }
    if (m_narrative.situation == Situation::Warnings && !m_narrative.undetermined.isEmpty()) {
        result.confidenceText = notCompleted();
        result.why = sentenceOf(m_narrative.undetermined.first());
    } else if (m_narrative.situation == Situation::Warnings) {
        result.confidenceText = say(QT_TRANSLATE_NOOP("report", "No failures"));
        result.why = withNotChecked(m_narrative.unexplained.size() > 1
                                        ? say(QT_TRANSLATE_NOOP("report", "other warnings: %1"))
                                              .arg(m_narrative.unexplained.size() - 1)
                                        : m_narrative.okStatus);
    } else {
        result.confidenceText = say(QT_TRANSLATE_NOOP("report", "Root cause not identified"));
        result.why = lead();
    }
    result.next = ask();
    return result;
}

Headline HeadlineWriter::forNothingFound() const
{
    const Coverage &coverage = diagnosis().coverage;
    const bool isAnyDiagnosed = coverage.nodesDiagnosed > 0;
    if (!m_narrative.unreached.isEmpty()) {
        const bool areOthersComplete = !hasIncompleteOutput(coverage)
            && coverage.nodesDiagnosed + m_narrative.unreached.size() >= coverage.nodes;
        const QString andOthers =
            say(areOthersComplete
                    ? QT_TRANSLATE_NOOP("report", "%1; no failures on the other nodes")
                    : QT_TRANSLATE_NOOP("report", "%1; some checks on the other nodes were not completed"));
        return {
            Health::Degraded,    {},        isAnyDiagnosed ? andOthers.arg(notReached()) : notReached(), {},
            unreachableReason(), tryAgain()};
    }
    const QString why = m_narrative.undetermined.isEmpty() ? m_narrative.coverage
                                                           : sentenceOf(m_narrative.undetermined.first());
    return {Health::Unknown,
            {},
            isAnyDiagnosed ? incomplete() : say(QT_TRANSLATE_NOOP("report", "No nodes could be diagnosed")),
            {},
            isAnyDiagnosed ? withNotChecked(why) : why,
            ask()};
}

Headline HeadlineWriter::forHealthy() const
{
    QStringList nodes;
    for (const NodeRecord &record : investigated().nodes) {
        nodes << record.node.id;
    }
    Headline result{Health::Healthy,
                    {},
                    m_words.on(say(QT_TRANSLATE_NOOP("report", "No issues found")), nodes),
                    {},
                    m_narrative.okStatus,
                    {NextStep::Kind::None, healthyAdvice(m_words), {}}};
    if (const FixRunRecord *done = lastFixRun(FixRunState::Applied)) {
        result.confidenceText = say(QT_TRANSLATE_NOOP("report", "Fixed and verified"));
        result.why = say(QT_TRANSLATE_NOOP("report", "“%1” was applied on %2"))
                         .arg(m_words.in(done->title), m_words.nodeName(done->node));
    }
    result.why = withNotChecked(result.why);
    return result;
}

/// Only API objects were read, and none of them fails. That is no all-clear for the cluster.
Headline HeadlineWriter::forWorkloads() const
{
    const WorkloadCoverage &covered = *diagnosis().workloads;
    const QString what = !covered.arePodsRead || !objectGaps(m_words).isEmpty() || investigated().damage
        ? incomplete()
        : !covered.idleServices.isEmpty()
        ? say(QT_TRANSLATE_NOOP("report", "No pod is failing, but some Services have no pods"))
        : covered.focus.isEmpty()
        ? say(QT_TRANSLATE_NOOP("report", "No failing workloads found"))
        : say(QT_TRANSLATE_NOOP("report", "No failures found in the API for %1")).arg(covered.focus);
    return {Health::Unknown,
            {},
            what,
            {},
            withNotChecked(m_narrative.coverage),
            {NextStep::Kind::RunDiagnosis,
             say(covered.listFailures.isEmpty()
                     ? QT_TRANSLATE_NOOP("report", "If something is failing, diagnose the nodes over SSH.")
                     : QT_TRANSLATE_NOOP("report",
                                         "Resolve the error and try again, or diagnose the nodes over SSH.")),
             {}}};
}

Headline HeadlineWriter::forSituation() const
{
    const auto grey = [](const QString &what, const QString &why, const NextStep &next) {
        return Headline{Health::Unknown, {}, what, {}, why, next};
    };
    switch (m_narrative.situation) {
    case Situation::NothingCollected:
        break;
    case Situation::NotReached:
        return grey(say(QT_TRANSLATE_NOOP("report", "No nodes could be diagnosed")), unreachableReason(),
                    tryAgain());
    case Situation::NotRecognized:
        return grey(say(QT_TRANSLATE_NOOP("report", "Not enough data to identify the failure")),
                    say(QT_TRANSLATE_NOOP("report", "No log lines, tables or settings were recognized")),
                    ask());
    case Situation::Inconclusive:
        return diagnosis().workloads && hasOnlyObjects(investigated())
            ? forWorkloads()
            : grey(say(QT_TRANSLATE_NOOP("report", "Not enough data to identify the failure")),
                   lead().isEmpty() ? m_narrative.coverage : lead(), ask());
    case Situation::Collecting:
        return grey(say(QT_TRANSLATE_NOOP("report", "Collecting data: no result yet")), m_narrative.coverage,
                    {});
    case Situation::Stopped:
        return grey(
            say(QT_TRANSLATE_NOOP("report", "Stopped at %1%: no result")).arg(percentCollected()),
            say(QT_TRANSLATE_NOOP("report", "The diagnosis was stopped before all data was collected")),
            analyze());
    case Situation::Cause:
        return forCause();
    case Situation::CauseUnknown:
        return forNoCause();
    case Situation::Warnings: // with this much unknown, a warning is not the headline
        return isMostlyUnreachable() ? forNothingFound() : forNoCause();
    case Situation::Harmless:
        return {
            Health::Unknown,
            {},
            say(QT_TRANSLATE_NOOP("report", "No failures found in this text")),
            say(QT_TRANSLATE_NOOP("report", "Harmless")),
            m_narrative.harmless.first().says,
            {NextStep::Kind::RunDiagnosis,
             say(QT_TRANSLATE_NOOP(
                 "report",
                 "No action needed. If something is failing, the cause is elsewhere: diagnose the node.")),
             {}}};
    case Situation::NothingFound:
        return forNothingFound();
    case Situation::Healthy:
        return forHealthy();
    }
    return grey(say(QT_TRANSLATE_NOOP("report", "No diagnosis yet")), {}, analyze());
}

Headline HeadlineWriter::write() const
{
    Headline result = forSituation();
    result.caveat = caveat();
    return result;
}

} // namespace

Headline headlineOf(const Narrative &reportedInfo, const CaseFormatter &words, DiagnosisPhase diagnosisPhase)
{
    return HeadlineWriter(reportedInfo, words, diagnosisPhase).write();
}

} // namespace gordian
