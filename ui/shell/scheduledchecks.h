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

#include <functional>

namespace gordian {
class ClusterChecker;
struct CheckFinding;
struct SavedCluster;
struct UnreadableCluster;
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
    void reportUnreadable(const QVector<UnreadableCluster> &clusters);
    void sendToWebhook(const SavedCluster &cluster);
    void notify(const QString &name, const QVector<CheckFinding> &found);
    void announce(const std::function<QString()> &text);

    ClusterChecker &m_checker;
    const Language &m_language;
    MessageBar &m_messages;
    QHash<QString, QDeadlineTimer> m_pauses; ///< by cluster: a check that did not run stays due
    QHash<QString, QDeadlineTimer> m_webhookPauses; ///< by cluster: during a delivery, and after a failed one
    QStringList m_scheduled; ///< the clusters that had a schedule when they were last read
    QStringList m_stopped; ///< those that have become unreadable since; they keep Gordian in the tray
    int m_readings = 0; ///< of the store; only the latest one counts
    QMenu m_menu;
    QSystemTrayIcon m_tray;
};

} // namespace gordian::ui
