// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads a case from its database, with limits so that an untrusted file cannot exhaust memory. Same thread as
// the database.

#include "casefile/database/casedatabase.h"
#include "core/case.h"

namespace gordian {

Result<Case> readHead(CaseDatabase &database); ///< without nodes, artifacts and runs
Result<Case> readCase(CaseDatabase &database);
/// The intact records in the bytes of a file that readCase() rejects as Malformed, with Case::damage.
Result<Case> readDamagedCase(const QByteArray &file);

} // namespace gordian
