// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What changed between two checks of a cluster. Texts are untrusted. Pure; any thread.

#include "overview/overview.h"
#include "report/document/document.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

struct CheckDifference {
    ClusterComparison settings;
    QStringList appeared; ///< failures
    QStringList resolved; ///< only failures whose check has now passed
    QStringList unverified; ///< earlier failures that the later check did not test
    bool isComplete = false;
    QString period;
};

CheckDifference differenceOf(const ReportInput &earlier, const ReportInput &later, const Phrases &phrases);
/// A summary line, or a label and its list. The expected changes of an upgrade are only counted.
DocumentPart comparisonPart(const CheckDifference &found, const Phrases &phrases);
nlohmann::json differenceAsJson(const CheckDifference &found);

} // namespace gordian
