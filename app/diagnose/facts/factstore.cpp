// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/factstore.h"

#include "core/freshness.h"
#include "core/text/glob.h"
#include "diagnose/facts/nodeplaces.h"
#include "diagnose/facts/outputstatus.h"
#include "knowledge/syntaxes.h"

#include <algorithm>
#include <map>

namespace gordian {

namespace {

bool earlier(const Fact *one, const Fact *other)
{
    return std::tuple(one->subject, one->source.probe, one->source.section, one->source.firstLine)
        < std::tuple(other->subject, other->source.probe, other->source.section, other->source.firstLine);
}

bool hasFailed(const NodeRecord &record)
{
    return record.state == ConnectState::Failed || record.failure;
}

bool isIncomplete(const ParsedArtifact &reading, const Probe *probe)
{
    const Artifact &artifact = reading.artifact;
    return artifact.state == ArtifactState::TimedOut || artifact.state == ArtifactState::NotCollected
        || isCapped(artifact, probe) || !artifact.omissions.isEmpty()
        || reading.unread != UnknownReason::None;
}

bool hasObjects(const Artifact &artifact)
{
    return artifact.answered() && !artifact.output.isEmpty();
}

/// A line without a year is dated near a line that has one, if possible; else within the last twelve months.
qint64 newestOf(const QVector<RawTime> &lines, qint64 today, int zone)
{
    constexpr qint64 kNearbyDateMs = 7 * 86'400'000LL;
    qint64 dated = 0;
    for (const RawTime &line : lines) {
        dated = line.year > 0 ? std::max(dated, resolveTime(line, today, zone).value_or(0)) : dated;
    }
    qint64 newest = dated;
    for (const RawTime &line : lines) {
        const qint64 near = resolveTime(line, dated + kNearbyDateMs, zone).value_or(0);
        const bool isNear = dated > 0 && near >= dated - kNearbyDateMs;
        newest = std::max(newest, isNear ? near : resolveTime(line, today, zone).value_or(0));
    }
    return newest;
}

} // namespace

FactStore::FactStore(const Case &investigated, const KnowledgeBase &knowledge, const Reader &reader,
                     const QDeadlineTimer &timeout)
    : m_case(investigated),
      m_knowledge(knowledge),
      m_reader(reader)
{
    for (const FactDeclaration &each : knowledge.facts()) {
        if (!m_keys.contains(each.role)) {
            m_keys.insert(each.role, each.key);
        }
    }
    QHash<QString, QVector<std::shared_ptr<const ParsedArtifact>>> byNode;
    for (const NodeRecord &record : investigated.nodes) {
        if (!m_records.contains(record.node.id)) {
            m_records.insert(record.node.id, &record);
            m_places.insert(record.node.id, m_nodes.size());
            m_nodes.append(record.node.id);
            m_commonDistribution =
                m_commonDistribution.isEmpty() ? record.distribution : m_commonDistribution;
        }
    }
    const auto parsedArtifacts = reader.read(
        investigated.artifacts, [this](const QString &node) { return &distribution(node); }, timeout);
    for (const auto &reading : parsedArtifacts) {
        if (reading) {
            byNode[reading->artifact.node].append(reading);
        } else {
            m_complete = false;
        }
    }
    for (const QString &node : std::as_const(m_nodes)) {
        addNode(node, byNode.value(node));
        setClock(node);
        if (const auto installed = distributionAsInstalled(*this, node)) {
            m_relocated.insert(node, *installed);
        }
    }
    findRepresentatives();
    for (const Artifact &each : investigated.artifacts) {
        if (kube::purposeOf(each.probe) && hasObjects(each) && record(each.node) && !isSuperseded(each)) {
            addObjects(each);
        }
    }
    m_pods = std::make_unique<PodStates>(*this);
}

/// A probe that runs once for the cluster may have run on another node before.
bool FactStore::isSuperseded(const Artifact &objects) const
{
    const Probe *probe = m_knowledge.probe(objects.probe);
    return probe && probe->isClusterWide && std::ranges::any_of(m_case.artifacts, [&](const Artifact &each) {
               return each.probe == objects.probe && hasObjects(each) && record(each.node)
                   && std::pair(objects.collectedAt, &objects) < std::pair(each.collectedAt, &each);
           });
}

void FactStore::addObjects(const Artifact &artifact)
{
    const NodeRecord &source = *record(artifact.node);
    const bool isLive = source.node.origin != NodeOrigin::Pasted;
    const Distribution &ofNode =
        m_knowledge.distribution(source.distribution.isEmpty() ? m_commonDistribution : source.distribution);
    const auto focus = kube::Ref::fromText(source.api.value_or(ApiSource()).focus);
    const auto objects = m_reader.objectsIn(artifact, &ofNode,
                                            isLive ? artifact.collectedAt.addMSecs(clockOffset(artifact.node))
                                                   : m_case.createdAt,
                                            isLive, focus.kind == u"Namespace" ? focus.name : focus.space);
    if (artifact.probe == kObjectsProbe) {
        m_objects = objects;
        m_objectSource = artifact.node;
        // Whatever the source, the store itself records what is missing from it.
        const bool hasGaps = !objects->store.arePodsRead() || !objects->store.unfinishedLists().isEmpty();
        if (hasGaps && !m_incomplete[artifact.node].contains(artifact.probe)) {
            m_incomplete[artifact.node].append(artifact.probe);
        }
    }
    for (const kube::Relation &each : objects->relations) {
        Fact &fact = m_relations.emplace_back();
        fact.key = QLatin1String(each.key);
        fact.subject = each.subject;
        const FactDeclaration *declared = m_knowledge.fact(fact.key);
        fact.value = declared && declared->type == u"int" ? FactValue(each.value.toLongLong()) : each.value;
        const kube::Object &object = *each.object;
        const QString field =
            object.ref.kind == u"List" ? QString() : QString(QLatin1String(", ") + QLatin1String(each.field));
        fact.source = {artifact.node, artifact.probe, QString(object.ref.text() + field),
                       object.line,   object.line,    each.quote()};
        m_facts[artifact.node][fact.key].append(&fact);
    }
}

bool FactStore::isExcerpt(const QString &node) const
{
    constexpr qsizetype kMaxBytes = 48 * 1024;
    qsizetype bytes = 0;
    for (const ParsedArtifact *each :
         isPasted(node) ? parsedArtifacts(node) : QVector<const ParsedArtifact *>()) {
        bytes += each->artifact.output.size();
    }
    return isPasted(node) && !record(node)->api && bytes <= kMaxBytes;
}

bool FactStore::isLog(const QString &probe) const
{
    const Probe *declared = m_knowledge.probe(probe);
    return !declared || isLogSyntax(declared->syntax);
}

qint64 FactStore::readAt(const QString &node, const QString &probe) const
{
    const ParsedArtifact *read = isPasted(node) ? nullptr : reading(node, probe);
    return read && read->artifact.collectedAt.isValid()
        ? read->artifact.collectedAt.toMSecsSinceEpoch() + clockOffset(node)
        : now(node);
}

TenantText FactStore::tenantTextFor(const QString &component) const
{
    const Component *declared = m_knowledge.component(component);
    return declared && declared->tenant ? TenantText::Included : TenantText::Excluded;
}

bool FactStore::isPasted(const QString &node) const
{
    return record(node) && record(node)->isSecondhand();
}

bool FactStore::runsInKubeletService(const QString &node, const QString &component) const
{
    const Distribution &there = distribution(node);
    const Component *declared = m_knowledge.component(component);
    return declared
        && !(there.sharedService(component) + there.sharedService(declared->name.in({}))).isEmpty();
}

const Distribution &FactStore::distribution(const QString &node) const
{
    if (const auto moved = m_relocated.constFind(node); moved != m_relocated.cend()) {
        return *moved;
    }
    const NodeRecord *known = record(node);
    return m_knowledge.distribution(known && !known->distribution.isEmpty() ? known->distribution
                                                                            : m_commonDistribution);
}

void FactStore::findRepresentatives()
{
    std::map<std::tuple<NodeRole, NodeOrigin, bool>, QString> first;
    for (const QString &node : std::as_const(m_nodes)) {
        if (m_parsedArtifacts.value(node).isEmpty()) {
            const NodeRecord *known = record(node);
            const std::tuple kind(known->node.role, known->node.origin, hasFailed(*known));
            m_representatives.insert(node, first.try_emplace(kind, node).first->second);
        }
    }
}

void FactStore::addNode(const QString &node, const QVector<std::shared_ptr<const ParsedArtifact>> &ofNode)
{
    auto &parsedArtifacts = m_parsedArtifacts[node];
    for (const auto &reading : ofNode) {
        parsedArtifacts.insert(reading->artifact.probe, reading);
        if (outputStatusOf(reading->artifact, m_knowledge.probe(reading->artifact.probe)) != Answer::None) {
            m_inspected.insert(node);
        }
    }
    auto &facts = m_facts[node];
    for (const auto &reading : std::as_const(parsedArtifacts)) {
        if (isQueried(node) && isIncomplete(*reading, m_knowledge.probe(reading->artifact.probe))) {
            m_incomplete[node].append(reading->artifact.probe);
        }
        for (const Fact &fact : reading->facts) {
            facts[fact.key].append(&fact);
        }
    }
    for (auto &each : facts) {
        std::stable_sort(each.begin(), each.end(), earlier);
    }
}

void FactStore::setClock(const QString &node)
{
    qint64 collected = 0;
    const auto &parsedArtifacts = m_parsedArtifacts[node];
    for (const auto &reading : parsedArtifacts) {
        if (reading->artifact.collectedAt.isValid()) {
            collected = std::max(collected, reading->artifact.collectedAt.toMSecsSinceEpoch());
        }
    }
    if (collected == 0) {
        collected = m_case.createdAt.isValid() ? m_case.createdAt.toMSecsSinceEpoch() : 0;
    }
    // Log lines without a zone are in the node's local time.
    const auto zone = facts(node, FactRole::UtcOffset);
    m_zone[node] = !zone.isEmpty() && std::holds_alternative<qint64>(zone.first()->value)
        ? int(std::clamp<qint64>(std::get<qint64>(zone.first()->value), -86'400, 86'400))
        : 0;
    QVector<RawTime> lastLines;
    for (const auto &reading : parsedArtifacts) {
        lastLines += reading->newestLine ? QList{*reading->newestLine} : QVector<RawTime>();
    }
    const qint64 newestLine = newestOf(lastLines, collected + clockOffset(node), m_zone[node]);
    // Text may be pasted long after it was printed: then its own last line is "now".
    m_now[node] = isPasted(node) && newestLine > 0 ? newestLine : collected + clockOffset(node);
}

qint64 FactStore::clockOffset(const QString &node) const
{
    const NodeRecord *known = record(node);
    return known ? known->clockOffsetMs.value_or(0) : 0;
}

QVector<const Fact *> FactStore::facts(const QString &node, const QString &key) const
{
    const FactDeclaration *ofFirewall = FirewallFacts::provides(key) ? m_knowledge.fact(key) : nullptr;
    return ofFirewall ? m_firewall.of(*this, node, *ofFirewall) : m_facts.value(node).value(key);
}

QVector<const Fact *> FactStore::factsWithTenantText(const QString &node, const QString &key) const
{
    QVector<const Fact *> found = facts(node, key);
    const FactDeclaration *declared = m_knowledge.fact(key);
    for (const ParsedArtifact *each : parsedArtifacts(node)) {
        for (const Fact &fact : each->tenantFacts) {
            if (fact.key != key) {
                continue;
            }
            if (declared->count) { // it includes the count of the other lines
                found.removeIf([&](const Fact *other) {
                    return other->source.probe == fact.source.probe && other->subject == fact.subject;
                });
            }
            found.append(&fact);
        }
    }
    return found;
}

bool FactStore::isTenantText(const SourceRef &source) const
{
    const ParsedArtifact *read = reading(source.node, source.probe);
    return read && read->tenantLines.contains(source.firstLine);
}

QStringList FactStore::sourcesOf(const QString &node, const QString &key, const QString &subject) const
{
    QStringList probes = m_reader.probesOfFact(key);
    if (subject.isEmpty()) {
        return probes;
    }
    const auto isAsked = [&](const QString &each) { return globMatches(subject, each); };
    for (const QString &id : incompleteAmong(node, probes)) {
        const Probe *probe = m_knowledge.probe(id);
        if (probe && !probe->subjects.isEmpty() && std::ranges::none_of(probe->subjects, isAsked)) {
            probes.removeOne(id);
        }
    }
    return probes;
}

bool FactStore::hasCompleteOutput(const QString &node, const QString &key, const QString &subject) const
{
    const QStringList probes = sourcesOf(node, key, subject);
    return isConclusive(node, probes, true) && incompleteAmong(node, probes).isEmpty();
}

QStringList FactStore::incompleteAmong(const QString &node, const QStringList &probes) const
{
    QStringList found = m_incomplete.value(node);
    found.removeIf([&](const QString &probe) { return !probes.contains(probe); });
    return found;
}

bool FactStore::isConclusive(const QString &node, const QStringList &probes, bool mustParse) const
{
    bool notApplicable = false;
    bool unanswered = false;
    for (const QString &probe : probes) {
        const ParsedArtifact *read = reading(node, probe);
        // API objects give facts, but cannot show that a log lacks a line.
        if (!read || (!mustParse && probe == kObjectsProbe)) {
            continue;
        }
        const bool full = outputStatusOf(read->artifact, m_knowledge.probe(probe)) == Answer::Full
            && !(mustParse && read->unparsable);
        if (full && read->artifact.state == ArtifactState::Collected) {
            return true;
        }
        notApplicable = notApplicable || full;
        unanswered = unanswered || !full;
    }
    return notApplicable && !unanswered;
}

bool FactStore::lacksOutput(const QString &node, const QString &probe) const
{
    const QStringList asked = node.isEmpty() ? m_nodes : QStringList{node};
    return std::ranges::any_of(
        asked, [&](const QString &each) { return probeReason(each, probe) != UnknownReason::None; });
}

bool FactStore::isUnreachable(const QString &node) const
{
    const auto failed = [this](const QString &id) { return freshnessOf(record(id)) == Freshness::Stale; };
    return node.isEmpty() ? std::ranges::all_of(nodes(), failed) : failed(node);
}

UnknownReason FactStore::probeReason(const QString &node, const QString &probe) const
{
    if (!inspected(node)) {
        const NodeRecord *known = record(node);
        return known && hasFailed(*known) ? UnknownReason::NodeNotReached : UnknownReason::NotCollected;
    }
    const ParsedArtifact *read = reading(node, probe);
    if (!read) {
        return m_notNeeded.value(node).contains(probe) ? UnknownReason::NotApplicable
                                                       : UnknownReason::NotCollected;
    }
    if (outputStatusOf(read->artifact, m_knowledge.probe(probe)) == Answer::Full
        && read->artifact.state == ArtifactState::Collected) {
        return read->unread != UnknownReason::None ? read->unread
            : read->unparsable                     ? UnknownReason::Unparsable
                                                   : UnknownReason::None;
    }
    const UnknownReason why = reasonOf(read->artifact);
    return why == UnknownReason::None ? UnknownReason::Unparsable : why;
}

const ParsedArtifact *FactStore::reading(const QString &node, const QString &probe) const
{
    return m_parsedArtifacts.value(node).value(probe).get();
}

QVector<const ParsedArtifact *> FactStore::parsedArtifacts(const QString &node) const
{
    QVector<const ParsedArtifact *> found;
    const auto ofNode = m_parsedArtifacts.value(node);
    for (const auto &each : ofNode) {
        found.append(each.get());
    }
    return found;
}

QVector<Fact> FactStore::allFacts() const
{
    QVector<Fact> found;
    for (const QString &node : m_nodes) {
        const auto &ofNode = *m_facts.constFind(node);
        QStringList keys = ofNode.keys();
        keys.sort();
        for (const QString &key : std::as_const(keys)) {
            for (const Fact *fact : ofNode.value(key)) {
                found.append(*fact);
            }
        }
    }
    return found;
}

} // namespace gordian
