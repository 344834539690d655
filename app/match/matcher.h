// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Matches all log signatures against an artifact's lines at once: against each line as it is, and against the
// chain of its error (match/errorchain.h). Compiled lazily; const and thread-safe.
// Bounded: uses the first 16 KiB of a line and keeps the last 20,000 hits per signature and artifact.

#include "core/artifact.h"
#include "knowledge/knowledgebase.h"

#include <QMap>
#include <QVector>

#include <memory>

namespace gordian {

/// One line that matched.
struct Hit {
    int line = 0; ///< 1-based
    qsizetype offset = 0; ///< of the line in the output
    qsizetype length = 0;
};

struct SignatureHits {
    qsizetype signature = 0; ///< index in KnowledgeBase::signatures()
    QVector<Hit> hits; ///< in the order of the output
};

/// The artifact for unrecognized pasted lines (casefile/casestore.h). All signatures are matched against it,
/// but it never shows that a message was not logged, and a real log overrides its lines without timestamps.
QString unsortedText();

class Matcher {
public:
    explicit Matcher(const KnowledgeBase &knowledge);
    ~Matcher();

    /// Hits, grouped by signature.
    QVector<SignatureHits> match(const Artifact &artifact) const;
    /// Named groups of `signature` in `line`; decoded, untrusted.
    QMap<QString, QString> captures(qsizetype signature, QByteArrayView line) const;
    /// How many links of the error in `line` follow what `signature` matches: 0 if it has the innermost.
    qsizetype linksLeft(qsizetype signature, QByteArrayView line) const;
    /// The signatures matched against the output of `probe`.
    const QVector<qsizetype> &signaturesFor(const QString &probe) const;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
