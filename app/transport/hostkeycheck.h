// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Key exchange with one hop and the look at its host key. Runs on a worker's thread.

#include "transport/hopplan.h"
#include "transport/hosttrust.h"
#include "transport/sshlink.h"

namespace gordian {

/// Takes over `socket`; `hostKeys` are the algorithms to ask for. nullopt: keys are exchanged. The failure
/// has layer, detail and lists only.
std::optional<ConnectFailure> exchangeKeys(SshLink &link, const HopPlan &plan, const QStringList &hostKeys,
                                           int socket, const QDeadlineTimer &deadline);
/// In digits. Empty for a hop behind another, or behind a command: the socket says nothing of it.
QString addressOf(const SshLink &link, const HopPlan &plan);
/// The key that the server proved to hold.
HostKey offeredHostKey(const SshLink &link);
/// Why a key that known_hosts or the SSH configuration speaks against ends the connection; nullopt: it is
/// trusted, or nobody knows it.
std::optional<ConnectFailure> hostKeyObjection(const SshLink &link, const HopPlan &plan,
                                               const HostTrust &trust, const HostKey &offered);
/// The line of the SSH configuration by which a key that is not known is refused unasked; empty: a person is
/// asked.
QString ruleAgainstNewKeys(const HopPlan &plan);
ConnectFailure unknownHostKey(const HopPlan &plan, const HostKey &offered, const QString &detail);

} // namespace gordian
