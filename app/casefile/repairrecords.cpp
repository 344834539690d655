// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/repairrecords.h"

#include "casefile/codetable.h"
#include "core/remedyfields.h"

#include <iterator>

namespace gordian {

namespace {

// In the order of their enumerations.
constexpr const char *kRepairStates[] = {"planned", "claimed", "applying", "verifying", "applied",
                                         "undoing", "undone",  "stuck",    "left"};
constexpr const char *kActionStates[] = {"waiting", "running", "done",      "skipped",
                                         "failed",  "undone",  "left-alone"};
constexpr const char *kJournalEvents[] = {"unknown", "opening", "given-up", "begin",   "kept",
                                          "after",   "done",    "failed",   "undoing", "undone",
                                          "left",    "state",   "adopted"};
static_assert(std::size(kJournalEvents) == static_cast<size_t>(JournalEvent::Adopted) + 1);
static_assert(std::size(kRepairStates) == static_cast<size_t>(RepairState::Left) + 1);
static_assert(std::size(kActionStates) == static_cast<size_t>(ActionState::LeftAlone) + 1);

} // namespace

template <>
inline constexpr auto kFields<ChangedPlace> = recordfields::all(fieldOf("path", &ChangedPlace::path),
                                                                fieldOf("before", &ChangedPlace::before),
                                                                fieldOf("after", &ChangedPlace::after));

template <>
inline constexpr auto kFields<RepairStep> =
    recordfields::all(fieldOf("text", &RepairStep::text), fieldOf("deed", &RepairStep::change),
                      fieldOf("isDiff", &RepairStep::isDiff), fieldOf("undo", &RepairStep::undo),
                      fieldOf("isIrreversible", &RepairStep::isIrreversible),
                      fieldOf("places", &RepairStep::places), fieldOf("state", &RepairStep::state),
                      fieldOf("began", &RepairStep::began), fieldOf("ended", &RepairStep::ended),
                      fieldOf("undone", &RepairStep::undone), fieldOf("trouble", &RepairStep::trouble));

template <>
inline constexpr auto kFields<RepairEvent> = recordfields::all(fieldOf("at", &RepairEvent::at),
                                                               fieldOf("what", &RepairEvent::what),
                                                               fieldOf("step", &RepairEvent::step),
                                                               fieldOf("detail", &RepairEvent::detail));

template <>
inline constexpr auto kFields<Prediction> = recordfields::all(fieldOf("finding", &Prediction::finding),
                                                              fieldOf("says", &Prediction::says));

template <>
inline constexpr auto kFields<RepairRecord> = recordfields::all(
    fieldOf("id", &RepairRecord::id), fieldOf("node", &RepairRecord::node),
    fieldOf("nodeName", &RepairRecord::nodeName), fieldOf("address", &RepairRecord::address),
    fieldOf("by", &RepairRecord::by), fieldOf("account", &RepairRecord::account),
    fieldOf("cause", &RepairRecord::cause), fieldOf("causeSentence", &RepairRecord::causeSentence),
    fieldOf("remedy", &RepairRecord::remedy), fieldOf("title", &RepairRecord::title),
    fieldOf("effect", &RepairRecord::effect), fieldOf("planHash", &RepairRecord::planHash),
    fieldOf("state", &RepairRecord::state), fieldOf("plannedAt", &RepairRecord::plannedAt),
    fieldOf("steps", &RepairRecord::steps), fieldOf("verification", &RepairRecord::verification),
    fieldOf("verificationCommand", &RepairRecord::verificationCommand),
    fieldOf("clears", &RepairRecord::clears), fieldOf("stays", &RepairRecord::stays),
    fieldOf("events", &RepairRecord::events));

QJsonObject repairToJson(const RepairRecord &record)
{
    return JsonOf<RepairRecord>::write(record);
}

Result<RepairRecord> repairFromJson(const QJsonObject &json)
{
    RepairRecord made = JsonOf<RepairRecord>::read(json);
    if (made.id.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("repair without an id"));
    }
    return made;
}

QString nameOf(RepairState state)
{
    return QLatin1String(kRepairStates[static_cast<int>(state)]);
}

std::optional<RepairState> repairStateOfName(const QString &name)
{
    return codeIn<RepairState>(kRepairStates, name);
}

QString nameOf(JournalEvent event)
{
    return QLatin1String(kJournalEvents[static_cast<int>(event)]);
}

JournalEvent journalEventOfName(const QString &name)
{
    return codeIn<JournalEvent>(kJournalEvents, name).value_or(JournalEvent::Unknown);
}

QString nameOf(ActionState state)
{
    return QLatin1String(kActionStates[static_cast<int>(state)]);
}

std::optional<ActionState> actionStateOfName(const QString &name)
{
    return codeIn<ActionState>(kActionStates, name);
}

} // namespace gordian
