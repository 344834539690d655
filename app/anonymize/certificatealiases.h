// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A certificate contains names and addresses, and its key identifies the cluster. Its replacement has
// different names and key but the same validity and usages, and is signed by its issuer's replacement, so it
// has exactly the same defects. One thread.

#include <QByteArray>
#include <QHash>
#include <QString>

#include <functional>
#include <memory>

struct x509_st;

namespace gordian {

class CertificateAliases {
public:
    using Rename = std::function<QString(const QString &)>;

    explicit CertificateAliases(QByteArray secret) : m_secret(std::move(secret)) { }

    /// Call for all certificates of a case before replacing any: one may have signed another. Skips other
    /// data. Returns the names in a new one, one per line: "O=Example", "DNS:example.com".
    QByteArray learn(const QByteArray &der);
    /// Replacement for a learned certificate or a public key; else empty.
    QByteArray aliasFor(const QByteArray &der, const Rename &rename) const;
    /// Maps the hex SHA-256 of a learned public key to its replacement's; others are unchanged.
    QString keyHashFor(const QString &hash) const { return m_keyHashes.value(hash, hash); }

private:
    QByteArray signerOf(x509_st *certificate) const;

    QByteArray m_secret;
    QHash<QByteArray, std::shared_ptr<x509_st>> m_known;
    QHash<QString, QString> m_keyHashes;
};

} // namespace gordian
