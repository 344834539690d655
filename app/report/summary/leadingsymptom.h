// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The symptom that a headline begins with. Pure functions; any thread.

#include "report/summary/caseformatter.h"
#include "report/summary/narrative.h"

namespace gordian {

/// "kubelet on cp1: It is not running".
QString sentenceOf(const Remark &remark);

/// The worst error that no check reports; empty if a check has failed more severely.
QString quotedError(const CaseFormatter &words);

/// What is down, or else the worst symptom. Empty if there is none.
QString leadingSymptom(const Narrative &reportedInfo, const CaseFormatter &words);

} // namespace gordian
