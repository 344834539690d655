// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/planjoin.h"

#include "core/lists.h"
#include "fix/plancheck.h"

namespace gordian {

namespace {

bool isIdle(const Plan &part)
{
    return part.refusals.size() == 1 && part.refusals.first().refusalReason == RefusalReason::NothingToDo;
}

/// What follows the first stage only completes it, like a restart, unless it writes files of its own.
bool isNeededByItself(const Plan &part)
{
    const auto writesFiles = [](const Action &action) { return !action.touches.isEmpty(); };
    return !isIdle(part) && (part.fix.stage == 0 || std::ranges::any_of(part.fix.actions, writesFiles));
}

LocalizedText withNodeName(LocalizedText text, const Node &node)
{
    for (QString &sentence : text.byLanguage) {
        sentence.prepend(QLatin1String("{place}: "));
    }
    return text.with(QStringLiteral("place"), node.name.isEmpty() ? node.endpoint.host : node.name);
}

void addImpact(Plan &plan, int node, const QStringList &disruptions)
{
    if (const auto known = std::ranges::find(plan.impacts, node, &NodeImpact::node);
        known != plan.impacts.end()) {
        (known->disruptions += disruptions).removeDuplicates();
    } else if (!disruptions.isEmpty()) {
        plan.impacts.append({node, disruptions});
    }
}

void addPart(Plan &plan, const Plan &part, bool namesNodes)
{
    const int node = plan.enlist(part.node);
    for (Refusal refusal : part.refusals) {
        // A refusal of the whole part is shown at its first step, which names the node.
        refusal.action = std::max(refusal.action, 0) + int(plan.actions.size());
        plan.refusals.append(refusal);
    }
    for (PlannedAction planned : part.actions) {
        planned.node = node;
        planned.action.text = namesNodes ? withNodeName(planned.action.text, part.node) : planned.action.text;
        plan.actions.append(planned);
    }
    if (!part.fix.verification.command.isEmpty()) {
        plan.verifications.append({node, part.fix.verification.command});
        plan.fix.verification = part.fix.verification;
    }
    plan.fix.risk = std::max(plan.fix.risk, part.fix.risk);
    addImpact(plan, node, part.impactOn(0).disruptions);
}

} // namespace

Plan joinedPlan(QVector<Plan> parts)
{
    const Plan first = parts.first();
    if (parts.size() == 1 || std::ranges::none_of(parts, isNeededByItself)) {
        return first;
    }
    parts.removeIf(isIdle);
    Plan plan = first;
    plan.node = parts.first().node;
    plan.account = parts.first().account;
    plan.fix.node = plan.node.id;
    plan.actions.clear();
    plan.refusals.clear();
    plan.impacts.clear();
    const bool hasPeers = findIf(parts, [&](const Plan &part) { return part.node.id != plan.node.id; });
    for (const Plan &part : std::as_const(parts)) {
        addPart(plan, part, hasPeers);
    }
    // A plan that cannot be read back could not be resumed.
    if (const QString error = plan.isAllowed() ? validationError(plan) : QString(); !error.isEmpty()) {
        plan.refusals.append({RefusalReason::CheckFailed, -1, error});
    }
    return plan;
}

} // namespace gordian
