// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shown above all pages while a node is watched: its name, status and a stop button. Owned by the main
// window; GUI thread; its arguments outlive it.

#include <QFrame>

class QPushButton;

namespace gordian {
class Investigation;
class NodeWatch;
} // namespace gordian

namespace gordian::ui {

class TextLabel;

class WatchBar : public QFrame {
    Q_OBJECT

public:
    WatchBar(NodeWatch &watch, const Investigation &investigation, QWidget *parent = nullptr);

private:
    void refresh();
    QString watchStatusText() const;

    NodeWatch &m_watch;
    const Investigation &m_investigation;
    TextLabel *m_text;
    QPushButton *m_stop;
};

} // namespace gordian::ui
