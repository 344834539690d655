// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/checkcommand.h"

#include "cli/clitext.h"
#include "cli/options/argumentchecks.h"
#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/untrustedfile.h"
#include "session/clusters/clusterchecker.h"
#include "session/clusters/schedule.h"

#include <QEventLoop>
#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkReply>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// Empty without a file. No message quotes the URL.
Result<QUrl> webhookIn(const QString &path)
{
    constexpr qint64 kMaxBytes = 4096;
    QFile file(path);
    return path.isEmpty()
        ? QUrl()
        : openForReading(file)
              .and_then([&] { return readAtMost(file, kMaxBytes); })
              .and_then([&](const QByteArray &text) -> Result<QUrl> {
                  const QUrl url(QString::fromUtf8(text.trimmed()), QUrl::StrictMode);
                  if (url.host().isEmpty() || (url.scheme() != u"https" && url.scheme() != u"http")) {
                      return usageError(CliText::tr("%1 must contain one HTTP or HTTPS URL").arg(path));
                  }
                  return url;
              });
}

Result<void> post(const QUrl &url, const QByteArray &message)
{
    constexpr int kTimeoutMs = 20'000;
    QNetworkAccessManager network;
    network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    network.setTransferTimeout(kTimeoutMs);
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    const QNetworkReply *reply = network.post(request, message);
    QEventLoop loop;
    QObject::connect(reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    if (const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        status / 100 != 2) {
        return failure(ErrorCode::Malformed,
                       status > 0 ? u"HTTP %1"_s.arg(status) : reply->errorString().remove(url.path()),
                       {{u"bound"_s, u"webhook-failed"_s}});
    }
    return {};
}

Result<QVector<SavedCluster>> clustersToCheck(const ClusterStore &store, const QStringList &names)
{
    QVector<SavedCluster> wanted = names.isEmpty() ? store.list().clusters : QVector<SavedCluster>();
    wanted.removeIf(
        [](const SavedCluster &each) { return !isCheckDue(each, QDateTime::currentDateTimeUtc()); });
    for (const QString &name : names) {
        const auto cluster = store.find(name);
        if (!cluster) {
            return tl::unexpected(cluster.error());
        }
        wanted << *cluster;
    }
    return wanted;
}

Result<void> print(ClusterStore &store, const SavedCluster &cluster, Terminal &terminal,
                   const QString &language)
{
    terminal.print(QVector<TextLine>{
        {Tone::Heading, 0, u"%1: %2"_s.arg(cluster.name, cluster.history.value(0).summary.in(language))}});
    return reportNewFindings(store, cluster, Channel::Terminal, [&](const QVector<CheckFinding> &found) {
        terminal.print(mapped(found, [&](const CheckFinding &each) {
            return TextLine{each.isOutage ? Tone::Failed : Tone::Degraded, 2,
                            CliText::tr("New: %1  [%2]").arg(each.text.in(language), each.id)};
        }));
        return Result<void>();
    });
}

/// The node exporter runs as another account.
Result<void> writeTextfile(const QString &path, const QVector<SavedCluster> &clusters)
{
    return writeFile(path, prometheusText(clusters, QDateTime::currentDateTimeUtc()),
                     OverwritePolicy::Anything)
        .map([&] {
            QFile::setPermissions(path, kOwnerOnly | QFileDevice::ReadGroup | QFileDevice::ReadOther);
        });
}

ExitCode exitCodeOf(const ClusterCheck &check)
{
    return !check.hasData                  ? ExitCode::NothingDiagnosed
        : check.health == Health::Failed   ? ExitCode::Failures
        : check.health == Health::Degraded ? ExitCode::Warnings
        : check.health == Health::Healthy  ? ExitCode::NoProblems
                                           : ExitCode::PartlyDiagnosed;
}

} // namespace

ExitCode runScheduledChecks(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                            const Phrases &phrases)
{
    ClusterStore store;
    bool hasError = false;
    const auto tell = [&](const Error &error) {
        terminal.say(Terminal::harmless(phrases.error(error)));
        hasError = true;
    };
    const auto webhook = webhookIn(arguments.webhookFile);
    const auto wanted =
        webhook.and_then([&](const QUrl &) { return clustersToCheck(store, arguments.targets); });
    if (!wanted) {
        tell(wanted.error());
        return ExitCode::UsageOrInternal;
    }
    DefaultTransportFactory transports(sshSettings(arguments));
    ClusterChecker checker(store, plugins, transports);
    QEventLoop loop;
    QStringList checked;
    QObject::connect(&checker, &ClusterChecker::failed, &loop, tell);
    QObject::connect(&checker, &ClusterChecker::checked, &loop, [&](const QString &id) { checked << id; });
    QObject::connect(&checker, &ClusterChecker::stateChanged, &loop, &QEventLoop::quit);
    for (checker.check(mapped(*wanted, &SavedCluster::id), arguments.networkTests); checker.isBusy();) {
        loop.exec();
    }
    const ClusterList all = store.list(); // the worst first
    std::ranges::for_each(all.unreadable, tell);
    ExitCode code = ExitCode::NoProblems;
    for (const SavedCluster &cluster : all.clusters) {
        if (checked.contains(cluster.id)) {
            print(store, cluster, terminal, phrases.language()).map_error(tell);
            code = code == ExitCode::NoProblems ? exitCodeOf(cluster.history.value(0)) : code;
        }
        // Also for a check that the window has made, or whose delivery has failed.
        if (!webhook->isEmpty() && (checked.contains(cluster.id) || cluster.schedule.minutes > 0)) {
            reportNewFindings(store, cluster, Channel::Webhook, [&](const QVector<CheckFinding> &found) {
                return post(*webhook, webhookMessage(cluster, found, phrases.language()));
            }).map_error(tell);
        }
    }
    if (!arguments.textfile.isEmpty()) {
        writeTextfile(arguments.textfile, all.clusters).map_error(tell);
    }
    return hasError ? ExitCode::UsageOrInternal : code;
}

} // namespace gordian
