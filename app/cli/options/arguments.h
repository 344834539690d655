// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The parsed command line: the command, its operands and its options. A value; any thread.

#include "cli/exitcode.h"
#include "core/diagnosis.h"
#include "core/fixing/recovery.h"
#include "core/node.h"
#include "core/result.h"
#include "transport/transportfactory.h"

#include <QStringList>

#include <optional>

namespace gordian {

enum class Command {
    Help,
    Version,
    Completion,
    Diagnose,
    Report,
    Discover,
    Nodes,
    Probes,
    Triage,
    Explain,
    Compare,
    Mcp,
    SecondOpinion,
    Packs,
    Causes,
    Fix,
    ClustersCheck,
    Clusters, ///< lists them; the other subcommands follow
    ClustersAdd,
    ClustersRemove,
    ClustersHistory,
    ClustersSchedule,
    ClustersSilence
};

/// `fix` subcommands. Those from Resume on take an optional fix ID.
enum class FixVerb { List, Plan, Apply, Adopt, Resume, Rollback, Abandon, Decline, Status };

struct Outputs {
    QString caseFile;
    QString html; ///< "-" is standard output, as for Markdown
    QString json;
    QString markdown;
    QString pdf;
    QString calendar;
    QString brief; ///< for an AI assistant
    bool jsonToStandardOutput = false; ///< --json without a file, or "-"
    bool embedCase = false;
    bool appendix = false;
    bool anonymize = false; ///< reports only; not the case file or terminal output
    bool sharesApplicationData = false; ///< with a model: in the brief, and through the tools

    static bool isStandardOutput(const QString &path) { return path == QLatin1String("-"); }
    bool hasReport() const
    {
        return jsonToStandardOutput || !html.isEmpty() || !json.isEmpty() || !markdown.isEmpty()
            || !pdf.isEmpty();
    }
    /// If so, print nothing else.
    bool printsReport() const
    {
        return jsonToStandardOutput || isStandardOutput(html) || isStandardOutput(markdown)
            || isStandardOutput(brief);
    }
};

enum class SudoMode {
    IfPasswordless, ///< if no password is needed
    Ask, ///< also if it needs a password; prompts on the terminal
    Never
};

struct Arguments {
    Command command = Command::Help;
    QStringList targets; ///< nodes, case files or text files, as the command takes
    QStringList connectionWords; ///< the nodes and the options needed to diagnose them, as typed
    QString cluster; ///< the name of a saved one, instead of nodes
    QString baselineFile; ///< a case to compare with
    std::optional<int> minutes; ///< between scheduled checks (0: off), or of a silence (0: it ends)
    QString reason; ///< of a silence
    QString webhookFile; ///< holds its URL, which is a secret
    QString textfile; ///< for Prometheus
    bool readsApi = false; ///< through a kubeconfig; the only target, if any, is an API object
    QString kubeconfig;
    QString context;
    QString space; ///< --namespace
    bool local = false;
    bool demo = false; ///< the built-in demo node
    bool networkTests = true;
    PlannedChange change; ///< of `preflight`
    QString changeTarget;
    bool healthyDemo = false; ///< the built-in recording of a healthy cluster
    QStringList inventoryFiles;
    QStringList allowedCommands; ///< ProxyCommands, verbatim
    QStringList identityFiles;
    QVector<Endpoint> jumps;
    QString knownHostsFile;
    QString sshConfigFile;
    SudoMode sudo = SudoMode::IfPasswordless;
    std::optional<int> sudoPasswordFd;
    std::optional<int> passwordFd; ///< for nodes
    std::optional<int> jumpPasswordFd;
    int connectSeconds = 8;
    Outputs outputs;
    FailOn failOn = FailOn::AsFound;
    QString language; ///< "en", "ru"; empty: the environment's
    bool asScript = false; ///< probes: a script to run manually on the node
    QString cause; ///< explain only this one; empty: all
    QString runbookDirectory;
    FixVerb fixVerb = FixVerb::List;
    QString fix; ///< its id, or that of a recovery; empty: the next step of the diagnosis
    QString yes; ///< hash of the plan to apply
    bool isChange = false; ///< the fix is made from `changes`
    QVector<Labels> changes; ///< as typed: the members of remedy/changejson.h, and "file" for --to-file
    QStringList changeWords; ///< their options
    bool isRecovery = false; ///< `fix` names a recovery; if empty, they are listed
    Labels answers; ///< to the options of the fix or recovery
    QString confirmation; ///< passes the point of no return
    QStringList sourceFiles; ///< a case or text files for an assistant, instead of nodes
    QString auditLog; ///< empty: the default
    QString endpoint; ///< this and the next three override the saved settings
    QString model;
    std::optional<int> maxToolCalls;
    std::optional<int> timeoutSeconds;
    std::optional<int> apiKeyFd;
    QString question;
    bool sendsRealNames = false;
    bool sendsWithoutPrompt = false;
    bool showsRequest = false;
    bool savesModel = false;
    QStringList packDirectories;
    QStringList approvedPacks; ///< hashes
    QString logFile; ///< Gordian's own log
    bool quiet = false;
    bool verbose = false;

    bool hasJson() const { return outputs.jsonToStandardOutput || !outputs.json.isEmpty(); }
    bool namesNodes() const
    {
        return !targets.isEmpty() || local || demo || !inventoryFiles.isEmpty() || !cluster.isEmpty();
    }
    /// The targets are files.
    bool readsFiles() const
    {
        return command == Command::Report || command == Command::Triage || command == Command::Explain
            || command == Command::Compare;
    }
};

/// SSH settings for the given nodes.
SshSettings sshSettings(const Arguments &arguments);
/// The shell command `gordianctl fix VERB` for this fix, with the same nodes and connection options.
QString fixCommandLine(const Arguments &arguments, const QString &verb, const QString &id);
/// The ID of a run and the SSH files that were given, as shell words for `fix resume` and `fix rollback`.
QString fixRunWords(const Arguments &arguments, const QString &id);

} // namespace gordian
