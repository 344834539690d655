// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "workloads/objecttable.h"

#include "shared/labels.h"
#include "shared/style/colors.h"

#include <QHeaderView>

#include <algorithm>

namespace gordian::ui {

class ObjectTable::Model : public QAbstractTableModel {
public:
    Model(qsizetype columns, QObject *parent) : QAbstractTableModel(parent), m_heads(columns) { }

    const ObjectRow &at(int row) const { return *m_shown.at(row); }
    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_shown.size());
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_heads.size());
    }

    QVariant headerData(int section, Qt::Orientation, int role) const override
    {
        return role == Qt::DisplayRole ? m_heads.value(section) : QVariant();
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        constexpr int kStatusColumn = 3; // of a pod; the reason of an event
        const QString text = at(index.row()).cells.value(index.column());
        const bool isMarked = at(index.row()).isFailing && index.column() == kStatusColumn;
        return role == Qt::DisplayRole               ? safeText(text)
            : role == Qt::ToolTipRole                ? safeToolTip(text)
            : role == Qt::ForegroundRole && isMarked ? QVariant(tokens().textOf(Health::Failed))
                                                     : QVariant();
    }

    void setRows(const QStringList &heads, const QVector<ObjectRow> &rows, const WorkloadFilter &filter)
    {
        beginResetModel();
        m_heads = heads.isEmpty() ? m_heads : heads;
        m_rows = rows;
        m_shown.clear();
        for (const ObjectRow &row : std::as_const(m_rows)) {
            if (filter.accepts(row)) {
                m_shown.append(&row);
            }
        }
        endResetModel();
    }

    void sort(int column, Qt::SortOrder order) override
    {
        const auto precedes = [column](const ObjectRow *one, const ObjectRow *other) {
            const QString &first = one->cells.at(column);
            const QString &second = other->cells.at(column);
            return std::pair(first.toInt(), QStringView(first))
                < std::pair(second.toInt(), QStringView(second));
        };
        if (column >= 0) {
            beginResetModel();
            std::ranges::stable_sort(m_shown, [&](const ObjectRow *one, const ObjectRow *other) {
                return order == Qt::AscendingOrder ? precedes(one, other) : precedes(other, one);
            });
            endResetModel();
        }
    }

private:
    QStringList m_heads;
    QVector<ObjectRow> m_rows;
    QVector<const ObjectRow *> m_shown;
};

ObjectTable::ObjectTable(const QVector<int> &widths, QWidget *parent)
    : RowTable(parent),
      m_model(new Model(widths.size(), this))
{
    setModel(m_model);
    setColumnWidths(widths);
    horizontalHeader()->setSectionsClickable(true);
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    setSortingEnabled(true);
    connect(this, &QTableView::activated, this,
            [this](const QModelIndex &index) { emit objectActivated(m_model->at(index.row()).object); });
}

void ObjectTable::setRows(const QStringList &heads, const QVector<ObjectRow> &rows,
                          const WorkloadFilter &filter)
{
    m_model->setRows(heads, rows, filter);
    m_model->sort(horizontalHeader()->sortIndicatorSection(), horizontalHeader()->sortIndicatorOrder());
}

} // namespace gordian::ui
