// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/evidenceset.h"

#include "diagnose/facts/outputstatus.h"

#include <QRegularExpression>
#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxEvidenceItems = 500; // more than is ever displayed; a node could forge thousands

template <typename T> void appendCapped(QVector<T> &list, const QVector<T> &more)
{
    list += list.isEmpty() ? more : more.mid(0, std::max<qsizetype>(0, kMaxEvidenceItems - list.size()));
}

} // namespace

void EvidenceSet::addOtherKeys(const EvidenceSet &other)
{
    const QVector<const Fact *> own = facts;
    std::ranges::copy_if(other.facts, std::back_inserter(facts), [&](const Fact *fact) {
        return !std::ranges::contains(own, fact->key, &Fact::key);
    });
    others += other.others;
    seen += other.seen;
    findings += other.findings;
    supplied.insert(other.supplied);
}

void EvidenceSet::supply(const char *prefix, const QMap<QString, QString> &values)
{
    for (const auto &[name, value] : values.asKeyValueRange()) {
        supplied.insert(QLatin1String(prefix) + u'.' + name, value);
    }
}

bool overlap(const QVector<Evidence> &some, const QVector<Evidence> &others)
{
    const auto same = [](const Evidence &one, const Evidence &other) { return one.source == other.source; };
    return std::ranges::find_first_of(some, others, same) != some.cend();
}

bool mentions(const QVector<Evidence> &evidence, const QString &name)
{
    constexpr qsizetype kMinNameLength = 4;
    return name.size() >= kMinNameLength && std::ranges::any_of(evidence, [&](const Evidence &each) {
               return each.lines.join(u' ').contains(name);
           });
}

bool citesWorkload(const QVector<Evidence> &evidence, const QString &workload)
{
    const QRegularExpression name(QRegularExpression::escape(workload) + QLatin1String("\\b"));
    return !workload.isEmpty() && std::ranges::any_of(evidence, [&](const Evidence &each) {
        return each.lines.join(u' ').simplified().replace(u' ', u'/').contains(name);
    });
}

void addOnce(QVector<const Fact *> &list, const QVector<const Fact *> &more)
{
    for (const Fact *fact : more) {
        if (list.size() < kMaxEvidenceItems && !list.contains(fact)) {
            list.append(fact);
        }
    }
}

EvalResult unknownWithout(const FactStore &facts, const QString &node, const QStringList &probes)
{
    UnknownReason worst = UnknownReason::None;
    for (const QString &probe : probes) {
        worst = moreActionable(worst, facts.probeReason(node, probe));
    }
    EvalResult unknown;
    unknown.evidenceSet.reason = worst == UnknownReason::None ? UnknownReason::NotCollected : worst;
    unknown.evidenceSet.missing = MissingOutputs({node}, probes);
    unknown.evidenceSet.isProvisional = !facts.incompleteAmong(node, probes).isEmpty();
    return unknown;
}

void EvidenceSet::add(const EvidenceSet &other)
{
    addOnce(facts, other.facts);
    addOnce(others, other.others);
    appendCapped(seen, other.seen);
    appendCapped(findings, other.findings);
    reason = moreActionable(reason, other.reason);
    missing.add(other.missing);
    isProvisional = isProvisional || other.isProvisional;
}

void EvidenceSet::excludeNode(const QString &node)
{
    const auto isOwn = [&node](const Fact *fact) { return fact->source.node == node; };
    facts.removeIf(isOwn);
    others.removeIf(isOwn);
    seen.removeIf([&](const LogEvidence &each) { return each.lines.last().reading->artifact.node == node; });
    findings.removeIf([&](const Finding *each) { return each->node == node; });
    missing = missing.without(node);
}

void NodeResults::add(const QString &node, const EvalResult &answer)
{
    Side &side = m_sides[answer.truth];
    ++side.nodes;
    ++side.reasons[answer.evidenceSet.reason];
    side.evidenceSet.add(answer.evidenceSet);
    m_answers.insert(node, {answer.truth, answer.evidenceSet.reason});
}

void NodeResults::finish()
{
    for (Side &side : m_sides) {
        side.evidenceSet.missing.gather();
    }
}

EvalResult NodeResults::without(const QString &node) const
{
    const auto own = m_answers.constFind(node);
    for (const Truth truth : {Truth::True, Truth::Unknown, Truth::False}) {
        const auto side = m_sides.constFind(truth);
        const bool isOwn = own != m_answers.cend() && own->first == truth;
        if (side == m_sides.cend() || side->nodes == (isOwn ? 1 : 0)) {
            continue;
        }
        EvalResult joined{truth, side->evidenceSet};
        joined.evidenceSet.isProvisional |=
            truth == Truth::Unknown && m_sides.value(Truth::False).evidenceSet.isProvisional;
        if (isOwn) {
            joined.evidenceSet.excludeNode(node);
            joined.evidenceSet.reason = UnknownReason::None;
            for (auto each = side->reasons.cbegin(); each != side->reasons.cend(); ++each) {
                if (each.value() > (each.key() == own->second ? 1 : 0)) {
                    joined.evidenceSet.reason = moreActionable(joined.evidenceSet.reason, each.key());
                }
            }
        }
        return joined;
    }
    return {Truth::False, {}}; // no such node: the condition is false
}

} // namespace gordian
