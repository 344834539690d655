// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Checks saved clusters when they are due, and reports each new finding once. While a cluster has a schedule
// and the desktop has a tray, closing the window leaves Gordian there. Owned by main(); GUI thread; its
// arguments outlive it.

#include <QDateTime>
#include <QDeadlineTimer>
#include <QHash>
#include <QMenu>
#include <QSystemTrayIcon>

namespace gordian {
class ClusterChecker;
struct CheckFinding;
struct SavedCluster;
} // namespace gordian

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
    void attendTo(const QVector<SavedCluster> &clusters);
    void sendToWebhook(const SavedCluster &cluster);
    void notify(const QString &name, const QVector<CheckFinding> &found);

    ClusterChecker &m_checker;
    const Language &m_language;
    MessageBar &m_messages;
    QHash<QString, QDeadlineTimer> m_pauses; ///< by cluster: a check that cannot be recorded stays due
    QHash<QString, QDeadlineTimer> m_webhookPauses; ///< by cluster: during a delivery, and after a failed one
    QHash<QString, QDateTime> m_announced; ///< by cluster: its check, in case that cannot be recorded
    int m_readings = 0; ///< of the store; only the latest one counts
    QMenu m_menu;
    QSystemTrayIcon m_tray;
};

} // namespace gordian::ui
