// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/narrative.h"

#include "core/fixing/workaround.h"
#include "core/followup.h"
#include "core/lists.h"
#include "core/overallhealth.h"
#include "match/logrecord.h"
#include "match/matcher.h"
#include "report/changes/changesummary.h"
#include "report/summary/componentstate.h"
#include "report/summary/headline.h"
#include "report/summary/manualsteps.h"
#include "report/summary/selectedevidence.h"
#include "report/summary/workloadsummary.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxGapsNamed = 3;

class Narrator {
public:
    Narrator(const ReportInput &input, const Phrases &phrases, DiagnosisPhase diagnosisPhase)
        : m_words(input, phrases),
          m_diagnosisPhase(diagnosisPhase),
          m_displayed(isPartial() ? withConfirmedCausesOnly(input.diagnosis) : input.diagnosis)
    {
    }

    Narrative narrate();
    QVector<ReportedCause> ungroupedCauses();

private:
    const Diagnosis &diagnosis() const { return m_words.input().diagnosis; }
    const Case &investigated() const { return m_words.input().investigated; }
    bool isPartial() const
    {
        return m_diagnosisPhase == DiagnosisPhase::InProgress || wasStopped(investigated());
    }

    void findSymptoms();
    QString sentenceOf(const QVector<const CauseVerdict *> &similar, const QStringList &nodes) const;
    void addKeyEvidence(const CauseVerdict &verdict, ReportedCause &cause) const;
    void addChange(const CauseVerdict &verdict, ReportedCause &cause) const;
    ReportedCause causeOf(const QVector<const CauseVerdict *> &similar);
    void addCauses();
    void addHarmless();
    void addQuestions();
    void addHealthySummary();
    void addUndetermined();
    void addUnreachable();
    Situation situationOfText() const;
    Situation situation() const;

    CaseFormatter m_words;
    DiagnosisPhase m_diagnosisPhase;
    Diagnosis m_displayed;
    QVector<const Finding *> m_symptoms; ///< the worst first
    QSet<QString> m_explained;
    Narrative m_narrative;
};

void Narrator::findSymptoms()
{
    for (const Finding &finding : diagnosis().findings) {
        if (isFaulty(finding.health)) {
            m_symptoms << &finding;
        }
    }
    std::ranges::stable_sort(m_symptoms, std::greater(),
                             [](const Finding *f) { return urgencyOf(f->health); });
}

/// The sentence contains one node's values: use it for all nodes only if it is identical on all.
QString Narrator::sentenceOf(const QVector<const CauseVerdict *> &similar, const QStringList &nodes) const
{
    const QString names = m_words.nodeNames(nodes);
    const auto forAllNodes = [&](const LocalizedText &text) {
        return m_words.withoutNamelessNode(text.with(QStringLiteral("node"), names));
    };
    const CauseVerdict &first = *similar.first();
    const bool isSame = std::ranges::all_of(similar, [&](const CauseVerdict *each) {
        return m_words.in(forAllNodes(each->sentence)) == m_words.in(forAllNodes(first.sentence));
    });
    // The node of such a cause only listed the object, and would run its fix.
    const ObjectKind kind = first.fault.object.kind;
    const bool isNodeless =
        !first.fixes.isEmpty() && (kind == ObjectKind::ApiObject || kind == ObjectKind::ApiField);
    QString whole;
    for (const LocalizedText &text :
         {forAllNodes(isSame ? first.sentence : first.title), forAllNodes(first.title)}) {
        const bool lacksNodes =
            !isNodeless && investigated().nodes.size() > 1 && !m_words.in(text).contains(names);
        const QString prefix = lacksNodes ? QString(names + QLatin1String(": ")) : QString();
        if (const auto rest = fitted(text, kHeadlineLimit - prefix.size(), m_words.phrases().language())) {
            return prefix + *rest;
        }
        whole = prefix + m_words.in(text);
    }
    return whole.left(kHeadlineLimit - 1) + u'…';
}

void Narrator::addKeyEvidence(const CauseVerdict &verdict, ReportedCause &cause) const
{
    const SelectedEvidence chosen = selectEvidence(verdict, diagnosis().facts);
    for (const Evidence &piece : chosen.deciding) {
        cause.proof << m_words.quote(piece);
    }
    for (const Evidence &piece : chosen.further) {
        cause.extraEvidence << m_words.quote(piece);
    }
    for (const Evidence &piece : verdict.contradicts) {
        cause.against << m_words.quote(piece);
    }
    for (const QString &probe : verdict.decidedBy) {
        cause.missing << QStringLiteral("%1 (%2)").arg(m_words.probeTitle(probe), probe);
    }
    for (const QString &reference : verdict.silences) {
        const QString id = reference.section(u'/', 1);
        const Signature *signature = m_words.input().knowledge.signature(id);
        cause.silenced << QStringLiteral("%1: %2").arg(m_words.nodeName(reference.section(u'/', 0, 0)),
                                                       signature ? m_words.in(signature->title) : id);
    }
}

/// A cause that is only a change has both values in its sentence.
void Narrator::addChange(const CauseVerdict &verdict, ReportedCause &cause) const
{
    const AssessedChange *change =
        findBy(diagnosis().stateChanges.all, verdict.changes.value(0), &AssessedChange::id);
    // The fault itself lists what stands out in a file that has no earlier version.
    if (!change || (!change->isSinceWorking() && change->referenceName.isEmpty())) {
        return;
    }
    QString text = QStringLiteral("%1: %2").arg(change->label, describeValues(*change, m_words.phrases()));
    if (verdict.changes.size() > 1) {
        text += QLatin1String(", ")
            + m_words.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(verdict.changes.size() - 1);
    }
    if (verdict.changes.size() > 1 || !verdict.id.endsWith(u'.' + change->item)) {
        // The change says more exactly what the trace would.
        cause.faultRows.removeIf([&](const FaultRow &row) { return row.value == verdict.fault.related; });
        cause.faultRows.prepend(
            {change->isSinceWorking()
                 ? m_words.say(QT_TRANSLATE_NOOP("report", "Changed"))
                 : m_words.say(QT_TRANSLATE_NOOP("report", "Differs from %1")).arg(change->referenceName),
             text});
    }
}

ReportedCause Narrator::causeOf(const QVector<const CauseVerdict *> &similar)
{
    const CauseVerdict &first = *similar.first();
    ReportedCause cause;
    QSet<QString> explained;
    for (const CauseVerdict *each : similar) {
        cause.nodes << each->node;
        explained += QSet<QString>(each->explains.cbegin(), each->explains.cend());
    }
    cause.id = first.id;
    cause.component = first.component;
    cause.confidence = first.confidence;
    cause.title = m_words.in(first.title);
    cause.sentence = sentenceOf(similar, cause.nodes);
    cause.confidenceText = m_words.phrases().confidence(first.confidence);
    cause.why = m_words.in(first.why);
    cause.sources = first.sources;
    cause.fault = first.fault;
    cause.faultRows = faultRows(first.fault, m_words.phrases());
    addChange(first, cause);
    addKeyEvidence(first, cause);
    const QVector<ChainLink> links = chainLinks(m_displayed, first);
    for (const ChainLink &link : links.size() > 1 ? links : QVector<ChainLink>()) {
        cause.chain.append({cause.chain.isEmpty() ? Health::Failed : Health::Blocked,
                            m_words.on(m_words.componentName(link.component, link.node), {link.node}),
                            m_words.in(link.says), link.node, link.component});
    }
    QVector<const Finding *> follows = m_symptoms;
    follows.removeIf([&](const Finding *finding) { return !explained.contains(findingKey(*finding)); });
    cause.follows = m_words.remarks(follows);
    if (!follows.isEmpty() && m_symptoms.size() > 1) {
        cause.explains = m_words.say(QT_TRANSLATE_NOOP("report", "explains %1 of %2 symptoms"))
                             .arg(follows.size())
                             .arg(m_symptoms.size());
    }
    for (const FixStep &step : manualSteps(first, investigated(), m_words.phrases())) {
        cause.steps.append({m_words.in(step.text), step.command, m_words.in(step.risk)});
    }
    for (const Fix &fix : first.advertisedFixes()) {
        cause.fixes << m_words.in(fix.title);
    }
    cause.isWorkedAround = isWorkaround(first.advertisedFixes().value(0));
    for (const RecoveryRule &rule : m_words.input().knowledge.recoveries()) {
        if (rule.id == first.advertisedRecovery()) {
            cause.recovery = m_words.in(rule.title);
        }
    }
    if (first.confidence != Confidence::Possible && !first.isOtherIssue) {
        m_explained += explained;
    }
    return cause;
}

void Narrator::addCauses()
{
    QVector<QVector<const CauseVerdict *>> groups;
    QHash<QString, qsizetype> groupOf;
    for (const CauseVerdict &verdict : std::as_const(m_displayed.causes)) {
        const QString key = verdict.id + u' ' + QString::number(int(verdict.confidence))
            + (m_words.input().knowledge.cause(verdict.id) || verdict.changes.isEmpty()
                   ? QString()
                   : verdict.fault.object.name)
            + (verdict.isOtherIssue ? u'?' : u'!');
        if (!groupOf.contains(key)) {
            groupOf.insert(key, groups.size());
            groups.emplace_back();
        }
        groups[groupOf.value(key)] << &verdict;
    }
    for (const auto &similar : std::as_const(groups)) {
        auto &stated = similar.first()->isOtherIssue ? m_narrative.otherIssues : m_narrative.causes;
        (similar.first()->confidence == Confidence::Possible ? m_narrative.possibleCauses : stated)
            << causeOf(similar);
    }
    QVector<const Finding *> left = m_symptoms;
    left.removeIf([&](const Finding *finding) { return m_explained.contains(findingKey(*finding)); });
    m_narrative.unexplained = m_words.remarks(left);
}

void Narrator::addHarmless()
{
    QSet<QString> said;
    for (const LineMeaning &line : diagnosis().meanings) {
        const QString says = m_words.in(line.meaning);
        if (line.health == Health::Healthy && !said.contains(says)) {
            said << says;
            m_narrative.harmless.append(
                {Health::Healthy, m_words.nodeNames({line.source.node}), says, line.source.node, {}});
        }
    }
}

void Narrator::addQuestions()
{
    for (const NextProbe &question : diagnosis().next) {
        const QString where = m_words.nodeNames({question.node});
        const QString run = where.isEmpty()
            ? m_words.say(QT_TRANSLATE_NOOP("report", "Run this"))
            : m_words.say(QT_TRANSLATE_NOOP("report", "Run this on %1")).arg(where);
        const bool isProbeTitle =
            std::ranges::any_of(m_words.input().knowledge.probes(),
                                [&](const Probe &probe) { return probe.title == question.reason; });
        const QString form = question.wouldConfirm
            ? m_words.say(QT_TRANSLATE_NOOP("report", "%1 to check: %2"))
            : isProbeTitle ? m_words.say(QT_TRANSLATE_NOOP("report", "%1 for more data (%2)"))
                           : m_words.say(QT_TRANSLATE_NOOP("report", "%1 to see %2"));
        m_narrative.questions.append(
            {NextStep::Kind::Ask, form.arg(run, m_words.in(question.reason)), question.command});
    }
}

void Narrator::addHealthySummary()
{
    QSet<QString> inspected;
    for (const Artifact &artifact : investigated().artifacts) {
        inspected << (artifact.answered() ? artifact.node : QString());
    }
    QSet<QString> doubtful;
    for (const ComponentCard &card : componentCards(m_displayed, m_words.phrases())) {
        if (card.state != ComponentState::Healthy && (card.node.isEmpty() || inspected.contains(card.node))) {
            doubtful << card.component;
        }
    }
    for (const HealthyCheck &healthyCheck : diagnosis().healthyChecks) {
        if (!doubtful.contains(healthyCheck.component)) {
            doubtful << healthyCheck.component;
            m_narrative.cleared << m_words.componentName(healthyCheck.component);
        }
    }
    if (const auto okStatus = std::ranges::count(diagnosis().findings, Health::Healthy, &Finding::health);
        okStatus > 0) {
        m_narrative.okStatus = m_words.say(QT_TRANSLATE_NOOP("report", "Checks passed: %1"))
                                   .arg(m_words.phrases().number(okStatus));
    }
    const Coverage &coverage = diagnosis().coverage;
    m_narrative.coverage = coverage.nodes == 0 && m_diagnosisPhase == DiagnosisPhase::InProgress
        ? QString()
        : m_words.say(QT_TRANSLATE_NOOP("report", "%1 of %2 checks completed on %3 of %4 nodes"))
              .arg(m_words.phrases().number(coverage.checksEvaluated))
              .arg(m_words.phrases().number(coverage.checks))
              .arg(coverage.nodesDiagnosed)
              .arg(coverage.nodes);
    if (const auto &covered = diagnosis().workloads; covered && hasOnlyObjects(investigated())) {
        m_narrative.coverage =
            m_words
                .say(QT_TRANSLATE_NOOP(
                    "report",
                    "Pods checked: %1, still starting: %2. The nodes and the network were not checked"))
                .arg(m_words.phrases().number(covered->pods),
                     m_words.phrases().number(covered->startingPods));
    }
    if (diagnosis().overall == Overall::NoProblems && !isPartial()
        && coverage.checksEvaluated < coverage.checks) {
        m_narrative.coverage =
            m_words
                .say(QT_TRANSLATE_NOOP("report", "%1; the remaining checks would not affect the diagnosis"))
                .arg(m_narrative.coverage);
    }
}

void Narrator::addUndetermined()
{
    QStringList reasons;
    QHash<QString, QStringList> nodes;
    QHash<QString, QStringList> titles;
    for (const CoverageGap &gap : diagnosis().coverage.gaps) {
        // Unreadable output or a writable path may be an attempt to hide something.
        const bool matters = gap.couldChangeVerdict || gap.reason == UnknownReason::ParseTimedOut
            || gap.reason == UnknownReason::OutputTooLarge || gap.reason == UnknownReason::UntrustedPath;
        if (matters && !gap.probe.isEmpty() && !m_words.isPasted(gap.node)) {
            reasons << m_words.unavailableReason(gap);
            nodes[reasons.last()] << gap.node;
            titles[reasons.last()] << m_words.probeTitle(gap.probe);
        }
    }
    reasons.removeDuplicates();
    for (const QString &reason : std::as_const(reasons)) {
        QStringList asked = titles.value(reason);
        asked.removeDuplicates();
        const QString what = asked.size() <= kMaxGapsNamed
            ? asked.join(QStringLiteral("; "))
            : m_words.say(QT_TRANSLATE_NOOP("report", "%1 probes")).arg(asked.size());
        m_narrative.undetermined.append({Health::Unknown,
                                         m_words.on(what, nodes.value(reason)),
                                         reason,
                                         nodes.value(reason).first(),
                                         {}});
    }
}

void Narrator::addUnreachable()
{
    for (const NodeRecord &record : investigated().nodes) {
        if (record.failure && record.failure->layer != ConnectLayer::Cancelled) {
            m_narrative.unreached.append({record.node.id, m_words.nodeName(record.node.id),
                                          m_words.phrases().failure(*record.failure)});
        }
    }
}

/// A statement of several words in no known format, which may well describe a failure.
bool hasUnexplainedSentence(const Case &investigated, const Diagnosis &diagnosis)
{
    constexpr qsizetype kMinSpaces = 3;
    for (const Artifact &artifact : investigated.artifacts) {
        const QByteArrayList lines =
            artifact.probe == unsortedText() ? artifact.output.split('\n') : QByteArrayList();
        for (int number = 1; number <= lines.size(); ++number) {
            const auto isExplained = [&](const LineMeaning &each) {
                return each.source.probe == artifact.probe && each.source.firstLine == number;
            };
            const LogRecord record = logRecord(lines.at(number - 1));
            if (record.severity == LogRecord::Severity::Bare && record.program.isEmpty()
                && !record.message.endsWith(u'?') && record.message.count(u' ') >= kMinSpaces
                && std::ranges::none_of(diagnosis.meanings, isExplained)) {
                return true;
            }
        }
    }
    return false;
}

/// For text input in which no check found a problem.
Situation Narrator::situationOfText() const
{
    // One harmless line does not clear the others.
    const auto isHarmless = [](const LineMeaning &each) { return each.health == Health::Healthy; };
    // Nor does the output of a suggested command clear the failure that it was run for.
    if (!m_narrative.harmless.isEmpty() && std::ranges::all_of(diagnosis().meanings, isHarmless)
        && !findBy(investigated().runs, QLatin1String(kAnsweredNote), &RunEntry::outcome)
        && !hasUnexplainedSentence(investigated(), diagnosis()) && objectGaps(m_words).isEmpty()) {
        return Situation::Harmless;
    }
    return diagnosis().overall == Overall::NothingDiagnosed && diagnosis().meanings.isEmpty()
        ? Situation::NotRecognized
        : Situation::Inconclusive;
}

Situation Narrator::situation() const
{
    if (!m_narrative.causes.isEmpty()) {
        return Situation::Cause;
    }
    if (isPartial()) {
        return m_diagnosisPhase == DiagnosisPhase::InProgress ? Situation::Collecting : Situation::Stopped;
    }
    // A failing workload leaves the cluster degraded, but is more than a warning.
    const auto isError = [&](const Finding *each) { return each->id.startsWith(u"derived."); };
    // A text with a warning and real signs of a cause cannot show that nothing fails.
    const auto isSuspected = [&](const CauseVerdict &each) {
        return m_words.isPasted(each.node) && each.confidence == Confidence::Possible && each.weight >= 1;
    };
    switch (diagnosis().overall) {
    case Overall::Failures:
        return Situation::CauseUnknown;
    case Overall::Warnings:
        return std::ranges::any_of(m_symptoms, isError)
                || std::ranges::any_of(diagnosis().causes, isSuspected)
            ? Situation::CauseUnknown
            : Situation::Warnings;
    case Overall::NoProblems:
        return Situation::Healthy;
    case Overall::PartlyDiagnosedNoProblems:
        return m_narrative.acceptsText ? situationOfText() : Situation::NothingFound;
    case Overall::NothingDiagnosed:
        break;
    }
    if (m_narrative.acceptsText) {
        return situationOfText();
    }
    return !m_narrative.unreached.isEmpty()  ? Situation::NotReached
        : investigated().artifacts.isEmpty() ? Situation::NothingCollected
                                             : Situation::NothingFound;
}

Narrative Narrator::narrate()
{
    m_narrative.acceptsText = std::ranges::any_of(
        investigated().nodes, [&](const NodeRecord &record) { return m_words.isPasted(record.node.id); });
    findSymptoms();
    addCauses();
    addHarmless();
    addQuestions();
    addHealthySummary();
    m_narrative.notChecked = notCheckedIn(m_words);
    addUndetermined();
    addUnreachable();
    m_narrative.situation = situation();
    if (m_narrative.situation == Situation::Harmless || m_narrative.situation == Situation::Stopped) {
        m_narrative.questions.clear(); // nothing or everything is unknown
    }
    m_narrative.headline = headlineOf(m_narrative, m_words, m_diagnosisPhase);
    return m_narrative;
}

QVector<ReportedCause> Narrator::ungroupedCauses()
{
    findSymptoms();
    return mapped(diagnosis().causes, [this](const CauseVerdict &each) { return causeOf({&each}); });
}

} // namespace

QString Headline::reason() const
{
    return confidenceText.isEmpty() || why.isEmpty() ? confidenceText + why
                                                     : QStringLiteral("%1: %2").arg(confidenceText, why);
}

Narrative narrate(const ReportInput &input, const Phrases &phrases, DiagnosisPhase diagnosisPhase)
{
    return Narrator(input, phrases, diagnosisPhase).narrate();
}

QVector<ReportedCause> ungroupedCauses(const ReportInput &input, const Phrases &phrases)
{
    return Narrator(input, phrases, DiagnosisPhase::Completed).ungroupedCauses();
}

} // namespace gordian
