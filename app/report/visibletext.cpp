// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/visibletext.h"

#include "core/text/characters.h"

#include <QStringList>

#include <algorithm>

namespace gordian {

namespace {

constexpr char16_t kEscape = 0x1b;
constexpr char16_t kBell = 0x07;
constexpr char16_t kControlSequence = 0x9b; // CSI in one character
constexpr char16_t kOscIntroducer = 0x9d; // OSC in one character

/// ECMA-48: parameters and intermediates, then one final byte.
qsizetype endOfControlSequence(QStringView text, qsizetype at)
{
    while (at < text.size() && text[at] >= u' ' && text[at] <= u'?') {
        ++at;
    }
    return at < text.size() && text[at] >= u'@' && text[at] <= u'~' ? at + 1 : at;
}

/// A terminal string (title, link): ends at BEL or ST, but is capped at about a line so an unterminated one
/// cannot swallow the evidence after it.
qsizetype endOfTerminalString(QStringView text, qsizetype at)
{
    constexpr qsizetype kLengthLimit = 512;
    const qsizetype stop = std::min(text.size(), at + kLengthLimit);
    for (qsizetype i = at; i < stop; ++i) {
        if (text[i] == kBell || text[i] == QChar(0x9c)) {
            return i + 1;
        }
        if (text[i] == kEscape && i + 1 < stop && text[i + 1] == u'\\') {
            return i + 2;
        }
    }
    return at;
}

/// Where the terminal sequence that starts at `at` ends; `at` itself if none does.
qsizetype endOfSequence(QStringView text, qsizetype at)
{
    const char16_t first = text[at].unicode();
    if (first == kControlSequence) {
        return endOfControlSequence(text, at + 1);
    }
    if (first == kOscIntroducer) {
        return endOfTerminalString(text, at + 1);
    }
    if (first != kEscape || at + 1 >= text.size()) {
        return at;
    }
    const char16_t kind = text[at + 1].unicode();
    if (kind == u'[') {
        return endOfControlSequence(text, at + 2);
    }
    if (kind == u']' || kind == u'P' || kind == u'X' || kind == u'^' || kind == u'_') {
        return endOfTerminalString(text, at + 2);
    }
    return kind >= u' ' && kind <= u'~' ? at + 2 : at;
}

QString codeMark(char32_t code)
{
    return QStringLiteral("⟨U+%1⟩").arg(static_cast<uint>(code), 4, 16, QLatin1Char('0')).toUpper();
}

QString visibleCharacter(QStringView text, qsizetype &at)
{
    const qsizetype start = at;
    const char32_t code = takeCodePoint(text, at);
    switch (kindOf(code)) {
    case CharacterKind::Seen:
        return text.sliced(start, at - start).toString();
    case CharacterKind::Control:
        if (code == U'\t') {
            return QStringLiteral("    ");
        }
        return controlPicture(code) != 0 ? QString(QChar(controlPicture(code))) : codeMark(code);
    case CharacterKind::Invisible:
        return codeMark(code);
    case CharacterKind::Broken:
        break;
    }
    return QString(QChar::ReplacementCharacter);
}

/// Length of the printable ASCII run starting at `at`.
qsizetype plainFrom(QStringView text, qsizetype at, qsizetype stop)
{
    const qsizetype start = at;
    for (stop = std::min(stop, text.size()); at < stop && text[at] >= u' ' && text[at] <= u'~'; ++at) { }
    return at - start;
}

} // namespace

QString visibleLine(const QString &untrustedInput, qsizetype limit)
{
    QString shown;
    shown.reserve(std::min(untrustedInput.size(), limit));
    qsizetype at = 0;
    while (at < untrustedInput.size() && shown.size() < limit) {
        // Fast path: a report is nearly all plain text, and per-character work would dominate rendering time.
        const qsizetype plain = plainFrom(untrustedInput, at, at + limit - shown.size());
        shown.append(QStringView(untrustedInput).sliced(at, plain));
        at += plain;
        if (at == untrustedInput.size() || shown.size() == limit) {
            break;
        }
        const qsizetype end = endOfSequence(untrustedInput, at);
        if (end > at) {
            at = end;
        } else {
            shown += visibleCharacter(untrustedInput, at);
        }
    }
    if (at < untrustedInput.size()) {
        shown += QStringLiteral(" … [+%1]").arg(untrustedInput.size() - at);
    }
    return shown;
}

QString visibleText(const QString &untrustedInput, qsizetype limit)
{
    QStringList lines = untrustedInput.split(QLatin1Char('\n'));
    for (QString &line : lines) {
        line = visibleLine(line.endsWith(QLatin1Char('\r')) ? line.chopped(1) : line, limit);
    }
    return lines.join(QLatin1Char('\n'));
}

QByteArray escapeInvisible(const QByteArray &json)
{
    const auto isPlain = [](char byte) { return byte >= 0 && byte < 0x7f; };
    QByteArray shown;
    shown.reserve(json.size());
    const char *const end = json.cend();
    for (const char *at = json.cbegin(); at != end;) {
        const char *const other = std::find_if_not(at, end, isPlain);
        shown.append(at, other - at);
        at = std::find_if(other, end, isPlain);
        const QString text = QString::fromUtf8(other, at - other);
        for (qsizetype i = 0; i < text.size();) {
            const qsizetype start = i;
            const bool isSeen = kindOf(takeCodePoint(text, i)) == CharacterKind::Seen;
            const QStringView character = QStringView(text).sliced(start, i - start);
            for (const QChar unit : isSeen ? QStringView() : character) {
                shown += "\\u" + QByteArray::number(unit.unicode(), 16).rightJustified(4, '0');
            }
            shown += isSeen ? character.toUtf8() : QByteArray();
        }
    }
    return shown;
}

} // namespace gordian
