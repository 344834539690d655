// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/laterevents.h"

#include "match/errorchain.h"
#include "match/signaturepatterns.h"

#include <QRegularExpression>

namespace gordian {

namespace {

// A post has fewer lines. In a whole log, an error that has ended is told by its time.
constexpr qsizetype kMaxLines = 2'000;

/// Seconds since kubectl last saw the event: "8m41s", "0s (x5 over 8s)".
std::optional<qint64> ageOf(const QByteArray &line)
{
    static const QRegularExpression column(QStringLiteral(
        R"((?:^|\s)(?=\d+[dhms])(?:(\d{1,5})d)?(?:(\d{1,5})h)?(?:(\d{1,5})m)?(?:(\d{1,5})s)?\s)"));
    const auto age = column.match(QString::fromUtf8(line.left(80)));
    if (!age.hasMatch() || !(line.contains("Normal ") || line.contains("Warning "))) {
        return std::nullopt;
    }
    const auto part = [&](int group) { return age.captured(group).toLongLong(); };
    return ((part(1) * 24 + part(2)) * 60 + part(3)) * 60 + part(4);
}

bool endsTable(const QByteArray &line)
{
    const QByteArray text = line.trimmed();
    return text.isEmpty() || text.startsWith("Events:") || text.startsWith("Type ") || text.startsWith("$ ");
}

bool isEarlier(const QByteArrayList &lines, qsizetype error, qsizetype success)
{
    const auto errorAge = ageOf(lines.at(error));
    const auto successAge = ageOf(lines.at(success));
    return errorAge && successAge && errorAge != successAge ? errorAge > successAge : error < success;
}

/// The lines about the object that the line `success` is about.
QVector<qsizetype> linesAbout(const QByteArrayList &lines, qsizetype success, const QByteArray &name)
{
    QVector<qsizetype> found;
    for (qsizetype i = success - 1; name.isEmpty() && i >= 0 && !endsTable(lines.at(i)); --i) {
        found.append(i);
    }
    for (qsizetype i = 0; !name.isEmpty() && i < lines.size(); ++i) {
        const qsizetype end = lines.at(i).indexOf(name) + name.size();
        const char next = end < lines.at(i).size() ? lines.at(i).at(end) : ' ';
        if (end >= name.size() && next != '-' && !QChar::isLetterOrNumber(char32_t(uchar(next)))) {
            found.append(i);
        }
    }
    return found;
}

} // namespace

QMap<int, qsizetype> clearedLines(const QByteArray &text, const QVector<ErrorPattern> &errorPatterns,
                                  const SignaturePatterns &patterns)
{
    QMap<int, qsizetype> cleared;
    const QByteArrayList lines = text.count('\n') <= kMaxLines ? text.split('\n') : QByteArrayList();
    for (int index = 0; index < errorPatterns.size(); ++index) {
        const LazyPattern clears;
        for (qsizetype at = 0; !errorPatterns.at(index).clears.isEmpty() && at < lines.size(); ++at) {
            const auto success = matchText(patterns.compiled(index), lines.at(at));
            const QByteArray name =
                success ? success->groups.value(QStringLiteral("name")).toUtf8() : QByteArray();
            for (const qsizetype error : success ? linesAbout(lines, at, name) : QVector<qsizetype>()) {
                if (matchText(clears.compiled(errorPatterns.at(index).clears), lines.at(error))
                    && isEarlier(lines, error, at)) {
                    cleared.insert(int(error) + 1, index);
                }
            }
        }
    }
    return cleared;
}

} // namespace gordian
