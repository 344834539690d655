// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A fake node in a directory: a real shell, real files, and a systemctl with file-backed units. Its link can
// drop at any call. Owned by a test.

#include "fix/planner.h"
#include "fix/transaction.h"
#include "shelltransport.h"

#include <QTemporaryDir>
#include <QTimer>

#include <functional>
#include <optional>

namespace gordian {

/// The point where the link drops or another event fires.
struct Cut {
    static constexpr int EveryCall = -1;
    enum class FaultTiming { Never, BeforeTheCall, DuringTheCall, AfterTheCall, OnlyTheAction };
    FaultTiming when = FaultTiming::Never;
    int call = 0; ///< counted from 1; EveryCall with OnlyTheAction
    /// Runs just before that call; with DuringTheCall, polled until it returns true.
    std::function<bool()> change = {};
};

/// Drops the link on cue: the call never arrives, or it runs and its output is lost.
class FaultyTransport : public ShellTransport {
    Q_OBJECT

public:
    FaultyTransport(ShellSetup setup, Cut cut);
    void write(const QByteArray &bytes) override;
    int calls() const { return int(m_asked.size()); }
    /// Agent functions called so far: "gr_open", ...
    const QByteArrayList &asked() const { return m_asked; }
    /// All bytes written, unmodified.
    const QByteArray &written() const { return m_written; }

private:
    void breakNow();

    Cut m_cut;
    QByteArrayList m_asked;
    QByteArray m_written;
    QTimer m_watch;
    bool m_isBroken = false;
};

class FixSandbox {
public:
    FixSandbox();

    QString path(const QString &name) const { return m_directory.filePath(name); }
    void put(const QString &name, const QByteArray &text) const;
    QByteArray text(const QString &name) const;
    /// Mode and contents of every file in the directory, except workstation files and the systemctl log.
    QByteArray everything() const;
    /// Differences from `before`, for a message; empty if none.
    QByteArray changedSince(const QByteArray &before) const;
    QString journalDirectory() const { return path(QStringLiteral("workstation")); }
    /// systemctl calls, one per line: "restart kubelet".
    QByteArray unitCalls() const { return text(QStringLiteral("units/calls")); }

    /// Edits two files, moves one aside, adds one, runs a command and restarts a unit.
    Fix fix() const;
    /// Edits a file, runs a command on a directory, restarts a unit.
    Fix shortFix() const;
    Plan draft(const Fix &fix) const;
    Plan plan(const Fix &fix);
    /// The shell's input for the last plan.
    const QByteArray &plannedWith() const { return m_plannedWith; }
    const QByteArrayList &planRequests() const { return m_planRequests; }
    /// Maps /etc and /var/lib to fixture directories. Needs namespaces.
    void setOwnRoot();
    /// The node's shell: a binary and its arguments.
    void setShell(const QStringList &shell) { m_shell = shell; }
    /// The second node of the plans that this one runs.
    void setPeer(const FixSandbox *peer) { m_peer = peer; }

    struct Outcome {
        std::optional<FixRunResult> end; ///< none: the link broke
        QByteArray printed;
        int calls = 0;
        QByteArrayList asked;
    };
    enum class Way { Apply, Undo };
    Outcome begin(const Plan &plan, Cut cut = {});
    Outcome proceed(const QString &id, Way way, Cut cut = {});
    /// The fixes the node reports to a workstation with no record of them.
    QVector<FixRun> held() const;
    /// Where the node keeps backups.
    const QString &nodeDirectory() const { return m_state; }
    /// Set while a transaction is under way.
    Transaction *activeTransaction() const { return m_inProgress; }

    /// The outcome, for a message.
    static QByteArray reportedInfo(const Outcome &outcome);

private:
    Outcome run(Journal &journal, Way way, Cut cut);
    std::unique_ptr<Transport> transport(Cut cut) const;

    QTemporaryDir m_directory;
    QStringList m_shell;
    const FixSandbox *m_peer = nullptr;
    Transaction *m_inProgress = nullptr;
    QByteArray m_plannedWith;
    QByteArrayList m_planRequests;
    bool m_hasOwnRoot = false;
    QString m_state; ///< the node's backup directory
};

} // namespace gordian
