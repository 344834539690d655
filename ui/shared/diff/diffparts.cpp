// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/diff/diffparts.h"

#include <algorithm>

namespace gordian::ui {

namespace {

constexpr qsizetype kSignWidth = 1;
constexpr qsizetype kMinCommonLength = 2; ///< lines that share less count as unrelated, not as one edit

bool isWordSeparator(QChar character)
{
    return !character.isLetterOrNumber() && character != u'_' && character != u'-' && character != u'.';
}

/// Whole words: half a changed number is meaningless.
bool isInsideWord(QStringView text, qsizetype at)
{
    return at > 0 && at < text.size() && !isWordSeparator(text[at - 1]) && !isWordSeparator(text[at]);
}

qsizetype commonPrefixLength(QStringView one, QStringView other)
{
    const qsizetype shorter = std::min(one.size(), other.size());
    qsizetype same = 0;
    while (same < shorter && one[same] == other[same]) {
        ++same;
    }
    while (isInsideWord(one, same) || isInsideWord(other, same)) {
        --same;
    }
    return same;
}

qsizetype commonSuffixLength(QStringView one, QStringView other, qsizetype start)
{
    const qsizetype most = std::min(one.size(), other.size()) - start;
    qsizetype same = 0;
    while (same < most && one[one.size() - 1 - same] == other[other.size() - 1 - same]) {
        ++same;
    }
    while (isInsideWord(one, one.size() - same) || isInsideWord(other, other.size() - same)) {
        --same;
    }
    return same;
}

void compare(const QStringList &lines, DiffPart &removed, DiffPart &added)
{
    const QStringView before = QStringView(lines.at(removed.line)).sliced(kSignWidth);
    const QStringView after = QStringView(lines.at(added.line)).sliced(kSignWidth);
    const qsizetype start = commonPrefixLength(before, after);
    const qsizetype end = commonSuffixLength(before, after, start);
    if (before.first(start).trimmed().size() + end < kMinCommonLength) {
        return;
    }
    for (const auto &[part, text] : {std::pair{&removed, before}, std::pair{&added, after}}) {
        part->from = kSignWidth + start;
        part->length = text.size() - start - end;
    }
}

} // namespace

QVector<DiffPart> diffParts(const QStringList &lines)
{
    QVector<DiffPart> parts;
    qsizetype block = 0; // index of the first removed line of this block in parts
    bool isInHunk = false; // file names precede the first hunk
    const auto pairUp = [&] {
        const auto middle = std::find_if(parts.begin() + block, parts.end(),
                                         [](const DiffPart &part) { return part.isAdded; });
        if (middle - (parts.begin() + block) == parts.end() - middle) {
            for (auto removed = parts.begin() + block, added = middle; added != parts.end();
                 ++removed, ++added) {
                compare(lines, *removed, *added);
            }
        }
        block = parts.size();
    };
    for (int line = 0; line < lines.size(); ++line) {
        const QString &text = lines.at(line);
        const bool isAdded = text.startsWith(u'+');
        if (text.startsWith(u"@@")) {
            isInHunk = true;
        }
        if (!isInHunk || !(isAdded || text.startsWith(u'-'))) {
            pairUp();
            continue;
        }
        if (!isAdded && parts.size() > block && parts.last().isAdded) {
            pairUp();
        }
        parts.append({line, isAdded, 0, 0});
    }
    pairUp();
    return parts;
}

} // namespace gordian::ui
