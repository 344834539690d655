// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "demo/healthydemo.h"

#include "casefile/snapshotrecords.h"
#include "core/json.h"

#include <QFile>

namespace gordian {

QString healthyDemoCase()
{
    return QStringLiteral(":/gordian/demo/healthy/cluster.gordian");
}

bool isHealthyDemo(const Case &opened)
{
    return opened.id == QLatin1String("00000000000000000000000000000001"); // set by tests/lab/pack-demo
}

ClusterSnapshot healthyDemoBaseline()
{
    QFile file(QStringLiteral(":/gordian/demo/healthy/baseline.json"));
    const QByteArray json = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return snapshotFromJson(parseJson(json).value_or(Json()));
}

} // namespace gordian
