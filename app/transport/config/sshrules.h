// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Trust settings from ssh_config(5): options that can only make a connection stricter than Gordian's
// defaults. Plain values, any thread.

#include <QString>
#include <QStringList>

#include <optional>

namespace gordian {

/// Absent or empty: unset. Algorithm lists are kept verbatim, with their '+', '-' or '^'.
struct SshRules {
    std::optional<QString> revokedHostKeys; ///< RevokedHostKeys: a list of keys or a KRL
    std::optional<bool> strictHostKeys; ///< StrictHostKeyChecking yes: reject unknown keys without prompting
    std::optional<bool> checkHostIp; ///< known_hosts must have no other key for the address
    std::optional<bool> batchMode; ///< never prompt
    std::optional<bool> password; ///< false: PasswordAuthentication no
    std::optional<bool> keyboardInteractive;
    std::optional<bool> publicKey;
    std::optional<int> passwordPrompts; ///< NumberOfPasswordPrompts
    std::optional<int> minRsaKeyBits; ///< RequiredRSASize, in bits
    QString preferredMethods; ///< PreferredAuthentications: only these, in this order
    QString ciphers;
    QString macs;
    QString keyExchange;
    QString hostKeyAlgorithms;
    QString authorityAlgorithms; ///< CASignatureAlgorithms
    QString publicKeyAlgorithms; ///< PubkeyAcceptedAlgorithms

    friend bool operator==(const SshRules &, const SshRules &) = default;
};

/// Applies an ssh_config(5) algorithm list to `usual`, in order. Wildcards match against `known`. Empty: no
/// algorithm remains.
QStringList allowedAlgorithms(const QString &list, const QStringList &usual, const QStringList &known);

} // namespace gordian
