// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/logs/meanings.h"

#include "diagnose/facts/ruleevaluator.h"

namespace gordian {

namespace {

constexpr qsizetype kMaxLinesPerMeaning = 3;

void addMeanings(RuleEvaluator &eval, const QString &node, const Signature &signature,
                 QVector<LineMeaning> &all)
{
    // A healthy line needs no annotation; a harmless one that looks bad does.
    const auto &components = eval.facts().knowledge().components();
    if ((signature.health == Health::Healthy && !signature.noise)
        || std::ranges::contains(components, signature.id, &Component::startedSeen)) {
        return;
    }
    const QVector<LogLine> &lines = eval.log(signature.component).lines(node, signature.id);
    if (lines.isEmpty() || !eval.log().isOngoing({&signature, lines})) {
        return;
    }
    for (const LogLine &line : lines.last(std::min(lines.size(), kMaxLinesPerMeaning))) {
        if (!line.history && !line.over) {
            all.append({eval.log().source(line),
                        {signature.title.byLanguage, eval.log().captures(signature.id, line)},
                        signature.noise ? Health::Healthy : signature.health});
        }
    }
}

} // namespace

QVector<LineMeaning> meaningsOf(RuleEvaluator &eval)
{
    QVector<LineMeaning> all;
    for (const QString &node : eval.facts().nodes()) {
        if (!eval.facts().isPasted(node)) {
            continue;
        }
        for (const Signature &signature : eval.facts().knowledge().signatures()) {
            addMeanings(eval, node, signature, all);
        }
        for (const ParsedArtifact *reading : eval.facts().parsedArtifacts(node)) {
            for (const auto &[line, success] : reading->cleared.asKeyValueRange()) {
                all.append({{node, reading->artifact.probe, {}, line, line},
                            eval.facts().knowledge().errorPatterns().at(success).title,
                            Health::Healthy});
            }
        }
    }
    return all;
}

} // namespace gordian
