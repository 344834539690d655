// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/checkcommand.h"

#include "cli/clitext.h"
#include "core/lists.h"
#include "core/overallhealth.h"
#include "core/untrustedfile.h"
#include "session/clusters/clusterchecker.h"
#include "session/clusters/schedule.h"
#include "session/clusters/webhook.h"

#include <QEventLoop>
#include <QFile>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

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
    const auto webhook = arguments.webhookFile.isEmpty() ? QUrl() : readWebhookUrl(arguments.webhookFile);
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
        if ((!webhook->isEmpty() || cluster.schedule.usesWebhook)
            && (checked.contains(cluster.id) || cluster.schedule.minutes > 0)) {
            (cluster.schedule.usesWebhook ? readWebhookUrl(store.webhookFile(cluster.id)) : webhook)
                .and_then(
                    [&](const QUrl &url) { return sendNewFindings(store, cluster, url, phrases.language()); })
                .map_error(tell);
        }
    }
    if (!arguments.textfile.isEmpty()) {
        writeTextfile(arguments.textfile, all.clusters).map_error(tell);
    }
    return hasError ? ExitCode::UsageOrInternal : code;
}

} // namespace gordian
