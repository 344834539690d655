// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/clusters/schedule.h"

#include "core/json.h"
#include "core/lists.h"
#include "core/text/glob.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMinute = 60;
constexpr int kMinutesPerDay = 24 * 60;

/// Negative if it is not due yet. A check with a future time, from a wrong clock, must not stop the schedule.
qint64 secondsOverdue(const SavedCluster &cluster, const QDateTime &now)
{
    const QDateTime last = cluster.history.value(0).snapshot.time;
    const QDateTime due = last.isValid() && last <= now.addSecs(kMinute)
        ? last.addSecs(cluster.schedule.minutes * kMinute)
        : QDateTime();
    return std::max(due, std::min(now, cluster.schedule.since)).secsTo(now);
}

constexpr std::array kChannels{Channel::Desktop, Channel::Terminal, Channel::Webhook};

/// A finding is new unless all of these are known. So is a warning that has become an outage, and missing
/// data that has spread to another node.
QStringList marksOf(Channel channel, const CheckFinding &finding, const ClusterCheck &check)
{
    constexpr std::array kNames{"desktop", "terminal", "webhook"};
    QStringList ids{finding.id};
    if (finding.id == kNotCheckedFinding) {
        ids += mapped(check.uncheckedNodes,
                      [&](const QString &node) { return QString(finding.id + u':' + node); });
    }
    QStringList marks;
    for (const QString &id : std::as_const(ids)) {
        marks << u"%1 warning %2"_s.arg(QLatin1String(kNames.at(std::size_t(channel))), id);
        if (finding.isOutage) {
            marks << u"%1 outage %2"_s.arg(QLatin1String(kNames.at(std::size_t(channel))), id);
        }
    }
    return marks;
}

} // namespace

std::optional<int> parseMinutes(const QString &text)
{
    static const QRegularExpression form(uR"(\A([1-9]\d{0,4})([mhd])\z)"_s);
    const auto match = form.match(text);
    const int minutes = match.captured(1).toInt()
        * (match.captured(2) == u"d"       ? kMinutesPerDay
               : match.captured(2) == u"h" ? 60
                                           : 1);
    return minutes > 0 && minutes <= 366 * kMinutesPerDay ? std::optional(minutes) : std::nullopt;
}

void setInterval(CheckSchedule &schedule, int minutes, const QDateTime &now)
{
    schedule.minutes = minutes;
    schedule.since = now;
}

bool isCheckDue(const SavedCluster &cluster, const QDateTime &now)
{
    return cluster.schedule.minutes > 0 && secondsOverdue(cluster, now) >= 0;
}

bool isCheckMissed(const SavedCluster &cluster, const QDateTime &now)
{
    return cluster.schedule.minutes > 0 && secondsOverdue(cluster, now) > kMinScheduleMinutes * kMinute;
}

void addSilence(CheckSchedule &schedule, const Silence &silence)
{
    schedule.silences.removeIf([&](const Silence &each) { return each.finding == silence.finding; });
    schedule.silences.append(silence);
}

const Silence *silenceOf(const SavedCluster &cluster, const CheckFinding &finding, const QDateTime &now)
{
    return findIf(cluster.schedule.silences, [&](const Silence &each) {
        return !finding.isOutage && now < each.until && globMatches(each.finding, finding.id);
    });
}

QVector<CheckFinding> newFindings(const SavedCluster &cluster, Channel channel, const QDateTime &now)
{
    const ClusterCheck check = cluster.history.value(0);
    const auto isKnown = [&](const QString &mark) { return cluster.schedule.notified.contains(mark); };
    QVector<CheckFinding> found = check.findings;
    found.removeIf([&](const CheckFinding &each) {
        return std::ranges::all_of(marksOf(channel, each, check), isKnown) || silenceOf(cluster, each, now)
            || (cluster.schedule.reportsOnlyOutages && !each.isOutage);
    });
    return found;
}

void markReported(SavedCluster &cluster, Channel channel, const QVector<CheckFinding> &reported,
                  const QDateTime &now)
{
    QStringList &notified = cluster.schedule.notified;
    for (const CheckFinding &each : reported) {
        notified << marksOf(channel, each, cluster.history.value(0));
    }
    notified.removeDuplicates();
    cluster.schedule.silences.removeIf([&](const Silence &each) { return each.until <= now; });
}

Result<void> reportNewFindings(ClusterStore &store, const SavedCluster &cluster, Channel channel,
                               const std::function<Result<void>(const QVector<CheckFinding> &)> &deliver)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QVector<CheckFinding> found = newFindings(cluster, channel, now);
    const auto mark = [&](SavedCluster &stored) { markReported(stored, channel, found, now); };
    if (found.isEmpty()) {
        return {};
    }
    return deliver(found).and_then([&] {
        const auto marked = store.record(cluster.id, mark);
        // For a check that is not saved, the user has been told why.
        return marked || cluster.isUnsaved ? Result<void>() : std::unexpected(marked.error());
    });
}

void forgetResolvedFindings(SavedCluster &cluster)
{
    const ClusterCheck check = cluster.history.value(0);
    QStringList current;
    for (const CheckFinding &finding : check.findings) {
        for (const Channel channel : kChannels) {
            current << marksOf(channel, finding, check);
        }
    }
    // A gap within a node that was checked does not count: a repeated notification is better than none.
    const auto wasLookedFor = [&](const QString &mark) {
        const auto isItsNode = [&](const QString &node) { return mark.endsWith(QString(u'@' + node)); };
        const bool hasNode = mark.contains(u'@') && !mark.section(u' ', 2).startsWith(kNotCheckedFinding);
        return check.isComplete
            || (hasNode ? std::ranges::any_of(check.checkedNodes, isItsNode) : check.hasData);
    };
    cluster.schedule.notified.removeIf(
        [&](const QString &mark) { return !current.contains(mark) && wasLookedFor(mark); });
}

void forgetReportedOutages(SavedCluster &cluster)
{
    cluster.schedule.notified.removeIf(
        [](const QString &mark) { return mark.section(u' ', 1, 1) == u"outage"; });
}

QByteArray prometheusText(const QVector<SavedCluster> &clusters, const QDateTime &now)
{
    QByteArray text;
    const auto add = [&](const QByteArray &name, const char *help, const auto &valueOf) {
        text += "# HELP " + name + ' ' + help + "\n# TYPE " + name + " gauge\n";
        for (const SavedCluster &cluster : clusters) {
            const QByteArray label = compactJson(cluster.name); // quoted and escaped in the same way
            if (const qint64 value = valueOf(cluster, cluster.history.value(0)); value >= 0) {
                text += name + "{cluster=" + label + "} " + QByteArray::number(value) + '\n';
            }
        }
    };
    const auto seconds = [](const QDateTime &time) { return time.isValid() ? time.toSecsSinceEpoch() : -1; };
    using Cluster = const SavedCluster &;
    using Last = const ClusterCheck &;
    add("gordian_cluster_healthy", "Whether the last check was complete and found nothing wrong.",
        [](Cluster, Last check) { return qint64(check.health == Health::Healthy); });
    add("gordian_cluster_failing", "Whether the last check found a failure.",
        [](Cluster, Last check) { return qint64(check.health == Health::Failed); });
    add("gordian_findings", "Findings of the last check that are not silenced.",
        [&](Cluster cluster, Last check) {
            return qint64(std::ranges::count_if(
                check.findings, [&](const CheckFinding &each) { return !silenceOf(cluster, each, now); }));
        });
    add("gordian_last_check_timestamp_seconds", "When the cluster was last checked.",
        [&](Cluster, Last check) { return seconds(check.snapshot.time); });
    add("gordian_check_interval_seconds", "The time between scheduled checks.", [](Cluster cluster, Last) {
        return cluster.schedule.minutes > 0 ? cluster.schedule.minutes * kMinute : -1;
    });
    add("gordian_certificate_expiry_timestamp_seconds", "When the first certificate expires.",
        [&](Cluster cluster, Last) { return seconds(cluster.lastKnown.certificateExpiry); });
    return text;
}

} // namespace gordian
