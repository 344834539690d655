// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Where to read on when pasted text has no stated cause. Plain values in one language; any thread.

#include "report/summary/caseformatter.h"

namespace gordian {

struct Narrative;

struct RelatedRunbook {
    QString cause; ///< ID
    QString title;
    QString reason = {}; ///< the message that led to it
};

/// The three that are closest to the errors in the text, or to all of it if it has none. Empty unless the
/// case is pasted text with neither a stated cause nor only harmless lines.
QVector<RelatedRunbook> runbooksForText(const Narrative &narrative, const CaseFormatter &words);

} // namespace gordian
