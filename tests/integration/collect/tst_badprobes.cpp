// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Runs the script in common node shells with misbehaving probes: none may affect another probe, the node or
// the session.

#include "scriptrun.h"
#include "support/nightly.h"
#include "support/sourcetree.h"

#include <QTest>

namespace tst_badprobes {

using namespace gordian;

class TestBadProbes : public QObject {
    Q_OBJECT

private slots:
    void misbehavingProbes_data() { addShells(); }
    void misbehavingProbes()
    {
        // They sleep for longer than collect() waits, so the run ends only if it waits for none of them.
        const QString slow = QStringLiteral("echo part; sleep 150");
        const QString stubborn = QStringLiteral("trap '' TERM; echo part; sleep 150; sleep 150; sleep 150");
        const Run run = collect(
            shellOfRow(),
            {{
                probe(QStringLiteral("slow"), slow, 1),
                probe(QStringLiteral("stubborn"), stubborn, 1),
                probe(QStringLiteral("daemon"), QStringLiteral("echo mine; echo err >&2; sleep 151 & exit 4"),
                      8),
                probe(QStringLiteral("setsid"), QStringLiteral("echo mine; setsid sleep 152 & true"), 8),
                probe(QStringLiteral("pipeline"), QStringLiteral("echo part; sleep 153 | sleep 153 | cat"),
                      1),
                probe(QStringLiteral("quick"), QStringLiteral("echo quick")),
            }});
        QVERIFY(run.ended);
        for (const char *id : {"slow", "stubborn", "pipeline"}) {
            QCOMPARE(run[id].state, ArtifactState::TimedOut);
            QCOMPARE(run[id].output, QByteArray("part\n"));
        }
        QCOMPARE(run["daemon"].state, ArtifactState::Collected);
        QCOMPARE(run["daemon"].output, QByteArray("mine\n"));
        QCOMPARE(run["daemon"].errors, QByteArray("err"));
        QCOMPARE(run["daemon"].exitCode, 4);
        QCOMPARE(run["setsid"].output, QByteArray("mine\n"));
        QCOMPARE(run["quick"].state, ArtifactState::Collected);
        // No process survives.
        QProcess ps;
        ps.start(
            QStringLiteral("sh"),
            {QStringLiteral("-c"), QStringLiteral("cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\000' ' '")});
        QVERIFY(ps.waitForFinished());
        const QByteArray all = ps.readAllStandardOutput();
        for (const char *left : {"sleep 150", "sleep 151", "sleep 152", "sleep 153"}) {
            QVERIFY2(!all.contains(left), left);
        }
    }

    void largeOutput_data() { addShells(); }
    void largeOutput()
    {
        NIGHTLY_ONLY();
        Probe head = probe(QStringLiteral("head"), QStringLiteral("yes xxxxxxx | head -c 10000000"), 30);
        Probe tail = head;
        tail.id = QStringLiteral("tail");
        tail.keep = Keep::Tail;
        tail.run += QStringLiteral("; echo xxend");
        Probe errors =
            probe(QStringLiteral("errors"), QStringLiteral("yes trouble | head -c 3000000 >&2; exit 5"), 30);
        Probe exact = probe(QStringLiteral("exact"), QStringLiteral("printf 12345"));
        exact.bytes = 5;
        Probe endless = probe(QStringLiteral("endless"), QStringLiteral("yes"), 30);
        const Run run = collect(shellOfRow(), {{head, tail, errors, exact, endless}});
        QVERIFY(run.ended);
        QCOMPARE(run["head"].output.size(), 256 * 1024);
        QVERIFY(run["head"].truncated);
        QCOMPARE(run["head"].outputBytes, -1);
        QCOMPARE(run["tail"].output.size(), 256 * 1024);
        QVERIFY(run["tail"].output.endsWith("xxend\n"));
        QVERIFY(run["errors"].errors.size() > 4000 && run["errors"].errors.size() <= 4096);
        QCOMPARE(run["errors"].exitCode, 5);
        QVERIFY(!run["exact"].truncated);
        QVERIFY(run["endless"].truncated);
        QCOMPARE(run["endless"].output.size(), 256 * 1024);
    }

    void manyAtOnce_data() { addShells(); }
    void manyAtOnce()
    {
        QVector<Probe> probes;
        for (int i = 0; i < 60; ++i) {
            // Long lines of one letter each: any mixing would show.
            const QString letter(QChar(u'a' + i % 26));
            probes.append(probe(QStringLiteral("p%1").arg(i),
                                QStringLiteral("head -c %1 /dev/zero | tr '\\000' %2; sleep 0")
                                    .arg(20000 + i * 1000)
                                    .arg(letter)));
        }
        ScriptLimits limits = limitsOfRow();
        limits.parallel = 60;
        const Run run = collect(shellOfRow(), {probes}, limits);
        QVERIFY(run.ended);
        QCOMPARE(run.artifacts.size(), 60);
        for (int i = 0; i < 60; ++i) {
            const Artifact artifact = run.artifacts.value(QStringLiteral("p%1").arg(i));
            QCOMPARE(artifact.state, ArtifactState::Collected);
            QCOMPARE(artifact.output, QByteArray(20000 + i * 1000, static_cast<char>('a' + i % 26)));
        }
    }

    // A lane shares one cap and one shell: a probe that exhausts them must not break the others.
    void neighborsOfABadProbe_data()
    {
        QTest::addColumn<QString>("bad");
        QTest::newRow("floods") << QStringLiteral("yes");
        QTest::newRow("floods standard error")
            << QStringLiteral("head -c 1000000 /dev/zero | tr '\\000' e >&2; echo x");
        QTest::newRow("kills the lane")
            << QStringLiteral("read -r a b c d e </proc/self/stat; kill -9 $d; sleep 1");
        QTest::newRow("hangs") << QStringLiteral("echo x; sleep 150");
        QTest::newRow("ignores TERM") << QStringLiteral("trap '' TERM; echo x; sleep 150; sleep 150");
    }
    void neighborsOfABadProbe()
    {
        QFETCH(QString, bad);
        ScriptLimits limits;
        limits.parallel = 2; // one lane
        QVector<Probe> probes;
        for (int i = 0; i < 5; ++i) {
            const QString run = QStringLiteral("echo %1; echo e%1 >&2; exit %1").arg(i);
            probes.append(probe(QStringLiteral("p%1").arg(i), run, 3));
        }
        probes.insert(2, probe(QStringLiteral("bad"), bad, 3));
        const Run run = collect(plainShell(), {probes}, limits);
        QVERIFY(run.ended);
        QCOMPARE(run.order.size(), 6);
        for (int i = 0; i < 5; ++i) {
            const Artifact artifact = run.artifacts.value(QStringLiteral("p%1").arg(i));
            QCOMPARE(artifact.state, ArtifactState::Collected);
            QCOMPARE(artifact.output, QByteArray::number(i) + '\n');
            QCOMPARE(artifact.exitCode, i);
        }
        QVERIFY(run["bad"].state == ArtifactState::Collected || run["bad"].state == ArtifactState::TimedOut);
        QVERIFY(!run["bad"].output.isEmpty() || bad.contains(QStringLiteral("kill")));
    }

    void shellStateDoesNotLeak_data() { addShells(); }
    void shellStateDoesNotLeak()
    {
        const QString look =
            QStringLiteral("x='a b'; set -- $x /pro[c]; n=$((n + 1)); have mine && echo mine; "
                           "echo \"$# $3 $n [$left] $PWD $LC_ALL [$MORE]\"; echo err >&2; false; echo on");
        QVector<Probe> probes;
        for (const char *change :
             {"left=1 n=7", "mine() { :; }", "IFS=a; set -f", "cd /proc", "export MORE=1", "LC_ALL=POSIX",
              "exec 2>/dev/null", "set -e", "exit 3", "na none", "exec true", "fi", "echo() { :; }",
              "have() { :; }", "set -- a b c d"}) {
            const qsizetype count = probes.size();
            probes.append(probe(QStringLiteral("change%1").arg(count), QLatin1String(change)));
            probes.append(probe(QStringLiteral("look%1").arg(count), look));
        }
        const Run run = collect(shellOfRow(), {probes});
        for (qsizetype i = 0; i < probes.size(); i += 2) {
            const Artifact seen = run.artifacts.value(probes[i + 1].id);
            QVERIFY2(seen.output == "3 /proc 1 [] / C []\non\n" && seen.errors == "err",
                     qPrintable(probes[i].run));
        }
    }

    // Between the probe's cap and the lane's, more output arrives than the client keeps.
    void longLogInLaneKeepsTail()
    {
        Probe log = probe(QStringLiteral("log"), QStringLiteral("seq 1 60000"), 8);
        log.keep = Keep::Tail;
        const Run run = collect(plainShell(), {{log, probe(QStringLiteral("other"), QStringLiteral("true"))}},
                                ScriptLimits());
        QVERIFY(run["log"].truncated);
        QVERIFY(run["log"].output.endsWith("\n60000\n"));
    }

    void slowProbeDoesNotBlockOthers()
    {
        ScriptLimits limits;
        limits.parallel = 4;
        QVector<Probe> probes;
        for (int i = 0; i < 8; ++i) {
            const QString run = i < 2 ? QStringLiteral("sleep 7; echo slow") : QStringLiteral("echo quick");
            probes.append(probe(QStringLiteral("p%1").arg(i), run, 8));
        }
        const Run run = collect(plainShell(), {probes}, limits);
        QVERIFY(run.ended);
        QCOMPARE(run.order.size(), 8);
        const QStringList last = run.order.mid(6);
        QVERIFY2(last.contains(QStringLiteral("p0")) && last.contains(QStringLiteral("p1")),
                 qPrintable(run.order.join(QLatin1Char(' '))));
    }

    void forgery_data() { addShells(); }
    void forgery()
    {
        // The variables and the process list include long awk programs, which are slow to filter.
        const Run run = collect(
            shellOfRow(),
            {{
                probe(
                    QStringLiteral("env"),
                    QStringLiteral("{ env; set; ps axww -o args; } | grep -oE 'GORDIAN_PROB[E]|gn_[n]=.*'")),
                probe(
                    QStringLiteral("guess"),
                    QStringLiteral("echo \"$gn_n S 1 victim ran 0 0\"; echo \"$gn_n E 1 guess\"; echo rest")),
                probe(QStringLiteral("script"),
                      QStringLiteral("cat \"%1/app/collect/script/engine.sh\"").arg(sourceDirectory())),
                probe(QStringLiteral("victim"), QStringLiteral("sleep 1; echo true")),
            }});
        QVERIFY(run.ended);
        QVERIFY(run["guess"].output.endsWith("rest\n"));
        QCOMPARE(run["victim"].output, QByteArray("true\n"));
        QVERIFY(run["script"].output.contains("gn_main"));
        QCOMPARE(run["env"].state, ArtifactState::Collected);
        QVERIFY(run["env"].output.contains("GORDIAN_PROBE"));
        QVERIFY(!run["env"].output.contains("gn_n="));
    }

    void deadlineExpires_data() { addShells(); }
    void deadlineExpires()
    {
        ScriptLimits limits = limitsOfRow();
        limits.parallel = 2;
        limits.totalSeconds = 2;
        QVector<Probe> probes; // each would finish within its own timeout
        for (int i = 0; i < 6; ++i) {
            probes.append(
                probe(QStringLiteral("p%1").arg(i), QStringLiteral("echo began; sleep 20; echo late"), 30));
        }
        const Run run = collect(shellOfRow(), {probes}, limits);
        QVERIFY(run.ended);
        QCOMPARE(run["p0"].state, ArtifactState::TimedOut);
        QCOMPARE(run["p0"].output, QByteArray("began\n"));
        QCOMPARE(run["p5"].state, ArtifactState::NotCollected);
        QCOMPARE(run["p5"].note, QStringLiteral("wave-time-limit"));
    }
};

QTEST_GUILESS_MAIN(TestBadProbes)

} // namespace tst_badprobes

#include "tst_badprobes.moc"
