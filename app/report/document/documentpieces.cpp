// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/documentpieces.h"

#include "core/lists.h"

#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>
#include <QUrl>

#include <algorithm>

namespace gordian {

namespace {

// Sizes each column by its longest cell, within limits, so a very long command leaves space for the rest.
QVector<double> columnWidthRatios(const DocumentTable &table)
{
    constexpr qsizetype kMin = 6;
    constexpr qsizetype kMax = 60;
    QVector<double> shares;
    double whole = 0;
    for (qsizetype column = 0; column < table.heads.size(); ++column) {
        qsizetype widest = std::max(kMin, table.heads.at(column).size());
        for (const QStringList &row : table.rows) {
            widest = std::max(widest, std::min(kMax, row.value(column).size()));
        }
        shares.append(double(widest));
        whole += double(widest);
    }
    for (double &share : shares) {
        share *= 100 / whole;
    }
    return shares;
}

QTextTableFormat formatOf(const DocumentTable &table)
{
    QTextTableFormat format;
    format.setBorder(0);
    format.setBorderCollapse(true);
    format.setCellPadding(3);
    format.setHeaderRowCount(table.heads.isEmpty() ? 0 : 1);
    format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
    format.setTopMargin(table.heads.isEmpty() ? 0 : 6);
    const QVector<QTextLength> widths = mapped(
        table.shares, [](const double share) { return QTextLength(QTextLength::PercentageLength, share); });
    format.setColumnWidthConstraints(widths);
    return format;
}

void append(QTextCursor &cursor, const DocumentText &words)
{
    // Fills the empty block that starts a document or cell, or follows a table. There a heading would lose
    // its margin.
    if (cursor.atBlockStart() && words.block.headingLevel() == 0) {
        cursor.setBlockFormat(words.block);
    } else {
        cursor.insertBlock(words.block, words.letters);
    }
    for (const auto &[text, format] : words.tags) {
        cursor.insertText(text, format);
        cursor.insertText(QStringLiteral("  "), words.letters);
    }
    QTextCharFormat heavy = words.letters;
    heavy.setFontWeight(QFont::DemiBold);
    cursor.insertText(words.lead, heavy);
    cursor.insertText(words.text, words.letters);
}

void append(QTextCursor &cursor, const DocumentCards &row)
{
    const int count = int(row.cards.size());
    QTextTableFormat format;
    format.setBorder(0);
    format.setCellSpacing(count > 1 ? 3 : 0);
    format.setTopMargin(2);
    format.setBottomMargin(4);
    format.setLeftMargin(row.indent);
    format.setColumnWidthConstraints(
        QVector<QTextLength>(count, QTextLength(QTextLength::PercentageLength, 100.0 / count)));
    const QTextTable *table = cursor.insertTable(1, count, format);
    for (int column = 0; column < count; ++column) {
        QTextTableCell cell = table->cellAt(0, column);
        cell.setFormat(row.format);
        QTextCursor inside = cell.firstCursorPosition();
        for (const DocumentText &text : row.cards.at(column)) {
            append(inside, text);
        }
    }
}

void append(QTextCursor &cursor, const DocumentPicture &picture)
{
    cursor.document()->addResource(QTextDocument::ImageResource, QUrl(picture.name), picture.image);
    QTextImageFormat image;
    image.setName(picture.name);
    image.setWidth(picture.size.width());
    image.setHeight(picture.size.height());
    QTextBlockFormat centred;
    centred.setAlignment(Qt::AlignHCenter);
    cursor.insertBlock(centred);
    cursor.insertImage(image);
}

void append(QTextCursor &cursor, const DocumentTable &table)
{
    QVector<QStringList> lines = table.rows;
    if (!table.heads.isEmpty()) {
        lines.prepend(table.heads);
    }
    const int columns = int(std::max(table.heads.size(), table.shares.size()));
    if (lines.isEmpty() || columns == 0) {
        return;
    }
    const QTextTable *result = cursor.insertTable(int(lines.size()), columns, formatOf(table));
    QTextCharFormat letters;
    letters.setFontPointSize(8.5);
    QTextTableCellFormat ruled;
    ruled.setBottomBorder(1);
    ruled.setBottomBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    ruled.setBottomBorderBrush(table.lineColor);
    for (int row = 0; row < lines.size(); ++row) {
        const bool head = row == 0 && !table.heads.isEmpty();
        letters.setFontWeight(head ? QFont::DemiBold : QFont::Normal);
        for (int column = 0; column < columns; ++column) {
            result->cellAt(row, column).setFormat(ruled);
            result->cellAt(row, column)
                .firstCursorPosition()
                .insertText(lines.at(row).value(column), letters);
        }
    }
}

} // namespace

QVector<DocumentPiece> withTablesSplit(const QVector<DocumentPiece> &pieces, int rows)
{
    QVector<DocumentPiece> cut;
    for (const DocumentPiece &piece : pieces) {
        const auto *table = std::get_if<DocumentTable>(&piece);
        if (table == nullptr || table->rows.size() <= rows) {
            cut.append(piece);
            continue;
        }
        DocumentTable part{table->heads, {}, columnWidthRatios(*table), table->lineColor};
        for (qsizetype first = 0; first < table->rows.size(); first += rows) {
            part.rows = table->rows.mid(first, rows);
            cut.append(part);
            part.heads.clear();
        }
    }
    return cut;
}

void appendPiece(QTextDocument &document, const DocumentPiece &piece)
{
    QTextCursor cursor(&document);
    cursor.movePosition(QTextCursor::End);
    cursor.beginEditBlock();
    std::visit([&cursor](const auto &one) { append(cursor, one); }, piece);
    cursor.endEditBlock();
}

} // namespace gordian
