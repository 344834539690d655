// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The collection as a table with a row per node. Rows are inserted and updated in place, never reordered, so
// that nothing moves under the pointer. Owned by its view; GUI thread.

#include "shared/nodemodel.h"

#include <QAbstractTableModel>
#include <QVector>

namespace gordian::ui {

/// The components of a node that are in one state.
struct ComponentTally {
    Health health = Health::Unknown;
    bool isCause = false;
    QString state;
    QStringList names;
    friend bool operator==(const ComponentTally &, const ComponentTally &) = default;
};

struct CollectRow {
    QString id;
    QString name;
    Health health = Health::Unknown;
    bool waitsForUser = false;
    bool isUnreachable = false; ///< `status` is the reason and replaces the other cells
    QString status;
    QString advice; ///< suggested action
    int commands = 0;
    int percent = -1; ///< -1 unless it is being collected
    QVector<ComponentTally> components; ///< the worst first
    QString time;
    QString bytes;
    friend bool operator==(const CollectRow &, const CollectRow &) = default;
};

class CollectModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column {
        NodeColumn,
        StatusColumn,
        ComponentsColumn,
        CommandsColumn,
        TimeColumn,
        BytesColumn,
        ColumnCount
    };

    using QAbstractTableModel::QAbstractTableModel;

    void setRows(const QVector<CollectRow> &rows);
    const QVector<CollectRow> &rows() const { return m_rows; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override; ///< also NodeModel::IdRole
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static QString cellText(const CollectRow &row, int column);
    static QString description(const CollectRow &row, int column);
    int rowOf(const QString &id) const;

    QVector<CollectRow> m_rows;
};

} // namespace gordian::ui
