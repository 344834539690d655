// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/arguments.h"
#include "cli/terminal.h"

#include <QtTest>

#include <unistd.h>

using namespace gordian;

class TestArguments : public QObject {
    Q_OBJECT

private slots:
    void reportsUsageErrors_data();
    void reportsUsageErrors();
    void optionsAreUnderstood();
    void jsonStandsAloneForTriage();
    void exitCodes_data();
    void exitCodes();
    void textFromNodesIsHarmless_data();
    void textFromNodesIsHarmless();
    void aSecretComesFromADescriptor();
};

void TestArguments::reportsUsageErrors_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("names");
    QTest::newRow("an unknown command") << "diagnoze"
                                        << "diagnoze";
    QTest::newRow("an unknown option") << "diagnose a --insecure"
                                       << "--insecure";
    QTest::newRow("a value is missing") << "diagnose a --identity"
                                        << "--identity";
    QTest::newRow("no node") << "diagnose"
                             << "--local";
    QTest::newRow("a non-numeric descriptor") << "diagnose a --password-fd x"
                                              << "--password-fd";
    QTest::newRow("a level that does not exist") << "diagnose a --fail-on never"
                                                 << "--fail-on";
    QTest::newRow("an invalid jump host") << "diagnose a --jump -x"
                                          << "--jump";
    QTest::newRow("report requires one case") << "report"
                                              << "case file";
    QTest::newRow("an option that would do nothing") << "explain a --html b"
                                                     << "--html";
    QTest::newRow("a connection option for an offline command") << "report a --jump b"
                                                                << "--jump";
    QTest::newRow("the demo and a node") << "diagnose --demo root@a"
                                         << "root@a";
    QTest::newRow("the demo and this machine") << "diagnose --local --demo"
                                               << "--local";
    QTest::newRow("the demo through a jump host") << "diagnose --demo --jump b"
                                                  << "--jump";
    QTest::newRow("conflicting sudo options") << "diagnose a --no-sudo --sudo-password-fd 3"
                                              << "--sudo-password-fd";
    QTest::newRow("a PDF on the terminal") << "diagnose a --pdf -"
                                           << "--pdf";
    QTest::newRow("two reports printed") << "diagnose a --json - --markdown -"
                                         << "only one report can go to stdout";
    QTest::newRow("two results in one file") << "diagnose a --html ./o --json o"
                                             << "o is specified as an output file twice";
    QTest::newRow("a case where a report goes") << "diagnose a --html o --case=o"
                                                << "o is specified as an output file twice";
    QTest::newRow("an empty name") << "diagnose -- "
                                   << "name must not be empty";
}

void TestArguments::reportsUsageErrors()
{
    QFETCH(QString, line);
    QFETCH(QString, names);
    const auto arguments = parseArguments(line.split(QLatin1Char(' ')));
    QVERIFY(!arguments.has_value());
    QVERIFY2(arguments.error().detail.contains(names), qPrintable(arguments.error().detail));
}

void TestArguments::optionsAreUnderstood()
{
    const auto arguments =
        parseArguments(QStringLiteral("diagnose root@a --jump j1,me@j2:2222 b --identity=k --html out.html "
                                      "--sudo-password-fd 3 --fail-on warn --lang ru -q -- -c")
                           .split(QLatin1Char(' ')));
    QVERIFY(arguments.has_value());
    QCOMPARE(arguments->targets,
             QStringList({QStringLiteral("root@a"), QStringLiteral("b"), QStringLiteral("-c")}));
    QCOMPARE(arguments->jumps.size(), 2);
    QCOMPARE(arguments->jumps[1].display(), QStringLiteral("me@j2:2222"));
    QCOMPARE(arguments->identityFiles, QStringList{QStringLiteral("k")});
    QCOMPARE(arguments->outputs.html, QStringLiteral("out.html"));
    QCOMPARE(arguments->sudoPasswordFd, std::optional(3));
    QCOMPARE(arguments->failOn, FailOn::Warn);
    QVERIFY(arguments->quiet);
}

void TestArguments::jsonStandsAloneForTriage()
{
    const auto triage =
        parseArguments({QStringLiteral("triage"), QStringLiteral("--json"), QStringLiteral("01.txt")});
    QVERIFY(triage.has_value());
    QVERIFY(triage->outputs.jsonToStandardOutput);
    QCOMPARE(triage->targets, QStringList{QStringLiteral("01.txt")});
    const auto diagnose = parseArguments({QStringLiteral("diagnose"), QStringLiteral("a"),
                                          QStringLiteral("--json"), QStringLiteral("o.json")});
    QVERIFY(diagnose.has_value());
    QCOMPARE(diagnose->outputs.json, QStringLiteral("o.json"));
}

void TestArguments::exitCodes_data()
{
    QTest::addColumn<Overall>("overall");
    QTest::addColumn<FailOn>("failOn");
    QTest::addColumn<int>("notDiagnosed");
    QTest::addColumn<int>("code");
    QTest::newRow("no problems") << Overall::NoProblems << FailOn::AsFound << 0 << 0;
    QTest::newRow("no node diagnosed") << Overall::NothingDiagnosed << FailOn::AsFound << 1 << 2;
    QTest::newRow("failures") << Overall::Failures << FailOn::Fail << 0 << 3;
    QTest::newRow("warnings alone") << Overall::Warnings << FailOn::AsFound << 0 << 4;
    QTest::newRow("warnings count when asked") << Overall::Warnings << FailOn::Warn << 0 << 3;
    QTest::newRow("warnings pass when only failures count") << Overall::Warnings << FailOn::Fail << 0 << 0;
    QTest::newRow("but not with an undiagnosed node") << Overall::Warnings << FailOn::Fail << 1 << 5;
    QTest::newRow("partly diagnosed") << Overall::PartlyDiagnosedNoProblems << FailOn::Fail << 1 << 5;
}

void TestArguments::exitCodes()
{
    QFETCH(Overall, overall);
    QFETCH(FailOn, failOn);
    QFETCH(int, notDiagnosed);
    Diagnosis diagnosis;
    diagnosis.overall = overall;
    diagnosis.coverage.nodes = 2;
    diagnosis.coverage.nodesDiagnosed = 2 - notDiagnosed;
    QTEST(static_cast<int>(exitCodeFor(diagnosis, failOn)), "code");
}

void TestArguments::textFromNodesIsHarmless_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("shown");
    QTest::newRow("plain text stays")
        << QStringLiteral("kube-apiserver ж") << QStringLiteral("kube-apiserver ж");
    QTest::newRow("an ANSI sequence shows as a picture")
        << QStringLiteral("a\x1b[31mb") << QStringLiteral("a\u241b[31mb");
    QTest::newRow("a carriage return cannot overwrite")
        << QStringLiteral("ok\rbad") << QStringLiteral("ok\u240dbad");
    QTest::newRow("bidi overrides are replaced") << QStringLiteral("a\u202eb") << QStringLiteral("a\ufffdb");
    QTest::newRow("zero-width characters are replaced")
        << QStringLiteral("a\u200bb") << QStringLiteral("a\ufffdb");
    QTest::newRow("an invisible alphabet is replaced")
        << QStringLiteral("a\U000e0041b") << QStringLiteral("a\ufffdb");
    QTest::newRow("C1 controls are replaced") << QStringLiteral("a\u009bb") << QStringLiteral("a\ufffdb");
}

void TestArguments::textFromNodesIsHarmless()
{
    QFETCH(QString, text);
    QTEST(Terminal::harmless(text), "shown");
}

void TestArguments::aSecretComesFromADescriptor()
{
    int ends[2];
    QCOMPARE(pipe(ends), 0);
    QCOMPARE(write(ends[1], "pass word\nrest", 14), 14);
    close(ends[1]);
    const auto secret = readSecret(ends[0]);
    QVERIFY(secret.has_value());
    QCOMPARE(secret->reveal(), QByteArray("pass word"));
    close(ends[0]);
    QVERIFY(!readSecret(ends[0]).has_value());
}

Q_DECLARE_METATYPE(gordian::Overall)
Q_DECLARE_METATYPE(gordian::FailOn)

QTEST_GUILESS_MAIN(TestArguments)
#include "tst_arguments.moc"
