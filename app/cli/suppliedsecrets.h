// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Passwords from --password-fd, --jump-password-fd and --sudo-password-fd. Each is for one host and one kind
// of prompt; all other prompts go to the user. Owned by Questions; one thread.

#include "cli/options/arguments.h"
#include "core/connection.h"

#include <QVector>

namespace gordian {

class SuppliedSecrets {
public:
    Result<void> read(const Arguments &arguments);
    bool hasSudoPassword() const { return m_sudo.has_value(); }

    /// `node` is the host to diagnose, according to the planned route; nullopt: unknown, so no host matches.
    std::optional<Secret> answerTo(const SecretRequest &request, const std::optional<Endpoint> &node);

private:
    struct JumpPassword {
        std::optional<Endpoint> hop; ///< as in --jump; absent: the first hop to prompt
        Secret password;
    };

    Result<void> readJumps(const Arguments &arguments);
    std::optional<Secret> jumpPasswordFor(const Endpoint &hop);

    std::optional<Secret> m_password;
    std::optional<Secret> m_sudo;
    QVector<JumpPassword> m_jumps;
};

} // namespace gordian
