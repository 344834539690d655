// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "timeline/timelinepage.h"
#include "timeline/timelineview.h"
#include "ui/pageharness.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QSignalSpy>
#include <QTableView>

namespace tst_timeline {

using namespace gordian;
using namespace gordian::ui;

class TestTimeline : public QObject {
    Q_OBJECT

    test::PageHarness m_harness;
    std::unique_ptr<TimelinePage> m_page;
    TimelineModel *m_model = nullptr;
    TimelineView *m_view = nullptr;

    QWidget *find(const char *name) const { return m_page->findChild<QWidget *>(QLatin1String(name)); }
    static TimelineEvent etcdEvent(qint64 time, TimelineKind kind)
    {
        TimelineEvent result;
        result.time = QDateTime::fromMSecsSinceEpoch(time);
        result.node = QStringLiteral("cp");
        result.component = QStringLiteral("etcd");
        result.kind = kind;
        return result;
    }

private slots:
    void initTestCase()
    {
        QVERIFY(m_harness.collectDemo());
        m_page = std::make_unique<TimelinePage>(*m_harness.investigation, m_harness.language);
        m_model = m_page->findChild<TimelineModel *>();
        m_view = m_page->findChild<TimelineView *>();
        new QAbstractItemModelTester(m_model, m_model);
        QCOMPARE(m_model->rowCount(), 0); // still hidden
        m_page->resize(968, 620);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }

    void init() { QVERIFY(m_harness.open(m_harness.demo)); }

    void runIsSolidOnlyIfItsEndIsKnown()
    {
        Diagnosis diagnosis;
        diagnosis.timeline = {etcdEvent(10, TimelineKind::Started), etcdEvent(20, TimelineKind::Restarted),
                              etcdEvent(30, TimelineKind::Killed), etcdEvent(40, TimelineKind::Restarted),
                              etcdEvent(50, TimelineKind::Collected)};
        QVector<TimelineRun> runs{{10, 20, TimelineSymbol::OpenRun},
                                  {20, 30, TimelineSymbol::Run},
                                  {40, 50, TimelineSymbol::OpenRun}};
        QCOMPARE(timelineLanes(diagnosis).constFirst().runs, runs);
        GraphVertex &vertex = diagnosis.vertices.emplace_back();
        vertex.id = QStringLiteral("cp/etcd");
        vertex.health = Health::Healthy;
        runs.last().symbol = TimelineSymbol::Run;
        QCOMPARE(timelineLanes(diagnosis).constFirst().runs, runs);
    }

    void axisIsEvenAtEveryScale()
    {
        constexpr qint64 kNow = 1'800'000'012'345;
        for (qint64 age = 0; age < kNow; age = age * 7 + 1000) {
            const TimeAxis axis = timeAxis(
                {etcdEvent(kNow - age, TimelineKind::Boot), etcdEvent(kNow, TimelineKind::Collected)}, 0);
            const auto ticks = axis.ticks(8);
            QVERIFY(ticks.size() >= 2 && ticks.size() <= 9);
            for (int index = 1; index < ticks.size(); ++index) {
                QCOMPARE(axis.position(ticks[index].time) - axis.position(ticks[index - 1].time),
                         axis.position(ticks[1].time) - axis.position(ticks[0].time));
            }
        }
        QCOMPARE(timeAxis({etcdEvent(kNow, TimelineKind::Collected),
                           etcdEvent(2 * kNow, TimelineKind::CertificateExpiry)},
                          900)
                     .to,
                 kNow);
    }

    void containersRunInTheLaneOfTheirPod()
    {
        QSet<QString> exited;
        for (const TimelineEvent &each : m_model->events()) {
            if (each.kind == TimelineKind::Stopped) {
                exited << each.component;
            }
        }
        QVERIFY(exited.contains(QStringLiteral("etcd")) && exited.contains(QStringLiteral("apiserver")));
        QVERIFY(!exited.contains(QStringLiteral("runtime")));
    }

    void unpackingTheDemoIsNotAChange()
    {
        QCOMPARE(std::ranges::count(m_model->events(), TimelineKind::ConfigChanged, &TimelineEvent::kind), 0);
    }

    void emphasizesTheCauseAndNotTheFirstError()
    {
        QCOMPARE(m_model->chartRows().first().lane.component, QStringLiteral("runtime"));
        QVERIFY(m_model->chartRows().first().state == ComponentState::RootCause);
        const auto first =
            std::ranges::find(m_model->events(), TimelineKind::FirstError, &TimelineEvent::kind);
        QCOMPARE(first->component, QStringLiteral("cni"));
        QVERIFY(m_model->sentence(m_model->find(*first)).contains(u"(symptom)"));
        QVERIFY(find("timelineLegend")
                    ->accessibleName()
                    .contains(u"Running, No exit recorded, Stopped or no data, Start, Restart, Exit"));
    }

    void keyboardNavigation()
    {
        QSignalSpy evidence(m_page.get(), &TimelinePage::evidenceRequested);
        QSignalSpy components(m_page.get(), &TimelinePage::componentRequested);
        QTest::keyClick(m_view, Qt::Key_Right);
        const int first = m_view->current();
        QTest::keyClick(m_view, Qt::Key_Right);
        QCOMPARE(m_view->current(), first + 1);
        QTest::keyClick(m_view, Qt::Key_Down);
        QCOMPARE(m_model->chartRowOf(m_view->current()), m_model->chartRowOf(first + 1) + 1);
        QTest::keyClick(m_view, Qt::Key_End);
        QVERIFY(m_view->viewport()->rect().contains(m_view->eventPosition(m_view->current())));
        QCOMPARE(m_view->accessibleDescription(), m_model->sentence(m_view->current()));
        QCOMPARE(m_page->findChild<QTableView *>()->currentIndex().row(), m_view->current());
        const TimelineEvent selected = m_model->events().at(m_view->current());
        QTest::keyClick(m_view, Qt::Key_Return);
        QCOMPARE(evidence.value(0).value(0).value<SourceRef>(), selected.source);
        QTest::keyClick(find("timelineComponent"), Qt::Key_Space);
        QCOMPARE(components.value(0), (QVariantList{selected.node, selected.component}));
    }

    void selectingAnOldEventWidensTheRange()
    {
        const qint64 boot = m_model->events().first().time.toMSecsSinceEpoch();
        QVERIFY(!m_view->axis().contains(boot));
        m_page->findChild<QTableView *>()->selectRow(0);
        QVERIFY(m_view->axis().contains(boot));
        m_view->setCurrent(-1);
        QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, m_view->eventPosition(0));
        QCOMPARE(m_view->current(), 0);
    }

    void groupsAndFiltersByNode()
    {
        const int ofOneNode = m_model->rowCount();
        QVERIFY(m_harness.open(m_harness.demoWithTwin(QStringLiteral("twin"))));
        QCOMPARE(std::ranges::count_if(m_model->chartRows(), &ChartRow::isNodeHeading), 2);
        m_view->setCurrent(m_model->chartRows().last().lane.events.last());
        const QString selected = m_view->accessibleDescription();
        QTest::keyClick(find("timelineNode"), Qt::Key_End);
        QCOMPARE(m_model->rowCount(), ofOneNode);
        QCOMPARE(m_model->chartRows().first().title, QStringLiteral("twin"));
        QVERIFY(m_view->current() >= 0);
        QCOMPARE(m_model->sentence(m_view->current()), selected);
    }

    void emptyCaseHasNoChart()
    {
        QVERIFY(m_harness.open(newCase({})));
        QVERIFY(!m_view->isVisible());
        QCOMPARE(m_model->rowCount(), 0);
    }
};

QTEST_MAIN(TestTimeline)

} // namespace tst_timeline

#include "tst_timeline.moc"
