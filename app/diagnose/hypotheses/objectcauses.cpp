// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/hypotheses/objectcauses.h"

#include "core/json.h"
#include "core/lists.h"
#include "core/text/shellquote.h"
#include "diagnose/vertices.h"
#include "kube/containers.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxGroups = 40; // the grader compares each with all others
constexpr qsizetype kMaxQuoteLength = 2000;
constexpr qsizetype kMaxNamed = 3;

/// Where SSH reaches the node: its address, or else its name.
QString addressOf(const kube::Store &store, const QString &name)
{
    static const QRegularExpression address(uR"(\A[0-9a-fA-F:][0-9a-fA-F:.]+\z)"_s);
    const kube::Object *node = store.find({u"Node"_s, {}, name});
    for (const Json &each : node ? kube::listOf(node->json(), "status.addresses") : Json::array_t()) {
        if (textAt(each, "type") == u"InternalIP" && textAt(each, "address").contains(address)) {
            return textAt(each, "address");
        }
    }
    return node ? name : QString();
}

/// The placeholders of "Problems of API objects" in reference/packs.md.
QMap<QString, QString> valuesOf(const kube::Store &store, const kube::Failure &failure)
{
    const kube::Problem &problem = failure.problem;
    const auto operand = [](const kube::Ref &ref) {
        return ref.isNull() ? QString() : QString(ref.kind.toLower() + u'/' + ref.name);
    };
    // Quotes do not keep kubectl from reading a value as an option.
    const auto word = [](const QString &value) { return value.startsWith(u'-') ? QString() : value; };
    return {{u"object"_s, problem.culprit.text()},
            {u"name"_s, word(problem.culprit.name)},
            {u"target"_s, operand(problem.culprit)},
            {u"namespace"_s, problem.culprit.space.isEmpty() ? failure.subject.space : problem.culprit.space},
            {u"field"_s, problem.field},
            {u"actual"_s, word(problem.actual)},
            {u"expected"_s, word(problem.expected)},
            {u"detail"_s, word(problem.detail)},
            {u"amount"_s, problem.amount},
            {u"limit"_s, problem.limit},
            {u"related"_s, problem.related.text()},
            {u"relatedTarget"_s, operand(problem.related)},
            {u"container"_s, word(problem.container)},
            {u"machine"_s, word(problem.node)},
            {u"address"_s, addressOf(store, problem.node)},
            {u"workload"_s, failure.subject.text()},
            {u"pod"_s, failure.pods.isEmpty() ? QString() : failure.pods.first()->ref.name}};
}

Evidence evidenceOf(const Artifact &artifact, const kube::Citation &quote)
{
    const kube::Object &object = *quote.object;
    Evidence evidence{{artifact.node, artifact.probe, QString(object.ref.text() + u", "_s + quote.field),
                       object.line, object.line},
                      artifact.command,
                      {},
                      {}};
    if (quote.field.isEmpty()) {
        const Json &event = object.json();
        evidence.source.section =
            u"Event %1, %2 %3"_s.arg(textAt(event, "reason"), kube::textOf(event, "involvedObject.kind"),
                                     kube::textOf(event, "involvedObject.name"));
        evidence.time = QDateTime::fromString(kube::timeOfEvent(event), Qt::ISODate);
        evidence.occurrences =
            std::max({1, integerAt(event, "count"), integerOr(kube::at(event, "series.count"))});
        evidence.basis = Basis::Logged;
    }
    evidence.lines = QStringList{quote.text.left(kMaxQuoteLength)};
    return evidence;
}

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

} // namespace

qsizetype ObjectCauses::Group::pods() const
{
    return std::accumulate(failures.cbegin(), failures.cend(), qsizetype(0),
                           [](qsizetype sum, const kube::Failure &each) { return sum + each.pods.size(); });
}

ObjectCauses::ObjectCauses(RuleEvaluator &eval, const ErrorCatalog &catalog)
    : m_eval(eval),
      m_catalog(catalog)
{
    const Component *workloads =
        findIf(eval.facts().knowledge().components(), [](const Component &each) { return each.tenant; });
    m_component = workloads ? workloads->id : QString();
    for (const QString &node : eval.facts().nodes()) {
        if (const kube::Store *store = eval.facts().objects(node); store && workloads) {
            addFailures(node, *store);
        }
    }
    // A node first, then the cluster's own components, then by the number of pods.
    std::ranges::stable_sort(m_groups, std::greater(), [](const Group &each) {
        return std::tuple(each.match.errorPattern->ends,
                          kube::isSystemNamespace(each.failures.first().subject.space), each.pods());
    });
    m_groups.resize(std::min(m_groups.size(), kMaxGroups));
}

void ObjectCauses::addFailures(const QString &source, const kube::Store &store)
{
    const QString focus = m_eval.facts().record(source)->api.value_or(ApiSource()).focus;
    const kube::Analysis analysis = kube::analyze(store, kube::Ref::fromText(focus));
    const WorkloadCoverage known = m_coverage.value_or(WorkloadCoverage());
    m_coverage = {focus, known.pods + analysis.pods, known.startingPods + analysis.startingPods,
                  known.unread + store.unfinishedLists()};
    QHash<QString, qsizetype> places;
    for (const kube::Failure &failure : analysis.failures) {
        if (const auto group = groupOf(source, failure)) {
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
}

/// nullopt if the packs have no words for it.
std::optional<ObjectCauses::Group> ObjectCauses::groupOf(const QString &source,
                                                         const kube::Failure &failure) const
{
    const FactStore &facts = m_eval.facts();
    const kube::Problem &problem = failure.problem;
    const Artifact &artifact = *facts.investigated().artifact(source, kObjectsProbe);
    const QVector<Evidence> proof =
        mapped(problem.quotes, [&](const kube::Citation &each) { return evidenceOf(artifact, each); });
    TailLine line{proof.value(0).source, {}, {}, {}};
    line.record.message = problem.message.left(kMaxQuoteLength);
    auto match =
        m_catalog.classifyProblem(QLatin1String(kube::kProblemNames.at(std::size_t(problem.type))), line);
    if (!match) {
        return std::nullopt;
    }
    const auto inner = match->errorPattern->quotes ? knownErrorIn(m_catalog, *match) : std::nullopt;
    const bool isInner = inner.has_value();
    const QString named = match->groups.value(u"name"_s); // as in a dependency
    QMap<QString, QString> values = isInner ? inner->groups : valuesOf(*facts.objects(source), failure);
    values.insert(isInner ? QMap<QString, QString>() : match->groups);
    match = isInner ? inner : match;
    match->groups = values;
    const QString located = facts.pods().nodeNamed(problem.node);
    Hypothesis result = hypothesisFromLine(m_eval, located.isEmpty() ? source : located, m_component, *match);
    CauseVerdict &verdict = result.verdict;
    verdict.proof = proof;
    verdict.fault = match->errorPattern->objects.isEmpty() ? faultOfProblem(problem) : verdict.fault;
    verdict.fault.related.clear();
    verdict.fixes.clear(); // they run on a node, over SSH
    addContext(verdict.steps, facts.record(source)->api);
    result.source = Hypothesis::Source::Dependency;
    result.basis = std::min(problem.basis,
                            isInner                              ? Basis::Logged
                                : match->errorPattern->suspected ? Basis::Inferred
                                                                 : Basis::Observed);
    result.isApiObject = true;
    result.object = named;
    result.broken = QStringList{vertexId(verdict.node, m_component)};
    return Group{source, result, *match, {failure}};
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
    const kube::Object *subject = pod ? pod : m_eval.facts().objects(group.source)->find(first);
    TailLine line;
    line.record.message = subject && subject->isTerminating ? u"Terminating"_s
        : pod                                               ? pod->ref.kind
                                                            : first.kind;
    auto match = m_catalog.classifyProblem(u"impact"_s, line);
    if (!match) {
        return group.hypothesis.verdict.title;
    }
    match->groups = {{u"workload"_s, subjects.join(u", ")},
                     {u"count"_s, QString::number(group.pods())},
                     {u"status"_s, pod ? kube::statusOf(*pod) : QString()}};
    return describe(m_eval, match->errorPattern->title, group.source, m_component, *match);
}

void ObjectCauses::addSymptoms(QVector<Symptom> &symptoms)
{
    // The text of events stays for the rules about nodes. For a workload, the same events were just
    // compared with its status.
    symptoms.removeIf([&](const Symptom &each) {
        const kube::Store *store = m_eval.facts().objects(each.finding.node);
        return each.finding.component == m_component && !each.check && store
            && !store->all(u"Pod"_s).isEmpty() && !store->all(u"Event"_s).isEmpty();
    });
    WorkloadIds ids;
    for (Group &group : m_groups) {
        CauseVerdict &verdict = group.hypothesis.verdict;
        Symptom symptom;
        symptom.workload = verdict.id + u' ' + verdict.fault.object.name + u' ' + verdict.fault.object.in;
        verdict.id = ids.of(verdict.id, symptom.workload);
        verdict.weight = double(m_groups.size() - (&group - m_groups.constData()));
        Finding &finding = symptom.finding;
        finding = {verdict.id,  verdict.node,
                   m_component, group.match.errorPattern->ends ? Health::Failed : Health::Degraded,
                   {},          {},
                   {},          verdict.proof};
        finding.title = group.hasCause() ? impactOf(group) : verdict.title;
        const QString &message = group.match.line.record.message;
        finding.says = group.hasCause() || message.isEmpty()
            ? finding.title
            : TextRenderer::withMessage(finding.title, message);
        group.symptom = symptoms.size();
        symptoms.append(symptom);
    }
}

void ObjectCauses::propose(const QVector<Symptom> &symptoms, QVector<Hypothesis> &all) const
{
    all.removeIf([&](const Hypothesis &each) {
        return each.rule && each.verdict.component == m_component && m_coverage && m_coverage->pods > 0
            && m_eval.facts().isPasted(each.verdict.node) && std::ranges::any_of(m_groups, &Group::hasCause);
    });
    for (const Group &group : m_groups) {
        if (group.hasCause()) {
            all.emplace_back(group.hypothesis).symptom = &symptoms.at(group.symptom);
        }
    }
}

QVector<NextProbe> ObjectCauses::nextChecks() const
{
    QVector<NextProbe> checks;
    for (const Group &group : m_groups) {
        const FixStep step = group.hypothesis.verdict.steps.value(0);
        if (!group.hasCause() && !step.command.isEmpty() && checks.size() < kMaxNamed) {
            checks.append({{}, step.command, step.text, false});
        }
    }
    return checks;
}

} // namespace gordian
