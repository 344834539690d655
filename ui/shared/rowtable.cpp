// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/rowtable.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>

#include <algorithm>
#include <numeric>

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
    const QVariant foreground = index.data(Qt::ForegroundRole);
    painter->setPen(foreground.isValid() ? foreground.value<QColor>() : colors.text);
    painter->setFont(cell.font);
    painter->setBackground(cell.state.testFlag(QStyle::State_Selected) ? colors.accentTint : colors.panel);
    cell.rect -= padding(index.column()) + QMargins(0, 0, 0, 1);
    paintContent(*painter, cell);
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    if (view && view->hasFocus() && view->currentIndex().row() == index.row()) {
        painter->setPen(QPen(colors.accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(1, option.rect.top() + 1, view->viewport()->width() - 2,
                                 option.rect.height() - 2, 4, 4);
    }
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

QMargins RowTableDelegate::padding(int /*column*/) const
{
    return {kSpaceLg, 0, kSpaceXs, 0};
}

class RowTable::Model : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_order.size());
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_rows.titles.size());
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid()) {
            return {};
        }
        QVariant value = m_rows.data(m_order.at(index.row()), index.column(), role);
        if (role == Qt::ToolTipRole && !value.isValid()) {
            const QString text = index.data().toString();
            return text.isEmpty() ? text : safeToolTip(text);
        }
        return value;
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        const QString text =
            (orientation == Qt::Horizontal ? m_rows.titles : m_rows.rowTitles).value(section);
        if (role == Qt::ToolTipRole && !m_rows.rowTitles.isEmpty()) {
            return safeToolTip(text); // a matrix elides its titles
        }
        return role == Qt::DisplayRole ? QVariant(safeText(text)) : QVariant();
    }

    void sort(int column, Qt::SortOrder order) override
    {
        m_sortColumn = column;
        m_sortOrder = order;
        beginResetModel();
        applyOrder();
        endResetModel();
    }

    void replace(Rows rows)
    {
        beginResetModel();
        take(std::move(rows));
        applyOrder();
        endResetModel();
    }

    void update(Rows rows)
    {
        const int before = rowCount({});
        const int after = int(rows.count);
        if (after < before) {
            beginRemoveRows({}, after, before - 1);
            take(std::move(rows));
            endRemoveRows();
        } else if (after > before) {
            beginInsertRows({}, before, after - 1);
            take(std::move(rows));
            endInsertRows();
        } else {
            take(std::move(rows));
        }
        const int last = columnCount({}) - 1;
        emit headerDataChanged(Qt::Horizontal, 0, last);
        if (after > 0) {
            emit dataChanged(index(0, 0), index(after - 1, last));
        }
    }

private:
    void take(Rows rows)
    {
        m_rows = std::move(rows);
        m_order.resize(m_rows.count);
        std::ranges::iota(m_order, 0);
    }

    /// Numbers by value, other texts by their characters.
    void applyOrder()
    {
        if (m_sortColumn < 0 || m_sortColumn >= m_rows.titles.size()) {
            return;
        }
        const auto keys = mapped(std::views::iota(0, rowCount({})), [this](int row) {
            const QString text = m_rows.data(row, m_sortColumn, Qt::DisplayRole).toString();
            return std::pair(text.toInt(), text);
        });
        std::ranges::stable_sort(m_order, [&](int one, int other) {
            return m_sortOrder == Qt::AscendingOrder ? keys.at(one) < keys.at(other)
                                                     : keys.at(other) < keys.at(one);
        });
    }

    Rows m_rows;
    QVector<int> m_order; ///< for each shown row, its number in `m_rows`
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
};

RowTable::RowTable(QWidget *parent) : QTableView(parent), m_rowModel(new Model(this))
{
    setModel(m_rowModel);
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

void RowTable::resetRows(Rows rows)
{
    const bool hasNewColumns = rows.titles.size() != m_rowModel->columnCount({});
    m_rowModel->replace(std::move(rows));
    if (hasNewColumns) {
        applySizes();
    }
}

void RowTable::updateRows(Rows rows)
{
    if (rows.titles.size() == m_rowModel->columnCount({})) {
        m_rowModel->update(std::move(rows));
    } else {
        resetRows(std::move(rows));
    }
}

void RowTable::updateTexts(const QStringList &titles, const QVector<QStringList> &rows)
{
    const auto describe = [rows](int row, int column, int role) {
        return role == Qt::DisplayRole ? QVariant(rows.at(row).at(column)) : QVariant();
    };
    updateRows({titles, rows.size(), describe});
}

void RowTable::makeSortable()
{
    horizontalHeader()->setSectionsClickable(true);
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    setSortingEnabled(true);
}

void RowTable::setColumnWidths(const QVector<int> &digits)
{
    m_digits = digits;
    applySizes();
}

void RowTable::requestSize(const QVector<int> &widths, int visibleRows, int stretched)
{
    m_widths = widths;
    m_visibleRows = visibleRows;
    m_stretched = stretched;
    fitColumns();
    updateGeometries(); // the scroll ranges
    updateGeometry();
}

QSize RowTable::sizeHint() const
{
    if (m_visibleRows == 0) {
        return QTableView::sizeHint();
    }
    const int header = horizontalHeader()->isHidden() ? 0 : horizontalHeader()->sizeHint().height();
    const int rows = std::min(m_visibleRows, model()->rowCount());
    return {std::reduce(m_widths.begin(), m_widths.end()),
            header + rows * verticalHeader()->defaultSectionSize() + kSpaceSm};
}

QSize RowTable::minimumSizeHint() const
{
    return m_visibleRows == 0 ? QTableView::minimumSizeHint() : QSize(0, sizeHint().height());
}

void RowTable::fitColumns()
{
    int spare = std::max(0, viewport()->width() - std::reduce(m_widths.cbegin(), m_widths.cend()));
    for (int column = 0; column < m_widths.size(); ++column) {
        const int sharers = m_stretched < 0 ? int(m_widths.size()) - column : 1;
        const int extra = m_stretched < 0 || column == m_stretched ? spare / sharers : 0;
        setColumnWidth(column, m_widths.at(column) + extra);
        spare -= extra;
    }
}

void RowTable::applySizes()
{
    if (m_digits.isEmpty()) {
        return;
    }
    verticalHeader()->setDefaultSectionSize(wordWrap() ? 2 * fontMetrics().height() + kSpaceSm
                                                       : fontMetrics().height() + kSpaceLg);
    for (int column = 0; column < m_digits.size() && column < horizontalHeader()->count(); ++column) {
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

void RowTable::resizeEvent(QResizeEvent *event)
{
    fitColumns();
    QTableView::resizeEvent(event);
}

void RowTable::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    viewport()->update(); // the focus ring spans the row
}

} // namespace gordian::ui
