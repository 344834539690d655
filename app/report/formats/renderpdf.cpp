// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "core/productversion.h"
#include "report/reportcontext.h"
#include "report/visibletext.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

#include <cmath>

namespace gordian {

namespace {

constexpr double kTextWidth = 672; // renderDocument()'s page and its margins
constexpr double kBandHeight = 26; // header and footer, in the document's pixels

class Pages {
public:
    Pages(const ReportContext &context, QTextDocument &document, QPdfWriter &writer)
        : m_context(context),
          m_document(document),
          m_writer(writer),
          m_scale(double(writer.width()) / kTextWidth)
    {
        m_bodyHeight = double(writer.height()) / m_scale - 2 * kBandHeight;
        m_document.setPageSize(QSizeF(kTextWidth, m_bodyHeight));
        keepHeadingsWithNext();
    }

    void print()
    {
        QPainter painter(&m_writer);
        painter.scale(m_scale, m_scale);
        const int count = m_document.pageCount();
        for (int page = 0; page < count; ++page) {
            if (page > 0) {
                m_writer.newPage();
            }
            bands(painter, page + 1, count);
            body(painter, page);
        }
    }

private:
    int pageOf(const QTextBlock &block) const
    {
        const QRectF box = m_document.documentLayout()->blockBoundingRect(block);
        const QTextLayout &lines = *block.layout();
        return int((box.top() + (lines.lineCount() > 0 ? lines.lineAt(0).y() : 0)) / m_bodyHeight);
    }

    void keepHeadingsWithNext()
    {
        for (QTextBlock block = m_document.begin(); block.next().isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            if (format.headingLevel() > 1 && pageOf(block) < pageOf(block.next())) {
                format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
                QTextCursor(block).setBlockFormat(format);
            }
        }
    }

    void bands(QPainter &painter, int page, int count) const
    {
        painter.save();
        QFont font = painter.font();
        font.setPixelSize(9);
        painter.setFont(font);
        painter.setPen(QColor(0x55, 0x55, 0x55));
        const QRectF header(16, 0, kTextWidth - 32, kBandHeight - 8);
        const QRectF footer(16, m_bodyHeight + kBandHeight + 8, kTextWidth - 32, kBandHeight - 8);
        painter.drawText(header, Qt::AlignLeft | Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(visibleLine(m_context.investigated().title),
                                                          Qt::ElideRight,
                                                          static_cast<int>(kTextWidth - 180)));
        painter.drawText(header, Qt::AlignRight | Qt::AlignVCenter,
                         m_context.phrases.timePoint(reportTime(m_context.investigated())));
        painter.drawText(footer, Qt::AlignLeft | Qt::AlignVCenter,
                         QStringLiteral("Gordian %1").arg(productVersion()));
        painter.drawText(footer, Qt::AlignRight | Qt::AlignVCenter,
                         m_context.say(QT_TRANSLATE_NOOP("report", "Page %1 of %2")).arg(page).arg(count));
        painter.restore();
    }

    void body(QPainter &painter, int page) const
    {
        painter.save();
        const QRectF view(0, page * m_bodyHeight, kTextWidth, m_bodyHeight);
        painter.translate(0, kBandHeight - view.top());
        painter.setClipRect(view);
        QAbstractTextDocumentLayout::PaintContext paint;
        paint.clip = view;
        // The palette comes from the GUI; paper is white in any theme.
        paint.palette.setColor(QPalette::Text, Qt::black);
        m_document.documentLayout()->draw(&painter, paint);
        painter.restore();
    }

    const ReportContext &m_context;
    QTextDocument &m_document;
    QPdfWriter &m_writer;
    double m_scale;
    double m_bodyHeight = 0;
};

} // namespace

QByteArray renderPdf(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    const std::unique_ptr<QTextDocument> document = renderDocument(input, options);
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    {
        QPdfWriter writer(&buffer);
        writer.setPageSize(QPageSize(QPageSize::A4));
        writer.setPageMargins(QMarginsF(14, 12, 14, 12), QPageLayout::Millimeter);
        writer.setTitle(document->metaInformation(QTextDocument::DocumentTitle));
        writer.setCreator(QStringLiteral("Gordian ") + productVersion());
        Pages(context, *document, writer).print();
    }
    return bytes;
}

} // namespace gordian
