// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/stoppedcase.h"

#include <QSet>

#include <algorithm>

namespace gordian {

bool wasStopped(const Case &investigated)
{
    // A node that was stopped before its first probe has no canceled artifact.
    QSet<QString> canceled;
    for (const RunEntry &entry : investigated.runs) {
        if (entry.what == u"cancel" && investigated.node(entry.node)) {
            canceled.insert(entry.node);
        } else if (entry.what == u"connect") {
            canceled.remove(entry.node);
        }
    }
    return investigated.unfinished || !canceled.isEmpty()
        || std::ranges::any_of(investigated.artifacts, [](const Artifact &artifact) {
               return artifact.state == ArtifactState::NotCollected
                   && artifact.note == QLatin1String("cancelled");
           });
}

} // namespace gordian
