// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/verdict.h"

#include "core/computedoutput.h"
#include "core/lists.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "findings/causedetails.h"
#include "report/summary/leadingsymptom.h"

namespace gordian::ui {

namespace {

constexpr qsizetype kMaxImpactLength = 280;

/// Two components report a fact of the same name, with different values.
bool disagree(const QVector<Fact> &facts, const SourceRef &one, const SourceRef &other)
{
    const auto isAt = [](const Fact &fact, const SourceRef &source) {
        return fact.source.firstLine == source.firstLine && fact.source == source;
    };
    return std::ranges::any_of(facts, [&](const Fact &first) {
        return isAt(first, one) && std::ranges::any_of(facts, [&](const Fact &second) {
                   return isAt(second, other) && first.key != second.key
                       && first.key.section(u'.', 1) == second.key.section(u'.', 1)
                       && first.value != second.value;
               });
    });
}

QVector<EvidenceExcerpt> excerptsOf(const DiagnosisContext &context, const ReportedCause &cause)
{
    QVector<EvidenceExcerpt> excerpts;
    for (const Quote &quote : cause.proof.mid(0, 2)) {
        const SourceRef &source = quote.evidence.source;
        const Probe *probe = context.content.knowledge.probe(source.probe);
        const ComponentCard *card =
            probe ? context.card(vertexOf(context.diagnosis, source.node, probe->component)) : nullptr;
        const QString node = context.words.nodeNames({source.node}) + QStringLiteral(" · ");
        const bool isNodeObvious = context.content.shown.nodes.size() == 1 && quote.place.startsWith(node);
        excerpts.append({card ? card->name : QString(), quote.place.mid(isNodeObvious ? node.size() : 0),
                         quote.what, quote.lines.isEmpty() ? QStringList{quote.what} : quote.lines, source,
                         probe && probe->component == cause.component});
    }
    std::ranges::stable_partition(excerpts, &EvidenceExcerpt::isAtFault);
    return excerpts;
}

} // namespace

Verdict Verdict::of(const DiagnosisContext &context)
{
    const Headline &summary = context.narrative.headline;
    Verdict verdict;
    verdict.setStatus(context.narrative);
    verdict.caveat = summary.caveat;
    if (context.narrative.causes.isEmpty()) {
        // Unless the pill says so, it starts with the confidence. A quoted error keeps its spelling.
        const bool isLabeled = summary.confidenceText == verdict.label;
        const bool isQuote = isLabeled && summary.why == quotedError(context.words);
        verdict.impact = !isLabeled ? summary.reason() : isQuote ? summary.why : withCapital(summary.why);
        verdict.scope =
            context.narrative.acceptsText ? QString() : context.narrative.coverage.section(u';', 0, 0);
    } else {
        verdict.setCause(context);
    }
    verdict.headline = cutTo(verdict.headline, kMaxHeadlineLength * 3 / 2);
    verdict.impact = cutTo(verdict.impact, kMaxImpactLength);
    if (context.narrative.situation == Situation::Cause
        || context.narrative.situation == Situation::CauseUnknown) {
        verdict.ruledOut = CauseDetails::ruledOutCount(context.content.diagnosis);
    }
    verdict.setAction(context);
    return verdict;
}

Verdict Verdict::ofText(const DiagnosisContext &context)
{
    Verdict verdict = of(context);
    verdict.chain.clear();
    verdict.otherCauses.clear();

    verdict.command = {};
    if (const QString explanation = context.narrative.causes.value(0).why; !explanation.isEmpty()) {
        verdict.impact = leadingSentences(explanation, 2);
    }
    verdict.fault.clear(); // the text shows it
    if (verdict.isConfirmed) {
        verdict.ruledOut = 0; // the column is too narrow for three buttons
    } else {
        verdict.why = {}; // the hypotheses link to it
        verdict.evidence.clear();
    }
    if (!context.narrative.questions.isEmpty()) {
        verdict.advice.clear();
        verdict.actionText.clear();
    }
    return verdict;
}

Verdict Verdict::ofWorkbench(const DiagnosisContext &context)
{
    Verdict verdict = of(context);
    if (context.narrative.headline.next.kind == NextStep::Kind::Ask) {
        verdict.advice.clear();
        verdict.command = {};
    }
    return verdict;
}

void Verdict::setCause(const DiagnosisContext &context)
{
    const auto &causes = context.narrative.causes;
    const ReportedCause &cause = causes.first();
    impact = context.narrative.headline.impact;
    if (const QString nodes = context.words.nodeNames(cause.nodes); !nodes.isEmpty()) {
        scope = (cause.nodes.size() == 1 ? tr("Node %1") : tr("Nodes %1")).arg(nodes);
    }
    evidence = excerptsOf(context, cause);
    isMismatch = isConfirmed && evidence.size() == 2
        && disagree(context.diagnosis.facts, evidence.first().source, evidence.last().source);
    // Two values that disagree are shown side by side.
    fault = isMismatch ? QString()
                       : cutTo(dotSeparated(mapped(cause.faultRows, &FaultRow::text)), kMaxImpactLength);
    chain = chainSteps(context.diagnosis, *context.phrases);
    why = {DetailLink::Kind::Cause, cause.id, cause.nodes.value(0)};
    if (const CauseVerdict *found = findBy(context.diagnosis.causes, cause.id, &CauseVerdict::id)) {
        hasPacketPath = std::ranges::any_of(found->proof + found->supports, [](const Evidence &each) {
            return each.source.probe == kNetworkResultsProbe;
        });
    }
    if (causes.size() > 1) {
        const ReportedCause &second = causes.at(1);
        otherCauses << DetailRow{.health = Health::Failed,
                                 .title = tr("Another cause: %1").arg(statementOf(second)),
                                 .tag = withCapital(second.confidenceText),
                                 .link = {DetailLink::Kind::Cause, second.id, second.nodes.value(0)}};
        scope = dotSeparated({scope, tr("1 of %n cause(s)", nullptr, int(causes.size()))});
    }
}

void Verdict::setAction(const DiagnosisContext &context)
{
    const NextStep &next = context.narrative.headline.next;
    switch (next.kind) {
    case NextStep::Kind::FixRun:
    case NextStep::Kind::Steps:
        actionText = next.kind == NextStep::Kind::FixRun ? tr("&Review fix") : tr("How to fix");
        action = {DetailLink::Kind::Fix, why.id, why.node};
        return;
    case NextStep::Kind::TryAgain:
        actionText = tr("Re&try");
        action = {DetailLink::Kind::Retry};
        break;
    case NextStep::Kind::RunDiagnosis:
        actionText = tr("&Diagnose");
        action = {DetailLink::Kind::Diagnose};
        break;
    case NextStep::Kind::Ask:
        if (context.narrative.acceptsText) {
            actionText = tr("Paste &output");
            action = {DetailLink::Kind::PastedText};
            return;
        }
        command = context.command(context.content.diagnosis.next.value(0).node, next.command);
        break;
    case NextStep::Kind::None:
        break;
    }
    advice = next.text;
}

} // namespace gordian::ui
