// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Clicks through every screen and checks it, by default in two opposite looks: no clipped text, no overlap,
// no unnamed control. GORDIAN_SCREENSHOTS names a directory for screenshots, and GORDIAN_LOOKS is a pattern
// for their names: see tests/ui/shell/pictures.

#include "demo/recordeddemos.h"
#include "findings/findingsview.h"
#include "overview/overview.h"
#include "shared/messagebar.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"

#include <QApplication>
#include <QCheckBox>
#include <QPainter>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTest>

namespace tst_screens {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::UiHarness;

class TestScreens : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void theChecksFindProblems();
    void brokenCluster();
    void healthyAndSavedClusters();
    void pastedText();
    void networkTests();

private:
    static constexpr int kTimeout = 120'000;

    MainWindow &window() const { return *m_harness->window; }
    bool settle() const;
    QWidget *waitFor(const char *name) const; ///< until it is visible and enabled; null on timeout
    bool click(const char *button) const;
    /// `openPopup` runs for each look, because a popup closes when the look changes.
    void inspect(const char *screen, const std::function<void()> &openPopup = {});
    void inspectLook(const QString &name);
    void saveCluster(const QString &name, const QString &address);

    std::unique_ptr<UiHarness> m_harness;
    QStringList m_problems;
};

void TestScreens::init()
{
    m_harness = std::make_unique<UiHarness>();
    window().show();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
}

void TestScreens::cleanup()
{
    m_harness.reset();
    for (const QString &problem : std::as_const(m_problems)) {
        qWarning().noquote() << problem;
    }
    QCOMPARE(std::exchange(m_problems, {}).size(), 0);
}

// Nested layouts take a turn of the event loop each.
bool TestScreens::settle() const
{
    int quietTurns = 0;
    return QTest::qWaitFor(
        [&] {
            quietTurns =
                window().isSettled() && !m_harness->investigation->isCollecting() ? quietTurns + 1 : 0;
            return quietTurns > 6;
        },
        kTimeout);
}

QWidget *TestScreens::waitFor(const char *name) const
{
    const auto find = [&] {
        QWidgetList widgets = window().findChildren<QWidget *>(QLatin1String(name));
        widgets.removeIf([](const QWidget *widget) { return !widget->isVisible() || !widget->isEnabled(); });
        return widgets.value(0);
    };
    return QTest::qWaitFor([&] { return find() != nullptr; }, kTimeout) ? find() : nullptr;
}

bool TestScreens::click(const char *button) const
{
    QWidget *found = settle() ? waitFor(button) : nullptr;
    if (found) {
        QTest::mouseClick(found, Qt::LeftButton);
    }
    return found != nullptr;
}

void TestScreens::inspect(const char *screen, const std::function<void()> &openPopup)
{
    const QRegularExpression wanted(
        qEnvironmentVariable("GORDIAN_LOOKS", QStringLiteral("dark-ru-1024|light-en-1440")));
    for (const ThemeChoice theme : {ThemeChoice::Dark, ThemeChoice::Light}) {
        for (const QString &language : {QStringLiteral("ru"), QStringLiteral("en")}) {
            for (const QSize size : {QSize(1024, 700), QSize(1440, 900)}) {
                const QString name =
                    QStringLiteral("%1-%2-%3-%4x%5")
                        .arg(QLatin1String(screen),
                             QLatin1String(theme == ThemeChoice::Dark ? "dark" : "light"), language)
                        .arg(size.width())
                        .arg(window().devicePixelRatio());
                if (!name.contains(wanted)) {
                    continue;
                }
                m_harness->theme->setChoice(theme);
                m_harness->words->setCode(language);
                window().resize(size);
                if (openPopup) {
                    openPopup();
                }
                inspectLook(name);
                QCOMPARE(window().size(), size);
            }
        }
    }
}

void TestScreens::inspectLook(const QString &name)
{
    QVERIFY2(settle(), qPrintable(name));
    for (const QString &problem : test::clippedTexts(window()) + test::overlappingSiblings(window())
             + test::unnamedControls(window())) {
        m_problems << name + QStringLiteral(": ") + problem;
    }
    QPixmap picture = window().grab();
    if (QWidget *popup = QApplication::activePopupWidget()) {
        QPainter(&picture).drawPixmap(window().mapFromGlobal(popup->pos()), popup->grab());
        popup->close();
    }
    if (const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS"); !directory.isEmpty()) {
        QVERIFY(QDir().mkpath(directory) && picture.save(QStringLiteral("%1/%2.png").arg(directory, name)));
    }
}

void TestScreens::theChecksFindProblems()
{
    QWidget sample;
    auto *row = new QWidget(&sample);
    auto *grid = new QGridLayout(row);
    auto *label = new QLabel(QStringLiteral("A text that is too long"), row);
    label->setFixedWidth(20);
    grid->addWidget(label, 0, 0);
    grid->addWidget(new QCheckBox(row), 0, 0);
    sample.show();
    QCOMPARE(test::clippedTexts(sample).size(), 1);
    QCOMPARE(test::overlappingSiblings(sample).size(), 1);
    QCOMPARE(test::unnamedControls(sample).size(), 1);
}

void TestScreens::brokenCluster()
{
    inspect("first-start");
    QVERIFY(m_harness->diagnoseDemo());
    inspect("diagnosis");
    const QString node = m_harness->investigation->currentCase().nodes.first().node.id;
    window().findChild<FindingsView *>()->showVertex(node + QStringLiteral("/etcd"));
    inspect("inspector");
    QVERIFY(click("inspectorClose"));
    inspect("search", [&] {
        QVERIFY(click("searchButton"));
        QTest::keyClicks(waitFor("searchQuery"), QStringLiteral("etcd"));
    });
    for (const auto &[screen, button] : {std::pair{"collect", "step-collect"},
                                         {"overview-broken", "view-overview"},
                                         {"network", "view-network"},
                                         {"timeline", "view-timeline"},
                                         {"logs", "view-logs"},
                                         {"report", "step-report"},
                                         {"fix", "step-fix"}}) {
        QVERIFY2(click(button), button);
        inspect(screen);
    }
    QVERIFY(click("view-logs"));
    QTest::keyClicks(waitFor("logSearch"), QStringLiteral("connection refused"));
    inspect("logs-search");
    QVERIFY(click("step-fix"));
    inspect("message", [&] { QVERIFY(click("view-terminal") && click("clusterButton")); });
    window().messages().hide();
    QVERIFY(click("previewFix") && waitFor("applyFix"));
    inspect("fix-preview");
    const auto *mode = m_harness->find<QLabel>("statusMode");
    const auto isChanging = [mode] { return mode->text().endsWith(u" k8s"); };
    QVERIFY(!isChanging() && click("applyFix"));
    QTRY_VERIFY_WITH_TIMEOUT(isChanging(), kTimeout);
    QTRY_VERIFY_WITH_TIMEOUT(!isChanging(), kTimeout);
    inspect("fix-result");
    QVERIFY(click("step-report"));
    inspect("postmortem");
    m_harness->find<QCheckBox>("embedCase")->setChecked(true);
    inspect("report-raw-data");
    QVERIFY(click("step-fix") && click("rollBackFix") && waitFor("confirmRollback"));
    inspect("rollback-preview");
}

// The demos cannot be saved, so their results are recorded for nodes at documentation addresses.
void TestScreens::saveCluster(const QString &name, const QString &address)
{
    const Investigation &source = *m_harness->investigation;
    QVector<Node> nodes;
    for (const NodeRecord &record : source.currentCase().nodes) {
        Node &node = nodes.emplace_back();
        node.id = record.node.id;
        node.name = record.node.name;
        node.endpoint.host = address.arg(nodes.size());
    }
    const auto saved = m_harness->clusters->add(name, nodes, ShellPrivileges::SudoIfPasswordless);
    QVERIFY(saved);
    const ClusterCheck check =
        clusterCheckOf({source.currentCase(), source.diagnosis(), source.knowledge()},
                       snapshotOf(source.currentCase(), source.diagnosis(), source.knowledge()), {});
    QVERIFY(m_harness->clusters->update(saved->id, [&](SavedCluster &cluster) { cluster.addCheck(check); }));
}

void TestScreens::healthyAndSavedClusters()
{
    QVERIFY(m_harness->diagnoseDemo() && click("step-connect"));
    saveCluster(QStringLiteral("lab"), QStringLiteral("192.0.2.8%1"));
    inspect("connected");
    window().openFiles({healthyDemoCase()});
    QTRY_COMPARE_WITH_TIMEOUT(window().page(), Page::Overview, kTimeout);
    inspect("overview");
    QVERIFY(click("view-graph"));
    inspect("diagnosis-healthy");
    saveCluster(QStringLiteral("prod"), QStringLiteral("192.0.2.1%1"));
    QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(window().page(), Page::Connect);
    inspect("home");
}

void TestScreens::pastedText()
{
    QFile story(inSources("tests/data/story/pasted.txt"));
    QVERIFY(story.open(QIODevice::ReadOnly) && click("pasteCard"));
    m_harness->find<QPlainTextEdit>("pastedText")->setPlainText(QString::fromUtf8(story.readAll()));
    inspect("paste");
    QVERIFY(click("readPasted") && waitFor("findingsPage"));
    inspect("pasted-text");
}

void TestScreens::networkTests()
{
    for (const char *name : {"routed-nftables", "bridge-switch-drops", "routed-policy"}) {
        const QByteArray file = QByteArray("tests/data/network/") + name + ".case";
        m_harness->investigation->resume(test::readCaseFixture(inSources(file.constData())).value());
        window().goTo(Page::Network);
        QVERIFY(waitFor("networkHops"));
        inspect(QByteArray(name).prepend("network-").constData());
    }
}

QTEST_MAIN(TestScreens)

} // namespace tst_screens

#include "tst_screens.moc"
