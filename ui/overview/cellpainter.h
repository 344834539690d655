// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Measures and paints the cells of the overview's tables. Create it again when the font or the palette
// changes. GUI thread.

#include "overview/tablecontent.h"
#include "shared/style/colors.h"

#include <QFont>

class QPainter;

namespace gordian::ui {

class CellPainter {
public:
    explicit CellPainter(const QPalette &palette);

    int width(const TableCell &cell) const;
    /// If the cell does not fit, its widest spans are elided.
    void paint(QPainter &painter, QRect box, const TableCell &cell, Qt::Alignment alignment) const;
    void paintGrid(QPainter &painter, const QRect &box, const TableColumn &column) const;
    void paintTitle(QPainter &painter, const QRect &box, const TableColumn &column) const;

private:
    const QFont &fontOf(const TableSpan &span) const;
    QColor colorOf(const TableSpan &span) const;
    int decorationWidth(const TableSpan &span) const;
    int spanWidth(const TableSpan &span) const;
    int axisPosition(const QRect &box, double share) const;
    void paintSpan(QPainter &painter, QRect box, const TableSpan &span) const;

    QPalette m_palette;
    DesignTokens m_colors;
    QFont m_body;
    QFont m_name;
    QFont m_small;
    QFont m_code;
    int m_line; ///< the height of body text; decorations scale with it
};

} // namespace gordian::ui
