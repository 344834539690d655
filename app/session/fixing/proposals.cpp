// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/fixing/proposals.h"

#include "casefile/caserecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/privatefile.h"
#include "demo/demonode.h"
#include "guard/secretfilter.h"
#include "remedy/changejson.h"
#include "report/phrases.h"
#include "session/fixing/sametarget.h"

#include <QDir>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSaveFile>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kProposalSchema("gordian.proposal/1");
constexpr QLatin1String kProposalPrefix("proposal-");
constexpr qsizetype kMaxProposalDetail = 2000;

// Names never change: files outlive the binary.
constexpr std::array kProposalStatusNames{"waiting", "refused", "declined",    "expired", "applying",
                                          "applied", "kept",    "rolled-back", "failed"};
constexpr std::array kProposalOutcomeNames{"resolved", "progress", "no-effect", "worse"};
static_assert(kProposalStatusNames.size() == std::size_t(ProposalStatus::Failed) + 1);
static_assert(kProposalOutcomeNames.size() == std::size_t(FixOutcome::Worse) + 1);

Json proposalToJson(const Proposal &proposal)
{
    const auto nodeJson = [](const Node &node) {
        NodeRecord record;
        record.node = node;
        return nodeToJson(record);
    };
    return {{"schema", kProposalSchema},
            {"time", proposal.at.toString(Qt::ISODateWithMs)},
            {"reason", proposal.reason},
            {"changes", jsonArray(proposal.changes, changeToJson)},
            {"nodes", jsonArray(proposal.nodes, nodeJson)},
            {"status", nameOf(proposal.status)},
            {"outcome", proposal.outcome ? kProposalOutcomeNames.at(std::size_t(*proposal.outcome)) : ""},
            {"fixRun", proposal.fixRun},
            {"detail", proposal.detail.left(kMaxProposalDetail)}};
}

/// All or nothing: a part of a proposal is not what was proposed.
std::optional<Proposal> proposalFromJson(const QString &id, const Json &json)
{
    const auto position = [&](const auto &names, const char *key) {
        return indexWhere(names, [&](const char *name) { return textAt(json, key) == QLatin1String(name); });
    };
    const int status = position(kProposalStatusNames, "status");
    const int outcome = position(kProposalOutcomeNames, "outcome");
    const QDateTime at = QDateTime::fromString(textAt(json, "time"), Qt::ISODateWithMs).toUTC();
    if (textAt(json, "schema") != kProposalSchema || status < 0 || !at.isValid()) {
        return std::nullopt;
    }
    Proposal proposal{id,
                      at,
                      textAt(json, "reason"),
                      {},
                      {},
                      ProposalStatus(status),
                      outcome < 0 ? std::nullopt : std::optional(FixOutcome(outcome)),
                      textAt(json, "fixRun"),
                      textAt(json, "detail")};
    for (const Json &each : itemsAt(json, "nodes")) {
        const auto record = nodeFromJson(each);
        if (!record) {
            return std::nullopt;
        }
        proposal.nodes << record->node;
    }
    for (const Json &each : itemsAt(json, "changes")) {
        auto change = changeFromJson(each);
        if (!change) {
            return std::nullopt;
        }
        change->source = ValueSource::Assistant;
        proposal.changes << *change;
    }
    return proposal.changes.isEmpty() ? std::nullopt : std::optional(proposal);
}

/// With the nodes of `investigated`, where the same machine may have another ID.
std::optional<Proposal> proposalIn(Proposal proposal, const Case &investigated)
{
    QHash<QString, Node> nodes;
    for (Node &node : proposal.nodes) {
        // Each process has its own demo node, on another port.
        const NodeRecord *record = findIf(investigated.nodes, [&](const NodeRecord &each) {
            return isSameTarget(each.node, node) || (isDemo(each.node) && isDemo(node));
        });
        if (!record) {
            return std::nullopt;
        }
        nodes.insert(node.id, record->node);
        node = record->node;
    }
    for (Change &change : proposal.changes) {
        const bool namesPeer = change.operation == Operation::Fetch;
        if (!nodes.contains(change.node) || (namesPeer && !nodes.contains(change.value))) {
            return std::nullopt;
        }
        change.node = nodes.value(change.node).id;
        if (namesPeer) {
            change.sourceName = nodes.value(change.value).name;
            change.value = nodes.value(change.value).id;
        }
    }
    return proposal;
}

ProposalStatus proposalStatusAfter(const FixRun &fixRun, const Proposal &proposal)
{
    switch (fixRun.state) {
    case FixRunState::Applied:
        if (!proposal.outcome || passes(Trial::MustHelp, *proposal.outcome)) {
            return proposal.outcome ? ProposalStatus::Kept : ProposalStatus::Applied;
        }
        return proposal.detail.isEmpty() ? ProposalStatus::Applying : ProposalStatus::Failed;
    case FixRunState::RolledBack:
        return ProposalStatus::RolledBack;
    case FixRunState::Planned:
        return fixRun.isUnfinished() ? ProposalStatus::Applying : ProposalStatus::Failed;
    case FixRunState::Stuck:
    case FixRunState::Left:
        return ProposalStatus::Failed;
    default:
        return ProposalStatus::Applying;
    }
}

bool isWaitingProposal(const Proposal &proposal)
{
    return proposal.status == ProposalStatus::Waiting;
}

} // namespace

QLatin1String nameOf(ProposalStatus status)
{
    return QLatin1String(kProposalStatusNames.at(std::size_t(status)));
}

QDateTime Proposal::expiresAt() const
{
    return at.addDuration(ProposalStore::kLifetime);
}

bool isIdOfProposal(const QString &fixId)
{
    return fixId.startsWith(kProposalPrefix);
}

QString ProposalStore::directory() const
{
    QString path = m_journals + u"/proposals"_s;
    QDir().mkpath(m_journals);
    QDir().mkdir(path, kOwnerOnly | QFileDevice::ExeOwner);
    return path;
}

QString ProposalStore::pathOf(const QString &id) const
{
    return m_journals + u"/proposals/"_s + id + u".json"_s;
}

std::optional<Proposal> ProposalStore::read(const QString &id) const
{
    static const QRegularExpression form(uR"(\Aproposal-[0-9a-f]{6}\z)"_s);
    QFile file(pathOf(id));
    if (!id.contains(form) || !QFileInfo(file).isFile() || isOwnedByOtherUser(file.fileName())
        || !file.open(QIODevice::ReadOnly)) {
        return std::nullopt;
    }
    // The status is added to a proposal of the largest size.
    const auto json = readAtMost(file, 2 * kMaxBytes).and_then(parseJsonObject);
    std::optional<Proposal> proposal = json ? proposalFromJson(id, *json) : std::nullopt;
    if (!proposal) {
        return std::nullopt;
    }
    if (proposal->fixRun.isEmpty()) {
        if (proposal->isOpen() && proposal->expiresAt() <= QDateTime::currentDateTimeUtc()) {
            proposal->status = ProposalStatus::Expired;
        }
    } else if (const auto fixRun = fixRunOf(m_journals, QFileInfo(proposal->fixRun).fileName())) {
        // It may have been resumed or rolled back without a recorder.
        proposal->status = proposalStatusAfter(*fixRun, *proposal);
    }
    return proposal;
}

QVector<Proposal> ProposalStore::all() const
{
    QVector<Proposal> found;
    for (const QFileInfo &file : QFileInfo(pathOf({})).dir().entryInfoList({u"*.json"_s}, QDir::Files)) {
        if (const auto proposal = read(file.completeBaseName())) {
            found << *proposal;
        }
    }
    std::ranges::stable_sort(found, std::greater(),
                             [](const Proposal &each) { return each.at.toMSecsSinceEpoch(); });
    return found;
}

Result<void> ProposalStore::write(const Proposal &proposal) const
{
    const QByteArray text = compactJson(proposalToJson(proposal)) + '\n';
    QSaveFile file(pathOf(proposal.id));
    if (isOwnedByOtherUser(directory()) || !file.open(QIODevice::WriteOnly)
        || !file.setPermissions(kOwnerOnly) || file.write(text) != text.size() || !file.commit()) {
        return failure(ErrorCode::FileNotWritable, file.errorString(), {{u"path"_s, file.fileName()}});
    }
    return {};
}

Result<Proposal> ProposalStore::add(const QString &reason, const QVector<Change> &changes,
                                    const Case &investigated) const
{
    Proposal draft;
    draft.at = QDateTime::currentDateTimeUtc();
    draft.reason = withoutSecrets(reason);
    draft.changes = changes;
    for (const NodeRecord &record : investigated.nodes) {
        if (std::ranges::any_of(changes, [&](const Change &each) {
                return each.node == record.node.id
                    || (each.operation == Operation::Fetch && each.value == record.node.id);
            })) {
            draft.nodes << record.node;
        }
    }
    while (draft.id.isEmpty() || QFile::exists(pathOf(draft.id))) {
        draft.id = kProposalPrefix
            + QString::number(QRandomGenerator::system()->bounded(0x1000000), 16).rightJustified(6, u'0');
    }
    const Json json = proposalToJson(draft);
    if (compactJson(json).size() > kMaxBytes) {
        return std::unexpected(tooLarge({}, u"bytes"_s, kMaxBytes));
    }
    // As it will be read.
    const auto proposal = proposalFromJson(draft.id, json).and_then([&](const Proposal &stored) {
        return proposalIn(stored, investigated);
    });
    if (!proposal) {
        return failure(ErrorCode::Malformed, u"a change is invalid, or not for a node of the case"_s);
    }
    for (const Proposal &waiting : waitingFor(investigated)) {
        if (waiting.changes == proposal->changes) {
            return waiting;
        }
    }
    QVector<Proposal> closed = all();
    const qsizetype waiting = closed.removeIf(isWaitingProposal);
    if (waiting >= kMaxWaiting) {
        return failure(ErrorCode::NothingToDo);
    }
    for (const Proposal &old : closed.mid(kMaxStored - waiting - 1)) {
        QFile::remove(pathOf(old.id));
    }
    return write(*proposal).transform([&] { return *proposal; });
}

QVector<Proposal> ProposalStore::allFor(const Case &investigated) const
{
    QVector<Proposal> found;
    for (const Proposal &stored : all()) {
        if (const auto proposal = proposalIn(stored, investigated)) {
            found << *proposal;
        }
    }
    return found;
}

QVector<Proposal> ProposalStore::waitingFor(const Case &investigated) const
{
    QVector<Proposal> found = allFor(investigated);
    found.removeIf(std::not_fn(isWaitingProposal));
    return found;
}

Result<void> ProposalStore::decline(const QString &id) const
{
    auto proposal = read(id);
    if (!proposal || !proposal->isOpen()) {
        return failure(proposal ? ErrorCode::NothingToDo : ErrorCode::FileNotFound, id, {{u"path"_s, id}});
    }
    proposal->status = ProposalStatus::Declined;
    return write(*proposal);
}

std::expected<Remedy, LocalizedText> remedyOf(const Proposal &proposal, const Remedies &remedies)
{
    return remedies.remedyFor(proposal.changes).transform([&](Remedy remedy) {
        remedy.cause.fixes.first().id = proposal.id;
        for (Fix &part : remedy.cause.laterParts) {
            part.id = proposal.id;
        }
        return remedy;
    });
}

ProposalRecorder::ProposalRecorder(ProposalStore store, FixRunner &runner, FixSession &session,
                                   QObject *parent)
    : QObject(parent),
      m_store(std::move(store)),
      m_runner(runner),
      m_session(session)
{
    connect(&runner, &FixRunner::planned, this, &ProposalRecorder::recordPlan);
    connect(&runner, &FixRunner::stateChanged, this, &ProposalRecorder::recordRuns);
    connect(&runner, &FixRunner::finished, this, &ProposalRecorder::recordEnd);
    connect(&runner, &FixRunner::lost, this, [this] {
        recordRuns();
        m_running.clear();
    });
    connect(&session, &FixSession::judged, this, [this](const FixEffect &effect, bool isKept) {
        update(m_judged, [&](Proposal &proposal) {
            proposal.outcome = effect.outcome;
            proposal.status = isKept ? ProposalStatus::Kept : ProposalStatus::Applying;
        });
        m_running = isKept ? QString() : m_judged;
    });
    connect(&session, &FixSession::rollbackFailed, this, [this](const Error &why) {
        update(std::exchange(m_running, {}), [&](Proposal &proposal) {
            proposal.status = ProposalStatus::Failed;
            proposal.detail = Phrases(u"en"_s).error(why);
        });
    });
}

void ProposalRecorder::update(const QString &id, const std::function<void(Proposal &)> &edit)
{
    if (auto proposal = m_store.read(id)) {
        edit(*proposal);
        // The status only informs the assistant, and must not hold up a fix or its rollback.
        std::ignore = m_store.write(*proposal);
    }
}

void ProposalRecorder::recordPlan(const Plan &plan)
{
    QStringList refusals;
    for (const Refusal &refusal : plan.refusals) {
        // These pass, and say nothing about the proposal.
        if (refusal.refusalReason != RefusalReason::Busy
            && refusal.refusalReason != RefusalReason::OtherNode) {
            refusals << Phrases(u"en"_s).refusal(refusal);
        }
    }
    const ProposalStatus status = refusals.isEmpty() ? ProposalStatus::Waiting : ProposalStatus::Refused;
    if (const auto known = m_store.read(plan.fix.id); known && known->isOpen() && known->status != status) {
        update(known->id, [&](Proposal &proposal) {
            proposal.status = status;
            proposal.detail = refusals.join(u'\n');
        });
    }
}

/// The runner's signals do not name their fix, but its journals do.
void ProposalRecorder::recordRuns()
{
    QSet<QString> seen;
    for (const FixRun &fixRun : m_runner.knownRuns()) {
        const QString &id = fixRun.plan.fix.id;
        auto proposal = seen.contains(id) ? std::nullopt : m_store.read(id);
        seen << id;
        if (!proposal) {
            continue;
        }
        const bool isNew = std::exchange(proposal->fixRun, fixRun.plan.id) != fixRun.plan.id;
        if (isNew) {
            proposal->outcome.reset();
            proposal->detail.clear();
        }
        const ProposalStatus status = proposalStatusAfter(fixRun, *proposal);
        const bool isChanged = std::exchange(proposal->status, status) != status;
        // Only one fix is unfinished at a time.
        if (isNew || isChanged || fixRun.isUnfinished() || id == m_running) {
            m_running = id;
            std::ignore = m_store.write(*proposal);
        }
    }
}

void ProposalRecorder::recordEnd(const FixRunResult &end)
{
    recordRuns();
    const QString id = std::exchange(m_running, {});
    m_judged = m_session.isJudging() ? id : QString();
    QStringList troubles;
    for (const auto &trouble : {end.trouble, end.rollbackError}) {
        if (trouble) {
            troubles << Phrases(u"en"_s).trouble(*trouble);
        }
    }
    if (!troubles.isEmpty()) {
        update(id, [&](Proposal &proposal) { proposal.detail = troubles.join(u'\n'); });
    }
}

} // namespace gordian
