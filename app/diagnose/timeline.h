// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Merges events from all sources and nodes onto one clock. Plain function over an evaluated case; one thread.

#include "core/diagnosis.h"
#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

/// Pack-defined events, each log signature's first line, and the collection itself. Times are corrected by
/// the nodes' measured clock offsets. Keeps the newest 2,000 events.
QVector<TimelineEvent> timelineOf(RuleEvaluator &eval);

} // namespace gordian
