// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/hosttrust.h"

#include "transport/auth/sshkeygen.h"
#include "transport/config/sshalgorithms.h"

#include <QDateTime>

#include <algorithm>

namespace gordian {

namespace {

// As in OpenSSH, a host not on port 22 is also looked up by its bare name: CAs are usually listed per domain.
QStringList namesOf(const HopPlan &plan)
{
    return {plan.hostId, plan.hostName};
}

} // namespace

QStringList HostTrust::wantedCertificates(const HopPlan &plan)
{
    m_problem =
        QStringLiteral("HostKeyAlgorithms ") + plan.rules.hostKeyAlgorithms; // unless one is requested
    return m_known.authorities(namesOf(plan)).isEmpty() ? QStringList() : certificateAlgorithms(plan.rules);
}

void HostTrust::takeCertificate(const HopPlan &plan, const SshControl &control, const QByteArray &blob)
{
    const auto certificate = parseHostCertificate(blob);
    m_problem = problemOf(plan, control, certificate);
    m_certificate = m_problem.isEmpty() ? certificate : std::nullopt;
}

QString HostTrust::problemOf(const HopPlan &plan, const SshControl &control,
                             const std::optional<HostCertificate> &certificate) const
{
    if (!certificate) {
        return QStringLiteral("No host certificate offered");
    }
    const QVector<KnownHostEntry> authorities = m_known.authorities(namesOf(plan));
    const bool isKnown = std::ranges::any_of(
        authorities, [&](const KnownHostEntry &entry) { return entry.key == certificate->authority; });
    if (!isKnown) {
        return QStringLiteral("Certificate signed by another authority: ") + certificate->authority.sha256;
    }
    for (const QString &name : namesOf(plan)) {
        if (m_known.check(name, certificate->authority).kind == HostKeyVerdict::Kind::Revoked) {
            return QStringLiteral("Certificate signed by a revoked authority: ")
                + certificate->authority.sha256;
        }
    }
    const auto now = static_cast<quint64>(QDateTime::currentSecsSinceEpoch());
    const QString refusalReason =
        validateCertificate(*certificate, plan.hostName, now, authorityAlgorithms(plan.rules));
    if (!refusalReason.isEmpty()) {
        return refusalReason;
    }
    // It prints a certificate only if the CA signature is valid.
    const auto answer = runSshKeygen(
        control, {QStringLiteral("-L"), QStringLiteral("-f"), QStringLiteral("-")}, certificate->line());
    return answer.exitedOk() ? QString() : QStringLiteral("Certificate invalid: ") + answer.words;
}

QStringList HostTrust::hostKeyAlgorithms(const HopPlan &plan) const
{
    return m_certificate ? certifiedKeyAlgorithms(plan.rules, m_certificate->key.type)
                         : gordian::hostKeyAlgorithms(plan.rules, m_known.keyTypes(plan.hostId));
}

HostKeyVerdict HostTrust::eval(const HopPlan &plan, const HostKey &offered) const
{
    using Kind = HostKeyVerdict::Kind;
    for (const QString &name : namesOf(plan)) {
        const HostKeyVerdict verdict = m_known.check(name, offered);
        if (verdict.kind == Kind::Revoked) {
            return verdict;
        }
    }
    HostKeyVerdict verdict = m_known.check(plan.hostId, offered);
    if (m_certificate && m_certificate->key == offered) {
        verdict.kind = Kind::Trusted;
        return verdict;
    }
    const QVector<KnownHostEntry> authorities = m_known.authorities(namesOf(plan));
    return verdict.kind == Kind::Unknown && !authorities.isEmpty()
        ? HostKeyVerdict{Kind::CertificateOnly, authorities.first()}
        : verdict;
}

} // namespace gordian
