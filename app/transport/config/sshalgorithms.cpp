// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshalgorithms.h"

#include <libssh/libssh.h>

#include <algorithm>
#include <initializer_list>

namespace gordian {

namespace {

constexpr QLatin1String CertificateSuffix("-cert-v01@openssh.com");
constexpr int kMinRsaKeyBits = 1024; // ssh_config(5), RequiredRSASize: may only be raised

QStringList names(const char *list)
{
    return QString::fromLatin1(list).split(QLatin1Char(','));
}

// libssh drops names that it does not support yet.
const char *const kCiphers =
    "chacha20-poly1305@openssh.com,aes256-gcm@openssh.com,aes128-gcm@openssh.com,aes256-ctr,"
    "aes192-ctr,aes128-ctr";
const char *const kOldCiphers = "aes256-cbc,aes192-cbc,aes128-cbc,3des-cbc";
const char *const kMacs =
    "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512";
const char *const kOldMacs = "hmac-sha1-etm@openssh.com,hmac-sha1";
const char *const kExchanges =
    "mlkem768x25519-sha256,sntrup761x25519-sha512,sntrup761x25519-sha512@openssh.com,curve25519-sha256,"
    "curve25519-sha256@libssh.org,ecdh-sha2-nistp256,ecdh-sha2-nistp384,ecdh-sha2-nistp521,"
    "diffie-hellman-group18-sha512,diffie-hellman-group16-sha512,diffie-hellman-group-exchange-sha256,"
    "diffie-hellman-group14-sha256";
const char *const kOldExchanges =
    "diffie-hellman-group-exchange-sha1,diffie-hellman-group14-sha1,diffie-hellman-group1-sha1";
const char *const kHostKeys =
    "ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,rsa-sha2-512,rsa-sha2-256";
const char *const kSecurityKeys = "sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com";

QStringList withCertificates(const QStringList &plain)
{
    QStringList all;
    for (const QString &name : plain) {
        all.append(QString(name).remove(QLatin1String("@openssh.com")) + CertificateSuffix);
    }
    return all + plain;
}

QStringList allowedHostKeys(const SshRules &rules)
{
    const QStringList usual = withCertificates(names(kHostKeys));
    return allowedAlgorithms(rules.hostKeyAlgorithms, usual,
                             usual + withCertificates({QStringLiteral("ssh-rsa")}));
}

// If this key type can sign with it.
bool isAlgorithmOf(const QString &algorithm, const QString &keyType)
{
    return algorithm == keyType
        || (keyType == QLatin1String("ssh-rsa") && algorithm.startsWith(QLatin1String("rsa-sha2-")));
}

bool setList(ssh_session session, std::initializer_list<ssh_options_e> options, const QStringList &list)
{
    const QByteArray value = list.join(QLatin1Char(',')).toLatin1();
    return !list.isEmpty() && std::all_of(options.begin(), options.end(), [&](ssh_options_e option) {
        return ssh_options_set(session, option, value.constData()) == SSH_OK;
    });
}

} // namespace

QStringList hostKeyAlgorithms(const SshRules &rules, const QStringList &knownTypes)
{
    QStringList allowed = allowedHostKeys(rules);
    allowed.removeIf([](const QString &name) { return name.endsWith(CertificateSuffix); });
    QStringList ordered;
    for (const QString &type : knownTypes) {
        for (const QString &algorithm : std::as_const(allowed)) {
            if (isAlgorithmOf(algorithm, type)) {
                ordered.append(algorithm);
            }
        }
    }
    ordered += allowed;
    ordered.removeDuplicates();
    return ordered;
}

QStringList certifiedKeyAlgorithms(const SshRules &rules, const QString &keyType)
{
    QStringList algorithms = certificateAlgorithms(rules);
    for (QString &algorithm : algorithms) {
        algorithm.chop(CertificateSuffix.size());
    }
    algorithms.removeIf([&](const QString &algorithm) { return !isAlgorithmOf(algorithm, keyType); });
    return algorithms;
}

QStringList certificateAlgorithms(const SshRules &rules)
{
    QStringList allowed = allowedHostKeys(rules);
    allowed.removeIf([](const QString &name) { return !name.endsWith(CertificateSuffix); });
    return allowed;
}

QStringList authorityAlgorithms(const SshRules &rules)
{
    const QStringList usual = names(kHostKeys) + names(kSecurityKeys);
    return allowedAlgorithms(rules.authorityAlgorithms, usual,
                             usual + QStringList{QStringLiteral("ssh-rsa")});
}

QString limitAlgorithms(ssh_session session, const SshRules &rules)
{
    struct Rule {
        const char *keyword;
        const QString &list;
        QStringList usual;
        QStringList old; ///< extra wildcard candidates
        std::initializer_list<ssh_options_e> options;
    };
    const QStringList userKeys = withCertificates(names(kHostKeys) + names(kSecurityKeys));
    const std::initializer_list<Rule> all = {
        {"Ciphers",
         rules.ciphers,
         names(kCiphers),
         names(kOldCiphers),
         {SSH_OPTIONS_CIPHERS_C_S, SSH_OPTIONS_CIPHERS_S_C}},
        {"MACs", rules.macs, names(kMacs), names(kOldMacs), {SSH_OPTIONS_HMAC_C_S, SSH_OPTIONS_HMAC_S_C}},
        {"KexAlgorithms",
         rules.keyExchange,
         names(kExchanges),
         names(kOldExchanges),
         {SSH_OPTIONS_KEY_EXCHANGE}},
        {"PubkeyAcceptedAlgorithms",
         rules.publicKeyAlgorithms,
         userKeys,
         {QStringLiteral("ssh-rsa")},
         {SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES}},
    };
    for (const Rule &rule : all) {
        const QStringList allowed = allowedAlgorithms(rule.list, rule.usual, rule.usual + rule.old);
        if (!rule.list.isEmpty() && !setList(session, rule.options, allowed)) {
            return QLatin1String(rule.keyword) + QLatin1Char(' ') + rule.list;
        }
    }
    const int smallest = qMax(kMinRsaKeyBits, rules.minRsaKeyBits.value_or(0));
    return ssh_options_set(session, SSH_OPTIONS_RSA_MIN_SIZE, &smallest) == SSH_OK
        ? QString()
        : QStringLiteral("RequiredRSASize %1").arg(smallest);
}

} // namespace gordian
