// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/investigation.h"

#include "casefile/casestore.h"
#include "casefile/codenames.h"
#include "core/freshness.h"
#include "network/networksteps.h"
#include "report/opinion/modelanswer.h"
#include "session/casewriter.h"
#include "session/collectionplan.h"
#include "session/diagnosisrunner.h"
#include "session/fixing/journaledits.h"
#include "session/fixing/sametarget.h"
#include "session/log.h"

#include <algorithm>
#include <vector>

namespace gordian {

struct Investigation::Private {
    Private(const PluginHost &pluginHost, TransportFactory &transportFactory)
        : plugins(pluginHost),
          transports(transportFactory),
          diagnostician(pluginHost.knowledge(), pluginHost.parsers()),
          runner(diagnostician)
    {
    }

    Collector *collectorOf(const QString &node) const { return collectorByNode.value(node); }
    void recordDiagnosis(Investigation &owner, const Diagnosis &found);
    void recordNode(Investigation &owner, const NodeRecord &record);
    void recordArtifact(Investigation &owner, const Artifact &artifact);
    void dropLeftovers(const QString &node);
    void keepDiagnosis(const QVector<Node> &nodes);
    void removeArtifacts(const std::function<bool(const Artifact &)> &matches)
    {
        for (const Artifact &artifact : std::as_const(investigated.artifacts)) {
            if (matches(artifact)) {
                writer.removeArtifact(artifact.node, artifact.probe);
            }
        }
        investigated.artifacts.removeIf(matches);
    }
    void setUnfinished(bool unfinished)
    {
        investigated.unfinished = unfinished;
        writer.setUnfinished(unfinished);
    }

    const PluginHost &plugins;
    TransportFactory &transports;
    DiagnosisEngine diagnostician;
    DiagnosisRunner runner;
    CaseWriter writer;
    PendingQuestions questions;
    Case investigated = newCase({});
    Diagnosis diagnosis;
    std::optional<Diagnosis> previousDiagnosis; ///< before the current or most recent collection
    QDateTime previousAt;
    std::optional<Changes> changes;
    std::vector<std::unique_ptr<Collector>> collectors;
    QHash<QString, Collector *> collectorByNode;
    QHash<QString, NodeProgress> lastProgress; ///< of nodes whose collector is done
    QHash<QString, QSet<QString>> arrived; ///< probes of the current run, by node
    QSet<QString> unverified; ///< nodes whose evidence was read from a file or collected at another address
    QSet<QString> unverifiedInDiagnosis; ///< the same for `diagnosis`, which lags behind the case
    bool isBaselineFromFile = false;

    bool retire(Collector *collector); ///< true if it was the last one
};

namespace {

/// Collecting replaces one record per node and probe, so duplicates and orphans in a forged case would
/// survive it. Returns the node IDs.
QSet<QString> dropAmbiguousRecords(Case &opened)
{
    const auto isNew = [](auto &seen, const auto &key) {
        const qsizetype before = seen.size();
        seen.insert(key);
        return seen.size() > before;
    };
    QSet<QString> nodes;
    for (const NodeRecord &record : std::exchange(opened.nodes, {})) {
        if (isNew(nodes, record.node.id)) {
            opened.nodes.append(record);
        }
    }
    QSet<std::pair<QString, QString>> answers;
    for (const Artifact &artifact : std::exchange(opened.artifacts, {})) {
        if (nodes.contains(artifact.node) && isNew(answers, std::pair(artifact.node, artifact.probe))) {
            opened.artifacts.append(artifact);
        }
    }
    return nodes;
}

void logState(const NodeRecord &record)
{
    qCInfo(sessionLog, "%s is %s", qUtf8Printable(record.node.name), codeName(record.state).data());
    if (const auto &failure = record.failure) {
        qCInfo(sessionLog, "%s failed at %s, layer %s, after %d ms: %s; tried: %s",
               qUtf8Printable(record.node.name), qUtf8Printable(failure->hop.display()),
               codeName(failure->layer).data(), failure->milliseconds, qUtf8Printable(failure->detail),
               qUtf8Printable(failure->tried.join(QStringLiteral(", "))));
    }
}

// Two names may resolve to one address (known only to DNS), and two addresses to one host (known only to the
// host). Clones share a host key, so the key alone is not enough. Different accounts or ports count as
// separate nodes.
bool areSameMachine(const Investigation &investigation, const NodeRecord &one, const NodeRecord &other)
{
    const auto portOf = [](const NodeRecord &record) {
        return parseEndpoint(record.connection.place.section(u' ', -1)).port;
    };
    if (one.node.endpoint.user != other.node.endpoint.user) {
        return false;
    }
    const QString system = investigation.progress(one.node.id).system;
    return one.connection.place == other.connection.place
        || (!system.isEmpty() && one.connection.hostKeySha256 == other.connection.hostKeySha256
            && portOf(one) == portOf(other) && system == investigation.progress(other.node.id).system);
}

// Keep the duplicate with more user-supplied detail, else the one listed first. An address may be a floating
// IP.
void dropIfDuplicate(Investigation &investigation, const QString &node)
{
    const auto worth = [](const NodeRecord *record) {
        return std::pair(record->node.role != NodeRole::Unknown,
                         record->node.id != record->node.endpoint.host);
    };
    const NodeRecord *late = investigation.currentCase().node(node);
    for (const NodeRecord &other : investigation.currentCase().nodes) {
        if (late != nullptr && &other != late && !other.failure
            && areSameMachine(investigation, *late, other)) {
            const bool keepsLater = !late->failure
                && (worth(late) == worth(&other) ? late < &other : worth(late) > worth(&other));
            const SkippedHost left{(keepsLater ? other : *late).node.id, SkippedHost::Why::SameMachine,
                                   (keepsLater ? *late : other).node.id};
            investigation.removeNode(left.name);
            emit investigation.leftOut(left);
            return;
        }
    }
}

} // namespace

Investigation::Investigation(const PluginHost &plugins, TransportFactory &transports, QObject *parent)
    : QObject(parent),
      d(std::make_unique<Private>(plugins, transports))
{
    connect(&d->runner, &DiagnosisRunner::diagnosed, this,
            [this](const Diagnosis &found) { d->recordDiagnosis(*this, found); });
    connect(&d->writer, &CaseWriter::failed, this, &Investigation::savingFailed);
    connect(&d->writer, &CaseWriter::kept, this, &Investigation::fileKept);
    connect(&d->writer, &CaseWriter::copied, this, &Investigation::saved);
    connect(&d->writer, &CaseWriter::copyFailed, this, &Investigation::savingFailed);
}

Investigation::~Investigation()
{
    // Their final signals must not reach members under destruction.
    for (auto &collector : d->collectors) {
        collector->disconnect(this);
    }
}

PendingQuestions &Investigation::questions() const
{
    return d->questions;
}

const Case &Investigation::currentCase() const
{
    return d->investigated;
}

const Diagnosis &Investigation::diagnosis() const
{
    return d->diagnosis;
}

const std::optional<Changes> &Investigation::changes() const
{
    return d->changes;
}

// During collection, old and new output mix into a state that never existed: compare only at the end.
void Investigation::Private::recordDiagnosis(Investigation &owner, const Diagnosis &found)
{
    diagnosis = found;
    if (!owner.isDiagnosing()) {
        unverifiedInDiagnosis = unverified;
    }
    if (previousDiagnosis && !owner.isBusy()) {
        changes = changesBetween(*previousDiagnosis, found);
        changes->since = previousAt;
    }
    emit owner.diagnosisChanged();
}

void Investigation::withholdOffer(const QString &offer, const QString &instead)
{
    for (CauseVerdict &cause : d->diagnosis.causes) {
        if (cause.firstOffer() == offer) {
            std::ranges::stable_partition(cause.fixes, [&](const Fix &each) { return each.id == instead; });
        }
        cause.isOfferRefused |= cause.firstOffer() == offer;
    }
    emit offerWithheld();
}

const PluginHost &Investigation::plugins() const
{
    return d->plugins;
}

NodeProgress Investigation::progress(const QString &node) const
{
    const Collector *collector = d->collectorOf(node);
    return collector != nullptr ? collector->progress(node) : d->lastProgress.value(node);
}

bool Investigation::isCollecting() const
{
    return !d->collectors.empty();
}

bool Investigation::isDiagnosing() const
{
    return d->runner.isBusy();
}

Result<void> Investigation::checkEvidenceIsFresh(const QString &node, const QDateTime &now) const
{
    const auto stale = [](const QString &id) {
        return failure(ErrorCode::NothingToDo, id, {{QStringLiteral("bound"), QStringLiteral("stale")}});
    };
    for (const QString &id : std::as_const(d->unverifiedInDiagnosis)) {
        if (id == node || !d->unverified.contains(id)) {
            return stale(id);
        }
    }
    for (const Artifact &artifact : std::as_const(d->investigated.artifacts)) {
        if (d->unverified.contains(artifact.node)
            || (artifact.node == node && isOutputExpired(artifact.collectedAt, now))) {
            return stale(artifact.node);
        }
    }
    return {};
}

Result<void> Investigation::startNew(const QString &title, const QString &path)
{
    Case fresh = newCase(title);
    if (!path.isEmpty()) {
        fresh.unfinished = true; // from creation until collection ends
        if (auto created = d->writer.prepareNew(path, fresh); !created) {
            return created;
        }
    }
    replaceCase(std::move(fresh));
    return {};
}

Result<void> Investigation::openFile(const QString &path)
{
    auto resumed = d->writer.prepareExisting(path);
    if (!resumed && resumed.error().code != ErrorCode::InUse) {
        resumed = CaseStore::read(path);
    }
    if (!resumed) {
        return std::unexpected(resumed.error());
    }
    replaceCase(std::move(*resumed));
    return {};
}

Result<void> Investigation::saveAs(const QString &path)
{
    auto created = d->writer.prepareNew(path, d->investigated);
    if (created) {
        d->writer.switchOver();
    }
    return created;
}

void Investigation::resume(const Case &opened, const QString &path)
{
    // Writing to a damaged file would spoil what a better tool could still recover.
    replaceCase(opened, opened.damage && opened.damage->isInFile ? QString() : path);
}

void Investigation::saveLater(const QString &path)
{
    d->writer.copyTo(path, d->investigated);
}

QString Investigation::filePath() const
{
    return d->writer.path();
}

Result<void> Investigation::keepEvidence()
{
    return d->investigated.artifacts.isEmpty() ? Result<void>() : d->writer.keepCopy();
}

void Investigation::finishWriting()
{
    d->writer.finish();
}

void Investigation::replaceCase(Case replacement, const QString &resumePath)
{
    // The nodes' final updates belong in the old case and its file.
    cancel();
    d->writer.switchOver();
    if (!resumePath.isEmpty()) {
        d->writer.continueWith(resumePath);
    }
    d->runner.reset();
    d->lastProgress.clear();
    d->arrived.clear();
    d->diagnosis = {};
    d->previousDiagnosis.reset();
    d->changes.reset();
    d->unverified = d->unverifiedInDiagnosis = dropAmbiguousRecords(replacement);
    d->investigated = std::move(replacement);
    if (d->investigated.damage) {
        d->investigated.damage->isInFile = false; // it is only ever written to another file
    }
    d->isBaselineFromFile = d->investigated.baseline.exists();
    // "Local" meant the machine that saved the case. Here it would collect this workstation's files.
    for (NodeRecord &record : d->investigated.nodes) {
        record.node.via = record.node.via == Via::Local ? Via::Offline : record.node.via;
    }
    emit caseReplaced();
    emit nodesChanged();
    d->runner.request(d->investigated);
}

void Investigation::setBaseline(const Baseline &baseline)
{
    d->isBaselineFromFile = false;
    if (const Baseline whole = withOwnEdits(baseline, d->investigated); d->investigated.baseline != whole) {
        d->investigated.baseline = whole;
        d->writer.setBaseline(whole);
        if (!d->investigated.artifacts.isEmpty()) {
            d->runner.request(d->investigated);
        }
    }
}

void Investigation::setNotes(const QString &notes)
{
    d->investigated.notes = notes;
    d->writer.setNotes(d->investigated.notes);
    emit notesChanged();
}

void Investigation::setChangeMarks(const ChangeMarks &marks)
{
    d->investigated.baseline.marks = marks;
    d->writer.setBaseline(d->investigated.baseline);
    d->runner.request(d->investigated);
    emit changesMarked();
}

QStringList Investigation::addNodes(const QVector<Node> &nodes)
{
    QStringList taken;
    QVector<Node> fresh;
    for (const NodeRecord &record : std::as_const(d->investigated.nodes)) {
        taken.append(record.node.id);
    }
    for (const Node &node : nodes) {
        const auto same = [&](const NodeRecord &r) { return isSameTarget(r.node, node); };
        if (std::none_of(d->investigated.nodes.cbegin(), d->investigated.nodes.cend(), same)) {
            fresh.append(node);
        }
    }
    assignIds(fresh, taken);
    QStringList ids;
    for (const Node &node : std::as_const(fresh)) {
        NodeRecord record;
        record.node = node;
        d->investigated.nodes.append(record);
        d->writer.put(record);
        ids.append(node.id);
    }
    if (!ids.isEmpty()) {
        emit nodesChanged();
    }
    return ids;
}

void Investigation::removeNode(const QString &node)
{
    if (Collector *collector = d->collectorOf(node)) {
        collector->cancelNode(node);
    }
    d->investigated.nodes.removeIf([&](const NodeRecord &record) { return record.node.id == node; });
    d->investigated.artifacts.removeIf([&](const Artifact &artifact) { return artifact.node == node; });
    d->unverified.remove(node);
    d->questions.forgetNode(node);
    d->writer.removeNode(node);
    emit nodesChanged();
    d->runner.request(d->investigated);
}

QStringList Investigation::approveCommand(const QString &command)
{
    QStringList waiting;
    for (NodeRecord &record : d->investigated.nodes) {
        if (record.failure && !command.isEmpty() && commandToApprove(*record.failure) == command) {
            record.node.approvedCommand = command;
            waiting.append(record.node.id);
        }
    }
    return waiting;
}

void Investigation::changeConnection(const Node &changed)
{
    NodeRecord *record = d->investigated.node(changed.id);
    if (record == nullptr || d->collectorOf(changed.id) != nullptr) {
        return;
    }
    Node &node = record->node;
    if (node.name == node.endpoint.host) {
        node.name = changed.endpoint.host;
    }
    if (node.endpoint != changed.endpoint || node.jumps != changed.jumps) {
        d->unverified.insert(node.id);
        d->unverifiedInDiagnosis.insert(node.id);
    }
    node.endpoint = changed.endpoint;
    node.jumps = changed.jumps;
    node.identityFile = changed.identityFile;
    d->writer.put(*record);
    emit nodeChanged(node.id);
}

void Investigation::Private::keepDiagnosis(const QVector<Node> &nodes)
{
    QDateTime last;
    for (const Artifact &artifact : std::as_const(investigated.artifacts)) {
        const bool again =
            std::ranges::any_of(nodes, [&](const Node &node) { return node.id == artifact.node; });
        if (again && (!last.isValid() || artifact.collectedAt > last)) {
            last = artifact.collectedAt;
        }
    }
    if (last.isValid() && diagnosis.overall != Overall::NothingDiagnosed) {
        previousDiagnosis = diagnosis;
        previousAt = last;
        changes.reset();
    }
}

bool canCollect(const Case &investigated)
{
    return std::ranges::any_of(investigated.nodes,
                               [](const NodeRecord &record) { return record.node.via != Via::Offline; });
}

void Investigation::collect(const CollectOptions &options, const std::optional<QStringList> &only,
                            ChangeBaseline since)
{
    QVector<Node> nodes;
    for (const NodeRecord &record : std::as_const(d->investigated.nodes)) {
        if (record.node.via != Via::Offline && !d->collectorByNode.contains(record.node.id)
            && (!only || only->contains(record.node.id))) {
            nodes.append(record.node);
        }
    }
    collectNodes(nodes, options, since);
}

void Investigation::collectNodes(const QVector<Node> &nodes, const CollectOptions &options,
                                 ChangeBaseline since)
{
    if (nodes.isEmpty()) {
        return;
    }
    setBaseline(d->isBaselineFromFile ? Baseline() : d->investigated.baseline);
    if (!isCollecting() && since == ChangeBaseline::LastRun) {
        d->keepDiagnosis(nodes);
    }
    CollectionPlan plan{nodes, options,
                        [this](const NodeRecord &node, int wave, const QVector<Artifact> &soFar) {
                            return plugins().approvals().runnable(d->diagnostician.plan(node, wave, soFar));
                        }};
    runClusterProbesOnce(plan);
    if (!isCollecting()) {
        if (options.networkTests) {
            addNetworkTests(plan, d->investigated, d->unverified,
                            plugins().approvals().runnable(knowledge().probes()),
                            [this](const Artifact &summary) { d->recordArtifact(*this, summary); });
        }
        d->removeArtifacts(isNetworkTestOutput);
    }
    auto collector = std::make_unique<Collector>(d->transports, plan.planner);
    Collector &started = *collector;
    follow(started);
    for (const Node &node : std::as_const(plan.nodes)) {
        d->collectorByNode.insert(node.id, &started);
        d->arrived.remove(node.id);
    }
    const bool first = d->collectors.empty();
    d->collectors.push_back(std::move(collector));
    if (first) {
        d->setUnfinished(true);
        emit collectingChanged(true);
    }
    plan.options.authPrompter = &d->questions;
    plan.options.distributions = plugins().approvals().runnable(knowledge().distributions());
    started.start(plan.nodes, plan.options);
}

void Investigation::follow(Collector &collector)
{
    connect(&collector, &Collector::progressChanged, this, &Investigation::nodeChanged);
    connect(&collector, &Collector::nodeChanged, this,
            [this](const NodeRecord &record) { d->recordNode(*this, record); });
    connect(&collector, &Collector::artifactCollected, this,
            [this](const Artifact &artifact) { d->recordArtifact(*this, artifact); });
    connect(&collector, &Collector::ran, this, &Investigation::note);
    connect(&collector, &Collector::nodeFinished, this, [this](const QString &node) {
        d->questions.forgetNode(node);
        d->lastProgress.insert(node, progress(node));
        d->collectorByNode.remove(node);
        d->dropLeftovers(node);
        d->runner.request(d->investigated);
        emit nodeChanged(node);
    });
    // Queued: the collector is still on the stack when it emits this.
    connect(
        &collector, &Collector::finished, this,
        [this, gone = &collector] {
            if (d->retire(gone)) {
                emit collectingChanged(false);
            }
        },
        Qt::QueuedConnection);
}

// Output from an earlier run that this run did not request is stale. An unreachable node returned nothing, so
// its old output is kept as the best available.
void Investigation::Private::dropLeftovers(const QString &node)
{
    const QSet<QString> probes = arrived.take(node);
    if (probes.isEmpty()) {
        return;
    }
    unverified.remove(node);
    if (investigated.damage && unverified.isEmpty()) {
        investigated.damage.reset();
        writer.clearDamage();
    }
    removeArtifacts([&](const Artifact &artifact) {
        return artifact.node == node && !probes.contains(artifact.probe) && !isNetworkTestOutput(artifact);
    });
}

bool Investigation::Private::retire(Collector *collector)
{
    std::erase_if(collectors, [&](const auto &owned) { return owned.get() == collector; });
    runner.request(investigated);
    if (collectors.empty()) {
        // If another process left the case unfinished, other nodes may still be partly collected.
        setUnfinished(std::ranges::any_of(std::as_const(investigated.nodes), [](const NodeRecord &record) {
            return record.state != ConnectState::Idle && record.state != ConnectState::Closed
                && record.state != ConnectState::Failed;
        }));
    }
    return collectors.empty();
}

void Investigation::Private::recordNode(Investigation &owner, const NodeRecord &record)
{
    NodeRecord *known = investigated.node(record.node.id);
    if (known == nullptr) {
        return; // removed meanwhile
    }
    if (record.state == ConnectState::Opened || record.state == ConnectState::Running) {
        questions.secrets.nodeOpened(record.node.id);
    }
    if (record.state != known->state || record.failure.has_value() != known->failure.has_value()) {
        logState(record);
    }
    const bool ended = record.state == ConnectState::Failed || record.state == ConnectState::Closed;
    const bool gotHandshake = !record.account.isEmpty() && known->account.isEmpty();
    if (!record.connection.place.isEmpty() && (known->connection.place.isEmpty() || gotHandshake)) {
        // Queued: the collector is still on the stack.
        QMetaObject::invokeMethod(
            &owner, [&owner, node = record.node.id] { dropIfDuplicate(owner, node); }, Qt::QueuedConnection);
    }
    *known = record;
    writer.put(record);
    emit owner.nodeChanged(record.node.id);
    if (ended) {
        runner.request(investigated);
    }
}

void Investigation::Private::recordArtifact(Investigation &owner, const Artifact &artifact)
{
    if (investigated.node(artifact.node) == nullptr) {
        return;
    }
    investigated.put(artifact);
    writer.put(artifact);
    if (!isNetworkTestOutput(artifact)) { // a node that only joins the tests keeps its other output
        arrived[artifact.node].insert(artifact.probe);
    }
    emit owner.artifactArrived(artifact.node, artifact.probe);
    // A lost packet means nothing until the last step has run; the nodes finish then, which requests one.
    if (!isNetworkTestOutput(artifact)) {
        runner.request(investigated, DiagnosisRunner::Urgency::Interim);
    }
}

void Investigation::note(const RunEntry &entry)
{
    qCInfo(sessionLog, "%s: %s: %s", qUtf8Printable(entry.node), qUtf8Printable(entry.what),
           entry.what.startsWith(kSecondOpinionRun) ? "" : qUtf8Printable(entry.outcome));
    d->investigated.runs.append(entry);
    d->writer.put(entry);
}

void Investigation::put(const FixRunRecord &record)
{
    d->investigated.put(record);
    d->writer.put(record);
}

std::unique_ptr<Transport> Investigation::transportTo(const QString &node)
{
    const NodeRecord *record = d->investigated.node(node);
    auto result = d->transports.create(record != nullptr ? record->node : Node());
    Transport *transport = result.get();
    transport->setAsker(&d->questions);
    connect(transport, &Transport::opened, &d->questions.secrets,
            [this, node] { d->questions.secrets.nodeOpened(node); });
    connect(transport, &QObject::destroyed, &d->questions.secrets,
            [this, node] { d->questions.forgetNode(node); });
    return result;
}

void Investigation::cancel()
{
    for (auto &collector : d->collectors) {
        collector->cancel();
    }
}

} // namespace gordian
