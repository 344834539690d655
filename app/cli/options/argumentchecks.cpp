// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/argumentchecks.h"

#include "cli/clitext.h"
#include "session/kubeconfigsource.h"

#include <QFileInfo>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// Standard output takes one text only: two would run together, and a PDF or case is binary.
Result<void> checkStdoutUse(const Arguments &arguments)
{
    const Outputs &outputs = arguments.outputs;
    const bool speaks = arguments.command == Command::Fix; // it prints there itself
    const struct {
        const char *option;
        const QString &path;
        bool allowsStdout;
    } all[] = {{"--case", outputs.caseFile, false},
               {"--pdf", outputs.pdf, false},
               {"--ical", outputs.calendar, false},
               {"--log", arguments.logFile, false},
               {"--brief", outputs.brief, true},
               {"--audit-log", arguments.auditLog, false},
               {"--runbooks", arguments.runbookDirectory, false},
               {"--html", outputs.html, !speaks},
               {"--markdown", outputs.markdown, !speaks}};
    int printed = outputs.jsonToStandardOutput ? 1 : 0;
    for (const auto &each : all) {
        const bool isPrinted = Outputs::isStandardOutput(each.path);
        if (isPrinted && !each.allowsStdout) {
            return usageError(CliText::tr("%1 requires a file name here; \"-\" is not accepted")
                                  .arg(QLatin1String(each.option)));
        }
        printed += isPrinted ? 1 : 0;
    }
    return usageCheck(printed <= 1,
                      CliText::tr("only one report can go to stdout; specify files for the others"));
}

Result<void> checkFix(const Arguments &arguments)
{
    const qsizetype count = arguments.targets.size();
    if (arguments.fixVerb == FixVerb::Decline) {
        return usageCheck(count == 1, CliText::tr("specify one proposal; see gordianctl fix list"));
    }
    if (arguments.fixVerb >= FixVerb::Resume) {
        return usageCheck(count == 1 || (count == 0 && arguments.fixVerb == FixVerb::Status),
                          CliText::tr("specify one fix run ID; see gordianctl fix status"));
    }
    if (arguments.isChange && arguments.changes.isEmpty()) {
        return usageError(
            CliText::tr("specify what to change with --object KIND:NAME; see gordianctl change --help"));
    }
    if (arguments.fix.isEmpty() && arguments.isRecovery) {
        return {};
    }
    return usageCheck(arguments.namesNodes(), CliText::tr("specify at least one node, or use --local"));
}

Result<void> checkApiOperands(Arguments arguments)
{
    const bool hasOneObject = arguments.targets.size() == 1 && namesApiObject(arguments.targets.first());
    arguments.targets = arguments.targets.mid(hasOneObject ? 1 : 0);
    return usageCheck(!arguments.namesNodes(),
                      CliText::tr("specify either nodes, or at most one object such as pod/NAME; --context, "
                                  "--kubeconfig and --namespace do not apply to nodes"));
}

Result<void> checkOperands(const Arguments &arguments)
{
    const qsizetype count = arguments.targets.size();
    const QString first = arguments.targets.value(0);
    const bool hasNodes = arguments.namesNodes();
    if (!arguments.baselineFile.isEmpty() && (arguments.readsApi || !arguments.sourceFiles.isEmpty())) {
        return usageError(CliText::tr("--baseline requires nodes or --cluster"));
    }
    switch (arguments.command) {
    case Command::Diagnose:
        return arguments.readsApi
            ? checkApiOperands(arguments)
            : usageCheck(
                hasNodes,
                CliText::tr("specify at least one node, or use --local, --demo or --inventory FILE"));
    case Command::Completion:
        return usageCheck(count == 1 && (first == u"bash" || first == u"zsh"),
                          CliText::tr("completion takes bash or zsh"));
    case Command::Nodes:
        return usageCheck(hasNodes, CliText::tr("specify a node or an --inventory file"));
    case Command::Discover:
        return usageCheck(hasNodes, CliText::tr("specify one control plane node"));
    case Command::Report:
        return usageCheck(count == 1, CliText::tr("specify one case file or report"));
    case Command::Compare:
        return usageCheck(count == 2, CliText::tr("specify two case files, the earlier one first"));
    case Command::Explain:
        return usageCheck(count > 0, CliText::tr("specify a case file, a report or text files"));
    case Command::Probes:
        return usageCheck(count == 0,
                          CliText::tr("unexpected argument \"%1\" for gordianctl probes").arg(first));
    case Command::Packs:
        return usageCheck(count == 0,
                          CliText::tr("unexpected argument \"%1\" for gordianctl packs").arg(first));
    case Command::Causes:
        return usageCheck(count <= 1, CliText::tr("specify one cause; see gordianctl causes"));
    case Command::Mcp:
    case Command::SecondOpinion:
        return usageCheck(arguments.sourceFiles.isEmpty() ? hasNodes || arguments.command == Command::Mcp
                                                          : !hasNodes,
                          CliText::tr("specify either nodes or --from FILE"));
    case Command::Clusters:
        return usageCheck(count == 0, CliText::tr("gordianctl clusters list takes no arguments"));
    case Command::ClustersAdd:
        return usageCheck(
            count >= (arguments.inventoryFiles.isEmpty() ? 2 : 1) && arguments.identityFiles.size() <= 1,
            CliText::tr("specify a cluster name, nodes or --inventory, and at most one --identity"));
    case Command::ClustersRemove:
    case Command::ClustersHistory:
        return usageCheck(count == 1, CliText::tr("specify one cluster; see gordianctl clusters list"));
    case Command::ClustersSchedule:
        return usageCheck(count == 1 && arguments.minutes, CliText::tr("specify one cluster, and --every"));
    case Command::ClustersSilence:
        return usageCheck(count == 2 && arguments.minutes
                              && (arguments.minutes == 0 || !arguments.reason.trimmed().isEmpty()),
                          CliText::tr("specify a cluster, the ID of a finding, --for and --reason"));
    case Command::Fix:
        return checkFix(arguments);
    default:
        return {};
    }
}

Result<void> checkTargets(const Arguments &arguments)
{
    const QStringList &targets = arguments.targets;
    if (std::ranges::any_of(targets, [](const QString &target) { return target.trimmed().isEmpty(); })) {
        return usageError(CliText::tr("name must not be empty; see gordianctl --help"));
    }
    if (!arguments.cluster.isEmpty() && (!targets.isEmpty() || arguments.fixVerb >= FixVerb::Resume)) {
        return usageError(CliText::tr("--cluster cannot be combined with node addresses or fix run IDs"));
    }
    if (arguments.demo && !targets.isEmpty()) {
        return usageError(
            CliText::tr("--demo diagnoses only the demo node; remove --demo or \"%1\"").arg(targets.first()));
    }
    return checkOperands(arguments);
}

Result<void> checkRequiredOptions(const Arguments &arguments, const QString &command,
                                  const QStringList &options)
{
    const Outputs &outputs = arguments.outputs;
    const auto changes =
        options.count(u"--upgrade"_s) + options.count(u"--reboot"_s) + options.count(u"--certificates"_s);
    if (command == u"preflight" && changes != 1) {
        return usageError(CliText::tr(
            "use gordianctl preflight with one of --upgrade VERSION, --reboot NODE or --certificates"));
    }
    if (outputs.embedCase && outputs.html.isEmpty() && !arguments.hasJson()) {
        return usageError(CliText::tr("--embed-case requires --html or --json"));
    }
    return usageCheck(outputs.hasReport() || !outputs.brief.isEmpty()
                          || (!outputs.appendix && !outputs.anonymize),
                      CliText::tr("%1 requires --html, --pdf, --markdown or --json")
                          .arg(outputs.appendix ? u"--appendix"_s : u"--anonymize"_s));
}

/// The same for every path to one regular file, even if it does not exist yet. Empty for anything else.
QString fileIdentity(const QString &path)
{
    const QFileInfo there(path);
    if (path.isEmpty() || Outputs::isStandardOutput(path) || (there.exists() && !there.isFile())) {
        return {};
    }
    return there.exists() ? there.canonicalFilePath()
                          : QFileInfo(there.absolutePath()).canonicalFilePath() + u'/' + there.fileName();
}

Result<void> checkOutputPaths(const Arguments &arguments)
{
    const Outputs &outputs = arguments.outputs;
    QStringList inputs = arguments.inventoryFiles + arguments.sourceFiles
        + QStringList{arguments.kubeconfig, arguments.baselineFile, arguments.webhookFile}
        + (arguments.readsFiles() ? arguments.targets : QStringList());
    std::ranges::transform(inputs, inputs.begin(), fileIdentity);
    if (!arguments.baselineFile.isEmpty()
        && fileIdentity(outputs.caseFile) == fileIdentity(arguments.baselineFile)) {
        return usageError(
            CliText::tr("%1 is an input; specify another file for the output").arg(outputs.caseFile));
    }
    // --case may name any other input: that adds text to a saved case.
    QStringList written{fileIdentity(outputs.caseFile)};
    for (const QString &path : {outputs.html, outputs.json, outputs.markdown, outputs.pdf, outputs.calendar,
                                outputs.brief, arguments.auditLog, arguments.logFile, arguments.textfile}) {
        const QString file = fileIdentity(path);
        if (!file.isEmpty() && written.contains(file)) {
            return usageError(
                CliText::tr("%1 is specified as an output file twice; use a separate file for each output")
                    .arg(path));
        }
        if (!file.isEmpty() && inputs.contains(file)) {
            return usageError(CliText::tr("%1 is an input; specify another file for the output").arg(path));
        }
        written += file;
    }
    return {};
}

} // namespace

std::unexpected<Error> usageError(const QString &sentence)
{
    return failure(ErrorCode::Malformed, sentence);
}

Result<void> usageCheck(bool isValid, const QString &sentence)
{
    return isValid ? Result<void>() : usageError(sentence);
}

bool asksForApi(const Arguments &arguments)
{
    return !arguments.namesNodes() || std::ranges::any_of(arguments.targets, namesApiObject)
        || !arguments.kubeconfig.isEmpty() || !arguments.context.isEmpty() || !arguments.space.isEmpty();
}

Result<void> checkArguments(const Arguments &arguments, const QString &command, const QStringList &options)
{
    return checkTargets(arguments)
        .and_then([&] { return checkRequiredOptions(arguments, command, options); })
        .and_then([&] { return checkStdoutUse(arguments); })
        .and_then([&] { return checkOutputPaths(arguments); });
}

} // namespace gordian
