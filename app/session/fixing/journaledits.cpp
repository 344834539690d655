// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/journaledits.h"

#include "core/lists.h"
#include "fix/transcript.h"
#include "session/fixing/sametarget.h"
#include "state/ownedits.h"

namespace gordian {

Baseline withOwnEdits(Baseline baseline, const Case &investigated, const QString &journals)
{
    constexpr int kMaxDays = 31;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto idInCase = [&](Node planned) {
        const NodeRecord *record = findIf(investigated.nodes, [&](const NodeRecord &each) {
            planned.endpoint.user = each.node.endpoint.user; // it is the same machine for every account
            return isSameTarget(each.node, planned);
        });
        return record ? record->node.id : QString();
    };
    baseline.ownEdits.clear();
    for (const FixRun &run : fixRunsIn(journals)) {
        if (run.plan.at.daysTo(now) <= kMaxDays) {
            const QStringList nodes = mapped(run.plan.nodes(), idInCase);
            baseline.ownEdits += ownEditsOf(
                transcriptOf(run, {}),
                mapped(run.plan.actions, [&](const PlannedAction &each) { return nodes.value(each.node); }));
        }
    }
    baseline.ownEdits.removeIf([](const OwnEdit &each) { return each.node.isEmpty(); });
    return baseline;
}

} // namespace gordian
