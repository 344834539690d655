// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Details of one host: login result and privileges, or the layer that failed and what to do. A changed host
// key is reported here, with both keys and the line, and cannot be dismissed. Owned by NodesPanel; GUI
// thread.

#include "core/case.h"

#include <QWidget>

class QPushButton;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;
class TextLabel;

class NodeDetail : public QWidget {
    Q_OBJECT

public:
    NodeDetail(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    void showNode(const QString &node);

signals:
    void retryRequested();
    void commandApproved(const QString &command);
    void editRequested();
    void removeRequested();
    void sudoRequested();
    void logRequested();

private:
    void buildUi();
    void retranslate();
    void showFailure(const ConnectFailure &failure);
    void showRoute(const Node &node);
    void showSession(const NodeRecord &record);
    void setTexts(const QString &title, const QString &advice, const QString &detail);
    QString changedKeyText(const ConnectFailure &failure) const;
    QString accountText(const NodeRecord &record) const;
    QString sessionText(const NodeRecord &record) const;
    void copy() const;

    Investigation &m_investigation;
    Language &m_language;
    QString m_node;
    QString m_command; ///< displayed and awaiting approval
    TextLabel *m_title;
    TextLabel *m_advice;
    TextLabel *m_detail;
    QPushButton *m_approve;
    QPushButton *m_retry;
    QPushButton *m_sudo;
    QPushButton *m_edit;
    QPushButton *m_remove;
    QPushButton *m_copy;
    QPushButton *m_log;
};

} // namespace gordian::ui
