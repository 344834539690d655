// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shortens and capitalizes prose. Pure; any thread.

#include <QString>

namespace gordian {

/// The first `count` sentences. A sentence ends with a period and a space.
inline QString leadingSentences(const QString &text, int count)
{
    return text.section(QStringLiteral(". "), 0, count - 1, QString::SectionIncludeTrailingSep).trimmed();
}

/// At most `length` characters and an ellipsis. A word is split only if that saves half of the text.
inline QString cutTo(const QString &text, qsizetype length)
{
    if (text.size() <= length) {
        return text;
    }
    const qsizetype space = text.lastIndexOf(u' ', length);
    return text.left(space > length / 2 ? space : length) + u'…';
}

inline QString withCapital(const QString &text)
{
    return text.left(1).toUpper() + text.mid(1);
}

} // namespace gordian
