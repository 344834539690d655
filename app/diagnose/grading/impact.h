// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Which symptoms a fault can explain, according to the dependency graph. Made for one diagnosis; the
// RuleEvaluator and the symptoms must outlive it; one thread.

#include "diagnose/hypotheses/symptoms.h"

#include <map>

namespace gordian {

class Impact {
public:
    Impact(RuleEvaluator &eval, const QVector<Symptom> &symptoms);

    struct Step {
        QString from; ///< the vertex before it on the shortest path; empty at the fault
        bool canStop = true; ///< false: reached through `uses`, so it keeps running and logs errors
    };
    using Reach = QHash<QString, Step>; ///< by vertex

    /// Every vertex that depends on the broken ones. Stays valid.
    const Reach &of(const QStringList &broken) const;
    /// The symptoms there that can be consequences, in their original order.
    QVector<const Symptom *> symptomsIn(const Reach &reach) const;
    /// Includes those of checks that observe this vertex.
    QVector<const Symptom *> symptomsAt(const QString &vertex) const { return m_byVertex.value(vertex); }
    QVector<const Symptom *> symptomsOn(const QString &node) const { return m_byNode.value(node); }
    /// Something that it depends on is down.
    bool isSecondary(const Symptom &symptom) const { return m_secondary.contains(&symptom); }

private:
    QVector<std::pair<QString, Step>> dependents(const QString &vertex, bool isBroken) const;

    RuleEvaluator &m_eval;
    QHash<QString, QVector<const Symptom *>> m_byVertex;
    QMap<QString, QVector<const Symptom *>> m_byNode;
    QSet<const Symptom *> m_secondary;
    mutable std::map<QStringList, Reach> m_reaches;
};

} // namespace gordian
