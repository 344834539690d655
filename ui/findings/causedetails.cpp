// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/causedetails.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "report/document/explanation.h"

#include <QRegularExpression>

namespace gordian::ui {

namespace {

constexpr qsizetype kUnfoldedHypotheses = 3;
constexpr qsizetype kMaxMeasurements = 3;

/// The other reasons only rank a cause below another one.
bool isRuledOut(const DismissedCause &cause)
{
    return cause.why == DismissalReason::Excluded || cause.why == DismissalReason::Disproved;
}

QVector<DetailRow> quoteRows(const QVector<Quote> &quotes)
{
    QVector<DetailRow> rows;
    for (const Quote &quote : quotes) {
        rows << DetailRow{
            .title = quote.what, .detail = quote.place, .link = DetailLink::to(quote.evidence.source)};
        for (const QString &line : quote.lines) {
            rows.last().code << line.trimmed();
        }
    }
    return rows;
}

QVector<DetailRow> blockRows(const DiagnosisContext &context, const QString &node, const Block &block)
{
    QVector<DetailRow> rows;
    if (const auto *text = std::get_if<TextBlock>(&block)) {
        rows << DetailRow{.detail = text->text};
    } else if (const auto *quotes = std::get_if<QuotesBlock>(&block)) {
        rows = quoteRows(quotes->quotes);
    } else if (const auto *list = std::get_if<ListBlock>(&block)) {
        for (const ListEntry &entry : list->entries) {
            rows << DetailRow{
                .title = entry.label, .detail = entry.text, .isTabular = !entry.label.isEmpty()};
        }
    } else if (const auto *steps = std::get_if<StepsBlock>(&block)) {
        for (const ReportedStep &step : steps->steps) {
            rows << DetailRow{.number = int(rows.size()) + 1,
                              .title = step.text,
                              .detail = step.risk,
                              .command = context.command(node, step.command)};
        }
    }
    return rows;
}

/// The symptom first, as in the graph.
QVector<DetailRow> chainRows(const DiagnosisContext &context, const ReportedCause &cause)
{
    QVector<DetailRow> chain;
    if (const ReportedCause leading = context.narrative.causes.value(0);
        leading.id == cause.id && leading.nodes == cause.nodes) {
        for (const ChainStep &step : chainSteps(context.diagnosis, *context.phrases)) {
            chain << DetailRow{.number = step.number,
                               .title = step.text,
                               .detail = step.detail == step.text ? QString() : step.detail,
                               .link = DetailLink::to(step.source)};
        }
    }
    if (chain.isEmpty()) { // the graph does not number this chain
        for (const Remark &link : cause.chain) {
            chain.prepend({.title = link.place, .detail = link.says});
        }
    }
    return chain;
}

QString objectNameOf(CauseTopic topic)
{
    static const QHash<CauseTopic, const char *> names{
        {CauseTopic::Summary, "causeSummary"},          {CauseTopic::Chain, "causeChain"},
        {CauseTopic::Proof, "causeEvidence"},           {CauseTopic::Conflicts, "causeConflicts"},
        {CauseTopic::Missing, "causeMissing"},          {CauseTopic::Steps, "causeSteps"},
        {CauseTopic::Symptoms, "causeSymptoms"},        {CauseTopic::LogLines, "causeLogLines"},
        {CauseTopic::MoreEvidence, "causeMoreEvidence"}};
    return QLatin1String(names.value(topic));
}

/// The facts, signatures and checks that a condition reads.
QStringList inputsOf(const ExpressionPtr &condition)
{
    QStringList ids;
    if (condition) {
        ids << condition->id;
        for (const ExpressionPtr &child : condition->children) {
            ids += inputsOf(child);
        }
    }
    ids.removeAll(QString());
    return ids;
}

/// The results of the checks on `node` that read one of `inputs`.
QVector<const Finding *> findingsAbout(const DiagnosisContext &context, const QString &node,
                                       const QStringList &inputs)
{
    const auto readsInput = [&](const Outcome &outcome) {
        return std::ranges::any_of(inputsOf(outcome.condition),
                                   [&](const QString &id) { return inputs.contains(id); });
    };
    QVector<const Finding *> found;
    for (const Finding &finding : context.diagnosis.findings) {
        const Check *check = finding.node == node && finding.health != Health::Unknown
            ? context.content.knowledge.check(finding.id)
            : nullptr;
        if (check && (inputs.contains(check->id) || std::ranges::any_of(check->outcomes, readsInput))) {
            found << &finding;
        }
    }
    return found;
}

/// The parsed value, or else what a check said about the same lines, or else the line itself.
QStringList measurementsOf(const DiagnosisContext &context, const DismissedCause &cause)
{
    const CauseRule *rule = isRuledOut(cause) ? context.content.knowledge.cause(cause.id) : nullptr;
    const auto related = rule
        ? findingsAbout(context, cause.node,
                        inputsOf(cause.why == DismissalReason::Excluded ? rule->excludedBy : rule->proof))
        : QVector<const Finding *>();
    QStringList values;
    for (const Evidence &piece : cause.against.mid(0, kMaxMeasurements)) {
        const Quote quote = context.words.quote(piece);
        const auto check = std::ranges::find_if(related, [&](const Finding *finding) {
            return std::ranges::contains(finding->evidence, piece.source, &Evidence::source);
        });
        if (quote.what != context.words.probeTitle(piece.source.probe)) {
            values << quote.what;
        } else if (check != related.cend()) {
            // "Enough space" is an assessment; the line has the figure.
            values << context.words.in((*check)->says);
            if ((*check)->health == Health::Healthy && values.size() == 1) {
                values << quote.lines.value(0).simplified();
            }
        } else if (!quote.lines.isEmpty()) {
            values << quote.what + QStringLiteral(": ") + quote.lines.first().simplified();
        }
    }
    // The absence of an error has no line to quote.
    for (const Finding *finding : related.mid(0, values.isEmpty() ? kMaxMeasurements : 0)) {
        values << context.words.in(finding->says);
    }
    values.removeDuplicates();
    values.removeAll(QString());
    return values;
}

} // namespace

DetailPage CauseDetails::page(const DiagnosisContext &context, const DetailLink &link)
{
    if (link.kind == DetailLink::Kind::RuledOut) {
        return ruledOutPage(context);
    }
    if (link.kind == DetailLink::Kind::Cycles) {
        return cyclesPage(context);
    }
    if (link.kind == DetailLink::Kind::NextChecks) {
        return nextChecksPage(context);
    }
    const Narrative &narrative = context.narrative;
    for (const ReportedCause &cause : narrative.causes + narrative.otherIssues + narrative.possibleCauses) {
        if (cause.id == link.id && (link.node.isEmpty() || cause.nodes.contains(link.node))) {
            return causePage(context, cause);
        }
    }
    return {};
}

DetailPage CauseDetails::causePage(const DiagnosisContext &context, const ReportedCause &cause)
{
    DetailPage page{tr("Cause details"), {}};
    for (const CauseSection &section : explanationOf(cause, *context.phrases)) {
        DetailGroup group{objectNameOf(section.topic), section.title};
        group.isFolded = section.topic > CauseTopic::Steps;
        // The rows of these two topics link to components and evidence, which blocks cannot.
        if (section.topic == CauseTopic::Chain) {
            group.rows = chainRows(context, cause);
        } else if (section.topic == CauseTopic::Symptoms) {
            group.rows = remarkRows(context, cause.follows);
        } else {
            for (const Block &block : section.blocks) {
                group.rows += blockRows(context, cause.nodes.value(0), block);
            }
        }
        page.groups << group;
    }
    const QString place = context.words.on(context.words.componentName(cause.component), cause.nodes);
    page.groups.first().rows.prepend(
        {.title = cause.sentence,
         .detail = dotSeparated({withCapital(cause.confidenceText), place, cause.explains})});
    return page;
}

int CauseDetails::ruledOutCount(const Diagnosis &diagnosis)
{
    QSet<QString> ids;
    for (const DismissedCause &cause : diagnosis.dismissed) {
        if (isRuledOut(cause)) {
            ids << cause.id;
        }
    }
    for (const CauseVerdict &cause : diagnosis.causes) {
        ids.remove(cause.id); // found on another node
    }
    return int(ids.size());
}

DetailPage CauseDetails::ruledOutPage(const DiagnosisContext &context)
{
    const CaseFormatter &words = context.words;
    const auto &causes = context.content.diagnosis.causes;
    const ReportedCause leading = context.narrative.causes.value(0);
    const QSet<QString> affected =
        leading.confidence == Confidence::Confirmed ? context.affectedBy(leading) : QSet<QString>();
    DetailGroup ruledOut{QStringLiteral("ruledOut"), {}};
    DetailGroup considered{QStringLiteral("considered"), tr("Also considered")};
    QVector<DismissedCause> dismissed = context.diagnosis.dismissed;
    std::ranges::stable_partition(dismissed, isRuledOut);
    QSet<QString> listed;
    for (DismissedCause &cause : dismissed) {
        if (listed.contains(cause.id) || std::ranges::contains(causes, cause.id, &CauseVerdict::id)) {
            continue;
        }
        listed << cause.id;
        if (const auto by = std::ranges::find(causes, cause.by, &CauseVerdict::id); by != causes.cend()) {
            cause.by = tr("“%1”").arg(words.in(by->title));
        }
        // Its condition may well hold, as a consequence: "contradicted" would deny what the user can see.
        const bool isSymptom = cause.why == DismissalReason::Excluded && cause.component != leading.component
            && affected.contains(vertexOf(context.diagnosis, cause.node, cause.component));
        const CauseRule *rule = context.content.knowledge.cause(cause.id);
        const bool hasCriterion =
            cause.why == DismissalReason::Disproved && rule && !rule->diagnosis.isEmpty();
        const QString reason = hasCriterion
            ? tr("Expected evidence not found: %1")
                  .arg(context.content.knowledge
                           .distribution(context.content.shown.nodes.value(0).distribution)
                           .filled(words.in(rule->diagnosis)))
            : context.phrases->dismissal(cause);
        (isRuledOut(cause) ? ruledOut : considered).rows << DetailRow{
            .title = words.in(cause.title),
            .detail = isSymptom ? tr("Not the cause: the failure of %1 is a symptom of the root cause.")
                                      .arg(words.componentName(cause.component))
                                : reason,
            .code = measurementsOf(context, cause),
            .tag = context.content.shown.nodes.size() > 1 ? words.nodeNames({cause.node}) : QString(),
            .link = DetailLink::to(cause.against.value(0).source)};
    }
    return {tr("Causes ruled out"), {ruledOut, considered}};
}

DetailPage CauseDetails::cyclesPage(const DiagnosisContext &context)
{
    const CaseFormatter &words = context.words;
    DetailPage page{tr("Dependency cycles"), {}};
    for (const CycleExplanation &cycle : context.diagnosis.cycles) {
        QStringList names;
        for (const QString &vertex : cycle.vertices + cycle.vertices.mid(0, 1)) {
            const ComponentCard *card = context.card(vertex);
            names << (card ? card->name : vertex);
        }
        QVector<DetailRow> rows{{.title = names.join(QStringLiteral(" → ")),
                                 .detail = context.phrases->cycleKind(cycle.kind),
                                 .link = {DetailLink::Kind::Vertex, cycle.vertices.value(0)}},
                                {.detail = words.in(cycle.text)}};
        if (!cycle.cut.isEmpty()) {
            rows << DetailRow{.detail = tr("How to break the cycle: %1").arg(words.in(cycle.cut))};
        }
        for (const Evidence &piece : cycle.evidence) {
            rows += quoteRows({words.quote(piece)});
        }
        page.groups << DetailGroup{QStringLiteral("cycle"), words.in(cycle.title), rows,
                                   words.nodeNames({cycle.node})};
    }
    return page;
}

DetailPage CauseDetails::nextChecksPage(const DiagnosisContext &context)
{
    QVector<DetailRow> rows;
    for (const NextStep &question : context.narrative.questions) {
        const QString node = context.content.diagnosis.next.value(rows.size()).node;
        rows << DetailRow{.number = int(rows.size()) + 1,
                          .title = question.text,
                          .command = context.command(node, question.command)};
    }
    return {tr("Next checks"), {{QStringLiteral("nextChecks"), {}, rows}}};
}

QVector<DetailRow> CauseDetails::causeRows(const QVector<ReportedCause> &causes)
{
    QVector<DetailRow> rows;
    for (const ReportedCause &cause : causes) {
        rows << DetailRow{.title = cause.sentence,
                          .detail = withCapital(cause.confidenceText),
                          .isBrief = true,
                          .link = {DetailLink::Kind::Cause, cause.id, cause.nodes.value(0)}};
    }
    return rows;
}

QVector<DetailRow> CauseDetails::runbookRows(const QVector<RelatedRunbook> &runbooks)
{
    return mapped(runbooks, [](const RelatedRunbook &each) {
        return DetailRow{.title = each.title,
                         .detail = each.reason,
                         .isBrief = true,
                         .link = {DetailLink::Kind::Runbook, each.cause}};
    });
}

QVector<DetailRow> CauseDetails::remarkRows(const DiagnosisContext &context, const QVector<Remark> &remarks)
{
    QVector<DetailRow> rows;
    for (const Remark &remark : remarks) {
        rows << DetailRow{.health = remark.health, .title = remark.says, .detail = remark.place};
        if (const ComponentCard *card =
                context.card(vertexOf(context.diagnosis, remark.node, remark.component))) {
            DetailRow &row = rows.last();
            row.health = remark.health == Health::Blocked ? healthOf(card->state) : remark.health;
            row.detail.replace(context.words.componentName(remark.component), card->name);
            row.isBrief = true;
            row.link = {DetailLink::Kind::Vertex, card->id};
        }
    }
    return rows;
}

QVector<DetailGroup> CauseDetails::hypotheses(const DiagnosisContext &context)
{
    const Narrative &narrative = context.narrative;
    QVector<DetailRow> rows;
    for (const ReportedCause &cause : narrative.causes + narrative.possibleCauses) {
        // The verdict above already has the explanation of the leading cause.
        const bool isLeading = rows.isEmpty() && !narrative.causes.isEmpty();
        rows << DetailRow{.number = int(rows.size()) + 1,
                          .title = cause.title,
                          .detail = isLeading ? withCapital(cause.explains) : leadingSentences(cause.why, 1),
                          .tag = withCapital(cause.confidenceText),
                          .strength = 3 - int(cause.confidence),
                          .link = {DetailLink::Kind::Cause, cause.id, cause.nodes.value(0)}};
    }
    if (rows.size() == 1 && !narrative.causes.isEmpty()
        && narrative.causes.first().confidence == Confidence::Confirmed) {
        rows.clear(); // nothing left to rank
    }
    const QVector<DetailRow> rest = rows.mid(kUnfoldedHypotheses);
    return {{QStringLiteral("hypotheses"), {}, rows.mid(0, kUnfoldedHypotheses)},
            {QStringLiteral("moreHypotheses"),
             tr("%n less likely cause(s)", nullptr, int(rest.size())),
             rest,
             {},
             true}};
}

QVector<DetailRow> CauseDetails::fixSummary(const ReportedCause &cause)
{
    if (cause.steps.isEmpty()) {
        return {};
    }
    const auto change =
        std::ranges::find_if(cause.steps, [](const ReportedStep &step) { return !step.risk.isEmpty(); });
    const ReportedStep &step = change == cause.steps.cend() ? cause.steps.first() : *change;
    DetailRow row{.title = step.text, .link = {DetailLink::Kind::Fix, cause.id, cause.nodes.value(0)}};
    // A literal substitution is the one command whose diff is known without the file.
    static const QRegularExpression substitution(
        QStringLiteral(R"((?m)^sed -i 's/([\w =:-]+)/([\w =:-]+)/' (/\S+)$)"));
    if (const auto match = substitution.match(step.command); match.hasMatch()) {
        row.title = leadingSentences(step.text, 1);
        row.code = {match.captured(3), QStringLiteral("- ") + match.captured(1),
                    QStringLiteral("+ ") + match.captured(2)};
        row.isDiff = true;
    }
    return {row};
}

} // namespace gordian::ui
