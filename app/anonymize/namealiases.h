// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Maps a case's host names, domains and accounts to aliases. Names are learned where context identifies them,
// then replaced everywhere. One thread.

#include "anonymize/anonymize.h"
#include "anonymize/wordusage.h"

#include <QMap>
#include <QSet>

namespace gordian {

class NameAliases {
public:
    /// Words that packs match on are technical terms, not names.
    explicit NameAliases(const KnowledgeBase &knowledge);

    /// For a name that is certainly a host's. If it is also a common word, it is replaced where it is not
    /// used as that word. False: Kubernetes or an installer gives this name to everyone, so it stays.
    bool learnHost(const QString &name);
    void learnDomain(const QString &name);
    void learnAccount(const QString &name);
    /// From the positions in namepositions.txt.
    void learnNamesIn(const QString &text);
    /// From any dotted name that is not a file or a setting. Call after all hosts, which these names contain.
    void learnDomainsIn(const QString &text);
    void learnHostsFile(const QString &text);

    /// The length of the longest learned name that starts at `at` in `text`, which is in lowercase; else 0.
    qsizetype lengthOfNameAt(const QByteArray &text, qsizetype at) const;
    /// The name limit was exceeded, so some names would not be replaced.
    bool isIncomplete() const { return m_aliases.size() > kMaxNames; }
    static constexpr qsizetype kMaxNames = 100'000;
    /// Made only of terms and small numbers, such as "kube-apiserver" or "eth0".
    bool isGeneric(const QString &name) const;
    /// An unknown name is its own alias.
    Alias aliasOf(const QString &name) const;

private:
    bool isTechnicalTerm(const QString &name) const;
    void add(AliasKind kind, const QString &name, const QString &ending = {});
    bool learnHost(const QString &name, bool isCertain);
    void learnLabel(QString label);
    void learnHostList(const QString &list);
    bool appliesBetween(const Alias &alias, QByteArrayView before, QByteArrayView after) const;

    QSet<QString> m_words;
    QSet<QString> m_components; ///< and distributions
    WordUsage m_usage;
    QSet<QString> m_spellings; ///< of the hosts that are named with a common word
    QSet<QString> m_seenDomains;
    QMap<QString, Alias> m_aliases; ///< by lowercase name
    QSet<QByteArray> m_prefixes; ///< of all names, up to each word boundary
    QMap<AliasKind, int> m_counts;
};

/// Regex for the start of a word, also right after "%2F", "\n" or "\u003c".
QString wordStartPattern();

} // namespace gordian
