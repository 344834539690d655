// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The headline for scripts: "headline" of resources/schema/report.schema.json. Pure; any thread.

#include "report/summary/caseformatter.h"
#include "report/summary/narrative.h"

#include <QJsonArray>
#include <QJsonObject>

namespace gordian {

QJsonObject headlineAsJson(const Narrative &reportedInfo);

QJsonObject questionAsJson(const NextProbe &question, const CaseFormatter &words);

/// The causal chain, the root cause first.
QJsonArray chainAsJson(const CauseVerdict &cause, const CaseFormatter &words);

} // namespace gordian
