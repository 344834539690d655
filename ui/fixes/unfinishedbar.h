// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Unfinished fixes, including those from earlier runs, one row each with its actions, shown above every page.
// Created by the Fix page; GUI thread.

#include "fixes/run/fixrunpresenter.h"

#include <QFrame>

class QPushButton;
class QVBoxLayout;

namespace gordian::ui {

class UnfinishedBar : public QFrame {
    Q_OBJECT

public:
    explicit UnfinishedBar(FixRunPresenter &presenter, QWidget *parent = nullptr);

public slots:
    void refresh();

signals:
    /// The fix has resumed, or its rollback is previewed.
    void runResumed();

private:
    void addLine(const FixRunPresenter::UnfinishedRun &run);
    QPushButton *addButton(QLayout &row, const QString &name, const QString &objectName, const QString &text);
    void confirmDismissal(const QString &id, const QString &text);

    FixRunPresenter &m_presenter;
    QVBoxLayout *m_lines;
};

} // namespace gordian::ui
