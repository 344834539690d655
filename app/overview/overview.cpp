// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/overview.h"

#include "core/lists.h"
#include "core/vertexstate.h"
#include "overview/nodefacts.h"
#include "state/messages.h"

#include <QVersionNumber>

#include <algorithm>
#include <cmath>

namespace gordian {

namespace {

using Field = OverviewField;

QDateTime collectionTime(const Case &source)
{
    QDateTime latest;
    for (const Artifact &artifact : source.artifacts) {
        latest = std::max(latest, artifact.collectedAt);
    }
    return latest.isValid() ? latest : source.createdAt;
}

/// By node name. A node is Ready only if every API server that was asked says so.
QHash<QString, bool> readinessOf(const QVector<NodeFacts> &nodes)
{
    QHash<QString, bool> ready;
    for (const NodeFacts &node : nodes) {
        for (const Fact *fact : node.facts(Field::Ready)) {
            ready.insert(fact->subject,
                         ready.value(fact->subject, true) && displayValue(fact->value) == u"True");
        }
    }
    return ready;
}

NodeOverview describeNode(const NodeFacts &facts)
{
    const NodeRecord &record = facts.record();
    NodeOverview node;
    node.id = record.node.id;
    node.name = facts.name();
    node.isUnreachable = record.failure && record.failure->layer != ConnectLayer::Cancelled;
    node.role = facts.role();
    const auto addresses = facts.facts(Field::Address);
    node.address = addresses.isEmpty() ? record.node.endpoint.host : addresses.first()->subject;
    node.os = facts.text(Field::Os);
    node.version = facts.text(Field::Version);
    node.runtime = QString(facts.text(Field::Runtime) + u' ' + facts.text(Field::RuntimeVersion)).trimmed();
    node.load = facts.number(Field::Load);
    const auto total = facts.number(Field::MemoryTotal);
    const auto available = facts.number(Field::MemoryAvailable);
    if (total && available && *total > 0 && *available <= *total) {
        node.memory = 1 - *available / *total;
    }
    if (const auto percent = facts.number(Field::DiskPercent)) {
        node.disk = *percent / 100;
    }
    node.pods = facts.count(Field::Pods);
    node.uptimeSeconds = facts.integer(Field::Uptime);
    return node;
}

DatastoreMember describeMember(const NodeFacts &facts, Health health)
{
    DatastoreMember member;
    member.node = facts.record().node.id;
    const QString name = facts.text(Field::MemberName);
    member.name = name.isEmpty() ? facts.name() : name;
    member.health = health;
    if (facts.integer(Field::Learner) == 1) {
        member.role = MemberRole::Learner;
    } else if (const auto leader = facts.integer(Field::Leader)) {
        member.role = *leader == 1 ? MemberRole::Leader : MemberRole::Follower;
    }
    member.raftIndex = facts.integer(Field::RaftIndex);
    member.bytes = facts.integer(Field::DatabaseSize);
    member.quota = facts.integer(Field::Quota);
    member.fsyncMs = facts.number(Field::FsyncMs);
    return member;
}

/// The union of a list over all nodes; unset if no node has it.
std::optional<QStringList> mergedList(const QVector<NodeFacts> &nodes, Field field)
{
    std::optional<QStringList> merged;
    for (const NodeFacts &node : nodes) {
        for (const Fact *fact : node.facts(field)) {
            if (const auto *list = std::get_if<QStringList>(&fact->value)) {
                merged = merged.value_or(QStringList()) + *list;
                merged->removeDuplicates();
            }
        }
    }
    return merged;
}

/// Adds the members whose nodes were not checked: they count toward the quorum too.
void applyMemberList(const QStringList &names, DatastoreOverview &datastore)
{
    constexpr qsizetype kMaxMembers = 50;
    QVector<DatastoreMember> &members = datastore.members;
    for (const QString &name : names.mid(0, kMaxMembers)) {
        if (!std::ranges::contains(members, name, &DatastoreMember::name)) {
            members.emplace_back().name = name;
        }
    }
    const auto healthy = std::ranges::count(members, Health::Healthy, &DatastoreMember::health);
    if (healthy > 0 && healthy == members.size() && healthy == names.size()) {
        const auto voters =
            healthy - std::ranges::count(members, MemberRole::Learner, &DatastoreMember::role);
        datastore.toleratedFailures = int(voters - 1) / 2;
    }
}

LocalizedText leadingProblem(const QString &component, const Diagnosis &diagnosis)
{
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.component == component && cause.confidence == Confidence::Confirmed
            && !cause.isOtherIssue) {
            return cause.title;
        }
    }
    const Finding *failed = findIf(diagnosis.findings, [&](const Finding &finding) {
        return finding.component == component && finding.health == Health::Failed;
    });
    return failed ? failed->says : LocalizedText();
}

DatastoreOverview describeDatastore(const Component &component, const QVector<NodeFacts> &nodes,
                                    const Diagnosis &diagnosis)
{
    QHash<QString, Health> healths;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        if (vertex.component == component.id) {
            healths.insert(vertex.node, vertex.isDown ? Health::Failed : vertex.health);
        }
    }
    DatastoreOverview datastore;
    datastore.component = component.id;
    datastore.name = component.name;
    double fullest = -1;
    for (const NodeFacts &node : nodes) {
        const Health health = healths.value(node.record().node.id, Health::Unknown);
        const DatastoreMember member = describeMember(node, health);
        if (health != Health::Healthy && !isFaulty(health) && node.text(Field::MemberName).isEmpty()) {
            continue; // nothing shows that it is a member
        }
        datastore.members.append(member);
        const double share = member.bytes && member.quota && *member.quota > 0
            ? double(*member.bytes) / double(*member.quota)
            : -1;
        if (share > fullest) {
            fullest = share;
            datastore.fullest = member;
        }
    }
    applyMemberList(mergedList(nodes, Field::Members).value_or(QStringList()), datastore);
    datastore.alarms = mergedList(nodes, Field::Alarms);
    datastore.problem = leadingProblem(component.id, diagnosis);
    return datastore;
}

QVector<CertificateExpiry> expiriesOf(const OverviewItem &group, const QVector<NodeFacts> &nodes,
                                      const QDateTime &collected, const KnowledgeBase &knowledge)
{
    QVector<CertificateExpiry> all;
    for (const NodeFacts &node : nodes) {
        const bool isDefault =
            knowledge.distribution(node.record().distribution).id == knowledge.distribution({}).id;
        for (const Fact *fact : node.facts(group)) {
            const QDateTime time = QDateTime::fromString(displayValue(fact->value), Qt::ISODate);
            if (time.isValid()) {
                all.append({group.id, group.title, isDefault ? group.renewal : LocalizedText(), fact->subject,
                            node.name(), time, 0, Health::Unknown, group.optional, fact->source});
                all.last().countFrom(collected);
            }
        }
    }
    return all;
}

QVector<DatastoreSnapshot> backupsOn(const QVector<NodeFacts> &nodes)
{
    QVector<DatastoreSnapshot> all;
    for (const NodeFacts &node : nodes) {
        const auto textOf = [](const Fact *fact) { return displayValue(fact->value); };
        const QStringList verified = mapped(node.facts(Field::SnapshotVerified), textOf);
        for (const Fact *size : node.facts(Field::SnapshotSize)) {
            DatastoreSnapshot found{
                node.record().node.id,           node.name(), size->subject, {}, textOf(size).toLongLong(),
                verified.contains(size->subject)};
            for (const Fact *time : node.facts(Field::SnapshotTime)) {
                if (time->subject == found.path) {
                    found.time = QDateTime::fromSecsSinceEpoch(textOf(time).toLongLong()).toUTC();
                }
            }
            all << found;
        }
    }
    std::ranges::stable_sort(all, std::greater(), [](const DatastoreSnapshot &each) {
        return std::pair(!each.time.isValid(), each.time);
    });
    return all;
}

/// The oldest one: an upgrade is not complete until all nodes have it.
QString oldestVersion(const QVector<NodeFacts> &nodes, Field field)
{
    QVersionNumber oldest;
    for (const NodeFacts &node : nodes) {
        const QString text = node.text(field);
        const auto version = QVersionNumber::fromString(text.startsWith(u'v') ? text.mid(1) : text);
        if (!version.isNull() && (oldest.isNull() || version < oldest)) {
            oldest = version;
        }
    }
    return oldest.toString();
}

/// Only its version and its distribution.
ClusterSnapshot softwareOn(const QVector<NodeFacts> &nodes, const KnowledgeBase &knowledge)
{
    ClusterSnapshot snapshot;
    const QString version = oldestVersion(nodes, Field::ClusterVersion);
    snapshot.kubernetesVersion = version.isEmpty() ? oldestVersion(nodes, Field::Version) : version;
    for (const NodeFacts &node : nodes) {
        if (snapshot.distribution.isEmpty() && !node.record().distribution.isEmpty()) {
            snapshot.distribution = knowledge.distribution(node.record().distribution).name;
        }
    }
    return snapshot;
}

QVector<CertificateExpiry> certificatesOf(const QVector<NodeFacts> &nodes, const QDateTime &collected,
                                          const KnowledgeBase &knowledge)
{
    QVector<CertificateExpiry> all;
    for (const OverviewItem &item : knowledge.overview()) {
        if (item.shows == Field::Certificates && !knowledge.component(item.component)) {
            all += expiriesOf(item, nodes, collected, knowledge);
        }
    }
    std::ranges::stable_sort(all, {}, &CertificateExpiry::time);
    return all;
}

void addFailures(ClusterSnapshot &snapshot, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    for (const Finding &finding : diagnosis.findings) {
        const Component *component = knowledge.component(finding.component);
        if (finding.health == Health::Failed || finding.health == Health::Blocked) {
            (component && component->tenant ? snapshot.failingWorkloads : snapshot.failures)
                << findingKey(finding);
        }
    }
    for (const FailureGroup &group : diagnosis.workloads.value_or(WorkloadCoverage()).groups) {
        snapshot.failingWorkloads += mapped(group.workloads, &AffectedWorkload::subject);
    }
}

/// Also fills in the health and role of each node of `state`.
ClusterSnapshot snapshotFrom(ClusterState &state, const QVector<NodeFacts> &nodes, const Case &source,
                             const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    const QHash<QString, Health> healths = nodeHealths(diagnosis);
    const QHash<QString, QStringList> messages = messageKindsOf(source, knowledge);
    ClusterSnapshot snapshot = softwareOn(nodes, knowledge);
    snapshot.time = collectionTime(source);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        NodeSnapshot &node = state.nodes[i].snapshot;
        node.health = healths.value(node.id, Health::Unknown);
        node.messages = messages.value(node.id);
        state.nodes[i].role = nodes.at(i).role();
        snapshot.nodes.append(node);
    }
    snapshot.objects = state.objects.snapshot.groups;
    addFailures(snapshot, diagnosis, knowledge);
    const QVector<CertificateExpiry> certificates = certificatesOf(nodes, snapshot.time, knowledge);
    if (const CertificateExpiry *next = findBy(certificates, false, &CertificateExpiry::isOptional)) {
        snapshot.certificateExpiry = next->time;
        snapshot.certificateName = next->name.section(u'/', -1);
    }
    return snapshot;
}

} // namespace

void CertificateExpiry::countFrom(const QDateTime &now)
{
    constexpr double kSecondsPerDay = 86'400;
    daysLeft = qint64(std::floor(double(now.secsTo(time)) / kSecondsPerDay));
    health = daysLeft < 0 && !isOptional     ? Health::Failed
        : daysLeft < kCertificateWarningDays ? Health::Degraded
                                             : Health::Healthy;
}

ClusterOverview overviewOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    const QVector<NodeFacts> nodes = NodeFacts::ofAllNodes(source, diagnosis, knowledge);
    ClusterState state = readClusterState(source, diagnosis.facts, knowledge);
    const QHash<QString, bool> ready = readinessOf(nodes);
    ClusterOverview overview;
    overview.snapshot = snapshotFrom(state, nodes, source, diagnosis, knowledge);
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        NodeOverview node = describeNode(nodes.at(i));
        node.health = overview.snapshot.nodes.at(i).health;
        if (ready.contains(node.name)) {
            node.isReady = ready.value(node.name);
        }
        overview.nodes.append(node);
    }
    for (const OverviewItem &item : knowledge.overview()) {
        if (const Component *component = knowledge.component(item.component)) {
            overview.components.append(component->id);
            if (item.shows == Field::Datastore) {
                overview.datastore = describeDatastore(*component, nodes, diagnosis);
            }
        }
    }
    overview.allCertificates = certificatesOf(nodes, overview.snapshot.time, knowledge);
    for (const CertificateExpiry &each : std::as_const(overview.allCertificates)) {
        if (!std::ranges::contains(overview.certificates, each.groupId, &CertificateExpiry::groupId)) {
            overview.certificates.append(each);
        }
    }
    overview.backups = backupsOn(nodes);
    for (const NodeFacts &node : nodes) {
        overview.backupDirectories += mapped(node.facts(Field::SnapshotDirectories), &Fact::subject);
    }
    overview.backupDirectories.removeDuplicates();
    overview.drift = driftBetween(state.nodes, knowledge);
    return overview;
}

ClusterSnapshot snapshotOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    ClusterState state = readClusterState(source, diagnosis.facts, knowledge);
    return snapshotFrom(state, NodeFacts::ofAllNodes(source, diagnosis, knowledge), source, diagnosis,
                        knowledge);
}

QString softwareOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
{
    const ClusterSnapshot found = softwareOn(NodeFacts::ofAllNodes(source, diagnosis, knowledge), knowledge);
    return QString(found.distribution + u' ' + found.kubernetesVersion).trimmed();
}

} // namespace gordian
