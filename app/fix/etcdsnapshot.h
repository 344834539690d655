// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The backup taken before any change to etcd's data or certificates. Pure function, any thread.

#include "core/fixing/fix.h"

namespace gordian {

/// Saves etcd's data next to the fix's backups: an etcd snapshot if etcd responds, otherwise a copy of its
/// data directory. https://etcd.io/docs/v3.5/op-guide/recovery/
Action etcdSnapshot(const Distribution &distribution);
/// The fix requests one, or touches etcd or certificates.
bool needsEtcdSnapshot(const Fix &fix);

} // namespace gordian
