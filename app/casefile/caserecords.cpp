// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/caserecords.h"

#include "casefile/recordjson.h"
#include "casefile/snapshotrecords.h"
#include "core/json.h"
#include "core/privatefile.h"
#include "guard/secretartifact.h"
#include "guard/secretfilter.h"

#include <algorithm>
#include <utility>

namespace gordian {

template <>
inline constexpr auto kFields<Endpoint> = recordfields::all(fieldOf("user", &Endpoint::user),
                                                            fieldOf("host", &Endpoint::host),
                                                            fieldOf("port", &Endpoint::port));

template <>
inline constexpr auto kFields<HostKey> = recordfields::all(fieldOf("type", &HostKey::type),
                                                           fieldOf("sha256", &HostKey::sha256),
                                                           fieldOf("blob", &HostKey::blob));

template <>
inline constexpr auto kFields<ConnectFailure> = recordfields::all(
    fieldOf("layer", &ConnectFailure::layer), fieldOf("hop", &ConnectFailure::hop),
    fieldOf("detail", &ConnectFailure::detail), fieldOf("ours", &ConnectFailure::ours),
    fieldOf("theirs", &ConnectFailure::theirs), fieldOf("methods", &ConnectFailure::methods),
    fieldOf("tried", &ConnectFailure::tried), fieldOf("offered", &ConnectFailure::offered),
    fieldOf("known", &ConnectFailure::known), fieldOf("knownHostsFile", &ConnectFailure::knownHostsFile),
    fieldOf("knownHostsLine", &ConnectFailure::knownHostsLine),
    fieldOf("milliseconds", &ConnectFailure::milliseconds));

template <>
inline constexpr auto kFields<ConnectionInfo> = recordfields::all(
    fieldOf("serverBanner", &ConnectionInfo::serverBanner), fieldOf("cipher", &ConnectionInfo::cipher),
    fieldOf("hostKeySha256", &ConnectionInfo::hostKeySha256),
    fieldOf("authMethod", &ConnectionInfo::authMethod),
    fieldOf("connectMilliseconds", &ConnectionInfo::connectMilliseconds),
    fieldOf("roundTripMilliseconds", &ConnectionInfo::roundTripMilliseconds),
    fieldOf<FieldForm::Omitted>("place", &ConnectionInfo::place));

template <>
inline constexpr auto kFields<ApiSource> = recordfields::all(fieldOf("context", &ApiSource::context),
                                                             fieldOf("kubeconfig", &ApiSource::kubeconfig),
                                                             fieldOf("focus", &ApiSource::focus));

template <>
inline constexpr auto kFields<Node> = recordfields::all(
    fieldOf("id", &Node::id), fieldOf("name", &Node::name), fieldOf("via", &Node::via),
    fieldOf("endpoint", &Node::endpoint), fieldOf("jumps", &Node::jumps),
    fieldOf("identityFile", &Node::identityFile), fieldOf<FieldForm::IfSet>("sshOptions", &Node::sshOptions),
    fieldOf<FieldForm::IfSet>("sshConfigFile", &Node::sshConfigFile),
    fieldOf<FieldForm::Omitted>("approvedCommand", &Node::approvedCommand),
    fieldOf<FieldForm::IfSet>("blockedBy", &Node::blockedBy), fieldOf("role", &Node::role),
    fieldOf("origin", &Node::origin));

// nodeToJson() writes the omitted members, in groups that are present or absent together.
template <>
inline constexpr auto kFields<NodeRecord> = recordfields::all(
    fieldOf<FieldForm::Flat>("node", &NodeRecord::node), fieldOf("state", &NodeRecord::state),
    fieldOf<FieldForm::IfSet>("failure", &NodeRecord::failure),
    fieldOf("connection", &NodeRecord::connection), fieldOf("privilege", &NodeRecord::privilege),
    fieldOf("account", &NodeRecord::account),
    fieldOf<FieldForm::IfSet>("distribution", &NodeRecord::distribution),
    fieldOf<FieldForm::Omitted>("clockOffsetMs", &NodeRecord::clockOffsetMs),
    fieldOf<FieldForm::Omitted>("clockUncertaintyMs", &NodeRecord::clockUncertaintyMs),
    fieldOf<FieldForm::Omitted>("change", &NodeRecord::change),
    fieldOf<FieldForm::Omitted>("isChangeTarget", &NodeRecord::isChangeTarget),
    fieldOf<FieldForm::IfSet>("api", &NodeRecord::api));

template <>
inline constexpr auto kFields<Section> = recordfields::all(fieldOf("name", &Section::name),
                                                           fieldOf("offset", &Section::offset),
                                                           fieldOf("length", &Section::length));

template <>
inline constexpr auto kFields<Omission> = recordfields::all(fieldOf("kind", &Omission::kind),
                                                            fieldOf("what", &Omission::what));

template <>
inline constexpr auto kFields<Artifact> = recordfields::all(
    fieldOf("node", &Artifact::node), fieldOf("probe", &Artifact::probe),
    fieldOf("command", &Artifact::command), fieldOf("state", &Artifact::state),
    fieldOf("note", &Artifact::note), fieldOf("exitCode", &Artifact::exitCode),
    fieldOf("milliseconds", &Artifact::milliseconds), fieldOf("collectedAt", &Artifact::collectedAt),
    fieldOf<FieldForm::Omitted>("output", &Artifact::output),
    fieldOf<FieldForm::Omitted>("errors", &Artifact::errors), fieldOf("outputBytes", &Artifact::outputBytes),
    fieldOf("truncated", &Artifact::truncated), fieldOf("sections", &Artifact::sections),
    fieldOf<FieldForm::IfSet>("omissions", &Artifact::omissions),
    fieldOf<FieldForm::Omitted>("derivations", &Artifact::derivations));

template <>
inline constexpr auto kFields<RunEntry> = recordfields::all(fieldOf("at", &RunEntry::at),
                                                            fieldOf("node", &RunEntry::node),
                                                            fieldOf("what", &RunEntry::what),
                                                            fieldOf("outcome", &RunEntry::outcome));

template <>
inline constexpr auto kFields<CaseDamage> = recordfields::all(
    fieldOf("header", &CaseDamage::lostHeader), fieldOf("outputs", &CaseDamage::lostOutputs),
    fieldOf("records", &CaseDamage::lostRecords), fieldOf("logEntries", &CaseDamage::lostLogEntries),
    fieldOf<FieldForm::Omitted>("isInFile", &CaseDamage::isInFile));

namespace {

/// Also shortens their names.
Result<void> checkSections(QVector<Section> &sections, qsizetype size)
{
    constexpr qsizetype kMaxSections = 100'000;
    if (sections.size() > kMaxSections) {
        return std::unexpected(tooLarge({}, QStringLiteral("records"), kMaxSections));
    }
    constexpr qsizetype kMaxSectionNameLength = 4096; // PATH_MAX
    qsizetype covered = 0;
    for (Section &part : sections) {
        part.name = part.name.left(kMaxSectionNameLength);
        if (part.offset < 0 || part.length < 0 || part.offset > size || part.length > size - part.offset) {
            return failure(ErrorCode::Malformed, QStringLiteral("section outside its output"));
        }
        covered += part.length;
        if (covered > size) { // each section is parsed, so overlaps would multiply the output
            return failure(ErrorCode::Malformed, QStringLiteral("overlapping sections"));
        }
    }
    return {};
}

} // namespace

QString storedDetail(const ConnectFailure &failure)
{
    const bool isProxyCommandError = failure.layer == ConnectLayer::Command
        || failure.detail.contains(QLatin1String("ProxyCommand"), Qt::CaseInsensitive);
    return isProxyCommandError ? withoutSecrets(failure.detail) : failure.detail;
}

Json headerToJson(const Case &head)
{
    Json json{{"id", head.id},
              {"title", head.title},
              {"createdAt", JsonOf<QDateTime>::write(head.createdAt)},
              {"gordianVersion", head.gordianVersion}};
    if (head.unfinished) {
        json["unfinished"] = true;
    }
    if (!head.notes.isEmpty()) {
        json["notes"] = head.notes;
    }
    if (head.damage) {
        json["damage"] = JsonOf<CaseDamage>::write(*head.damage);
    }
    if (head.baseline != Baseline()) {
        // A case that cannot be read again would be worse than one without its baseline.
        constexpr qsizetype kMaxBytes = 16 * 1024 * 1024;
        const Json baseline = baselineToJson(head.baseline);
        json["baseline"] = compactJson(baseline).size() < kMaxBytes ? baseline : Json();
    }
    return json;
}

void headerFromJson(const Json &json, Case &head)
{
    head.id = textAt(json, "id");
    head.title = textAt(json, "title");
    head.createdAt = JsonOf<QDateTime>::read(valueAt(json, "createdAt"));
    head.gordianVersion = textAt(json, "gordianVersion");
    head.unfinished = isTrueAt(json, "unfinished");
    head.notes = textAt(json, "notes");
    if (const Json &damage = valueAt(json, "damage"); damage.is_object()) {
        head.damage = JsonOf<CaseDamage>::read(damage);
    }
    head.baseline = baselineFromJson(valueAt(json, "baseline"));
}

Json nodeToJson(const NodeRecord &record)
{
    Json json = JsonOf<NodeRecord>::write(record);
    if (!record.node.sshOptions.isEmpty()) {
        json["sshOptions"] = withoutSecrets(record.node.sshOptions.join(u'\n')).split(u'\n');
    }
    if (record.failure) {
        json["failure"]["detail"] = storedDetail(*record.failure);
    }
    if (record.change.isValid()) {
        json["change"] = record.change.kind;
        json["changeVersion"] = record.change.version;
        json["isChangeTarget"] = record.isChangeTarget;
    }
    if (record.clockOffsetMs) {
        json["clockOffsetMs"] = *record.clockOffsetMs;
        json["clockUncertaintyMs"] = record.clockUncertaintyMs;
    }
    return json;
}

Result<NodeRecord> nodeFromJson(const Json &json)
{
    NodeRecord record;
    record.node.via = Via::Offline;
    record.node.origin = NodeOrigin::Recorded;
    record.state = ConnectState::Closed;
    readJsonInto(json, record);
    if (record.node.id.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("node without an id"));
    }
    record.change = {textAt(json, "change"), textAt(json, "changeVersion")};
    record.isChangeTarget = isTrueAt(json, "isChangeTarget");
    if (json.contains("clockOffsetMs")) {
        record.clockOffsetMs = integerAt<qint64>(json, "clockOffsetMs");
        record.clockUncertaintyMs = integerAt(json, "clockUncertaintyMs");
    }
    return record;
}

Json artifactToJson(const Artifact &artifact)
{
    Json json = JsonOf<Artifact>::write(artifact);
    json["outputBytes"] =
        artifact.outputBytes < 0 ? -1 : std::max<qint64>(artifact.outputBytes, artifact.output.size());
    return json;
}

qint64 declaredBytes(const Json &artifact)
{
    return integerAt<qint64>(artifact, "outputBytes", -1);
}

Result<Artifact> artifactFromJson(const Json &json, const QByteArray &output, const QByteArray &errors)
{
    Artifact artifact = JsonOf<Artifact>::read(json);
    if (artifact.node.isEmpty() || artifact.probe.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("artifact without node or probe"));
    }
    artifact.output = output;
    artifact.errors = errors;
    artifact.outputBytes = declaredBytes(json);
    if (artifact.outputBytes >= 0 && artifact.outputBytes < output.size()) {
        return failure(ErrorCode::Malformed, QStringLiteral("output over its declared size"));
    }
    const QVector<Omission> unbounded = std::exchange(artifact.omissions, {});
    for (const Omission &omission : unbounded) {
        artifact.addOmission(omission.kind, omission.what);
    }
    // Read as 0, a damaged length would make a file look empty.
    const auto isMeasured = [](const Json &section) {
        return valueAt(section, "offset").is_number_integer()
            && valueAt(section, "length").is_number_integer();
    };
    if (!std::ranges::all_of(itemsAt(json, "sections"), isMeasured)) {
        return failure(ErrorCode::Malformed, QStringLiteral("section without its bounds"));
    }
    if (const auto checked = checkSections(artifact.sections, output.size()); !checked) {
        return std::unexpected(checked.error());
    }
    return withoutSecrets(artifact); // the writer is unknown
}

Result<Artifact> artifactWithoutOutput(Json json)
{
    json.erase("sections");
    json["state"] = codeName(ArtifactState::NotCollected);
    json["note"] = "too-large-to-read";
    return artifactFromJson(json, {}, {});
}

Json runToJson(const RunEntry &entry)
{
    return JsonOf<RunEntry>::write(entry);
}

RunEntry runFromJson(const Json &json)
{
    return JsonOf<RunEntry>::read(json);
}

} // namespace gordian
