// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/logs/errormatches.h"

#include <algorithm>

namespace gordian {

namespace {

using Level = LogRecord::Severity;

constexpr qint64 kRightBeforeMs = 5'000;
constexpr qint64 kSameExitMs = 60'000;
// Every API client is denied for its first seconds, until the roles exist.
constexpr qint64 kSettlingMs = 10'000;
constexpr qint64 kStillLoggedMs = 25'000;
constexpr qint64 kMaxBackOffMs = 65'000;

bool isFromSystemd(const TailLine &line)
{
    // Between fork and exec it logs as the binary's name in parentheses.
    return line.record.program == QLatin1String("systemd")
        || line.record.program.startsWith(QLatin1Char('('));
}

bool beginsRun(const TailLine &line)
{
    return isFromSystemd(line)
        && (line.record.message.startsWith(QLatin1String("Starting "))
            || line.record.message.startsWith(QLatin1String("Started ")));
}

/// A unit's pre-start commands may fail harmlessly: containerd's has ExecStartPre=-/sbin/modprobe.
bool isFromProgram(const TailLine &line)
{
    return !isFromSystemd(line) && line.record.program != QLatin1String("modprobe");
}

bool isWithin(const TailLine &line, const TailLine &later, qint64 milliseconds)
{
    return !line.time || !later.time || *later.time - *line.time <= milliseconds;
}

bool endsRun(const ErrorCatalog &catalog, const TailLine &line)
{
    static const auto failure =
        QStringLiteral("(?i)process exited|failed with result|Failed at step|unmet condition|failed "
                       "condition|Dependency failed|Watchdog timeout|Refusing");
    return isFromSystemd(line) ? catalog.matches(failure, line.record.message)
                               : isFromProgram(line) && line.record.severity == Level::Fatal;
}

/// The last run that exited, up to its exit; empty if there is none or it is stale.
LogTail lastRun(const ErrorCatalog &catalog, const LogTail &tail, Liveness liveness)
{
    const auto end = std::find_if(tail.crbegin(), tail.crend(),
                                  [&](const TailLine &each) { return endsRun(catalog, each); });
    if (end == tail.crend()) {
        const bool endsUnstructured = liveness == Liveness::Down && !tail.isEmpty()
            && tail.last().record.program.isEmpty() && tail.last().record.severity == Level::Bare;
        return liveness == Liveness::Exited || endsUnstructured ? tail : LogTail();
    }
    const bool isContinuing = std::any_of(tail.crbegin(), end, [&](const TailLine &each) {
        return liveness == Liveness::Unknown
            ? beginsRun(each) || (isFromProgram(each) && !isWithin(*end, each, kRightBeforeMs / 5))
            : isFromProgram(each) && !isWithin(*end, each, kSameExitMs);
    });
    return isContinuing ? LogTail() : LogTail(std::find_if(end, tail.crend(), beginsRun).base(), end.base());
}

/// Its last fatal line; failing that, the most severe of its final lines.
std::optional<ErrorMatch> ownErrorMatch(const ErrorCatalog &catalog, const LogTail &run)
{
    const TailLine *last = nullptr;
    bool isInFinalBurst = true;
    for (auto line = run.crbegin(); line != run.crend(); ++line) {
        if (!isFromProgram(*line)) {
            continue;
        }
        const Level level = line->record.severity;
        if (level == Level::Fatal) {
            return catalog.classifyLine(*line, ErrorPattern::Kind::Reason);
        }
        isInFinalBurst =
            isInFinalBurst && level != Level::Info && isWithin(*line, run.last(), kRightBeforeMs);
        // Warnings trace the shutdown step by step: the first is the reason.
        if (isInFinalBurst && (!last || last->record.severity == Level::Warning)) {
            last = &*line;
        }
    }
    return last ? catalog.classifyLine(*last, ErrorPattern::Kind::Reason) : std::nullopt;
}

struct Series {
    ErrorMatch word;
    std::optional<qint64> first;
    qint64 longestPause = 0;
    int retries = 0; ///< one attempt often logs several lines at once
};

bool isPersistent(const Series &series, qint64 now, int times)
{
    const TailLine &last = series.word.line;
    if (series.word.occurrences < times) {
        return false;
    }
    if (!last.time || !series.first) {
        return true;
    }
    // A rejected client doubles its backoff. Two bursts are no backoff yet: each start of a server causes
    // one.
    const qint64 backOff = series.retries + 1 >= times || last.record.isEvent ? series.longestPause : 0;
    return now - *last.time <= std::clamp(2 * backOff, kStillLoggedMs, kMaxBackOffMs)
        && (times == 1 || last.record.isEvent || *last.time - *series.first >= kSettlingMs);
}

} // namespace

void keepMoreSpecific(std::optional<ErrorMatch> &best, std::optional<ErrorMatch> next)
{
    const auto rank = [](const ErrorMatch &word) {
        return std::pair(word.isSymptom(), word.errorPattern->order);
    };
    if (next && (!best || rank(*next) <= rank(*best))) {
        best = std::move(next);
    }
}

std::optional<ErrorMatch> findExitError(const ErrorCatalog &catalog, const LogTail &tail, Liveness liveness)
{
    const LogTail run = lastRun(catalog, tail, liveness);
    std::optional<ErrorMatch> best = ownErrorMatch(catalog, run);
    // "context deadline exceeded": earlier lines name the target.
    const bool isVague = best && best->isSymptom();
    for (const TailLine &line : run) {
        const bool mayExplain = isFromSystemd(line) || (isVague && line.record.severity != Level::Info);
        auto word = mayExplain && isWithin(line, run.last(), kSameExitMs)
            ? catalog.classifyLine(line, ErrorPattern::Kind::Reason)
            : std::nullopt;
        if (word && word->isClassified() && (!isFromSystemd(line) || word->errorPattern->ends)) {
            keepMoreSpecific(best, std::move(word));
        }
    }
    return best;
}

LogTail sinceLastSuccess(const ErrorCatalog &catalog, const LogTail &log)
{
    const auto name = QStringLiteral("name");
    LogTail since;
    QSet<QString> working;
    for (TailLine line : log) {
        since.append(line);
        line.record.message = QString::fromUtf8(line.text);
        if (const auto success = catalog.classifyLine(line, ErrorPattern::Kind::Success)) {
            if (success->groups.contains(name)) {
                working.insert(success->groups.value(name));
            } else {
                since.clear();
            }
        }
    }
    since.removeIf([&](const TailLine &line) {
        const auto error =
            working.isEmpty() ? std::nullopt : catalog.classifyLine(line, ErrorPattern::Kind::Failure);
        return error && working.contains(error->groups.value(name));
    });
    return since;
}

std::optional<ErrorMatch> findRepeatedError(const ErrorCatalog &catalog, const LogTail &tail,
                                            ErrorPattern::Kind kind, qint64 now, int times)
{
    constexpr qint64 kRetryPauseMs = 500;
    QMap<QString, Series> all; // by error pattern
    for (const TailLine &line : tail) {
        if (beginsRun(line)) {
            all.clear();
        }
        auto word = isFromProgram(line) && line.record.severity != Level::Info
            ? catalog.classifyLine(line, kind)
            : std::nullopt;
        if (!word || word->errorPattern->ends || !word->isClassified()) {
            continue;
        }
        const auto reason = catalog.classifyLine(line, ErrorPattern::Kind::Reason);
        if (reason && reason->isSymptom() && !word->groups.contains(QStringLiteral("object"))) {
            word = reason;
        }
        Series &series = all[word->errorPattern->id + (reason ? reason->errorPattern->id : QString())];
        word->occurrences += series.word.errorPattern ? series.word.occurrences : 0;
        const std::optional<qint64> before = series.word.line.time;
        const qint64 pause = before && line.time ? *line.time - *before : 0;
        series = {*word, series.first ? series.first : line.time, std::max(series.longestPause, pause),
                  series.retries + int(pause >= kRetryPauseMs)};
    }
    std::optional<ErrorMatch> best;
    for (const Series &series : std::as_const(all)) {
        if (isPersistent(series, now, times)) {
            keepMoreSpecific(best, series.word);
        }
    }
    return best;
}

} // namespace gordian
