// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/diagnose.h"
#include "drawing/iconoutline.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/componentstate.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/graph/graphsample.h"

#include <QDirIterator>
#include <QTest>

namespace tst_componentstate {

using namespace gordian;
using test::latin;

class TestComponentState : public QObject {
    Q_OBJECT

private:
    Phrases m_english{QStringLiteral("en")};
    PluginHost m_plugins;

    Diagnosis broken(int nodes = 1) const { return test::brokenCluster(m_plugins.knowledge(), nodes); }
    ComponentCard card(const Diagnosis &diagnosis, const char *id) const
    {
        const QVector<ComponentCard> cards = componentCards(diagnosis, m_english);
        return *std::ranges::find(cards, latin(id), &ComponentCard::id);
    }
    QString chainOf(const Diagnosis &diagnosis) const
    {
        QStringList steps;
        for (const ChainStep &step : chainSteps(diagnosis, m_english)) {
            steps << latin("%1 %2/%3").arg(step.number).arg(step.node, step.component);
        }
        return steps.join(u' ');
    }

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }

    void crashingComponentIsDownAndWaitingOneIsBlocked()
    {
        QCOMPARE(card(broken(), "cp1/etcd").state, ComponentState::Down);
        QCOMPARE(card(broken(), "cp1/cni").state, ComponentState::Blocked);
        QCOMPARE(card(broken(2), "w1/cni").status, latin("Needs kube-apiserver"));
    }

    void runningComponentWithErrorsIsNotDown()
    {
        Diagnosis diagnosis = broken();
        diagnosis.causes.clear();
        QCOMPARE(card(diagnosis, "cp1/runtime").state, ComponentState::Degraded);
        test::vertex(diagnosis, latin("cp1/runtime")).isDown = true;
        QCOMPARE(card(diagnosis, "cp1/runtime").state, ComponentState::Down);
    }

    void causeIsNeverHealthyAndOnlyConfirmedIsRootCause()
    {
        Diagnosis diagnosis = broken();
        test::vertex(diagnosis, latin("cp1/runtime")).health = Health::Healthy;
        QCOMPARE(card(diagnosis, "cp1/runtime").state, ComponentState::RootCause);
        diagnosis.causes.first().isOtherIssue = true;
        QCOMPARE(card(diagnosis, "cp1/runtime").state, ComponentState::Degraded);
        QCOMPARE(chainOf(diagnosis), QString());
        diagnosis.causes.first().isOtherIssue = false;
        for (const Confidence confidence : {Confidence::Likely, Confidence::Possible}) {
            diagnosis.causes.first().confidence = confidence;
            QCOMPARE(card(diagnosis, "cp1/runtime").state, ComponentState::Suspected);
            QCOMPARE(chainOf(diagnosis).isEmpty(), confidence == Confidence::Possible);
            QCOMPARE(card(withConfirmedCausesOnly(diagnosis), "cp1/runtime").state, ComponentState::Healthy);
        }
    }

    void longChainKeepsItsSymptomAndCause()
    {
        Diagnosis diagnosis = broken();
        QCOMPARE(chainOf(diagnosis), latin("1 cp1/cni 2 cp1/apiserver 3 cp1/etcd 4 cp1/runtime"));
        test::failBecauseOf(diagnosis, latin("cp1/kubelet"), latin("cp1/runtime"));
        test::failBecauseOf(diagnosis, latin("cp1/static-pods"), latin("cp1/kubelet"));
        QCOMPARE(chainOf(diagnosis),
                 latin("1 cp1/cni 2 cp1/apiserver 3 cp1/etcd 4 cp1/static-pods 5 cp1/runtime"));
        QCOMPARE(card(diagnosis, "cp1/etcd").step, 3);
        QCOMPARE(failurePathCards(diagnosis, m_english).first().id, latin("cp1/runtime"));
    }

    void chainLeavesOutWhatAnotherCauseOwns()
    {
        Diagnosis diagnosis = broken();
        CauseVerdict other = diagnosis.causes.first();
        other.id = other.component = latin("cni");
        other.explains = {latin("cp1/cni")};
        test::vertex(diagnosis, latin("cp1/cni")).causes << other.id;
        diagnosis.causes << other;
        QCOMPARE(chainOf(diagnosis), latin("1 cp1/apiserver 2 cp1/etcd 3 cp1/runtime"));
        diagnosis.causes.last().confidence = Confidence::Possible;
        QCOMPARE(chainOf(diagnosis), chainOf(broken()));
    }

    void summaryDoesNotCountUnknownAsHealthy()
    {
        Diagnosis diagnosis = broken(3);
        test::makeUnreachable(diagnosis, latin("w2"));
        const auto cards = summaryCards(componentCards(diagnosis, m_english), {latin("kubelet")}, m_english);
        QCOMPARE(cards.first().state, ComponentState::NotChecked);
        QCOMPARE(cards.first().status, latin("2 of 3 healthy"));
    }

    void everyBuiltInComponentHasAnIcon()
    {
        for (const Component &component : m_plugins.knowledge().components()) {
            const QRectF bounds = iconOutline(component.card.icon).boundingRect();
            QVERIFY2(bounds.width() > 6 && QRectF(0, 0, 16, 16).contains(bounds), qPrintable(component.id));
        }
        QCOMPARE(svgOutline(latin("M0 10a10 10 0 0 1 10-10")).pointAtPercent(0.5).toPoint(), QPoint(3, 3));
    }

    void cardsOfRecordedFaultsAgreeWithTheVerdict()
    {
        const DiagnosisEngine engine(m_plugins.knowledge(), m_plugins.parsers());
        int statuses = 0;
        for (QDirIterator files(inSources("plugins"), {latin("sick.case")}, QDir::Files,
                                QDirIterator::Subdirectories);
             files.hasNext();) {
            const auto recorded = test::readCaseFixture(files.next());
            QVERIFY(recorded.has_value());
            const Diagnosis diagnosis = engine.diagnose(*recorded);
            for (const GraphVertex &vertex : diagnosis.vertices) {
                QVERIFY2(!vertex.status.in({}).contains(u'?'), qPrintable(files.filePath()));
                statuses += vertex.isDown ? 1 : 0;
            }
            const CauseVerdict cause = diagnosis.causes.value(0);
            for (const ComponentCard &each : componentCards(diagnosis, m_english)) {
                const bool isCause = each.node == cause.node && each.component == cause.component
                    && cause.confidence != Confidence::Possible;
                QVERIFY2(each.state != ComponentState::Healthy || (!isCause && each.step == 0),
                         qPrintable(files.filePath() + u' ' + each.id));
            }
        }
        QVERIFY(statuses > 0);
    }
};

QTEST_GUILESS_MAIN(TestComponentState)

} // namespace tst_componentstate

#include "tst_componentstate.moc"
