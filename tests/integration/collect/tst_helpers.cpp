// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Prologue helpers that avoid starting a process must behave like the binaries they replace.

#include "core/utc.h"
#include "scriptrun.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_helpers {

using namespace gordian;

class TestHelpers : public QObject {
    Q_OBJECT

private slots:
    void timestampsMatchDateCommand_data() { addShells(); }
    void timestampsMatchDateCommand()
    {
        QString asked;
        QByteArray wanted;
        for (qint64 seconds = 0; seconds < 4'200'000'000; seconds += 13 * 86400 * 7 + 3671) {
            for (const qint64 each : {seconds, 951'782'400 + seconds % 172'800}) { // also near a leap day
                asked += QStringLiteral(" %1").arg(each);
                wanted += QDateTime::fromSecsSinceEpoch(each, kUtc).toString(Qt::ISODate).toLatin1() + '\n';
            }
        }
        const qint64 before = QDateTime::currentSecsSinceEpoch();
        const Run run =
            collect(shellOfRow(),
                    {{probe(QStringLiteral("stamp"),
                            QStringLiteral("for s in%1; do stamp m $s; echo $m; done").arg(asked)),
                      probe(QStringLiteral("clock"), QStringLiteral("clock; echo $NOW"))}});
        QCOMPARE(run["stamp"].output, wanted);
        const qint64 reportedInfo = run["clock"].output.trimmed().toLongLong();
        QVERIFY(reportedInfo >= before - 1 && reportedInfo <= QDateTime::currentSecsSinceEpoch());
    }

    void cachedCommandRunsOnce()
    {
        const QString ask = QStringLiteral("recall a sh -c 'echo $$; exit 4'; echo \"$? $a\"");
        const Run run =
            collect(plainShell(),
                    {{probe(QStringLiteral("first"), ask, 5),
                      probe(QStringLiteral("other"), QStringLiteral("recall a echo '*' b; echo \"$a\""), 5),
                      probe(QStringLiteral("again"), ask, 5)}},
                    ScriptLimits());
        QVERIFY(run["first"].output.startsWith("4 "));
        QCOMPARE(run["other"].output, QByteArray("* b\n"));
        QCOMPARE(run["again"].output, run["first"].output);
    }

    void aMovedDataDirectoryIsFollowed_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("directory");
        const auto add = [](const char *name, const char *file, const char *text, const char *directory) {
            QTest::newRow(name) << QString::fromLatin1(file) << QByteArray(text) << QByteArray(directory);
        };
        const char *unit = "etc/systemd/system/one.service";
        add("settings", unit, "[Service]\nExecStart=/bin/one server\n# --data-dir /no\n", "/first");
        add("drop-in", "etc/one.yaml.d/50.yaml", "data-dir: \"/srv/a/\" # why\n", "/srv/a");
        add("environment", "etc/systemd/system/one.service.env", "ONE_DATA_DIR='/srv/b'\n", "/srv/b");
        add("flag", unit, "ExecStart=/bin/one server --data-dir=/srv/c --debug\n", "/srv/c");
        add("letter", unit, "ExecStart=/bin/one server -d /srv/d\nExecStop=/bin/x -d /no\n", "/srv/d");
        add("installer", unit, "ExecStart=/bin/one \\\n  server \\\n\t'--data-dir' \\\n\t'/srv/e' \\\n\n",
            "/srv/e");
        add("no plain path", unit, "ExecStart=/bin/one --data-dir /srv/$(id)\n", "/usual");
    }
    void aMovedDataDirectoryIsFollowed()
    {
        QFETCH(const QString, file);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, directory);
        QTemporaryDir root;
        const QMap<QString, QByteArray> files{{QStringLiteral("etc/one.yaml"), "data-dir: /first\n"},
                                              {file, text}};
        for (auto each = files.cbegin(); each != files.cend(); ++each) {
            QFile written(root.filePath(each.key()));
            QVERIFY(QDir().mkpath(QFileInfo(written).path()) && written.open(QIODevice::WriteOnly));
            written.write(*each);
        }
        Distribution usual;
        usual.id = QStringLiteral("usual");
        Distribution one;
        one.id = QStringLiteral("one");
        one.marks = {QStringLiteral("/etc/one.yaml")};
        one.places = {{QStringLiteral("path.config"), QStringLiteral("/etc/one.yaml")},
                      {QStringLiteral("path.data"), QStringLiteral("/usual")},
                      {QStringLiteral("path.programs"), QStringLiteral("/usual/bin")},
                      {QStringLiteral("unit.kubelet"), QStringLiteral("one")}};
        ShellSetup setup = plainShell();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const Run run =
            collect(setup, {{probe(QStringLiteral("where"), QStringLiteral("echo {path.programs}"))}},
                    ScriptLimits(), {usual, one});
        QCOMPARE(run["where"].output, directory + "/bin\n");
    }

    void aSmallFileIsShownByteForByte_data() { addShells(); }
    void aSmallFileIsShownByteForByte()
    {
        const QByteArrayList contents{"", "no end", "\n\n a\\n \\\n\t%s\r\n\n",
                                      QByteArray("zero\0byte\n", 10), "\x81\x88\xff \xd1\x8f\n"};
        QTemporaryDir root;
        QVERIFY(QDir(root.path()).mkdir(QStringLiteral("etc")));
        for (qsizetype i = 0; i < contents.size(); ++i) {
            QFile file(root.filePath(QStringLiteral("etc/%1").arg(i)));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(contents[i]);
        }
        ShellSetup setup = shellOfRow();
        setup.environment.insert(QStringLiteral("GORDIAN_ROOT"), root.path());
        const Run run = collect(
            setup,
            {{probe(QStringLiteral("show"), QStringLiteral("show \"$ROOT\"/etc/*")),
              probe(QStringLiteral("cat"),
                    QStringLiteral("for f in \"$ROOT\"/etc/*; do section \"$f\"; cat \"$f\"; done"))}});
        QVERIFY(run["show"].output.contains("no end"));
        QCOMPARE(run["show"].output, run["cat"].output);
    }
};

QTEST_GUILESS_MAIN(TestHelpers)

} // namespace tst_helpers

#include "tst_helpers.moc"
