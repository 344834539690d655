// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/componentstate.h"

#include "report/summary/failurechain.h"
#include "report/visibletext.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxCardText = 300;

/// Keeps the cause and the steps closest to the symptom.
template <typename Step> QVector<Step> limitedToChainLength(QVector<Step> steps)
{
    if (steps.size() > kMaxChainSteps) {
        steps.remove(1, steps.size() - kMaxChainSteps);
    }
    return steps;
}

/// Adds the problems that were inferred on the same node, in the order of the graph: text rarely shows enough
/// components to connect them by edges.
QVector<ComponentCard> withInferredProblems(const QVector<ComponentCard> &path,
                                            const QVector<ComponentCard> &cards, const Diagnosis &diagnosis)
{
    QMap<std::tuple<int, int, qsizetype>, ComponentCard> ordered;
    for (qsizetype i = 0; i < cards.size(); ++i) {
        const GraphVertex &vertex = diagnosis.vertices.at(i);
        if (path.contains(cards.at(i)) || (hasInferredProblem(vertex) && vertex.node == path.value(0).node)) {
            ordered.insert({laneIndex(vertex), vertex.row, i}, cards.at(i));
        }
    }
    QVector<ComponentCard> extended;
    qsizetype room = kMaxChainSteps - path.size();
    for (const ComponentCard &card : std::as_const(ordered)) {
        if (path.contains(card) || room-- > 0) {
            extended << card;
            extended.last().step = 0;
        }
    }
    return extended.size() > path.size() ? extended : path;
}

class CardReader {
public:
    CardReader(const Diagnosis &diagnosis, const Phrases &phrases)
        : m_phrases(phrases),
          m_causes(causesByVertex(diagnosis))
    {
        for (const GraphVertex &vertex : diagnosis.vertices) {
            m_vertices.insert(vertex.id, &vertex);
        }
        for (const Finding &finding : diagnosis.findings) {
            if (finding.health == Health::Failed || finding.health == Health::Degraded) {
                const Finding *&worst = m_findings[vertexOf(finding)];
                worst = worst && (worst->health == Health::Failed || finding.health != Health::Failed)
                    ? worst
                    : &finding;
            }
        }
    }

    ComponentCard cardOf(const GraphVertex &vertex) const
    {
        ComponentCard card{vertex.id,
                           vertex.node,
                           vertex.component,
                           nameOf(vertex),
                           vertex.icon.isEmpty() ? QStringLiteral("cube") : vertex.icon,
                           visibleLine(vertex.version, kMaxCardText),
                           stateOf(vertex, m_causes.value(vertex.id)),
                           statusOf(vertex)};
        if (const CauseVerdict *cause = m_causes.value(vertex.id);
            cause && stateFromChecks(vertex) > ComponentState::Degraded) {
            card.status = card.state == ComponentState::Suspected ? QString() : shown(cause->title);
        }
        if (card.status.isEmpty()) {
            card.status = stateName(card.state, m_phrases);
        }
        return card;
    }

    QString briefOf(const QString &id) const
    {
        const GraphVertex &vertex = *m_vertices.value(id);
        return QStringLiteral("%1: %2").arg(nameOf(vertex),
                                            vertex.status.isEmpty() || vertex.health == Health::Healthy
                                                ? m_phrases.say(QT_TRANSLATE_NOOP("report", "Failing"))
                                                : shown(vertex.status).section(QStringLiteral(" · "), 0, 0));
    }

private:
    QString shown(const LocalizedText &text) const
    {
        return visibleLine(text.in(m_phrases.language()), kMaxCardText);
    }
    QString nameOf(const GraphVertex &vertex) const
    {
        return vertex.name.isEmpty() ? visibleLine(vertex.component) : shown(vertex.name);
    }

    QString statusOf(const GraphVertex &vertex) const
    {
        if (!vertex.status.isEmpty()) {
            return shown(vertex.status);
        }
        if (const GraphVertex *blocker = m_vertices.value(vertex.blockedBy);
            blocker && stateFromChecks(vertex) == ComponentState::Blocked) {
            return m_phrases.say(QT_TRANSLATE_NOOP("report", "Needs %1")).arg(nameOf(*blocker));
        }
        const Finding *finding = m_findings.value(vertex.id);
        // Not the message: it rarely fits, and may quote output that the rest of a report leaves out.
        return finding ? shown(finding->title) : QString();
    }

    const Phrases &m_phrases;
    QHash<QString, const CauseVerdict *> m_causes;
    QHash<QString, const GraphVertex *> m_vertices;
    QHash<QString, const Finding *> m_findings; ///< the worst of each vertex
};

} // namespace

QVector<ComponentCard> componentCards(const Diagnosis &diagnosis, const Phrases &phrases)
{
    QStringList chain;
    for (const ChainLink &link : limitedToChainLength(failureChain(diagnosis).links)) {
        chain.prepend(vertexOf(link));
    }
    const CardReader reader(diagnosis, phrases);
    QVector<ComponentCard> cards;
    for (const GraphVertex &vertex : diagnosis.vertices) {
        cards.append(reader.cardOf(vertex));
        cards.last().step = int(chain.indexOf(vertex.id)) + 1;
    }
    return cards;
}

QVector<ChainStep> chainSteps(const Diagnosis &diagnosis, const Phrases &phrases)
{
    const FailureChain chain = failureChain(diagnosis);
    const QVector<ChainLink> links = limitedToChainLength(chain.links);
    const CardReader reader(diagnosis, phrases);
    QVector<ChainStep> steps;
    for (const ChainLink &link : links) {
        const QString text = steps.isEmpty() ? visibleLine(chain.cause->title.in(phrases.language()))
                                             : reader.briefOf(vertexOf(link));
        steps.prepend({int(links.size() - steps.size()), link.node, link.component, text,
                       visibleLine(link.says.in(phrases.language())), link.source});
    }
    return steps;
}

QVector<ChainLink> chainLinks(const Diagnosis &diagnosis, const CauseVerdict &cause)
{
    if (!isStatedCause(cause)) {
        return {};
    }
    QVector<ChainLink> links = limitedToChainLength(failureChain(diagnosis, cause).links).mid(1);
    if (links.isEmpty() && cause.chain.value(1).component == cause.component) {
        links << cause.chain.value(1);
    }
    links.prepend({cause.node, cause.component, cause.title, cause.chain.value(0).source});
    return links;
}

QVector<ComponentCard> summaryCards(const QVector<ComponentCard> &cards, const QStringList &components,
                                    const Phrases &phrases)
{
    QVector<ComponentCard> summaries;
    for (const QString &component : components) {
        QVector<ComponentCard> instances;
        std::ranges::copy_if(cards, std::back_inserter(instances),
                             [&](const ComponentCard &card) { return card.component == component; });
        if (instances.isEmpty()) {
            continue;
        }
        ComponentCard summary = *std::ranges::min_element(instances, {}, &ComponentCard::state);
        summary.step = 0;
        if (std::ranges::count(instances, summary.version, &ComponentCard::version) < instances.size()) {
            summary.version.clear();
        }
        if (instances.size() > 1) {
            summary.status =
                phrases.say(QT_TRANSLATE_NOOP("report", "%1 of %2 healthy"))
                    .arg(std::ranges::count(instances, ComponentState::Healthy, &ComponentCard::state))
                    .arg(instances.size());
        }
        summaries.append(summary);
    }
    return summaries;
}

QVector<ComponentCard> failurePathCards(const Diagnosis &diagnosis, const Phrases &phrases)
{
    const QVector<ComponentCard> cards = componentCards(diagnosis, phrases);
    QVector<ComponentCard> path;
    QStringList unhealthy;
    for (const ComponentCard &card : cards) {
        if (card.step > 0) {
            path.append(card);
        } else if (card.state <= ComponentState::Blocked) {
            unhealthy.append(card.id);
        }
    }
    if (!path.isEmpty()) {
        std::ranges::sort(path, std::greater(), &ComponentCard::step);
        return withInferredProblems(path, cards, diagnosis);
    }
    QHash<QString, QStringList> dependents;
    for (const GraphEdge &edge : diagnosis.edges) {
        if (edge.kind == EdgeKind::Needs) {
            dependents[edge.to].append(edge.from);
        }
    }
    for (const QString &id : heaviestPath(unhealthy, dependents)) {
        if (const auto card = std::ranges::find(cards, id, &ComponentCard::id); card != cards.cend()) {
            path.append(*card);
        }
    }
    return withInferredProblems(limitedToChainLength(path), cards, diagnosis);
}

Diagnosis withConfirmedCausesOnly(Diagnosis diagnosis)
{
    diagnosis.causes.removeIf(
        [](const CauseVerdict &cause) { return cause.confidence != Confidence::Confirmed; });
    return diagnosis;
}

QString stateName(ComponentState state, const Phrases &phrases)
{
    static const char *const names[] = {
        QT_TRANSLATE_NOOP("report", "Root cause"), QT_TRANSLATE_NOOP("report", "Suspected"),
        QT_TRANSLATE_NOOP("report", "Down"),       QT_TRANSLATE_NOOP("report", "Degraded"),
        QT_TRANSLATE_NOOP("report", "Blocked"),    QT_TRANSLATE_NOOP("report", "Not checked"),
        QT_TRANSLATE_NOOP("report", "Healthy")};
    return phrases.say(names[int(state)]);
}

int laneIndex(const GraphVertex &vertex)
{
    static const QStringList lanes = QStringLiteral("host runtime control-plane networking").split(u' ');
    return int(lanes.indexOf(vertex.lane));
}

} // namespace gordian
