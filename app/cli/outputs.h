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

/// Prints `text` if `path` is empty or "-". Returns false after telling the user why the file was not
/// written.
bool printOrWrite(const QString &path, const QString &text, Terminal &terminal, const Phrases &phrases);

/// Whether all outputs are writable. Checked before collection, which may be slow.
Result<void> checkOutputsWritable(const Outputs &wanted);

/// A case without evidence does not replace an earlier one (CaseStore::create()); tells the user if that
/// happened.
void printCaseFileNotice(const QString &caseFile, const Case &investigated, Terminal &terminal);

/// On a terminal, if the root cause is not confirmed.
void offerSecondOpinion(const ReportInput &input, Terminal &terminal, const Phrases &phrases);

} // namespace gordian
