// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/derivation.h"

#include "core/glob.h"
#include "core/overallhealth.h"
#include "diagnose/derivedverdict.h"

#include <algorithm>

namespace gordian {

namespace {

const auto kWorkloads = QStringLiteral("workloads");

/// It tells of a workload, or of something that makes slow and stops nothing: the search goes on.
bool isBesideThePoint(const KnowledgeBase &knowledge, const CauseVerdict &cause)
{
    const CauseRule *rule = knowledge.cause(cause.id);
    const auto isStopped = [&](const Check &check) {
        return check.state
            && (anyGlobMatches(rule->explains, check.id) || anyGlobMatches(rule->explains, check.component));
    };
    return cause.component == kWorkloads
        || (rule && cause.component == QLatin1String("host")
            && std::ranges::none_of(knowledge.checks(), isStopped));
}

class Derivation {
public:
    Derivation(Judge &judge, const Diagnosis &diagnosis)
        : m_judge(judge),
          m_diagnosis(diagnosis),
          m_needs(diagnosis),
          m_book(judge.facts())
    {
        for (const CauseVerdict &cause : diagnosis.causes) {
            if (cause.confidence != Confidence::Possible) {
                m_explained.unite(QSet<QString>(cause.explains.cbegin(), cause.explains.cend()));
                m_named.insert(vertexId(cause.node, cause.component));
            }
        }
    }

    Derived run();

private:
    QVector<const Finding *> failures(const GraphVertex &vertex) const;
    bool isState(const Finding &finding) const { return m_judge.tellsState(finding); }
    bool stopsOthers(const GraphVertex &vertex) const;
    void derive(const GraphVertex &vertex);
    void nameCheck(const GraphVertex &vertex, const Finding &finding);
    void follow(CauseVerdict verdict);
    bool countsAlone(const Witness &witness, const LastWord &word) const;
    std::optional<LastWord> hear(const Witness &witness) const;
    bool isSignOfBestGuess(const SourceRef &line) const;
    void listen(const QString &node);
    void namePastedComplaint(const GraphVertex &vertex);
    void nameDifference(const GraphVertex &vertex);
    Witness witnessOf(const GraphVertex &vertex) const
    {
        return {m_book, vertex.node, *m_judge.facts().knowledge().component(vertex.component)};
    }

    Judge &m_judge;
    const Diagnosis &m_diagnosis;
    Needs m_needs;
    ComplaintBook m_book;
    QSet<QString> m_explained; ///< "node/check"
    QSet<QString> m_named; ///< vertices in which a known cause sits
    QVector<CauseVerdict> m_causes;
    QVector<Finding> m_findings;
};

QVector<const Finding *> Derivation::failures(const GraphVertex &vertex) const
{
    QVector<const Finding *> found;
    for (const Judged *each : m_judge.of(vertex.node, vertex.component)) {
        if (each->finding.health == Health::Failed
            && !m_explained.contains(vertexId(vertex.node, each->finding.id))) {
            found.append(&each->finding);
        }
    }
    return found;
}

/// Something that needs it does not work, and nobody knows why.
bool Derivation::stopsOthers(const GraphVertex &vertex) const
{
    const QSet<QString> needing = m_needs.by(vertex.id);
    return std::any_of(m_judge.all().cbegin(), m_judge.all().cend(), [&](const Judged *judged) {
        const Finding &finding = judged->finding;
        return finding.health == Health::Failed && isState(finding)
            && needing.contains(vertexId(finding.node, finding.component))
            && !m_explained.contains(vertexId(finding.node, finding.id));
    });
}

/// All that is wrong where the cause is and in what needs it follows from it.
void Derivation::follow(CauseVerdict verdict)
{
    const QString vertex = vertexId(verdict.node, verdict.component);
    QSet<QString> places = m_needs.by(vertex);
    places.insert(vertex);
    for (const Judged *judged : m_judge.all()) {
        const Finding &finding = judged->finding;
        const QString id = vertexId(finding.node, finding.id);
        const bool follows = places.contains(vertexId(finding.node, finding.component))
            || (finding.node == verdict.node && isState(finding)
                && finding.component == QLatin1String("static-pods"));
        if (isWrong(finding.health) && follows && !m_explained.contains(id)) {
            verdict.explains.append(id);
        }
    }
    m_explained.unite(QSet<QString>(verdict.explains.cbegin(), verdict.explains.cend()));
    m_causes.append(verdict);
}

/// What a component needs, or is given, is known to be broken.
void Derivation::nameCheck(const GraphVertex &vertex, const Finding &finding)
{
    CauseVerdict verdict;
    verdict.id = QStringLiteral("derived.") + finding.id;
    verdict.node = vertex.node;
    verdict.component = vertex.component;
    verdict.title = finding.says;
    verdict.sentence = finding.says;
    verdict.proof = finding.evidence;
    for (const GraphEdge &edge : m_diagnosis.edges) {
        const auto suffers = [&](const GraphVertex &each) {
            return each.id == edge.from && each.health == Health::Failed;
        };
        if (edge.to == vertex.id && verdict.why.isEmpty()
            && std::ranges::any_of(m_diagnosis.vertices, suffers)) {
            verdict.why = edge.why;
        }
    }
    // That it is broken is known; that this is why the rest is down is not.
    verdict.confidence = Confidence::Likely;
    addCircumstances(m_judge, witnessOf(vertex), verdict);
    follow(verdict);
}

void Derivation::derive(const GraphVertex &vertex)
{
    const QVector<const Finding *> failed = failures(vertex);
    if (failed.isEmpty() || m_named.contains(vertex.id)) {
        return;
    }
    const Witness witness = witnessOf(vertex);
    const auto tellsState = [&](const Finding *each) { return isState(*each); };
    const bool isDown = std::ranges::any_of(failed, tellsState);
    if (!isDown && !stopsOthers(vertex)) {
        return; // a fault that nothing suffers from is a finding, and no cause
    }
    auto word = isDown ? witness.ending(Liveness::Down) : std::nullopt;
    if (word && !word->isSymptom()) {
        CauseVerdict verdict = derivedVerdict(m_judge, witness, *word);
        // A line that nobody understands may be the last without being the reason.
        if (word->isUnderstood() && (word->complaint->ends || verdict.proof.size() > 1)) {
            verdict.confidence = Confidence::Proved;
        }
        follow(verdict);
    } else if (const auto reason = std::ranges::find_if_not(failed, tellsState); reason != failed.cend()) {
        nameCheck(vertex, **reason);
    } else {
        keepMoreTelling(word, witness.repeated());
        if (word && countsAlone(witness, *word)) {
            follow(derivedVerdict(m_judge, witness, *word));
        }
    }
}

/// That nobody answers at an address is a cause only where the one who should is not known to be down.
bool Derivation::countsAlone(const Witness &witness, const LastWord &word) const
{
    const auto isDownAndNeeded = [&](const GraphVertex &vertex) {
        return vertex.health == Health::Failed
            && std::ranges::count(witness.component().needs, vertex.component, &Need::component) > 0
            && vertex.component != QLatin1String("static-pods");
    };
    return !word.isSymptom()
        || (!witness.isPasted() && !word.object().isEmpty()
            && std::ranges::none_of(m_diagnosis.vertices, isDownAndNeeded));
}

std::optional<LastWord> Derivation::hear(const Witness &witness) const
{
    const auto answers = [&](const Judged *each) {
        return each->alibi && each->finding.health == Health::Healthy && isState(each->finding);
    };
    const QString &component = witness.component().id;
    const bool mayHaveEnded =
        component != kWorkloads && std::ranges::none_of(m_judge.of(witness.node(), component), answers);
    for (const auto &word : {mayHaveEnded ? witness.ending(Liveness::Unknown) : std::nullopt,
                             witness.failedDuty(), witness.stuckWork()}) {
        if (word && countsAlone(witness, *word)) {
            return word;
        }
    }
    return std::nullopt;
}

/// A pack knows more of this line than that it was said, and which question would settle it.
bool Derivation::isSignOfBestGuess(const SourceRef &line) const
{
    constexpr double kModerateSign = 1.2;
    const CauseVerdict best = m_diagnosis.causes.value(0);
    return best.weight >= kModerateSign && best.component != kWorkloads
        && std::ranges::count(best.supports, line, &Evidence::source) > 0;
}

/// From the host upwards, until one has something to say.
void Derivation::listen(const QString &node)
{
    for (const Component *component : byLayer(m_judge.facts().knowledge().components())) {
        const Witness witness(m_book, node, *component);
        const bool isToBeHeard = component->layer > 0 && !m_named.contains(vertexId(node, component->id))
            && m_judge.isPresent(node, *component) != Truth::False;
        const auto word = isToBeHeard ? hear(witness) : std::nullopt;
        if (!word) {
            continue;
        }
        if (isSignOfBestGuess(word->line.source)) {
            return;
        }
        CauseVerdict verdict = derivedVerdict(m_judge, witness, *word);
        // Each control plane tells of the same objects.
        if (std::ranges::count(m_causes, verdict.id, &CauseVerdict::id) == 0) {
            const Health health =
                component->id == kWorkloads && !word->complaint->ends ? Health::Degraded : Health::Failed;
            m_findings.append({verdict.id, node, component->id, health, UnknownReason::None, verdict.title,
                               verdict.sentence, verdict.proof});
            verdict.explains.append(vertexId(node, verdict.id));
            follow(verdict);
        }
        return;
    }
}

/// It is down without a word. Most clusters differ from the installer's in some way, so this is more than a
/// guess only where the settings were changed just before.
void Derivation::nameDifference(const GraphVertex &vertex)
{
    const Witness witness = witnessOf(vertex);
    const bool isDown =
        std::ranges::any_of(failures(vertex), [&](const Finding *each) { return isState(*each); });
    const Fact *change = isDown ? witness.lastChange() : nullptr;
    QVector<LastWord> differences = change ? witness.differences() : QVector<LastWord>();
    differences.removeIf([&](const LastWord &each) {
        const QString &file = each.line.source.section; // systemctl cat prints all of a unit's files as one
        return file.isEmpty() ? !change->subject.contains(QLatin1String(".service"))
                              : file != change->subject;
    });
    constexpr qsizetype kFew = 3;
    if (!differences.isEmpty() && differences.size() <= kFew) {
        CauseVerdict verdict = derivedVerdict(m_judge, witness, differences.first());
        verdict.proof.clear();
        for (const LastWord &each : differences) {
            verdict.proof.append(m_judge.wording().evidence(each.line.source));
        }
        follow(verdict);
    }
}

/// Who suffers from a failed check is not in a pasted log; that somebody does is why it was pasted.
void Derivation::namePastedComplaint(const GraphVertex &vertex)
{
    const Witness witness = witnessOf(vertex);
    for (const Finding *finding : witness.isPasted() ? failures(vertex) : QVector<const Finding *>()) {
        const Evidence first = finding->evidence.value(0);
        if (!isState(*finding) && witness.isReasonInALog(first) && !isSignOfBestGuess(first.source)) {
            nameCheck(vertex, *finding);
            return;
        }
    }
}

Derived Derivation::run()
{
    QVector<const GraphVertex *> vertices;
    for (const GraphVertex &vertex : m_diagnosis.vertices) {
        if (vertex.health == Health::Failed && !vertex.node.isEmpty()) {
            vertices.append(&vertex);
        }
    }
    const auto layer = [&](const GraphVertex *vertex) {
        const Component *component = m_judge.facts().knowledge().component(vertex->component);
        return component ? component->layer : 0;
    };
    // From the host upwards: what is explained below needs no cause of its own.
    std::stable_sort(vertices.begin(), vertices.end(), [&](const GraphVertex *one, const GraphVertex *other) {
        return layer(one) < layer(other);
    });
    for (const GraphVertex *vertex : std::as_const(vertices)) {
        derive(*vertex);
    }
    const auto isOpen = [&] {
        return std::ranges::none_of(m_diagnosis.causes + m_causes, [&](const CauseVerdict &cause) {
            return cause.confidence != Confidence::Possible
                && !isBesideThePoint(m_judge.facts().knowledge(), cause);
        });
    };
    // While one thing is broken everybody complains: only without an answer are all heard.
    for (const QString &node : m_judge.facts().nodes()) {
        if (m_judge.facts().examined(node) || m_judge.facts().reading(node, unsortedText())) {
            if (!isOpen()) {
                break;
            }
            listen(node);
        }
    }
    for (qsizetype i = 0; i < vertices.size() && isOpen(); ++i) {
        nameDifference(*vertices.at(i));
        namePastedComplaint(*vertices.at(i));
    }
    return {m_causes, m_findings};
}

} // namespace

Derived derivedCauses(Judge &judge, const Diagnosis &diagnosis)
{
    return Derivation(judge, diagnosis).run();
}

QVector<CauseVerdict> inOrder(const KnowledgeBase &knowledge, const QVector<CauseVerdict> &known,
                              const QVector<CauseVerdict> &derived)
{
    const auto aside = std::ranges::find_if(known, [&](const CauseVerdict &each) {
        return isBesideThePoint(knowledge, each) && each.confidence == Confidence::Likely;
    });
    const qsizetype place = aside - known.begin();
    QVector<CauseVerdict> all = known.first(place) + derived + known.sliced(place);
    std::stable_sort(all.begin(), all.end(), [](const CauseVerdict &one, const CauseVerdict &other) {
        return one.confidence < other.confidence;
    });
    for (qsizetype i = 1; i < all.size(); ++i) {
        if (all.at(i).confidence != all.at(i - 1).confidence) {
            all[i].outrankedBy = Precedence::Surer;
        }
    }
    return all;
}

} // namespace gordian
