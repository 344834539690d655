// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A diagnosis as compact plain text for an AI assistant. Contains untrusted node output. Pure; any thread.

#include "report/summary/narrative.h"

namespace gordian {

/// Verdict, chain, evidence, symptoms, gaps and what was ruled out. Every list is bounded.
QString briefOf(const ReportInput &input, const Phrases &phrases);
/// "Copy for an assistant": a request, followed by the brief. UTF-8.
QByteArray renderBrief(const ReportInput &input, const ReportOptions &options);
/// Encloses text in tags that the text cannot close, because they contain its hash.
QString markedUntrusted(const QString &text);
/// Something is wrong, or may be, and no root cause is confirmed.
bool needsSecondOpinion(const Narrative &narrative);

} // namespace gordian
