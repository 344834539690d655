// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The search field and its results, over the top of the window. Deletes itself when closed; GUI thread.

#include "shell/frame/searchindex.h"

#include <QFrame>

class QLineEdit;
class QTreeWidget;

namespace gordian::ui {

class SearchPopup : public QFrame {
    Q_OBJECT

public:
    SearchPopup(SearchIndex index, QWidget *window);

signals:
    void chosen(const gordian::ui::SearchResult &result); ///< after it has closed

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void listResults();
    void chooseCurrent();

    SearchIndex m_index;
    QVector<SearchResult> m_results;
    QLineEdit *m_query;
    QTreeWidget *m_list;
};

} // namespace gordian::ui
