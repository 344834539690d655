// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pasted text with file names. Pure functions; any thread.

#include "core/case.h"
#include "core/probe.h"
#include "import/longtext.h"

#include <QString>

namespace gordian {

struct FileText {
    QString path; ///< empty if unnamed
    BoundedText kept;
};

/// Like caseFromText(); one node per host, also detected from file and directory names.
Case caseFromFileTexts(const QVector<FileText> &texts, const QVector<Probe> &probes);

/// Adds follow-up text to a case. Text that names no other host belongs to the first pasted node. Logs and
/// tables are appended; a configuration replaces its earlier version. What was collected from live nodes is
/// never changed.
void addFollowUp(Case &whole, const Case &followUp, const QVector<Probe> &probes);

} // namespace gordian
