// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Fetches a server's host certificate over a separate connection. libssh never requests one ("unsupported for
// now", its kex.c), and ssh-keyscan does not support jump hosts. Nothing is trusted here and no secret is
// sent: the certificate is valid only if its CA signed it and the server then proves to libssh that it holds
// the key. Used on a worker thread.

#include "transport/sshlink.h"

#include <QStringList>

namespace gordian {

/// Takes ownership of `socket`, tunneled through `upstream` (may be null). Empty: the server has none of
/// these types, or is not an SSH server.
QByteArray offeredCertificate(SshControl &control, SshLink *upstream, int socket,
                              const QStringList &algorithms, const QDeadlineTimer &deadline);

} // namespace gordian
