// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/hypotheses/symptoms.h"

#include "diagnose/logs/instance.h"
#include "diagnose/vertices.h"
#include "match/statements.h"

#include <algorithm>

namespace gordian {

namespace {

class SymptomFinder {
public:
    SymptomFinder(RuleEvaluator &eval, const ErrorCatalog &catalog) : m_eval(eval), m_catalog(catalog) { }
    QVector<Symptom> run();

private:
    const FactStore &facts() const { return m_eval.facts(); }
    Liveness livenessOf(const QString &node, const Component &component, Liveness otherwise) const;
    Finding findingOf(const QString &node, const Component &component, const ErrorMatch &error) const;
    void addCheck(const Finding &finding);
    void addError(const QString &reporter, const Component &component, const ErrorMatch &error);
    void addErrors(const QString &node, const Component &component);
    void addErrorsInText(const QString &node);

    RuleEvaluator &m_eval;
    const ErrorCatalog &m_catalog;
    QVector<Symptom> m_symptoms;
    QHash<QString, std::optional<qint64>> m_down; ///< Symptom::exitedAt by vertex
    QSet<QString> m_reported;
    WorkloadIds m_ids;
};

Liveness SymptomFinder::livenessOf(const QString &node, const Component &component, Liveness otherwise) const
{
    // On a live node the health checks decide whether it is down.
    const bool mayHaveExited = otherwise == Liveness::Down || facts().isPasted(node);
    return mayHaveExited && m_eval.evaluator().evaluate(component.exitedIf, node).truth == Truth::True
        ? Liveness::Exited
        : otherwise;
}

Finding SymptomFinder::findingOf(const QString &node, const Component &component,
                                 const ErrorMatch &error) const
{
    const ErrorPattern &pattern = *error.errorPattern;
    Finding finding;
    finding.id = QStringLiteral("derived.%1.%2").arg(component.id, pattern.id);
    finding.node = node;
    finding.component = component.id;
    const bool isLimited = component.tenant || pattern.kind == ErrorPattern::Kind::Failure;
    finding.health = isLimited && !pattern.ends ? Health::Degraded : Health::Failed;
    finding.title = describe(m_eval, pattern.title, node, component.id, error);
    finding.says = TextRenderer::withMessage(finding.title, error.line.record.message);
    finding.evidence = {m_eval.textRenderer().evidence(error.line.source)};
    finding.evidence.first().occurrences = error.occurrences;
    return finding;
}

void SymptomFinder::addCheck(const Finding &finding)
{
    Symptom symptom{finding, facts().knowledge().check(finding.id), {}, finding.node.isEmpty()};
    if (symptom.isDown() && symptom.check->observes.isEmpty() && !m_down.contains(symptom.vertex())) {
        const Component &component = *facts().knowledge().component(finding.component);
        const Instance instance(m_catalog, finding.node, component);
        symptom.error = instance.exitError(livenessOf(finding.node, component, Liveness::Down));
        if (!symptom.error || symptom.error->isSymptom()) {
            keepMoreSpecific(symptom.error,
                             instance.repeatedError(ErrorPattern::Kind::Reason, Liveness::Down));
        }
        if (!symptom.error) {
            symptom.error = instance.repeatedError(ErrorPattern::Kind::Malfunction, Liveness::Down);
        }
        // A message that states its cause in pasted text does so in the component's own log too.
        if (symptom.error && !symptom.error->namesCause()) {
            const auto known = m_catalog.classifyLine(symptom.error->line, ErrorPattern::Kind::Failure);
            if (known && known->namesCause() && known->errorPattern->component == component.id) {
                symptom.error = known;
            }
        }
        if (symptom.error) {
            symptom.quotedError = findingOf(finding.node, component, *symptom.error);
        }
        m_down.insert(symptom.vertex(),
                      symptom.error && symptom.error->namesCause() ? symptom.error->line.time : std::nullopt);
    }
    const Probe *probe = facts().knowledge().probe(finding.evidence.value(0).source.probe);
    symptom.isPath = probe && probe->wave == kActiveTestWave;
    symptom.exitedAt = m_down.value(symptom.vertex());
    m_symptoms.append(symptom);
}

void SymptomFinder::addError(const QString &reporter, const Component &component, const ErrorMatch &error)
{
    const bool isFromApi = error.errorPattern->kind == ErrorPattern::Kind::Stuck || error.line.record.isEvent;
    const QString located = isFromApi ? facts().pods().nodeOf(error.line.text) : reporter;
    Finding finding = findingOf(located.isEmpty() ? reporter : located, component, error);
    const QString workload = isFromApi ? workloadIn(error.line.text) : QString();
    finding.id = m_ids.of(finding.id, component.tenant ? workload : QString());
    // Every control plane node reports the same objects.
    if (const QString key = vertexId(located, finding.id);
        !m_reported.contains(key) && !m_reported.contains(vertexId(finding.node, finding.id))) {
        m_reported << key << vertexId(finding.node, finding.id);
        m_symptoms.append({finding, nullptr, error, located.isEmpty()});
        m_symptoms.last().workload = workload;
    }
}

void SymptomFinder::addErrors(const QString &node, const Component &component)
{
    const Instance instance(m_catalog, node, component);
    const QVector<ErrorMatch> objects = instance.failingObjects();
    if (!m_down.contains(vertexId(node, component.id)) && m_eval.isPresent(node, component) != Truth::False) {
        const bool isRunning =
            std::ranges::any_of(m_eval.of(node, component.id), [&](const EvaluatedCheck *each) {
                return each->finding.health == Health::Healthy && each->healthyCheck
                    && m_eval.isStatusOnly(each->finding);
            });
        // A crash-looping pod passes its health check for a moment after each restart.
        const bool isCrashLooping = std::ranges::any_of(objects, [&](const ErrorMatch &each) {
            const QString located = facts().pods().nodeOf(each.line.text);
            return each.errorPattern->ends && !facts().pods().objectIn(each.line.text).isEmpty()
                && (located.isEmpty() || located == node);
        });
        auto error = component.tenant || (isRunning && !isCrashLooping)
            ? std::nullopt
            : instance.exitError(
                livenessOf(node, component, isCrashLooping ? Liveness::Down : Liveness::Unknown));
        error = error ? error : instance.repeatedError(ErrorPattern::Kind::Malfunction, Liveness::Unknown);
        // Connections are retried within seconds.
        constexpr qint64 kRetryMs = 35'000;
        const bool hasReconnected = error && error->isSymptom() && isRunning
            && error->line.time < facts().readAt(node, error->line.source.probe) - kRetryMs;
        if (error && !hasReconnected) {
            addError(node, component, *error);
        }
    }
    for (const ErrorMatch &object : objects) {
        addError(node, component, object);
    }
}

/// Unknown is not healthy: a pasted error counts unless it is known to be harmless or a success follows it.
void SymptomFinder::addErrorsInText(const QString &node)
{
    std::optional<ErrorMatch> best;
    for (const ParsedArtifact *reading : facts().parsedArtifacts(node)) {
        for (TailLine line :
             sinceLastSuccess(m_catalog, plainLinesOf(facts(), *reading, TenantText::Included))) {
            auto error = isNoise(facts(), *reading, line.source.firstLine) || !isStatement(line.text)
                ? std::nullopt
                : m_catalog.classifyLine(line, ErrorPattern::Kind::Failure);
            if (const QString message = error ? logRecord(line.text).message : QString();
                !message.isEmpty()) {
                error->line.record.message = message;
            }
            keepMoreSpecific(best, error);
        }
    }
    const auto reportsIt = [&](const Symptom &each) {
        return each.finding.node == node && each.isFailure()
            && (!best->isClassified()
                || std::ranges::contains(each.finding.evidence, best->line.source, &Evidence::source));
    };
    // A message that states its cause says more than the event or log record that carries it.
    const bool namesCause = best && best->namesCause();
    m_symptoms.removeIf([&](const Symptom &each) { return namesCause && !each.check && reportsIt(each); });
    if (namesCause || (best && std::ranges::none_of(m_symptoms, reportsIt))) {
        const Probe *probe =
            best->isClassified() ? nullptr : facts().knowledge().probe(best->line.source.probe);
        const auto &components = facts().knowledge().components();
        const auto tenant = std::ranges::find_if(components, &Component::tenant);
        addError(
            node,
            tenant != components.cend() && facts().isTenantText(best->line.source)
                ? *tenant
                : *facts().knowledge().component(probe ? probe->component : best->errorPattern->component),
            *best);
    }
}

QVector<Symptom> SymptomFinder::run()
{
    for (const EvaluatedCheck *each : m_eval.all()) {
        if (isFaulty(each->finding.health)) {
            addCheck(each->finding);
        }
    }
    for (const QString &node : facts().nodes()) {
        for (const Component &component : facts().knowledge().components()) {
            // The kernel log, at layer 0, is not a process log.
            if (component.layer > 0 && !facts().isSilent(node)) {
                addErrors(node, component);
            }
        }
        if (facts().isExcerpt(node)) {
            addErrorsInText(node);
        }
    }
    // A pod that never started has no log. Its events say why, and they come from another node.
    for (Symptom &down : m_symptoms) {
        const auto isOwnEvent = [&](const Symptom &each) {
            return !each.workload.isEmpty() && each.vertex() == down.vertex();
        };
        const auto event =
            down.isDown() && !down.error ? std::ranges::find_if(m_symptoms, isOwnEvent) : m_symptoms.end();
        if (event != m_symptoms.end()) {
            down.error = event->error;
            down.workload = event->workload;
        }
    }
    return m_symptoms;
}

} // namespace

QString WorkloadIds::of(const QString &id, const QString &workload)
{
    QStringList &known = m_workloads[id];
    known += known.contains(workload) ? QStringList() : QStringList{workload};
    return known.first() == workload ? id : QStringLiteral("%1-%2").arg(id).arg(known.indexOf(workload) + 1);
}

QString Symptom::id() const
{
    return vertexId(finding.node, finding.id);
}

QString Symptom::vertex() const
{
    return vertexId(finding.node, finding.component);
}

QVector<Symptom> findSymptoms(RuleEvaluator &eval, const ErrorCatalog &catalog)
{
    return SymptomFinder(eval, catalog).run();
}

LocalizedText describe(const RuleEvaluator &eval, const LocalizedText &text, const QString &node,
                       const QString &component, const ErrorMatch &line)
{
    const Distribution &distribution = eval.facts().distribution(node);
    const Component &declared = *eval.facts().knowledge().component(component);
    const auto &product = eval.facts().facts(node, component + QLatin1String(".name"));
    const QString &program = line.line.record.program;
    QString name = product.size() == 1 && !declared.startedFact.isEmpty()
        ? displayValue(product.first()->value)
        : declared.name.in({});
    if (!program.isEmpty() && program != u"systemd" && program.front().isLetter()) {
        name = program;
    } else if (declared.mainService && distribution.runsAsSingleService()) {
        name = distribution.name;
    } else if (declared.tenant && !workloadIn(line.line.text).isEmpty()) {
        name = workloadIn(line.line.text);
    }
    LocalizedText filled = text;
    for (QString &sentence : filled.byLanguage) {
        sentence = distribution.filled(sentence);
    }
    filled.values.insert(line.groups);
    return filled.with(QStringLiteral("object"), shortenMessage(line.object()))
        .with(QStringLiteral("component"), name)
        .with(QStringLiteral("node"), eval.textRenderer().nodeName(node));
}

} // namespace gordian
