// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A filterable list of all findings. Keeps its row and scroll position on a new diagnosis, and does not
// re-sort under the pointer. Owned by the page; GUI thread.

#include "findings/findingsfilter.h"
#include "findings/findingsmodel.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QTreeView;

namespace gordian::ui {

class FindingsPanel : public QWidget {
    Q_OBJECT

public:
    explicit FindingsPanel(QWidget *parent = nullptr);

    void setFindings(const QVector<Finding> &findings, const FindingsNames &names, const Phrases &phrases);
    const FindingsFilter &filter() const { return *m_filter; }
    QTreeView *list() const { return m_list; }
    QLineEdit *field() const { return m_field; }
    /// Selected finding, or null.
    const Finding *current() const;

public slots:
    /// To the next row, or with -1 to the one before; wraps around.
    void step(int by);
    /// Resets filter, selection and scroll.
    void startFresh();
    void showAll(); ///< including the checks that passed
    void focusSearch();

signals:
    void currentChanged();
    void activated();
    void menuRequested(const gordian::Finding &finding, const QPoint &globalPosition);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void build();
    void updateCount();
    void retranslate();

    FindingsModel *m_model;
    FindingsFilter *m_filter;
    QLineEdit *m_field;
    QCheckBox *m_all;
    QLabel *m_count;
    QTreeView *m_list;
};

} // namespace gordian::ui
