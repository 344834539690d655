// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a table of the Overview page shows, in one language. Texts are untrusted. Plain values; any thread.

#include "core/fault.h"
#include "core/finding.h"

namespace gordian::ui {

/// A part of a cell.
struct TableSpan {
    enum class Style {
        Plain,
        Name,
        Muted,
        Code,
        Changed, ///< highlighted code
        Tag,
        Status, ///< the shape of `health`, and the text in its color
        Shape, ///< the shape only; the text is for screen readers
        Meter, ///< a short bar for `share`
        Bar, ///< a bar for `share` along the column's axis
    };
    QString text;
    Style style = Style::Plain;
    Health health = Health::Healthy;
    double share = 0;
};
using TableCell = QVector<TableSpan>;

struct TableRow {
    QVector<TableCell> cells;
    QString heading; ///< a line above the first cell
    QString toolTip;
    /// What the row opens: the evidence if it has any, or else the node or its component.
    SourceRef source;
    QString node;
    QString component;
    /// What the action column changes, and on which node.
    ObjectRef object;
    QString objectNode;
};

struct AxisTick {
    double share = 0;
    QString label;
};

struct TableColumn {
    QString title;
    Qt::Alignment alignment = Qt::AlignLeft;
    QVector<AxisTick> axis = {}; ///< shown instead of the title; such a column takes all spare width
    double warningShare = 0; ///< the tinted start of the axis
    bool isAction = false; ///< the last one, without a title: its cells act on their rows
};

struct TableContent {
    QString title;
    QString detail;
    QString placeholder; ///< shown if there are no rows
    QVector<TableColumn> columns;
    QVector<TableRow> rows;
};

} // namespace gordian::ui
