// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/clitext.h"
#include "cli/commands/checkcommand.h"
#include "cli/commands/clusterscommand.h"
#include "cli/commands/comparecommand.h"
#include "cli/commands/fixcommand.h"
#include "cli/commands/livecommand.h"
#include "cli/commands/mcpcommand.h"
#include "cli/commands/offlinecommands.h"
#include "cli/commands/opinioncommand.h"
#include "cli/commands/packreview.h"
#include "cli/commands/recoverycatalog.h"
#include "cli/interrupts.h"
#include "cli/options/commandline.h"
#include "cli/outputs.h"
#include "cli/targetnodes.h"
#include "core/productversion.h"
#include "core/system.h"
#include "core/workdirectory.h"
#include "demo/demonode.h"
#include "demo/recordeddemos.h"
#include "diagnose/facts/parserwatchdog.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "report/phrases.h"
#include "session/clusters/clustertracker.h"
#include "session/investigation.h"
#include "session/libraries.h"
#include "session/privatememory.h"
#include "session/sessionlog.h"
#include "transport/transportfactory.h"

#include <QGuiApplication>
#include <QLocale>
#include <QTranslator>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <string_view>

namespace gordian {

namespace {

/// Determined before parsing the command line, so that usage errors are translated too.
QString languageFor(const QStringList &words)
{
    const auto named = QStringLiteral("--lang");
    for (qsizetype i = 0; i < words.size(); ++i) {
        QString value = words.at(i) == named ? words.value(i + 1) : words.at(i).section(QLatin1Char('='), 1);
        if (words.at(i).section(QLatin1Char('='), 0, 0) == named && value.size() == 2) {
            return value;
        }
    }
    return QLocale::system().language() == QLocale::Russian ? QStringLiteral("ru") : QStringLiteral("en");
}

/// Logs in, runs and prompts until the command has finished.
int runToCompletion(NodeCommand &command, Terminal &terminal, const QVector<Node> &nodes)
{
    if (auto read = command.readSecrets(); !read) {
        terminal.say(QStringLiteral("gordianctl: ") + read.error().detail);
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    const Interrupts interrupts;
    terminal.setInterruptFd(interrupts.descriptor());
    QObject::connect(&interrupts, &Interrupts::interrupted, &command, &NodeCommand::interrupt);
    QObject::connect(&command, &NodeCommand::finished, qApp,
                     [](ExitCode code) { QCoreApplication::exit(static_cast<int>(code)); });
    QMetaObject::invokeMethod(
        &command, [&] { command.start(nodes); }, Qt::QueuedConnection);
    return QCoreApplication::exec();
}

std::unique_ptr<NodeCommand> makeCommand(const Arguments &arguments, Investigation &investigation,
                                         Terminal &terminal, const Phrases &phrases)
{
    switch (arguments.command) {
    case Command::Fix:
        return std::make_unique<FixCommand>(arguments, investigation, terminal, phrases);
    case Command::Mcp:
        return std::make_unique<McpCommand>(arguments, investigation, terminal, phrases);
    case Command::SecondOpinion:
        return std::make_unique<OpinionCommand>(arguments, investigation, terminal, phrases);
    default:
        return std::make_unique<LiveCommand>(arguments, investigation, terminal, phrases);
    }
}

/// Recoveries and assistants get the baseline, but record no checks.
Result<void> follow(ClusterTracker &tracker, const SavedCluster &cluster, const Arguments &arguments,
                    const PluginHost &plugins)
{
    tracker.follow(cluster);
    if (arguments.isRecovery || arguments.command == Command::Mcp
        || arguments.command == Command::SecondOpinion) {
        tracker.follow({});
    }
    return arguments.baselineFile.isEmpty()
        ? Result<void>()
        : readDiagnosedCase(arguments.baselineFile, plugins).transform([&](const ExportedCase &earlier) {
              tracker.compareWith(snapshotOf(earlier.investigated, earlier.diagnosis, plugins.knowledge()));
          });
}

int runLive(const Arguments &given, const PluginHost &plugins, Terminal &terminal, const Phrases &phrases)
{
    if (given.isRecovery) {
        if (const auto code =
                checkRecoveryRequest(given, plugins.knowledge().recoveries(), terminal, phrases)) {
            return static_cast<int>(*code);
        }
    }
    ClusterStore store;
    const auto cluster = given.cluster.isEmpty() ? SavedCluster() : store.find(given.cluster);
    const Arguments arguments = cluster ? withClusterDefaults(given, *cluster) : given;
    auto nodes = checkOutputsWritable(arguments.outputs)
                     .and_then([&] { return cluster; })
                     .and_then([&](const SavedCluster &saved) {
                         return nodesToDiagnose(arguments, terminal, phrases, saved.nodes);
                     });
    if (!nodes) {
        terminal.say(phrases.error(nodes.error()));
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    SshSettings settings = sshSettings(arguments);
    settings.approvedCommands += confirmProxyCommands(arguments, *nodes, terminal);
    DemoNode demo;
    if (arguments.demo) {
        if (auto started = demo.start(); !started) {
            terminal.say(phrases.error(started.error()));
            return static_cast<int>(ExitCode::UsageOrInternal);
        }
        settings = demo.settings();
        nodes->append(demo.node());
    }
    DefaultTransportFactory transports(settings);
    Investigation investigation(plugins, transports);
    QObject::connect(&investigation, &Investigation::fileKept,
                     [&](const QString &path, const QString &kept) { printKeptFile(path, kept, terminal); });
    if (auto started = investigation.startNew(cluster->name, arguments.outputs.caseFile); !started) {
        terminal.say(phrases.error(started.error()));
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    QObject::connect(&investigation, &Investigation::leftOut,
                     [&](const SkippedHost &left) { printSkippedHosts({left}, terminal, phrases); });
    ClusterTracker tracker(investigation, store);
    QObject::connect(&tracker, &ClusterTracker::failed,
                     [&](const Error &error) { terminal.say(phrases.error(error)); });
    if (const auto followed = follow(tracker, *cluster, arguments, plugins); !followed) {
        terminal.say(phrases.error(followed.error()));
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    const int code =
        runToCompletion(*makeCommand(arguments, investigation, terminal, phrases), terminal, *nodes);
    // With a baseline, the diagnosis itself says what has changed.
    if (const auto &check = tracker.lastCheck();
        check && !investigation.diagnosis().stateChanges.baselineTime.isValid()) {
        printClusterChanges(*check, arguments, terminal, phrases);
    }
    investigation.finishWriting();
    printCaseFileNotice(investigation.filePath(), investigation.currentCase(), terminal);
    return code;
}

int run(const Arguments &arguments, Terminal &terminal, const Phrases &phrases)
{
    if (arguments.command == Command::Nodes) {
        return static_cast<int>(runNodes(arguments, terminal, phrases));
    }
    if (arguments.command >= Command::Clusters) {
        return static_cast<int>(runClusters(arguments, terminal, phrases));
    }
    PluginHost plugins;
    const auto loaded = plugins.load({}, PluginHost::userPackDirectories() + arguments.packDirectories);
    if (!loaded) {
        terminal.say(phrases.error(loaded.error()));
    }
    if (!loaded || !reviewPacks(arguments, plugins.approvals(), terminal, phrases)) {
        exportMissedChecks(arguments, terminal, phrases);
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    if (arguments.command == Command::Packs) {
        return static_cast<int>(runPacks(plugins, terminal, phrases));
    }
    printLoadFailures(plugins, terminal, phrases);
    const QString recording = arguments.healthyDemo ? healthyDemoCase() : DemoNode::recordedCase();
    if (arguments.demo && arguments.command == Command::Diagnose && !recording.isEmpty()) {
        if (!arguments.quiet) {
            terminal.say(CliText::tr("Demo: this is a recording, not your cluster"));
        }
        Arguments recorded = arguments;
        recorded.targets = QStringList{recording};
        return static_cast<int>(runReport(recorded, plugins, terminal, phrases));
    }
    switch (arguments.command) {
    case Command::Report:
        return static_cast<int>(runReport(arguments, plugins, terminal, phrases));
    case Command::Explain:
        return static_cast<int>(runExplain(arguments, plugins, terminal, phrases));
    case Command::Compare:
        return static_cast<int>(runCompare(arguments, plugins, terminal, phrases));
    case Command::Triage:
        return static_cast<int>(runTriage(arguments, plugins, terminal, phrases));
    case Command::Causes:
        return static_cast<int>(runCauses(arguments, plugins, terminal, phrases));
    case Command::ClustersCheck:
        return static_cast<int>(runScheduledChecks(arguments, plugins, terminal, phrases));
    case Command::Probes:
        return static_cast<int>(runProbes(arguments, plugins, terminal));
    default:
        return arguments.readsApi ? static_cast<int>(runApiDiagnosis(arguments, plugins, terminal, phrases))
                                  : runLive(arguments, plugins, terminal, phrases);
    }
}

QString versionText()
{
    QString text = QStringLiteral("gordianctl %1\n").arg(productVersion());
    for (const Library &library : librariesInUse()) {
        text += QStringLiteral("  %1 %2\n").arg(library.name, -14).arg(library.version);
    }
    return text;
}

int runMain(QCoreApplication &application)
{
    Terminal terminal;
    const QStringList words = application.arguments().mid(1);
    const QString language = languageFor(words);
    QTranslator translator;
    if (translator.load(QStringLiteral(":/i18n/gordianctl_") + language)) {
        QCoreApplication::installTranslator(&translator);
    }
    const auto arguments = parseArguments(words);
    if (!arguments) {
        terminal.say(QStringLiteral("gordianctl: ") + arguments.error().detail);
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    if (arguments->command == Command::Help) {
        terminal.print(helpLines(arguments->targets.join(u' ')));
        return 0;
    }
    if (arguments->command == Command::Completion) {
        terminal.print(completionScript(arguments->targets.first()));
        return 0;
    }
    if (arguments->command == Command::Version) {
        terminal.print(versionText());
        return 0;
    }
    const Phrases phrases(language);
    std::optional<SessionLog> log;
    if (!arguments->logFile.isEmpty()) {
        if (auto kept = log.emplace().writeTo(arguments->logFile); !kept) {
            terminal.say(phrases.error(kept.error()));
            return static_cast<int>(ExitCode::UsageOrInternal);
        }
    }
    if (arguments->command == Command::Mcp || arguments->command == Command::ClustersCheck) {
        terminal.disablePrompts();
    }
    WorkDirectory::removeAbandoned();
    const int code = run(*arguments, terminal, phrases);
    if (terminal.printError()) {
        terminal.say(phrases.error(*terminal.printError()));
        return static_cast<int>(ExitCode::UsageOrInternal);
    }
    return code;
}

/// Only the PDF needs fonts, which are slow to find; a display is never needed. Usage errors are reported
/// later, translated.
std::unique_ptr<QCoreApplication> applicationFor(int &argc, char *argv[])
{
    const bool makesPdf = std::any_of(
        argv, argv + argc, [](const char *word) { return std::string_view(word).substr(0, 5) == "--pdf"; });
    if (!makesPdf) {
        return std::make_unique<QCoreApplication>(argc, argv);
    }
#ifndef Q_OS_WIN // offscreen finds no fonts there
    qputenv("QT_QPA_PLATFORM", "offscreen");
#endif
    return std::make_unique<QGuiApplication>(argc, argv);
}

/// Keeps Qt's own warnings (no XDG_RUNTIME_DIR, a missing font) off standard error; messages for the user go
/// through Terminal. QT_LOGGING_RULES re-enables them.
void filterQtMessages(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    if (type == QtCriticalMsg || type == QtFatalMsg || qEnvironmentVariableIsSet("QT_LOGGING_RULES")) {
        std::fprintf(stderr, "%s\n", qPrintable(Terminal::harmless(qFormatLogMessage(type, context, text))));
    }
}

} // namespace

} // namespace gordian

int main(int argc, char *argv[])
{
    gordian::Console::prepareStandardStreams();
    // All files written here contain cluster data, including those from libraries.
    gordian::setPrivateUmask();
    gordian::keepMemoryPrivate();
    qInstallMessageHandler(gordian::filterQtMessages);
    const auto application = gordian::applicationFor(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("gordianctl"));
    QCoreApplication::setApplicationVersion(gordian::productVersion());
    return gordian::finalizeExit(gordian::runMain(*application));
}
