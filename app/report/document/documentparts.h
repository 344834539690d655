// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Building blocks shared by the main page and the appendix. Pure; any thread.

#include "report/document/document.h"
#include "report/reportcontext.h"

namespace gordian {

/// Strips the common indent; keeps only both ends of a very long line.
QuotesBlock quotesOf(QVector<Quote> quotes);
ListBlock listOf(const QVector<Remark> &remarks);
ListBlock listOf(const QVector<FaultRow> &rows);
/// Its sentence, proof, reasons and steps.
QVector<Block> causeBlocks(const ReportedCause &cause);
inline constexpr qsizetype kChangesOnPage = 10;
inline constexpr qsizetype kChangesInAppendix = 500;
/// The most relevant changes, at most `limit`, under the titles of their sections. The others are counted.
DocumentPart changesPart(const ReportContext &context, qsizetype limit);
inline constexpr qsizetype kLogRowsInReport = 5;
/// The notable log lines and the runbooks of the workbench; changesPart() has its changes. Empty if a cause
/// is stated.
QVector<DocumentPart> workbenchParts(const ReportContext &context, const Narrative &narrative);
/// One of each kind, however many nodes have it.
QVector<const CycleExplanation *> distinctCycles(const Diagnosis &diagnosis);

QVector<DocumentPart> pageOf(const ReportContext &context, const Narrative &reportedInfo, DetailLevel extent);
/// Number of causes shown in full; the rest are in the appendix.
qsizetype causesOnPage(const Case &investigated);
QVector<DocumentPart> appendixOf(const ReportContext &context, const Narrative &reportedInfo);
/// Details for a change ticket.
QVector<Block> transcriptBlocks(const ReportContext &context, const FixRunRecord &record);

} // namespace gordian
