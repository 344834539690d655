// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Damage anywhere in a case file costs only the records that it hits, and never goes unnoticed.

#include "casefile/caserecords.h"
#include "casefile/casestore.h"
#include "core/json.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace tst_damagedcase {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestDamagedCase : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    QByteArray m_bytes;
    Case m_whole;

    QString path() const { return m_directory.filePath(u"damaged.gordian"_s); }

    Result<Case> readWith(qsizetype at, const QByteArray &damage) const
    {
        QFile file(path());
        const QByteArray bytes = QByteArray(m_bytes).replace(at, damage.size(), damage).first(m_bytes.size());
        const bool isWritten = file.open(QIODevice::WriteOnly) && file.write(bytes) > 0 && file.flush();
        return isWritten ? CaseStore::read(path()) : failure(ErrorCode::FileNotWritable);
    }

    /// The outputs that `rest` lacks.
    QStringList missingFrom(const Case &rest) const
    {
        QStringList missing;
        for (const Artifact &artifact : m_whole.artifacts) {
            const Artifact *found = rest.artifact(artifact.node, artifact.probe);
            if (!found || found->output != artifact.output
                || artifactToJson(*found) != artifactToJson(artifact)) {
                missing << artifact.node + u": "_s + artifact.probe;
            }
        }
        missing.sort();
        return missing;
    }

private slots:
    void initTestCase()
    {
        QFile file(inSources("tests/data/stored/1.0.0/notes.gordian"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        m_bytes = file.readAll();
        m_whole = readWith(0, {}).value();
        QVERIFY(!m_whole.damage);
    }

    void aSectionWithoutItsLengthIsNotEmpty()
    {
        Artifact artifact;
        artifact.node = u"cp1"_s;
        artifact.probe = u"etcd.manifest"_s;
        artifact.output = "kind: Pod\n";
        artifact.sections = {{u"etcd.yaml"_s, 0, artifact.output.size()}};
        nlohmann::json record = artifactToJson(artifact);
        QVERIFY(artifactFromJson(record, artifact.output, {}));
        record["sections"][0]["length"] = "x";
        QVERIFY(!artifactFromJson(record, artifact.output, {}));
    }

    void opensWithTheRest_data()
    {
        QTest::addColumn<int>("offset");
        QTest::addColumn<int>("stride"); // in pages, after those of the schema and the roots
        QTest::newRow("the beginning of a page") << 0 << 3;
        QTest::newRow("the number of its rows") << 3 << 7;
        QTest::newRow("its middle") << 1900 << 5;
        QTest::newRow("its end") << 3496 << 7;
        QTest::newRow("two pages") << 3800 << 5;
    }

    void opensWithTheRest()
    {
        QFETCH(int, offset);
        QFETCH(int, stride);
        constexpr qsizetype kPage = 4096;
        constexpr qsizetype kMaxHit = 4; // no output with its command is shorter than 200 bytes
        for (qsizetype page = 0; page < m_bytes.size() / kPage; page += page < 10 ? 1 : stride) {
            const QByteArray where = "page " + QByteArray::number(page + 1);
            const auto rest = readWith(page * kPage + offset, QByteArray(600, '\0'));
            QVERIFY2(rest, where + ": " + (rest ? "" : rest.error().detail.toUtf8()));
            const QStringList missing = missingFrom(*rest);
            QVERIFY2(missing.size() <= kMaxHit, where + ": " + missing.join(u' ').toUtf8());
            CaseDamage damage = rest->damage.value_or(CaseDamage());
            damage.lostOutputs.sort();
            QVERIFY2(damage.lostOutputs == missing || (rest->damage && page < 10),
                     where); // or the index is hit too
            QVERIFY2(damage.lostHeader == (rest->notes != m_whole.notes), where);
            QVERIFY2(rest->nodes.size() == 1, where);
            QVERIFY2(damage.lostLogEntries == m_whole.runs.size() - rest->runs.size(), where);
        }
    }

    void aDamagedFileIsNeverOpenedForWriting()
    {
        const auto rest = readWith(m_bytes.indexOf("Checkout was down"), QByteArray(5, '\0'));
        QVERIFY(rest.value().damage.value().isInFile && rest->damage->lostHeader);
        QCOMPARE(missingFrom(*rest), QStringList());
        QVERIFY(!CaseStore::open(path()).value()->load());
    }
};

QTEST_GUILESS_MAIN(TestDamagedCase)

} // namespace tst_damagedcase

#include "tst_damagedcase.moc"
