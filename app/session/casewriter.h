// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Writes a case to its file incrementally on a separate thread, so a slow disk cannot stall the GUI. Lives on
// its owner's thread; the CaseStore is confined to the writer thread.

#include "core/case.h"
#include "core/result.h"

#include <QObject>
#include <QThread>

#include <functional>
#include <memory>

namespace gordian {

class CaseStore;

class CaseWriter : public QObject {
    Q_OBJECT

public:
    explicit CaseWriter(QObject *parent = nullptr);
    /// Waits for all queued writes to finish.
    ~CaseWriter() override;

    /// Creates a file with `initial`, or opens an existing one to continue. The current file stays in use
    /// until switchOver(). Blocks until the file is open: the caller shows errors.
    Result<void> prepareNew(const QString &path, const Case &initial);
    Result<Case> prepareExisting(const QString &path);
    /// Switches writes to the prepared file; stops writing if there is none.
    void switchOver();
    /// Non-blocking variant: opens the file and continues in it instead of the current one. Emits failed() on
    /// error.
    void continueWith(const QString &path);
    /// Writes `whole` to a new user-chosen file and continues there; emits copied() or copyFailed(). Includes
    /// data added meanwhile.
    void copyTo(const QString &path, const Case &whole);
    QString path() const { return m_path; }
    /// CaseStore::keepCopy(), after the queued writes. Blocks.
    Result<void> keepCopy();
    /// Blocks until the queued writes are done, and emits their signals.
    void finish();

    void put(const NodeRecord &record);
    void put(const Artifact &artifact);
    void put(const RunEntry &entry);
    void put(const FixRunRecord &record);
    void removeNode(const QString &node);
    void removeArtifact(const QString &node, const QString &probe);
    void setTitle(const QString &title);
    void setNotes(const QString &notes);
    void setBaseline(const Baseline &baseline);
    /// While set, readers of the file are told that it is incomplete.
    void setUnfinished(bool unfinished);
    void clearDamage();

signals:
    /// Once per file: later writes are still tried; the full case stays in memory.
    void failed(const gordian::Error &error);
    void copied(const QString &path);
    void copyFailed(const gordian::Error &error);
    void kept(const QString &path, const QString &copy); ///< the earlier contents of a file

private:
    using Job = std::function<Result<void>(CaseStore &)>;
    void enqueue(Job job);
    enum class CheckpointTrigger { Wave, Write };
    void gather(CheckpointTrigger pace);
    void report(const QString &path, const Error &error); ///< on m_thread
    void reportKeptFile(CaseStore &store); ///< on m_thread
    void prepare(const QString &path, const std::function<bool()> &make);

    struct Stores; ///< touched on m_thread only
    QThread m_thread;
    QObject *m_worker = nullptr; ///< lives on m_thread; receives the jobs
    std::shared_ptr<Stores> m_stores;
    QString m_path;
    QString m_preparedPath;
    int m_copying = 0; ///< copies in progress: new data goes to them
    int m_switches = 0; ///< a copy that finishes after a case switch is not the new case's file
    bool m_reported = false;
};

} // namespace gordian
