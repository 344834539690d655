// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Shortens prose at the end of a sentence. Pure; any thread.

#include <QString>

namespace gordian {

/// The first `count` sentences. A sentence ends with a period and a space.
inline QString leadingSentences(const QString &text, int count)
{
    return text.section(QStringLiteral(". "), 0, count - 1, QString::SectionIncludeTrailingSep).trimmed();
}

} // namespace gordian
