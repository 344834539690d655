// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The printable report as pieces, top to bottom. The PDF takes them all at once; a window takes a few at a
// time, because laying out a long document would block the UI for too long. Plain values; any thread.

#include "drawing/designtokens.h"
#include "report/report.h"

#include <QImage>
#include <QStringList>
#include <QTextBlockFormat>
#include <QTextCharFormat>
#include <QVector>

#include <variant>

namespace gordian {

struct DocumentText {
    QString text;
    QTextBlockFormat block;
    QTextCharFormat letters;
    QString lead = {}; ///< before the text, in bold
    QVector<std::pair<QString, QTextCharFormat>> tags = {}; ///< before the lead
};

struct DocumentPicture {
    QString name;
    QImage image;
    QSizeF size; ///< on the page
};

struct DocumentTable {
    QStringList heads; ///< empty: continues the previous table
    QVector<QStringList> rows;
    QVector<double> shares; ///< column widths in percent; empty: sized to content
    QColor lineColor = {};
};

/// Boxes of equal width, side by side.
struct DocumentCards {
    QVector<QVector<DocumentText>> cards;
    QTextTableCellFormat format;
    double indent = 0;
};

using DocumentPiece = std::variant<DocumentText, DocumentCards, DocumentPicture, DocumentTable>;

QVector<DocumentPiece> documentPieces(const ReportInput &input, const ReportOptions &options,
                                      const DesignTokens &colors = lightTokens());
/// Splits tables longer than `rows`; the parts keep their columns aligned and look like one table.
QVector<DocumentPiece> withTablesSplit(const QVector<DocumentPiece> &pieces, int rows);
/// At the end of `document`, on its thread.
void appendPiece(QTextDocument &document, const DocumentPiece &piece);

} // namespace gordian
