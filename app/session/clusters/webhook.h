// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Sends the findings of a saved cluster to a webhook. Its URL is a credential, so no error quotes it. Any
// thread; sending blocks for up to 20 s.

#include "session/clusters/clusterstore.h"

#include <QUrl>

namespace gordian {

/// Errors: Malformed unless it is one HTTP or HTTPS URL.
Result<QUrl> parseWebhookUrl(const QString &text);
/// The same, from a file.
Result<QUrl> readWebhookUrl(const QString &path);

/// With a member `text`, which the incoming webhooks of Slack, Mattermost and Rocket.Chat display.
QByteArray webhookMessage(const SavedCluster &cluster, const QVector<CheckFinding> &findings,
                          const QString &language);
/// Follows no redirect. Errors: any answer but 2xx.
Result<void> postToWebhook(const QUrl &url, const QByteArray &message);

/// Posts the findings that no webhook has received yet, if there are any. On the thread of `store`.
Result<void> sendNewFindings(ClusterStore &store, const SavedCluster &cluster, const QUrl &url,
                             const QString &language);

/// Saves the interval and the notification settings of `wanted`. The URL counts only if it uses a webhook.
Result<void> saveSchedule(ClusterStore &store, const QString &id, const CheckSchedule &wanted,
                          const QString &webhookUrl);

} // namespace gordian
