// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphtext.h"

namespace gordian {

namespace {

constexpr char16_t kFirstWideScript = 0x1100;

/// Relative to the font size.
double relativeWidth(QChar letter)
{
    if (QStringView(u"ijlI ·.,:;'").contains(letter)) {
        return 0.27;
    }
    if (QStringView(u"ftr()-").contains(letter)) {
        return 0.37;
    }
    if (QStringView(u"mwMW+%@жшщюыфмЖШЩЮЫФМ").contains(letter) || letter.unicode() >= kFirstWideScript) {
        return letter.isLower() ? 0.85 : 1;
    }
    return letter.isUpper() ? 0.69 : 0.58;
}

} // namespace

double estimatedWidth(const QString &line, GraphFont font)
{
    double width = 0;
    for (const QChar letter : line) {
        width += relativeWidth(letter) * font.size;
    }
    return font.weight > 500 ? width * 1.04 : width;
}

QString elidedTo(double room, const QString &text, GraphFont font, const TextWidth &widthOf,
                 Qt::TextElideMode mode)
{
    const double whole = widthOf(text, font);
    if (whole <= room + 0.01) {
        return text;
    }
    for (auto kept = qsizetype(double(text.size()) * room / std::max(whole, 1.0)); kept > 0; --kept) {
        const qsizetype tail = mode == Qt::ElideMiddle ? kept * 2 / 3 : 0;
        QString shown = text.left(kept - tail).trimmed() + u'…' + text.right(tail);
        if (shown.isValidUtf16() && widthOf(shown, font) <= room) {
            return shown;
        }
    }
    return {};
}

QStringList wrappedTo(double room, const QString &text, qsizetype maxLines, const TextWidth &widthOf)
{
    QStringList lines;
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (lines.isEmpty() || (lines.size() < maxLines && widthOf(lines.last() + u' ' + word, {}) > room)) {
            lines.append(word);
        } else {
            lines.last() += u' ' + word;
        }
    }
    return lines;
}

} // namespace gordian
