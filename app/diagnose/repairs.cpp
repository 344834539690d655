// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/repairs.h"

#include "core/fixing/confinement.h"
#include "core/fixing/revision.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "diagnose/fixes.h"
#include "diagnose/rejectedsetting.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

class RepairFiller {
public:
    RepairFiller(RuleEvaluator &eval, const CauseVerdict &cause, const EvidenceSet &evidenceSet)
        : m_eval(eval),
          m_component(cause.component),
          m_node(nodeOfFix(cause, evidenceSet)),
          m_evidenceSet(withObjectOf(cause, evidenceSet))
    {
    }

    const QString &node() const { return m_node; }
    std::optional<KnownRepair> filled(const RepairRule &rule) const;

private:
    EvalResult answerTo(const ExpressionPtr &condition, const EvidenceSet &others) const;
    bool hasEvidence(const QString &text) const;
    std::optional<Change> filled(Change change, const EvidenceSet &evidenceSet) const;
    std::optional<Change> corrected(Change change, const EvidenceSet &evidenceSet) const;

    RuleEvaluator &m_eval;
    QString m_component;
    QString m_node;
    EvidenceSet m_evidenceSet;
};

/// The evidence of the condition hides that of `others`.
EvalResult RepairFiller::answerTo(const ExpressionPtr &condition, const EvidenceSet &others) const
{
    EvalResult answer =
        condition ? m_eval.evaluator().evaluate(condition, m_node) : EvalResult{Truth::True, {}};
    answer.evidenceSet.addOtherKeys(others);
    return answer;
}

/// Whether the node decides some of `text`, and not only the pack.
bool RepairFiller::hasEvidence(const QString &text) const
{
    static const QRegularExpression placeholder(uR"(\{[a-z][\w.-]*\})"_s);
    return m_eval.facts().distribution(m_node).filled(text).contains(placeholder);
}

/// A name that the program no longer has is removed, and a misspelled or former one is renamed.
std::optional<Change> RepairFiller::corrected(Change change, const EvidenceSet &evidenceSet) const
{
    if (evidenceSet.seen.isEmpty()) {
        return std::nullopt;
    }
    static const QRegularExpression prefix(uR"(\A(?:-+|.*[. ]))"_s);
    const QString dashes = change.object.kind == ObjectKind::Flag ? u"--"_s : QString();
    const QString key = QString(change.object.name).remove(prefix);
    const auto found = classifyRejected(m_eval.facts().knowledge().settings(),
                                        evidenceSet.seen.first().lines.last().reading->artifact.probe, key);
    // Go's own flag package prints one dash, however many there were.
    change.object.name = dashes.isEmpty() ? change.object.name : dashes + key;
    change.operation = found.contains(u"obsolete"_s) ? Operation::Remove : Operation::Rename;
    change.value = change.operation == Operation::Remove ? QString() : dashes + found.value(u"corrected"_s);
    return found.isEmpty() ? std::nullopt : std::optional(change);
}

std::optional<Change> RepairFiller::filled(Change change, const EvidenceSet &evidenceSet) const
{
    const bool isCorrection = change.operation == Operation::Rename && change.value.isEmpty();
    const bool isNamedByNode = hasEvidence(change.object.name);
    const TextRenderer &renderer = m_eval.textRenderer();
    for (QString *text : {&change.object.name, &change.object.in, &change.value, &change.current}) {
        const auto plain = renderer.fillPlain(*text, m_node, m_component, evidenceSet);
        if (!plain || (text != &change.value && !renderer.missingPrerequisite(*text, m_node).isEmpty())) {
            return std::nullopt;
        }
        *text = *plain;
    }
    change.node = m_node;
    if (isCorrection) {
        return corrected(change, evidenceSet);
    }
    const bool isSetting =
        change.object.kind == ObjectKind::Setting || change.object.kind == ObjectKind::Flag;
    return isSetting && isNamedByNode
            && tableProtecting(change.object.name, m_eval.facts().knowledge().settings())
        ? std::nullopt
        : std::optional(change);
}

std::optional<KnownRepair> RepairFiller::filled(const RepairRule &rule) const
{
    const EvalResult applies = answerTo(rule.condition, m_evidenceSet);
    KnownRepair repair;
    for (const ChangeRule &each : applies.truth == Truth::True ? rule.changes : QVector<ChangeRule>()) {
        const EvalResult answer = answerTo(each.condition, applies.evidenceSet);
        if (answer.truth == Truth::False) {
            continue;
        }
        const auto change =
            answer.truth == Truth::True ? filled(each.change, answer.evidenceSet) : std::nullopt;
        if (!change) {
            return std::nullopt;
        }
        repair.changes << *change;
        if (hasEvidence(each.change.value) && change->value.startsWith(u'/')) {
            repair.pathValues << change->value;
        }
    }
    return repair.changes.isEmpty() ? std::nullopt : std::optional(repair);
}

} // namespace

KnownRepair repairFor(RuleEvaluator &eval, const CauseVerdict &cause, const QString &rule,
                      const QVector<RepairRule> &repairs, const EvidenceSet &evidenceSet)
{
    if (repairs.isEmpty() || reliesOnTenantText(eval.facts(), cause)) {
        return {};
    }
    const RepairFiller filler(eval, cause, evidenceSet);
    if (filler.node().isEmpty()
        || anyGlobMatches(eval.facts().distribution(filler.node()).exemptions, u"fix:"_s + rule)) {
        return {};
    }
    for (const RepairRule &each : repairs) {
        if (auto repair = filler.filled(each)) {
            repair->revision = revisionOf(rule, mapped(each.changes, &ChangeRule::change));
            return *repair;
        }
    }
    return {};
}

} // namespace gordian
