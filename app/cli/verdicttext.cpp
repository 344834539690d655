// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/verdicttext.h"

#include "cli/clitext.h"
#include "cli/linewriter.h"
#include "core/lists.h"
#include "report/document/explanation.h"
#include "report/reportcontext.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kListIndent = 2;
constexpr int kTextIndent = 4;
constexpr int kEvidenceIndent = 6;
constexpr qsizetype kTableWidth = 80 - kEvidenceIndent;

Tone toneOf(Health health)
{
    switch (health) {
    case Health::Failed:
        return Tone::Failed;
    case Health::Degraded:
        return Tone::Degraded;
    case Health::Healthy:
        return Tone::Healthy;
    default:
        return Tone::Heading;
    }
}

QString afterLabel(const QString &label, const QString &text)
{
    return label.isEmpty() ? text : QStringLiteral("%1: %2").arg(label, text);
}

/// Lines that are shown together or not at all.
struct Excerpt {
    qsizetype part = 0;
    int rank = 0; ///< the lowest is chosen first
    QVector<TextLine> title; ///< of the part
    QVector<TextLine> lines;
};

constexpr int kNotInSummary = 100;

int rankInSummary(const DocumentPart &part, const Block &block, const Headline &headline)
{
    static const QStringList order =
        QStringLiteral(
            "cycle proof unreached log symptoms changes harmless steps runbooks next guesses causes "
            "appliedFixes unexplained other explanation coverage")
            .split(u' ');
    const bool hasCause = !headline.causeId.isEmpty();
    QString name = part.id.section(u'-', 0, 0);
    const auto *text = std::get_if<TextBlock>(&block);
    const bool listsHealthy = name == u"coverage" && text && !text->label.isEmpty();
    if ((name == u"steps" && headline.next.kind == NextStep::Kind::FixRun)
        || (hasCause && (name == u"guesses" || listsHealthy))) {
        return kNotInSummary;
    }
    if (text && name == u"cycle" && text->textEmphasis != TextEmphasis::Plain) {
        return kNotInSummary; // its title and its explanation say it all
    }
    if (text && name == u"proof" && text->textEmphasis == TextEmphasis::Quiet) {
        name = QStringLiteral("explanation");
    }
    if (name == u"changes" && hasCause) {
        return kNotInSummary; // the evidence has the change behind it
    }
    if (name == u"changes" && text && text->textEmphasis == TextEmphasis::Quiet
        && !headline.next.text.isEmpty()) {
        name = QStringLiteral("explanation");
    }
    // Its command grants the privileges without which much of the node was not examined.
    const auto isCommand = [](const Block &each) { return std::holds_alternative<CommandBlock>(each); };
    if (name == u"coverage" && (text || isCommand(block)) && std::ranges::any_of(part.blocks, isCommand)) {
        name = QStringLiteral("unreached");
    }
    return order.contains(name) ? int(order.indexOf(name)) : kNotInSummary;
}

/// A list can be cut anywhere. Half of the steps of a procedure would do harm.
QVector<Block> piecesOf(const Block &block)
{
    if (const auto *list = std::get_if<ListBlock>(&block)) {
        return mapped(list->entries, [](const ListEntry &entry) { return Block(ListBlock{{entry}}); });
    }
    if (const auto *quotes = std::get_if<QuotesBlock>(&block)) {
        return mapped(quotes->quotes, [](const Quote &quote) { return Block(QuotesBlock{{quote}}); });
    }
    return {block};
}

class VerdictWriter {
public:
    VerdictWriter(const ReportInput &input, const Phrases &phrases)
        : m_options{phrases.language()},
          m_context(input, m_options),
          m_document(composeDocument(m_context, DetailLevel::Terminal)),
          m_sheet(input, phrases)
    {
    }

    void addHeadline(const QString &fixCommand = {});
    void addParts();
    /// These two add all causes if `causeId` is empty.
    void addRankedCauses(const QString &causeId);
    void addDismissedCauses(const QString &causeId);
    void addUnmatchedCause(const CauseRule &rule);
    void addUnexplainedAndCycles();
    QVector<TextLine> summary(const Screen &screen, qsizetype rows);
    const QVector<TextLine> &lines() const { return m_sheet.lines(); }

    void operator()(const TextBlock &block)
    {
        m_sheet.add(Tone::Plain, kTextIndent, afterLabel(block.label, block.text));
    }
    void operator()(const CommandBlock &block) { addLines(Tone::Command, kEvidenceIndent, block.text); }
    void operator()(const CauseBlock &block);
    void operator()(const ListBlock &block);
    void operator()(const StepsBlock &block);
    void operator()(const QuotesBlock &block);
    void operator()(const TableBlock &block);
    /// Skips images and appendix-only blocks.
    void operator()(const auto &) { }

private:
    void addLines(Tone tone, int indent, const QString &text, const QString &mark = {});
    void addCommand(int indent, const QString &command);
    /// Runs `add`, and returns the lines that it added.
    QVector<TextLine> linesOf(const std::function<void()> &add);
    void addTitle(const DocumentPart &part);
    void addPart(const DocumentPart &part);
    void addSection(const CauseSection &section);
    QVector<Excerpt> excerpts();

    const ReportOptions m_options;
    const ReportContext m_context;
    const ReportDocument m_document;
    LineWriter m_sheet;
};

void VerdictWriter::addLines(Tone tone, int indent, const QString &text, const QString &mark)
{
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        m_sheet.add(tone, indent, mark + line, 2);
    }
}

/// Only the first line has a prompt, so that the rest can be pasted with it.
void VerdictWriter::addCommand(int indent, const QString &command)
{
    addLines(Tone::Command, indent, command.section(u'\n', 0, 0), QStringLiteral("$ "));
    addLines(Tone::Command, indent + 2, command.section(u'\n', 1));
}

/// Scripts read this line.
void VerdictWriter::operator()(const CauseBlock &block)
{
    const ReportedCause &cause = block.cause;
    m_sheet.add(cause.confidence == Confidence::Possible ? Tone::Plain : Tone::Heading, 0,
                QStringLiteral("%1: %2  [%3]").arg(cause.confidenceText, cause.sentence, cause.id));
}

void VerdictWriter::operator()(const ListBlock &block)
{
    for (const ListEntry &entry : block.entries) {
        m_sheet.add(Tone::Plain, kListIndent, QStringLiteral("- ") + afterLabel(entry.label, entry.text), 2);
        addLines(Tone::Evidence, kEvidenceIndent, entry.details.join(u'\n'));
    }
}

void VerdictWriter::operator()(const StepsBlock &block)
{
    int number = 0;
    for (const ReportedStep &step : block.steps) {
        m_sheet.add(Tone::Plain, kListIndent, QStringLiteral("%1. %2").arg(++number).arg(step.text), 3);
        addLines(Tone::Degraded, kListIndent + 3, step.risk);
        addCommand(kEvidenceIndent + 1, step.command);
    }
}

void VerdictWriter::operator()(const QuotesBlock &block)
{
    for (const Quote &quote : block.quotes) {
        m_sheet.add(Tone::Plain, kTextIndent, QStringLiteral("%1 (%2)").arg(quote.what, quote.place), 2);
        addLines(Tone::Evidence, kEvidenceIndent, quote.lines.join(u'\n'), QStringLiteral("| "));
    }
}

/// Columns that do not fit continue below, after a copy of the first one.
void VerdictWriter::operator()(const TableBlock &block)
{
    const auto paddedColumn = [&](qsizetype column) {
        QStringList cells{block.heads.value(column)};
        for (const QStringList &row : block.rows) {
            cells << row.value(column).simplified();
        }
        const qsizetype width = std::ranges::max(cells, {}, &QString::size).size() + 2;
        for (QString &cell : cells) {
            cell = cell.leftJustified(width);
        }
        return cells;
    };
    for (qsizetype column = 1; column < block.heads.size();) {
        QStringList rows = paddedColumn(0);
        do {
            std::ranges::transform(rows, paddedColumn(column++), rows.begin(), std::plus<QString>());
        } while (column < block.heads.size()
                 && rows.first().size() + paddedColumn(column).constFirst().size() <= kTableWidth);
        for (const QString &row : std::as_const(rows)) {
            m_sheet.add(Tone::Plain, kEvidenceIndent, row.trimmed());
        }
    }
}

void VerdictWriter::addHeadline(const QString &fixCommand)
{
    const Headline &said = m_document.headline;
    if (!said.caveat.isEmpty()) {
        m_sheet.add(Tone::Degraded, 0, said.caveat);
    }
    if (said.causeId.isEmpty()) {
        m_sheet.add(toneOf(said.health), 0, said.title());
        if (!said.subtitle().isEmpty()) {
            m_sheet.add(Tone::Heading, 0, said.subtitle());
        }
    } else {
        m_sheet.add(toneOf(said.health), 0, QStringLiteral("%1  [%2]").arg(said.title(), said.causeId));
        m_sheet.add(Tone::Plain, 0, afterLabel(m_context.phrases.say("Impact"), said.subtitle()));
    }
    if (!said.next.text.isEmpty()) {
        m_sheet.add(Tone::Plain, 0, afterLabel(m_document.nextLabel, said.next.text));
        addCommand(kListIndent, said.next.kind == NextStep::Kind::FixRun ? fixCommand : said.next.command);
    }
    addLines(Tone::Plain, 0, afterLabel(m_document.alsoLabel, said.also));
}

void VerdictWriter::addTitle(const DocumentPart &part)
{
    m_sheet.addBlank();
    if (part.kind != DocumentPart::Kind::Cause || part.isInLead) {
        m_sheet.add(Tone::Heading, 0, part.title);
    }
}

QVector<TextLine> VerdictWriter::linesOf(const std::function<void()> &add)
{
    const qsizetype before = lines().size();
    add();
    return lines().mid(before);
}

QVector<Excerpt> VerdictWriter::excerpts()
{
    QVector<Excerpt> all;
    for (const DocumentPart &part : m_document.page) {
        const QVector<TextLine> title = linesOf([&] { addTitle(part); });
        for (const Block &block : part.blocks) {
            // What follows a subheading, such as conflicting evidence, must not be shown without it.
            if (const auto *text = std::get_if<TextBlock>(&block);
                text && part.isInLead && text->textEmphasis == TextEmphasis::Strong) {
                break;
            }
            for (const Block &piece : piecesOf(block)) {
                all.append({&part - m_document.page.constData(),
                            rankInSummary(part, piece, m_document.headline), title,
                            linesOf([&] { std::visit(*this, piece); })});
            }
        }
    }
    all.removeIf([](const Excerpt &each) { return each.lines.isEmpty(); });
    return all;
}

/// After addHeadline().
QVector<TextLine> VerdictWriter::summary(const Screen &screen, qsizetype rows)
{
    QVector<TextLine> result = lines();
    const TextLine hint{Tone::Evidence, 0, CliText::tr("Add --verbose for the whole diagnosis.")};
    rows -= rowsOf(result + QList{hint}, screen);
    const QVector<Excerpt> all = excerpts();
    QVector<const Excerpt *> byRank = mapped(all, [](const Excerpt &each) { return &each; });
    std::ranges::stable_sort(byRank, {}, &Excerpt::rank);
    QSet<const Excerpt *> chosen;
    QSet<qsizetype> titled;
    for (const Excerpt *each : std::as_const(byRank)) {
        const qsizetype needed =
            rowsOf(each->lines, screen) + (titled.contains(each->part) ? 0 : rowsOf(each->title, screen));
        if (each->rank != kNotInSummary && needed <= rows) {
            rows -= needed;
            chosen.insert(each);
            titled.insert(each->part);
        }
    }
    for (const Excerpt &each : all) {
        if (chosen.contains(&each)) {
            result += (titled.remove(each.part) ? each.title : QVector<TextLine>()) + each.lines;
        }
    }
    return chosen.size() < all.size() ? result << hint : result;
}

void VerdictWriter::addPart(const DocumentPart &part)
{
    addTitle(part);
    for (const Block &block : part.blocks) {
        std::visit(*this, block);
    }
}

void VerdictWriter::addParts()
{
    for (const DocumentPart &part : m_document.page) {
        addPart(part);
    }
}

/// Evidence is quoted as collected, with the probe's ID, which the author of a pack needs.
void VerdictWriter::addSection(const CauseSection &section)
{
    if (!section.title.isEmpty()) {
        m_sheet.add(Tone::Plain, kListIndent, section.title + u':');
        m_sheet.setMargin(kListIndent);
    }
    for (const Block &block : section.blocks) {
        if (const auto *quotes = std::get_if<QuotesBlock>(&block)) {
            m_sheet.addEvidence(mapped(quotes->quotes, &Quote::evidence), kListIndent);
        } else {
            std::visit(*this, block);
        }
    }
    m_sheet.setMargin(0);
}

void VerdictWriter::addRankedCauses(const QString &causeId)
{
    const Phrases &phrases = m_context.phrases;
    const QVector<ReportedCause> causes = ungroupedCauses(m_context.input, phrases);
    for (qsizetype at = 0; at < causes.size(); ++at) {
        const CauseVerdict &verdict = m_context.diagnosis().causes.at(at);
        if (!causeId.isEmpty() && verdict.id != causeId) {
            continue;
        }
        m_sheet.addBlank();
        m_sheet.add(Tone::Heading, 0,
                    QStringLiteral("%1. %2: %3  [%4]")
                        .arg(QString::number(at + 1), causes.at(at).confidenceText,
                             m_context.in(verdict.sentence), verdict.id),
                    3);
        if (verdict.outrankedBy != Precedence::None) {
            m_sheet.add(Tone::Plain, kListIndent, phrases.precedence(verdict.outrankedBy));
        }
        for (const CauseSection &section : explanationOf(causes.at(at), phrases)) {
            addSection(section);
        }
    }
}

void VerdictWriter::addDismissedCauses(const QString &causeId)
{
    const auto addEvidence = [&](CauseTopic topic, const QVector<Evidence> &evidence) {
        if (!evidence.isEmpty()) {
            m_sheet.add(Tone::Plain, kListIndent,
                        topicTitle(topic, Confidence::Possible, m_context.phrases) + u':');
            m_sheet.addEvidence(evidence, kTextIndent);
        }
    };
    if (causeId.isEmpty() && !m_context.diagnosis().dismissed.isEmpty()) {
        m_sheet.addBlank();
        m_sheet.add(Tone::Heading, 0, CliText::tr("Other causes considered"));
    }
    for (const DismissedCause &cause : m_context.diagnosis().dismissed) {
        if (causeId.isEmpty() || cause.id == causeId) {
            m_sheet.addBlank();
            m_sheet.add(Tone::Heading, 0,
                        QStringLiteral("%1 · %2  [%3]")
                            .arg(m_context.nodeName(cause.node), m_context.in(cause.title), cause.id));
            m_sheet.add(Tone::Plain, kListIndent, m_context.phrases.dismissal(cause));
            addEvidence(CauseTopic::Proof, cause.supports);
            addEvidence(CauseTopic::Conflicts, cause.against);
        }
    }
}

/// The cause is defined in a pack, but no finding points to it.
void VerdictWriter::addUnmatchedCause(const CauseRule &rule)
{
    m_sheet.add(Tone::Heading, 0, QStringLiteral("%1  [%2]").arg(m_context.in(rule.title), rule.id));
    m_sheet.add(Tone::Plain, kListIndent, CliText::tr("Not reported as a cause: no supporting evidence."));
    ListBlock missing;
    for (const QString &probe : rule.decidedBy) {
        if (std::ranges::contains(m_context.diagnosis().coverage.gaps, probe, &CoverageGap::probe)) {
            missing.entries.append({{}, QStringLiteral("%1 (%2)").arg(m_context.probeTitle(probe), probe)});
        }
    }
    if (!missing.entries.isEmpty()) {
        const CauseTopic topic = CauseTopic::Missing;
        addSection({topic, topicTitle(topic, Confidence::Possible, m_context.phrases), {missing}});
    }
}

void VerdictWriter::addUnexplainedAndCycles()
{
    for (const DocumentPart &part : m_document.page) {
        if (part.id == u"symptoms" || part.id == u"unexplained" || part.kind == DocumentPart::Kind::RealCycle
            || part.kind == DocumentPart::Kind::ApparentCycle) {
            addPart(part);
        }
    }
}

} // namespace

QVector<TextLine> headlineLines(const ReportInput &input, const Phrases &phrases)
{
    VerdictWriter writer(input, phrases);
    writer.addHeadline();
    return writer.lines();
}

QVector<TextLine> verdictLines(const ReportInput &input, const Phrases &phrases, const QString &fixCommand)
{
    VerdictWriter writer(input, phrases);
    writer.addHeadline(fixCommand);
    writer.addParts();
    return writer.lines();
}

QVector<TextLine> explanationLines(const ReportInput &input, const Phrases &phrases, const QString &causeId)
{
    VerdictWriter writer(input, phrases);
    if (causeId.isEmpty()) {
        writer.addHeadline();
    }
    writer.addRankedCauses(causeId);
    writer.addDismissedCauses(causeId);
    if (causeId.isEmpty()) {
        writer.addUnexplainedAndCycles();
    } else if (const CauseRule *rule = input.knowledge.cause(causeId); rule && writer.lines().isEmpty()) {
        writer.addUnmatchedCause(*rule);
    }
    return writer.lines();
}

QVector<TextLine> summaryLines(const ReportInput &input, const Phrases &phrases, const QString &fixCommand,
                               const Screen &screen, qsizetype rows)
{
    VerdictWriter writer(input, phrases);
    writer.addHeadline(fixCommand);
    return writer.summary(screen, rows);
}

} // namespace gordian
