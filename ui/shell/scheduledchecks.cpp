// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/scheduledchecks.h"

#include "core/lists.h"
#include "session/clusters/clusterchecker.h"
#include "session/clusters/schedule.h"
#include "session/clusters/webhook.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/onworker.h"
#include "shared/preferences.h"
#include "shared/style/icons.h"

#include <QGuiApplication>
#include <QTimer>

namespace gordian::ui {

ScheduledChecks::ScheduledChecks(ClusterChecker &checker, const Language &language, MessageBar &messages)
    : m_checker(checker),
      m_language(language),
      m_messages(messages)
{
    const auto showWindow = [window = messages.window()] {
        window->show();
        window->raise();
        window->activateWindow();
    };
    m_menu.addAction(QString(), this, showWindow);
    m_menu.addAction(QString(), this, [] {
        QGuiApplication::setQuitOnLastWindowClosed(true);
        QCoreApplication::quit();
    });
    connect(&m_tray, &QSystemTrayIcon::messageClicked, this, showWindow);
    connect(&m_tray, &QSystemTrayIcon::activated, this,
            [showWindow](QSystemTrayIcon::ActivationReason reason) {
                if (reason == QSystemTrayIcon::Trigger) {
                    showWindow();
                }
            });
    connect(&checker.store(), &ClusterStore::changed, this, &ScheduledChecks::startDueChecks,
            Qt::QueuedConnection);
    auto *clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, &ScheduledChecks::startDueChecks);
    clock->start(std::chrono::minutes(1));
    QTimer::singleShot(std::chrono::seconds(1), this,
                       &ScheduledChecks::startDueChecks); // after the first paint
}

void ScheduledChecks::startDueChecks()
{
    // The files of many large clusters take too long to read on this thread.
    const int reading = ++m_readings;
    onWorker(
        this, [directory = m_checker.store().directory()] { return ClusterStore(directory).list(); },
        [this, reading](const ClusterList &all) {
            if (reading == m_readings) {
                reportUnreadable(all.unreadable);
                attendTo(all.clusters);
            }
        });
}

void ScheduledChecks::attendTo(const QVector<SavedCluster> &clusters)
{
    m_scheduled.clear();
    for (const SavedCluster &cluster : clusters) {
        if (cluster.schedule.minutes > 0) {
            m_scheduled << cluster.id;
            // The check may have been that of gordianctl.
            const auto show = [&](const QVector<CheckFinding> &found) {
                notify(cluster.name, found);
                return Result<void>();
            };
            if (const auto shown = reportNewFindings(m_checker.store(), cluster, Channel::Desktop, show);
                !shown) {
                m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(shown.error()));
            }
        }
        if (cluster.schedule.minutes > 0 && cluster.schedule.usesWebhook) {
            sendToWebhook(cluster);
        }
        if (isCheckDue(cluster, QDateTime::currentDateTimeUtc()) && m_pauses.value(cluster.id).hasExpired()) {
            m_pauses.insert(cluster.id, QDeadlineTimer(std::chrono::minutes(kMinScheduleMinutes)));
            m_checker.check({cluster.id}, networkTestsEnabled());
        }
    }
    setTrayVisible(!(m_scheduled + m_stopped).isEmpty() && QSystemTrayIcon::isSystemTrayAvailable());
}

/// Its checks have stopped, which nobody sees while the window is closed.
void ScheduledChecks::reportUnreadable(const QVector<UnreadableCluster> &clusters)
{
    const QStringList known = std::exchange(m_stopped, {});
    for (const UnreadableCluster &each : clusters) {
        if (m_scheduled.contains(each.id)) {
            announce(m_language.errorText(each.error));
        }
        if (m_scheduled.contains(each.id) || known.contains(each.id)) {
            m_stopped << each.id;
        }
    }
}

void ScheduledChecks::sendToWebhook(const SavedCluster &cluster)
{
    QDeadlineTimer &pause = m_webhookPauses[cluster.id];
    if (!pause.hasExpired()
        || newFindings(cluster, Channel::Webhook, QDateTime::currentDateTimeUtc()).isEmpty()) {
        return;
    }
    pause.setRemainingTime(std::chrono::minutes(kMinScheduleMinutes));
    const auto send = [id = cluster.id, directory = m_checker.store().directory(),
                       language = m_language.code()] {
        ClusterStore store(directory);
        return readWebhookUrl(store.webhookFile(id)).and_then([&](const QUrl &url) {
            // Read again: an earlier delivery may have ended since the list was read.
            return store.read(id).and_then(
                [&](const SavedCluster &now) { return sendNewFindings(store, now, url, language); });
        });
    };
    onWorker(this, send, [this, id = cluster.id](const Result<void> &sent) {
        if (sent) {
            m_webhookPauses.remove(id);
        } else {
            m_messages.showMessage(MessageBar::Kind::Problem, m_language.errorText(sent.error()));
        }
    });
}

void ScheduledChecks::setTrayVisible(bool isVisible)
{
    if (isVisible) {
        m_menu.actions().first()->setText(tr("Open Gordian"));
        m_menu.actions().last()->setText(tr("Quit"));
        m_tray.setIcon(programIcon());
        m_tray.setToolTip(tr("Gordian checks the saved clusters on schedule"));
        m_tray.setContextMenu(&m_menu);
    }
    if (isVisible == m_tray.isVisible()) {
        return;
    }
    m_tray.setVisible(isVisible);
    QGuiApplication::setQuitOnLastWindowClosed(!isVisible);
    if (!isVisible && m_messages.window()->isHidden()) {
        QCoreApplication::quit(); // nothing would be left to open it with
    }
}

void ScheduledChecks::notify(const QString &name, const QVector<CheckFinding> &found)
{
    const auto text = [&language = m_language, name, found] {
        const QString first = safeText(name + QStringLiteral(": ") + found.first().text.in(language.code()));
        return found.size() == 1 ? first : tr("%1 (and %n more)", nullptr, int(found.size() - 1)).arg(first);
    };
    announce(text);
}

void ScheduledChecks::announce(const std::function<QString()> &text)
{
    m_messages.showMessage(MessageBar::Kind::Problem, text);
    if (m_tray.isVisible()) {
        // Notification servers interpret markup.
        m_tray.showMessage(tr("New finding"), text().replace(u'<', u'‹'), QSystemTrayIcon::Warning);
    }
}

} // namespace gordian::ui
