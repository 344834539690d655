// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A read-only table that fills a Panel: rows of one height between dividers, so the cost of showing it does
// not depend on their number. Owned by its parent; GUI thread.

#include <QStyledItemDelegate>
#include <QTableView>

namespace gordian::ui {

/// Paints the background, divider and focus ring of a RowTable cell, then its content.
class RowTableDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const final;

protected:
    /// The elided text, on two lines if the table wraps. `cell.rect` excludes the padding; pen and font are
    /// set.
    virtual void paintContent(QPainter &painter, const QStyleOptionViewItem &cell) const;
};

class RowTable : public QTableView {
    Q_OBJECT

public:
    explicit RowTable(QWidget *parent = nullptr);

    /// In digit widths, so that columns follow the zoom; 0: a share of the remaining space. Needs a model.
    void setColumnWidths(const QVector<int> &digits);

protected:
    void changeEvent(QEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;

private:
    void applySizes();

    QVector<int> m_digits;
};

} // namespace gordian::ui
