// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/plannedchange.h"

#include <QRegularExpression>

namespace gordian {

bool PlannedChange::isValid() const
{
    static const QRegularExpression release(QStringLiteral(R"(\A1\.[1-9][0-9]{1,2}(\.[0-9]{1,3})?\z)"));
    return kind == kUpgrade ? version.contains(release)
                            : (kind == kReboot || kind == kExpiry) && version.isEmpty();
}

} // namespace gordian
