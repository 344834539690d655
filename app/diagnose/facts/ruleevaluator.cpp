// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/ruleevaluator.h"

#include "core/overallhealth.h"
#include "core/text/glob.h"
#include "diagnose/facts/outputstatus.h"

#include <algorithm>

namespace gordian {

namespace {

bool hasRole(const Component &component, NodeRole role)
{
    if (component.roles.isEmpty() || role == NodeRole::Unknown) {
        return true;
    }
    return component.roles.contains(role == NodeRole::ControlPlane ? QStringLiteral("control-plane")
                                                                   : QStringLiteral("worker"));
}

Finding undecidedFinding(const Check &check, const QString &node)
{
    Finding finding;
    finding.id = check.id;
    finding.node = node;
    finding.component = check.component;
    return finding;
}

} // namespace

bool reliesOnTenantText(const FactStore &facts, const CauseVerdict &cause)
{
    return facts.tenantTextFor(cause.component) == TenantText::Included
        && std::ranges::any_of(cause.proof + cause.supports,
                               [&](const Evidence &each) { return facts.isTenantText(each.source); });
}

bool hasObjectFromTenantText(const FactStore &facts, const CauseVerdict &cause)
{
    const ObjectRef &object = cause.fault.object;
    return reliesOnTenantText(facts, cause)
        && std::ranges::none_of(cause.proof + cause.supports, [&](const Evidence &each) {
               const QString text = u' ' + each.lines.join(u' ') + u' ';
               return !facts.isTenantText(each.source) && text.contains(u' ' + object.name + u' ')
                   && (text.contains(object.in) || each.source.section.contains(object.in));
           });
}

RuleEvaluator::RuleEvaluator(const FactStore &facts)
    : m_facts(facts),
      m_log(facts, TenantText::Excluded, std::bind_front(&RuleEvaluator::holds, this)),
      m_workloadLog(facts, TenantText::Included, std::bind_front(&RuleEvaluator::holds, this)),
      m_evaluator(facts, m_log, std::bind_front(&RuleEvaluator::finding, this)),
      m_workloadEvaluator(facts, m_workloadLog, std::bind_front(&RuleEvaluator::finding, this)),
      m_textRenderer(facts, m_log)
{
    for (const Check &check : facts.knowledge().checks()) {
        if (check.before.isEmpty()) {
            m_checks[check.component].append(&check);
        }
    }
}

bool RuleEvaluator::holds(const ExpressionPtr &condition, const QString &node)
{
    return m_evaluator.evaluate(condition, node).truth == Truth::True;
}

Truth RuleEvaluator::isPresent(const QString &node, const Component &component)
{
    const QString key = keyOf(node, component.id);
    const auto known = m_present.constFind(key);
    if (known != m_present.cend()) {
        return *known;
    }
    const NodeRecord *record = m_facts.record(node);
    Truth present = Truth::True;
    if ((component.scope == Scope::Cluster) != node.isEmpty()
        || (record && !hasRole(component, record->node.role))) {
        present = Truth::False;
    } else if (component.presentIf) {
        present = m_evaluator.evaluate(component.presentIf, node).truth;
    }
    m_present.insert(key, present);
    return present;
}

const Finding *RuleEvaluator::finding(const QString &node, const QString &checkId)
{
    const QString key = keyOf(node, checkId);
    const auto known = m_evaluated.find(key);
    if (known != m_evaluated.end()) {
        return known->second ? &known->second->finding : nullptr;
    }
    const Check *check = m_facts.knowledge().check(checkId);
    const Component *component = check ? m_facts.knowledge().component(check->component) : nullptr;
    if (!component || isPresent(node, *component) == Truth::False
        || anyGlobMatches(m_facts.distribution(node).exemptions, checkId)) {
        return nullptr;
    }
    // Set first: a cycle in a user's own pack, though lint rejects it, must not hang the process.
    m_evaluated[key] = nullptr;
    auto result = std::make_unique<EvaluatedCheck>();
    result->healthyCheck = check->healthyCheck;
    if (!copyEvaluated(node, *check, *result)) {
        result->finding = eval(node, *check, &result->missing);
    }
    return &(m_evaluated[key] = std::move(result))->finding;
}

/// An unknown finding on a silent node applies to all similar ones; only the name differs.
bool RuleEvaluator::copyEvaluated(const QString &node, const Check &check, EvaluatedCheck &result)
{
    const QString representative = m_facts.representative(node);
    const Finding *same = representative == node ? nullptr : finding(representative, check.id);
    if (!same || same->health != Health::Unknown || !same->says.isEmpty()) {
        return false;
    }
    result.finding = *same;
    result.finding.node = node;
    result.finding.title = m_textRenderer.fill(check.title, node, check.component, {});
    return true;
}

/// Some of these outputs end midway. Pasted text always does.
bool RuleEvaluator::wasTruncated(const QString &node, const MissingOutputs &missing) const
{
    const QStringList probes = missing.probes();
    return m_facts.isQueried(node) && std::ranges::any_of(probes, [&](const QString &probe) {
               const ParsedArtifact *reading = m_facts.reading(node, probe);
               const Probe *declared = m_facts.knowledge().probe(probe);
               return reading && outputStatusOf(reading->artifact, declared) == Answer::Part
                   && (reading->artifact.state == ArtifactState::TimedOut
                       || isCapped(reading->artifact, declared));
           });
}

/// A preflight check lists all of its blockers or warnings, so that fixing one does not reveal the next.
static void addOutcome(Finding *result, const LocalizedText &added, const QVector<Evidence> &evidence)
{
    // Both texts may have the same placeholder.
    const QString suffix = QString::number(result->says.values.size());
    for (auto [language, text] : result->says.byLanguage.asKeyValueRange()) {
        QString sentence = added.byLanguage.value(language, added.byLanguage.value(QStringLiteral("en")));
        for (const auto &[name, value] : added.values.asKeyValueRange()) {
            sentence.replace(u'{' + name + u'}', u'{' + name + suffix + u'}');
            result->says.values.insert(name + suffix, value);
        }
        text += QLatin1String(". ") + sentence;
    }
    result->evidence += evidence;
}

/// Incomplete output can show a fault, but cannot rule one out. Returns whether the answer became unknown for
/// that reason.
static bool withdrawIfIncomplete(EvalResult *answer, bool isForHealthyOutcome)
{
    const bool rulesOutFault = (answer->truth == Truth::True) == isForHealthyOutcome;
    if (!answer->evidenceSet.isProvisional || !rulesOutFault) {
        return false;
    }
    answer->truth = Truth::Unknown;
    return true;
}

/// A check that says why a component cannot start is only a warning while that component runs and is healthy.
bool RuleEvaluator::isContradicted(const Check &check, const QString &node)
{
    const ExpressionPtr &runningIf = m_facts.knowledge().component(check.component)->runningIf;
    return check.stopsComponent && check.before.isEmpty() && runningIf && holds(runningIf, node);
}

Finding RuleEvaluator::eval(const QString &node, const Check &check, MissingOutputs *missing)
{
    Finding result = undecidedFinding(check, node);
    result.title = m_textRenderer.fill(check.title, node, check.component, {});
    const auto conclude = [&](const Outcome &outcome, const EvidenceSet &evidenceSet) {
        result.health = outcome.health == Health::Failed && isContradicted(check, node) ? Health::Degraded
                                                                                        : outcome.health;
        result.says = m_textRenderer.fill(outcome.says, node, check.component, evidenceSet);
        result.evidence = m_textRenderer.evidence(evidenceSet);
        result.reason = result.health == Health::Unknown ? UnknownReason::Unparsable : UnknownReason::None;
        return result;
    };
    EvidenceSet unknowns;
    EvidenceSet against;
    bool isListing = false;
    bool unknown = false;
    bool mayBeHealthy = false; // truncated output may have shown it
    bool mayBeFaulty = false; // incomplete output may have shown it
    for (const Outcome &outcome : check.outcomes) {
        EvalResult answer = evaluator(check.component).evaluate(outcome.condition, node);
        const bool isHealthy = outcome.health == Health::Healthy;
        mayBeFaulty = withdrawIfIncomplete(&answer, isHealthy) || mayBeFaulty;
        if (isHealthy && mayBeFaulty && answer.truth == Truth::True && !isListing) {
            break;
        }
        if (answer.truth == Truth::True && isFaulty(outcome.health) && m_log.hasStopped(answer.evidenceSet)) {
            continue;
        }
        if (isListing) {
            if (answer.truth == Truth::True && outcome.health == result.health) {
                addOutcome(&result,
                           m_textRenderer.fill(outcome.says, node, check.component, answer.evidenceSet),
                           m_textRenderer.evidence(answer.evidenceSet));
            }
        } else if (answer.truth == Truth::True && !(mayBeHealthy && outcome.health != Health::Healthy)) {
            conclude(outcome, answer.evidenceSet);
            isListing = !check.before.isEmpty() && isFaulty(outcome.health);
            if (!isListing) {
                return result;
            }
        }
        // A fault that was held back for mayBeHealthy must not give way to a later healthy outcome.
        mayBeFaulty = mayBeFaulty || (answer.truth == Truth::True && isFaulty(outcome.health));
        unknown = unknown || answer.truth != Truth::False;
        mayBeHealthy = mayBeHealthy
            || (isHealthy && answer.truth == Truth::Unknown
                && wasTruncated(node, answer.evidenceSet.missing));
        (answer.truth == Truth::Unknown ? unknowns : against).add(answer.evidenceSet);
    }
    if (isListing) {
        return result;
    }
    if (unknown) {
        result.health = Health::Unknown;
        result.reason =
            unknowns.reason == UnknownReason::None ? UnknownReason::NotCollected : unknowns.reason;
        *missing = unknowns.missing;
        return result;
    }
    return conclude(check.otherwise, against);
}

void RuleEvaluator::evaluateComponent(const QString &node, const Component &component)
{
    const Truth present = isPresent(node, component);
    if (present == Truth::False) {
        return;
    }
    QVector<const EvaluatedCheck *> found;
    for (const Check *check : m_checks.value(component.id)) {
        if (finding(node, check->id)) {
            found.append(m_evaluated.at(keyOf(node, check->id)).get());
        }
    }
    const bool tells = std::any_of(found.cbegin(), found.cend(), [](const EvaluatedCheck *each) {
        return each->finding.health != Health::Unknown;
    });
    if (present == Truth::Unknown && !tells) {
        return;
    }
    m_all += found;
    m_componentResults.insert(keyOf(node, component.id), found);
}

const QVector<const EvaluatedCheck *> &RuleEvaluator::all()
{
    if (!m_complete) {
        m_complete = true;
        for (const QString &node : m_facts.nodes() + QStringList{QString()}) {
            for (const Component &component : m_facts.knowledge().components()) {
                evaluateComponent(node, component);
            }
        }
    }
    return m_all;
}

bool RuleEvaluator::isStatusOnly(const Finding &finding) const
{
    const Check *check = m_facts.knowledge().check(finding.id);
    return check && check->state;
}

void RuleEvaluator::add(const Finding &finding)
{
    all();
    const EvaluatedCheck *added = (m_evaluated[keyOf(finding.node, finding.id)] =
                                       std::make_unique<EvaluatedCheck>(EvaluatedCheck{finding, {}, false}))
                                      .get();
    QVector<const EvaluatedCheck *> &others = m_componentResults[keyOf(finding.node, finding.component)];
    m_all.insert(others.isEmpty() ? m_all.size() : m_all.indexOf(others.last()) + 1, added);
    others.append(added);
}

QVector<const EvaluatedCheck *> RuleEvaluator::of(const QString &node, const QString &component)
{
    all();
    return m_componentResults.value(keyOf(node, component));
}

} // namespace gordian
