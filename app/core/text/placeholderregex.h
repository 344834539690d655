// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Placeholder syntax for a distribution's paths: "{path.pki}" (core/distribution.h). Any thread.

#include <QRegularExpression>

namespace gordian {

/// Its first group is the name.
inline const QRegularExpression &placeholderRegex()
{
    static const QRegularExpression form(QStringLiteral("\\{([a-z]+\\.[a-z-]+)\\}"));
    return form;
}

} // namespace gordian
