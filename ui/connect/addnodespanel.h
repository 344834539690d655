// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Host entry: typed or pasted lines, ssh config hosts or an inventory, plus login options. Owned by the
// Connect page; GUI thread.

#include "collect/collector.h"
#include "core/node.h"
#include "core/result.h"
#include "shared/livetext.h"

#include <QWidget>

class QMenu;
class QPlainTextEdit;
class QPushButton;

namespace gordian::ui {

class HostField;
class Language;
class LoginOptions;
class TextLabel;

class AddNodesPanel : public QWidget {
    Q_OBJECT

public:
    AddNodesPanel(Language &language, QWidget *parent = nullptr);

    ShellPrivileges privileges() const;
    void setPrivileges(ShellPrivileges privileges);
    void setText(const QString &text);
    void focusText();
    void addInventory(const QString &path);
    /// Whether there is something to connect to while the field is empty.
    void setHasNodes(bool hasNodes) { m_hasNodes = hasNodes; }
    enum class Intent {
        Add,
        Connect,
        Extend ///< add to the open case, even if it is a saved cluster
    };
    /// Adds the hosts in the field; lines without a host stay there.
    void submit(Intent intent);
    void offer(const gordian::Result<gordian::NodeList> &found, Intent intent = Intent::Add);
    void printSkippedHosts(const QVector<gordian::SkippedHost> &all);

signals:
    void nodesEntered(const QVector<gordian::Node> &nodes, gordian::ui::AddNodesPanel::Intent intent);
    void connectRequested(); ///< Enter: to the new hosts and all pending ones
    void analysisRequested(const QString &text);
    void scriptRequested();
    void noticePosted(const gordian::ui::LiveText &text);

private:
    void buildUi();
    void retranslate();
    void reportProblem(const QString &text);
    void previewInput();
    void pressEnter(Qt::KeyboardModifiers modifiers);
    void fillSshConfigMenu();
    void showConfigNotes();
    void applyOptions(QVector<Node> &nodes) const;

    Language &m_language;
    bool m_hasNodes = false;
    QString m_shownNotes; ///< shown once
    HostField *m_field;
    QPlainTextEdit *m_text;
    QPushButton *m_connect;
    TextLabel *m_hint;
    TextLabel *m_problem;
    QPushButton *m_analyze;
    QPushButton *m_sshConfig;
    QPushButton *m_inventory;
    QPushButton *m_showOptions;
    QMenu *m_sshMenu;
    LoginOptions *m_options;
};

} // namespace gordian::ui
