// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/derivation.h"

#include "core/overallhealth.h"
#include "diagnose/causeorder.h"
#include "diagnose/derivedverdict.h"

#include <algorithm>

namespace gordian {

namespace {

const auto kWorkloads = QStringLiteral("workloads");

class Derivation {
public:
    Derivation(Judge &judge, const Diagnosis &diagnosis)
        : m_judge(judge),
          m_diagnosis(diagnosis),
          m_needs(diagnosis),
          m_book(judge.facts()),
          m_suspects(m_book, m_needs)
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
    void follow(const Witness &failing, CauseVerdict verdict);
    bool countsAlone(const Witness &witness, const LastWord &word) const;
    std::optional<LastWord> hear(const Witness &witness) const;
    bool isSignOfBestGuess(const SourceRef &line) const;
    void listen(const QString &node);
    void namePastedComplaint(const GraphVertex &vertex);
    void nameChange(const GraphVertex &vertex, Suspects::Reach reach);
    bool isDown(const GraphVertex &vertex) const;
    bool isInOneProcess(const Witness &failing, const GraphVertex &other) const;
    bool isHistory(const Finding &finding) const;
    bool isOpenFailure(const GraphVertex &vertex) const;
    Witness witnessOf(const GraphVertex &vertex) const
    {
        return {m_book, vertex.node, *m_judge.facts().knowledge().component(vertex.component)};
    }

    Judge &m_judge;
    const Diagnosis &m_diagnosis;
    Needs m_needs;
    ComplaintBook m_book;
    Suspects m_suspects;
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

/// It rests on lines of a log that have not been repeated for minutes: that does not keep another down now.
bool Derivation::isHistory(const Finding &finding) const
{
    constexpr qint64 kStillFeltMs = 2 * 60'000;
    return m_judge.facts().isAsked(finding.node)
        && wasOverBy(m_judge.facts().knowledge(), finding.evidence,
                     m_judge.facts().now(finding.node) - kStillFeltMs);
}

bool Derivation::isDown(const GraphVertex &vertex) const
{
    return std::ranges::any_of(failures(vertex), [&](const Finding *each) { return isState(*each); });
}

bool Derivation::isInOneProcess(const Witness &failing, const GraphVertex &other) const
{
    return failing.component().id == QLatin1String("kubelet") && other.node == failing.node()
        && m_judge.facts().runsInKubeletsService(other.node, other.component);
}

/// All that is wrong in the one that fails and in what needs it follows from the cause.
void Derivation::follow(const Witness &failing, CauseVerdict verdict)
{
    const QString vertex = vertexId(failing.node(), failing.component().id);
    QSet<QString> places = m_needs.by(vertex);
    places.insert(vertex);
    // Parts that run in its process end with it, whatever they need.
    for (const GraphVertex &each : m_diagnosis.vertices) {
        if (isInOneProcess(failing, each)) {
            places.insert(each.id);
        }
    }
    for (const Judged *judged : m_judge.all()) {
        const Finding &finding = judged->finding;
        const QString id = vertexId(finding.node, finding.id);
        const QString place = vertexId(finding.node, finding.component);
        const bool isOnTheWay = finding.component == QLatin1String("static-pods")
            || (finding.component == QLatin1String("network") && verdict.component != failing.component().id);
        const bool follows = places.contains(place) || place == vertexId(verdict.node, verdict.component)
            || (finding.node == failing.node() && isState(finding) && isOnTheWay);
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
    CauseVerdict verdict = verdictOfCheck(finding);
    for (const GraphEdge &edge : m_diagnosis.edges) {
        const auto suffers = [&](const GraphVertex &each) {
            return each.id == edge.from && each.health == Health::Failed;
        };
        if (edge.to == vertex.id && verdict.why.isEmpty()
            && std::ranges::any_of(m_diagnosis.vertices, suffers)) {
            verdict.why = edge.why;
        }
    }
    const QSet<QString> needing = m_needs.by(vertex.id);
    for (const GraphVertex &each : m_diagnosis.vertices) {
        const bool suffers = each.node == vertex.node && needing.contains(each.id) && isDown(each);
        const auto word = suffers ? witnessOf(each).ending(Liveness::Down) : std::nullopt;
        if (word && !word->isSymptom()) {
            addUntold(verdict.proof, verdict, {m_judge.wording().evidence(word->line.source)});
        }
    }
    const Witness witness = witnessOf(vertex);
    verdict.supports = evidenceOf(m_judge, m_suspects.behind(witness, Suspects::Reach::Own));
    addCircumstances(m_judge, m_suspects, witness, verdict);
    follow(witness, verdict);
}

void Derivation::derive(const GraphVertex &vertex)
{
    const QVector<const Finding *> failed = failures(vertex);
    if (failed.isEmpty() || m_named.contains(vertex.id)) {
        return;
    }
    const Witness witness = witnessOf(vertex);
    const auto tellsState = [&](const Finding *each) { return isState(*each); };
    if (!isDown(vertex) && !stopsOthers(vertex)) {
        return; // a fault that nothing suffers from is a finding, and no cause
    }
    auto word = isDown(vertex) ? witness.ending(Liveness::Down) : std::nullopt;
    if (word && !word->isSymptom()) {
        follow(witness, verdictOfLastWord(m_judge, m_suspects, witness, *word));
    } else if (const auto reason = std::ranges::find_if_not(failed, tellsState); reason != failed.cend()) {
        if (isDown(vertex) || !isHistory(**reason)) {
            nameCheck(vertex, **reason);
        }
    } else {
        keepMoreTelling(word, witness.repeated());
        if (word && countsAlone(witness, *word)) {
            follow(witness, derivedVerdict(m_judge, m_suspects, witness, *word));
        } else {
            nameChange(vertex, Suspects::Reach::Own);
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
    // That work waits for one who is down says nothing new.
    const bool shouldWork = component == kWorkloads || !mayHaveEnded;
    if (const auto again = component != kWorkloads ? witness.endingAgain() : std::nullopt) {
        return again;
    }
    for (const auto &word : {mayHaveEnded ? witness.ending(Liveness::Unknown) : std::nullopt,
                             witness.failedDuty(), shouldWork ? witness.stuckWork() : std::nullopt}) {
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
        CauseVerdict verdict = derivedVerdict(m_judge, m_suspects, witness, *word);
        // Each control plane tells of the same objects.
        if (std::ranges::count(m_causes, verdict.id, &CauseVerdict::id) == 0) {
            const bool isOfAWorkload = verdict.component == kWorkloads && !word->complaint->ends;
            const Health health = isOfAWorkload ? Health::Degraded : Health::Failed;
            m_findings.append({verdict.id, node, component->id, health, UnknownReason::None, verdict.title,
                               verdict.sentence, verdict.proof});
            verdict.explains.append(vertexId(node, verdict.id));
            follow(witness, verdict);
        }
        return;
    }
}

/// It is down without a word. Most clusters differ from the installer's in some way, so this is more than a
/// guess only where the settings were changed just before.
void Derivation::nameChange(const GraphVertex &vertex, Suspects::Reach reach)
{
    const Witness witness = witnessOf(vertex);
    const auto suspect = isDown(vertex) ? m_suspects.behind(witness, reach) : std::nullopt;
    // A file of which nothing is known but its time is the last resort.
    if (!suspect || (!suspect->isNarrow() && reach == Suspects::Reach::Own)) {
        return;
    }
    if (auto verdict = verdictOfSuspect(m_judge, m_book, *suspect)) {
        for (const Finding *finding : failures(vertex)) {
            verdict->supports += finding->evidence;
        }
        addCircumstances(m_judge, m_suspects, witness, *verdict);
        follow(witness, *verdict);
    }
}

bool Derivation::isOpenFailure(const GraphVertex &vertex) const
{
    const Witness witness = witnessOf(vertex);
    if (!isDown(vertex) || witness.isPasted()) {
        return false;
    }
    const auto word = witness.ending(Liveness::Down);
    return !word || !word->isSymptom();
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
    QStringList ofWhatIsDown;
    for (const CauseVerdict &cause : std::as_const(m_causes)) {
        if (m_judge.facts().isAsked(cause.node)) {
            ofWhatIsDown.append(cause.id);
        }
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
        nameChange(*vertices.at(i), Suspects::Reach::Needed);
        namePastedComplaint(*vertices.at(i));
    }
    // What the API says of a node follows from what that node says of itself.
    std::ranges::stable_partition(m_causes,
                                  [](const CauseVerdict &each) { return each.component != kWorkloads; });
    const auto isLeft = [&](const GraphVertex *vertex) { return isOpenFailure(*vertex); };
    return {m_causes, m_findings, ofWhatIsDown, isOpen() && std::ranges::any_of(vertices, isLeft)};
}

} // namespace

Derived derivedCauses(Judge &judge, const Diagnosis &diagnosis)
{
    return Derivation(judge, diagnosis).run();
}

} // namespace gordian
