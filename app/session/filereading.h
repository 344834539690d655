// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Detects file types by content: a case (or a report that embeds one), another tool's bundle, node
// transcripts, an inventory, or arbitrary text. Reads whole files. Any thread: files may be large and disks
// slow.

#include "core/case.h"
#include "core/diagnosis.h"
#include "core/error.h"
#include "core/result.h"
#include "knowledge/knowledgebase.h"

#include <QStringList>

#include <optional>

namespace gordian {

struct OpenedFiles {
    std::optional<Case> opened; ///< a saved case, or one from transcripts and text
    QString path; ///< the case file; empty: built from text
    bool isContinuing = false; ///< `path` is a case file to append to
    bool isUnrelatedText = false; ///< text with no recognized line: no case is created
    bool isBlankAnswer = false; ///< of a follow-up: the suggested command printed nothing
    NodeList listed; ///< from inventories, unfiltered
    QVector<Error> problems;
};

/// Stops at the first case file: only one case is open at a time.
OpenedFiles readFiles(const QStringList &paths, const KnowledgeBase &knowledge);

/// Same, for text not in a file.
OpenedFiles readPasted(const QByteArray &text, const KnowledgeBase &knowledge);

/// The current case with `answer` added, such as the output of the command that `asked` suggests. The result
/// has either a case or a problem.
OpenedFiles readFollowUp(Case current, const Diagnosis &asked, const Result<Case> &answer,
                         const KnowledgeBase &knowledge);

struct InputFiles {
    std::optional<Case> saved; ///< from a case file or a report
    QStringList raw; ///< the other paths, in their order; not read yet
};

/// Finds the saved case among the files, in any position. Errors: a file is missing, the case is damaged, or
/// there are two.
Result<InputFiles> separateSavedCase(const QStringList &paths);

/// A case built from bundles, transcripts and text. "-" is stdin; a directory of transcripts is a fleet.
Result<Case> caseFromRawFiles(const QStringList &paths, const KnowledgeBase &knowledge);

/// The saved case among the files, with the others added; without one, as caseFromRawFiles().
Result<Case> caseFromFiles(const QStringList &paths, const KnowledgeBase &knowledge);

/// A node for each transcript among the texts, and one, "pasted", for all the rest.
Result<Case> caseFromTexts(const QVector<QByteArray> &texts, const KnowledgeBase &knowledge);

} // namespace gordian
