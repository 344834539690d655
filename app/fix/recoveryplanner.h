// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Inspects all nodes of a recovery in parallel (read-only) and builds its plan. Owned by the caller; on its
// thread; the shells outlive it.

#include "fix/nodeshell.h"
#include "fix/recoveryplan.h"

namespace gordian {

struct RecoveryRequest {
    RecoveryRule rule;
    Labels options;
    QVector<LabeledNode> nodes; ///< the reachable ones first; at least one
    QStringList abandoned; ///< IDs of the runs that the user has abandoned
};

class RecoveryPlanner : public QObject {
    Q_OBJECT

public:
    /// One shell for each reachable node. `draft` has the IDs, title, confirmation, author and time.
    RecoveryPlanner(QVector<NodeShell *> shells, RecoveryRequest request, Plan draft);

    /// Emits planned(), unless a shell is lost.
    void start();

signals:
    void planned(const gordian::Plan &plan);

private:
    void ask(int node, const QByteArray &function, const QByteArrayList &arguments,
             const std::function<void(const QString &)> &take);
    void inspect();
    void dialAndComplete();
    void refuse(int node, RefusalReason reason, const QString &detail);

    QVector<NodeShell *> m_shells;
    RecoveryRequest m_request;
    Plan m_plan;
    int m_pendingCalls = 0;
    int m_round = 0;
};

} // namespace gordian
