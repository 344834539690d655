// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/targetnodes.h"

#include "casefile/caserecords.h"
#include "casefile/codenames.h"
#include "cli/clitext.h"
#include "cli/outputs.h"
#include "core/json.h"
#include "fix/journal.h"
#include "guard/secretfilter.h"
#include "inventory/inventory.h"
#include "transport/config/route.h"

namespace gordian {

namespace {

bool namesFixRun(const Arguments &arguments)
{
    return arguments.command == Command::Fix && arguments.fixVerb >= FixVerb::Resume;
}

Result<NodeList> namedBy(const Arguments &arguments)
{
    NodeList named;
    if (arguments.local) {
#ifndef Q_OS_LINUX
        return failure(ErrorCode::NothingToDo, {}, {{QStringLiteral("bound"), QStringLiteral("elsewhere")}});
#endif
        Node node;
        node.via = Via::Local;
        node.origin = NodeOrigin::Local;
        node.name = QStringLiteral("localhost");
        named.nodes.append(node);
    }
    for (const QString &file : arguments.inventoryFiles) {
        const auto listed = nodesFromFile(file);
        if (!listed) {
            return listed;
        }
        named += *listed;
    }
    return nodesFromLines(namesFixRun(arguments) ? QString() : arguments.targets.join(u'\n'))
        .transform([&](const QVector<Node> &typed) {
            return filteredNodes(named += {typed, {}}, sshSettings(arguments));
        });
}

void printIgnored(const QVector<Node> &nodes, const Arguments &arguments, Terminal &terminal)
{
    HopPlanner planner(sshSettings(arguments));
    if (const QStringList ignored = ignoredSettings(nodes, planner); !ignored.isEmpty()) {
        terminal.say(CliText::tr("These settings were ignored because they are allowed only in your own SSH "
                                 "config: %1. Pass a trusted config with --ssh-config.")
                         .arg(ignored.join(QStringLiteral(", "))));
    }
}

/// The output ends up in logs and tickets.
NodeRoute displayRoute(const Node &node, HopPlanner &planner)
{
    NodeRoute way = routeTo(node, planner);
    way.command = withoutSecrets(way.command);
    return way;
}

Json nodeJson(const Node &node, const NodeRoute &way)
{
    Json json{{"name", node.name}, {"role", codeName(node.role)}};
    if (way.refusal) {
        json["refused"] = storedDetail(*way.refusal);
        return json;
    }
    json["user"] = way.hops.last().user;
    json["host"] = way.hops.last().host;
    json["port"] = way.hops.last().port;
    json["jumps"] = jsonArray(way.hops.first(way.hops.size() - 1), std::mem_fn(&Endpoint::display));
    json["keys"] = way.keys;
    if (!way.command.isEmpty()) {
        json["command"] = way.command;
    }
    return json;
}

QString listJson(const NodeList &list, HopPlanner &planner, const Phrases &phrases)
{
    const auto node = [&](const Node &each) { return nodeJson(each, displayRoute(each, planner)); };
    const auto skipped = [&](const SkippedHost &each) {
        return Json{{"name", each.name}, {"why", phrases.leftOut(each)}};
    };
    return QString::fromUtf8(indentedJson(
        {{"nodes", jsonArray(list.nodes, node)}, {"leftOut", jsonArray(list.leftOut, skipped)}}));
}

QVector<TextLine> listLines(const NodeList &list, HopPlanner &planner, const Phrases &phrases)
{
    constexpr int kSubitemIndent = 4;
    QVector<TextLine> lines;
    for (const Node &node : list.nodes) {
        const QString role =
            node.role == NodeRole::Unknown ? QString() : QStringLiteral(" (%1)").arg(phrases.role(node.role));
        QStringList way = phrases.way(displayRoute(node, planner));
        lines.append({Tone::Heading, 0, QStringLiteral("%1%2: %3").arg(node.name, role, way.takeFirst()),
                      kSubitemIndent});
        for (const QString &more : std::as_const(way)) {
            lines.append({Tone::Plain, kSubitemIndent, more, 2});
        }
    }
    for (const SkippedHost &left : list.leftOut) {
        lines.append(
            {Tone::Evidence, 0, CliText::tr("Skipped: %1").arg(phrases.leftOut(left)), kSubitemIndent});
    }
    return lines;
}

} // namespace

ExitCode runNodes(const Arguments &arguments, Terminal &terminal, const Phrases &phrases)
{
    const auto list = namedBy(arguments);
    if (!list) {
        terminal.say(phrases.error(list.error()));
        return ExitCode::UsageOrInternal;
    }
    printIgnored(list->nodes, arguments, terminal);
    HopPlanner planner(sshSettings(arguments));
    if (!arguments.hasJson()) {
        terminal.print(listLines(*list, planner, phrases));
    } else if (!printOrWrite(arguments.outputs.json, listJson(*list, planner, phrases), terminal, phrases)) {
        return ExitCode::UsageOrInternal;
    }
    return list->nodes.isEmpty() ? ExitCode::NothingDiagnosed : ExitCode::NoProblems;
}

Result<QVector<Node>> nodesToDiagnose(const Arguments &arguments, Terminal &terminal, const Phrases &phrases,
                                      const QVector<Node> &saved)
{
    return namedBy(arguments).and_then([&](const NodeList &list) -> Result<QVector<Node>> {
        printSkippedHosts(list.leftOut, terminal, phrases);
        printIgnored(saved + list.nodes, arguments, terminal);
        if (list.nodes.isEmpty() && !list.leftOut.isEmpty()) {
            return failure(ErrorCode::Malformed, arguments.inventoryFiles.join(QStringLiteral(", ")),
                           {{QStringLiteral("bound"), QStringLiteral("nobody")}});
        }
        return saved + list.nodes;
    });
}

void printSkippedHosts(const QVector<SkippedHost> &all, Terminal &terminal, const Phrases &phrases)
{
    for (const SkippedHost &left : all) {
        terminal.say(CliText::tr("Skipped: %1").arg(Terminal::harmless(phrases.leftOut(left))));
    }
}

QStringList confirmProxyCommands(const Arguments &arguments, const QVector<Node> &nodes, Terminal &terminal)
{
    QVector<Node> all = nodes;
    if (namesFixRun(arguments) && arguments.fixVerb <= FixVerb::Rollback) {
        if (const auto fixRun = fixRunOf(defaultJournalDirectory(), arguments.targets.value(0))) {
            all.append(fixRun->plan.node);
        }
    }
    HopPlanner planner(sshSettings(arguments));
    QMap<QString, QStringList> reached; // by command
    for (const Node &node : std::as_const(all)) {
        const QString command =
            node.via == Via::Ssh && terminal.canAsk() ? routeTo(node, planner).command : QString();
        if (!command.isEmpty() && !arguments.allowedCommands.contains(command)) {
            reached[command].append(Terminal::harmless(node.name));
        }
    }
    QStringList agreed = reached.keys();
    agreed.removeIf([&](const QString &command) {
        return !terminal.confirm(CliText::tr("Connecting to %1 requires running this on your computer:\n"
                                             "  %2\n"
                                             "Run it? (yes/no)")
                                     .arg(reached.value(command).join(QStringLiteral(", ")), command));
    });
    return agreed;
}

} // namespace gordian
