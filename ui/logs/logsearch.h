// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One search over all sources, on the thread pool. The text is literal and case-insensitive. Any thread.

#include "logs/logsources.h"

#include <QFuture>

namespace gordian::ui {

/// The limit is per source, so that a noisy log cannot hide the only match in another one.
inline constexpr qsizetype kMaxMatchesPerSource = 200;
inline constexpr int kMaxQueryLength = 1000;

struct LogMatch {
    int line = 0;
    qsizetype offset = 0; ///< into LogSource::output
    qsizetype length = 0;
};

struct SourceMatches {
    int lines = 0; ///< the number of matching lines, listed or not
    QVector<LogMatch> listed; ///< the last ones, because the end of a log matters most
};

/// One result per source, in order. After the future is canceled, no further source is searched.
QFuture<SourceMatches> searchLogs(const QVector<LogSource> &sources, const QString &text);

/// A match with a bounded part of its line, safe to display.
struct MatchExcerpt {
    QString before;
    QString match;
    QString after;
};
MatchExcerpt excerptOf(const LogSource &source, const LogMatch &match);

} // namespace gordian::ui
