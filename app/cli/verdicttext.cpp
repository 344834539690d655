// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/verdicttext.h"

#include "cli/linewriter.h"
#include "report/document/document.h"
#include "report/reportcontext.h"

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
        m_sheet.add(Tone::Plain, kListIndent,
                    QStringLiteral("%1. %2 %3").arg(++number).arg(step.text, step.risk).trimmed(), 3);
        addLines(Tone::Command, kEvidenceIndent + 1, step.command, QStringLiteral("$ "));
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
        addLines(Tone::Command, kListIndent,
                 said.next.kind == NextStep::Kind::FixRun ? fixCommand : said.next.command,
                 QStringLiteral("$ "));
    }
    addLines(Tone::Plain, 0, afterLabel(m_document.alsoLabel, said.also));
}

void VerdictWriter::addParts()
{
    for (const DocumentPart &part : m_document.page) {
        m_sheet.addBlank();
        if (part.kind != DocumentPart::Kind::Cause || part.isInLead) {
            m_sheet.add(Tone::Heading, 0, part.title);
        }
        for (const Block &block : part.blocks) {
            std::visit(*this, block);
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

} // namespace gordian
