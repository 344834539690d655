// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Scheduled checks: when they are due, what they report, and the snapshots that they keep.

#include "session/clusters/schedule.h"
#include "session/clusters/webhook.h"

#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace tst_schedule {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

QDateTime at(int minutes)
{
    return QDateTime::fromString(u"2027-01-04T09:00:00Z"_s, Qt::ISODate).addSecs(60LL * minutes);
}

SavedCluster hourlyWith(const QVector<CheckFinding> &findings)
{
    SavedCluster cluster;
    cluster.name = u"prod \"eu\""_s;
    cluster.schedule = {60, at(-600), {}, {}};
    ClusterCheck &check = cluster.history.emplace_back();
    check.snapshot.time = at(0);
    check.isComplete = true;
    check.findings = findings;
    return cluster;
}

ClusterSnapshot snapshotAt(const QDateTime &time)
{
    ClusterSnapshot snapshot;
    snapshot.time = time;
    snapshot.nodes.append({u"w1"_s, u"w1"_s, Health::Healthy, {}});
    snapshot.nodes.last().groups[u"kernel"_s].values.insert(u"kernel"_s, time.toString());
    return snapshot;
}

} // namespace

class TestSchedule : public QObject {
    Q_OBJECT

private slots:
    void aCheckIsDueAndThenMissed();
    void aFindingIsReportedOnce();
    void aLastingGapHidesNoOutage();
    void aSilenceEndsAndHidesNoOutage();
    void promtoolAcceptsTheTextfile();
    void aPodCannotMentionAChannel();
    void snapshotsAreBoundedAndPrivate();
    void aDamagedOrForeignBaselineIsAnError();
};

void TestSchedule::aCheckIsDueAndThenMissed()
{
    SavedCluster cluster = hourlyWith({});
    QVERIFY(!isCheckDue(cluster, at(59)) && isCheckDue(cluster, at(60)));
    QVERIFY(!isCheckMissed(cluster, at(70)) && isCheckMissed(cluster, at(80)));
    QVERIFY2(isCheckDue(cluster, at(-300)), "the last check has the time of a wrong clock");
    cluster.schedule.minutes = 0;
    QVERIFY(!isCheckDue(cluster, at(9000)) && !isCheckMissed(cluster, at(9000)));
    QCOMPARE(parseMinutes(u"48h"_s), parseMinutes(u"2d"_s));
    QVERIFY(!parseMinutes(u"0h"_s) && !parseMinutes(u"1"_s) && !parseMinutes(u"400d"_s));
}

void TestSchedule::aFindingIsReportedOnce()
{
    SavedCluster cluster = hourlyWith({{u"disk@w1"_s, {}, false}});
    const auto report = [&] {
        forgetResolvedFindings(cluster);
        const QVector<CheckFinding> found = newFindings(cluster, Channel::Desktop, at(0));
        markReported(cluster, Channel::Desktop, found, at(0));
        return found.size();
    };
    QCOMPARE(report(), 1);
    QCOMPARE(report(), 0);
    QCOMPARE(newFindings(cluster, Channel::Webhook, at(0)).size(), 1);
    cluster.history.first().findings.first().isOutage = true;
    QCOMPARE(report(), 1);
    const ClusterCheck failing = cluster.history.first();
    for (const bool isComplete : {false, true}) { // only a complete check shows that it was gone
        cluster.history.first().findings.clear();
        cluster.history.first().isComplete = isComplete;
        QCOMPARE(report(), 0);
        cluster.history.first() = failing;
        QCOMPARE(report(), isComplete ? 1 : 0);
    }
}

void TestSchedule::aLastingGapHidesNoOutage()
{
    SavedCluster cluster = hourlyWith({});
    const auto report = [&](const QStringList &reached, QVector<CheckFinding> findings) {
        ClusterCheck &check = cluster.history.first();
        check.isComplete = false;
        check.hasData = !reached.isEmpty();
        check.checkedNodes = reached;
        check.uncheckedNodes = {u"cp1"_s, u"w1"_s, u"w2"_s};
        check.uncheckedNodes.removeIf([&](const QString &node) { return reached.contains(node); });
        check.findings = findings << CheckFinding{kNotCheckedFinding, {}, !check.hasData};
        forgetResolvedFindings(cluster);
        const QVector<CheckFinding> found = newFindings(cluster, Channel::Desktop, at(0));
        markReported(cluster, Channel::Desktop, found, at(0));
        return found.size();
    };
    const QStringList two{u"cp1"_s, u"w1"_s};
    QCOMPARE(report(two, {}), 1);
    for (const QString &id : {u"kubelet@w1"_s, u"quorum"_s}) {
        for (const auto &between : {QVector<CheckFinding>{{id, {}, false}}, QVector<CheckFinding>()}) {
            QCOMPARE(report(two, {{id, {}, true}}), 1);
            QCOMPARE(report(two, {{id, {}, true}}), 0);
            QCOMPARE(report(two, between), 0);
        }
    }
    // Another node goes off, which says nothing about its finding.
    QCOMPARE(report(two, {{u"kubelet@w1"_s, {}, true}}), 1);
    QCOMPARE(report({u"cp1"_s}, {}), 1);
    QCOMPARE(report(two, {{u"kubelet@w1"_s, {}, true}}), 0);
    for (int times = 0; times < 2; ++times) {
        QCOMPARE(report({}, {}), 1);
        QCOMPARE(report(two, {}), 0);
    }
}

void TestSchedule::aSilenceEndsAndHidesNoOutage()
{
    SavedCluster cluster = hourlyWith({{u"disk@w1"_s, {}, false}, {u"disk@w2"_s, {}, true}});
    cluster.schedule.silences = {{u"disk@*"_s, u"new disks are ordered"_s, at(30)}};
    QCOMPARE(newFindings(cluster, Channel::Desktop, at(29)), cluster.history.first().findings.mid(1));
    QCOMPARE(newFindings(cluster, Channel::Desktop, at(30)).size(), 2);
}

void TestSchedule::promtoolAcceptsTheTextfile()
{
    SavedCluster unchecked;
    unchecked.name = u"тест\\"_s;
    const QByteArray text = prometheusText({hourlyWith({{u"disk@w1"_s, {}, false}}), unchecked}, at(0));
    QVERIFY(text.contains("gordian_findings{cluster=\"prod \\\"eu\\\"\"} 1\n"));
    QProcess promtool;
    promtool.setProcessChannelMode(QProcess::MergedChannels);
    promtool.start(u"promtool"_s, {u"check"_s, u"metrics"_s});
    QVERIFY2(promtool.waitForStarted(), "run installer/bootstrap");
    promtool.write(text);
    promtool.closeWriteChannel();
    QVERIFY(promtool.waitForFinished());
    QVERIFY2(promtool.exitCode() == 0, promtool.readAll().constData());
}

void TestSchedule::aPodCannotMentionAChannel()
{
    LocalizedText text;
    text.byLanguage.insert(u"en"_s, u"<!channel> @all [docs](https://example.com)"_s);
    const QByteArray message = webhookMessage(hourlyWith({}), {{u"a"_s, text, true}}, u"en"_s);
    const QByteArray displayed = message.mid(message.lastIndexOf("\"text\""));
    QVERIFY2(displayed.contains("channel") && !displayed.contains("<!") && !displayed.contains("@all")
                 && !displayed.contains("]("),
             message.constData());
}

void TestSchedule::snapshotsAreBoundedAndPrivate()
{
    const QTemporaryDir directory;
    const SnapshotStore store(directory.filePath(u"a"_s), u"a"_s);
    QVERIFY(store.setBaseline(snapshotAt(at(0))));
    for (int day = 0; day < 365; ++day) {
        QVERIFY(store.addCheck(snapshotAt(at(day * 24 * 60))));
    }
    QCOMPARE(store.checks().size(), SnapshotStore::kMaxChecks);
    QVERIFY(store.ofCheck(store.checks().first()).value() == snapshotAt(at(364 * 24 * 60)));
    QVERIFY(store.baseline().value() == snapshotAt(at(0)));
    for (QDirIterator each(directory.path(), QDir::AllEntries | QDir::NoDotAndDotDot,
                           QDirIterator::Subdirectories);
         each.hasNext();) {
        QVERIFY(!each.nextFileInfo().permissions().testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    }
}

void TestSchedule::aDamagedOrForeignBaselineIsAnError()
{
    const QTemporaryDir directory;
    const SnapshotStore store(directory.path(), u"a"_s);
    QVERIFY(!store.baseline().value().time.isValid());
    QVERIFY(store.setBaseline(snapshotAt(at(0))));
    QCOMPARE(SnapshotStore(directory.path(), u"b"_s).baseline().error().code, ErrorCode::Malformed);
    QFile file(QDir(directory.path()).entryInfoList(QDir::Files).first().filePath());
    QVERIFY(file.resize(file.size() / 2));
    QCOMPARE(store.baseline().error().code, ErrorCode::Malformed);
}

QTEST_GUILESS_MAIN(TestSchedule)

} // namespace tst_schedule

#include "tst_schedule.moc"
