// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/caserecords.h"
#include "casefile/casestore.h"
#include "casefile/deflate.h"
#include "core/json.h"
#include "support/samplecase.h"

#include <QProcess>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QThread>
#include <QtEndian>
#include <QtTest>

#include <numeric>

namespace tst_casestore {

using namespace gordian;

namespace {

/// All stored data as one comparable value.
QByteArray fingerprint(const Case &whole)
{
    QByteArray all = compactJson(headerToJson(whole));
    for (const NodeRecord &node : whole.nodes) {
        all += compactJson(nodeToJson(node));
    }
    for (const Artifact &artifact : whole.artifacts) {
        all += compactJson(artifactToJson(artifact)) + artifact.output + artifact.errors;
    }
    for (const RunEntry &entry : whole.runs) {
        all += compactJson(runToJson(entry));
    }
    return all;
}

Artifact numbered(int number)
{
    Artifact artifact;
    artifact.node = QStringLiteral("n");
    artifact.probe = QStringLiteral("p.%1").arg(number);
    artifact.state = ArtifactState::Collected;
    artifact.output = QByteArray(2000, 'x') + QByteArray::number(number);
    return artifact;
}

/// Writes artifacts until killed, printing each number once stored.
int writeUntilKilled(const QString &path)
{
    auto store = CaseStore::create(path, newCase(QStringLiteral("killed")));
    for (int i = 0; store && i < 100000; ++i) {
        if (!(*store)->putArtifact(numbered(i))) {
            return 1;
        }
        printf("%d\n", i);
        fflush(stdout);
    }
    return 1;
}

/// Tampers with the file as an attacker would.
void alter(const QString &path, const QStringList &statements)
{
    {
        QSqlDatabase db = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("test"));
        db.setDatabaseName(path);
        QVERIFY(db.open());
        for (const QString &statement : statements) {
            QSqlQuery query(db);
            QVERIFY2(query.exec(statement), qPrintable(query.lastError().text()));
        }
    }
    QSqlDatabase::removeDatabase(QStringLiteral("test"));
}

const QByteArray kOldArtifact = R"({"node":"n","probe":"cni.complaints"})"; // stored name
const QByteArray kOldRun = R"({"what":"anonymised"})"; // stored name
const QByteArray kOldFixRun = R"({"id":"f","remedy":"swap-off"})"; // stored name

void verifyMigrated(const Result<Case> &read)
{
    QVERIFY2(read, read ? "" : qPrintable(read.error().detail));
    QCOMPARE(read->artifacts.size(), 1);
    QCOMPARE(read->artifacts.first().probe, u"cni.errors");
    QCOMPARE(read->runs.value(0).what, u"anonymized");
    QCOMPARE(read->fixRuns.value(0).fix, u"swap-off");
}

constexpr int kWave = 10; // artifacts

/// Collects from a node forever, printing each wave once it is in the file.
int collectUntilKilled(const QString &path)
{
    Case begun = newCase(QStringLiteral("killed"));
    begun.unfinished = true;
    auto store = CaseStore::create(path, begun);
    for (int i = 0; store; ++i) {
        if (!(*store)->putArtifact(numbered(i)) || (i % kWave == kWave - 1 && !(*store)->gather())) {
            return 1;
        }
        if (i % kWave == kWave - 1) {
            printf("%d\n", i / kWave);
            fflush(stdout);
        }
    }
    return 1;
}

QFile::Permissions nonOwnerPermissions(const QString &path)
{
    return QFile::permissions(path) & QFile::Permissions(0x0077);
}

} // namespace

class TestCaseStore : public QObject {
    Q_OBJECT

private:
    QTemporaryDir m_directory;
    QString path(const char *name) const { return m_directory.filePath(QString::fromLatin1(name)); }

private slots:
    void keepsEverything()
    {
        const Case whole = test::sampleCase();
        auto store = CaseStore::create(path("a.gordian"), whole);
        QVERIFY(store);
        QCOMPARE(fingerprint(*(*store)->load()), fingerprint(whole));
        store->reset();
        QCOMPARE(fingerprint(*CaseStore::read(path("a.gordian"))), fingerprint(whole));
        QVERIFY(!QFile::exists(path("a.gordian-wal")));
    }

    void appendsToSameFileInOrder()
    {
        Case whole = test::sampleCase();
        {
            auto created = CaseStore::create(path("b.gordian"), whole);
            QVERIFY(created);
        }
        auto store = CaseStore::open(path("b.gordian"));
        QVERIFY(store);
        whole.artifacts[2].output = "changed";
        whole.artifacts[2].sections.clear();
        whole.nodes[0].account = QStringLiteral("other");
        whole.title = QStringLiteral("renamed");
        whole.runs.append(
            {whole.createdAt, QStringLiteral("k8s"), QStringLiteral("cancel"), QStringLiteral("ok")});
        QVERIFY((*store)->putArtifact(whole.artifacts[2]));
        QVERIFY((*store)->putNode(whole.nodes[0]));
        QVERIFY((*store)->setTitle(whole.title));
        QVERIFY((*store)->addRun(whole.runs.constLast()));
        QCOMPARE(fingerprint(*(*store)->load()), fingerprint(whole));
    }

    void losesNothingWhenTheProgramIsKilled()
    {
        QProcess child;
        child.start(QCoreApplication::arguments().first(),
                    {QStringLiteral("--write-until-killed"), path("k.gordian")});
        QVERIFY(child.waitForStarted());
        QByteArray said;
        while (said.count('\n') < 50) {
            QVERIFY(child.waitForReadyRead(20000));
            said += child.readAllStandardOutput();
        }
        child.kill();
        QVERIFY(child.waitForFinished());
        said += child.readAllStandardOutput();
        const auto whole = CaseStore::read(path("k.gordian"));
        QVERIFY(whole);
        QVERIFY(whole->artifacts.size() >= said.count('\n'));
        QCOMPARE(whole->artifacts.at(49).output, numbered(49).output);
        QVERIFY(CaseStore::open(path("k.gordian")));
    }

    // Kills at any point, including mid-write: slightly later on each attempt.
    void theFileAloneHoldsEveryFinishedWave()
    {
        for (int attempt = 0; attempt < 25; ++attempt) {
            QProcess child;
            child.start(QCoreApplication::arguments().first(),
                        {QStringLiteral("--collect-until-killed"), path("w.gordian")});
            QVERIFY(child.waitForStarted());
            QByteArray said;
            while (said.count('\n') < 1 + attempt % 5) {
                QVERIFY(child.waitForReadyRead(20000));
                said += child.readAllStandardOutput();
            }
            QThread::usleep(static_cast<unsigned long>(attempt) * 397);
            child.kill();
            QVERIFY(child.waitForFinished());
            said += child.readAllStandardOutput();
            QFile::remove(path("alone.gordian"));
            QVERIFY(QFile::copy(path("w.gordian"), path("alone.gordian")));
            const auto alone = CaseStore::read(path("alone.gordian"));
            QVERIFY2(alone, alone ? "" : qPrintable(alone.error().detail));
            QVERIFY(alone->unfinished);
            QVERIFY(alone->artifacts.size() >= said.count('\n') * kWave);
            // The original is complete, and after it is opened, so is the main file on its own.
            const auto here = CaseStore::read(path("w.gordian"));
            QVERIFY(here);
            QVERIFY(here->artifacts.size() >= alone->artifacts.size());
            QCOMPARE(QFileInfo(path("w.gordian-wal")).size(), 0);
        }
    }

    // The process may be killed between renaming the file and removing the log next to it.
    void checkpointedWalChangesNothing()
    {
        {
            auto store = CaseStore::create(path("g.gordian"), newCase(QStringLiteral("g")));
            QVERIFY(store);
            for (int i = 0; i < 30; ++i) {
                QVERIFY((*store)->putArtifact(numbered(i)));
            }
            QVERIFY(QFile::copy(path("g.gordian-wal"), path("old-wal")));
            QVERIFY((*store)->gather());
            QVERIFY(QFile::copy(path("g.gordian"), path("h.gordian")));
        }
        QVERIFY(QFile::rename(path("old-wal"), path("h.gordian-wal")));
        const auto whole = CaseStore::read(path("h.gordian"));
        QVERIFY(whole);
        QCOMPARE(whole->artifacts.size(), 30);
        QCOMPARE(whole->artifacts.constLast().output, numbered(29).output);
        auto store = CaseStore::open(path("h.gordian"));
        QVERIFY(store);
        QVERIFY((*store)->putArtifact(numbered(30)));
        store->reset();
        QCOMPARE(CaseStore::read(path("h.gordian"))->artifacts.size(), 31);
    }

    void fileIsOwnerOnly()
    {
        const QString name = path("p.gordian");
        {
            QFile older(name);
            QVERIFY(older.open(QIODevice::WriteOnly));
            QVERIFY(older.setPermissions(kOwnerOnly | QFile::ReadGroup | QFile::ReadOther));
        }
        auto store = CaseStore::create(name, test::sampleCase());
        QVERIFY(store);
        QVERIFY((*store)->putArtifact(numbered(1)));
        for (const char *suffix : {"", "-wal", "-shm"}) {
            QVERIFY2(QFile::exists(name + QLatin1String(suffix)), suffix);
            QCOMPARE(nonOwnerPermissions(name + QLatin1String(suffix)), QFile::Permissions());
        }
        QVERIFY((*store)->gather());
        QCOMPARE(nonOwnerPermissions(name), QFile::Permissions());
        store->reset();
        QVERIFY(QFile::setPermissions(name, kOwnerOnly | QFile::ReadOther));
        store = CaseStore::open(name);
        QVERIFY(store);
        QVERIFY((*store)->putArtifact(numbered(2)));
        QCOMPARE(nonOwnerPermissions(name), QFile::Permissions());
    }

    void openingChangesNothing()
    {
        const QString name = path("shared.gordian");
        QVERIFY(CaseStore::create(name, test::sampleCase()));
        QVERIFY(QFile::setPermissions(name, kOwnerOnly | QFile::ReadOther));
        const auto state = [&] {
            QFile file(name);
            return std::pair(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(),
                             QFile::permissions(name));
        };
        const auto before = state();
        QVERIFY(CaseStore::open(name).value()->load());
        QVERIFY(state() == before);
    }

    void allowsSingleWriter()
    {
        auto first = CaseStore::create(path("one.gordian"), test::sampleCase());
        QVERIFY(first);
        const auto second = CaseStore::create(path("one.gordian"), newCase({}), OverwritePolicy::Anything);
        QVERIFY(!second);
        QCOMPARE(second.error().code, ErrorCode::InUse);
        QCOMPARE(CaseStore::open(path("one.gordian")).error().code, ErrorCode::InUse);
        QVERIFY(CaseStore::checkResumable(path("one.gordian"))); // this process holds it
        QCOMPARE(CaseStore::read(path("one.gordian"))->artifacts.size(), test::sampleCase().artifacts.size());
        QVERIFY((*first)->putArtifact(numbered(1)));
        first->reset();
        QVERIFY(makePrivateFile(path("one.gordian.lock"))); // owner was killed before writing its name
        const auto later = CaseStore::open(path("one.gordian"));
        QVERIFY(later);
        QCOMPARE((*later)->load()->artifacts.size(), test::sampleCase().artifacts.size() + 1);
    }

    void preservesOtherUsersFile()
    {
        QFile notes(path("notes"));
        QVERIFY(notes.open(QIODevice::ReadWrite));
        notes.write("mine");
        notes.close();
        QCOMPARE(CaseStore::create(path("notes"), newCase({})).error().code, ErrorCode::UnrelatedFile);
        QVERIFY(notes.open(QIODevice::ReadOnly));
        QCOMPARE(notes.readAll(), QByteArray("mine"));
        QVERIFY(CaseStore::create(path("notes"), newCase({}), OverwritePolicy::Anything));
        QVERIFY(CaseStore::create(path("notes"), newCase({})));
    }

    void onlyEvidenceReplacesEvidence()
    {
        const QString file = path("evidence.gordian");
        const Case before = test::sampleCase();
        QVERIFY(CaseStore::create(file, before));
        {
            auto empty = CaseStore::create(file, newCase(QStringLiteral("later")));
            QVERIFY(empty);
            NodeRecord unreached;
            unreached.node.id = QStringLiteral("n");
            QVERIFY((*empty)->putNode(unreached));
            QVERIFY((*empty)->setUnfinished(false));
            QVERIFY((*empty)->gather());
            QCOMPARE((*empty)->load()->nodes.size(), 1);
        }
        QCOMPARE(fingerprint(*CaseStore::read(file)), fingerprint(before));
        {
            auto fresh = CaseStore::create(file, newCase(QStringLiteral("later")));
            QVERIFY(fresh);
            QVERIFY((*fresh)->setTitle(QStringLiteral("latest")));
            QVERIFY((*fresh)->putArtifact(numbered(1)));
            QCOMPARE(CaseStore::read(file)->artifacts.size(), 1); // at once, not at the end
            QVERIFY((*fresh)->putArtifact(numbered(2)));
        }
        const auto after = CaseStore::read(file);
        QVERIFY(after);
        QCOMPARE(after->artifacts.size(), 2);
        QCOMPARE(after->title, QStringLiteral("latest"));
        QVERIFY(CaseStore::create(file, newCase({}), OverwritePolicy::Anything)); // the user chose this file
        QVERIFY(CaseStore::read(file)->artifacts.isEmpty());
    }

    void rejectsUnexpectedSchema_data()
    {
        QTest::addColumn<QStringList>("statements");
        const QString endless = QStringLiteral(" AS WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x+1 "
                                               "FROM c) SELECT x AS id, '{\"id\":\"a\"}' AS "
                                               "json FROM c");
        for (const char *table : {"head", "node", "run", "fix"}) {
            const QString name = QString::fromLatin1(table);
            QTest::newRow(table) << QStringList{QStringLiteral("DROP TABLE ") + name,
                                                QStringLiteral("CREATE VIEW ") + name + endless};
        }
        QTest::newRow("a view beside the tables") << QStringList{QStringLiteral("CREATE VIEW v") + endless};
        QTest::newRow("a trigger") << QStringList{
            QStringLiteral("CREATE TRIGGER t AFTER INSERT ON run BEGIN DELETE FROM artifact; END")};
        QTest::newRow("a computed column") << QStringList{
            QStringLiteral("DROP TABLE run"),
            QStringLiteral("CREATE TABLE run (id INTEGER PRIMARY KEY, json BLOB AS (zeroblob(99999999)))")};
        QTest::newRow("a virtual table")
            << QStringList{QStringLiteral("DROP TABLE run"),
                           QStringLiteral("CREATE VIRTUAL TABLE run USING fts5(id, json)")};
        QTest::newRow("an index over an expression")
            << QStringList{QStringLiteral("CREATE INDEX i ON run (length(json))")};
        QTest::newRow("a foreign table") << QStringList{QStringLiteral("CREATE TABLE more (a)")};
        QTest::newRow("a table is missing") << QStringList{QStringLiteral("DROP TABLE run")};
        QTest::newRow("the fixes are missing") << QStringList{QStringLiteral("DROP TABLE fix")};
    }

    void rejectsUnexpectedSchema()
    {
        QFETCH(QStringList, statements);
        QVERIFY(CaseStore::create(path("evil.gordian"), test::sampleCase(), OverwritePolicy::Anything));
        alter(path("evil.gordian"), statements);
        const auto read = CaseStore::read(path("evil.gordian"));
        QVERIFY(!read);
        QCOMPARE(read.error().code, ErrorCode::Malformed);
        QVERIFY(!read.error().detail.isEmpty());
        QCOMPARE(CaseStore::open(path("evil.gordian")).error().code, ErrorCode::Malformed);
    }

    // A crafted journal next to the case that would delete this file on replay.
    void aJournalFromOutsideDeletesNothing()
    {
        const QString victim = path("victim");
        QVERIFY(makePrivateFile(victim));
        QVERIFY(CaseStore::create(path("j.gordian"), test::sampleCase()));
        const QByteArray name = QFile::encodeName(victim);
        const QByteArray magic = QByteArray::fromHex("d9d505f920a163d7");
        const auto number = [](quint32 value) {
            const quint32 swapped = qToBigEndian(value);
            return QByteArray(reinterpret_cast<const char *>(&swapped), sizeof swapped);
        };
        constexpr quint32 page = 4096;
        const quint32 sum = std::accumulate(name.cbegin(), name.cend(), quint32(0),
                                            [](quint32 all, char each) { return all + quint32(int(each)); });
        QByteArray journal = magic + number(0) + number(0)
            + number(quint32(QFileInfo(path("j.gordian")).size() / page)) + number(512) + number(page);
        journal = journal.leftJustified(512, '\0') + number(0x40000000 / page + 1) + name
            + number(quint32(name.size())) + number(sum) + magic;
        for (const bool toRead : {true, false}) {
            QFile file(path("j.gordian-journal"));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(journal);
            file.close();
            QVERIFY(toRead ? CaseStore::read(path("j.gordian")).has_value()
                           : CaseStore::open(path("j.gordian")).has_value());
            QVERIFY(QFile::exists(victim));
        }
    }

    void skipsOversizedCompressedData()
    {
        Case whole = test::sampleCase();
        const qsizetype honest = whole.artifacts.size();
        QVERIFY(CaseStore::create(path("bomb.gordian"), whole, OverwritePolicy::Anything));
        // A third of a megabyte that unpacks to 300 MB, ten times.
        const QByteArray zeroes = deflated(QByteArray(300'000'000, '\0'), 6).toHex();
        alter(path("bomb.gordian"),
              {QStringLiteral(
                   "WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x+1 FROM c LIMIT 10) INSERT INTO "
                   "artifact SELECT 'n', x, '{\"node\":\"n\",\"probe\":\"' || x || "
                   "'\",\"state\":\"collected\"}', x'%1', x'%2' FROM c")
                   .arg(QString::fromLatin1(zeroes), QString::fromLatin1(deflated({}, 1).toHex()))});
        const auto read = CaseStore::read(path("bomb.gordian"));
        QVERIFY2(read, read ? "" : qPrintable(read.error().detail));
        QCOMPARE(read->artifacts.size(), honest + 10);
        QCOMPARE(read->artifacts.first().output, whole.artifacts.first().output);
        for (qsizetype i = honest; i < read->artifacts.size(); ++i) {
            QCOMPARE(read->artifacts.at(i).state, ArtifactState::NotCollected);
            QCOMPARE(read->artifacts.at(i).note, QStringLiteral("too-large-to-read"));
        }
    }

    void outputOverDeclaredSizeIsCorrupt()
    {
        const Case whole = test::sampleCase();
        QVERIFY(CaseStore::create(path("long.gordian"), whole, OverwritePolicy::Anything));
        const QByteArray longer = deflated(QByteArray(12'000'000, 'a'), 6).toHex();
        alter(path("long.gordian"),
              {QStringLiteral("UPDATE artifact SET output = x'%1' WHERE rowid = 1")
                   .arg(QString::fromLatin1(longer))});
        const Case rest = CaseStore::read(path("long.gordian")).value();
        const Artifact &forged = whole.artifacts.first();
        QCOMPARE(rest.damage.value().lostOutputs, {forged.node + QStringLiteral(": ") + forged.probe});
        QCOMPARE(rest.artifact(forged.node, forged.probe)->output, QByteArray());
    }

    void reportsTruncation_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const QByteArray data = packCase(test::sampleCase()).toBase64();
        const QByteArray page = "<!DOCTYPE html>\n<meta name=\"generator\" content=\"Gordian 1\"/>";
        QTest::newRow("a page without its case") << page + "<p>";
        QTest::newRow("a page in the middle of its case")
            << page + "<script type=\"application/vnd.gordian.case\">" + data.left(data.size() / 2);
        QTest::newRow("an export without its case")
            << QByteArray("{\n    \"appliedFixes\": [],\n    \"case\": {\"data\": \"") + data;
        QTest::newRow("an export in the middle")
            << QByteArray("{\"schema\": \"gordian.report/1\", \"case\": {\"data\": \"") + data;
        QVERIFY(CaseStore::create(path("whole.gordian"), test::sampleCase(), OverwritePolicy::Anything));
        QFile file(path("whole.gordian"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QTest::newRow("a case") << file.read(file.size() / 2);
    }

    void reportsTruncation()
    {
        QFETCH(QByteArray, bytes);
        QFile file(path("cut"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(bytes);
        file.close();
        const auto read = CaseStore::read(path("cut"));
        QVERIFY(!read);
        QCOMPARE(read.error().context.value(QStringLiteral("bound")), QStringLiteral("cut"));
    }

    void moreNodesThanAClusterHasAreRefused()
    {
        QVERIFY(CaseStore::create(path("many.gordian"), test::sampleCase(), OverwritePolicy::Anything));
        alter(path("many.gordian"),
              {QStringLiteral(
                  "WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x+1 FROM c LIMIT 6000) INSERT INTO "
                  "node SELECT x, '{\"id\":\"' || x || '\"}' FROM c")});
        const auto read = CaseStore::read(path("many.gordian"));
        QVERIFY(!read);
        QCOMPARE(read.error().code, ErrorCode::TooLarge);
        QCOMPARE(read.error().context.value(QStringLiteral("bound")), QStringLiteral("nodes"));
        QCOMPARE(read.error().context.value(QStringLiteral("path")), path("many.gordian"));
    }

    void rejectsOversizedRecord()
    {
        for (const char *table : {"head", "node", "run"}) {
            QVERIFY(CaseStore::create(path("long.gordian"), test::sampleCase(), OverwritePolicy::Anything));
            alter(path("long.gordian"),
                  {QStringLiteral("UPDATE %1 SET json = zeroblob(33554433) WHERE rowid = 1")
                       .arg(QLatin1String(table))});
            const auto read = CaseStore::read(path("long.gordian"));
            QVERIFY2(!read, table);
            QCOMPARE(read.error().code, ErrorCode::TooLarge);
            QCOMPARE(read.error().context.value(QStringLiteral("bound")), QStringLiteral("bytes"));
        }
    }

    void refusesWhatItCannotOpen_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("code");
        QTest::newRow("an empty file") << QByteArray() << int(ErrorCode::NotAGordianFile);
        QTest::newRow("unrelated web page") << QByteArray("<html></html>") << int(ErrorCode::NotAGordianFile);
        QTest::newRow("unrelated JSON") << QByteArray("{\"a\":1}") << int(ErrorCode::NotAGordianFile);
        QTest::newRow("unrelated JSON, cut off") << QByteArray("{\"a\":") << int(ErrorCode::NotAGordianFile);
        QTest::newRow("an export that was cut off")
            << QByteArray("{\"schema\": \"gordian.report/1\", \"a\":") << int(ErrorCode::Malformed);
        QTest::newRow("a database cut in its header")
            << QByteArray("SQLite format 3\0\x10", 17) << int(ErrorCode::NotAGordianFile);
        QTest::newRow("a page whose case is not base64")
            << QByteArray("<script type=\"application/vnd.gordian.case\">%%%</script>")
            << int(ErrorCode::Malformed);
    }

    void refusesWhatItCannotOpen()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(int, code);
        QFile file(path("odd"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(bytes);
        file.close();
        const auto read = CaseStore::read(path("odd"));
        QVERIFY(!read);
        QCOMPARE(int(read.error().code), code);
    }

    void detectsNewerFormatAndForeignDatabase()
    {
        {
            auto created = CaseStore::create(path("later.gordian"), test::sampleCase());
            QVERIFY(created);
        }
        alter(path("later.gordian"), {QStringLiteral("PRAGMA user_version=9")});
        const auto later = CaseStore::read(path("later.gordian"));
        QCOMPARE(int(later.error().code), int(ErrorCode::NewerFormat));
        QCOMPARE(later.error().context.value(QStringLiteral("version")), QStringLiteral("9"));
        alter(path("later.gordian"), {QStringLiteral("PRAGMA application_id=1")});
        QCOMPARE(int(CaseStore::open(path("later.gordian")).error().code), int(ErrorCode::NotAGordianFile));
    }

    void migratesFormat1FileOnlyWhenWriting()
    {
        const QString name = path("old.gordian");
        Case whole = newCase({});
        whole.artifacts = {numbered(1)};
        QVERIFY(CaseStore::create(name, whole));
        const QString table = QStringLiteral("mending"); // stored name
        const QString probe = QStringLiteral("cni.complaints"); // stored name
        alter(name,
              {QStringLiteral("PRAGMA user_version=1"), QStringLiteral("DROP TABLE fix"),
               QStringLiteral("CREATE TABLE %1 (id TEXT PRIMARY KEY, json BLOB NOT NULL)").arg(table),
               QStringLiteral("INSERT INTO %1 VALUES ('f', '%2')").arg(table, QLatin1String(kOldFixRun)),
               QStringLiteral("INSERT INTO run (json) VALUES ('%1')").arg(QLatin1String(kOldRun)),
               QStringLiteral("UPDATE artifact SET probe = '%1', json = '%2'")
                   .arg(probe, QLatin1String(kOldArtifact))});
        const auto bytes = [&] {
            QFile file(name);
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        const QByteArray before = bytes();
        verifyMigrated(CaseStore::read(name));
        verifyMigrated(CaseStore::open(name).value()->load());
        QVERIFY(bytes() == before);

        QVERIFY(CaseStore::open(name).value()->setTitle(QStringLiteral("later")));
        verifyMigrated(CaseStore::read(name));
        Artifact again = numbered(2);
        again.probe = QStringLiteral("cni.errors");
        QVERIFY(CaseStore::open(name).value()->putArtifact(again));
        verifyMigrated(CaseStore::read(name));
        QCOMPARE(CaseStore::read(name)->artifacts.first().output, again.output);
    }

    void migratesFormat1PackedCase()
    {
        const auto length = [](const QByteArray &bytes) {
            return QByteArray::fromHex(QByteArray::number(bytes.size(), 16).rightJustified(16, '0'));
        };
        const auto record = [&](const char *tag, const QByteArray &json) {
            return tag + length(json) + json;
        };
        QByteArray contents = record("HEAD", "{}") + record("ARTI", kOldArtifact) + record("RUNE", kOldRun);
        contents += record("MEND", kOldFixRun); // stored name
        verifyMigrated(unpackCase("GORDCAS\n" + QByteArray::fromHex("00000001") + length(contents)
                                  + QCryptographicHash::hash(contents, QCryptographicHash::Sha256)
                                  + deflated(contents, 1)));
    }

    void reportsWriteErrors()
    {
        QCOMPARE(int(CaseStore::create(QStringLiteral("/proc/none/a.gordian"), Case{}).error().code),
                 int(ErrorCode::FileNotWritable));
        QCOMPARE(int(CaseStore::open(path("none.gordian")).error().code), int(ErrorCode::FileNotFound));
    }

    void packsAndUnpacks()
    {
        const Case whole = test::sampleCase();
        const QByteArray packed = packCase(whole);
        QCOMPARE(fingerprint(*unpackCase(packed)), fingerprint(whole));
        QCOMPARE(packCase(whole), packed);
    }

    void noticesEveryDamagedByte()
    {
        const QByteArray packed = packCase(test::sampleCase());
        for (qsizetype at = 0; at < packed.size(); at += 1 + packed.size() / 400) {
            QByteArray damaged = packed;
            damaged[at] = static_cast<char>(damaged.at(at) ^ 0x20);
            // Flipping a bit that the compression ignores may leave the result unchanged.
            const auto read = unpackCase(damaged);
            QVERIFY2(!read || packCase(*read) == packed, qPrintable(QString::number(at)));
        }
        QVERIFY(!unpackCase(packed.chopped(1)));
        QVERIFY(!unpackCase(packed + 'x'));
    }

    void stopsUnpackingABomb()
    {
        const QByteArray bomb = deflated(QByteArray(64 * 1024 * 1024, '\0'), 9);
        QCOMPARE(int(inflated(bomb, 1024 * 1024).error().code), int(ErrorCode::TooLarge));
        QByteArray packed = packCase(Case{});
        packed.truncate(52);
        QVERIFY(!unpackCase(packed + bomb)); // the frame declares the size limit
    }

    void keepsNoSecret()
    {
        const Case whole = test::sampleCase();
        const Json json = nodeToJson(whole.nodes.constFirst());
        for (const auto &member : jsonMembers(json)) {
            const QString key = QString::fromStdString(member.first);
            QVERIFY2(!key.contains(QLatin1String("password"), Qt::CaseInsensitive), qPrintable(key));
        }
    }
};

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    if (app.arguments().value(1) == QLatin1String("--write-until-killed")) {
        return writeUntilKilled(app.arguments().value(2));
    }
    if (app.arguments().value(1) == QLatin1String("--collect-until-killed")) {
        return collectUntilKilled(app.arguments().value(2));
    }
    TestCaseStore test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace tst_casestore

#include "tst_casestore.moc"
