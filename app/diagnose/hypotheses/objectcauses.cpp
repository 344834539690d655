// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/objectcauses.h"

#include "core/lists.h"
#include "core/text/shellquote.h"
#include "diagnose/fixes.h"
#include "diagnose/hypotheses/objectvalues.h"
#include "diagnose/vertices.h"
#include "kube/containers.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxGraded = 60; // the grader compares each with all others
constexpr qsizetype kMaxMessageLength = 2000;
constexpr qsizetype kMaxNamed = 3;

Fault faultOfProblem(const kube::Problem &problem)
{
    const ObjectRef object = problem.field.isEmpty()
        ? ObjectRef{ObjectKind::ApiObject, problem.culprit.text(), {}}
        : ObjectRef{ObjectKind::ApiField, problem.field, problem.culprit.text()};
    return {object, problem.actual, problem.expected, {}, {}, {}};
}

/// An error that the other packs know from logs, in a message that the problem itself does not explain.
std::optional<ErrorMatch> knownErrorIn(const ErrorCatalog &catalog, const ErrorMatch &problem)
{
    for (const auto &each :
         {catalog.classifyLine(problem.line, ErrorPattern::Kind::Failure), catalog.innerError(problem)}) {
        if (each && each->namesCause()) {
            return each;
        }
    }
    return std::nullopt;
}

/// The current context may be another cluster by the time a command is pasted.
void addContext(QVector<FixStep> &steps, const std::optional<ApiSource> &api)
{
    for (FixStep &step : steps) {
        if (api && step.command.startsWith(u"kubectl ")) {
            step.command = shellLine(QStringList{u"kubectl"_s} + api->kubectlOptions())
                + step.command.mid(step.command.indexOf(u' '));
        }
    }
}

/// Over SSH, the checks of the nodes and of their components report these.
bool isAboutNode(const kube::Failure &failure)
{
    using enum kube::ProblemType;
    const kube::Problem &problem = failure.problem;
    return problem.type == NodeNotReady
        || (problem.type == NodePressure && problem.detail.endsWith(u"pressure", Qt::CaseInsensitive))
        || (problem.type == StaticPodFailing && kube::isSystemNamespace(failure.subject.space));
}

QStringList stalledNodes(const FactStore &facts)
{
    QStringList names;
    for (const QString &node : facts.nodes()) {
        names += mapped(facts.facts(node, u"node.stalled"_s),
                        [](const Fact *each) { return displayValue(each->value); });
    }
    names.removeDuplicates();
    return names;
}

WorkloadCoverage coverageOf(const kube::Store &store, const kube::Analysis &analysis)
{
    WorkloadCoverage covered;
    covered.pods = analysis.pods;
    covered.startingPods = analysis.startingPods;
    covered.unread = store.unfinishedLists();
    covered.isEmpty = store.isEmpty();
    for (const auto &[resource, error] : store.listErrors().asKeyValueRange()) {
        covered.listFailures.append({resource, error.message, error.isUnexpectedReply});
    }
    covered.arePodsRead = store.arePodsRead();
    covered.uncheckedKinds = store.uncheckedKinds();
    covered.idleServices = analysis.idleServices;
    covered.ownResolvers = analysis.ownResolvers;
    return covered;
}

bool leadsToNode(const FixStep &step)
{
    return step.command.startsWith(u"gordianctl diagnose ");
}

} // namespace

qsizetype ObjectCauses::Group::pods() const
{
    return std::accumulate(failures.cbegin(), failures.cend(), qsizetype(0),
                           [](qsizetype sum, const kube::Failure &each) { return sum + each.pods.size(); });
}

bool ObjectCauses::Group::isAbout(const QString &workload) const
{
    return !workload.isEmpty() && std::ranges::any_of(failures, [&](const kube::Failure &each) {
        const auto isIt = [&](const kube::Ref &ref) {
            return workloadIn(u"- %1 "_s.arg(ref.path()).toUtf8()) == workload || ref.name == workload;
        };
        return isIt(each.subject) || (!each.pods.isEmpty() && isIt(each.pods.first()->ref))
            || std::ranges::any_of(each.pods,
                                   [&](const kube::Object *pod) { return pod->ref.name == workload; });
    });
}

ObjectCauses::ObjectCauses(RuleEvaluator &eval, const ErrorCatalog &catalog)
    : m_eval(eval),
      m_catalog(catalog),
      m_store(eval.facts().objects()),
      m_source(eval.facts().objectSource())
{
    const Component *workloads =
        findIf(eval.facts().knowledge().components(), [](const Component &each) { return each.tenant; });
    if (!workloads || !m_store) {
        m_store = nullptr;
        return;
    }
    m_component = workloads->id;
    const QString focus = eval.facts().record(m_source)->api.value_or(ApiSource()).focus;
    const kube::Analysis analysis =
        kube::analyze(*m_store, kube::Ref::fromText(focus), stalledNodes(eval.facts()));
    m_coverage = coverageOf(*m_store, analysis);
    m_coverage.source = m_source;
    m_coverage.focus = focus;
    QHash<QString, qsizetype> places;
    for (const kube::Failure &failure : analysis.failures) {
        if (const auto group = groupOf(failure)) {
            const CauseVerdict &verdict = group->hypothesis.verdict;
            const QString key =
                QStringList{verdict.id, verdict.fault.object.name, verdict.fault.object.in}.join(u'\n');
            if (places.contains(key)) {
                m_groups[places.value(key)].failures.append(failure);
            } else {
                places.insert(key, m_groups.size());
                m_groups.append(*group);
            }
        }
    }
    // A node first, then the cluster's own components, then by the number of pods.
    std::ranges::stable_sort(m_groups, std::greater(), [](const Group &each) {
        return std::tuple(each.isGraded, each.match.errorPattern->ends,
                          kube::isSystemNamespace(each.failures.first().subject.space), each.pods());
    });
    for (qsizetype i = kMaxGraded; i < m_groups.size(); ++i) {
        m_groups[i].isGraded = false;
    }
}

/// The pattern for the problem, or for a known error in its message. nullopt if the packs have none.
std::optional<ErrorMatch> ObjectCauses::wordsFor(const kube::Failure &failure,
                                                 const QVector<Evidence> &proof) const
{
    const kube::Problem &problem = failure.problem;
    const bool hasLog = !proof.isEmpty() && proof.first().source.probe == kPodLogsProbe;
    TailLine line{proof.value(hasLog ? 1 : 0).source, {}, {}, {}};
    line.record.message = problem.message.left(kMaxMessageLength);
    if (hasLog && problem.message.isEmpty()) {
        line.record.message =
            logRecord(proof.first().lines.value(proof.first().lines.size() - 1).toUtf8()).message;
    }
    auto match =
        m_catalog.classifyProblem(QLatin1String(kube::kProblemNames.at(std::size_t(problem.type))), line);
    // What an application prints is not guessed at.
    if (const auto inner = match && match->errorPattern->quotes && !hasLog ? knownErrorIn(m_catalog, *match)
                                                                           : std::nullopt) {
        return inner;
    }
    if (match) {
        match->operands = operandsOf(*m_store, failure);
        QMap<QString, QString> values = match->operands;
        values.insert(match->groups);
        match->groups = values;
    }
    return match;
}

std::optional<ObjectCauses::Group> ObjectCauses::groupOf(const kube::Failure &failure) const
{
    const FactStore &facts = m_eval.facts();
    const kube::Problem &problem = failure.problem;
    QVector<Evidence> proof = proofOf(facts, problem);
    if (const auto log = kube::isExplainedByLog(problem.type) ? logOf(m_eval, failure) : std::nullopt) {
        proof.prepend(*log);
    }
    const auto match = wordsFor(failure, proof);
    if (!match) {
        return std::nullopt;
    }
    const ErrorPattern &pattern = *match->errorPattern;
    const QString located = facts.pods().nodeNamed(problem.node);
    Group group{hypothesisFromLine(m_eval, located.isEmpty() ? m_source : located, m_component, *match),
                *match,
                {failure},
                {},
                !located.isEmpty(),
                !facts.isQueried(m_source) || !isAboutNode(failure)};
    Hypothesis &result = group.hypothesis;
    CauseVerdict &verdict = result.verdict;
    verdict.proof = proof;
    verdict.fault = pattern.objects.isEmpty() ? faultOfProblem(problem) : verdict.fault;
    verdict.fault.related.clear();
    verdict.fixes.clear();
    verdict.repair = {};
    group.machine =
        std::ranges::any_of(verdict.steps, leadsToNode) ? match->operands.value(u"address"_s) : QString();
    verdict.steps.removeIf(
        [&](const FixStep &step) { return leadsToNode(step) && facts.inspected(located); });
    addContext(verdict.steps, facts.record(m_source)->api);
    result.basis = std::min(problem.basis,
                            pattern.problem.isEmpty() ? Basis::Logged
                                : pattern.suspected   ? Basis::Inferred
                                                      : Basis::Observed);
    // A fault on the pod's node would explain a failure that is only suspected, or that leads there.
    const bool mayBeOnNode = facts.isQueried(m_source) && group.isOnKnownNode
        && (!result.isObserved() || !group.machine.isEmpty());
    result.source = mayBeOnNode ? Hypothesis::Source::Symptom : Hypothesis::Source::Dependency;
    result.isApiObject = true;
    result.object = pattern.pattern.contains(u"<name>") ? match->groups.value(u"name"_s)
                                                        : QString(); // as in a dependency
    result.broken = QStringList{vertexId(verdict.node, m_component)};
    return group;
}

LocalizedText ObjectCauses::impactOf(const Group &group) const
{
    QStringList subjects;
    const kube::Object *pod = nullptr;
    for (const kube::Failure &each : group.failures) {
        pod = pod || each.pods.isEmpty() ? pod : each.pods.first();
        // A claim is only the link between its pods and their cause.
        if (subjects.size() <= kMaxNamed && (group.pods() == 0 || !each.pods.isEmpty())) {
            subjects.append(subjects.size() < kMaxNamed ? each.subject.text() : u"…"_s);
        }
    }
    const kube::Ref &first = group.failures.first().subject;
    const kube::Object *subject = pod ? pod : m_store->find(first);
    TailLine line;
    const bool isClient = group.failures.first().problem.type == kube::ProblemType::AliasHidesService;
    line.record.message = subject && subject->isTerminating ? u"Terminating"_s
        : pod && pod->isReady && pod->restarts > 0          ? u"Restarting"_s
        : pod                                               ? pod->ref.kind
        : isClient                                          ? u"Client"_s
                                                            : first.kind;
    auto match = m_catalog.classifyProblem(u"impact"_s, line);
    if (!match) {
        return group.hypothesis.verdict.title;
    }
    match->groups = {{u"workload"_s, subjects.join(u", ")},
                     {u"count"_s, QString::number(group.pods())},
                     {u"status"_s, pod ? kube::statusOf(*pod) : QString()}};
    return describe(m_eval, match->errorPattern->title, m_source, m_component, *match);
}

Symptom ObjectCauses::symptomOf(const Group &group) const
{
    const CauseVerdict &verdict = group.hypothesis.verdict;
    Symptom symptom;
    Finding &finding = symptom.finding;
    finding = {verdict.id,  verdict.node,
               m_component, group.match.errorPattern->ends ? Health::Failed : Health::Degraded,
               {},          {},
               {},          verdict.proof};
    finding.title = group.hasCause() ? impactOf(group) : verdict.title;
    const QString &message = group.match.line.record.message;
    finding.says = group.hasCause() || message.isEmpty() ? finding.title
                                                         : TextRenderer::withMessage(finding.title, message);
    // Dependencies look for the namespace, and the grader takes equal texts for one fault.
    symptom.workload = group.failures.first().subject.path() + u' ' + verdict.id;
    if (m_eval.facts().isQueried(m_source)) {
        symptom.error = group.match;
        symptom.isClusterWide = !group.isOnKnownNode;
    }
    return symptom;
}

void ObjectCauses::addSymptoms(QVector<Symptom> &symptoms)
{
    const FactStore &facts = m_eval.facts();
    // Pasted events stay in the text for the rules about nodes, but were just compared with the status.
    const bool hasAllEvents = m_store && !facts.isQueried(m_source) && !m_store->all(u"Pod"_s).isEmpty()
        && !m_store->all(u"Event"_s).isEmpty();
    symptoms.removeIf([&](const Symptom &each) {
        const QString object = each.error ? each.error->object() : QString();
        const auto replacesIt = [&](const Group &group) {
            // A bare name may be that of a namesake, so it counts only if the namespace is unknown.
            const bool isUnambiguous = each.workload.isEmpty() || object.contains(u'/');
            return group.isGraded
                && (group.isAbout(each.workload) || (isUnambiguous && group.isAbout(object)));
        };
        return each.finding.component == m_component && !each.check
            && ((hasAllEvents && each.finding.node == m_source) || std::ranges::any_of(m_groups, replacesIt));
    });
    WorkloadIds ids;
    for (Group &group : m_groups) {
        CauseVerdict &verdict = group.hypothesis.verdict;
        if (group.isGraded && group.hasCause()) {
            verdict.fixes = fixesForProblem(m_eval, verdict, group.match.operands);
            verdict.repair =
                facts.isQueried(m_source) ? repairOf(*m_store, group.failures.first()) : KnownRepair();
            verdict.repair.needsDecision |= !verdict.fixes.isEmpty(); // which knows what else it takes
        }
        verdict.id = ids.of(verdict.id, verdict.fault.object.name + u' ' + verdict.fault.object.in);
        for (Fix &fix : verdict.fixes) { // so that --fix names one object
            fix.id = ids.of(fix.id, verdict.id);
        }
        verdict.weight = double(m_groups.size() - (&group - m_groups.constData()));
        if (!group.isGraded) {
            continue;
        }
        // Only administrators create the pods of a component, so their objects can explain its failure.
        const bool isTrusted =
            facts.isQueried(m_source) && kube::isSystemNamespace(group.failures.first().subject.space);
        group.symptom = indexWhere(symptoms, [&](const Symptom &each) {
            return isTrusted && each.finding.component != m_component && group.isAbout(each.workload);
        });
        if (group.symptom < 0) {
            group.symptom = symptoms.size();
            symptoms.append(symptomOf(group));
        } else {
            const Symptom &reported = symptoms.at(group.symptom);
            verdict.node = reported.finding.node;
            verdict.component = reported.finding.component;
            group.hypothesis.broken = QStringList{reported.vertex()};
            group.hypothesis.source =
                reported.isClusterWide ? Hypothesis::Source::Dependency : Hypothesis::Source::Symptom;
        }
    }
}

void ObjectCauses::propose(const QVector<Symptom> &symptoms, QVector<Hypothesis> &all) const
{
    const FactStore &facts = m_eval.facts();
    all.removeIf([&](const Hypothesis &each) {
        const QVector<Evidence> cited = each.verdict.proof + each.verdict.supports;
        const auto replacesIt = [&](const Group &group) {
            const kube::Failure &failure = group.failures.first();
            if (each.verdict.component != m_component) {
                // A rule about the cluster's own pods also matches the event of an application in a
                // description.
                const QString &message = failure.problem.message;
                return facts.isPasted(each.verdict.node) && group.hasCause() && group.machine.isEmpty()
                    && !message.isEmpty() && !kube::isSystemNamespace(failure.subject.space)
                    && !cited.isEmpty() && std::ranges::all_of(cited, [&](const Evidence &piece) {
                           return piece.lines.value(0).contains(message);
                       });
            }
            // The objects lead further than the text, even if not to a cause.
            return (group.hasCause() || failure.problem.culprit != failure.subject)
                && (facts.isPasted(each.verdict.node) ? m_coverage.pods > 0
                                                      : citesWorkload(cited, failure.subject.path()));
        };
        return each.rule && !each.verdict.hasRepair() && std::ranges::any_of(m_groups, replacesIt);
    });
    for (const Group &group : m_groups) {
        if (group.isGraded && group.hasCause()) {
            all.emplace_back(group.hypothesis).symptom = &symptoms.at(group.symptom);
        }
    }
}

QVector<NextProbe> ObjectCauses::nextChecks() const
{
    QVector<NextProbe> checks;
    for (const Group &group : m_groups) {
        const FixStep step = group.hypothesis.verdict.steps.value(0);
        if (group.isGraded && group.hypothesis.verdict.component == m_component && !group.hasCause()
            && !step.command.isEmpty() && checks.size() < kMaxNamed) {
            checks.append({{}, step.command, step.text, false});
        }
    }
    return checks;
}

std::optional<WorkloadCoverage> ObjectCauses::coverage() const
{
    WorkloadCoverage covered = m_coverage;
    for (const Group &group : m_groups) {
        const CauseVerdict &verdict = group.hypothesis.verdict;
        const kube::Failure *withPods =
            findIf(group.failures, [](const kube::Failure &each) { return !each.pods.isEmpty(); });
        covered.groups.append(
            {verdict.id, verdict.node, group.hasCause(), verdict.title,
             withPods ? kube::statusOf(*withPods->pods.first()) : QString(), group.machine, verdict.proof,
             verdict.steps,
             mapped(group.failures, [&](const kube::Failure &each) { return affectedBy(*m_store, each); })});
        covered.gradedGroups += group.isGraded;
    }
    return m_store ? std::optional(covered) : std::nullopt;
}

} // namespace gordian
