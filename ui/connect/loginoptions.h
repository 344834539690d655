// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Login options, collapsed because the defaults match ssh: identity file, jump hosts, privileges. Owned by
// AddNodesPanel; GUI thread.

#include "core/node.h"
#include "transport/transport.h"

#include <QFrame>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace gordian::ui {

class LoginOptions : public QFrame {
    Q_OBJECT

public:
    explicit LoginOptions(QWidget *parent = nullptr);

    QString identityFile() const;
    QVector<Endpoint> jumps() const; ///< as `ssh -J` takes them: hop, hop
    ShellPrivileges privileges() const;
    void setPrivileges(ShellPrivileges privileges);

signals:
    void scriptRequested();

private:
    void buildUi();
    void retranslate();

    QLabel *m_identityLabel;
    QLineEdit *m_identity;
    QPushButton *m_browse;
    QLabel *m_jumpsLabel;
    QLineEdit *m_jumps;
    QLabel *m_privilegesLabel;
    QComboBox *m_privileges;
    QCheckBox *m_networkTests;
    QPushButton *m_script;
};

} // namespace gordian::ui
