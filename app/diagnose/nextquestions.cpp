// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/nextquestions.h"

#include <algorithm>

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
    void askAboutCauses();
    QStringList mentioned() const;
    void askTheLogs();

    Judge &m_judge;
    const Diagnosis &m_diagnosis;
    QVector<NextQuestion> m_questions;
};

void Questions::add(const QString &node, const QString &id, const LocalText &reason, bool wouldSettle)
{
    const Probe *asked = probe(id);
    const QString command = asked ? m_judge.facts().distribution(node).filled(asked->ask) : QString();
    const bool isKnown = command.isEmpty()
        || std::any_of(m_questions.cbegin(), m_questions.cend(),
                       [&](const NextQuestion &each) { return each.command == command; });
    if (!isKnown && m_questions.size() < kMostQuestions) {
        m_questions.append({node, command, reason, wouldSettle});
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

/// Of what does not work, from the host upwards, then of the kubelet, which sees all others.
void Questions::askTheLogs()
{
    QStringList components;
    for (const GraphVertex &vertex : m_diagnosis.vertices) {
        if (vertex.health == Health::Failed) {
            components.append(vertex.component);
        }
    }
    components += mentioned();
    components << QStringLiteral("kubelet") << QStringLiteral("host") << QStringLiteral("runtime")
               << QStringLiteral("workloads");
    const QString node = m_judge.facts().nodes().value(0);
    for (const QString &component : std::as_const(components)) {
        for (const QString &kind : {QStringLiteral(".journal"), QStringLiteral(".kernel-log"),
                                    QStringLiteral(".log"), QStringLiteral(".pods")}) {
            const Probe *log = probe(component + kind);
            if (log && m_judge.facts().isUnanswered(node, log->id)) {
                add(node, log->id, log->title, false);
                break;
            }
        }
        const Component *declared = m_judge.facts().knowledge().component(component);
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
    askTheLogs();
    return m_questions;
}

} // namespace

QVector<NextQuestion> nextQuestions(Judge &judge, const Diagnosis &diagnosis)
{
    return Questions(judge, diagnosis).run();
}

} // namespace gordian
