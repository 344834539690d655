// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/caserecords.h"

#include "casefile/codenames.h"
#include "casefile/snapshotrecords.h"
#include "core/json.h"
#include "core/privatefile.h"
#include "guard/secretartifact.h"
#include "guard/secretfilter.h"

#include <algorithm>

namespace gordian {

namespace {

QString timestampText(const QDateTime &timePoint)
{
    return timePoint.isValid() ? timePoint.toUTC().toString(Qt::ISODateWithMs) : QString();
}

QDateTime timePoint(const Json &json, const char *key)
{
    return QDateTime::fromString(textAt(json, key), Qt::ISODateWithMs).toUTC();
}

/// A code from a later version reads as `fallback`, so the case still loads.
template <typename Code> Code code(const Json &json, const char *key, Code fallback)
{
    return codeFromName<Code>(textAt(json, key)).value_or(fallback);
}

Json endpointToJson(const Endpoint &endpoint)
{
    return {{"user", endpoint.user}, {"host", endpoint.host}, {"port", endpoint.port}};
}

Endpoint endpointFromJson(const Json &json)
{
    return {textAt(json, "user"), textAt(json, "host"), integerAt<quint16>(json, "port")};
}

Json keyToJson(const HostKey &key)
{
    return {{"type", key.type}, {"sha256", key.sha256}, {"blob", QString::fromLatin1(key.blob.toBase64())}};
}

HostKey keyFromJson(const Json &json)
{
    return {textAt(json, "type"), textAt(json, "sha256"),
            QByteArray::fromBase64(textAt(json, "blob").toLatin1())};
}

Json failureToJson(const ConnectFailure &f)
{
    return {{"layer", codeName(f.layer)},
            {"hop", endpointToJson(f.hop)},
            {"detail", storedDetail(f)},
            {"ours", f.ours},
            {"theirs", f.theirs},
            {"methods", f.methods},
            {"tried", f.tried},
            {"offered", keyToJson(f.offered)},
            {"known", keyToJson(f.known)},
            {"knownHostsFile", f.knownHostsFile},
            {"knownHostsLine", f.knownHostsLine},
            {"milliseconds", f.milliseconds}};
}

ConnectFailure failureFromJson(const Json &json)
{
    ConnectFailure f = failureOf(code(json, "layer", ConnectLayer::Internal), textAt(json, "detail"));
    f.hop = endpointFromJson(valueAt(json, "hop"));
    f.ours = textsAt(json, "ours");
    f.theirs = textsAt(json, "theirs");
    f.methods = textsAt(json, "methods");
    f.tried = textsAt(json, "tried");
    f.offered = keyFromJson(valueAt(json, "offered"));
    f.known = keyFromJson(valueAt(json, "known"));
    f.knownHostsFile = textAt(json, "knownHostsFile");
    f.knownHostsLine = integerAt(json, "knownHostsLine");
    f.milliseconds = integerAt(json, "milliseconds");
    return f;
}

Json connectionToJson(const ConnectionInfo &c)
{
    return {{"serverBanner", c.serverBanner},
            {"cipher", c.cipher},
            {"hostKeySha256", c.hostKeySha256},
            {"authMethod", c.authMethod},
            {"connectMilliseconds", c.connectMilliseconds},
            {"roundTripMilliseconds", c.roundTripMilliseconds}};
}

ConnectionInfo connectionFromJson(const Json &json)
{
    return {textAt(json, "serverBanner"),           textAt(json, "cipher"),
            textAt(json, "hostKeySha256"),          textAt(json, "authMethod"),
            integerAt(json, "connectMilliseconds"), integerAt(json, "roundTripMilliseconds")};
}

Result<QVector<Section>> sectionsFromJson(const Json::array_t &array, qsizetype size)
{
    constexpr qsizetype kMaxSections = 100'000;
    if (std::ssize(array) > kMaxSections) {
        return tl::unexpected(tooLarge({}, QStringLiteral("records"), kMaxSections));
    }
    constexpr qsizetype kMaxSectionNameLength = 4096; // PATH_MAX
    QVector<Section> sections;
    qsizetype covered = 0;
    for (const Json &json : array) {
        const Section part{textAt(json, "name").left(kMaxSectionNameLength),
                           integerAt<qsizetype>(json, "offset"), integerAt<qsizetype>(json, "length")};
        if (part.offset < 0 || part.length < 0 || part.offset > size || part.length > size - part.offset) {
            return failure(ErrorCode::Malformed, QStringLiteral("section outside its output"));
        }
        covered += part.length;
        if (covered > size) { // each section is parsed, so overlaps would multiply the output
            return failure(ErrorCode::Malformed, QStringLiteral("overlapping sections"));
        }
        sections.append(part);
    }
    return sections;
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
              {"createdAt", timestampText(head.createdAt)},
              {"gordianVersion", head.gordianVersion}};
    if (head.unfinished) {
        json["unfinished"] = true;
    }
    if (!head.notes.isEmpty()) {
        json["notes"] = head.notes;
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
    head.createdAt = timePoint(json, "createdAt");
    head.gordianVersion = textAt(json, "gordianVersion");
    head.unfinished = isTrueAt(json, "unfinished");
    head.notes = withoutSecrets(textAt(json, "notes"));
    head.baseline = baselineFromJson(valueAt(json, "baseline"));
}

Json nodeToJson(const NodeRecord &record)
{
    Json json{{"id", record.node.id},
              {"name", record.node.name},
              {"via", codeName(record.node.via)},
              {"endpoint", endpointToJson(record.node.endpoint)},
              {"jumps", jsonArray(record.node.jumps, endpointToJson)},
              {"identityFile", record.node.identityFile},
              {"role", codeName(record.node.role)},
              {"origin", codeName(record.node.origin)},
              {"state", codeName(record.state)},
              {"connection", connectionToJson(record.connection)},
              {"privilege", codeName(record.privilege)},
              {"account", record.account}};
    if (!record.distribution.isEmpty()) {
        json["distribution"] = record.distribution;
    }
    if (!record.node.blockedBy.isEmpty()) {
        json["blockedBy"] = record.node.blockedBy;
    }
    if (!record.node.sshOptions.isEmpty()) {
        const QString lines = withoutSecrets(record.node.sshOptions.join(u'\n'));
        json["sshOptions"] = lines.split(u'\n');
    }
    if (!record.node.sshConfigFile.isEmpty()) {
        json["sshConfigFile"] = record.node.sshConfigFile;
    }
    if (record.failure) {
        json["failure"] = failureToJson(*record.failure);
    }
    if (record.change.isValid()) {
        json["change"] = record.change.kind;
        json["changeVersion"] = record.change.version;
        json["isChangeTarget"] = record.isChangeTarget;
    }
    if (record.api) {
        json["api"] = {{"context", record.api->context},
                       {"kubeconfig", record.api->kubeconfig},
                       {"focus", record.api->focus}};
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
    record.node.id = textAt(json, "id");
    if (record.node.id.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("node without an id"));
    }
    record.node.name = textAt(json, "name");
    record.node.via = code(json, "via", Via::Offline);
    record.node.endpoint = endpointFromJson(valueAt(json, "endpoint"));
    for (const Json &hop : itemsAt(json, "jumps")) {
        record.node.jumps.append(endpointFromJson(hop));
    }
    record.node.identityFile = textAt(json, "identityFile");
    record.node.sshOptions = textsAt(json, "sshOptions");
    record.node.sshConfigFile = textAt(json, "sshConfigFile");
    record.node.blockedBy = textAt(json, "blockedBy");
    record.node.role = code(json, "role", NodeRole::Unknown);
    record.node.origin = code(json, "origin", NodeOrigin::Recorded);
    record.state = code(json, "state", ConnectState::Closed);
    record.connection = connectionFromJson(valueAt(json, "connection"));
    record.privilege = code(json, "privilege", Privilege::None);
    record.account = textAt(json, "account");
    record.distribution = textAt(json, "distribution");
    record.change = {textAt(json, "change"), textAt(json, "changeVersion")};
    record.isChangeTarget = isTrueAt(json, "isChangeTarget");
    if (json.contains("failure")) {
        record.failure = failureFromJson(valueAt(json, "failure"));
    }
    if (const Json &api = valueAt(json, "api"); api.is_object()) {
        record.api = {textAt(api, "context"), textAt(api, "kubeconfig"), textAt(api, "focus")};
    }
    if (json.contains("clockOffsetMs")) {
        record.clockOffsetMs = integerAt<qint64>(json, "clockOffsetMs");
        record.clockUncertaintyMs = integerAt(json, "clockUncertaintyMs");
    }
    return record;
}

Json artifactToJson(const Artifact &artifact)
{
    const auto section = [](const Section &part) {
        return Json{{"name", part.name}, {"offset", part.offset}, {"length", part.length}};
    };
    Json json{
        {"node", artifact.node},
        {"probe", artifact.probe},
        {"command", artifact.command},
        {"state", codeName(artifact.state)},
        {"note", artifact.note},
        {"exitCode", artifact.exitCode},
        {"milliseconds", artifact.milliseconds},
        {"collectedAt", timestampText(artifact.collectedAt)},
        {"outputBytes",
         artifact.outputBytes < 0 ? -1 : std::max<qint64>(artifact.outputBytes, artifact.output.size())},
        {"truncated", artifact.truncated},
        {"sections", jsonArray(artifact.sections, section)}};
    for (const Omission &omission : artifact.omissions) {
        json["omissions"].push_back({{"kind", codeName(omission.kind)}, {"what", omission.what}});
    }
    return json;
}

qint64 declaredBytes(const Json &artifact)
{
    return integerAt<qint64>(artifact, "outputBytes", -1);
}

Result<Artifact> artifactFromJson(const Json &json, const QByteArray &output, const QByteArray &errors)
{
    Artifact artifact;
    artifact.node = textAt(json, "node");
    artifact.probe = textAt(json, "probe");
    if (artifact.node.isEmpty() || artifact.probe.isEmpty()) {
        return failure(ErrorCode::Malformed, QStringLiteral("artifact without node or probe"));
    }
    artifact.command = textAt(json, "command");
    artifact.state = code(json, "state", ArtifactState::NotCollected);
    artifact.note = textAt(json, "note");
    artifact.exitCode = integerAt(json, "exitCode");
    artifact.milliseconds = integerAt<qint64>(json, "milliseconds");
    artifact.collectedAt = timePoint(json, "collectedAt");
    artifact.output = output;
    artifact.errors = errors;
    artifact.outputBytes = declaredBytes(json);
    if (artifact.outputBytes >= 0 && artifact.outputBytes < output.size()) {
        return failure(ErrorCode::Malformed, QStringLiteral("output over its declared size"));
    }
    artifact.truncated = isTrueAt(json, "truncated");
    for (const Json &omission : itemsAt(json, "omissions")) {
        artifact.addOmission(code(omission, "kind", Omission::Kind::Failure), textAt(omission, "what"));
    }
    auto sections = sectionsFromJson(itemsAt(json, "sections"), output.size());
    if (!sections) {
        return tl::unexpected(sections.error());
    }
    artifact.sections = *std::move(sections);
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
    return {{"at", timestampText(entry.at)},
            {"node", entry.node},
            {"what", entry.what},
            {"outcome", entry.outcome}};
}

RunEntry runFromJson(const Json &json)
{
    return {timePoint(json, "at"), textAt(json, "node"), textAt(json, "what"), textAt(json, "outcome")};
}

} // namespace gordian
