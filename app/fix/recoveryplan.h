// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Turns a recovery and the labels of the inspected nodes into a plan. A plain value, any thread.

#include "core/connection.h"
#include "core/fixing/recovery.h"
#include "fix/plan.h"

#include <optional>

namespace gordian {

struct LabeledNode {
    Node node;
    Distribution distribution;
    bool isReachable = true;
    Labels labels = {}; ///< from its inspection
};

/// A node that cannot be inspected. It gets the label "answers" if `failure` shows that its machine is up, as
/// a refused login or a TCP reset does.
LabeledNode unreachableNode(const Node &node, const Distribution &distribution,
                            const std::optional<ConnectFailure> &failure);

/// Parses lines of the form "name=value". No value if a line has another form or a value is not a plain word:
/// a missing label could make a check pass.
std::optional<Labels> parseLabels(const QByteArray &output);
/// Terms are separated by commas and must all hold: "a", "!a", "a=x|y", "a!=x". An empty label counts as
/// absent.
bool matchesSelector(const QString &selector, const Labels &labels);

class RecoveryCluster {
public:
    /// Assigns the roles. Each node also gets the labels node, distribution, unreachable, role, option.NAME,
    /// primary.LABEL and all.LABEL (the distinct values of all nodes, separated by commas).
    RecoveryCluster(RecoveryRule rule, const Labels &options, QVector<LabeledNode> nodes);

    /// Replaces each {label} in `shell` with one quoted word. `node` is an index into the nodes.
    QString command(const QString &shell, int node) const;
    /// Adds the roles and either the first refusal, or the warnings and steps. A refused plan keeps its
    /// impact on etcd's data, because a disk that is not mounted misleads the checks of a recovery.
    Plan complete(Plan plan) const;

private:
    void assignRoles();
    void shareLabels();
    QVector<int> select(const QString &selector) const;
    LocalizedText filled(LocalizedText text, int node) const;
    void evaluateChecks(Plan &plan) const;
    void addSteps(Plan &plan) const;
    void addImpacts(Plan &plan) const;

    RecoveryRule m_rule;
    QVector<LabeledNode> m_nodes;
    int m_primary = -1;
};

} // namespace gordian
