// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Parsing of fixes: shared parts are expanded inline.

#include "knowledge/knowledgebase.h"
#include "support/packbuilder.h"

#include <QTest>

namespace tst_packfixes {

using namespace gordian;
using namespace gordian::test;

namespace {

const auto kKept = QStringLiteral(R"("verify": {"command": "true", "says": %1})");

/// A fix for the only cause, with these actions.
QString fix(const QString &actions, const QString &verify = kKept, const QString &more = {})
{
    const QString text = both(QStringLiteral("x"));
    return QStringLiteral(
               R"({"id": "restore", "causes": ["host-broken"], "title": %1, "effect": %1, "risk": "low", )")
               .arg(text)
        + more + QStringLiteral("\"actions\": [") + actions + QStringLiteral("], ")
        + (verify.contains(QLatin1String("%1")) ? verify.arg(text) : verify) + QLatin1Char('}');
}

PackBuilder validPack()
{
    PackBuilder pack;
    pack.component(QStringLiteral("host"), 0)
        .probe(QStringLiteral("host.x"), QStringLiteral("host"))
        .fact(QStringLiteral("host.state"), QStringLiteral("text"), QStringLiteral("host.x"))
        .signature(QStringLiteral("host.log.x"), QStringLiteral("host"),
                   QStringLiteral("dial (?P<addr>\\S+)"))
        .cause(QStringLiteral("host-broken"), QStringLiteral("host"),
               QStringLiteral(R"("proof": {"fact": "host.state", "is": "bad"}, "explains": ["host"])"))
        .raw(QStringLiteral("distributions"),
             QStringLiteral(
                 R"({"id": "kubeadm", "name": "kubeadm", "places": )"
                 R"({"path.manifests": "/etc/kubernetes/manifests", "path.pki": "/etc/kubernetes/pki"}})"))
        .raw(QStringLiteral("commands"),
             QStringLiteral("{\"id\": \"asks\", \"run\": [\"asks() {\", \"    ask \\\"$@\\\"\", \"}\"]}"))
        .raw(QStringLiteral("actions"),
             QStringLiteral(R"({"id": "restart-it", "unit": "it", "do": "restart", "text": %1, )"
                            R"("if": {"fact": "host.state", "is": "bad"}})")
                 .arg(both(QStringLiteral("Restart it."))))
        .raw(QStringLiteral("verifications"),
             QStringLiteral(R"({"id": "it-answers", "command": "{use:asks}; asks it", "says": %1, )"
                            R"("stable": 7, "within": 70})")
                 .arg(both(QStringLiteral("it answers"))));
    return pack;
}

const auto kAction = QStringLiteral(R"({"run": "%1", "undo": "true", "text": {"en": "x", "ru": "x"}})");

} // namespace

class TestPackFixes : public QObject {
    Q_OBJECT

private slots:
    void expandsSharedDefinitions();
    void refuses_data();
    void refuses();
    void acceptsValidFixes();
};

void TestPackFixes::expandsSharedDefinitions()
{
    PackBuilder pack = validPack();
    pack.raw(QStringLiteral("fixes"),
             fix(kAction.arg(QStringLiteral("{use:asks}\\nasks ${that} {host.state}"))
                     + QStringLiteral(", \"restart-it\""),
                 QStringLiteral("\"verify\": \"it-answers\"")));
    const KnowledgeBase knowledge = pack.load();
    const FixRule &rule = knowledge.fixes().first();
    QCOMPARE(rule.fix.actions.size(), 2);
    QCOMPARE(rule.fix.actions.first().command,
             QStringLiteral("asks() {\n    ask \"$@\"\n}\nasks ${that} {host.state}"));
    QVERIFY(!rule.actionConditions.first());
    QCOMPARE(rule.fix.actions.last().unit, QStringLiteral("it"));
    QCOMPARE(rule.fix.actions.last().text.in(QStringLiteral("en")), QStringLiteral("Restart it."));
    QVERIFY(rule.actionConditions.last());
    QCOMPARE(rule.fix.verification.command, QStringLiteral("asks() {\n    ask \"$@\"\n}; asks it"));
    QCOMPARE(rule.fix.verification.stableSeconds, 7);
    QCOMPARE(rule.fix.verification.withinSeconds, 70);
}

void TestPackFixes::refuses_data()
{
    QTest::addColumn<QString>("list");
    QTest::addColumn<QString>("object");
    QTest::addColumn<QString>("message");
    const auto row = [](const char *name, const char *list, const QString &object, const char *message) {
        QTest::newRow(name) << QString::fromLatin1(list) << object << QString::fromLatin1(message);
    };
    const QString text = both(QStringLiteral("x"));
    row("an undeclared action", "fixes", fix(QStringLiteral("\"restart-that\"")),
        "no pack declares the action \"restart-that\"");
    row("an undeclared verification", "fixes",
        fix(kAction.arg(QStringLiteral("true")), QStringLiteral("\"verify\": \"that-answers\"")),
        "no pack declares the verification \"that-answers\"");
    row("an undeclared command", "fixes", fix(kAction.arg(QStringLiteral("{use:told}"))),
        "no pack declares the command \"told\"");
    row("a shared command that uses another", "commands",
        QStringLiteral(R"({"id": "more", "run": "{use:asks}"})"), "may not use another");
    row("an id in a fix's own action", "fixes",
        fix(QStringLiteral(R"({"id": "mine", "run": "true", "undo": "true", "text": %1})").arg(text)),
        "only allowed in the pack's top-level \"actions\"");
    const auto run = [](const char *shell) { return fix(kAction.arg(QString::fromLatin1(shell))); };
    const auto edit = [&text](const char *file, const char *changes) {
        return fix(QStringLiteral(R"({"edit": "%2", "format": "yaml", "changes": [%3], "text": %1})")
                       .arg(text, QString::fromLatin1(file), QString::fromLatin1(changes)));
    };
    row("a placeholder of no fact in a command", "fixes", run("restart {host.none}"),
        "no pack declares such a fact");
    row("a placeholder of no capture in a command", "fixes", run("ask {seen.addr}"), "has a group \"addr\"");
    row("a placeholder of no fact in a file's name", "fixes", edit("/etc/{name}", R"({"remove": ["a"]})"),
        "unresolved {name}");
    row("a placeholder of no fact in a value", "fixes",
        edit("/etc/x", R"({"set": ["a"], "to": "{host.none}"})"), "unresolved {host.none}");
    row("a file chosen by evidence, without paths", "fixes", edit("{host.state}", R"({"remove": ["a"]})"),
        "list the allowed ones");
    row("a diff that would show a key", "fixes",
        edit("/etc/kubernetes/scheduler.conf", R"({"remove": ["a"]})"), "its diff would show");
    row("a command that prints a key", "fixes", run("cat /etc/kubernetes/pki/sa.key"), "a private key");
    row("a kubectl that leaves a cache", "fixes", run("kubectl get nodes"), "would keep a cache");
    row("a copy among the manifests", "fixes",
        run("cp /etc/kubernetes/manifests/a.yaml /etc/kubernetes/manifests/a.bak"), "runs as a pod");
    row("a file written among the manifests", "fixes", run("echo x > /etc/kubernetes/manifests/a"),
        "runs as a pod");
    row("a file placed among the manifests that is no manifest", "fixes",
        fix(QStringLiteral(R"({"place": "/etc/kubernetes/manifests/a.bak", "content": "x", "text": %1})")
                .arg(text)),
        "invalid name");
    row("a placeholder of no fact in what is placed", "fixes",
        fix(QStringLiteral(R"({"place": "/etc/x", "content": "name {host.none}", "text": %1})").arg(text)),
        "unresolved {host.none}");
    row("an edit without a diff", "fixes", run("sed -i s/a/b/ /etc/x"), "shows no diff");
    row("a program that reads a user's file", "fixes", run("wc -l /home/anna/x"), "non-root user can change");
    row("the same by another way", "fixes", run("wc -l /etc/../home/anna/x"), "non-root user can change");
    row("the same by its directory", "fixes", run("d=/home/anna; wc -l $d/x"), "non-root user can change");
    row("the same by a wildcard", "fixes", run("wc -l /*/anna/.kube/config"), "non-root user can change");
    row("a user's home by its name", "fixes", run("wc -l ~anna/x"), "non-root user can change");
    row("a world-writable directory", "fixes", run("echo x >/tmp/gordian"), "non-root user can change");
    row("an edit of a user's file", "fixes", edit("/home/anna/x", R"({"remove": ["a"]})"),
        "non-root user can change");
    row("a user's file that is kept", "fixes",
        fix(QStringLiteral(R"({"run": "true", "touches": ["/home/anna/x"], "text": %1})").arg(text)),
        "non-root user can change");
    row("a subject that may be a user's file", "fixes", run("wc -l {subject}"), "may be a non-root user");
    row("a user's kubeconfig", "fixes",
        run("kubectl --cache-dir=/dev/null --kubeconfig /srv/anna/config get nodes"), "not root-only");
    row("a kubeconfig that something names", "fixes",
        run("f=$(ls /srv); kubectl --cache-dir=/dev/null --kubeconfig=$f get nodes"), "not root-only");
    row("a kubeconfig in the environment", "fixes",
        run("KUBECONFIG=/srv/config kubectl --cache-dir=/dev/null get nodes"), "not root-only");
    row("a verification with a user's kubeconfig", "fixes",
        fix(kAction.arg(QStringLiteral("true")),
            QStringLiteral(R"("verify": {"command": "kubectl --cache-dir=/dev/null --kubeconfig )"
                           R"(/home/anna/.kube/config get nodes", "says": %1})")),
        "not root-only");
    row("arithmetic on what was read", "fixes", run("read x </etc/x; echo $((x + 1))"),
        "call `number x` first");
    row("arithmetic on a setting", "fixes", run("x=0; setting x a: /etc/x; echo $((x + 1))"),
        "call `number x` first");
    row("arithmetic on a word of a row", "fixes", run("f() { echo $(($2 + 1)); }"),
        "executes array subscripts");
    for (const char *shell :
         {"x=$(wc -l /etc/x); eval $x", "if true; then eval \\\"$x\\\"; fi", ". /etc/os-release",
          "source /etc/x", "sh -c \\\"ls $x\\\"", "bash -c $x", "python3 -c \\\"print($x)\\\"",
          "awk \\\"/$x/\\\" /etc/x", "wc -l /etc/x | sh", "find /etc -exec sh -c 'ls {}' ';'",
          "sed 's/x/date/e' /etc/x", "trap $x EXIT", "rows $x y", "setting $x a: /etc/x", "let x=1",
          "[[ $x -eq 1 ]]", "x=$(wc -l /etc/x); $x", "x=$(wc -l /etc/x) && \\\\\\n$x",
          "echo it\\\"'\\\"s; eval $x; echo \\\"'\\\""}) {
        QTest::addRow("text that is run: %s", shell)
            << QStringLiteral("fixes") << run(shell) << QStringLiteral("outside the pack");
    }
    row("a command that others share and that runs text", "commands",
        QStringLiteral(R"({"id": "more", "run": "eval \"$x\""})"), "outside the pack");
    row("a program by its name", "fixes", run("pkill kubelet"), "process names can be spoofed");
    row("a key that is given away", "fixes", run("cp /etc/kubernetes/pki/ca.key /srv/x"), "a credential");
    row("a kubeconfig that is given away", "fixes",
        run("install -o anna /etc/kubernetes/admin.conf /etc/kubernetes/x"), "a credential");
    row("a key that others may read", "fixes", run("chmod 644 /etc/kubernetes/pki/ca.key"), "a credential");
    row("a join command", "fixes", run("kubeadm token create --print-join-command"), "a credential");
    row("certificates without etcd's snapshot", "fixes", run("kubeadm certs renew apiserver"),
        "\"snapshotsEtcd\" is missing");
    row("a low risk that interrupts", "fixes",
        fix(kAction.arg(QStringLiteral("true")), kKept, QStringLiteral("\"interrupts\": [\"host\"], ")),
        "cannot be low risk");
    row("a fix that verifies nothing", "fixes",
        fix(kAction.arg(QStringLiteral("true")), QStringLiteral(R"("verify": {"command": " ", "says": %1})")),
        "no verification");
    row("a shared action declared twice", "actions",
        QStringLiteral(R"({"id": "restart-it", "unit": "it", "do": "start", "text": %1})").arg(text),
        "already declared");
}

void TestPackFixes::refuses()
{
    QFETCH(QString, list);
    QFETCH(QString, object);
    QFETCH(QString, message);
    PackBuilder pack = validPack();
    pack.raw(list, object);
    QStringList lines;
    const auto problems = KnowledgeBase::lint(pack.sources());
    for (const PackProblem &problem : problems) {
        lines.append(problem.line());
    }
    QVERIFY2(lines.join(QLatin1Char('\n')).contains(message), qPrintable(lines.join(QLatin1Char('\n'))));
}

void TestPackFixes::acceptsValidFixes()
{
    for (const char *shell :
         {"for each in {a,b}; do ask ${each}; done", "awk '{ print $1 }' /etc/hosts",
          "kubectl --cache-dir=/dev/null get nodes", "cp /etc/kubernetes/manifests/a.yaml /root/a.yaml",
          "cp -a /etc/kubernetes/pki/sa.key /root/", "x=$(wc -l /etc/x); ls \\\\\\n$x", "ask {host.state}",
          "ask {node}", "sed -n 's/a/b/p' /etc/x", "grep -c x{2} /etc/x", "docker info -f '{{.Driver}}'",
          "in=\\\"crictl exec $e\\\"; $in etcdctl", "x=1; echo $((x + 1))", "awk '{ eval = $1 }' /etc/x",
          "f=/etc/kubernetes/admin.conf; kubectl --cache-dir=/dev/null --kubeconfig $f get nodes",
          "for p in $(pgrep etcd); do ls /proc/$p/cgroup; done", "find /etc -exec sh -c 'ls $1' sh {} ';'",
          "install -m 600 -o 0 -g 0 /etc/kubernetes/admin.conf /root/.kube/config"}) {
        PackBuilder pack = validPack();
        pack.raw(QStringLiteral("fixes"), fix(kAction.arg(QString::fromLatin1(shell))));
        for (const PackProblem &problem : KnowledgeBase::lint(pack.sources())) {
            QFAIL(qPrintable(QLatin1String(shell) + QLatin1String(": ") + problem.line()));
        }
    }
}

QTEST_GUILESS_MAIN(TestPackFixes)

} // namespace tst_packfixes

#include "tst_packfixes.moc"
