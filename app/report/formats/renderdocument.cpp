// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/documentpieces.h"

#include "drawing/graphpainter.h"
#include "drawing/graphpicture.h"
#include "report/document/document.h"
#include "report/reportcontext.h"
#include "report/visibletext.h"

#include <QFontDatabase>
#include <QTextDocument>

#include <algorithm>

namespace gordian {

namespace {

constexpr QSizeF kPrintGraphSize(640, 440); // in the document's pixels; the PDF scales them to the paper
constexpr double kGraphScale = 2.5;
constexpr double kBodyPoints = 9;
constexpr double kListIndent = 16;

DocumentText printedText(const QString &untrustedInput, const QColor &color, double points = kBodyPoints)
{
    DocumentText result{visibleLine(untrustedInput), {}, {}};
    result.letters.setFontPointSize(points);
    result.letters.setForeground(color);
    return result;
}

std::pair<QString, QTextCharFormat> printedTag(const QString &text, const QColor &color,
                                               const QColor &background)
{
    QTextCharFormat letters = printedText({}, color).letters;
    letters.setFontWeight(QFont::DemiBold);
    letters.setBackground(background);
    const QString padding(2, QChar::Nbsp);
    return {padding + visibleLine(text) + padding, letters};
}

/// Writes the pieces of one document from top to bottom. Text goes in as text, never as markup.
class PrintWriter {
public:
    PrintWriter(const ReportContext &context, const DesignTokens &colors)
        : m_context(context),
          m_colors(colors)
    {
    }

    QVector<DocumentPiece> write(const ReportDocument &document)
    {
        headline(document);
        parts(document.page);
        subject(document);
        if (!document.appendix.isEmpty()) {
            heading(document.appendixTitle, 1).block.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
            parts(document.appendix);
        }
        return m_pieces;
    }

    void operator()(const TextBlock &block)
    {
        DocumentText &result = paragraph(block.label, block.text);
        result.letters.setFontWeight(block.textEmphasis == TextEmphasis::Strong ? QFont::DemiBold
                                                                                : QFont::Normal);
        result.letters.setForeground(block.textEmphasis == TextEmphasis::Quiet ? m_colors.secondaryText
                                                                               : m_colors.text);
    }
    void operator()(const HeadingBlock &block) { heading(block.text, 3); }
    void operator()(const CommandBlock &block) { code(block.text, 0); }

    void operator()(const TimelineBlock &) { }

    void operator()(const DiffBlock &block)
    {
        QVector<DocumentText> lines = codeLines(block.text);
        bool isInHunk = false;
        for (DocumentText &line : lines) {
            isInHunk = isInHunk || line.text.startsWith(u"@@");
            if (isInHunk && (line.text.startsWith(u'+') || line.text.startsWith(u'-'))) {
                const Health tone = line.text.startsWith(u'+') ? Health::Healthy : Health::Failed;
                line.letters.setForeground(m_colors.textOf(tone));
                line.block.setBackground(m_colors.tintOf(tone));
            }
        }
        cards({lines});
    }

    void operator()(const ChainBlock &block)
    {
        // One line per step: a narrow preview would break the words in five columns.
        int number = 0;
        for (const QString &step : block.steps) {
            const bool isCause = ++number == block.steps.size();
            DocumentText &line = paragraph({}, step);
            line.letters.setForeground(isCause ? m_colors.red : m_colors.text);
            line.tags = {printedTag(QString::number(number), m_colors.panel,
                                    isCause ? m_colors.red : m_colors.secondaryText),
                         {number == 1 ? m_context.say(QT_TRANSLATE_NOOP("report", "Symptom"))
                                      : m_context.say(QT_TRANSLATE_NOOP("report", "because")),
                          printedText({}, m_colors.mutedText).letters}};
        }
    }

    void operator()(const CauseBlock &block)
    {
        QStringList words{block.cause.confidenceText, block.cause.explains};
        words.removeAll(QString());
        paragraph(block.heading, words.join(QStringLiteral(", ")));
    }

    void operator()(const LinksBlock &block)
    {
        for (const QString &address : block.addresses) {
            (*this)(TextBlock{address, TextEmphasis::Quiet});
        }
    }

    void operator()(const ListBlock &block)
    {
        for (const ListEntry &entry : block.entries) {
            const bool isStated =
                entry.health && entry.health != Health::Unknown && entry.health != Health::Healthy;
            const QString health =
                isStated ? QStringLiteral(" (%1)").arg(m_context.phrases.health(*entry.health)) : QString();
            item(QStringLiteral("•"), entry.label, entry.text + health);
            code(entry.details.join(u'\n'), kListIndent);
        }
    }

    void operator()(const StepsBlock &block)
    {
        int number = 0;
        for (const ReportedStep &step : block.steps) {
            item(QStringLiteral("%1.").arg(++number), {},
                 step.risk.isEmpty() ? step.text : step.text + u' ' + step.risk);
            code(step.command, kListIndent);
        }
    }

    void operator()(const QuotesBlock &block)
    {
        QVector<QVector<DocumentText>> all;
        for (const Quote &quote : block.quotes) {
            DocumentText title = printedText(quote.what, m_colors.text);
            title.letters.setFontWeight(QFont::DemiBold);
            DocumentText place = printedText(quote.place, m_colors.mutedText, 8);
            place.block.setBottomMargin(3);
            all << QList{title, place} + codeLines(quote.lines.join(u'\n'));
        }
        for (qsizetype first = 0; first < all.size(); first += 2) {
            cards(all.mid(first, 2));
        }
    }

    void operator()(const TableBlock &block)
    {
        DocumentTable table{block.heads, block.rows, {}, m_colors.divider};
        for (QStringList &row : table.rows) {
            for (QString &cell : row) {
                cell = visibleLine(cell);
            }
        }
        m_pieces.append(table);
    }

    void operator()(const GraphBlock &block)
    {
        const Incident *incident = block.incident ? &*block.incident : nullptr;
        const QImage image = paintGraph(graphPicture(m_context, incident), kGraphScale, m_colors);
        const QSizeF size = QSizeF(image.size()) / kGraphScale;
        m_pieces.append(DocumentPicture{QLatin1String(incident ? "gordian:incident-graph" : "gordian:graph"),
                                        image, size});
    }

private:
    /// The reference is valid until a piece is added.
    DocumentText &paragraph(const QString &label, const QString &text, double points = kBodyPoints)
    {
        DocumentText result = printedText(text, m_colors.text, points);
        result.lead = visibleLine(label) + QLatin1String(label.isEmpty() || text.isEmpty() ? "" : ": ");
        result.block.setTopMargin(3);
        result.block.setBottomMargin(2);
        return std::get<DocumentText>(m_pieces.emplace_back(result));
    }

    DocumentText &heading(const QString &text, int level)
    {
        static const double sizes[] = {15, 11.5, 10};
        DocumentText &result = paragraph({}, text, sizes[level - 1]);
        result.letters.setFontWeight(QFont::DemiBold);
        result.block.setTopMargin(level == 1 ? 6 : 12);
        result.block.setHeadingLevel(level);
        return result;
    }

    void item(const QString &mark, const QString &label, const QString &text)
    {
        DocumentText &result = paragraph(label, text);
        result.lead.prepend(mark + u'\t');
        result.block.setLeftMargin(kListIndent);
        result.block.setTextIndent(-kListIndent);
        result.block.setTabPositions({QTextOption::Tab(kListIndent, QTextOption::LeftTab)});
    }

    QVector<DocumentText> codeLines(const QString &text) const
    {
        DocumentText result = printedText({}, m_colors.text, 8);
        result.letters.setFontFamilies(
            {QStringLiteral("JetBrains Mono"), QFontDatabase::systemFont(QFontDatabase::FixedFont).family()});
        result.letters.setFontStyleHint(QFont::Monospace, QFont::PreferNoShaping); // no ligatures
        QVector<DocumentText> lines;
        for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
            result.text = visibleText(line);
            lines << result;
        }
        return lines;
    }

    void cards(const QVector<QVector<DocumentText>> &contents, double indent = 0)
    {
        DocumentCards row{contents, {}, indent};
        row.format.setBackground(m_colors.sunken);
        row.format.setPadding(5);
        row.format.setBorder(1);
        row.format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        row.format.setBorderBrush(m_colors.divider);
        m_pieces.append(row);
    }

    void code(const QString &text, double indent)
    {
        if (!text.isEmpty()) {
            cards({codeLines(text)}, indent);
        }
    }

    void headline(const ReportDocument &document)
    {
        const DocumentLead &lead = document.lead;
        if (!lead.caveat.isEmpty()) {
            paragraph(lead.caveat, {}).letters.setForeground(m_colors.amber);
        }
        const DocumentTag health{m_context.phrases.health(document.headline.health),
                                 document.headline.health};
        DocumentText &line = paragraph({}, {});
        for (const DocumentTag &tag : lead.tags.isEmpty() ? QList{health} : lead.tags) {
            const Health tone = tag.health.value_or(Health::Unknown);
            line.tags << (tag.isRootCause
                              ? printedTag(tag.text, Qt::white, m_colors.rootCause)
                              : printedTag(tag.text, m_colors.textOf(tone), m_colors.tintOf(tone)));
        }
        heading(lead.title, 1);
        for (const Block &block : lead.blocks) {
            std::visit(*this, block);
        }
    }

    /// HTML has these in its header.
    void subject(const ReportDocument &document)
    {
        QStringList names{m_context.investigated().title,
                          m_context.phrases.timePoint(reportTime(m_context.investigated()))};
        for (const ListEntry &node : document.nodes) {
            names << (node.label.isEmpty() ? node.text
                                           : QStringLiteral("%1 (%2)").arg(node.label, node.text));
        }
        names.removeAll(QString());
        (*this)(TextBlock{names.join(QStringLiteral(" · ")), TextEmphasis::Quiet});
    }

    void parts(const QVector<DocumentPart> &all)
    {
        for (const DocumentPart &part : all) {
            heading(part.title, 2)
                .block.setPageBreakPolicy(part.startsPage ? QTextFormat::PageBreak_AlwaysBefore
                                                          : QTextFormat::PageBreak_Auto);
            for (const Block &block : part.blocks) {
                std::visit(*this, block);
            }
        }
    }

    const ReportContext &m_context;
    const DesignTokens m_colors;
    QVector<DocumentPiece> m_pieces;
};

} // namespace

QVector<DocumentPiece> documentPieces(const ReportInput &input, const ReportOptions &options,
                                      const DesignTokens &colors)
{
    const ReportContext context(input, options);
    return PrintWriter(context, colors).write(composeDocument(context, exportDetailLevel(options)));
}

std::unique_ptr<QTextDocument> renderDocument(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    const ReportDocument composed = composeDocument(context, exportDetailLevel(options));
    auto document = std::make_unique<QTextDocument>();
    document->setUndoRedoEnabled(false);
    document->setMetaInformation(QTextDocument::DocumentTitle, visibleLine(composed.lead.taggedTitle()));
    document->setDefaultFont(QFont(QStringList{QStringLiteral("Inter"), QFont().family()}, int(kBodyPoints)));
    document->setDocumentMargin(16);
    for (DocumentPiece &piece : PrintWriter(context, lightTokens()).write(composed)) {
        if (auto *picture = std::get_if<DocumentPicture>(&piece)) {
            picture->size.scale(kPrintGraphSize.boundedTo(picture->size), Qt::KeepAspectRatio);
        }
        appendPiece(*document, piece);
    }
    return document;
}

} // namespace gordian
