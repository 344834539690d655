// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/database/casedatabasereader.h"

#include "casefile/casebudget.h"
#include "casefile/caserecords.h"
#include "casefile/database/pagescan.h"
#include "casefile/fixrunrecords.h"
#include "core/json.h"
#include "core/lists.h"
#include "core/privatefile.h"

#include <QSet>
#include <QSqlError>
#include <QSqlRecord>

#include <algorithm>
#include <array>
#include <map>

namespace gordian {

namespace {

/// Checked before reading any row: Qt and SQLite each copy it.
Result<void> checkRecords(CaseDatabase &database, const char *table)
{
    auto longer = database.run(
        QStringLiteral("SELECT 1 FROM %1 WHERE length(json) > ? LIMIT 1").arg(QLatin1String(table)),
        {CaseBudget::kMaxRecordBytes});
    if (!longer) {
        return std::unexpected(longer.error());
    }
    return longer->next()
        ? std::unexpected(tooLarge(database.path(), QStringLiteral("bytes"), CaseBudget::kMaxRecordBytes))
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
        return std::unexpected(rows.error());
    }
    while (rows->next()) {
        qint64 stored = 1;
        QByteArrayList row;
        for (int column = 0; column < rows->record().count(); ++column) {
            stored += row.emplace_back(rows->value(column).toByteArray()).size();
        }
        if (auto taken = budget.chargeStored(stored).and_then([&] { return take(row); }); !taken) {
            return taken;
        }
    }
    const QSqlError error = rows->lastError();
    return error.isValid() ? std::unexpected(database.errorOf(error)) : Result<void>();
}

Result<void> readNode(const QByteArrayList &row, Case &into, CaseBudget &budget)
{
    auto node = budget.record(row.value(0)).and_then(nodeFromJson);
    if (!node) {
        return std::unexpected(node.error());
    }
    into.nodes.append(*std::move(node));
    return CaseBudget::checkCounts(into);
}

/// Output that decompresses to an implausible size is omitted, as in packCase(); the rest is still read.
Result<void> readArtifact(const QByteArrayList &row, Case &into, CaseBudget &budget)
{
    const auto json = budget.record(row.value(0));
    if (!json) {
        return std::unexpected(json.error());
    }
    const auto output = budget.unpacked(row.value(1), declaredBytes(*json));
    const auto errors = budget.unpacked(row.value(2));
    if (!output || !errors) {
        return std::unexpected(output ? errors.error() : output.error());
    }
    const bool isWhole = output->has_value() && errors->has_value();
    auto artifact = isWhole ? artifactFromJson(*json, **output, **errors) : artifactWithoutOutput(*json);
    if (!artifact) {
        return std::unexpected(artifact.error());
    }
    into.artifacts.append(*std::move(artifact));
    return CaseBudget::checkCounts(into);
}

Result<void> readRun(const QByteArrayList &row, Case &into, CaseBudget &budget)
{
    const auto json = budget.record(row.value(0));
    if (!json) {
        return std::unexpected(json.error());
    }
    into.runs.append(runFromJson(*json));
    return CaseBudget::checkCounts(into);
}

Result<void> readFixRun(const QByteArrayList &row, Case &into, CaseBudget &budget)
{
    auto record = budget.record(row.value(0)).and_then(fixRunFromJson);
    if (!record) {
        return std::unexpected(record.error());
    }
    into.fixRuns.append(*std::move(record));
    return CaseBudget::checkCounts(into);
}

Result<void> readHeadRow(const QByteArrayList &row, Case &into, CaseBudget &budget)
{
    return budget.record(row.value(0)).transform([&](const Json &json) { headerFromJson(json, into); });
}

Result<void> readHead(CaseDatabase &database, CaseBudget &budget, Case &into)
{
    return forEachRow(database, budget, "head", "SELECT json FROM head LIMIT 1",
                      [&](const QByteArrayList &row) { return readHeadRow(row, into, budget); });
}

Result<void> readFixRuns(CaseDatabase &database, CaseBudget &budget, Case &into)
{
    const char *name = fixTableOf(database.format());
    auto table =
        database.run(QStringLiteral("SELECT 1 FROM sqlite_master WHERE name = ?"), {QLatin1String(name)});
    if (!table || !table->next()) {
        return table ? Result<void>() : std::unexpected(table.error());
    }
    const QByteArray sql = QByteArray("SELECT json FROM ") + name + " ORDER BY rowid";
    return forEachRow(database, budget, name, sql.constData(),
                      [&](const QByteArrayList &row) { return readFixRun(row, into, budget); });
}

/// A damaged page can also look like an empty table, and a damaged index would spoil later writes.
Result<void> checkPages(CaseDatabase &database)
{
    return database.run(QStringLiteral("PRAGMA quick_check(1)")).and_then([](QSqlQuery &&rows) {
        return rows.next() && rows.value(0).toString() == u"ok"
            ? Result<void>()
            : failure(ErrorCode::Malformed, QStringLiteral("quick_check"));
    });
}

enum class Table { Head, Node, Artifact, Run, Fix };
using RowsByTable = std::map<std::pair<Table, qint64>, QByteArrayList>;

/// A page does not name its table, so the columns must tell. Returns them as readCase() selects them.
RowsByTable sortedIntoTables(const QVector<ScannedRow> &rows)
{
    RowsByTable sorted;
    for (const auto &[rowid, columns] : rows) {
        const QByteArrayList selected = columns.mid(columns.size() / 2);
        if (!selected.value(0).startsWith('{')) {
            continue;
        }
        const auto hasRoute = [&] {
            return parseJsonObject(selected.first()).value_or(Json()).contains("via");
        };
        const Table table = columns.size() == 1 ? Table::Head
            : columns.size() > 2                ? Table::Artifact
            : columns.first().isEmpty()         ? Table::Run
            : hasRoute()                        ? Table::Node
                                                : Table::Fix;
        sorted.try_emplace({table, rowid}, selected);
    }
    return sorted;
}

/// The indexes still name what is lost. A lost output stays as one that was not collected, so that its facts
/// are unknown.
void addLostRecords(const QVector<QByteArrayList> &keys, Case &whole, CaseDamage &damage)
{
    QSet<QStringList> known;
    for (const NodeRecord &record : std::as_const(whole.nodes)) {
        known.insert({record.node.id});
    }
    for (const FixRunRecord &record : std::as_const(whole.fixRuns)) {
        known.insert({record.id});
    }
    for (const Artifact &artifact : std::as_const(whole.artifacts)) {
        known.insert({artifact.node, artifact.probe});
    }
    for (const QByteArrayList &key : keys) {
        const QStringList names = mapped(key, [](const QByteArray &name) { return QString::fromUtf8(name); });
        if (known.contains(names) || key.join().contains('\0') || key.contains(QByteArray())) {
            continue;
        }
        known.insert(names);
        if (names.size() == 2) {
            Artifact &missing = whole.artifacts.emplace_back();
            missing.node = names.first();
            missing.probe = names.last();
            missing.state = ArtifactState::NotCollected;
            missing.note = QStringLiteral("damaged");
            damage.lostOutputs << names.join(u": ");
        } else {
            damage.lostRecords << names;
        }
    }
    for (const Artifact &artifact : std::as_const(whole.artifacts)) {
        if (!known.contains({artifact.node})) {
            known.insert({artifact.node});
            damage.lostRecords << artifact.node;
        }
    }
}

/// Output is only diagnosed if its node is in the case.
void addLostNodes(Case &whole)
{
    for (const Artifact &artifact : std::as_const(whole.artifacts)) {
        if (!whole.node(artifact.node) && whole.nodes.size() <= CaseBudget::kMaxCaseNodes) {
            whole.nodes.append(*nodeFromJson({{"id", artifact.node}, {"name", artifact.node}}));
        }
    }
}

} // namespace

Result<Case> readHead(CaseDatabase &database)
{
    Case head;
    CaseBudget budget(database.storedBytes(), database.format());
    const auto read = readHead(database, budget, head);
    return read ? Result<Case>(head) : std::unexpected(read.error());
}

Result<Case> readCase(CaseDatabase &database)
{
    Case whole;
    CaseBudget budget(database.storedBytes(), database.format());
    const auto read =
        readHead(database, budget, whole)
            .and_then([&] {
                return forEachRow(database, budget, "node", "SELECT json FROM node ORDER BY rowid",
                                  [&](const QByteArrayList &row) { return readNode(row, whole, budget); });
            })
            .and_then([&] {
                return forEachRow(
                    database, budget, "artifact", "SELECT json, output, errors FROM artifact ORDER BY rowid",
                    [&](const QByteArrayList &row) { return readArtifact(row, whole, budget); });
            })
            .and_then([&] {
                return forEachRow(database, budget, "run", "SELECT json FROM run ORDER BY id",
                                  [&](const QByteArrayList &row) { return readRun(row, whole, budget); });
            })
            .and_then([&] { return readFixRuns(database, budget, whole); })
            .and_then([&] { return checkPages(database); });
    return read ? CaseBudget::checked(std::move(whole)) : std::unexpected(read.error());
}

Result<Case> readDamagedCase(const QByteArray &file)
{
    const auto pages = scanPages(file);
    if (!pages) {
        return std::unexpected(pages.error());
    }
    constexpr std::array kReaders{readHeadRow, readNode, readArtifact, readRun, readFixRun};
    Case whole = newCase({});
    CaseBudget budget(file.size(), pages->format);
    bool hasHeader = false;
    qint64 logEntries = 0;
    for (const auto &[key, row] : sortedIntoTables(pages->rows)) {
        const auto read = kReaders.at(std::size_t(key.first))(row, whole, budget);
        if (!read && read.error().code == ErrorCode::TooLarge) {
            return std::unexpected(read.error());
        }
        hasHeader = hasHeader || (read && key.first == Table::Head);
        logEntries = read && key.first == Table::Run ? key.second : logEntries; // they are numbered from 1
    }
    CaseDamage damage = whole.damage.value_or(CaseDamage());
    damage.isInFile = true;
    damage.lostHeader = damage.lostHeader || !hasHeader;
    const qsizetype namedBefore = damage.lostRecords.size();
    addLostRecords(pages->keys, whole, damage);
    // The log has no index, so it accounts for the listed rows that are neither read nor named.
    const qint64 others = 1 + whole.nodes.size() + whole.artifacts.size() + whole.fixRuns.size()
        + damage.lostRecords.size() - namedBefore;
    damage.lostLogEntries += int(std::max(logEntries, pages->listedRows - others) - whole.runs.size());
    addLostNodes(whole);
    whole.createdAt = hasHeader || whole.runs.isEmpty() ? whole.createdAt : whole.runs.first().at;
    whole.damage = damage;
    return CaseBudget::checked(std::move(whole));
}

} // namespace gordian
