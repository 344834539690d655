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

/// A name that is not found does not keep the others from being checked.
QStringList clustersToCheck(const ClusterStore &store, const QStringList &names,
                            const std::function<void(const Error &)> &tell)
{
    QVector<SavedCluster> wanted = names.isEmpty() ? store.list().clusters : QVector<SavedCluster>();
    wanted.removeIf(
        [](const SavedCluster &each) { return !isCheckDue(each, QDateTime::currentDateTimeUtc()); });
    for (const QString &name : names) {
        if (const auto cluster = store.find(name)) {
            wanted << *cluster;
        } else {
            tell(cluster.error());
        }
    }
    return mapped(wanted, &SavedCluster::id);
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

/// A full disk has no room for a new file, but the old one has its block.
Result<void> overwriteInPlace(const QString &path, const QByteArray &text, const Error &why)
{
    QFile file(path);
    const bool isWritten = file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly | QIODevice::Unbuffered)
        && file.write(text) == text.size() && file.resize(text.size());
    if (!isWritten && file.isOpen()) {
        file.resize(0); // an old result must not pass for this one
    }
    return isWritten ? Result<void>() : std::unexpected(why);
}

/// `missed`: the IDs of clusters that were to be checked, and were not. They and the unreadable ones have no
/// result, which is exported as not healthy.
Result<void> writeTextfile(const QString &path, const ClusterList &all, const QStringList &missed)
{
    QVector<SavedCluster> clusters = all.clusters;
    for (SavedCluster &cluster : clusters) {
        if (missed.contains(cluster.id) && !cluster.history.isEmpty()) {
            cluster.history.first().health = Health::Unknown;
        }
    }
    for (const UnreadableCluster &each : all.unreadable) {
        // The node exporter rejects a file with the same series twice.
        const QString name = findBy(clusters, each.name, &SavedCluster::name) ? each.id : each.name;
        clusters.emplace_back().name = name;
    }
    const QByteArray text = prometheusText(clusters, QDateTime::currentDateTimeUtc());
    const auto written = writeFile(path, text, OverwritePolicy::Anything);
    if (!written) {
        return written.error().code == ErrorCode::UnrelatedFile
            ? written
            : overwriteInPlace(path, text, written.error());
    }
    // The node exporter runs as another account.
    QFile::setPermissions(path, kOwnerOnly | QFileDevice::ReadGroup | QFileDevice::ReadOther);
    return {};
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
    QVector<Error> errors;
    const auto tell = [&](const Error &error) {
        if (!errors.contains(error)) {
            terminal.say(Terminal::harmless(phrases.error(error)));
            errors << error;
        }
    };
    const auto report = [&](const auto &result) {
        if (!result) {
            tell(result.error());
        }
    };
    const auto given = arguments.webhookFile.isEmpty() ? QUrl() : readWebhookUrl(arguments.webhookFile);
    report(given);
    const Result<QUrl> webhook = given.value_or(QUrl());
    QStringList missed = clustersToCheck(store, arguments.targets, tell);
    for (const Error &warning : store.list().warnings) {
        terminal.say(Terminal::harmless(phrases.error(warning)));
    }
    DefaultTransportFactory transports(sshSettings(arguments));
    ClusterChecker checker(store, plugins, transports);
    QEventLoop loop;
    QStringList checked;
    QObject::connect(&checker, &ClusterChecker::failed, &loop, tell);
    QObject::connect(&checker, &ClusterChecker::checked, &loop, [&](const QString &id) {
        checked << id;
        missed.removeAll(id);
    });
    QObject::connect(&checker, &ClusterChecker::stateChanged, &loop, &QEventLoop::quit);
    for (checker.check(QStringList(missed), arguments.networkTests); checker.isBusy();) {
        loop.exec();
    }
    const ClusterList all = store.list(); // the worst first
    std::ranges::for_each(all.unreadable, tell, &UnreadableCluster::error);
    ExitCode code = ExitCode::NoProblems;
    for (const SavedCluster &cluster : all.clusters) {
        if (checked.contains(cluster.id)) {
            report(print(store, cluster, terminal, phrases.language()));
            code = code == ExitCode::NoProblems ? exitCodeOf(cluster.history.value(0)) : code;
        }
        // Also for a check that the window has made, or whose delivery has failed.
        if ((!webhook->isEmpty() || cluster.schedule.usesWebhook)
            && (checked.contains(cluster.id) || cluster.schedule.minutes > 0)) {
            const auto url =
                cluster.schedule.usesWebhook ? readWebhookUrl(store.webhookFile(cluster.id)) : webhook;
            report(url ? sendNewFindings(store, cluster, *url, phrases.language())
                       : std::unexpected(url.error()));
        }
    }
    if (!arguments.textfile.isEmpty()) {
        report(writeTextfile(arguments.textfile, all, missed));
    }
    return errors.isEmpty() ? code : ExitCode::UsageOrInternal;
}

void exportMissedChecks(const Arguments &arguments, Terminal &terminal, const Phrases &phrases)
{
    if (arguments.textfile.isEmpty()) {
        return;
    }
    const ClusterStore store;
    const auto tell = [&](const Error &error) { terminal.say(Terminal::harmless(phrases.error(error))); };
    const QStringList missed = clustersToCheck(store, arguments.targets, tell);
    if (const auto written = writeTextfile(arguments.textfile, store.list(), missed); !written) {
        tell(written.error());
    }
}

} // namespace gordian
