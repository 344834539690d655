// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Gordian refuses to read files whose read would never finish.

#include "session/filereading.h"

#include "casefile/casestore.h"
#include "support/skip.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace tst_filereading {

using namespace gordian;

class TestFileReading : public QObject {
    Q_OBJECT

private slots:
    void rejectsHugeSparseFile();
    void rejectsKernelPseudoFiles();
    void generatedFilesAreBounded_data();
    void generatedFilesAreBounded();
    void forgedCasesAreBounded();

private:
    QTemporaryDir m_directory;
};

void TestFileReading::rejectsHugeSparseFile()
{
    QFile file(m_directory.filePath(QStringLiteral("sparse")));
    if (!file.open(QIODevice::WriteOnly) || !file.resize(qint64(1) << 40)) {
        SKIP_OR_FAIL("no such files on this disk");
    }
    const auto read = caseFromFiles({file.fileName()}, {});
    QVERIFY(!read);
    QCOMPARE(read.error().code, ErrorCode::TooLarge);
    QCOMPARE(read.error().context.value(QStringLiteral("path")), file.fileName());
    const OpenedFiles opened = readFiles({file.fileName()}, {});
    QCOMPARE(opened.problems.size(), 1);
    QCOMPARE(opened.problems.first().code, ErrorCode::TooLarge);
}

void TestFileReading::rejectsKernelPseudoFiles()
{
    const QString path = QStringLiteral("/proc/version"); // like /proc/kmsg, which requires root
    const auto read = caseFromFiles({path}, {});
    QVERIFY(!read);
    QCOMPARE(read.error().code, ErrorCode::FileNotReadable);
    QCOMPARE(read.error().context.value(QStringLiteral("bound")), QStringLiteral("special"));
    QCOMPARE(read.error().context.value(QStringLiteral("path")), path);
    QVERIFY(!readFiles({path}, {}).opened);
}

void TestFileReading::generatedFilesAreBounded_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("bound");
    const auto row = [](const char *name, const char *script, const char *bound) {
        QTest::newRow(name) << QString::fromLatin1(script) << QString::fromLatin1(bound);
    };
    row("a long name", "archive(['a' * 100000])", "names");
    row("many names", "archive('a' * 4000 + str(i) for i in range(3000))", "names");
    row("a deep path", "archive(['a/' * 1000 + 'b'])", "levels");
    row("hosts in an archive", "archive(f'w{i}/var/log/a.log' for i in range(4900))", "nodes");
    row("a fleet in an archive", "archive(f'w{i}/var/log/a.log' for i in range(1000))", "");
    row("hosts in a log", "log(4900)", "nodes");
    row("a fleet in a log", "log(1000)", "");
    row("many transcripts", "transcripts(1300, 60)", "nodes");
    row("a fleet of transcripts", "transcripts(1000, 60)", "");
    row("a long transcript", "transcripts(1, 200 << 20)", "bytes");
}

void TestFileReading::generatedFilesAreBounded()
{
    QFETCH(QString, script);
    const QString generators = QStringLiteral(R"py(
import io, os, sys, tarfile
def archive(names):
    with tarfile.open(sys.argv[1], 'w:gz') as tar:
        for name in names:
            entry = tarfile.TarInfo(name)
            entry.size = 5
            tar.addfile(entry, io.BytesIO(b'text\n'))
def log(count):
    with open(sys.argv[1], 'w') as file:
        file.writelines(f'Nov 23 12:00:00 w{i} kubelet[1]: failed\n' for i in range(count))
def transcripts(count, size):
    os.mkdir(sys.argv[1])
    for i in range(count):
        with open(f'{sys.argv[1]}/w{i}', 'w') as file:
            file.write('gordian-transcript 1 ' + '0' * 32 + '\n' + 'text\n' * 2000)
            file.truncate(size)
)py");
    const QTemporaryDir directory;
    const QString path = directory.filePath(QStringLiteral("input"));
    QCOMPARE(QProcess::execute(QStringLiteral("python3"), {QStringLiteral("-c"), generators + script, path}),
             0);
    const auto read = caseFromFiles({path}, {});
    QTEST(read ? QString() : read.error().context.value(QStringLiteral("bound")), "bound");
    QVERIFY(read ? read->nodes.size() == 1000
                 : read.error().context.value(QStringLiteral("path")).startsWith(path));
}

void TestFileReading::forgedCasesAreBounded()
{
    const auto fleet = [](int nodes) {
        Case result = newCase({});
        for (int i = 0; i < nodes; ++i) {
            Artifact &artifact = result.artifacts.emplace_back();
            artifact.node = result.nodes.emplace_back().node.id = QString::number(i);
            artifact.probe = QStringLiteral("host.log");
            artifact.output = "text";
            artifact.outputBytes = 4;
        }
        return result;
    };
    const auto opens = [](const Case &forged) { return unpackCase(packCase(forged)).has_value(); };
    QVERIFY(opens(fleet(1000)));
    Case forged = fleet(4900);
    QVERIFY(!opens(forged));
    forged.nodes.resize(1);
    QVERIFY(!opens(forged));
    forged = fleet(1);
    forged.nodes[0].node.name.fill(u'a', 100'000);
    QVERIFY(!opens(forged));
    forged = fleet(1);
    forged.artifacts[0].sections.fill({QStringLiteral("all"), 0, 4}, 100);
    QVERIFY(!opens(forged));
    forged = fleet(2);
    for (NodeRecord &record : forged.nodes) {
        record.failure.emplace().tried.resize(600'000);
    }
    QVERIFY(!opens(forged));
}

QTEST_GUILESS_MAIN(TestFileReading)

} // namespace tst_filereading

#include "tst_filereading.moc"
