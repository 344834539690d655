// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/database/casedatabase.h"

#include "core/lists.h"
#include "core/privatefile.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSqlDriver>
#include <QSqlError>
#include <QtEndian>

#include <sqlite3.h>

#include <algorithm>
#include <atomic>
#include <iterator>

namespace gordian {

namespace {

constexpr int kApplicationId = 0x474F5244; // "GORD"; https://www.sqlite.org/pragma.html#pragma_application_id

const char *const kSchema[] = {
    "CREATE TABLE head (json BLOB NOT NULL)",
    "CREATE TABLE node (id TEXT PRIMARY KEY, json BLOB NOT NULL)",
    "CREATE TABLE artifact (node TEXT NOT NULL, probe TEXT NOT NULL, json BLOB NOT NULL, output BLOB, errors "
    "BLOB, "
    "PRIMARY KEY (node, probe))",
    "CREATE TABLE run (id INTEGER PRIMARY KEY, json BLOB NOT NULL)",
};

/// A limit on SQLite: a case needs almost none of its features.
struct Limit {
    int id;
    int value;
};
constexpr int kMaxRowSize = 256 * 1024 * 1024;
constexpr Limit kLimits[] = {{SQLITE_LIMIT_LENGTH, kMaxRowSize}, // also of a blob
                             {SQLITE_LIMIT_SQL_LENGTH, 10'000},  {SQLITE_LIMIT_COLUMN, 16},
                             {SQLITE_LIMIT_EXPR_DEPTH, 10},      {SQLITE_LIMIT_COMPOUND_SELECT, 1},
                             {SQLITE_LIMIT_TRIGGER_DEPTH, 1},    {SQLITE_LIMIT_ATTACHED, 0},
                             {SQLITE_LIMIT_WORKER_THREADS, 0}};
constexpr int kStepsPerCallback = 1000;
constexpr int kMaxSteps = 500'000; // times StepsAtOnce: takes seconds; the largest case uses a few hundred

int countSteps(void *steps)
{
    return ++*static_cast<int *>(steps) > kMaxSteps ? 1 : 0;
}

/// Result codes of https://www.sqlite.org/rescode.html; the low byte is the primary code.
ErrorCode codeOf(int native)
{
    switch (native & 0xff) {
    case 13: // SQLITE_FULL
        return ErrorCode::DiskFull;
    case 3: // SQLITE_PERM
    case 5: // SQLITE_BUSY: another process holds it
    case 6: // SQLITE_LOCKED
    case 8: // SQLITE_READONLY
    case 10: // SQLITE_IOERR
    case 14: // SQLITE_CANTOPEN
        return ErrorCode::FileNotWritable;
    case 9: // SQLITE_INTERRUPT, by countSteps()
    case 18: // SQLITE_TOOBIG
        return ErrorCode::TooLarge;
    case 11: // SQLITE_CORRUPT
        return ErrorCode::Malformed;
    case 26: // SQLITE_NOTADB
        return ErrorCode::NotAGordianFile;
    default:
        return ErrorCode::Internal;
    }
}

QByteArray firstPageOf(const QString &path)
{
    constexpr qsizetype kPageBytes = 4096;
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(kPageBytes) : QByteArray();
}

QString uniqueConnectionName()
{
    static std::atomic<quint64> next{1};
    return QStringLiteral("gordian-case-%1").arg(next++);
}

} // namespace

CaseDatabase::CaseDatabase(QString path, Mode mode)
    : m_path(std::move(path)),
      m_connection(uniqueConnectionName()),
      m_mode(mode)
{
}

CaseDatabase::~CaseDatabase()
{
    Q_ASSERT_X(QThread::currentThread() == m_thread, "CaseDatabase",
               "closed on a thread that did not open it");
    if (database().isOpen()) {
        if (m_mode == Mode::ReadWrite) {
            std::ignore = run(QStringLiteral("PRAGMA journal_mode=DELETE"));
        }
        database().close();
    }
    QSqlDatabase::removeDatabase(m_connection);
}

QSqlDatabase CaseDatabase::database() const
{
    return QSqlDatabase::database(m_connection, false);
}

bool CaseDatabase::isCaseFile(const QString &path)
{
    // https://www.sqlite.org/fileformat2.html#the_database_header
    constexpr qsizetype kAppIdOffset = 68;
    const QByteArray start = firstPageOf(path);
    return (start.size() >= kDbHeaderBytes && start.startsWith(QByteArray("SQLite format 3", 16))
            && qFromBigEndian<quint32>(start.constData() + kAppIdOffset) == kApplicationId)
        || (start.contains('\0') && start.contains(kSchema[0]) && start.contains(kSchema[1]));
}

bool CaseDatabase::isForeignSchema(const QString &path, const Error &error)
{
    // A statement that exceeds kLimits never reaches checkSchema(): SQLite reports it as damage.
    static const QRegularExpression other(QStringLiteral("CREATE (VIEW|TRIGGER|INDEX|VIRTUAL) "));
    return error.context.contains(QStringLiteral("schema"))
        || QString::fromLatin1(firstPageOf(path)).contains(other);
}

QString CaseDatabase::fixTableSchema(int format)
{
    return QStringLiteral("CREATE TABLE %1 (id TEXT PRIMARY KEY, json BLOB NOT NULL)")
        .arg(QLatin1String(fixTableOf(format)));
}

Result<std::unique_ptr<CaseDatabase>> CaseDatabase::open(const QString &path, Mode mode)
{
    std::unique_ptr<CaseDatabase> result(new CaseDatabase(path, mode));
    QString options = QStringLiteral("QSQLITE_BUSY_TIMEOUT=2000");
    if (mode == Mode::ReadOnly) {
        options += QStringLiteral(";QSQLITE_OPEN_READONLY");
    }
    auto opened = result->connect(options);
    if (opened) {
        opened = result->prepare();
    }
    if (!opened && mode == Mode::ReadOnly && opened.error().code == ErrorCode::FileNotWritable) {
        // A case whose writer was killed needs a shared-memory file next to it, which read-only media do not
        // allow.
        result->database().close();
        opened = result->connect(options + QStringLiteral(";QSQLITE_OPEN_URI"));
        opened = opened ? result->prepare() : opened;
    }
    if (!opened) {
        return std::unexpected(opened.error());
    }
    return result;
}

Result<void> CaseDatabase::connect(const QString &options)
{
    QSqlDatabase db = QSqlDatabase::contains(m_connection)
        ? database()
        : QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_connection);
    const bool asUri = options.endsWith(QLatin1String("QSQLITE_OPEN_URI"));
    const QString escaped = QString::fromLatin1(m_path.toUtf8().toPercentEncoding("/"));
    db.setDatabaseName(asUri ? QStringLiteral("file:%1?immutable=1").arg(escaped) : m_path);
    db.setConnectOptions(options);
    return db.open() ? distrust() : std::unexpected(errorOf(db.lastError()));
}

qint64 CaseDatabase::storedBytes() const
{
    if (m_path == inMemory()) {
        return kMaxRowSize; // written only by this process
    }
    return QFileInfo(m_path).size() + QFileInfo(m_path + QStringLiteral("-wal")).size();
}

sqlite3 *CaseDatabase::handle() const
{
    const QVariant handle = database().driver()->handle();
    return qstrcmp(handle.typeName(), "sqlite3*") == 0 ? *static_cast<sqlite3 *const *>(handle.constData())
                                                       : nullptr;
}

/// Case files are untrusted (https://www.sqlite.org/security.html). Call before the first statement, which
/// reads the schema.
Result<void> CaseDatabase::distrust()
{
    sqlite3 *opened = handle();
    if (!opened) {
        return failure(ErrorCode::Internal, QStringLiteral("QSQLITE"));
    }
    bool done = true;
    for (const int off :
         {SQLITE_DBCONFIG_ENABLE_VIEW, SQLITE_DBCONFIG_ENABLE_TRIGGER, SQLITE_DBCONFIG_TRUSTED_SCHEMA,
          SQLITE_DBCONFIG_WRITABLE_SCHEMA, SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, SQLITE_DBCONFIG_DQS_DDL}) {
        done = sqlite3_db_config(opened, off, 0, nullptr) == SQLITE_OK && done;
    }
    done = sqlite3_db_config(opened, SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr) == SQLITE_OK && done;
    for (const Limit &limit : kLimits) {
        sqlite3_limit(opened, limit.id, limit.value);
    }
    sqlite3_progress_handler(opened, kStepsPerCallback, countSteps, &m_steps);
    return done ? Result<void>() : failure(ErrorCode::Internal, QStringLiteral("sqlite3_db_config"));
}

Result<void> CaseDatabase::prepare()
{
    QStringList pragmas{QStringLiteral("PRAGMA cell_size_check=ON"), QStringLiteral("PRAGMA mmap_size=0"),
                        QStringLiteral("PRAGMA temp_store=MEMORY")};
    if (m_mode != Mode::Create) {
        const auto right = checkFormat().and_then([this] { return checkSchema(); });
        if (!right) {
            return right;
        }
    }
    if (m_mode == Mode::Create) {
        // The file is not in use yet; its creator syncs it whole.
        pragmas << QStringLiteral("PRAGMA journal_mode=MEMORY") << QStringLiteral("PRAGMA synchronous=OFF");
    }
    if (m_mode == Mode::ReadWrite) {
        // With WAL each commit is one append: a killed process loses nothing, and no commit waits for the
        // disk. No automatic checkpoints: a partial one would leave the main file inconsistent.
        pragmas << QStringLiteral("PRAGMA journal_mode=WAL") << QStringLiteral("PRAGMA synchronous=NORMAL")
                << QStringLiteral("PRAGMA wal_autocheckpoint=0");
    }
    return runAll(pragmas).and_then(
        [this] { return m_mode == Mode::Create ? createSchema() : Result<void>(); });
}

Result<void> CaseDatabase::createSchema()
{
    QStringList statements =
        mapped(kSchema, [](const char *statement) { return QString::fromLatin1(statement); });
    statements << fixTableSchema(kCaseFormat)
               << QStringLiteral("PRAGMA application_id=%1").arg(kApplicationId)
               << QStringLiteral("PRAGMA user_version=%1").arg(kCaseFormat);
    return runAll(statements);
}

Result<void> CaseDatabase::runAll(const QStringList &statements)
{
    for (const QString &statement : statements) {
        if (const auto done = run(statement); !done) {
            return std::unexpected(done.error());
        }
    }
    return {};
}

Result<void> CaseDatabase::checkFormat()
{
    auto application = run(QStringLiteral("PRAGMA application_id"));
    if (!application) {
        return std::unexpected(application.error());
    }
    if (!application->next() || application->value(0).toInt() != kApplicationId) {
        return failure(ErrorCode::NotAGordianFile, m_path, {{QStringLiteral("path"), m_path}});
    }
    auto version = run(QStringLiteral("PRAGMA user_version"));
    if (!version) {
        return std::unexpected(version.error());
    }
    const int found = version->next() ? version->value(0).toInt() : 0;
    if (found > kCaseFormat) {
        return failure(
            ErrorCode::NewerFormat, m_path,
            {{QStringLiteral("version"), QString::number(found)}, {QStringLiteral("path"), m_path}});
    }
    m_format = found;
    return {};
}

/// Must match createSchema() exactly: a view, trigger, virtual table or computed column in place of a table
/// would execute code when read.
Result<void> CaseDatabase::checkSchema()
{
    auto entries = run(QStringLiteral("SELECT type, name, tbl_name, sql FROM sqlite_master LIMIT 100"));
    if (!entries) {
        return std::unexpected(entries.error());
    }
    const QByteArray fixTable = fixTableSchema(m_format).toLatin1();
    const QMap<QString, QString> foreign{{QStringLiteral("path"), m_path}, {QStringLiteral("schema"), {}}};
    int tables = 0;
    while (entries->next()) {
        const QString type = entries->value(0).toString();
        const QString name = entries->value(1).toString();
        const QByteArray sql = entries->value(3).toByteArray();
        const bool isIndex = type == QLatin1String("index") && sql.isEmpty()
            && name == QStringLiteral("sqlite_autoindex_%1_1").arg(entries->value(2).toString());
        const bool isTable = type == QLatin1String("table")
            && (sql == fixTable
                || std::any_of(std::begin(kSchema), std::end(kSchema),
                               [&](const char *known) { return sql == known; }))
            && sql.startsWith("CREATE TABLE " + name.toUtf8() + " (");
        if (!isIndex && !isTable) {
            return failure(ErrorCode::Malformed, QStringLiteral("%1 %2").arg(type, name.left(100)), foreign);
        }
        tables += isTable && (sql != fixTable || m_format == kCaseFormat) ? 1 : 0;
    }
    return tables == int(std::size(kSchema)) + (m_format == kCaseFormat ? 1 : 0)
        ? Result<void>()
        : failure(ErrorCode::Malformed, QStringLiteral("sqlite_master"), foreign);
}

Result<void> CaseDatabase::copyTo(const QString &path)
{
    sqlite3 *copy = nullptr;
    int code = sqlite3_open_v2(QFile::encodeName(path).constData(), &copy, SQLITE_OPEN_READWRITE, nullptr);
    if (code == SQLITE_OK) {
        code =
            sqlite3_exec(copy, "PRAGMA journal_mode=OFF; PRAGMA synchronous=OFF", nullptr, nullptr, nullptr);
    }
    if (sqlite3_backup *backup =
            code == SQLITE_OK ? sqlite3_backup_init(copy, "main", handle(), "main") : nullptr) {
        sqlite3_backup_step(backup, -1);
        code = sqlite3_backup_finish(backup);
    } else {
        code = sqlite3_errcode(copy);
    }
    const QString detail = QString::fromUtf8(sqlite3_errmsg(copy));
    sqlite3_close(copy);
    return code == SQLITE_OK ? Result<void>()
                             : failure(codeOf(code), detail, {{QStringLiteral("path"), m_path}});
}

Result<void> CaseDatabase::fold()
{
    const auto folded = run(QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"));
    return folded ? Result<void>() : std::unexpected(folded.error());
}

Result<QSqlQuery> CaseDatabase::run(const QString &sql, const QVariantList &values)
{
    Q_ASSERT_X(QThread::currentThread() == m_thread, "CaseDatabase", "used on a thread that did not open it");
    m_steps = 0;
    QSqlQuery query(database());
    query.setForwardOnly(true);
    bool done = query.prepare(sql);
    for (qsizetype i = 0; done && i < values.size(); ++i) {
        query.bindValue(static_cast<int>(i), values.at(i));
    }
    done = done && query.exec();
    if (!done) {
        return std::unexpected(errorOf(query.lastError()));
    }
    return query;
}

Result<void> CaseDatabase::commit()
{
    QSqlDatabase db = database();
    return db.commit() ? Result<void>() : rollBack(errorOf(db.lastError()));
}

Result<void> CaseDatabase::rollBack(const Error &because)
{
    database().rollback();
    return std::unexpected(because);
}

Error CaseDatabase::errorOf(const QSqlError &error) const
{
    // Qt omits it when a transaction fails.
    const QString given = error.nativeErrorCode();
    const int native = given.isEmpty() ? sqlite3_errcode(handle()) : given.toInt();
    const ErrorCode code = codeOf(native);
    if ((native & 0xff) == SQLITE_TOOBIG) {
        return tooLarge(m_path, QStringLiteral("record"), kMaxRowSize);
    }
    return code == ErrorCode::TooLarge
        ? tooLarge(m_path, QStringLiteral("work"), 0)
        : Error{code, error.databaseText(), {{QStringLiteral("path"), m_path}}};
}

} // namespace gordian
