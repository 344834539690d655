// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Whether two nodes, of a case and of a journal say, are one machine. Pure; any thread.

#include "core/node.h"
#include "guard/secretfilter.h"

namespace gordian {

/// By address and account, unless each names a way of its own and these differ: behind two bastions one
/// address is two machines. Journals keep options without their secrets.
inline bool isSamePlace(const Node &one, const Node &other)
{
    const auto wayOf = [](const Node &node) {
        return std::pair(node.jumps, withoutSecrets(node.sshOptions.join(u'\n')));
    };
    const auto isPlain = [](const Node &node) { return node.jumps.isEmpty() && node.sshOptions.isEmpty(); };
    return one.via == other.via && one.endpoint == other.endpoint && one.sshConfigFile == other.sshConfigFile
        && (isPlain(one) || isPlain(other) || wayOf(one) == wayOf(other));
}

} // namespace gordian
