// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/grading/grading.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "diagnose/facts/evidenceset.h"
#include "diagnose/grading/candidate.h"
#include "diagnose/grading/causalchain.h"
#include "diagnose/vertices.h"
#include "knowledge/expressions.h"

#include <algorithm>
#include <array>

namespace gordian {

namespace {

constexpr double kMinEvidence = 1; // two hints

/// Two causes that point to the same object on one node are one fault. An API object is on every node,
/// also one that the first cause was only traced to.
bool haveSameObject(const CauseVerdict &one, const CauseVerdict &other)
{
    const ObjectRef &object = other.fault.object;
    const bool isShared = object.kind == ObjectKind::ApiObject && one.id != other.id;
    const bool isSame =
        object == one.fault.object && !one.fault.actual.isEmpty() && one.fault.actual == other.fault.actual;
    return !object.name.isEmpty()
        && (isShared ? isSame || one.fault.related == object.name : isSame && one.node == other.node);
}

/// Whether the setting of `traced` was found by a part of the object's name alone, such as the registry of an
/// image. It is then about another object.
bool sharesOnlyAPart(const QString &object, const Candidate &traced)
{
    return !traced.object.isEmpty() && object.contains(traced.object)
        && traced.setting.contains(traced.object) && !traced.setting.contains(object);
}

/// Whether `later` names a field of the object that `first` only names, and unlike it has a fix.
bool fixesSameObject(const CauseVerdict &first, const CauseVerdict &later)
{
    return !first.hasRepair() && first.recovery.isEmpty() && later.hasRepair()
        && later.fault.object.kind == ObjectKind::ApiField && later.confidence == Confidence::Confirmed
        && !first.fault.object.name.isEmpty()
        && later.fault.object.in.section(u' ', -1) == first.fault.object.name;
}

/// A check of all workloads names neither the namespace nor the faulty value of this cause.
bool isAboutOthers(const Finding &check, const Hypothesis &cause)
{
    const QString text = check.says.in({});
    const QString workload = cause.isApiObject && cause.symptom ? cause.symptom->workload : QString();
    const QString &actual = cause.verdict.fault.actual;
    return workload.contains(u'/') && check.component == cause.verdict.component
        && !text.contains(workload.section(u'/', 0, 0) + u'/') && (actual.isEmpty() || !text.contains(actual))
        && !text.contains(cause.verdict.fault.object.name);
}

/// Whether the signature or fact `id` makes the condition true by itself.
bool suffices(const QString &id, const ExpressionPtr &condition)
{
    return condition->kind == Expression::Kind::Any
        ? std::ranges::any_of(condition->children, [&](const auto &each) { return suffices(id, each); })
        : condition->id == id;
}

/// For each signature or fact, the cause that it speaks for in particular: the only one that has it among its
/// signs, or else the only one that needs nothing beside it.
QHash<QString, QString> ownersOfSigns(const KnowledgeBase &knowledge)
{
    QHash<QString, QSet<QString>> users;
    QHash<QString, QSet<QString>> soleUsers;
    for (const CauseRule &rule : knowledge.causes()) {
        for (const WeightedCondition &each : rule.supports) {
            forEachLeaf(each.condition, [&](const Expression &leaf) {
                users[leaf.id].insert(rule.id);
                if (suffices(leaf.id, each.condition)) {
                    soleUsers[leaf.id].insert(rule.id);
                }
            });
        }
    }
    QHash<QString, QString> owners;
    for (const auto &[sign, causes] : users.asKeyValueRange()) {
        if (const QSet<QString> claiming = soleUsers.value(sign, causes); claiming.size() == 1) {
            owners.insert(sign, *claiming.begin());
        }
    }
    return owners;
}

class Grader {
public:
    Grader(const FactStore &facts, const Impact &impact, Diagnosis &diagnosis)
        : m_facts(facts),
          m_impact(impact),
          m_diagnosis(diagnosis),
          m_ownersOfSigns(ownersOfSigns(facts.knowledge()))
    {
    }
    QVector<Finding> run(const Hypotheses &hypotheses);
    QVector<CauseVerdict> leadsAmong(const Hypotheses &hypotheses) const;
    decltype(Graded::outages) outages() const;

private:
    bool isWorkload(const Candidate &candidate) const
    {
        return m_facts.knowledge().component(candidate.verdict.component)->tenant;
    }
    auto sortKey(const Candidate &candidate) const;
    bool isOwnSymptom(const Candidate &candidate, const Symptom &symptom) const;
    QVector<const Symptom *> explainedBy(const Candidate &candidate) const;
    bool isCredibleFailure(const Candidate &candidate, const Symptom &symptom) const;
    Candidate link(const Hypothesis &hypothesis) const;
    double evidenceIn(const Sign &sign, const QString &cause) const;
    bool lacksEvidence(const Hypothesis &hypothesis) const;
    bool covers(const Candidate &better, const Candidate &other) const;
    bool coversKnownCause(const Candidate &better, const Candidate &other) const;
    void dismiss(const Candidate &candidate, DismissalReason why, const QString &by = {});
    void select(Candidate candidate);
    QVector<const Symptom *> attributedTo(const Candidate &candidate) const;
    CauseVerdict verdictOf(const Candidate &candidate) const;
    QVector<Finding> errorFindings();

    const FactStore &m_facts;
    const Impact &m_impact;
    Diagnosis &m_diagnosis;
    QHash<QString, QString> m_ownersOfSigns;
    QVector<Candidate> m_selected;
};

/// Lower comes first. Each criterion carries the reason that is shown when it decides.
auto Grader::sortKey(const Candidate &candidate) const
{
    using enum Precedence;
    const CauseVerdict &verdict = candidate.verdict;
    const bool byIndicators = candidate.source == Hypothesis::Source::IndicatorsOfCause;
    return std::to_array<std::pair<double, Precedence>>({
        {candidate.isPossible(), HigherConfidence},
        {!candidate.isLinked && !candidate.isCircumstantial, ExplainsMore},
        {!candidate.explainsOutage, ExplainsMore},
        {isWorkload(candidate) && (m_facts.isQueried(verdict.node) || reliesOnTenantText(m_facts, verdict)),
         Deeper},
        {candidate.isDownstream, NotAConsequence},
        {int(candidate.source), MoreEvidence},
        {candidate.isConsequence, NotAConsequence},
        {int(grade(candidate)), HigherConfidence},
        {byIndicators ? -verdict.weight : 0, MoreEvidence},
        {candidate.symptom && !candidate.symptom->isDown(), Deeper},
        {-double(std::ranges::count_if(candidate.explained, &Symptom::isDown)), ExplainsMore},
        {byIndicators ? 0 : -double(m_impact.of(candidate.broken).size()), Deeper},
        {-verdict.weight, MoreEvidence},
        {m_facts.knowledge().component(verdict.component)->layer, Deeper},
        {double(m_facts.placeOf(verdict.node)), Order},
    });
}

/// It is the hypothesis's own symptom, wherever it lies in the graph.
bool Grader::isOwnSymptom(const Candidate &candidate, const Symptom &symptom) const
{
    // That a component is down is a weak sign of many causes, and links none of them.
    const bool sharesEvidence = overlap(symptom.finding.evidence, candidate.evidence())
        && (!symptom.isDown() || !candidate.isCircumstantial);
    const QByteArrayView line = isWorkload(candidate) && symptom.error ? symptom.error->line.text : "";
    return sharesEvidence || &symptom == candidate.symptom
        || (candidate.symptom && !symptom.workload.isEmpty()
            && symptom.workload == candidate.symptom->workload)
        || mentions(candidate.evidence(), m_facts.pods().objectIn(line).section(u' ', -1))
        || (candidate.rule && anyGlobMatches(candidate.rule->explains, symptom.finding.id));
}

QVector<const Symptom *> Grader::explainedBy(const Candidate &candidate) const
{
    const CauseVerdict &verdict = candidate.verdict;
    const bool isFromTenant = reliesOnTenantText(m_facts, verdict);
    const bool isOneWorkload = isWorkload(candidate) && (isFromTenant || m_facts.isQueried(verdict.node));
    QVector<const Symptom *> explained = m_impact.symptomsIn(m_impact.of(candidate.broken));
    explained.removeIf([&](const Symptom *each) {
        return isOneWorkload && (!each->check || isAboutOthers(each->finding, candidate));
    });
    // A pasted table can show several workloads that fail, each for its own reason.
    const auto isCited = [&](const Symptom *each) {
        return citesWorkload(candidate.evidence(), each->workload.section(u' ', 0, 0).section(u'/', 1));
    };
    if (isWorkload(candidate) && std::ranges::any_of(explained, isCited)) {
        explained.removeIf([&](const Symptom *each) { return !each->workload.isEmpty() && !isCited(each); });
    }
    for (const QString &node :
         isOneWorkload || verdict.node.isEmpty() ? m_facts.nodes() : QStringList{verdict.node}) {
        for (const Symptom *each : m_impact.symptomsOn(node)) {
            if (!explained.contains(each) && isOwnSymptom(candidate, *each)) {
                explained.append(each);
            }
        }
    }
    explained.removeIf(
        [&](const Symptom *each) { return isFromTenant && each->finding.component != verdict.component; });
    return explained;
}

/// A pod can print any component's error. Unlike its status, that says nothing about a cause in the cluster.
bool Grader::isCredibleFailure(const Candidate &candidate, const Symptom &symptom) const
{
    const bool isTenantClaim = symptom.error && symptom.error->errorPattern
        && symptom.error->errorPattern->kind == ErrorPattern::Kind::Malfunction
        && m_facts.isTenantText(symptom.error->line.source);
    return symptom.isFailure() && (isWorkload(candidate) || !isTenantClaim);
}

Candidate Grader::link(const Hypothesis &hypothesis) const
{
    Candidate result{hypothesis, {}};
    if (const QVector<Evidence> &proof = result.verdict.proof;
        !proof.isEmpty() && std::ranges::count(proof, Basis::Inferred, &Evidence::basis) == proof.size()) {
        result.basis = Basis::Inferred;
    }
    result.explained = explainedBy(result);
    const QString &node = result.verdict.node;
    // An unrecognized error in a text could have any cause.
    const auto links = [&](const Symptom *each) {
        return isCredibleFailure(result, *each) && (result.isObserved() || !each->isUnrecognized());
    };
    const auto isError = [&](const QString &id) {
        return m_facts.knowledge().signature(id.section(u'/', -1))->health == Health::Failed;
    };
    result.isLinked = result.hasOwnError || std::ranges::any_of(result.explained, links)
        || (m_facts.isExcerpt(node) && std::ranges::any_of(result.verdict.silences, isError));
    result.isCircumstantial |= std::ranges::any_of(
        result.explained, [&](const Symptom *each) { return hasNewerReason(*each, result); });
    result.isCircumstantial |=
        result.isStale && !result.hasOwnError && std::ranges::none_of(result.explained, &Symptom::check);
    result.isConsequence = result.symptom && m_impact.isSecondary(*result.symptom);
    result.explainsOutage = std::ranges::any_of(result.explained, [&](const Symptom *each) {
        return each->isDown() && m_facts.isQueried(node.isEmpty() ? each->finding.node : node);
    });
    result.isCircumstantial |=
        !result.isLinked && result.source == Hypothesis::Source::IndicatorsOfCause && m_facts.isPasted(node);
    return result;
}

/// How far a sign tells its cause from others. That something is down does not, and neither does a hint that
/// other causes claim too. Healthy clusters also have warnings, so one of those is too little.
double Grader::evidenceIn(const Sign &sign, const QString &cause) const
{
    const EvidenceSet &shown = sign.evidenceSet;
    if (sign.weight >= kMinEvidence) {
        const auto saysWhy = [&](const Finding *each) {
            const Check *check = m_facts.knowledge().check(each->id);
            return check && !check->state;
        };
        return shown.seen.isEmpty() && shown.facts.isEmpty() && std::ranges::none_of(shown.findings, saysWhy)
            ? 0
            : sign.weight;
    }
    const auto isOwn = [&](const LogEvidence &each) {
        return m_ownersOfSigns.value(each.signature->id) == cause;
    };
    const auto isOwnError = [&](const LogEvidence &each) {
        return isOwn(each) && each.signature->health == Health::Failed;
    };
    if (std::ranges::any_of(shown.seen, isOwnError)) {
        return kMinEvidence;
    }
    const bool isOwnHint =
        sign.weight >= kMinEvidence / 2 && !shown.seen.isEmpty() && std::ranges::all_of(shown.seen, isOwn);
    return isOwnHint ? sign.weight : 0;
}

/// Even a possible cause must quote something that speaks for it in particular.
bool Grader::lacksEvidence(const Hypothesis &hypothesis) const
{
    if (!hypothesis.isCircumstantial || hypothesis.source != Hypothesis::Source::IndicatorsOfCause) {
        return false;
    }
    double evidence = 0;
    for (const Sign &each : hypothesis.signs) {
        evidence += evidenceIn(each, hypothesis.verdict.id);
    }
    return hypothesis.verdict.supports.isEmpty() || evidence < kMinEvidence;
}

QVector<CauseVerdict> Grader::leadsAmong(const Hypotheses &hypotheses) const
{
    QMultiMap<double, CauseVerdict> byWeight;
    for (const Hypothesis &each : hypotheses.candidates) {
        const CauseVerdict &cause = each.verdict;
        const auto isOwnWarning = [&](const LogEvidence &line) {
            return m_ownersOfSigns.value(line.signature->id) == cause.id
                && line.signature->health != Health::Healthy;
        };
        double weight = 0;
        for (const Sign &sign : each.signs) {
            weight += std::ranges::any_of(sign.evidenceSet.seen, isOwnWarning) ? sign.weight : 0;
        }
        if (weight > 0 && lacksEvidence(each) && hypotheses.settledBy(cause.node, cause.id).isEmpty()) {
            byWeight.insert(-weight, cause);
        }
    }
    return byWeight.values();
}

bool Grader::coversKnownCause(const Candidate &better, const Candidate &other) const
{
    // Text that a tenant can write must not demote a cause about the cluster.
    if (!isWorkload(other) && reliesOnTenantText(m_facts, better.verdict)) {
        return false;
    }
    const auto isExplained = [&](const Symptom *each) {
        // A tenant must not be able to add a cause about the cluster by breaking a pod.
        return !each->isFailure() || better.explained.contains(each)
            || (!isWorkload(other) && m_facts.isTenantText(each->finding.evidence.value(0).source));
    };
    const bool isReached = m_impact.of(better.broken).contains(other.vertex())
        || std::ranges::any_of(other.explained,
                               [&](const Symptom *each) { return isCredibleFailure(other, *each); });
    // The pod of a component is also in the list of workloads.
    if (isWorkload(other) && !isWorkload(better)
        && std::ranges::any_of(better.explained, [&](const Symptom *each) {
               return each->finding.component != other.verdict.component
                   && (isOwnSymptom(other, *each) || citesWorkload(other.verdict.proof, each->workload));
           })) {
        return true;
    }
    return !other.isObserved() && better.verdict.id != other.verdict.id && isReached
        && std::ranges::all_of(other.explained, isExplained);
}

/// One fault never gives two causes, and a second fault must be observed to count as one.
bool Grader::covers(const Candidate &better, const Candidate &other) const
{
    const bool isSameId = better.verdict.id == other.verdict.id;
    if (better.isPossible() || !better.isLinked) {
        return isSameId && better.verdict.node == other.verdict.node;
    }
    if (haveSameObject(better.verdict, other.verdict) && !isWorkload(better)) {
        return true;
    }
    if (isWorkload(better) && better.symptom && other.symptom && !other.symptom->workload.isEmpty()
        && !better.symptom->workload.isEmpty()) {
        return better.symptom->workload == other.symptom->workload
            || mentions(better.settingEvidence, other.symptom->workload + u' ')
            || overlap(better.settingEvidence, other.settingEvidence)
            || (!other.object.isEmpty() && better.object == other.object);
    }
    if (other.rule) {
        return coversKnownCause(better, other);
    }
    if (overlap(better.evidence(), other.verdict.proof + other.settingEvidence)
        || (!(isSameId && other.explainsOutage) && (!isWorkload(better) || isWorkload(other))
            && mentions(better.evidence(), other.object))) {
        return true;
    }
    const bool isBareCheck =
        !other.symptom->error && !other.symptom->isDown() && better.verdict.node == other.verdict.node;
    return (isBareCheck || better.explained.contains(other.symptom))
        && (other.source != Hypothesis::Source::Dependency || better.vertex() == other.vertex());
}

void Grader::dismiss(const Candidate &candidate, DismissalReason why, const QString &by)
{
    if (const CauseVerdict &verdict = candidate.verdict; candidate.rule) {
        m_diagnosis.dismissed.append({verdict.id, verdict.node, verdict.component, why, by, verdict.title,
                                      verdict.proof + verdict.supports, verdict.contradicts,
                                      verdict.decidedBy});
    }
}

void Grader::select(Candidate candidate)
{
    const auto better =
        std::ranges::find_if(m_selected, [&](const Candidate &each) { return covers(each, candidate); });
    if (better == m_selected.end()
        || (candidate.rule && !better->isObserved() && better->source != Hypothesis::Source::ProofOfCause)) {
        candidate.isAlternative = better != m_selected.end();
        m_selected.append(candidate);
        return;
    }
    dismiss(candidate, DismissalReason::Covered, better->verdict.id);
    if (haveSameObject(better->verdict, candidate.verdict)) {
        better->broken += candidate.broken;
        std::ranges::copy_if(
            candidate.explained, std::back_inserter(better->explained),
            [known = better->explained](const Symptom *each) { return !known.contains(each); });
    }
    if (!candidate.symptom || candidate.isPossible()
        || (isWorkload(*better) != isWorkload(candidate)
            && (isWorkload(*better) || !mentions(better->evidence(), candidate.object)
                || m_facts.isTenantText(candidate.verdict.proof.value(0).source)))) {
        return;
    }
    if (!better->explained.contains(candidate.symptom)) {
        better->explained.append(candidate.symptom);
    }
    const bool isSameObject = mentions(better->evidence(), candidate.object);
    better->isApiObject |= candidate.isApiObject && candidate.isObserved() && better->rule && isSameObject;
    // A known cause explains the fault; tracing its symptom finds the line to change.
    const bool isRelated = isSameObject || overlap(better->evidence(), candidate.evidence());
    // An API object that is only suspected would read as part of a confirmed cause.
    const bool isGuess = candidate.isApiObject && !candidate.isObserved() && better->isObserved();
    const bool isSameFault = !isGuess && !sharesOnlyAPart(better->verdict.fault.object.name, candidate)
        && (candidate.vertex() == better->vertex()
            || (!candidate.isConsequence && (!better->isObserved() || isRelated)));
    const QString file = candidate.settingEvidence.value(0).source.section;
    const auto isSameFile = [&](const Evidence &in) { return !file.isEmpty() && in.source.section == file; };
    for (Candidate &each : m_selected) {
        const bool isAffected = &each == &*better
            || (each.vertex() == candidate.vertex() && std::ranges::any_of(each.verdict.proof, isSameFile));
        if (isAffected && each.setting.isEmpty() && isSameFault) {
            each.setting = candidate.setting;
            each.settingEvidence = candidate.settingEvidence;
        }
    }
}

/// A symptom that several root causes can reach belongs to the nearest.
QVector<const Symptom *> Grader::attributedTo(const Candidate &candidate) const
{
    QVector<const Symptom *> symptoms = candidate.explained;
    symptoms.removeIf([&](const Symptom *symptom) {
        const auto distance = [&](const Candidate &from) {
            return std::pair(from.verdict.node != symptom->finding.node && !symptom->isClusterWide,
                             from.vertex() == symptom->vertex() ? 0 : m_impact.of({from.vertex()}).size());
        };
        const auto isNearer = [&](const Candidate &other) {
            return other.verdict.id != candidate.verdict.id && other.isLinked && !other.isPossible()
                && other.explained.contains(symptom)
                && (isOwnSymptom(other, *symptom)
                    || (!isWorkload(other) && distance(other) < distance(candidate)));
        };
        return !candidate.isPossible() && std::ranges::any_of(m_selected, isNearer)
            && !isOwnSymptom(candidate, *symptom);
    });
    return symptoms.isEmpty() ? candidate.explained : symptoms;
}

CauseVerdict Grader::verdictOf(const Candidate &candidate) const
{
    CauseVerdict verdict = candidate.verdict;
    // A fix runs on a node, and the next command for an excerpt is chosen by its node.
    if (candidate.isApiObject && verdict.fixes.isEmpty() && !m_facts.isExcerpt(verdict.node)) {
        verdict.node.clear();
    }
    verdict.confidence = grade(candidate);
    verdict.isOtherIssue = !candidate.isLinked && verdict.confidence != Confidence::Possible;
    const QVector<const Symptom *> symptoms = attributedTo(candidate);
    for (const Symptom *each : symptoms) {
        verdict.explains.append(each->id());
    }
    if (verdict.confidence == Confidence::Possible) {
        verdict.sentence = candidate.rule ? verdict.title : verdict.sentence;
        verdict.supports = std::exchange(verdict.proof, {}) + verdict.supports;
        verdict.fixes.clear();
        verdict.isRecoveryNext = false;
        return verdict;
    }
    if (candidate.isLinked) {
        verdict.chain = causalChain(candidate, symptoms, m_impact);
        verdict.chain.first().node = verdict.node;
    }
    // The headline must be the first thing that the proof shows.
    if (!candidate.objectEvidence.isEmpty() && !overlap(verdict.proof, candidate.objectEvidence)) {
        verdict.supports.removeIf(
            [&](const Evidence &each) { return overlap(candidate.objectEvidence, {each}); });
        verdict.proof = candidate.objectEvidence + verdict.proof;
    }
    for (const Evidence &each : candidate.settingEvidence) {
        if (!overlap(verdict.proof + verdict.supports, {each})) {
            (candidate.rule ? verdict.supports : verdict.proof).append(each);
        }
    }
    if (const QString setting = shortenMessage(candidate.setting);
        !verdict.sentence.in({}).contains(setting) && !verdict.fault.mentions(setting)) {
        verdict.fault.related = setting;
    }
    if (!candidate.objectComponent.isEmpty()) {
        verdict.component = candidate.objectComponent;
        if (!verdict.chain.isEmpty()) {
            verdict.chain.first().component = verdict.component;
        }
    }
    return verdict;
}

/// While one component is down, all its clients log errors. Reporting each would bury the failure.
QVector<Finding> Grader::errorFindings()
{
    QSet<const Symptom *> traced;
    QSet<const Symptom *> hidden;
    for (const Candidate &each : std::as_const(m_selected)) {
        if (!each.isPossible()) {
            traced.insert(each.symptom);
            hidden += std::ranges::any_of(each.explained, &Symptom::isDown)
                ? QSet(each.explained.cbegin(), each.explained.cend())
                : QSet<const Symptom *>();
        }
    }
    const auto isHidden = [&](const Symptom *each) {
        return !traced.contains(each) && (hidden.contains(each) || m_impact.isSecondary(*each));
    };
    for (Candidate &each : m_selected) {
        each.explained.removeIf([&](const Symptom *one) { return !one->check && isHidden(one); });
    }
    QVector<Finding> findings;
    for (const QString &node : m_facts.nodes()) {
        for (const Symptom *each : m_impact.symptomsOn(node)) {
            if (!isHidden(each) && (!each->check || (each->quotedError && !traced.contains(each)))) {
                findings.append(each->quotedError.value_or(each->finding));
            }
        }
    }
    return findings;
}

QVector<Finding> Grader::run(const Hypotheses &hypotheses)
{
    QVector<Candidate> candidates;
    for (const Hypothesis &hypothesis : hypotheses.candidates) {
        if (lacksEvidence(hypothesis)) {
            continue;
        }
        const Candidate candidate = link(hypothesis);
        const QString settledBy = hypotheses.settledBy(candidate.verdict.node, candidate.verdict.id);
        if (!settledBy.isEmpty()) {
            dismiss(candidate, DismissalReason::Superseded, settledBy);
        } else if (!hypothesis.isCircumstantial || candidate.isLinked || !candidate.explained.isEmpty()
                   || (m_facts.isExcerpt(candidate.verdict.node) && !candidate.verdict.silences.isEmpty())) {
            candidates.append(candidate);
        } else {
            dismiss(candidate, DismissalReason::ExplainsNothing);
        }
    }
    for (Candidate &each : candidates) {
        each.isDownstream = std::ranges::any_of(candidates, [&](const Candidate &other) {
            return !isWorkload(other) && isDownstreamOf(each, other);
        });
    }
    std::ranges::stable_sort(candidates, {}, [&](const Candidate &each) { return sortKey(each); });
    for (const Candidate &each : std::as_const(candidates)) {
        select(each);
    }
    std::ranges::stable_partition(m_selected, [](const Candidate &each) { return !each.isPossible(); });
    QVector<Finding> findings = errorFindings();
    for (qsizetype i = 0; i < m_selected.size(); ++i) {
        m_diagnosis.causes.append(verdictOf(m_selected.at(i)));
        if (const auto key = sortKey(m_selected.at(i)); i > 0) {
            const auto deciding = std::ranges::mismatch(key, sortKey(m_selected.at(i - 1))).in1;
            m_diagnosis.causes.last().outrankedBy =
                deciding == key.cend() ? Precedence::Order : deciding->second;
        }
    }
    QVector<CauseVerdict> &causes = m_diagnosis.causes;
    if (const int fixable = indexWhere(
            causes, [&](const CauseVerdict &each) { return fixesSameObject(causes.first(), each); });
        fixable > 0) {
        causes.move(fixable, 0);
        m_selected.move(fixable, 0);
        std::swap(causes[0].outrankedBy, causes[1].outrankedBy);
        causes[1].outrankedBy = Precedence::Order;
    }
    return findings;
}

decltype(Graded::outages) Grader::outages() const
{
    decltype(Graded::outages) found;
    for (const Candidate &cause : m_selected) {
        for (const Symptom *each : cause.explained) {
            if (each->isDown()) {
                found.insert({cause.verdict.node, cause.verdict.id}, each->id());
            }
        }
    }
    return found;
}

} // namespace

Graded gradeHypotheses(const FactStore &facts, const Impact &impact, const Hypotheses &hypotheses,
                       Diagnosis &diagnosis)
{
    diagnosis.dismissed = hypotheses.dismissed;
    Grader grader(facts, impact, diagnosis);
    return {grader.run(hypotheses), grader.leadsAmong(hypotheses), grader.outages()};
}

} // namespace gordian
