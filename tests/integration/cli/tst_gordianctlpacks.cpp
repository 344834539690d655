// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests custom packs by following the CONTRIBUTING instructions verbatim.

#include "diagnose/diagnose.h"
#include "gordianctlrun.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

namespace tst_gordianctlpacks {

namespace {

const auto kCheck = QStringLiteral("## Add a check");
const auto kFix = QStringLiteral("## Add a fix");
const auto kFixtures = QStringLiteral("## Add fixtures");
const auto kCause = QStringLiteral("## Add a cause");
const auto kLanguage = QStringLiteral("## Add a language");

/// The block of `language` in a section of the guide.
QByteArray block(const QString &title, const QString &language)
{
    QFile file(inSources(".github/CONTRIBUTING.md"));
    if (!file.open(QIODevice::ReadOnly)) {
        return {};
    }
    const QString text = QString::fromUtf8(file.readAll());
    const QString section = text.section(title + QLatin1Char('\n'), 1).section(QStringLiteral("\n## "), 0, 0);
    return section.section(QStringLiteral("```%1\n").arg(language), 1)
        .section(QStringLiteral("```"), 0, 0)
        .toUtf8();
}

/// Runs the commands as typed and returns their output.
QByteArray follow(const Gordianctl &home, const QByteArray &commands)
{
    const QString named = QStringLiteral("export LC_ALL=C\ngordianctl() { '%1' \"$@\"; }\ncd '%2'\n")
                              .arg(Gordianctl::program(), home.directory());
    QProcess shell;
    QProcessEnvironment surroundings = QProcessEnvironment::systemEnvironment();
    surroundings.insert(QStringLiteral("HOME"), home.directory());
    surroundings.remove(QStringLiteral("XDG_DATA_HOME"));
    shell.setProcessEnvironment(surroundings);
    shell.start(QStringLiteral("sh"), {QStringLiteral("-c"), named + QString::fromUtf8(commands)});
    return shell.waitForFinished()
        ? (shell.readAllStandardOutput() + shell.readAllStandardError()).simplified()
        : QByteArray();
}

/// The guide's pack, with a probe that creates the file `marker` through another pack's shared command.
void writeMarkingPack(const Gordianctl &home, const char *marker)
{
    QDir(home.directory()).mkpath(QStringLiteral("packs/my-packs"));
    home.write(QStringLiteral("packs/shared.yaml"),
               "commands:\n  mark:\n    run: sort -o " + home.path(QLatin1String(marker)).toUtf8()
                   + " /dev/null\n");
    QString pack = QString::fromUtf8(block(kCheck, QStringLiteral("yaml")));
    pack.replace(QRegularExpression(QStringLiteral("run: .*")), QStringLiteral("run: '{use:mark}'"));
    home.write(QStringLiteral("packs/my-packs/elastic.yaml"), pack.toUtf8());
}

QStringList withPacks(const char *command)
{
    return QString::fromLatin1(command).split(u' ') << QStringLiteral("--pack=packs");
}

} // namespace

class TestGordianctlPacks : public QObject {
    Q_OBJECT

private slots:
    void theGuideWorksAsWritten();
    void guideFixturesPass();
    void ownPacksAreFoundInTheDataDirectory();
    void probesRunOnlyAfterApproval();
    void theHashCoversWhatAFixWrites();
    void theTerminalAsksForApproval();
    void aDistributionNeedsApproval();
    void reportsEveryError();
    void builtInPacksAreListed();
    void documentationMatchesPacks();
};

void TestGordianctlPacks::theGuideWorksAsWritten()
{
    const Gordianctl home;
    QVERIFY(QDir(home.directory()).mkpath(QStringLiteral("my-packs")));
    home.write(QStringLiteral("my-packs/elastic.yaml"), block(kCheck, QStringLiteral("yaml")));
    const RunResult listed =
        home.run({QStringLiteral("packs"), QStringLiteral("--pack"), home.path(QStringLiteral("my-packs"))});
    QVERIFY2(listed.code == 0 && listed.out.contains("my-packs"), listed.all());

    const QByteArray said = follow(home, block(kCheck, QStringLiteral("sh")));
    QVERIFY2(said.contains("vm.max_map_count is 65530; Elasticsearch wants 262144"), said);

    home.write(QStringLiteral("my-packs/cause.yaml"), block(kCause, QStringLiteral("yaml")));
    const QByteArray named = follow(home, block(kCause, QStringLiteral("sh")));
    QVERIFY2(named.contains(
                 "Root cause (confirmed): user.max_user_namespaces is 0 on cp1 [user-namespaces-disabled]"),
             named);

    home.write(QStringLiteral("my-packs/fix.yaml"), block(kFix, QStringLiteral("yaml")));
    const QByteArray page = follow(home, block(kFix, QStringLiteral("sh")));
    QVERIFY2(page.contains("enable-user-namespaces") && page.contains("Nothing restarts."), page);

    home.write(QStringLiteral("my-packs/de.yaml"), block(kLanguage, QStringLiteral("yaml")));
    const QByteArray german = follow(home, block(kLanguage, QStringLiteral("sh")));
    QVERIFY2(german.contains("user.max_user_namespaces ist 0 auf cp1"), german);
}

void TestGordianctlPacks::guideFixturesPass()
{
    const Gordianctl home;
    QVERIFY(QDir(home.directory()).mkpath(QStringLiteral("my-packs")));
    for (const QString &part : {kCheck, kCause, kFix}) {
        home.write(QStringLiteral("my-packs/%1.yaml").arg(part.section(QLatin1Char(' '), 3, 3)),
                   block(part, QStringLiteral("yaml")));
    }
    gordian::PluginHost plugins;
    QVERIFY(plugins.load({}, {home.path(QStringLiteral("my-packs"))}).has_value());
    const gordian::DiagnosisEngine diagnostician(plugins.knowledge(), plugins.parsers());
    const auto namedIn = [&](const QByteArray &text) {
        home.write(QStringLiteral("a.case"), text);
        return diagnostician
            .diagnose(gordian::test::readCaseFixture(home.path(QStringLiteral("a.case"))).value())
            .causes.value(0);
    };
    const QByteArray sick = block(kFixtures, QStringLiteral("case"));
    const QByteArray lookAlike = QByteArray(sick).replace(" = 0", " = 63000");
    QCOMPARE(namedIn(sick).id, QStringLiteral("user-namespaces-disabled"));
    QCOMPARE(namedIn(sick).fixes.value(0).id, QStringLiteral("enable-user-namespaces"));
    QCOMPARE(namedIn(lookAlike).id, QString());
    QCOMPARE(namedIn(lookAlike.left(lookAlike.lastIndexOf("=== "))).id, QString());
}

void TestGordianctlPacks::ownPacksAreFoundInTheDataDirectory()
{
    const Gordianctl home;
    const QString directory = QStringLiteral(".local/share/gordian/gordian/packs/elastic");
    QVERIFY(QDir(home.directory()).mkpath(directory));
    home.write(directory + QStringLiteral("/elastic.yaml"), block(kCheck, QStringLiteral("yaml")));
    const RunResult listed = home.run({QStringLiteral("packs")});
    QVERIFY2(listed.code == 0 && listed.out.contains("/packs/elastic"), listed.all());
}

void TestGordianctlPacks::reportsEveryError()
{
    const Gordianctl home;
    QVERIFY(QDir(home.directory()).mkpath(QStringLiteral("my-packs")));
    QByteArray pack = block(kCheck, QStringLiteral("yaml"));
    pack.replace("degraded:", "poor:").replace("below", "under");
    home.write(QStringLiteral("my-packs/elastic.yaml"), pack);
    const RunResult listed =
        home.run({QStringLiteral("packs"), QStringLiteral("--pack"), home.path(QStringLiteral("my-packs"))});
    QCOMPARE(listed.code, 1);
    const QByteArray place = ": /checks/elastic.map-count/outcomes/0";
    QVERIFY2(listed.err.count(place) >= 2 && listed.err.contains("my-packs/elastic.yaml:17: "), listed.all());
    // The other packs still load.
    QVERIFY2(listed.out.contains("kubelet"), listed.all());
    const RunResult missing =
        home.run({QStringLiteral("packs"), QStringLiteral("--pack"), home.path(QStringLiteral("none"))});
    QVERIFY2(missing.code == 1 && missing.err.contains("none"), missing.all());
}

void TestGordianctlPacks::builtInPacksAreListed()
{
    const Gordianctl home;
    const RunResult listed = home.run({QStringLiteral("packs")});
    QVERIFY2(listed.code == 0, listed.all());
    static const QRegularExpression line(QStringLiteral("kubelet +causes: [1-9][0-9]*, checks: [1-9][0-9]*"));
    QVERIFY2(line.match(QString::fromUtf8(listed.out)).hasMatch(), listed.all());
}

/// resources/docs/reference/runbooks is made by `gordianctl causes --runbooks
/// resources/docs/reference/runbooks`.
void TestGordianctlPacks::documentationMatchesPacks()
{
    const Gordianctl home;
    const RunResult result =
        home.run({QStringLiteral("causes"), QStringLiteral("--lang"), QStringLiteral("en"),
                  QStringLiteral("--runbooks"), home.path(QStringLiteral("causes"))});
    QVERIFY2(result.code == 0, result.all());
    const QDir documented(inSources("resources/docs/reference/runbooks"));
    const QStringList pages = QDir(home.path(QStringLiteral("causes"))).entryList(QDir::Files);
    QVERIFY(pages.size() > 100);
    QCOMPARE(documented.entryList(QDir::Files), pages);
    // {node} or {path.pki}, but not ${name}, {a,b} or a JSONPath.
    const QRegularExpression placeholder(
        QStringLiteral(R"((?<!\$)\{(node|component|subject|file|[a-z][\w-]*[.:][\w.-]+)\})"));
    for (const QString &page : pages) {
        const QByteArray generated = home.contents(QStringLiteral("causes/") + page);
        const QRegularExpressionMatch raw = placeholder.match(QString::fromUtf8(generated));
        QVERIFY2(!raw.hasMatch(), qPrintable(page + u' ' + raw.captured()));
        QFile file(documented.filePath(page));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY2(file.readAll() == generated, qPrintable(page));
    }
}

void TestGordianctlPacks::probesRunOnlyAfterApproval()
{
    const Gordianctl home;
    writeMarkingPack(home, "first-marker");
    const RunResult unapproved = home.run(withPacks("diagnose --local --appendix --markdown -"));
    QVERIFY2(unapproved.err.contains("is not approved") && unapproved.out.contains("pack not approved"),
             unapproved.all());
    QVERIFY(!QFile::exists(home.path(QStringLiteral("first-marker"))));
    QVERIFY(!home.run(withPacks("probes --script")).out.contains("first-marker"));
    QVERIFY(home.run(withPacks("packs")).err.contains("first-marker"));

    const QStringList approve = withPacks("packs")
        << QStringLiteral("--approve-pack") << home.pendingHash(QStringLiteral("packs"));
    QCOMPARE(home.run(approve).code, 0);
    QVERIFY(!home.run(withPacks("diagnose --local")).all().contains("not approved"));
    QVERIFY(QFile::exists(home.path(QStringLiteral("first-marker"))));

    writeMarkingPack(home, "second-marker");
    QVERIFY(home.run(approve).reportsError("No pack matches hash"));
    QVERIFY(home.run(withPacks("diagnose --local")).err.contains("is not approved"));
    QVERIFY(!QFile::exists(home.path(QStringLiteral("second-marker"))));
}

void TestGordianctlPacks::theHashCoversWhatAFixWrites()
{
    const Gordianctl home;
    QVERIFY(QDir(home.directory()).mkpath(QStringLiteral("packs")));
    home.write(QStringLiteral("packs/check.yaml"), block(kCheck, QStringLiteral("yaml")));
    home.write(QStringLiteral("packs/cause.yaml"), block(kCause, QStringLiteral("yaml")));
    QByteArray fix = block(kFix, QStringLiteral("yaml"));
    home.write(QStringLiteral("packs/fix.yaml"), fix);
    const QString hash = home.pendingHash(QStringLiteral("packs"));
    home.write(QStringLiteral("packs/fix.yaml"), fix.replace("content: user.", "content: kernel."));
    const QString changed = home.pendingHash(QStringLiteral("packs"));
    QVERIFY(!hash.isEmpty() && !changed.isEmpty() && changed != hash);
}

void TestGordianctlPacks::theTerminalAsksForApproval()
{
    const Gordianctl home;
    writeMarkingPack(home, "marker");
    for (const QByteArray answer : {"no", "yes"}) {
        TerminalRun terminal(home,
                             {QStringLiteral("diagnose"), QStringLiteral("--local"), QStringLiteral("--pack"),
                              home.path(QStringLiteral("packs"))});
        QVERIFY2(terminal.waitFor("run: sort -o") && terminal.waitFor("(yes/no)"), terminal.shown());
        terminal.type(answer + '\n');
        QVERIFY2(terminal.finish(120) >= 0, terminal.shown());
        QCOMPARE(QFile::exists(home.path(QStringLiteral("marker"))), answer == "yes");
    }
    QCOMPARE(home.pendingHash(QStringLiteral("packs")), QString());
}

void TestGordianctlPacks::aDistributionNeedsApproval()
{
    const Gordianctl home;
    QVERIFY(QDir(home.directory()).mkpath(QStringLiteral("packs")));
    const QString marker = home.path(QStringLiteral("marker"));
    home.write(QStringLiteral("packs/own.yaml"),
               "distributions:\n  a-own:\n    name: Own\n    like: kubeadm\n    places: {path.own: /own}\n   "
               " marks: ['/none$(id>"
                   + marker.toUtf8() + ")']\n");
    const RunResult ran = home.run(withPacks("diagnose --local"));
    QVERIFY2(ran.err.contains("skipping: a-own.") && !QFile::exists(marker), ran.all());
    QVERIFY(!home.run(withPacks("probes")).out.contains(marker.toUtf8()));
    QVERIFY(home.run(withPacks("probes")
                     << QStringLiteral("--approve-pack") << home.pendingHash(QStringLiteral("packs")))
                .out.contains(marker.toUtf8()));
}

QTEST_GUILESS_MAIN(TestGordianctlPacks)

} // namespace tst_gordianctlpacks

#include "tst_gordianctlpacks.moc"
