// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Sources as a tree by node and component, with sizes or match counts. Owned by its view; GUI thread.

#include "logs/logsearch.h"

#include <QAbstractItemModel>

namespace gordian::ui {

class SourceModel : public QAbstractItemModel {
    Q_OBJECT

public:
    struct Item {
        QString title;
        int source = -1; ///< -1 for a node or component
        LogSource::Kind kind = LogSource::Kind::Command;
        qint64 bytes = 0;
        int matches = 0;
        int parent = -1;
        int row = 0;
        QVector<int> children;
    };

    using QAbstractItemModel::QAbstractItemModel;

    /// Unless `matches` is empty, it has one entry per source, and only sources with matches are shown.
    void setSources(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches);
    const Item &item(const QModelIndex &index) const { return m_items.at(qsizetype(index.internalId())); }
    QModelIndex indexOfSource(int source) const;
    qsizetype itemCount() const { return m_items.size() - 1; }

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent = {}) const override { return int(item(parent).children.size()); }
    int columnCount(const QModelIndex & = {}) const override { return 1; }
    QVariant data(const QModelIndex &index, int role) const override;

private:
    int addItem(int parent, const QString &title);
    QModelIndex indexOfItem(qsizetype id) const;

    QVector<Item> m_items = QVector<Item>(1); ///< the invisible root first
};

} // namespace gordian::ui
