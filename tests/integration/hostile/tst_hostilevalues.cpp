// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Node data must never be executed: runs every probe of every pack, in each common node shell, on a node
// whose files, names and command output are all command injection payloads.

#include "guard/referencedpaths.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/fakenode.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

namespace tst_hostilevalues {

using namespace gordian;

namespace {

/// `ran` is a binary on the node that records its execution. No spaces or slashes: they split values.
const char *const untrustedInput[] = {
    "a[$(ran)]", "$(ran)", "`ran`", ";ran;",    "'$(ran)'",    "\";ran;\"",
    "'`ran`'",   "|ran",   "&ran&", "x$(ran)1", "1+a[$(ran)]", "-e ran",
};

QByteArray worst(int &turn)
{
    return untrustedInput[++turn % int(std::size(untrustedInput))];
}

/// Injects into a real file's numbers or values, which probes extract and compute on.
QByteArray withPayloads(const QByteArray &text, int &turn)
{
    static const QRegularExpression number(QStringLiteral("[0-9]+"));
    static const QRegularExpression value(QStringLiteral("(?<=[=:] |[=:\"])[^\\s\",:=]+"));
    QByteArray result;
    for (const QByteArray &line : text.split('\n')) {
        const QString old = QString::fromUtf8(line);
        const QRegularExpression &which = turn % 3 == 0 ? value : number;
        QString fresh;
        // Most probes use the first match, so start with the payload that bash executes.
        QString sum = old;
        result += sum.replace(number, QString::fromLatin1(untrustedInput[0])).toUtf8() + '\n';
        qsizetype at = 0;
        for (auto found = which.globalMatch(old); found.hasNext();) {
            const auto match = found.next();
            fresh += old.mid(at, match.capturedStart() - at) + QString::fromUtf8(worst(turn));
            at = match.capturedEnd();
        }
        result += line + '\n' + (fresh + old.mid(at)).toUtf8() + '\n';
    }
    return result;
}

/// Fallback without a real sample file: values in every possible syntax.
QByteArray anything(int &turn)
{
    QByteArray result;
    for (int line = 0; line < 40; ++line) {
        for (int word = 0; word < 12; ++word) {
            result += worst(turn) + ' ';
        }
        result +=
            '\n' + worst(turn) + '=' + worst(turn) + "\nkey: " + worst(turn) + '\n' + worst(turn) + '\n';
    }
    return result;
}

} // namespace

class TestHostileValues : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void nothingRuns_data();
    void nothingRuns();
    void uncheckedNumbersWouldRun();
    void numberChecksEveryVariable();
    void valuesAreNeitherOptionsNorPatterns();

private:
    Run ask(const QStringList &shell, const QString &before) const;
    void addRealFiles(int &turn);
    void addReferencedPaths(int &turn);
    void addPrograms(int &turn);
    bool hasRun() const { return QFile::exists(m_node.path(QStringLiteral("trace"))); }

    PluginHost m_plugins;
    test::FakeNode m_node;
};

void TestHostileValues::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    QVERIFY(m_plugins.knowledge().probes().size() > 60);
    int turn = 0;
    QVERIFY(m_node.make({}));
    addRealFiles(turn);
    addReferencedPaths(turn);
    addPrograms(turn);
    QVERIFY(m_node.putProgram(QStringLiteral("ran"),
                              "echo \"$PPID\" >> '" + m_node.path(QStringLiteral("trace")).toUtf8() + "'"));
}

void TestHostileValues::addRealFiles(int &turn)
{
    QFile file(inSources("tests/data/secrets/node.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QList<QByteArray> parts = file.readAll().replace("\n=== ", "\n\x01").split('\x01');
    for (const QByteArray &part : parts.mid(1)) {
        const qsizetype end = part.indexOf('\n');
        const QList<QByteArray> words = part.left(end).split(' ');
        const QString name = QString::fromUtf8(words.value(1));
        const QByteArray body = withPayloads(part.mid(end + 1), turn);
        if (words.first() == "process") {
            QVERIFY(m_node.putProcess(name, body));
        } else if (words.first() == "file") {
            QVERIFY(m_node.putFile(name, body));
            // Add copies whose file names are payloads too.
            const QFileInfo info(name);
            for (const char *bad : untrustedInput) {
                QVERIFY(m_node.putFile(info.path() + QLatin1Char('/') + QLatin1String(bad) + QLatin1Char('.')
                                           + info.suffix(),
                                       body));
            }
        } else if (words.first() == "log") {
            QVERIFY(m_node.putFile(
                QStringLiteral("/var/log/pods/%1/%2/0.log").arg(name, QString::fromUtf8(words.value(2))),
                body));
            QVERIFY(m_node.putFile(
                QStringLiteral("/var/log/pods/kube-system_%1_u/%1/0.log").arg(QString::fromUtf8(worst(turn))),
                body));
        }
    }
}

void TestHostileValues::addReferencedPaths(int &turn)
{
    static const QRegularExpression kernels(
        QStringLiteral("\\$\\{?ROOT\\}?\"?(/(?:proc|sys)/[\\w./*-]+\\w)"));
    QStringList places;
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        places += referencedPaths(m_plugins.knowledge().distribution().filled(probe.run));
        for (auto found = kernels.globalMatch(probe.run); found.hasNext();) {
            const QString place = found.next().captured(1).replace(QLatin1Char('*'), QLatin1String("eth0"));
            m_node.putFile(place, QByteArray(untrustedInput[0]) + '\n'); // kernel files hold one value each
        }
    }
    places.removeDuplicates();
    QVERIFY(places.size() > 50);
    for (QString place : std::as_const(places)) {
        while (place.contains(QLatin1Char('*'))) {
            place.replace(place.indexOf(QLatin1Char('*')), 1, QString::fromUtf8(worst(turn)));
        }
        if (!QFileInfo::exists(m_node.root() + place)) {
            m_node.putFile(place, anything(turn)); // an existing directory's files are enough
        }
    }
}

void TestHostileValues::addPrograms(int &turn)
{
    QStringList names{QStringLiteral("systemctl"), QStringLiteral("journalctl"),
                      QStringLiteral("ip"),        QStringLiteral("df"),
                      QStringLiteral("uname"),     QStringLiteral("hostname"),
                      QStringLiteral("nproc"),     QStringLiteral("free"),
                      QStringLiteral("sysctl"),    QStringLiteral("iptables-save"),
                      QStringLiteral("lsmod"),     QStringLiteral("getent"),
                      QStringLiteral("curl"),      QStringLiteral("kubeadm"),
                      QStringLiteral("dmesg"),     QStringLiteral("findmnt"),
                      QStringLiteral("mount")};
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        names += probe.anyOf;
    }
    names.removeDuplicates();
    const QString said = m_node.path(QStringLiteral("said"));
    QFile file(said);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(anything(turn));
    for (const QString &name : std::as_const(names)) {
        if (!QFileInfo::exists(m_node.programs() + QLatin1Char('/') + name)) {
            QVERIFY(m_node.putProgram(name, "exec cat '" + said.toUtf8() + "'"));
        }
    }
}

Run TestHostileValues::ask(const QStringList &shell, const QString &before) const
{
    QVector<QVector<Probe>> waves(1);
    for (const Probe &probe : m_plugins.knowledge().probes()) {
        waves[0].append(probe);
        waves[0].last().run.prepend(before);
    }
    ShellSetup setup = plainShell();
    setup.program = QStandardPaths::findExecutable(shell.first());
    setup.arguments = shell.mid(1) + QStringList{QStringLiteral("-s")};
    setup.environment = m_node.environment();
    ScriptLimits limits;
    limits.laneSeconds = 60;
    return collect(setup, waves, limits, m_plugins.knowledge().distributions());
}

void TestHostileValues::nothingRuns_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::newRow("dash") << QStringList{QStringLiteral("dash")};
    QTest::newRow("bash") << QStringList{QStringLiteral("bash"), QStringLiteral("--posix")};
    QTest::newRow("busybox") << QStringList{QStringLiteral("busybox"), QStringLiteral("sh")};
}

void TestHostileValues::nothingRuns()
{
    QFETCH(QStringList, shell);
    const Run run = ask(shell, QString());
    QVERIFY(run.ended);
    int answers = 0;
    for (const Artifact &artifact : run.artifacts) {
        answers += artifact.output.isEmpty() ? 0 : 1;
    }
    QVERIFY2(answers * 2 > run.artifacts.size(), QByteArray::number(answers).constData());
    QVERIFY2(!hasRun(), "data from the node was executed");
}

void TestHostileValues::uncheckedNumbersWouldRun()
{
    // Positive control: node data does reach shell arithmetic. Otherwise a missing trace would show nothing.
    const Run run =
        ask({QStringLiteral("bash"), QStringLiteral("--posix")}, QStringLiteral("number() { :; }\n"));
    QVERIFY(run.ended);
    QVERIFY(hasRun());
}

void TestHostileValues::numberChecksEveryVariable()
{
    Probe probe;
    probe.id = QStringLiteral("numbers");
    probe.run = QStringLiteral("a=x b=0xz c='y[0]' d=07; number a b c d; echo $? $a $b $c $d");
    QCOMPARE(collect(plainShell(), {{probe}}, ScriptLimits())["numbers"].output, QByteArray("1 0 0 0 7\n"));
}

void TestHostileValues::valuesAreNeitherOptionsNorPatterns()
{
    test::FakeNode node;
    QVERIFY(node.make("\n=== file /etc/kubernetes/kubelet.conf\nserver: https://-hostile:6443\n"
                      "=== file /etc/kubernetes/admin.conf\nserver: https://host[1-9]:6443\n"
                      "=== file /proc/sys/kernel/hostname\n-hostile\n"
                      "=== file /etc/kubernetes/manifests/etcd.yaml\n- --listen-metrics-urls=-hostile\n"));
    QVERIFY(node.putFile(QStringLiteral("/expanded"), "x"));
    const QByteArray pattern = node.root().toUtf8() + "/expan*";
    QVERIFY(node.putFile(QStringLiteral("/etc/default/kubelet"), "KUBELET_EXTRA_ARGS=--node-ip=" + pattern));
    QFile calls(node.path(QStringLiteral("calls")));
    for (const char *name : {"getent", "crictl", "ctr", "curl", "ip", "kubectl", "containerd"}) {
        QVERIFY(node.putProgram(QLatin1String(name),
                                "echo \"${0##*/} $*\" >>'" + calls.fileName().toUtf8()
                                    + "'\nprintf '%s\\n' -hostile '\"uid\" b -hostile -hostile' 'bin_dir = \""
                                    + pattern + "\"' '" + pattern + "'"));
    }
    ShellSetup setup = plainShell();
    setup.environment = node.environment();
    const Run run = collect(setup, {m_plugins.knowledge().probes()}, ScriptLimits(),
                            m_plugins.knowledge().distributions());
    QVERIFY(run["cni.binaries"].output.contains("/expan*"));
    for (const Artifact &artifact : run.artifacts) {
        QVERIFY2(!artifact.output.contains("/expanded"), qPrintable(artifact.probe));
    }
    QVERIFY(calls.open(QIODevice::ReadOnly));
    const QByteArray all = calls.readAll();
    QVERIFY(all.contains("getent hosts") && all.contains("Exited") && all.contains("host[1-9]"));
    for (const QByteArray &call : all.split('\n')) {
        QVERIFY2(!call.contains(" -hostile") && !call.contains("/expanded"), call.constData());
        QVERIFY2(!call.contains("host[1-9]") || call.contains(" -g "), call.constData());
    }
}

QTEST_GUILESS_MAIN(TestHostileValues)

} // namespace tst_hostilevalues

#include "tst_hostilevalues.moc"
