// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/nodefacts.h"

#include "core/completeness.h"
#include "core/lists.h"
#include "core/text/glob.h"

namespace gordian {

QVector<NodeFacts> NodeFacts::ofAllNodes(const Case &source, const Diagnosis &diagnosis,
                                         const KnowledgeBase &knowledge)
{
    QVector<NodeFacts> nodes(source.nodes.size());
    QHash<QString, NodeFacts *> byId;
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        nodes[i].m_record = &source.nodes.at(i);
        nodes[i].m_knowledge = &knowledge;
        byId.insert(source.nodes.at(i).node.id, &nodes[i]);
    }
    QSet<QString> keys;
    for (const OverviewItem &item : knowledge.overview()) {
        keys.insert(item.fact);
    }
    for (const Fact &fact : diagnosis.facts) {
        if (NodeFacts *node = keys.contains(fact.key) ? byId.value(fact.source.node) : nullptr) {
            node->m_byKey[fact.key].append(&fact);
        }
    }
    for (const Artifact &artifact : source.artifacts) {
        const bool isPartial = !isWhole(artifact) || artifact.exitCode != 0 || artifact.note == PastedNote;
        if (NodeFacts *node = isPartial ? byId.value(artifact.node) : nullptr) {
            node->m_partialProbes.insert(artifact.probe);
        }
    }
    return nodes;
}

QString NodeFacts::name() const
{
    return m_record->node.name.isEmpty() ? m_record->node.endpoint.host : m_record->node.name;
}

NodeRole NodeFacts::role() const
{
    const auto found = facts(OverviewField::ControlPlane);
    if (m_record->node.role != NodeRole::Unknown || found.isEmpty()) {
        return m_record->node.role;
    }
    return found.first()->value == FactValue(true) ? NodeRole::ControlPlane : NodeRole::Worker;
}

QVector<const Fact *> NodeFacts::facts(const OverviewItem &item) const
{
    QVector<const Fact *> found = m_byKey.value(item.fact);
    if (!found.isEmpty() && !item.subjects.isEmpty()) {
        const QStringList globs = mapped(item.subjects, [&](const QString &subject) {
            return m_knowledge->distribution(m_record->distribution).filled(subject);
        });
        found.removeIf([&](const Fact *fact) { return !anyGlobMatches(globs, fact->subject); });
    }
    return found;
}

QVector<const Fact *> NodeFacts::facts(OverviewField field) const
{
    QVector<const Fact *> found;
    for (const OverviewItem &item : m_knowledge->overview()) {
        if (item.shows == field && found.isEmpty()) {
            found = facts(item);
        }
    }
    return found;
}

QString NodeFacts::text(OverviewField field) const
{
    const auto found = facts(field);
    return found.isEmpty() ? QString() : displayValue(found.first()->value);
}

std::optional<double> NodeFacts::number(OverviewField field) const
{
    constexpr double kLargestExact = 9e15;
    std::optional<double> largest;
    for (const Fact *fact : facts(field)) {
        const auto *whole = std::get_if<qint64>(&fact->value);
        const auto *real = std::get_if<double>(&fact->value);
        const double value = whole ? double(*whole) : real ? *real : -1;
        if (value >= largest.value_or(0) && value < kLargestExact) { // a node can print any number
            largest = value;
        }
    }
    return largest;
}

std::optional<qint64> NodeFacts::integer(OverviewField field) const
{
    const auto value = number(field);
    return value ? std::optional(qint64(*value)) : std::nullopt;
}

std::optional<qint64> NodeFacts::count(OverviewField field) const
{
    for (const OverviewItem &item : m_knowledge->overview()) {
        const auto found = item.shows == field ? facts(item) : QVector<const Fact *>();
        if (found.isEmpty() || !isFromCompleteOutput(*found.first())) {
            continue;
        }
        QSet<QString> subjects; // several probes may list the same one
        for (const Fact *fact : found) {
            if (displayValue(fact->value) == item.value) {
                subjects.insert(fact->subject);
            }
        }
        return subjects.size();
    }
    return std::nullopt;
}

} // namespace gordian
