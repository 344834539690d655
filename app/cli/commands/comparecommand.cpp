// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/comparecommand.h"

#include "cli/clitext.h"
#include "cli/outputs.h"
#include "core/json.h"
#include "report/changes/comparison.h"
#include "report/reportcontext.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

void printComparison(const DocumentPart &part, Terminal &terminal)
{
    for (const Block &block : part.blocks) {
        if (const auto *text = std::get_if<TextBlock>(&block)) {
            terminal.print(text->text + u'\n');
            continue;
        }
        for (const ListEntry &entry : std::get<ListBlock>(block).entries) {
            terminal.print(u"  - %1\n"_s.arg(Terminal::harmless(entry.text)));
        }
    }
}

} // namespace

ExitCode runCompare(const Arguments &arguments, const PluginHost &plugins, Terminal &terminal,
                    const Phrases &phrases)
{
    const auto before = readDiagnosedCase(arguments.targets.first(), plugins);
    const auto after = before ? readDiagnosedCase(arguments.targets.last(), plugins) : before;
    if (!after) {
        terminal.say(phrases.error(after.error()));
        return ExitCode::UsageOrInternal;
    }
    if (reportTime(before->investigated) > reportTime(after->investigated)) {
        terminal.say(
            CliText::tr("The first case is the later one, so new and resolved failures are swapped."));
    }
    const ReportInput earlier{before->investigated, before->diagnosis, plugins.knowledge()};
    const ReportInput later{after->investigated, after->diagnosis, plugins.knowledge(), {}, &earlier};
    const CheckDifference found = differenceOf(earlier, later, phrases);
    const QByteArray json = indentedJson(differenceAsJson(found));
    Outputs reports = arguments.outputs;
    if (std::exchange(reports.jsonToStandardOutput, false)) {
        terminal.print(QString::fromUtf8(json));
    } else if (!reports.printsReport()) {
        printComparison(comparisonPart(found, phrases), terminal);
    }
    const QString jsonFile = std::exchange(reports.json, {});
    QVector<Error> errors = writeOutputs(reports, later, plugins, terminal, phrases);
    if (const auto written = jsonFile.isEmpty() ? Result<void>() : writeExport(jsonFile, json, terminal);
        !written) {
        errors << written.error();
    }
    if (!errors.isEmpty()) {
        terminal.say(phrases.error(errors.first()));
        return ExitCode::UsageOrInternal;
    }
    return !found.appeared.isEmpty()          ? ExitCode::Failures
        : !found.isComplete                   ? ExitCode::PartlyDiagnosed
        : found.settings.unexpected.isEmpty() ? ExitCode::NoProblems
                                              : ExitCode::Warnings;
}

} // namespace gordian
