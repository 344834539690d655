// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "cli/commands/clusterscommand.h"

#include "cli/clitext.h"
#include "cli/targetnodes.h"
#include "session/clusters/schedule.h"
#include "transport/config/sshline.h"

namespace gordian {

namespace {

QMap<SudoMode, ShellPrivileges> privilegesBySudoMode()
{
    return {{SudoMode::IfPasswordless, ShellPrivileges::SudoIfPasswordless},
            {SudoMode::Ask, ShellPrivileges::SudoPassword},
            {SudoMode::Never, ShellPrivileges::Account}};
}

QVector<TextLine> clusterCheckLines(const QString &title, const ClusterCheck &check, const Phrases &phrases)
{
    const QMap<Health, Tone> tones{
        {Health::Failed, Tone::Failed}, {Health::Degraded, Tone::Degraded}, {Health::Healthy, Tone::Healthy}};
    QVector<TextLine> lines{{tones.value(check.health, Tone::Heading), 0,
                             title + QStringLiteral(": ") + check.summary.in(phrases.language())},
                            {Tone::Plain, 2, check.detail.in(phrases.language())}};
    for (const QString &change : changeLines(check, phrases)) {
        lines.append({Tone::Plain, 2, change});
    }
    return lines;
}

QVector<TextLine> scheduleLines(const SavedCluster &cluster, const Phrases &phrases)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QString interval = phrases.duration(cluster.schedule.minutes * 60'000LL);
    QVector<TextLine> lines;
    if (isCheckMissed(cluster, now)) {
        lines.append(
            {Tone::Degraded, 2, CliText::tr("A scheduled check was missed. Interval: %1").arg(interval)});
    } else if (cluster.schedule.minutes > 0) {
        lines.append({Tone::Plain, 2, CliText::tr("Interval of scheduled checks: %1").arg(interval)});
    }
    for (const Silence &each : cluster.schedule.silences) {
        if (now < each.until) {
            lines.append({Tone::Plain, 2,
                          CliText::tr("Silenced until %1: %2 (%3)")
                              .arg(phrases.timePoint(each.until), each.finding, each.reason)});
        }
    }
    return lines;
}

Result<void> changeSchedule(ClusterStore &store, const Arguments &arguments, Terminal &terminal,
                            const Phrases &phrases)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto change = [&](SavedCluster &cluster) {
        if (arguments.command == Command::ClustersSchedule) {
            setInterval(cluster.schedule, *arguments.minutes, now);
        } else {
            addSilence(cluster.schedule,
                       {arguments.targets.last(), arguments.reason, now.addSecs(*arguments.minutes * 60LL)});
        }
    };
    return store.find(arguments.targets.first())
        .and_then([&](const SavedCluster &cluster) { return store.update(cluster.id, change); })
        .transform([&](const SavedCluster &cluster) {
            terminal.print(scheduleLines(cluster, phrases));
            if (arguments.minutes > 0) {
                terminal.say(arguments.command == Command::ClustersSchedule
                                 ? CliText::tr("Checks run while Gordian is open, or when a timer runs "
                                               "gordianctl clusters check.")
                                 : CliText::tr("An outage is reported even if it is silenced."));
            }
        });
}

QVector<TextLine> savedClusterLines(const SavedCluster &cluster, const Phrases &phrases)
{
    QVector<TextLine> lines{{Tone::Heading, 0, CliText::tr("%1: not checked yet").arg(cluster.name)}};
    if (!cluster.history.isEmpty()) {
        lines = clusterCheckLines(cluster.name, cluster.history.first(), phrases);
        lines.append(
            {Tone::Plain, 2,
             CliText::tr("Last check: %1").arg(phrases.timePoint(cluster.history.first().snapshot.time))});
    }
    const ClusterSnapshot &known = cluster.lastKnown;
    if (!known.kubernetesVersion.isEmpty()) {
        lines.append({Tone::Plain, 2,
                      QStringLiteral("Kubernetes %1 %2").arg(known.kubernetesVersion, known.distribution)});
    }
    if (known.certificateExpiry.isValid()) {
        lines.append({Tone::Plain, 2,
                      CliText::tr("Next certificate expiry: %1 (%2)")
                          .arg(phrases.timePoint(known.certificateExpiry), known.certificateName)});
    }
    lines += scheduleLines(cluster, phrases);
    QStringList nodes;
    for (const Node &node : cluster.nodes) {
        nodes << node.endpoint.display();
    }
    lines.append({Tone::Plain, 2, CliText::tr("Nodes: %1").arg(nodes.join(QStringLiteral(", ")))});
    return lines;
}

ExitCode listClusters(const ClusterList &all, Terminal &terminal, const Phrases &phrases)
{
    for (const SavedCluster &cluster : all.clusters) {
        terminal.print(savedClusterLines(cluster, phrases));
    }
    for (const Error &warning : all.warnings) {
        terminal.say(phrases.error(warning));
    }
    for (const UnreadableCluster &each : all.unreadable) {
        terminal.say(phrases.error(each.error));
        terminal.say(
            Terminal::harmless(CliText::tr("To remove it: gordianctl clusters remove %1").arg(each.name)));
    }
    if (all.clusters.isEmpty() && all.unreadable.isEmpty()) {
        terminal.say(CliText::tr("No saved clusters. Add one with: gordianctl clusters add NAME NODE..."));
    }
    return all.unreadable.isEmpty() ? ExitCode::NoProblems : ExitCode::UsageOrInternal;
}

Result<void> addCluster(ClusterStore &store, Arguments arguments, Terminal &terminal, const Phrases &phrases)
{
    const QString name = arguments.targets.takeFirst();
    auto nodes = nodesToDiagnose(arguments, terminal, phrases);
    if (!nodes) {
        return std::unexpected(nodes.error());
    }
    for (Node &node : *nodes) {
        node.identityFile =
            node.identityFile.isEmpty() ? arguments.identityFiles.value(0) : node.identityFile;
        node.sshConfigFile = node.sshConfigFile.isEmpty() ? arguments.sshConfigFile : node.sshConfigFile;
        node.jumps = hasProxyRoute(node) ? node.jumps : arguments.jumps;
    }
    return store.add(name, *nodes, privilegesBySudoMode().value(arguments.sudo))
        .transform([&](const SavedCluster &) {
            terminal.say(CliText::tr("Saved. To check it: gordianctl diagnose --cluster %1").arg(name));
        });
}

void printClusterHistory(const SavedCluster &cluster, Terminal &terminal, const Phrases &phrases)
{
    if (cluster.history.isEmpty()) {
        terminal.say(CliText::tr("%1: not checked yet").arg(cluster.name));
    }
    for (const ClusterCheck &check : cluster.history) {
        terminal.print(clusterCheckLines(phrases.timePoint(check.snapshot.time), check, phrases));
    }
}

} // namespace

ExitCode runClusters(const Arguments &arguments, Terminal &terminal, const Phrases &phrases)
{
    ClusterStore store;
    Result<void> done;
    switch (arguments.command) {
    case Command::ClustersAdd:
        done = addCluster(store, arguments, terminal, phrases);
        break;
    case Command::ClustersRemove:
        done = store.removeByName(arguments.targets.first());
        break;
    case Command::ClustersHistory:
        done = store.find(arguments.targets.first()).transform([&](const SavedCluster &cluster) {
            printClusterHistory(cluster, terminal, phrases);
        });
        break;
    case Command::ClustersSchedule:
    case Command::ClustersSilence:
        done = changeSchedule(store, arguments, terminal, phrases);
        break;
    default:
        return listClusters(store.list(), terminal, phrases);
    }
    if (!done) {
        terminal.say(phrases.error(done.error()));
    }
    return done ? ExitCode::NoProblems : ExitCode::UsageOrInternal;
}

Arguments withClusterDefaults(Arguments arguments, const SavedCluster &cluster)
{
    if (arguments.sudo == SudoMode::IfPasswordless && !arguments.sudoPasswordFd
        && !arguments.connectionWords.contains(u"--sudo")) {
        arguments.sudo = privilegesBySudoMode().key(cluster.privileges);
    }
    return arguments;
}

void printClusterChanges(const ClusterCheck &check, const Arguments &arguments, Terminal &terminal,
                         const Phrases &phrases)
{
    const QString title = CliText::tr("Changed since the last check:");
    const QStringList changes = changeLines(check, phrases);
    QString text = arguments.verbose ? QStringLiteral("\n%1\n  %2").arg(title, changes.join(u"\n  "))
                                     : QStringLiteral("%1 %2").arg(title, changes.join(u"; "));
    if (const int columns = terminal.screen().columns;
        !arguments.verbose && columns > 0 && text.size() > columns) {
        text = text.left(columns - 1) + u'…';
    }
    if (arguments.command == Command::Diagnose && !arguments.outputs.printsReport()) {
        terminal.print(text + u'\n');
    } else if (!arguments.quiet) {
        terminal.say(text);
    }
}

} // namespace gordian
