// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Tells a host that is named with a common word, such as "master" or "storage", from that word in its usual
// meaning, which the rules must still find. Immutable; any thread.

#include <QSet>
#include <QString>

namespace gordian {

class KnowledgeBase;

class WordUsage {
public:
    explicit WordUsage(const KnowledgeBase &knowledge);

    /// All in lowercase. True unless the text around `word` shows that it is no name.
    bool isName(QByteArrayView before, const QString &word, QByteArrayView after) const;

private:
    QSet<QString> m_phrases; ///< the pairs of words in the patterns of the packs; "^ word" begins a line
};

} // namespace gordian
