// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Alternatives to logging in: open a file, paste text, try a demo; and the way to maintenance. Owned by
// the Connect page; GUI thread.

#include <QWidget>

namespace gordian::ui {

class ChoiceCard;

class OtherSourcesPanel : public QWidget {
    Q_OBJECT

public:
    explicit OtherSourcesPanel(QWidget *parent = nullptr);

signals:
    void openRequested();
    void pasteRequested();
    void demoRequested();
    void demoCaseRequested(const QString &path);
    void maintenanceMenuRequested(const QPoint &position); ///< global

private:
    void retranslate();

    void offerDemos();

    ChoiceCard *m_paste;
    ChoiceCard *m_open;
    ChoiceCard *m_maintenance;
    ChoiceCard *m_demo;
};

} // namespace gordian::ui
