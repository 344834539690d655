// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs ssh-keygen(1) for checks best left to OpenSSH: whether a certificate is signed by its CA, and the
// contents of a Key Revocation List. Runs on a worker thread; returns immediately on cancel.

#include "transport/sshcontrol.h"

#include <QStringList>

namespace gordian {

struct KeygenResult {
    int code = -1; ///< -1: not installed, or timed out
    QString words; ///< its output, to explain a rejection
    bool exitedOk() const { return code == 0; }
};

/// Passes `key` ("ssh-ed25519 AAAA...") on stdin.
KeygenResult runSshKeygen(const SshControl &control, const QStringList &arguments, const QByteArray &key);

} // namespace gordian
