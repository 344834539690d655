// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests the real binary as scripts use it: output, written files and exit codes.

#include "casefile/casestore.h"
#include "gordianctlrun.h"
#include "support/casefixture.h"
#include "support/skip.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTest>

#include <unistd.h>

namespace tst_gordianctl {

using namespace gordian;

namespace {

const auto kCause = QByteArrayLiteral("containerd-systemdcgroup-false");
const auto kWords = QByteArrayLiteral("uses cgroupfs");

QStringList causesIn(const QByteArray &report)
{
    QStringList ids;
    const auto causes = QJsonDocument::fromJson(report).object().value(QLatin1String("causes")).toArray();
    for (const QJsonValue cause : causes) {
        ids.append(cause[QLatin1String("id")].toString());
    }
    return ids;
}

} // namespace

class TestGordianctl : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void findsDemoCause();
    void theOfferedCommandPreviewsAndAsks();
    void reopensOwnOutput_data();
    void reopensOwnOutput();
    void exitCodesReflectFindings_data();
    void exitCodesReflectFindings();
    void usageErrorsAreOneLine_data();
    void usageErrorsAreOneLine();
    void diagnosesLocalNode();
    void reportsMissingKubernetes();
    void diagnosesLocalNodeUnprivileged();
    void diagnosesPastedText_data();
    void diagnosesPastedText();
    void saysWhenAddedTextChangesNothing();
    void continuesACaseThatIsNotTheFirstFile();
    void refusesToMergeTwoCases();
    void aPendingStandbyIsNoFailure();
    void colorsOnlyOnTerminal();
    void everyShellAcceptsProbes_data();
    void everyShellAcceptsProbes();
    void discoversFromTheDemo();
    void supportsRussian();
    void printsRunbooksToStandardOutput();
    void runbooksAndNodesGoToFiles();
    void reportsHaveNoCaseByDefault();
    void anonymizesItsReports();

private:
    QString fixtureAsCase(const QString &fixture);
    Gordianctl m_home;
    RunResult m_demo;
};

void TestGordianctl::initTestCase()
{
    m_demo =
        m_home.run({QStringLiteral("diagnose"), QStringLiteral("--demo"), QStringLiteral("--case"),
                    QStringLiteral("d.gordian"), QStringLiteral("--html"), QStringLiteral("d.html"),
                    QStringLiteral("--json"), QStringLiteral("d.json"), QStringLiteral("--markdown"),
                    QStringLiteral("d.md"), QStringLiteral("--pdf=d.pdf"), QStringLiteral("--embed-case")});
}

void TestGordianctl::findsDemoCause()
{
    QVERIFY2(m_demo.code == 3, m_demo.all());
    QCOMPARE(m_demo.complaints(), QByteArray());
    const QByteArray first = m_demo.out.left(m_demo.out.indexOf('[')); // up to the first cause's id
    QVERIFY2(m_demo.out.mid(first.size() + 1).startsWith(kCause), m_demo.all());
    QVERIFY2(m_demo.out.startsWith("Root cause (confirmed): containerd"), m_demo.all());
    QVERIFY2(m_demo.out.count('\n') <= 24 && m_demo.out.contains("--verbose"), m_demo.all());
    const RunResult whole =
        m_home.run({QStringLiteral("report"), QStringLiteral("d.gordian"), QStringLiteral("--verbose")});
    QVERIFY(whole.out.contains("How to fix"));
    QVERIFY(whole.out.contains("checks completed on 1 of 1 nodes"));
    QCOMPARE(causesIn(m_home.contents(QStringLiteral("d.json"))).value(0), QString::fromLatin1(kCause));
    QVERIFY(m_home.contents(QStringLiteral("d.md")).contains(kWords));
    QVERIFY(m_home.contents(QStringLiteral("d.pdf")).startsWith("%PDF"));
}

void TestGordianctl::reopensOwnOutput_data()
{
    QTest::addColumn<QString>("file");
    QTest::newRow("the case file") << QStringLiteral("d.gordian");
    QTest::newRow("the HTML report") << QStringLiteral("d.html");
    QTest::newRow("the JSON report") << QStringLiteral("d.json");
}

void TestGordianctl::reopensOwnOutput()
{
    QFETCH(QString, file);
    const RunResult again = m_home.run({QStringLiteral("report"), file, QStringLiteral("--json=again.json")});
    QVERIFY2(again.code == 3, again.all());
    QCOMPARE(again.out, m_demo.outWhenReopened());
    QCOMPARE(again.err, QByteArray());
    const QStringList causes = causesIn(m_home.contents(QStringLiteral("d.json")));
    QVERIFY(!causes.isEmpty());
    QCOMPARE(causesIn(m_home.contents(QStringLiteral("again.json"))), causes);
}

void TestGordianctl::reportsHaveNoCaseByDefault()
{
    const auto run = [this](const QString &words) { return m_home.run(words.split(u' ')); };
    QCOMPARE(run(QStringLiteral("report d.gordian --html=p.html --json=p.json")).code, 3);
    for (const char *command : {"report p.html", "report p.json", "triage p.html", "triage p.json",
                                "report d.gordian --embed-case --markdown=p.md"}) {
        const RunResult rejected = run(QLatin1String(command));
        QVERIFY2(rejected.reportsError("--embed-case"), rejected.all());
    }
}

void TestGordianctl::anonymizesItsReports()
{
    const QStringList report{QStringLiteral("report"), QStringLiteral("d.gordian"),
                             QStringLiteral("--anonymize")};
    QVERIFY(m_home.run(report).reportsError("--anonymize"));
    const RunResult run =
        m_home.run(report + QStringList{QStringLiteral("--html=a.html"), QStringLiteral("--embed-case")});
    const QString map = QStringLiteral("private-names-of-a.json");
    QVERIFY2(run.code == 3 && run.err.contains(map.toUtf8()), run.all());
    QVERIFY(m_home.contents(map).contains("\"k8s\""));
    QCOMPARE(QFile::permissions(m_home.path(map)) & QFile::Permissions(0x0077), QFile::Permissions());
    const RunResult again =
        m_home.run({QStringLiteral("report"), QStringLiteral("a.html"), QStringLiteral("--verbose")});
    QVERIFY2(again.out.contains("(confirmed): containerd on host-1 " + kWords)
                 && again.out.contains("This report is anonymized."),
             again.all());
}

QString TestGordianctl::fixtureAsCase(const QString &fixture)
{
    const auto read = test::readCaseFixture(test::causeDirectory(fixture.section(QLatin1Char('/'), 0, 0))
                                            + QLatin1Char('/') + fixture.section(QLatin1Char('/'), 1));
    if (!read) {
        return {};
    }
    const QString file = m_home.path(QStringLiteral("fixture.gordian"));
    return CaseStore::create(file, *read) ? file : QString();
}

void TestGordianctl::exitCodesReflectFindings_data()
{
    QTest::addColumn<QString>("fixture");
    QTest::addColumn<QString>("failOn");
    QTest::addColumn<int>("code");
    const auto failed = QStringLiteral("containerd-systemdcgroup-false/sick.case");
    const auto warned = QStringLiteral("etcd-slow-disk/sick.case");
    const auto okStatus = QStringLiteral("containerd-systemdcgroup-false/healthy.case");
    QTest::newRow("a failure is 3") << failed << QString() << 3;
    QTest::newRow("a failure is 3 with --fail-on warn") << failed << QStringLiteral("warn") << 3;
    QTest::newRow("a failure is 3 with --fail-on fail") << failed << QStringLiteral("fail") << 3;
    QTest::newRow("a warning is 4") << warned << QString() << 4;
    QTest::newRow("a warning is 3 with --fail-on warn") << warned << QStringLiteral("warn") << 3;
    // The case has few outputs: probes that did not run may hide a failure.
    QTest::newRow("a warning is 5 with --fail-on fail and an incomplete diagnosis")
        << warned << QStringLiteral("fail") << 5;
    QTest::newRow("a healthy node is 0") << okStatus << QString() << 0;
}

void TestGordianctl::exitCodesReflectFindings()
{
    QFETCH(QString, fixture);
    QFETCH(QString, failOn);
    QFETCH(int, code);
    const QString file = fixtureAsCase(fixture);
    QVERIFY(!file.isEmpty());
    QStringList words{QStringLiteral("report"), file};
    if (!failOn.isEmpty()) {
        words << QStringLiteral("--fail-on") << failOn;
    }
    const RunResult run = m_home.run(words);
    QVERIFY2(run.code == code, run.all());
}

void TestGordianctl::usageErrorsAreOneLine_data()
{
    QTest::addColumn<QStringList>("words");
    QTest::addColumn<QByteArray>("names");
    const auto diagnose = QStringLiteral("diagnose");
    QTest::newRow("an unknown command") << QStringList{QStringLiteral("diagnoes")} << QByteArray("diagnoes");
    QTest::newRow("an unknown option")
        << QStringList{diagnose, QStringLiteral("--demoo")} << QByteArray("--demoo");
    QTest::newRow("no node") << QStringList{QStringLiteral("network")} << QByteArray("--local");
    QTest::newRow("an option without its value")
        << QStringList{diagnose, QStringLiteral("--demo"), QStringLiteral("--html")} << QByteArray("--html");
    QTest::newRow("a non-numeric descriptor")
        << QStringList{diagnose, QStringLiteral("a"), QStringLiteral("--password-fd=x")}
        << QByteArray("--password-fd");
    QTest::newRow("a descriptor that is not open")
        << QStringList{diagnose, QStringLiteral("a"), QStringLiteral("--password-fd=77")} << QByteArray("77");
    QTest::newRow("report without a file")
        << QStringList{QStringLiteral("report")} << QByteArray("case file");
    QTest::newRow("probes with an argument")
        << QStringList{QStringLiteral("probes"), QStringLiteral("cp1")} << QByteArray("cp1");
    QTest::newRow("a sudo password from a descriptor that is not open")
        << QStringList{diagnose, QStringLiteral("a"), QStringLiteral("--sudo-password-fd=77")}
        << QByteArray("77");
    QTest::newRow("an invalid --fail-on value")
        << QStringList{diagnose, QStringLiteral("a"), QStringLiteral("--fail-on=bad")} << QByteArray("bad");
    QTest::newRow("an invalid node address")
        << QStringList{diagnose, QStringLiteral("user@:22")} << QByteArray("user@:22");
    QTest::newRow("a missing inventory")
        << QStringList{diagnose, QStringLiteral("--inventory=none.ini")} << QByteArray("none.ini");
}

void TestGordianctl::usageErrorsAreOneLine()
{
    QFETCH(QStringList, words);
    QFETCH(QByteArray, names);
    const RunResult run = m_home.run(words);
    QVERIFY2(run.reportsError(names), run.all());
    QCOMPARE(run.out, QByteArray());
}

void TestGordianctl::diagnosesLocalNode()
{
    const RunResult run = m_home.run({QStringLiteral("diagnose"), QStringLiteral("--local"),
                                      QStringLiteral("--json"), QStringLiteral("-")});
    QVERIFY2(run.code == 0 || (run.code >= 3 && run.code <= 5), run.all());
    QCOMPARE(run.complaints(), QByteArray());
    const QJsonObject report = QJsonDocument::fromJson(run.out).object();
    QVERIFY2(!report.isEmpty(), run.all());
    QCOMPARE(report.value(QLatin1String("coverage"))[QLatin1String("nodesExamined")].toInt(), 1);
}

void TestGordianctl::reportsMissingKubernetes()
{
    for (const char *trace : {"/etc/kubernetes", "/etc/rancher"}) {
        if (QFile::exists(QString::fromLatin1(trace))) {
            SKIP_OR_FAIL("Kubernetes components are present on this machine");
        }
    }
    for (const char *program : {"kubelet", "kubeadm", "k3s", "k0s", "microk8s"}) {
        if (!QStandardPaths::findExecutable(QString::fromLatin1(program)).isEmpty()) {
            SKIP_OR_FAIL("Kubernetes components are present on this machine");
        }
    }
    // Other tests need the etcd package, which creates /var/lib/etcd, and start processes named kubelet.
    const QStringList isolated{QStringLiteral("-rmpf"),
                               QStringLiteral("--mount-proc"),
                               QStringLiteral("sh"),
                               QStringLiteral("-c"),
                               QStringLiteral("mount -t tmpfs tmpfs /var/lib && \"$@\"; exit"),
                               QStringLiteral("sh")};
    if (QProcess::execute(QStringLiteral("unshare"), isolated + QStringList{QStringLiteral("true")}) != 0) {
        SKIP_OR_FAIL("needs mount and PID namespaces");
    }
    const RunResult run = m_home.runUnder(QStringList{QStringLiteral("unshare")} + isolated,
                                          {QStringLiteral("diagnose"), QStringLiteral("--local"),
                                           QStringLiteral("--json"), QStringLiteral("-")});
    QCOMPARE(run.code, 3);
    const QJsonArray causes =
        QJsonDocument::fromJson(run.out).object().value(QLatin1String("causes")).toArray();
    QVERIFY2(causes.size() == 1, run.all());
    QCOMPARE(causes.first()[QLatin1String("id")].toString(), QStringLiteral("kubernetes-not-installed"));
    QCOMPARE(causes.first()[QLatin1String("confidence")].toString(), QStringLiteral("confirmed"));
}

void TestGordianctl::diagnosesLocalNodeUnprivileged()
{
    if (::getuid() != 0) {
        SKIP_OR_FAIL("switching users requires root");
    }
    const RunResult run = m_home.runUnder({QStringLiteral("setpriv"), QStringLiteral("--reuid=65534"),
                                           QStringLiteral("--regid=65534"), QStringLiteral("--clear-groups")},
                                          {QStringLiteral("diagnose"), QStringLiteral("--local")});
    if (run.code == 126 || run.code == 127) {
        SKIP_OR_FAIL("user nobody cannot run the binary in the build directory");
    }
    QVERIFY2(run.code == 0 || (run.code >= 3 && run.code <= 5), run.all());
    QVERIFY2(run.out.contains("require root were skipped"), run.all());
    QVERIFY2(run.out.contains("NOPASSWD"), run.all());
    QCOMPARE(run.complaints(), QByteArray());
}

void TestGordianctl::colorsOnlyOnTerminal()
{
    const QString text = QStringLiteral("swap.txt");
    m_home.write(text,
                 "Nov 23 12:00:00 cp1 kubelet[811]: E1123 12:00:00.000000 811 run.go:74] "
                 "\"command failed\" err=\"failed to run Kubelet: running with swap on is "
                 "not supported, please disable swap! or set --fail-swap-on flag to false.\"\n");
    const QStringList arguments{QStringLiteral("triage"), text};
    TerminalRun terminal(m_home, arguments);
    QVERIFY2(terminal.waitFor("\x1b[1;31mMost likely: "), terminal.shown());
    QCOMPARE(terminal.finish(), 3);
    const RunResult piped = m_home.run(arguments);
    QCOMPARE(piped.code, 3);
    QVERIFY2(piped.out.startsWith("Most likely: ") && !piped.out.contains('\x1b'), piped.all());
}

void TestGordianctl::diagnosesPastedText_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("code");
    QTest::newRow("kubelet fails with swap on")
        << QByteArray("Nov 23 12:00:00 cp1 kubelet[811]: E1123 12:00:00.000000 811 run.go:74] \"command "
                      "failed\" err=\"failed to run Kubelet: running with swap on is not supported, please "
                      "disable swap! or set --fail-swap-on flag to false.\"\n")
        << 3;
    QTest::newRow("a poem") << QByteArray("So much depends\nupon\n") << 2;
    QTest::newRow("nothing") << QByteArray() << 2;
    QTest::newRow("bytes") << QByteArray("\x00\xff\x1b[2J\xfe\n", 8) << 2;
}

void TestGordianctl::diagnosesPastedText()
{
    QFETCH(QByteArray, text);
    QFETCH(int, code);
    const RunResult piped = m_home.run({QStringLiteral("triage")}, text);
    QVERIFY2(piped.code == code, piped.all());
    QCOMPARE(piped.err, QByteArray());
    QVERIFY2(!piped.out.contains('\x1b'), piped.all());
    m_home.write(QStringLiteral("pasted.txt"), text);
    const RunResult file = m_home.run({QStringLiteral("triage"), QStringLiteral("pasted.txt")});
    QCOMPARE(file.out, piped.out);
    QCOMPARE(file.code, code);
    const RunResult json = m_home.run({QStringLiteral("triage"), QStringLiteral("--json")}, text);
    QCOMPARE(json.code, code);
    QVERIFY2(QJsonDocument::fromJson(json.out).isObject(), json.all());
}

void TestGordianctl::everyShellAcceptsProbes_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::newRow("dash") << QStringList{QStringLiteral("dash")};
    QTest::newRow("busybox ash") << QStringList{QStringLiteral("busybox"), QStringLiteral("ash")};
    QTest::newRow("bash") << QStringList{QStringLiteral("bash")};
}

void TestGordianctl::everyShellAcceptsProbes()
{
    QFETCH(QStringList, shell);
    const RunResult probes = m_home.run({QStringLiteral("probes")});
    QVERIFY2(probes.code == 0, probes.all());
    QVERIFY(probes.out.size() > 10000);
    m_home.write(QStringLiteral("probes.sh"), probes.out);
    QProcess check;
    check.start(shell.first(),
                shell.mid(1) + QStringList{QStringLiteral("-n"), m_home.path(QStringLiteral("probes.sh"))});
    if (!check.waitForStarted()) {
        SKIP_OR_FAIL("this shell is not installed");
    }
    QVERIFY(check.waitForFinished());
    QVERIFY2(check.exitCode() == 0, check.readAllStandardError().constData());
}

void TestGordianctl::discoversFromTheDemo()
{
    // The demo is a one-node cluster, listed as diagnosed.
    const RunResult run = m_home.run({QStringLiteral("discover"), QStringLiteral("--demo")});
    QVERIFY2(run.code == 0, run.all());
    QVERIFY2(run.out.contains("control-plane"), run.all());
    QCOMPARE(run.err, QByteArray());
}

void TestGordianctl::supportsRussian()
{
    const QStringList report{QStringLiteral("report"), QStringLiteral("d.gordian"),
                             QStringLiteral("--verbose")};
    const RunResult run = m_home.run(report + QStringList{QStringLiteral("--lang=ru")});
    QCOMPARE(run.code, 3);
    // Only node output and commands are the same in both languages.
    const QList<QByteArray> english = m_home.run(report).out.split('\n');
    const QList<QByteArray> lines = run.out.split('\n');
    qsizetype prompt = -1;
    for (const QByteArray &line : lines) {
        // Only the first line of a command has a prompt; the others are indented below it.
        const bool continuesCommand = prompt > 0 && line.startsWith(QByteArray(prompt + 2, ' '));
        prompt = continuesCommand ? prompt : line.indexOf("$ ");
        const bool quoted = line.contains(" | ") || line.contains("  $ ") || continuesCommand;
        QVERIFY2(quoted || line.count(' ') < 4 || !english.contains(line), line.constData());
    }
    QVERIFY(run.out.contains("Как исправить"));
    const RunResult help =
        m_home.run({QStringLiteral("diagnose"), QStringLiteral("--lang=ru"), QStringLiteral("--nonsense")});
    QVERIFY2(!help.err.contains("unknown option"), help.all());
}

void TestGordianctl::aPendingStandbyIsNoFailure()
{
    const auto isReported = [&](const QByteArray &one, const QByteArray &other) {
        const QByteArray table = "NAME READY STATUS RESTARTS AGE\ncilium-operator-7f6b9c8d54-b5k2r " + one
            + " 0 12m\ncilium-operator-7f6b9c8d54-t9x7d " + other + " 0 12m\n";
        const int code = m_home.run({QStringLiteral("triage")}, table).code;
        return code == 3 || code == 4;
    };
    QVERIFY(!isReported("0/1 Pending", "1/1 Running"));
    QVERIFY(!isReported("1/1 Running", "0/1 Pending"));
    QVERIFY(isReported("0/1 Pending", "0/1 Pending"));
    QVERIFY(isReported("0/1 Error", "1/1 Running"));
}

void TestGordianctl::theOfferedCommandPreviewsAndAsks()
{
    const QStringList offered = QString::fromUtf8(m_demo.out)
                                    .section(QLatin1String("$ gordianctl "), 1)
                                    .section(u'\n', 0, 0)
                                    .split(u' ');
    QCOMPARE(offered.value(1), QStringLiteral("apply"));
    const RunResult piped = m_home.run(offered, "yes\n");
    QVERIFY2(piped.code == 1 && piped.out.contains("--yes") && piped.err.contains("not confirmed"),
             piped.all());
    for (const bool confirms : {false, true}) {
        TerminalRun terminal(m_home, offered);
        QVERIFY2(terminal.waitFor("SystemdCgroup = true", 60) && terminal.waitFor("(yes/no)"),
                 terminal.shown());
        terminal.type(confirms ? "yes\n" : "\n");
        QVERIFY2(terminal.finish(120) == (confirms ? 0 : 1), terminal.shown());
    }
}

void TestGordianctl::printsRunbooksToStandardOutput()
{
    const RunResult run = m_home.run(QStringLiteral("causes swap-enabled --markdown -").split(u' '));
    QVERIFY2(run.code == 0 && run.out.count("## Meaning") == 1, run.all());
    QVERIFY(!QFile::exists(m_home.path(QStringLiteral("-"))));
}

void TestGordianctl::runbooksAndNodesGoToFiles()
{
    const auto run = [this](const char *line) { return m_home.run(QString::fromLatin1(line).split(u' ')); };
    QCOMPARE(run("causes swap-enabled --markdown swap.md").out, QByteArray());
    QCOMPARE(m_home.contents(QStringLiteral("swap.md")).count("## Meaning"), 1);
    QCOMPARE(run("nodes root@cp1 --json=nodes.json").out, QByteArray());
    QVERIFY(m_home.contents(QStringLiteral("nodes.json")).contains("cp1"));
    QVERIFY(run("nodes root@cp1 --json=d.gordian").reportsError("d.gordian"));
}

void TestGordianctl::saysWhenAddedTextChangesNothing()
{
    m_home.run({QStringLiteral("triage"), QStringLiteral("--case=t.gordian")},
               "cni plugin not initialized\n");
    const QStringList add = QStringLiteral("triage t.gordian -").split(u' ');
    const RunResult idle = m_home.run(add, "So much depends\n");
    QVERIFY2(idle.err.contains("did not change"), idle.all());
    const RunResult useful = m_home.run(add, "SystemdCgroup = false\ncgroupDriver: systemd\n");
    QVERIFY2(useful.out.contains(kCause) && !useful.err.contains("did not change"), useful.all());
}

void TestGordianctl::continuesACaseThatIsNotTheFirstFile()
{
    m_home.run(QStringLiteral("triage --case=later.gordian").split(u' '), "cni plugin not initialized\n");
    const QString path = m_home.path(QStringLiteral("later.gordian"));
    const QString id = CaseStore::read(path).value().id;
    m_home.write(QStringLiteral("answer.txt"), "SystemdCgroup = false\ncgroupDriver: systemd\n");
    const RunResult added =
        m_home.run(QStringLiteral("triage answer.txt later.gordian --case=later.gordian").split(u' '));
    QCOMPARE(CaseStore::read(path).value().id, id);
    QVERIFY2(added.out.contains(kCause), added.all());
}

/// Merged, two checks of one cluster would have each node twice.
void TestGordianctl::refusesToMergeTwoCases()
{
    for (const char *name : {"--case=one.gordian", "--case=two.gordian"}) {
        m_home.run({QStringLiteral("triage"), QLatin1String(name)}, "cni plugin not initialized\n");
    }
    for (const char *command : {"triage", "explain"}) {
        const RunResult merged = m_home.run(
            {QLatin1String(command), QStringLiteral("one.gordian"), QStringLiteral("two.gordian")});
        QVERIFY2(merged.reportsError("two.gordian is a second case"), merged.all());
    }
}

QTEST_GUILESS_MAIN(TestGordianctl)

} // namespace tst_gordianctl

#include "tst_gordianctl.moc"
