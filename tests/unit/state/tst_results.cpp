// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests which changes between two diagnoses are reported, and which must not be.

#include "state/results.h"

#include <QTest>

namespace tst_results {

using namespace gordian;

namespace {

GraphVertex vertex(const QString &component, Health health)
{
    GraphVertex result;
    result.node = QStringLiteral("cp");
    result.component = component;
    result.id = result.node + QLatin1Char('/') + component;
    result.health = health;
    return result;
}

CauseVerdict cause(const QString &id, const QString &component)
{
    CauseVerdict result;
    result.id = id;
    result.node = QStringLiteral("cp");
    result.component = component;
    return result;
}

QStringList ids(const QVector<CauseChange> &causes)
{
    QStringList all;
    for (const CauseChange &each : causes) {
        all.append(each.id);
    }
    return all;
}

const auto kRuntime = QStringLiteral("runtime");
const auto kEtcd = QStringLiteral("etcd");

} // namespace

class TestResults : public QObject {
    Q_OBJECT

private slots:
    void resolvedNewAndRemainingCauses();
    void unevaluatedCauseIsNotResolved();
    void reportsOnlyChangedHealth();
    void sameDiagnosisHasNoChanges();
};

void TestResults::resolvedNewAndRemainingCauses()
{
    Diagnosis before;
    before.vertices = {vertex(kRuntime, Health::Failed), vertex(kEtcd, Health::Failed)};
    before.causes = {cause(QStringLiteral("driver"), kRuntime), cause(QStringLiteral("disk"), kEtcd)};
    Diagnosis after;
    after.vertices = {vertex(kRuntime, Health::Healthy), vertex(kEtcd, Health::Failed)};
    after.causes = {cause(QStringLiteral("disk"), kEtcd), cause(QStringLiteral("quota"), kEtcd)};
    const Changes changes = changesBetween(before, after);
    QCOMPARE(ids(changes.gone), QStringList{QStringLiteral("driver")});
    QCOMPARE(ids(changes.appeared), QStringList{QStringLiteral("quota")});
    QCOMPARE(ids(changes.persisted), QStringList{QStringLiteral("disk")});
    QVERIFY(changes.undetermined.isEmpty());
    QVERIFY(changes.any());
}

void TestResults::unevaluatedCauseIsNotResolved()
{
    Diagnosis before;
    before.vertices = {vertex(kRuntime, Health::Failed)};
    before.causes = {cause(QStringLiteral("driver"), kRuntime)};
    Diagnosis after;
    after.vertices = {vertex(kRuntime, Health::Unknown)};
    Changes changes = changesBetween(before, after);
    QVERIFY(changes.gone.isEmpty());
    QCOMPARE(ids(changes.undetermined), QStringList{QStringLiteral("driver")});
    after.vertices.clear(); // the node was taken out of the case
    changes = changesBetween(before, after);
    QVERIFY(changes.gone.isEmpty());
    QCOMPARE(ids(changes.undetermined), QStringList{QStringLiteral("driver")});
}

void TestResults::reportsOnlyChangedHealth()
{
    Diagnosis before;
    before.vertices = {vertex(kRuntime, Health::Failed), vertex(kEtcd, Health::Healthy)};
    Diagnosis after;
    after.vertices = {vertex(kRuntime, Health::Healthy), vertex(kEtcd, Health::Healthy),
                      vertex(QStringLiteral("new"), Health::Failed)};
    const Changes changes = changesBetween(before, after);
    QCOMPARE(changes.health.size(), 1);
    QCOMPARE(changes.health.first().component, kRuntime);
    QCOMPARE(changes.health.first().before, Health::Failed);
    QCOMPARE(changes.health.first().after, Health::Healthy);
}

void TestResults::sameDiagnosisHasNoChanges()
{
    Diagnosis same;
    same.vertices = {vertex(kRuntime, Health::Failed)};
    same.causes = {cause(QStringLiteral("driver"), kRuntime)};
    const Changes changes = changesBetween(same, same);
    QVERIFY(!changes.any());
    QCOMPARE(changes.persisted.size(), 1);
}

QTEST_GUILESS_MAIN(TestResults)

} // namespace tst_results

#include "tst_results.moc"
