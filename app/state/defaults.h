// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What the installer writes, as a reference for a file that has no better one. The packs declare it under
// `defaults` and `usual`. Pure; any thread.

#include "state/nodestate.h"

namespace gordian {

struct StateItem;

/// `file` as the installer would have written it: its usual settings stay, and the others have their default
/// or are gone. The text has those defaults that are no globs. nullopt if the packs know none for the file.
std::optional<ObjectGroup> defaultsOf(const ObjectGroup &file, const StateItem &item, const NodeState &node);

/// Globs for the flags, as "--NAME=VALUE", that an installer writes in any file.
QStringList usualFlags(const KnowledgeBase &knowledge, const Distribution &distribution);

} // namespace gordian
