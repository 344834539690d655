// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A searchable reference of every cause Gordian detects: the pages of `gordianctl causes`. Non-modal. Owned
// by the main window; GUI thread; the knowledge base outlives it.

#include "report/document/causepage.h"

#include <QDialog>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace gordian::ui {

class CausesPanel : public QDialog {
    Q_OBJECT

public:
    /// `language`: a code as Phrases takes it.
    CausesPanel(const KnowledgeBase &knowledge, const QString &language, QWidget *parent);

    void search(const QString &text);

private:
    void buildUi();
    void listCauses(const QString &search);
    void showCurrent();
    void follow(const QUrl &link);

    const KnowledgeBase &m_knowledge;
    Phrases m_phrases;
    QLineEdit *m_search;
    QListWidget *m_list;
    QTextBrowser *m_page;
};

} // namespace gordian::ui
