// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The whole path through the real window: save a cluster, diagnose, fix, roll back, export. It runs against
// the demo node, or against the lab node that tests/lab/window names in GORDIAN_LAB_*.
// The maintenance of a healthy cluster needs the lab. GORDIAN_SCREENSHOTS=DIRECTORY saves each stage.

#include "shared/style/colors.h"
#include "ui/shell/layoutchecks.h"
#include "ui/shell/uiharness.h"
#include "ui/workflow/user.h"

#include <QCryptographicHash>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTextBlock>
#include <QTextBrowser>

namespace tst_workflow {

using namespace gordian;
using test::User;

namespace {

constexpr int kTimeout = 300'000; ///< longer than the verification of the fix may take

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class TestWorkflow : public QObject {
    Q_OBJECT

private slots:
    void byMouse() { run(User::Input::Mouse); }
    void byKeyboard() { run(User::Input::Keyboard); }
    void maintenance();
    void cleanup() { m_harness.reset(); }

private:
    void run(User::Input input);
    void saveCluster(const User &user);
    void diagnose(const User &user);
    void fix(const User &user);
    void readPostmortem(const User &user);
    void rollBack(const User &user);
    void exportReport(const User &user);
    void checkUpgradeAndReboot(const User &user);
    void takeAndDownloadSnapshot(const User &user);
    void restoreSnapshot(const User &user);
    bool chooseFromMenu(const QString &text) const;
    bool finishRecovery(const User &user) const;
    bool runsOnLabNode(const QString &command) const;
    bool settles() const;
    bool reportsCause() const;
    QByteArray runtimeConfig() const;
    void checkScreen(const char *name) const;

    const QString m_labRoot = qEnvironmentVariable("GORDIAN_LAB_ROOT");
    std::unique_ptr<test::UiHarness> m_harness;
    QByteArray m_brokenConfig;
};

void TestWorkflow::run(User::Input input)
{
    m_harness = std::make_unique<test::UiHarness>();
    m_harness->window->resize(1440, 900);
    m_harness->window->show();
    const User user(*m_harness->window, input);
    for (const auto stage :
         {&TestWorkflow::saveCluster, &TestWorkflow::diagnose, &TestWorkflow::fix,
          &TestWorkflow::readPostmortem, &TestWorkflow::rollBack, &TestWorkflow::exportReport}) {
        if (!QTest::currentTestFailed()) {
            (this->*stage)(user);
        }
    }
}

void TestWorkflow::maintenance()
{
    if (m_labRoot.isEmpty()) {
        QSKIP("It needs a live etcd: run tests/lab/window");
    }
    m_harness = std::make_unique<test::UiHarness>();
    m_harness->window->resize(1440, 900);
    m_harness->window->show();
    const User user(*m_harness->window, User::Input::Mouse);
    QVERIFY(QFile::copy(qEnvironmentVariable("GORDIAN_LAB_KNOWN_HOSTS"), m_harness->knownHosts));
    checkScreen("home");
    QVERIFY(user.press("Maintenance") && chooseFromMenu(QStringLiteral("Check an upgrade")));
    QVERIFY(user.type<QPlainTextEdit>("Nodes, one", qEnvironmentVariable("GORDIAN_LAB_LOGIN")));
    QVERIFY(user.press("Connect and diagnose"));
    QVERIFY(user.waitFor("Check: Upgrade check", kTimeout) && settles());
    for (const auto stage : {&TestWorkflow::checkUpgradeAndReboot, &TestWorkflow::takeAndDownloadSnapshot,
                             &TestWorkflow::restoreSnapshot}) {
        if (!QTest::currentTestFailed()) {
            (this->*stage)(user);
        }
    }
}

bool TestWorkflow::chooseFromMenu(const QString &text) const
{
    auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
    for (QAction *action : menu ? menu->actions() : QList<QAction *>()) {
        if (action->iconText().startsWith(text)) {
            menu->setActiveAction(action);
            QTest::keyClick(menu, Qt::Key_Return);
            return true;
        }
    }
    return false;
}

bool TestWorkflow::runsOnLabNode(const QString &command) const
{
    QStringList login = QProcess::splitCommand(qEnvironmentVariable("GORDIAN_LAB_LOGIN"));
    const QString program = login.takeFirst();
    const QStringList options{QStringLiteral("-o"),
                              QStringLiteral("UserKnownHostsFile=") + m_harness->knownHosts};
    return QProcess::execute(
               program, options + login << QStringLiteral("KUBECONFIG=/etc/kubernetes/admin.conf ") + command)
        == 0;
}

bool TestWorkflow::finishRecovery(const User &user) const
{
    return user.waitFor("Applied and verified", kTimeout) && settles() && user.press("Close")
        && user.press("Diagnosis") && user.press("Maintenance") && settles();
}

void TestWorkflow::checkUpgradeAndReboot(const User &user)
{
    QVERIFY(user.waitFor("No etcd snapshot found"));
    checkScreen("maintenance-first");
    QVERIFY(user.press("Check: Upgrade check") && user.waitFor(".*: upgrade to Kubernetes", kTimeout)
            && settles());
    QVERIFY(user.press("Check: Reboot check") && user.waitFor(".*: reboot of", kTimeout) && settles());
    QVERIFY(user.waitFor(".*: upgrade to Kubernetes"));
    checkScreen("maintenance-checked");
}

void TestWorkflow::takeAndDownloadSnapshot(const User &user)
{
    QVERIFY(runsOnLabNode(QStringLiteral("kubectl create configmap before")));
    QVERIFY(user.press("Take snapshot…: etcd snapshots") && user.press("Preview"));
    QVERIFY(user.press(R"(Apply \d+ step)") && finishRecovery(user));
    QVERIFY(user.waitFor("The latest snapshot is less than a day old"));
    checkScreen("maintenance-snapshot");
    const QString copy = m_harness->directory.filePath(QStringLiteral("etcd.db"));
    QVERIFY(user.press(R"(\d{4}-.*UTC)") && chooseFromMenu(QStringLiteral("Download")));
    QVERIFY(user.type<QLineEdit>("New file on this computer", copy) && user.press("Preview"));
    QVERIFY(user.press(R"(Apply \d+ step)") && finishRecovery(user));
    const QByteArray bytes = contentsOf(copy);
    QVERIFY(bytes.contains("/registry/configmaps/default/before"));
    QCOMPARE(QCryptographicHash::hash(bytes.chopped(32), QCryptographicHash::Sha256), bytes.right(32));
}

void TestWorkflow::restoreSnapshot(const User &user)
{
    QVERIFY(runsOnLabNode(QStringLiteral("kubectl create configmap after")));
    // Only the copy on this computer is left.
    QVERIFY(runsOnLabNode(QStringLiteral("rm /var/lib/gordian/fixes/*/backup/snapshot.db")));
    QVERIFY(user.press("Upload…: Copy of") && user.press("Preview"));
    QVERIFY(user.press(R"(Apply \d+ step)") && finishRecovery(user));
    QVERIFY(user.waitFor("The age of the snapshots is unknown"));
    QVERIFY(user.press("Uploaded snapshot") && chooseFromMenu(QStringLiteral("Restore"))
            && user.press("Preview"));
    QVERIFY(user.waitFor(R"(Apply \d+ step)"));
    checkScreen("restore");
    QVERIFY(user.press(R"(Apply \d+ step)") && user.waitFor<QLineEdit>("Type “etcd-restore", kTimeout));
    QVERIFY(user.type<QLineEdit>("Type “etcd-restore", QStringLiteral("etcd-restore"))
            && user.press("Continue"));
    QVERIFY(finishRecovery(user));
    QVERIFY(runsOnLabNode(QStringLiteral("kubectl get configmap before")));
    QVERIFY(!runsOnLabNode(QStringLiteral("kubectl get configmap after")));
}

bool TestWorkflow::settles() const
{
    const Investigation &session = *m_harness->investigation;
    return QTest::qWaitFor(
        [&] { return !session.isCollecting() && !session.isDiagnosing() && m_harness->window->isSettled(); },
        kTimeout);
}

bool TestWorkflow::reportsCause() const
{
    return std::ranges::any_of(m_harness->investigation->diagnosis().causes, [](const CauseVerdict &cause) {
        return cause.id == u"containerd-systemdcgroup-false" && cause.confidence == Confidence::Confirmed;
    });
}

/// From the lab node's disk. The demo's files are private to it, so there it is the copy collected last.
QByteArray TestWorkflow::runtimeConfig() const
{
    const QString path = QStringLiteral("/etc/containerd/config.toml");
    if (!m_labRoot.isEmpty()) {
        return contentsOf(m_labRoot + path);
    }
    for (const Artifact &artifact : m_harness->investigation->currentCase().artifacts) {
        if (std::ranges::contains(artifact.sections, path, &Section::name)
            && artifact.section(path).contains("SystemdCgroup")) {
            return artifact.section(path);
        }
    }
    return {};
}

void TestWorkflow::checkScreen(const char *name) const
{
    QCOMPARE(test::unnamedControls(*m_harness->window).join(u'\n'), QString());
    const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS");
    if (directory.isEmpty()) {
        return;
    }
    for (const bool isCompact : {true, false}) {
        m_harness->words->setCode(isCompact ? QStringLiteral("ru") : QStringLiteral("en"));
        m_harness->theme->setChoice(isCompact ? ui::ThemeChoice::Dark : ui::ThemeChoice::Light);
        m_harness->window->resize(isCompact ? QSize(1024, 700) : QSize(1440, 900));
        QTest::qWait(300);
        QVERIFY(settles());
        QTRY_COMPARE(test::clippedTexts(*m_harness->window).join(u'\n'), QString());
        m_harness->window->grab().save(
            QStringLiteral("%1/%2-%3.png").arg(directory, QLatin1String(name), m_harness->words->code()));
    }
}

void TestWorkflow::saveCluster(const User &user)
{
    QString login = qEnvironmentVariable("GORDIAN_LAB_LOGIN");
    if (m_labRoot.isEmpty()) {
        login = m_harness->transports.startDemo().value().endpoint.display();
    } else {
        QVERIFY(QFile::copy(qEnvironmentVariable("GORDIAN_LAB_KNOWN_HOSTS"), m_harness->knownHosts));
    }
    QVERIFY(user.type<QPlainTextEdit>("Nodes, one", login));
    QVERIFY(user.press("Connect and diagnose"));
    QVERIFY(user.waitFor("Review fix", kTimeout) && settles());
    QVERIFY(user.press("Save cluster"));
    QVERIFY(user.type<QLineEdit>("Cluster name", QStringLiteral("prod")));
    QVERIFY(user.press("Save"));
    QTRY_VERIFY(!QApplication::activeModalWidget());
}

void TestWorkflow::diagnose(const User &user)
{
    const QDateTime start = QDateTime::currentDateTimeUtc();
    QVERIFY(user.press("Clusters"));
    QVERIFY(user.openRow("Saved clusters", "Diagnose prod"));
    QVERIFY(user.waitFor("Review fix", kTimeout) && settles());
    QVERIFY(m_harness->investigation->currentCase().artifacts.value(0).collectedAt >= start);
    QVERIFY(reportsCause());
    m_brokenConfig = runtimeConfig();
    QVERIFY(m_brokenConfig.contains("SystemdCgroup = false"));
}

void TestWorkflow::fix(const User &user)
{
    QVERIFY(user.press("Review fix"));
    checkScreen("steps");
    QVERIFY(user.press("Preview: Switch containerd"));
    QVERIFY(user.waitFor(R"(Change: .*\+ *SystemdCgroup = true)"));
    checkScreen("preview");
    QCOMPARE(runtimeConfig(), m_brokenConfig);
    QVERIFY(user.press(R"(Apply \d+ steps)"));
    QVERIFY(user.waitFor("Verifying", kTimeout));
    checkScreen("running");
    QVERIFY(user.waitFor("Applied and verified", kTimeout) && settles());
    checkScreen("applied");
    QCOMPARE(runtimeConfig(),
             QByteArray(m_brokenConfig).replace("SystemdCgroup = false", "SystemdCgroup = true"));
    QVERIFY(!reportsCause());
}

void TestWorkflow::readPostmortem(const User &user)
{
    QVERIFY(user.press("Show report"));
    const auto *preview = user.waitFor<QTextBrowser>("Report preview");
    QVERIFY(preview && settles());
    QTRY_VERIFY_WITH_TIMEOUT(preview->toPlainText().contains(u"Passed on the node"), kTimeout);
    m_harness->theme->setChoice(ui::ThemeChoice::Dark);
    QTRY_COMPARE_WITH_TIMEOUT(
        preview->document()->find(QStringLiteral("Impact")).charFormat().foreground().color(),
        darkTokens().text, 60'000);
    checkScreen("report");
}

void TestWorkflow::rollBack(const User &user)
{
    QVERIFY(user.press("Fix(,|$)"));
    QVERIFY(user.press("Roll back"));
    QVERIFY(user.waitFor(R"(Change: .*\+ *SystemdCgroup = false)"));
    QVERIFY(user.waitFor("Command: systemctl restart containerd"));
    checkScreen("rollback");
    QVERIFY(settles() && runtimeConfig().contains("SystemdCgroup = true"));
    QVERIFY(user.press("Confirm rollback"));
    QVERIFY(user.waitFor("Rolled back: ", kTimeout) && settles());
    checkScreen("rolled-back");
    QCOMPARE(runtimeConfig(), m_brokenConfig);
}

void TestWorkflow::exportReport(const User &user)
{
    const QString path = m_harness->directory.filePath(QStringLiteral("postmortem.html"));
    QVERIFY(user.press("Report(,|$)") && settles());
    QVERIFY(user.press("Export as HTML"));
    QVERIFY(user.type<QLineEdit>("File name", path));
    QVERIFY(user.press("Save"));
    QVERIFY(user.waitFor("Open report"));
    checkScreen("exported");
    const QByteArray report = contentsOf(path);
    for (const char *text : {"Postmortem", "Fix rolled back", "cgroupDriver: systemd",
                             "Passed before the rollback", "Node diagnosed again"}) {
        QVERIFY2(report.contains(text), text);
    }
}

QTEST_MAIN(TestWorkflow)

} // namespace tst_workflow

#include "tst_workflow.moc"
