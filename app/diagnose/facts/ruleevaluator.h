// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs the packs' checks over the FactStore and the LogIndex. Each is evaluated once, on demand, since checks
// may use others' findings. Built for one diagnosis; one thread. Owns the LogIndex and the evaluator.

#include "core/diagnosis.h"
#include "diagnose/facts/evaluator.h"
#include "diagnose/textrenderer.h"

#include <map>

namespace gordian {

/// A finding and, if it is unknown, the missing outputs.
struct EvaluatedCheck {
    Finding finding;
    MissingOutputs missing;
    bool healthyCheck = false; ///< of a check that clears its component
};

/// It is about workloads, and a tenant can write some of its evidence.
bool reliesOnTenantText(const FactStore &facts, const CauseVerdict &cause);
/// The same, and the rest of its evidence does not show its object.
bool hasObjectFromTenantText(const FactStore &facts, const CauseVerdict &cause);

class RuleEvaluator {
public:
    explicit RuleEvaluator(const FactStore &facts);

    const FactStore &facts() const { return m_facts; }
    const TextRenderer &textRenderer() const { return m_textRenderer; }
    /// Both exclude tenant text, unless they are asked for on behalf of a component that may read it.
    const LogIndex &log(const QString &component = {}) const
    {
        return m_facts.tenantTextFor(component) == TenantText::Included ? m_workloadLog : m_log;
    }
    Evaluator &evaluator(const QString &component = {})
    {
        return m_facts.tenantTextFor(component) == TenantText::Included ? m_workloadEvaluator : m_evaluator;
    }

    /// Whether the component is on the node (`node` empty: in the cluster).
    Truth isPresent(const QString &node, const Component &component);
    const Finding *finding(const QString &node, const QString &check);
    /// All findings, by node, component layer and id, check. For a component that may be absent, only
    /// informative ones.
    const QVector<const EvaluatedCheck *> &all();
    /// Those of all() that are about one component on one node.
    QVector<const EvaluatedCheck *> of(const QString &node, const QString &component);
    /// Its check says that the component does not work, never why.
    bool isStatusOnly(const Finding &finding) const;
    /// Adds a non-check finding; its id is not a check id and is new on its node.
    void add(const Finding &finding);

private:
    bool holds(const ExpressionPtr &condition, const QString &node);
    bool isContradicted(const Check &check, const QString &node);
    bool wasTruncated(const QString &node, const MissingOutputs &missing) const;
    Finding eval(const QString &node, const Check &check, MissingOutputs *missing);
    bool copyEvaluated(const QString &node, const Check &check, EvaluatedCheck &result);
    void evaluateComponent(const QString &node, const Component &component);

    const FactStore &m_facts;
    LogIndex m_log;
    LogIndex m_workloadLog;
    Evaluator m_evaluator;
    Evaluator m_workloadEvaluator;
    TextRenderer m_textRenderer;
    std::map<QString, std::unique_ptr<EvaluatedCheck>>
        m_evaluated; ///< by node and check; null during evaluation
    QHash<QString, Truth> m_present;
    QHash<QString, QVector<const Check *>> m_checks; ///< by component
    QVector<const EvaluatedCheck *> m_all;
    QHash<QString, QVector<const EvaluatedCheck *>> m_componentResults; ///< by node and component
    bool m_complete = false;
};

} // namespace gordian
