// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Certificate expiry dates as iCalendar (RFC 5545). Pure; any thread.

#include "report/report.h"

namespace gordian {

/// One event per node and group of certificates, with a reminder. Importing a later export moves the events.
/// Empty if no certificate was read: RFC 5545 has no calendar without components.
QByteArray renderCalendar(const ReportInput &input, const ReportOptions &options);

} // namespace gordian
