// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packdirectory.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace tst_packdirectory {

using namespace gordian;

namespace {

const QByteArray kPack = R"(components:
  host: {name: The node, layer: 1}
probes:
  host.one:
    component: host
    title: One
    run: !file one.sh
facts:
  host.one: {type: int, from: [host.one], pattern: 'one (?P<value>\d+)'}
checks:
  host.one:
    component: host
    title: One is one
    outcomes:
      - {if: host.one is 1, healthy: It is}
      - {if: host.one exists, failed: 'It is {host.one}'}
    otherwise: {unknown: Not known}
)";

} // namespace

class TestPackDirectory : public QObject {
    Q_OBJECT

private slots:
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }
    void aWholeDirectoryIsOnePack();
    void probesShareCommands();
    void textsAreTranslated();
    void errorsIncludeLineNumber_data();
    void errorsIncludeLineNumber();
    void packedSourcesAreEquivalent();

private:
    void write(const char *name, const QByteArray &text) const;
    QVector<PackSource> sources() const { return packIn(m_directory->path(), QStringLiteral("host")); }

    std::unique_ptr<QTemporaryDir> m_directory;
};

void TestPackDirectory::write(const char *name, const QByteArray &text) const
{
    const QString path = m_directory->filePath(QLatin1String(name));
    QVERIFY(QDir().mkpath(QFileInfo(path).absolutePath()));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
}

void TestPackDirectory::aWholeDirectoryIsOnePack()
{
    write("pack.yaml", kPack);
    write("one.sh", "# why\necho \"one 1\"\n");
    write("causes/not-one/cause.yaml", R"(cause: not-one
component: host
title: It is not one
sentence: It is {host.one}
why: Because.
proof: host.one above 1
explains: [host.one]
steps:
  - text: Make it one.
sources: ['https://example.org/']
)");
    const auto knowledge = KnowledgeBase::load(sources());
    QVERIFY2(knowledge.has_value(), knowledge ? "" : qPrintable(knowledge.error().detail));
    QCOMPARE(knowledge->probe(QStringLiteral("host.one"))->run, QStringLiteral("# why\necho \"one 1\""));
    const Check *check = knowledge->check(QStringLiteral("host.one"));
    QCOMPARE(check->outcomes.size(), 2);
    QCOMPARE(check->outcomes.last().health, Health::Failed);
    QVERIFY(knowledge->cause(QStringLiteral("not-one")));
}

void TestPackDirectory::probesShareCommands()
{
    write("pack.yaml", kPack + "commands:\n  say: {run: 'say() { echo \"$@\"; }'}\n");
    write("one.sh", "{use:say}\nsay one 1\n");
    const auto knowledge = KnowledgeBase::load(sources());
    QVERIFY2(knowledge.has_value(), knowledge ? "" : qPrintable(knowledge.error().detail));
    QCOMPARE(knowledge->probe(QStringLiteral("host.one"))->run,
             QStringLiteral("say() { echo \"$@\"; }\nsay one 1"));
    write("one.sh", "{use:sing}\n");
    QVERIFY(KnowledgeBase::load(sources()).error().detail.contains(
        QLatin1String("no pack declares the command \"sing\"")));
}

void TestPackDirectory::textsAreTranslated()
{
    write("pack.yaml", kPack);
    write("one.sh", "echo one 1");
    write("languages/de.yaml", R"(language: de
texts:
  - {en: It is, de: Ist es}
  - {for: host.one, en: One, de: Eins}
  - {for: host.two, en: One is one, de: Falsch}
)");
    const auto knowledge = KnowledgeBase::load(sources());
    QVERIFY2(knowledge.has_value(), knowledge ? "" : qPrintable(knowledge.error().detail));
    const QString german = QStringLiteral("de");
    const Check *check = knowledge->check(QStringLiteral("host.one"));
    QCOMPARE(check->outcomes.first().says.in(german), QStringLiteral("Ist es"));
    QCOMPARE(check->title.in(german),
             QStringLiteral("One is one")); // gaps use English and are counted
    QCOMPARE(knowledge->probe(QStringLiteral("host.one"))->title.in(german), QStringLiteral("Eins"));
    int notes = 0;
    for (const PackProblem &problem : KnowledgeBase::lint(sources())) {
        QVERIFY2(problem.weight == PackProblem::Weight::Note, qPrintable(problem.line()));
        ++notes;
    }
    QCOMPARE(notes, 4);
}

void TestPackDirectory::errorsIncludeLineNumber_data()
{
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    QTest::addColumn<QByteArray>("said");
    QTest::newRow("no YAML") << QByteArray("pattern: '") << QByteArray("pattern: 'x': '")
                             << QByteArray("pack.yaml:9: /: not YAML");
    QTest::newRow("a word that is none") << QByteArray("failed:") << QByteArray("faild:")
                                         << QByteArray("pack.yaml:16: /checks/host.one/outcomes/1");
    QTest::newRow("a condition") << QByteArray("host.one is 1") << QByteArray("host.one equals 1")
                                 << QByteArray("pack.yaml:15: /checks/host.one/outcomes/0/if: missing test");
    QTest::newRow("a file elsewhere")
        << QByteArray("!file one.sh") << QByteArray("!file ../one.sh")
        << QByteArray("pack.yaml:7: /probes/host.one/run: no file \"../one.sh\"");
    QTest::newRow("a text in Windows-1251")
        << QByteArray("title: One\n") << QByteArray("title: '\xd0\xe0\xe7'\n")
        << QByteArray("pack.yaml:6: /probes/host.one/title: not UTF-8");
    QTest::newRow("a key in Windows-1251") << QByteArray("title: One\n") << QByteArray("\xd0\xe0\xe7: One\n")
                                           << QByteArray("/probes/host.one: not UTF-8");
    QTest::newRow("a key given twice")
        << QByteArray("    title: One\n") << QByteArray("    title: One\n    title: Two\n")
        << QByteArray("pack.yaml:5: /probes/host.one: duplicate key \"title\"");
}

void TestPackDirectory::errorsIncludeLineNumber()
{
    QFETCH(QByteArray, from);
    QFETCH(QByteArray, to);
    QFETCH(QByteArray, said);
    QByteArray pack = kPack;
    QVERIFY(pack.contains(from));
    write("pack.yaml", pack.replace(from, to));
    write("one.sh", "echo one 1");
    QByteArray all;
    for (const PackProblem &problem : KnowledgeBase::lint(sources())) {
        all += problem.line().toUtf8() + '\n';
    }
    QVERIFY2(all.contains(said), all);
}

void TestPackDirectory::packedSourcesAreEquivalent()
{
    write("pack.yaml", kPack);
    write("one.sh", "echo one 1");
    const QVector<PackSource> unpacked = unpackedSources(packedSources(sources()));
    QCOMPARE(unpacked.size(), 1);
    QCOMPARE(unpacked.first().pack, QStringLiteral("host"));
    QCOMPARE(unpacked.first().json, sources().first().json);
    QVERIFY(unpackedSources("{").isEmpty());
}

QTEST_GUILESS_MAIN(TestPackDirectory)

} // namespace tst_packdirectory

#include "tst_packdirectory.moc"
