// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Checks saved clusters when they are due, and reports each new finding once. While a cluster has a schedule
// and the desktop has a tray, closing the window leaves Gordian there. Owned by main(); GUI thread; its
// arguments outlive it.

#include <QDeadlineTimer>
#include <QHash>
#include <QMenu>
#include <QSystemTrayIcon>

namespace gordian {
class ClusterChecker;
}

namespace gordian::ui {

class Language;
class MessageBar;

class ScheduledChecks : public QObject {
    Q_OBJECT

public:
    /// `messages` is a part of the window.
    ScheduledChecks(ClusterChecker &checker, const Language &language, MessageBar &messages);

    /// Also called once a minute.
    void startDueChecks();

private:
    void setTrayVisible(bool isVisible);
    void report(const QString &id);

    ClusterChecker &m_checker;
    const Language &m_language;
    MessageBar &m_messages;
    QHash<QString, QDeadlineTimer> m_pauses; ///< by cluster: a check that cannot be recorded stays due
    QMenu m_menu;
    QSystemTrayIcon m_tray;
};

} // namespace gordian::ui
