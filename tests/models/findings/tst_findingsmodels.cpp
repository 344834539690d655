// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/findingsfilter.h"
#include "findings/findingsmodel.h"
#include "ui/findings/sample.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

namespace tst_findingsmodels {

using namespace gordian;
using namespace gordian::ui;

class TestFindingsModels : public QObject {
    Q_OBJECT

private:
    Phrases m_english{QStringLiteral("en")};
    Phrases m_russian{QStringLiteral("ru")};
    FindingsContent m_scenario = test::scenarioContent();

private slots:
    void findingsAreAModel()
    {
        FindingsModel model;
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        FindingsFilter filter;
        filter.setSourceModel(&model);
        QAbstractItemModelTester filterTester(&filter,
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);
        model.setFindings(m_scenario.diagnosis.findings, m_scenario.names, m_english);
        QCOMPARE(model.rowCount(), int(m_scenario.diagnosis.findings.size()));
        model.setFindings({}, m_scenario.names, m_english);
        QCOMPARE(model.rowCount(), 0);
        model.setFindings(m_scenario.diagnosis.findings, m_scenario.names, m_russian);
        QCOMPARE(model.index(1, FindingsModel::FoundColumn).data().toString(),
                 QStringLiteral("containerd использует cgroupfs, а kubelet — systemd"));
    }

    void newDiagnosisChangesRowsInPlace()
    {
        FindingsModel model;
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        QVector<Finding> findings = m_scenario.diagnosis.findings;
        model.setFindings(findings, m_scenario.names, m_english);
        const QPersistentModelIndex kept = model.indexOf(QStringLiteral("cp-1/cni.ready"));
        QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
        QSignalSpy changed(&model, &QAbstractItemModel::dataChanged);
        findings.removeFirst();
        findings[0].health = Health::Degraded;
        findings.insert(2, findings.last());
        findings.removeLast();
        Finding added = findings.first();
        added.id = QStringLiteral("runtime.added");
        findings.prepend(added);
        model.setFindings(findings, m_scenario.names, m_english);
        QCOMPARE(reset.size(), 0);
        QCOMPARE(changed.size(), 1);
        QVERIFY(kept.isValid());
        QCOMPARE(kept.data(FindingsModel::KeyRole).toString(), QStringLiteral("cp-1/cni.ready"));
        for (int row = 0; row < findings.size(); ++row) {
            QCOMPARE(model.finding(row), findings[row]);
        }
    }

    void filterShowsWhatNeedsAttentionWorstFirst()
    {
        FindingsModel model;
        FindingsFilter filter;
        filter.setSourceModel(&model);
        model.setFindings(m_scenario.diagnosis.findings, m_scenario.names, m_english);
        QCOMPARE(filter.rowCount(), 6);
        QCOMPARE(filter.index(0, 0).data(FindingsModel::HealthRole).toInt(), int(Health::Failed));
        QCOMPARE(filter.index(5, 0).data(FindingsModel::HealthRole).toInt(), int(Health::Unknown));
        filter.setFilterText(QStringLiteral("kubelet ACTIVE"));
        QCOMPARE(filter.rowCount(), 1);
        filter.setFilterText({});
        filter.setShow(FindingsFilter::Show::All);
        QCOMPARE(filter.rowCount(), model.rowCount());
        filter.setFilterText(QStringLiteral("w-1"));
        QCOMPARE(filter.rowCount(), 0);
    }

    void heldRowsDoNotMove()
    {
        FindingsModel model;
        FindingsFilter filter;
        filter.setSourceModel(&model);
        QVector<Finding> findings = m_scenario.diagnosis.findings;
        model.setFindings(findings, m_scenario.names, m_english);
        filter.setFrozen(true);
        const QString before = filter.index(5, 0).data(FindingsModel::KeyRole).toString();
        findings.last().health = Health::Failed;
        model.setFindings(findings, m_scenario.names, m_english);
        QCOMPARE(filter.index(5, 0).data(FindingsModel::KeyRole).toString(), before);
        filter.setFrozen(false);
        QVERIFY(filter.index(5, 0).data(FindingsModel::KeyRole).toString() != before);
    }

    void recoveredRowsAreRemovedAfterHold()
    {
        FindingsModel model;
        FindingsFilter filter;
        filter.setSourceModel(&model);
        QVector<Finding> findings = m_scenario.diagnosis.findings;
        model.setFindings(findings, m_scenario.names, m_english);
        const int before = filter.rowCount();
        filter.setFrozen(true);
        const QString first = filter.index(0, 0).data(FindingsModel::KeyRole).toString();
        for (Finding &finding : findings) {
            if (finding.node + QLatin1Char('/') + finding.id == first) {
                finding.health = Health::Healthy;
            }
        }
        model.setFindings(findings, m_scenario.names, m_english);
        QCOMPARE(filter.rowCount(), before);
        filter.setFrozen(false);
        QCOMPARE(filter.rowCount(), before - 1);
    }

    void theHeadlineHasThreeParts()
    {
        const Narrative reportedInfo = narrate(m_scenario.input(), m_english);
        QCOMPARE(reportedInfo.headline.health, Health::Failed);
        QVERIFY2(reportedInfo.headline.what.startsWith(QStringLiteral("Not working: ")),
                 qPrintable(reportedInfo.headline.what));
        QCOMPARE(
            reportedInfo.headline.reason(),
            QStringLiteral("Root cause (confirmed): containerd on cp-1 uses the cgroupfs driver, but its "
                           "kubelet uses systemd"));
        QCOMPARE(reportedInfo.headline.next.kind, NextStep::Kind::Steps);
        QCOMPARE(reportedInfo.causes.first().proof.size(), 2);
        QCOMPARE(reportedInfo.causes.first().explains, QStringLiteral("explains 2 of 2 symptoms"));
    }

    void possibleCauseIsNeverFirst()
    {
        FindingsContent content = test::unconfirmedContent();
        content.diagnosis.causes.removeFirst();
        content.diagnosis.next = {
            {QStringLiteral("cp-1"), QStringLiteral("swapon"), test::text("swap", "swap"), true}};
        const Narrative reportedInfo = narrate(content.input(), m_english);
        QCOMPARE(reportedInfo.situation, Situation::CauseUnknown);
        QCOMPARE(reportedInfo.possibleCauses.size(), 1);
        QVERIFY(
            !(reportedInfo.headline.what + reportedInfo.headline.reason()).contains(QStringLiteral("Swap")));
        QCOMPARE(reportedInfo.unexplained.size(), 2);
        QCOMPARE(reportedInfo.headline.next.command, QStringLiteral("swapon"));
    }

    void showsOnlyConfirmedWhileCollecting()
    {
        const FindingsContent likely = test::unconfirmedContent();
        const Narrative reportedInfo = narrate(likely.input(), m_english, DiagnosisPhase::InProgress);
        QCOMPARE(reportedInfo.situation, Situation::Collecting);
        QVERIFY(reportedInfo.causes.isEmpty() && reportedInfo.possibleCauses.isEmpty());
        QCOMPARE(narrate(m_scenario.input(), m_english, DiagnosisPhase::InProgress).situation,
                 Situation::Cause);
    }

    void listsRuledOutWhenNoCause()
    {
        FindingsContent content = test::scenarioContent();
        content.diagnosis.causes.clear();
        const Narrative reportedInfo = narrate(content.input(), m_english);
        QVERIFY2(reportedInfo.headline.why.contains(QStringLiteral("Certificates, kubelet")),
                 qPrintable(reportedInfo.headline.why));
        QCOMPARE(reportedInfo.undetermined.size(), 1);
        QCOMPARE(reportedInfo.undetermined.first().place, QStringLiteral("firewall.rules on cp-1"));
    }

    void headlineNamesWarning()
    {
        FindingsContent content = test::healthyContent();
        Finding warning = m_scenario.diagnosis.findings.at(1);
        warning.health = Health::Degraded;
        content.diagnosis.findings = {warning};
        content.diagnosis.overall = Overall::Warnings;
        const Headline headline = narrate(content.input(), m_english).headline;
        QCOMPARE(headline.health, Health::Degraded);
        QVERIFY2(headline.what.contains(QStringLiteral("on cp-1: containerd uses cgroupfs")),
                 qPrintable(headline.what));
    }

    void listsChecksWhenHealthy()
    {
        const FindingsContent content = test::healthyContent();
        const Narrative reportedInfo = narrate(content.input(), m_english);
        QCOMPARE(reportedInfo.headline.health, Health::Healthy);
        QVERIFY(reportedInfo.coverage.contains(QStringLiteral("150 of 150")));
        QVERIFY(reportedInfo.causes.isEmpty());
    }
};

QTEST_MAIN(TestFindingsModels)

} // namespace tst_findingsmodels

#include "tst_findingsmodels.moc"
