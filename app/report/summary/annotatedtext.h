// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pasted text with its significant lines annotated. Plain values in one language, any thread; all text is
// untrusted.

#include "report/summary/narrative.h"

namespace gordian {

struct AnnotatedLine {
    SourceRef source;
    QString text;
    QString meaning; ///< empty: not significant
    Health health = Health::Unknown; ///< of the meaning; healthy: harmless
    int linesOmitted = 0; ///< right before it
    bool isKeyEvidence = false; ///< for a confirmed or likely cause
};

/// The output lines of one command.
struct AnnotatedPart {
    QString title;
    QVector<AnnotatedLine> lines;
    int linesOmitted = 0; ///< at its end
};

/// True if the case has only pasted text: no machine was probed and it has no bundle files.
bool isPastedText(const Case &investigated);

/// Short parts in full; for long ones, the significant lines with context, or else the tail. Parts with
/// annotations come first.
QVector<AnnotatedPart> annotatedText(const ReportInput &input, const Narrative &reportedInfo,
                                     const Phrases &phrases);

} // namespace gordian
