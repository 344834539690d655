// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/hypothesis.h"

#include "core/text/glob.h"
#include "diagnose/fixes.h"
#include "diagnose/hypotheses/dependencies.h"
#include "diagnose/logs/instance.h"
#include "diagnose/repairs.h"
#include "diagnose/vertices.h"

#include <QRegularExpression>

namespace gordian {

namespace {

/// A warning about a certificate's subject is the fault if that very user is rejected.
bool namesSameIdentity(const Finding &warning, const Symptom &symptom)
{
    static const QRegularExpression user(QStringLiteral(R"re(User "([^"]+)")re"));
    const QString name =
        symptom.error ? user.match(symptom.error->line.record.message).captured(1) : QString();
    return !name.isEmpty() && warning.says.in({}).contains(u'=' + name);
}

/// A failed host or network check, in an excerpt that does not show the affected components.
bool isPastedFault(const FactStore &facts, const Symptom &symptom)
{
    return symptom.check && !symptom.check->state && symptom.isFailure()
        && facts.isExcerpt(symptom.finding.node)
        && !facts.knowledge().component(symptom.finding.component)->runningIf;
}

bool isNodelessWorkload(const Symptom &symptom)
{
    return symptom.isClusterWide && !symptom.workload.isEmpty();
}

/// An API object belongs to no node, not even the one that listed it.
bool namesApiObject(const ErrorMatch &line)
{
    return line.errorPattern->scope == Scope::Cluster && line.errorPattern->component.isEmpty();
}

/// The file that a check read, or else its component.
ObjectRef objectOf(const FactStore &facts, const Finding &finding)
{
    const QString section = finding.evidence.value(0).source.section;
    return section.startsWith(u'/')
        ? ObjectRef{ObjectKind::File, section, {}}
        : ObjectRef{ObjectKind::Resource, facts.knowledge().component(finding.component)->name.in({}), {}};
}

bool isConfiguration(const KnowledgeBase &knowledge, const QString &probe)
{
    const QString &syntax = knowledge.probe(probe)->syntax;
    return syntax == u"yaml" || syntax == u"toml"
        || std::ranges::any_of(knowledge.state(), [&](const StateItem &each) {
               return each.probe == probe && !each.usual.isEmpty();
           });
}

class Tracer {
public:
    Tracer(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact)
        : m_eval(eval),
          m_catalog(catalog),
          m_impact(impact),
          m_dependencies(catalog, impact)
    {
    }

    std::optional<Hypothesis> trace(const Symptom &symptom) const;

private:
    const FactStore &facts() const { return m_eval.facts(); }
    LogTail relatedState(const Symptom &symptom, const ErrorMatch &error) const;
    Hypothesis fromDependency(const Symptom &symptom, const ErrorMatch &line) const;
    Hypothesis fromError(const Symptom &symptom, const ErrorMatch &error,
                         const std::optional<ErrorMatch> &dependency) const;
    std::optional<Hypothesis> fromCheck(const Symptom &symptom, const QStringList &checks) const;

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    const Impact &m_impact;
    Dependencies m_dependencies;
};

LogTail Tracer::relatedState(const Symptom &symptom, const ErrorMatch &error) const
{
    const Component &component = *facts().knowledge().component(symptom.finding.component);
    return Instance(m_catalog, symptom.finding.node, component).relatedState(error);
}

/// An error that names nothing points to the program that logged it.
void pointToObject(const RuleEvaluator &eval, Hypothesis &hypothesis, const ErrorMatch &line)
{
    static const QRegularExpression unfilled(QStringLiteral(R"(\{([\w.-]+)\})"));
    CauseVerdict &verdict = hypothesis.verdict;
    const auto fill = [&](const QString &text) {
        const LocalizedText filled =
            describe(eval, {{{QStringLiteral("en"), text}}, {}}, verdict.node, verdict.component, line);
        for (const QRegularExpressionMatch &match : unfilled.globalMatch(filled.byLanguage.first())) {
            if (filled.values.value(match.captured(1)).isEmpty()) {
                return QString();
            }
        }
        return shortenMessage(filled.in({}));
    };
    verdict.fault.object = {ObjectKind::Program, fill(QStringLiteral("{component}")), {}};
    for (const ObjectRule &rule : line.errorPattern->objects) {
        if (const Fault fault = filledFault(rule.fault, fill); !fault.object.name.isEmpty()) {
            verdict.fault = fault;
            hypothesis.objectComponent = rule.component;
            break;
        }
    }
}

Hypothesis Tracer::fromDependency(const Symptom &symptom, const ErrorMatch &line) const
{
    Hypothesis result =
        hypothesisFromLine(m_eval, namesApiObject(line) ? symptom.finding.node : line.line.source.node,
                           m_dependencies.ownerOf(line, symptom), line);
    result.basis = line.errorPattern->suspected ? Basis::Inferred : Basis::Observed;
    // The component that refused to admit or schedule a pod states why, whatever else is down.
    result.source = result.isObserved() || isNodelessWorkload(symptom) ? Hypothesis::Source::Dependency
                                                                       : Hypothesis::Source::Symptom;
    if (line.errorPattern->kind == ErrorPattern::Kind::Dependency) {
        result.verdict.fault.related.clear();
        result.verdict.fault.error =
            symptom.error ? shortenMessage(symptom.error->line.record.message) : QString();
        result.object = line.groups.value(QStringLiteral("name"));
        result.setting = line.object();
        result.settingEvidence = result.verdict.proof;
    }
    return result;
}

Hypothesis Tracer::fromError(const Symptom &symptom, const ErrorMatch &error,
                             const std::optional<ErrorMatch> &dependency) const
{
    const Finding &failing = symptom.finding;
    Hypothesis result = hypothesisFromLine(m_eval, failing.node, failing.component, error);
    CauseVerdict &verdict = result.verdict;
    verdict.fault.related.clear();
    verdict.fault.error =
        shortenMessage(error.groups.value(QStringLiteral("quote"), error.line.record.message));
    QStringList settings;
    for (const TailLine &line : relatedState(symptom, error)) {
        verdict.proof.append(m_eval.textRenderer().evidence(line.source));
        if (isConfiguration(facts().knowledge(), line.source.probe)) {
            settings.append(line.record.message.mid(line.record.message.startsWith(u"- ") ? 2 : 0));
            result.settingEvidence.append(verdict.proof.last());
        }
    }
    settings.removeDuplicates();
    result.setting = settings.join(u"; ");
    result.object = error.object();
    result.basis = observedOrLogged(symptom.isDown() && error.isClassified() && error.errorPattern->ends
                                    && !error.errorPattern->quotes
                                    && (verdict.proof.size() > 1 || !facts().isLog(error.line.source.probe)));
    if (dependency) {
        result.setting = dependency->object();
        result.settingEvidence = {m_eval.textRenderer().evidence(dependency->line.source)};
    }
    result.isApiObject |= symptom.isClusterWide && settings.isEmpty();
    if (ErrorMatch traced = error; !error.isClassified() && !result.setting.isEmpty()) {
        traced.groups.insert(QStringLiteral("object"), result.setting);
        verdict.steps = hypothesisFromLine(m_eval, failing.node, failing.component, traced).verdict.steps;
    }
    return result;
}

/// The first of these checks (globs) that fails on the node. "*" means those of anything that the component
/// needs.
std::optional<Hypothesis> Tracer::fromCheck(const Symptom &symptom, const QStringList &checks) const
{
    for (QString glob : checks) {
        glob.replace(QLatin1String("{component}"), symptom.finding.component);
        for (const Symptom *each : m_impact.symptomsOn(symptom.finding.node)) {
            const Finding &unmet = each->finding;
            if (!each->check || each->check->state
                || !(each->isFailure() || namesSameIdentity(unmet, symptom)) || !globMatches(glob, unmet.id)
                || (glob == u"*"
                    && !m_impact.of({each->vertex()}).value(symptom.vertex(), {{}, false}).canStop)) {
                continue;
            }
            Hypothesis result;
            result.verdict.id = QLatin1String("derived.") + unmet.id;
            result.verdict.node = unmet.node;
            result.verdict.component = unmet.component;
            result.verdict.title = result.verdict.sentence = unmet.says;
            result.verdict.proof = unmet.evidence;
            result.verdict.fault.object = objectOf(facts(), unmet);
            return result;
        }
    }
    return std::nullopt;
}

bool isCertain(const std::optional<ErrorMatch> &dependency)
{
    return dependency && !dependency->errorPattern->suspected;
}

/// The first step that applies decides. Their order is the table in "The verdict" (architecture.md).
std::optional<Hypothesis> Tracer::trace(const Symptom &symptom) const
{
    const auto dependency = m_dependencies.unmetBy(symptom);
    if (const auto line = isCertain(dependency) ? dependency : m_dependencies.blockingEndpoint(symptom)) {
        return fromDependency(symptom, *line);
    }
    // The analysis of the API objects has said all that its message does.
    if (symptom.isOfObjects()) {
        return dependency ? std::optional(fromDependency(symptom, *dependency)) : std::nullopt;
    }
    std::optional<ErrorMatch> error = symptom.error;
    QStringList checks = error ? error->errorPattern->checks : QStringList{symptom.finding.id};
    if (const auto inner =
            error && error->errorPattern->quotes ? m_catalog.innerError(*error) : std::nullopt) {
        checks += inner->errorPattern->checks;
        error = inner->namesCause() ? inner : error;
    }
    if (dependency && (isNodelessWorkload(symptom) || !m_impact.isSecondary(symptom))
        && !(error && error->namesCause() && (symptom.workload.isEmpty() || !dependency->isClassified()))) {
        return fromDependency(symptom, *dependency);
    }
    if (error && facts().isTenantText(error->line.source)) {
        return error->namesCause() ? std::optional(fromError(symptom, *error, dependency)) : std::nullopt;
    }
    if (auto unmet = fromCheck(symptom, checks)) {
        return unmet;
    }
    if (error
        && (error->namesCause()
            || (!error->errorPattern->quotes && !relatedState(symptom, *error).isEmpty()))) {
        return fromError(symptom, *error, dependency);
    }
    return symptom.isDown() && facts().isQueried(symptom.finding.node)
        ? fromCheck(symptom, {QStringLiteral("*")})
        : std::nullopt;
}

} // namespace

Hypothesis hypothesisFromLine(RuleEvaluator &eval, const QString &node, const QString &component,
                              const ErrorMatch &line)
{
    const auto text = [&](const LocalizedText &each) { return describe(eval, each, node, component, line); };
    const ErrorPattern &pattern = *line.errorPattern;
    Hypothesis result;
    result.isApiObject = namesApiObject(line) && !pattern.title.in({}).contains(u"{node}");
    CauseVerdict &verdict = result.verdict;
    verdict.id = QStringLiteral("derived.%1.%2").arg(component, pattern.id);
    verdict.node = node;
    verdict.component = component;
    verdict.title = text(pattern.title);
    verdict.sentence = verdict.title;
    pointToObject(eval, result, line);
    if (const QString named = shortenMessage(line.object());
        !verdict.fault.mentions(named) && !verdict.title.in({}).contains(named)) {
        verdict.fault.related = named;
    }
    verdict.why = text(pattern.why);
    verdict.proof = {eval.textRenderer().evidence(line.line.source)};
    verdict.proof.first().occurrences = line.occurrences;
    verdict.sources = pattern.sources;
    EvidenceSet named;
    if (!eval.facts().isTenantText(line.line.source)) {
        named.supplied.insert(QStringLiteral("object"), line.object());
    }
    named.supply("match", line.operands);
    auto commands = eval.textRenderer().fillCommands(pattern.steps, node, component, named);
    for (const FixStep &step : pattern.steps) {
        const QString command = commands.takeFirst().command;
        if (!line.object().isEmpty() || !step.text.in({}).contains(u"{object}")) {
            verdict.steps.append({text(step.text), command, text(step.risk)});
        }
    }
    EvidenceSet groups;
    groups.supply("match", line.groups);
    verdict.fixes = fixesFor(eval, verdict, groups);
    verdict.repair = repairFor(eval, verdict, pattern.id, pattern.repairs, groups);
    return result;
}

QVector<Hypothesis> proposeFromSymptoms(RuleEvaluator &eval, const ErrorCatalog &catalog,
                                        const Impact &impact, const QVector<Symptom> &symptoms)
{
    const Tracer tracer(eval, catalog, impact);
    QVector<Hypothesis> hypotheses;
    QSet<QString> traced; // several health checks of one component are one failure
    for (const Symptom &symptom : symptoms) {
        if (symptom.isUnrecognized()
            || (!symptom.error && !isPastedFault(eval.facts(), symptom)
                && (!symptom.isDown() || traced.contains(symptom.vertex())))) {
            continue;
        }
        traced.insert(symptom.isDown() ? symptom.vertex() : QString());
        // A guess about a consequence would only distract.
        if (auto result = tracer.trace(symptom);
            result && !(result->isCircumstantial && result->verdict.component != symptom.finding.component)) {
            result->symptom = &symptom;
            result->broken =
                QStringList{symptom.vertex(), vertexId(result->verdict.node, result->verdict.component)};
            if (symptom.error && symptom.error->line.source != result->verdict.proof.value(0).source) {
                result->verdict.proof += symptom.isOfObjects()
                    ? symptom.finding.evidence.mid(0, 1)
                    : QList{eval.textRenderer().evidence(symptom.error->line.source)};
            }
            hypotheses.append(*result);
        }
    }
    return hypotheses;
}

} // namespace gordian
