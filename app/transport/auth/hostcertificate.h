// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses and validates a host certificate (OpenSSH's PROTOCOL.certkeys). Plain values and pure functions, any
// thread. The signature is verified by ssh-keygen (sshkeygen.h).

#include "core/connection.h"

#include <QStringList>

#include <optional>

namespace gordian {

struct HostCertificate {
    QByteArray blob; ///< as the server sent it
    HostKey key; ///< the plain key it certifies
    quint32 role = 0; ///< 1: user, 2: host
    QStringList principals; ///< host names; empty: all (ssh-keygen(1), CERTIFICATES)
    quint64 validAfter = 0; ///< seconds since 1970
    quint64 validBefore = 0;
    bool hasCriticalOptions = false;
    HostKey authority; ///< signing CA
    QString signedWith; ///< signature algorithm

    /// "ssh-ed25519-cert-v01@openssh.com AAAA...", as ssh-keygen reads it.
    QByteArray line() const;
};

/// nullopt unless it is exactly one certificate.
std::optional<HostCertificate> parseHostCertificate(const QByteArray &blob);
/// Why the certificate is invalid for this host at that time, in OpenSSH's words; empty if valid.
QString validateCertificate(const HostCertificate &certificate, const QString &host, quint64 now,
                            const QStringList &authorityAlgorithms);

} // namespace gordian
