// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What AI assistants have proposed, and what came of it (ADR 31): one private file each, through which the
// assistant's process and the one in which a person approves find each other. The store is a value for any
// thread; the recorder lives on the thread of its runner and session, which outlive it.

#include "remedy/remedy.h"
#include "session/fixing/fixsession.h"

#include <chrono>

namespace gordian {

enum class ProposalStatus {
    Waiting,
    Refused, ///< its plan was; it is no longer offered, but can be planned again
    Declined,
    Expired,
    Applying, ///< or being rolled back, or interrupted
    Applied, ///< and not judged, or not yet
    Kept,
    RolledBack, ///< at once, or later by a person
    Failed,
};

/// In files and for a model.
QLatin1String nameOf(ProposalStatus status);

struct Proposal {
    QString id; ///< "proposal-3fa9c1", which is also the ID of its fix
    QDateTime at; ///< UTC
    QString reason; ///< written by a model: show it only as plain text, through visibleText()
    QVector<Change> changes; ///< untrusted, and always from ValueSource::Assistant
    QVector<Node> nodes; ///< those whose IDs the changes have
    ProposalStatus status = ProposalStatus::Waiting;
    std::optional<FixOutcome> outcome;
    QString fixRun; ///< the ID of its journal
    QString detail; ///< for the assistant, in English: why it was refused or has failed; untrusted

    bool isOpen() const { return status <= ProposalStatus::Refused; }
    QDateTime expiresAt() const;
};

/// Whether it has the prefix of a proposal's ID.
bool isIdOfProposal(const QString &fixId);

class ProposalStore {
public:
    static constexpr std::chrono::hours kLifetime{24};
    static constexpr qsizetype kMaxWaiting = 20;
    static constexpr qsizetype kMaxStored = 100; ///< then the oldest that do not wait are deleted
    static constexpr qsizetype kMaxBytes = qsizetype(128) * 1024;

    /// `journals`: as for FixRunner.
    explicit ProposalStore(QString journals = defaultJournalDirectory()) : m_journals(std::move(journals)) { }

    /// Creates it, so that it can be watched. Every change of a proposal replaces a file in it.
    QString directory() const;

    /// `changes` have the node IDs of `investigated`; an API object has that of a control plane node. If the
    /// same changes already wait, that proposal is returned. Errors: TooLarge, NothingToDo (too many wait),
    /// Malformed (an unknown node), FileNotWritable.
    Result<Proposal> add(const QString &reason, const QVector<Change> &changes,
                         const Case &investigated) const;

    /// Those whose machines are all in `investigated`, with its nodes and their IDs; the newest first.
    QVector<Proposal> allFor(const Case &investigated) const;
    QVector<Proposal> waitingFor(const Case &investigated) const;

    /// Errors: FileNotFound, NothingToDo (it is not open), FileNotWritable.
    Result<void> decline(const QString &id) const;

private:
    friend class ProposalRecorder;

    QString pathOf(const QString &id) const;
    std::optional<Proposal> read(const QString &id) const;
    QVector<Proposal> all() const;
    Result<void> write(const Proposal &proposal) const;

    QString m_journals;
};

/// For FixRunner::plan(). `proposal` comes from allFor() or waitingFor(), for the case of `remedies`.
std::expected<Remedy, LocalizedText> remedyOf(const Proposal &proposal, const Remedies &remedies);

/// Keeps the status of each proposal that `runner` plans, applies or rolls back. Create it right after the
/// session, so that the status is current when others get their signals.
class ProposalRecorder : public QObject {
    Q_OBJECT

public:
    ProposalRecorder(ProposalStore store, FixRunner &runner, FixSession &session, QObject *parent = nullptr);

private:
    void recordPlan(const Plan &plan);
    void recordRuns();
    void recordEnd(const FixRunResult &end);
    void update(const QString &id, const std::function<void(Proposal &)> &edit);

    ProposalStore m_store;
    FixRunner &m_runner;
    FixSession &m_session;
    QString m_running; ///< the ID of the proposal that the runner works on
    QString m_judged; ///< of the one that the session judges
};

} // namespace gordian
