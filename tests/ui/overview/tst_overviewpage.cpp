// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The Overview page on the demo cases. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "casefile/casestore.h"
#include "demo/recordeddemos.h"
#include "graph/componentstrip.h"
#include "overview/overviewpage.h"
#include "overview/tablepanel.h"
#include "session/investigation.h"
#include "shared/currentnarrative.h"
#include "shared/healthbadge.h"
#include "shared/language.h"
#include "shared/rowtable.h"
#include "shared/style/theme.h"
#include "support/sourcetree.h"
#include "transport/transportfactory.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLabel>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

namespace tst_overviewpage {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

class TestOverviewPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();
    void healthyCluster();
    void brokenCluster();
    void partlyCheckedCluster();
    void rowsOpenByKeyboardAndMouse();
    void driftViews();
    void fitsInRussian();
    void manyNodesScrollInTheirTable();
    void hiddenPageDoesNoWork();

private:
    bool settle()
    {
        return QTest::qWaitFor([this] { return !m_investigation->isDiagnosing() && m_page->isSettled(); },
                               60'000);
    }
    bool open(const Case &shown);
    void verifyHeader(Health health, const QString &impact = {});
    void screenshot(const QString &name);
    RowTable *table(const QString &name) const { return m_page->findChild<RowTable *>(u"overview"_s + name); }
    const TableContent &contentOf(const QString &name) const
    {
        return qobject_cast<TablePanel *>(table(name)->parentWidget())->content();
    }
    QString cell(const QString &name, int row, int column) const
    {
        return table(name)->model()->index(row, column).data().toString();
    }
    int rows(const QString &name) const { return table(name)->model()->rowCount(); }
    void click(const QString &name)
    {
        QTest::mouseClick(m_page->findChild<QAbstractButton *>(name), Qt::LeftButton);
    }

    Theme m_theme{*qApp};
    Language m_language{u"en"_s};
    PluginHost m_plugins;
    DefaultTransportFactory m_transports{SshSettings()};
    Case m_healthy;
    std::unique_ptr<Investigation> m_investigation;
    std::unique_ptr<OverviewPage> m_page;
};

void TestOverviewPage::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}));
    m_healthy = CaseStore::read(healthyDemoCase()).value();
    m_investigation = std::make_unique<Investigation>(m_plugins, m_transports);
}

void TestOverviewPage::init()
{
    m_theme.setChoice(ThemeChoice::Light);
    m_language.setCode(u"en"_s);
    m_page = std::make_unique<OverviewPage>(*m_investigation, m_language);
    m_page->resize(1356, 820);
    m_page->show();
}

void TestOverviewPage::cleanup()
{
    m_page.reset();
}

bool TestOverviewPage::open(const Case &shown)
{
    m_investigation->resume(shown);
    return settle();
}

void TestOverviewPage::screenshot(const QString &name)
{
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        QCoreApplication::processEvents();
        m_page->widget()->grab().save(u"%1/overview-%2.png"_s.arg(directory, name));
    }
}

void TestOverviewPage::verifyHeader(Health health, const QString &impact)
{
    screenshot(QLatin1String(QTest::currentTestFunction()));
    const Headline headline = currentNarrative(*m_investigation, m_language).headline;
    QCOMPARE(m_page->findChild<HealthBadge *>(u"overviewHealth"_s)->health(), health);
    QCOMPARE(m_page->findChild<QLabel *>(u"overviewHeadline"_s)->text(),
             impact.isEmpty() ? headline.what : impact);
    const QString summary = m_page->findChild<QLabel *>(u"overviewSummary"_s)->text();
    QVERIFY(summary.contains(headline.caveat) && summary.contains(headline.reason()));
}

void TestOverviewPage::healthyCluster()
{
    QVERIFY(open(m_healthy));
    verifyHeader(Health::Healthy);
    QVERIFY(m_page->findChild<QWidget *>(u"overviewDemo"_s)->isVisible());
    QCOMPARE(cell(u"Nodes"_s, 4, 1), u"Healthy"_s);
    QCOMPARE(cell(u"Nodes"_s, 4, 2), u"Ready"_s);
    QCOMPARE(rows(u"Datastore"_s), 3);
    QCOMPARE(cell(u"Certificates"_s, 0, 2), u"364 days"_s);
    const QSignalSpy exports(m_page.get(), &OverviewPage::exportRequested);
    click(u"overviewExport"_s);
    QCOMPARE(exports.size(), 1);
}

void TestOverviewPage::brokenCluster()
{
    QVERIFY(open(CaseStore::read(inSources("resources/demo/demo.html")).value()));
    verifyHeader(Health::Failed,
                 u"kubectl cannot reach the cluster through k8s. "
                 u"Down: Static pods, etcd, kube-apiserver. 5 more components are blocked."_s);
    QCOMPARE(m_page->findChild<ComponentStrip *>()->cards().first().state, ComponentState::RootCause);
    QVERIFY(contentOf(u"Datastore"_s).detail.contains(u"etcd"));
    QCOMPARE(contentOf(u"Nodes"_s).rows.first().cells.at(1).first().health, Health::Failed);
    QVERIFY(
        m_page->findChild<QLabel *>(u"overviewDriftPlaceholder"_s)->text().contains(u"at least two nodes"));
}

void TestOverviewPage::partlyCheckedCluster()
{
    Case partial = m_healthy;
    NodeRecord &lost = partial.nodes[2];
    lost.state = ConnectState::Failed;
    lost.failure.emplace().layer = ConnectLayer::TcpRefused;
    partial.artifacts.removeIf([&](const Artifact &artifact) { return artifact.node == lost.node.id; });
    QVERIFY(open(partial));
    verifyHeader(Health::Degraded);
    QCOMPARE(m_page->findChild<ComponentStrip *>()->cards().first().status, u"2 of 3 healthy"_s);
    QCOMPARE(m_page->findChild<ComponentStrip *>()->cards().at(1).status, u"2 of 3 healthy"_s);
    QCOMPARE(cell(u"Nodes"_s, 0, 0), u"cp3"_s);
    QCOMPARE(cell(u"Nodes"_s, 0, 1), u"Unreachable"_s);
    QCOMPARE(cell(u"Nodes"_s, 0, 6), u"—"_s);
}

void TestOverviewPage::rowsOpenByKeyboardAndMouse()
{
    QVERIFY(open(m_healthy));
    const QSignalSpy components(m_page.get(), &OverviewPage::componentRequested);
    RowTable *members = table(u"Datastore"_s);
    members->setCurrentIndex(members->model()->index(0, 0));
    QTest::keyClick(members, Qt::Key_Down);
    QTest::keyClick(members, Qt::Key_Return);
    QCOMPARE(components.value(0), QVariantList({m_healthy.nodes.at(1).node.id, u"etcd"_s}));

    const QSignalSpy evidence(m_page.get(), &OverviewPage::evidenceRequested);
    RowTable *drift = table(u"Drift"_s);
    QTest::mouseClick(drift->viewport(), Qt::LeftButton, {},
                      drift->visualRect(drift->model()->index(1, 0)).center());
    QCOMPARE(evidence.size(), 1);
    const auto source = evidence.first().first().value<SourceRef>();
    QCOMPARE(m_healthy.artifact(source.node, source.probe)->lines(source.firstLine, source.lastLine).join(),
             QByteArray("containerLogMaxSize: 50Mi"));
}

void TestOverviewPage::driftViews()
{
    QVERIFY(open(m_healthy));
    QCOMPARE(rows(u"Drift"_s), 5);
    click(u"driftIdentical"_s);
    QVERIFY(rows(u"Drift"_s) > 20);
    click(u"driftSinceLastCheck"_s);
    QCOMPARE(cell(u"Drift"_s, 2, 0), u"kubelet maxPods w2 not set → 150"_s);

    Case own = m_healthy;
    own.id = newCase({}).id;
    QVERIFY(open(own));
    QVERIFY(!m_page->findChild<QWidget *>(u"overviewDemo"_s)->isVisible());
    QCOMPARE(rows(u"Drift"_s), 0);
    m_page->setBaseline(healthyDemoBaseline());
    QVERIFY(settle());
    QCOMPARE(rows(u"Drift"_s), 3);
}

void TestOverviewPage::fitsInRussian()
{
    QVERIFY(open(m_healthy));
    click(u"driftSinceLastCheck"_s);
    m_theme.setChoice(ThemeChoice::Dark);
    m_language.setCode(u"ru"_s);
    QVERIFY(settle());
    QCOMPARE(table(u"Nodes"_s)->accessibleName(), u"Узлы"_s);
    for (const int width : {1356, 968}) {
        m_page->resize(width, 620);
        QTRY_COMPARE(table(u"Datastore"_s)->parentWidget()->x() == 0, width == 968);
        screenshot(u"ru-%1"_s.arg(width));
        QTRY_COMPARE(m_page->horizontalScrollBar()->maximum(), 0);
        for (const RowTable *each : m_page->findChildren<RowTable *>()) {
            QTRY_COMPARE(each->horizontalScrollBar()->maximum(), 0);
        }
    }
}

void TestOverviewPage::manyNodesScrollInTheirTable()
{
    Case large = m_healthy;
    while (large.nodes.size() < 200) {
        NodeRecord record;
        record.node.id = record.node.name =
            u"worker-%1.rack-12.production.example.com"_s.arg(large.nodes.size());
        large.nodes.append(record);
    }
    QVERIFY(open(large));
    screenshot(u"large"_s);
    QCOMPARE(rows(u"Nodes"_s), 200);
    QTRY_VERIFY(table(u"Nodes"_s)->verticalScrollBar()->maximum() > 0);
    QTRY_COMPARE(table(u"Nodes"_s)->horizontalScrollBar()->maximum(), 0);
    QVERIFY(table(u"Nodes"_s)->height() < m_page->height());
}

void TestOverviewPage::hiddenPageDoesNoWork()
{
    QVERIFY(open(newCase({})));
    m_page->hide();
    QVERIFY(open(m_healthy));
    QCOMPARE(rows(u"Nodes"_s), 0);
    m_page->show();
    QVERIFY(settle());
    QCOMPARE(rows(u"Nodes"_s), 5);
}

QTEST_MAIN(TestOverviewPage)

} // namespace tst_overviewpage

#include "tst_overviewpage.moc"
