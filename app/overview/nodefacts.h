// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The facts of one node, looked up by what the overview shows. Refers to the case, the diagnosis and the
// knowledge, which outlive it. Any thread.

#include "core/case.h"
#include "knowledge/knowledgebase.h"

#include <QSet>

namespace gordian {

class NodeFacts {
public:
    /// In the order of the case.
    static QVector<NodeFacts> ofAllNodes(const Case &source, const Diagnosis &diagnosis,
                                         const KnowledgeBase &knowledge);

    const NodeRecord &record() const { return *m_record; }
    QString name() const;
    NodeRole role() const;

    QVector<const Fact *> facts(const OverviewItem &item) const;
    /// Those of the first item for `field` that has any.
    QVector<const Fact *> facts(OverviewField field) const;
    QString text(OverviewField field) const;
    /// The largest value.
    std::optional<double> number(OverviewField field) const;
    std::optional<qint64> integer(OverviewField field) const;
    /// How many facts have the item's `value`.
    std::optional<qint64> count(OverviewField field) const;
    /// Whether the output that has `fact` also shows what the node lacks.
    bool isFromCompleteOutput(const Fact &fact) const { return !m_partialProbes.contains(fact.source.probe); }

private:
    const NodeRecord *m_record = nullptr;
    const KnowledgeBase *m_knowledge = nullptr;
    QHash<QString, QVector<const Fact *>> m_byKey;
    QSet<QString> m_partialProbes;
};

} // namespace gordian
