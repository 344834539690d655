// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Three-valued conditions, and the evidence for each result: the facts and lines behind it. Built for one
// diagnosis; one thread; refers to the FactStore and the LogIndex.

#include "diagnose/facts/comparison.h"
#include "diagnose/facts/evidenceset.h"
#include "diagnose/facts/peervalues.h"

#include <functional>
#include <map>

namespace gordian {

class Evaluator {
public:
    /// The finding of a check on a node (or the cluster), evaluated on demand; null if it does not apply
    /// there.
    using FindingOf = std::function<const Finding *(const QString &node, const QString &check)>;

    Evaluator(const FactStore &facts, const LogIndex &log, FindingOf findingOf);

    /// `node` empty: the cluster, where "same node" means any. The knowledge owns the condition: results
    /// shared by many nodes are cached by its address.
    EvalResult evaluate(const ExpressionPtr &condition, const QString &node);
    /// The same, but `seen` counts only the lines that `counts` accepts.
    using LineFilter = std::function<bool(const Signature &, const LogLine &)>;
    Evaluator restricted(LineFilter counts) const;
    /// The number of conditions evaluated so far, excluding cache hits.
    qsizetype evalCount() const { return m_evalCount; }

private:
    using NodeEvalFn = EvalResult (Evaluator::*)(const Expression &, const QString &);

    EvalResult work(const Expression &condition, const QString &node);
    EvalResult all(const Expression &condition, const QString &node);
    EvalResult any(const Expression &condition, const QString &node);
    EvalResult onNodes(const Expression &condition, const QString &node, NodeEvalFn part);
    EvalResult factOn(const Expression &asked, const QString &node);
    const Expression &placed(const Expression &condition, const QString &node);
    EvalResult seenOn(const Expression &condition, const QString &node);
    EvalResult findingOn(const Expression &condition, const QString &node);
    EvalResult compareFacts(const Expression &condition, const QString &node,
                            const QVector<const Fact *> &facts);
    EvalResult evaluateFacts(const Expression &condition, const QVector<const Fact *> &facts,
                             const QVector<Truth> &truths) const;
    EvalResult allowingForMore(EvalResult result, const Expression &condition, const QString &node,
                               const QVector<const Fact *> &facts) const;
    EvalResult unseen(const Signature &signature, const QString &node, const QStringList &probes) const;
    bool isClusterScoped(const Expression &finding) const;

    const FactStore &m_facts;
    const LogIndex &m_log;
    FindingOf m_findingOf;
    LineFilter m_counts; ///< null: all lines
    Comparison m_comparison;
    qsizetype m_evalCount = 0;
    QHash<std::pair<const Expression *, QString>, EvalResult> m_silentResults; ///< by condition and stand-in
    QHash<const Expression *, NodeResults> m_nodeResults;
    /// By node and the address of a probe list that the knowledge or the reader owns.
    QHash<std::pair<QString, const QString *>, EvalResult> m_unseenResults;
    std::map<std::pair<const Expression *, const Distribution *>, Expression> m_resolvedConditions;
    std::map<const Expression *, PeerValues> m_peers; ///< of all nodes
};

} // namespace gordian
