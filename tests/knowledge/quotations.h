// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What is shown as the output of a command occurs in a collected artifact. Anything else is marked as
// computed. The suites that diagnose thousands of fixtures check this on the diagnoses that they have.

#include "core/case.h"
#include "core/diagnosis.h"
#include "knowledge/knowledgebase.h"

namespace gordian::test {

/// By the pack's own account, so that this does not depend on the list that the reports use.
bool runsOnNode(const QString &probe, const KnowledgeBase &knowledge);

/// The shown lines that are neither collected output nor marked, or that look like a command. Each is
/// returned only once in a process.
QStringList mislabeledLines(const Case &investigated, const Diagnosis &diagnosis,
                            const KnowledgeBase &knowledge);

} // namespace gordian::test
