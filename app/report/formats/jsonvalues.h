// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Value conversions for the files that write the JSON report. Pure; any thread.

#include "core/json.h"

#include <QDateTime>

namespace gordian {

inline QString timePoint(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODateWithMs);
}

inline void insertIf(Json &json, const char *key, const QString &value)
{
    if (!value.isEmpty()) {
        json[key] = value;
    }
}

} // namespace gordian
