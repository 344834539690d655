// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How an anonymized case records what was replaced, and how a report states it. Pure; any thread.

#include "core/case.h"
#include "report/phrases.h"

namespace gordian {

/// The RunEntry::what value; the outcome is "host=2 domain=0 ...".
inline constexpr QLatin1String kAnonymizedRun("anonymized");

struct AliasKindText {
    const char *code;
    const char *words;
};
/// In the order of AliasKind.
inline constexpr AliasKindText kAliasKinds[] = {
    {"host", QT_TRANSLATE_NOOP("report", "hostnames: %1")},
    {"domain", QT_TRANSLATE_NOOP("report", "domains: %1")},
    {"address", QT_TRANSLATE_NOOP("report", "addresses: %1")},
    {"account", QT_TRANSLATE_NOOP("report", "usernames: %1")},
    {"key", QT_TRANSLATE_NOOP("report", "certificates and host keys: %1")},
    {"id", QT_TRANSLATE_NOOP("report", "other identifiers: %1")}};

/// Summary of replacements by kind; empty if the case is not anonymized.
QString anonymizationSummary(const Case &investigated, const Phrases &phrases);

} // namespace gordian
