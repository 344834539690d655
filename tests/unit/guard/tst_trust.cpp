// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests who can change a path's target, in the shells found on nodes, and which paths a shell snippet
// references.

#include "guard/guardscript.h"
#include "guard/referencedpaths.h"
#include "support/skip.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

namespace tst_trust {

using namespace gordian;

namespace {

constexpr uid_t kGuest = 4711;

} // namespace

class TestTrust : public QObject {
    Q_OBJECT

private slots:
    void init();
    void checksPathTrust_data();
    void checksPathTrust();
    void hasPathPlaceholders();

private:
    QString path(const char *name) const { return m_root.filePath(QLatin1String(name)); }
    void makeDirectory(const char *name, uid_t owner = 0, int mode = 0755);
    void makeFile(const char *name, uid_t owner = 0, int mode = 0644);

    QTemporaryDir m_root;
};

void TestTrust::makeDirectory(const char *name, uid_t owner, int mode)
{
    QVERIFY(QDir().mkpath(path(name)));
    QCOMPARE(chown(path(name).toUtf8().constData(), owner, owner), 0);
    QCOMPARE(QProcess::execute(QStringLiteral("chmod"), {QString::number(mode, 8), path(name)}), 0);
}

void TestTrust::makeFile(const char *name, uid_t owner, int mode)
{
    QFile file(path(name));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.close();
    QCOMPARE(chown(path(name).toUtf8().constData(), owner, owner), 0);
    QCOMPARE(QProcess::execute(QStringLiteral("chmod"), {QString::number(mode, 8), path(name)}), 0);
}

void TestTrust::init()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("files are given to another account: root's work");
    }
    makeDirectory("etc");
    makeDirectory("home/guest", kGuest);
    makeDirectory("tmp", 0, 01777);
    makeDirectory("tmp/ours");
    makeDirectory("open", 0, 0777);
    makeFile("etc/good");
    makeFile("etc/theirs", kGuest);
    makeFile("etc/writable", 0, 0666);
    makeFile("home/guest/file");
    makeFile("open/file");
    makeDirectory("proc/pressure");
    makeFile("proc/pressure/cpu", 0, 0666);
    makeDirectory("proc/42", kGuest);
    const auto link = [this](const char *target, const char *name) {
        QFile::remove(path(name));
        QVERIFY(QFile::link(QString::fromLatin1(target), path(name)));
    };
    link("good", "etc/link");
    link("/home/guest/file", "etc/away");
    link("loop", "etc/loop");
    link("/etc/good", "home/guest/in");
    link("42", "proc/self");
}

void TestTrust::checksPathTrust_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::newRow("dash") << QStringList{QStringLiteral("dash")};
    QTest::newRow("bash") << QStringList{QStringLiteral("bash"), QStringLiteral("--posix")};
    QTest::newRow("busybox") << QStringList{QStringLiteral("busybox"), QStringLiteral("sh")};
}

void TestTrust::checksPathTrust()
{
    QFETCH(QStringList, shell);
    if (QStandardPaths::findExecutable(shell.first()).isEmpty()) {
        SKIP_OR_FAIL("not installed");
    }
    QProcess process;
    process.start(shell.first(), shell.mid(1) + QStringList{QStringLiteral("-s")});
    process.write(
        trustShell() + "gt_root='" + m_root.path().toUtf8() + "'\n"
        + "for p in /etc/good /etc/link /etc/none /tmp/ours/x /etc/../etc/good /etc/theirs /etc/writable "
          "/etc/away /etc/loop /home/guest/file /home/guest/in /open/file /open/none /tmp/none "
          "/proc/pressure/cpu /proc/self/root; do\n"
          "if gt_trusted $p; then echo \"$p yes\"; else echo \"$p no\"; fi\ndone\n");
    process.closeWriteChannel();
    QVERIFY(process.waitForFinished(30000));
    QCOMPARE(process.readAllStandardError(), QByteArray());
    QCOMPARE(process.readAllStandardOutput(),
             QByteArray("/etc/good yes\n/etc/link yes\n/etc/none yes\n/tmp/ours/x yes\n/etc/../etc/good yes\n"
                        "/etc/theirs no\n/etc/writable no\n/etc/away no\n/etc/loop no\n/home/guest/file no\n"
                        "/home/guest/in no\n/open/file no\n/open/none no\n/tmp/none no\n"
                        "/proc/pressure/cpu yes\n/proc/self/root no\n"));
}

void TestTrust::hasPathPlaceholders()
{
    const QStringList places = referencedPaths(QStringLiteral(
        "k=\"$ROOT/etc/kubernetes\"; cat \"$k/admin.conf\" \"$ROOT\"/etc/cni/net.d/*.conf "
        "\"$ROOT/proc/1/comm\"\n"
        "for f in \"$ROOT\"/var/log/pods/*/*/*.log; do tail $f; done; curl https://127.0.0.1/etc"));
    QCOMPARE(places,
             (QStringList{QStringLiteral("/etc/cni/net.d/*.conf"), QStringLiteral("/etc/kubernetes"),
                          QStringLiteral("/etc/kubernetes/admin.conf"), QStringLiteral("/var/log/pods")}));
    QVERIFY(ancestorDirectories(places).contains(QStringLiteral("/etc/cni")));
}

QTEST_GUILESS_MAIN(TestTrust)

} // namespace tst_trust

#include "tst_trust.moc"
