// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/clusterrows.h"

#include "core/overallhealth.h"
#include "session/clusters/schedule.h"

#include <algorithm>

namespace gordian::ui {

QString ClusterRows::age(const QDateTime &time, const QDateTime &now)
{
    const qint64 minutes = time.secsTo(now) / 60;
    const qint64 hours = minutes / 60;
    return !time.isValid() ? tr("Never")
        : minutes < 1      ? tr("just now")
        : hours < 1        ? tr("%1 min ago").arg(minutes)
        : hours < 24       ? tr("%1 h ago").arg(hours)
                           : tr("%n day(s) ago", nullptr, int(hours / 24));
}

ClusterCell ClusterRows::status(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now)
{
    if (cluster.history.isEmpty()) {
        return {tr("Not checked yet"), {}, Health::Unknown};
    }
    const ClusterCheck &check = cluster.history.first();
    ClusterCell cell{check.summary.in(phrases.language()), check.detail.in(phrases.language()), check.health};
    const auto known = std::ranges::find(cluster.history, true, &ClusterCheck::hasData);
    if (!check.hasData && known != cluster.history.cend()) {
        cell.detail += QStringLiteral(" · %1: %2")
                           .arg(age(known->snapshot.time, now), known->summary.in(phrases.language()));
    }
    return cell;
}

ClusterCell ClusterRows::nodes(const SavedCluster &cluster, const Phrases &phrases)
{
    const QVector<NodeSnapshot> checked = cluster.history.value(0).snapshot.nodes;
    QVector<Health> healths(checked.isEmpty() ? cluster.nodes.size() : 0, Health::Unknown);
    QStringList named;
    for (const NodeSnapshot &node : checked) {
        healths << node.health;
        named << QStringLiteral("%1: %2").arg(node.name, phrases.health(node.health));
    }
    std::ranges::stable_sort(healths, std::greater(), urgencyOf); // only the first ones may fit
    return {named.join(QStringLiteral(", ")), tr("%n node(s)", nullptr, int(healths.size())), {}, healths};
}

ClusterCell ClusterRows::changes(const ClusterCheck &check, const Phrases &phrases)
{
    if (check.changes.isEmpty()) {
        return {changeLines(check, phrases).constFirst()};
    }
    const ClusterChange &first = check.changes.first();
    return {first.subject.in(phrases.language()),
            check.changeCount > 1 ? tr("and %n more", nullptr, check.changeCount - 1)
                                  : first.detail.in(phrases.language())};
}

ClusterCell ClusterRows::certificate(const SavedCluster &cluster, const QDateTime &now)
{
    constexpr int kWarningDays = 30;
    const ClusterSnapshot &known = cluster.lastKnown;
    if (!known.certificateExpiry.isValid()) {
        return {tr("Unknown")};
    }
    const QString detail =
        cluster.history.value(0).hasData ? known.certificateName : tr("read %1").arg(age(known.time, now));
    if (known.certificateExpiry <= now) {
        return {tr("Expired"), detail, Health::Failed};
    }
    const int days = int(now.secsTo(known.certificateExpiry) / 3600 / 24);
    return {days == 0 ? tr("Within a day") : tr("%n day(s)", nullptr, days), detail,
            days < kWarningDays ? std::optional(Health::Degraded) : std::nullopt};
}

ClusterCell ClusterRows::lastCheck(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now)
{
    const QString text = age(cluster.history.value(0).snapshot.time, now);
    if (isCheckMissed(cluster, now)) {
        return {tr("Missed"), text, Health::Degraded};
    }
    return {text,
            cluster.schedule.minutes > 0
                ? tr("every %1").arg(phrases.duration(cluster.schedule.minutes * 60'000LL))
                : QString()};
}

ClusterRow ClusterRows::rowOf(const SavedCluster &cluster, const Phrases &phrases, const QDateTime &now)
{
    const ClusterCheck check = cluster.history.value(0);
    const QString &version = cluster.lastKnown.kubernetesVersion;
    const QString action = check.needsLogin          ? tr("Log in")
        : check.health == Health::Healthy            ? tr("Open")
        : check.hasData || cluster.history.isEmpty() ? tr("Diagnose")
                                                     : tr("Retry");
    return {cluster.id,
            {{cluster.name, cluster.nodes.first().endpoint.host},
             status(cluster, phrases, now),
             {version.isEmpty() ? QStringLiteral("—") : version, cluster.lastKnown.distribution},
             nodes(cluster, phrases),
             changes(check, phrases),
             certificate(cluster, now),
             lastCheck(cluster, phrases, now),
             {action}}};
}

QString ClusterRows::tally(const QVector<SavedCluster> &clusters)
{
    const auto countOf = [&](Health health, bool isUnreachable) {
        return int(std::ranges::count_if(clusters, [&](const SavedCluster &cluster) {
            const ClusterCheck check = cluster.history.value(0);
            return check.health == health && (check.isUnreachable && !check.hasData) == isUnreachable;
        }));
    };
    const std::pair<int, QString> groups[] = {{countOf(Health::Failed, false), tr("%1 failing")},
                                              {countOf(Health::Degraded, false), tr("%1 degraded")},
                                              {countOf(Health::Unknown, true), tr("%1 unreachable")},
                                              {countOf(Health::Unknown, false), tr("%1 not checked")},
                                              {countOf(Health::Healthy, false), tr("%1 healthy")}};
    QStringList parts;
    for (const auto &[count, text] : groups) {
        if (count > 0) {
            parts << text.arg(count);
        }
    }
    return parts.join(QStringLiteral(" · "));
}

} // namespace gordian::ui
