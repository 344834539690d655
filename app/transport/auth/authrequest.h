// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Login request helpers: the per-request timeout, and conversion of server prompts to user prompts. Pure
// functions of a session; its worker's thread.

#include "transport/config/hopplan.h"

struct ssh_session_struct;

namespace gordian {

/// Password identity: "user@host", plus the port unless it is the default. Several machines may share one
/// address, and passwords are per machine.
QString accountAt(const Endpoint &endpoint);
/// "publickey", "keyboard-interactive", "password": those that the SSH configuration allows, in its order.
QStringList allowedMethods(const SshRules &rules);
/// Matches PAM prompts: "Password:", "root@cp1's password:", "Password for root@cp1:", "(current) UNIX
/// password:". Prompts for a new or one-time password, a code or anything else go to the user.
bool isAccountPasswordPrompt(const QString &prompt);
/// Timeout in ms for one login request. PAM may look up names and delay failures; a dead link must still time
/// out.
int requestTimeoutMs(const HopPlan &plan, int roundTripMilliseconds);
/// The methods listed in the server's last rejection; empty before any request.
QStringList offeredMethods(ssh_session_struct *session);
/// The prompts of the current keyboard-interactive round. A single hidden prompt for just the account
/// password becomes a Password request, so a password entered for the same identity is reused.
SecretRequest readPrompts(ssh_session_struct *session, const QString &identity, int attempt);

} // namespace gordian
