// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/offlinecommands.h"

#include "casefile/casebudget.h"
#include "casefile/casestore.h"
#include "cli/clitext.h"
#include "cli/outputs.h"
#include "cli/verdicttext.h"
#include "collect/script.h"
#include "collect/transcript.h"
#include "core/productversion.h"
#include "core/toolprobe.h"
#include "diagnose/diagnose.h"
#include "import/filetexts.h"
#include "import/pastedtext.h"
#include "knowledge/runbookindex.h"
#include "report/document/causepage.h"
#include "report/document/distributionpage.h"
#include "session/filereading.h"
#include "session/kubeconfigsource.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace gordian {

namespace {

ExitCode reportProblem(const Error &error, Terminal &terminal, const Phrases &phrases)
{
    terminal.say(phrases.error(error));
    return ExitCode::UsageOrInternal;
}

/// The file of --case. It is locked before any input is read, because it may be one of them.
class CaseOutput {
public:
    explicit CaseOutput(const Arguments &arguments)
        : m_path(arguments.outputs.caseFile),
          m_isInput(isCaseFileAnInput(arguments))
    {
        if (!m_path.isEmpty()) {
            m_store = CaseStore::reserve(m_path, OverwritePolicy::GordianFilesOnly,
                                         std::chrono::seconds(m_isInput ? kLockSeconds : 0));
        }
    }

    /// Other errors do not prevent the diagnosis, and are reported by write().
    Result<void> checkNotInUse() const
    {
        return m_store || m_store.error().code != ErrorCode::InUse ? Result<void>()
                                                                   : std::unexpected(m_store.error());
    }

    Result<void> write(const Case &whole, Terminal &terminal)
    {
        if (!m_store || !*m_store) {
            return m_store ? Result<void>() : std::unexpected(m_store.error());
        }
        const auto store = *std::move(m_store);
        const auto written =
            store->fill(whole, m_isInput ? CaseStore::Origin::ThisFile : CaseStore::Origin::Elsewhere);
        printKeptFile(m_path, store->takeKeptFile(), terminal);
        return written;
    }

private:
    static constexpr int kLockSeconds = 30; // for another addition to the same case

    static bool isCaseFileAnInput(const Arguments &arguments)
    {
        const QFileInfo file(arguments.outputs.caseFile);
        return file.exists() && std::ranges::any_of(arguments.targets, [&](const QString &input) {
                   return QFileInfo(input) == file;
               });
    }

    QString m_path;
    bool m_isInput;
    Result<std::unique_ptr<CaseStore>> m_store;
};

bool hasSameConclusions(const Diagnosis &one, const Diagnosis &other)
{
    const auto ofFinding = [](const Finding &each) {
        return std::tie(each.node, each.id, each.health, each.says);
    };
    const auto ofCause = [](const CauseVerdict &each) {
        return std::tie(each.node, each.id, each.confidence);
    };
    return std::ranges::equal(one.findings, other.findings, {}, ofFinding, ofFinding)
        && std::ranges::equal(one.causes, other.causes, {}, ofCause, ofCause);
}

/// `earlier`: the diagnosis before text was added to the case.
ExitCode eval(const Case &investigated, CaseOutput &output, const Arguments &arguments,
              const PluginHost &plugins, Terminal &terminal, const Phrases &phrases,
              const std::optional<Diagnosis> &earlier = {})
{
    const DiagnosisEngine diagnostician(plugins.knowledge(), plugins.parsers());
    const Diagnosis diagnosis = diagnostician.diagnose(investigated);
    if (earlier && hasSameConclusions(*earlier, diagnosis)) {
        terminal.say(QStringLiteral("gordianctl: ")
                     + CliText::tr("The added text did not change the diagnosis."));
    }
    const ReportInput input{investigated, diagnosis, plugins.knowledge()};
    if (!arguments.outputs.printsReport()) {
        const QString command =
            QLatin1String("gordianctl fix apply NODE --fix ") + diagnosis.causes.value(0).firstOffer();
        printVerdict(input, arguments, command, {}, terminal, phrases);
    }
    ExitCode code = exitCodeFor(diagnosis, arguments.failOn);
    if (auto kept = output.write(investigated, terminal); !kept) {
        code = reportProblem(kept.error(), terminal, phrases);
    } else {
        printCaseFileNotice(arguments.outputs.caseFile, investigated, terminal);
    }
    const auto errors = writeOutputs(arguments.outputs, input, plugins, terminal, phrases);
    for (const Error &error : errors) {
        code = reportProblem(error, terminal, phrases);
    }
    return code;
}

/// Unread input is never skipped silently.
void warnIfTruncated(const Case &investigated, Terminal &terminal)
{
    const auto &runs = investigated.runs;
    if (std::any_of(runs.cbegin(), runs.cend(),
                    [](const RunEntry &run) { return run.what == QLatin1String(kTruncatedTextNote); })) {
        terminal.say(
            QStringLiteral("gordianctl: ")
            + CliText::tr(
                "The input was truncated to fit the size limit. Its beginning and end were kept. From the "
                "middle, the first occurrences of similar lines were kept, up to the limit."));
    }
}

Result<void> writePage(const QString &path, const QString &page)
{
    const QByteArray bytes = page.toUtf8();
    QFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush()) {
        return {};
    }
    return failure(ErrorCode::FileNotWritable, file.errorString(), {{QStringLiteral("path"), path}});
}

/// Creates the directory and writes ID.md per cause, README.md as the index, and distributions.md.
Result<void> writePages(const KnowledgeBase &knowledge, const QString &directory, const Phrases &phrases)
{
    QDir().mkpath(directory);
    Result<void> written =
        writePage(directory + QStringLiteral("/distributions.md"), distributionPage(knowledge, phrases));
    for (const CauseRule &cause : knowledge.runbooks().all()) {
        const QString name = cause.id + QStringLiteral(".md");
        written = written.and_then([&] {
            return writePage(directory + QLatin1Char('/') + name, causePage(knowledge, cause, phrases));
        });
    }
    return written.and_then(
        [&] { return writePage(directory + QStringLiteral("/README.md"), causeIndex(knowledge, phrases)); });
}

} // namespace

ExitCode runReport(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases)
{
    CaseOutput output(arguments);
    const auto saved =
        output.checkNotInUse().and_then([&] { return CaseStore::read(arguments.targets.first()); });
    return saved ? eval(*saved, output, arguments, plugins, terminal, phrases)
                 : reportProblem(saved.error(), terminal, phrases);
}

ExitCode runTriage(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases)
{
    CaseOutput output(arguments);
    const auto files = output.checkNotInUse().and_then([&] {
        return separateSavedCase(arguments.targets.isEmpty() ? QStringList{QStringLiteral("-")}
                                                             : arguments.targets);
    });
    if (!files) {
        return reportProblem(files.error(), terminal, phrases);
    }
    const auto &[saved, raw] = *files;
    auto pasted = raw.isEmpty() ? Result<Case>(*saved) : caseFromRawFiles(raw, plugins.knowledge());
    std::optional<Diagnosis> earlier;
    if (saved && !raw.isEmpty() && pasted) {
        earlier = DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(*saved);
        const OpenedFiles whole = readFollowUp(*saved, *earlier, pasted, plugins.knowledge());
        pasted = whole.opened ? Result<Case>(*whole.opened) : std::unexpected(whole.problems.first());
    }
    if (!pasted) {
        return reportProblem(pasted.error(), terminal, phrases);
    }
    warnIfTruncated(*pasted, terminal);
    return eval(*pasted, output, arguments, plugins, terminal, phrases, earlier);
}

ExitCode runApiDiagnosis(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                         const Phrases &phrases)
{
    const KubeconfigRequest request{
        arguments.kubeconfig,      arguments.context,
        arguments.space,           arguments.targets.value(0),
        arguments.allowedCommands, [&](const QString &prompt) { terminal.say(prompt); }};
    CaseOutput output(arguments);
    const auto collected = output.checkNotInUse()
                               .and_then([&] { return checkOutputsWritable(arguments.outputs); })
                               .and_then([&] { return caseFromKubeconfig(request); });
    if (collected) {
        return eval(*collected, output, arguments, plugins, terminal, phrases);
    }
    const ErrorCode code = collected.error().code;
    const ExitCode other = reportProblem(collected.error(), terminal, phrases);
    return code == ErrorCode::LoginFailed || code == ErrorCode::ApiUnreachable
        ? exitCodeFor(Diagnosis(), arguments.failOn)
        : other;
}

ExitCode runExplain(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                    const Phrases &phrases)
{
    const KnowledgeBase &knowledge = plugins.knowledge();
    // The ID of a cause that the engine derives from an error or a change has a dot.
    if (!arguments.cause.isEmpty() && !knowledge.cause(arguments.cause) && !arguments.cause.contains(u'.')) {
        terminal.say(QStringLiteral("gordianctl: ")
                     + CliText::tr("cause \"%1\" not found in any knowledge pack").arg(arguments.cause));
        return ExitCode::UsageOrInternal;
    }
    const auto investigated = caseFromFiles(arguments.targets, knowledge);
    if (!investigated) {
        return reportProblem(investigated.error(), terminal, phrases);
    }
    warnIfTruncated(*investigated, terminal);
    const Diagnosis diagnosis = DiagnosisEngine(knowledge, plugins.parsers()).diagnose(*investigated);
    const ReportInput input{*investigated, diagnosis, knowledge};
    const CauseRule *named = knowledge.cause(arguments.cause);
    terminal.print(explanationLines(input, phrases, named ? named->id : arguments.cause));
    return exitCodeFor(diagnosis, arguments.failOn);
}

void printLoadFailures(const PluginHost &plugins, Terminal &terminal, const Phrases &phrases)
{
    for (const PluginFailure &failed : plugins.failures()) {
        if (failed.problems.isEmpty()) {
            const QString words = phrases.error(failed.error);
            terminal.say(words.contains(failed.file) ? words : failed.file + QStringLiteral(": ") + words);
        }
        for (const QString &problem : failed.problems) {
            terminal.say(problem);
        }
    }
}

ExitCode runPacks(const PluginHost &plugins, Terminal &terminal, const Phrases &phrases)
{
    const QVector<LoadedPack> packs = plugins.packs();
    for (const LoadedPack &pack : packs) {
        const QString place =
            pack.directory.isEmpty() ? CliText::tr("built-in, %1").arg(productVersion()) : pack.directory;
        terminal.print(QStringLiteral("%1  %2  (%3)\n")
                           .arg(pack.id, -14)
                           .arg(CliText::tr("causes: %1, checks: %2, signatures: %3")
                                    .arg(pack.causes)
                                    .arg(pack.checks)
                                    .arg(pack.signatures),
                                place));
    }
    terminal.print(CliText::tr("Custom pack directory: %1").arg(PluginHost::userPackDirectory())
                   + QLatin1Char('\n'));
    printLoadFailures(plugins, terminal, phrases);
    return plugins.failures().isEmpty() ? ExitCode::NoProblems : ExitCode::UsageOrInternal;
}

ExitCode runCauses(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                   const Phrases &phrases)
{
    const KnowledgeBase &knowledge = plugins.knowledge();
    const QString id = arguments.targets.join(u' ');
    const QVector<const CauseRule *> found = knowledge.runbooks().search(id);
    const CauseRule *named = knowledge.runbooks().find(id);
    if (found.isEmpty()) {
        terminal.say(QStringLiteral("gordianctl: ")
                     + CliText::tr("cause \"%1\" not found in any knowledge pack").arg(id));
        return ExitCode::UsageOrInternal;
    }
    if (const QString &file = arguments.outputs.markdown; !file.isEmpty()) {
        QString pages;
        for (const CauseRule *cause : named ? QList{named} : found) {
            pages += causePage(knowledge, *cause, phrases) + u'\n';
        }
        return printOrWrite(file, pages, terminal, phrases) ? ExitCode::NoProblems
                                                            : ExitCode::UsageOrInternal;
    }
    if (!arguments.runbookDirectory.isEmpty()) {
        const auto written = writePages(knowledge, arguments.runbookDirectory, phrases);
        return written ? ExitCode::NoProblems : reportProblem(written.error(), terminal, phrases);
    }
    if (named) {
        terminal.print(causePage(knowledge, *named, phrases));
        return ExitCode::NoProblems;
    }
    for (const CauseRule *cause : found) {
        terminal.print(
            QStringLiteral("%1  %2\n").arg(cause->id, -46).arg(runbookTitle(knowledge, *cause, phrases)));
    }
    return ExitCode::NoProblems;
}

ExitCode runProbes(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal)
{
    const QVector<Probe> probes = plugins.approvals().runnable(plugins.knowledge().probes());
    const QVector<Distribution> distributions =
        plugins.approvals().runnable(plugins.knowledge().distributions());
    if (arguments.asScript) {
        terminal.print(QString::fromUtf8(transcriptScript(probes, distributions)));
        return ExitCode::NoProblems;
    }
    const QByteArray nonce = generateNonce();
    QByteArray script = scriptPrologue(nonce, distributions);
    for (const QVector<Probe> &wave : wavesOf(probes)) {
        script += scriptWave(nonce, wave, ScriptLimits{});
    }
    // As comments, because their arguments depend on the other nodes.
    for (const Probe &probe : probes) {
        if (probe.wave > 2) {
            script +=
                QByteArray(probe.wave == kPreflightWave  ? "# Only for preflight: "
                               : probe.wave == kToolWave ? probe.suggest ? "# Only when you click Run: "
                                                                         : "# Only for an AI assistant: "
                                                         : "# Unless --no-network-tests: ")
                + (probe.id + u'\n' + probe.run).toUtf8().replace("\n", "\n#   ") + '\n';
        }
    }
    terminal.print(QString::fromUtf8(script + scriptEpilogue()));
    return ExitCode::NoProblems;
}

} // namespace gordian
