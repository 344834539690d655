// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "logs/logsearch.h"

#include "evidence/lineindex.h"
#include "shared/exacttext.h"

#include <QtConcurrentMap>

#include <re2/re2.h>

#include <deque>
#include <memory>

namespace gordian::ui {

namespace {

// RE2 folds the case of UTF-8 as it scans, so the logs are never decoded or copied.
SourceMatches searchSource(const LogSource &source, const RE2 &pattern)
{
    const re2::StringPiece text(source.output.constData(),
                                size_t(source.section.offset + source.section.length));
    SourceMatches result;
    std::deque<re2::StringPiece> last;
    re2::StringPiece found;
    auto from = size_t(source.section.offset);
    while (from < text.size() && pattern.Match(text, from, text.size(), RE2::UNANCHORED, &found, 1)) {
        last.push_back(found);
        if (++result.lines > kMaxMatchesPerSource) {
            last.pop_front();
        }
        from = std::min(text.find('\n', size_t(found.data() - text.data())), text.size()) + 1;
    }
    const LineIndex index(last.empty() ? QByteArray() : source.output);
    for (const re2::StringPiece &match : last) {
        const qsizetype offset = match.data() - text.data();
        result.listed.append({index.lineAt(offset), offset, qsizetype(match.size())});
    }
    return result;
}

} // namespace

QFuture<SourceMatches> searchLogs(const QVector<LogSource> &sources, const QString &text)
{
    RE2::Options options;
    options.set_literal(true);
    options.set_case_sensitive(false);
    options.set_log_errors(false);
    const auto pattern = std::make_shared<const RE2>(text.left(kMaxQueryLength).toStdString(), options);
    return QtConcurrent::mapped(
        sources, [pattern](const LogSource &source) { return searchSource(source, *pattern); });
}

MatchExcerpt excerptOf(const LogSource &source, const LogMatch &match)
{
    constexpr qsizetype kContextBytes = 300;
    const qsizetype from = std::max(source.section.offset, match.offset - kContextBytes);
    const auto visible = [](QByteArray bytes) { return exactText(bytes.replace('\t', ' ')); };
    return {visible(source.output.mid(from, match.offset - from).split('\n').constLast()),
            visible(source.output.mid(match.offset, match.length)),
            visible(source.output.mid(match.offset + match.length, kContextBytes).split('\n').constFirst())};
}

} // namespace gordian::ui
