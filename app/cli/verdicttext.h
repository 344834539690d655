// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Renders the report document for a terminal. Pure; any thread.

#include "cli/textlayout.h"
#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

/// Start of every format: caveat, cause, impact, next step.
QVector<TextLine> headlineLines(const ReportInput &input, const Phrases &phrases);
/// `fixCommand` is printed if the next step is a fix.
QVector<TextLine> verdictLines(const ReportInput &input, const Phrases &phrases, const QString &fixCommand);

/// The reasoning behind the verdict. `causeId` empty: all causes; else only that one, reported or not.
QVector<TextLine> explanationLines(const ReportInput &input, const Phrases &phrases, const QString &causeId);

inline constexpr int kSummaryRows = 24;
/// The headline, and the most important of the other lines that fit in `rows` rows of the screen. The last
/// line says if anything was left out.
QVector<TextLine> summaryLines(const ReportInput &input, const Phrases &phrases, const QString &fixCommand,
                               const Screen &screen, qsizetype rows = kSummaryRows);

} // namespace gordian
