// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/casewriter.h"

#include "casefile/casestore.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace gordian {

struct CaseWriter::Stores {
    std::unique_ptr<CaseStore> current;
    std::unique_ptr<CaseStore> prepared;
    bool isWaveScheduled = false; ///< a checkpoint is due soon
    bool isWriteScheduled = false;
    qint64 lastCheckpointMs = 0; ///< last checkpoint duration, ms
};

CaseWriter::CaseWriter(QObject *parent)
    : QObject(parent),
      m_worker(new QObject),
      m_stores(std::make_shared<Stores>())
{
    m_worker->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_worker, &QObject::deleteLater);
    m_thread.setObjectName(QStringLiteral("case-writer"));
    m_thread.start();
}

CaseWriter::~CaseWriter()
{
    QMetaObject::invokeMethod(
        m_worker, [this] { *m_stores = {}; }, Qt::BlockingQueuedConnection);
    m_thread.quit();
    m_thread.wait();
}

void CaseWriter::prepare(const QString &path, const std::function<bool()> &make)
{
    const auto work = [&] {
        m_stores->prepared.reset();
        // Two connections would block each other's WAL checkpoints.
        const bool same = m_stores->current && QFileInfo(m_stores->current->path()) == QFileInfo(path);
        if (same) {
            m_stores->current.reset();
        }
        const bool result = make();
        m_preparedPath = result ? path : QString();
        if (auto again = same && !result ? CaseStore::open(path) : failure(ErrorCode::NothingToDo); again) {
            m_stores->current = std::move(*again);
        }
    };
    QMetaObject::invokeMethod(m_worker, work, Qt::BlockingQueuedConnection);
}

Result<void> CaseWriter::prepareNew(const QString &path, const Case &initial)
{
    Result<void> outcome;
    prepare(path, [&] {
        auto result = CaseStore::create(path, initial);
        if (result) {
            m_stores->prepared = std::move(*result);
            reportKeptFile(*m_stores->prepared);
        } else {
            outcome = std::unexpected(result.error());
        }
        return outcome.has_value();
    });
    return outcome;
}

Result<Case> CaseWriter::prepareExisting(const QString &path)
{
    Result<Case> outcome;
    prepare(path, [&] {
        auto opened = CaseStore::open(path);
        if (!opened) {
            outcome = std::unexpected(opened.error());
            return false;
        }
        outcome = (*opened)->load();
        if (outcome) {
            m_stores->prepared = std::move(*opened);
        }
        return outcome.has_value();
    });
    return outcome;
}

void CaseWriter::switchOver()
{
    QMetaObject::invokeMethod(m_worker, [this] { m_stores->current = std::move(m_stores->prepared); });
    ++m_switches;
    m_path = std::exchange(m_preparedPath, {});
    m_reported = false;
}

void CaseWriter::report(const QString &path, const Error &error)
{
    QMetaObject::invokeMethod(this, [this, path, error] {
        if (path == m_path && !std::exchange(m_reported, true)) {
            emit failed(error);
        }
    });
}

void CaseWriter::reportKeptFile(CaseStore &store)
{
    if (const QString copy = store.takeKeptFile(); !copy.isEmpty()) {
        QMetaObject::invokeMethod(this, [this, path = store.path(), copy] { emit kept(path, copy); });
    }
}

Result<void> CaseWriter::keepCopy()
{
    Result<void> outcome;
    const auto work = [&] {
        if (m_stores->current) {
            outcome = m_stores->current->keepCopy();
            reportKeptFile(*m_stores->current);
        }
    };
    QMetaObject::invokeMethod(m_worker, work, Qt::BlockingQueuedConnection);
    return outcome;
}

void CaseWriter::finish()
{
    QMetaObject::invokeMethod(
        m_worker, [] {}, Qt::BlockingQueuedConnection);
    QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
}

void CaseWriter::continueWith(const QString &path)
{
    m_path = path;
    m_reported = false;
    QMetaObject::invokeMethod(m_worker, [this, path] {
        m_stores->prepared.reset();
        m_stores->current.reset(); // it may be the same file
        if (auto opened = CaseStore::open(path)) {
            m_stores->current = std::move(*opened);
        } else {
            report(path, opened.error());
        }
    });
}

void CaseWriter::copyTo(const QString &path, const Case &whole)
{
    ++m_copying;
    QMetaObject::invokeMethod(m_worker, [this, path, whole, switches = m_switches] {
        const bool same = m_stores->current && QFileInfo(m_stores->current->path()) == QFileInfo(path);
        const auto createNew = [&] {
            return CaseStore::create(path, whole, OverwritePolicy::Anything)
                .transform([&](std::unique_ptr<CaseStore> &&store) { m_stores->current = std::move(store); });
        };
        const Result<void> outcome =
            same ? m_stores->current->fill(whole, CaseStore::Origin::ThisFile) : createNew();
        if (m_stores->current) {
            reportKeptFile(*m_stores->current);
        }
        QMetaObject::invokeMethod(this, [this, path, outcome, switches] {
            --m_copying;
            if (!outcome) {
                emit copyFailed(outcome.error());
                return;
            }
            if (switches == m_switches) {
                m_path = path;
                m_reported = false;
            }
            emit copied(path);
        });
    });
}

void CaseWriter::enqueue(Job job)
{
    if (m_path.isEmpty() && m_copying == 0) {
        return;
    }
    QMetaObject::invokeMethod(m_worker, [this, path = m_path, job = std::move(job)] {
        if (!m_stores->current) {
            return;
        }
        const Result<void> written = job(*m_stores->current);
        if (!written) {
            report(path, written.error());
        }
        reportKeptFile(*m_stores->current);
    });
    gather(CheckpointTrigger::Write);
}

void CaseWriter::put(const NodeRecord &record)
{
    enqueue([record](CaseStore &store) { return store.putNode(record); });
}

void CaseWriter::put(const Artifact &artifact)
{
    enqueue([artifact](CaseStore &store) { return store.putArtifact(artifact); });
}

void CaseWriter::put(const RunEntry &entry)
{
    enqueue([entry](CaseStore &store) { return store.addRun(entry); });
    gather(CheckpointTrigger::Wave); // this ends a wave
}

// Checkpoints so the file is complete without its WAL. This copies a large case, so wait at least as long as
// the last one took, and do not run it for every write.
void CaseWriter::gather(CheckpointTrigger pace)
{
    static constexpr qint64 kCheckpointIntervalMs = 2000;
    QMetaObject::invokeMethod(m_worker, [this, pace, path = m_path] {
        bool &isScheduled =
            pace == CheckpointTrigger::Wave ? m_stores->isWaveScheduled : m_stores->isWriteScheduled;
        if (std::exchange(isScheduled, true)) {
            return;
        }
        const qint64 took = m_stores->lastCheckpointMs;
        const qint64 pause =
            pace == CheckpointTrigger::Wave ? took : std::max(kCheckpointIntervalMs, 20 * took);
        QTimer::singleShot(int(pause), m_worker, [this, path, &isScheduled] {
            isScheduled = false;
            if (!m_stores->current) {
                return;
            }
            QElapsedTimer clock;
            clock.start();
            if (auto gathered = m_stores->current->gather(); !gathered) {
                report(path, gathered.error());
            }
            m_stores->lastCheckpointMs = clock.elapsed();
        });
    });
}

void CaseWriter::put(const FixRunRecord &record)
{
    enqueue([record](CaseStore &store) { return store.putFixRun(record); });
}

void CaseWriter::removeNode(const QString &node)
{
    enqueue([node](CaseStore &store) { return store.removeNode(node); });
}

void CaseWriter::removeArtifact(const QString &node, const QString &probe)
{
    enqueue([node, probe](CaseStore &store) { return store.removeArtifact(node, probe); });
}

void CaseWriter::setTitle(const QString &title)
{
    enqueue([title](CaseStore &store) { return store.setTitle(title); });
}

void CaseWriter::setNotes(const QString &notes)
{
    enqueue([notes](CaseStore &store) { return store.setNotes(notes); });
}

void CaseWriter::clearDamage()
{
    enqueue([](CaseStore &store) { return store.clearDamage(); });
}

void CaseWriter::setBaseline(const Baseline &baseline)
{
    enqueue([baseline](CaseStore &store) { return store.setBaseline(baseline); });
}

void CaseWriter::setUnfinished(bool unfinished)
{
    enqueue([unfinished](CaseStore &store) { return store.setUnfinished(unfinished); });
    gather(CheckpointTrigger::Wave);
}

} // namespace gordian
