// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The workstation's journal of fixes: one file each, with the plan in the first line, then a line before and
// after every step, synced before the step runs. A truncated last line means the step did not run. Any other
// unreadable line is damage, which loses only that record. Use only on the creating thread.

#include "fix/plan.h"

#include <QFile>

#include <memory>

namespace gordian {

struct JournalEntry {
    QDateTime at; ///< UTC
    JournalEvent what = JournalEvent::Unknown;
    int action = -1;
    QString detail; ///< a digest, exit code or state name; untrusted
};

/// One fix as recorded in a journal.
struct FixRun {
    Plan plan;
    QVector<JournalEntry> entries;
    FixRunState state = FixRunState::Planned;
    int lostRecords = 0; ///< unreadable lines
    bool isPlanLost = false; ///< `plan` has only its ID
    bool isUncertain = false; ///< the nodes may be in another state than `entries` say
    bool endsTorn = false; ///< as after a crash, but also if the file was cut

    void append(const JournalEntry &entry);
    bool isDamaged() const { return lostRecords > 0 || isUncertain; }
    bool isUnfinished() const;
    bool hasChangedNothing() const { return state == FixRunState::Planned || state == FixRunState::Claimed; }
    bool has(JournalEvent what, int action) const;
    bool isPastRollback() const { return has(JournalEvent::Confirmed, -1); }
};

class Journal {
public:
    /// Errors: FileNotWritable, DiskFull.
    static Result<Journal> begin(const QString &directory, const Plan &plan);
    /// Imports a fix started by another workstation from the node's records. Errors: as begin(); also
    /// FileNotWritable if this workstation already has it, unless its plan is lost here.
    static Result<void> adopt(const QString &directory, const FixRun &fixRun);
    /// Reopens a started fix. Errors: FileNotReadable, Malformed, FileNotWritable (with "inUse": locked by
    /// another process).
    static Result<Journal> resume(const QString &directory, const QString &id);
    /// Reopens a fix even if its plan is lost. Errors: as resume(), except Malformed.
    static Result<Journal> open(const QString &directory, const QString &id);

    /// Replaces all records at once, and keeps the previous file as ID.journal.damaged-N.
    Result<void> rewrite(const FixRun &fixRun);
    /// On disk when it returns.
    Result<void> write(JournalEvent what, int action = -1, const QString &detail = {});
    Result<void> setState(FixRunState state);
    const FixRun &fixRun() const { return m_fixRun; }
    /// Stops writing and lets another process resume the fix.
    void close() { m_file->close(); }

private:
    explicit Journal(const QString &path) : m_file(std::make_unique<QFile>(path)) { }
    Result<void> claim();
    Result<void> load();
    Result<void> append(const QByteArray &line);

    std::unique_ptr<QFile> m_file;
    qint64 m_length = 0; ///< without a torn last line
    FixRun m_fixRun;
};

/// Errors: FileNotReadable (there is none), Malformed.
Result<FixRun> fixRunOf(const QString &directory, const QString &id);
/// All fixes in the directory, newest first, including those whose plan is lost.
QVector<FixRun> fixRunsIn(const QString &directory);
/// Below ~/.local/share/gordian/gordian
QString defaultJournalDirectory();

} // namespace gordian
