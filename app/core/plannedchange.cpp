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
    if (isFixRun()) {
        return !disruptions.isEmpty();
    }
    return kind == kUpgrade ? version.contains(release)
                            : (kind == kReboot || kind == kExpiry) && version.isEmpty();
}

bool PlannedChange::selects(const QStringList &before) const
{
    return std::ranges::any_of(kind == kPlanning ? disruptions : QStringList{kind},
                               [&](const QString &each) { return before.contains(each); });
}

static QByteArray planOutput(const NodeRecord &record)
{
    const PlannedChange &change = record.change;
    QString text = QStringLiteral("change %1 %2\ndistribution %3\n")
                       .arg(change.kind, change.version, record.distribution);
    const std::pair<const char *, QStringList> details[] = {{"disruption", change.disruptions},
                                                            {"fix", {change.fix}},
                                                            {"recovery", {change.recovery}},
                                                            {"path", change.paths}};
    for (const auto &[name, values] : details) {
        for (const QString &value : values) {
            text += value.isEmpty() ? QString() : QStringLiteral("%1 %2\n").arg(QLatin1String(name), value);
        }
    }
    return text.toUtf8();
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
        plan.output = planOutput(record);
        investigated.put(plan);
    }
}

} // namespace gordian
