// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/grading/impact.h"

#include "diagnose/vertices.h"

#include <algorithm>
#include <set>
#include <span>

namespace gordian {

Impact::Impact(RuleEvaluator &eval, const QVector<Symptom> &symptoms) : m_eval(eval)
{
    for (const Symptom &symptom : symptoms) {
        const Finding &finding = symptom.finding;
        m_byNode[finding.node].append(&symptom);
        for (const QString &component :
             (symptom.check ? symptom.check->observes : QStringList()) + QStringList{finding.component}) {
            m_byVertex[vertexId(symptom.isClusterWide ? QString() : finding.node, component)].append(
                &symptom);
        }
    }
    // What a path relies on can break it from any node, and a path can break its users on any node.
    for (const Symptom &path : symptoms) {
        QSet<QString> ends{path.vertex()};
        const bool observes = path.check && !path.check->observes.isEmpty();
        for (const Symptom &end : observes ? std::span(symptoms) : std::span<const Symptom>()) {
            if ((path.isPath || end.isPath) && end.isFailure()
                && path.check->observes.contains(end.finding.component) && !ends.contains(end.vertex())) {
                ends.insert(end.vertex());
                m_byVertex[end.vertex()].append(&path);
            }
        }
    }
    for (const Symptom &down : symptoms) {
        if (!down.isDown() || !down.check->observes.isEmpty()) {
            continue;
        }
        for (const Symptom *each : symptomsIn(of({down.vertex()}))) {
            if (each->vertex() != down.vertex() || !each->check) {
                m_secondary.insert(each);
            }
        }
    }
}

/// On its own node a fault passes through components that look healthy: a runtime that kills sandboxes leaves
/// the kubelet running. It reaches other nodes only from a failing component that they do not run themselves.
QVector<std::pair<QString, Impact::Step>> Impact::dependents(const QString &vertex, bool isBroken) const
{
    const FactStore &facts = m_eval.facts();
    const QString node = vertex.section(u'/', 0, -2);
    const Component &provider = *facts.knowledge().component(vertex.section(u'/', -1));
    const bool hasFailure = std::ranges::any_of(symptomsAt(vertex), [&](const Symptom *each) {
        return each->isFailure() && each->finding.component == provider.id;
    });
    const bool fails = isBroken || hasFailure;
    const Truth present = node.isEmpty() ? Truth::True
        : provider.presentIf             ? m_eval.isPresent(node, provider)
                                         : Truth::False;
    const bool isShared = hasFailure ? present != Truth::False : isBroken && present == Truth::True;
    QVector<std::pair<QString, Step>> found;
    for (const Component &component : facts.knowledge().components()) {
        const auto need = std::ranges::find(component.needs, provider.id, &Need::component);
        const bool needs = need != component.needs.cend();
        // The parts of a single service, such as k3s, stop together.
        const bool canStop = needs || (provider.mainService && facts.runsInKubeletService(node, component.id))
            || (component.mainService && fails && facts.runsInKubeletService(node, provider.id));
        if (!canStop && !(fails && component.uses.contains(provider.id))) {
            continue;
        }
        found.append({vertexId(node, component.id), {vertex, canStop}});
        const bool isRemote =
            needs ? need->otherNodes || node.isEmpty() : component.uses.contains(provider.id);
        for (const QString &other : isShared &&isRemote ? m_byNode.keys() : QStringList()) {
            if (!other.isEmpty() && (!needs || m_eval.isPresent(other, provider) != Truth::True)) {
                found.append({vertexId(other, component.id), {vertex, needs}});
            }
        }
    }
    return found;
}

const Impact::Reach &Impact::of(const QStringList &broken) const
{
    const auto [entry, isNew] = m_reaches.try_emplace(broken);
    Reach &reach = entry->second;
    QStringList queue = isNew ? broken : QStringList();
    for (const QString &vertex : std::as_const(queue)) {
        reach.insert(vertex, {});
    }
    for (qsizetype i = 0; i < queue.size(); ++i) {
        for (const auto &[vertex, step] : dependents(queue.at(i), i < broken.size())) {
            if (!reach.contains(vertex) || (step.canStop && !reach.value(vertex).canStop)) {
                reach.insert(vertex, step);
                queue += step.canStop ? QStringList{vertex} : QStringList();
            }
        }
    }
    return reach;
}

QVector<const Symptom *> Impact::symptomsIn(const Reach &reach) const
{
    const auto isLogged = [&](const Evidence &each) { return m_eval.facts().isLog(each.source.probe); };
    // A worker's fault does not explain an API object that shows a control plane component failing.
    const auto runsElsewhere = [&](const Symptom &symptom, const QString &node) {
        const Component &component = *m_eval.facts().knowledge().component(symptom.finding.component);
        return symptom.isClusterWide && !component.tenant && !node.isEmpty()
            && m_eval.isPresent(node, component) == Truth::False
            && m_eval.isPresent(symptom.finding.node, component) == Truth::True;
    };
    std::set<const Symptom *> found;
    for (auto step = reach.cbegin(); step != reach.cend(); ++step) {
        for (const Symptom *each :
             symptomsAt(step.key()) + symptomsAt(vertexId({}, step.key().section(u'/', -1)))) {
            if (runsElsewhere(*each, step.key().section(u'/', 0, -2))) {
                continue;
            }
            const auto &evidence = each->finding.evidence;
            const bool isError =
                !each->check || (!evidence.isEmpty() && std::ranges::all_of(evidence, isLogged));
            // A warning about a setting is a risk of its own, whatever else is broken.
            if (isError || (step->canStop && (each->check->state || each->isFailure()))) {
                found.insert(each);
            }
        }
    }
    // A pod that is on no node yet does not need any node's components, only those that create and schedule
    // it.
    const std::set<const Symptom *> reached = found;
    std::erase_if(found, [&](const Symptom *pod) {
        const Component &component = *m_eval.facts().knowledge().component(pod->finding.component);
        const auto isBlocker = [&](const Symptom *each) {
            return each->isFailure() && component.uses.contains(each->finding.component);
        };
        const QString from = reach.value(pod->vertex(), {pod->vertex()}).from;
        const bool isDirect = from.isEmpty()
            || (component.uses.contains(from.section(u'/', -1)) && reach.value(from).from.isEmpty());
        return pod->isClusterWide && component.tenant && !pod->workload.isEmpty() && !isDirect
            && std::ranges::none_of(reached, isBlocker);
    });
    return {found.cbegin(), found.cend()};
}

} // namespace gordian
