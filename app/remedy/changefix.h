// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Turns changes into one fix: the actions of their resources, then the restarts and the verification of their
// readers (ADR 39). Pure; any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "state/nodestate.h"

#include <expected>

namespace gordian {

/// What was diagnosed. The references outlive it.
struct RemedyContext {
    const Case &investigated;
    const KnowledgeBase &knowledge;
    const ClusterState &state;
    QString apiNode; ///< Diagnosis::apiNode

    static RemedyContext of(const Case &investigated, const Diagnosis &diagnosis,
                            const KnowledgeBase &knowledge);
    const NodeState *stateOf(const QString &node) const; ///< that of the API for an empty ID
    const Distribution &distributionOf(const QString &node) const;
};

struct ChangeFix {
    QVector<Fix> parts; ///< one for each node, in the order in which they run
    Labels answers; ///< to its options: a secret, which no part has
};

/// The error says what is wrong with a change. Only the operator may change a file that no component is known
/// to read. No part may touch a protected setting, until the caller sets Fix::affects.
std::expected<ChangeFix, LocalizedText> fixOfChanges(const QVector<Change> &changes, Trial trial,
                                                     const RemedyContext &context);

} // namespace gordian
