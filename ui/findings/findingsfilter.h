// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Filters findings: a row must contain all filter words, and healthy rows appear only on request. Sorted
// worst first; sorting pauses while held, so that nothing moves under the pointer. GUI thread.

#include <QSortFilterProxyModel>
#include <QStringList>

namespace gordian::ui {

class FindingsFilter : public QSortFilterProxyModel {
    Q_OBJECT

public:
    enum class Show { NeedsAttention, All };

    explicit FindingsFilter(QObject *parent = nullptr);

    void setFilterText(const QString &text);
    void setShow(Show show);
    void setFrozen(bool held);

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override;
    bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    QStringList m_words;
    Show m_show = Show::NeedsAttention;
};

} // namespace gordian::ui
