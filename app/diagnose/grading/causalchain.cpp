// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/grading/causalchain.h"

#include "diagnose/vertices.h"

namespace gordian {

QVector<ChainLink> causalChain(const Hypothesis &cause, const QVector<const Symptom *> &explained,
                               const Impact &impact)
{
    const QString origin = vertexId(cause.verdict.node, cause.verdict.component);
    QHash<QString, const Symptom *> failing; // by vertex
    for (const Symptom *each : explained) {
        const Symptom *known = failing.value(each->vertex());
        if (each->isFailure()
            && (!known || each == cause.symptom
                || (each->isDown() && !known->isDown() && known != cause.symptom))) {
            failing.insert(each->vertex(), each);
        }
    }
    const Impact::Reach &reach = impact.of(cause.broken);
    QVector<ChainLink> longest;
    for (const Symptom *end : explained) {
        QVector<ChainLink> path;
        QStringList vertices;
        for (QString vertex = end->vertex(); !vertex.isEmpty() && vertex != origin;
             vertex = reach.value(vertex).from) {
            vertices.append(vertex);
        }
        for (const QString &vertex : vertices + QStringList{origin}) {
            if (const Symptom *each = failing.value(vertex)) {
                const Finding &finding = each->finding;
                path.prepend(
                    {finding.node, finding.component, finding.says, finding.evidence.value(0).source});
            }
        }
        longest = path.size() > longest.size() ? path : longest;
    }
    const CauseVerdict &verdict = cause.verdict;
    const SourceRef root = (cause.settingEvidence + verdict.proof + verdict.supports).value(0).source;
    longest.removeIf([&](const ChainLink &each) { return each.says == verdict.sentence; });
    longest.prepend({verdict.node, verdict.component, verdict.title, root});
    return longest;
}

} // namespace gordian
