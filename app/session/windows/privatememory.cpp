// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/privatememory.h"

#include <windows.h>

namespace gordian {

// A crash then does not start Windows Error Reporting, which would write a dump.
void keepMemoryPrivate()
{
    ::SetErrorMode(::GetErrorMode() | SEM_NOGPFAULTERRORBOX);
}

} // namespace gordian
