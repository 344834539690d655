// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The added hosts with their live state, and details of the selected one. Owned by the Connect page;
// GUI thread; the investigation and the language outlive it.

#include "shared/nodemodel.h"

#include <QFrame>

class QAbstractItemView;
class QListView;
class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;
class NodeDetail;
class NodeEditor;
class TextLabel;

class NodesPanel : public QFrame {
    Q_OBJECT

public:
    NodesPanel(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    void refresh();
    QAbstractItemView *view() const;
    void choose(const QString &node);
    /// Opens its connection editor.
    void edit(const QString &node);
    /// Targets of the primary button.
    QStringList waitingNodes() const;

signals:
    void connectRequested();
    void retryRequested(const QString &node);
    void sudoRequested(); ///< for every node whose account is not root
    void logRequested();

private:
    void buildUi();
    void connectSignals();
    void retranslate();
    bool anyIdle() const;
    void updateButtons();
    void showDetail();
    void closeEditor();
    void selectFailedNode();
    QString chosen() const;

    Investigation &m_investigation;
    Language &m_language;
    NodeModel *m_model;
    TextLabel *m_title;
    QListView *m_view;
    NodeDetail *m_detail;
    NodeEditor *m_editor;
    QPushButton *m_connect;
    QPushButton *m_cancel;
};

} // namespace gordian::ui
