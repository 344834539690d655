// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Reads the state of each node from the outputs of a case: what the packs declare under `state`. It runs no
// probe of its own, so a case from an older version can be compared too. Pure; any thread.

#include "core/case.h"
#include "core/clustersnapshot.h"
#include "core/diagnosis.h"

namespace gordian {

class KnowledgeBase;

/// Where the values of a group were read.
struct GroupSource {
    SourceRef start; ///< of the file, or of the output
    QHash<QString, int> lines; ///< by name; 1 is the line of `start`

    SourceRef of(const QString &name) const;
};

struct NodeState {
    NodeSnapshot snapshot;
    NodeRole role = NodeRole::Unknown;
    QHash<QString, GroupSource> sources; ///< by the keys of NodeSnapshot::groups
};

/// In the order of the case, with only the groups and their sources filled in. An output that is not whole
/// is left out, since its last value may be cut off. A value that looks like a secret reads "withheld".
QVector<NodeState> readNodeStates(const Case &source, const Diagnosis &diagnosis,
                                  const KnowledgeBase &knowledge);

} // namespace gordian
