// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/casestore.h"

#include "casefile/caserecords.h"
#include "casefile/database/casedatabase.h"
#include "casefile/database/casedatabasereader.h"
#include "casefile/database/caselock.h"
#include "casefile/deflate.h"
#include "casefile/fixrunrecords.h"
#include "casefile/log.h"
#include "casefile/migration.h"
#include "core/json.h"
#include "core/lists.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <functional>
#include <utility>

namespace gordian {

namespace {

// The user is waiting, and the fastest level already compresses logs 10:1.
constexpr int kCompressionLevel = 1;

Result<void> done(const Result<QSqlQuery> &query)
{
    return query ? Result<void>() : std::unexpected(query.error());
}

Result<void> insertArtifact(CaseDatabase &database, const Artifact &artifact)
{
    // Not REPLACE: that would move the row, and records must stay in insertion order.
    return done(database.run(
        QStringLiteral("INSERT INTO artifact (node, probe, json, output, errors) VALUES (?, ?, ?, ?, ?) "
                       "ON CONFLICT (node, probe) DO UPDATE SET json = excluded.json, "
                       "output = excluded.output, errors = excluded.errors"),
        {artifact.node, artifact.probe, compactJson(artifactToJson(artifact)),
         deflated(artifact.output, kCompressionLevel), deflated(artifact.errors, kCompressionLevel)}));
}

Result<void> insertNode(CaseDatabase &database, const NodeRecord &record)
{
    return done(database.run(QStringLiteral("INSERT INTO node (id, json) VALUES (?, ?) "
                                            "ON CONFLICT (id) DO UPDATE SET json = excluded.json"),
                             {record.node.id, compactJson(nodeToJson(record))}));
}

Result<void> insertRun(CaseDatabase &database, const RunEntry &entry)
{
    return done(
        database.run(QStringLiteral("INSERT INTO run (json) VALUES (?)"), {compactJson(runToJson(entry))}));
}

Result<void> insertFixRun(CaseDatabase &database, const FixRunRecord &record)
{
    return done(database.run(QStringLiteral("INSERT INTO fix (id, json) VALUES (?, ?) "
                                            "ON CONFLICT (id) DO UPDATE SET json = excluded.json"),
                             {record.id, compactJson(fixRunToJson(record))}));
}

Result<void> insertAll(CaseDatabase &database, const Case &whole)
{
    auto ok = done(database.run(QStringLiteral("INSERT INTO head (json) VALUES (?)"),
                                {compactJson(headerToJson(whole))}));
    for (qsizetype i = 0; ok && i < whole.nodes.size(); ++i) {
        ok = insertNode(database, whole.nodes.at(i));
    }
    for (qsizetype i = 0; ok && i < whole.artifacts.size(); ++i) {
        ok = insertArtifact(database, whole.artifacts.at(i));
    }
    for (qsizetype i = 0; ok && i < whole.runs.size(); ++i) {
        ok = insertRun(database, whole.runs.at(i));
    }
    for (qsizetype i = 0; ok && i < whole.fixRuns.size(); ++i) {
        ok = insertFixRun(database, whole.fixRuns.at(i));
    }
    return ok;
}

Result<void> updateCaseHeader(CaseDatabase &database, const std::function<void(Case &)> &change)
{
    auto head = readHead(database);
    if (!head) {
        return std::unexpected(head.error());
    }
    change(*head);
    return done(database.run(QStringLiteral("UPDATE head SET json = ?"), {compactJson(headerToJson(*head))}));
}

void removeLogs(const QString &path)
{
    for (const auto *suffix : {"-wal", "-shm", "-journal"}) {
        QFile::remove(path + QLatin1String(suffix));
    }
}

/// Our journals cover at most one page. A foreign one can name any of the user's files, which SQLite
/// deletes after replaying the journal (https://www.sqlite.org/fileformat2.html#the_rollback_journal).
void removeJournal(const QString &path)
{
    QFile::remove(path + QStringLiteral("-journal"));
}

/// Does not connect for writing, which would modify a case that is only viewed.
Result<void> checkWritableCase(const QString &path)
{
    if (const QFileInfo file(path); !file.isWritable() || !QFileInfo(file.path()).isWritable()) {
        return failure(ErrorCode::FileNotWritable, path, {{QStringLiteral("path"), path}});
    }
    const auto opened = CaseDatabase::open(path, CaseDatabase::Mode::ReadOnly);
    return opened ? Result<void>() : std::unexpected(opened.error());
}

/// The name is ours alone, so an existing file is a useless leftover from a killed process.
Result<QString> createSiblingFile(const QString &path)
{
    const QString beside = path + QStringLiteral(".gordian-new");
    QFile::remove(beside);
    removeLogs(beside);
    const auto result = makePrivateFile(beside);
    return result ? Result<QString>(beside) : std::unexpected(result.error());
}

/// Replaces `path` once `write` has filled a file next to it.
Result<void> replace(const QString &path, const std::function<Result<void>(const QString &)> &write)
{
    const auto beside = createSiblingFile(path);
    const auto done = beside.and_then([&](const QString &result) { return write(result); }).and_then([&] {
        return replaceAtomically(*beside, path);
    });
    if (done) {
        return {};
    }
    if (beside) {
        QFile::remove(*beside);
    }
    Error error = done.error();
    error.context.insert(QStringLiteral("path"), path);
    return std::unexpected(error);
}

/// Resolves links: a rename would replace the link.
QString placeOf(const QString &path)
{
    const QString there = QFileInfo(path).canonicalFilePath();
    return there.isEmpty() ? path : there;
}

Result<std::unique_ptr<CaseDatabase>> writeFull(const QString &path, const Case &initial)
{
    auto database = CaseDatabase::open(path, CaseDatabase::Mode::Create);
    if (!database) {
        return database;
    }
    (*database)->begin();
    const auto inserted = insertAll(**database, initial);
    const auto written = inserted ? (*database)->commit() : (*database)->rollBack(inserted.error());
    return written ? std::move(database) : std::unexpected(written.error());
}

/// Whether each record of `part` is in `whole`, unchanged.
template <typename Records, typename Serialize>
bool includesRecords(const Records &whole, const Records &part, const Serialize &serialize)
{
    const QByteArrayList all = mapped(whole, serialize);
    const QSet<QByteArray> known(all.cbegin(), all.cend());
    return std::ranges::all_of(part, [&](const auto &each) { return known.contains(serialize(each)); });
}

/// The ID does not tell: two copies of a case may have grown apart.
bool includesCase(const Case &whole, const Case &part)
{
    const auto ofArtifact = [](const Artifact &each) {
        return QCryptographicHash::hash(compactJson(artifactToJson(each)) + each.output + each.errors,
                                        QCryptographicHash::Sha256);
    };
    return whole.notes.contains(part.notes) && (!part.baseline.exists() || whole.baseline == part.baseline)
        && includesRecords(whole.nodes, part.nodes,
                           [](const NodeRecord &each) { return compactJson(nodeToJson(each)); })
        && includesRecords(whole.runs, part.runs,
                           [](const RunEntry &each) { return compactJson(runToJson(each)); })
        && includesRecords(whole.fixRuns, part.fixRuns,
                           [](const FixRunRecord &each) { return compactJson(fixRunToJson(each)); })
        && includesRecords(whole.artifacts, part.artifacts, ofArtifact);
}

/// With the WAL of a killed process, which has its latest records.
Result<QString> keepCaseFile(const QString &path)
{
    const QString wal = QStringLiteral("-wal");
    return keepBeside(path).and_then([&](const QString &kept) -> Result<QString> {
        if (QFile log(path + wal); log.size() > 0 && !log.copy(kept + wal)) {
            QFile::remove(kept);
            return failure(ErrorCode::FileNotWritable, log.errorString(), {{QStringLiteral("path"), kept}});
        }
        return kept;
    });
}

} // namespace

bool containsEvidence(const Case &whole)
{
    return !whole.artifacts.isEmpty() || !whole.fixRuns.isEmpty();
}

struct CaseStore::Private {
    Result<void> connect();
    /// Repeats any error of an earlier connect().
    Result<void> write(const std::function<Result<void>(CaseDatabase &)> &work);
    /// Same, for data worth replacing an earlier case.
    Result<void> writeEvidence(const std::function<Result<void>(CaseDatabase &)> &work);
    /// Replaces the file, and keeps it first if `mustKeep`.
    Result<void> replaceWith(const std::function<Result<void>(const QString &)> &writeTo);

    QString path;
    CaseLock lock;
    OverwritePolicy replacing = OverwritePolicy::GordianFilesOnly;
    bool mustKeep = false; ///< the file has something that this case lacks
    QString keptFile;
    std::unique_ptr<CaseDatabase> database;
    bool needsCheckpoint = false; ///< the WAL has data that the main file lacks
    bool isMemoryOnly = false; ///< in memory only: `path` holds an earlier case
};

Result<void> CaseStore::Private::connect()
{
    QFile::setPermissions(path, kOwnerOnly); // a copy has the permissions of the umask
    removeJournal(path);
    auto opened = CaseDatabase::open(path, CaseDatabase::Mode::ReadWrite);
    if (!opened) {
        return std::unexpected(opened.error());
    }
    database = *std::move(opened);
    return {};
}

Result<void> CaseStore::Private::write(const std::function<Result<void>(CaseDatabase &)> &work)
{
    const auto connected = database ? Result<void>() : connect();
    needsCheckpoint = true;
    return connected.and_then([&] { return migrateFile(*database); }).and_then([&] {
        return work(*database);
    });
}

Result<void> CaseStore::Private::writeEvidence(const std::function<Result<void>(CaseDatabase &)> &work)
{
    const auto written = write(work);
    return written && isMemoryOnly
        ? replaceWith([&](const QString &beside) { return database->copyTo(beside); })
        : written;
}

Result<void> CaseStore::Private::replaceWith(const std::function<Result<void>(const QString &)> &writeTo)
{
    const auto taken = replace(path, [&](const QString &beside) {
        const auto ready = writeTo(beside).and_then([&] {
            return mustKeep ? keepCaseFile(path).transform([&](const QString &kept) { keptFile = kept; })
                            : Result<void>();
        });
        if (ready) {
            mustKeep = false;
        }
        if (ready && !isMemoryOnly) {
            database.reset();
        }
        removeLogs(ready ? path : beside); // the old case's WAL would be applied to this one
        return ready;
    });
    if (!taken) {
        return taken;
    }
    isMemoryOnly = false;
    needsCheckpoint = false;
    database.reset();
    return connect();
}

CaseStore::CaseStore() : d(std::make_unique<Private>())
{
}

CaseStore::~CaseStore()
{
    std::ignore = gather(); // on failure, closing the database checkpoints the WAL
}

Result<std::unique_ptr<CaseStore>> CaseStore::create(const QString &path, const Case &initial,
                                                     OverwritePolicy replacing)
{
    auto store = reserve(path, replacing);
    const auto filled = store ? (*store)->fill(initial) : Result<void>();
    return filled ? std::move(store) : std::unexpected(filled.error());
}

Result<std::unique_ptr<CaseStore>> CaseStore::reserve(const QString &path, OverwritePolicy replacing,
                                                      std::chrono::milliseconds patience)
{
    qCInfo(casefileLog, "new case file %s", qUtf8Printable(path));
    if (isOwnedByOtherUser(path)) {
        return failure(ErrorCode::UnrelatedFile, path, {{QStringLiteral("path"), path}});
    }
    // Renaming would replace a device or a pipe with the case.
    const QFileInfo there(path);
    if (there.exists() && !there.isFile()) {
        return failure(ErrorCode::FileNotWritable, path, {{QStringLiteral("path"), path}});
    }
    std::unique_ptr<CaseStore> store(new CaseStore);
    store->d->path = placeOf(path);
    store->d->replacing = replacing;
    auto lock = acquireLockFor(store->d->path);
    for (const QDeadlineTimer deadline(patience);
         !lock && lock.error().code == ErrorCode::InUse && !deadline.hasExpired();
         lock = acquireLockFor(store->d->path)) {
        QThread::msleep(50);
    }
    if (!lock) {
        return std::unexpected(lock.error());
    }
    store->d->lock = *std::move(lock);
    if (replacing == OverwritePolicy::GordianFilesOnly && there.size() > 0
        && !CaseDatabase::isCaseFile(path)) {
        return failure(ErrorCode::UnrelatedFile, path, {{QStringLiteral("path"), path}});
    }
    return store;
}

Result<void> CaseStore::fill(const Case &whole, Origin origin)
{
    const bool isEmpty = QFileInfo(d->path).size() == 0;
    // Reading the file beside an open connection would release SQLite's locks.
    const auto there = isEmpty ? Case() : d->database && !d->isMemoryOnly ? load() : read(d->path);
    // One that cannot be read in full, such as that of a later version, may hold anything.
    const bool isKnown = there && !there->damage.value_or(CaseDamage()).isInFile;
    d->mustKeep =
        !isKnown || !((origin == Origin::ThisFile && there->id == whole.id) || includesCase(whole, *there));
    if (d->replacing == OverwritePolicy::GordianFilesOnly && d->mustKeep && !containsEvidence(whole)
        && (!isKnown || containsEvidence(*there))) {
        return writeFull(CaseDatabase::inMemory(), whole)
            .transform([&](std::unique_ptr<CaseDatabase> &&held) {
                d->database = std::move(held);
                d->isMemoryOnly = true;
            });
    }
    return d->replaceWith([&](const QString &beside) {
        return writeFull(beside, whole).transform([](const std::unique_ptr<CaseDatabase> &) {});
    });
}

Result<void> CaseStore::keepCopy()
{
    return gather().and_then([&] {
        if (!d->isMemoryOnly) {
            d->database.reset(); // closing another descriptor of the file would release SQLite's locks
        }
        return keepCaseFile(d->path).transform([&](const QString &kept) { d->keptFile = kept; });
    });
}

QString CaseStore::takeKeptFile()
{
    return std::exchange(d->keptFile, {});
}

Result<std::unique_ptr<CaseStore>> CaseStore::open(const QString &path)
{
    qCInfo(casefileLog, "opening case file %s", qUtf8Printable(path));
    if (!QFile::exists(path)) {
        return failure(ErrorCode::FileNotFound, path, {{QStringLiteral("path"), path}});
    }
    if (!CaseDatabase::isCaseFile(path)) {
        return failure(ErrorCode::NotAGordianFile, path, {{QStringLiteral("path"), path}});
    }
    std::unique_ptr<CaseStore> store(new CaseStore);
    store->d->path = placeOf(path);
    auto lock = acquireLockFor(store->d->path);
    if (!lock) {
        return std::unexpected(lock.error());
    }
    store->d->lock = *std::move(lock);
    removeJournal(store->d->path);
    // WAL data left by a killed process.
    store->d->needsCheckpoint = QFileInfo(store->d->path + QStringLiteral("-wal")).size() > 0;
    const auto opened = store->d->needsCheckpoint
        ? store->d->connect().and_then([&] { return store->gather(); })
        : checkWritableCase(store->d->path);
    return opened ? Result<std::unique_ptr<CaseStore>>(std::move(store)) : std::unexpected(opened.error());
}

Result<void> CaseStore::checkResumable(const QString &path)
{
    const auto opened = open(path);
    const bool isOurs = !opened && opened.error().code == ErrorCode::InUse
        && opened.error().context.value(QStringLiteral("process")).toLongLong()
            == QCoreApplication::applicationPid();
    return opened || isOurs ? Result<void>() : std::unexpected(opened.error());
}

Result<void> CaseStore::gather()
{
    if (!d->needsCheckpoint || !d->database || d->isMemoryOnly) {
        return {};
    }
#ifdef Q_OS_WIN
    // Windows cannot replace an open file.
    return d->database->fold().transform([&] { d->needsCheckpoint = false; });
#endif
    const auto gathered =
        replace(d->path, [&](const QString &beside) { return d->database->copyTo(beside); });
    if (!gathered) {
        // The disk may have space for a checkpoint but not a second copy.
        return gathered.error().code == ErrorCode::DiskFull ? d->database->fold() : gathered;
    }
    d->needsCheckpoint = false;
    d->database->leave();
    d->database.reset();
    removeLogs(d->path);
    return d->connect();
}

QString CaseStore::path() const
{
    return d->path;
}

Result<Case> CaseStore::load() const
{
    if (d->database) {
        return readCase(*d->database);
    }
    const auto opened = CaseDatabase::open(d->path, CaseDatabase::Mode::ReadOnly);
    return opened ? readCase(**opened) : std::unexpected(opened.error());
}

Result<void> CaseStore::putNode(const NodeRecord &record)
{
    return d->write([&](CaseDatabase &database) { return insertNode(database, record); });
}

Result<void> CaseStore::removeNode(const QString &node)
{
    return d->write([&](CaseDatabase &database) {
        database.begin();
        auto ok = done(database.run(QStringLiteral("DELETE FROM artifact WHERE node = ?"), {node}));
        if (ok) {
            ok = done(database.run(QStringLiteral("DELETE FROM node WHERE id = ?"), {node}));
        }
        return ok ? database.commit() : database.rollBack(ok.error());
    });
}

Result<void> CaseStore::putArtifact(const Artifact &artifact)
{
    return d->writeEvidence([&](CaseDatabase &database) { return insertArtifact(database, artifact); });
}

Result<void> CaseStore::removeArtifact(const QString &node, const QString &probe)
{
    return d->write([&](CaseDatabase &database) {
        return done(
            database.run(QStringLiteral("DELETE FROM artifact WHERE node = ? AND probe = ?"), {node, probe}));
    });
}

Result<void> CaseStore::addRun(const RunEntry &entry)
{
    return d->write([&](CaseDatabase &database) { return insertRun(database, entry); });
}

Result<void> CaseStore::putFixRun(const FixRunRecord &record)
{
    return d->writeEvidence([&](CaseDatabase &database) { return insertFixRun(database, record); });
}

Result<void> CaseStore::setTitle(const QString &title)
{
    return d->write([&](CaseDatabase &database) {
        return updateCaseHeader(database, [&](Case &head) { head.title = title; });
    });
}

Result<void> CaseStore::setNotes(const QString &notes)
{
    return d->write([&](CaseDatabase &database) {
        return updateCaseHeader(database, [&](Case &head) { head.notes = notes; });
    });
}

Result<void> CaseStore::setBaseline(const Baseline &baseline)
{
    return d->write([&](CaseDatabase &database) {
        return updateCaseHeader(database, [&](Case &head) { head.baseline = baseline; });
    });
}

Result<void> CaseStore::setUnfinished(bool unfinished)
{
    return d->write([&](CaseDatabase &database) {
        return updateCaseHeader(database, [&](Case &head) { head.unfinished = unfinished; });
    });
}

Result<void> CaseStore::clearDamage()
{
    return d->write([&](CaseDatabase &database) {
        return updateCaseHeader(database, [&](Case &head) { head.damage.reset(); });
    });
}

} // namespace gordian
