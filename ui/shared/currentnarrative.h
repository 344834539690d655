// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The narrator's current account of an investigation, in the UI language. GUI thread.

#include "report/summary/narrative.h"

#include <QSet>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;

/// The diagnosis is in progress until the last output is evaluated: partial results are not a verdict.
Narrative currentNarrative(const Investigation &investigation, const Language &language);
/// For component states: only confirmed causes while the data is incomplete, as in the narrative.
Diagnosis displayedDiagnosis(const Investigation &investigation);
/// The nodes that this process has collected from, on which it can run a probe.
QSet<QString> connectedNodes(const Investigation &investigation);

} // namespace gordian::ui
