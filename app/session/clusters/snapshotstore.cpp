// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/clusters/snapshotstore.h"

#include "casefile/deflate.h"
#include "casefile/snapshotrecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/untrustedfile.h"
#include "core/utc.h"
#include "state/references.h"

#include <QDir>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSnapshotFormat = 1;
constexpr qint64 kMaxSnapshotBytes = 128 * 1024 * 1024;

/// Whether a healthy check at that time has tested the change.
bool isInEffect(const AssessedChange &change, const QDateTime &check)
{
    if (change.hasPassedCheck) {
        return true;
    }
    if (change.relevance == Relevance::Pending) {
        return false;
    }
    return change.tookEffect.isValid() ? !change.modified.isValid() || change.modified <= change.tookEffect
                                       : !isSettling(change.modified, check);
}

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
        return failure(ErrorCode::Malformed, pathOf(time), {{u"bound"_s, u"baseline-unusable"_s}});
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

Result<bool> SnapshotStore::keep(const ClusterCheck &check, const Case &checked,
                                 const ChangeAssessment &changes) const
{
    const ClusterSnapshot earlier = baseline().value_or(ClusterSnapshot());
    const QDateTime &now = check.snapshot.time;
    const Result<void> added = check.hasData ? addCheck(check.snapshot) : Result<void>();
    // The changes of this case must be those since the stored baseline.
    const bool isComparable = !earlier.time.isValid() || checked.baseline.snapshot.time == earlier.time;
    const bool followsFix = std::ranges::any_of(checked.fixRuns, [&](const FixRunRecord &run) {
        return !run.events.isEmpty() && isSettling(run.events.last().at, now);
    });
    if (!added || !isComparable || !becomesBaseline(check, earlier)
        || (followsFix && !earlier.time.isValid())) {
        return added.transform([] { return false; });
    }
    QVector<AssessedChange> held;
    QStringList passed;
    for (const AssessedChange &each : changes.all) {
        if (each.reference != ChangeReference::Baseline) {
            continue;
        }
        const bool isTested = isInEffect(each, now);
        if (!isTested || isSettling(each.modified, now) || isSettling(each.tookEffect, now)) {
            held << each;
        }
        // Also one that has settled, since its file may be held back for another change.
        passed += isTested ? QStringList{each.id} : QStringList();
    }
    ClusterSnapshot next = followsFix ? earlier : advancedBaseline(earlier, check.snapshot, held);
    next.passedChanges = followsFix || !held.isEmpty() ? passed : QStringList();
    return setBaseline(next).transform([&] { return !followsFix; });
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
