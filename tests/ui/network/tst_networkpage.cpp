// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The Network view. GORDIAN_SCREENSHOTS=DIRECTORY saves what the tests see.

#include "casefile/casestore.h"
#include "cli/verdicttext.h"
#include "demo/recordeddemos.h"
#include "network/hopdiagram.h"
#include "network/networkboard.h"
#include "network/networkpage.h"
#include "network/networksteps.h"
#include "network/testgridview.h"
#include "report/document/networkblocks.h"
#include "report/summary/caseformatter.h"
#include "session/exportedcase.h"
#include "session/investigation.h"
#include "shared/language.h"
#include "shared/pill.h"
#include "shared/style/theme.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "transport/transportfactory.h"
#include "ui/shell/layoutchecks.h"

#include <QApplication>
#include <QDir>
#include <QHeaderView>
#include <QSignalSpy>
#include <QTest>

namespace tst_networkpage {

using namespace gordian;
using namespace gordian::ui;
using namespace Qt::StringLiterals;

namespace {

/// Each node tests the next one in both directions. The last node drops the packets of the first.
NetworkResults ringOf(int nodes)
{
    NetworkResults results;
    for (int node = 1; node <= nodes; ++node) {
        results.nodes << u"w-%1"_s.arg(node);
        NetworkTest test;
        test.kind = NetworkTest::Kind::DnsService;
        test.from = results.nodes.last();
        test.reason = NetworkTest::Reason::NoAddress;
        results.tests << test;
        test.kind = NetworkTest::Kind::PodToPod;
        test.to = u"w-%1"_s.arg(node % nodes + 1);
        test.outcome = NetworkTest::Outcome::Passed;
        test.microseconds = 400;
        results.tests << test;
        std::swap(test.from, test.to);
        results.tests << test;
    }
    using enum NetworkHop::Kind;
    using State = NetworkHop::State;
    NetworkTest &lost = results.tests.last();
    lost.outcome = NetworkTest::Outcome::Failed;
    lost.reason = NetworkTest::Reason::Timeout;
    lost.resent = 3;
    lost.drop = NetworkDrop{NetworkDrop::Kind::Firewall,         lost.to,
                            u"nftables inet filter input"_s,     u"udp dport 4789 counter drop"_s,
                            NetworkDrop::Counter{1284, 1287, 0}, false};
    for (const auto kind : {Pod, Veth, Route, Tunnel, Interface}) {
        lost.path << NetworkHop{kind, State::Passed, lost.from, {}, u"192.0.2.41"_s, 3};
    }
    lost.path << NetworkHop{Underlay, State::Passed, {}, {}, u"UDP 4789"_s, {}}
              << NetworkHop{Firewall, State::Dropped, lost.to, {}, {}, 3};
    for (const auto kind : {Tunnel, Veth, Pod}) {
        lost.path << NetworkHop{kind, State::NotReached, lost.to, {}, {}, {}};
    }
    return results;
}

void inspect(QWidget &window, const QString &name)
{
    const auto problems = [&] {
        return (test::clippedTexts(window) + test::overlappingSiblings(window)
                + test::unnamedControls(window))
            .join(u'\n');
    };
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        QTest::qWait(100); // nested layouts settle over several events
        QVERIFY(QDir().mkpath(directory) && window.grab().save(u"%1/network-%2.png"_s.arg(directory, name)));
    }
    QTRY_COMPARE(problems(), QString());
}

} // namespace

class TestNetworkPage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init() { m_language.setCode(u"en"_s); }
    void offersTestsOnlyForLiveNodes();
    void opensAtTheDrop_data();
    void opensAtTheDrop();
    void everyOutputShowsTheRecordedRule();

private:
    bool open(const NetworkPage &page, const Case &shown)
    {
        m_investigation->resume(shown);
        return QTest::qWaitFor([&] { return !m_investigation->isDiagnosing() && page.isSettled(); }, 60'000);
    }
    ReportInput input() const
    {
        return {m_investigation->currentCase(), m_investigation->diagnosis(), m_plugins.knowledge()};
    }

    Theme m_theme{*qApp};
    Language m_language{u"en"_s};
    PluginHost m_plugins;
    DefaultTransportFactory m_transports{SshSettings()};
    std::unique_ptr<Investigation> m_investigation;
};

void TestNetworkPage::initTestCase()
{
    QVERIFY(m_plugins.load({}, {}));
    m_theme.setChoice(ThemeChoice::Light);
    m_investigation = std::make_unique<Investigation>(m_plugins, m_transports);
}

void TestNetworkPage::offersTestsOnlyForLiveNodes()
{
    NetworkPage page(*m_investigation, m_language);
    page.resize(960, 620);
    page.show();
    auto *run = page.findChild<QAbstractButton *>(u"networkRun"_s);
    Case saved = CaseStore::read(healthyDemoCase()).value();
    QVERIFY(open(page, saved));
    QVERIFY(!page.findChild<QWidget *>(u"networkEmpty"_s)->isVisible() && !run->isVisible());
    QVERIFY(!healthyAdvice(CaseFormatter(input(), m_language.phrases())).contains(u"not tested"));

    saved.artifacts.removeIf([node = saved.nodes.last().node.id](const Artifact &each) {
        return each.node == node && isNetworkTestOutput(each);
    });
    QVERIFY(open(page, saved));
    QVERIFY(healthyAdvice(CaseFormatter(input(), m_language.phrases())).contains(u"not tested on"));

    saved.artifacts.removeIf(isNetworkTestOutput);
    QVERIFY(open(page, saved));
    QVERIFY(page.findChild<QWidget *>(u"networkEmpty"_s)->isVisible() && !run->isVisible());
    QVERIFY(!renderMarkdown(input(), {}).contains("Network tests"));
    QVERIFY(healthyAdvice(CaseFormatter(input(), m_language.phrases())).contains(u"not tested"));

    Case live;
    Node &node = live.nodes.emplace_back().node;
    node.id = node.name = u"w-1"_s;
    node.via = Via::Ssh;
    QVERIFY(open(page, live) && run->isVisible());
    const QSignalSpy requests(&page, &NetworkPage::testsRequested);
    QTest::keyClick(run, Qt::Key_Space);
    QCOMPARE(requests.size(), 1);
    inspect(page, u"empty"_s);
}

void TestNetworkPage::opensAtTheDrop_data()
{
    QTest::addColumn<int>("nodes");
    QTest::addColumn<QString>("language");
    QTest::addColumn<QSize>("size");
    QTest::newRow("6-en") << 6 << u"en"_s << QSize(1356, 700);
    QTest::newRow("200-ru") << 200 << u"ru"_s << QSize(960, 620);
}

void TestNetworkPage::opensAtTheDrop()
{
    QFETCH(int, nodes);
    QFETCH(QString, language);
    QFETCH(QSize, size);
    m_language.setCode(language);
    QScrollArea window;
    auto *board = new NetworkBoard(&window);
    window.setAccessibleName(u"Network"_s);
    window.setWidgetResizable(true);
    window.setWidget(board);
    window.resize(size);
    window.show();
    const NetworkSummary summary =
        summarizeNetwork(ringOf(nodes), CaseFormatter(input(), m_language.phrases()));
    QCOMPARE(summary.notChecked.size(), 1);
    QCOMPARE(summary.services.cells.first().health, Health::Unknown);
    QVERIFY(summary.services.detail.endsWith(u": %1"_s.arg(nodes))); // not checked
    board->setSummary(summary);
    inspect(window, QLatin1String(QTest::currentDataTag()));

    auto *pods = board->findChild<TestGridView *>(u"networkPods"_s);
    auto *reverse = board->findChild<QAbstractButton *>(u"networkReverse"_s);
    const auto *path = board->findChild<QWidget *>(u"networkPath"_s);
    const auto *evidence = board->findChild<QLabel *>(u"networkEvidence"_s);
    QCOMPARE(path->accessibleName(), u"w-1 → w-%1"_s.arg(nodes));
    QVERIFY(evidence->isVisible() && evidence->text().contains(u"4789"));
    QTRY_VERIFY(pods->viewport()->rect().intersects(pods->visualRect(pods->currentIndex())));
    const auto *hops = board->findChild<HopDiagram *>();
    QVERIFY(hops->dropPosition());
    QTest::keyClick(reverse, Qt::Key_Space);
    QVERIFY(!hops->dropPosition());
    QCOMPARE(path->accessibleName(), u"w-%1 → w-1"_s.arg(nodes));
    QVERIFY(!evidence->isVisible());
    QTest::keyClick(pods, Qt::Key_Right); // a pair outside the ring
    QVERIFY(!reverse->isVisible() && !path->accessibleName().contains(u"w-"));
}

void TestNetworkPage::everyOutputShowsTheRecordedRule()
{
    const QByteArray rule = "udp dport 4789 counter drop";
    Case recorded = test::readCaseFixture(inSources("tests/data/network/routed-nftables.case")).value();
    recorded.nodes.last().node.name = u"billing-7"_s;
    NetworkPage page(*m_investigation, m_language);
    page.resize(1356, 820);
    page.show();
    QVERIFY(open(page, recorded));
    inspect(page, u"recorded-en"_s);
    QCOMPARE(page.findChild<Pill *>(u"networkStatus"_s)->text(), u"Root cause"_s);
    m_language.setCode(u"ru"_s);
    m_theme.setChoice(ThemeChoice::Dark);
    page.resize(960, 620);
    QTRY_VERIFY(page.isSettled());
    inspect(page, u"recorded-ru"_s);
    const auto *pods = page.findChild<TestGridView *>(u"networkPods"_s);
    QVERIFY(pods->viewport()->x() >= pods->verticalHeader()->width());
    QCOMPARE(page.findChild<QLabel *>(u"networkEvidence"_s)->text().toUtf8(), rule);

    const Phrases english(u"en"_s);
    const QByteArray terminal = laidOut(verdictLines(input(), english, {}), {}).toUtf8();
    for (const QByteArray &text : {terminal, renderHtml(input(), {}), renderMarkdown(input(), {})}) {
        QVERIFY2(text.contains(rule) && text.contains("Host route"), text.constData());
    }
    for (const QString &code : {u"en"_s, u"ru"_s}) {
        const QByteArray html = renderHtml(input(), {code});
        QVERIFY(html.contains("<div class=\"matrix\">"));
        QCOMPARE(html.count("<li class=\"failed\"><svg class=\"line-icon\""), 1);
        if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
            QVERIFY(writeFile(u"%1/network-%2.html"_s.arg(directory, code), html, OverwritePolicy::Anything));
        }
    }
    const ExportedCase shared =
        anonymized({recorded, m_investigation->diagnosis()}, m_plugins, english).value();
    const QByteArray json = renderJson({shared.investigated, shared.diagnosis, m_plugins.knowledge()}, {});
    QVERIFY(json.contains("\"evidence\": \"" + rule));
    QVERIFY(!json.contains("billing"));
}

QTEST_MAIN(TestNetworkPage)

} // namespace tst_networkpage

#include "tst_networkpage.moc"
