// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/anonymize.h"

#include "anonymize/artifactedits.h"
#include "anonymize/textaliases.h"
#include "core/completeness.h"
#include "core/json.h"
#include "core/overallhealth.h"
#include "report/opinion/modelanswer.h"
#include "report/summary/anonymizationnote.h"
#include "report/visibletext.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace gordian {

namespace {

void withholdComments(ObjectGroups &groups, const TextAliases &aliases)
{
    for (ObjectGroup &group : groups) {
        group.text = QString::fromUtf8(aliases.withoutComments(group.text.toUtf8()));
    }
}

class CaseAnonymizer {
public:
    CaseAnonymizer(const ReportInput &input, TextAliases &aliases) : m_input(input), m_aliases(aliases) { }

    /// Returns the node names that stay.
    Result<QStringList> learnCase();
    AnonymizedCase run(const QStringList &left);

private:
    void learn(const Endpoint &endpoint);
    QStringList learnNodes();
    void learnFacts();
    void learnTexts();

    using Rewrite = std::function<QByteArray(const QByteArray &)>;
    void rewrite(Case &whole, Rewrite how);
    void replace(QString &text) { text = QString::fromUtf8(m_rewrite(text.toUtf8())); }
    void replace(Prediction &predicted) { replaceAll(predicted.finding, predicted.says); }
    void replace(ChangedPath &place) { replaceAll(place.path, place.before, place.after); }
    void replace(FixRunEvent &event) { replace(event.detail); }
    void replace(OwnEdit &edit) { replaceAll(edit.fixRun, edit.node, edit.paths, edit.change); }
    void replace(FixRunStep &step)
    {
        replaceAll(step.text, step.change, step.undo, step.places, step.trouble);
    }
    void replace(IncidentEvidence &evidence)
    {
        replaceAll(evidence.title, evidence.location, evidence.lines);
    }
    void replace(Incident &incident)
    {
        replaceAll(incident.title, incident.sentence, incident.impact, incident.explanation,
                   incident.evidence, incident.chain, incident.changes, incident.graph.vertices,
                   incident.graph.edges, incident.graph.chain);
    }
    void replace(GraphVertex &vertex)
    {
        replaceAll(vertex.id, vertex.node, vertex.name, vertex.blockedBy, vertex.version, vertex.status);
    }
    void replace(GraphEdge &edge) { replaceAll(edge.from, edge.to, edge.why); }
    void replace(RunEntry &entry) { replaceAll(entry.node, entry.what, entry.outcome); }
    void replace(LocalizedText &text);
    void replace(Endpoint &endpoint);
    void replace(NodeRecord &record);
    void replace(Artifact &artifact);
    void replace(FixRunRecord &record);
    void replace(ObjectGroups &groups);
    void replace(NodeSnapshot &node) { replaceAll(node.id, node.name, node.hostKey, node.groups); }
    template <typename Value> void replace(QVector<Value> &values)
    {
        for (Value &value : values) {
            replace(value);
        }
    }
    void replaceAll(auto &...values) { (replace(values), ...); }

    const ReportInput &m_input;
    TextAliases &m_aliases;
    Rewrite m_rewrite;
};

void CaseAnonymizer::learn(const Endpoint &endpoint)
{
    m_aliases.names().learnHost(endpoint.host);
    m_aliases.names().learnAccount(endpoint.user);
}

/// First, so that the first node is host-1. Returns the names that stay.
QStringList CaseAnonymizer::learnNodes()
{
    QStringList left;
    for (const NodeRecord &record : m_input.investigated.nodes) {
        if (!m_aliases.names().learnHost(record.node.name) && record.node.name != PastedNote) {
            left << record.node.name;
        }
    }
    for (const NodeRecord &record : m_input.investigated.nodes) {
        for (const Endpoint &hop : record.node.jumps + QList{record.node.endpoint}) {
            learn(hop);
        }
        learn(record.failure ? record.failure->hop : Endpoint());
        m_aliases.names().learnAccount(record.account);
    }
    for (const FixRunRecord &fixRun : m_input.investigated.fixRuns) {
        learn(parseEndpoint(fixRun.address));
        learn({fixRun.by.section(u'@', 0, 0), fixRun.by.section(u'@', 1)});
        learn({fixRun.account, fixRun.nodeName});
    }
    return left;
}

void CaseAnonymizer::learnFacts()
{
    static const QRegularExpression hosts(QStringLiteral(
        R"(^certificate\.names$|^etcd\.flag-name$|[.-](?:host-name|hostname-override|node-name|member-names|server-name)$)"
        R"(|^preflight\.(?:node|next-hostname)$)"));
    static const QRegularExpression between(QStringLiteral(R"([,\s]+(?:\*\.)?|^\*\.)"));
    for (const Fact &fact : m_input.diagnosis.facts) {
        const auto each = [&] {
            return std::holds_alternative<bool>(fact.value)
                ? QStringList()
                : displayValue(fact.value).split(between, Qt::SkipEmptyParts);
        };
        if (hosts.match(fact.key).hasMatch()) {
            std::ranges::for_each(each(), [&](const QString &name) { m_aliases.names().learnHost(name); });
        } else if (fact.key.endsWith(QLatin1String("search-domains"))) {
            std::ranges::for_each(each(), [&](const QString &name) { m_aliases.names().learnDomain(name); });
        } else if (fact.key.endsWith(QLatin1String("service-cluster-ip-range"))) {
            std::ranges::for_each(each(),
                                  [&](const QString &range) { m_aliases.addresses().preservePrefix(range); });
        }
    }
}

/// The baseline may have names that the cluster no longer has.
void learnBaseline(const ClusterSnapshot &baseline, NameAliases &names)
{
    static const QRegularExpression host(
        QStringLiteral(R"((?:^|[-.])(?:hostname-override|hostnameOverride|node-name)$|^--name$)"));
    for (const NodeSnapshot &node : baseline.nodes) {
        names.learnHost(node.name);
        for (const ObjectGroup &group : node.groups) {
            names.learnHostsFile(group.in == u"/etc/hosts" ? group.text : QString());
            for (const auto &[name, value] : group.values.asKeyValueRange()) {
                if (name.contains(host)) {
                    names.learnHost(value);
                }
            }
        }
    }
}

/// Uses the traversal that replaces, so that every field that is exported is also searched for names.
void CaseAnonymizer::learnTexts()
{
    QVector<QByteArray> texts;
    QSet<QByteArray> seen;
    for (const Artifact &artifact : m_input.investigated.artifacts) {
        if (artifact.command.contains(u'\n')) {
            seen.insert(artifact.command.toUtf8()); // a probe's script, whose variables look like settings
        }
    }
    Case copy = m_input.investigated;
    rewrite(copy, [&](const QByteArray &text) {
        if (!seen.contains(text)) {
            seen.insert(text);
            texts.append(text);
        }
        return text;
    });
    for (const Artifact &artifact : m_input.investigated.artifacts) {
        m_aliases.names().learnHostsFile(QString::fromUtf8(artifact.section(QStringLiteral("/etc/hosts"))));
    }
    for (const QByteArray &bytes : std::as_const(texts)) {
        const QString text = QString::fromLatin1(bytes);
        m_aliases.names().learnNamesIn(text);
        m_aliases.learnCertificatesIn(text);
    }
    for (const QByteArray &bytes : std::as_const(texts)) {
        m_aliases.names().learnDomainsIn(QString::fromLatin1(bytes));
    }
}

void CaseAnonymizer::rewrite(Case &whole, Rewrite how)
{
    m_rewrite = std::move(how);
    replaceAll(whole.title, whole.notes, whole.nodes, whole.artifacts, whole.runs, whole.fixRuns,
               whole.baseline.ownEdits);
    if (whole.damage) {
        replaceAll(whole.damage->lostOutputs, whole.damage->lostRecords);
    }
    ClusterSnapshot &baseline = whole.baseline.snapshot;
    replaceAll(baseline.nodes, baseline.objects, baseline.failures, baseline.failingWorkloads);
    m_rewrite = nullptr;
}

void CaseAnonymizer::replace(LocalizedText &text)
{
    for (auto *strings : {&text.byLanguage, &text.values}) {
        for (QString &string : *strings) {
            replace(string);
        }
    }
}

void CaseAnonymizer::replace(Endpoint &endpoint)
{
    endpoint.user = m_aliases.name(endpoint.user);
    replace(endpoint.host);
}

void CaseAnonymizer::replace(NodeRecord &record)
{
    Node &node = record.node;
    replaceAll(node.id, node.name, node.endpoint, node.jumps, node.blockedBy, record.connection.serverBanner,
               record.connection.hostKeySha256);
    node.identityFile.clear();
    node.sshOptions.clear();
    node.sshConfigFile.clear();
    if (record.api) {
        replace(record.api->focus);
        record.api = {{}, {}, record.api->focus};
    }
    if (record.failure
        && (record.failure->layer == ConnectLayer::Command
            || record.failure->detail.contains(kUnapprovedCommand, Qt::CaseInsensitive))) {
        record.failure->detail =
            QString(kUnapprovedCommand).trimmed(); // it contains names in unknown formats
    }
    record.account = m_aliases.name(record.account);
    if (record.failure) {
        ConnectFailure &failure = *record.failure;
        replaceAll(failure.hop, failure.detail, failure.tried, failure.knownHostsFile, failure.offered.sha256,
                   failure.known.sha256);
        failure.offered.blob.clear();
        failure.known.blob.clear();
    }
}

void CaseAnonymizer::replace(Artifact &artifact)
{
    replaceAll(artifact.node, artifact.command, artifact.note);
    artifact.errors = m_rewrite(artifact.errors);
    rewriteSections(artifact, [this](const QString &, const QByteArray &text) { return m_rewrite(text); });
    for (Section &part : artifact.sections) {
        replace(part.name);
    }
}

/// All values of a group as one text, which is much faster.
void CaseAnonymizer::replace(ObjectGroups &groups)
{
    const ObjectGroups original = std::exchange(groups, {});
    for (auto each = original.cbegin(); each != original.cend(); ++each) {
        QString key = each.key();
        ObjectGroup group = *each;
        group.values.clear();
        replaceAll(key, group.in, group.owner, group.text);
        QString lines;
        for (const auto &[name, value] : each->values.asKeyValueRange()) {
            lines += QString(name + QLatin1String("\t=\t") + value).replace(u'\n', u' ') + u'\n';
        }
        replace(lines);
        for (const QString &line : lines.split(u'\n', Qt::SkipEmptyParts)) {
            group.values.insert(line.section(QStringLiteral("\t=\t"), 0, 0),
                                line.section(QStringLiteral("\t=\t"), 1));
        }
        groups.insert(key, group);
    }
}

void CaseAnonymizer::replace(FixRunRecord &record)
{
    replaceAll(record.id, record.node, record.nodeName, record.address, record.causeSentence, record.title,
               record.effect, record.steps, record.verification, record.verificationCommand, record.clears,
               record.stays, record.events, record.incident);
    record.account = m_aliases.name(record.account);
    // Even for names like "vm" or "laptop", which are kept in free text.
    record.by = m_aliases.name(record.by.section(u'@', 0, 0)) + QLatin1String("@workstation");
}

Result<QStringList> CaseAnonymizer::learnCase()
{
    const QStringList left = learnNodes();
    learnFacts();
    learnBaseline(m_input.investigated.baseline.snapshot, m_aliases.names());
    learnTexts();
    if (m_aliases.names().isIncomplete()) {
        return std::unexpected(
            tooLarge(m_input.investigated.title, QStringLiteral("nodes"), NameAliases::kMaxNames));
    }
    return left;
}

AnonymizedCase CaseAnonymizer::run(const QStringList &left)
{
    AnonymizedCase result{m_input.investigated, {}, left};
    Case &whole = result.investigated;
    // A model may repeat names from tool results, which the case does not have.
    whole.runs.removeIf([](const RunEntry &entry) { return entry.what.startsWith(kSecondOpinionRun); });
    whole.id = QString::fromLatin1(keyedHash(whole.id.toUtf8(), "id").left(16).toHex());
    for (Artifact &artifact : whole.artifacts) {
        withholdComments(artifact, m_input.knowledge.probe(artifact.probe), m_aliases);
    }
    for (NodeSnapshot &node : whole.baseline.snapshot.nodes) {
        withholdComments(node.groups, m_aliases);
    }
    withholdComments(whole.baseline.snapshot.objects, m_aliases);
    for (FixRunRecord &fixRun : whole.fixRuns) {
        for (FixRunStep &step : fixRun.steps) {
            step.change = step.isDiff ? QString::fromUtf8(m_aliases.withoutComments(step.change.toUtf8()))
                                      : step.change;
        }
    }
    for (OwnEdit &edit : whole.baseline.ownEdits) {
        edit.change =
            edit.isDiff ? QString::fromUtf8(m_aliases.withoutComments(edit.change.toUtf8())) : edit.change;
    }
    rewrite(whole, [this](const QByteArray &text) { return m_aliases.replaced(text); });
    result.map = m_aliases.map();
    QStringList counts;
    for (const auto &kind : kAliasKinds) {
        counts << QStringLiteral("%1=%2")
                      .arg(QLatin1String(kind.code))
                      .arg(std::ranges::count(result.map, AliasKind(counts.size()), &Alias::kind));
    }
    whole.runs.append({whole.runs.isEmpty() ? whole.createdAt : whole.runs.last().at,
                       {},
                       kAnonymizedRun,
                       counts.join(u' ')});
    return result;
}

QStringList causesAndSymptomsOf(const Diagnosis &diagnosis)
{
    QStringList named;
    for (const CauseVerdict &cause : diagnosis.causes) {
        if (cause.confidence != Confidence::Possible) {
            named << cause.id + QString::number(int(cause.confidence));
        }
    }
    for (const Finding &finding : diagnosis.findings) {
        if (isFaulty(finding.health)) {
            named << finding.id;
        }
    }
    return named;
}

} // namespace

Result<AnonymizedCase> anonymize(const ReportInput &input)
{
    // The case id is random and is not exported, so it serves as the secret.
    TextAliases aliases(input.knowledge, input.investigated.id.toUtf8());
    CaseAnonymizer anonymizer(input, aliases);
    return anonymizer.learnCase().transform([&](const QStringList &left) { return anonymizer.run(left); });
}

Result<std::shared_ptr<TextAliases>> aliasesFor(const ReportInput &input)
{
    const auto aliases = std::make_shared<TextAliases>(input.knowledge, input.investigated.id.toUtf8());
    return CaseAnonymizer(input, *aliases).learnCase().transform([&](const QStringList &) {
        return aliases;
    });
}

QStringList warningsOf(const AnonymizedCase &result, const Diagnosis &before, const Diagnosis &after,
                       const Phrases &phrases)
{
    QStringList warnings;
    if (!result.left.isEmpty()) {
        warnings << phrases
                        .say(QT_TRANSLATE_NOOP("report",
                                               "These names are common words and were not replaced: %1."))
                        .arg(result.left.join(QStringLiteral(", ")));
    }
    if (before.overall != after.overall || causesAndSymptomsOf(before) != causesAndSymptomsOf(after)) {
        warnings << phrases.say(QT_TRANSLATE_NOOP(
            "report", "Anonymization changed the diagnosis. Review the report before sharing it."));
    }
    return warnings;
}

QString aliasMapPath(const QString &report)
{
    const QFileInfo file(report);
    return QDir::cleanPath(
        file.dir().filePath(QStringLiteral("private-names-of-%1.json").arg(file.completeBaseName())));
}

QByteArray renderAliasMap(const QVector<Alias> &map)
{
    const auto entry = [](const Alias &alias) {
        return Json{{"kind", kAliasKinds[int(alias.kind)].code},
                    {"original", alias.original},
                    {"standIn", alias.representative}};
    };
    return escapeInvisible(indentedJson({{"schema", "gordian.names/1"}, {"names", jsonArray(map, entry)}}));
}

} // namespace gordian
