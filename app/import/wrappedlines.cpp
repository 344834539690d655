// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/wrappedlines.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMinLineWidth = 60;
constexpr qsizetype kMaxLineWidth = 260;
constexpr qsizetype kUsualWidth = 80;
constexpr qsizetype kShortIdLength = 13; // as crictl prints it
constexpr int kMinBreaks = 2;

/// At these widths, one line is evidence.
bool isCommonWidth(qsizetype width)
{
    return width == 79 || width == 80 || width == 100 || width == 120 || width == 132;
}

qsizetype widthOf(const QByteArray &line)
{
    return std::count_if(line.cbegin(), line.cend(), [](char byte) { return (byte & 0xC0) != 0x80; });
}

/// Detects the start of a log record by timestamp.
bool beginsLog(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d |[IWEF]\d{4} \d\d:\d\d|time=|\{"|\[ *\d+\.\d+\]|type=AVC ))"));
    return form.match(QString::fromUtf8(line.left(60))).hasMatch();
}

/// Also an event, a prompt or an error message.
bool beginsRecord(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(?:level=|ts=|(?:INFO|WARN|ERRO|FATA|DEBU)\[\d|[\w.-]+\[\d+\]: |\w+\.go:\d+\] |[0-9a-f]{13} |\s*(?:\S+\s+)?(?:Warning|Normal)\s+[A-Z]\w+\s|\s*\[(?:ERROR|WARNING) |\[[a-z][\w/-]*\] |[Ee]rror\b|[Ff]ailed\b|panic: |FATAL|[Uu]nable to |The connection |\S{0,40}[#$%λ❯] \S))"));
    return beginsLog(line) || form.match(QString::fromUtf8(line.left(120))).hasMatch();
}

/// Also "Output: ...", which can as well be the rest of a wrapped line.
bool mayBeginRecord(const QByteArray &line)
{
    static const QRegularExpression label(QStringLiteral(R"(^[A-Z][a-z]+(?: [a-z]+)?: \S)"));
    return beginsRecord(line) || label.match(QString::fromUtf8(line.left(60))).hasMatch();
}

/// A line is wrapped only when the next word would not fit.
bool wasWrapped(const QByteArray &line, const QByteArray &next, qsizetype width)
{
    const qsizetype space = next.indexOf(' ');
    const qsizetype word = widthOf(space < 0 ? next : next.left(space));
    return widthOf(line) + 1 + word > width;
}

/// A word that is longer than a line overflows it, but any other such line was not wrapped.
bool overflows(const QByteArray &line, qsizetype width)
{
    return widthOf(line) > width && line.trimmed().contains(' ');
}

/// Whether the line may continue the previous one. Lists, tables and indented lines do not; after a mid-word
/// break only a timestamp starts a new record.
bool mayContinue(const QByteArray &line, const QByteArray &above, qsizetype width)
{
    if (line.trimmed().isEmpty() || line.startsWith("  ") || line.startsWith('\t') || overflows(above, width)
        || overflows(line, width)) {
        return false;
    }
    // The rows of crictl all have the same width.
    const bool isRow = line.mid(kShortIdLength, 2) == "  " && beginsRecord(line);
    return widthOf(above) == width && !isRow ? !beginsLog(line) : !beginsRecord(line);
}

/// It begins in lowercase, and is neither a setting nor a row.
bool continuesSentence(const QByteArray &line)
{
    static const QRegularExpression other(QStringLiteral(R"(^[^a-z]|^\S+(?::| ?=) ?\S*$|  )"));
    return !QString::fromUtf8(line).contains(other);
}

struct Breaks {
    int all = 0; ///< lines wrapped at this width
    int sharp = 0; ///< of those, lines cut mid-word at exactly the width
    int inSentence = 0; ///< of all, lines whose sentence the next continues
    int wrong = 0; ///< lines below a record that had room on its line
};

Breaks breaksAt(const QList<QByteArray> &lines, qsizetype width)
{
    Breaks found;
    bool inRecord = false;
    for (qsizetype i = 0; i + 1 < lines.size(); ++i) {
        const bool isContinued = inRecord && mayContinue(lines.at(i), lines.at(i - 1), width);
        const bool isCertain = beginsRecord(lines.at(i)) || isContinued;
        inRecord = isCertain || mayBeginRecord(lines.at(i));
        if (!inRecord || !mayContinue(lines.at(i + 1), lines.at(i), width)) {
            continue;
        }
        if (wasWrapped(lines.at(i), lines.at(i + 1), width)) {
            ++found.all;
            found.sharp += widthOf(lines.at(i)) == width ? 1 : 0;
            found.inSentence += continuesSentence(lines.at(i + 1)) ? 1 : 0;
        } else {
            found.wrong += isCertain ? 1 : 0;
            inRecord = false;
        }
    }
    return found;
}

qsizetype wrapWidthOf(const QList<QByteArray> &lines)
{
    qsizetype width = 0;
    for (const QByteArray &line : lines) {
        width = overflows(line, width) ? widthOf(line) : width;
    }
    return width;
}

/// `isLongest`: no line is wider. Otherwise some were not wrapped, and the others must leave no doubt.
QList<QByteArray> joinedAt(const QList<QByteArray> &lines, qsizetype width, bool isLongest)
{
    if (width < kMinLineWidth || width > kMaxLineWidth) {
        return lines;
    }
    const Breaks breaks = breaksAt(lines, width);
    const bool isTelling =
        (breaks.sharp > 0 && isCommonWidth(width)) || (breaks.inSentence > 0 && width <= kUsualWidth);
    const int fewest = isTelling ? 1 : kMinBreaks;
    if (breaks.all < fewest || breaks.wrong * 2 > breaks.all
        || (!isLongest && (breaks.inSentence == 0 || breaks.all <= kMinBreaks || breaks.wrong > 1))) {
        return lines;
    }
    const bool sharp = breaks.sharp * 2 > breaks.all && (isCommonWidth(width) || breaks.sharp > 1);
    QList<QByteArray> joined;
    bool open = false; // last line may continue
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const QByteArray &line = lines.at(i);
        if (open && mayContinue(line, lines.at(i - 1), width) && wasWrapped(lines.at(i - 1), line, width)) {
            // Trailing spaces are lost in transit.
            const bool spaced = !sharp || widthOf(lines.at(i - 1)) < width;
            joined.last() += (spaced && !line.startsWith(' ') ? QByteArray(" ") : QByteArray()) + line;
            continue;
        }
        open = mayBeginRecord(line);
        joined.append(line);
    }
    return joined;
}

bool hasOpenQuote(const QByteArray &text)
{
    return (text.count('"') - text.count("\\\"")) % 2 != 0;
}

/// A record, a row, a prompt or an item of a list, none of which can be the rest of an error.
bool beginsEntry(const QByteArray &line)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^\s*(?:$|level=|\[|\{|[A-Z]+ +[A-Z]{3}|[\w.-]+\[\d+\]: |(?:\S+\s+)?(?:Warning|Normal)\s+[A-Z]\w+\s|\S{0,40}[#$%λ❯] \S))"));
    return beginsLog(line.trimmed()) || form.match(QString::fromUtf8(line.left(120))).hasMatch();
}

/// How many of the lines from `next` on belong to `record`, by its syntax: up to the closing quote, the next
/// link of an error that ends with a colon, or a further field.
qsizetype continuationOf(const QByteArray &record, const QList<QByteArray> &lines, qsizetype next)
{
    constexpr qsizetype kMaxQuotedLines = 8;
    static const QRegularExpression field(QStringLiteral(R"(^\s+[a-z][\w.-]*=")"));
    static const QRegularExpression error(
        QStringLiteral(R"((?i)^\s*(?:\S+ ){0,3}?(?:failed|error|unable|cannot|could not)\b)"));
    const bool isRecord = beginsRecord(record.trimmed());
    QByteArray quoted = record;
    for (qsizetype i = next; isRecord && hasOpenQuote(record)
         && i < std::min(lines.size(), next + kMaxQuotedLines) && !beginsEntry(lines.at(i));
         ++i) {
        if (!hasOpenQuote(quoted += lines.at(i))) {
            return i - next + 1;
        }
    }
    if (next >= lines.size() || beginsEntry(lines.at(next))) {
        return 0;
    }
    const QByteArray end = record.trimmed();
    const bool isChain = end.endsWith(':') && !lines.at(next).trimmed().startsWith("- ") && end.contains(": ")
        && (isRecord || QString::fromUtf8(end).contains(error));
    return isChain || (isRecord && (end.endsWith(" \\") || QString::fromUtf8(lines.at(next)).contains(field)))
        ? 1
        : 0;
}

QList<QByteArray> joinedBySyntax(const QList<QByteArray> &lines)
{
    constexpr qsizetype kMaxRecordBytes = 8'192;
    QList<QByteArray> joined;
    for (qsizetype next = 0; next < lines.size();) {
        QByteArray record = lines.at(next++);
        while (const qsizetype count =
                   record.size() < kMaxRecordBytes ? continuationOf(record, lines, next) : 0) {
            for (const qsizetype end = next + count; next < end; ++next) {
                record.chop(record.endsWith(" \\") ? 2 : record.endsWith(' ') ? 1 : 0);
                record += ' ' + lines.at(next).trimmed();
            }
        }
        joined.append(record);
    }
    return joined;
}

/// "# Error from server: ...", as an error is quoted below its command, with the lines that are indented
/// under it.
void uncommentErrors(QList<QByteArray> &lines)
{
    static const QRegularExpression error(
        QStringLiteral(R"(^# (?:[Ee]rror|Unable to|[EF]\d{4} |level=).*: )"));
    QList<QByteArray> plain;
    bool isInError = false;
    for (const QByteArray &line : std::as_const(lines)) {
        if (isInError && line.startsWith("#  ")) {
            plain.last() += ' ' + line.mid(1).trimmed();
            continue;
        }
        isInError = line.startsWith("# ") && QString::fromUtf8(line).contains(error);
        plain.append(isInError ? line.mid(2) : line);
    }
    lines = plain;
}

} // namespace

void joinWrapped(QList<QByteArray> &lines)
{
    uncommentErrors(lines);
    const QList<QByteArray> joined = joinedAt(lines, wrapWidthOf(lines), true);
    lines = joinedBySyntax(joined.size() < lines.size() ? joined : joinedAt(lines, kUsualWidth, false));
}

} // namespace gordian
