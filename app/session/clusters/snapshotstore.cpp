// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/clusters/snapshotstore.h"

#include "casefile/deflate.h"
#include "casefile/snapshotrecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/untrustedfile.h"
#include "core/utc.h"

#include <QDir>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSnapshotFormat = 1;
constexpr qint64 kMaxSnapshotBytes = 128 * 1024 * 1024;

} // namespace

QString SnapshotStore::pathOf(const QDateTime &time) const
{
    return u"%1/%2.json.z"_s.arg(m_directory,
                                 time.isValid() ? QString::number(time.toMSecsSinceEpoch()) : u"baseline"_s);
}

Result<ClusterSnapshot> SnapshotStore::baseline() const
{
    return QFile::exists(pathOf({})) ? ofCheck({}) : ClusterSnapshot();
}

Result<ClusterSnapshot> SnapshotStore::ofCheck(const QDateTime &time) const
{
    QFile file(pathOf(time));
    const Json json =
        openForReading(file)
            .and_then([&] { return readAtMost(file, kMaxSnapshotBytes); })
            .and_then([](const QByteArray &bytes) { return inflated(bytes, kMaxSnapshotBytes); })
            .and_then(parseJsonObject)
            .value_or(Json());
    const ClusterSnapshot snapshot = snapshotFromJson(valueAt(json, "snapshot"));
    if (integerAt(json, "format") != kSnapshotFormat || textAt(json, "cluster") != m_cluster
        || !snapshot.time.isValid()) {
        return failure(ErrorCode::Malformed, file.fileName(), {{u"bound"_s, u"baseline-unusable"_s}});
    }
    return snapshot;
}

QVector<QDateTime> SnapshotStore::checks() const
{
    auto times =
        mapped(QDir(m_directory).entryList({u"[0-9]*.json.z"_s}, QDir::Files), [](const QString &name) {
            return QDateTime::fromMSecsSinceEpoch(name.section(u'.', 0, 0).toLongLong(), kUtc);
        });
    std::ranges::sort(times, std::greater());
    return times;
}

Result<void> SnapshotStore::write(const QString &path, const ClusterSnapshot &snapshot) const
{
    constexpr int kLevel = 6;
    QDir().mkpath(m_directory);
    QFile::setPermissions(m_directory, kOwnerOnly | QFileDevice::ExeOwner);
    const Json json{
        {"format", kSnapshotFormat}, {"cluster", m_cluster}, {"snapshot", snapshotToJson(snapshot)}};
    return writeFile(path, deflated(compactJson(json), kLevel), OverwritePolicy::Anything);
}

Result<void> SnapshotStore::addCheck(const ClusterSnapshot &snapshot) const
{
    for (const QDateTime &time : checks().mid(kMaxChecks - 1)) {
        QFile::remove(pathOf(time));
    }
    return write(pathOf(snapshot.time), snapshot);
}

Result<void> SnapshotStore::setBaseline(const ClusterSnapshot &snapshot) const
{
    return write(pathOf({}), snapshot);
}

bool SnapshotStore::removeAll() const
{
    return QDir(m_directory).removeRecursively();
}

bool becomesBaseline(const ClusterCheck &check, const ClusterSnapshot &baseline)
{
    constexpr int kMaxHeldDays = 7;
    const ClusterSnapshot &now = check.snapshot;
    const bool isStale = !baseline.time.isValid() || baseline.time.daysTo(now.time) >= kMaxHeldDays;
    const auto failedBefore = [&](const QString &each) { return baseline.failingWorkloads.contains(each); };
    return check.hasData && now.failures.isEmpty() && (!baseline.time.isValid() || baseline.time < now.time)
        && (isStale || (check.isComplete && std::ranges::all_of(now.failingWorkloads, failedBefore)));
}

} // namespace gordian
