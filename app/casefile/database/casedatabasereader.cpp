// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/database/casedatabasereader.h"

#include "casefile/casebudget.h"
#include "casefile/caserecords.h"
#include "casefile/fixrunrecords.h"
#include "core/json.h"
#include "core/privatefile.h"

#include <QSqlError>
#include <QSqlRecord>

namespace gordian {

namespace {

/// Checked before reading any row: Qt and SQLite each copy it.
Result<void> checkRecords(CaseDatabase &database, const char *table)
{
    auto longer = database.run(
        QStringLiteral("SELECT 1 FROM %1 WHERE length(json) > ? LIMIT 1").arg(QLatin1String(table)),
        {CaseBudget::kMaxRecordBytes});
    if (!longer) {
        return tl::unexpected(longer.error());
    }
    return longer->next()
        ? tl::unexpected(tooLarge(database.path(), QStringLiteral("bytes"), CaseBudget::kMaxRecordBytes))
        : Result<void>();
}

/// Calls `take` for each row until it fails; a row that SQLite cannot read is also a failure.
template <typename Consumer>
Result<void> forEachRow(CaseDatabase &database, CaseBudget &budget, const char *table, const char *sql,
                        Consumer take)
{
    auto rows =
        checkRecords(database, table).and_then([&] { return database.run(QString::fromLatin1(sql)); });
    if (!rows) {
        return tl::unexpected(rows.error());
    }
    while (rows->next()) {
        qint64 stored = 1;
        for (int column = 0; column < rows->record().count(); ++column) {
            stored += rows->value(column).toByteArray().size();
        }
        if (auto taken = budget.chargeStored(stored).and_then([&] { return take(*rows); }); !taken) {
            return taken;
        }
    }
    const QSqlError error = rows->lastError();
    return error.isValid() ? tl::unexpected(database.errorOf(error)) : Result<void>();
}

Result<void> readNode(const QSqlQuery &row, Case &into, CaseBudget &budget)
{
    auto node = budget.record(row.value(0).toByteArray()).and_then(nodeFromJson);
    if (!node) {
        return tl::unexpected(node.error());
    }
    into.nodes.append(*std::move(node));
    return CaseBudget::checkCounts(into);
}

/// Output that decompresses to an implausible size is omitted, as in packCase(); the rest is still read.
Result<void> readArtifact(const QSqlQuery &row, Case &into, CaseBudget &budget)
{
    const auto json = budget.record(row.value(0).toByteArray());
    if (!json) {
        return tl::unexpected(json.error());
    }
    const auto output = budget.unpacked(row.value(1).toByteArray(), declaredBytes(*json));
    const auto errors = budget.unpacked(row.value(2).toByteArray());
    if (!output || !errors) {
        return tl::unexpected(output ? errors.error() : output.error());
    }
    const bool isWhole = output->has_value() && errors->has_value();
    auto artifact = isWhole ? artifactFromJson(*json, **output, **errors) : artifactWithoutOutput(*json);
    if (!artifact) {
        return tl::unexpected(artifact.error());
    }
    into.artifacts.append(*std::move(artifact));
    return CaseBudget::checkCounts(into);
}

Result<void> readRun(const QSqlQuery &row, Case &into, CaseBudget &budget)
{
    const auto json = budget.record(row.value(0).toByteArray());
    if (!json) {
        return tl::unexpected(json.error());
    }
    into.runs.append(runFromJson(*json));
    return CaseBudget::checkCounts(into);
}

Result<void> readFixRun(const QSqlQuery &row, Case &into, CaseBudget &budget)
{
    auto record = budget.record(row.value(0).toByteArray()).and_then(fixRunFromJson);
    if (!record) {
        return tl::unexpected(record.error());
    }
    into.fixRuns.append(*std::move(record));
    return CaseBudget::checkCounts(into);
}

Result<void> readHead(CaseDatabase &database, CaseBudget &budget, Case &into)
{
    return forEachRow(database, budget, "head", "SELECT json FROM head LIMIT 1",
                      [&](const QSqlQuery &row) -> Result<void> {
                          const auto json = budget.record(row.value(0).toByteArray());
                          if (!json) {
                              return tl::unexpected(json.error());
                          }
                          headerFromJson(*json, into);
                          return {};
                      });
}

Result<void> readFixRuns(CaseDatabase &database, CaseBudget &budget, Case &into)
{
    const char *name = fixTableOf(database.format());
    auto table =
        database.run(QStringLiteral("SELECT 1 FROM sqlite_master WHERE name = ?"), {QLatin1String(name)});
    if (!table || !table->next()) {
        return table ? Result<void>() : tl::unexpected(table.error());
    }
    const QByteArray sql = QByteArray("SELECT json FROM ") + name + " ORDER BY rowid";
    return forEachRow(database, budget, name, sql.constData(),
                      [&](const QSqlQuery &row) { return readFixRun(row, into, budget); });
}

} // namespace

Result<Case> readHead(CaseDatabase &database)
{
    Case head;
    CaseBudget budget(database.storedBytes(), database.format());
    const auto read = readHead(database, budget, head);
    return read ? Result<Case>(head) : tl::unexpected(read.error());
}

Result<Case> readCase(CaseDatabase &database)
{
    Case whole;
    CaseBudget budget(database.storedBytes(), database.format());
    const auto read =
        readHead(database, budget, whole)
            .and_then([&] {
                return forEachRow(database, budget, "node", "SELECT json FROM node ORDER BY rowid",
                                  [&](const QSqlQuery &row) { return readNode(row, whole, budget); });
            })
            .and_then([&] {
                return forEachRow(database, budget, "artifact",
                                  "SELECT json, output, errors FROM artifact ORDER BY rowid",
                                  [&](const QSqlQuery &row) { return readArtifact(row, whole, budget); });
            })
            .and_then([&] {
                return forEachRow(database, budget, "run", "SELECT json FROM run ORDER BY id",
                                  [&](const QSqlQuery &row) { return readRun(row, whole, budget); });
            })
            .and_then([&] { return readFixRuns(database, budget, whole); });
    return read ? CaseBudget::checked(std::move(whole)) : tl::unexpected(read.error());
}

} // namespace gordian
