// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The legend of the timeline, for the window and the report. Pure; any thread.

#include "drawing/timelinepicture.h"
#include "report/phrases.h"

namespace gordian {

QString symbolName(TimelineSymbol symbol, const Phrases &phrases);

} // namespace gordian
