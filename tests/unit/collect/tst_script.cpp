// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/script.h"
#include "collect/sharedshell.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_script {

using namespace gordian;

namespace {

Probe probe(const QString &id, const QString &run, qint64 bytes = 1024)
{
    Probe result;
    result.id = id;
    result.run = run;
    result.bytes = bytes;
    return result;
}

} // namespace

class TestScript : public QObject {
    Q_OBJECT

private slots:
    void noncesDiffer()
    {
        QCOMPARE(generateNonce().size(), 32);
        QVERIFY(generateNonce() != generateNonce());
    }

    void nonceAppearsOnceInShellVariable()
    {
        const QByteArray nonce = generateNonce();
        const QByteArray text = scriptPrologue(nonce);
        QVERIFY(text.startsWith("gn_n=" + nonce + '\n'));
        QCOMPARE(text.count(nonce), 1);
        QVERIFY(!text.contains("export gn_n"));
        // A wave never contains the nonce: sections have their own markers.
        QVERIFY(!scriptWave(nonce, {probe(QStringLiteral("a"), QStringLiteral("true"))}, {}).contains(nonce));
    }

    void marksArePrintedByABuiltinOnly()
    {
        const QList<QByteArray> lines = scriptPrologue(generateNonce()).split('\n');
        for (const QByteArray &line : lines) {
            if (line.contains("$gn_n ")) {
                QVERIFY2(line.contains("echo \"$gn_n "), line.constData());
            }
        }
    }

    // A later definition would silently override it.
    void noFunctionIsDefinedTwice()
    {
        QByteArrayList names;
        for (const QByteArray &line : scriptPrologue(generateNonce()).split('\n')) {
            const QByteArray name = line.left(qMax<qsizetype>(line.indexOf("() {"), 0));
            QVERIFY2(name.isEmpty() || !names.contains(name), name.constData());
            names.append(name);
        }
        QVERIFY(names.contains("gn_last"));
    }

    void scriptIsCompactAndComplete()
    {
        const QByteArray text = scriptPrologue(generateNonce());
        QVERIFY(!text.contains("\n#"));
        QVERIFY(!text.contains("@SECRETS@"));
        QVERIFY(!text.contains("<<"));
        QVERIFY(text.contains("*secrets/kubernetes.io/*") || text.contains("*/secrets/kubernetes.io/*"));
    }

    void sameProbesProduceSameScript()
    {
        const QVector<Probe> probes{probe(QStringLiteral("a"), QStringLiteral("echo 'x'"))};
        QCOMPARE(scriptWave("n", probes, {}), scriptWave("n", probes, {}));
        QVERIFY(scriptWave("n", probes, {}).contains("gn_run='echo '\\''x'\\'''\n"));
    }

    void probesShareLanes()
    {
        QVector<Probe> probes;
        for (int i = 0; i < 30; ++i) {
            probes.append(probe(QStringLiteral("p%1").arg(i), QStringLiteral("true")));
        }
        probes[3].seconds = 9;
        probes[5].keep = Keep::Tail;
        probes[7].bytes = 1024 * 1024;
        ScriptLimits limits;
        limits.parallel = 4;
        using Lane = QVector<qsizetype>;
        QCOMPARE(lanesOf(probes, limits).size(), 2);
        QCOMPARE(lanesOf(probes, limits).first().mid(0, 5), (Lane{0, 1, 2, 4, 5}));
        probes.resize(9);
        QVERIFY(scriptWave("n", probes, limits).endsWith("gn_wave 4 60 1,2,3,5,6,7,8,9 4\n"));
        // Probes that may hang run separately.
        probes[0].seconds = probes[8].seconds = 20;
        QCOMPARE(lanesOf(probes, limits), (QVector<Lane>{{1, 2, 4, 5, 6, 7}, {0, 3, 8}}));
        QVERIFY(lanesOf(probes.mid(0, 1), limits).isEmpty());
        probes[2].lane = probes[8].lane = QStringLiteral("a");
        probes[4].lane = QStringLiteral("b");
        QVERIFY(scriptWave("n", probes, limits).endsWith("gn_wave 4 60 3,9 5 2,6,7,8 1,4\n"));
        QCOMPARE(lanesOf(probes, limits).size(), 3);
        limits.laneSeconds = 0;
        QVERIFY(scriptWave("n", probes, limits).endsWith("gn_wave 4 60 1 2 3 4 5 6 7 8 9\n"));
    }

    // A probe that redefined a helper in a shared shell would break it for the other probes.
    void helpersCannotBeRemoved()
    {
        static const QRegularExpression definition(QStringLiteral(R"(^(\w+)\(\) \{)"),
                                                   QRegularExpression::MultilineOption);
        for (const auto &helper :
             definition.globalMatch(QString::fromUtf8(scriptPrologue(generateNonce())))) {
            QVERIFY2(!cleanupCommandFor(helper.captured() + QStringLiteral(" :; }")),
                     qPrintable(helper.captured(1)));
        }
    }

    void readingAVariableKeepsTheSharedShell()
    {
        QVERIFY(cleanupCommandFor(QStringLiteral("edge=[$NL=]")));
        QVERIFY(!cleanupCommandFor(QStringLiteral("NL=x")));
    }

    void naReturnsOnlyOutsideFunctions()
    {
        QCOMPARE(withEarlyReturns(QStringLiteral("a || na no-a\nf() {\nb || na no-b\n}\nf || na no-f\n")),
                 QStringLiteral("a || { gn_na no-a; return 0; }\nf() {\nb || na no-b\n}\n"
                                "f || { gn_na no-f; return 0; }\n"));
        QCOMPARE(withEarlyReturns(QStringLiteral("a || na no-a\nb")),
                 QStringLiteral("a || { gn_na no-a; return 0; }\nb"));
    }

    void caps_data()
    {
        QTest::addColumn<QVector<qint64>>("wanted");
        QTest::addColumn<qint64>("total");
        QTest::addColumn<QVector<qint64>>("got");
        using Sizes = QVector<qint64>;
        QTest::newRow("what fits is left alone") << Sizes{10, 20, 30} << qint64(60) << Sizes{10, 20, 30};
        QTest::newRow("only the largest is cut") << Sizes{10, 20, 300} << qint64(60) << Sizes{10, 20, 30};
        QTest::newRow("the large ones get the same")
            << Sizes{10, 200, 300} << qint64(110) << Sizes{10, 50, 50};
        QTest::newRow("every probe gets a share") << Sizes{10, 10} << qint64(0) << Sizes{1, 1};
        QTest::newRow("no probes") << Sizes{} << qint64(10) << Sizes{};
    }

    void caps()
    {
        QFETCH(QVector<qint64>, wanted);
        QFETCH(qint64, total);
        QVector<Probe> probes;
        for (const qint64 bytes : wanted) {
            probes.append(probe(QStringLiteral("p"), QStringLiteral("true"), bytes));
        }
        QTEST(fairCaps(probes, total), "got");
    }
};

QTEST_GUILESS_MAIN(TestScript)

} // namespace tst_script

#include "tst_script.moc"
