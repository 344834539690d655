// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Prefix-preserving aliases for IP addresses: two addresses share exactly as many leading bits as before, so
// subnet membership is kept. Private addresses stay private. The last number, loopback, masks and addresses
// common to all clusters are unchanged. One thread.

#include <QByteArray>
#include <QString>
#include <QVector>

namespace gordian {

class AddressAliases {
public:
    /// Anyone with `secret` can reverse the aliases.
    explicit AddressAliases(QByteArray secret);

    /// "10.200.0.0/16": its first addresses remain the first after aliasing.
    void preservePrefix(const QString &range);
    /// Alias for an address, with or without a prefix length; other text is returned unchanged.
    QString aliasFor(const QString &text) const;

private:
    /// Keeps bits `from` up to `to` on prefixes of `address`.
    struct Pin {
        QByteArray address;
        int from = 0;
        int to = 0;
    };

    bool isPinned(const QByteArray &address, int bit) const;
    QByteArray permuted(const QByteArray &address) const;

    QByteArray m_secret;
    QVector<Pin> m_pins;
};

/// 32 bytes derived from both, revealing neither.
QByteArray keyedHash(const QByteArray &secret, const QByteArray &text);

} // namespace gordian
