// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Writes the reports that a command was asked for.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "session/exportedcase.h"

namespace gordian {

/// Writes every requested file, and the JSON for standard output. One failed write does not prevent the
/// others.
QVector<Error> writeOutputs(const Outputs &wanted, const ReportInput &input, const PluginHost &plugins,
                            Terminal &terminal, const Phrases &phrases);

/// exportFile(), which tells the user where an edited file was kept.
Result<void> writeExport(const QString &path, const QByteArray &bytes, Terminal &terminal);
/// Does nothing if `kept` is empty.
void printKeptFile(const QString &path, const QString &kept, Terminal &terminal);

/// Prints `text` if `path` is empty or "-". Returns false after telling the user why the file was not
/// written.
bool printOrWrite(const QString &path, const QString &text, Terminal &terminal, const Phrases &phrases);

/// Whether all outputs are writable. Checked before collection, which may be slow.
Result<void> checkOutputsWritable(const Outputs &wanted);

/// A case without evidence does not replace an earlier one (CaseStore::create()); tells the user if that
/// happened.
void printCaseFileNotice(const QString &caseFile, const Case &investigated, Terminal &terminal);

/// Prints the summary, or with --verbose the whole diagnosis. `fixCommand` is shown if the next step is a
/// fix. `hints` follow on standard error, one line each.
void printVerdict(const ReportInput &input, const Arguments &arguments, const QString &fixCommand,
                  QStringList hints, Terminal &terminal, const Phrases &phrases);

} // namespace gordian
