// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "demo/recordeddemos.h"

#include "casefile/snapshotrecords.h"
#include "core/json.h"

#include <QFile>

namespace gordian {

QString recordedDemoCase(const QString &name)
{
    return QStringLiteral(":/gordian/demo/%1/cluster.gordian").arg(name);
}

bool isRecordedDemo(const Case &opened)
{
    return opened.id.startsWith(QString(30, u'0')); // tests/lab/pack-demo numbers them
}

QString healthyDemoCase()
{
    return recordedDemoCase(QStringLiteral("healthy"));
}

bool isHealthyDemo(const Case &opened)
{
    return isRecordedDemo(opened) && opened.id.endsWith(QLatin1String("01"));
}

ClusterSnapshot healthyDemoBaseline()
{
    QFile file(QStringLiteral(":/gordian/demo/healthy/baseline.json"));
    const QByteArray json = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return snapshotFromJson(parseJson(json).value_or(Json()));
}

} // namespace gordian
