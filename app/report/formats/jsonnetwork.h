// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The "network" member of the JSON report. Pure; any thread.

#include <QJsonObject>

namespace gordian {

class ReportContext;

/// Empty if the tests were not run.
QJsonObject networkAsJson(const ReportContext &context);

} // namespace gordian
