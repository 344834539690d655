// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "host/clockparser.h"

#include "sdk/lines.h"

#include <QDateTime>

namespace gordian {

QStringList ClockParser::probes() const
{
    return {QStringLiteral("time.sync")};
}

void ClockParser::parse(const Artifact &artifact, FactSink &sink) const
{
    constexpr QByteArrayView kPrefix = "now ";
    constexpr qint64 kSecondsPerDay = 86'400;
    for (const ArtifactLine &line : linesOf(artifact)) {
        if (!line.text.startsWith(kPrefix)) {
            continue;
        }
        const auto now =
            QDateTime::fromString(QString::fromLatin1(line.text.sliced(kPrefix.size())), Qt::ISODate);
        // secsTo() gives 0 for an invalid date.
        if (const qint64 days = artifact.collectedAt.secsTo(now) / kSecondsPerDay; days > 0) {
            sink.add(factAt(sourceAt(artifact, line, line), QStringLiteral("host.clock-days-ahead"), days));
        }
        return;
    }
}

} // namespace gordian
