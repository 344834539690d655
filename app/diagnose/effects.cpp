// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/effects.h"

#include "core/glob.h"
#include "core/overallhealth.h"

#include <algorithm>
#include <numeric>

namespace gordian {

namespace {

bool explains(const CauseRule &rule, const QString &id, const QString &component)
{
    return anyGlobMatches(rule.explains, id) || anyGlobMatches(rule.explains, component);
}

} // namespace

Effects::Effects(Judge &judge, const Needs &needs) : m_judge(judge), m_needs(needs)
{
    for (const Judged *judged : judge.all()) {
        const Finding &finding = judged->finding;
        if (isWrong(finding.health)) {
            m_onNode[finding.node].append(m_wrong.size());
            m_atVertex[vertexId(finding.node, finding.component)].append(m_wrong.size());
            m_wrong.append(&finding);
        }
    }
}

/// Places of what is wrong and may follow: on another node only what needs this very component there.
QVector<qsizetype> Effects::reachedFrom(const QString &node, const QString &component) const
{
    QVector<qsizetype> found;
    if (node.isEmpty()) {
        found.resize(m_wrong.size());
        std::iota(found.begin(), found.end(), 0);
        return found;
    }
    found = m_onNode.value(node) + m_onNode.value(QString());
    for (const QString &needing : m_needs.by(vertexId(node, component))) {
        found += m_atVertex.value(needing);
    }
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

QStringList Effects::findings(const CauseRule &rule, const QString &node) const
{
    QStringList found;
    for (const qsizetype place : reachedFrom(node, rule.component)) {
        const Finding &finding = *m_wrong.at(place);
        if (explains(rule, finding.id, finding.component)) {
            found.append(vertexId(finding.node, finding.id));
        }
    }
    return found;
}

const QVector<const Signature *> &Effects::signaturesOf(const CauseRule &rule)
{
    const auto known = m_signatures.constFind(&rule);
    if (known != m_signatures.cend()) {
        return *known;
    }
    QVector<const Signature *> found;
    for (const Signature &signature : m_judge.facts().knowledge().signatures()) {
        if (!signature.noise && isWrong(signature.health)
            && explains(rule, signature.id, signature.component)) {
            found.append(&signature);
        }
    }
    return *m_signatures.insert(&rule, found);
}

QStringList Effects::logLines(const CauseRule &rule, const QString &node)
{
    QStringList found;
    for (const Signature *signature : signaturesOf(rule)) {
        for (const QString &each : node.isEmpty() ? m_judge.facts().nodes() : QStringList{node}) {
            const auto &lines = m_judge.log(rule.component).lines(each, signature->id);
            if (std::any_of(lines.cbegin(), lines.cend(),
                            [](const LogLine &line) { return !line.history && !line.over; })) {
                found.append(vertexId(each, signature->id));
            }
        }
    }
    return found;
}

} // namespace gordian
