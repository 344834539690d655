// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/documentparts.h"

#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/text/join.h"
#include "report/document/explanation.h"
#include "report/document/networkblocks.h"
#include "report/summary/anonymizationnote.h"
#include "report/summary/componentstate.h"
#include "report/summary/fixruntranscript.h"
#include "report/summary/workloadsummary.h"

#include <algorithm>
#include <limits>

namespace gordian {

namespace {

constexpr qsizetype kWorkloadRows = 15;

/// The failing workloads by cause, in up to `maxRows` rows; -1: all.
QVector<Block> workloadBlocks(const ReportContext &context, const Narrative &narrative, qsizetype maxRows)
{
    const WorkloadSummary summary = summarizeWorkloads(context.words, narrative);
    if (summary.groups.isEmpty() || maxRows == 0) {
        return {};
    }
    TableBlock table{{context.say(QT_TRANSLATE_NOOP("report", "Cause")),
                      context.say(QT_TRANSLATE_NOOP("report", "Affects")),
                      context.say(QT_TRANSLATE_NOOP("report", "Pods"))},
                     {}};
    for (const ReportedGroup &group : summary.groups.mid(0, maxRows)) {
        table.rows << QStringList{
            group.hasCause ? group.explainedBy.isEmpty() ? group.title : group.explainedBy
                           : context.say(QT_TRANSLATE_NOOP("report", "Not identified: %1")).arg(group.title),
            group.detail, group.podCount};
    }
    if (const qsizetype more = summary.groups.size() - table.rows.size(); more > 0) {
        table.rows << QStringList{context.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(more), {}, {}};
    }
    return {TextBlock{QStringLiteral("%1. %2").arg(summary.headline, summary.coverage)}, table};
}

constexpr qsizetype kAll = std::numeric_limits<int>::max();
constexpr qsizetype kMinGraphVertices = 3; ///< components with a known state
constexpr qsizetype kSymptomsQuoted = 2;

/// Limits that keep a format short for any case size. Excess is counted, never truncated.
struct PageBudget {
    qsizetype causes; ///< shown fully
    qsizetype entries; ///< per list
    qsizetype others; ///< cycles, fixes, follow-up probes
};

PageBudget timeBudgetOf(DetailLevel extent, const Case &investigated)
{
    switch (extent) {
    case DetailLevel::Ticket:
        return {1, 3, 1};
    case DetailLevel::Terminal:
        return {kAll, kAll, kAll};
    case DetailLevel::Page:
    case DetailLevel::WithAppendix:
        break;
    }
    return investigated.nodes.size() > 1 ? PageBudget{3, 10, 3} : PageBudget{2, 6, 2};
}

class PageComposer {
public:
    PageComposer(const ReportContext &context, const Narrative &reportedInfo, DetailLevel extent)
        : m_context(context),
          m_narrative(reportedInfo),
          m_detailLevel(extent),
          m_allowed(timeBudgetOf(extent, context.investigated()))
    {
    }

    QVector<DocumentPart> compose();

private:
    QString say(const char *marked) const { return m_context.say(marked); }
    bool isTicket() const { return m_detailLevel == DetailLevel::Ticket; }
    void add(const char *id, const char *title, const QVector<Block> &blocks);
    ListBlock shortened(ListBlock list) const;

    void addUnreachable();
    void addGraph();
    void addKeyEvidence();
    void addCycles();
    void addSteps();
    void addOtherCauses();
    QVector<Quote> relevantLines() const;
    void addSymptoms();
    void addQuestions();
    void addPossibleCauses();
    void addFixRuns();
    QVector<Block> requiredPrivileges() const;
    void addCoverage();

    const ReportContext &m_context;
    const Narrative &m_narrative;
    DetailLevel m_detailLevel;
    PageBudget m_allowed;
    QVector<DocumentPart> m_parts;
};

void PageComposer::add(const char *id, const char *title, const QVector<Block> &blocks)
{
    m_parts.append({QLatin1String(id), say(title), blocks});
}

ListBlock PageComposer::shortened(ListBlock list) const
{
    if (const qsizetype more = list.entries.size() - m_allowed.entries; more > 1) {
        list.entries.resize(m_allowed.entries);
        list.entries.append({{}, say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(more)});
    }
    return list;
}

void PageComposer::addUnreachable()
{
    ListBlock lines;
    QStringList advice;
    for (const UnreachableNode &node : m_narrative.unreached) {
        const QString detail = m_detailLevel == DetailLevel::Terminal ? node.why.detail : QString();
        lines.entries.append({node.why.title.contains(node.name) ? QString() : node.name, node.why.title,
                              Health::Unknown, detail.split(u'\n', Qt::SkipEmptyParts)});
        advice << node.why.advice;
    }
    advice.removeDuplicates();
    advice.removeAll(m_narrative.headline.next.text);
    QVector<Block> blocks{shortened(lines)};
    for (const QString &each : advice.mid(0, m_allowed.others)) {
        blocks << TextBlock{each};
    }
    add("unreached", QT_TRANSLATE_NOOP("report", "Not diagnosed"), blocks);
}

void PageComposer::addGraph()
{
    const auto known = std::ranges::count_if(
        m_context.diagnosis().vertices, [](const GraphVertex &v) { return v.health != Health::Unknown; });
    if (known >= kMinGraphVertices && !isTicket() && m_detailLevel != DetailLevel::Terminal) {
        const QString title = say(QT_TRANSLATE_NOOP("report", "Dependencies"));
        m_parts.append({QStringLiteral("graph"), title, {GraphBlock{title}}, DocumentPart::Kind::Graph});
    }
}

void PageComposer::addKeyEvidence()
{
    if (m_narrative.causes.isEmpty()) {
        return;
    }
    const ReportedCause &cause = m_narrative.causes.first();
    ChainBlock chain;
    if (!isTicket()) {
        for (const ChainStep &step : chainSteps(m_context.diagnosis(), m_context.phrases)) {
            chain.steps << step.text;
        }
    }
    // A ticket has no lines to spare for a list.
    QStringList why = isTicket() ? mapped(cause.faultRows, &FaultRow::text) : QStringList();
    QVector<Block> blocks{isTicket() ? ListBlock() : listOf(cause.faultRows), quotesOf(cause.proof), chain,
                          TextBlock{dotSeparated(why << cause.why), TextEmphasis::Quiet}};
    if (!isTicket() && m_detailLevel != DetailLevel::Terminal) {
        blocks.prepend(CauseBlock{cause.title, cause});
    }
    if (!cause.against.isEmpty() && !isTicket()) {
        blocks << TextBlock{topicTitle(CauseTopic::Conflicts, cause.confidence, m_context.phrases),
                            TextEmphasis::Strong}
               << quotesOf(cause.against.first(1));
    }
    m_parts.append({QStringLiteral("proof"),
                    topicTitle(CauseTopic::Proof, cause.confidence, m_context.phrases), blocks,
                    DocumentPart::Kind::Cause, true});
}

void PageComposer::addCycles()
{
    for (const CycleExplanation *cycle : distinctCycles(m_context.diagnosis()).mid(0, m_allowed.others)) {
        const bool isReal = cycle->kind == CycleKind::Real;
        if (isTicket() && !isReal) {
            continue;
        }
        QStringList around;
        for (const QString &vertex : cycle->vertices + cycle->vertices.mid(0, 1)) {
            around << m_context.words.componentName(vertex.section(u'/', -1));
        }
        m_parts.append({QStringLiteral("cycle-%1").arg(m_parts.size()),
                        m_context.in(cycle->title),
                        {TextBlock{around.join(QStringLiteral(" → ")), TextEmphasis::Strong},
                         TextBlock{m_context.phrases.cycleKind(cycle->kind), TextEmphasis::Quiet},
                         TextBlock{m_context.in(cycle->text)},
                         TextBlock{m_context.in(cycle->cut), TextEmphasis::Plain,
                                   say(QT_TRANSLATE_NOOP("report", "How to break the cycle"))}},
                        isReal ? DocumentPart::Kind::RealCycle : DocumentPart::Kind::ApparentCycle});
    }
}

void PageComposer::addSteps()
{
    if (!m_narrative.causes.isEmpty()) {
        add("steps", QT_TRANSLATE_NOOP("report", "How to fix"),
            {StepsBlock{m_narrative.causes.first().steps}});
    }
}

void PageComposer::addOtherCauses()
{
    ListBlock named;
    for (qsizetype at = 1; at < m_narrative.causes.size(); ++at) {
        const ReportedCause &cause = m_narrative.causes.at(at);
        if (at < m_allowed.causes) {
            m_parts.append({QStringLiteral("cause-%1").arg(at + 1),
                            say(QT_TRANSLATE_NOOP("report", "Cause %1 of %2"))
                                .arg(at + 1)
                                .arg(m_narrative.causes.size()),
                            causeBlocks(cause), DocumentPart::Kind::Cause});
        } else {
            named.entries.append({cause.confidenceText, cause.sentence});
        }
    }
    add("causes", QT_TRANSLATE_NOOP("report", "Other causes"), {shortened(named)});
    ListBlock others;
    for (const ReportedCause &issue : m_narrative.otherIssues) {
        others.entries.append({issue.id, issue.sentence, Health::Degraded});
    }
    add("other-issues", QT_TRANSLATE_NOOP("report", "Other issues, not linked to a current failure"),
        {isTicket() && !named.entries.isEmpty() ? ListBlock() : shortened(others)});
}

/// If no cause is confirmed: the lines that show the worst failure or explain a pasted text.
QVector<Quote> PageComposer::relevantLines() const
{
    QVector<Quote> quotes;
    const auto take = [&](const Evidence &evidence, const QString &meaning) {
        const bool isNew = std::ranges::none_of(quotes, [&](const Quote &other) {
            return other.evidence.lines == evidence.lines || other.what == meaning;
        });
        if (isNew && !evidence.lines.isEmpty() && evidence.lines.size() <= kQuotedLines) {
            quotes << m_context.words.quote(evidence);
            quotes.last().what = meaning;
        }
    };
    for (const LineMeaning &line : m_context.diagnosis().meanings) {
        const Artifact *text = m_context.investigated().artifact(line.source.node, line.source.probe);
        if (text && line.health == Health::Failed && quotes.size() < kSymptomsQuoted) {
            const QByteArray said = text->lines(line.source.firstLine, line.source.firstLine).value(0);
            take({line.source, {}, {QString::fromUtf8(said)}, {}, 1}, m_context.in(line.meaning));
        }
    }
    const Health worst = m_narrative.unexplained.value(0).health;
    for (const Finding &finding : m_context.diagnosis().findings) {
        if (isFaulty(worst) && finding.health == worst && quotes.size() < kSymptomsQuoted) {
            take(finding.evidence.value(0), m_context.in(finding.title));
        }
    }
    return quotes;
}

void PageComposer::addSymptoms()
{
    const ListBlock left = shortened(listOf(m_narrative.unexplained));
    if (m_narrative.causes.isEmpty()) {
        add("symptoms", QT_TRANSLATE_NOOP("report", "Symptoms"), {left, quotesOf(relevantLines())});
        add("harmless", QT_TRANSLATE_NOOP("report", "Harmless messages"),
            {shortened(listOf(m_narrative.harmless))});
    } else {
        add("unexplained", QT_TRANSLATE_NOOP("report", "Other issues"), {left});
    }
}

void PageComposer::addQuestions()
{
    StepsBlock questions;
    for (const NextStep &question : m_narrative.questions) {
        if (question != m_narrative.headline.next && questions.steps.size() < m_allowed.others) {
            questions.steps.append({question.text, question.command, {}});
        }
    }
    if (m_narrative.situation != Situation::NotReached && (!isTicket() || m_narrative.causes.isEmpty())) {
        add("next", QT_TRANSLATE_NOOP("report", "Next checks"), {questions});
    }
}

/// Other formats show them in the appendix.
void PageComposer::addPossibleCauses()
{
    QVector<Block> blocks;
    QVector<QStringList> quoted{m_narrative.causes.value(0).proof.value(0).lines};
    for (const ReportedCause &guess : m_narrative.possibleCauses) {
        blocks << CauseBlock{guess.sentence, guess};
        if (const QStringList lines = guess.proof.value(0).lines;
            lines.isEmpty() || !quoted.contains(lines)) {
            quoted.append(lines);
            blocks << quotesOf(guess.proof.mid(0, 1));
        }
    }
    if (m_detailLevel == DetailLevel::Terminal) {
        add("guesses", QT_TRANSLATE_NOOP("report", "Possible causes"), blocks);
    }
}

void PageComposer::addFixRuns()
{
    ListBlock done;
    const auto &fixRuns = m_context.investigated().fixRuns;
    for (auto record = fixRuns.crbegin(); record != fixRuns.crend(); ++record) {
        const Transcript transcript = transcriptText(*record, m_context.diagnosis(), m_context.phrases);
        const QDateTime ended = record->events.isEmpty() ? record->plannedAt : record->events.last().at;
        QStringList words{transcript.title, transcript.outcome, record->by};
        words.removeAll(QString());
        done.entries.append({m_context.phrases.timePoint(ended), words.join(QStringLiteral(" · "))});
    }
    add("appliedFixes", QT_TRANSLATE_NOOP("report", "Changes made"), {shortened(done)});
}

QVector<Block> PageComposer::requiredPrivileges() const
{
    QStringList places;
    for (const CoverageGap &gap : m_context.diagnosis().coverage.gaps) {
        if (gap.reason == UnknownReason::UntrustedPath) {
            places << gap.place;
        }
    }
    places.removeDuplicates();
    places.removeAll(QString());
    QVector<Block> blocks;
    if (!places.isEmpty()) {
        blocks << TextBlock{
            say(QT_TRANSLATE_NOOP("report",
                                  "Some diagnostic commands were skipped because of %1. Move such files to a "
                                  "location that only root can change (chown root, chmod go-w), and use a "
                                  "kubeconfig without a credential plugin. Then diagnose the node again."))
                .arg(m_context.words.list(places))};
    }
    if (const QStringList sudoers = m_context.requiredSudoers(); !sudoers.isEmpty()) {
        blocks << TextBlock{say(
            QT_TRANSLATE_NOOP("report",
                              "Checks that require root were skipped. Provide the sudo password (--ask-sudo "
                              "in gordianctl), or ask an administrator to add these sudoers rules:"))}
               << CommandBlock{sudoers.join(u'\n')};
    }
    return blocks;
}

void PageComposer::addCoverage()
{
    QStringList numbers{m_narrative.coverage, m_narrative.okStatus};
    numbers.removeAll(QString());
    QVector<Block> blocks;
    if (!isTicket() || m_narrative.causes.size() <= 1) { // further causes need its space
        blocks << TextBlock{m_narrative.cleared.join(QStringLiteral(", ")), TextEmphasis::Plain,
                            say(QT_TRANSLATE_NOOP("report", "Healthy"))};
    }
    if (!isTicket()) {
        ListBlock undetermined;
        for (const Remark &gap : m_narrative.undetermined) {
            undetermined.entries.append({say(QT_TRANSLATE_NOOP("report", "Not checked")),
                                         QStringLiteral("%1 (%2)").arg(gap.place, gap.says), gap.health});
        }
        blocks << shortened(undetermined) << requiredPrivileges();
    }
    blocks << TextBlock{numbers.join(QStringLiteral(" · "))}
           << TextBlock{anonymizationSummary(m_context.investigated(), m_context.phrases),
                        TextEmphasis::Quiet};
    add("coverage", QT_TRANSLATE_NOOP("report", "Coverage"), blocks);
}

QVector<DocumentPart> PageComposer::compose()
{
    addKeyEvidence();
    addGraph();
    ListBlock links = listOf(isTicket() ? QVector<Remark>() : m_narrative.causes.value(0).chain);
    for (ListEntry &link : links.entries) {
        link.health.reset(); // the graph shows the state of each component
    }
    add("chain",
        m_detailLevel == DetailLevel::Terminal
            ? QT_TRANSLATE_NOOP("report", "Causal chain")
            : QT_TRANSLATE_NOOP("report", "Findings from cause to symptom"),
        {links});
    if (isTicket() && m_narrative.causes.size() > 1) {
        m_allowed.entries = 2; // leave space for more causes
    } else {
        addCycles();
    }
    addSteps();
    addOtherCauses();
    addSymptoms();
    m_parts += isTicket() ? QVector<DocumentPart>() : workbenchParts(m_context, m_narrative);
    if (!isTicket() && !m_context.input.earlier) {
        m_parts.append(
            changesPart(m_context, m_detailLevel == DetailLevel::Page ? kChangesOnPage : kChangesInAppendix));
    }
    add("workloads", QT_TRANSLATE_NOOP("report", "Workloads"),
        workloadBlocks(m_context, m_narrative,
                       isTicket()                               ? 0
                           : m_detailLevel == DetailLevel::Page ? kWorkloadRows
                                                                : -1));
    add("network", QT_TRANSLATE_NOOP("report", "Network tests"),
        networkBlocks(m_context, m_detailLevel, m_allowed.entries));
    addUnreachable();
    addQuestions();
    addPossibleCauses();
    addFixRuns();
    addCoverage();
    return m_parts;
}

} // namespace

QVector<DocumentPart> pageOf(const ReportContext &context, const Narrative &reportedInfo, DetailLevel extent)
{
    return PageComposer(context, reportedInfo, extent).compose();
}

qsizetype causesOnPage(const Case &investigated)
{
    return timeBudgetOf(DetailLevel::Page, investigated).causes;
}

} // namespace gordian
