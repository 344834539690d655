// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/anonymizationnote.h"

#include <algorithm>

namespace gordian {

QString anonymizationSummary(const Case &investigated, const Phrases &phrases)
{
    const auto run = std::ranges::find(investigated.runs, kAnonymizedRun, &RunEntry::what);
    if (run == investigated.runs.cend()) {
        return {};
    }
    QStringList counts;
    for (const auto &kind : kAliasKinds) {
        counts
            << phrases.say(kind.words)
                   .arg(run->outcome.section(QLatin1String(kind.code) + u'=', 1).section(u' ', 0, 0).toInt());
    }
    return phrases
        .say(QT_TRANSLATE_NOOP("report",
                               "This report is anonymized. The following were replaced with aliases, "
                               "including in commands: %1. Pod, namespace, image and file names are "
                               "unchanged. The report author has the anonymization map."))
        .arg(counts.join(QStringLiteral(", ")));
}

} // namespace gordian
