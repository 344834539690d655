// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the window and an assistant do to an open case never costs the contents of a file.

#include "assistant/toolbox.h"
#include "casefile/casestore.h"
#include "core/json.h"
#include "session/investigation.h"
#include "support/democluster.h"
#include "support/sourcetree.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace tst_keptevidence {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestKeptEvidence : public QObject {
    Q_OBJECT

    static constexpr int kTimeout = 240'000;
    PluginHost m_plugins;
    DemoCluster m_cluster;
    std::unique_ptr<QTemporaryDir> m_directory;
    QString m_path;

    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}) && m_cluster.start(1)); }

    void init()
    {
        m_directory = std::make_unique<QTemporaryDir>();
        m_path = m_directory->filePath(u"c.gordian"_s);
        QVERIFY(QFile::copy(inSources("tests/data/stored/1.0.0/notes.gordian"), m_path));
    }

    void savingOverAnotherCaseKeepsIt()
    {
        const QByteArray before = contentsOf(m_path);
        Investigation investigation(m_plugins, m_cluster);
        QSignalSpy kept(&investigation, &Investigation::fileKept);
        investigation.setNotes(u"Secret: db-credentials has the wrong key name"_s);
        for (int times = 0; times < 2; ++times) {
            investigation.saveLater(m_path);
            investigation.finishWriting();
        }
        QCOMPARE(kept.size(), 1);
        QVERIFY(contentsOf(kept.first().last().toString()) == before);
        QCOMPARE(CaseStore::read(m_path).value().notes, u"Secret: db-credentials has the wrong key name");
    }

    void aDamagedCaseIsContinuedElsewhere()
    {
        QByteArray damaged = contentsOf(m_path);
        damaged.replace(damaged.size() / 2, 600, QByteArray(600, '\0'));
        QFile file(m_path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(damaged) > 0 && file.flush());
        Investigation investigation(m_plugins, m_cluster);
        investigation.resume(CaseStore::read(m_path).value(), m_path);
        investigation.setNotes(u"later"_s);
        investigation.finishWriting();
        QVERIFY(investigation.currentCase().damage && investigation.filePath().isEmpty());
        QVERIFY(contentsOf(m_path) == damaged);
    }

    void anAssistantThatCollectsAgainKeepsTheEvidence()
    {
        Investigation investigation(m_plugins, m_cluster);
        QVERIFY(investigation.startNew(u"test"_s, m_directory->filePath(u"open.gordian"_s)));
        investigation.addNodes(m_cluster.nodes());
        investigation.collect();
        QTRY_VERIFY_WITH_TIMEOUT(!investigation.isBusy(), kTimeout);
        const Case earlier = investigation.currentCase();
        QSignalSpy kept(&investigation, &Investigation::fileKept);
        Toolbox tools(investigation, {true, {}, m_directory->filePath(u"audit"_s)});
        QSignalSpy done(&tools, &Toolbox::finished);
        tools.call(u"diagnose"_s, Json{{"refresh", true}});
        QVERIFY(done.wait(kTimeout));
        const Artifact &first = earlier.artifacts.first();
        QVERIFY(investigation.currentCase().artifact(first.node, first.probe)->collectedAt
                > first.collectedAt);
        QCOMPARE(kept.size(), 1);
        const Case copy = CaseStore::read(kept.first().last().toString()).value();
        QCOMPARE(copy.artifacts.size(), earlier.artifacts.size());
        for (const Artifact &artifact : earlier.artifacts) {
            QCOMPARE(copy.artifact(artifact.node, artifact.probe)->collectedAt, artifact.collectedAt);
        }
    }
};

QTEST_GUILESS_MAIN(TestKeptEvidence)

} // namespace tst_keptevidence

#include "tst_keptevidence.moc"
