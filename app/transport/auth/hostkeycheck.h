// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Key exchange with one hop and host key verification. Runs on a worker thread.

#include "transport/auth/hosttrust.h"
#include "transport/config/hopplan.h"
#include "transport/sshlink.h"

namespace gordian {

/// Takes ownership of `socket`; `hostKeys` are the algorithms to request. nullopt on success. A failure has
/// only layer, detail and lists.
std::optional<ConnectFailure> exchangeKeys(SshLink &link, const HopPlan &plan, const QStringList &hostKeys,
                                           int socket, const QDeadlineTimer &deadline);
/// Numeric address. Empty behind a jump host or proxy command: the socket cannot provide it.
QString addressOf(const SshLink &link, const HopPlan &plan);
/// The key the server authenticated with.
HostKey offeredHostKey(const SshLink &link);
/// The failure for a key that known_hosts or the SSH configuration rejects; nullopt if the key is trusted or
/// unknown.
std::optional<ConnectFailure> validateHostKey(const SshLink &link, const HopPlan &plan,
                                              const HostTrust &trust, const HostKey &offered);
/// The SSH configuration line that rejects unknown keys without a prompt; empty: the user is prompted.
QString ruleForbiddingNewKeys(const HopPlan &plan);
ConnectFailure unknownHostKey(const HopPlan &plan, const HostKey &offered, const QString &detail);

} // namespace gordian
