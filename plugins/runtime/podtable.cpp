// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "runtime/podtable.h"

#include "core/utc.h"

#include <QDateTime>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

// A pod with three sandboxes, the last within 15 minutes of the previous one, is being restarted. After a
// boot all pods get a new sandbox at once: that is not churn, hence the spread.
constexpr int kChurnAttempt = 2;
constexpr qint64 kChurnGapSeconds = 15 * 60;
constexpr qint64 kChurnRecentSeconds = 15 * 60;
constexpr qint64 kBootSpreadSeconds = 60;
constexpr qint64 kSameBatchSeconds = 20;
constexpr int kManyPods = 3;

/// Newest attempt of each pod, by name.
QMap<QString, QVector<SandboxRow>> byPod(const QVector<SandboxRow> &rows)
{
    QMap<QString, QVector<SandboxRow>> pods;
    for (const SandboxRow &row : rows) {
        pods[row.pod].append(row);
    }
    for (QVector<SandboxRow> &attempts : pods) {
        std::stable_sort(attempts.begin(), attempts.end(),
                         [](const SandboxRow &a, const SandboxRow &b) { return a.attempt > b.attempt; });
    }
    return pods;
}

bool isChurning(const QVector<SandboxRow> &attempts)
{
    if (attempts.size() < 2 || attempts.at(0).attempt < kChurnAttempt) {
        return false;
    }
    const auto newest = attempts.at(0).ageSeconds;
    const auto before = attempts.at(1).ageSeconds;
    return newest && before && *newest <= kChurnRecentSeconds && *before - *newest <= kChurnGapSeconds;
}

/// Created together with others, all ready since: the service running them was restarted. API-managed pods
/// follow only once the API responds, maybe minutes later. Textual ages are too coarse for this.
bool createdTogether(const SandboxRow &row, const QMap<QString, QVector<SandboxRow>> &pods)
{
    const auto isSameBatch = [&](const QVector<SandboxRow> &attempts) {
        const SandboxRow &other = attempts.first();
        return other.ready && other.ageSeconds
            && qAbs(*other.ageSeconds - *row.ageSeconds) <= kSameBatchSeconds;
    };
    return row.ready && !row.created.isEmpty()
        && std::count_if(pods.cbegin(), pods.cend(), isSameBatch) >= kManyPods;
}

void addChurn(const PartFacts &facts, const QMap<QString, QVector<SandboxRow>> &pods)
{
    QStringList churning;
    QStringList renewed;
    qint64 youngest = kChurnRecentSeconds;
    qint64 oldest = 0;
    int first = 0;
    int last = 0;
    for (auto it = pods.cbegin(); it != pods.cend(); ++it) {
        if (!isChurning(*it)) {
            continue;
        }
        renewed.append(it.key());
        const SandboxRow &row = it->first();
        if (!createdTogether(row, pods)) {
            churning.append(it.key());
            youngest = qMin(youngest, *row.ageSeconds);
            oldest = qMax(oldest, *row.ageSeconds);
            first = first == 0 ? row.firstLine : qMin(first, row.firstLine);
            last = qMax(last, row.lastLine);
        }
    }
    if (oldest - youngest < kBootSpreadSeconds) {
        churning.clear();
    }
    facts.add(QStringLiteral("runtime.churning-pods"), churning, first, {}, last);
    facts.add(QStringLiteral("runtime.churning-pod-count"), qint64(churning.size()), first, {}, last);
    if (renewed.size() > 1) {
        const SandboxRow row = pods.value(renewed.first()).first();
        facts.add(QStringLiteral("runtime.renewed-pods"), renewed, row.firstLine, {}, row.lastLine);
    }
}

} // namespace

std::optional<qint64> ageOf(const QString &words)
{
    static const QRegularExpression form(
        QStringLiteral("(\\d+)?\\s*\\b(?:an?\\s+)?(sec|min|hour|day|week|month|year|сек|мин|час|день|дня|"
                       "дней|нед|мес|год|лет)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    const QRegularExpressionMatch match = form.match(words);
    if (!match.hasMatch()) {
        return std::nullopt;
    }
    static const QMap<QString, qint64> seconds{
        {QStringLiteral("sec"), 1},         {QStringLiteral("min"), 60},
        {QStringLiteral("hour"), 3600},     {QStringLiteral("day"), 86400},
        {QStringLiteral("week"), 604800},   {QStringLiteral("month"), 2592000},
        {QStringLiteral("year"), 31536000}, {QStringLiteral("сек"), 1},
        {QStringLiteral("мин"), 60},        {QStringLiteral("час"), 3600},
        {QStringLiteral("день"), 86400},    {QStringLiteral("дня"), 86400},
        {QStringLiteral("дней"), 86400},    {QStringLiteral("нед"), 604800},
        {QStringLiteral("мес"), 2592000},   {QStringLiteral("год"), 31536000},
        {QStringLiteral("лет"), 31536000},
    };
    const qint64 count = match.captured(1).isEmpty() ? 1 : match.captured(1).toLongLong();
    return count * seconds.value(match.captured(2).toLower());
}

QString toTimestamp(const QString &text)
{
    bool isNumber = false;
    const qint64 nanoseconds = text.toLongLong(&isNumber);
    QDateTime timePoint;
    if (isNumber && nanoseconds > 0) {
        timePoint = QDateTime::fromMSecsSinceEpoch(nanoseconds / 1'000'000, kUtc);
    } else if (!isNumber) {
        // Qt parses only milliseconds, so strip fractional seconds.
        static const QRegularExpression fraction(QStringLiteral("\\.\\d+"));
        timePoint = QDateTime::fromString(QString(text).remove(fraction), Qt::ISODate).toUTC();
    }
    const bool isSet = timePoint.isValid() && timePoint.date().year() > 1971; // zero stands for "not yet"
    return isSet ? timePoint.toString(QStringLiteral("yyyy-MM-ddTHH:mm:ssZ")) : QString();
}

void addSandboxFacts(const PartFacts &facts, const QVector<SandboxRow> &rows)
{
    const QMap<QString, QVector<SandboxRow>> pods = byPod(rows);
    qint64 notReady = 0;
    qint64 maxAttempt = 0;
    int maxLine = 0;
    for (const SandboxRow &row : rows) {
        notReady += row.ready ? 0 : 1;
        if (row.attempt >= maxAttempt) {
            maxAttempt = row.attempt;
            maxLine = row.firstLine;
        }
        if (!row.created.isEmpty()) { // every run goes on the timeline, not only the last
            facts.add(QStringLiteral("sandbox-run.created"), row.created, row.firstLine,
                      row.pod + QLatin1Char('#') + QString::number(row.attempt), row.lastLine);
        }
    }
    for (auto it = pods.cbegin(); it != pods.cend(); ++it) {
        const SandboxRow &row = it->first();
        const auto add = [&](const char *key, const FactValue &value) {
            facts.add(QLatin1String(key), value, row.firstLine, it.key(), row.lastLine);
        };
        add("sandbox.state", row.ready ? QStringLiteral("ready") : QStringLiteral("notready"));
        add("sandbox.attempt", qint64(row.attempt));
        add("sandbox.count", qint64(it->size()));
        if (!row.created.isEmpty()) {
            add("sandbox.created", row.created);
        }
    }
    facts.add(QStringLiteral("runtime.notready-sandboxes"), notReady);
    facts.add(QStringLiteral("runtime.max-attempt"), maxAttempt, maxLine);
    addChurn(facts, pods);
}

void addContainerFacts(const PartFacts &facts, const QVector<ContainerRow> &rows)
{
    QMap<QString, ContainerRow> newest;
    for (const ContainerRow &row : rows) {
        const QString subject = row.pod + QLatin1Char('/') + row.name;
        const auto known = newest.constFind(subject);
        if (known == newest.constEnd() || known->attempt < row.attempt) {
            newest.insert(subject, row);
        }
    }
    for (auto it = newest.cbegin(); it != newest.cend(); ++it) {
        const auto add = [&](const char *key, const FactValue &value) {
            facts.add(QLatin1String(key), value, it->firstLine, it.key(), it->lastLine);
        };
        add("container.attempt", qint64(it->attempt));
        const std::pair<const char *, QString> texts[] = {
            {"container.state", it->state},     {"container.created", it->created},
            {"container.started", it->started}, {"container.finished", it->finished},
            {"container.reason", it->reason},
        };
        for (const auto &[key, value] : texts) {
            if (!value.isEmpty()) {
                add(key, value);
            }
        }
        if (it->exitCode) {
            add("container.exit-code", *it->exitCode);
        }
    }
}

} // namespace gordian
