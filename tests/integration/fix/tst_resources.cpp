// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The resources against a real shell, real files and a real network namespace: each change takes effect, and
// its rollback is exact.

#include "fix/answers.h"
#include "fixsandbox.h"
#include "pluginhost/pluginhost.h"
#include "remedy/remedy.h"
#include "support/packbuilder.h"
#include "support/skip.h"

#include <QtTest>

#include <unistd.h>

namespace tst_resources {

using namespace gordian;
using namespace Qt::StringLiterals;
using Way = FixSandbox::Way;

namespace {

const QByteArray kKey =
    "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEEIBogusBogusBogusBogusBogusBogusBogusBogus\n-----END EC PRIVATE "
    "KEY-----\n";

Change onFile(const QString &path, Operation operation, const QString &value = {},
              const QString &current = {})
{
    return {{}, {ObjectKind::File, path, {}}, operation, value, current};
}

} // namespace

class TestResources : public QObject {
    Q_OBJECT

    std::expected<Remedy, LocalizedText> remedyFor(const QVector<Change> &changes) const
    {
        return Remedies(m_case, m_diagnosis, m_plugins.knowledge()).remedyFor(changes);
    }

    Plan planOf(FixSandbox &node, const QVector<Change> &changes) const
    {
        const auto remedy = remedyFor(changes);
        if (!remedy) {
            qFatal("%s", qPrintable(remedy.error().in({})));
        }
        Fix fix = answered(remedy->fix(), remedy->answers).value();
        fix.verification.stableSeconds = 0;
        Plan plan = node.plan(fix);
        plan.secret = secretAnswer(remedy->fix().options, remedy->answers);
        return plan;
    }

    /// `state` is read before, between and afterward. Returns it as the change leaves it.
    QByteArray applyAndRollBack(FixSandbox &node, const QVector<Change> &changes,
                                const std::function<QByteArray()> &state) const
    {
        const QByteArray before = node.everything() + state();
        const Plan plan = planOf(node, changes);
        if (!plan.isAllowed()) {
            return "refused: " + plan.refusals.first().detail.toUtf8();
        }
        const auto applied = node.begin(plan);
        const QByteArray between = state();
        if (!applied.end || applied.end->state != FixRunState::Applied) {
            return FixSandbox::reportedInfo(applied);
        }
        const auto undone = node.proceed(plan.id, Way::Undo);
        return node.everything() + state() == before
            ? between
            : "not restored: " + state() + FixSandbox::reportedInfo(undone);
    }

    PluginHost m_plugins;
    Case m_case;
    Diagnosis m_diagnosis;

private slots:
    void initTestCase()
    {
        if (geteuid() != 0) {
            SKIP_OR_FAIL("needs root to restore file ownership");
        }
        QVERIFY(m_plugins.load({}, {}));
        m_case.nodes.emplace_back().node.id = u"n1"_s;
    }

    void severalChangesOfFilesAreOnePlan()
    {
        FixSandbox node;
        const auto at = [&](const char *name) { return node.path(u"etc/"_s + QLatin1String(name)); };
        node.put(u"etc/a.yaml.bak"_s, "a: 1\n");
        node.put(u"etc/b.yaml"_s, "b: [1\npassword: hunter2hunter2\n");
        const QVector<Change> changes{
            {{}, {ObjectKind::Setting, u"runc.NoNewKeyring"_s, at("config.toml")}, Operation::Set, u"true"_s},
            {{}, {ObjectKind::Flag, u"--gone"_s, at("flags")}, Operation::Remove},
            {{}, {ObjectKind::Flag, u"--a"_s, at("flags")}, Operation::Rename, u"--b"_s},
            onFile(at("a.yaml"), Operation::Move, at("a.yaml.bak")),
            onFile(at("b.yaml"), Operation::Replace, u"[1]"_s, u"[1"_s),
            onFile(at("new/c.json"), Operation::Set, u"{}\n"_s),
            onFile(at("manifests/second.yaml"), Operation::Remove),
            onFile(at("pki/ca.crt"), Operation::Mode, u"0400"_s)};
        const auto state = [&] {
            QByteArray all =
                QByteArray::number(QFileInfo(at("pki/ca.crt")).permissions().toInt() >> 12) + '\n';
            for (const char *name : {"config.toml", "flags", "a.yaml", "a.yaml.bak", "b.yaml", "new/c.json",
                                     "manifests/second.yaml"}) {
                all += node.text(u"etc/"_s + QLatin1String(name));
            }
            return all;
        };
        QCOMPARE(applyAndRollBack(node, changes, state),
                 "4\n[runc] # as packaged\n  NoNewKeyring = true\nARGS=\"--b=1\"\na: 1\nb: [1]\npassword: "
                 "hunter2hunter2\n{}\n");
    }

    void aKeyIsWrittenButNeverStored()
    {
        FixSandbox node;
        const Change change = onFile(node.path(u"etc/pki/ca.key"_s), Operation::Set, QString::fromUtf8(kKey));
        QCOMPARE(applyAndRollBack(node, {change}, [&] { return node.text(u"etc/pki/ca.key"_s); }), kKey);
        const QByteArray plan = planToJson(planOf(node, {change}));
        QVERIFY2(!plan.contains("Bogus") && !plan.contains(kKey.toBase64().left(60)), plan.constData());
    }

    void aFileThatCannotBeParsedIsNotWritten()
    {
        FixSandbox node;
        node.put(u"etc/old.toml"_s, "[runc\n");
        const QString path = node.path(u"etc/config.toml"_s);
        for (const Change &change : {onFile(path, Operation::Copy, node.path(u"etc/old.toml"_s)),
                                     onFile(path, Operation::Set, u"a = \n"_s)}) {
            const Refusal refusal = planOf(node, {change}).refusals.value(0);
            QVERIFY2(refusal.text.in(u"en"_s).endsWith(u"would not be valid TOML."),
                     qPrintable(refusal.detail));
            QVERIFY(refusal.text.in(u"ru"_s).contains(u"не будет корректным TOML"));
        }
    }

    void theNetworkIsChangedAndRestored()
    {
        const QString setup =
            u"ip link add br0 type bridge && ip address add 192.0.2.1/24 dev br0 && ip link set br0 up &&"
            " ip route add 10.1.0.0/16 via 192.0.2.9 metric 7 && iptables -A INPUT -j LOG &&"
            " ip rule add pref 90 to 10.3.0.0/16 iif br0 prohibit && ip rule add pref 92 lookup 7 &&"
            " ip rule add pref 92 fwmark 1 lookup 7 &&"
            " iptables -A INPUT -p udp -m udp --dport 53 -m comment --comment 'no DNS; $(x)' -j DROP &&"
            " iptables -A INPUT -j ACCEPT && nft 'add table inet site; add chain inet site f;"
            " add rule inet site f udp dport 53 counter drop comment \"a b\"; add rule inet site f accept' && echo up && cat"_s;
        QProcess holder;
        holder.start(u"unshare"_s, {u"--net"_s, u"sh"_s, u"-c"_s, setup});
        if (!holder.waitForReadyRead(60'000) || holder.readAll() != "up\n") {
            SKIP_OR_FAIL("needs a network namespace, iptables and nft");
        }
        const QStringList inside{u"-n"_s, u"-t"_s, QString::number(holder.processId()), u"dash"_s};
        FixSandbox node;
        node.setShell(QStringList{u"nsenter"_s} + inside + QStringList{u"-s"_s});
        const auto state = [&] {
            QProcess reader;
            reader.start(
                u"nsenter"_s,
                inside
                    + QStringList{
                        u"-c"_s,
                        u"ip route | cut -d ' ' -f 1-7 | grep ^10; ip rule | grep ^9[01]; iptables -S INPUT; nft -s list table inet site | grep -v '[{}]'"_s});
            reader.waitForFinished(60'000);
            return reader.readAll().simplified();
        };
        const auto change = [](ObjectKind kind, const QString &name, Operation operation) {
            return Change{
                {}, {kind, name, {}}, operation, operation == Operation::Set ? u"present"_s : QString()};
        };
        const QVector<Change> changes{
            change(ObjectKind::Route, u"10.1.0.0/16 via 192.0.2.9 dev br0"_s, Operation::Remove),
            change(ObjectKind::Route, u"10.2.0.0/16 via 192.0.2.8 dev br0"_s, Operation::Set),
            change(ObjectKind::Rule,
                   u"-A INPUT -p udp -m udp --dport 53 -m comment --comment \"no DNS; $(x)\" -j DROP"_s,
                   Operation::Remove),
            change(ObjectKind::Rule, u"90: from all to 10.3.0.0/16 iif br0 prohibit"_s, Operation::Remove),
            change(ObjectKind::Rule, u"91: from 10.4.0.1 lookup main"_s, Operation::Set),
            change(ObjectKind::Rule, u"inet site f udp dport 53 drop"_s, Operation::Remove),
            change(ObjectKind::Rule, u"inet site f tcp dport 1 drop"_s, Operation::Set)};
        QCOMPARE(applyAndRollBack(node, changes, state).replace(" linkdown", ""),
                 "10.2.0.0/16 via 192.0.2.8 dev br0 91: from 10.4.0.1 lookup main "
                 "-P INPUT ACCEPT -A INPUT -j LOG -A INPUT -j ACCEPT accept tcp dport 1 drop");
        for (const Operation each : {Operation::Remove, Operation::Set}) {
            const Plan plan = planOf(node, {change(ObjectKind::Rule, u"92: from all lookup 7"_s, each)});
            QVERIFY(plan.refusals.value(0).detail.contains(u"priority"));
        }
        holder.closeWriteChannel();
        holder.waitForFinished();
    }

    void aReaderMustBeNoWorseThanBefore_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<bool>("isKept");
        QTest::newRow("repaired") << QByteArray("1") << "0" << true;
        QTest::newRow("broken") << QByteArray("0") << "1" << false;
        QTest::newRow("down for a second reason") << QByteArray("1") << "2" << true;
        QTest::newRow("up, and harmful") << QByteArray("1") << "9" << false;
        QTest::newRow("as harmful as before") << QByteArray("9") << "9" << true;
    }
    void aReaderMustBeNoWorseThanBefore()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QString, after);
        QFETCH(const bool, isKept);
        FixSandbox node;
        node.put(u"etc/status"_s, before);
        // A pack cannot name a temporary directory, so the path is replaced afterward.
        const auto named = u"/etc/scene/status"_s;
        const KnowledgeBase knowledge =
            test::PackBuilder()
                .raw(u"readers"_s,
                     uR"({"id": "status", "reads": ["%1"], "effect": %2, "risk": "low", "verify":
                          {"command": "exit `cat %1`", "says": %2, "stable": 1, "within": 6}})"_s.arg(
                         named, test::both(u"it works"_s)))
                .load();
        const Remedies remedies(m_case, m_diagnosis, knowledge);
        Fix fix = remedies.remedyFor({onFile(named, Operation::Set, after)}).value().fix();
        QVERIFY(fix.verification.says.in({}).contains(u"it works"));
        const auto move = [&](QString &text) { text.replace(named, node.path(u"etc/status"_s)); };
        std::ranges::for_each(fix.paths, move);
        move(fix.verification.command);
        for (Action &action : fix.actions) {
            move(action.file);
            move(action.command);
        }
        fix.verification.stableSeconds = 0;
        fix.verification.withinSeconds = 6;
        node.begin(node.plan(fix));
        QCOMPARE(node.text(u"etc/status"_s), isKept ? after.toUtf8() : before);
    }

    void aMistakeIsNamed_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("words");
        const auto row = [](ObjectKind kind, const char *name, Operation operation, const char *value,
                            const char *words, ValueSource source = ValueSource::Operator) {
            QTest::addRow("%s %s %s", nameOf(operation).data(), name, value)
                << Change{{},    {kind, QString::fromUtf8(name), {}}, operation, QString::fromUtf8(value), {},
                          source}
                << words;
        };
        using enum ObjectKind;
        using enum Operation;
        row(File, "/etc/a b", Remove, "", "not a valid name");
        row(File, "/etc/../etc/a", Set, "x", "neither an absolute path");
        row(File, "/etc/a", Move, "/etc/b;reboot", "not a valid value");
        row(File, "/etc/hosts", Copy, "/etc/kubernetes/pki/ca.key", "has a secret");
        row(File, "/etc/kubernetes/pki/ca.key", Mode, "0644", "other accounts");
        row(File, "/etc/hosts", Mode, "4755", "not a valid value");
        row(File, "/etc/kubernetes/pki/ca.crt", Regenerate, "", "no CA or signing key");
        row(File, "/etc/kubernetes/pki/sa.key", Regenerate, "", "no CA or signing key");
        row(File, "/etc/hosts", Fetch, "n1", "not one of the other");
        row(File, "/etc/cron.d/a", Set, "* * * * * root x", "only the operator", ValueSource::Assistant);
        row(File, "/etc/kubernetes/pki/ca.key", Set, kKey.constData(), "Only the operator",
            ValueSource::Assistant);
        row(Flag, "node-ip", Set, "1", "two dashes");
        row(Unit, "a; reboot", Restart, "", "not a valid name");
        row(Unit, "sshd", Set, "stopped", "cut off SSH");
        row(Unit, "systemd-poweroff", Set, "running", "not a valid name");
        row(Sysctl, "vm.swappiness", Set, "1; reboot", "not a valid value");
        row(Sysctl, "vm.swappiness", Set, "", "is missing");
        row(Sysctl, "vm.swappiness", Remove, "", "no operation");
        row(Route, "10.0.0.0/8 via $(x)", Remove, "", "not a valid name");
        row(Rule, "-A INPUT --modprobe=/x -j DROP", Set, "present", "not a valid name");
        row(Rule, "9: from all lookup 1; reboot", Set, "present", "not a valid name");
        row(Rule, "inet a b accept; flush ruleset", Set, "present", "not a valid name");
        row(ApiObject, "Deployment shop/web", Restart, "", "from a control plane node");
    }
    void aMistakeIsNamed()
    {
        QFETCH(const Change, change);
        QFETCH(const QString, words);
        const auto remedy = remedyFor({change});
        QVERIFY(!remedy);
        QVERIFY2(remedy.error().in(u"en"_s).contains(words), qPrintable(remedy.error().in(u"en"_s)));
        QVERIFY(remedy.error().in(u"ru"_s) != remedy.error().in(u"en"_s));
    }

    void aReaderRestartsOnceAndAProposalIsFlagged()
    {
        const QString flags = u"/var/lib/kubelet/kubeadm-flags.env"_s;
        const Change pods{{},
                          {ObjectKind::Setting, u"maxPods"_s, u"/var/lib/kubelet/config.yaml"_s},
                          Operation::Set,
                          u"99"_s,
                          {},
                          ValueSource::Assistant};
        const Change address{{},
                             {ObjectKind::Flag, u"--node-ip"_s, flags},
                             Operation::Set,
                             u"192.0.2.1"_s,
                             {},
                             ValueSource::Assistant};
        const Fix both = remedyFor({pods, address}).value().fix();
        QCOMPARE(std::ranges::count(both.actions, u"kubelet"_s, &Action::unit), 1);
        QCOMPARE(both.actions.last().unit, u"kubelet");
        QCOMPARE(both.trial, Trial::MustHelp);
        QVERIFY2(both.effect.in({}).contains(u"mislead a model: --node-ip. It alters a command line"),
                 qPrintable(both.effect.in({})));
        QVERIFY(!remedyFor({pods}).value().fix().effect.in({}).contains(u"mislead"));
    }
};

QTEST_GUILESS_MAIN(TestResources)

} // namespace tst_resources

#include "tst_resources.moc"
