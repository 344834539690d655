// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/fixrunrecords.h"

#include "casefile/codenames.h"
#include "casefile/recordjson.h"
#include "core/fixing/fixfields.h"
#include "guard/secretfilter.h"

#include <algorithm>

namespace gordian {

namespace {

/// The numbers index tables, and the layout takes time that grows faster than the graph.
bool isDrawable(const IncidentGraph &graph)
{
    constexpr qsizetype kMaxVertices = 2'000;
    const auto isUpTo = [](auto value, auto last) { return int(value) >= 0 && value <= last; };
    const auto isValidVertex = [&](const GraphVertex &each) {
        return isUpTo(each.health, Health::Unknown) && isUpTo(each.reason, UnknownReason::CommandFailed);
    };
    return graph.vertices.size() <= kMaxVertices && graph.edges.size() <= 10 * kMaxVertices
        && graph.chain.size() <= graph.vertices.size() && std::ranges::all_of(graph.vertices, isValidVertex)
        && std::ranges::all_of(graph.edges,
                               [&](const GraphEdge &each) { return isUpTo(each.kind, EdgeKind::Reports); });
}

} // namespace

template <>
inline constexpr auto kFields<ChangedPath> = recordfields::all(fieldOf("path", &ChangedPath::path),
                                                               fieldOf("before", &ChangedPath::before),
                                                               fieldOf("after", &ChangedPath::after));

template <>
inline constexpr auto kFields<FixRunStep> =
    recordfields::all(fieldOf("text", &FixRunStep::text), fieldOf("deed", &FixRunStep::change),
                      fieldOf("isDiff", &FixRunStep::isDiff), fieldOf("undo", &FixRunStep::undo),
                      fieldOf("isIrreversible", &FixRunStep::isIrreversible),
                      fieldOf("places", &FixRunStep::places), fieldOf("state", &FixRunStep::state),
                      fieldOf("began", &FixRunStep::began), fieldOf("ended", &FixRunStep::ended),
                      fieldOf("undone", &FixRunStep::rolledBack), fieldOf("trouble", &FixRunStep::trouble));

template <>
inline constexpr auto kFields<FixRunEvent> = recordfields::all(fieldOf("at", &FixRunEvent::at),
                                                               fieldOf("what", &FixRunEvent::what),
                                                               fieldOf("step", &FixRunEvent::step),
                                                               fieldOf("detail", &FixRunEvent::detail));

template <>
inline constexpr auto kFields<Prediction> = recordfields::all(fieldOf("finding", &Prediction::finding),
                                                              fieldOf("says", &Prediction::says));

template <>
inline constexpr auto
    kFields<IncidentEvidence> = recordfields::all(fieldOf("title", &IncidentEvidence::title),
                                                  fieldOf("location", &IncidentEvidence::location),
                                                  fieldOf("lines", &IncidentEvidence::lines));

template <>
inline constexpr auto kFields<GraphVertex> = recordfields::all(
    fieldOf("id", &GraphVertex::id), fieldOf("node", &GraphVertex::node),
    fieldOf("component", &GraphVertex::component), fieldOf("name", &GraphVertex::name),
    fieldOf("health", &GraphVertex::health), fieldOf<FieldForm::IfSet>("reason", &GraphVertex::reason),
    fieldOf<FieldForm::IfSet>("blockedBy", &GraphVertex::blockedBy),
    fieldOf<FieldForm::IfSet>("causes", &GraphVertex::causes),
    fieldOf<FieldForm::IfSet>("version", &GraphVertex::version),
    fieldOf<FieldForm::IfSet>("status", &GraphVertex::status), fieldOf("icon", &GraphVertex::icon),
    fieldOf("lane", &GraphVertex::lane), fieldOf("row", &GraphVertex::row),
    fieldOf<FieldForm::IfSet>("isDown", &GraphVertex::isDown));

template <>
inline constexpr auto
    kFields<GraphEdge> = recordfields::all(fieldOf("from", &GraphEdge::from), fieldOf("to", &GraphEdge::to),
                                           fieldOf("kind", &GraphEdge::kind),
                                           fieldOf<FieldForm::Omitted>("why", &GraphEdge::why),
                                           fieldOf<FieldForm::IfSet>("isPrimary", &GraphEdge::isPrimary));

template <>
inline constexpr auto kFields<IncidentGraph> = recordfields::all(
    fieldOf("vertices", &IncidentGraph::vertices), fieldOf("edges", &IncidentGraph::edges),
    fieldOf("chain", &IncidentGraph::chain), fieldOf("omittedNodes", &IncidentGraph::omittedNodes));

template <>
inline constexpr auto kFields<Incident> = recordfields::all(
    fieldOf("cause", &Incident::cause), fieldOf("title", &Incident::title),
    fieldOf("sentence", &Incident::sentence), fieldOf("impact", &Incident::impact),
    fieldOf("isConfirmed", &Incident::isConfirmed), fieldOf("explanation", &Incident::explanation),
    fieldOf("evidence", &Incident::evidence), fieldOf("chain", &Incident::chain),
    fieldOf("firstErrorAt", &Incident::firstErrorAt), fieldOf("diagnosedAt", &Incident::diagnosedAt),
    fieldOf("graph", &Incident::graph), fieldOf("changes", &Incident::changes));

template <>
inline constexpr auto kFields<FixRunRecord> = recordfields::all(
    fieldOf("id", &FixRunRecord::id), fieldOf("node", &FixRunRecord::node),
    fieldOf("nodeName", &FixRunRecord::nodeName), fieldOf("address", &FixRunRecord::address),
    fieldOf("by", &FixRunRecord::by), fieldOf("account", &FixRunRecord::account),
    fieldOf("cause", &FixRunRecord::cause), fieldOf("causeSentence", &FixRunRecord::causeSentence),
    fieldOf("fix", &FixRunRecord::fix), fieldOf("title", &FixRunRecord::title),
    fieldOf("effect", &FixRunRecord::effect), fieldOf("planHash", &FixRunRecord::planHash),
    fieldOf("state", &FixRunRecord::state), fieldOf("plannedAt", &FixRunRecord::plannedAt),
    fieldOf("steps", &FixRunRecord::steps), fieldOf("verification", &FixRunRecord::verification),
    fieldOf("verificationCommand", &FixRunRecord::verificationCommand),
    fieldOf("clears", &FixRunRecord::clears), fieldOf("stays", &FixRunRecord::stays),
    fieldOf("events", &FixRunRecord::events), fieldOf<FieldForm::IfSet>("incident", &FixRunRecord::incident),
    fieldOf<FieldForm::IfSet>("isWorkaround", &FixRunRecord::isWorkaround));

Json fixRunToJson(const FixRunRecord &record)
{
    return JsonOf<FixRunRecord>::write(record);
}

Result<FixRunRecord> fixRunFromJson(const Json &json)
{
    FixRunRecord result = JsonOf<FixRunRecord>::read(json);
    if (result.id.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("fix run without an id"));
    }
    if (!isDrawable(result.incident.graph)) {
        result.incident.graph = {};
    }
    for (LocalizedText &change : result.incident.changes) {
        for (QString &text : change.byLanguage) {
            text = withoutSecrets(text);
        }
    }
    for (IncidentEvidence &evidence : result.incident.evidence) { // as for artifacts: the writer is unknown
        if (!evidence.lines.isEmpty()) {
            evidence.lines = withoutSecrets(evidence.lines.join(u'\n')).split(u'\n');
        }
    }
    return result;
}

QString nameOf(FixRunState state)
{
    return codeName(state);
}

std::optional<FixRunState> fixRunStateFromName(const QString &name)
{
    return codeFromName<FixRunState>(name);
}

QString nameOf(JournalEvent event)
{
    return codeName(event);
}

JournalEvent journalEventFromName(const QString &name)
{
    return codeFromName<JournalEvent>(name).value_or(JournalEvent::Unknown);
}

QString nameOf(ActionState state)
{
    return codeName(state);
}

} // namespace gordian
