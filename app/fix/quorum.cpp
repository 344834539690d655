// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/quorum.h"

#include "fix/disruptions.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

/// The maximum across all nodes.
qint64 maxFactValue(const Diagnosis &diagnosis, const QString &key)
{
    qint64 found = 0;
    for (const Fact &fact : diagnosis.facts) {
        if (fact.key == key && std::holds_alternative<qint64>(fact.value)) {
            found = std::max(found, std::get<qint64>(fact.value));
        }
    }
    return found;
}

bool isUp(const GraphVertex &vertex)
{
    return vertex.health == Health::Healthy || vertex.health == Health::Degraded;
}

/// A fact without a subject of its own has the name of its section, so an empty `subject` matches any.
bool reports(const Diagnosis &diagnosis, const QString &node, QStringView key, const FactValue &value,
             QStringView subject = {})
{
    return std::ranges::any_of(diagnosis.facts, [&](const Fact &fact) {
        return fact.key == key && fact.source.node == node && fact.value == value
            && (subject.isEmpty() || fact.subject == subject);
    });
}

/// Starting a service interrupts nothing.
bool interrupts(Fix fix, const QString &restart)
{
    fix.actions.removeIf([](const Action &action) { return action.verb == u"start"; });
    return disruptionsOf(fix).contains(restart);
}

/// Needs positive evidence, not a failed check: a member with an alarm or an expired serving certificate
/// still votes.
bool isNonVoting(const Fix &fix, const Diagnosis &diagnosis)
{
    const auto is = [&](QStringView key, const FactValue &value, QStringView subject = {}) {
        return reports(diagnosis, fix.node, key, value, subject);
    };
    if (is(u"etcd.leader-metric", qint64(1)) || is(u"etcd.has-leader", true)) {
        return is(u"etcd.learner-metric", qint64(1));
    }
    if (is(u"etcd.leader-metric", qint64(0)) || is(u"etcd.has-leader", false)
        || is(u"etcd.data", QStringLiteral("absent"))
        || !fix.distribution.places.contains(QStringLiteral("path.etcd-data"))) {
        return true;
    }
    const QString runs = fix.distribution.places.value(QStringLiteral("runs.etcd"));
    if (runs == u"static-pod") {
        return is(u"static-pods.running", false, u"etcd");
    }
    const QStringView state = runs == u"etcd.service" ? u"etcd.unit-sub" : u"kubelet.unit-sub";
    return is(state, QStringLiteral("dead")) || is(state, QStringLiteral("failed"))
        || is(state, QStringLiteral("auto-restart"));
}

struct Votes {
    qint64 voters = 0; ///< at most; 0: unknown
    qint64 others = 0; ///< minimum remaining without this node
};

Votes votesWithout(const QString &node, const Diagnosis &diagnosis)
{
    QSet<QString> others;
    qint64 learners = 0;
    for (const Fact &fact : diagnosis.facts) {
        if (const auto *names = std::get_if<QStringList>(&fact.value);
            names && fact.key == u"etcd.learners") {
            learners = std::max<qint64>(learners, names->size());
        } else if (fact.key == u"etcd.leader-metric" && fact.value == FactValue(qint64(1))
                   && fact.source.node != node
                   && !reports(diagnosis, fact.source.node, u"etcd.learner-metric", qint64(1))) {
            others.insert(fact.source.node);
        }
    }
    if (const qint64 members = maxFactValue(diagnosis, QStringLiteral("etcd.members")); members > 0) {
        const qint64 answering = maxFactValue(diagnosis, QStringLiteral("etcd.members-answering"));
        return {members - learners, std::max<qint64>(others.size(), answering - learners - 1)};
    }
    // A member that keeps restarting may answer nothing, but its records still name the others.
    if (reports(diagnosis, node, u"etcd.membership", QStringLiteral("alone"))) {
        return {1, 0};
    }
    // Metrics need no certificate. They list every peer, including learners and unreachable members.
    const qint64 peers = maxFactValue(diagnosis, QStringLiteral("etcd.peer-count"));
    const bool isAlone = others.isEmpty() && reports(diagnosis, node, u"etcd.leading-metric", qint64(1));
    return {peers > 0 || isAlone ? peers + 1 : 0, others.size()};
}

} // namespace

std::optional<Refusal> quorumRefusal(const Fix &fix, const Diagnosis &diagnosis)
{
    if (!interrupts(fix, disruption::kEtcdRestart) || isNonVoting(fix, diagnosis)) {
        return std::nullopt;
    }
    const Votes votes = votesWithout(fix.node, diagnosis);
    if (votes.voters < 1) {
        return Refusal{RefusalReason::QuorumUnknown, -1, {}};
    }
    if (votes.voters == 1 || votes.others > votes.voters / 2) {
        return std::nullopt;
    }
    return Refusal{RefusalReason::QuorumAtRisk, -1,
                   QStringLiteral("%1/%2").arg(votes.others).arg(votes.voters)};
}

std::optional<Refusal> lastControlPlaneRefusal(const Fix &fix, const Diagnosis &diagnosis)
{
    if (!interrupts(fix, disruption::kApiServerRestart)) {
        return std::nullopt;
    }
    QSet<QString> all;
    QSet<QString> up;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.component == QLatin1String("apiserver") && !vertex.node.isEmpty()) {
            all.insert(vertex.node);
            if (isUp(vertex)) {
                up.insert(vertex.node);
            }
        }
    }
    // The etcd member count covers control-plane nodes not listed here.
    const qint64 total =
        std::max<qint64>(all.size(), maxFactValue(diagnosis, QStringLiteral("etcd.members")));
    const bool isOnlyOne = up.contains(fix.node) && up.size() == 1;
    if (total < 2 || !isOnlyOne) {
        return std::nullopt;
    }
    return Refusal{RefusalReason::LastControlPlane, -1, QStringLiteral("0/%1").arg(total)};
}

} // namespace gordian
