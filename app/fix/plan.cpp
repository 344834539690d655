// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/plan.h"

#include "casefile/caserecords.h"
#include "casefile/recordjson.h"
#include "core/fixing/fixfields.h"
#include "fix/plancheck.h"

#include <QCryptographicHash>

namespace gordian {

template <>
inline constexpr auto kFields<BackedUpPath> = recordfields::all(fieldOf("path", &BackedUpPath::path),
                                                                fieldOf("digest", &BackedUpPath::digest));

template <>
inline constexpr auto kFields<PlannedAction> = recordfields::all(
    fieldOf("action", &PlannedAction::action), fieldOf("isDone", &PlannedAction::isDone),
    fieldOf("kept", &PlannedAction::kept), fieldOf("before", &PlannedAction::before),
    fieldOf("after", &PlannedAction::after), fieldOf<FieldForm::IfSet>("patch", &PlannedAction::patch),
    fieldOf<FieldForm::IfSet>("patched", &PlannedAction::patched), fieldOf("diff", &PlannedAction::diff),
    fieldOf("was", &PlannedAction::was), fieldOf("unitState", &PlannedAction::unitState),
    fieldOf<FieldForm::IfSet>("node", &PlannedAction::node),
    fieldOf<FieldForm::IfSet>("senders", &PlannedAction::senders));

template <>
inline constexpr auto kFields<Participant> = recordfields::all(fieldOf("name", &Participant::name),
                                                               fieldOf("role", &Participant::role));

template <>
inline constexpr auto kFields<NodeImpact> = recordfields::all(
    fieldOf("node", &NodeImpact::node), fieldOf("disruptions", &NodeImpact::disruptions),
    fieldOf("servicesCommand", &NodeImpact::servicesCommand), fieldOf("services", &NodeImpact::services));

template <>
inline constexpr auto kFields<NodeVerification> = recordfields::all(fieldOf("node", &NodeVerification::node),
                                                                    fieldOf("command",
                                                                            &NodeVerification::command));

template <>
inline constexpr auto kFields<RecoveryTerms> = recordfields::all(
    fieldOf("script", &RecoveryTerms::script), fieldOf("warnings", &RecoveryTerms::warnings),
    fieldOf("pointOfNoReturn", &RecoveryTerms::pointOfNoReturn),
    fieldOf("consequence", &RecoveryTerms::consequence),
    fieldOf("confirmation", &RecoveryTerms::confirmation), fieldOf("download", &RecoveryTerms::download),
    fieldOf<FieldForm::IfSet>("upload", &RecoveryTerms::upload),
    fieldOf("abandoned", &RecoveryTerms::abandoned));

// Nodes are serialized as in a case; a plan with refusals is never applied.
template <>
inline constexpr auto kFields<Plan> = recordfields::all(
    fieldOf("id", &Plan::id), fieldOf("cause", &Plan::cause), fieldOf("causeSentence", &Plan::causeSentence),
    fieldOf("by", &Plan::by), fieldOf("account", &Plan::account), fieldOf("fix", &Plan::fix),
    fieldOf<FieldForm::Omitted>("node", &Plan::node), fieldOf("at", &Plan::at),
    fieldOf("actions", &Plan::actions), fieldOf<FieldForm::Omitted>("refusals", &Plan::refusals),
    fieldOf("clears", &Plan::clears), fieldOf("stays", &Plan::stays), fieldOf("says", &Plan::says),
    fieldOf<FieldForm::Omitted>("peers", &Plan::peers),
    fieldOf<FieldForm::IfSet>("participants", &Plan::participants),
    fieldOf<FieldForm::IfSet>("recovery", &Plan::recovery),
    fieldOf<FieldForm::IfSet>("impacts", &Plan::impacts),
    fieldOf<FieldForm::IfSet>("verifications", &Plan::verifications),
    fieldOf<FieldForm::Omitted>("secret", &Plan::secret));

namespace {

/// Time, author, expected result and descriptions with changing values. All other fields are hashed,
/// including any added later.
constexpr const char *kUnhashedKeys[] = {"id",     "at",    "by",   "account",     "causeSentence",
                                         "clears", "stays", "says", "participants"};

/// A crash-looping unit alternates between active, activating and failed; a stopped unit stays stopped.
QString steadyState(const QString &unitState)
{
    const QString runs = unitState.section(QLatin1Char(' '), 0, 0);
    const bool isStarted = !runs.isEmpty() && runs != QLatin1String("inactive");
    return isStarted ? QStringLiteral("active ") + unitState.section(QLatin1Char(' '), 1) : unitState;
}

Json planObject(const Plan &plan)
{
    Json json = JsonOf<Plan>::write(plan);
    json["host"] = plan.node.endpoint.display();
    for (qsizetype i = 0; i < plan.peers.size(); ++i) {
        json["host" + std::to_string(i + 1)] = plan.peers.at(i).endpoint.display();
    }
    return json;
}

} // namespace

NodeImpact Plan::impactOn(int index) const
{
    const auto found = std::ranges::find(impacts, index, &NodeImpact::node);
    return found == impacts.cend() ? NodeImpact{index, {}} : *found;
}

int Plan::enlist(const Node &added)
{
    const QVector<Node> known = nodes();
    const auto found = std::ranges::find(known, added.id, &Node::id);
    if (found == known.cend()) {
        peers.append(added);
    }
    return int(found - known.cbegin());
}

QString Plan::verificationOn(int index) const
{
    const auto found = std::ranges::find(verifications, index, &NodeVerification::node);
    return found != verifications.cend()        ? found->command
        : verifications.isEmpty() && index == 0 ? fix.verification.command
                                                : QString();
}

QString hashOf(const Plan &plan)
{
    Plan steady = plan;
    if (plan.node.origin == NodeOrigin::Recorded) {
        // The demo node is the same in every run, but its port and key change.
        steady.node.endpoint.port = 0;
        steady.node.identityFile.clear();
    }
    for (PlannedAction &planned : steady.actions) {
        planned.unitState = steadyState(planned.unitState);
    }
    for (NodeImpact &impact : steady.impacts) {
        impact.services.clear(); // a failing service comes and goes
    }
    Json changes = planObject(steady);
    for (const char *key : kUnhashedKeys) {
        changes.erase(key);
    }
    const QByteArray json = compactJson(changes);
    return QString::fromLatin1(QCryptographicHash::hash(json, QCryptographicHash::Sha256).toHex());
}

QStringList servicesIn(const QByteArray &output)
{
    QStringList services;
    for (const QByteArray &line : output.split('\n')) {
        if (line.startsWith("up ")) {
            services.append(QString::fromUtf8(line.mid(3)));
        }
    }
    return services;
}

QString digestAfter(const PlannedAction &planned)
{
    const auto hash = [&] {
        return QString::fromLatin1(
            QCryptographicHash::hash(planned.after, QCryptographicHash::Sha256).toHex());
    };
    switch (planned.action.kind) {
    case Action::Kind::Edit:
        if (!planned.patch.isEmpty()) {
            return planned.patched;
        }
        return hash() + QLatin1Char(':') + planned.kept.first().digest.section(QLatin1Char(':'), 1);
    case Action::Kind::Place:
        return hash() + QLatin1Char(':') + QString::number(planned.action.mode, 8) + QStringLiteral(":0:0");
    case Action::Kind::MoveToBackup:
        return QStringLiteral("absent");
    default:
        return {};
    }
}

QByteArray planToJson(const Plan &plan)
{
    Json json = planObject(plan);
    NodeRecord record;
    record.node = plan.node;
    json["node"] = nodeToJson(record);
    for (const Node &peer : plan.peers) {
        record.node = peer;
        json["peers"].push_back(nodeToJson(record));
    }
    json["hash"] = hashOf(plan);
    return compactJson(json);
}

QByteArray planSchema()
{
    Json schema = JsonOf<Plan>::schema();
    schema["$schema"] = "https://json-schema.org/draft/2020-12/schema";
    return indentedJson(schema);
}

Result<Plan> planFromJson(const QByteArray &json)
{
    const auto object = parseJsonObject(json);
    if (!object) {
        return std::unexpected<Error>(object.error());
    }
    const auto record = nodeFromJson(valueAt(*object, "node"));
    if (!record) {
        return std::unexpected<Error>(record.error());
    }
    Plan result = JsonOf<Plan>::read(*object);
    result.node = record->node;
    for (const Json &peer : itemsAt(*object, "peers")) {
        result.peers.append(nodeFromJson(peer).value_or(NodeRecord()).node);
    }
    if (result.id.isEmpty() || hashOf(result) != textAt(*object, "hash")) {
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("the plan does not match its hash: it is damaged or from another version"));
    }
    if (const QString mistake = validationError(result); !mistake.isEmpty()) {
        return failure(ErrorCode::Malformed, mistake);
    }
    return result;
}

} // namespace gordian
