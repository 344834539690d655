// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/facts/podstates.h"

#include "core/json.h"
#include "diagnose/facts/factstore.h"
#include "kube/problem.h"
#include "match/logrecord.h"
#include "match/signaturepatterns.h"

#include <re2/re2.h>

namespace gordian {

struct PodStates::Pattern : re2::RE2 {
    using RE2::RE2;
};

QString workloadIn(QByteArrayView line)
{
    // Generated names have no vowels: https://pkg.go.dev/k8s.io/apimachinery/pkg/util/rand#String
    static const RE2 form(
        R"(^\S+ (?:[A-Z]\w+ )?([a-z0-9-]+/[a-z0-9.-]+?)(?:-[b-df-hj-np-tv-z\d]{5,10}|-\d+)* )");
    std::string name;
    RE2::PartialMatch({line.data(), std::size_t(line.size())}, form, &name);
    return QString::fromStdString(name);
}

namespace {

/// `pod` is "NAMESPACE NAME".
QString workloadOfPod(QString pod)
{
    return workloadIn(QStringLiteral("- %1 ").arg(pod.replace(u' ', u'/')).toUtf8());
}

} // namespace

PodStates::PodStates(const FactStore &facts)
{
    constexpr qsizetype kMaxListed = 499; // in a case of format 1, the list ends there without a mark
    for (const Component &component : facts.knowledge().components()) {
        if (!component.objectPattern.isEmpty()) {
            m_pattern = std::make_unique<Pattern>(component.objectPattern.toStdString(), lineOptions());
        }
    }
    for (const QString &node : facts.nodes()) {
        m_nodes.insert(facts.record(node)->node.name, node);
        for (const Fact *name : facts.facts(node, FactRole::HostName)) {
            m_nodes.insert(displayValue(name->value), node);
        }
    }
    m_nodes.remove(QString());
    for (const QString &node : facts.nodes()) {
        const auto pods = facts.factsWithTenantText(node, QStringLiteral("pod.node"));
        m_listsAll |=
            !pods.isEmpty() && pods.size() < kMaxListed && facts.hasCompleteOutput(node, pods.first()->key);
        for (const Fact *pod : pods) {
            m_nodes.insert(pod->subject.simplified(), m_nodes.value(displayValue(pod->value)));
        }
        for (const Fact *pod : facts.factsWithTenantText(node, QStringLiteral("pod.ready"))) {
            m_ready.insert(pod->subject.simplified());
        }
    }
    if (facts.objects()) {
        addPodsOf(*facts.objects(), facts.isQueried(facts.objectSource()));
    }
    for (const auto &[name, node] : m_nodes.asKeyValueRange()) {
        if (name.contains(u' ') && !m_ready.contains(name)) {
            m_unready.insert(name);
        }
    }
}

PodStates::~PodStates() = default;

/// Along with these objects, the nodes list only the pods of the system namespaces.
void PodStates::addPodsOf(const kube::Store &store, bool isQueried)
{
    const QString kind = QStringLiteral("Pod");
    m_listsAll = isQueried ? store.listing(kind) == kube::Listing::Complete : m_listsAll;
    for (const kube::Object *pod : store.all(kind)) {
        const QString name = pod->ref.space + u' ' + pod->ref.name;
        // A crash-looping pod is also Ready for a moment.
        const bool hasJustRestarted = isQueried && pod->isReady && pod->restarts > 0
            && store.isWithin(textAt(kube::conditionOf(pod->json(), "Ready", "True"), "lastTransitionTime"),
                              kube::kSettleSeconds);
        if (pod->isReady && !hasJustRestarted) {
            m_ready.insert(name);
        }
        if (isQueried) {
            m_nodes.insert(name, m_nodes.value(pod->nodeName));
        }
    }
}

QString PodStates::objectIn(QByteArrayView line) const
{
    std::vector<re2::StringPiece> groups(m_pattern ? std::size_t(m_pattern->NumberOfCapturingGroups() + 1)
                                                   : 0);
    const re2::StringPiece text(line.data(), std::size_t(line.size()));
    if (!m_pattern
        || !m_pattern->Match(text, 0, text.size(), RE2::UNANCHORED, groups.data(), int(groups.size()))) {
        return {};
    }
    QStringList parts; // "namespace" sorts before "object"
    for (const auto &[name, number] : m_pattern->NamedCapturingGroups()) {
        parts.append(QString::fromStdString(std::string(groups[std::size_t(number)])));
    }
    return parts.join(u' ').simplified();
}

QString PodStates::nodeOf(QByteArrayView line) const
{
    return m_nodes.value(objectIn(line));
}

bool PodStates::hasRecovered(QByteArrayView line) const
{
    const QString pod = m_listsAll || !m_ready.isEmpty() ? objectIn(line) : QString();
    return m_ready.contains(pod)
        || (m_listsAll && pod.contains(u' ') && !m_nodes.contains(pod) && logRecord(line).isEvent);
}

bool PodStates::isSuperseded(QByteArrayView line) const
{
    if (!m_listsAll || m_unready.isEmpty()) {
        return false;
    }
    const QString pod = objectIn(line);
    if (!pod.contains(u' ') || m_nodes.contains(pod)) {
        return false;
    }
    // A static pod that never started is not listed either. Its name ends with that of its node.
    for (qsizetype dash = pod.indexOf(u'-'); dash >= 0; dash = pod.indexOf(u'-', dash + 1)) {
        if (m_nodes.contains(pod.mid(dash + 1))) {
            return false;
        }
    }
    // Otherwise a node whose pods are deleted and recreated elsewhere would look healthy.
    const QString workload = workloadOfPod(pod);
    return std::ranges::any_of(m_unready,
                               [&](const QString &other) { return workloadOfPod(other) == workload; });
}

} // namespace gordian
