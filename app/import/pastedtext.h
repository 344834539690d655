// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Cases from pasted text. Pure functions; any thread.

#include "core/case.h"
#include "core/probe.h"
#include "import/longtext.h"

namespace gordian {

/// Builds a case from pasted text or dropped files: log lines, crictl tables, YAML, mixed in any order.
/// `probes` identify the source of each part (Probe::recognize). Creates one offline node "pasted", named
/// from its journal lines. Unrecognized text is kept as the artifact "pasted.text". Texts that together
/// exceed kMaxText are shortened (import/longtext.h).
Case caseFromText(const QVector<QByteArray> &texts, const QVector<Probe> &probes);
/// Artifacts from shortened texts are marked truncated; the case's runs record it.
Case caseFromBoundedText(const QVector<BoundedText> &texts, const QVector<Probe> &probes);

inline constexpr qsizetype kMaxText = qsizetype(24) * 1024 * 1024;
/// Value of RunEntry::what for text that was shortened.
inline constexpr char kTruncatedTextNote[] = "text shortened";

} // namespace gordian
