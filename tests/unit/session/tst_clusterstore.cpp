// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "session/clusters/clusterstore.h"
#include "transport/config/untrustedsettings.h"

#include <QTemporaryDir>
#include <QTest>

#include <thread>
#include <vector>

namespace tst_clusterstore {

using namespace gordian;

namespace {

Node nodeNamed(const QString &name)
{
    Node node;
    node.id = node.name = node.endpoint.host = name;
    return node;
}

/// The diagnosis finds no problems on cp1 and w1, whatever became of the connection to w1.
ClusterCheck checkWith(const QString &kernel, ConnectState worker = ConnectState::Closed,
                       const QVector<Node> &skipped = {})
{
    Case checked;
    ClusterSnapshot snapshot;
    snapshot.time = QDateTime::currentDateTimeUtc();
    for (const QString &name : {QStringLiteral("cp1"), QStringLiteral("w1")}) {
        checked.nodes.emplace_back().node = nodeNamed(name);
        snapshot.nodes.append({name, name, Health::Healthy, {}});
    }
    checked.nodes.first().state = ConnectState::Closed;
    checked.nodes.last().state = worker;
    snapshot.nodes.last().groups[QStringLiteral("kernel")].values.insert(QStringLiteral("kernel"), kernel);
    Diagnosis diagnosis;
    diagnosis.overall = Overall::NoProblems;
    return clusterCheckOf({checked, diagnosis, KnowledgeBase()}, snapshot, skipped);
}

} // namespace

class TestClusterStore : public QObject {
    Q_OBJECT

private slots:
    void init();
    void keepsRoutesWithoutSecretsOrTrust();
    void rejectsInvalidNamesAndNodes();
    void corruptFileIsReportedAndKept_data();
    void corruptFileIsReportedAndKept();
    void aDamagedHealthIsNeverHealthy();
    void aDamagedScheduleLosesNothingElse();
    void aResultThatCannotBeSavedIsStillRead();
    void concurrentWritersLoseNothingAndHistoryIsBounded();
    void lateCheckDoesNotRestoreRemovedCluster();
    void partlyCheckedIsNeverHealthy();
    void changeIsFoundAcrossAnOutage();
    void olderFormatKeepsItsHistory();

private:
    QString path() const { return m_directory->filePath(m_id + QStringLiteral(".json")); }
    QByteArray stored() const
    {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    Result<SavedCluster> record(const ClusterCheck &check) const
    {
        return ClusterStore(m_directory->path()).update(m_id, [&](SavedCluster &cluster) {
            cluster.addCheck(check);
        });
    }

    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<ClusterStore> m_store;
    QString m_id;
};

void TestClusterStore::init()
{
    m_directory = std::make_unique<QTemporaryDir>();
    m_store = std::make_unique<ClusterStore>(m_directory->path());
    Node node = nodeNamed(QStringLiteral("cp1"));
    node.identityFile = QStringLiteral("keys/lab");
    node.approvedCommand = QStringLiteral("sshpass -p xyzzy4711 nc %h %p");
    node.sshOptions << QStringLiteral("ProxyCommand ") + node.approvedCommand;
    m_id = m_store->add(QStringLiteral("prod"), {node}, ShellPrivileges::SudoPassword).value().id;
}

void TestClusterStore::keepsRoutesWithoutSecretsOrTrust()
{
    const SavedCluster cluster = m_store->find(QStringLiteral("prod")).value();
    QCOMPARE(cluster.privileges, ShellPrivileges::SudoPassword);
    QCOMPARE(cluster.nodes.first().identityFile, QDir::current().filePath(QStringLiteral("keys/lab")));
    QVERIFY(cluster.nodes.first().approvedCommand.isEmpty());
    QVERIFY(hasUntrustedSettings(cluster.nodes.first()));
    QVERIFY(stored().contains("ProxyCommand") && !stored().contains("xyzzy4711"));
    QVERIFY(!(QFile::permissions(path()) & (QFile::ReadGroup | QFile::ReadOther)));
}

void TestClusterStore::rejectsInvalidNamesAndNodes()
{
    Node node = nodeNamed(QStringLiteral("cp2"));
    const QString other = m_store->add(QStringLiteral("стенд-2"), {node}, {}).value().id;
    for (const QString &name : {QStringLiteral("prod"), QStringLiteral("../x"), QStringLiteral("-x"),
                                QStringLiteral("x\n"), QString()}) {
        QVERIFY(!m_store->add(name, {node}, {}));
        QVERIFY(!m_store->update(other, [&](SavedCluster &cluster) { cluster.name = name; }));
    }
    node.via = Via::Local;
    QVERIFY(!m_store->add(QStringLiteral("local"), {node}, {}));
    QCOMPARE(m_store->list().clusters.size(), 2);
}

void TestClusterStore::corruptFileIsReportedAndKept_data()
{
    QTest::addColumn<QByteArray>("from");
    QTest::addColumn<QByteArray>("to");
    QTest::newRow("not JSON") << QByteArray("}") << QByteArray();
    QTest::newRow("newer") << QByteArray("format\":3") << QByteArray("format\":4");
    QTest::newRow("local node") << QByteArray("\"ssh\"") << QByteArray("\"local\"");
}

void TestClusterStore::corruptFileIsReportedAndKept()
{
    QFETCH(QByteArray, from);
    QFETCH(QByteArray, to);
    QVERIFY(record(checkWith({})));
    const QByteArray damaged = stored().replace(from, to);
    QVERIFY(writeFile(path(), damaged, OverwritePolicy::Anything));
    QVERIFY(m_store->list().clusters.isEmpty());
    QCOMPARE(m_store->list().unreadable.value(0).error.context.value(QStringLiteral("path")), path());
    QVERIFY(!record(checkWith({})));
    QVERIFY(m_store->add(QStringLiteral("prod"), {nodeNamed(QStringLiteral("cp1"))}, {}));
    QCOMPARE(stored(), damaged);
}

void TestClusterStore::aDamagedHealthIsNeverHealthy()
{
    QVERIFY(record(checkWith({})));
    const QByteArray intact = stored();
    for (const char *health : {"health\":null", "health\":9"}) {
        QVERIFY(
            writeFile(path(), QByteArray(intact).replace("health\":0", health), OverwritePolicy::Anything));
        const ClusterList all = m_store->list();
        QCOMPARE(all.warnings.size(), 1);
        QCOMPARE(all.clusters.value(0).history.size(), 1);
        QCOMPARE(all.clusters.first().history.first().health, Health::Unknown);
    }
}

void TestClusterStore::aDamagedScheduleLosesNothingElse()
{
    QVERIFY(record(checkWith({})));
    QVERIFY(m_store->update(m_id, [](SavedCluster &cluster) { cluster.schedule.minutes = 360; }));
    const QByteArray intact = stored().trimmed();
    const auto with = [&](const char *from, const char *to) { return QByteArray(intact).replace(from, to); };
    const QVector<std::pair<QByteArray, int>> rows{{intact.chopped(1), 360},
                                                   {with("silences\":", "silences\x01"), 360},
                                                   {with(":360", ":\"360\""), 60},
                                                   {with("schedule", "schedulf"), 60}};
    for (const auto &[damaged, minutes] : rows) {
        QVERIFY(writeFile(path(), damaged, OverwritePolicy::Anything));
        const ClusterList all = m_store->list();
        QCOMPARE(all.warnings.size(), 1);
        QCOMPARE(all.clusters.value(0).history.size(), 1);
        QCOMPARE(all.clusters.first().schedule.minutes, minutes);
    }
}

// The window reads the results through other stores, on workers.
void TestClusterStore::aResultThatCannotBeSavedIsStillRead()
{
    const QString lock = m_store->directory() + QStringLiteral("/lock");
    QVERIFY(QFile::remove(lock) && QDir().mkdir(lock));
    const auto add = [](SavedCluster &cluster) { cluster.addCheck(checkWith({})); };
    QVERIFY(!m_store->record(m_id, add));
    QVERIFY(!m_store->update(m_id, add));
    QCOMPARE(ClusterStore(m_store->directory()).list().clusters.first().history.size(), 1);
    QVERIFY(QDir().rmdir(lock) && m_store->record(m_id, add));
    const SavedCluster saved = m_store->read(m_id).value();
    QVERIFY(saved.history.size() == 2 && !saved.isUnsaved);
}

void TestClusterStore::concurrentWritersLoseNothingAndHistoryIsBounded()
{
    const auto recordAtOnce = [this, check = checkWith({})] {
        std::vector<std::jthread> writers(30);
        std::ranges::generate(writers, [&] { return std::jthread([&] { std::ignore = record(check); }); });
    };
    recordAtOnce();
    QCOMPARE(m_store->read(m_id).value().history.size(), 30);
    recordAtOnce();
    QCOMPARE(m_store->read(m_id).value().history.size(), kMaxClusterHistory);
}

void TestClusterStore::lateCheckDoesNotRestoreRemovedCluster()
{
    QVERIFY(m_store->remove(m_id));
    QVERIFY(!record(checkWith({})));
    QVERIFY(!QFile::exists(path()));
}

void TestClusterStore::partlyCheckedIsNeverHealthy()
{
    QCOMPARE(checkWith({}).health, Health::Healthy);
    for (const ClusterCheck &check :
         {checkWith({}, ConnectState::Failed), checkWith({}, ConnectState::Idle),
          checkWith({}, ConnectState::Closed, {nodeNamed(QStringLiteral("w2"))})}) {
        QCOMPARE(check.health, Health::Unknown);
        QCOMPARE(check.snapshot.nodes.last().health, Health::Unknown);
        QCOMPARE(check.summary.in(QStringLiteral("en")), QStringLiteral("Partly checked"));
        QCOMPARE(check.summary.in(QStringLiteral("ru")), QStringLiteral("Проверен частично"));
    }
}

void TestClusterStore::changeIsFoundAcrossAnOutage()
{
    const auto lastLine = [this](const ClusterCheck &check) {
        return changeLines(record(check).value().history.constFirst(), Phrases(QStringLiteral("en")))
            .constLast();
    };
    QCOMPARE(lastLine(checkWith(QStringLiteral("6.1"))), QStringLiteral("First check"));
    QCOMPARE(lastLine(checkWith(QStringLiteral("6.1"))), QStringLiteral("No changes"));
    QVERIFY(lastLine(checkWith({}, ConnectState::Failed)).startsWith(u"Health of w1"));
    QCOMPARE(lastLine(checkWith({}, ConnectState::Failed)), QStringLiteral("None in checked data"));
    QCOMPARE(lastLine(checkWith(QStringLiteral("6.8"))), QStringLiteral("kernel on w1: 6.1 → 6.8"));
}

void TestClusterStore::olderFormatKeepsItsHistory()
{
    QVERIFY(record(checkWith(QStringLiteral("6.1"))));
    const QByteArray older = stored()
                                 .replace("format\":3", "format\":1")
                                 .replace("\"groups\"", "\"settings\"")
                                 .replace("\"id\":\"w1\"", "\"completeGroups\":[],\"id\":\"w1\"");
    QVERIFY(writeFile(path(), older, OverwritePolicy::Anything));
    const auto cluster = record(checkWith(QStringLiteral("6.8")));
    QVERIFY(cluster);
    QCOMPARE(cluster->history.size(), 2);
    QVERIFY(cluster->history.first().isFirst);
}

QTEST_GUILESS_MAIN(TestClusterStore)

} // namespace tst_clusterstore

#include "tst_clusterstore.moc"
