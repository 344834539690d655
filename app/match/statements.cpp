// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "match/statements.h"

#include <re2/re2.h>

#include <string>

namespace gordian {

namespace {

constexpr const char *kOthers[] = {
    // A program's flags as it starts, and its help.
    R"( FLAG: --)",
    R"(^\s+(?:-\w, )?--[a-z][\w-]*(?: [a-z]\w*)? {2,}\S)",
    // Source code.
    R"(\b(?:klog|fmt|errors|log|logger|logging|console)\.(?:[A-Z]\w*|error|warn|info|debug)\()",
    R"(^\s*(?://|/\*))",
    R"(^\s*(?:return|throw|raise) [\w.]+\()",
    // Advice: when one would see it, and what it would mean.
    R"(^\s*(?:[-*] |\d+[.)] )?(?:[Ii]f|[Ww]hen(?:ever)?|[Ii]n case|[Ss]hould) [^\n]*["'`])",
    R"(\b(?:[Ii]f|[Ww]hen) (?:you|a|an|the|your)\b[^\n"'`]* (?:sees?|gets?|reports?|says|logs?|prints?|shows?) ["'`])",
    R"(^\s*\|[^\n]*`[^\n]*\|\s*$)",
    // What somebody looked for.
    R"(\bgrep (?:-\w+ )*["'])",
    // What a pod puts up with.
    R"(\bop=Exists\b|:No(?:Execute|Schedule) (?:for \d+s|op=)|^\s*Tolerations:)",
};

/// Joined, since most lines are none of them.
std::string allOthers()
{
    std::string all;
    for (const char *each : kOthers) {
        all += (all.empty() ? "" : "|") + std::string("(?:") + each + ')';
    }
    return all;
}

} // namespace

bool isStatement(QByteArrayView line)
{
    static const RE2 others(allOthers(), RE2::Latin1);
    return !RE2::PartialMatch({line.data(), std::size_t(line.size())}, others);
}

} // namespace gordian
