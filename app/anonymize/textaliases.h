// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Replaces all text that identifies the cluster, in one pass so that no alias is replaced again. Learns from
// all of a case's text first, and records its replacements. One thread.

#include "anonymize/addressaliases.h"
#include "anonymize/certificatealiases.h"
#include "anonymize/namealiases.h"

#include <QRegularExpression>

namespace gordian {

class TextAliases {
public:
    TextAliases(const KnowledgeBase &knowledge, const QByteArray &secret);

    NameAliases &names() { return m_names; }
    AddressAliases &addresses() { return m_addresses; }
    void learnCertificatesIn(const QString &text);

    QByteArray replaced(const QByteArray &bytes);
    QString replaced(const QString &text) { return QString::fromUtf8(replaced(text.toUtf8())); }
    /// For text that arrives later, and may have new names.
    QString learnAndReplace(const QString &text);
    /// A comment can name anyone in any position, so it stays only if it consists of technical terms.
    /// `text`: a configuration file, or a diff of one. Line numbers do not change.
    QByteArray withoutComments(const QByteArray &text) const;
    /// Turns the aliases that were handed out back into the original names.
    QString restored(const QString &text) const;
    /// For text that is just a name.
    QString name(const QString &text);
    QVector<Alias> map() const;

private:
    QString aliasFor(const QRegularExpressionMatch &match);
    QString recordAlias(AliasKind kind, const QString &original, const QString &representative);
    QString certificate(const QRegularExpressionMatch &match);
    QString address(const QString &text);
    QString routeAddress(const QString &hex);
    QString dashedAddress(const QString &text);
    QString hardwareAddress(const QString &text);

    QByteArray m_secret;
    NameAliases m_names;
    AddressAliases m_addresses;
    CertificateAliases m_certificates;
    QHash<QByteArray, QByteArray> m_representatives; ///< cached by matched text: logs are highly repetitive
    QMap<QString, Alias> m_replaced;
};

} // namespace gordian
