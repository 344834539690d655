// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One SQLite connection to a case file: opens untrusted files safely, knows the schema, and maps SQLite error
// codes to ours. Owned by a CaseStore or a reader; use from the creating thread.

#include "casefile/migration.h"
#include "core/result.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QString>
#include <QThread>
#include <QVariantList>

#include <memory>

struct sqlite3;

namespace gordian {

class CaseDatabase {
public:
    enum class Mode { Create, ReadWrite, ReadOnly };

    /// Whether the header or the schema marks the file as a case, even a cut or damaged one. Reads only its
    /// first page: opening it as a database would modify files next to it.
    static bool isCaseFile(const QString &path);
    /// Whether open() failed on a schema that is not damaged, but not ours.
    static bool isForeignSchema(const QString &path, const Error &error);
    static constexpr qsizetype kDbHeaderBytes = 72;

    static QString fixTableSchema(int format);

    /// A path for open() with Mode::Create: no file, gone with the connection.
    static QString inMemory() { return QStringLiteral(":memory:"); }
    static Result<std::unique_ptr<CaseDatabase>> open(const QString &path, Mode mode);
    /// Checkpoints the write-ahead log so that a single file remains; not after leave().
    ~CaseDatabase();
    Q_DISABLE_COPY_MOVE(CaseDatabase)

    QString path() const { return m_path; }
    int format() const { return m_format; }
    /// Reads format() from the file. Errors: NotAGordianFile, NewerFormat.
    Result<void> checkFormat();
    /// Size of the file plus its WAL: an upper bound on the contents.
    qint64 storedBytes() const;
    Error errorOf(const QSqlError &error) const;
    /// Runs one statement, binding `values` to its placeholders.
    Result<QSqlQuery> run(const QString &sql, const QVariantList &values = {});
    /// Stops at the first failure.
    Result<void> runAll(const QStringList &statements);
    /// Copies all committed data to `path`, an empty file. Page by page, so a WAL left next to the original
    /// also matches the copy.
    Result<void> copyTo(const QString &path);
    /// Checkpoints the WAL now.
    Result<void> fold();
    /// Call after this file has been replaced: its WAL is now orphaned.
    void leave() { m_mode = Mode::ReadOnly; }
    bool begin() { return database().transaction(); }
    Result<void> commit();
    Result<void> rollBack(const Error &because);

private:
    CaseDatabase(QString path, Mode mode);
    QSqlDatabase database() const;
    sqlite3 *handle() const;
    Result<void> connect(const QString &options);
    Result<void> distrust();
    Result<void> prepare();
    Result<void> createSchema();
    Result<void> checkSchema();

    QString m_path;
    QString m_connection;
    Mode m_mode;
    int m_format = kCaseFormat;
    int m_steps = 0; ///< of the running statement, in thousands
    QThread *m_thread = QThread::currentThread();
};

} // namespace gordian
