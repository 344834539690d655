// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How each ssh_config(5) keyword is handled: one table, so no keyword that makes a connection stricter is
// missed. Pure functions, any thread.

#include "transport/config/sshconfig.h"

#include <functional>

namespace gordian {

struct SshOption {
    enum class Use {
        Honored,
        Irrelevant, ///< Gordian lacks the feature or is already stricter
        Refused, ///< unsupported: Gordian does not connect to matching hosts
    };
    enum class Effect {
        Other,
        AffectsRouting, ///< ignoring it may select the wrong host or account, or an unreachable one
        Tightens, ///< ignoring it would trust or disclose more
    };

    Use use = Use::Irrelevant;
    Effect effect = Effect::Other;
    /// False: the value is rejected, or invalid (also fatal in OpenSSH). Null: accepts any value.
    std::function<bool(SshHostConfig &, const QStringList &values)> apply;
};

/// Looks up a lowercase keyword; null if unknown, which is also fatal in OpenSSH.
const SshOption *sshOption(const QString &keyword);

/// Whether this line is fatal in OpenSSH regardless of the host.
bool isBrokenSetting(const QString &keyword, const QStringList &values);

} // namespace gordian
