// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/documentpieces.h"

#include "report/document.h"
#include "report/graphpainter.h"
#include "report/graphpicture.h"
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
constexpr QColor kMutedColor(0x55, 0x55, 0x55);

QColor printColorOf(Health health)
{
    static const QRgb graphColors[] = {0x16652f, 0x7a4900, 0xa11b14, 0x43566d, 0x555555};
    return QColor(graphColors[int(health)]);
}

/// Writes the pieces of one document from top to bottom. Text goes in as text, never as markup.
class PrintWriter {
public:
    explicit PrintWriter(const ReportContext &context) : m_context(context) { }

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
        DocumentText &made = paragraph(block.label, block.text);
        made.letters.setFontWeight(block.textEmphasis == TextEmphasis::Strong ? QFont::DemiBold
                                                                              : QFont::Normal);
        made.letters.setForeground(block.textEmphasis == TextEmphasis::Quiet ? kMutedColor
                                                                             : QColor(Qt::black));
    }
    void operator()(const HeadingBlock &block) { heading(block.text, 3); }
    void operator()(const CommandBlock &block) { code(block.text, 0); }
    void operator()(const DiffBlock &block) { code(block.text, 0); }
    void operator()(const TimelineBlock &) { }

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
        for (const Quote &quote : block.quotes) {
            paragraph({}, quote.place).lead = visibleLine(quote.what) + QStringLiteral(" · ");
            code(quote.lines.join(u'\n'), 0);
        }
    }

    void operator()(const TableBlock &block)
    {
        DocumentTable table{block.heads, block.rows, {}};
        for (QStringList &row : table.rows) {
            for (QString &cell : row) {
                cell = visibleLine(cell);
            }
        }
        m_pieces.append(table);
    }

    void operator()(const GraphBlock &)
    {
        const QImage image = paintGraph(graphPicture(m_context), kGraphScale);
        const QSizeF size = QSizeF(image.size()) / kGraphScale;
        m_pieces.append(DocumentPicture{QStringLiteral("gordian:graph"), image,
                                        size.scaled(kPrintGraphSize.boundedTo(size), Qt::KeepAspectRatio)});
    }

private:
    /// The reference is valid until a piece is added.
    DocumentText &paragraph(const QString &label, const QString &text, double points = kBodyPoints)
    {
        DocumentText made;
        made.lead = visibleLine(label) + QLatin1String(label.isEmpty() || text.isEmpty() ? "" : ": ");
        made.text = visibleLine(text);
        made.block.setTopMargin(3);
        made.block.setBottomMargin(2);
        made.letters.setFontPointSize(points);
        made.letters.setForeground(QColor(Qt::black));
        return std::get<DocumentText>(m_pieces.emplace_back(made));
    }

    DocumentText &heading(const QString &text, int level)
    {
        static const double sizes[] = {15, 11.5, 10};
        DocumentText &made = paragraph({}, text, sizes[level - 1]);
        made.letters.setFontWeight(QFont::DemiBold);
        made.block.setTopMargin(level == 1 ? 2 : 11);
        made.block.setHeadingLevel(level);
        return made;
    }

    void item(const QString &mark, const QString &label, const QString &text)
    {
        DocumentText &made = paragraph(label, text);
        made.lead.prepend(mark + u'\t');
        made.block.setLeftMargin(kListIndent);
        made.block.setTextIndent(-kListIndent);
        made.block.setTabPositions({QTextOption::Tab(kListIndent, QTextOption::LeftTab)});
    }

    void code(const QString &text, double indent)
    {
        QTextBlockFormat block;
        block.setLeftMargin(indent);
        block.setBackground(QColor(0xf0, 0xf2, 0xf5));
        QTextCharFormat letters;
        letters.setFontFamilies(
            {QFontDatabase::systemFont(QFontDatabase::FixedFont).family(), QStringLiteral("monospace")});
        letters.setFontPointSize(8);
        letters.setForeground(QColor(Qt::black));
        for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
            m_pieces.append(DocumentText{visibleText(line), block, letters});
        }
    }

    void headline(const ReportDocument &document)
    {
        const Headline &said = document.headline;
        if (!said.caveat.isEmpty()) {
            paragraph(said.caveat, {}, 10.5).letters.setForeground(printColorOf(Health::Degraded));
        }
        heading(said.what, 1)
            .letters.setForeground(said.health == Health::Unknown ? QColor(Qt::black)
                                                                  : printColorOf(said.health));
        if (!said.reason().isEmpty()) {
            paragraph(said.confidenceText, said.why, 11.5);
        }
        if (!said.next.text.isEmpty()) {
            paragraph(document.nextLabel, said.next.text, 10);
            code(said.next.command, 0);
        }
        if (!said.also.isEmpty()) {
            paragraph(document.alsoLabel, said.also, 10);
        }
    }

    /// HTML has these in its header.
    void subject(const ReportDocument &document)
    {
        QStringList names{m_context.investigated().title};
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
            heading(part.title, 2);
            for (const Block &block : part.blocks) {
                std::visit(*this, block);
            }
        }
    }

    const ReportContext &m_context;
    QVector<DocumentPiece> m_pieces;
};

} // namespace

QVector<DocumentPiece> documentPieces(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    return PrintWriter(context).write(composeDocument(context, exportDetailLevel(options)));
}

std::unique_ptr<QTextDocument> renderDocument(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    const ReportDocument composed = composeDocument(context, exportDetailLevel(options));
    auto document = std::make_unique<QTextDocument>();
    document->setUndoRedoEnabled(false);
    document->setMetaInformation(QTextDocument::DocumentTitle, visibleLine(inOneLine(composed.headline)));
    document->setDocumentMargin(16);
    for (const DocumentPiece &piece : PrintWriter(context).write(composed)) {
        appendPiece(*document, piece);
    }
    return document;
}

} // namespace gordian
