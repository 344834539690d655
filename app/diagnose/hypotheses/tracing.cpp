// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/hypothesis.h"

#include "core/text/glob.h"
#include "diagnose/fixes.h"
#include "diagnose/hypotheses/configchanges.h"
#include "diagnose/hypotheses/dependencies.h"
#include "diagnose/logs/instance.h"
#include "diagnose/revertparameters.h"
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

bool namesSetting(const std::optional<ConfigChange> &change)
{
    return change && (change->isSpecific || change->matchesError);
}

class Tracer {
public:
    Tracer(RuleEvaluator &eval, const ErrorCatalog &catalog, const Impact &impact)
        : m_eval(eval),
          m_catalog(catalog),
          m_impact(impact),
          m_dependencies(catalog, impact),
          m_changes(catalog, impact)
    {
    }

    std::optional<Hypothesis> trace(const Symptom &symptom) const;

private:
    const FactStore &facts() const { return m_eval.facts(); }
    LogTail relatedState(const Symptom &symptom, const ErrorMatch &error) const;
    QVector<Evidence> evidenceOf(const ConfigChange &change) const;
    Hypothesis fromLine(const QString &node, const QString &component, const ErrorMatch &line) const;
    Hypothesis fromDependency(const Symptom &symptom, ErrorMatch line) const;
    Hypothesis fromError(const Symptom &symptom, const ErrorMatch &error,
                         const std::optional<ConfigChange> &change,
                         const std::optional<ErrorMatch> &dependency) const;
    std::optional<Hypothesis> fromChange(const Symptom &symptom, const ConfigChange &change) const;
    std::optional<Hypothesis> fromCheck(const Symptom &symptom, const QStringList &checks) const;
    bool isErrorTheCause(const Symptom &symptom, const ErrorMatch &error,
                         const std::optional<ConfigChange> &change) const;

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    const Impact &m_impact;
    Dependencies m_dependencies;
    ConfigChanges m_changes;
};

LogTail Tracer::relatedState(const Symptom &symptom, const ErrorMatch &error) const
{
    const Component &component = *facts().knowledge().component(symptom.finding.component);
    return Instance(m_catalog, symptom.finding.node, component).relatedState(error);
}

QVector<Evidence> Tracer::evidenceOf(const ConfigChange &change) const
{
    QVector<Evidence> evidence;
    for (const ErrorMatch &each : change.isNarrow() ? change.differences : QVector<ErrorMatch>()) {
        evidence.append(m_eval.textRenderer().evidence(each.line.source));
    }
    return evidence << m_eval.textRenderer().evidence(*change.change);
}

Hypothesis Tracer::fromLine(const QString &node, const QString &component, const ErrorMatch &line) const
{
    const auto text = [&](const LocalizedText &each) {
        return describe(m_eval, each, node, component, line);
    };
    const ErrorPattern &pattern = *line.errorPattern;
    Hypothesis made;
    made.isApiObject = namesApiObject(line) && !pattern.title.in({}).contains(u"{node}");
    CauseVerdict &verdict = made.verdict;
    verdict.id = QStringLiteral("derived.%1.%2").arg(component, pattern.id);
    verdict.node = node;
    verdict.component = component;
    verdict.title = text(pattern.title);
    verdict.sentence = TextRenderer::withMessage(verdict.title, line.object());
    verdict.why = text(pattern.why);
    verdict.proof = {m_eval.textRenderer().evidence(line.line.source)};
    verdict.proof.first().occurrences = line.occurrences;
    verdict.sources = pattern.sources;
    const QString object = facts().isTenantText(line.line.source) ? QStringLiteral("OBJECT")
                                                                  : TextRenderer::shellWord(line.object());
    for (const FixStep &step : pattern.steps) {
        if (!line.object().isEmpty() || !step.text.in({}).contains(u"{object}")) {
            verdict.steps.append({text(step.text),
                                  m_eval.textRenderer()
                                      .commandForNode(step.command, node)
                                      .replace(QLatin1String("{object}"), object),
                                  text(step.risk)});
        }
    }
    verdict.fixes = fixesFor(m_eval, verdict, {});
    return made;
}

Hypothesis Tracer::fromDependency(const Symptom &symptom, ErrorMatch line) const
{
    line.groups.insert(QStringLiteral("error"),
                       symptom.error ? shortenMessage(symptom.error->line.record.message) : QString());
    Hypothesis made = fromLine(namesApiObject(line) ? symptom.finding.node : line.line.source.node,
                               m_dependencies.ownerOf(line, symptom), line);
    made.isObserved = !line.errorPattern->suspected;
    // The component that refused to admit or schedule a pod states why, whatever else is down.
    made.source = made.isObserved || isNodelessWorkload(symptom) ? Hypothesis::Source::Dependency
                                                                 : Hypothesis::Source::Symptom;
    if (line.errorPattern->kind == ErrorPattern::Kind::Dependency) {
        made.verdict.sentence = made.verdict.title;
        made.object = line.groups.value(QStringLiteral("name"));
        made.setting = line.object();
        made.settingEvidence = made.verdict.proof;
    }
    return made;
}

Hypothesis Tracer::fromError(const Symptom &symptom, const ErrorMatch &error,
                             const std::optional<ConfigChange> &change,
                             const std::optional<ErrorMatch> &dependency) const
{
    const Finding &failing = symptom.finding;
    Hypothesis made = fromLine(failing.node, failing.component, error);
    CauseVerdict &verdict = made.verdict;
    verdict.sentence = TextRenderer::withMessage(
        verdict.title, error.groups.value(QStringLiteral("quote"), error.line.record.message));
    QStringList settings;
    for (const TailLine &line : relatedState(symptom, error)) {
        verdict.proof.append(m_eval.textRenderer().evidence(line.source));
        if (const auto syntax = facts().knowledge().probe(line.source.probe)->syntax; syntax == u"yaml"
            || syntax == u"toml" || m_catalog.classifyLine(line, ErrorPattern::Kind::Difference)) {
            settings.append(line.record.message.mid(line.record.message.startsWith(u"- ") ? 2 : 0));
            made.settingEvidence.append(verdict.proof.last());
        }
    }
    settings.removeDuplicates();
    made.setting = settings.join(u"; ");
    made.object = error.object();
    made.isObserved = symptom.isDown() && error.isClassified() && error.errorPattern->ends
        && !error.errorPattern->quotes
        && (verdict.proof.size() > 1 || !facts().isLog(error.line.source.probe));
    if (change && (change->matchesError || (change->isSpecific && change->isOwn))) {
        made.setting = change->isNarrow() || settings.isEmpty() ? settingsOf(*change) : made.setting;
        made.settingEvidence = evidenceOf(*change);
        made.change = change;
        if (verdict.fixes.isEmpty() && !reliesOnTenantText(facts(), verdict)) {
            verdict.fixes = fromChange(symptom, *change).value_or(Hypothesis()).verdict.fixes;
        }
    } else if (dependency) {
        made.setting = dependency->object();
        made.settingEvidence = {m_eval.textRenderer().evidence(dependency->line.source)};
    } else if (change) {
        verdict.supports = evidenceOf(*change);
    }
    made.isApiObject |= symptom.isClusterWide && !change && settings.isEmpty();
    if (ErrorMatch traced = error; !error.isClassified() && !made.setting.isEmpty()) {
        traced.groups.insert(QStringLiteral("object"), made.setting);
        verdict.steps = fromLine(failing.node, failing.component, traced).verdict.steps;
    }
    return made;
}

std::optional<Hypothesis> Tracer::fromChange(const Symptom &symptom, const ConfigChange &change) const
{
    TailLine timestamp{change.change->source, {}, {}, {}};
    timestamp.record.message = m_eval.textRenderer().evidence(*change.change).lines.value(0);
    auto line = change.isNarrow() ? change.differences.first()
                                  : m_catalog.classifyLine(timestamp, ErrorPattern::Kind::Difference);
    if (!line) {
        return std::nullopt;
    }
    line->groups.insert(QStringLiteral("object"), settingsOf(change));
    Hypothesis made = fromLine(change.node, change.component->id, *line);
    made.verdict.proof = evidenceOf(change);
    if (change.matchesError && !change.isNarrow()) {
        made.verdict.sentence =
            TextRenderer::withMessage(made.verdict.title, symptom.error->line.record.message);
    }
    // A timestamp alone is as likely to be that of a fix, so it only supports a guess.
    made.isCircumstantial =
        !change.matchesError && (!change.isSpecific || (m_impact.isSecondary(symptom) && !symptom.isDown()));
    if (!made.isCircumstantial && (change.matchesError || change.isOwn)) {
        made.setting = settingsOf(change);
        made.change = change;
        made.settingEvidence = made.verdict.proof;
    }
    EvidenceSet evidenceSet;
    evidenceSet.difference = revertParameters(m_catalog, change);
    made.verdict.fixes = fixesFor(m_eval, made.verdict, evidenceSet);
    return made;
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
            Hypothesis made;
            made.verdict.id = QLatin1String("derived.") + unmet.id;
            made.verdict.node = unmet.node;
            made.verdict.component = unmet.component;
            made.verdict.title = made.verdict.sentence = unmet.says;
            made.verdict.proof = unmet.evidence;
            return made;
        }
    }
    return std::nullopt;
}

/// An error that names what to change is the cause, unless it only follows from a change to another
/// component. The reason for an exit is the cause if a setting of the component itself has changed.
bool Tracer::isErrorTheCause(const Symptom &symptom, const ErrorMatch &error,
                             const std::optional<ConfigChange> &change) const
{
    const bool hasSetting = namesSetting(change);
    if (error.namesCause() || (!error.errorPattern->quotes && !relatedState(symptom, error).isEmpty())) {
        const bool isPropagated = hasSetting && !change->isOwn && (change->matchesError || !symptom.isDown());
        return !isPropagated || error.errorPattern->ends;
    }
    const bool isExitError = error.errorPattern->kind == ErrorPattern::Kind::Reason
        && symptom.error->errorPattern == error.errorPattern;
    return isExitError && hasSetting && change->isOwn;
}

/// The first step that applies decides. Their order is the table in "The verdict" (architecture.md).
std::optional<Hypothesis> Tracer::trace(const Symptom &symptom) const
{
    const auto dependency = m_dependencies.unmetBy(symptom);
    if (const auto line = dependency && !dependency->errorPattern->suspected
            ? dependency
            : m_dependencies.blockingEndpoint(symptom)) {
        return fromDependency(symptom, *line);
    }
    std::optional<ErrorMatch> error = symptom.error;
    QStringList checks = error ? error->errorPattern->checks : QStringList{symptom.finding.id};
    if (const auto inner =
            error && error->errorPattern->quotes ? m_catalog.innerError(*error) : std::nullopt) {
        checks += inner->errorPattern->checks;
        error = inner->namesCause() ? inner : error;
    }
    const auto change = m_changes.behind(symptom);
    const bool hasSetting = namesSetting(change);
    if (dependency && (isNodelessWorkload(symptom) || !m_impact.isSecondary(symptom))
        && !(error && error->namesCause() && (symptom.workload.isEmpty() || !dependency->isClassified()))
        && !(change && change->matchesError)) {
        return fromDependency(symptom, *dependency);
    }
    if (error && facts().isTenantText(error->line.source)) {
        return error->namesCause() || (change && change->matchesError)
            ? std::optional(fromError(symptom, *error, change, dependency))
            : std::nullopt;
    }
    if (auto unmet = fromCheck(symptom, checks)) {
        if (hasSetting && change->isOwn && change->isNarrow()) {
            unmet->setting = settingsOf(*change);
            unmet->change = change;
            unmet->settingEvidence = evidenceOf(*change);
        }
        return unmet;
    }
    if (error && isErrorTheCause(symptom, *error, change)) {
        return fromError(symptom, *error, change, dependency);
    }
    if (auto unmet = symptom.isDown() && !hasSetting && facts().isQueried(symptom.finding.node)
            ? fromCheck(symptom, {QStringLiteral("*")})
            : std::nullopt) {
        return unmet;
    }
    return change ? fromChange(symptom, *change) : std::nullopt;
}

} // namespace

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
        if (auto made = tracer.trace(symptom);
            made && !(made->isCircumstantial && made->verdict.component != symptom.finding.component)) {
            made->symptom = &symptom;
            made->broken =
                QStringList{symptom.vertex(), vertexId(made->verdict.node, made->verdict.component)};
            if (symptom.error && symptom.error->line.source != made->verdict.proof.value(0).source) {
                made->verdict.proof.append(eval.textRenderer().evidence(symptom.error->line.source));
            }
            hypotheses.append(*made);
        }
    }
    return hypotheses;
}

} // namespace gordian
