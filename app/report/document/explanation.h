// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The explanation of one cause: its parts, their order and their headings. The window, `gordianctl explain`
// and the reports display it. Pure; any thread. All text is untrusted until escaped.

#include "report/document/document.h"

namespace gordian {

/// In reading order. The topics after the steps are background.
enum class CauseTopic {
    Summary, ///< the faulty object, and how it leads to the symptoms
    Chain,
    Proof, ///< the key evidence, which confirms or only supports the cause
    Conflicts,
    Missing, ///< the probes that would decide it
    Steps,
    Symptoms,
    LogLines,
    MoreEvidence,
};

struct CauseSection {
    CauseTopic topic = CauseTopic::Summary;
    QString title; ///< empty for the summary
    QVector<Block> blocks;
};

QString topicTitle(CauseTopic topic, Confidence confidence, const Phrases &phrases);
/// Always starts with the summary. Other sections are left out if they would be empty.
QVector<CauseSection> explanationOf(const ReportedCause &cause, const Phrases &phrases);

} // namespace gordian
