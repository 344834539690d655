// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A real gordianctl fixes a node over a real sshd; at every call the link drops, the process gets kill -9 or
// the node reboots. The next gordianctl finds and shows the fix, then resumes or rolls it back with no data
// loss.

#include "../cli/gordianctlrun.h"
#include "fixsandbox.h"
#include "loopbacknode.h"
#include "support/nightly.h"
#include "support/skip.h"

#include <QtTest>

#include <csignal>
#include <unistd.h>

namespace tst_fixrunkilled {

using namespace gordian;
using FaultType = LoopbackNode::FaultType;
using FaultTiming = LoopbackNode::FaultTiming;

namespace {

const QString Account = QStringLiteral("gordian-fix-%1").arg(getpid());

/// A workstation with a plan ready to apply to the node.
class Workstation {
public:
    Workstation(FixSandbox &scene, LoopbackNode &node, const QString &account = QStringLiteral("root"))
    {
        m_options = {QStringLiteral("--ssh-config=none"),
                     QStringLiteral("--known-hosts=") + node.server().path(QStringLiteral("known_hosts")),
                     QStringLiteral("--identity=") + node.server().path(QStringLiteral("key"))};
        plan = scene.plan(scene.shortFix());
        plan.node.name = QStringLiteral("cp-1");
        plan.node.via = Via::Ssh;
        plan.node.endpoint = {account, QStringLiteral("127.0.0.1"), node.server().port()};
        auto journal = Journal::begin(journals(), plan);
        isReady = journal && journal->write(JournalEvent::Opening);
    }
    QString journals() const { return home.path(QStringLiteral(".local/share/gordian/gordian/fixes")); }
    RunResult fix(const QString &verb) const { return home.run(words(verb)); }
    std::unique_ptr<QProcess> start(const QString &verb) const { return home.start({}, words(verb)); }
    FixRunState state() const { return fixRunsIn(journals()).first().state; }

    Gordianctl home;
    Plan plan;
    bool isReady = false;

private:
    QStringList words(const QString &verb) const
    {
        return QStringList{QStringLiteral("fix"), verb, plan.id} + m_options;
    }
    QStringList m_options;
};

} // namespace

class TestFixRunKilled : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanupTestCase();
    void init() { m_node->disarm(); }
    void survivesAtEveryCall_data();
    void survivesAtEveryCall();
    void survivesRefusedSudo_data();
    void survivesRefusedSudo();
    void rejectsConcurrentFixes();
    void abandonedFixDoesNotBlock();

private:
    void run(Workstation &workstation, const QString &verb, FaultType what, FaultTiming when, int call);
    bool allowSudo(bool isAllowed) const;

    std::unique_ptr<LoopbackNode> m_node;
    QByteArrayList m_applyCalls;
    QByteArrayList m_rollbackCalls;
    QString m_rules = QStringLiteral("/etc/sudoers.d/") + Account;
};

void TestFixRunKilled::initTestCase()
{
    if (!LoopbackNode::isPossible()) {
        SKIP_OR_FAIL("needs root, an sshd and namespaces");
    }
    m_node = std::make_unique<LoopbackNode>();
    SshdFixture &server = m_node->server();
    QVERIFY(m_node->start());
    server.makeKey(QStringLiteral("key"));
    QFile::setPermissions(server.path(QStringLiteral("authorized_keys")), QFile::Permissions(0x6644));
    QVERIFY(server.writeFile(QStringLiteral("known_hosts"), server.knownHostsLine()));
    FixSandbox scene;
    m_node->setPrograms(scene.path(QStringLiteral("bin")));
    const Workstation workstation(scene, *m_node);
    QVERIFY(workstation.isReady);
    RunResult done = workstation.fix(QStringLiteral("resume"));
    QVERIFY2(done.code == 0, done.all().constData());
    m_applyCalls = m_node->asked();
    m_node->disarm();
    done = workstation.fix(QStringLiteral("rollback"));
    QVERIFY2(done.code == 0, done.all().constData());
    m_rollbackCalls = m_node->asked();
    QVERIFY(m_applyCalls.size() > 15 && m_rollbackCalls.size() > 5);
}

void TestFixRunKilled::cleanupTestCase()
{
    if (QFile::exists(m_rules)) {
        QFile::remove(m_rules);
        SshdFixture::run(QStringLiteral("userdel"), {QStringLiteral("-f"), QStringLiteral("-r"), Account});
    }
}

void TestFixRunKilled::survivesAtEveryCall_data()
{
    NIGHTLY_ONLY();
    QTest::addColumn<QString>("verb");
    QTest::addColumn<int>("call");
    QTest::addColumn<FaultType>("what");
    QTest::addColumn<FaultTiming>("when");
    const auto add = [](const QString &verb, const QByteArrayList &calls, FaultType what, const char *name) {
        for (int call = 1; call <= calls.size(); ++call) {
            const bool isBefore =
                what == FaultType::LinkBreaks || (what == FaultType::NodeRestarts && call % 2 == 0);
            QTest::addRow("%s, %s %s call %d: %s", qPrintable(verb), name, isBefore ? "before" : "after",
                          call, calls.at(call - 1).constData())
                << verb << call << what
                << (isBefore ? FaultTiming::BeforeTheCall : FaultTiming::AfterTheCall);
        }
    };
    for (const auto &[what, name] :
         {std::pair{FaultType::LinkBreaks, "connection lost"}, std::pair{FaultType::AppIsKilled, "killed"},
          std::pair{FaultType::NodeRestarts, "the node restarts"}}) {
        add(QStringLiteral("resume"), m_applyCalls, what, name);
        add(QStringLiteral("rollback"), m_rollbackCalls, what, name);
    }
}

/// Runs until the fault fires and the node finishes its pending work.
void TestFixRunKilled::run(Workstation &workstation, const QString &verb, FaultType what, FaultTiming when,
                           int call)
{
    m_node->arm(what, when, call);
    const auto process = workstation.start(verb);
    m_node->setClient(process->processId());
    QVERIFY(QTest::qWaitFor([&] { return process->state() == QProcess::NotRunning; }, 60'000));
    const QByteArray said = process->readAllStandardError();
    if (what == FaultType::AppIsKilled) {
        QVERIFY2(process->exitStatus() == QProcess::CrashExit, said.constData());
    } else {
        QVERIFY2(process->exitCode() == 2 && said.contains("gordianctl fix rollback"), said.constData());
    }
    QCOMPARE(int(m_node->asked().size()), call);
    if (what == FaultType::NodeRestarts) {
        QVERIFY(QTest::qWaitFor([this] { return m_node->isHit(); }, 60'000));
        QVERIFY(m_node->restart());
    }
    m_node->disarm();
}

void TestFixRunKilled::survivesAtEveryCall()
{
    QFETCH(QString, verb);
    QFETCH(int, call);
    QFETCH(FaultType, what);
    QFETCH(FaultTiming, when);
    FixSandbox scene;
    m_node->setPrograms(scene.path(QStringLiteral("bin")));
    const QByteArray before = scene.everything();
    Workstation workstation(scene, *m_node);
    const bool isUndoing = verb == QLatin1String("rollback");
    if (isUndoing) {
        const RunResult applied = workstation.fix(QStringLiteral("resume"));
        QVERIFY2(applied.code == 0, applied.all().constData());
    }
    run(workstation, verb, what, when, call);
    if (QTest::currentTestFailed()) {
        return;
    }
    // The status output gives the next step.
    const RunResult status = workstation.home.run({QStringLiteral("fix"), QStringLiteral("status")});
    const bool isOver = !fixRunsIn(workstation.journals()).first().isUnfinished();
    QVERIFY2(status.out.contains(workstation.plan.id.toUtf8()) && status.code == (isOver ? 0 : 3),
             status.all().constData());
    if (call % 2 == 1 && !isOver) {
        const RunResult resumed = workstation.fix(QStringLiteral("resume"));
        QVERIFY2(resumed.code == 0, resumed.all().constData());
        // It resumes in the same direction.
        QVERIFY(workstation.state() == FixRunState::Applied
                || (isUndoing && workstation.state() == FixRunState::RolledBack));
    }
    if (workstation.state() != FixRunState::RolledBack) {
        const RunResult rolledBack = workstation.fix(QStringLiteral("rollback"));
        QVERIFY2(rolledBack.code == 0, rolledBack.all().constData());
    }
    QCOMPARE(workstation.state(), FixRunState::RolledBack);
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY2(!QFile::exists(m_node->varLib() + QStringLiteral("/gordian")), "something is left on the node");
}

bool TestFixRunKilled::allowSudo(bool isAllowed) const
{
    QFile file(m_rules);
    const QByteArray text = "Defaults:" + Account.toUtf8() + " !secure_path\n"
        + (isAllowed ? Account.toUtf8() + " ALL=(ALL) NOPASSWD: ALL\n" : QByteArray());
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
}

void TestFixRunKilled::survivesRefusedSudo_data()
{
    QTest::addColumn<QString>("verb");
    QTest::addColumn<int>("call");
    for (int call = 3; call <= m_applyCalls.size(); call += 4) {
        QTest::addRow("resume, call %d", call) << QStringLiteral("resume") << call;
    }
    for (int call = 3; call <= m_rollbackCalls.size(); call += 4) {
        QTest::addRow("rollback, call %d", call) << QStringLiteral("rollback") << call;
    }
}

/// sudo runs once per session, so mid-fix it can only be denied when the next session starts.
void TestFixRunKilled::survivesRefusedSudo()
{
    if (QStandardPaths::findExecutable(QStringLiteral("sudo")).isEmpty()) {
        SKIP_OR_FAIL("needs sudo");
    }
    QFETCH(QString, verb);
    QFETCH(int, call);
    if (!QFile::exists(m_rules)) {
        SshdFixture::run(QStringLiteral("useradd"),
                         {QStringLiteral("-m"), QStringLiteral("-s"), QStringLiteral("/bin/sh"), Account});
        // An account with no password is locked; sshd rejects it.
        SshdFixture::run(QStringLiteral("chpasswd"), {}, Account.toUtf8() + ":no-4711-word\n");
    }
    QVERIFY(allowSudo(true));
    FixSandbox scene;
    QFile::setPermissions(scene.path({}), QFile::Permissions(0x7755));
    m_node->setPrograms(scene.path(QStringLiteral("bin")));
    const QByteArray before = scene.everything();
    Workstation workstation(scene, *m_node, Account);
    if (verb == QLatin1String("rollback")) {
        const RunResult applied = workstation.fix(QStringLiteral("resume"));
        QVERIFY2(applied.code == 0, applied.all().constData());
    }
    run(workstation, verb, FaultType::LinkBreaks, FaultTiming::AfterTheCall, call);
    const FixRunState stood = workstation.state();
    QVERIFY(allowSudo(false));
    const RunResult refused = workstation.fix(verb);
    QVERIFY2(refused.code != 0, refused.all().constData());
    QCOMPARE(workstation.state(), stood);
    QVERIFY(allowSudo(true));
    const RunResult rolledBack = workstation.fix(QStringLiteral("rollback"));
    QVERIFY2(rolledBack.code == 0, rolledBack.all().constData());
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunKilled::rejectsConcurrentFixes()
{
    FixSandbox scene;
    m_node->setPrograms(scene.path(QStringLiteral("bin")));
    Workstation workstation(scene, *m_node);
    Workstation other(scene, *m_node);
    run(workstation, QStringLiteral("resume"), FaultType::LinkBreaks, FaultTiming::BeforeTheCall, 9);
    const RunResult refused = other.fix(QStringLiteral("resume"));
    QVERIFY2(refused.code == 3 && refused.err.contains(workstation.plan.id.toUtf8()),
             refused.all().constData());
    const RunResult rolledBack = workstation.fix(QStringLiteral("rollback"));
    QVERIFY2(rolledBack.code == 0, rolledBack.all().constData());
    // The rejected fix never started and is not pending.
    QCOMPARE(other.fix(QStringLiteral("resume")).code, 1);
    QCOMPARE(other.home.run({QStringLiteral("fix"), QStringLiteral("status")}).code, 0);
}

void TestFixRunKilled::abandonedFixDoesNotBlock()
{
    FixSandbox scene;
    m_node->setPrograms(scene.path(QStringLiteral("bin")));
    const QByteArray before = scene.everything();
    Workstation workstation(scene, *m_node);
    run(workstation, QStringLiteral("resume"), FaultType::LinkBreaks, FaultTiming::BeforeTheCall, 9);
    QCOMPARE(workstation.fix(QStringLiteral("abandon")).code, 0);
    QCOMPARE(workstation.state(), FixRunState::Left);
    QCOMPARE(workstation.home.run({QStringLiteral("fix"), QStringLiteral("status")}).code, 0);
    // It can still be rolled back.
    const RunResult rolledBack = workstation.fix(QStringLiteral("rollback"));
    QVERIFY2(rolledBack.code == 0, rolledBack.all().constData());
    QCOMPARE(scene.changedSince(before), QByteArray());
}

QTEST_GUILESS_MAIN(TestFixRunKilled)

} // namespace tst_fixrunkilled

#include "tst_fixrunkilled.moc"
