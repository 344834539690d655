// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Trust data for a hop, gathered before connecting: known_hosts, and its certificate if it has a known CA.
// Evaluates the key the server then authenticates with. A plain value; created on a worker thread.

#include "transport/auth/hostcertificate.h"
#include "transport/auth/knownhosts.h"
#include "transport/config/hopplan.h"
#include "transport/sshcontrol.h"

namespace gordian {

class HostTrust {
public:
    explicit HostTrust(KnownHosts known) : m_known(std::move(known)) { }

    /// Certificate types to request from the hop; empty if it has no known CA or none is allowed.
    QStringList wantedCertificates(const HopPlan &plan);
    /// Accepts the certificate, or records why not.
    void takeCertificate(const HopPlan &plan, const SshControl &control, const QByteArray &blob);

    /// Algorithms to request, verifiable ones first.
    QStringList hostKeyAlgorithms(const HopPlan &plan) const;
    HostKeyVerdict eval(const HopPlan &plan, const HostKey &offered) const;
    /// Why a host known only through a CA is not trusted.
    const QString &certificateProblem() const { return m_problem; }
    const std::optional<HostCertificate> &certificate() const { return m_certificate; }
    const KnownHosts &known() const { return m_known; }

private:
    QString problemOf(const HopPlan &plan, const SshControl &control,
                      const std::optional<HostCertificate> &certificate) const;

    KnownHosts m_known;
    std::optional<HostCertificate> m_certificate; ///< if valid
    QString m_problem;
};

} // namespace gordian
