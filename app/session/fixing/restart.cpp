// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/restart.h"

#include "core/overallhealth.h"

namespace gordian {

namespace {

constexpr QLatin1String kStaticPod("static-pod:");

/// The node reports its runtime, but node output never goes into a command.
QString runtimeUnit(const QString &node, const Diagnosis &diagnosis)
{
    for (const Fact &fact : diagnosis.facts) {
        if (fact.key != QLatin1String("runtime.name") || fact.source.node != node) {
            continue;
        }
        for (const char *known : {"containerd", "crio", "docker", "cri-docker"}) {
            if (displayValue(fact.value) == QLatin1String(known)) {
                return QLatin1String(known);
            }
        }
    }
    return {};
}

/// In Action::unit format; empty: no unit.
QString unitOf(const Component &component, const Distribution &distribution, const QString &runtime)
{
    if (component.id == QLatin1String("runtime")) {
        return runtime;
    }
    const QString program = component.name.in(QStringLiteral("en"));
    QString unit = distribution.places.value(QStringLiteral("unit.") + program,
                                             distribution.places.value(QStringLiteral("runs.") + program));
    if (unit == kStaticPod.chopped(1)) {
        return kStaticPod + program;
    }
    return unit.remove(QStringLiteral(".service"));
}

Verification unitActiveCheck(const QString &unit)
{
    Verification result;
    result.command = unit.startsWith(kStaticPod)
        ? QStringLiteral("pgrep -f '^%1 ' >/dev/null").arg(unit.mid(kStaticPod.size()))
        : QStringLiteral("systemctl is-active --quiet ") + unit;
    // The watch checks its health afterward.
    result.stableSeconds = 5;
    result.withinSeconds = 120;
    return result;
}

} // namespace

std::optional<Restart> restartOf(const NodeRecord &record, const QString &component,
                                 const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    const Component *asked = knowledge.component(component);
    const Distribution &distribution = knowledge.distribution(record.distribution);
    const QString runtime = runtimeUnit(record.node.id, diagnosis);
    Action action;
    action.kind = Action::Kind::Unit;
    action.verb = QStringLiteral("restart");
    action.unit = asked != nullptr ? unitOf(*asked, distribution, runtime) : QString();
    if (action.unit.isEmpty()) {
        return std::nullopt;
    }
    Restart result;
    result.fix.id = result.reason.id = QStringLiteral("restart-") + component;
    result.fix.node = result.reason.node = record.node.id;
    result.fix.actions = {action};
    result.fix.verification = unitActiveCheck(action.unit);
    result.fix.distribution = distribution;
    // One service may be etcd, API server and kubelet at once: the quorum is then at stake, too.
    for (const Component &each : knowledge.components()) {
        if (unitOf(each, distribution, runtime) == action.unit) {
            result.fix.interrupts.append(each.id);
        }
    }
    result.reason.component = component;
    for (const Finding &finding : diagnosis.findings) {
        if (finding.node == record.node.id && finding.component == component && isFaulty(finding.health)) {
            result.reason.explains.append(findingKey(finding));
        }
    }
    return result;
}

} // namespace gordian
