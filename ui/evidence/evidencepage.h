// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The part of an artifact that is in the editor at a time, so that 100 MB, or one line of 100 MB, cost no
// more than a page. Pure functions over a LineIndex; any thread.

#include "evidence/lineindex.h"

#include <QStringList>

#include <optional>

namespace gordian::ui {

struct PageLimits {
    int lines = 2000;
    qsizetype bytes = 160 * 1024; ///< a page is highlighted on the GUI thread
    qsizetype lineBytes = 4096; ///< per line
    std::optional<QVector<int>> only; ///< lines that pass the filter, ascending; nullopt: all
    bool isBrief = false; ///< log lines are formatted by briefLine()

    /// The first line from `line` on that is shown; beyond all lines if there is none.
    int shownFrom(int line) const;
    /// The last line up to `line` that is shown; 0 if there is none.
    int shownUpTo(int line) const;
};

/// A range of 1-based lines, both inclusive; empty when first > last.
struct LineRange {
    int first = 1;
    int last = 0;
    bool isEmpty() const { return first > last; }
    bool contains(int line) const { return line >= first && line <= last; }
    friend bool operator==(const LineRange &, const LineRange &) = default;
};

struct EvidencePage {
    LineRange range;
    QStringList lines; ///< visible text, one per artifact line
    QVector<int> numbers; ///< of these lines
    int truncatedLines = 0; ///< number of lines truncated for display
};

/// The page of `within` that starts at `from`.
EvidencePage pageFrom(const LineIndex &index, const LineRange &within, int from, const PageLimits &limits);
/// The page containing `line`, with some lines before it.
EvidencePage pageAround(const LineIndex &index, const LineRange &within, int line, const PageLimits &limits);
/// The page that ends at `last`.
EvidencePage pageUpTo(const LineIndex &index, const LineRange &within, int last, const PageLimits &limits);

} // namespace gordian::ui
