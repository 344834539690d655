// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordianctl runs a recovery from a test pack on two nodes with a real sshd each. tests/lab/recover tests the
// built-in recoveries.

#include "../cli/gordianctlrun.h"
#include "fix/journal.h"
#include "loopbacknode.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

namespace tst_gordianctlrecover {

using namespace gordian;

class TestGordianctlRecover : public QObject {
    Q_OBJECT

private:
    RunResult run(const QString &words) const
    {
        return m_home.run(words.split(u' ', Qt::SkipEmptyParts) + m_options);
    }
    RunResult recover(const QString &words) const
    {
        return run(QStringLiteral("recover scene %1 %2").arg(m_targets, words));
    }
    RunResult apply(const QString &words = {}) const
    {
        const auto plan = QJsonDocument::fromJson(recover(words + QStringLiteral(" --dry-run --json -")).out);
        return recover(words + QStringLiteral(" --yes ") + plan[u"hash"].toString());
    }
    RunResult fix(const char *words) const
    {
        const auto runs = fixRunsIn(m_home.path(QStringLiteral(".local/share/gordian/gordian/fixes")));
        const auto last = std::ranges::max_element(runs, {}, [](const FixRun &each) { return each.plan.at; });
        return run(QStringLiteral("fix %1 %2")
                       .arg(QLatin1String(words), last == runs.cend() ? QString() : last->plan.id));
    }
    void put(int node, const char *name, const QByteArray &text)
    {
        QVERIFY(m_nodes[node].server().writeFile(QStringLiteral("node/varlib/scene/") + QLatin1String(name),
                                                 text));
    }
    QByteArray log(int node) const
    {
        QFile file(m_nodes[node].varLib() + QStringLiteral("/scene/log"));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    LoopbackNode m_nodes[2];
    Gordianctl m_home;
    QStringList m_options;
    QString m_targets;

private slots:
    void initTestCase()
    {
        if (!LoopbackNode::isPossible()) {
            SKIP_OR_FAIL("needs root, an sshd and namespaces");
        }
        QByteArray known;
        for (LoopbackNode &node : m_nodes) {
            QVERIFY(node.start() && QDir().mkpath(node.varLib() + QStringLiteral("/scene")));
            node.server().makeKey(QStringLiteral("key"));
            known += node.server().knownHostsLine();
            m_options << QStringLiteral("--identity=") + node.server().path(QStringLiteral("key"));
            m_targets += QStringLiteral(" root@127.0.0.1:%1").arg(node.server().port());
        }
        m_home.write(QStringLiteral("known"), known);
        QVERIFY(QFile::copy(inSources("tests/data/fix/recovery-pack.yaml"),
                            m_home.path(QStringLiteral("scene.yaml"))));
        m_options << QStringLiteral("--ssh-config=none") << QStringLiteral("--pack=") + m_home.directory()
                  << QStringLiteral("--known-hosts=") + m_home.path(QStringLiteral("known"));
        const RunResult unapproved = recover(QStringLiteral("--dry-run"));
        QVERIFY2(unapproved.code == 3 && !m_nodes[0].asked().contains("gr_tools"), unapproved.all());
        QCOMPARE(run(QStringLiteral("recover --approve-pack ") + m_home.pendingHash(m_home.directory())).code,
                 0);
    }

    void init()
    {
        put(0, "labels", "index=9\n");
        put(1, "labels", "index=10\n");
        put(0, "log", {});
        put(1, "log", {});
    }

    void refusesWithoutChanges()
    {
        QVERIFY(recover(QStringLiteral("--set nonsense=1")).err.contains("no option nonsense"));
        put(0, "labels", "broken=disk\n");
        QVERIFY(recover(QStringLiteral("--dry-run")).out.contains("Replace disk first."));
        put(0, "labels", "index=$(reboot)\n");
        QCOMPARE(apply().code, 3);
        QVERIFY(!QFile::exists(m_nodes[1].varLib() + QStringLiteral("/gordian")));
    }

    void pausesAtThePointOfNoReturnAndRollsBack()
    {
        const RunResult paused = apply(QStringLiteral("--confirm yes"));
        QVERIFY2(paused.code == 4 && paused.err.contains("State 9 will be lost."), paused.all());
        QCOMPARE(recover(QStringLiteral("--dry-run")).code, 3); // locked
        QCOMPARE(fix("rollback").code, 0);
        QCOMPARE(log(0) + log(1), "stop\nstart\nstop\nstart\n");
    }

    void retriesAFailedStepAndDownloads()
    {
        put(0, "obstacle", {});
        QCOMPARE(
            apply(QStringLiteral("--confirm scene --set download=") + m_home.path(QStringLiteral("copy")))
                .code,
            3);
        QCOMPARE(fix("rollback").code, 1);
        QVERIFY(QFile::remove(m_nodes[0].varLib() + QStringLiteral("/scene/obstacle")));
        m_home.write(QStringLiteral("copy"), "mine");
        QCOMPARE(fix("resume").code, 3);
        QCOMPARE(m_home.contents(QStringLiteral("copy")), "mine");
        QVERIFY(QFile::remove(m_home.path(QStringLiteral("copy"))));
        QCOMPARE(fix("resume").code, 0);
        QCOMPARE(log(0) + log(1), "stop\n10\nstop\n");
        QVERIFY(m_home.contents(QStringLiteral("copy")).endsWith("\n400000\n"));
    }

    void uploadsAFileWithItsTime()
    {
        const QString options =
            QStringLiteral("--confirm scene --set upload=") + m_home.path(QStringLiteral("file"));
        QCOMPARE(recover(options + QStringLiteral(" --dry-run")).code, 3);
        const QByteArray bytes = QByteArray("\0'\xff\n$(", 6).repeated(250'000);
        m_home.write(QStringLiteral("file"), bytes);
        const QDateTime time = QDateTime::fromSecsSinceEpoch(1'700'000'000);
        QFile source(m_home.path(QStringLiteral("file")));
        QVERIFY(source.open(QIODevice::ReadOnly) && source.setFileTime(time, QFile::FileModificationTime));
        const RunResult result = apply(options);
        QVERIFY2(result.code == 0, result.all());
        QFile copy(m_nodes[1].varLib() + QStringLiteral("/scene/uploaded"));
        QVERIFY(copy.open(QIODevice::ReadOnly) && copy.readAll() == bytes);
        QCOMPARE(copy.fileTime(QFile::FileModificationTime), time);
    }

    void takesOverTheLocksOfAnAbandonedRun()
    {
        QCOMPARE(apply().code, 4);
        QCOMPARE(fix("abandon").code, 0);
        QCOMPARE(apply(QStringLiteral("--confirm scene")).code, 0);
        QCOMPARE(fix("rollback").code, 1);
    }
};

QTEST_GUILESS_MAIN(TestGordianctlRecover)

} // namespace tst_gordianctlrecover

#include "tst_gordianctlrecover.moc"
