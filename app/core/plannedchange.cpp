// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/plannedchange.h"

#include "core/planoutput.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

bool PlannedChange::isValid() const
{
    static const QRegularExpression release(QStringLiteral(R"(\A1\.[1-9][0-9]{1,2}(\.[0-9]{1,3})?\z)"));
    return kind == kUpgrade ? version.contains(release)
                            : (kind == kReboot || kind == kExpiry) && version.isEmpty();
}

void addPlannedChanges(Case &investigated)
{
    for (const NodeRecord &record : std::as_const(investigated.nodes)) {
        if (!record.change.isValid() || record.failure) {
            continue;
        }
        const auto other =
            std::ranges::find(std::as_const(investigated.artifacts), record.node.id, &Artifact::node);
        if (other == investigated.artifacts.cend()) {
            continue; // it must not count as diagnosed
        }
        Artifact plan;
        plan.node = record.node.id;
        plan.probe = kPlanProbe;
        plan.state = ArtifactState::Collected;
        plan.collectedAt = other->collectedAt;
        plan.output = QStringLiteral("change %1 %2\ndistribution %3\n")
                          .arg(record.change.kind, record.change.version, record.distribution)
                          .toUtf8();
        investigated.put(plan);
    }
}

} // namespace gordian
