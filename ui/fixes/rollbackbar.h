// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Offers the rollback preview of applied fixes, and the recoveries, while no fix is shown. Owned by the Fix
// page; GUI thread.

#include <QWidget>

class QPushButton;

namespace gordian::ui {

class FixRunPresenter;

class RollbackBar : public QWidget {
    Q_OBJECT

public:
    explicit RollbackBar(FixRunPresenter &presenter, QWidget *parent = nullptr);

public slots:
    void refresh();

signals:
    void recoveryRequested();

private:
    void showMenu();

    FixRunPresenter &m_presenter;
    QPushButton *m_button;
    QPushButton *m_recover;
};

} // namespace gordian::ui
