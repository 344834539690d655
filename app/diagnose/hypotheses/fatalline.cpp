// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/fatalline.h"

#include "diagnose/logs/logtail.h"

#include <algorithm>
#include <limits>

namespace gordian {

namespace {

constexpr qsizetype kNotExplained = std::numeric_limits<qsizetype>::max();

/// How many links of the fatal error, from the innermost, the hypothesis says nothing about.
qsizetype linksLeft(const Hypothesis &hypothesis, const TailLine &fatal, const FactStore &facts)
{
    qsizetype left = kNotExplained;
    for (const LogEvidence &seen : hypothesis.logged) {
        const auto isFatal = [&](const LogLine &each) {
            return each.reading->artifact.probe == fatal.source.probe
                && each.hit.line == fatal.source.firstLine;
        };
        if (hypothesis.verdict.node == fatal.source.node && std::ranges::any_of(seen.lines, isFatal)) {
            const qsizetype signature = seen.signature - facts.knowledge().signatures().constData();
            left = std::min(left, facts.reader().matcher().linksLeft(signature, fatal.text));
        }
    }
    return left;
}

bool isInformational(const LogEvidence &seen)
{
    const LogLine &last = seen.lines.last();
    const QByteArrayView line =
        QByteArrayView(last.reading->artifact.output).sliced(last.hit.offset, last.hit.length);
    const LogRecord::Severity severity = logRecord(line).severity;
    return severity == LogRecord::Severity::Info
        || (severity == LogRecord::Severity::Bare && seen.signature->health != Health::Failed);
}

void compareByFatalLine(const ParsedArtifact &log, const TailLine &fatal, const FactStore &facts,
                        QVector<Hypothesis> &all)
{
    qsizetype best = kNotExplained;
    for (const Hypothesis &each : std::as_const(all)) {
        best = each.isCircumstantial ? best : std::min(best, linksLeft(each, fatal, facts));
    }
    for (Hypothesis &each : all) {
        QVector<LogEvidence> here = each.isOnlyLogged ? each.logged : QVector<LogEvidence>();
        here.removeIf([&](const LogEvidence &seen) { return seen.lines.last().reading != &log; });
        const qsizetype left = linksLeft(each, fatal, facts);
        each.isCircumstantial |= !here.isEmpty()
            && ((left > best && here.size() == each.logged.size())
                || (left == kNotExplained && std::ranges::all_of(here, isInformational)));
    }
}

} // namespace

void requireInnermostError(const FactStore &facts, QVector<Hypothesis> &all)
{
    for (const QString &node : facts.nodes()) {
        for (const ParsedArtifact *log :
             facts.isExcerpt(node) ? facts.parsedArtifacts(node) : QVector<const ParsedArtifact *>()) {
            const LogTail tail = tailsOf(facts, *log).value(0);
            const auto fatal = std::find_if(tail.crbegin(), tail.crend(), [](const TailLine &each) {
                return each.record.severity == LogRecord::Severity::Fatal;
            });
            if (fatal != tail.crend()) {
                compareByFatalLine(*log, *fatal, facts, all);
            }
        }
    }
}

} // namespace gordian
