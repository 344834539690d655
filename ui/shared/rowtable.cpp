// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/rowtable.h"

#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>

namespace gordian::ui {

void RowTableDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    const DesignTokens colors = tokens();
    QStyleOptionViewItem cell(option);
    initStyleOption(&cell, index);
    painter->save();
    painter->setClipRect(cell.rect, Qt::IntersectClip);
    if (cell.state.testFlag(QStyle::State_Selected)) {
        painter->fillRect(cell.rect, colors.accentTint);
    }
    if (index.row() + 1 < index.model()->rowCount()) {
        painter->fillRect(cell.rect.adjusted(0, cell.rect.height() - 1, 0, 0), colors.divider);
    }
    painter->setRenderHint(QPainter::Antialiasing);
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    if (view && view->hasFocus() && view->currentIndex().row() == index.row()) {
        painter->setPen(QPen(colors.accent, 2));
        painter->drawRoundedRect(1, cell.rect.top() + 1, view->viewport()->width() - 2,
                                 cell.rect.height() - 2, 4, 4);
    }
    const QVariant foreground = index.data(Qt::ForegroundRole);
    painter->setPen(foreground.isValid() ? foreground.value<QColor>() : colors.text);
    painter->setFont(cell.font);
    cell.rect.adjust(kSpaceLg, 0, -kSpaceXs, -1);
    paintContent(*painter, cell);
    painter->restore();
}

void RowTableDelegate::paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const
{
    // Wrapping between words wastes part of a line.
    const bool wraps = cell.features.testFlag(QStyleOptionViewItem::WrapText);
    const int width = wraps ? cell.rect.width() * 3 / 2 : cell.rect.width();
    painter.drawText(cell.rect, Qt::AlignVCenter | (wraps ? Qt::TextWordWrap : Qt::TextSingleLine),
                     cell.fontMetrics.elidedText(cell.text, cell.textElideMode, width));
}

RowTable::RowTable(QWidget *parent) : QTableView(parent)
{
    setProperty("rows", true);
    setItemDelegate(new RowTableDelegate(this));
    setWordWrap(false);
    setShowGrid(false);
    setTextElideMode(Qt::ElideMiddle);
    setTabKeyNavigation(false);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    verticalHeader()->hide();
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
}

void RowTable::setColumnWidths(const QVector<int> &digits)
{
    m_digits = digits;
    applySizes();
}

void RowTable::applySizes()
{
    verticalHeader()->setDefaultSectionSize(wordWrap() ? 2 * fontMetrics().height() + kSpaceSm
                                                       : fontMetrics().height() + kSpaceLg);
    for (int column = 0; column < m_digits.size(); ++column) {
        const int digits = m_digits.at(column);
        horizontalHeader()->setSectionResizeMode(
            column, digits > 0 ? QHeaderView::Interactive : QHeaderView::Stretch);
        if (digits > 0) {
            setColumnWidth(column, digits * fontMetrics().horizontalAdvance(u'0') + kSpaceLg + kSpaceXs);
        }
    }
}

void RowTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        applySizes();
    }
}

void RowTable::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    viewport()->update(); // the focus ring spans the row
}

} // namespace gordian::ui
