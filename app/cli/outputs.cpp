// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/outputs.h"

#include "assistant/modelview.h"
#include "casefile/casestore.h"
#include "cli/clitext.h"
#include "cli/verdicttext.h"
#include "core/lists.h"
#include "core/text/shellquote.h"
#include "core/vertexstate.h"
#include "remedy/changetext.h"
#include "remedy/resources/resource.h"
#include "report/formats/brief.h"
#include "report/formats/calendar.h"

#include <QFileInfo>

namespace gordian {

namespace {

/// For a cause without an offer: the command that changes its object.
QVector<TextLine> editorLines(const ReportInput &input, const Arguments &arguments, const Phrases &phrases)
{
    const CauseVerdict cause = input.diagnosis.causes.value(0);
    if (arguments.readsFiles() || !cause.editor || !isStatedCause(cause)
        || (!cause.firstOffer().isEmpty() && !cause.isOfferRefused)) {
        return {};
    }
    // The text of a file is too long for a command line.
    const Change *candidate =
        findIf(cause.editor->candidates, [](const Change &each) { return !each.value.contains(u'\n'); });
    Change change = candidate ? *candidate : cause.editor->draft;
    const bool isWhole = change.object.kind == ObjectKind::ApiObject;
    if (!candidate && takesValue(change.operation)) {
        change.current = QStringLiteral("OLD");
        change.value = isWhole ? QString() : QStringLiteral("NEW");
    }
    QStringList words =
        QStringList{QStringLiteral("gordianctl"), QStringLiteral("change")} + arguments.connectionWords;
    if (const NodeRecord *record = input.investigated.node(change.node);
        record && input.investigated.nodes.size() > 1) {
        words << QStringLiteral("--on")
              << (record->node.name.isEmpty() ? record->node.id : record->node.name);
    }
    words += optionsFor(change)
        + (isWhole && !candidate ? QStringList{QStringLiteral("--to-file"), QStringLiteral("FILE")}
                                 : QStringList());
    const QString source =
        candidate ? QStringLiteral(" (%1)").arg(sourceOf(change).in(phrases.language())) : QString();
    return {{Tone::Plain, 0, Terminal::harmless(CliText::tr("With a preview and a rollback%1:").arg(source))},
            {Tone::Command, 2, Terminal::harmless(shellLine(words))}};
}

QVector<Error> writeReports(const Outputs &wanted, const ReportInput &input, const PluginHost &plugins,
                            Terminal &terminal, const QString &language)
{
    const ReportOptions options{
        .language = language, .embedCase = wanted.embedCase, .appendix = wanted.appendix};
    ReportInput shared = input;
    if (wanted.embedCase) {
        shared.packed = packCase(input.investigated);
    }
    QVector<Error> errors;
    const auto write = [&](const QString &path, auto render) {
        if (path.isEmpty()) {
            return;
        }
        if (const QByteArray bytes = render(shared, options); bytes.isEmpty()) {
            terminal.say(CliText::tr("There is no data for %1, so it was not written.").arg(path));
        } else if (Outputs::isStandardOutput(path)) {
            terminal.print(QString::fromUtf8(bytes));
        } else if (auto written = writeExport(path, bytes, terminal); !written) {
            errors.append(written.error());
        }
    };
    if (wanted.jsonToStandardOutput) {
        terminal.print(QString::fromUtf8(renderJson(shared, options)));
    }
    write(wanted.html, renderHtml);
    write(wanted.json, renderJson);
    write(wanted.markdown, renderMarkdown);
    write(wanted.pdf, renderPdf);
    write(wanted.calendar, renderCalendar);
    write(wanted.brief, [&](const ReportInput &all, const ReportOptions &) {
        return briefForModel(all, plugins, language, ApplicationData(wanted.sharesApplicationData)).toUtf8();
    });
    return errors;
}

/// Beside the first report that is a file.
Result<void> writeAliasMap(const Outputs &wanted, const QVector<Alias> &map, Terminal &terminal)
{
    for (const QString &report : {wanted.html, wanted.pdf, wanted.markdown, wanted.json, wanted.brief}) {
        if (!Outputs::isStandardOutput(report) && QFileInfo(report).isFile()
            && !report.startsWith(QLatin1String("/dev/"))) {
            const QString path = aliasMapPath(report);
            return writeExport(path, renderAliasMap(map), terminal).transform([&] {
                terminal.say(CliText::tr("The anonymization map is in %1. Do not share it.").arg(path));
            });
        }
    }
    return {};
}

} // namespace

QVector<Error> writeOutputs(const Outputs &wanted, const ReportInput &input, const PluginHost &plugins,
                            Terminal &terminal, const Phrases &phrases)
{
    if (!wanted.anonymize) {
        return writeReports(wanted, input, plugins, terminal, phrases.language());
    }
    const auto handed = anonymized({input.investigated, input.diagnosis}, plugins, phrases);
    if (!handed) {
        return {handed.error()};
    }
    QVector<Error> errors = writeReports(wanted, {handed->investigated, handed->diagnosis, input.knowledge},
                                         plugins, terminal, phrases.language());
    for (const QString &warning : handed->warnings) {
        terminal.say(warning);
    }
    if (const auto written = writeAliasMap(wanted, *handed->map, terminal); !written) {
        errors << written.error();
    }
    return errors;
}

Result<void> writeExport(const QString &path, const QByteArray &bytes, Terminal &terminal)
{
    return exportFile(path, bytes).transform([&](const QString &kept) {
        printKeptFile(path, kept, terminal);
    });
}

void printKeptFile(const QString &path, const QString &kept, Terminal &terminal)
{
    if (!kept.isEmpty()) {
        terminal.say(Terminal::harmless(CliText::tr("The previous %1 is kept as %2.").arg(path, kept)));
    }
}

bool printOrWrite(const QString &path, const QString &text, Terminal &terminal, const Phrases &phrases)
{
    if (path.isEmpty() || Outputs::isStandardOutput(path)) {
        terminal.print(text);
    } else if (const auto written = writeExport(path, text.toUtf8(), terminal); !written) {
        terminal.say(phrases.error(written.error()));
        return false;
    }
    return true;
}

Result<void> checkOutputsWritable(const Outputs &wanted)
{
    Result<void> may;
    for (const QString &path :
         {wanted.html, wanted.json, wanted.markdown, wanted.pdf, wanted.calendar, wanted.brief}) {
        if (may && !path.isEmpty() && !Outputs::isStandardOutput(path)) {
            may = mayWriteFile(path);
        }
    }
    return may;
}

void printCaseFileNotice(const QString &caseFile, const Case &investigated, Terminal &terminal)
{
    if (!QFile::exists(caseFile) || containsEvidence(investigated)) {
        return;
    }
    const auto there = CaseStore::read(caseFile);
    if (!there || containsEvidence(*there)) {
        terminal.say(CliText::tr("No new data was collected; %1 is unchanged.").arg(caseFile));
    }
}

void printVerdict(const ReportInput &input, const Arguments &arguments, const QString &fixCommand,
                  QStringList hints, Terminal &terminal, const Phrases &phrases)
{
    if (terminal.showsProgress() && !input.diagnosis.preflight
        && needsSecondOpinion(narrate(input, phrases))) {
        hints << CliText::tr(
            "To ask an AI assistant: gordianctl second-opinion, or add --brief - --anonymize");
    }
    const Screen screen = terminal.screen();
    const qsizetype hintRows = rowsOf(mapped(hints,
                                             [](const QString &hint) {
                                                 return TextLine{Tone::Plain, 0, hint};
                                             }),
                                      screen);
    const QVector<TextLine> editor = editorLines(input, arguments, phrases);
    const qsizetype changeRows = (arguments.cluster.isEmpty() ? 0 : 1) + rowsOf(editor, screen);
    // A preflight check is a list to work through.
    terminal.print(
        arguments.verbose || input.diagnosis.preflight
            ? verdictLines(input, phrases, fixCommand)
            : summaryLines(input, phrases, fixCommand, screen, kSummaryRows - hintRows - changeRows));
    terminal.print(editor);
    for (const QString &hint : std::as_const(hints)) {
        terminal.say(hint);
    }
}

} // namespace gordian
