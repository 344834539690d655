// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A full investigation of demo nodes over real SSH: collect, evaluate, save, reopen, and inject faults.

#include "casefile/casestore.h"
#include "report/phrases.h"
#include "session/investigation.h"
#include "support/democluster.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <sys/resource.h>

#include <algorithm>
#include <csignal>

namespace tst_investigation {

using namespace gordian;

namespace {

constexpr int kTimeout = 60000;
const auto kCause = QStringLiteral("containerd-systemdcgroup-false");

int answered(const Case &whole, const QString &node = {})
{
    return static_cast<int>(
        std::count_if(whole.artifacts.cbegin(), whole.artifacts.cend(), [&](const Artifact &artifact) {
            return artifact.answered() && (node.isEmpty() || artifact.node == node);
        }));
}

/// Diagnosis summary, without the parts a saved case cannot change.
QStringList gist(const Diagnosis &diagnosis)
{
    QStringList lines{QString::number(static_cast<int>(diagnosis.overall))};
    for (const CauseVerdict &cause : diagnosis.causes) {
        lines.append(cause.id + QLatin1Char(' ') + cause.node + QLatin1Char(' ')
                     + cause.sentence.in(QStringLiteral("en")));
    }
    for (const Finding &finding : diagnosis.findings) {
        lines.append(finding.node + QLatin1Char('/') + finding.id + QLatin1Char(' ')
                     + QString::number(static_cast<int>(finding.health)));
    }
    lines.append(QString::number(diagnosis.timeline.size()));
    return lines;
}

/// Limits this process's file size to `bytes` while in scope: simulates a full disk without a mount.
class SmallDisk {
public:
    explicit SmallDisk(rlim_t bytes)
    {
        std::signal(SIGXFSZ, SIG_IGN);
        ::getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit limit{bytes, m_before.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~SmallDisk() { ::setrlimit(RLIMIT_FSIZE, &m_before); }
    Q_DISABLE_COPY_MOVE(SmallDisk)

private:
    rlimit m_before{};
};

} // namespace

class TestInvestigation : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void theSavedCaseGivesTheSameDiagnosis();
    void onlyCollectedEvidenceIsFresh();
    void diagnosesTwoNodesTogether();
    void cancelKeepsCollectedData();
    void recollectingReplacesOldData();
    void nodeCanBeRemovedWhileCollecting();
    void aNodeMayBeCollectedAgainWhileOthersRun();
    void fullDiskIsReportedOnceAndCaseIsIntact();
    void aFileThatDoesNotOpenChangesNothing();
    void aFailedSaveKeepsTheFileInUse();
    void newCaseInheritsNoState();
    void savingLaterLosesNothing();
    void resumedCaseReusesItsFile();
    void reportsFailedAsyncSave();
    void reportsChangesAfterFullDiagnosis();
    void savedCaseCannotProbeWorkstation();
    void aSavedFailureCannotExtendTheSuggestedCommand();

private:
    bool finish();
    QString path(const QString &name) const { return m_directory->filePath(name); }

    PluginHost m_plugins;
    DemoCluster m_cluster;
    DemoCluster m_frozenCluster;
    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<Investigation> m_session;
};

void TestInvestigation::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}).has_value());
    QVERIFY(m_cluster.start(2));
}

void TestInvestigation::init()
{
    m_directory = std::make_unique<QTemporaryDir>();
    m_session = std::make_unique<Investigation>(m_plugins, m_cluster);
}

void TestInvestigation::cleanup()
{
    m_session.reset();
}

bool TestInvestigation::finish()
{
    return QTest::qWaitFor([this] { return !m_session->isCollecting() && !m_session->isDiagnosing(); },
                           kTimeout);
}

void TestInvestigation::theSavedCaseGivesTheSameDiagnosis()
{
    QVERIFY(m_session->startNew(QStringLiteral("story")).has_value());
    QSignalSpy judged(m_session.get(), &Investigation::diagnosisChanged);
    m_session->addNodes({m_cluster.nodes().first()});
    m_session->collect();
    QVERIFY(finish());
    QVERIFY(!judged.isEmpty());
    QCOMPARE(m_session->diagnosis().causes.value(0).id, kCause);
    QVERIFY(m_session->saveAs(path(QStringLiteral("story.gordian"))).has_value());
    const QStringList before = gist(m_session->diagnosis());

    m_session = std::make_unique<Investigation>(m_plugins, m_cluster);
    QVERIFY(m_session->openFile(path(QStringLiteral("story.gordian"))).has_value());
    QVERIFY(finish());
    QCOMPARE(gist(m_session->diagnosis()), before);
    QCOMPARE(m_session->filePath(), path(QStringLiteral("story.gordian")));
}

void TestInvestigation::onlyCollectedEvidenceIsFresh()
{
    const QStringList nodes = m_session->addNodes(m_cluster.nodes());
    const auto isFresh = [&] { return m_session->checkEvidenceIsFresh(nodes.first()).has_value(); };
    m_session->collect();
    QVERIFY(finish() && isFresh());
    QVERIFY(!m_session->checkEvidenceIsFresh(nodes.first(), QDateTime::currentDateTimeUtc().addDays(1)));

    Case forged = m_session->currentCase();
    for (Artifact duplicate : m_session->currentCase().artifacts) {
        duplicate.note = QStringLiteral("forged");
        forged.artifacts.append(duplicate);
    }
    m_session->resume(forged);
    QVERIFY(finish() && !isFresh());
    m_session->collectNode(nodes.first());
    QVERIFY(finish() && !isFresh()); // the other node could still supply a value
    m_session->removeNode(nodes.last());
    QVERIFY(!isFresh()); // and it stays in the diagnosis until the next one
    QVERIFY(finish() && isFresh());
    QCOMPARE(
        std::ranges::count(m_session->currentCase().artifacts, QStringLiteral("forged"), &Artifact::note), 0);

    Node moved = m_session->currentCase().nodes.first().node;
    moved.endpoint.host = QStringLiteral("elsewhere");
    m_session->changeConnection(moved);
    QVERIFY(!isFresh());
}

void TestInvestigation::diagnosesTwoNodesTogether()
{
    const QStringList ids = m_session->addNodes(m_cluster.nodes());
    QCOMPARE(ids.size(), 2);
    QVERIFY(ids.first() != ids.last());
    m_session->collect();
    QVERIFY(finish());
    QCOMPARE(m_session->diagnosis().coverage.nodesDiagnosed, 2);
    for (const QString &id : ids) {
        const auto &causes = m_session->diagnosis().causes;
        QVERIFY(std::any_of(causes.cbegin(), causes.cend(), [&](const CauseVerdict &cause) {
            return cause.id == kCause && cause.node == id;
        }));
    }
}

void TestInvestigation::cancelKeepsCollectedData()
{
    const QString node = m_session->addNodes({m_cluster.nodes().first()}).value(0);
    m_session->collect();
    QTRY_VERIFY_WITH_TIMEOUT(answered(m_session->currentCase()) >= 5, kTimeout);
    const int appeared = answered(m_session->currentCase());
    m_session->cancel();
    QVERIFY(finish());
    QVERIFY(answered(m_session->currentCase()) >= appeared);
    const auto &artifacts = m_session->currentCase().artifacts;
    QVERIFY(std::any_of(artifacts.cbegin(), artifacts.cend(), [](const Artifact &artifact) {
        return artifact.state == ArtifactState::NotCollected && artifact.note == QLatin1String("cancelled");
    }));
    QCOMPARE(m_session->currentCase().node(node)->state, ConnectState::Closed);
    QVERIFY(m_session->diagnosis().coverage.gaps.size() > 0);
}

void TestInvestigation::recollectingReplacesOldData()
{
    Case old = newCase(QStringLiteral("old"));
    NodeRecord record;
    record.node = m_cluster.nodes().first();
    record.node.id = QStringLiteral("cp");
    old.nodes.append(record);
    Artifact leftover;
    leftover.node = QStringLiteral("cp");
    leftover.probe = QStringLiteral("no.longer.asked");
    leftover.state = ArtifactState::Collected;
    leftover.output = "old\n";
    old.put(leftover);
    leftover.probe = QStringLiteral("host.identity");
    old.put(leftover);
    const QString file = path(QStringLiteral("old.gordian"));
    QVERIFY(CaseStore::create(file, old).has_value());
    QVERIFY(m_session->openFile(file).has_value());
    m_session->collect();
    QVERIFY(finish());
    const QVector<Artifact> fresh = m_session->currentCase().artifacts;
    QVERIFY(fresh.size() > 20);
    m_session.reset(); // flushes writes
    const auto saved = CaseStore::read(file);
    QVERIFY(saved.has_value());
    QCOMPARE(saved->artifacts.size(), fresh.size());
    for (const QVector<Artifact> &artifacts : {fresh, saved->artifacts}) {
        for (const Artifact &artifact : artifacts) {
            QVERIFY2(artifact.output != "old\n", qPrintable(artifact.probe));
        }
    }
}

void TestInvestigation::nodeCanBeRemovedWhileCollecting()
{
    const QString file = path(QStringLiteral("gone.gordian"));
    QVERIFY(m_session->startNew({}, file).has_value());
    const QStringList ids = m_session->addNodes(m_cluster.nodes());
    m_session->collect();
    QTRY_VERIFY_WITH_TIMEOUT(answered(m_session->currentCase(), ids.first()) > 0, kTimeout);
    m_session->removeNode(ids.first());
    QVERIFY(finish());
    QVERIFY(m_session->currentCase().node(ids.first()) == nullptr);
    QCOMPARE(answered(m_session->currentCase(), ids.first()), 0);
    QVERIFY(answered(m_session->currentCase(), ids.last()) > 20);
    QCOMPARE(m_session->diagnosis().coverage.nodes, 1);
    m_session.reset();
    const auto saved = CaseStore::read(file);
    QVERIFY(saved.has_value());
    QCOMPARE(saved->nodes.size(), 1);
    QCOMPARE(answered(*saved, ids.first()), 0);
}

void TestInvestigation::aNodeMayBeCollectedAgainWhileOthersRun()
{
    const QStringList ids = m_session->addNodes(m_cluster.nodes());
    m_session->collect();
    QTRY_VERIFY_WITH_TIMEOUT(answered(m_session->currentCase(), ids.first()) > 0, kTimeout);
    m_session->removeNode(ids.first());
    const QStringList again = m_session->addNodes({m_cluster.nodes().first()});
    QCOMPARE(again.size(), 1);
    m_session->collectNode(again.first());
    QVERIFY(finish());
    QVERIFY(answered(m_session->currentCase(), again.first()) > 20);
}

void TestInvestigation::fullDiskIsReportedOnceAndCaseIsIntact()
{
    // As time passes, a demo node rewrites its logs at login, which the size limit of this process would
    // break.
    QVERIFY(m_frozenCluster.start(1, [now = QDateTime::currentDateTimeUtc()] { return now; }));
    m_session = std::make_unique<Investigation>(m_plugins, m_frozenCluster);
    QVERIFY(m_session->startNew({}, path(QStringLiteral("small.gordian"))).has_value());
    QSignalSpy failed(m_session.get(), &Investigation::savingFailed);
    {
        constexpr rlim_t someArtifacts = 100000;
        const SmallDisk small(someArtifacts);
        m_session->addNodes(m_frozenCluster.nodes());
        m_session->collect();
        QVERIFY(finish());
        QTRY_COMPARE(failed.size(), 1);
    }
    QCOMPARE(m_session->diagnosis().causes.value(0).id, kCause);
    const qsizetype whole = m_session->currentCase().artifacts.size();
    QVERIFY(m_session->saveAs(path(QStringLiteral("large.gordian"))).has_value());
    m_session.reset();
    QCOMPARE(failed.size(), 1);
    const auto saved = CaseStore::read(path(QStringLiteral("large.gordian")));
    QVERIFY(saved.has_value());
    QCOMPARE(saved->artifacts.size(), whole);
    QVERIFY(CaseStore::read(path(QStringLiteral("small.gordian"))).has_value());
}

void TestInvestigation::aFileThatDoesNotOpenChangesNothing()
{
    const QString file = path(QStringLiteral("mine.gordian"));
    QVERIFY(m_session->startNew(QStringLiteral("mine"), file).has_value());
    m_session->addNodes({m_cluster.nodes().first()});
    m_session->collect();
    QVERIFY(!m_session->openFile(path(QStringLiteral("absent.gordian"))).has_value());
    QVERIFY(!m_session->startNew({}, QStringLiteral("/nowhere/x.gordian")).has_value());
    QCOMPARE(m_session->filePath(), file);
    QVERIFY(m_session->isCollecting());
    QVERIFY(finish());
    QCOMPARE(m_session->currentCase().title, QStringLiteral("mine"));
    m_session.reset();
    const auto saved = CaseStore::read(file);
    QVERIFY(saved.has_value());
    QVERIFY(answered(*saved) > 20);
}

void TestInvestigation::aFailedSaveKeepsTheFileInUse()
{
    const QString file = path(QStringLiteral("mine.gordian"));
    QVERIFY(m_session->startNew({}, file).has_value());
    QVERIFY(!m_session->saveAs(QStringLiteral("/nowhere/x.gordian")).has_value());
    QCOMPARE(m_session->filePath(), file);
    m_session->addNodes({m_cluster.nodes().first()});
    QVERIFY(m_session->saveAs(file).has_value()); // same path
    m_session->addNodes({m_cluster.nodes().last()});
    m_session.reset();
    const auto saved = CaseStore::read(file);
    QVERIFY(saved.has_value());
    QCOMPARE(saved->nodes.size(), 2);
}

void TestInvestigation::newCaseInheritsNoState()
{
    const QString first = path(QStringLiteral("first.gordian"));
    const QString second = path(QStringLiteral("second.gordian"));
    QVERIFY(m_session->startNew({}, first).has_value());
    m_session->addNodes({m_cluster.nodes().first()});
    m_session->collect();
    QTRY_VERIFY_WITH_TIMEOUT(answered(m_session->currentCase()) > 0, kTimeout);
    QVERIFY(m_session->startNew({}, second).has_value());
    QVERIFY(finish());
    QVERIFY(m_session->currentCase().artifacts.isEmpty());
    m_session.reset();
    const auto old = CaseStore::read(first);
    QVERIFY(old.has_value());
    QVERIFY(answered(*old) > 0);
    QVERIFY(std::any_of(old->artifacts.cbegin(), old->artifacts.cend(), [](const Artifact &artifact) {
        return artifact.note == QLatin1String("cancelled");
    }));
    const auto fresh = CaseStore::read(second);
    QVERIFY(fresh.has_value());
    QVERIFY(fresh->nodes.isEmpty());
    QVERIFY(fresh->artifacts.isEmpty());
    QVERIFY(fresh->runs.isEmpty());
}

void TestInvestigation::savingLaterLosesNothing()
{
    QSignalSpy saved(m_session.get(), &Investigation::saved);
    m_session->addNodes({m_cluster.nodes().first()});
    m_session->saveLater(path(QStringLiteral("later.gordian")));
    m_session->collect(); // artifacts arrive before and after file creation
    QVERIFY(finish());
    QCOMPARE(saved.size(), 1);
    QCOMPARE(m_session->filePath(), path(QStringLiteral("later.gordian")));
    const qsizetype artifacts = m_session->currentCase().artifacts.size();
    const qsizetype runs = m_session->currentCase().runs.size();
    m_session.reset(); // flushes writes
    const auto read = CaseStore::read(path(QStringLiteral("later.gordian")));
    QVERIFY(read.has_value());
    QCOMPARE(read->artifacts.size(), artifacts);
    QCOMPARE(read->runs.size(), runs);
}

void TestInvestigation::resumedCaseReusesItsFile()
{
    const QString file = path(QStringLiteral("resumed.gordian"));
    QVERIFY(CaseStore::create(file, newCase(QStringLiteral("resumed"))).has_value());
    m_session->resume(*CaseStore::read(file), file);
    QCOMPARE(m_session->filePath(), file);
    m_session->addNodes({m_cluster.nodes().first()});
    m_session.reset();
    QCOMPARE(CaseStore::read(file)->nodes.size(), 1);
}

void TestInvestigation::reportsFailedAsyncSave()
{
    QSignalSpy failed(m_session.get(), &Investigation::savingFailed);
    m_session->saveLater(QStringLiteral("/nowhere/x.gordian"));
    QVERIFY(failed.wait(kTimeout));
    QVERIFY(m_session->filePath().isEmpty());
    m_session->saveLater(path(QStringLiteral("somewhere.gordian")));
    QTRY_COMPARE(m_session->filePath(), path(QStringLiteral("somewhere.gordian")));
}

void TestInvestigation::reportsChangesAfterFullDiagnosis()
{
    m_session->addNodes({m_cluster.nodes().first()});
    m_session->collect();
    QVERIFY(finish());
    QVERIFY(!m_session->changes()); // nothing to compare with
    bool early = false;
    connect(m_session.get(), &Investigation::diagnosisChanged, this,
            [&] { early = early || (m_session->isCollecting() && m_session->changes()); });
    m_session->collect();
    QVERIFY(finish());
    QVERIFY(!early);
    QVERIFY(m_session->changes().has_value());
    QCOMPARE(m_session->changes()->persisted.value(0).id, kCause);
    QVERIFY(m_session->changes()->since.isValid());
    QVERIFY(m_session->startNew(QStringLiteral("another")).has_value());
    QVERIFY(!m_session->changes());
}

void TestInvestigation::savedCaseCannotProbeWorkstation()
{
    Case saved;
    saved.nodes.resize(1);
    saved.nodes[0].node = m_cluster.nodes().first();
    saved.nodes[0].node.via = Via::Local;
    m_session->resume(saved, {});
    m_session->collect();
    QVERIFY(!m_session->isCollecting());
}

void TestInvestigation::aSavedFailureCannotExtendTheSuggestedCommand()
{
    ConnectFailure saved = failureOf(ConnectLayer::HostKeyChanged, {});
    saved.hop.host = QStringLiteral("a';reboot;'");
    saved.knownHostsFile = QStringLiteral("$(reboot)");
    QVERIFY(Phrases(QStringLiteral("en")).failure(saved).advice.endsWith(u"ssh-keygen -f FILE -R 'HOST'"));
}

QTEST_GUILESS_MAIN(TestInvestigation)

} // namespace tst_investigation

#include "tst_investigation.moc"
