// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Algorithms a connection may use: the OpenSSH defaults that libssh supports, with the SSH configuration's
// removals and additions. Used on a worker thread.

#include "transport/config/sshrules.h"

struct ssh_session_struct;

namespace gordian {

/// For a server that presents a plain key. Its known types come first, or a server with several keys would
/// present an unknown one. Empty: the configuration allows only certificates.
QStringList hostKeyAlgorithms(const SshRules &rules, const QStringList &knownTypes);
/// For a server with a certified key of that type.
QStringList certifiedKeyAlgorithms(const SshRules &rules, const QString &keyType);
/// Certificate types that may be requested.
QStringList certificateAlgorithms(const SshRules &rules);
/// Allowed CA signature algorithms.
QStringList authorityAlgorithms(const SshRules &rules);

/// Sets the session's ciphers, MACs, key exchanges, login key types and minimum key size. Returns the
/// configuration line that leaves no usable algorithm; empty on success.
QString limitAlgorithms(ssh_session_struct *session, const SshRules &rules);

} // namespace gordian
