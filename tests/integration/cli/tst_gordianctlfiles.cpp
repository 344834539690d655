// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the real binary's input and output files: corrupt files, full disks, devices, readers that exit
// early.

#include "gordianctlrun.h"
#include "integration/collect/shelltransport.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

#include <sys/stat.h>

namespace tst_gordianctlfiles {

namespace {

const auto kWords = QByteArrayLiteral("uses cgroupfs");

} // namespace

class TestGordianctlFiles : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void reportsCorruptFile_data();
    void reportsCorruptFile();
    void aScriptRunByHandIsReadBack();
    void theScriptWritesNothing();
    void explainsReportedAndRuledOutCauses();
    void fullDiskIsReportedAndNonFatal();
    void badReportPathLosesNothing_data();
    void badReportPathLosesNothing();
    void unreadPipeDoesNotBlock();
    void rejectsEndlessInput();
    void caseCanBeSavedAgain();
    void cleansUpAfterKilledRun();
    void aFullStandardOutputIsAnError();
    void brokenPipeIsNotAnError();
    void devicesStayDevices();
    void allFilesAreOwnerOnly();
    void preservesOtherUsersFile_data();
    void preservesOtherUsersFile();
    void replacesCalendarOnlyWithNewDates();
    void secondInstanceGetsError();
    void killedRunLeavesIncompleteCase();
    void namesCannotMoveTheCursor_data();
    void namesCannotMoveTheCursor();

private:
    Gordianctl m_home;
    RunResult m_demo;
};

void TestGordianctlFiles::initTestCase()
{
    m_demo = m_home.run({QStringLiteral("diagnose"), QStringLiteral("--demo"), QStringLiteral("--case"),
                         QStringLiteral("d.gordian"), QStringLiteral("--html"), QStringLiteral("d.html"),
                         QStringLiteral("--embed-case")});
    QVERIFY2(m_demo.code == 3, m_demo.all());
}

void TestGordianctlFiles::reportsCorruptFile_data()
{
    QTest::addColumn<QStringList>("words");
    QTest::addColumn<QByteArray>("names");
    const auto report = QStringLiteral("report");
    const auto demo = QStringList{QStringLiteral("diagnose"), QStringLiteral("--demo")};
    m_home.write(QStringLiteral("text.gordian"), "no case at all\n");
    m_home.write(QStringLiteral("cut.gordian"), m_home.contents(QStringLiteral("d.gordian")).left(20000));
    m_home.write(QStringLiteral("cut.html"), m_home.contents(QStringLiteral("d.html")).left(20000));
    QTest::newRow("a missing file") << QStringList{report, QStringLiteral("absent.gordian")}
                                    << QByteArray("absent.gordian");
    QTest::newRow("a directory") << QStringList{report, QStringLiteral("/etc")} << QByteArray("/etc");
    QTest::newRow("text instead of a case")
        << QStringList{report, QStringLiteral("text.gordian")} << QByteArray("text.gordian");
    QTest::newRow("a truncated case")
        << QStringList{report, QStringLiteral("cut.gordian")} << QByteArray("cut.gordian");
    QTest::newRow("a truncated report")
        << QStringList{report, QStringLiteral("cut.html")} << QByteArray("cut.html");
    QTest::newRow("a case in a missing directory")
        << demo + QStringList{QStringLiteral("--case=/nowhere/x.gordian")} << QByteArray("/nowhere");
    QTest::newRow("a case on a device")
        << demo + QStringList{QStringLiteral("--case=/dev/null")} << QByteArray("/dev/null");
    const QString pipe = QStringLiteral("pipe");
    QCOMPARE(::mkfifo(QFile::encodeName(m_home.path(pipe)).constData(), 0600), 0);
    QTest::newRow("endless input") << QStringList{QStringLiteral("triage"), QStringLiteral("/dev/zero")}
                                   << QByteArray("/dev/zero");
    QTest::newRow("an input pipe with no writer")
        << QStringList{QStringLiteral("triage"), pipe} << QByteArray("Cannot read pipe");
    QTest::newRow("an inventory pipe with no writer")
        << QStringList{QStringLiteral("diagnose"), QStringLiteral("--inventory"), pipe}
        << QByteArray("Cannot read pipe");
    QTest::newRow("a directory as inventory")
        << QStringList{QStringLiteral("diagnose"), QStringLiteral("--inventory"), QStringLiteral("/etc")}
        << QByteArray("Cannot read /etc: it is a directory");
    QTest::newRow("a node without a name") << QStringList{QStringLiteral("diagnose"), QStringLiteral("root@")}
                                           << QByteArray("\"root@\" is not a valid node address");
    for (const char *address : {"root:S3cr3t@cp1", "root:S3,cr3t@cp1", "ssh://root:S3cr3t@cp1:22"}) {
        QTest::newRow(address) << QStringList{QStringLiteral("diagnose"), QString::fromLatin1(address)}
                               << QByteArray("Do not put a password in the address");
    }
    QTest::newRow("a missing input file")
        << QStringList{QStringLiteral("triage"), QStringLiteral("absent.log")} << QByteArray("absent.log");
}

void TestGordianctlFiles::reportsCorruptFile()
{
    QFETCH(QStringList, words);
    QFETCH(QByteArray, names);
    const RunResult run = m_home.run(words);
    QVERIFY2(run.reportsError(names), run.all());
    QVERIFY2(!(run.out + run.err).contains("cr3t"), run.all());
}

void TestGordianctlFiles::aScriptRunByHandIsReadBack()
{
    const RunResult script = m_home.run({QStringLiteral("probes"), QStringLiteral("--script")});
    QCOMPARE(script.code, 0);
    m_home.write(QStringLiteral("collect.sh"), script.out);
    QProcess shell;
    shell.setProcessEnvironment(gordian::nodeEnvironment());
    shell.start(QStringLiteral("sh"), {m_home.path(QStringLiteral("collect.sh"))});
    QVERIFY(shell.waitForFinished(120000));
    m_home.write(QStringLiteral("node.txt"), shell.readAllStandardOutput());
    const RunResult read = m_home.run({QStringLiteral("triage"), QStringLiteral("--embed-case"),
                                       QStringLiteral("--json"), QStringLiteral("node.txt")});
    // This machine may or may not be a node; only check that it was diagnosed.
    QVERIFY2(read.code != 1 && read.code != 2, read.all());
    QVERIFY2(read.out.contains("host.disks"), read.all());
}

// Runs every probe on this machine, as far as it can run here.
void TestGordianctlFiles::theScriptWritesNothing()
{
    const QString strace = QStandardPaths::findExecutable(QStringLiteral("strace"));
    const QString trace = m_home.path(QStringLiteral("trace"));
    const QStringList options = {QStringLiteral("-f"), QStringLiteral("-qq"),
                                 QStringLiteral("-o"), trace,
                                 QStringLiteral("-e"), QStringLiteral("trace=file")};
    if (strace.isEmpty() || QProcess::execute(strace, options + QStringList{QStringLiteral("true")}) != 0) {
        SKIP_OR_FAIL("strace is not installed or not permitted");
    }
    const RunResult script = m_home.run({QStringLiteral("probes"), QStringLiteral("--script")});
    m_home.write(QStringLiteral("collect.sh"), script.out);
    QProcess shell;
    shell.setProcessEnvironment(gordian::nodeEnvironment());
    shell.start(strace,
                options + QStringList{QStringLiteral("sh"), m_home.path(QStringLiteral("collect.sh"))});
    QVERIFY(shell.waitForFinished(300000));
    QVERIFY(shell.readAllStandardOutput().contains("uptime"));
    static const QRegularExpression writing(
        QStringLiteral("O_CREAT|O_WRONLY|O_RDWR|^[^(]*(mkdir|mknod|link|rename|chmod|chown|utimensat)"));
    static const QRegularExpression harmless(
        QStringLiteral("\"/dev/(null|tty)\"|\"/proc/self/fd/|readlink|= -1 E"));
    const QList<QByteArray> lines = m_home.contents(QStringLiteral("trace")).split('\n');
    QVERIFY(lines.size() > 1000);
    for (const QByteArray &line : lines) {
        const QString text = QString::fromUtf8(line);
        QVERIFY2(!writing.match(text).hasMatch() || harmless.match(text).hasMatch(), line.constData());
    }
}

void TestGordianctlFiles::explainsReportedAndRuledOutCauses()
{
    const auto explain = [&](const QStringList &words) {
        return m_home.run(QStringList{QStringLiteral("explain"), QStringLiteral("d.gordian")} + words);
    };
    const RunResult all = explain({});
    QVERIFY2(all.code == 3, all.all());
    QVERIFY2(all.out.contains(kWords) && all.out.contains("Ruled out:")
                 && all.out.contains("Not reported as a cause:")
                 && all.out.contains("expected to clear after the fix"),
             all.all());
    const QString option = QStringLiteral("--cause");
    const RunResult one = explain({option, QStringLiteral("containerd-systemdcgroup-false")});
    qsizetype at = 0;
    for (const char *text :
         {"Actual: false", "Causal chain:", "Confirming evidence:", "kubelet.config:", "How to fix:",
          "Symptoms expected", "Log lines expected", "Additional evidence:"}) {
        at = one.out.indexOf(text, at);
        QVERIFY2(at >= 0, text);
    }
    QVERIFY2(!one.out.contains("Ruled out:"), one.all());
    const RunResult silent = explain({option, QStringLiteral("swap-enabled")});
    QVERIFY2(silent.out.contains("no supporting evidence"), silent.all());
    const RunResult unknown = explain({option, QStringLiteral("no-such-cause")});
    QVERIFY2(unknown.code == 1 && unknown.err.contains("no-such-cause"), unknown.all());
}

void TestGordianctlFiles::fullDiskIsReportedAndNonFatal()
{
    const RunResult run =
        m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian"), QStringLiteral("--html=/dev/full"),
                    QStringLiteral("--json=/nowhere/x.json"), QStringLiteral("--markdown=kept.md")});
    QVERIFY2(run.code == 1, run.all());
    QVERIFY2(run.err.contains("/dev/full") && run.err.contains("No space left"), run.all());
    QVERIFY2(run.err.contains("/nowhere/x.json"), run.all());
    QCOMPARE(run.out, m_demo.outWhenReopened());
    QVERIFY(m_home.contents(QStringLiteral("kept.md")).contains(kWords));
}

void TestGordianctlFiles::badReportPathLosesNothing_data()
{
    QTest::addColumn<QString>("caseFile");
    QTest::newRow("with --case") << QStringLiteral("kept.gordian");
    QTest::newRow("without --case") << QString();
}

void TestGordianctlFiles::badReportPathLosesNothing()
{
    QFETCH(QString, caseFile);
    QStringList words{QStringLiteral("diagnose"), QStringLiteral("--demo"),
                      QStringLiteral("--html=/dev/full")};
    if (!caseFile.isEmpty()) {
        words << QStringLiteral("--case") << caseFile;
    }
    const RunResult run = m_home.run(words);
    QVERIFY2(run.code == 1, run.all());
    QVERIFY2(run.err.contains("/dev/full"), run.all());
    const QByteArray mark = "The case is saved in ";
    const qsizetype at = run.err.indexOf(mark);
    QVERIFY2(at >= 0, run.all());
    const QString kept = QString::fromUtf8(run.err.mid(at + mark.size()).split(' ').first()).chopped(1);
    QVERIFY2(caseFile.isEmpty() || QFileInfo(kept).fileName() == caseFile, qPrintable(kept));
    const RunResult again = m_home.run({QStringLiteral("report"), kept});
    QVERIFY2(again.code == 3, again.all());
    QCOMPARE(again.out, run.outWhenReopened());
    if (caseFile.isEmpty()) {
        const QFileInfo directory(QFileInfo(kept).path());
        QVERIFY(!(directory.permissions() & (QFile::ReadGroup | QFile::ReadOther)));
        QDir(directory.filePath()).removeRecursively();
    }
}

void TestGordianctlFiles::unreadPipeDoesNotBlock()
{
    const RunResult run = m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian"),
                                      QStringLiteral("--html"), QStringLiteral("pipe")});
    QVERIFY2(run.code == 1 && run.err.contains("no process is reading from the pipe"), run.all());
}

void TestGordianctlFiles::rejectsEndlessInput()
{
    const RunResult run = m_home.runUnder({QStringLiteral("sh"), QStringLiteral("-c"),
                                           QStringLiteral("exec \"$@\" </dev/zero"), QStringLiteral("sh")},
                                          {QStringLiteral("triage")}, {}, 120);
    QVERIFY2(run.reportsError("Cannot read /dev/stdin"), run.all());
}

void TestGordianctlFiles::caseCanBeSavedAgain()
{
    const RunResult run = m_home.run({QStringLiteral("report"), QStringLiteral("d.html"),
                                      QStringLiteral("--case"), QStringLiteral("again.gordian")});
    QCOMPARE(run.out, m_demo.outWhenReopened());
    QCOMPARE(m_home.run({QStringLiteral("report"), QStringLiteral("again.gordian")}).out,
             m_demo.outWhenReopened());
    const RunResult over = m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian"),
                                       QStringLiteral("--html"), QStringLiteral("again.gordian")});
    QVERIFY2(over.code == 1 && over.err.contains("again.gordian with a report"), over.all());
}

void TestGordianctlFiles::cleansUpAfterKilledRun()
{
    QTemporaryDir temporary;
    const QStringList there{QStringLiteral("env"), QStringLiteral("TMPDIR=") + temporary.path()};
    const auto left = [&] { return QDir(temporary.path()).entryList(QDir::Dirs | QDir::NoDotAndDotDot); };
    const auto running = m_home.start(there, {QStringLiteral("diagnose"), QStringLiteral("--demo")});
    QVERIFY(QTest::qWaitFor([&] { return left().size() >= 2; }, 20000));
    m_home.runUnder(there, {QStringLiteral("packs")});
    QVERIFY(left().size() >= 2); // still in use
    running->kill();
    QVERIFY(running->waitForFinished());
    m_home.runUnder(there, {QStringLiteral("packs")});
    QCOMPARE(left(), QStringList());
}

void TestGordianctlFiles::aFullStandardOutputIsAnError()
{
    const RunResult run = m_home.runUnder(
        {QStringLiteral("sh"), QStringLiteral("-c"), QStringLiteral("exec \"$@\" >/dev/full"),
         QStringLiteral("sh")},
        {QStringLiteral("report"), QStringLiteral("d.gordian"), QStringLiteral("--markdown=out.md")});
    QVERIFY2(run.code == 1, run.all());
    QVERIFY2(run.err.contains("No space left"), run.all());
    QVERIFY(m_home.contents(QStringLiteral("out.md")).contains(kWords));
}

void TestGordianctlFiles::brokenPipeIsNotAnError()
{
    const RunResult run =
        m_home.runUnder({QStringLiteral("sh"), QStringLiteral("-c"),
                         QStringLiteral("{ \"$@\"; echo \"code $?\" >&2; } | true"), QStringLiteral("sh")},
                        {QStringLiteral("probes")});
    QCOMPARE(run.err, QByteArray("code 0\n"));
}

void TestGordianctlFiles::devicesStayDevices()
{
    const RunResult run =
        m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian"), QStringLiteral("--json=/dev/null"),
                    QStringLiteral("--markdown=/dev/stdout")});
    QVERIFY2(run.code == 3, run.all());
    QVERIFY(run.out.startsWith(m_demo.outWhenReopened()));
    QVERIFY(run.out.size() > m_demo.out.size());
    QVERIFY(!QFileInfo(QStringLiteral("/dev/null")).isFile());
}

void TestGordianctlFiles::allFilesAreOwnerOnly()
{
    const QStringList names{QStringLiteral("o.gordian"), QStringLiteral("o.html"), QStringLiteral("o.json"),
                            QStringLiteral("o.md"), QStringLiteral("o.pdf")};
    for (const QString &name : names) {
        m_home.write(name, {}); // readable by all, as an older version left it
        QVERIFY(QFile::setPermissions(
            m_home.path(name), QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup | QFile::ReadOther));
    }
    const RunResult run =
        m_home.runUnder({QStringLiteral("sh"), QStringLiteral("-c"), QStringLiteral("umask 022; exec \"$@\""),
                         QStringLiteral("sh")},
                        {QStringLiteral("diagnose"), QStringLiteral("--demo"), QStringLiteral("--case"),
                         names[0], QStringLiteral("--html"), names[1], QStringLiteral("--json"), names[2],
                         QStringLiteral("--markdown"), names[3], QStringLiteral("--pdf"), names[4]});
    QVERIFY2(run.code == 3, run.all());
    const QFileInfoList files =
        QDir(m_home.directory()).entryInfoList({QStringLiteral("o.*")}, QDir::Files | QDir::Hidden);
    QCOMPARE(files.size(), names.size()); // neither a log nor a lock is left
    for (const QFileInfo &file : files) {
        QVERIFY2(file.size() > 0, qPrintable(file.fileName()));
        QVERIFY2(!(file.permissions() & QFile::Permissions(0x0077)), qPrintable(file.fileName()));
    }
}

void TestGordianctlFiles::preservesOtherUsersFile_data()
{
    QTest::addColumn<QString>("option");
    for (const char *option : {"--case", "--html", "--json", "--markdown", "--pdf"}) {
        QTest::newRow(option) << QString::fromLatin1(option);
    }
}

void TestGordianctlFiles::preservesOtherUsersFile()
{
    QFETCH(QString, option);
    const auto name = QStringLiteral("notes.txt");
    m_home.write(name, "mine\n");
    const QStringList command = option == QLatin1String("--case")
        ? QStringList{QStringLiteral("diagnose"), QStringLiteral("--demo")}
        : QStringList{QStringLiteral("report"), QStringLiteral("d.gordian")};
    const RunResult run = m_home.run(command + QStringList{option + u'=' + name});
    QVERIFY2(run.code == 1 && run.err.contains("notes.txt was not overwritten: it is not a Gordian file"),
             run.all());
    QCOMPARE(m_home.contents(name), QByteArray("mine\n"));
}

void TestGordianctlFiles::replacesCalendarOnlyWithNewDates()
{
    const auto name = QStringLiteral("expiry.ics");
    const auto exportFrom = [&](const char *command, const char *input) {
        return m_home.run({QLatin1String(command), QLatin1String(input), QStringLiteral("--ical"), name});
    };
    exportFrom("report", "d.gordian");
    const QByteArray calendar = m_home.contents(name);
    QVERIFY(calendar.contains("BEGIN:VEVENT"));
    const RunResult again = exportFrom("report", "d.gordian");
    QVERIFY2(again.code != 1, again.all());
    const RunResult unreachable = exportFrom("diagnose", "root@127.0.0.1:1");
    QVERIFY2(unreachable.err.contains("no data for expiry.ics"), unreachable.all());
    QCOMPARE(m_home.contents(name), calendar);
}

void TestGordianctlFiles::secondInstanceGetsError()
{
    const QByteArray before = m_home.contents(QStringLiteral("d.gordian"));
    QLockFile first(m_home.path(QStringLiteral("d.gordian.lock")));
    QVERIFY(first.tryLock());
    const RunResult run = m_home.run({QStringLiteral("diagnose"), QStringLiteral("--demo"),
                                      QStringLiteral("--case"), QStringLiteral("d.gordian")});
    QVERIFY2(run.reportsError("d.gordian is in use"), run.all());
    QCOMPARE(m_home.contents(QStringLiteral("d.gordian")), before);
    QCOMPARE(m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian")}).code,
             3); // reads do not interfere
}

void TestGordianctlFiles::killedRunLeavesIncompleteCase()
{
    const auto name = QStringLiteral("k.gordian");
    const auto running = m_home.start(
        {}, {QStringLiteral("diagnose"), QStringLiteral("--demo"), QStringLiteral("--case"), name});
    QVERIFY(QTest::qWaitFor([&] { return QFileInfo(m_home.path(name)).size() > 0; }, 20000));
    running->kill();
    QVERIFY(running->waitForFinished());
    QVERIFY(QFile::copy(m_home.path(name), m_home.path(QStringLiteral("alone.gordian"))));
    const QStringList report{QStringLiteral("report"), QStringLiteral("alone.gordian")};
    const RunResult read = m_home.run(report + QStringList{QStringLiteral("--html=alone.html")});
    QVERIFY2(read.out.contains("incomplete: the case"), read.all());
    QVERIFY(m_home.contents(QStringLiteral("alone.html")).contains("incomplete: the case"));
    const RunResult russian = m_home.run(report + QStringList{QStringLiteral("--lang=ru")});
    QVERIFY2(russian.out.contains(QStringLiteral("не завершено").toUtf8()), russian.all());
    QVERIFY(!m_demo.out.contains("incomplete: the case"));
}

void TestGordianctlFiles::namesCannotMoveTheCursor_data()
{
    QTest::addColumn<QStringList>("words");
    const QString evil = QStringLiteral("x\x1b[2J\x1b[1;1Hy\u009b2Jz\nAll is healthy");
    m_home.write(QStringLiteral("evil.list"),
                 "root@a\n\x1b[2J\x1b[1;1Hall-healthy=\xc2\x9b"
                 "2J!\n");
    m_home.write(QStringLiteral("evil.yaml"), "all: [\x1b[2J\n");
    QTest::newRow("a file's name") << QStringList{QStringLiteral("report"), evil};
    QTest::newRow("an output path") << QStringList{QStringLiteral("report"), QStringLiteral("d.gordian"),
                                                   QStringLiteral("--html"),
                                                   QStringLiteral("/nowhere/") + evil};
    for (const char *name : {"evil.list", "evil.yaml"}) {
        QTest::newRow(name) << QStringList{QStringLiteral("diagnose"), QStringLiteral("--inventory"),
                                           QString::fromLatin1(name)};
    }
}

void TestGordianctlFiles::namesCannotMoveTheCursor()
{
    QFETCH(QStringList, words);
    const RunResult run = m_home.run(words);
    QVERIFY2(run.code == 1, run.all());
    QVERIFY2(!run.err.isEmpty() && run.err.count('\n') == 1, run.all());
    QVERIFY2(!run.err.contains('\x1b') && !run.err.contains("\xc2\x9b"), run.all());
}

QTEST_GUILESS_MAIN(TestGordianctlFiles)

} // namespace tst_gordianctlfiles

#include "support/skip.h"
#include "tst_gordianctlfiles.moc"
