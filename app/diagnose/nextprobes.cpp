// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/nextprobes.h"

#include "core/followup.h"
#include "core/lists.h"
#include "core/toolprobe.h"
#include "diagnose/diagnose.h"
#include "diagnose/vertices.h"
#include "knowledge/probeofcommand.h"

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMaxQuestions = 5;

qsizetype countNotes(const QString &command, const Case &investigated, const char *note)
{
    return std::ranges::count_if(investigated.runs, [&](const RunEntry &each) {
        return each.outcome == QLatin1String(note) && each.what.contains(command);
    });
}

class Suggester {
public:
    Suggester(RuleEvaluator &eval, const Diagnosis &diagnosis) : m_eval(eval), m_diagnosis(diagnosis) { }
    QVector<NextProbe> run(const QVector<CauseVerdict> &leads);

private:
    const FactStore &facts() const { return m_eval.facts(); }
    QString nodeToRunOn(const NextProbe &question) const;
    bool isCollected(const NextProbe &question) const;
    bool isOnlyInHealthyOutput(const EvidenceSet &evidenceSet) const;
    void add(const NextProbe &question, bool isDeciding = false);
    void addProbe(const QString &node, const QString &id, const LocalizedText &cause = {});
    void addQuestion(const QString &node, const Question &question);
    void suggestForCause(const CauseVerdict &cause);
    void suggestForSymptoms(const QStringList &nodes, qsizetype most, bool general = false);
    void suggestForWorkloads();
    void suggestUncollected();
    void suggestLogProbe(const QString &node, const Component &component);

    RuleEvaluator &m_eval;
    const Diagnosis &m_diagnosis;
    QVector<NextProbe> m_questions;
    QVector<NextProbe> m_repeating; ///< they begin with a command that was answered
};

/// A component's client has credentials only on the nodes that run the component.
QString Suggester::nodeToRunOn(const NextProbe &question) const
{
    const NodeRecord *record = facts().record(question.node);
    if (!record || !facts().isQueried(question.node)) {
        return question.node;
    }
    for (const Component &component : facts().knowledge().components()) {
        if (component.client.isEmpty()
            || !question.command.startsWith(
                m_eval.textRenderer().commandForNode(component.client + u' ', question.node))) {
            continue;
        }
        for (const QString &node : QStringList{question.node} + facts().nodes()) {
            if (m_eval.isPresent(node, component) == Truth::True) {
                return node;
            }
        }
        return record->node.role == NodeRole::Worker ? QString() : question.node;
    }
    return question.node;
}

bool Suggester::isCollected(const NextProbe &question) const
{
    const Probe *probe = facts().isQueried(question.node)
        ? probeOfCommand(question.command, facts().record(question.node)->distribution, facts().knowledge())
        : nullptr;
    const Artifact *output = probe ? facts().investigated().artifact(question.node, probe->id) : nullptr;
    return output && output->state == ArtifactState::Collected && !output->truncated;
}

/// In pasted text, a deciding check is asked once more if the answer settles nothing and is not empty: it may
/// have been about something else. Nothing else is asked twice.
void Suggester::add(const NextProbe &question, bool isDeciding)
{
    const auto includesCommand = [&](const NextProbe &each) {
        return each.command.contains(question.command);
    };
    const auto cannotRunCommand = [&](const GraphVertex &each) {
        const QString &client = facts().knowledge().component(each.component)->client;
        return (each.health == Health::Failed || each.health == Health::Blocked) && !client.isEmpty()
            && facts().isQueried(each.node)
            && question.command.startsWith(
                m_eval.textRenderer().commandForNode(client + u' ', question.node));
    };
    const bool isClosed = countNotes(question.command, facts().investigated(), kNoOutputNote) > 0
        || countNotes(question.command, facts().investigated(), kAnsweredNote) > (isDeciding ? 1 : 0);
    if (!question.command.isEmpty() && !isClosed && m_questions.size() < kMaxQuestions
        && std::ranges::none_of(m_questions + m_repeating, includesCommand)
        && std::ranges::none_of(m_diagnosis.vertices, cannotRunCommand) && !isCollected(question)) {
        // Output that is mostly known already must not come before a command that shows something new.
        const bool repeats = !isDeciding
            && wasAnswered(question.command.section(QLatin1String("; "), 0, 0), facts().investigated());
        (repeats ? m_repeating : m_questions).emplace_back(question).node = nodeToRunOn(question);
    }
}

void Suggester::addProbe(const QString &node, const QString &id, const LocalizedText &cause)
{
    if (const Probe *probe = facts().knowledge().probe(id); probe && probe->suggest) {
        add({node, m_eval.textRenderer().commandForNode(probe->ask, node),
             cause.isEmpty() ? probe->title : cause, !cause.isEmpty()});
    }
}

/// A component that works logs errors too. They are no lead to the failure of another.
bool Suggester::isOnlyInHealthyOutput(const EvidenceSet &evidenceSet) const
{
    const QVector<Evidence> evidence = m_eval.textRenderer().evidence(evidenceSet);
    return !evidence.isEmpty() && std::ranges::all_of(evidence, [&](const Evidence &each) {
        const Probe *probe = facts().knowledge().probe(each.source.probe);
        const GraphVertex *vertex = probe
            ? findBy(m_diagnosis.vertices, vertexId(each.source.node, probe->component), &GraphVertex::id)
            : nullptr;
        return facts().isQueried(each.source.node) && vertex && vertex->health == Health::Healthy;
    });
}

void Suggester::addQuestion(const QString &node, const Question &question)
{
    const TextRenderer &textRenderer = m_eval.textRenderer();
    if (const EvalResult answer = m_eval.evaluator().evaluate(question.condition, node);
        answer.truth == Truth::True
        && !(question.confirms.isEmpty() && isOnlyInHealthyOutput(answer.evidenceSet))) {
        add({node,
             textRenderer.fillCommand(textRenderer.commandForNode(question.ask, node), node, {},
                                      answer.evidenceSet),
             textRenderer.fill(question.reason, node, {}, answer.evidenceSet), !question.confirms.isEmpty()},
            !question.confirms.isEmpty());
    }
}

void Suggester::suggestForCause(const CauseVerdict &cause)
{
    const auto &questions = facts().knowledge().questions();
    const auto own = std::ranges::find_if(
        questions, [&](const Question &each) { return each.confirms.contains(cause.id); });
    if (own != questions.cend()) {
        addQuestion(cause.node, *own);
    } else {
        QStringList open = cause.decidedBy;
        open.removeIf([&](const QString &id) {
            const Probe *probe = facts().knowledge().probe(id);
            return !probe || !probe->suggest;
        });
        addProbe(cause.node, open.value(0), cause.title);
    }
}

/// `general` selects the questions without a condition, which are for input that gives little to go on.
void Suggester::suggestForSymptoms(const QStringList &nodes, qsizetype most, bool general)
{
    for (const Question &question : facts().knowledge().questions()) {
        const bool isGeneral = question.condition->kind == Expression::Kind::Always;
        for (const QString &node : nodes) {
            if (question.confirms.isEmpty() && m_questions.size() < most && isGeneral == general) {
                addQuestion(node, question);
            }
        }
    }
}

/// Application logs are not collected, so another diagnosis would not explain an unhealthy workload.
void Suggester::suggestForWorkloads()
{
    for (const Finding &finding : m_diagnosis.findings) {
        const Component *component = facts().knowledge().component(finding.component);
        if (!component || !component->tenant
            || (finding.health != Health::Degraded && finding.health != Health::Failed)) {
            continue;
        }
        const QString node = finding.node.isEmpty() ? facts().nodes().value(0) : finding.node;
        if (facts().isQueried(node)) {
            suggestForSymptoms({node}, 1, true);
        }
    }
}

/// What a diagnosis leaves out because it is not about Kubernetes, on the node with the deepest failure.
void Suggester::suggestUncollected()
{
    const auto depth = [&](const GraphVertex &each) {
        return std::tuple(!facts().isQueried(each.node), each.health != Health::Failed,
                          each.health != Health::Degraded,
                          facts().knowledge().component(each.component)->layer);
    };
    const auto deepest = std::ranges::min_element(m_diagnosis.vertices, {}, depth);
    for (const Probe &probe : facts().knowledge().probes()) {
        if (probe.wave == kToolWave && deepest != m_diagnosis.vertices.cend()
            && facts().isQueried(deepest->node)) {
            addProbe(deepest->node, probe.id);
        }
    }
}

/// A container that never started has no log. The service that starts it says why.
void Suggester::suggestLogProbe(const QString &node, const Component &component)
{
    const ParsedArtifact *read = facts().reading(node, component.log);
    const Component *service = facts().knowledge().mainService();
    addProbe(node, service && read && read->artifact.output.isEmpty() ? service->log : component.log);
}

QVector<NextProbe> Suggester::run(const QVector<CauseVerdict> &leads)
{
    const CauseVerdict first = m_diagnosis.causes.value(0);
    if (first.confidence == Confidence::Confirmed || m_diagnosis.overall == Overall::NoProblems
        || hasOnlyObjects(facts().investigated())) {
        return {};
    }
    QStringList pasted = facts().nodes();
    pasted.removeIf([&](const QString &node) { return !facts().isPasted(node); });
    QStringList live = facts().nodes();
    live.removeIf([&](const QString &node) { return !facts().isQueried(node); });
    // Probes that confirm a likely cause come first. Probes for a symptom come before guesses.
    // That a pod is Pending or crashes is itself a symptom.
    const Component *owner = facts().knowledge().component(first.component);
    if (first.confidence == Confidence::Likely && !(owner && owner->tenant && !pasted.isEmpty())) {
        suggestForCause(first);
    }
    suggestForSymptoms(pasted, m_questions.size() + 1);
    suggestForCause(first);
    suggestForSymptoms(pasted, kMaxQuestions - 1);
    for (const CauseVerdict &cause : m_diagnosis.causes.mid(0, kMaxQuestions)) {
        suggestForCause(cause);
    }
    for (const GraphVertex &vertex : m_diagnosis.vertices) {
        if (vertex.health == Health::Failed) {
            suggestLogProbe(vertex.node, *facts().knowledge().component(vertex.component));
        }
    }
    for (const CauseVerdict &lead : leads) {
        if (m_questions.isEmpty() && pasted.contains(lead.node)) {
            suggestForCause(lead);
        }
    }
    const QString node = facts().nodes().value(0);
    if (const Component *service = facts().knowledge().mainService();
        service && m_questions.isEmpty() && facts().lacksOutput(node, service->log)) {
        suggestLogProbe(node, *service);
    }
    if (m_questions.isEmpty() && first.confidence != Confidence::Likely) {
        suggestForWorkloads();
    }
    // Another diagnosis would only collect the same data again.
    if (m_diagnosis.overall == Overall::Failures && first.confidence != Confidence::Likely) {
        suggestForSymptoms(live, 1);
        suggestUncollected();
    }
    m_questions += m_repeating.mid(0, kMaxQuestions - m_questions.size());
    suggestForSymptoms(pasted, first.confidence == Confidence::Likely ? 0 : 3, true);
    return m_questions;
}

} // namespace

bool wasAnswered(const QString &command, const Case &investigated)
{
    return countNotes(command, investigated, kAnsweredNote) + countNotes(command, investigated, kNoOutputNote)
        > 0;
}

bool markAnswered(Case &investigated, const Diagnosis &earlier, const Case &answer)
{
    const bool isBlank = std::ranges::all_of(
        answer.artifacts, [](const Artifact &each) { return each.output.trimmed().isEmpty(); });
    if (const NextProbe asked = earlier.next.value(0); !asked.command.isEmpty()) {
        investigated.runs.append({QDateTime::currentDateTimeUtc(), asked.node, asked.command,
                                  QLatin1String(isBlank ? kNoOutputNote : kAnsweredNote)});
    }
    return isBlank;
}

QVector<NextProbe> suggestNextProbes(RuleEvaluator &eval, const Diagnosis &diagnosis,
                                     const QVector<CauseVerdict> &leads)
{
    return Suggester(eval, diagnosis).run(leads);
}

} // namespace gordian
