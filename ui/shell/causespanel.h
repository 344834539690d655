// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Every cause that Gordian can name, to search and to read: the pages of `gordianctl causes`. A window of its
// own that stops nobody. Owned by the main window; GUI thread; the knowledge outlives it.

#include "report/causepage.h"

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
