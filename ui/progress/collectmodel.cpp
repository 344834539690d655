// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/collectmodel.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/style/healthstyle.h"

#include <algorithm>

namespace gordian::ui {

int CollectModel::rowOf(const QString &id) const
{
    return indexWhere(m_rows, [&](const auto &row) { return row.id == id; });
}

void CollectModel::setRows(const QVector<CollectRow> &rows)
{
    for (int row = int(m_rows.size()) - 1; row >= 0; --row) {
        const auto same = [&](const CollectRow &wanted) { return wanted.id == m_rows.at(row).id; };
        if (std::ranges::none_of(rows, same)) {
            beginRemoveRows({}, row, row);
            m_rows.removeAt(row);
            endRemoveRows();
        }
    }
    for (const CollectRow &wanted : rows) {
        const int row = rowOf(wanted.id);
        if (row < 0) {
            const int end = int(m_rows.size());
            beginInsertRows({}, end, end);
            m_rows.append(wanted);
            endInsertRows();
        } else if (m_rows.at(row) != wanted) {
            m_rows[row] = wanted;
            emit dataChanged(index(row, 0), index(row, columnCount() - 1));
        }
    }
}

int CollectModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int CollectModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString CollectModel::cellText(const CollectRow &row, int column)
{
    switch (column) {
    case NodeColumn:
        return row.name;
    case StatusColumn:
        return row.status;
    case ComponentsColumn: {
        const QStringList counts = mapped(row.components, [](const ComponentTally &tally) {
            return tally.state + u' ' + QString::number(tally.names.size());
        });
        return counts.isEmpty() ? tr("Not checked") : counts.join(QStringLiteral(", "));
    }
    case CommandsColumn:
        return QString::number(row.commands);
    case TimeColumn:
        return row.time;
    default:
        return row.isUnreachable ? QString() : row.bytes; // the Retry button is there
    }
}

QString CollectModel::description(const CollectRow &row, int column)
{
    QStringList lines{cellText(row, column)};
    if (column == NodeColumn) {
        lines << healthMeaning(row.health);
    } else if (row.isUnreachable) {
        lines << row.advice;
    } else if (column == ComponentsColumn) {
        for (const ComponentTally &tally : row.components) {
            lines << tally.state + QStringLiteral(": ") + tally.names.join(QStringLiteral(", "));
        }
    }
    return lines.join(u'\n');
}

QVariant CollectModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const CollectRow &row = m_rows.at(index.row());
    switch (role) {
    case Qt::DisplayRole:
        return cellText(row, index.column());
    case Qt::ToolTipRole:
        return safeToolTip(description(row, index.column()));
    case Qt::AccessibleTextRole:
        return description(row, index.column());
    case NodeModel::IdRole:
        return row.id;
    default:
        return {};
    }
}

QVariant CollectModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Node"), tr("Status"), tr("Components"), tr("Commands"), tr("Time"), tr("Output")}
        .value(section);
}

} // namespace gordian::ui
