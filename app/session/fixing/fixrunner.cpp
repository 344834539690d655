// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/fixrunner.h"

#include "casefile/fixrunrecords.h"
#include "core/lists.h"
#include "demo/demonode.h"
#include "fix/answers.h"
#include "fix/disruptions.h"
#include "fix/nodefixruns.h"
#include "fix/planjoin.h"
#include "fix/planner.h"
#include "fix/recoveryplanner.h"
#include "fix/transcript.h"
#include "remedy/combinedfix.h"
#include "report/summary/incident.h"
#include "session/fixing/fixsession.h"
#include "session/fixing/plandraft.h"
#include "session/fixing/preconditioncheck.h"
#include "session/fixing/sametarget.h"

#include <algorithm>
#include <iterator>
#include <ranges>

namespace gordian {

namespace {

QStringList nodeIdsOf(const Plan &plan)
{
    QStringList ids;
    std::ranges::transform(plan.nodes(), std::back_inserter(ids), &Node::id);
    return ids;
}

/// In the order in which they first occur, and then those that are only read.
QStringList nodeIdsOf(const QVector<Plan> &parts)
{
    QStringList ids = mapped(parts, [](const Plan &part) { return part.node.id; });
    for (const Plan &part : parts) {
        ids += mapped(part.fix.actions, &Action::sourceNode);
    }
    ids.removeAll(QString());
    ids.removeDuplicates();
    return ids;
}

/// The direction needed to resume or roll back the fix; nullopt if it is finished.
std::optional<FixRunner::Way> directionOf(const FixRun &fixRun, FixRunner::Way wanted)
{
    const bool isRollbackOnly =
        fixRun.state == FixRunState::RollingBack || fixRun.state == FixRunState::Stuck;
    if (wanted == FixRunner::Way::Proceed && !isRollbackOnly) {
        return fixRun.isUnfinished() ? std::optional(wanted) : std::nullopt;
    }
    const bool isNotApplied = fixRun.state == FixRunState::RolledBack || fixRun.state == FixRunState::Planned;
    return isNotApplied || fixRun.isPastRollback() ? std::nullopt : std::optional(FixRunner::Way::Undo);
}

/// Only the nodes can tell a crash from a cut that lost the start of a rollback.
bool mayHaveWork(const FixRun &fixRun, FixRunner::Way wanted)
{
    return directionOf(fixRun, wanted) || fixRun.isDamaged()
        || (fixRun.endsTorn && fixRun.state == FixRunState::Applied);
}

} // namespace

FixRunner::FixRunner(Investigation &investigation, QString journals, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      m_journals(std::move(journals))
{
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_demoJournals.reset();
        m_incidents.clear();
    });
}

FixRunner::~FixRunner() = default;

QVector<FixRun> FixRunner::knownRuns() const
{
    return (m_demoJournals ? fixRunsIn(m_demoJournals->path()) : QVector<FixRun>()) + fixRunsIn(m_journals);
}

QString FixRunner::journalsFor(const Node &node)
{
    if (!isDemo(node)) {
        return m_journals;
    }
    if (!m_demoJournals) {
        m_demoJournals = std::make_unique<WorkDirectory>();
    }
    return m_demoJournals->path();
}

QString FixRunner::backupDirectory(const QString &id) const
{
    return m_nodeDirectory + QLatin1Char('/') + id;
}

QString FixRunner::journalsWith(const QString &id) const
{
    return m_demoJournals && fixRunOf(m_demoJournals->path(), id) ? m_demoJournals->path() : m_journals;
}

std::optional<FixRun> FixRunner::knownRun(const QString &id) const
{
    const QVector<FixRun> all = knownRuns();
    const auto known =
        std::find_if(all.cbegin(), all.cend(), [&](const FixRun &fixRun) { return fixRun.plan.id == id; });
    return known == all.cend() ? std::nullopt : std::optional(*known);
}

void FixRunner::open(const QStringList &nodes)
{
    m_node = nodes.first();
    for (const QString &node : nodes) {
        m_shells.append(new NodeShell(m_investigation.transportTo(node), m_nodeDirectory, this));
        connect(m_shells.last(), &NodeShell::lost, this,
                [this, node](const ConnectFailure &failure) { handleLoss(node, failure); });
    }
}

void FixRunner::handleLoss(const QString &node, ConnectFailure failure)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (record && failure.hop.host.isEmpty()) {
        failure.hop = record->node.endpoint;
    }
    note(QStringLiteral("fix"), QStringLiteral("link-lost"));
    keepTranscript();
    end();
    emit lost(failure);
}

void FixRunner::checkPreconditions(const Plan &plan, const QString &kind, const QStringList &nodes,
                                   const std::function<void(const Plan &)> &then)
{
    if (plan.impacts.isEmpty()) {
        then(plan);
        return;
    }
    auto *check = new PreconditionCheck(m_investigation, plan, kind, nodes);
    m_preconditions.reset(check);
    connect(check, &PreconditionCheck::checked, this, then);
    connect(check, &PreconditionCheck::lost, this,
            [this](const ConnectFailure &failure) { handleLoss(m_node, failure); });
    check->start();
}

/// Connects one node after another, so that prompts do not overlap.
void FixRunner::whenConnected(QObject *context, const std::function<void()> &start)
{
    for (qsizetype i = 1; i < m_shells.size(); ++i) {
        connect(m_shells.at(i - 1), &NodeShell::ready, m_shells.at(i), &NodeShell::open);
    }
    connect(m_shells.last(), &NodeShell::ready, context, start);
    m_shells.first()->open();
}

Result<void> FixRunner::plan(const CauseVerdict &cause, const Fix &fix, const Labels &answers)
{
    QVector<Plan> parts;
    for (const Fix &part : cause.partsOf(fix)) {
        const NodeRecord *record = m_investigation.currentCase().node(part.node);
        if (isBusy() || record == nullptr) {
            return failure(ErrorCode::NothingToDo, fix.id);
        }
        const auto complete =
            m_investigation.checkEvidenceIsFresh(part.node).and_then([&] { return answered(part, answers); });
        if (!complete) {
            return std::unexpected<Error>(complete.error());
        }
        parts.append(draftOf(cause, *complete, *record, m_investigation.diagnosis()));
    }
    Plan &first = parts.first();
    for (const Fix &part : cause.partsOf(fix)) {
        (first.fix.reverts += part.reverts).removeDuplicates();
        first.fix.changes +=
            part.node == fix.node && part.stage == fix.stage ? QVector<Change>() : part.changes;
    }
    first.secret = secretAnswer(fix.options, answers);
    predictOutcome(first, findingsClearedBy(fix, cause, m_investigation.diagnosis().causes),
                   m_investigation.diagnosis());
    m_incidents.insert(
        first.id,
        incidentOf({m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge()},
                   cause));
    if (const auto refusal = otherNodeRefusal(mapped(parts, &Plan::node))) {
        first.refusals.append(*refusal);
    }
    if (std::ranges::none_of(parts, [this](const Plan &part) { return refuseUnapproved(part); })) {
        open(nodeIdsOf(parts));
        m_planner = std::make_unique<QObject>();
        whenConnected(m_planner.get(), [this, parts] { planPart(parts, 0); });
    }
    return {};
}

void FixRunner::planPart(QVector<Plan> parts, qsizetype index)
{
    if (index == parts.size()) {
        finishPlanning(joinedPlan(parts));
        return;
    }
    NodeShell &shell = *m_shells.at(nodeIdsOf(parts).indexOf(parts.at(index).node.id));
    auto *planner = new Planner(shell, parts.at(index), m_planner.get());
    QHash<QString, NodeShell *> shells;
    for (const auto &[node, each] : std::views::zip(nodeIdsOf(parts), m_shells)) {
        shells.insert(node, each);
    }
    planner->setOtherShells(shells);
    connect(planner, &Planner::planned, this,
            [this, parts, index, owner = m_planner.get()](const Plan &planned) mutable {
                if (owner != m_planner.get()) {
                    return; // canceled
                }
                parts[index] = planned;
                // The demo node is a recording.
                if (const QStringList disruptions = disruptionsOf(planned.fix);
                    planned.isAllowed() && !disruptions.isEmpty() && !isDemo(planned.node)) {
                    parts[index].impacts = {{0, disruptions}};
                }
                planPart(parts, index + 1);
            });
    planner->start();
}

Result<void> FixRunner::planRecovery(const RecoveryRule &rule, const Labels &options)
{
    RecoveryRequest request{rule, options, {}, {}};
    QStringList reachable;
    Plan draft;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        Fix fix = summaryOf(rule);
        fix.distribution = m_investigation.knowledge().distribution(record.distribution);
        if (record.failure || record.distribution.isEmpty() || isDemo(record.node)) {
            request.nodes.append(unreachableNode(record.node, fix.distribution, record.failure));
            continue;
        }
        if (auto fresh = m_investigation.checkEvidenceIsFresh(record.node.id); !fresh) {
            return fresh;
        }
        draft = draftOf({}, fix, record, {});
        draft.recovery.confirmation = rule.id;
        if (refuseUnapproved(draft)) {
            return {};
        }
        request.nodes.insert(reachable.size(), {record.node, fix.distribution});
        reachable.append(record.node.id);
    }
    if (isBusy() || reachable.isEmpty()) {
        return failure(ErrorCode::NothingToDo, rule.id);
    }
    for (const FixRun &known : knownRuns()) {
        if (known.state == FixRunState::Left) {
            request.abandoned.append(known.plan.id);
        }
    }
    const Diagnosis &diagnosis = m_investigation.diagnosis();
    if (const CauseVerdict *cause = causeRecommending(rule, diagnosis)) {
        m_incidents.insert(
            draft.id,
            incidentOf({m_investigation.currentCase(), diagnosis, m_investigation.knowledge()}, *cause));
    }
    open(reachable);
    auto *planner = new RecoveryPlanner(m_shells, request, draft);
    m_planner.reset(planner);
    connect(planner, &RecoveryPlanner::planned, this, &FixRunner::finishPlanning);
    whenConnected(planner, [planner] { planner->start(); });
    return {};
}

/// True if the commands come from a pack that the user has not approved; planned() then reports that.
bool FixRunner::refuseUnapproved(Plan draft)
{
    if (m_investigation.plugins().approvals().mayPlan(draft.fix)) {
        return false;
    }
    draft.refusals.append({RefusalReason::CheckFailed, -1, PackApprovals::kNotApproved});
    QMetaObject::invokeMethod(
        this, [this, draft] { emit planned(draft); }, Qt::QueuedConnection);
    return true;
}

void FixRunner::finishPlanning(const Plan &plan)
{
    checkPreconditions(plan, kPlanning, nodeIdsOf(plan), [this](const Plan &checked) {
        note(QStringLiteral("fix %1: plan").arg(checked.fix.id), QStringLiteral("ok"));
        end();
        emit planned(checked);
    });
}

/// While one node is half fixed, the risk to another is unknown. A node that is itself held says so.
std::optional<Refusal> FixRunner::otherNodeRefusal(const QVector<Node> &nodes) const
{
    const QVector<FixRun> all = knownRuns();
    const auto waiting = std::find_if(all.cbegin(), all.cend(), [&nodes](const FixRun &fixRun) {
        const auto isHeld = [&](const Node &node) { return isSameTarget(fixRun.plan.node, node); };
        return fixRun.isUnfinished() && std::ranges::none_of(nodes, isHeld) && !isDemo(nodes.first())
            && !isDemo(fixRun.plan.node);
    });
    if (waiting == all.cend()) {
        return std::nullopt;
    }
    const Node &other = waiting->plan.node;
    if (waiting->isPlanLost) {
        return Refusal{RefusalReason::OtherNode, -1, waiting->plan.id};
    }
    return Refusal{RefusalReason::OtherNode, -1,
                   QStringLiteral("%1 (%2)").arg(waiting->plan.id,
                                                 other.name.isEmpty() ? other.endpoint.host : other.name)};
}

void FixRunner::cancelPreview()
{
    if (!isChanging()) {
        end();
    }
}

Result<void> FixRunner::apply(const Plan &plan, const QString &hash)
{
    if (isBusy() || !plan.isAllowed() || hashOf(plan) != hash) {
        return failure(ErrorCode::NothingToDo, hashOf(plan));
    }
    if (const auto refusal = otherNodeRefusal(plan.nodes())) {
        return failure(
            ErrorCode::NothingToDo, {},
            {{QStringLiteral("path"), refusal->detail}, {QStringLiteral("inUse"), QStringLiteral("yes")}});
    }
    if (auto fresh = m_investigation.checkEvidenceIsFresh(plan.fix.node); !fresh) {
        return fresh;
    }
    auto journal = Journal::begin(journalsFor(plan.node), plan);
    if (!journal) {
        return std::unexpected<Error>(journal.error());
    }
    open(nodeIdsOf(plan));
    prepareRun(*std::move(journal));
    whenConnected(m_transaction.get(), [transaction = m_transaction.get()] { transaction->apply(); });
    return {};
}

Result<void> FixRunner::resume(const QString &id, Way way, const QString &confirmation)
{
    auto journal = Journal::resume(journalsWith(id), id);
    if (!journal) {
        return std::unexpected<Error>(journal.error());
    }
    if (isBusy() || !mayHaveWork(journal->fixRun(), way)) {
        return failure(ErrorCode::NothingToDo, id);
    }
    QStringList nodes;
    for (const Node &journaled : journal->fixRun().plan.nodes()) {
        const QString node = nodes.emplace_back(placeOf(journaled));
        // An opened case must not redirect our own fix through its jump hosts or SSH options.
        const NodeRecord *record = m_investigation.currentCase().node(node);
        if (record
            && (record->node.jumps != journaled.jumps || record->node.sshOptions != journaled.sshOptions)) {
            if (auto fresh = m_investigation.checkEvidenceIsFresh(node); !fresh) {
                return fresh;
            }
        }
    }
    open(nodes);
    prepareRun(*std::move(journal));
    // Much may have happened since the plan was made, such as a reboot.
    checkPreconditions(m_journal->fixRun().plan, kResume, nodes, [=, this](const Plan &checked) {
        if (checked.isAllowed()) {
            Transaction *transaction = m_transaction.get();
            connect(transaction, &Transaction::caughtUp, this, [=, this] { proceed(way, confirmation); });
            whenConnected(transaction, [transaction] { transaction->catchUp(); });
            return;
        }
        const Refusal &first = checked.refusals.first();
        const FixRunState state = m_journal->fixRun().state;
        end();
        emit finished(
            {state, FixRunError{FixErrorCode::CheckFailed, -1, 0, first.detail, first.text}, {}, {}});
    });
    return {};
}

Result<void> FixRunner::leave(const QString &id)
{
    auto journal = Journal::open(journalsWith(id), id);
    if (!journal) {
        return std::unexpected<Error>(journal.error());
    }
    if (isBusy() || !journal->fixRun().isUnfinished()) {
        return failure(ErrorCode::NothingToDo, id);
    }
    auto left = journal->setState(FixRunState::Left);
    if (left && !journal->fixRun().isPlanLost) {
        storeRun(journal->fixRun(), placeOf(journal->fixRun().plan.node));
    }
    return left;
}

// A different case may be open now, where the ID belongs to another machine or this machine has another ID.
QString FixRunner::placeOf(const Node &node)
{
    const NodeRecord *found = findIf(m_investigation.currentCase().nodes, [&](const NodeRecord &record) {
        return isSameTarget(record.node, node);
    });
    return found ? found->node.id : m_investigation.addNodes({node}).value(0);
}

void FixRunner::prepareRun(Journal journal)
{
    m_journal = std::make_unique<Journal>(std::move(journal));
    m_transaction = std::make_unique<Transaction>(m_shells, *m_journal);
    Transaction *transaction = m_transaction.get();
    for (NodeShell *shell : std::as_const(m_shells)) {
        connect(shell, &NodeShell::printed, this, &FixRunner::printed);
    }
    connect(transaction, &Transaction::stateChanged, this, [this](FixRunState state) {
        note(QStringLiteral("fix %1 (%2)").arg(m_journal->fixRun().plan.fix.id, m_journal->fixRun().plan.id),
             nameOf(state));
        keepTranscript();
        emit stateChanged(state);
    });
    connect(transaction, &Transaction::actionChanged, this, &FixRunner::actionChanged);
    connect(transaction, &Transaction::verified, this, &FixRunner::verified);
    connect(transaction, &Transaction::finished, this, [this](const FixRunResult &how) {
        keepTranscript();
        if (const Fix &fix = m_journal->fixRun().plan.fix; !fix.reverts.isEmpty() && how.trouble
            && how.trouble->trouble == FixErrorCode::VerificationFailed) {
            ruleOut(m_investigation, fix);
        }
        end();
        emit finished(how);
    });
}

void FixRunner::proceed(Way wanted, const QString &confirmation)
{
    const FixRunState state = m_journal->fixRun().state;
    if (const auto direction = directionOf(m_journal->fixRun(), wanted)) {
        *direction == Way::Proceed ? m_transaction->apply(confirmation) : m_transaction->undo();
        return;
    }
    keepTranscript();
    end();
    emit stateChanged(state);
    emit finished({state, {}, {}, {}});
}

void FixRunner::stop()
{
    if (m_transaction) {
        m_transaction->stop();
    }
}

void FixRunner::note(const QString &what, const QString &outcome)
{
    m_investigation.note({QDateTime::currentDateTimeUtc(), m_node, what, outcome});
}

void FixRunner::keepTranscript()
{
    if (m_transaction) {
        storeRun(m_journal->fixRun(), m_node);
    }
}

/// The journal has no incident, so a fix that continues in a reopened case keeps the stored one.
void FixRunner::storeRun(const FixRun &fixRun, const QString &node)
{
    FixRunRecord record = transcriptOf(fixRun, node);
    const auto &stored = m_investigation.currentCase().fixRuns;
    const auto earlier = std::ranges::find(stored, record.id, &FixRunRecord::id);
    record.incident = earlier == stored.cend() ? m_incidents.value(record.id) : earlier->incident;
    if (record.cause.isEmpty()) { // the plan of a recovery does not depend on a diagnosis
        record.cause = record.incident.cause;
        record.causeSentence = record.incident.sentence;
    }
    m_investigation.put(record);
}

/// Any of them may be emitting a signal.
void FixRunner::end()
{
    const QVector<NodeShell *> shells = std::exchange(m_shells, {});
    for (std::unique_ptr<QObject> *helper : {&m_planner, &m_preconditions}) {
        if (*helper) {
            (*helper)->disconnect(this);
            helper->release()->deleteLater();
        }
    }
    if (m_transaction) {
        m_transaction->disconnect(this);
        m_transaction.release()->deleteLater();
        if (m_journal->fixRun().entries.isEmpty() && !m_journal->fixRun().isUncertain) {
            // If this fails, the journal counts as cut, and the nodes settle that.
            [[maybe_unused]] const auto written = m_journal->write(JournalEvent::Abandoned);
        }
        m_journal->close();
    }
    for (NodeShell *shell : shells) {
        shell->disconnect();
        shell->close();
        shell->deleteLater();
    }
}

namespace {
constexpr int kAdoptTimeoutSeconds = 60;
}

bool FixRunner::belongsToOther(const Plan &plan) const
{
    return !plan.isRecovery()
        && std::any_of(plan.refusals.cbegin(), plan.refusals.cend(), [this](const Refusal &refusal) {
               const auto known = knownRun(refusal.detail);
               return refusal.refusalReason == RefusalReason::Busy && (!known || known->isPlanLost);
           });
}

void FixRunner::adopt(const QString &node)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (isBusy() || record == nullptr) {
        return;
    }
    open({node});
    whenConnected(this, [this, place = record->node] {
        m_shells.first()->ask(
            this, "gr_tools", {}, kAdoptTimeoutSeconds, [this, place](const AgentReply &reply) {
                if (reply.output.trimmed().endsWith("root")) {
                    end();
                    emit finished(
                        {FixRunState::Planned, FixRunError{FixErrorCode::NotRoot, -1, 0, {}}, {}, {}, false});
                } else {
                    fetchFixRuns(place);
                }
            });
    });
}

void FixRunner::fetchFixRuns(const Node &place)
{
    m_shells.first()->ask(this, "gr_hand_over", {}, kAdoptTimeoutSeconds,
                          [this, place](const AgentReply &reply) {
                              if (reply.exitCode == AgentExit::kInsecurePath) {
                                  end();
                                  emit finished({FixRunState::Planned,
                                                 FixRunError{FixErrorCode::Exposed, -1, reply.exitCode,
                                                             QString::fromUtf8(reply.output).trimmed()},
                                                 {},
                                                 {},
                                                 false});
                                  return;
                              }
                              for (Error &why : invalidFixRunsOnNode(reply.output)) {
                                  QString &path = why.context[QStringLiteral("path")];
                                  path = (place.endpoint.display() + u' ' + path).trimmed();
                                  emit adoptionFailed(why);
                              }
                              const QVector<FixRun> taken = keepUnknown(fixRunsOnNode(reply.output, place));
                              note(QStringLiteral("fix adopt"), QStringLiteral("ok"));
                              end();
                              emit adopted(taken);
                          });
}

/// The local journal of a fix has more detail than the node's copy.
QVector<FixRun> FixRunner::keepUnknown(const QVector<FixRun> &held)
{
    QVector<FixRun> kept;
    std::copy_if(held.cbegin(), held.cend(), std::back_inserter(kept), [this](const FixRun &fixRun) {
        return Journal::adopt(journalsFor(fixRun.plan.node), fixRun).has_value();
    });
    return kept;
}

} // namespace gordian
