// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The full-text index of the runbooks (SQLite FTS5, in memory), in all languages at once. A KnowledgeBase
// owns it. Const and thread-safe; queries are untrusted.

#include "knowledge/rules.h"

#include <QHash>
#include <QMutex>

#include <memory>

struct sqlite3;

namespace gordian {

class KnowledgeBase;

class RunbookIndex {
    Q_DISABLE_COPY_MOVE(RunbookIndex)

public:
    explicit RunbookIndex(const KnowledgeBase &knowledge);
    ~RunbookIndex();

    /// The causes, and then each signature that has steps, in the form of a cause.
    const QVector<CauseRule> &all() const { return m_runbooks; }
    /// By ID or former ID; null if there is none.
    const CauseRule *find(const QString &id) const;

    /// For a search field, best first: by ID, by the name of an alert, with all words (of which the last may
    /// be incomplete), and for a whole message also the closest ones. Empty `query`: all.
    QVector<const CauseRule *> search(const QString &query) const;
    /// The runbooks of the alerts that `text` names, and then those that share most with it. A few rare words
    /// are enough, so the result is no verdict.
    QVector<const CauseRule *> closestTo(const QString &text, qsizetype count) const;
    /// Only those of the alerts.
    QVector<const CauseRule *> ofAlertsIn(const QString &text) const;

private:
    QVector<const CauseRule *> matching(const QString &expression, qsizetype count, double minScore) const;

    QVector<CauseRule> m_runbooks; ///< the row IDs are its indexes
    QHash<QString, qsizetype> m_rows; ///< by ID
    QHash<QString, QStringList> m_alerts; ///< by lowercase name
    mutable QMutex m_mutex;
    std::unique_ptr<sqlite3, int (*)(sqlite3 *)> m_database; ///< guarded by m_mutex
};

} // namespace gordian
