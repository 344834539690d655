// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/evidencepage.h"

#include "evidence/logline.h"
#include "shared/exacttext.h"

#include <algorithm>
#include <limits>

namespace gordian::ui {

namespace {

QString shownLine(const LineIndex &index, int number, qsizetype cut, bool *didTruncate)
{
    const qsizetype whole = index.length(number);
    QByteArray bytes = index.line(number, cut);
    if (whole <= cut && bytes.endsWith('\r')) {
        bytes.chop(1); // a Windows line end, not a carriage return that overwrites
    }
    QString text = exactText(bytes);
    *didTruncate = whole > cut;
    if (*didTruncate) {
        text += QStringLiteral(" … (+%1)").arg(whole - cut);
    }
    return text;
}

/// The numbers of the lines on the page that starts at `from`.
QVector<int> pageLines(const LineIndex &index, const LineRange &within, int from, const PageLimits &limits)
{
    QVector<int> lines;
    qsizetype bytes = 0;
    for (int line = limits.shownFrom(from); line <= within.last && lines.size() < limits.lines;
         line = limits.shownFrom(line + 1)) {
        bytes += std::min(index.length(line), limits.lineBytes);
        if (bytes > limits.bytes && !lines.isEmpty()) {
            break;
        }
        lines << line;
    }
    return lines;
}

/// The first line of the page that ends at `last`.
int pageStart(const LineIndex &index, const LineRange &within, int last, const PageLimits &limits)
{
    int first = limits.shownUpTo(std::min(last, within.last));
    qsizetype bytes = 0;
    for (int lines = 1; limits.shownUpTo(first - 1) >= within.first && lines < limits.lines; ++lines) {
        const int before = limits.shownUpTo(first - 1);
        bytes += std::min(index.length(before), limits.lineBytes);
        if (bytes > limits.bytes * 3 / 4) {
            break;
        }
        first = before;
    }
    return first;
}

} // namespace

int PageLimits::shownFrom(int line) const
{
    if (!only) {
        return line;
    }
    const auto found = std::lower_bound(only->cbegin(), only->cend(), line);
    return found == only->cend() ? std::numeric_limits<int>::max() : *found;
}

int PageLimits::shownUpTo(int line) const
{
    if (!only) {
        return line;
    }
    const auto behind = std::upper_bound(only->cbegin(), only->cend(), line);
    return behind == only->cbegin() ? 0 : *(behind - 1);
}

EvidencePage pageFrom(const LineIndex &index, const LineRange &within, int from, const PageLimits &limits)
{
    EvidencePage page;
    page.range.first = std::clamp(from, within.first, std::max(within.first, within.last));
    page.range.last = page.range.first - 1;
    page.numbers = pageLines(index, within, page.range.first, limits);
    for (const int line : std::as_const(page.numbers)) {
        bool didTruncate = false;
        const QString text = shownLine(index, line, limits.lineBytes, &didTruncate);
        page.lines << (limits.isBrief ? briefLine(text) : text);
        page.truncatedLines += didTruncate ? 1 : 0;
        page.range.last = line;
    }
    return page;
}

EvidencePage pageUpTo(const LineIndex &index, const LineRange &within, int last, const PageLimits &limits)
{
    return pageFrom(index, within, pageStart(index, within, last, limits), limits);
}

EvidencePage pageAround(const LineIndex &index, const LineRange &within, int line, const PageLimits &limits)
{
    if (pageLines(index, within, within.first, limits).contains(line)) {
        return pageFrom(index, within, within.first, limits);
    }
    PageLimits before = limits;
    before.lines = limits.lines / 4;
    before.bytes = limits.bytes / 4;
    return pageFrom(index, within, pageStart(index, within, line, before), limits);
}

} // namespace gordian::ui
