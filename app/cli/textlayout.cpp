// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/textlayout.h"

#include <QStringList>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kMaxLineWidth = 100; // longer lines are hard to read
constexpr int kMinLineWidth = 20;

/// SGR parameters of ECMA-48; all are legible on dark and on light.
const char *colorOf(Tone tone)
{
    switch (tone) {
    case Tone::Failed:
        return "1;31";
    case Tone::Degraded:
        return "1;33";
    case Tone::Healthy:
        return "1;32";
    case Tone::Heading:
        return "1";
    case Tone::Evidence:
        return "2";
    case Tone::Command:
        return "36";
    case Tone::Plain:
        break;
    }
    return nullptr;
}

/// Commands are not wrapped, so that they can be copied.
QStringList wrapped(const TextLine &line, int columns)
{
    if (columns == 0 || line.tone == Tone::Command) {
        return {QString(line.indent, QLatin1Char(' ')) + line.text};
    }
    QStringList result;
    QString rest = line.text;
    int indent = line.indent;
    do {
        const qsizetype room = std::max(kMinLineWidth, std::min(columns, kMaxLineWidth) - indent);
        qsizetype end = rest.size();
        if (end > room) {
            const qsizetype blank = rest.lastIndexOf(QLatin1Char(' '), room);
            end = blank > room / 2 ? blank : room;
        }
        result.append(QString(indent, QLatin1Char(' ')) + rest.left(end));
        rest = rest.mid(end);
        rest = rest.startsWith(QLatin1Char(' ')) ? rest.mid(1) : rest;
        indent = line.indent + line.hang;
    } while (!rest.isEmpty());
    return result;
}

QStringList shown(const TextLine &line, const Screen &screen)
{
    QStringList result = wrapped(line, screen.columns);
    const char *color = screen.colored && !line.text.isEmpty() ? colorOf(line.tone) : nullptr;
    for (QString &each : result) {
        each = color ? QStringLiteral("\x1b[%1m%2\x1b[0m").arg(QLatin1String(color), each) : each;
    }
    return result;
}

} // namespace

qsizetype rowsOf(const QVector<TextLine> &lines, const Screen &screen)
{
    qsizetype rows = 0;
    for (const TextLine &line : lines) {
        rows += wrapped(line, screen.columns).size();
    }
    return rows;
}

QString laidOut(const QVector<TextLine> &lines, const Screen &screen)
{
    QStringList result;
    for (const TextLine &line : lines) {
        result += shown(line, screen);
    }
    if (screen.rows > 0 && result.size() >= screen.rows && !lines.isEmpty()) {
        result += QString();
        const qsizetype headline = std::ranges::find(lines, QString(), &TextLine::text) - lines.cbegin();
        for (const TextLine &line : lines.first(headline < lines.size() ? headline : 1)) {
            result += shown(line, screen);
        }
    }
    return result.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace gordian
