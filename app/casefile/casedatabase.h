// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One SQLite connection to a case file: opens it safely, whoever made it, knows its schema, and turns
// SQLite's codes into ours. Owned by a CaseStore or a reader; use from the thread that made it.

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

    /// Of a file's first kStartBytes: is it a case, whole or not?
    static bool startsCase(const QByteArray &start);
    static constexpr qsizetype kStartBytes = 72;

    /// A path for open() with Mode::Create: no file, gone with the connection.
    static QString inMemory() { return QStringLiteral(":memory:"); }
    static Result<std::unique_ptr<CaseDatabase>> open(const QString &path, Mode mode);
    /// Folds the write-ahead log back, so that what is left is one file; not after leave().
    ~CaseDatabase();
    Q_DISABLE_COPY_MOVE(CaseDatabase)

    QString path() const { return m_path; }
    /// Of the file and of the log beside it: more than that cannot be in it.
    qint64 storedBytes() const;
    Error errorOf(const QSqlError &error) const;
    /// Runs one statement with its values in place of the question marks.
    Result<QSqlQuery> run(const QString &sql, const QVariantList &values = {});
    /// Makes `path`, an empty file, a copy of all that is committed. Page by page: a log that still lies
    /// beside the original fits the copy, too.
    Result<void> copyTo(const QString &path);
    /// Folds the write-ahead log back now.
    Result<void> fold();
    /// Another file stands in the place of this one now: its log is nobody's any more.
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
    Result<void> addYoungerTables();
    Result<void> checkFormat();
    Result<void> checkSchema();

    QString m_path;
    QString m_connection;
    Mode m_mode;
    int m_steps = 0; ///< of the statement under way, in thousands
    QThread *m_thread = QThread::currentThread();
};

} // namespace gordian
