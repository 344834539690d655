// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The host names, domains and accounts of a case, and a stand-in for each. They are learned where their place
// shows what they are, and then replaced wherever they stand. One thread.

#include "report/anonymise.h"

#include <QMap>
#include <QSet>

namespace gordian {

class NameAliases {
public:
    /// A word that the packs look for means something, and is nobody's name.
    explicit NameAliases(const KnowledgeBase &knowledge);

    /// False: it is such a word, and stays.
    bool learnHost(const QString &name);
    void learnDomain(const QString &name);
    void learnAccount(const QString &name);
    /// From the positions in namepositions.txt.
    void learnNamesIn(const QString &text);
    /// From any dotted name that is not a file or a setting. After all hosts, whose names are parts of these.
    void learnDomainsIn(const QString &text);
    void learnHostsFile(const QString &text);

    /// The length of the longest learned name that starts at `at` in `text`, which is in lowercase; else 0.
    qsizetype lengthOfNameAt(const QByteArray &text, qsizetype at) const;
    /// There were more names than can be held, so some would not be replaced.
    bool isIncomplete() const { return m_aliases.size() > kMostNames; }
    static constexpr qsizetype kMostNames = 100'000;
    /// Of a name that was not learned the stand-in is the name.
    Alias aliasOf(const QString &name) const;

private:
    bool isWordOfTheTrade(const QString &name) const;
    void add(AliasKind kind, const QString &name, const QString &ending = {});
    void learnLabel(QString label);
    bool isGeneric(const QString &name) const;
    void learnHostList(const QString &list);
    bool appliesBetween(const Alias &alias, QByteArrayView before, QByteArrayView after) const;

    QSet<QString> m_words;
    QSet<QString> m_seenDomains;
    QMap<QString, Alias> m_aliases; ///< by the name in small letters
    QSet<QByteArray> m_prefixes; ///< of all names, up to each word boundary
    QMap<AliasKind, int> m_counts;
};

/// For a pattern: a word begins here, also right after "%2F", "\n" or "\u003c".
QString wordStartPattern();

} // namespace gordian
