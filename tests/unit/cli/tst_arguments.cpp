// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/commandline.h"
#include "cli/terminal.h"

#include <QtTest>

#include <unistd.h>

namespace tst_arguments {

using namespace gordian;

class TestArguments : public QObject {
    Q_OBJECT

private slots:
    void reportsUsageErrors_data();
    void reportsUsageErrors();
    void optionsAreUnderstood();
    void jsonStandsAloneForTriage();
    void jsonMeansTheSameEverywhere_data();
    void jsonMeansTheSameEverywhere();
    void anInputIsNeverAnOutput();
    void operandsAreTakenAsTyped_data();
    void operandsAreTakenAsTyped();
    void valuesAreTakenAsTyped();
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
    QTest::newRow("no node") << "network"
                             << "--local";
    QTest::newRow("a node and an object") << "diagnose a pod/web"
                                          << "either nodes";
    QTest::newRow("a node and a context") << "diagnose a --context prod"
                                          << "either nodes";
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
    QTest::newRow("two results in one file") << "diagnose a --html ./o --json=o"
                                             << "o is specified as an output file twice";
    QTest::newRow("a case where a report goes") << "diagnose a --html o --case=o"
                                                << "o is specified as an output file twice";
    QTest::newRow("an empty name") << "diagnose -- "
                                   << "name must not be empty";
    QTest::newRow("an abbreviated option") << "diagnose a --ident k"
                                           << "unknown option --ident;";
    QTest::newRow("an abbreviated command") << "diag a"
                                            << "unknown command";
    QTest::newRow("combined switches") << "diagnose a -qq"
                                       << "unknown option -qq;";
    QTest::newRow("a number as an option") << "diagnose a -5"
                                           << "unknown option -5;";
    QTest::newRow("a value for a switch") << "second-opinion a --send=false"
                                          << "--send takes no value";
    QTest::newRow("an option of another command") << "diagnose a --reboot a"
                                                  << "gordianctl preflight --help";
    QTest::newRow("an option as a value") << "report a.gordian --markdown --anonymize --html b.html"
                                          << "--markdown requires a value";
    QTest::newRow("an empty JSON file") << "diagnose --json= a"
                                        << "--json requires a value";
    QTest::newRow("--json between files") << "triage a.log --json b.log"
                                          << "--json=FILE";
    QTest::newRow("--json between nodes") << "fix list root@a --json root@b"
                                          << "--json=FILE";
    QTest::newRow("a JSON file where a node belongs") << "diagnose --json o.json a"
                                                      << "--json=FILE";
    QTest::newRow("a JSON file where an ID belongs") << "fix status --json o.json"
                                                     << "--json=FILE";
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

void TestArguments::jsonMeansTheSameEverywhere_data()
{
    QTest::addColumn<QString>("inputs");
    for (const char *command : {"diagnose", "triage", "report", "nodes", "second-opinion", "fix list",
                                "fix plan", "fix status", "recover etcd-quorum"}) {
        QTest::newRow(command) << "a";
    }
    QTest::newRow("compare") << "a b";
}

void TestArguments::jsonMeansTheSameEverywhere()
{
    QFETCH(QString, inputs);
    const std::pair<const char *, const char *> forms[] = {
        {"--json %1", "-"},    {"%1 --json", "-"},
        {"%1 --json -q", "-"}, {"--json - %1", "-"},
        {"%1 --json -", "-"},  {"--json -- %1", "-"},
        {"--json=- %1", "-"},  {"--json=o %1", "o"},
        {"%1 --json=o", "o"},  {"%1 --json o.json", "o.json"}};
    for (const auto &[form, output] : forms) {
        const QString line = QLatin1String(QTest::currentDataTag()) + u' ' + QLatin1String(form).arg(inputs);
        const auto arguments = parseArguments(line.split(u' '));
        QVERIFY2(arguments, form);
        QCOMPARE(arguments->targets, inputs.split(u' '));
        QCOMPARE(arguments->outputs.json + QLatin1String(arguments->outputs.jsonToStandardOutput ? "-" : ""),
                 QLatin1String(output));
    }
}

void TestArguments::anInputIsNeverAnOutput()
{
    QTemporaryFile file(QDir::temp().filePath(QStringLiteral("XXXXXX.json")));
    QVERIFY(file.open());
    const auto parse = [&](const char *line) {
        return parseArguments(
            QString::fromUtf8(line).split(u' ').replaceInStrings(QStringLiteral("@"), file.fileName()));
    };
    QCOMPARE(parse("triage --json @").value().targets, QStringList{file.fileName()});
    QCOMPARE(parse("triage --json @ b.log").value().targets.size(), 2);
    QCOMPARE(parse("diagnose --cluster prod --json @").value().outputs.json, file.fileName());
    QVERIFY(parse("triage @ - --case @ --markdown -"));
    for (const char *line :
         {"triage a.log --json @", "report @ --json @", "triage @ --json=@", "compare a @ --html @",
          "nodes --inventory @ --json @", "mcp --from @ --log @"}) {
        const auto arguments = parse(line);
        QVERIFY2(!arguments && arguments.error().detail.contains(u"an input"), line);
    }
}

void TestArguments::operandsAreTakenAsTyped_data()
{
    QTest::addColumn<QString>("targets");
    QTest::newRow("diagnose [::1] [a,b] ++ узел") << "[::1]|[a,b]|++|узел";
    QTest::newRow("diagnose fix network") << "fix|network";
    QTest::newRow("fix list plan") << "plan";
    QTest::newRow("diagnose --case= a") << "a";
    QTest::newRow("diagnose --identity ssh a") << "a";
    QTest::newRow("diagnose ssh -q -p 22 a ssh b --no-sudo c") << "ssh -q -p 22 a|ssh b|c";
    QTest::newRow("triage ssh -q a") << "ssh|a";
    QTest::newRow("triage a -- --help -- --json") << "a|--help|--|--json";
}

void TestArguments::operandsAreTakenAsTyped()
{
    const auto arguments = parseArguments(QString::fromUtf8(QTest::currentDataTag()).split(u' '));
    QVERIFY(arguments);
    QTEST(arguments->targets.join(u'|'), "targets");
}

void TestArguments::valuesAreTakenAsTyped()
{
    const auto arguments =
        parseArguments(QStringLiteral("second-opinion a --identity [a,b] --identity=ключ= --question -- "
                                      "--no-sudo --ask-sudo --model x --model {}")
                           .split(u' '));
    QVERIFY(arguments);
    QCOMPARE(arguments->identityFiles.join(u'|'), QStringLiteral("[a,b]|ключ="));
    QCOMPARE(arguments->question, QStringLiteral("--"));
    QCOMPARE(arguments->sudo, SudoMode::Ask);
    QCOMPARE(arguments->model, QStringLiteral("{}"));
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

QTEST_GUILESS_MAIN(TestArguments)

} // namespace tst_arguments

#include "tst_arguments.moc"
