// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Safety guarantees of a fix: a preview runs nothing, etcd is backed up first, backups keep file contents and
// metadata, and no copy of a static pod manifest is ever stored where the kubelet would start it.

#include "fixsandbox.h"

#include "fix/answers.h"
#include "fix/etcdsnapshot.h"
#include "support/kubeadm.h"
#include "support/skip.h"

#include <QDirIterator>
#include <QtTest>

#include <ctime>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/xattr.h>
#include <unistd.h>

namespace tst_fixrunsafety {

using namespace gordian;
using Way = FixSandbox::Way;

// Simulates the workstation clock jumping forward while a fix is running.
static qint64 secondsAhead = 0;

extern "C" int clock_gettime(clockid_t clock, timespec *now) noexcept
{
    const int code = int(::syscall(SYS_clock_gettime, clock, now));
    now->tv_sec += clock == CLOCK_REALTIME ? secondsAhead : 0;
    return code;
}

extern "C" int gettimeofday(timeval *now, void *) noexcept
{
    timespec exact = {};
    const int code = clock_gettime(CLOCK_REALTIME, &exact);
    *now = {exact.tv_sec, exact.tv_nsec / 1000};
    return code;
}

namespace {

// Fake etcd container: responds while a marker file exists; a snapshot saves its data.
const auto Crictl = QByteArrayLiteral(R"sh(#!/bin/sh
scene=$(dirname "$0")/..
[ -e "$scene/etcd-answers" ] || exit 1
case $1 in
ps) echo 0123456789ab ;;
exec)
    shift 2
    while [ $# -gt 1 ]; do shift; done
    [ "$1" = status ] || echo "all keys" >"$1"
    ;;
esac
)sh");

// Fakes SELinux as seen through stat: a file's label is in its extended attributes.
const auto Stat = QByteArrayLiteral(R"sh(#!/bin/sh
case "$1 $2" in
"-c %C") sed -n 's/^label=//p' "$(dirname "$0")/../labels/$(basename "$3")" 2>/dev/null || echo '?' ;;
*) exec /usr/bin/stat "$@" ;;
esac
)sh");

void putProgram(const FixSandbox &scene, const QString &name, const QByteArray &text)
{
    scene.put(QStringLiteral("bin/") + name, text);
    QFile::setPermissions(scene.path(QStringLiteral("bin/") + name), QFile::Permissions(0x7755));
}

bool hasNamespaces()
{
    return QProcess::execute(QStringLiteral("unshare"), {QStringLiteral("-m"), QStringLiteral("true")}) == 0;
}

} // namespace

class TestFixRunSafety : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void aPreviewRunsNothing();
    void aPreviewSeesAnotherFixRunThere();
    void aManifestIsNeverKeptInItsDirectory();
    void backupPreservesMetadata();
    void lostLabelFailsBackup();
    void rollbackRemovesCreatedDirectory();
    void rollbackIsVerified();
    void aSecretAnswerIsNeverSaved();
    void clockJumpDoesNotPassVerification();
    void backsUpEtcdFirst_data();
    void backsUpEtcdFirst();
    void abortsWithoutSpaceForEtcdBackup();
    void backsUpEtcdBeforeAnyEtcdStep_data();
    void backsUpEtcdBeforeAnyEtcdStep();
};

void TestFixRunSafety::initTestCase()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root to restore file ownership");
    }
}

void TestFixRunSafety::aPreviewRunsNothing()
{
    FixSandbox scene;
    const QByteArray before = scene.everything();
    const Fix fix = scene.fix();
    QVERIFY(scene.plan(fix).isAllowed());
    static const QByteArrayList looks{"gr_tools", "gr_owner", "gr_look", "gr_read", "gr_unit", "gr_ask"};
    for (const QByteArray &asked : scene.planRequests()) {
        QVERIFY2(looks.contains(asked), asked.constData());
    }
    for (const Action &action : fix.actions) {
        for (const QString &command : {action.command, action.undo}) {
            QVERIFY2(command.isEmpty() || !scene.plannedWith().contains(command.toUtf8()),
                     qPrintable(command));
        }
    }
    QVERIFY(!scene.plannedWith().contains("gr_ask '20' '" + fix.verification.command.toUtf8()));
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(scene.unitCalls().isEmpty());
}

void TestFixRunSafety::aPreviewSeesAnotherFixRunThere()
{
    FixSandbox scene;
    const Plan first = scene.plan(scene.shortFix());
    QVERIFY(!scene.begin(first, {Cut::FaultTiming::AfterTheCall, 6}).end);
    const Plan second = scene.plan(scene.shortFix());
    QCOMPARE(second.refusals.size(), 1);
    QCOMPARE(second.refusals.first(), (Refusal{RefusalReason::Busy, -1, first.id}));
}

void TestFixRunSafety::aManifestIsNeverKeptInItsDirectory()
{
    FixSandbox scene;
    const QByteArray was = "kind: Pod\nspec:\n  hostNetwork: false\n";
    scene.put(QStringLiteral("etc/manifests/second.yaml"), was);
    Fix fix = scene.fix();
    Action edit;
    edit.kind = Action::Kind::Edit;
    edit.file = scene.path(QStringLiteral("etc/manifests/second.yaml"));
    edit.format = TextFormat::Yaml;
    edit.changes = {
        {TextChange::Kind::Set, {QStringLiteral("spec"), QStringLiteral("hostNetwork")}, "true", {}, {}}};
    fix.actions = {edit};
    fix.verification.command = QStringLiteral("true");
    const Plan plan = scene.plan(fix);
    QVERIFY(plan.isAllowed());
    int looks = 0;
    QByteArray wrong;
    const Cut watch{Cut::FaultTiming::OnlyTheAction, Cut::EveryCall, [&] {
                        ++looks;
                        const QStringList seen = QDir(scene.path(QStringLiteral("etc/manifests")))
                                                     .entryList(QDir::Files | QDir::NoDotAndDotDot);
                        const QByteArray now = scene.text(QStringLiteral("etc/manifests/second.yaml"));
                        if (seen != QStringList{QStringLiteral("second.yaml")}
                            || (now != was && now != plan.actions.first().after)) {
                            wrong += seen.join(u' ').toUtf8() + ": " + now;
                        }
                        return true;
                    }};
    QCOMPARE(scene.begin(plan, watch).end->state, FixRunState::Applied);
    QCOMPARE(scene.proceed(plan.id, Way::Undo, watch).end->state, FixRunState::RolledBack);
    QVERIFY(looks > 10);
    QCOMPARE(wrong, QByteArray());
    QVERIFY(!scene.nodeDirectory().contains(QLatin1String("manifests")));
}

void TestFixRunSafety::backupPreservesMetadata()
{
    FixSandbox scene;
    const QByteArray file = scene.path(QStringLiteral("etc/config.toml")).toUtf8();
    QCOMPARE(::chown(file.constData(), 12, 34), 0);
    QCOMPARE(::chmod(file.constData(), 0640), 0);
    const bool hasAttributes = ::setxattr(file.constData(), "user.owner", "us", 2, 0) == 0
        || ::setxattr(file.constData(), "trusted.owner", "us", 2, 0) == 0;
    const auto attributes = [&file] {
        char names[256];
        const ssize_t size = ::listxattr(file.constData(), names, sizeof names);
        return QByteArray(names, std::max<ssize_t>(size, 0));
    };
    const QByteArray attributesBefore = attributes();
    QVERIFY(!hasAttributes || !attributesBefore.isEmpty());
    const Plan plan = scene.plan(scene.shortFix());
    for (const bool inRollback : {false, true}) {
        const auto outcome = inRollback ? scene.proceed(plan.id, Way::Undo) : scene.begin(plan);
        QVERIFY(outcome.end && !outcome.end->trouble);
        struct stat now = {};
        QCOMPARE(::stat(file.constData(), &now), 0);
        QCOMPARE(int(now.st_uid), 12);
        QCOMPARE(int(now.st_gid), 34);
        QCOMPARE(int(now.st_mode & 07777), 0640);
        QCOMPARE(attributes(), attributesBefore);
    }
}

void TestFixRunSafety::lostLabelFailsBackup()
{
    FixSandbox scene;
    putProgram(scene, QStringLiteral("stat"), Stat);
    scene.put(QStringLiteral("labels/config.toml"), "label=system_u:object_r:etc_t:s0\n");
    scene.put(QStringLiteral("labels/0.0"), "label=system_u:object_r:var_lib_t:s0\n");
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.shortFix());
    const auto outcome = scene.begin(plan);
    QVERIFY2(outcome.end && outcome.end->trouble
                 && outcome.end->trouble->trouble == FixErrorCode::BackupInvalid,
             (FixSandbox::reportedInfo(outcome) + ' ' + outcome.asked.join(' ')).constData());
    QCOMPARE(outcome.end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
    // Valid with its label.
    scene.put(QStringLiteral("labels/0.0"), "label=system_u:object_r:etc_t:s0\n");
    scene.put(QStringLiteral("labels/.gordian-new"), "label=system_u:object_r:etc_t:s0\n");
    QCOMPARE(scene.begin(scene.plan(scene.shortFix())).end->state, FixRunState::Applied);
}

void TestFixRunSafety::rollbackRemovesCreatedDirectory()
{
    FixSandbox scene;
    Fix fix = scene.fix();
    Action place;
    place.kind = Action::Kind::Place;
    place.file = scene.path(QStringLiteral("etc/systemd/kubelet.service.d/20-ours.conf"));
    place.content = "[Service]\n";
    fix.actions = {place};
    fix.verification.command = QStringLiteral("true");
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(fix);
    QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
    QVERIFY(QFile::exists(place.file));
    QVERIFY(QFileInfo(scene.path(QStringLiteral("etc/systemd"))).permission(QFile::ReadOther));
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunSafety::rollbackIsVerified()
{
    FixSandbox scene;
    Plan plan = scene.plan(scene.shortFix());
    plan.fix.verification.withinSeconds = 1;
    const QString services = QStringLiteral("services");
    plan.impacts = {{0, {}, QStringLiteral("cat ") + scene.path(services), {QStringLiteral("etcd")}}};
    QCOMPARE(scene.begin(plan).end.value().state, FixRunState::Applied);

    scene.put(services, "up kubelet\n");
    const FixRunResult unverified = scene.proceed(plan.id, Way::Undo).end.value();
    QCOMPARE(unverified.state, FixRunState::Stuck);
    QCOMPARE(unverified.rollbackError.value().trouble, FixErrorCode::NotRunningAgain);
    QVERIFY(QFile::exists(scene.nodeDirectory() + u'/' + plan.id + QStringLiteral("/backup")));

    scene.put(services, "up kubelet\nup etcd\n");
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end.value().state, FixRunState::RolledBack);
}

void TestFixRunSafety::aSecretAnswerIsNeverSaved()
{
    const Labels answers{{QStringLiteral("password"), QStringLiteral(" pl4nted '$(reboot)")}};
    FixSandbox scene;
    Fix fix = scene.fix();
    fix.options = {{.id = QStringLiteral("password"), .title = {}, .isRequired = true, .isSecret = true}};
    Action use;
    use.command = QStringLiteral("base64 {option.password} >%1").arg(scene.path(QStringLiteral("received")));
    use.undo = fix.verification.command = QStringLiteral("true");
    fix.actions = {use};
    Plan plan = scene.plan(answered(fix, answers).value());
    plan.secret = secretAnswer(fix.options, answers);
    QCOMPARE(scene.begin(plan).end.value().state, FixRunState::Applied);
    QCOMPARE(QByteArray::fromBase64(scene.text(QStringLiteral("received"))), answers.first().toUtf8());
    QVERIFY(!planToJson(plan).contains("pl4nted"));
    for (const QString &directory : {scene.journalDirectory(), scene.nodeDirectory()}) {
        QDirIterator files(directory, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        QVERIFY(files.hasNext());
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY2(file.open(QIODevice::ReadOnly) && !file.readAll().contains("pl4nted"),
                     qPrintable(file.fileName()));
        }
    }
}

void TestFixRunSafety::clockJumpDoesNotPassVerification()
{
    FixSandbox scene;
    Fix fix = scene.shortFix();
    // Healthy after the first poll.
    fix.verification.command = QStringLiteral("[ -e %1 ] || { echo >%1; exit 1; }")
                                   .arg(scene.path(QStringLiteral("workstation-asked")));
    fix.verification.stableSeconds = 2;
    fix.verification.withinSeconds = 60;
    const Plan plan = scene.plan(fix);
    constexpr int Hour = 3600;
    const QDateTime before = QDateTime::currentDateTimeUtc();
    const auto outcome = scene.begin(plan, {Cut::FaultTiming::OnlyTheAction, Cut::EveryCall, [] {
                                                secondsAhead += Hour;
                                                return true;
                                            }});
    QVERIFY2(before.secsTo(QDateTime::currentDateTimeUtc()) > Hour, "the clock was not advanced");
    secondsAhead = 0;
    QVERIFY2(outcome.end && outcome.end->state == FixRunState::Applied,
             FixSandbox::reportedInfo(outcome).constData());
    const qsizetype restarted = outcome.asked.lastIndexOf("gr_service");
    constexpr int Answers = 4; // one unhealthy poll, then more than two healthy
    QVERIFY2(outcome.asked.mid(restarted).count("gr_ask") >= Answers, outcome.asked.join(' ').constData());
}

void TestFixRunSafety::backsUpEtcdFirst_data()
{
    QTest::addColumn<bool>("answers");
    QTest::addColumn<QString>("directory");
    QTest::newRow("etcd responds") << true << QStringLiteral("etcd");
    QTest::newRow("etcd does not respond") << false << QStringLiteral("etcd");
    QTest::newRow("custom etcd data directory") << false << QStringLiteral("kube/etcd-data");
}

void TestFixRunSafety::backsUpEtcdFirst()
{
    if (!hasNamespaces()) {
        SKIP_OR_FAIL("needs namespaces to replace /etc and /var/lib");
    }
    QFETCH(bool, answers);
    QFETCH(QString, directory);
    FixSandbox scene;
    scene.setOwnRoot();
    putProgram(scene, QStringLiteral("crictl"), Crictl);
    putProgram(scene, QStringLiteral("ctr"), "#!/bin/sh\n");
    const QString data = QStringLiteral("root-varlib/") + directory;
    scene.put(data + QStringLiteral("/member/snap/db"), "every key\n");
    scene.put(QStringLiteral("root-etc/kubernetes/manifests/etcd.yaml"),
              "    - --data-dir=/var/lib/" + directory.toUtf8() + "\n");
    if (answers) {
        scene.put(QStringLiteral("etcd-answers"), "");
    }
    Fix fix = scene.shortFix();
    fix.snapshotsEtcd = true;
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(fix);
    QVERIFY2(plan.isAllowed(), plan.isAllowed() ? "" : qPrintable(plan.refusals.first().detail));
    // The backup exists before the first change.
    const QString kept = QStringLiteral("var/gordian/fixes/%1/backup/").arg(plan.id);
    QByteArray atFirstChange;
    const auto outcome = scene.begin(
        plan,
        {Cut::FaultTiming::OnlyTheAction, Cut::EveryCall, [&] {
             if (scene.text(QStringLiteral("etc/config.toml")).contains("true") && atFirstChange.isEmpty()) {
                 atFirstChange = scene.text(
                     kept + (answers ? QStringLiteral("etcd.db") : QStringLiteral("etcd.member/snap/db")));
             }
             return true;
         }});
    QVERIFY2(outcome.end && outcome.end->state == FixRunState::Applied,
             outcome.end && outcome.end->trouble ? qPrintable(outcome.end->trouble->detail) : "");
    QCOMPARE(atFirstChange, answers ? QByteArray("all keys\n") : QByteArray("every key\n"));
    QCOMPARE(QDir(scene.path(data)).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
             QStringList{QStringLiteral("member")});
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunSafety::abortsWithoutSpaceForEtcdBackup()
{
    FixSandbox scene;
    scene.setOwnRoot();
    const QString full = scene.path(QStringLiteral("var"));
    if (!hasNamespaces()
        || QProcess::execute(QStringLiteral("mount"),
                             {QStringLiteral("-t"), QStringLiteral("tmpfs"), QStringLiteral("-o"),
                              QStringLiteral("size=4m"), QStringLiteral("tmpfs"), full})
            != 0) {
        SKIP_OR_FAIL("needs namespaces and a small file system");
    }
    scene.put(QStringLiteral("root-varlib/etcd/member/snap/db"), QByteArray(3 << 20, 'k'));
    Fix fix = scene.shortFix();
    fix.snapshotsEtcd = true;
    const Plan plan = scene.plan(fix);
    Plan forced = plan;
    forced.refusals.clear();
    const auto outcome = scene.begin(forced);
    QProcess::execute(QStringLiteral("umount"), {QStringLiteral("-l"), full});
    QCOMPARE(plan.refusals.size(), 1);
    QCOMPARE(plan.refusals.first().refusalReason, RefusalReason::CheckFailed);
    QVERIFY2(plan.refusals.first().detail.contains(QLatin1String("KiB")),
             qPrintable(plan.refusals.first().detail));
    QVERIFY(outcome.end && outcome.end->trouble);
    QVERIFY(scene.text(QStringLiteral("etc/config.toml")).contains("false"));
}

void TestFixRunSafety::backsUpEtcdBeforeAnyEtcdStep_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("file");
    QTest::addColumn<bool>("expected");
    QTest::newRow("kubeadm's certificates") << "kubeadm certs renew all"
                                            << "" << true;
    QTest::newRow("a certificate's file") << ""
                                          << "/etc/kubernetes/pki/apiserver.crt" << true;
    QTest::newRow("etcd's manifest") << ""
                                     << "/etc/kubernetes/manifests/etcd.yaml" << true;
    QTest::newRow("etcdctl") << "crictl exec x etcdctl alarm disarm"
                             << "" << true;
    QTest::newRow("swap") << "swapoff -a"
                          << "/etc/fstab" << false;
}

void TestFixRunSafety::backsUpEtcdBeforeAnyEtcdStep()
{
    QFETCH(QString, command);
    QFETCH(QString, file);
    QFETCH(bool, expected);
    Fix fix;
    fix.distribution = test::kubeadm();
    Action action;
    action.command = command;
    action.file = file;
    fix.actions = {action};
    QCOMPARE(needsEtcdSnapshot(fix), expected);
}

QTEST_GUILESS_MAIN(TestFixRunSafety)

} // namespace tst_fixrunsafety

#include "tst_fixrunsafety.moc"
