// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Value conversions for the files that write the JSON report. Pure; any thread.

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>

namespace gordian {

inline QString timePoint(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODateWithMs);
}

inline void insertIf(QJsonObject &json, const char *key, const QString &value)
{
    if (!value.isEmpty()) {
        json.insert(QLatin1String(key), value);
    }
}

template <typename Value, typename Convert>
QJsonArray array(const QVector<Value> &values, const Convert &convert)
{
    QJsonArray all;
    for (const Value &value : values) {
        all.append(convert(value));
    }
    return all;
}

} // namespace gordian
