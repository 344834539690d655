// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the real binary's input and output paths: existing files, unwritable paths and closed streams.

#include "gordianctlrun.h"
#include "support/skip.h"

#include <QFile>
#include <QTest>

#include <sys/stat.h>
#include <unistd.h>

namespace tst_gordianctlpaths {

class TestGordianctlPaths : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void unreachableNodeLosesNoEvidence();
    void preservesFilesNextToCase();
    void anotherAccountsLinkIsNotFollowed();
    void preservesOtherUsersResults_data();
    void preservesOtherUsersResults();
    void neverTruncatesCommands();
    void closedStreamsAreNotReused_data();
    void closedStreamsAreNotReused();
    void dashPrintsReportToStdout_data();
    void dashPrintsReportToStdout();
    void checksPathsBeforeConnecting_data();
    void checksPathsBeforeConnecting();
    void errorsAreActionable_data();
    void errorsAreActionable();

private:
    Gordianctl m_home;
};

void TestGordianctlPaths::initTestCase()
{
    const RunResult demo = m_home.run({QStringLiteral("diagnose"), QStringLiteral("--demo"),
                                       QStringLiteral("--case"), QStringLiteral("keep.gordian")});
    QVERIFY2(demo.code == 3, demo.all());
}

void TestGordianctlPaths::unreachableNodeLosesNoEvidence()
{
    const QStringList report{QStringLiteral("report"), QStringLiteral("keep.gordian")};
    const RunResult before = m_home.run(report);
    QVERIFY2(before.code == 3, before.all());
    const QStringList unreachable{QStringLiteral("diagnose"), QStringLiteral("127.0.0.1:1"),
                                  QStringLiteral("--case")};
    const RunResult run = m_home.run(unreachable + QStringList{QStringLiteral("keep.gordian")});
    QVERIFY2(run.code == 2 && run.err.contains("keep.gordian is unchanged"), run.all());
    QCOMPARE(m_home.run(report).all(), before.all());
    // With no existing file, even a failed run is saved.
    const RunResult fresh = m_home.run(unreachable + QStringList{QStringLiteral("new.gordian")});
    QVERIFY2(fresh.code == 2 && !fresh.err.contains("unchanged"), fresh.all());
    QVERIFY(QFile::exists(m_home.path(QStringLiteral("new.gordian"))));
}

void TestGordianctlPaths::preservesFilesNextToCase()
{
    for (const char *suffix : {".lock", "-wal", "-shm", "-journal"}) {
        const QString beside = QLatin1String("notes") + QLatin1String(suffix);
        m_home.write(beside, "kubelet: my notes\n");
        const RunResult run = m_home.run({QStringLiteral("triage"), beside, QStringLiteral("--case=notes")});
        QVERIFY2(run.code == 1 && run.err.contains(beside.toUtf8()), run.all());
        QCOMPARE(m_home.contents(beside), QByteArray("kubelet: my notes\n"));
        QVERIFY(QFile::remove(m_home.path(beside)));
    }
}

void TestGordianctlPaths::anotherAccountsLinkIsNotFollowed()
{
    const QString link = m_home.path(QStringLiteral("open/out"));
    const QString target = m_home.path(QStringLiteral("target"));
    QVERIFY(::mkdir(qPrintable(m_home.path(QStringLiteral("open"))), 0700) == 0
            && ::chmod(qPrintable(m_home.path(QStringLiteral("open"))), 01777) == 0);
    QVERIFY(QFile::link(target, link));
    if (::lchown(qPrintable(link), 4711, 4711) != 0) {
        SKIP_OR_FAIL("only root can make another account's link");
    }
    for (const char *option : {"--html", "--log"}) {
        const RunResult run = m_home.run(
            {QStringLiteral("report"), QStringLiteral("keep.gordian"), QLatin1String(option), link});
        QVERIFY2(run.code == 1 && !QFile::exists(target), run.all());
    }
}

void TestGordianctlPaths::preservesOtherUsersResults_data()
{
    QTest::addColumn<int>("directoryOwner");
    QTest::addColumn<int>("directoryMode");
    QTest::addColumn<bool>("stay");
    QTest::newRow("a team's directory") << 4711 << 02775 << true;
    QTest::newRow("our own directory") << 0 << 0755 << true;
    QTest::newRow("the home of the sudo user") << 4711 << 0755 << false;
}

void TestGordianctlPaths::preservesOtherUsersResults()
{
    QFETCH(int, directoryOwner);
    QFETCH(int, directoryMode);
    QFETCH(bool, stay);
    if (::geteuid() != 0) {
        SKIP_OR_FAIL("only root can make another account's file");
    }
    const QString directory = m_home.path(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(::mkdir(qPrintable(directory), 0700) == 0
            && ::chown(qPrintable(directory), uid_t(directoryOwner), 0) == 0
            && ::chmod(qPrintable(directory), mode_t(directoryMode)) == 0);
    for (const char *option : {"--markdown", "--case"}) {
        const QString path = directory + QStringLiteral("/out") + QLatin1String(option);
        const QStringList write{QStringLiteral("report"), QStringLiteral("keep.gordian"),
                                QLatin1String(option), path};
        QCOMPARE(m_home.run(write).code, 3);
        QCOMPARE(::chown(qPrintable(path), 4711, 4711), 0);
        const RunResult again = m_home.run(write);
        QVERIFY2(again.code == (stay ? 1 : 3) && again.err.contains("you do not own it") == stay,
                 again.all());
        QCOMPARE(QFileInfo(path).ownerId() == 4711, stay);
    }
}

void TestGordianctlPaths::neverTruncatesCommands()
{
    const QByteArray path = "/srv/$(id)/" + QByteArray("long/").repeated(32) + "x";
    m_home.write(QStringLiteral("long.txt"),
                 "$ kubectl logs kube-apiserver-n1\nError: open " + path + ": is a directory\n");
    const RunResult run =
        m_home.run({QStringLiteral("triage"), QStringLiteral("long.txt"), QStringLiteral("--markdown=-")});
    QVERIFY2(run.out.contains("findmnt -T '" + path + "'\n"), run.all());
}

void TestGordianctlPaths::closedStreamsAreNotReused_data()
{
    QTest::addColumn<QString>("closing");
    QTest::addColumn<int>("code");
    QTest::addColumn<QByteArray>("says");
    QTest::newRow("input") << QStringLiteral("<&-") << 1 << QByteArray("No input: stdin is closed");
    QTest::newRow("output") << QStringLiteral("<keep.gordian >&-") << 1 << QByteArray("Cannot write");
    QTest::newRow("errors") << QStringLiteral("</dev/null 2>&-") << 2 << QByteArray();
    QTest::newRow("all") << QStringLiteral("<&- >&- 2>&-") << 1 << QByteArray();
}

void TestGordianctlPaths::closedStreamsAreNotReused()
{
    QFETCH(QString, closing);
    QFETCH(int, code);
    QFETCH(QByteArray, says);
    const RunResult run =
        m_home.runUnder({QStringLiteral("sh"), QStringLiteral("-c"), QStringLiteral("exec \"$@\" ") + closing,
                         QStringLiteral("sh")},
                        {QStringLiteral("triage"), QStringLiteral("--html=closed.html")}, {}, 30);
    QVERIFY2(run.code == code && run.err.contains(says), run.all());
    const QByteArray page = m_home.contents(QStringLiteral("closed.html"));
    QVERIFY(page.isEmpty() || page.startsWith("<!DOCTYPE html>"));
}

void TestGordianctlPaths::dashPrintsReportToStdout_data()
{
    QTest::addColumn<QString>("option");
    QTest::addColumn<QByteArray>("start");
    QTest::newRow("Markdown") << QStringLiteral("--markdown") << QByteArray("# ");
    QTest::newRow("HTML") << QStringLiteral("--html") << QByteArray("<!DOCTYPE html>");
    QTest::newRow("JSON") << QStringLiteral("--json") << QByteArray("{");
    QTest::newRow("PDF") << QStringLiteral("--pdf") << QByteArray();
    QTest::newRow("a case") << QStringLiteral("--case") << QByteArray();
}

void TestGordianctlPaths::dashPrintsReportToStdout()
{
    QFETCH(QString, option);
    QFETCH(QByteArray, start);
    const RunResult run =
        m_home.run({QStringLiteral("report"), QStringLiteral("keep.gordian"), option, QStringLiteral("-")});
    if (start.isEmpty()) {
        QVERIFY2(run.reportsError(option.toLatin1()), run.all());
    } else {
        QVERIFY2(run.code == 3 && run.out.startsWith(start), run.all().left(500));
    }
    QVERIFY(!QFile::exists(m_home.path(QStringLiteral("-"))));
}

void TestGordianctlPaths::checksPathsBeforeConnecting_data()
{
    QTest::addColumn<QString>("option");
    QTest::addColumn<QString>("path");
    QTest::addColumn<QByteArray>("says");
    const QByteArray notOurs = "notes.txt was not overwritten: it is not a Gordian file";
    for (const char *option : {"--html", "--json", "--markdown", "--pdf"}) {
        QTest::addRow("%s over notes", option)
            << QString::fromLatin1(option) << QStringLiteral("notes.txt") << notOurs;
    }
    const auto html = QStringLiteral("--html");
    QTest::newRow("no directory") << html << QStringLiteral("/nowhere/x.html")
                                  << QByteArray("/nowhere/x.html");
    QTest::newRow("a directory") << html << QStringLiteral("/etc") << QByteArray("Cannot write /etc");
    QTest::newRow("the case") << html << QStringLiteral("keep.gordian")
                              << QByteArray("Cannot overwrite case file");
}

// The node is unreachable, so any attempt to connect would print a second error.
void TestGordianctlPaths::checksPathsBeforeConnecting()
{
    QFETCH(QString, option);
    QFETCH(QString, path);
    QFETCH(QByteArray, says);
    m_home.write(QStringLiteral("notes.txt"), "mine\n");
    const RunResult run =
        m_home.run({QStringLiteral("diagnose"), QStringLiteral("127.0.0.1:1"), option + u'=' + path});
    QVERIFY2(run.reportsError(says) && run.out.isEmpty(), run.all());
    QCOMPARE(m_home.contents(QStringLiteral("notes.txt")), QByteArray("mine\n"));
}

void TestGordianctlPaths::errorsAreActionable_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QByteArray>("says");
    const auto add = [](const char *name, const char *command, const char *says) {
        QTest::newRow(name) << QString::fromLatin1(command) << QByteArray(says);
    };
    add("a missing pack directory", "\"$@\" packs --pack nodirectory", "\nnodirectory does not exist.");
    add("a directory as a case", "\"$@\" report /etc", "\nCannot read /etc: it is a directory.");
    add("an unwritable TMPDIR", "TMPDIR=/dev/full \"$@\" diagnose --demo", "\nCannot write /dev/full:");
    add("half an archive",
        "tar cz /etc/os-release /usr/share/common-licenses 2>/dev/null | head -c 9000 > half.tgz; "
        "\"$@\" triage half.tgz",
        "half.tgz: the file is truncated. Copy");
    add("an archive in an archive",
        "mkdir -p in; echo kubelet > in/a; tar czf in.tgz in; tar czf out.tgz in.tgz; "
        "\"$@\" triage out.tgz",
        "Extract any nested archives first.");
    add("nested compression", "echo kubelet | gzip | gzip | gzip > a.gz; \"$@\" triage a.gz",
        "is a nested archive");
}

void TestGordianctlPaths::errorsAreActionable()
{
    QFETCH(QString, command);
    QFETCH(QByteArray, says);
    const RunResult run =
        m_home.runUnder({QStringLiteral("sh"), QStringLiteral("-c"), command, QStringLiteral("sh")}, {});
    QVERIFY2(run.code == 1 && ('\n' + run.err).contains(says), run.all());
}

QTEST_GUILESS_MAIN(TestGordianctlPaths)

} // namespace tst_gordianctlpaths

#include "tst_gordianctlpaths.moc"
