// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Classifies characters by display effect. Text from nodes is untrusted: it may contain terminal controls,
// invisible characters and characters that reorder text. The terminal, reports and GUI each render these
// differently, but they are defined only here. Pure functions; any thread.

#include <QStringView>

namespace gordian {

enum class CharacterKind {
    Seen, ///< printable
    Control, ///< C0, DEL and C1: newlines, tabs, and terminal controls
    Invisible, ///< zero-width, line-breaking or direction-changing
    Broken, ///< an unpaired surrogate or a noncharacter
};

/// Bidirectional controls (https://www.unicode.org/reports/tr9/#Directional_Formatting_Characters) and
/// Unicode's Default_Ignorable_Code_Point
/// (https://www.unicode.org/Public/UCD/latest/ucd/DerivedCoreProperties.txt), except the selectors U+FE00 to
/// U+FE0F, which only choose a variant of the preceding character.
constexpr bool isInvisible(char32_t code)
{
    return code == 0x00ad || code == 0x034f || code == 0x061c || code == 0x115f || code == 0x1160
        || (code >= 0x17b4 && code <= 0x17b5) || (code >= 0x180b && code <= 0x180f)
        || (code >= 0x200b && code <= 0x200f) || (code >= 0x2028 && code <= 0x202e)
        || (code >= 0x2060 && code <= 0x206f) || code == 0x3164 || code == 0xfeff || code == 0xffa0
        || (code >= 0xfff9 && code <= 0xfffb) || (code >= 0x1bca0 && code <= 0x1bca3)
        || (code >= 0x1d173 && code <= 0x1d17a) || (code >= 0xe0000 && code <= 0xe0fff);
}

constexpr bool isBroken(char32_t code)
{
    return (code >= 0xd800 && code <= 0xdfff) || (code >= 0xfdd0 && code <= 0xfdef)
        || (code & 0xfffe) == 0xfffe || code > 0x10ffff;
}

constexpr CharacterKind kindOf(char32_t code)
{
    if (code >= 0x20 && code < 0x7f) {
        return CharacterKind::Seen; // the common case first
    }
    if (code < 0xa0) {
        return CharacterKind::Control;
    }
    if (isInvisible(code)) {
        return CharacterKind::Invisible;
    }
    return isBroken(code) ? CharacterKind::Broken : CharacterKind::Seen;
}

/// The symbol for a control character, from the Control Pictures block; 0: none, as for C1.
constexpr char16_t controlPicture(char32_t control)
{
    if (control < 0x20) {
        return static_cast<char16_t>(0x2400 + control);
    }
    return control == 0x7f ? u'\u2421' : u'\0';
}

/// Returns the code point at `at` and advances past it. An unpaired surrogate is returned as is.
inline char32_t takeCodePoint(QStringView text, qsizetype &at)
{
    const QChar first = text[at++];
    if (first.isHighSurrogate() && at < text.size() && text[at].isLowSurrogate()) {
        return QChar::surrogateToUcs4(first, text[at++]);
    }
    return first.unicode();
}

} // namespace gordian
