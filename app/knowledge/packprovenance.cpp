// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packprovenance.h"

#include "knowledge/expressionreader.h"
#include "knowledge/pattern.h"

namespace gordian {

Provenance readWriter(const Cursor &record)
{
    const QStringList writers{QStringLiteral("root"), QStringLiteral("control-plane"),
                              QStringLiteral("tenant")};
    return Provenance(writers.indexOf(record.oneOf("writer", writers, QString())) + 1);
}

QVector<ProvenanceRule> readProvenanceRules(const Cursor &pack)
{
    QVector<ProvenanceRule> rules;
    for (const Cursor &at : pack.items("provenance")) {
        if (!at.object({"in", "writer", "namespaces", "prefix", "lines"})) {
            continue;
        }
        at.require("in");
        const auto anyOf = [&at](const char *key) {
            return QStringLiteral("(?:%1)").arg(at.texts(key).join(u'|'));
        };
        QString line = at.text("prefix") + anyOf("lines");
        line.replace(QLatin1String("{namespaces}"), anyOf("namespaces"));
        if (const QString mistake = linePatternError(line); !mistake.isEmpty()) {
            at.error(mistake);
        } else {
            rules.append({at.texts("in"), line, readWriter(at)});
        }
    }
    return rules;
}

} // namespace gordian
