// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Gordian's session log: what is logged, what is omitted, and which files it must not touch.

#include "session/libraries.h"
#include "session/log.h"
#include "session/sessionlog.h"

#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QThread>
#include <QtTest>

#include <thread>

namespace tst_sessionlog {

using namespace gordian;

namespace {

QByteArray contents(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void write(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

} // namespace

class TestSessionLog : public QObject {
    Q_OBJECT

private slots:
    void isQuietWithoutALog();
    void logsTimeAndSource();
    void logsNoSecrets_data();
    void logsNoSecrets();
    void oneMessageIsOneLine();
    void keepsNewestWithinLimit();
    void logFileIsOwnerOnly();
    void overwritesOnlyLogs();
    void listsEveryLibrary();
};

void TestSessionLog::isQuietWithoutALog()
{
    QVERIFY(!sessionLog().isInfoEnabled());
    {
        const SessionLog log;
        QVERIFY(sessionLog().isInfoEnabled());
        QVERIFY(sessionLog().isDebugEnabled());
    }
    QVERIFY(!sessionLog().isInfoEnabled());
}

void TestSessionLog::logsTimeAndSource()
{
    const SessionLog log;
    std::thread([] {
        QThread::currentThread()->setObjectName(QStringLiteral("root@cp-1"));
        qCInfo(sessionLog, "from the %s", "thread");
    }).join();
    qCInfo(sessionLog, "from here");
    const QByteArray text = log.text();
    const QRegularExpression form(
        QStringLiteral(
            "^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z info session root@cp-1: from the thread$"),
        QRegularExpression::MultilineOption);
    QVERIFY2(form.match(QString::fromUtf8(text)).hasMatch(), text);
    QVERIFY2(text.contains("info session main: from here\n"), text);
}

void TestSessionLog::logsNoSecrets_data()
{
    QTest::addColumn<QByteArray>("words");
    QTest::addColumn<QByteArray>("secret");
    QTest::newRow("flag") << QByteArray("ran x --password=Zq7pl4nted") << QByteArray("Zq7pl4nted");
    QTest::newRow("header") << QByteArray("Authorization: Bearer Zq7pl4nted0123456789")
                            << QByteArray("Zq7pl4nted");
    QTest::newRow("address") << QByteArray("https://ops:Zq7pl4nted@proxy:3128/") << QByteArray("Zq7pl4nted");
    QTest::newRow("bootstrap token") << QByteArray("join with abcdef.0123456789abcdef")
                                     << QByteArray("0123456789abcdef");
    QTest::newRow("key over lines") << QByteArray("-----BEGIN OPENSSH PRIVATE KEY-----\n"
                                                  "b3BlbnNzaC1rZXktdjEAAAAAZq7pl4nted\n"
                                                  "AAAAAZq7pl4ntedAAAAAAAAAAAAAAAAAAAA\n"
                                                  "-----END OPENSSH PRIVATE KEY-----")
                                    << QByteArray("Zq7pl4nted");
    QTest::newRow("environment over lines")
        << QByteArray("- name: DB_PASSWORD\n  value: Zq7pl4nted") << QByteArray("Zq7pl4nted");
}

void TestSessionLog::logsNoSecrets()
{
    QFETCH(QByteArray, words);
    QFETCH(QByteArray, secret);
    const QTemporaryDir directory;
    const QString path = directory.filePath(QStringLiteral("x.log"));
    SessionLog log;
    QVERIFY(log.writeTo(path).has_value());
    qCInfo(sessionLog, "it said: %s", words.constData());
    QVERIFY2(log.text().contains("it said: "), log.text());
    QVERIFY2(!log.text().contains(secret), log.text());
    QVERIFY2(!contents(path).contains(secret), contents(path));
}

void TestSessionLog::oneMessageIsOneLine()
{
    const SessionLog log;
    qCInfo(sessionLog, "%s", "one\n2026-01-01T00:00:00.000Z info session main: forged\x1b[2J\r");
    const QByteArray text = log.text();
    QVERIFY2(!text.contains("\n2026-01-01"), text);
    QVERIFY(!text.contains('\x1b') && !text.contains('\r'));
}

void TestSessionLog::keepsNewestWithinLimit()
{
    const SessionLog log;
    const QByteArray filler(3000, 'x');
    for (int i = 0; i < 2000; ++i) {
        qCInfo(sessionLog, "line %d %s", i, filler.constData());
    }
    const QByteArray text = log.text();
    QVERIFY(text.size() < 5 * 1024 * 1024);
    QVERIFY(text.contains("line 1999 "));
    QVERIFY(!text.contains("line 0 "));
    QVERIFY(text.contains("older lines were dropped"));
}

void TestSessionLog::logFileIsOwnerOnly()
{
    const QTemporaryDir directory;
    const QString path = directory.filePath(QStringLiteral("x.log"));
    for (int run = 0; run < 2; ++run) {
        SessionLog log;
        qCInfo(sessionLog, "before, run %d", run);
        QVERIFY(log.writeTo(path).has_value());
        qCInfo(sessionLog, "after");
        const auto others = QFileDevice::ReadGroup | QFileDevice::WriteGroup | QFileDevice::ReadOther
            | QFileDevice::WriteOther;
        QVERIFY(!(QFileInfo(path).permissions() & others));
        const QByteArray text = contents(path);
        QVERIFY2(text.contains("before, run " + QByteArray::number(run)) && text.contains("after"), text);
        QCOMPARE(text.count("# Gordian log"), 1);
        // From an older version, or made readable by a user.
        QVERIFY(QFile::setPermissions(path, QFileInfo(path).permissions() | QFileDevice::ReadOther));
    }
}

void TestSessionLog::overwritesOnlyLogs()
{
    const QTemporaryDir directory;
    const QString path = directory.filePath(QStringLiteral("notes.txt"));
    write(path, "mine\n");
    SessionLog log;
    const auto refused = log.writeTo(path);
    QVERIFY(!refused.has_value());
    QCOMPARE(refused.error().code, ErrorCode::UnrelatedFile);
    qCInfo(sessionLog, "still here");
    QCOMPARE(contents(path), QByteArray("mine\n"));
    QVERIFY(!log.writeTo(directory.path()).has_value());
    QVERIFY(log.writeTo(QStringLiteral("/dev/null")).has_value());
}

void TestSessionLog::listsEveryLibrary()
{
    QStringList names;
    for (const Library &library : librariesInUse()) {
        names.append(library.name);
        QVERIFY2(!library.version.isEmpty(), qPrintable(library.name));
    }
    for (const char *name : {"Qt", "libssh", "OpenSSL", "SQLite", "zlib", "libarchive", "yaml-cpp", "toml++",
                             "nlohmann/json", "RE2", "QtKeychain"}) {
        QVERIFY2(names.contains(QLatin1String(name)), name);
    }
    const SessionLog log;
    QVERIFY(log.text().contains("libssh "));
}

QTEST_GUILESS_MAIN(TestSessionLog)

} // namespace tst_sessionlog

#include "tst_sessionlog.moc"
