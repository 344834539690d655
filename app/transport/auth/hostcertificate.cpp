// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/hostcertificate.h"

#include "core/text/glob.h"
#include "transport/auth/knownhosts.h"
#include "transport/sshwire.h"

#include <QHash>

#include <algorithm>

namespace gordian {

namespace {

constexpr quint32 kHostRole = 2;
constexpr QByteArrayView Suffix("-cert-v01@openssh.com");

// How many fields a public key of that type has.
int fieldsOf(const QByteArray &type)
{
    static const QHash<QByteArray, int> fields = {{"ssh-ed25519", 1},           {"ssh-rsa", 2},
                                                  {"ecdsa-sha2-nistp256", 2},   {"ecdsa-sha2-nistp384", 2},
                                                  {"ecdsa-sha2-nistp521", 2},   {"sk-ssh-ed25519", 2},
                                                  {"sk-ecdsa-sha2-nistp256", 3}};
    return fields.value(type, 0);
}

// Security key types have a vendor suffix; plain ones do not.
QByteArray plainType(const QByteArray &type)
{
    return type.startsWith("sk-") ? type + "@openssh.com" : type;
}

std::optional<HostKey> takeKey(QByteArray &rest, const QByteArray &type)
{
    QByteArray blob = wireString(plainType(type));
    const int fields = fieldsOf(type);
    for (int i = 0; i < fields; ++i) {
        const auto field = takeString(rest);
        if (!field) {
            return std::nullopt;
        }
        blob += wireString(*field);
    }
    return fields == 0 ? std::nullopt : std::optional(hostKeyFromBlob(blob));
}

std::optional<QStringList> namesIn(QByteArray list)
{
    QStringList names;
    while (!list.isEmpty()) {
        const auto name = takeString(list);
        if (!name) {
            return std::nullopt;
        }
        names.append(QString::fromUtf8(*name));
    }
    return names;
}

bool takeConstraints(QByteArray &rest, HostCertificate &certificate)
{
    const auto serial = takeUint64(rest);
    const auto role = takeUint32(rest);
    const auto id = takeString(rest);
    const auto names = namesIn(takeString(rest).value_or("no list"));
    const auto after = takeUint64(rest);
    const auto before = takeUint64(rest);
    const auto critical = takeString(rest);
    const auto extensions = takeString(rest);
    const auto reserved = takeString(rest);
    if (!serial || !role || !id || !names || !after || !before || !critical || !extensions || !reserved) {
        return false;
    }
    certificate.role = *role;
    certificate.principals = *names;
    certificate.validAfter = *after;
    certificate.validBefore = *before;
    certificate.hasCriticalOptions = !critical->isEmpty();
    return true;
}

} // namespace

QByteArray HostCertificate::line() const
{
    return hostKeyFromBlob(blob).type.toLatin1() + ' ' + blob.toBase64() + '\n';
}

std::optional<HostCertificate> parseHostCertificate(const QByteArray &blob)
{
    QByteArray rest = blob;
    const QByteArray type = takeString(rest).value_or(QByteArray());
    const auto nonce = takeString(rest);
    const auto key = type.endsWith(Suffix) ? takeKey(rest, type.chopped(Suffix.size())) : std::nullopt;
    HostCertificate certificate;
    if (!nonce || !key || !takeConstraints(rest, certificate)) {
        return std::nullopt;
    }
    certificate.authority = hostKeyFromBlob(takeString(rest).value_or(QByteArray()));
    QByteArray signature = takeString(rest).value_or(QByteArray());
    certificate.signedWith = QString::fromLatin1(takeString(signature).value_or(QByteArray()));
    if (!rest.isEmpty() || certificate.authority.type.isEmpty() || certificate.signedWith.isEmpty()) {
        return std::nullopt;
    }
    certificate.blob = blob;
    certificate.key = *key;
    return certificate;
}

QString validateCertificate(const HostCertificate &certificate, const QString &host, quint64 now,
                            const QStringList &authorityAlgorithms)
{
    const QStringList &names = certificate.principals;
    const bool isNamed = names.isEmpty()
        || std::ranges::any_of(names, [&](const QString &name) { return globMatches(name, host.toLower()); });
    if (certificate.role != kHostRole) {
        return QStringLiteral("Certificate invalid: not a host certificate");
    }
    if (now < certificate.validAfter) {
        return QStringLiteral("Certificate invalid: not yet valid");
    }
    if (now >= certificate.validBefore) {
        return QStringLiteral("Certificate invalid: expired");
    }
    if (!isNamed) {
        return QStringLiteral("Certificate invalid: name is not a listed principal (%1: %2)")
            .arg(host, names.join(QStringLiteral(", ")));
    }
    if (certificate.hasCriticalOptions) {
        return QStringLiteral("Certificate contains unsupported critical options");
    }
    return authorityAlgorithms.contains(certificate.signedWith)
        ? QString()
        : QStringLiteral("Certificate signed with disallowed algorithm ") + certificate.signedWith;
}

} // namespace gordian
