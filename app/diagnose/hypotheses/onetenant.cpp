// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/onetenant.h"

#include "diagnose/facts/podstates.h"

#include <QRegularExpression>

#include <ranges>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// Empty if the line names none, as those of the kernel do.
QString namespaceOf(const FactStore &facts, const LogLine &line)
{
    static const QRegularExpression podLog(uR"((?:^|/pods/)([a-z][a-z0-9-]*)[/_][^/]+/)"_s);
    static const QRegularExpression podRow(uR"(^([a-z][a-z0-9-]*) +\S+ +\d+/\d+ )"_s);
    const Artifact &artifact = line.reading->artifact;
    // What an application logs can name any pod.
    const Probe *probe = facts.knowledge().probe(artifact.probe);
    if (probe && probe->writer == Provenance::Tenant && facts.isLog(artifact.probe)) {
        if (const auto match = podLog.match(sectionAt(artifact, line.hit.offset)); match.hasMatch()) {
            return match.captured(1);
        }
    }
    const QByteArrayView text = QByteArrayView(artifact.output).sliced(line.hit.offset, line.hit.length);
    if (const QString workload = workloadIn(text); !workload.isEmpty() && workload.front().isLetter()) {
        return workload.section(u'/', 0, 0);
    }
    const QString pod = facts.pods().objectIn(text);
    return pod.contains(u' ') ? pod.section(u' ', 0, 0) : podRow.match(QString::fromUtf8(text)).captured(1);
}

struct Support {
    bool isProven = false;
    double weight = 0;
    QVector<LogEvidence> seen;
};

Support supportOf(Evaluator &evaluator, const CauseRule &rule, const QString &node)
{
    Support support;
    const auto holds = [&](const ExpressionPtr &condition) {
        const EvalResult result = evaluator.evaluate(condition, node);
        if (result.truth == Truth::True) {
            support.seen += result.evidenceSet.seen;
        }
        return result.truth == Truth::True;
    };
    support.isProven = holds(rule.proof);
    for (const WeightedCondition &each : rule.supports) {
        support.weight += holds(each.condition) ? each.weight : 0;
    }
    return support;
}

} // namespace

std::unique_ptr<Evaluator> evaluatorOfOneTenant(RuleEvaluator &eval, const CauseRule &rule,
                                                const QString &node)
{
    const FactStore &facts = eval.facts();
    if (facts.tenantTextFor(rule.component) == TenantText::Excluded) {
        return {};
    }
    Evaluator &whole = eval.evaluator(rule.component);
    // What speaks against a cause still counts from any namespace: it may show a fault of the cluster.
    using Line = std::pair<const ParsedArtifact *, int>;
    QSet<const Signature *> supporting;
    QHash<Line, QString> namespaces;
    QStringList candidates; // the one with the latest line first, which wins a tie
    for (const LogEvidence &seen : supportOf(whole, rule, node).seen) {
        supporting.insert(seen.signature);
        for (const auto &line : std::views::reverse(seen.lines)) {
            candidates << (namespaces[{line.reading, line.hit.line}] = namespaceOf(facts, line));
        }
    }
    candidates.removeDuplicates();
    candidates.removeAll(QString());
    if (candidates.size() < 2) {
        return {};
    }
    constexpr qsizetype kMaxCandidates = 20;
    std::unique_ptr<Evaluator> best;
    std::pair most(false, -1.0);
    for (const QString &space : candidates.mid(0, kMaxCandidates)) {
        auto own = std::make_unique<Evaluator>(whole.restricted(
            [&facts, supporting, namespaces, space](const Signature &signature, const LogLine &line) {
                if (!supporting.contains(&signature)) {
                    return true;
                }
                const auto known = namespaces.constFind({line.reading, line.hit.line});
                const QString named = known == namespaces.cend() ? namespaceOf(facts, line) : *known;
                return named.isEmpty() || named == space;
            }));
        if (const Support support = supportOf(*own, rule, node);
            std::pair(support.isProven, support.weight) > most) {
            most = {support.isProven, support.weight};
            best = std::move(own);
        }
    }
    return best;
}

} // namespace gordian
