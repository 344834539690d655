// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/repairrecords.h"

#include "casefile/codetable.h"
#include "casefile/jsonlists.h"

#include <iterator>

namespace gordian {

namespace {

// In the order of their enumerations.
constexpr const char *RepairStates[] = {"planned", "claimed", "applying", "verifying", "applied",
                                        "undoing", "undone",  "stuck",    "left"};
constexpr const char *ActionStates[] = {"waiting", "running", "done",      "skipped",
                                        "failed",  "undone",  "left-alone"};
constexpr const char *JournalEvents[] = {"unknown", "opening", "given-up", "begin", "kept",  "after",  "done",
                                         "failed",  "undoing", "undone",   "left",  "state", "adopted"};
static_assert(std::size(JournalEvents) == static_cast<size_t>(JournalEvent::Adopted) + 1);
static_assert(std::size(RepairStates) == static_cast<size_t>(RepairState::Left) + 1);
static_assert(std::size(ActionStates) == static_cast<size_t>(ActionState::LeftAlone) + 1);

QString text(const QJsonObject &json, const char *key)
{
    return json.value(QLatin1String(key)).toString();
}

LocalText sentence(const QJsonObject &json, const char *key)
{
    return localTextFromJson(json.value(QLatin1String(key)).toObject());
}

QString momentText(const QDateTime &moment)
{
    return moment.isValid() ? moment.toUTC().toString(Qt::ISODateWithMs) : QString();
}

QDateTime moment(const QJsonObject &json, const char *key)
{
    return QDateTime::fromString(text(json, key), Qt::ISODateWithMs).toUTC();
}

QJsonObject mapToJson(const QMap<QString, QString> &map)
{
    QJsonObject json;
    for (auto item = map.cbegin(); item != map.cend(); ++item) {
        json.insert(item.key(), item.value());
    }
    return json;
}

QMap<QString, QString> mapFromJson(const QJsonObject &json)
{
    QMap<QString, QString> map;
    for (auto item = json.begin(); item != json.end(); ++item) {
        map.insert(item.key(), item.value().toString());
    }
    return map;
}

QJsonObject placeToJson(const ChangedPlace &place)
{
    return {{QStringLiteral("path"), place.path},
            {QStringLiteral("before"), place.before},
            {QStringLiteral("after"), place.after}};
}

ChangedPlace placeFromJson(const QJsonObject &json)
{
    return {text(json, "path"), text(json, "before"), text(json, "after")};
}

QJsonObject stepToJson(const RepairStep &step)
{
    return {{QStringLiteral("text"), localTextToJson(step.text)},
            {QStringLiteral("deed"), step.change},
            {QStringLiteral("isDiff"), step.isDiff},
            {QStringLiteral("undo"), step.undo},
            {QStringLiteral("isIrreversible"), step.isIrreversible},
            {QStringLiteral("places"), arrayOf(step.places, placeToJson)},
            {QStringLiteral("state"), nameOf(step.state)},
            {QStringLiteral("began"), momentText(step.began)},
            {QStringLiteral("ended"), momentText(step.ended)},
            {QStringLiteral("undone"), momentText(step.undone)},
            {QStringLiteral("trouble"), step.trouble}};
}

RepairStep stepFromJson(const QJsonObject &json)
{
    RepairStep made;
    made.text = sentence(json, "text");
    made.change = text(json, "deed");
    made.isDiff = json.value(QLatin1String("isDiff")).toBool();
    made.undo = text(json, "undo");
    made.isIrreversible = json.value(QLatin1String("isIrreversible")).toBool();
    made.places = vectorOf<ChangedPlace>(json, "places", placeFromJson);
    made.state = actionStateOfName(text(json, "state")).value_or(ActionState::Waiting);
    made.began = moment(json, "began");
    made.ended = moment(json, "ended");
    made.undone = moment(json, "undone");
    made.trouble = text(json, "trouble");
    return made;
}

QJsonObject eventToJson(const RepairEvent &event)
{
    return {{QStringLiteral("at"), momentText(event.at)},
            {QStringLiteral("what"), nameOf(event.what)},
            {QStringLiteral("step"), event.step},
            {QStringLiteral("detail"), event.detail}};
}

RepairEvent eventFromJson(const QJsonObject &json)
{
    return {moment(json, "at"), journalEventOfName(text(json, "what")),
            json.value(QLatin1String("step")).toInt(-1), text(json, "detail")};
}

QJsonObject predictionToJson(const Prediction &predicted)
{
    return {{QStringLiteral("finding"), predicted.finding},
            {QStringLiteral("says"), localTextToJson(predicted.says)}};
}

Prediction predictionFromJson(const QJsonObject &json)
{
    return {text(json, "finding"), sentence(json, "says")};
}

} // namespace

QJsonObject localTextToJson(const LocalText &text)
{
    return {{QStringLiteral("text"), mapToJson(text.byLanguage)},
            {QStringLiteral("values"), mapToJson(text.values)}};
}

LocalText localTextFromJson(const QJsonObject &json)
{
    return {mapFromJson(json.value(QStringLiteral("text")).toObject()),
            mapFromJson(json.value(QStringLiteral("values")).toObject())};
}

QJsonObject repairToJson(const RepairRecord &record)
{
    return {{QStringLiteral("id"), record.id},
            {QStringLiteral("node"), record.node},
            {QStringLiteral("nodeName"), record.nodeName},
            {QStringLiteral("address"), record.address},
            {QStringLiteral("by"), record.by},
            {QStringLiteral("account"), record.account},
            {QStringLiteral("cause"), record.cause},
            {QStringLiteral("causeSentence"), localTextToJson(record.causeSentence)},
            {QStringLiteral("remedy"), record.remedy},
            {QStringLiteral("title"), localTextToJson(record.title)},
            {QStringLiteral("effect"), localTextToJson(record.effect)},
            {QStringLiteral("planHash"), record.planHash},
            {QStringLiteral("state"), nameOf(record.state)},
            {QStringLiteral("plannedAt"), momentText(record.plannedAt)},
            {QStringLiteral("steps"), arrayOf(record.steps, stepToJson)},
            {QStringLiteral("verification"), localTextToJson(record.verification)},
            {QStringLiteral("verificationCommand"), record.verificationCommand},
            {QStringLiteral("clears"), arrayOf(record.clears, predictionToJson)},
            {QStringLiteral("stays"), arrayOf(record.stays, predictionToJson)},
            {QStringLiteral("events"), arrayOf(record.events, eventToJson)}};
}

Result<RepairRecord> repairFromJson(const QJsonObject &json)
{
    RepairRecord made;
    made.id = text(json, "id");
    if (made.id.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("repair without an id"));
    }
    made.node = text(json, "node");
    made.nodeName = text(json, "nodeName");
    made.address = text(json, "address");
    made.by = text(json, "by");
    made.account = text(json, "account");
    made.cause = text(json, "cause");
    made.causeSentence = sentence(json, "causeSentence");
    made.remedy = text(json, "remedy");
    made.title = sentence(json, "title");
    made.effect = sentence(json, "effect");
    made.planHash = text(json, "planHash");
    made.state = repairStateOfName(text(json, "state")).value_or(RepairState::Planned);
    made.plannedAt = moment(json, "plannedAt");
    made.steps = vectorOf<RepairStep>(json, "steps", stepFromJson);
    made.verification = sentence(json, "verification");
    made.verificationCommand = text(json, "verificationCommand");
    made.clears = vectorOf<Prediction>(json, "clears", predictionFromJson);
    made.stays = vectorOf<Prediction>(json, "stays", predictionFromJson);
    made.events = vectorOf<RepairEvent>(json, "events", eventFromJson);
    return made;
}

QString nameOf(RepairState state)
{
    return QLatin1String(RepairStates[static_cast<int>(state)]);
}

std::optional<RepairState> repairStateOfName(const QString &name)
{
    return codeIn<RepairState>(RepairStates, name);
}

QString nameOf(JournalEvent event)
{
    return QLatin1String(JournalEvents[static_cast<int>(event)]);
}

JournalEvent journalEventOfName(const QString &name)
{
    return codeIn<JournalEvent>(JournalEvents, name).value_or(JournalEvent::Unknown);
}

QString nameOf(ActionState state)
{
    return QLatin1String(ActionStates[static_cast<int>(state)]);
}

std::optional<ActionState> actionStateOfName(const QString &name)
{
    return codeIn<ActionState>(ActionStates, name);
}

} // namespace gordian
