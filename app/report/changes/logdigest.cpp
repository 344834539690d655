// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/changes/logdigest.h"

#include "core/lists.h"
#include "core/text/linetime.h"
#include "match/logrecord.h"
#include "state/messages.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxDigestLines = 5000;
constexpr qsizetype kMaxDigestLineBytes = 4096;

/// Orders the lines of a log that has the previous run after the current one.
using LinePlace = std::tuple<int, int, int, qint64, int>;

struct Repeats {
    LinePlace place; ///< of the last one
    QByteArray line;
    int count = 0;
};

QHash<QString, Repeats> repeatsByKind(const Artifact &log)
{
    const QByteArrayList lines = log.output.split('\n');
    QHash<QString, Repeats> kinds;
    RawTime time; // a line without one continues the previous line
    for (qsizetype at = std::max<qsizetype>(0, lines.size() - kMaxDigestLines); at < lines.size(); ++at) {
        const QByteArray line = lines.at(at).left(kMaxDigestLineBytes);
        time = lineTime(line).value_or(time);
        Repeats &same = kinds[messageKindOf(line)];
        const LinePlace place{time.year, time.month, time.day, time.msOfDay, int(at) + 1};
        same = place > same.place ? Repeats{place, line, same.count} : same;
        ++same.count;
    }
    kinds.remove({});
    return kinds;
}

QChar levelOf(LogRecord::Severity severity)
{
    constexpr std::array kLevels{u' ', u'I', u'W', u' ', u'E', u'F'}; // in enum order
    return kLevels.at(std::size_t(severity));
}

} // namespace

QSet<QString> messageKindsIn(const Artifact &log)
{
    const auto kinds = repeatsByKind(log);
    return {kinds.keyBegin(), kinds.keyEnd()};
}

QVector<DigestRow> digestOf(const Artifact &log, const std::optional<QSet<QString>> &healthy, qsizetype limit)
{
    using Placed = std::pair<LinePlace, DigestRow>;
    QVector<Placed> rows;
    const auto kinds = repeatsByKind(log);
    for (const auto &[kind, same] : kinds.asKeyValueRange()) {
        const LogRecord record = logRecord(same.line, InfoMessages::Kept);
        const auto time = lineTime(same.line);
        const int number = std::get<4>(same.place);
        if (!record.message.isEmpty() && !same.line.startsWith('#')) { // a comment of the probe
            rows.append({same.place,
                         {time ? QTime::fromMSecsSinceStartOfDay(int(time->msOfDay)).toString(Qt::ISODate)
                               : QString(),
                          levelOf(record.severity),
                          record.message.simplified(),
                          same.count,
                          !healthy                      ? Novelty::Unknown
                              : healthy->contains(kind) ? Novelty::AlsoWhenHealthy
                                                        : Novelty::New,
                          {log.node, log.probe, {}, number, number}}});
        }
    }
    std::ranges::sort(rows, std::greater(), &Placed::first);
    // The last third stays in any case: it shows what the program does now.
    const qsizetype latest = std::min(rows.size(), limit / 3);
    std::stable_partition(rows.begin() + latest, rows.end(),
                          [](const Placed &each) { return each.second.isNotable(); });
    rows = rows.mid(0, limit);
    std::ranges::sort(rows, {}, &Placed::first);
    return mapped(rows, &Placed::second);
}

} // namespace gordian
