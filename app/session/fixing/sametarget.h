// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Whether two nodes (say, from a case and a journal) are one machine. Pure; any thread.

#include "core/node.h"
#include "guard/secretfilter.h"

namespace gordian {

/// Compares address and account, unless both specify routes and those differ: one address behind two bastions
/// is two machines. Journals store options without secrets.
inline bool isSameTarget(const Node &one, const Node &other)
{
    const auto routeKeyOf = [](const Node &node) {
        return std::pair(node.jumps, withoutSecrets(node.sshOptions.join(u'\n')));
    };
    const auto isPlain = [](const Node &node) { return node.jumps.isEmpty() && node.sshOptions.isEmpty(); };
    return one.via == other.via && one.endpoint == other.endpoint && one.sshConfigFile == other.sshConfigFile
        && (isPlain(one) || isPlain(other) || routeKeyOf(one) == routeKeyOf(other));
}

} // namespace gordian
