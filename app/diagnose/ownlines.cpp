// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/ownlines.h"

#include "core/overallhealth.h"
#include "diagnose/judge.h"
#include "diagnose/vertices.h"

#include <algorithm>
#include <optional>

namespace gordian {

namespace {

bool isNamedByPastedText(const Judge &judge, const CauseVerdict &cause)
{
    return cause.confidence != Confidence::Possible && judge.facts().isPasted(cause.node);
}

std::optional<Evidence> ownLineAt(const CauseVerdict &cause, const SourceRef &source)
{
    const QVector<Evidence> own = cause.proof + cause.supports;
    const auto found = std::ranges::find(own, source, &Evidence::source);
    return found == own.cend() ? std::nullopt : std::optional(*found);
}

std::optional<Finding> failureInOwnLines(Judge &judge, const CauseVerdict &cause)
{
    for (const QString &silenced : cause.silences) {
        const Signature *signature = judge.facts().knowledge().signature(silenced.section(u'/', -1));
        if (!signature || signature->component != cause.component || signature->health != Health::Failed) {
            continue;
        }
        for (const LogLine &line : judge.log(cause.component).lines(cause.node, signature->id)) {
            if (const auto evidence = ownLineAt(cause, judge.log().source(line))) {
                const LocalText says{signature->title.byLanguage, judge.log().captures(signature->id, line)};
                return Finding{signature->id,  cause.node,          cause.component,
                               Health::Failed, UnknownReason::None, says,
                               says,           {*evidence}};
            }
        }
    }
    return std::nullopt;
}

} // namespace

void explainOwnLines(Judge &judge, QVector<CauseVerdict> &causes)
{
    for (CauseVerdict &cause : causes) {
        if (!isNamedByPastedText(judge, cause)) {
            continue;
        }
        const auto isOwn = [&](const Evidence &each) { return ownLineAt(cause, each.source).has_value(); };
        for (const Judged *judged : judge.all()) {
            const Finding &finding = judged->finding;
            if (isWrong(finding.health) && !finding.evidence.isEmpty()
                && std::ranges::all_of(finding.evidence, isOwn)) {
                cause.explains.append(vertexId(finding.node, finding.id));
            }
        }
        cause.explains.removeDuplicates();
    }
}

QVector<Finding> failuresInOwnLines(Judge &judge, QVector<CauseVerdict> &causes)
{
    QVector<Finding> found;
    QSet<QString> vertices;
    const auto isJudged = [](const Judged *each) { return isWrong(each->finding.health); };
    for (CauseVerdict &cause : causes) {
        const QString vertex = vertexId(cause.node, cause.component);
        if (!isNamedByPastedText(judge, cause) || vertices.contains(vertex)
            || std::ranges::any_of(judge.of(cause.node, cause.component), isJudged)) {
            continue;
        }
        if (const auto failure = failureInOwnLines(judge, cause)) {
            found.append(*failure);
            vertices.insert(vertex);
            cause.explains.append(vertexId(failure->node, failure->id));
        }
    }
    return found;
}

} // namespace gordian
