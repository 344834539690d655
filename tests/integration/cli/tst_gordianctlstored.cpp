// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the user has stored outlasts overwriting, damage and upgrades. The files are those that 1.0.0 wrote.

#include "casefile/casestore.h"
#include "gordianctlrun.h"
#include "session/clusters/clusterstore.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QTest>

#include <filesystem>

namespace tst_gordianctlstored {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const auto kClusters = u".local/share/gordian/gordian/clusters"_s;
const auto kStoredNotes = u"Checkout was down for 40 minutes.\nПозвонить дежурному."_s;
const auto kLogLine = "kubelet[1]: E0101 00:00:00.000000 1 run.go:72] \"command failed\" err=\"%1\"\n"_ba;

} // namespace

class TestGordianctlStored : public QObject {
    Q_OBJECT

    std::unique_ptr<Gordianctl> m_cli;
    QString m_clusterFile;

    RunResult run(const QString &line) const { return m_cli->run(line.split(u' ')); }
    Case caseIn(const QString &name) const { return CaseStore::read(m_cli->path(name)).value_or(Case()); }
    QStringList keptFiles(const QString &directory = {}) const
    {
        return QDir(m_cli->path(directory)).entryList({u"*.kept-*"_s});
    }
    void zero(const QString &name, qsizetype at, qsizetype count) const
    {
        m_cli->write(name, m_cli->contents(name).replace(at, count, QByteArray(count, '\0')));
    }

private slots:
    void init()
    {
        m_cli = std::make_unique<Gordianctl>();
        const QDir stored(inSources("tests/data/stored/1.0.0"));
        QVERIFY(QFile::copy(stored.filePath(u"notes.gordian"_s), m_cli->path(u"c.gordian"_s)));
        QVERIFY(QDir().mkpath(m_cli->path(kClusters)));
        std::filesystem::copy(stored.filePath(u"clusters"_s).toStdString(),
                              m_cli->path(kClusters).toStdString(), std::filesystem::copy_options::recursive);
        m_clusterFile = kClusters + u'/' + QDir(m_cli->path(kClusters)).entryList({u"*.json"_s}).value(0);
        m_cli->write(u"output.txt"_s, QByteArray(kLogLine).replace("%1", "first addition"));
    }

    void theStoredCaseOpensWhole()
    {
        const Case stored = caseIn(u"c.gordian"_s);
        QCOMPARE(stored.gordianVersion, u"1.0.0");
        QCOMPARE(stored.notes, kStoredNotes);
        QCOMPARE(stored.nodes.size(), 1);
        QCOMPARE(stored.artifacts.size(), 114);
        QCOMPARE(stored.runs.size(), 3);
        QVERIFY(!stored.damage);
        const RunResult report = run(u"report c.gordian --markdown -"_s);
        QVERIFY2(report.out.contains("SystemdCgroup") && report.out.contains("down for 40 minutes"),
                 report.all());
    }

    void theStoredClusterOpensWhole()
    {
        const ClusterStore store(m_cli->path(kClusters));
        const SavedCluster cluster = store.find(u"prod"_s).value();
        QVERIFY(!cluster.isDamaged);
        QCOMPARE(cluster.nodes.size(), 1);
        QCOMPARE(cluster.history.size(), 3);
        QCOMPARE(cluster.history.first().health, Health::Failed);
        QCOMPARE(cluster.schedule.minutes, 360);
        QCOMPARE(cluster.schedule.silences.size(), 2);
        QCOMPARE(cluster.schedule.silences.first().reason, u"new disks are ordered");
        QVERIFY(!cluster.lastKnown.nodes.value(0).groups.isEmpty());
        const SnapshotStore snapshots = store.snapshots(cluster.id);
        QVERIFY(!snapshots.baseline().value().nodes.value(0).groups.isEmpty());
        for (const ClusterCheck &check : cluster.history) {
            QCOMPARE(snapshots.ofCheck(check.snapshot.time).value().time, check.snapshot.time);
        }
        const RunResult listed = run(u"clusters list"_s);
        QVERIFY2(listed.code == 0 && listed.err.isEmpty(), listed.all());
    }

    void anotherCaseIsKept_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("at");
        QTest::addColumn<QByteArray>("patch");
        const QString triage = u"triage output.txt"_s;
        QTest::newRow("pasted text") << triage << 0 << QByteArray();
        QTest::newRow("a live diagnosis") << u"diagnose --demo"_s << 0 << QByteArray();
        QTest::newRow("a recording") << u"diagnose --demo-healthy"_s << 0 << QByteArray();
        QTest::newRow("a newer format") << triage << 63 << "\x09"_ba;
        QTest::newRow("a lost header") << triage << 0 << QByteArray(600, '\0');
        QTest::newRow("damaged, and continued")
            << u"triage c.gordian output.txt"_s << 40960 << QByteArray(600, '\0');
    }

    void anotherCaseIsKept()
    {
        QFETCH(QString, command);
        QFETCH(int, at);
        QFETCH(QByteArray, patch);
        const QByteArray before = m_cli->contents(u"c.gordian"_s).replace(at, patch.size(), patch);
        m_cli->write(u"c.gordian"_s, before);
        const RunResult result = run(command + u" --case c.gordian"_s);
        QVERIFY2(result.err.contains("c.kept-1.gordian"), result.all());
        QCOMPARE(keptFiles(), {u"c.kept-1.gordian"_s});
        QVERIFY(m_cli->contents(u"c.kept-1.gordian"_s) == before);
        QVERIFY(m_cli->contents(u"c.gordian"_s) != before && containsEvidence(caseIn(u"c.gordian"_s)));
    }

    void aCopyThatHasGrownApartIsKept()
    {
        QVERIFY(QFile::copy(m_cli->path(u"c.gordian"_s), m_cli->path(u"copy.gordian"_s)));
        run(u"report copy.gordian --case c.gordian"_s);
        run(u"triage c.gordian output.txt --case c.gordian"_s);
        QCOMPARE(keptFiles(), QStringList());
        const QByteArray extended = m_cli->contents(u"c.gordian"_s);
        run(u"report copy.gordian --case c.gordian"_s);
        QVERIFY(m_cli->contents(u"c.kept-1.gordian"_s) == extended);
    }

    // The first one waits for its text with the case already read.
    void simultaneousAdditionsAreBothKept()
    {
        const auto first = m_cli->start({}, u"triage c.gordian - --case c.gordian"_s.split(u' '));
        first->write(QByteArray(kLogLine).replace("%1", "second addition").repeated(2000));
        while (first->bytesToWrite() > 0) { // more than a pipe holds
            QVERIFY(first->waitForBytesWritten(60'000));
        }
        const auto second = m_cli->start({}, u"triage c.gordian output.txt --case c.gordian"_s.split(u' '));
        second->waitForFinished(8000); // only without a lock
        first->closeWriteChannel();
        QVERIFY(first->waitForFinished(120'000));
        QVERIFY(second->state() == QProcess::NotRunning || second->waitForFinished(120'000));
        QByteArray all;
        for (const Artifact &artifact : caseIn(u"c.gordian"_s).artifacts) {
            all += artifact.output;
        }
        QVERIFY(all.contains("second addition"));
        QVERIFY2(all.contains("first addition"), second->readAllStandardError());
        QCOMPARE(keptFiles(), QStringList());
    }

    void anEditedReportIsKept()
    {
        const QString outputs = u" --markdown r.md --html r.html --json r.json --pdf r.pdf"_s;
        run(u"triage output.txt"_s + outputs);
        run(u"report c.gordian"_s + outputs);
        QCOMPARE(keptFiles(), QStringList());
        QMap<QString, QByteArray> edited;
        for (const QString &type : {u"md"_s, u"html"_s, u"json"_s, u"pdf"_s}) {
            edited[type] = m_cli->contents(u"r."_s + type);
            edited[type].insert(type == u"md" ? 100 : edited[type].size(), "\nLessons learned\n");
            m_cli->write(u"r."_s + type, edited[type]);
        }
        const RunResult result = run(u"report c.gordian"_s + outputs);
        for (const auto &[type, bytes] : edited.asKeyValueRange()) {
            QVERIFY2(result.err.contains(QByteArray("r.kept-1." + type.toUtf8())), result.all());
            QVERIFY(m_cli->contents(u"r.kept-1."_s + type) == bytes);
            QVERIFY(!m_cli->contents(u"r."_s + type).contains("Lessons learned"));
        }
    }

    void notesAreStoredAsTypedAndFilteredOnExport()
    {
        const QString typed =
            u"Secret: db-credentials has the wrong key name\npassword=hunter2hunter2\nCall Ann\n"
            "**Password:** hunter2a\n`token`: hunter2b\n__password__: hunter2c\nGrafana password - hunter2d"_s;
        QVERIFY(CaseStore::open(m_cli->path(u"c.gordian"_s)).value()->setNotes(typed));
        run(u"triage c.gordian output.txt --case c.gordian"_s);
        QCOMPARE(caseIn(u"c.gordian"_s).notes, typed);
        for (const QString &option : {u"--embed-case"_s, u"--embed-case --anonymize"_s}) {
            run(u"report c.gordian --markdown r.md --html r.html --json r.json --brief r.txt "_s + option);
            for (const QString &name : {u"r.md"_s, u"r.html"_s, u"r.json"_s}) {
                QVERIFY(m_cli->contents(name).contains("Call Ann"));
                QVERIFY2(!m_cli->contents(name).contains("hunter2"), qPrintable(name));
            }
            const QByteArray brief = m_cli->contents(u"r.txt"_s);
            QVERIFY(!brief.isEmpty() && !brief.contains("hunter2"));
            QVERIFY(QFile::remove(m_cli->path(u"r.txt"_s)));
            for (const QString &name : {u"r.html"_s, u"r.json"_s}) {
                QVERIFY(caseIn(name).notes.contains(u"Call Ann") && !caseIn(name).notes.contains(u"hunter2"));
            }
        }
    }

    void aDamagedCaseGivesNoAllClear()
    {
        QCOMPARE(run(u"diagnose --demo-healthy --case h.gordian"_s).code, 0);
        // The fault might have been anywhere, so even a record that no check reads counts.
        zero(u"h.gordian"_s, m_cli->contents(u"h.gordian"_s).indexOf(R"("what":"connect")"), 8);
        for (const QString &line : {u"report h.gordian --case again.gordian --embed-case --html r.html"_s,
                                    u"report again.gordian"_s, u"report r.html"_s}) {
            const RunResult result = run(line);
            QVERIFY2(result.code == 5 && result.out.contains("damaged. Lost: audit log entries (1)"),
                     result.all());
        }
    }

    void anUnknownFieldLosesNoCheck()
    {
        const QByteArray history = run(u"clusters history prod"_s).out;
        m_cli->write(m_clusterFile,
                     m_cli->contents(m_clusterFile).replace("\"hasData\"", R"("later":[1],"hasData")"));
        const RunResult result = run(u"clusters history prod"_s);
        QVERIFY2(result.code == 0 && result.out == history, result.all());
    }

    void aDamagedCheckLosesOnlyItself_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::newRow("a mistyped value") << R"("hasData":true)"_ba
                                          << R"("hasData":"yes")"_ba;
        QTest::newRow("zeros within it") << R"("hasData":true)"_ba << QByteArray(14, '\0');
        QTest::newRow("zeros at its beginning") << R"(:[{"changeCount")"_ba << QByteArray(16, '\0');
    }

    void aDamagedCheckLosesOnlyItself()
    {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, to);
        const QByteArray history = run(u"clusters history prod"_s).out;
        QByteArray damaged = m_cli->contents(m_clusterFile);
        m_cli->write(m_clusterFile, damaged.replace(damaged.indexOf(from), from.size(), to));
        const RunResult listed = run(u"clusters list"_s);
        QVERIFY2(listed.out.startsWith("prod: Damaged record") && listed.err.contains("prod is damaged"),
                 listed.all());
        QCOMPARE(run(u"clusters schedule prod --every 1h"_s).code, 0);
        QVERIFY(m_cli->contents(kClusters + u'/' + keptFiles(kClusters).value(0)) == damaged);
        const QByteArray rest = run(u"clusters history prod"_s).out;
        QCOMPARE(rest.count("UTC: "), 3);
        QVERIFY2(history.endsWith(rest.mid(rest.indexOf("\n20"))), rest);
        QCOMPARE(run(u"clusters list"_s).out.count("prod: "), 1);
    }

    void zerosAnywhereBeforeTheNodesLoseNoSilence()
    {
        const ClusterStore store(m_cli->path(kClusters));
        const SavedCluster whole = store.find(u"prod"_s).value();
        const QByteArray intact = m_cli->contents(m_clusterFile);
        for (qsizetype at = 0; at + 600 <= intact.indexOf(R"("name":"prod")"); at += 97) {
            m_cli->write(m_clusterFile, intact);
            zero(m_clusterFile, at, 600);
            const auto rest = store.find(u"prod"_s);
            QVERIFY2(rest && rest->isDamaged, QByteArray::number(at));
            QVERIFY(rest->schedule.silences == whole.schedule.silences);
            const ClusterCheck latest = rest->history.value(0);
            QVERIFY2(latest.summary == damagedCheck({}).summary
                         || latest.snapshot.time == whole.history.first().snapshot.time,
                     QByteArray::number(at));
        }
    }

    void anUnreadableClusterIsExportedAndCanBeRemoved_data()
    {
        QTest::addColumn<bool>("isEmptied");
        QTest::newRow("it is cut off within its nodes") << false;
        QTest::newRow("it is empty") << true;
    }

    void anUnreadableClusterIsExportedAndCanBeRemoved()
    {
        QFETCH(bool, isEmptied);
        if (isEmptied) {
            QCOMPARE(run(u"clusters schedule prod --every 1h"_s).code, 0);
        }
        const QByteArray intact = m_cli->contents(m_clusterFile);
        m_cli->write(m_clusterFile, intact.first(isEmptied ? 0 : intact.lastIndexOf(R"("nodes":[)") + 12));
        for (const QString &names : {QString(), u" prod"_s}) {
            m_cli->write(u"m.prom"_s, "gordian_cluster_healthy{cluster=\"prod\"} 1\n");
            QCOMPARE(run(u"clusters check --textfile m.prom"_s + names).code, 1);
            QVERIFY(m_cli->contents(u"m.prom"_s).contains("gordian_cluster_healthy{cluster=\"prod\"} 0\n"));
        }
        QCOMPARE(run(u"clusters remove prod"_s).code, 0);
        QCOMPARE(QDir(m_cli->path(kClusters)).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 {u"lock"_s});
    }

    void aDamagedBaselineIsNamed()
    {
        const ClusterStore store(m_cli->path(kClusters));
        const QString id = store.find(u"prod"_s).value().id;
        zero(u"%1/%2.snapshots/baseline.json.z"_s.arg(kClusters, id), 20, 100);
        const QString warning = Phrases(u"en"_s).error(store.snapshots(id).baseline().error());
        QVERIFY2(warning.contains(u"baseline.json.z is damaged"), qPrintable(warning));
    }
};

QTEST_GUILESS_MAIN(TestGordianctlStored)

} // namespace tst_gordianctlstored

#include "tst_gordianctlstored.moc"
