// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Where and when log signatures were seen, and which of those lines are state rather than history. Made for
// one diagnosis over a FactStore; one thread.

#include "diagnose/facts/factstore.h"

#include <functional>

namespace gordian {

/// One occurrence of a signature.
struct LogLine {
    const ParsedArtifact *reading = nullptr;
    Hit hit;
    std::optional<qint64> time; ///< UTC ms on the node's clock
    bool history = false; ///< from before its writer's last start
    bool over = false; ///< it used to repeat and has stopped
};

/// The key for a per-node cache entry.
inline QString keyOf(const QString &node, const QString &id)
{
    return node + QLatin1Char('\n') + id;
}

struct EvidenceSet;
struct LogEvidence;

class LogIndex {
public:
    /// Whether a condition on facts holds on a node.
    using Holds = std::function<bool(const ExpressionPtr &condition, const QString &node)>;

    LogIndex(const FactStore &facts, TenantText tenantText, Holds holds);

    TenantText tenantText() const { return m_tenantText; }

    /// Every occurrence on the node, oldest first; those without a time keep their log order.
    const QVector<LogLine> &lines(const QString &node, const QString &signature) const;

    /// The error is part of the current state, or recent given how often it repeats.
    bool isOngoing(const LogEvidence &seen) const;
    /// The evidence consists of log lines and events, without any current state.
    bool isOnlyLogged(const EvidenceSet &evidenceSet) const;
    /// It is only logged, and none of its errors is ongoing.
    bool hasStopped(const EvidenceSet &evidenceSet) const;
    /// The incomplete outputs among those that tell whether the writer of `line` has restarted since, or is
    /// in a restart loop. With the rest of them, a line that is history may be current.
    QStringList doubtsAbout(const QString &node, const LogLine &line) const;
    SourceRef source(const LogLine &line) const;
    QMap<QString, QString> captures(const QString &signature, const LogLine &line) const;

private:
    struct Writer {
        QMap<QString, qint64> starts; ///< by subject
        std::optional<qint64> latest;
        std::optional<qint64> previousStart; ///< the second-to-last start in its log
        bool looping = false;
        bool isRunning = false; ///< and stable
        bool repeatsErrors = false; ///< while they persist, unlike the kernel
        QStringList incomplete; ///< see doubtsAbout()
    };
    const Writer &writer(const QString &node, const QString &component) const;
    bool isHistory(const QString &node, const Writer &writer, const QString &section,
                   std::optional<qint64> time) const;
    std::optional<qint64> previousStart(const QString &node, const QString &signature) const;
    bool ownLogSearched(const QString &node, const Signature &signature) const;
    QVector<LogLine> occurrences(const QString &node, const QString &signature) const;
    void markEnded(const QString &node, QVector<LogLine> &lines) const;
    QVector<LogLine> collect(const QString &node, const QString &signature) const;
    bool isSeen(const QString &node, const QString &signature) const;

    const FactStore &m_facts;
    TenantText m_tenantText;
    Holds m_holds;
    mutable QHash<QString, QSet<QString>> m_seen; ///< signatures, by node
    mutable QHash<QString, QVector<LogLine>> m_lines;
    mutable QHash<QString, Writer> m_writers;
};

/// The section that holds `offset`; empty if the artifact has none.
QString sectionAt(const Artifact &artifact, qsizetype offset);

} // namespace gordian
