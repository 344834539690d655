// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/clusters/webhook.h"

#include "core/json.h"
#include "core/untrustedfile.h"
#include "report/report.h"
#include "session/clusters/schedule.h"

#include <QEventLoop>
#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QTimer>

namespace gordian {

using namespace Qt::StringLiterals;

Result<QUrl> parseWebhookUrl(const QString &text)
{
    const QUrl url(text.trimmed(), QUrl::StrictMode);
    if (url.host().isEmpty() || (url.scheme() != u"https" && url.scheme() != u"http")) {
        return failure(ErrorCode::Malformed, {}, {{u"bound"_s, u"webhook-url"_s}});
    }
    return url;
}

Result<QUrl> readWebhookUrl(const QString &path)
{
    constexpr qint64 kMaxBytes = 4096;
    QFile file(path);
    return openForReading(file)
        .and_then([&] { return readAtMost(file, kMaxBytes); })
        .and_then([](const QByteArray &text) { return parseWebhookUrl(QString::fromUtf8(text)); });
}

QByteArray webhookMessage(const SavedCluster &cluster, const QVector<CheckFinding> &findings,
                          const QString &language)
{
    const ClusterCheck check = cluster.history.value(0);
    QString text = u"%1: %2"_s.arg(cluster.name, check.summary.in(language));
    for (const CheckFinding &each : findings) {
        text += u"\n- "_s + each.text.in(language);
    }
    // Pods can write parts of it, and must not be able to mention a channel or disguise a link.
    text = text.toHtmlEscaped()
               .replace(u"&quot;"_s, u"\""_s)
               .replace(u'@', u"@\u200b"_s)
               .replace(u"]("_s, u"] ("_s);
    const auto finding = [&](const CheckFinding &each) {
        return Json{{"id", each.id}, {"text", each.text.in(language)}, {"isOutage", each.isOutage}};
    };
    return compactJson({{"schema", "gordian.findings/1"},
                        {"text", text},
                        {"cluster", cluster.name},
                        {"time", check.snapshot.time.toString(Qt::ISODate)},
                        {"findings", jsonArray(findings, finding)}});
}

Result<void> postToWebhook(const QUrl &url, const QByteArray &message)
{
    constexpr int kTimeoutMs = 20'000;
    QNetworkAccessManager network;
    network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    QNetworkReply *reply = network.post(request, message);
    reply->setReadBufferSize(1); // only the status matters
    QEventLoop loop;
    QObject::connect(reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
    QObject::connect(reply, &QNetworkReply::metaDataChanged, &loop, &QEventLoop::quit);
    QTimer::singleShot(kTimeoutMs, reply, &QNetworkReply::abort);
    loop.exec();
    if (const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        status / 100 != 2) {
        return failure(ErrorCode::Malformed,
                       status > 0 ? u"HTTP %1"_s.arg(status) : reply->errorString().remove(url.path()),
                       {{u"bound"_s, u"webhook-failed"_s}});
    }
    return {};
}

Result<void> sendNewFindings(ClusterStore &store, const SavedCluster &cluster, const QUrl &url,
                             const QString &language)
{
    return reportNewFindings(store, cluster, Channel::Webhook, [&](const QVector<CheckFinding> &found) {
        return postToWebhook(url, webhookMessage(cluster, found, language));
    });
}

Result<void> saveSchedule(ClusterStore &store, const QString &id, const CheckSchedule &wanted,
                          const QString &webhookUrl)
{
    const QString file = store.webhookFile(id);
    const auto writeUrl = [&](const QUrl &url) {
        return writeFile(file, url.toEncoded(), OverwritePolicy::Anything);
    };
    const auto change = [&](SavedCluster &stored) {
        if (stored.schedule.minutes != wanted.minutes) {
            setInterval(stored.schedule, wanted.minutes, QDateTime::currentDateTimeUtc());
        }
        stored.schedule.reportsOnlyOutages = wanted.reportsOnlyOutages;
        stored.schedule.usesWebhook = wanted.usesWebhook;
    };
    return (wanted.usesWebhook ? parseWebhookUrl(webhookUrl).and_then(writeUrl) : Result<void>())
        .and_then([&] { return store.update(id, change); })
        .transform([&](const SavedCluster &stored) {
            if (!stored.schedule.usesWebhook) {
                QFile::remove(file);
            }
        });
}

} // namespace gordian
