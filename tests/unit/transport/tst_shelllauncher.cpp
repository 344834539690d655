// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "support/skip.h"
#include "transport/shelllauncher.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

namespace tst_shelllauncher {

using namespace gordian;
using Event = ShellLauncher::Event;

namespace {

QByteArray markOf(const ShellLauncher &launcher)
{
    return QRegularExpression(QStringLiteral("gordian-[0-9a-f]+"))
        .match(QString::fromLatin1(launcher.script()))
        .captured()
        .toLatin1();
}

} // namespace

class TestShellLauncher : public QObject {
    Q_OBJECT

private slots:
    void launchesInEveryLoginShell_data();
    void launchesInEveryLoginShell();
    void commandIsOnePortableLine_data();
    void commandIsOnePortableLine();
    void findsMarkerAcrossChunks();
    void dropsOutputBeforeMarker();
    void detectsSplitSudoPrompt();
    void ignoresUnexpectedSudoPrompt_data();
    void ignoresUnexpectedSudoPrompt();
    void limitsSudoPrompts();
    void reportsLaunchFailure_data();
    void reportsLaunchFailure();
    void ignoresMarkerFromOtherRun();
};

void TestShellLauncher::launchesInEveryLoginShell_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::newRow("dash") << QStringList{QStringLiteral("dash")};
    QTest::newRow("bash") << QStringList{QStringLiteral("bash")};
    QTest::newRow("busybox ash") << QStringList{QStringLiteral("busybox"), QStringLiteral("ash")};
    QTest::newRow("zsh") << QStringList{QStringLiteral("zsh")};
    QTest::newRow("csh") << QStringList{QStringLiteral("csh")};
    QTest::newRow("tcsh") << QStringList{QStringLiteral("tcsh")};
    QTest::newRow("fish") << QStringList{QStringLiteral("fish")};
}

void TestShellLauncher::launchesInEveryLoginShell()
{
    QFETCH(QStringList, shell);
    if (QStandardPaths::findExecutable(shell.first()).isEmpty()) {
        SKIP_OR_FAIL("this shell is not installed here");
    }
    ShellLauncher launcher(ShellPrivileges::SudoIfPasswordless);
    QProcess process;
    process.start(shell.first(),
                  shell.mid(1) + QStringList{QStringLiteral("-c"), QString::fromLatin1(launcher.command())});
    process.write("echo \"got $((20 + 22))\"\n");
    process.closeWriteChannel();
    QVERIFY(process.waitForFinished());
    QByteArray bytes = process.readAllStandardOutput();
    QCOMPARE(launcher.takeOutput(bytes), Event::Ready);
    QCOMPARE(bytes, QByteArray("got 42\n"));
}

void TestShellLauncher::commandIsOnePortableLine_data()
{
    QTest::addColumn<ShellPrivileges>("privileges");
    QTest::newRow("as the account") << ShellPrivileges::Account;
    QTest::newRow("with passwordless sudo") << ShellPrivileges::SudoIfPasswordless;
    QTest::newRow("with sudo's password") << ShellPrivileges::SudoPassword;
}

void TestShellLauncher::commandIsOnePortableLine()
{
    QFETCH(ShellPrivileges, privileges);
    const QByteArray script = ShellLauncher(privileges).script();
    for (const char c : {'\'', '\\', '!', '\n', '\r', '`'}) {
        QVERIFY2(!script.contains(c), script.constData());
    }
}

void TestShellLauncher::findsMarkerAcrossChunks()
{
    ShellLauncher launcher(ShellPrivileges::Account);
    const QByteArray all = markOf(launcher) + " root\nrest";
    for (qsizetype i = 0; i < all.size() - 5; ++i) {
        QByteArray piece = all.mid(i, 1);
        QCOMPARE(launcher.takeOutput(piece), Event::Nothing);
    }
    QByteArray last = all.right(5);
    QCOMPARE(launcher.takeOutput(last), Event::Ready);
    QCOMPARE(last, QByteArray("rest"));
    QCOMPARE(launcher.privilege(), Privilege::Root);
}

void TestShellLauncher::dropsOutputBeforeMarker()
{
    ShellLauncher launcher(ShellPrivileges::Account);
    QProcess process;
    process.start(QStringLiteral("sh"),
                  {QStringLiteral("-c"),
                   QStringLiteral("echo Welcome to the node; ") + QString::fromLatin1(launcher.command())});
    process.closeWriteChannel();
    QVERIFY(process.waitForFinished());
    QByteArray bytes = process.readAllStandardOutput();
    QVERIFY(bytes.startsWith("Welcome"));
    QCOMPARE(launcher.takeOutput(bytes), Event::Ready);
    QVERIFY(bytes.isEmpty());
}

void TestShellLauncher::detectsSplitSudoPrompt()
{
    ShellLauncher launcher(ShellPrivileges::SudoPassword);
    const QByteArray prompt = markOf(launcher) + "-password";
    QVERIFY(launcher.script().contains(prompt));
    QCOMPARE(launcher.consumeStderr(prompt.left(10)), Event::Nothing);
    QCOMPARE(launcher.consumeStderr(prompt.mid(10)), Event::PasswordWanted);
    QCOMPARE(launcher.consumeStderr("\nSorry, try again.\n"), Event::Nothing);
    QCOMPARE(launcher.consumeStderr(prompt), Event::PasswordWanted);
    QCOMPARE(launcher.failureLayer(), ConnectLayer::Sudo);
    QVERIFY(launcher.failureDetail().contains(QLatin1String("Sorry")));
}

void TestShellLauncher::ignoresUnexpectedSudoPrompt_data()
{
    QTest::addColumn<ShellPrivileges>("privileges");
    QTest::newRow("as the account") << ShellPrivileges::Account;
    QTest::newRow("with passwordless sudo") << ShellPrivileges::SudoIfPasswordless;
}

// The node can see the marker in the command.
void TestShellLauncher::ignoresUnexpectedSudoPrompt()
{
    QFETCH(ShellPrivileges, privileges);
    ShellLauncher launcher(privileges);
    const QByteArray prompt = markOf(launcher) + "-password";
    QCOMPARE(launcher.consumeStderr(prompt), Event::Nothing);
    QCOMPARE(launcher.failureLayer(), ConnectLayer::Shell);
}

void TestShellLauncher::limitsSudoPrompts()
{
    ShellLauncher launcher(ShellPrivileges::SudoPassword);
    const QByteArray prompt = markOf(launcher) + "-password";
    int asked = 0;
    for (int i = 0; i < 1000; ++i) {
        asked += launcher.consumeStderr(prompt) == Event::PasswordWanted ? 1 : 0;
    }
    QVERIFY(asked >= 3 && asked <= 10);
}

void TestShellLauncher::reportsLaunchFailure_data()
{
    QTest::addColumn<QByteArray>("errors");
    QTest::addColumn<ConnectLayer>("layer");
    QTest::newRow("the account may not log in")
        << QByteArray("This account is currently not available.\n") << ConnectLayer::Shell;
    QTest::newRow("the disk is full")
        << QByteArray("sh: cannot create temp file: No space left on device\n") << ConnectLayer::DiskFull;
}

void TestShellLauncher::reportsLaunchFailure()
{
    QFETCH(QByteArray, errors);
    ShellLauncher launcher(ShellPrivileges::SudoIfPasswordless);
    QCOMPARE(launcher.consumeStderr(errors), Event::Nothing);
    QTEST(launcher.failureLayer(), "layer");
    QCOMPARE(launcher.failureDetail(), QString::fromLatin1(errors).trimmed());
}

void TestShellLauncher::ignoresMarkerFromOtherRun()
{
    ShellLauncher launcher(ShellPrivileges::Account);
    QByteArray bytes = "gordian-0123456789abcdef0123456789abcdef root\n";
    QCOMPARE(launcher.takeOutput(bytes), Event::Nothing);
}

QTEST_GUILESS_MAIN(TestShellLauncher)

} // namespace tst_shelllauncher

#include "tst_shelllauncher.moc"
