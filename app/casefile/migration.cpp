// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/migration.h"

#include "casefile/casebudget.h"
#include "casefile/database/casedatabase.h"
#include "core/json.h"

namespace gordian {

namespace {

/// The first format with the current names of fix runs and probes.
constexpr int kRenamingFormat = 2;

/// A value that format 2 renamed.
struct RenamedValue {
    const char *key;
    const char *former;
    const char *current;
};
constexpr RenamedValue kRenamedValues[] = {{"probe", "cni.complaints", "cni.errors"},
                                           {"probe", "static-pods.folder", "static-pods.directory"},
                                           {"what", "anonymised", "anonymized"}};

Result<void> migrateRows(CaseDatabase &database, const QString &table)
{
    auto rows = database.run(QStringLiteral("SELECT rowid, json FROM %1 WHERE length(json) <= ?").arg(table),
                             {CaseBudget::kMaxRecordBytes});
    while (rows && rows->next()) {
        auto record = parseJsonObject(rows->value(1).toByteArray());
        if (!record || !migrateRecord(*record, database.format())) {
            continue;
        }
        QVariantList values{compactJson(*record), rows->value(0)};
        QString columns = QStringLiteral("json = ?");
        if (table == u"artifact") {
            values.prepend(textAt(*record, "probe"));
            columns.prepend(u"probe = ?, ");
        }
        // IGNORE: the probe may have run again under its current ID.
        const auto updated = database.run(
            QStringLiteral("UPDATE OR IGNORE %1 SET %2 WHERE rowid = ?").arg(table, columns), values);
        if (!updated) {
            return std::unexpected(updated.error());
        }
    }
    return rows ? Result<void>() : std::unexpected(rows.error());
}

} // namespace

const char *fixTableOf(int format)
{
    return format < kRenamingFormat ? "mending" : "fix";
}

const char *fixTagOf(int format)
{
    return format < kRenamingFormat ? "MEND" : "FIXR";
}

bool migrateRecord(Json &record, int format)
{
    if (format >= kRenamingFormat) {
        return false;
    }
    for (const auto &[key, former, current] : kRenamedValues) {
        if (textAt(record, key) == QLatin1String(former)) {
            record[key] = current;
            return true;
        }
    }
    const bool isFixRun = record.contains("remedy");
    if (isFixRun) {
        record["fix"] = textAt(record, "remedy");
        record.erase("remedy");
    }
    return isFixRun;
}

Result<void> migrateFile(CaseDatabase &database)
{
    if (database.format() == kCaseFormat) {
        return {};
    }
    static_assert(kCaseFormat == kRenamingFormat, "a new format needs its own step here");
    const QLatin1String former(fixTableOf(database.format()));
    database.begin();
    auto done =
        database.runAll({CaseDatabase::fixTableSchema(kCaseFormat),
                         QStringLiteral("CREATE TABLE IF NOT EXISTS %1 (id, json)").arg(former),
                         QStringLiteral("INSERT INTO fix SELECT id, json FROM %1 ORDER BY rowid").arg(former),
                         QStringLiteral("DROP TABLE %1").arg(former),
                         QStringLiteral("PRAGMA user_version=%1").arg(kCaseFormat)});
    for (const char *table : {"artifact", "run", "fix"}) {
        done = done.and_then([&] { return migrateRows(database, QLatin1String(table)); });
    }
    return done ? database.commit().and_then([&] { return database.checkFormat(); })
                : database.rollBack(done.error());
}

} // namespace gordian
