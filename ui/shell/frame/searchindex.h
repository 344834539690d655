// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Everything that the window's search can find, as of its construction. A value; GUI thread; the actions
// and the knowledge outlive it.

#include "core/finding.h"

#include <QCoreApplication>

#include <optional>

class QAction;

namespace gordian {
class Investigation;
class KnowledgeBase;
} // namespace gordian

namespace gordian::ui {

struct SearchResult {
    enum class Kind { Node, Component, Action, Check, Cause, Logs };

    Kind kind = Kind::Action;
    QString title; ///< untrusted
    QString detail = {}; ///< untrusted
    QString target = {}; ///< ID of the component or cause, or the text to find in the logs
    QString node = {};
    std::optional<Health> health = {};
    QAction *action = nullptr;
};

class SearchIndex {
    Q_DECLARE_TR_FUNCTIONS(gordian::ui::SearchIndex)

public:
    SearchIndex(const Investigation &investigation, const QString &language, const QList<QAction *> &actions);

    /// The first few entries of each kind that contain every word. Without words: nodes and actions.
    QVector<SearchResult> find(const QString &query) const;
    static QString nameOf(SearchResult::Kind kind);

private:
    void addDiagnosis(const Investigation &investigation, const QString &language);

    QVector<SearchResult> m_entries; ///< by kind, then the least healthy first
    const KnowledgeBase *m_knowledge;
    QString m_language;
    bool m_hasLogs;
};

} // namespace gordian::ui
