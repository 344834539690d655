// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Tells text that Gordian composed from output that a node printed, wherever either is shown as evidence.
// Pure functions, any thread.

#include "core/computedoutput.h"
#include "core/finding.h"
#include "report/phrases.h"

namespace gordian {

/// "[computed] TEXT"; empty if `text` is.
QString markedAsComputed(const QString &text, const Phrases &phrases);

/// The lines to show. Each carries its own mark if it is computed, since some views show lines without a
/// source.
QStringList shownLines(const Evidence &evidence, const Phrases &phrases);

} // namespace gordian
