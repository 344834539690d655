// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/nextquestions.h"

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr qsizetype kMostQuestions = 5;

class Questions {
public:
    Questions(Judge &judge, const Diagnosis &diagnosis) : m_judge(judge), m_diagnosis(diagnosis) { }

    QVector<NextQuestion> run();

private:
    const Probe *probe(const QString &id) const { return m_judge.facts().knowledge().probe(id); }
    void add(const QString &node, const QString &probe, const LocalText &reason, bool wouldSettle);
    void add(const NextQuestion &question);
    bool isInVain(const NextQuestion &question) const;
    void askAboutCauses();
    void askAboutSymptoms();
    void mergeWith(const QVector<NextQuestion> &ofCauses);
    QStringList mentioned() const;
    void askAgainFor(const GraphVertex &failed);
    void askTheLogs();

    Judge &m_judge;
    const Diagnosis &m_diagnosis;
    QVector<NextQuestion> m_questions;
};

void Questions::add(const QString &node, const QString &id, const LocalText &reason, bool wouldSettle)
{
    if (const Probe *asked = probe(id); asked) {
        add({node, m_judge.wording().typedOn(asked->ask, node), reason, wouldSettle});
    }
}

/// A question to the API, on a node that was seen to get no answer from it.
bool Questions::isInVain(const NextQuestion &question) const
{
    const auto isDeadApi = [&](const GraphVertex &each) {
        return each.node == question.node && each.component == QLatin1String("apiserver")
            && (each.health == Health::Failed || each.health == Health::Blocked);
    };
    const QString kubectl = m_judge.wording().typedOn(QStringLiteral("kubectl "), question.node);
    return question.command.startsWith(kubectl) && m_judge.facts().isAsked(question.node)
        && std::ranges::any_of(m_diagnosis.vertices, isDeadApi);
}

void Questions::add(const NextQuestion &question)
{
    const auto holdsIt = [&](const NextQuestion &each) { return each.command.contains(question.command); };
    if (!question.command.isEmpty() && m_questions.size() < kMostQuestions && !isInVain(question)
        && std::ranges::none_of(m_questions, holdsIt)) {
        m_questions.append(question);
    }
}

/// A node that could be asked has answered all of this.
void Questions::askAboutSymptoms()
{
    const Wording &wording = m_judge.wording();
    for (const Question &question : m_judge.facts().knowledge().questions()) {
        for (const QString &node : m_judge.facts().nodes()) {
            if (!m_judge.facts().isPasted(node)) {
                continue;
            }
            const Answered answer = m_judge.evaluator().evaluate(question.condition, node);
            if (answer.truth == Truth::True) {
                add({node, wording.fillCommand(wording.typedOn(question.ask, node), node, {}, answer.grounds),
                     wording.fill(question.reason, node, {}, answer.grounds), false});
            }
        }
    }
}

/// By turns. What would prove a likely cause goes first; what a symptom asks for goes before a guess.
void Questions::mergeWith(const QVector<NextQuestion> &ofCauses)
{
    const QVector<NextQuestion> ofSymptoms = std::exchange(m_questions, {});
    const bool isLikely =
        !m_diagnosis.causes.isEmpty() && m_diagnosis.causes.first().confidence == Confidence::Likely;
    for (qsizetype place = 0; place < kMostQuestions; ++place) {
        add((isLikely ? ofCauses : ofSymptoms).value(place));
        add((isLikely ? ofSymptoms : ofCauses).value(place));
    }
}

/// First the best question of each cause, then the others: the second guess may be the right one.
void Questions::askAboutCauses()
{
    struct Open {
        QString node;
        QStringList tell;
        LocalText title;
    };
    QVector<Open> open;
    for (const CauseVerdict &cause : m_diagnosis.causes) {
        if (cause.confidence != Confidence::Proved) {
            open.append({cause.node, cause.tell, cause.title});
        }
    }
    for (const DismissedCause &cause : m_diagnosis.dismissed) {
        if (cause.why == Dismissal::ExplainsNothing) {
            open.append({cause.node, cause.tell, cause.title});
        }
    }
    for (qsizetype place = 0; place < kMostQuestions; ++place) {
        for (const Open &cause : std::as_const(open)) {
            if (place < cause.tell.size()) {
                add(cause.node, cause.tell.at(place), cause.title, true);
            }
        }
    }
}

/// What the lines of a text complain about, though nothing was judged of it.
QStringList Questions::mentioned() const
{
    QStringList components;
    for (const Signature &signature : m_judge.facts().knowledge().signatures()) {
        for (const QString &node : m_judge.facts().nodes()) {
            if (!signature.noise && !components.contains(signature.component)
                && !m_judge.log().lines(node, signature.id).isEmpty()) {
                components.append(signature.component);
            }
        }
    }
    return components;
}

/// Of a node that was asked all logs are there; that of what has failed is still the one to read. Where it is
/// empty, or only a program that the node lacks would show it, the kubelet's tells what became of the pod.
void Questions::askAgainFor(const GraphVertex &failed)
{
    const FactBook &facts = m_judge.facts();
    const Probe *log = probe(failed.component + QLatin1String(".log"));
    if (!log || !facts.isAsked(failed.node)) {
        return;
    }
    const Reading *read = facts.reading(failed.node, log->id);
    const bool hasCrictl =
        facts.probeReason(failed.node, QStringLiteral("runtime.containers")) != UnknownReason::CommandMissing;
    const Probe *kubelets = probe(QStringLiteral("kubelet.journal"));
    const Probe *asked =
        kubelets && (!hasCrictl || (read && read->artifact.output.isEmpty())) ? kubelets : log;
    add(failed.node, asked->id, asked->title, false);
}

/// Of what does not work, from the host upwards, then of the kubelet, which sees all others.
void Questions::askTheLogs()
{
    QStringList components;
    for (const GraphVertex &vertex : m_diagnosis.vertices) {
        if (vertex.health == Health::Failed) {
            components.append(vertex.component);
            askAgainFor(vertex);
        }
    }
    components += mentioned();
    components << QStringLiteral("kubelet") << QStringLiteral("host") << QStringLiteral("runtime");
    const QString node = m_judge.facts().nodes().value(0);
    if (!m_judge.facts().isAsked(node)) {
        components << QStringLiteral("workloads");
    }
    for (const QString &component : std::as_const(components)) {
        const Component *declared = m_judge.facts().knowledge().component(component);
        if (declared && m_judge.facts().isAsked(node) && m_judge.isPresent(node, *declared) == Truth::False) {
            continue;
        }
        for (const QString &kind : {QStringLiteral(".journal"), QStringLiteral(".kernel-log"),
                                    QStringLiteral(".log"), QStringLiteral(".pods")}) {
            const Probe *log = probe(component + kind);
            if (log && m_judge.facts().isUnanswered(node, log->id)) {
                add(node, log->id, log->title, false);
                break;
            }
        }
        const auto certificates = QStringLiteral("certificates");
        if (declared
            && std::any_of(declared->needs.cbegin(), declared->needs.cend(),
                           [&](const Need &need) { return need.component == certificates; })
            && m_judge.facts().isUnanswered(node, certificates + QStringLiteral(".files"))) {
            add(node, certificates + QStringLiteral(".files"),
                probe(certificates + QStringLiteral(".files"))->title, false);
        }
    }
}

QVector<NextQuestion> Questions::run()
{
    const bool isProved =
        std::any_of(m_diagnosis.causes.cbegin(), m_diagnosis.causes.cend(),
                    [](const CauseVerdict &cause) { return cause.confidence == Confidence::Proved; });
    if (isProved || m_diagnosis.overall == Overall::NothingWrong) {
        return {};
    }
    askAboutCauses();
    const QVector<NextQuestion> ofCauses = std::exchange(m_questions, {});
    askAboutSymptoms();
    mergeWith(ofCauses);
    askTheLogs();
    return m_questions;
}

} // namespace

QVector<NextQuestion> nextQuestions(Judge &judge, const Diagnosis &diagnosis)
{
    return Questions(judge, diagnosis).run();
}

} // namespace gordian
