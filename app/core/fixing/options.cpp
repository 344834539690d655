// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/fixing/options.h"

#include <QRegularExpression>

namespace gordian {

bool FixOption::accepts(const QString &answer) const
{
    if (answer.isEmpty()) {
        return !isRequired;
    }
    return candidates.contains(answer)
        || (pattern.isEmpty()
                ? candidates.isEmpty()
                : answer.contains(QRegularExpression(QRegularExpression::anchoredPattern(pattern))));
}

QString placeholderOf(const FixOption &option)
{
    return QLatin1String("option.") + option.id;
}

} // namespace gordian
