// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/privatememory.h"

#include <QtGlobal>

#if defined(Q_OS_LINUX)
#include <sys/prctl.h>
#else
#include <sys/resource.h>
#endif

namespace gordian {

// Same as ssh-agent. Child processes have their own setting.
void keepMemoryPrivate()
{
#if defined(Q_OS_LINUX)
    ::prctl(PR_SET_DUMPABLE, 0);
#else
    const rlimit none = {0, 0};
    ::setrlimit(RLIMIT_CORE, &none);
#endif
}

} // namespace gordian
