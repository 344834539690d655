// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/clusterstore.h"

#include "casefile/caserecords.h"
#include "casefile/recordjson.h"
#include "casefile/snapshotrecords.h"
#include "core/overallhealth.h"
#include "core/system.h"
#include "core/untrustedfile.h"
#include "inventory/inventory.h"
#include "session/clusters/damagedcluster.h"
#include "state/diff.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QMutex>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QThread>
#include <QUuid>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kClusterFormat = 3;
constexpr qint64 kMaxClusterFileBytes = 64 * 1024 * 1024;

std::unexpected<Error> clusterError(ErrorCode code, const char *bound, const QString &name = {})
{
    return failure(code, name, {{QStringLiteral("bound"), QLatin1String(bound)}});
}

QMap<ShellPrivileges, QString> storedPrivileges()
{
    return {{ShellPrivileges::Account, QStringLiteral("no-sudo")},
            {ShellPrivileges::SudoIfPasswordless, QStringLiteral("sudo")},
            {ShellPrivileges::SudoPassword, QStringLiteral("ask-sudo")}};
}

/// The cluster will be opened from other working directories. SSH expands ~, % and $ itself.
QString anchoredSshPath(const QString &path)
{
    return path.isEmpty() || path == u"none" || QStringView(u"~%$").contains(path.front())
        ? path
        : QDir::current().absoluteFilePath(path);
}

Json clusterToJson(const SavedCluster &cluster)
{
    Json nodes = Json::array();
    for (const Node &node : cluster.nodes) {
        NodeRecord record;
        record.node = node;
        record.node.identityFile = anchoredSshPath(node.identityFile);
        record.node.sshConfigFile = anchoredSshPath(node.sshConfigFile);
        nodes.push_back(nodeToJson(record)); // as in a case: without secrets and approvals
    }
    return {{"format", kClusterFormat},
            {"name", cluster.name},
            {"nodes", nodes},
            {"privileges", storedPrivileges().value(cluster.privileges)},
            {"lastKnown", snapshotToJson(cluster.lastKnown)},
            {"marks", JsonOf<ChangeMarks>::write(cluster.marks)},
            {"schedule", JsonOf<CheckSchedule>::write(cluster.schedule)},
            {"history", JsonOf<QVector<ClusterCheck>>::write(cluster.history)}};
}

Result<SavedCluster> clusterFromJson(const Json &json)
{
    if (integerAt(json, "format") > kClusterFormat) {
        return failure(ErrorCode::NewerFormat);
    }
    SavedCluster cluster;
    cluster.name = textAt(json, "name");
    cluster.privileges = storedPrivileges().key(textAt(json, "privileges"), ShellPrivileges::Account);
    // Before format 3 it had another name, and groups that cannot be compared with the current ones.
    cluster.lastKnown = snapshotFromJson(valueAt(json, json.contains("baseline") ? "baseline" : "lastKnown"));
    cluster.marks = JsonOf<ChangeMarks>::read(valueAt(json, "marks"));
    cluster.schedule = JsonOf<CheckSchedule>::read(valueAt(json, "schedule"));
    const ClusterHistory history = historyFromJson(valueAt(json, "history"));
    cluster.history = history.checks;
    cluster.isDamaged = history.isDamaged;
    const Json &schedule = valueAt(json, "schedule");
    if (integerAt(json, "format") == kClusterFormat && !isIntactSchedule(schedule, cluster.schedule)) {
        // Without checks, the last healthy result would be exported for good.
        constexpr int kHourly = 60;
        cluster.schedule.minutes =
            valueAt(schedule, "minutes").is_number() ? cluster.schedule.minutes : kHourly;
        cluster.isDamaged = true;
    }
    for (const Json &node : itemsAt(json, "nodes")) {
        cluster.nodes.push_back(nodeFromJson(node).value_or(NodeRecord()).node);
    }
    if (cluster.name.isEmpty() || !ClusterStore::canSave(cluster.nodes)) {
        return failure(ErrorCode::Malformed, QStringLiteral("name, nodes"));
    }
    return cluster;
}

Result<SavedCluster> clusterFromBytes(const QByteArray &bytes)
{
    const auto json = parseJsonObject(bytes);
    if (json || json.error().code != ErrorCode::Malformed) {
        return json.and_then(clusterFromJson);
    }
    auto rest = clusterFromJson(intactPartsOfCluster(bytes));
    if (!rest) {
        return std::unexpected(json.error());
    }
    rest->isDamaged = true;
    return rest;
}

/// The clusters whose files could not be written. For the whole process, because workers have their own
/// stores.
class UnsavedClusters {
public:
    /// `stored`: the contents of its file. Once they change, another write has succeeded.
    std::optional<SavedCluster> find(const QString &path, const QByteArray &stored)
    {
        const QMutexLocker lock(&m_mutex);
        m_byPath.removeIf([&](auto each) { return each.key() == path && each.value().first != stored; });
        return m_byPath.contains(path) ? std::optional(m_byPath.value(path).second) : std::nullopt;
    }
    void put(const QString &path, const QByteArray &stored, const SavedCluster &cluster)
    {
        const QMutexLocker lock(&m_mutex);
        m_byPath.insert(path, {stored, cluster});
    }

private:
    QMutex m_mutex;
    QMap<QString, std::pair<QByteArray, SavedCluster>> m_byPath;
};

UnsavedClusters &unsavedClusters()
{
    static UnsavedClusters all;
    return all;
}

/// Matches the names that keepBeside() gives.
QString keptClusterFiles(const QString &id)
{
    return id + QStringLiteral(".kept-*.json");
}

/// This file is read whenever the clusters are listed. The rest is in the SnapshotStore.
ClusterSnapshot withOnlyValues(ClusterSnapshot snapshot)
{
    const auto dropTexts = [](ObjectGroups &groups) {
        std::ranges::for_each(groups, [](ObjectGroup &each) { each.text.clear(); });
    };
    for (NodeSnapshot &node : snapshot.nodes) {
        dropTexts(node.groups);
        node.messages.clear();
    }
    dropTexts(snapshot.objects);
    snapshot.failures.clear();
    snapshot.failingWorkloads.clear();
    return snapshot;
}

} // namespace

void SavedCluster::addCheck(ClusterCheck check, const std::function<bool(const ObjectChange &)> &isRoutine)
{
    constexpr qsizetype kMaxChanges = 30;
    check.snapshot = withOnlyValues(check.snapshot);
    if (check.hasData) {
        check.isFirst = std::ranges::all_of(lastKnown.nodes,
                                            [](const NodeSnapshot &each) { return each.groups.isEmpty(); });
        if (const auto last = std::ranges::find(history, true, &ClusterCheck::hasData);
            last != history.end()) {
            check.changes = healthChanges(*last, check);
        }
        QVector<ObjectChange> settings = changesBetween(lastKnown, check.snapshot);
        settings.removeIf([&](const ObjectChange &each) { return isRoutine && isRoutine(each); });
        check.changeCount = int(check.changes.size() + settings.size());
        for (const ObjectChange &change : settings.mid(0, kMaxChanges)) {
            check.changes << describeSettingChange(change);
        }
        check.changes = check.changes.mid(0, kMaxChanges);
        // The certificate that expires first may be on a node that was not reached.
        if (QDateTime &expiry = check.snapshot.certificateExpiry; !check.isComplete
            && lastKnown.certificateExpiry.isValid()
            && (!expiry.isValid() || lastKnown.certificateExpiry < expiry)
            && std::ranges::contains(check.snapshot.nodes, Health::Unknown, &NodeSnapshot::health)) {
            expiry = lastKnown.certificateExpiry;
            check.snapshot.certificateName = lastKnown.certificateName;
        }
        lastKnown = withLastKnownValues(check.snapshot, lastKnown);
    }
    for (NodeSnapshot &node : check.snapshot.nodes) {
        node = {node.id, node.name, node.health, {}};
    }
    check.snapshot.objects.clear();
    if (!history.isEmpty()) {
        // Only the latest check is reported.
        history.first().findings.clear();
        history.first().checkedNodes.clear();
        history.first().uncheckedNodes.clear();
    }
    history.prepend(check);
    history = history.mid(0, kMaxClusterHistory);
}

QString ClusterStore::defaultDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
        + QStringLiteral("/gordian/gordian/clusters");
}

bool ClusterStore::canSave(const QVector<Node> &nodes)
{
    return !nodes.isEmpty() && std::ranges::all_of(nodes, [](const Node &node) {
        return node.via == Via::Ssh && node.origin != NodeOrigin::Recorded && !node.endpoint.host.isEmpty();
    });
}

ClusterStore::ClusterStore(QString directory, QObject *parent)
    : QObject(parent),
      m_directory(std::move(directory))
{
}

QString ClusterStore::pathOf(const QString &id) const
{
    return QStringLiteral("%1/%2.json").arg(m_directory, id);
}

ClusterList ClusterStore::list() const
{
    ClusterList all;
    const QFileInfoList files = QDir(m_directory).entryInfoList({QStringLiteral("*.json")}, QDir::Files);
    for (const QFileInfo &file : files) {
        if (QDir::match(keptClusterFiles(QStringLiteral("*")), file.fileName())) {
            continue;
        }
        const QString id = file.completeBaseName();
        const auto cluster = read(id);
        if (!cluster) {
            all.unreadable.append({id, nameOfUnreadable(id), cluster.error()});
            continue;
        }
        all.clusters << *cluster;
        if (cluster->isDamaged) {
            all.warnings << clusterError(ErrorCode::Malformed, "cluster-damaged", cluster->name).error();
        }
    }
    std::ranges::sort(all.clusters, [](const SavedCluster &one, const SavedCluster &other) {
        const int order = urgencyOf(one.history.value(0).health) - urgencyOf(other.history.value(0).health);
        return order != 0 ? order > 0 : one.name < other.name;
    });
    return all;
}

QString ClusterStore::nameFile(const QString &id) const
{
    return QStringLiteral("%1/%2.name").arg(m_directory, id);
}

QString ClusterStore::nameOfUnreadable(const QString &id) const
{
    QFile file(nameFile(id));
    QString name = nameInClusterFile(bytesOf(id).value_or(QByteArray()));
    if (name.isEmpty() && openForReading(file)) {
        name = QString::fromUtf8(file.readAll());
    }
    return name.isEmpty() ? id : name;
}

Result<QByteArray> ClusterStore::bytesOf(const QString &id) const
{
    QFile file(pathOf(id));
    return openForReading(file).and_then([&] { return readAtMost(file, kMaxClusterFileBytes); });
}

Result<SavedCluster> ClusterStore::read(const QString &id) const
{
    auto cluster = bytesOf(id).and_then([&](const QByteArray &bytes) {
        const auto unsaved = unsavedClusters().find(pathOf(id), bytes);
        return unsaved ? *unsaved : clusterFromBytes(bytes);
    });
    if (cluster) {
        cluster->id = id;
    } else {
        cluster.error().context.remove(QStringLiteral("line")); // the detail names it
        cluster.error().context.insert(QStringLiteral("path"), pathOf(id));
    }
    return cluster;
}

Result<SavedCluster> ClusterStore::find(const QString &name) const
{
    const ClusterList all = list();
    if (const auto found = std::ranges::find(all.clusters, name, &SavedCluster::name);
        found != all.clusters.cend()) {
        return *found;
    }
    // It may be one whose name is lost.
    const auto unreadable = std::ranges::find_if(all.unreadable, [&](const UnreadableCluster &each) {
        return each.name == name || each.name == each.id;
    });
    return unreadable == all.unreadable.cend()
        ? clusterError(ErrorCode::FileNotFound, "cluster-missing", name)
        : std::unexpected(unreadable->error);
}

Result<void> ClusterStore::checkNewName(const QString &name) const
{
    static const QRegularExpression valid(QStringLiteral(R"(\A[\p{L}\d][\p{L}\d._-]{0,62}\z)"));
    if (!name.contains(valid)) {
        return clusterError(ErrorCode::Malformed, "cluster-name");
    }
    return find(name) ? clusterError(ErrorCode::InUse, "cluster-exists", name) : Result<void>();
}

Result<SavedCluster> ClusterStore::add(const QString &name, const QVector<Node> &nodes,
                                       ShellPrivileges privileges)
{
    SavedCluster cluster{QUuid::createUuid().toString(QUuid::Id128), name, nodes, privileges, {}, {}};
    assignIds(cluster.nodes, {});
    return whileLocked([&] { return checkNewName(name).and_then([&] { return write(cluster); }); })
        .transform([&] { return cluster; });
}

Result<SavedCluster> ClusterStore::update(const QString &id,
                                          const std::function<void(SavedCluster &)> &change)
{
    SavedCluster cluster;
    const auto rewrite = [&](const SavedCluster &stored) {
        cluster = stored;
        change(cluster);
        return (cluster.name == stored.name ? Result<void>() : checkNewName(cluster.name))
            .and_then([&] { return stored.isDamaged ? keepBeside(pathOf(id)) : QString(); })
            .and_then([&](const QString &kept) {
                return write(cluster).transform_error([&](const Error &error) {
                    if (!kept.isEmpty()) {
                        QFile::remove(kept); // or each attempt would add one
                    }
                    return error;
                });
            });
    };
    return whileLocked([&] { return read(id).and_then(rewrite); }).transform([&] {
        cluster.isDamaged = cluster.isUnsaved = false;
        return cluster;
    });
}

Result<SavedCluster> ClusterStore::record(const QString &id,
                                          const std::function<void(SavedCluster &)> &change)
{
    std::optional<SavedCluster> result;
    const auto updated = update(id, [&](SavedCluster &cluster) {
        change(cluster);
        result = cluster;
    });
    const auto stored = updated ? Result<QByteArray>() : bytesOf(id);
    if (updated || !stored) {
        return updated;
    }
    if (auto cluster = read(id); !result && cluster) { // the lock was not to be had
        change(*cluster);
        result = *cluster;
    }
    if (result) {
        result->isUnsaved = true;
        unsavedClusters().put(pathOf(id), *stored, *result);
        emit changed();
    }
    return updated;
}

Result<void> ClusterStore::removeByName(const QString &name)
{
    const ClusterList all = list();
    const auto unreadable = std::ranges::find_if(
        all.unreadable, [&](const UnreadableCluster &each) { return each.name == name || each.id == name; });
    // If both exist, the readable one is likely to be its replacement.
    return unreadable != all.unreadable.cend()
        ? remove(unreadable->id)
        : find(name).and_then([&](const SavedCluster &cluster) { return remove(cluster.id); });
}

Result<void> ClusterStore::remove(const QString &id)
{
    return whileLocked([&] {
        QFile file(pathOf(id));
        QFile::remove(webhookFile(id));
        QFile::remove(nameFile(id));
        for (const QFileInfo &kept : QDir(m_directory).entryInfoList({keptClusterFiles(id)}, QDir::Files)) {
            QFile::remove(kept.filePath());
        }
        return snapshots(id).removeAll() && (!file.exists() || file.remove())
            ? Result<void>()
            : failure(ErrorCode::FileNotWritable, file.errorString(), {{QStringLiteral("path"), pathOf(id)}});
    });
}

SnapshotStore ClusterStore::snapshots(const QString &id) const
{
    return {QStringLiteral("%1/%2.snapshots").arg(m_directory, id), id};
}

Result<void> ClusterStore::whileLocked(const std::function<Result<void>()> &work)
{
    constexpr int kLockTimeoutMs = 5000;
    constexpr int kLockRetryMs = 5;
    QDir().mkpath(m_directory);
    QFile::setPermissions(m_directory, kOwnerOnly | QFileDevice::ExeOwner);
    QFile lock(m_directory + QStringLiteral("/lock"));
    if (!lock.open(QIODevice::ReadWrite, kOwnerOnly)) {
        return failure(ErrorCode::FileNotWritable, lock.errorString(),
                       {{QStringLiteral("path"), m_directory}});
    }
    for (const QDeadlineTimer deadline(kLockTimeoutMs); !lockExclusive(lock); QThread::msleep(kLockRetryMs)) {
        if (deadline.hasExpired()) {
            return failure(ErrorCode::InUse, m_directory);
        }
    }
    auto done = work();
    lock.close();
    if (done) {
        emit changed();
    }
    return done;
}

Result<void> ClusterStore::write(const SavedCluster &cluster) const
{
    if (!canSave(cluster.nodes)) {
        return clusterError(ErrorCode::NothingToDo, "cluster-nodes");
    }
    const QByteArray bytes = compactJson(clusterToJson(cluster));
    if (bytes.size() > kMaxClusterFileBytes) { // it could not be read again
        return std::unexpected(tooLarge(pathOf(cluster.id), QStringLiteral("bytes"), kMaxClusterFileBytes));
    }
    // Alerts and commands know a cluster by its name, so that must outlast damage to its file.
    return writeFile(pathOf(cluster.id), bytes, OverwritePolicy::Anything).transform([&] {
        std::ignore = writeFile(nameFile(cluster.id), cluster.name.toUtf8(), OverwritePolicy::Anything);
    });
}

} // namespace gordian
