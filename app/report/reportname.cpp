// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "report/reportcontext.h"
#include "report/summary/postmortem.h"

#include <QRegularExpression>

namespace gordian {

QString reportName(const ReportInput &input, NodeNaming naming)
{
    constexpr qsizetype kMaxPartLength = 60;
    static const QRegularExpression invalidChars(QStringLiteral("[^\\w.-]+|^[.-]+"),
                                                 QRegularExpression::UseUnicodePropertiesOption);
    const Phrases english(QStringLiteral("en"));
    const CaseFormatter words(input, english);
    const Narrative reportedInfo = narrate(input, english);
    const auto &nodes = input.investigated.nodes;

    QString where = QStringLiteral("%1-nodes").arg(nodes.size());
    if (naming == NodeNaming::Unnamed) {
        where = QStringLiteral("anonymized");
    } else if (!reportedInfo.causes.isEmpty() && reportedInfo.causes.first().nodes.size() == 1
               && !reportedInfo.causes.first().nodes.first().isEmpty()) {
        where = words.nodeName(reportedInfo.causes.first().nodes.first());
    } else if (nodes.size() == 1) {
        where = words.nodeName(nodes.first().node.id);
    }
    QString what =
        reportedInfo.situation == Situation::Healthy ? QStringLiteral("healthy") : QStringLiteral("report");
    if (postmortemOf(ReportContext(input, {}), reportedInfo.headline)) {
        what = QStringLiteral("postmortem");
    } else if (!reportedInfo.causes.isEmpty()) {
        what = reportedInfo.causes.first().id;
    } else if (!reportedInfo.unexplained.isEmpty()) {
        what = reportedInfo.unexplained.first().component + u'-'
            + english.health(reportedInfo.unexplained.first().health);
    }
    QStringList parts{where, reportTime(input.investigated).toLocalTime().date().toString(Qt::ISODate), what};
    for (QString &part : parts) {
        part = part.replace(invalidChars, QStringLiteral("_")).left(kMaxPartLength);
    }
    parts.removeAll(QString());
    return parts.join(u'-');
}

} // namespace gordian
