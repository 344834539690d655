// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/argumentchecks.h"

#include "cli/clitext.h"

#include <QFileInfo>

namespace gordian {

namespace {

tl::unexpected<Error> contradiction(const QString &sentence)
{
    return failure(ErrorCode::Malformed, sentence);
}

/// Standard output takes one text only: two would run together, and a PDF or case is binary.
Result<void> checkStdoutUse(const Arguments &arguments)
{
    const Outputs &outputs = arguments.outputs;
    const bool speaks = arguments.command == Command::Fix; // it prints there itself
    const struct {
        const char *option;
        const QString &path;
        bool allowsStdout;
    } all[] = {{"--case", outputs.caseFile, false}, {"--pdf", outputs.pdf, false},
               {"--ical", outputs.calendar, false}, {"--log", arguments.logFile, false},
               {"--brief", outputs.brief, true},    {"--audit-log", arguments.auditLog, false},
               {"--html", outputs.html, !speaks},   {"--markdown", outputs.markdown, !speaks}};
    int printed = outputs.jsonToStandardOutput ? 1 : 0;
    for (const auto &each : all) {
        const bool isPrinted = Outputs::isStandardOutput(each.path);
        if (isPrinted && !each.allowsStdout) {
            return contradiction(CliText::tr("%1 requires a file name here; \"-\" is not accepted")
                                     .arg(QLatin1String(each.option)));
        }
        printed += isPrinted ? 1 : 0;
    }
    return printed > 1 ? Result<void>(
               contradiction(CliText::tr("only one report can go to stdout; specify files for the others")))
                       : Result<void>();
}

Result<void> checkClusters(const Arguments &arguments)
{
    const qsizetype count = arguments.targets.size();
    if (!arguments.cluster.isEmpty() && (count > 0 || arguments.fixVerb >= FixVerb::Resume)) {
        return contradiction(CliText::tr("--cluster cannot be combined with node addresses or fix run IDs"));
    }
    if (arguments.command == Command::Clusters && count > 0) {
        return contradiction(CliText::tr("gordianctl clusters list takes no arguments"));
    }
    if (arguments.command == Command::ClustersAdd
        && (count < (arguments.inventoryFiles.isEmpty() ? 2 : 1) || arguments.identityFiles.size() > 1)) {
        return contradiction(
            CliText::tr("specify a cluster name, nodes or --inventory, and at most one --identity"));
    }
    if (arguments.command >= Command::ClustersRemove && count != 1) {
        return contradiction(CliText::tr("specify one cluster; see gordianctl clusters list"));
    }
    return {};
}

bool namesNodes(const Arguments &arguments)
{
    return !arguments.targets.isEmpty() || arguments.local || arguments.demo
        || !arguments.inventoryFiles.isEmpty() || !arguments.cluster.isEmpty();
}

Result<void> checkAssistant(const Arguments &arguments)
{
    const bool isValid = arguments.sourceFiles.isEmpty()
        ? arguments.command != Command::SecondOpinion || namesNodes(arguments)
        : !namesNodes(arguments);
    return isValid ? Result<void>() : contradiction(CliText::tr("specify either nodes or --from FILE"));
}

Result<void> checkFix(const Arguments &arguments)
{
    if (arguments.isRecovery && arguments.fix.isEmpty()) {
        return {};
    }
    switch (arguments.fixVerb) {
    case FixVerb::Status:
        return arguments.targets.size() <= 1
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("specify one fix run ID; see gordianctl fix status")));
    case FixVerb::Resume:
    case FixVerb::Rollback:
    case FixVerb::Abandon:
        return arguments.targets.size() == 1
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("specify one fix run ID; see gordianctl fix status")));
    case FixVerb::Apply:
        if (arguments.fix.isEmpty()) {
            return contradiction(
                CliText::tr("gordianctl fix apply requires --fix ID; see gordianctl fix list"));
        }
        break;
    default:
        break;
    }
    return namesNodes(arguments)
        ? Result<void>{}
        : Result<void>(contradiction(CliText::tr("specify at least one node, or use --local")));
}

} // namespace

Result<void> checkTargets(const Arguments &arguments)
{
    if (std::any_of(arguments.targets.cbegin(), arguments.targets.cend(),
                    [](const QString &target) { return target.trimmed().isEmpty(); })) {
        return contradiction(CliText::tr("name must not be empty; see gordianctl --help"));
    }
    if (auto checked = checkClusters(arguments).and_then([&] { return checkAssistant(arguments); });
        !checked) {
        return checked;
    }
    const bool none = arguments.targets.isEmpty() && arguments.cluster.isEmpty();
    switch (arguments.command) {
    case Command::Diagnose:
        if (!namesNodes(arguments)) {
            return contradiction(
                CliText::tr("specify at least one node, or use --local, --demo or --inventory FILE"));
        }
        return {};
    case Command::Completion:
        return arguments.targets.join(u' ') == u"bash" || arguments.targets.join(u' ') == u"zsh"
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("completion takes bash or zsh")));
    case Command::Nodes:
        return none && arguments.inventoryFiles.isEmpty()
            ? Result<void>(contradiction(CliText::tr("specify a node or an --inventory file")))
            : Result<void>{};
    case Command::Discover:
        return !namesNodes(arguments)
            ? Result<void>(contradiction(CliText::tr("specify one control plane node")))
            : Result<void>{};
    case Command::Report:
        return arguments.targets.size() != 1
            ? Result<void>(contradiction(CliText::tr("specify one case file or report")))
            : Result<void>{};
    case Command::Compare:
        return arguments.targets.size() == 2
            ? Result<void>{}
            : contradiction(CliText::tr("specify two case files, the earlier one first"));
    case Command::Explain:
        return none ? Result<void>(contradiction(CliText::tr("specify a case file, a report or text files")))
                    : Result<void>{};
    case Command::Probes:
        return none
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("unexpected argument \"%1\" for gordianctl probes")
                                             .arg(arguments.targets.first())));
    case Command::Packs:
        return none
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("unexpected argument \"%1\" for gordianctl packs")
                                             .arg(arguments.targets.first())));
    case Command::Causes:
        return arguments.targets.size() <= 1
            ? Result<void>{}
            : Result<void>(contradiction(CliText::tr("specify one cause; see gordianctl causes")));
    case Command::Fix:
        return checkFix(arguments);
    default:
        return {};
    }
}

Result<void> checkOptionConflicts(const Arguments &arguments, const QStringList &options)
{
    static const QStringList connectionOptions =
        QStringLiteral("--local --inventory --identity --jump --ssh-config --known-hosts --password-fd "
                       "--jump-password-fd --sudo-password-fd")
            .split(QLatin1Char(' '));
    static const struct {
        QString option;
        QStringList others;
    } rivals[] = {
        {QStringLiteral("--cluster"),
         QStringLiteral("--local --demo --demo-healthy --inventory").split(u' ')},
        {QStringLiteral("--demo"), connectionOptions},
        {QStringLiteral("--demo-healthy"), connectionOptions + QStringList{QStringLiteral("--demo")}},
        // The last of --sudo, --ask-sudo and --no-sudo wins, so one set in a script can be overridden.
        {QStringLiteral("--no-sudo"), {QStringLiteral("--sudo-password-fd")}},
    };
    for (const auto &each : rivals) {
        for (const QString &other : each.others) {
            if (options.contains(each.option) && options.contains(other)) {
                return contradiction(CliText::tr("%1 and %2 are mutually exclusive").arg(each.option, other));
            }
        }
    }
    const bool writesReport = std::ranges::any_of(
        QStringList{QStringLiteral("--html"), QStringLiteral("--json"), QStringLiteral("--markdown"),
                    QStringLiteral("--pdf"), QStringLiteral("--brief")},
        [&](const QString &option) { return options.contains(option); });
    if (arguments.outputs.embedCase && arguments.outputs.html.isEmpty() && !arguments.hasJson()) {
        return contradiction(CliText::tr("--embed-case requires --html or --json"));
    }
    for (const QString &option : {QStringLiteral("--appendix"), QStringLiteral("--anonymize")}) {
        if (options.contains(option) && !writesReport) {
            return contradiction(CliText::tr("%1 requires --html, --pdf, --markdown or --json").arg(option));
        }
    }
    return arguments.demo && !arguments.targets.isEmpty() ? Result<void>(
               contradiction(CliText::tr("--demo diagnoses only the demo node; remove --demo or \"%1\"")
                                 .arg(arguments.targets.first())))
                                                          : Result<void>();
}

Result<void> checkOutputPaths(const Arguments &arguments)
{
    const Outputs &outputs = arguments.outputs;
    if (auto printed = checkStdoutUse(arguments); !printed) {
        return printed;
    }
    QStringList places;
    for (const QString &path : {outputs.caseFile, outputs.html, outputs.json, outputs.markdown, outputs.pdf,
                                outputs.calendar, outputs.brief, arguments.auditLog, arguments.logFile}) {
        const QFileInfo there(path);
        const QString real = there.canonicalFilePath();
        const QString directory = QFileInfo(there.absolutePath()).canonicalFilePath();
        const QString place = real.isEmpty() ? directory + QLatin1Char('/') + there.fileName() : real;
        const bool isFile = !path.isEmpty() && (!there.exists() || there.isFile());
        if (isFile && places.contains(place)) {
            return contradiction(
                CliText::tr("%1 is specified as an output file twice; use a separate file for each output")
                    .arg(path));
        }
        places.append(isFile ? place : QString());
    }
    return {};
}

} // namespace gordian
