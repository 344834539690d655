// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// RevokedHostKeys of ssh_config(5): a list of keys, or a Key Revocation List. Used on a worker's thread.

#include "transport/auth/hostcertificate.h"
#include "transport/sshcontrol.h"

namespace gordian {

/// Why that file rejects this host: its key, certificate or CA is revoked, or the file cannot be parsed.
/// Empty if the host is not rejected.
QString revocation(const SshControl &control, const QString &file, const HostKey &key,
                   const std::optional<HostCertificate> &certificate);

} // namespace gordian
