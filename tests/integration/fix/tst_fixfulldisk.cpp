// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The fix that frees a disk, on real file systems without a free block, and the files that it may empty.

#include "fixsandbox.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/fakenode.h"

#include "core/lists.h"
#include "fix/answers.h"
#include "fix/etcdsnapshot.h"
#include "support/skip.h"

#include <QtTest>

#include <sched.h>

namespace tst_fixfulldisk {

using namespace gordian;
using namespace Qt::StringLiterals;
using Way = FixSandbox::Way;

namespace {

const auto kTmpfs = u"mount -t tmpfs -o size=8m,nr_inodes=200,mode=755 tmpfs var"_s;
// File systems keep back some blocks for small writes and for delayed allocation.
const auto kFill = u"mkdir -p var/log; for size in 1M 4k 1k 1k; do sync -f var; "
                   "dd if=/dev/zero of=var/log/app.log bs=$size oflag=append conv=notrunc 2>/dev/null; done; "
                   "! (echo x >var/log/more) 2>/dev/null"_s;
const auto kUseAllInodes = u"n=0; while touch var/log/$n 2>/dev/null; do n=$((n + 1)); done"_s;

bool runIn(const QString &directory, const QString &script)
{
    return QProcess::execute(u"sh"_s, {u"-c"_s, u"cd \"$0\" || exit; "_s + script, directory}) == 0;
}

/// A node whose "var" is a file system that a log has filled.
struct FullNode : FixSandbox {
    explicit FullNode(const QString &mount = kTmpfs)
        : isMounted(runIn(path({}), u"mkdir run && IMAGE=%1 && "_s.arg(images.filePath(u"disk"_s)) + mount)),
          isFull(isMounted && runIn(path({}), kFill))
    {
    }
    ~FullNode() { runIn(path({}), u"umount -l var"_s); }
    Q_DISABLE_COPY_MOVE(FullNode)

    bool has(const QString &name) const { return QFile::exists(path(name)); }
    qint64 logSize() const { return QFileInfo(path(u"var/log/app.log"_s)).size(); }

    QTemporaryDir images;
    bool isMounted;
    bool isFull;
};

} // namespace

class TestFixFullDisk : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void freesTheDisk_data();
    void freesTheDisk();
    void worksWithoutAFreeInode();
    void survivesEveryInterruption_data();
    void survivesEveryInterruption();
    void excludesOtherFixes();
    void continuesOnADiskThatFillsUpMeanwhile();
    void keepsNoBackupInMemory();
    void ignoresARunDirectoryOfAnotherAccount();
    void takesNoSnapshotForTheNameOfALog();
    void anAuditLogIsNotDisposable_data();
    void anAuditLogIsNotDisposable();
    void looksAtTheDiskOfEtcd();

private:
    /// The built-in fix, answered with `log`, and without its look at the kubelet.
    Fix diskFix(const FixSandbox &node, const QString &log = u"var/log/app.log"_s) const;
    QByteArray largeFiles(const test::FakeNode &node) const;

    PluginHost m_plugins;
};

void TestFixFullDisk::initTestCase()
{
    if (unshare(CLONE_NEWNS) != 0 || !runIn(u"/"_s, u"mount --make-rprivate /"_s)) {
        SKIP_OR_FAIL("needs root and namespaces");
    }
    QVERIFY(m_plugins.load({}, {}).has_value());
}

Fix TestFixFullDisk::diskFix(const FixSandbox &node, const QString &log) const
{
    Fix fix = findBy(m_plugins.knowledge().fixes(), u"empty-large-file", [](const FixRule &rule) {
                  return rule.fix.id;
              })->fix;
    fix.distribution = node.fix().distribution;
    fix.paths = QStringList{node.path(u"var/log/**"_s)};
    fix.options.first().candidates = QStringList{node.path(log)};
    fix.actions.last().unit = u"kubelet"_s;
    fix.verification = {u"test ! -s {option.remove}"_s, {}, 0, 2};
    return answered(fix, {{u"remove"_s, node.path(log)}}).value();
}

void TestFixFullDisk::freesTheDisk_data()
{
    QTest::addColumn<QString>("mount");
    QTest::newRow("tmpfs") << kTmpfs;
    QTest::newRow("ext4")
        << u"truncate -s 16M $IMAGE && mkfs.ext4 -q -m 0 $IMAGE && mount -o loop $IMAGE var"_s;
    QTest::newRow("XFS") << u"truncate -s 300M $IMAGE && mkfs.xfs -q $IMAGE && mount -o loop $IMAGE var"_s;
}

void TestFixFullDisk::freesTheDisk()
{
    QFETCH(const QString, mount);
    FullNode node(mount);
    if (!node.isMounted) {
        SKIP_OR_FAIL("this file system cannot be mounted here");
    }
    QVERIFY(node.isFull);
    const Plan plan = node.plan(diskFix(node));
    QVERIFY(plan.isAllowed());
    QVERIFY(plan.actions.first().action.command.contains(node.path(u"var/log/app.log"_s)));
    QCOMPARE(hashOf(node.plan(diskFix(node))), hashOf(plan));

    const auto applied = node.begin(plan);
    QVERIFY2(applied.end && applied.end->state == FixRunState::Applied, FixSandbox::reportedInfo(applied));
    QCOMPARE(node.logSize(), 0);
    QVERIFY(!node.has(u"run/gordian"_s) && !node.has(u"var/gordian/fixes/lock"_s));
    const QByteArray journal = node.text(u"var/gordian/fixes/%1/journal"_s.arg(plan.id));
    QVERIFY2(journal.contains(" begin 0\n") && journal.endsWith(" applied\n"), journal);
    QCOMPARE(node.held().value(0).state, FixRunState::Applied);
}

void TestFixFullDisk::worksWithoutAFreeInode()
{
    FullNode node;
    QVERIFY(node.isFull && runIn(node.path({}), kUseAllInodes));
    const Plan plan = node.plan(diskFix(node));
    const auto applied = node.begin(plan);
    QVERIFY2(applied.end && applied.end->state == FixRunState::Applied, FixSandbox::reportedInfo(applied));
    QCOMPARE(node.logSize(), 0);
    QVERIFY(!node.has(u"run/gordian/fixes/lock"_s));
    QCOMPARE(node.held().value(0).state, FixRunState::Applied);
    QCOMPARE(node.proceed(plan.id, Way::Undo).end.value().state, FixRunState::RolledBack);
}

void TestFixFullDisk::survivesEveryInterruption_data()
{
    QTest::addColumn<int>("call");
    QTest::addColumn<QString>("then");
    FullNode measured;
    const QByteArrayList calls = measured.begin(measured.plan(diskFix(measured))).asked;
    for (int call = int(calls.indexOf("gr_store")) + 1; call <= calls.indexOf("gr_service"); ++call) {
        for (const QString &then : {u"resume"_s, u"reboot"_s, u"adopt"_s, u"rollback"_s}) {
            QTest::addRow("%s after call %d: %s", qPrintable(then), call, calls.at(call - 1).constData())
                << call << then;
        }
    }
}

void TestFixFullDisk::survivesEveryInterruption()
{
    QFETCH(const int, call);
    QFETCH(const QString, then);
    FullNode node;
    const Plan plan = node.plan(diskFix(node));
    QVERIFY(node.isFull && !node.begin(plan, {Cut::FaultTiming::AfterTheCall, call}).end);
    if (then == u"reboot") {
        QVERIFY(runIn(node.path({}), u"rm -rf run/gordian"_s));
    } else if (then == u"adopt") {
        QVERIFY(QDir(node.journalDirectory()).removeRecursively());
        const QVector<FixRun> held = node.held();
        QCOMPARE(held.size(), 1);
        QVERIFY(Journal::adopt(node.journalDirectory(), held.first()));
    }
    const bool rollsBack = then == u"rollback";
    const qint64 size = node.logSize();
    const auto ended = node.proceed(plan.id, rollsBack ? Way::Undo : Way::Apply);
    QVERIFY2(ended.end && ended.end->state == (rollsBack ? FixRunState::RolledBack : FixRunState::Applied),
             FixSandbox::reportedInfo(ended));
    QCOMPARE(node.logSize(), rollsBack ? size : 0);
    QVERIFY(!node.has(u"run/gordian"_s) && !node.has(u"var/gordian/fixes/lock"_s));
}

void TestFixFullDisk::excludesOtherFixes()
{
    FullNode node;
    const Plan first = node.plan(diskFix(node));
    const Plan onAFullDisk = node.plan(diskFix(node));
    const Plan onAFreeDisk = node.plan(node.shortFix());
    constexpr int kStoringThePlan = 4;
    QVERIFY(!node.begin(first, {Cut::FaultTiming::AfterTheCall, kStoringThePlan}).end);
    QVERIFY(node.has(u"run/gordian/fixes/lock"_s));
    QCOMPARE(node.plan(node.shortFix()).refusals, (QList{Refusal{RefusalReason::Busy, -1, first.id}}));
    for (const Plan &other : {onAFullDisk, onAFreeDisk}) {
        const FixRunError refused = node.begin(other).end.value().trouble.value_or(FixRunError());
        QCOMPARE(refused.trouble, FixErrorCode::Busy);
        QCOMPARE(refused.detail, first.id);
        node.put(u"var/log/app.log"_s, "less");
    }
    QCOMPARE(node.proceed(first.id, Way::Apply).end.value().state, FixRunState::Applied);
    QCOMPARE(node.begin(node.plan(node.shortFix())).end.value().state, FixRunState::Applied);
}

void TestFixFullDisk::continuesOnADiskThatFillsUpMeanwhile()
{
    FullNode node(u"mount -t tmpfs -o size=80m,mode=755 tmpfs var"_s);
    node.put(u"var/log/app.log"_s, "less");
    const Plan plan = node.plan(diskFix(node));
    const Plan other = node.plan(diskFix(node));
    constexpr int kStoringThePlan = 4;
    QVERIFY(!node.begin(plan, {Cut::FaultTiming::AfterTheCall, kStoringThePlan}).end);
    QVERIFY(node.has(u"var/gordian/fixes/lock"_s) && runIn(node.path({}), u"rm -f var/log/more; "_s + kFill));
    QCOMPARE(node.begin(other).end.value().trouble.value_or(FixRunError()).trouble, FixErrorCode::Busy);
    const auto resumed = node.proceed(plan.id, Way::Apply);
    QVERIFY2(resumed.end && resumed.end->state == FixRunState::Applied, FixSandbox::reportedInfo(resumed));
    QCOMPARE(node.logSize(), 0);
    QVERIFY(!node.has(u"run/gordian"_s) && !node.has(u"var/gordian/fixes/lock"_s));
}

void TestFixFullDisk::keepsNoBackupInMemory()
{
    for (const bool freesTheDisk : {false, true}) {
        FullNode node;
        QVERIFY(runIn(node.path({}), u"truncate -s 1 var/log/sparse.log"_s));
        const QByteArray before = node.text(u"etc/config.toml"_s);
        Fix fix = diskFix(node, freesTheDisk ? u"var/log/app.log"_s : u"var/log/sparse.log"_s);
        fix.actions.insert(1, node.fix().actions.first());
        fix.paths.append(node.path(u"etc/*"_s));
        const Plan plan = node.plan(fix);
        const FixRunResult ended = node.begin(plan).end.value();
        QCOMPARE(ended.state, freesTheDisk ? FixRunState::Applied : FixRunState::RolledBack);
        QCOMPARE(node.text(freesTheDisk ? u"var/gordian/fixes/%1/backup/1.0"_s.arg(plan.id)
                                        : u"etc/config.toml"_s),
                 before);
        QCOMPARE(ended.trouble.value_or(FixRunError()).trouble == FixErrorCode::NoDiskSpace, !freesTheDisk);
    }
}

void TestFixFullDisk::ignoresARunDirectoryOfAnotherAccount()
{
    FullNode node;
    QVERIFY(runIn(node.path({}),
                  u"mkdir -p run/gordian/fixes/lock && echo theirs >run/gordian/fixes/lock/owner && "
                  "chown -R 12345 run/gordian"_s));
    const Plan plan = node.plan(diskFix(node));
    QVERIFY(plan.isAllowed());
    QCOMPARE(node.begin(plan).end.value().trouble.value_or(FixRunError()).trouble, FixErrorCode::NoDiskSpace);
    QCOMPARE(QDir(node.path(u"run/gordian/fixes"_s))
                 .entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
             QStringList{u"lock"_s});
}

void TestFixFullDisk::takesNoSnapshotForTheNameOfALog()
{
    const FixSandbox node;
    Fix fix = diskFix(node, u"var/log/etcdctl.log"_s);
    QVERIFY(!needsEtcdSnapshot(fix));
    fix.actions.first().command += u"; etcdctl defrag"_s;
    QVERIFY(needsEtcdSnapshot(fix));
}

QByteArray TestFixFullDisk::largeFiles(const test::FakeNode &node) const
{
    for (const QString &name : {u"df"_s, u"timeout"_s}) {
        QFile::link(QStandardPaths::findExecutable(name), node.programs() + u'/' + name);
    }
    ShellSetup setup = plainShell();
    setup.environment = node.environment();
    const Probe &probe = *m_plugins.knowledge().probe(u"host.large-files"_s);
    return collect(setup, {{probe}}, ScriptLimits(),
                   m_plugins.knowledge().distributions())["host.large-files"]
        .output;
}

void TestFixFullDisk::anAuditLogIsNotDisposable_data()
{
    QTest::addColumn<QByteArray>("settings");
    QTest::addColumn<QString>("log");
    QTest::addColumn<QByteArray>("start");
    const QByteArray manifest = "\n=== file /etc/kubernetes/manifests/kube-apiserver.yaml\n    command:\n";
    const QByteArray flag = manifest + "    - --audit-log-path=/logs/api.log\n";
    const auto add = [](const char *name, const QByteArray &settings, const char *log,
                        const QByteArray &start = {}) {
        QTest::newRow(name) << settings << QString::fromLatin1(log) << start;
    };
    add("auditd's default", {}, "audit/audit.log.2");
    add("auditd's setting", "\n=== file /etc/audit/auditd.conf\nlog_file = /var/log/trail.log\n",
        "trail.log.1");
    add("in a mounted directory", flag, "k8s/api.log");
    add("rotated by the API server", flag, "k8s/api-2026-11-23T15-20-00.000.log.gz");
    add("rotated by logrotate", flag, "k8s/api.log-20261123");
    add("in a mounted file", flag + "  volumes:\n  - hostPath:\n      path: /var/log/requests.log\n",
        "requests.log");
    add("the next list item", manifest + "    - --audit-log-path\n    - \"/var/log/api.log\"\n", "api.log");
    add("standard output", manifest + "    - --audit-log-path=-\n",
        "pods/kube-system_kube-apiserver-cp1_1/kube-apiserver/0.log");
    add("only the process has the flag",
        "\n=== process kube-apiserver\nkube-apiserver\n--audit-log-path=/var/log/api.log\n", "api.log");
    add("k3s",
        "\n=== file /var/lib/rancher/k3s/server/token\n\n=== file "
        "/etc/rancher/k3s/config.yaml\nkube-apiserver-arg: ['audit-log-path=/var/log/api.log']\n",
        "api.log");
    add("a copy of the API server's", {}, "copy.log",
        R"({"kind":"Event","apiVersion":"audit.k8s.io/v1","auditID":"1"})");
    add("a copy of auditd's", {}, "copy.log",
        "type=SYSCALL msg=audit(1364481363.243:24287): arch=c000003e\n");
}

void TestFixFullDisk::anAuditLogIsNotDisposable()
{
    QFETCH(const QByteArray, settings);
    QFETCH(const QString, log);
    QFETCH(const QByteArray, start);
    test::FakeNode node;
    QVERIFY(runIn(node.path({}), u"mkdir root && mount -t tmpfs -o size=4m,mode=755 tmpfs root"_s));
    const auto unmount = qScopeGuard([&] { runIn(node.path({}), u"umount -l root"_s); });
    QVERIFY(node.make(settings));
    const QByteArray lines(1'800'000, '\n');
    QVERIFY(node.putFile(u"/var/log/"_s + log, start + lines)
            && node.putFile(u"/var/log/api-gateway.log"_s, lines));
    const QByteArray found = largeFiles(node);
    QVERIFY2(found.contains("audit /var/log/" + log.toUtf8() + " takes"), found);
    QVERIFY2(found.contains("log /var/log/api-gateway.log takes"), found);
}

void TestFixFullDisk::looksAtTheDiskOfEtcd()
{
    test::FakeNode node;
    QVERIFY(runIn(
        node.path({}),
        u"for d in root root/var/lib/etcd; do mkdir -p $d && mount -t tmpfs -o size=1m,mode=755 tmpfs $d; done"_s));
    const auto unmount = qScopeGuard([&] { runIn(node.path({}), u"umount -l root"_s); });
    QVERIFY(node.make({}));
    const QByteArray filler(1024 * 1024, '\n');
    QVERIFY(node.putFile(u"/var/log/app.log"_s, filler));
    QVERIFY(largeFiles(node).contains("log /var/log/app.log takes"));
    QVERIFY(node.putFile(u"/var/lib/etcd/member/snap/db"_s, filler));
    const QByteArray found = largeFiles(node);
    QVERIFY2(found.contains("data /var/lib/etcd/member/snap/db takes") && !found.contains("app.log"), found);
}

QTEST_GUILESS_MAIN(TestFixFullDisk)

} // namespace tst_fixfulldisk

#include "tst_fixfulldisk.moc"
