// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Injects faults at every call boundary of a fix, during apply and rollback: no data is lost, no outside
// change is overwritten, and a reported rollback restores the original state.

#include "fixsandbox.h"
#include "support/nightly.h"
#include "support/skip.h"

#include <QDirIterator>
#include <QtTest>

#include <unistd.h>

namespace tst_fixrunfaults {

using namespace gordian;
using Way = FixSandbox::Way;

namespace {

const auto Garbage = QByteArrayLiteral("garbage, and no backup\n");
const auto ExternalEdit = QByteArrayLiteral("# somebody else's line\n");

/// A separate file system that can fill up. Needs root; otherwise the test is skipped.
class SmallDisk {
public:
    explicit SmallDisk(const QString &directory) : m_directory(directory)
    {
        QDir().mkpath(directory);
        m_isMounted =
            run({QStringLiteral("mount"), QStringLiteral("-t"), QStringLiteral("tmpfs"), QStringLiteral("-o"),
                 QStringLiteral("size=1m"), QStringLiteral("tmpfs"), directory});
    }
    ~SmallDisk()
    {
        if (m_isMounted) {
            run({QStringLiteral("umount"), QStringLiteral("-l"), m_directory});
        }
    }
    Q_DISABLE_COPY_MOVE(SmallDisk)
    bool isMounted() const { return m_isMounted; }
    void fill() const
    {
        QFile file(filler());
        if (file.open(QIODevice::WriteOnly | QIODevice::Unbuffered)) {
            while (file.write(QByteArray(4096, 'x')) == 4096) { }
        }
    }
    void free() const { QFile::remove(filler()); }

private:
    QString filler() const { return m_directory + QStringLiteral("/filler"); }
    static bool run(const QStringList &words) { return QProcess::execute(words.first(), words.mid(1)) == 0; }
    QString m_directory;
    bool m_isMounted = false;
};

/// Every call made to apply a fix and to roll it back.
struct Boundaries {
    QByteArrayList applying;
    QByteArrayList undoing;
};

const Boundaries &boundaries()
{
    static const Boundaries measured = [] {
        FixSandbox scene;
        const Plan plan = scene.plan(scene.shortFix());
        Boundaries result;
        result.applying = scene.begin(plan).asked;
        result.undoing = scene.proceed(plan.id, Way::Undo).asked;
        return result;
    }();
    return measured;
}

void everyBoundary()
{
    QTest::addColumn<bool>("isUndoing");
    QTest::addColumn<int>("call");
    const Boundaries &all = boundaries();
    for (const bool isUndoing : {false, true}) {
        const QByteArrayList &calls = isUndoing ? all.undoing : all.applying;
        for (int call = 1; call <= calls.size(); ++call) {
            QTest::addRow("%s, before call %d: %s", isUndoing ? "rolling back" : "applying", call,
                          calls.at(call - 1).constData())
                << isUndoing << call;
        }
    }
}

/// A fix run with `change` injected before the data row's call.
struct Run {
    explicit Run(FixSandbox &targetSandbox) : scene(targetSandbox), before(targetSandbox.everything())
    {
        plan = scene.plan(scene.shortFix());
    }
    FixSandbox::Outcome with(const std::function<void()> &change)
    {
        QFETCH(bool, isUndoing);
        QFETCH(int, call);
        const Cut cut{Cut::FaultTiming::OnlyTheAction, call, [change] {
                          change();
                          return true;
                      }};
        if (!isUndoing) {
            return scene.begin(plan, cut);
        }
        scene.begin(plan);
        return scene.proceed(plan.id, Way::Undo, cut);
    }
    FixRunState state() const { return fixRunsIn(scene.journalDirectory()).first().state; }
    /// Rolls back, unless already done.
    FixSandbox::Outcome runRollback()
    {
        return state() == FixRunState::RolledBack ? FixSandbox::Outcome() : scene.proceed(plan.id, Way::Undo);
    }

    FixSandbox &scene;
    QByteArray before;
    Plan plan;
};

} // namespace

class TestFixRunFaults : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void theNodesDiskIsFull_data() { everyBoundary(); }
    void theNodesDiskIsFull();
    void workstationDiskIsFull_data() { everyBoundary(); }
    void workstationDiskIsFull();
    void fileChangedExternally_data() { everyBoundary(); }
    void fileChangedExternally();
    void fileAddedExternally_data() { everyBoundary(); }
    void fileAddedExternally();
    void theBackupIsAltered_data() { everyBoundary(); }
    void theBackupIsAltered();
    void theBackupIsGone_data() { everyBoundary(); }
    void theBackupIsGone();
    void stoppedByUser_data() { everyBoundary(); }
    void stoppedByUser();
};

void TestFixRunFaults::initTestCase()
{
    NIGHTLY_ONLY();
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root to restore file ownership");
    }
}

void TestFixRunFaults::theNodesDiskIsFull()
{
    FixSandbox scene;
    const SmallDisk var(scene.path(QStringLiteral("var")));
    const QString etc = scene.path(QStringLiteral("etc"));
    QVERIFY(QDir().rename(etc, scene.path(QStringLiteral("old"))));
    const SmallDisk disk(etc);
    if (!disk.isMounted() || !var.isMounted()) {
        SKIP_OR_FAIL("a small file system cannot be mounted here");
    }
    QProcess::execute(QStringLiteral("cp"), {QStringLiteral("-a"), scene.path(QStringLiteral("old/.")), etc});
    Run run(scene);
    const auto outcome = run.with([&] {
        var.fill();
        disk.fill();
    });
    var.free();
    disk.free();
    QVERIFY2(outcome.end, "a full disk must not look like a lost connection");
    const bool isAllOk = !outcome.end->trouble
        && (outcome.end->state == FixRunState::Applied || outcome.end->state == FixRunState::RolledBack);
    const bool isErrorReported = outcome.end->trouble.has_value();
    QVERIFY2(isAllOk || isErrorReported, FixSandbox::reportedInfo(outcome).constData());
    const auto back = run.runRollback();
    QVERIFY2(run.state() == FixRunState::RolledBack || run.state() == FixRunState::Planned,
             (FixSandbox::reportedInfo(outcome) + " then " + FixSandbox::reportedInfo(back)).constData());
    QCOMPARE(scene.changedSince(run.before), QByteArray());
}

void TestFixRunFaults::workstationDiskIsFull()
{
    FixSandbox scene;
    const SmallDisk disk(scene.journalDirectory());
    if (!disk.isMounted()) {
        SKIP_OR_FAIL("a small file system cannot be mounted here");
    }
    Run run(scene);
    const auto outcome = run.with([&] { disk.fill(); });
    disk.free();
    QVERIFY2(outcome.end, "a full disk must not look like a lost connection");
    // A block may have had space for the last lines.
    if (outcome.end->trouble) {
        QCOMPARE(outcome.end->trouble->trouble, FixErrorCode::JournalFailed);
    }
    const auto back = run.runRollback();
    QVERIFY2(run.state() == FixRunState::RolledBack,
             (FixSandbox::reportedInfo(outcome) + " then " + FixSandbox::reportedInfo(back)).constData());
    QCOMPARE(scene.changedSince(run.before), QByteArray());
}

void TestFixRunFaults::fileChangedExternally()
{
    FixSandbox scene;
    Run run(scene);
    const QString name = QStringLiteral("etc/config.toml");
    const auto outcome = run.with([&] { scene.put(name, scene.text(name) + ExternalEdit); });
    QVERIFY(outcome.end);
    QVERIFY2(scene.text(name).endsWith(ExternalEdit), FixSandbox::reportedInfo(outcome).constData());
    const auto back = run.runRollback();
    QVERIFY2(scene.text(name).endsWith(ExternalEdit), FixSandbox::reportedInfo(back).constData());
    QVERIFY2(run.state() == FixRunState::RolledBack || run.state() == FixRunState::Stuck,
             (FixSandbox::reportedInfo(outcome) + " then " + FixSandbox::reportedInfo(back)).constData());
    // Our changes are still reverted.
    QVERIFY(!QFile::exists(scene.path(QStringLiteral("etc/pki/extra"))));
    QCOMPARE(scene.text(QStringLiteral("etc/pki/ca.crt")), "old\n");
}

void TestFixRunFaults::fileAddedExternally()
{
    FixSandbox scene;
    Run run(scene);
    const QString name = QStringLiteral("etc/pki/theirs.crt");
    const auto outcome = run.with([&] { scene.put(name, ExternalEdit); });
    QVERIFY(outcome.end);
    QVERIFY2(scene.text(name) == ExternalEdit, FixSandbox::reportedInfo(outcome).constData());
    const auto back = run.runRollback();
    QVERIFY2(scene.text(name) == ExternalEdit,
             (FixSandbox::reportedInfo(outcome) + " then " + FixSandbox::reportedInfo(back)).constData());
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), "[runc] # as packaged\n  NoNewKeyring = false\n");
}

void TestFixRunFaults::theBackupIsAltered()
{
    FixSandbox scene;
    Run run(scene);
    const auto outcome = run.with([&] {
        QDirIterator files(scene.nodeDirectory(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString path = files.next();
            const bool isCopy = path.contains(QLatin1String("/backup/")) && !path.endsWith(u".kept")
                && !path.endsWith(u".after");
            if (isCopy) {
                scene.put(path.mid(scene.path({}).size() + 1), Garbage);
            }
        }
    });
    QVERIFY(outcome.end);
    const auto back = run.runRollback();
    QDirIterator files(scene.path(QStringLiteral("etc")), QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains(Garbage));
    }
    if (run.state() == FixRunState::RolledBack) {
        QCOMPARE(scene.changedSince(run.before), QByteArray());
    } else {
        QVERIFY2(FixSandbox::reportedInfo(outcome).contains("trouble")
                     || FixSandbox::reportedInfo(back).contains("trouble"),
                 FixSandbox::reportedInfo(back).constData());
    }
}

void TestFixRunFaults::theBackupIsGone()
{
    FixSandbox scene;
    Run run(scene);
    const auto outcome = run.with([&] { QDir(scene.nodeDirectory()).removeRecursively(); });
    QVERIFY(outcome.end);
    const auto back = run.runRollback();
    if (run.state() == FixRunState::RolledBack) {
        QDir(scene.path(QStringLiteral("var/gordian"))).removeRecursively();
        QCOMPARE(scene.changedSince(run.before), QByteArray());
    } else {
        QVERIFY2(FixSandbox::reportedInfo(outcome).contains("trouble")
                     || FixSandbox::reportedInfo(back).contains("trouble"),
                 FixSandbox::reportedInfo(back).constData());
    }
}

void TestFixRunFaults::stoppedByUser()
{
    FixSandbox scene;
    Run run(scene);
    const auto outcome = run.with([&] { scene.activeTransaction()->stop(); });
    QVERIFY2(outcome.end && !outcome.end->trouble, FixSandbox::reportedInfo(outcome).constData());
    const FixRunState stopped = run.state();
    const bool isOver = stopped == FixRunState::Applied || stopped == FixRunState::RolledBack;
    QVERIFY2(outcome.end->wasStopped || isOver, FixSandbox::reportedInfo(outcome).constData());
    QFETCH(bool, isUndoing);
    if (!isUndoing && !isOver) {
        QCOMPARE(scene.proceed(run.plan.id, Way::Apply).end->state, FixRunState::Applied);
    }
    run.runRollback();
    QCOMPARE(run.state(), FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(run.before), QByteArray());
}

QTEST_GUILESS_MAIN(TestFixRunFaults)

} // namespace tst_fixrunfaults

#include "tst_fixrunfaults.moc"
