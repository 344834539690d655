// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/logline.h"

#include "shared/exacttext.h"

#include <QLocale>
#include <QRegularExpression>

namespace gordian::ui {

namespace {

constexpr qsizetype kHeadBytes = 512; // all line prefixes fit within this size

struct LogLine {
    QChar level = u' '; ///< klog level letter; space: unknown
    QString time; ///< "0316 01:48:44"; empty: unknown
    QString program;
    QString message;
};

QString timeOf(const QRegularExpressionMatch &match)
{
    QString month = match.captured(u"month");
    if (month.size() == 3) {
        month = QString::number(QLocale::c().toDate(month, QStringLiteral("MMM")).month());
    }
    return month.rightJustified(2, u'0') + match.captured(u"day").trimmed().rightJustified(2, u'0') + u' '
        + match.captured(u"clock");
}

QChar letterOf(const QString &level)
{
    const QChar first = level.at(0).toUpper();
    const bool isFatal = first == u'P' || first == u'C' || level == QLatin1String("dpanic");
    return isFatal ? QChar(u'F') : first;
}

/// Outermost to innermost. Each may capture month, day, time, process and level.
const QVector<QRegularExpression> &prefixPatterns()
{
    static const QString iso =
        QStringLiteral(R"(\d{4}[-/](?<month>\d\d)[-/](?<day>\d\d)[T ](?<clock>\d\d:\d\d:\d\d)[\d.,:+Z-]*)");
    static const QString program = QStringLiteral(R"( \S+ (?<program>[\w.@/()-]+(?:\[\d+\])?): )");
    static const QString level =
        QStringLiteral("(?<level>(?i:trace|debug|info|warn|warning|error|fatal|d?panic|critical))");
    static const QVector<QRegularExpression> all{
        QRegularExpression(u'^' + iso + program),
        QRegularExpression(
            QStringLiteral(
                R"(^(?<month>Jan|Feb|Ma[ry]|Apr|Ju[nl]|Aug|Sep|Oct|Nov|Dec) (?<day>[ \d]\d) (?<clock>\d\d:\d\d:\d\d)[\d.]*)")
            + program),
        QRegularExpression(u'^' + iso + QStringLiteral(" std(?:out|err) [FP] ")),
        QRegularExpression(QStringLiteral(
            R"(^(?<level>[IWEF])(?<month>\d\d)(?<day>\d\d) (?<clock>\d\d:\d\d:\d\d)\.\d+ +\d+ \S+:\d+\] )")),
        QRegularExpression(QStringLiteral("^time=\"") + iso + QStringLiteral("\" level=") + level
                           + QStringLiteral(" (?:msg=)?")),
        QRegularExpression(QStringLiteral(R"(^\{"level":")") + level + QStringLiteral(R"(","ts":")") + iso
                           + QStringLiteral(R"re(",(?:"logger":"[^"]*",)?(?:"caller":"[^"]*",)?"msg":)re")),
        QRegularExpression(QStringLiteral("^(?:") + iso + QStringLiteral(" )?\\[") + level
                           + QStringLiteral("\\] ?")),
        QRegularExpression(u'^' + iso + QStringLiteral(" (?<level>[DINWEC]) \\| ")),
    };
    return all;
}

LogLine unwrapped(const QString &line)
{
    LogLine result;
    result.message = line;
    for (const QRegularExpression &wrapping : prefixPatterns()) {
        const QRegularExpressionMatch match = wrapping.match(result.message);
        if (!match.hasMatch()) {
            continue;
        }
        // Lines are ordered by the outermost timestamp.
        if (result.time.isEmpty() && match.capturedLength(u"clock") > 0) {
            result.time = timeOf(match);
        }
        if (match.capturedLength(u"level") > 0) {
            result.level = letterOf(match.captured(u"level"));
        }
        if (match.capturedLength(u"program") > 0) {
            result.program = match.captured(u"program");
        }
        result.message = result.message.mid(match.capturedEnd());
    }
    return result;
}

/// Lines without a level, like systemd and kernel journal entries, are classified by keyword: an error filter
/// must not hide the crash.
Priority priorityOf(const LogLine &line)
{
    static const QRegularExpression trouble(
        QStringLiteral("\\b(?:error|fail(?:ed|ure)|fatal|panic|out of memory|oom-kill|segfault)\\b"),
        QRegularExpression::CaseInsensitiveOption);
    if (line.level == u'E' || line.level == u'F' || (line.level == u' ' && line.message.contains(trouble))) {
        return Priority::Error;
    }
    return line.level == u'W' ? Priority::Warning : Priority::Any;
}

} // namespace

QString briefLine(const QString &line)
{
    const LogLine parts = unwrapped(line);
    if (parts.time.isEmpty()) {
        return line;
    }
    // A log is of one process; lines with no level are mostly from another.
    const bool belongsToOther = parts.level == u' ' && !parts.program.isEmpty();
    return parts.level + parts.time + u' '
        + (belongsToOther ? parts.program + QStringLiteral(": ") : QString()) + parts.message;
}

QVector<int> filteredLines(const LineIndex &index, const LineRange &within, const LineFilter &filter,
                           const std::atomic_bool &cancelled)
{
    QVector<int> passing;
    const QByteArray &bytes = index.bytes();
    qsizetype at = index.offset(within.first);
    for (int line = within.first; line <= within.last && !cancelled; ++line) {
        const qsizetype found = bytes.indexOf('\n', at);
        const qsizetype end = found < 0 ? bytes.size() : found;
        const QString text = exactText(QByteArray::fromRawData(bytes.constData() + at, end - at));
        // Text selected in a brief line may not occur in the full line.
        const bool hasText = text.contains(filter.text, Qt::CaseInsensitive)
            || briefLine(text.left(kHeadBytes)).contains(filter.text, Qt::CaseInsensitive);
        if (hasText
            && (filter.atLeast == Priority::Any
                || priorityOf(unwrapped(text.left(kHeadBytes))) >= filter.atLeast)) {
            passing << line;
        }
        at = end + 1;
    }
    return passing;
}

} // namespace gordian::ui
