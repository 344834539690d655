// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Runs the script in common node shells and checks its output and side effects. Misbehaving probes are in
// tst_badprobes.

#include "scriptrun.h"
#include "support/skip.h"

#include <QDirIterator>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

#include <algorithm>

namespace tst_nodescript {

using namespace gordian;

namespace {

// With the PATH of whoever runs the test, root may or may not have to withhold a program.
const QString kSystemPath = QStringLiteral("/usr/sbin:/usr/bin:/sbin:/bin");

// A directory of symlinks: simulates a node with only these binaries.
void linkPrograms(const QString &directory, const QStringList &programs)
{
    QVERIFY(QDir().mkpath(directory));
    for (const QString &program : programs) {
        const QString path = QStandardPaths::findExecutable(program);
        if (!path.isEmpty()) {
            QVERIFY(QFile::link(path, directory + QLatin1Char('/') + program));
        }
    }
}

void writeFile(const QString &path, const QByteArray &bytes)
{
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(bytes);
}

/// Runs the shell under strace, if that is installed and permitted.
bool trace(ShellSetup &setup, const QString &calls, const QString &file)
{
    const QString strace = QStandardPaths::findExecutable(QStringLiteral("strace"));
    // Skip other syscalls: shells read byte by byte.
    const QStringList options{QStringLiteral("-fqq"), QStringLiteral("--seccomp-bpf"),
                              QStringLiteral("-o"),   file,
                              QStringLiteral("-e"),   QStringLiteral("trace=") + calls};
    if (strace.isEmpty() || QProcess::execute(strace, options + QStringList{QStringLiteral("true")}) != 0) {
        return false;
    }
    setup.arguments = options + QStringList{setup.program} + setup.arguments;
    setup.program = strace;
    return true;
}

/// The lines of a trace that change the node's files. The stand-ins of withheld programs are not among them:
/// they are in a tmpfs that is mounted nowhere, and exists only as descriptor 6 (guard/script/searchpath.sh).
QByteArrayList writesIn(const QByteArray &trace)
{
    QByteArrayList writes;
    bool isCreated = false;
    bool hasOwnTmpfs = false;
    for (const QByteArray &line : trace.split('\n')) {
        // Since util-linux 2.39, mount uses fsconfig(2) and move_mount(2) instead of mount(2).
        isCreated = isCreated || line.contains(R"(FSCONFIG_SET_STRING, "source", "gordian")");
        hasOwnTmpfs = hasOwnTmpfs || line.contains(R"(mount("gordian", "/proc/fs", "tmpfs")")
            || (isCreated && line.contains("move_mount(") && line.contains(R"(AT_FDCWD, "/proc/fs",)"));
        // Shells open any > target with O_CREAT; neither of the first two is a regular file.
        if (line.contains("\"/dev/null\"") || line.contains("\"/proc/self/fd/0\"")
            || (hasOwnTmpfs && line.contains("\"/proc/self/fd/6/"))) {
            continue;
        }
        // Not in the arguments: vetting the search path looks at programs with the same names.
        const QByteArray call = line.left(line.indexOf('('));
        const bool isWrite = line.contains("O_CREAT") || call.contains("mkdir") || call.contains("mknod")
            || call.contains("unlink") || call.contains("rename") || call.contains("symlink")
            || ((line.contains("O_WRONLY") || line.contains("O_RDWR")) && !line.contains("/dev/tty"));
        if (isWrite && !line.contains("ENOENT") && !line.contains("ENXIO")) {
            writes.append(line);
        }
    }
    return writes;
}

// Adds a fake /proc entry; an inaccessible process has no namespace.
void addProcess(const QString &proc, const QString &number, const QByteArray &name, const QString &space)
{
    QVERIFY(QDir().mkpath(proc + QLatin1Char('/') + number + QStringLiteral("/ns")));
    QFile comm(proc + QLatin1Char('/') + number + QStringLiteral("/comm"));
    QVERIFY(comm.open(QIODevice::WriteOnly));
    comm.write(name + '\n');
    if (!space.isEmpty()) {
        QVERIFY(QFile::link(space, proc + QLatin1Char('/') + number + QStringLiteral("/ns/pid")));
    }
}

// Adds a process named kubelet with the given owner, cgroup and file mode of its binary.
void addKubelet(const QString &proc, const QString &number, const QByteArray &uids, const QByteArray &cgroup,
                mode_t mode)
{
    addProcess(proc, number, "kubelet", QString());
    const QDir directory(proc + QLatin1Char('/') + number);
    const std::pair<const char *, QByteArray> files[] = {
        {"status", "Name:\tkubelet\nUid:\t" + uids + '\n'}, {"cgroup", "0::" + cgroup + '\n'}, {"exe", {}}};
    for (const auto &[name, text] : files) {
        QFile file(directory.filePath(QLatin1String(name)));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    QCOMPARE(::chmod(QFile::encodeName(directory.filePath(QStringLiteral("exe"))).constData(), mode), 0);
}

QByteArray snapshot(const QString &directory)
{
    QByteArrayList lines;
    QDirIterator walk(directory, QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                      QDirIterator::Subdirectories);
    while (walk.hasNext()) {
        walk.next();
        const QFileInfo info = walk.fileInfo();
        lines.append(info.filePath().toUtf8() + ' ' + QByteArray::number(info.size()) + ' '
                     + info.lastModified().toString(Qt::ISODateWithMs).toUtf8());
    }
    std::sort(lines.begin(), lines.end());
    return lines.join('\n');
}

void verifyNothingIsWritten(const QString &searchPath, bool withholdsProgram)
{
    QTemporaryDir home;
    ShellSetup setup = shellOfRow();
    setup.directory = home.path();
    for (const char *name : {"HOME", "TMPDIR", "XDG_RUNTIME_DIR", "XDG_CACHE_HOME"}) {
        setup.environment.insert(QLatin1String(name), home.path());
    }
    setup.environment.insert(QStringLiteral("PATH"), searchPath);
    const QByteArray before = snapshot(home.path());
    QTemporaryDir traces;
    QFile file(traces.filePath(QStringLiteral("trace")));
    const bool traced = trace(setup, QStringLiteral("file"), file.fileName());
    Probe tail = probe(QStringLiteral("tail"), QStringLiteral("seq 1 200000"));
    tail.keep = Keep::Tail;
    const Run run = collect(setup,
                            {{probe(QStringLiteral("a"),
                                    QStringLiteral("show /etc/passwd; section x; seq 1 200000; ls /nowhere")),
                              tail, probe(QStringLiteral("slow"), QStringLiteral("sleep 55"), 1)},
                             {probe(QStringLiteral("b"), QStringLiteral("certs /etc/ssl/certs/*.pem"))}});
    QVERIFY(run.ended);
    QCOMPARE(run["slow"].state, ArtifactState::TimedOut);
    QCOMPARE(snapshot(home.path()), before);
    if (!traced) {
        SKIP_OR_FAIL("strace is not installed or not permitted: only the directories were compared");
    }
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray calls = file.readAll();
    QCOMPARE(writesIn(calls), QByteArrayList());
    // The system's own directories may hold an untrusted program too.
    QVERIFY(!withholdsProgram || calls.contains("/proc/self/fd/6/"));
}

} // namespace

class TestNodeScript : public QObject {
    Q_OBJECT

private slots:
    void answers_data() { addShells(); }
    void answers()
    {
        Probe any = probe(QStringLiteral("missing"), QStringLiteral("no-such-program"));
        any.anyOf = QStringList{QStringLiteral("no-such-program"), QStringLiteral("nor-this")};
        Probe either = probe(QStringLiteral("either"), QStringLiteral("echo here"));
        either.anyOf = QStringList{QStringLiteral("no-such-program"), QStringLiteral("cat")};
        const Run run = collect(
            shellOfRow(),
            {{
                probe(QStringLiteral("plain"),
                      QStringLiteral("echo 'it''s \"$HOME\"'; echo why >&2; exit 3")),
                probe(QStringLiteral("binary"), QStringLiteral("printf 'a\\000b\\377\\n\\000'")),
                probe(QStringLiteral("stdin"), QStringLiteral("cat; echo end")),
                probe(QStringLiteral("locale"),
                      QStringLiteral("echo \"$LC_ALL\"; command -v sysctl >/dev/null; case :$PATH: in "
                                     "*:/usr/sbin:*) echo sbin;; esac")),
                probe(QStringLiteral("na"), QStringLiteral("echo before; na no-such-unit; echo after")),
                probe(QStringLiteral("sections"),
                      QStringLiteral("section one; echo 1; section 'two words'; printf 2")),
                probe(QStringLiteral("broken"), QStringLiteral("if true; then echo never")),
                probe(QStringLiteral("killed"), QStringLiteral("echo x; kill -9 $(exec sh -c 'echo $PPID')")),
                any,
                either,
            }});
        QVERIFY(run.ended);
        QCOMPARE(run["plain"].output, QByteArray("its \"$HOME\"\n"));
        QCOMPARE(run["plain"].exitCode, 3);
        QCOMPARE(run["plain"].errors, QByteArray("why"));
        QCOMPARE(run["plain"].outputBytes, run["plain"].output.size());
        QCOMPARE(run["binary"].output, QByteArray("a\0b\xff\n\0", 6));
        QCOMPARE(run["stdin"].output, QByteArray("end\n"));
        QCOMPARE(run["locale"].output, QByteArray("C\nsbin\n"));
        QCOMPARE(run["na"].state, ArtifactState::NotApplicable);
        QCOMPARE(run["na"].note, QStringLiteral("no-such-unit"));
        QCOMPARE(run["na"].output, QByteArray("before\n"));
        QCOMPARE(run["sections"].section(QStringLiteral("two words")), QByteArray("2"));
        QCOMPARE(run["broken"].state, ArtifactState::Collected);
        QVERIFY(run["broken"].exitCode != 0);
        QCOMPARE(run["missing"].state, ArtifactState::CommandMissing);
        QCOMPARE(run["either"].output, QByteArray("here\n"));
        QCOMPARE(run.artifacts.size(), 10);
        QVERIFY(run.record.clockOffsetMs.has_value());
        // The node has this machine's clock, so the true offset is zero. The rest is rounding.
        QCOMPARE_LE(qAbs(*run.record.clockOffsetMs), run.record.clockUncertaintyMs + 2);
    }

    void secondWave_data() { addShells(); }
    void secondWave()
    {
        const Run run = collect(shellOfRow(),
                                {{probe(QStringLiteral("a"), QStringLiteral("echo 1"))},
                                 {probe(QStringLiteral("b"), QStringLiteral("echo 2"))}});
        QVERIFY(run.ended);
        QCOMPARE(run["a"].output, QByteArray("1\n"));
        QCOMPARE(run["b"].output, QByteArray("2\n"));
        QCOMPARE(run.record.state, ConnectState::Closed);
    }

    void privileges_data() { addShells(); }
    void privileges()
    {
        Probe root = probe(QStringLiteral("root"), QStringLiteral("echo secret"));
        root.privilege = RequiredPrivilege::Root;
        // In a user namespace without a mapping, any user is nobody.
        const QString unshare = QStringLiteral("unshare");
        if (QProcess::execute(unshare, {QStringLiteral("-U"), QStringLiteral("true")}) != 0) {
            SKIP_OR_FAIL("needs user namespaces");
        }
        ShellSetup setup = shellOfRow();
        setup.arguments = QStringList{QStringLiteral("-U"), setup.program} + setup.arguments;
        setup.program = unshare;
        const Run run = collect(setup, {{root, probe(QStringLiteral("any"), QStringLiteral("echo open"))}});
        QCOMPARE(run.record.privilege, Privilege::None);
        QCOMPARE(run.record.account, QStringLiteral("nobody"));
        QCOMPARE(run["root"].state, ArtifactState::NotPermitted);
        QVERIFY(run["root"].output.isEmpty());
        QCOMPARE(run["any"].output, QByteArray("open\n"));
    }

    void excludesContainerProcesses_data() { addShells(); }
    void excludesContainerProcesses()
    {
        QTemporaryDir root;
        const QString proc = root.filePath(QStringLiteral("proc"));
        addProcess(proc, QStringLiteral("self"), "sh", QStringLiteral("pid:[1]"));
        addProcess(proc, QStringLiteral("10"), "kubelet", QStringLiteral("pid:[1]"));
        addProcess(proc, QStringLiteral("11"), "kubelet", QStringLiteral("pid:[2]"));
        addProcess(proc, QStringLiteral("12"), "kubelet", QString());
        addProcess(proc, QStringLiteral("13"), "hyperkube", QStringLiteral("pid:[1]"));
        addProcess(proc, QStringLiteral("14"), "kubelet-exporter", QStringLiteral("pid:[1]"));
        ShellSetup setup = shellOfRow();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const Run run =
            collect(setup, {{probe(QStringLiteral("all"), QStringLiteral("processes kubelet hyperkube"))}});
        QCOMPARE(run["all"].output, QByteArray("10\n12\n13\n"));
    }

    void ignoresUnprivilegedProcesses_data() { addShells(); }
    void ignoresUnprivilegedProcesses()
    {
        QTemporaryDir root;
        const QString proc = root.filePath(QStringLiteral("proc"));
        addKubelet(proc, QStringLiteral("10"), "0 0 0 0", "/system.slice/kubelet.service", 0755);
        addKubelet(proc, QStringLiteral("11"), "1001 1001 1001 1001", "/system.slice/cron.service", 0755);
        addKubelet(proc, QStringLiteral("12"), "0 0 0 0", "/user.slice/user-1001.slice/session-3.scope",
                   0755);
        // sudo via a symlink with that name: at the password prompt, and running an allowed command.
        addKubelet(proc, QStringLiteral("13"), "1001 0 0 0", "/system.slice/cron.service", 04755);
        addKubelet(proc, QStringLiteral("14"), "0 0 0 0", "/system.slice/cron.service", 04755);
        ShellSetup setup = shellOfRow();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const Run run = collect(setup, {{probe(QStringLiteral("all"), QStringLiteral("processes kubelet"))}});
        QCOMPARE(run["all"].output, QByteArray("10\n"));
    }

    void settingsAndRows_data() { addShells(); }
    void settingsAndRows()
    {
        QTemporaryDir root;
        writeFile(root.filePath(QStringLiteral("m")),
                  "    # - --port=1\n    - --other-port=2\n    - \"--port=3\"\n    - --port=4\r\n"
                  "  dir:\t'/a b' # why\nwindows: x\r\nlast: $(echo ran) *");
        ShellSetup setup = shellOfRow();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const QString settings = QStringLiteral("for k in --port= dir: windows: last: none:; do setting v $k "
                                                "\"$ROOT/m\"; echo \"$? [$v]\"; done");
        const QString rows = QStringLiteral("b() { echo \"$# $1\"; }; a() { echo \"[$ROW]\"; rows b \"$2\"; "
                                            "}; rows a \" x /*$NL${NL}y z\"; echo /pro[c]");
        const Run run = collect(
            setup, {{probe(QStringLiteral("settings"), settings), probe(QStringLiteral("rows"), rows)}});
        QCOMPARE(run["settings"].output, QByteArray("0 [3]\n0 [/a b]\n0 [x]\n0 [$(echo ran) *]\n1 []\n"));
        QCOMPARE(run["rows"].output, QByteArray("[ x /*]\n1 /*\n[y z]\n1 z\n/proc\n"));
    }

    void theLogWrittenLastIsCurrent_data() { addShells(); }
    void theLogWrittenLastIsCurrent()
    {
        QTemporaryDir root;
        const QDateTime then = QDateTime::fromSecsSinceEpoch(1700000000);
        const QMap<QByteArray, int> written{{"a/c/9", 0}, {"a/c/10", 0}, {"a/c/8", -5}, {"b/c/11", -9}};
        for (auto log = written.cbegin(); log != written.cend(); ++log) {
            QFile file(
                root.filePath(QStringLiteral("var/log/pods/n_p_%1.log").arg(QLatin1String(log.key()))));
            writeFile(file.fileName(), log.key() + '\n');
            QVERIFY(file.open(QIODevice::Append));
            QVERIFY(file.setFileTime(then.addSecs(*log), QFile::FileModificationTime));
        }
        ShellSetup setup = shellOfRow();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const Run run = collect(setup, {{probe(QStringLiteral("log"), QStringLiteral("podlog n p c"))}});
        QCOMPARE(run["log"].section(QStringLiteral("current")), QByteArray("a/c/10\n"));
        QCOMPARE(run["log"].section(QStringLiteral("previous")), QByteArray("a/c/9\n"));
    }

    void aBusyNodeIsGivenTime_data()
    {
        QTest::addColumn<QByteArray>("load");
        QTest::addColumn<QByteArray>("said");
        QTest::addColumn<bool>("ends");
        QTest::newRow("quiet") << QByteArray("0.50 0.4 0.3 1/200 9") << QByteArray("1 8\n") << false;
        QTest::newRow("load 20") << QByteArray("20.10 9.0 3.0 21/200 9") << QByteArray("4 3\n") << true;
        QTest::newRow("I/O wait") << QByteArray("20.10 9.0 3.0 1/200 9") << QByteArray("1 8\n") << false;
    }
    void aBusyNodeIsGivenTime()
    {
        QFETCH(QByteArray, load);
        QFETCH(bool, ends);
        QTemporaryDir root;
        writeFile(root.filePath(QStringLiteral("proc/loadavg")), load + '\n');
        writeFile(root.filePath(QStringLiteral("sys/devices/system/cpu/cpu0/online")), "1\n");
        writeFile(root.filePath(QStringLiteral("sys/devices/system/cpu/cpu1/online")), "1\n");
        ShellSetup setup = plainShell();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        ScriptLimits limits;
        limits.totalSeconds = 3;
        const Run run = collect(
            setup, {{probe(QStringLiteral("slow"), QStringLiteral("echo $PACE $gn_par; sleep 5"), 2)}},
            limits);
        QTEST(run["slow"].output, "said");
        QCOMPARE(run["slow"].state, ends ? ArtifactState::Collected : ArtifactState::TimedOut);
    }

    void probeForksNoProcess()
    {
        QTemporaryDir traces;
        QFile file(traces.filePath(QStringLiteral("trace")));
        // High load extends timeouts; otherwise lanes on a slow machine would look stalled and be split.
        writeFile(traces.filePath(QStringLiteral("proc/loadavg")), "20.10 9.0 3.0 21/200 9\n");
        writeFile(traces.filePath(QStringLiteral("sys/devices/system/cpu/cpu0/online")), "1\n");
        ShellSetup setup = plainShell();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), traces.path());
        if (!trace(setup, QStringLiteral("exit_group"), file.fileName())) {
            SKIP_OR_FAIL("strace is not installed or not permitted");
        }
        QVector<Probe> probes;
        for (int i = 0; i < 100; ++i) {
            probes.append(probe(QStringLiteral("p%1").arg(i),
                                QStringLiteral("setting v root: /etc/passwd; rows echo \"$v\""), i % 20 + 1));
            probes.last().keep = i % 2 == 0 ? Keep::Head : Keep::Tail;
        }
        QCOMPARE(collect(setup, {probes}, ScriptLimits()).artifacts.size(), 100);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const qsizetype ended = file.readAll().count("exit_group(");
        // Only guards; lanes relayed on a slow machine add a few. One guard per probe would give 900.
        QVERIFY2(ended > 10 && ended < 100, QByteArray::number(ended).constData());
    }

    void minimalNode_data() { addShells(); }
    void minimalNode()
    {
        // No timeout, ionice or readlink: only tools every system has.
        QTemporaryDir directory;
        linkPrograms(directory.filePath(QStringLiteral("bin")),
                     {QStringLiteral("cat"), QStringLiteral("head"), QStringLiteral("tail"),
                      QStringLiteral("sleep"), QStringLiteral("id"), QStringLiteral("date"),
                      QStringLiteral("sed"), QStringLiteral("ls"), QStringLiteral("grep"),
                      QStringLiteral("awk")});
        ShellSetup setup = shellOfRow();
        setup.environment = QProcessEnvironment();
        setup.environment.insert(QStringLiteral("PATH"), directory.filePath(QStringLiteral("bin")));
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), directory.path());
        const Run run =
            collect(setup,
                    {{probe(QStringLiteral("ok"), QStringLiteral("echo ok; have timeout && echo timeout")),
                      probe(QStringLiteral("slow"), QStringLiteral("echo part; sleep 54"), 1)}});
        QVERIFY(run.ended);
        QVERIFY(run["ok"].output.startsWith("ok\n"));
        QCOMPARE(run["slow"].state, ArtifactState::TimedOut);
        QCOMPARE(run["slow"].output, QByteArray("part\n"));
    }

    void withoutAwkNothingLeavesTheNode()
    {
        QTemporaryDir directory;
        linkPrograms(directory.filePath(QStringLiteral("bin")),
                     QStringLiteral("cat head tail sleep id date sed ls grep").split(u' '));
        ShellSetup setup = plainShell();
        setup.environment = QProcessEnvironment();
        setup.environment.insert(QStringLiteral("PATH"), directory.filePath(QStringLiteral("bin")));
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), directory.path());
        const Run run = collect(
            setup, {{probe(QStringLiteral("unit"), QStringLiteral("echo Environment=DSN=hunter2"))}}, {});
        QVERIFY(run.ended);
        QCOMPARE(run["unit"].output, QByteArray());
        QCOMPARE(run["unit"].state, ArtifactState::CommandMissing);
        QCOMPARE(run["unit"].note, QStringLiteral("awk"));
    }

    void nothingIsWritten_data() { addShells(); }
    void nothingIsWritten() { verifyNothingIsWritten(kSystemPath, false); }

    void nothingIsWrittenToWithholdAProgram_data() { addShells(); }
    void nothingIsWrittenToWithholdAProgram()
    {
        QTemporaryDir untrusted;
        writeFile(untrusted.filePath(QStringLiteral("planted")), "#!/bin/sh\n");
        QCOMPARE(::chmod(QFile::encodeName(untrusted.filePath(QStringLiteral("planted"))), 0777), 0);
        QCOMPARE(::chmod(QFile::encodeName(untrusted.path()), 0777), 0);
        verifyNothingIsWritten(kSystemPath + u':' + untrusted.path(), true);
    }
};

QTEST_GUILESS_MAIN(TestNodeScript)

} // namespace tst_nodescript

#include "tst_nodescript.moc"
