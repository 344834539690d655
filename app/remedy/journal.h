// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The workstation's memory of repairs: a file each, the plan in its first line, then a line for every step
// before it is taken and after, on disk before it happens. A torn last line is a step that was not taken.
// Lives where it was made; one thread.

#include "remedy/plan.h"

#include <QFile>

#include <memory>

namespace gordian {

struct JournalEntry {
    QDateTime at; ///< UTC
    JournalEvent what = JournalEvent::Unknown;
    int action = -1;
    QString detail; ///< a digest, an exit code, a state's name; hostile
};

/// What a journal tells of one repair.
struct Repair {
    Plan plan;
    QVector<JournalEntry> entries;
    RepairState state = RepairState::Planned;

    bool isUnfinished() const;
    bool hasChangedNothing() const { return state == RepairState::Planned || state == RepairState::Claimed; }
    bool has(JournalEvent what, int action) const;
};

class Journal {
public:
    /// Errors: FileNotWritable, DiskFull.
    static Result<Journal> begin(const QString &folder, const Plan &plan);
    /// Of one that another workstation began, with what its node remembers of it. Errors: as begin(),
    /// FileNotWritable also where this workstation knows it already.
    static Result<void> adopt(const QString &folder, const Repair &repair);
    /// To go on with one that was begun. Errors: FileNotReadable, Malformed, FileNotWritable (with "inUse":
    /// another program is at it).
    static Result<Journal> resume(const QString &folder, const QString &id);

    /// On disk when it returns.
    Result<void> write(JournalEvent what, int action = -1, const QString &detail = {});
    Result<void> setState(RepairState state);
    const Repair &repair() const { return m_repair; }
    /// Nothing more is written, and another program may go on.
    void close() { m_file->close(); }

private:
    explicit Journal(const QString &path) : m_file(std::make_unique<QFile>(path)) { }
    Result<void> claim();
    Result<void> append(const QByteArray &line);

    std::unique_ptr<QFile> m_file;
    Repair m_repair;
};

/// Errors: FileNotReadable (there is none), Malformed.
Result<Repair> repairOf(const QString &folder, const QString &id);
/// All that the folder holds, the newest first; what cannot be read is left out.
QVector<Repair> repairsIn(const QString &folder);
/// ~/.local/share/gordian/gordian/mendings
QString defaultJournalFolder();

} // namespace gordian
