// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/document.h"

#include "casefile/casestore.h"
#include "core/lists.h"
#include "core/vertexstate.h"
#include "report/changes/comparison.h"
#include "report/document/documentparts.h"
#include "report/document/preflightreport.h"
#include "report/opinion/modelanswer.h"
#include "report/summary/postmortem.h"
#include "report/visibletext.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxNodeChips = 24;

struct IsEmptyBlock {
    bool operator()(const TextBlock &block) const { return block.text.isEmpty(); }
    bool operator()(const ListBlock &block) const { return block.entries.isEmpty(); }
    bool operator()(const LinksBlock &block) const { return block.addresses.isEmpty(); }
    bool operator()(const CommandBlock &block) const { return block.text.isEmpty(); }
    bool operator()(const StepsBlock &block) const { return block.steps.isEmpty(); }
    bool operator()(const QuotesBlock &block) const { return block.quotes.isEmpty(); }
    bool operator()(const TableBlock &block) const { return block.rows.isEmpty(); }
    bool operator()(const ChainBlock &block) const { return block.steps.isEmpty(); }
    bool operator()(const auto &) const { return false; }
};

QVector<DocumentPart> withoutEmpty(QVector<DocumentPart> parts)
{
    for (DocumentPart &part : parts) {
        part.blocks.removeIf([](const Block &block) { return std::visit(IsEmptyBlock(), block); });
    }
    parts.removeIf([](const DocumentPart &part) { return part.blocks.isEmpty(); });
    return parts;
}

/// Done here, so that no format has more of a cell than the preview.
void shortenCells(DocumentPart &part)
{
    constexpr qsizetype kMaxCellLength = 600;
    for (Block &block : part.blocks) {
        auto *table = std::get_if<TableBlock>(&block);
        for (qsizetype row = 0; table && row < table->rows.size(); ++row) {
            for (QString &cell : table->rows[row]) {
                cell = visibleLine(cell, kMaxCellLength);
            }
        }
    }
}

QVector<KeyFigure> figuresOf(const ReportContext &context)
{
    const Coverage &coverage = context.diagnosis().coverage;
    const auto count = [&](Health health) {
        return KeyFigure{
            QString::number(std::ranges::count(context.diagnosis().findings, health, &Finding::health)),
            context.phrases.health(health)};
    };
    const QString of = context.say(QT_TRANSLATE_NOOP("report", "%1 of %2"));
    return {{of.arg(coverage.nodesDiagnosed).arg(coverage.nodes),
             context.say(QT_TRANSLATE_NOOP("report", "nodes diagnosed"))},
            {of.arg(coverage.checksEvaluated).arg(coverage.checks),
             context.say(QT_TRANSLATE_NOOP("report", "checks completed"))},
            count(Health::Failed),
            count(Health::Degraded)};
}

/// Worst first, in case not all of them fit.
QVector<ListEntry> nodesOf(const ReportContext &context)
{
    const QHash<QString, Health> worst = nodeHealths(context.diagnosis());
    QVector<ListEntry> nodes;
    for (const NodeRecord &record : context.investigated().nodes) {
        // An interrupted node keeps its reported health, but is never healthy.
        const Health known = worst.value(record.node.id, Health::Unknown);
        nodes.append({context.nodeName(record.node.id),
                      record.state == ConnectState::Failed ? context.phrases.connectState(record.state)
                                                           : context.phrases.role(record.node.role),
                      record.failure && known == Health::Healthy ? Health::Unknown : known});
    }
    if (const qsizetype more = nodes.size() - kMaxNodeChips; more > 0) {
        std::ranges::stable_sort(nodes, {}, [](const ListEntry &node) { return healthRank(*node.health); });
        nodes.resize(kMaxNodeChips);
        nodes.append({{}, context.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(more)});
    }
    return nodes;
}

DocumentLead leadOf(const ReportContext &context, const Narrative &narrative, const ReportDocument &document)
{
    const Headline &headline = narrative.headline;
    DocumentLead lead{headline.caveat, {}, headline.what, {TextBlock{headline.reason()}}};
    if (narrative.situation == Situation::Cause) {
        lead.tags = {{headline.confidenceText, headline.health,
                      narrative.causes.first().confidence == Confidence::Confirmed}};
        lead.title = headline.why;
        lead.blocks = {TextBlock{headline.what, TextEmphasis::Plain,
                                 context.say(QT_TRANSLATE_NOOP("report", "Impact"))}};
    }
    lead.blocks << TextBlock{headline.next.text, TextEmphasis::Plain, document.nextLabel}
                << CommandBlock{headline.next.command}
                << TextBlock{headline.also, TextEmphasis::Plain, document.alsoLabel};
    return lead;
}

void insertAfterLead(ReportDocument &document, const DocumentPart &part)
{
    document.page.insert(std::ranges::count(document.page, true, &DocumentPart::isInLead), part);
    document.page = withoutEmpty(document.page);
}

DocumentPart notesPart(const ReportContext &context)
{
    DocumentPart part{QStringLiteral("notes"), context.say(QT_TRANSLATE_NOOP("report", "Operator's notes"))};
    for (const QString &line : exportedNotes(context.investigated()).split(u'\n', Qt::SkipEmptyParts)) {
        part.blocks << TextBlock{line};
    }
    return part;
}

/// Moves the latest diagnosis to the second page. A ticket has room only for its summary.
void startWithPostmortem(ReportDocument &document, const Postmortem &postmortem, const ReportContext &context,
                         DetailLevel extent)
{
    if (extent == DetailLevel::Ticket) {
        document.page.removeIf([](const DocumentPart &part) { return part.id != u"coverage"; });
    }
    for (DocumentPart &part : document.page) {
        part.isInLead = false;
    }
    DocumentPart latest{QStringLiteral("latest"),
                        context.say(QT_TRANSLATE_NOOP("report", "Latest diagnosis, %1"))
                            .arg(context.phrases.timePoint(reportTime(context.investigated()))),
                        document.lead.blocks};
    latest.blocks.prepend(TextBlock{document.lead.taggedTitle(), TextEmphasis::Strong});
    latest.startsPage = true;
    document.page = withoutEmpty(postmortem.parts + QList{latest} + document.page);
    document.lead = postmortem.lead;
}

} // namespace

QString DocumentLead::taggedTitle() const
{
    const QStringList texts = mapped(tags, &DocumentTag::text);
    return texts.isEmpty() ? title : texts.join(QStringLiteral(" · ")) + QLatin1String(": ") + title;
}

ReportDocument composeDocument(const ReportContext &context, DetailLevel extent)
{
    const Narrative reportedInfo = narrate(context.input, context.phrases);
    ReportDocument document;
    document.headline = reportedInfo.headline;
    document.nextLabel = context.say(QT_TRANSLATE_NOOP("report", "Next step"));
    document.alsoLabel = reportedInfo.headline.also.isEmpty()
        ? QString()
        : context.say(QT_TRANSLATE_NOOP("report", "Another cause"));
    if (std::ranges::any_of(context.investigated().artifacts, [&](const Artifact &artifact) {
            return !context.words.isPasted(artifact.node);
        })) {
        document.figures = figuresOf(context);
        document.nodes = nodesOf(context);
    }
    document.page = withoutEmpty(pageOf(context, reportedInfo, extent));
    document.lead = leadOf(context, reportedInfo, document);
    // Scripts read the current verdict from the terminal, so it has no postmortem.
    if (const auto &preflight = context.diagnosis().preflight) {
        showPreflight(document, *preflight, context, extent);
        document.page = withoutEmpty(document.page);
    } else if (const auto postmortem = postmortemOf(context, document.headline);
               postmortem && extent != DetailLevel::Terminal) {
        startWithPostmortem(document, *postmortem, context, extent);
    }
    if (const auto answer = latestModelAnswer(context.investigated());
        answer && extent != DetailLevel::Ticket) {
        document.page << modelAnswerPart(*answer, context.phrases);
    }
    if (const ReportInput *earlier = context.input.earlier) {
        insertAfterLead(
            document,
            comparisonPart(differenceOf(*earlier, context.input, context.phrases), context.phrases));
    }
    insertAfterLead(document, notesPart(context));
    document.lead.blocks.removeIf([](const Block &block) { return std::visit(IsEmptyBlock(), block); });
    if (extent == DetailLevel::WithAppendix) {
        document.appendixTitle = context.say(QT_TRANSLATE_NOOP("report", "Appendix"));
        document.appendix = withoutEmpty(appendixOf(context, reportedInfo));
        std::ranges::for_each(document.appendix, shortenCells);
    }
    return document;
}

DetailLevel exportDetailLevel(const ReportOptions &options)
{
    return options.appendix ? DetailLevel::WithAppendix : DetailLevel::Page;
}

QString inOneLine(const Headline &headline)
{
    QString line;
    for (const QString &part : {headline.caveat, headline.title(), headline.subtitle()}) {
        if (!part.isEmpty()) {
            line += QLatin1String(line.isEmpty() ? "" : line.endsWith(u'.') ? " " : ". ") + part;
        }
    }
    return line;
}

} // namespace gordian
