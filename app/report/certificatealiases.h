// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A certificate holds names and addresses, and its key tells whose cluster it is. Its stand-in has other
// names and another key, the same times and uses, and is signed by the stand-in of whoever had signed it:
// what was wrong with it still is, and nothing else. One thread.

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

    /// All of a case, before the first is replaced: one may have signed another. What is no certificate is
    /// passed over. Returns the names in a new one, one per line: "O=Example", "DNS:example.com".
    QByteArray learn(const QByteArray &der);
    /// Of a certificate that was learned, or of a public key; else empty.
    QByteArray standInFor(const QByteArray &der, const Rename &rename) const;
    /// The SHA-256 of a learned public key, in hex, becomes that of its stand-in; any other stays.
    QString keyHashFor(const QString &hash) const { return m_keyHashes.value(hash, hash); }

private:
    QByteArray signerOf(x509_st *certificate) const;

    QByteArray m_secret;
    QHash<QByteArray, std::shared_ptr<x509_st>> m_known;
    QHash<QString, QString> m_keyHashes;
};

} // namespace gordian
