// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The read-only table of every page. Rows have one height and only the visible cells are read, so the cost of
// showing it does not depend on their number. Owned by its parent; GUI thread.

#include <QStyledItemDelegate>
#include <QTableView>

#include <functional>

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
    virtual QMargins padding(int column) const;
};

class RowTable : public QTableView {
    Q_OBJECT

public:
    struct Rows {
        QStringList titles; ///< one per column
        qsizetype count = 0;
        /// Must own what it reads. A cell without a tooltip gets its text as one.
        std::function<QVariant(int row, int column, int role)> data;
        QStringList rowTitles = {}; ///< of a matrix
    };

    explicit RowTable(QWidget *parent = nullptr);

    /// Clears the selection, and keeps the sort order. Has no effect after setModel().
    void resetRows(Rows rows);
    /// The same in place: the selection and the widgets in cells stay. Not for a sortable table.
    void updateRows(Rows rows);
    void updateTexts(const QStringList &titles,
                     const QVector<QStringList> &rows); ///< updateRows() for plain texts
    void makeSortable(); ///< by a click on a title

    /// In digit widths, so that columns follow the zoom; 0: a share of the remaining space.
    void setColumnWidths(const QVector<int> &digits);
    /// Instead of setColumnWidths(): asks for `widths` in pixels, and for the height of up to `visibleRows`.
    /// Spare width goes to the `stretched` column, or to all if it is -1.
    void requestSize(const QVector<int> &widths, int visibleRows, int stretched = -1);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;

private:
    class Model;

    void applySizes();
    void fitColumns();

    Model *m_rowModel;
    QVector<int> m_digits;
    QVector<int> m_widths;
    int m_visibleRows = 0; ///< 0: no size was requested
    int m_stretched = -1;
};

} // namespace gordian::ui
