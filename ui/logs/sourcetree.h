// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The tree of the Logs page. Owned by the page; GUI thread; the language outlives it.

#include "logs/sourcemodel.h"

#include <QTreeView>

namespace gordian::ui {

class Language;

class SourceTree : public QTreeView {
    Q_OBJECT

public:
    explicit SourceTree(const Language &language, QWidget *parent = nullptr);

    /// See SourceModel::setSources().
    void setSources(const QVector<LogSource> &sources, const QVector<SourceMatches> &matches);
    /// Selects and reveals a source without emitting sourceSelected(); -1 selects none.
    void setCurrentSource(int source);

signals:
    void sourceSelected(int source);

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;

private:
    QString iconName(const QModelIndex &index) const;

    const Language &m_language;
    SourceModel *m_model;
    bool m_isSyncing = false;
};

} // namespace gordian::ui
