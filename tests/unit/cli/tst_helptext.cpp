// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/options/commandline.h"
#include "cli/options/commandreference.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

namespace tst_helptext {

using namespace gordian;

namespace {

Result<Arguments> parseLine(const QString &line)
{
    return parseArguments(QProcess::splitCommand(line));
}

} // namespace

class TestHelpText : public QObject {
    Q_OBJECT

private slots:
    void everyCommandHasHelpWithValidExamples();
    void theUsageLineHasAllThatIsRequired();
    void completes_data();
    void completes();
    void anUnknownTopicIsAnError();
    void listsOnlyOptionsWithAnEffect();
    void theFixCommandKeepsTheConnectionOptions();
    void optionsReferToWhatIsDeclared();
};

void TestHelpText::everyCommandHasHelpWithValidExamples()
{
    for (const CommandEntry &entry : commandEntries()) {
        const auto help = parseLine(entry.name + QLatin1String(" --help"));
        QVERIFY(help && help->command == Command::Help);
        const QString text = laidOut(helpLines(help->targets.join(u' ')), {});
        QVERIFY2(text.startsWith(entry.summary) && text.contains(u"Examples:"), qPrintable(text));
        for (const QString &example : entry.examples) {
            const auto parsed = parseLine(example.section(u'>', 0, 0));
            QVERIFY2(parsed && parsed->command == entry.command, qPrintable(example));
        }
    }
}

void TestHelpText::theUsageLineHasAllThatIsRequired()
{
    static const QRegularExpression optional(QStringLiteral(R"(\[[^\]]*\]|\|\S+|\.\.\.)"));
    Arguments unused;
    for (const CommandEntry &entry : commandEntries()) {
        const QString usage = entry.name + u' ' + QString(entry.operands).remove(optional).toLower();
        const auto parsed = parseLine(usage);
        QVERIFY2(parsed || !parsed.error().detail.contains(u"requires --"), qPrintable(usage));
        for (const OptionEntry &option : optionEntries(unused)) {
            QVERIFY2(!usage.contains(option.name) || !option.summary.contains(u"default"), qPrintable(usage));
        }
    }
}

void TestHelpText::completes_data()
{
    QTest::addColumn<QByteArray>("offered");
    QTest::newRow("dia") << QByteArray("diagnose");
    QTest::newRow("clusters h") << QByteArray("history");
    QTest::newRow("clusters add a --inv") << QByteArray("--inventory");
    QTest::newRow("fix r") << QByteArray("resume rollback");
    QTest::newRow("fix apply a --y") << QByteArray("--yes");
    QTest::newRow("fix status --y") << QByteArray();
    QTest::newRow("completion z") << QByteArray("zsh");
    QTest::newRow("report a --an") << QByteArray("--anonymize");
    QTest::newRow("explain a --an") << QByteArray();
    QTest::newRow("triage --lang r") << QByteArray("ru");
}

void TestHelpText::completes()
{
    const auto run = [](const QString &shell, const char *before, const char *after) {
        QProcess process;
        process.start(shell,
                      QStringList{QStringLiteral("-c"),
                                  QLatin1String(before) + completionScript(shell) + QLatin1String(after),
                                  shell, QStringLiteral("gordianctl")}
                          + QString::fromUtf8(QTest::currentDataTag()).split(u' '));
        return process.waitForFinished() ? (process.readAllStandardError() + process.readAll()).simplified()
                                         : QByteArray("did not run");
    };
    QTEST(run(QStringLiteral("bash"), "COMP_WORDS=($@) COMP_CWORD=$(($# - 1))\n",
              "_gordianctl $1 ${@: -1} ${@: -2:1}; echo ${COMPREPLY[*]}"),
          "offered");
    QTEST(run(QStringLiteral("zsh"),
              "words=($@) CURRENT=$# PREFIX=$@[-1]; compdef() { }; compadd() { shift; echo "
              "${(M)@:#$PREFIX*}; }\n",
              "_gordianctl"),
          "offered");
}

void TestHelpText::theFixCommandKeepsTheConnectionOptions()
{
    const auto parsed =
        parseLine(QStringLiteral("diagnose u@a --html r.html --identity \"my key\" --jump=b -q"));
    QVERIFY(parsed);
    QCOMPARE(fixCommandLine(*parsed, QStringLiteral("plan"), QStringLiteral("swap-off")),
             QStringLiteral("gordianctl fix plan u@a --identity 'my key' --jump=b --fix swap-off"));
}

void TestHelpText::optionsReferToWhatIsDeclared()
{
    const QVector<CommandEntry> commands = commandEntries();
    Arguments unused;
    QStringList declared;
    for (const OptionEntry &option : optionEntries(unused)) {
        for (const QString &name : option.commands) {
            QVERIFY2(std::ranges::count(commands, name, &CommandEntry::name) == 1, qPrintable(name));
        }
        for (const QString &name : option.excludes) {
            QVERIFY2(declared.contains(name), qPrintable(name));
        }
        QVERIFY2(!declared.contains(option.name), qPrintable(option.name));
        declared += option.name;
    }
}

void TestHelpText::listsOnlyOptionsWithAnEffect()
{
    const auto lists = [](const char *topic, const char *option) {
        return laidOut(helpLines(QLatin1String(topic)), {})
            .contains(QLatin1String("\n  ") + QLatin1String(option));
    };
    QVERIFY(lists("diagnose", "--fail-on") && !lists("causes", "--fail-on")
            && !lists("fix apply", "--fail-on"));
    QVERIFY(lists("fix apply", "--yes") && !lists("fix status", "--yes"));
    QVERIFY(lists("fix rollback", "--identity") && !lists("fix status", "--identity"));
    QVERIFY(lists("fix status", "--html") && !lists("fix plan", "--html"));
}

void TestHelpText::anUnknownTopicIsAnError()
{
    QVERIFY(!parseLine(QStringLiteral("fix bogus --help")));
    QVERIFY(!parseLine(QStringLiteral("help bogus")));
    QVERIFY(parseLine(QStringLiteral("--help --lang ru")));
}

QTEST_GUILESS_MAIN(TestHelpText)

} // namespace tst_helptext

#include "tst_helptext.moc"
