// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests login prompts in the real window against real SSH servers: unknown host keys, a changed key,
// passwords and codes.

#include "connect/connectpage.h"
#include "session/secretstore.h"
#include "shared/labels.h"
#include "ui/shell/machines.h"
#include "ui/shell/uiharness.h"

#include <QCheckBox>
#include <QDirIterator>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QTest>

namespace tst_prompts {

using namespace gordian;
using namespace gordian::ui;
using gordian::test::Machines;
using gordian::test::UiHarness;

namespace {

constexpr int NodeTimeout = 20000;

SshServer::Account withPassword(const QByteArray &password)
{
    SshServer::Account account;
    account.password = password;
    return account;
}

/// A keyring that only counts.
class FakeKeyring : public SecretStore {
public:
    explicit FakeKeyring(QStringList &written) : m_written(written) { }
    void read(const QString &, QObject *context, std::function<void(std::optional<Secret>)> done) override
    {
        QMetaObject::invokeMethod(
            context, [done = std::move(done)] { done(std::nullopt); }, Qt::QueuedConnection);
    }
    void write(const QString &identity, const Secret &secret) override
    {
        m_written.append(identity + QLatin1Char('=') + QString::fromUtf8(secret.reveal()));
    }
    void forget(const QString &) override { }

private:
    QStringList &m_written;
};

} // namespace

class TestPrompts : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void unknownKeysShareOnePage();
    void checkStateSurvivesNextPrompt();
    void refusedKeysEndTheConnection();
    void aChangedKeyStopsAndCannotBeClickedAway();
    void aWrongPasswordIsAskedAgain();
    void eachMachineIsAskedItsOwnPassword();
    void skippedPasswordAbortsLogin();
    void codesAreAskedTogetherAndNeverKept();
    void keyringIsOptIn_data();
    void keyringIsOptIn();
    void secretAppearsNowhere();
    void elevatesPrivilegesInOneClick();
    void commandIsShownAndRunsOnApproval();

private:
    void connectTo(const Machines &machines);
    void press(const char *button);
    QListView *keys() const { return m_harness->find<QListView>("hostKeyList"); }
    QList<QLineEdit *> fields() const;
    void tick(int row);
    void picture(const QString &name) const;
    bool writeKnownHostsFile(const QByteArray &text) const;
    QByteArray readKnownHostsFile() const;
    const NodeRecord &record(int number) const
    {
        return m_harness->investigation->currentCase().nodes.at(number);
    }
    bool isNodeLoggedIn(int number) const { return !record(number).connection.authMethod.isEmpty(); }

    std::unique_ptr<UiHarness> m_harness;
};

void TestPrompts::init()
{
    m_harness = std::make_unique<UiHarness>();
    m_harness->window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_harness->window.get()));
    m_harness->window->activateWindow();
}

void TestPrompts::cleanup()
{
    m_harness.reset();
}

void TestPrompts::connectTo(const Machines &machines)
{
    QTest::keyClicks(m_harness->find<QPlainTextEdit>("nodeLines"),
                     machines.lines().replace(QLatin1Char('\n'), QLatin1Char(',')));
    press("connectButton");
}

void TestPrompts::press(const char *button)
{
    auto *found = m_harness->find<QPushButton>(button);
    QVERIFY2(found && found->isVisible() && found->isEnabled(), button);
    QTest::mouseClick(found, Qt::LeftButton);
}

QList<QLineEdit *> TestPrompts::fields() const
{
    QList<QLineEdit *> shown = m_harness->find<QWidget>("secret")->findChildren<QLineEdit *>();
    shown.removeIf([](const QLineEdit *field) { return field->isHidden(); }); // submitted, being removed
    return shown;
}

void TestPrompts::tick(int row)
{
    keys()->setFocus();
    keys()->setCurrentIndex(keys()->model()->index(row, 0));
    QTest::keyClick(keys(), Qt::Key_Space);
}

void TestPrompts::picture(const QString &name) const
{
    const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS");
    if (!directory.isEmpty()) {
        m_harness->window->resize(1366, 768);
        m_harness->window->grab().save(QStringLiteral("%1/asking-%2.png").arg(directory, name));
    }
}

bool TestPrompts::writeKnownHostsFile(const QByteArray &text) const
{
    QFile file(m_harness->knownHosts);
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
}

QByteArray TestPrompts::readKnownHostsFile() const
{
    QFile file(m_harness->knownHosts);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void TestPrompts::unknownKeysShareOnePage()
{
    Machines machines;
    QVERIFY(machines.start(3, withPassword("right")));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 3, NodeTimeout);
    QVERIFY(keys()->isVisible());
    QCOMPARE(m_harness->window->page(), Page::Connect);
    picture(QStringLiteral("keys"));
    QVERIFY(!m_harness->find<QPushButton>("acceptHostKeys")->isEnabled());
    tick(1);
    press("acceptHostKeys");
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 2, NodeTimeout);
    QTRY_COMPARE_WITH_TIMEOUT(readKnownHostsFile().count("ssh-ed25519"), 1, NodeTimeout);
    press("tickAllHostKeys");
    press("acceptHostKeys");
    QTRY_VERIFY(!m_harness->find<QWidget>("hostKeys")->isVisible());
    QTRY_COMPARE_WITH_TIMEOUT(readKnownHostsFile().count("ssh-ed25519"), 3, NodeTimeout);
    const QList<QByteArray> shown = machines.knownHosts().trimmed().split('\n');
    for (const QByteArray &line : shown) {
        QVERIFY2(readKnownHostsFile().contains(line), line);
    }
}

void TestPrompts::checkStateSurvivesNextPrompt()
{
    Machines first;
    QVERIFY(first.start(1, withPassword("right")));
    connectTo(first);
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 1, NodeTimeout);
    tick(0);
    Machines second;
    QVERIFY(second.start(1, withPassword("right")));
    connectTo(second);
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 2, NodeTimeout);
    QCOMPARE(keys()->model()->index(0, 0).data(Qt::CheckStateRole).toInt(), int(Qt::Checked));
    QCOMPARE(keys()->model()->index(1, 0).data(Qt::CheckStateRole).toInt(), int(Qt::Unchecked));
    QCOMPARE(keys()->currentIndex().row(), 0);
}

void TestPrompts::refusedKeysEndTheConnection()
{
    Machines machines;
    QVERIFY(machines.start(2, withPassword("right")));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 2, NodeTimeout);
    press("rejectHostKeys");
    for (int number : {0, 1}) {
        QTRY_COMPARE_WITH_TIMEOUT(record(number).state, ConnectState::Failed, NodeTimeout);
        QCOMPARE(record(number).failure->layer, ConnectLayer::HostKeyUnknown);
    }
    QVERIFY(readKnownHostsFile().isEmpty());
    QVERIFY(!m_harness->find<QWidget>("hostKeys")->isVisible());
    QTRY_VERIFY(m_harness->find<QPushButton>("retryNode")->isVisible());
    press("retryNode");
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 1, NodeTimeout);
}

void TestPrompts::aChangedKeyStopsAndCannotBeClickedAway()
{
    Machines machines;
    QVERIFY(machines.start(2, withPassword("right")));
    const QByteArray other = machines.at(1).knownHostsLine().trimmed().split(' ').at(2);
    const QByteArray known =
        "# mine\n[127.0.0.1]:" + QByteArray::number(machines.at(0).port()) + " ssh-ed25519 " + other + '\n';
    QVERIFY(writeKnownHostsFile(known));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(record(0).state, ConnectState::Failed, NodeTimeout);
    QCOMPARE(record(0).failure->layer, ConnectLayer::HostKeyChanged);
    QTRY_VERIFY(m_harness->find<QPushButton>("retryNode")->isVisible());
    QString reportedInfo;
    const auto labels = m_harness->find<QWidget>("nodeDetail")->findChildren<TextLabel *>();
    for (const TextLabel *label : labels) {
        reportedInfo += label->isVisible() ? label->text() + QLatin1Char('\n') : QString();
    }
    picture(QStringLiteral("changed"));
    QVERIFY2(reportedInfo.contains(record(0).failure->known.sha256), qPrintable(reportedInfo));
    QVERIFY2(reportedInfo.contains(record(0).failure->offered.sha256), qPrintable(reportedInfo));
    QVERIFY2(reportedInfo.contains(m_harness->knownHosts) && reportedInfo.contains(QLatin1String("line 2")),
             qPrintable(reportedInfo));
    QVERIFY(record(0).failure->known.sha256 != record(0).failure->offered.sha256);
    // The other host's key can be accepted; this one's is not offered.
    QTRY_COMPARE_WITH_TIMEOUT(keys()->model()->rowCount(), 1, NodeTimeout);
    press("tickAllHostKeys");
    press("acceptHostKeys");
    QTRY_VERIFY_WITH_TIMEOUT(!fields().isEmpty(), NodeTimeout);
    QCOMPARE(readKnownHostsFile().left(known.size()), known);
    QCOMPARE(record(0).state, ConnectState::Failed);
}

void TestPrompts::aWrongPasswordIsAskedAgain()
{
    Machines machines;
    QVERIFY(machines.start(1, withPassword("right")));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(fields().size(), 1, NodeTimeout);
    QCOMPARE(fields().first()->echoMode(), QLineEdit::Password);
    QTRY_VERIFY(fields().first()->hasFocus());
    QTRY_VERIFY(!m_harness->find<QPushButton>("connectNow")->isVisible()); // no nodes left to connect to
    const QPointer<QLineEdit> answered = fields().first();
    QTest::keyClicks(answered, QStringLiteral("wrong"));
    QTest::keyClick(answered, Qt::Key_Return);
    QVERIFY2(answered, "the field was deleted while handling its key event");
    QTRY_VERIFY_WITH_TIMEOUT(m_harness->investigation->questions().secrets.front()
                                 && m_harness->investigation->questions().secrets.front()->attempt == 2,
                             NodeTimeout);
    picture(QStringLiteral("again"));
    QTRY_COMPARE(fields().size(), 1);
    QVERIFY(fields().first()->text().isEmpty());
    QVERIFY(m_harness->find<QWidget>("secretRefused")->isVisible());
    QVERIFY(!isNodeLoggedIn(0));
    QTest::keyClicks(fields().first(), QStringLiteral("right"));
    press("answerSecret");
    QTRY_VERIFY_WITH_TIMEOUT(isNodeLoggedIn(0), NodeTimeout);
    QCOMPARE(record(0).connection.authMethod, QStringLiteral("password"));
    QVERIFY(!m_harness->find<QWidget>("secret")->isVisible());
}

void TestPrompts::eachMachineIsAskedItsOwnPassword()
{
    Machines machines;
    QVERIFY(machines.start(2, withPassword("right")));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    connectTo(machines);
    // One address, two ports: they could be forwarded to different machines.
    for (int asked = 0; asked < 2; ++asked) {
        QTRY_VERIFY_WITH_TIMEOUT(!fields().isEmpty() && m_harness->investigation->questions().secrets.front(),
                                 NodeTimeout);
        QCOMPARE(m_harness->investigation->questions().secrets.front()->identity,
                 m_harness->investigation->questions().secrets.front()->hop.display());
        QTest::keyClicks(fields().first(), QStringLiteral("right"));
        press("answerSecret");
        QTRY_COMPARE_WITH_TIMEOUT(int(isNodeLoggedIn(0)) + int(isNodeLoggedIn(1)), asked + 1, NodeTimeout);
    }
    QVERIFY(!m_harness->find<QWidget>("secret")->isVisible());
}

void TestPrompts::skippedPasswordAbortsLogin()
{
    Machines machines;
    QVERIFY(machines.start(1, withPassword("right")));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(fields().size(), 1, NodeTimeout);
    press("declineSecret");
    QTRY_COMPARE_WITH_TIMEOUT(record(0).state, ConnectState::Failed, NodeTimeout);
    QCOMPARE(record(0).failure->layer, ConnectLayer::Authentication);
    QVERIFY(!m_harness->find<QWidget>("secret")->isVisible());
}

void TestPrompts::codesAreAskedTogetherAndNeverKept()
{
    SshServer::Account account;
    account.keyboardRounds = {{{"Password: ", false, "right"}, {"Code: ", true, "123456"}}};
    Machines machines;
    QVERIFY(machines.start(1, account));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    QStringList written;
    m_harness->investigation->questions().secrets.setStore(std::make_unique<FakeKeyring>(written));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(fields().size(), 2, NodeTimeout);
    picture(QStringLiteral("codes"));
    QCOMPARE(fields().at(0)->echoMode(), QLineEdit::Password);
    QCOMPARE(fields().at(1)->echoMode(), QLineEdit::Normal);
    QVERIFY(!m_harness->find<QCheckBox>("rememberSecret")->isVisible());
    QTRY_VERIFY(fields().first()->hasFocus());
    QTest::keyClicks(fields().at(0), QStringLiteral("right"));
    QTest::keyClick(fields().at(0), Qt::Key_Tab);
    QVERIFY(fields().at(1)->hasFocus());
    QTest::keyClicks(fields().at(1), QStringLiteral("123456"));
    QTest::keyClick(fields().at(1), Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(isNodeLoggedIn(0), NodeTimeout);
    QCOMPARE(record(0).connection.authMethod, QStringLiteral("keyboard-interactive"));
    QVERIFY(written.isEmpty());
}

void TestPrompts::keyringIsOptIn_data()
{
    QTest::addColumn<bool>("optedIn");
    QTest::newRow("default") << false;
    QTest::newRow("checkbox selected") << true;
}

void TestPrompts::keyringIsOptIn()
{
    QFETCH(bool, optedIn);
    Machines machines;
    QVERIFY(machines.start(1, withPassword("right")));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    QStringList written;
    m_harness->investigation->questions().secrets.setStore(std::make_unique<FakeKeyring>(written));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(fields().size(), 1, NodeTimeout);
    auto *remember = m_harness->find<QCheckBox>("rememberSecret");
    QVERIFY(remember->isVisible() && !remember->isChecked());
    if (optedIn) {
        remember->setFocus();
        QTest::keyClick(remember, Qt::Key_Space);
    }
    QTest::keyClicks(fields().first(), QStringLiteral("right"));
    press("answerSecret");
    QTRY_VERIFY_WITH_TIMEOUT(isNodeLoggedIn(0), NodeTimeout);
    QTRY_COMPARE_WITH_TIMEOUT(written.size(), optedIn ? 1 : 0, NodeTimeout);
    QVERIFY(!optedIn || written.first().endsWith(QLatin1String("=right")));
}

// Not on the screen, not in the settings, not in the case.
void TestPrompts::secretAppearsNowhere()
{
    const QByteArray secret = "xyzzy-plugh-4711";
    Machines machines;
    QVERIFY(machines.start(1, withPassword(secret)));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    connectTo(machines);
    QTRY_COMPARE_WITH_TIMEOUT(fields().size(), 1, NodeTimeout);
    QTest::keyClicks(fields().first(), QString::fromLatin1(secret));
    press("answerSecret");
    QTRY_VERIFY_WITH_TIMEOUT(isNodeLoggedIn(0), NodeTimeout);
    QTRY_VERIFY_WITH_TIMEOUT(!m_harness->investigation->filePath().isEmpty(), NodeTimeout);
    const QString saved = m_harness->investigation->filePath();
    m_harness->window->close();
    m_harness->window.reset();
    m_harness->investigation.reset(); // flushes writes
    QStringList files{saved};
    QDirIterator kept(m_harness->directory.path(), QDir::Files, QDirIterator::Subdirectories);
    while (kept.hasNext()) {
        files.append(kept.next());
    }
    for (const QString &name : std::as_const(files)) {
        QFile file(name);
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(name));
        QVERIFY2(!file.readAll().contains(secret), qPrintable(name));
    }
}

/// Most accounts can use sudo, but the password prompt appears only if the user enabled it earlier.
void TestPrompts::elevatesPrivilegesInOneClick()
{
    Machines machines;
    QVERIFY(machines.start(1, withPassword("right")));
    QVERIFY(writeKnownHostsFile(machines.knownHosts()));
    Case inspected;
    NodeRecord record;
    record.node.id = QStringLiteral("n1");
    record.node.endpoint = {QStringLiteral("lab"), QStringLiteral("127.0.0.1"), machines.at(0).port()};
    record.state = ConnectState::Closed;
    record.account = QStringLiteral("lab");
    record.privilege = Privilege::None;
    inspected.nodes = {record};
    Artifact refused;
    refused.node = record.node.id;
    refused.probe = QStringLiteral("certificates.files");
    refused.state = ArtifactState::NotPermitted;
    Artifact answered;
    answered.node = record.node.id;
    answered.probe = QStringLiteral("host.system");
    answered.state = ArtifactState::Collected;
    answered.output = "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\n";
    inspected.artifacts = {answered, refused};
    m_harness->investigation->resume(inspected);
    QTRY_VERIFY_WITH_TIMEOUT(!m_harness->investigation->diagnosis().coverage.gaps.isEmpty(), NodeTimeout);
    auto *page = m_harness->window->findChild<ui::ConnectPage *>();
    QCOMPARE(page->options().privileges, ShellPrivileges::SudoIfPasswordless);
    QTRY_VERIFY(m_harness->find<QPushButton>("sudoForNode")->isVisible());
    picture(QStringLiteral("no-root"));

    m_harness->window->goTo(ui::Page::Collect);
    auto *button = m_harness->find<QPushButton>("answerWithSudo");
    QTRY_VERIFY(button->isVisible());
    picture(QStringLiteral("privileges"));
    button->click();
    QCOMPARE(page->options().privileges, ShellPrivileges::SudoPassword);
    QVERIFY(page->isVisible()); // shows the password prompts
    QTRY_VERIFY_WITH_TIMEOUT(m_harness->investigation->questions().secrets.front(), NodeTimeout);
}

void TestPrompts::commandIsShownAndRunsOnApproval()
{
    Machines machines;
    QVERIFY(machines.start(2, withPassword("right")) && writeKnownHostsFile(machines.knownHosts()));
    const QString command = QStringLiteral("nc %h %p");
    const auto isShown = [&](const QString &text) {
        return std::ranges::any_of(
            m_harness->find<QWidget>("nodeDetail")->findChildren<QLabel *>(),
            [&](const QLabel *label) { return label->isVisible() && label->text().contains(text); });
    };
    m_harness->window->addLines(machines.lines().replace(
        QLatin1String("lab@"), QStringLiteral("ssh -o 'ProxyCommand %1' lab@").arg(command)));
    QTRY_VERIFY(isShown(QStringLiteral("(needs approval): ") + command));
    picture(QStringLiteral("way"));
    press("connectNow");
    QTRY_VERIFY_WITH_TIMEOUT(record(0).failure && record(1).failure
                                 && isShown(QStringLiteral("is not approved")) && isShown(command),
                             NodeTimeout);
    QCOMPARE(machines.at(0).connectionCount(), 0);
    picture(QStringLiteral("command"));
    press("agreeToCommand");
    QTRY_VERIFY_WITH_TIMEOUT(machines.at(0).connectionCount() == 1 && machines.at(1).connectionCount() == 1,
                             NodeTimeout);
}

QTEST_MAIN(TestPrompts)

} // namespace tst_prompts

#include "tst_prompts.moc"
