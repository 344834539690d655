// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/cellpainter.h"

#include "report/visibletext.h"
#include "shared/pill.h"
#include "shared/style/healthstyle.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace gordian::ui {

namespace {

void paintBar(QPainter &painter, const QRect &box, double length, double thickness, const QColor &color)
{
    painter.setBrush(color);
    painter.drawRoundedRect(QRectF(box.left(), box.center().y() + 1 - thickness / 2, length, thickness),
                            thickness / 2, thickness / 2);
}

} // namespace

CellPainter::CellPainter(const QPalette &palette)
    : m_palette(palette),
      m_colors(tokens(palette)),
      m_body(fontFor(FontRole::Body)),
      m_name(fontFor(FontRole::Medium)),
      m_small(fontFor(FontRole::Small)),
      m_code(fontFor(FontRole::Mono)),
      m_line(QFontMetrics(m_body).height())
{
}

const QFont &CellPainter::fontOf(const TableSpan &span) const
{
    switch (span.style) {
    case TableSpan::Style::Name:
        return m_name;
    case TableSpan::Style::Muted:
    case TableSpan::Style::Meter:
    case TableSpan::Style::Bar:
        return m_small;
    case TableSpan::Style::Code:
    case TableSpan::Style::Changed:
        return m_code;
    default:
        return m_body;
    }
}

QColor CellPainter::colorOf(const TableSpan &span) const
{
    switch (span.style) {
    case TableSpan::Style::Name:
        return m_colors.text;
    case TableSpan::Style::Muted:
        return m_colors.mutedText;
    case TableSpan::Style::Changed:
        return m_colors.amber;
    case TableSpan::Style::Status:
        return m_colors.textOf(span.health);
    default:
        return m_colors.secondaryText;
    }
}

int CellPainter::decorationWidth(const TableSpan &span) const
{
    switch (span.style) {
    case TableSpan::Style::Changed:
        return 2 * kSpaceXs;
    case TableSpan::Style::Status:
        return m_line + kSpaceXs;
    case TableSpan::Style::Meter:
        return 3 * m_line;
    case TableSpan::Style::Bar:
        return 12 * m_line;
    default:
        return 0;
    }
}

int CellPainter::spanWidth(const TableSpan &span) const
{
    if (span.style == TableSpan::Style::Tag) {
        return pillSize(span.text).width();
    }
    if (span.style == TableSpan::Style::Shape) {
        return m_line - 2;
    }
    return decorationWidth(span) + QFontMetrics(fontOf(span)).horizontalAdvance(visibleLine(span.text)) + 1;
}

int CellPainter::width(const TableCell &cell) const
{
    return std::accumulate(cell.begin(), cell.end(), -kSpaceSm, [this](int sum, const TableSpan &span) {
        return sum + kSpaceSm + spanWidth(span);
    });
}

/// Leaves room for a date after the longest bar.
int CellPainter::axisPosition(const QRect &box, double share) const
{
    return box.left() + int(std::clamp(share, 0.0, 1.0) * (box.width() - 6 * m_line));
}

void CellPainter::paintSpan(QPainter &painter, QRect box, const TableSpan &span) const
{
    const auto centered = [&](int length, int height) {
        return QRect(box.left(), box.top() + (box.height() - height) / 2, length, height);
    };
    int indent = decorationWidth(span);
    painter.setPen(Qt::NoPen);
    switch (span.style) {
    case TableSpan::Style::Tag:
        paintPill(painter, centered(box.width(), pillSize(span.text).height()), PillTone::Accent, span.text);
        return;
    case TableSpan::Style::Shape:
    case TableSpan::Style::Status:
        paintHealth(painter, centered(m_line - 2, m_line - 2), span.health, m_palette);
        break;
    case TableSpan::Style::Changed:
        painter.setBrush(m_colors.amberTint);
        painter.drawRoundedRect(centered(box.width(), m_line + 2), kSpaceXs, kSpaceXs);
        indent = kSpaceXs;
        break;
    case TableSpan::Style::Meter:
        paintBar(painter, box, indent - kSpaceSm, 4, m_colors.divider);
        paintBar(painter, box, (indent - kSpaceSm) * std::min(span.share, 1.0), 4,
                 span.health == Health::Healthy ? m_colors.accent : m_colors.iconOf(span.health));
        break;
    case TableSpan::Style::Bar: {
        const int length = std::max(6, axisPosition(box, span.share) - box.left());
        const QColor color = m_colors.iconOf(span.health);
        paintBar(painter, box, length, 6, span.share > 1 ? mix(color, m_colors.panel, 0.5) : color);
        indent = length + kSpaceSm;
        const int label = spanWidth(span) - decorationWidth(span);
        painter.fillRect(centered(label + kSpaceSm, m_line).translated(length, 0),
                         painter.background()); // over the grid
        break;
    }
    default:
        break;
    }
    if (span.style != TableSpan::Style::Shape) {
        box.setLeft(box.left() + indent);
        painter.setFont(fontOf(span));
        painter.setPen(colorOf(span));
        painter.drawText(
            box, Qt::AlignVCenter | Qt::TextSingleLine,
            painter.fontMetrics().elidedText(visibleLine(span.text), Qt::ElideMiddle, box.width()));
    }
}

void CellPainter::paint(QPainter &painter, QRect box, const TableCell &cell, Qt::Alignment alignment) const
{
    QVector<int> widths;
    for (const TableSpan &span : cell) {
        widths.append(span.style == TableSpan::Style::Bar ? box.width()
                                                          : std::min(spanWidth(span), box.width()));
    }
    int spare =
        box.width() - std::accumulate(widths.cbegin(), widths.cend(), kSpaceSm * int(cell.size() - 1));
    for (; spare < 0 && !widths.isEmpty(); ++spare) {
        --*std::ranges::max_element(widths);
    }
    box.translate(alignment.testFlag(Qt::AlignRight) ? spare : 0, 0);
    painter.setRenderHint(QPainter::Antialiasing);
    for (qsizetype i = 0; i < cell.size(); ++i) {
        box.setWidth(widths.at(i));
        paintSpan(painter, box, cell.at(i));
        box.translate(box.width() + kSpaceSm, 0);
    }
}

void CellPainter::paintGrid(QPainter &painter, const QRect &box, const TableColumn &column) const
{
    painter.fillRect(box.left(), box.top(), axisPosition(box, column.warningShare) - box.left(), box.height(),
                     m_colors.amberTint);
    for (const AxisTick &tick : column.axis) {
        painter.fillRect(axisPosition(box, tick.share), box.top(), 1, box.height(), m_colors.divider);
    }
    painter.fillRect(box.left(), box.top(), 1, box.height(), m_colors.stroke);
}

void CellPainter::paintTitle(QPainter &painter, const QRect &box, const TableColumn &column) const
{
    if (column.axis.isEmpty()) {
        paint(painter, box, {TableSpan{column.title, TableSpan::Style::Muted}}, column.alignment);
        return;
    }
    int widest = 0;
    for (const AxisTick &tick : column.axis) {
        widest = std::max(widest, spanWidth({tick.label, TableSpan::Style::Muted}));
    }
    const qsizetype step =
        1 + (widest + kSpaceXs) * column.axis.size() / std::max(1, axisPosition(box, 1) - box.left());
    for (qsizetype i = 0; i < column.axis.size(); i += step) {
        const AxisTick &tick = column.axis.at(i);
        paintSpan(painter, {axisPosition(box, tick.share), box.top(), widest, box.height()},
                  {tick.label, TableSpan::Style::Muted});
    }
}

} // namespace gordian::ui
