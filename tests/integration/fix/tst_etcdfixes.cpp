// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The etcd backup and fixes against three real members, in private network and mount namespaces.

#include "fixsandbox.h"
#include "pluginhost/pluginhost.h"
#include "support/skip.h"

#include <QtTest>

#include <array>
#include <sched.h>

namespace tst_etcdfixes {

using namespace gordian;

#ifndef Q_MOC_RUN // moc misreads raw strings
namespace {

constexpr auto kPrelude = R"sh(export ETCDCTL_API=3
ctl() { at=$1; shift; etcdctl --endpoints "https://127.0.0.$at:2379" --cacert crt --cert crt --key key "$@"; }
# In bytes, as the quota counts it. The file is larger: etcd 3.5 allocates ahead.
size() { ctl "$1" endpoint status -w fields | sed -n 's/^"DBSize" : //p'; }
fill() { head -c 300000 /dev/zero | tr '\0' x | ctl 1 put "$1"; }
)sh";

constexpr auto kCertificate = R"sh(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
    -subj /CN=etcd -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2,IP:127.0.0.3 -keyout key -out crt)sh";

constexpr auto kMember = R"sh(exec etcd --name m%1 --data-dir data%1 --quota-backend-bytes 4000000 \
    --listen-client-urls https://127.0.0.%1:2379 --advertise-client-urls https://127.0.0.%1:2379 \
    --listen-peer-urls http://127.0.0.%1:2380 --initial-advertise-peer-urls http://127.0.0.%1:2380 \
    --initial-cluster m1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380,m3=http://127.0.0.3:2380 \
    --election-timeout 3000 --cert-file crt --key-file key 2>/dev/null)sh";

} // namespace
#endif

class TestEtcdFixes : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void freesSpaceOnEveryMember();
    void failsWhileTheDataExceedsTheQuota();
    void defragmentsNothingWhileAMemberIsDown();
    void needsSpaceOnTheDataDisk();
    void stopsWhenTheSnapshotFails();
    void rejectsACopyOfAChangingDatabase();

private:
    bool run(const char *script) const;
    Fix noSpaceFix() const;
    /// Changes a file after the backup.
    Fix otherFix() const;
    /// Empty if applied.
    QString failureOf(const Fix &fix);

    PluginHost m_plugins;
    std::optional<FixSandbox> m_scene;
    std::array<QProcess, 3> m_members;
};

bool TestEtcdFixes::run(const char *script) const
{
    QProcess shell;
    shell.setWorkingDirectory(m_scene->path({}));
    shell.start(QStringLiteral("sh"),
                {QStringLiteral("-c"), QString::fromLatin1(kPrelude) + QLatin1String(script)});
    return shell.waitForFinished(-1) && shell.exitCode() == 0;
}

void TestEtcdFixes::initTestCase()
{
    if (QStandardPaths::findExecutable(QStringLiteral("etcd")).isEmpty()
        || unshare(CLONE_NEWNET | CLONE_NEWNS) != 0) {
        SKIP_OR_FAIL("needs etcd and namespaces");
    }
    // Six write-ahead logs do not fit into a container's /dev/shm.
    QCOMPARE(QProcess::execute(
                 QStringLiteral("sh"),
                 {QStringLiteral("-c"),
                  QStringLiteral(
                      "ip link set lo up && mount --make-rprivate / && mount -t tmpfs tmpfs /dev/shm")}),
             0);
    QVERIFY(m_plugins.load({}, {}).has_value());
}

void TestEtcdFixes::init()
{
    m_scene.emplace();
    QVERIFY(run(kCertificate));
    QVERIFY(run("mkdir data1 && mount -t tmpfs -o size=200m,mode=700 tmpfs data1"));
    int number = 0;
    for (QProcess &member : m_members) {
        member.setWorkingDirectory(m_scene->path({}));
        member.start(QStringLiteral("sh"),
                     {QStringLiteral("-c"), QString::fromLatin1(kMember).arg(++number)});
    }
    QVERIFY(run("for m in 1 2 3; do until ctl $m put /registry/kept yes; do sleep 1; done; done"));
}

void TestEtcdFixes::cleanup()
{
    for (QProcess &member : m_members) {
        member.kill();
        member.waitForFinished();
    }
    QVERIFY(run("umount -l data1"));
}

Fix TestEtcdFixes::noSpaceFix() const
{
    const KnowledgeBase &knowledge = m_plugins.knowledge();
    Fix fix = std::ranges::find_if(knowledge.fixes(), [](const FixRule &rule) {
                  return rule.fix.id == u"etcd-nospace";
              })->fix;
    fix.distribution = knowledge.distribution(QStringLiteral("kubespray"));
    auto &places = fix.distribution.places;
    for (const QString &name : {QStringLiteral("ca"), QStringLiteral("server"), QStringLiteral("client")}) {
        places.insert(QStringLiteral("path.etcd-%1-cert").arg(name), m_scene->path(QStringLiteral("crt")));
        places.insert(QStringLiteral("path.etcd-%1-key").arg(name), m_scene->path(QStringLiteral("key")));
    }
    places.insert(QStringLiteral("path.etcd-data"), m_scene->path(QStringLiteral("data1")));
    places.insert(QStringLiteral("path.manifests"), m_scene->path(QStringLiteral("etc/manifests")));
    for (Action &action : fix.actions) {
        action.command = fix.distribution.filled(action.command);
        action.check = fix.distribution.filled(action.check);
        action.targets = fix.distribution.filled(action.targets);
    }
    fix.verification = {fix.distribution.filled(fix.verification.command), {}, 0, 10};
    return fix;
}

Fix TestEtcdFixes::otherFix() const
{
    Fix fix = m_scene->shortFix();
    fix.snapshotsEtcd = true;
    fix.distribution = noSpaceFix().distribution;
    return fix;
}

QString TestEtcdFixes::failureOf(const Fix &fix)
{
    const Plan plan = m_scene->plan(fix);
    if (!plan.isAllowed()) {
        return QStringLiteral("refused: ") + plan.refusals.first().detail;
    }
    const FixRunResult end = m_scene->begin(plan).end.value_or(FixRunResult());
    return end.state == FixRunState::Applied
        ? QString()
        : QString(QStringLiteral("failed: ") + end.trouble.value_or(FixRunError()).detail);
}

void TestEtcdFixes::freesSpaceOnEveryMember()
{
    QVERIFY(run("while fill /same; do :; done; ctl 1 alarm list | grep NOSPACE"));
    QVERIFY(run("for m in 1 2 3; do [ $(size $m) -gt 1000000 ] || exit; done"));
    const QVector<PlannedAction> steps = m_scene->plan(noSpaceFix()).actions;
    QVERIFY(std::ranges::any_of(steps, [](const PlannedAction &step) {
        return step.action.text.in(QStringLiteral("en"))
            .contains(u"https://127.0.0.1:2379, https://127.0.0.2:2379, https://127.0.0.3:2379");
    }));
    QCOMPARE(failureOf(noSpaceFix()), QString());
    QVERIFY(run("for m in 1 2 3; do [ $(size $m) -lt 1000000 ] || exit; done"));
    // The newest revision is now already compacted.
    QCOMPARE(failureOf(noSpaceFix()), QString());
    QVERIFY(
        run("for m in 1 2 3; do ctl $m put /new 1 && ctl $m get /registry/kept | grep yes || exit; done"));
}

void TestEtcdFixes::failsWhileTheDataExceedsTheQuota()
{
    // Without defragmenting, the copied pages can already exceed the first quota, depending on etcd's
    // batches.
    QVERIFY(run("for n in 1 2 3 4 5 6; do fill /$n && ctl 1 defrag --cluster || exit; done"));
    QProcess &third = m_members.back();
    third.kill();
    third.waitForFinished();
    third.start(
        QStringLiteral("sh"),
        {QStringLiteral("-c"),
         QString::fromLatin1(kMember).arg(3).replace(QStringLiteral("4000000"), QStringLiteral("1000000"))});
    QVERIFY(run("until ctl 3 get /6; do sleep 1; done; ! ctl 3 put /new 1"));
    const QString failure = failureOf(noSpaceFix());
    QVERIFY2(failure.contains(u"refuses writes"), qPrintable(failure));
}

void TestEtcdFixes::defragmentsNothingWhileAMemberIsDown()
{
    m_members.back().kill();
    const QString failure = failureOf(noSpaceFix());
    QVERIFY2(failure.startsWith(u"refused: an etcd member does not respond"), qPrintable(failure));
}

void TestEtcdFixes::needsSpaceOnTheDataDisk()
{
    QVERIFY(run("cat /dev/zero >data1/other; truncate -s -1M data1/other"));
    QVERIFY(failureOf(otherFix()).startsWith(u"refused: not enough space"));
}

void TestEtcdFixes::stopsWhenTheSnapshotFails()
{
    // Where etcdctl writes first.
    QVERIFY(run("ln -s /dev/full data1/gordian.db.part"));
    const QString failure = failureOf(otherFix());
    QVERIFY2(failure.contains(u"snapshot failed"), qPrintable(failure));
}

void TestEtcdFixes::rejectsACopyOfAChangingDatabase()
{
    Fix fix = otherFix();
    fix.distribution.places.insert(QStringLiteral("path.etcd-ca-cert"),
                                   m_scene->path(QStringLiteral("missing")));
    // A write reaches the database during every copy: a physical compaction commits at once.
    m_scene->put(QStringLiteral("bin/cp"),
                 QByteArray("#!/bin/sh\n/bin/cp \"$@\"\ncd \"${0%/*}/..\"\n") + kPrelude
                     + "ctl 1 compact --physical $(ctl 1 put /a b -w fields | sed -n 's/.Revision. ://p') "
                       ">/dev/null\n");
    QVERIFY(run("chmod 755 bin/cp"));
    const QString failure = failureOf(fix);
    QVERIFY2(failure.contains(u"keeps writing"), qPrintable(failure));
    QVERIFY(run("rm bin/cp"));
    QCOMPARE(failureOf(fix), QString());
}

QTEST_GUILESS_MAIN(TestEtcdFixes)

} // namespace tst_etcdfixes

#include "tst_etcdfixes.moc"
