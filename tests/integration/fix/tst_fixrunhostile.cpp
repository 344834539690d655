// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// An unprivileged account on the node tries to exploit a fix run as root: it owns or swaps a path, plants
// links, names files after commands, and times its attack. Also checks that secrets in files stay on the
// node.

#include "fixsandbox.h"
#include "support/skip.h"

#include <QtTest>

#include <sys/stat.h>
#include <unistd.h>

#include <functional>

namespace tst_fixrunhostile {

using namespace gordian;
using Way = FixSandbox::Way;

namespace {

constexpr uid_t ExternalBox = 1001;

void give(const FixSandbox &scene, const char *name, uid_t owner = ExternalBox)
{
    QCOMPARE(::lchown(scene.path(QLatin1String(name)).toUtf8().constData(), owner, owner), 0);
}

/// A guest-owned directory next to root's, accessible to all users.
void grantAccess(const FixSandbox &scene)
{
    QCOMPARE(::chmod(scene.path(QStringLiteral(".")).toUtf8().constData(), 0755), 0);
    scene.put(QStringLiteral("home/config.toml"), "[runc]\n  NoNewKeyring = false\n");
    scene.put(QStringLiteral("victim"), "root's alone\n");
    give(scene, "home");
    give(scene, "home/config.toml");
}

bool isUntouched(const FixSandbox &scene)
{
    struct stat now = {};
    return ::lstat(scene.path(QStringLiteral("victim")).toUtf8().constData(), &now) == 0 && now.st_uid == 0
        && (now.st_mode & 07777) == 0644 && scene.text(QStringLiteral("victim")) == "root's alone\n";
}

Action command(const QString &text)
{
    Action result;
    result.command = text;
    return result;
}

/// A program in PATH that records its calls in the file `ran`.
void plant(const FixSandbox &scene, const char *name, uid_t owner, mode_t mode = 0755)
{
    scene.put(QLatin1String(name),
              "#!/bin/sh\necho x >>" + scene.path(QStringLiteral("ran")).toUtf8() + '\n');
    give(scene, name, owner);
    QCOMPARE(::chmod(scene.path(QLatin1String(name)).toUtf8().constData(), mode), 0);
}

Fix of(const Action &action, const QString &verification = QStringLiteral("true"))
{
    Fix result;
    result.id = QStringLiteral("one-step");
    result.actions = {action};
    result.verification = {verification, {}, 0, 2};
    return result;
}

/// Runs as the guest until destroyed.
class Attacker {
public:
    explicit Attacker(const FixSandbox &scene)
    {
        m_process.start(
            QStringLiteral("setpriv"),
            {QStringLiteral("--reuid=1001"), QStringLiteral("--regid=1001"), QStringLiteral("--clear-groups"),
             QStringLiteral("sh"), QStringLiteral("-c"),
             QStringLiteral("cd \"$1\" || exit\n"
                            "echo ready\n"
                            "while :; do\n"
                            "for d in . etc etc/manifests etc/pki etc/pki/sub var var/gordian home open; do\n"
                            "ln -sfn \"$1/victim\" $d/.gordian-new; ln -sfn \"$1/victim\" $d/config.toml\n"
                            "mv -f $d/flags home/stolen; mv -fT home $d; rm -f $d/.gordian-new\n"
                            "cp -f $d/key home/key; cp -f var/gordian/fixes/*/backup/* home\n"
                            "done; done 2>/dev/null"),
             QStringLiteral("sh"), scene.path(QStringLiteral("."))});
        m_process.waitForReadyRead();
    }
    ~Attacker()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    bool isAttacking() const { return m_process.state() == QProcess::Running; }

private:
    QProcess m_process;
};

} // namespace

class TestFixRunHostile : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void planRejectsUntrustedPaths_data();
    void planRejectsUntrustedPaths();
    void applySkipsNewlyUntrustedPath_data();
    void applySkipsNewlyUntrustedPath();
    void rollbackSkipsNewlyUntrustedPath();
    void aComputedCommandIsStoppedWhenItResolves_data();
    void aComputedCommandIsStoppedWhenItResolves();
    void unusedUntrustedProgramsDoNotBlockAFix();
    void backupsAreWritableOnlyByRoot();
    void resistsSymlinkRace();
    void namesAndValuesAreNeverRun_data();
    void namesAndValuesAreNeverRun();
    void secretsStayOnTheNode_data();
    void secretsStayOnTheNode();
    void unlistedVariablesStayOnTheNode();
    void aSecretIsNotMovedBlindly();
};

void TestFixRunHostile::initTestCase()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root to change file ownership");
    }
}

void TestFixRunHostile::planRejectsUntrustedPaths_data()
{
    using Make = std::function<Fix(const FixSandbox &)>;
    QTest::addColumn<Make>("make");
    QTest::addColumn<QString>("place");
    const auto row = [](const char *name, const char *place, const Make &make) {
        QTest::newRow(name) << make << QString::fromLatin1(place);
    };
    const auto ofFile = [](Action::Kind kind, const char *file) {
        return [=](const FixSandbox &scene) {
            Action action = scene.fix().actions.first();
            action.kind = kind;
            action.file = scene.path(QLatin1String(file));
            return of(action);
        };
    };
    const auto commandToken = [](const char *text) {
        return [=](const FixSandbox &scene) {
            return of(command(QString::fromLatin1(text).replace(u'@', scene.path(QStringLiteral(".")))));
        };
    };
    row("a file to edit", "home", ofFile(Action::Kind::Edit, "home/config.toml"));
    row("a file to place", "home", ofFile(Action::Kind::Place, "home/new"));
    row("a file to place in a new directory", "home", ofFile(Action::Kind::Place, "home/a/b/new"));
    row("a file to set aside", "home", ofFile(Action::Kind::MoveToBackup, "home/config.toml"));
    row("a symlink into the home directory", "home", ofFile(Action::Kind::Edit, "etc/link.toml"));
    row("a guest-owned symlink in a root-owned directory", "etc/theirs.toml",
        ofFile(Action::Kind::Edit, "etc/theirs.toml"));
    row("a guest-owned file in a root-owned directory", "etc/given",
        ofFile(Action::Kind::MoveToBackup, "etc/given"));
    row("a world-writable directory", "open", ofFile(Action::Kind::Place, "open/new"));
    row("a root-owned file in a world-writable directory", "open",
        ofFile(Action::Kind::Edit, "open/config.toml"));
    row("a path that a command modifies", "home", [](const FixSandbox &scene) {
        Action action = command(QStringLiteral("true"));
        action.touches = {scene.path(QStringLiteral("home/config.toml"))};
        return of(action);
    });
    row("a partly guest-owned directory that a command modifies", "etc/mixed/part",
        [](const FixSandbox &scene) {
            Action action = command(QStringLiteral("true"));
            action.touches = {scene.path(QStringLiteral("etc/mixed"))};
            return of(action);
        });
    row("a file that a command reads", "home", commandToken("cat @/home/config.toml >/dev/null"));
    row("a file read through a wildcard", "home", commandToken("cat @/home/*.toml >/dev/null"));
    row("a file read through a directory variable", "home",
        commandToken("d=@/home; cat $d/config.toml >/dev/null"));
    row("a binary that a command runs", "bin/kubectl", commandToken("kubectl version"));
    row("a binary in a pipeline", "bin/kubectl", commandToken("echo x | kubectl version"));
    row("a binary run by path", "bin/kubectl", commandToken("timeout 5 @/bin/kubectl version"));
    row("a binary behind a function", "bin/kubectl",
        commandToken("quietly() { \"$@\" >/dev/null; }; quietly kubectl version"));
    row("a binary behind awk", "bin/kubectl", commandToken("awk 'BEGIN { system(\"kubectl version\") }'"));
    row("a binary in a default value", "bin/kubectl", commandToken("\"${client:-kubectl}\" version"));
    row("the rollback command", "home", [](const FixSandbox &scene) {
        Action action = command(QStringLiteral("true"));
        action.undo = QStringLiteral("cp %1 /dev/null").arg(scene.path(QStringLiteral("home/config.toml")));
        return of(action);
    });
    row("the command that reads the previous value", "home", [](const FixSandbox &scene) {
        Action action = command(QStringLiteral("true"));
        action.was = QStringLiteral("cat %1").arg(scene.path(QStringLiteral("home/config.toml")));
        return of(action);
    });
    row("the verification command", "bin/kubectl", [](const FixSandbox &) {
        return of(command(QStringLiteral("true")), QStringLiteral("kubectl get nodes"));
    });
}

void TestFixRunHostile::planRejectsUntrustedPaths()
{
    using Make = std::function<Fix(const FixSandbox &)>;
    QFETCH(Make, make);
    QFETCH(QString, place);
    FixSandbox scene;
    grantAccess(scene);
    const QString ran = scene.path(QStringLiteral("ran"));
    plant(scene, "bin/kubectl", ExternalBox);
    scene.put(QStringLiteral("etc/given"), "x\n");
    give(scene, "etc/given");
    scene.put(QStringLiteral("etc/mixed/part/x"), "x\n");
    give(scene, "etc/mixed/part");
    scene.put(QStringLiteral("open/config.toml"), "[runc]\n");
    QCOMPARE(::chmod(scene.path(QStringLiteral("open")).toUtf8().constData(), 01777), 0);
    QVERIFY(QFile::link(scene.path(QStringLiteral("home/config.toml")),
                        scene.path(QStringLiteral("etc/link.toml"))));
    QVERIFY(QFile::link(scene.path(QStringLiteral("etc/config.toml")),
                        scene.path(QStringLiteral("etc/theirs.toml"))));
    give(scene, "etc/theirs.toml");
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(make(scene));
    QCOMPARE(plan.refusals.size(), 1);
    QCOMPARE(plan.refusals.first().refusalReason, RefusalReason::Exposed);
    QVERIFY2(plan.refusals.first().detail.startsWith(scene.path(place) + u' '),
             qPrintable(plan.refusals.first().detail));
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(!QFile::exists(ran));
}

void TestFixRunHostile::applySkipsNewlyUntrustedPath_data()
{
    QTest::addColumn<QString>("swap");
    QTest::newRow("guest-owned directory") << "chown 1001 etc";
    QTest::newRow("world-writable directory") << "chmod 777 etc";
    QTest::newRow("guest-owned file") << "chown 1001 etc/config.toml";
    QTest::newRow("file replaced by a symlink") << "mv etc/config.toml home; chown 1001 home/config.toml; "
                                                   "ln -s ../home/config.toml etc/config.toml";
    QTest::newRow("directory replaced by a symlink") << "mv etc home/etc; ln -s home/etc etc";
}

/// The same at planning, just before the first change, and between two.
void TestFixRunHostile::applySkipsNewlyUntrustedPath()
{
    QFETCH(QString, swap);
    constexpr int Calls = 12;
    for (int call = 0; call < Calls; call += 2) {
        FixSandbox scene;
        grantAccess(scene);
        const Plan plan = scene.plan(scene.shortFix());
        QVERIFY(plan.isAllowed());
        QByteArray before;
        const auto lose = [&] {
            QProcess::execute(QStringLiteral("sh"),
                              {QStringLiteral("-c"), QStringLiteral("cd \"$0\" && ") + swap,
                               scene.path(QStringLiteral("."))});
            return true;
        };
        const auto outcome = scene.begin(plan, {Cut::FaultTiming::OnlyTheAction, call + 1, lose});
        QVERIFY2(outcome.end && outcome.end->trouble, FixSandbox::reportedInfo(outcome).constData());
        const QByteArray text = scene.text(QStringLiteral("etc/config.toml"));
        const bool isWritten = outcome.asked.contains("gr_write");
        QVERIFY2(isWritten || text.contains("= false"), text.constData());
        QVERIFY(isUntouched(scene));
        if (isWritten) {
            break;
        }
        QVERIFY2(outcome.end->trouble->trouble == FixErrorCode::Exposed,
                 FixSandbox::reportedInfo(outcome).constData());
    }
}

void TestFixRunHostile::rollbackSkipsNewlyUntrustedPath()
{
    FixSandbox scene;
    grantAccess(scene);
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(scene.shortFix());
    QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
    give(scene, "etc");
    QVERIFY(
        QFile::link(scene.path(QStringLiteral("victim")), scene.path(QStringLiteral("etc/.gordian-new"))));
    const auto stuck = scene.proceed(plan.id, Way::Undo);
    QVERIFY2(stuck.end && stuck.end->rollbackError, FixSandbox::reportedInfo(stuck).constData());
    QCOMPARE(stuck.end->state, FixRunState::Stuck);
    QCOMPARE(stuck.end->rollbackError->trouble, FixErrorCode::Exposed);
    QVERIFY(stuck.end->rollbackError->detail.startsWith(scene.path(QStringLiteral("etc")) + u' '));
    QVERIFY(stuck.end->notRestored.contains(scene.path(QStringLiteral("etc/config.toml"))));
    QVERIFY(isUntouched(scene));
    // Rollback works once root owns it again.
    give(scene, "etc", 0);
    QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    QVERIFY(isUntouched(scene));
    QCOMPARE(scene.changedSince(before), QByteArray());
}

void TestFixRunHostile::aComputedCommandIsStoppedWhenItResolves_data()
{
    QTest::addColumn<QString>("place");
    for (const char *place : {"check", "command", "verification", "rollback"}) {
        QTest::newRow(place) << QString::fromLatin1(place);
    }
}

/// No text names the program, and the caller ignores its failure.
void TestFixRunHostile::aComputedCommandIsStoppedWhenItResolves()
{
    QFETCH(QString, place);
    FixSandbox scene;
    plant(scene, "bin/kubeadm", ExternalBox);
    const auto in = [&](const char *where) {
        return QLatin1String(place == QLatin1String(where) ? "a=kube; timeout 9 ${a}adm 2>/dev/null; true"
                                                           : "true");
    };
    Action action = command(in("command"));
    action.check = in("check");
    action.undo = in("rollback");
    const Plan plan = scene.plan(of(action, in("verification")));
    QString reported;
    if (place == u"check") {
        QCOMPARE(plan.refusals.size(), 1);
        QCOMPARE(plan.refusals.first().refusalReason, RefusalReason::Exposed);
        reported = plan.refusals.first().detail;
    } else {
        const auto applied = scene.begin(plan).end;
        QVERIFY(applied);
        const auto error =
            place == u"rollback" ? scene.proceed(plan.id, Way::Undo).end->trouble : applied->trouble;
        QVERIFY(error);
        QCOMPARE(error->trouble, FixErrorCode::Exposed);
        reported = error->detail;
    }
    QVERIFY(!QFile::exists(scene.path(QStringLiteral("ran"))));
    QVERIFY2(reported.contains(scene.path(QStringLiteral("bin/kubeadm"))), qPrintable(reported));
}

void TestFixRunHostile::unusedUntrustedProgramsDoNotBlockAFix()
{
    FixSandbox scene;
    plant(scene, "bin/helm", ExternalBox);
    plant(scene, "bin/at", 1, 06755); // as Debian installs it
    plant(scene, "bin/kubeadm", 0);
    const Plan plan = scene.plan(of(command(QStringLiteral("# helm\necho look at this; timeout 9 kubeadm"))));
    QVERIFY(plan.isAllowed());
    QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
    QCOMPARE(scene.text(QStringLiteral("ran")), QByteArray("x\n"));
}

void TestFixRunHostile::backupsAreWritableOnlyByRoot()
{
    FixSandbox scene;
    grantAccess(scene);
    const Plan plan = scene.plan(scene.shortFix());
    give(scene, "var");
    const Plan refused = scene.plan(scene.shortFix());
    QCOMPARE(refused.refusals.size(), 1);
    QCOMPARE(refused.refusals.first().refusalReason, RefusalReason::Exposed);
    const auto outcome = scene.begin(plan);
    QVERIFY(outcome.end && outcome.end->trouble);
    QCOMPARE(outcome.end->trouble->trouble, FixErrorCode::Exposed);
    QVERIFY(!QFile::exists(scene.nodeDirectory()));
    QVERIFY(scene.text(QStringLiteral("etc/config.toml")).contains("false"));
}

void TestFixRunHostile::resistsSymlinkRace()
{
    FixSandbox scene;
    grantAccess(scene);
    scene.put(QStringLiteral("open/x"), "x\n");
    QCOMPARE(::chmod(scene.path(QStringLiteral("open")).toUtf8().constData(), 01777), 0);
    QCOMPARE(::chmod(scene.path(QStringLiteral("etc/pki/sub/key")).toUtf8().constData(), 0600), 0);
    const Attacker attacker(scene);
    for (int i = 0; i < 3; ++i) {
        const Plan plan = scene.plan(scene.fix());
        QVERIFY2(plan.isAllowed(), plan.isAllowed() ? "" : qPrintable(plan.refusals.first().detail));
        QCOMPARE(scene.begin(plan).end->state, FixRunState::Applied);
        QCOMPARE(scene.proceed(plan.id, Way::Undo).end->state, FixRunState::RolledBack);
    }
    QVERIFY(attacker.isAttacking());
    QVERIFY(isUntouched(scene));
    QCOMPARE(scene.text(QStringLiteral("etc/config.toml")), "[runc] # as packaged\n  NoNewKeyring = false\n");
    QProcess find;
    find.start(QStringLiteral("find"),
               {scene.path(QStringLiteral("home")), scene.path(QStringLiteral("open")),
                QStringLiteral("-type"), QStringLiteral("f"), QStringLiteral("-exec"), QStringLiteral("grep"),
                QStringLiteral("-l"), QStringLiteral("secret"), QStringLiteral("{}"), QStringLiteral("+")});
    QVERIFY(find.waitForFinished());
    QCOMPARE(find.readAllStandardOutput(), QByteArray());
    find.start(QStringLiteral("find"),
               {scene.path(QStringLiteral("etc")), scene.path(QStringLiteral("var")), QStringLiteral("-user"),
                QString::number(ExternalBox)});
    QVERIFY(find.waitForFinished());
    QCOMPARE(find.readAllStandardOutput(), QByteArray());
}

void TestFixRunHostile::namesAndValuesAreNeverRun_data()
{
    QTest::addColumn<QStringList>("shell");
    QTest::newRow("dash") << QStringList{QStringLiteral("dash"), QStringLiteral("-s")};
    QTest::newRow("bash") << QStringList{QStringLiteral("bash"), QStringLiteral("--posix"),
                                         QStringLiteral("-s")};
    QTest::newRow("busybox") << QStringList{QStringLiteral("busybox"), QStringLiteral("sh"),
                                            QStringLiteral("-s")};
}

void TestFixRunHostile::namesAndValuesAreNeverRun()
{
    QFETCH(QStringList, shell);
    if (QStandardPaths::findExecutable(shell.first()).isEmpty()) {
        SKIP_OR_FAIL("not installed");
    }
    FixSandbox scene;
    grantAccess(scene);
    scene.setShell(shell);
    const QString ran = scene.path(QStringLiteral("ran"));
    const QStringList words{QStringLiteral("$(touch %1)").arg(ran),
                            QStringLiteral("`touch %1`").arg(ran),
                            QStringLiteral("a[$(touch %1)]").arg(ran),
                            QStringLiteral("'; touch %1; '").arg(ran),
                            QStringLiteral("\"; touch %1; \"").arg(ran),
                            QStringLiteral("x\n%1").arg(scene.path(QStringLiteral("victim"))),
                            QStringLiteral("-rf"),
                            QStringLiteral(" before and after "),
                            QStringLiteral("*"),
                            QStringLiteral("\\"),
                            QStringLiteral("{} + ;"),
                            QString::fromUtf8("\xd0\xba\xd0\xbb\xd1\x8e\xd1\x87")};
    for (QString word : words) {
        scene.put(QStringLiteral("etc/pki/") + word.replace(u'/', u'|'), word.toUtf8());
    }
    // A file name whose second line is a path.
    scene.put(QStringLiteral("etc/pki/y\n") + scene.path(QStringLiteral("victim")), "x");
    Fix fix = scene.fix();
    fix.actions[5].command =
        QStringLiteral("cd %1 && rm -r ./* && echo new >ca.crt && mkdir sub && echo 1 >'sub/a b'")
            .arg(scene.path(QStringLiteral("etc/pki")));
    Action value = command(QStringLiteral("true"));
    value.was = QStringLiteral("cat %1").arg(scene.path(QStringLiteral("etc/value")));
    value.undo = QStringLiteral("[ \"$WAS\" = \"$(cat %1)\" ]").arg(scene.path(QStringLiteral("etc/value")));
    fix.actions.append(value);
    for (const QString &word : words) {
        scene.put(QStringLiteral("etc/value"), word.section(u'\n', 0, 0).trimmed().toUtf8() + '\n');
        const QByteArray before = scene.everything();
        const Plan plan = scene.plan(fix);
        QVERIFY2(plan.isAllowed(), plan.isAllowed() ? "" : qPrintable(plan.refusals.first().detail));
        const auto applied = scene.begin(plan);
        QVERIFY2(applied.end && applied.end->state == FixRunState::Applied,
                 FixSandbox::reportedInfo(applied));
        const auto rolledBack = scene.proceed(plan.id, Way::Undo);
        QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
                 FixSandbox::reportedInfo(rolledBack));
        QCOMPARE(scene.changedSince(before), QByteArray());
        QVERIFY(!QFile::exists(ran));
        QVERIFY(isUntouched(scene));
        // The names are the same each time; only the value differs.
        fix.actions = {value};
        fix.verification.command = QStringLiteral("true");
    }
}

void TestFixRunHostile::secretsStayOnTheNode_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<Action>("edit");
    QTest::addColumn<QByteArray>("after");
    const auto edit = [](TextFormat format, const TextChange &change) {
        Action result;
        result.kind = Action::Kind::Edit;
        result.format = format;
        result.changes = {change};
        return result;
    };
    QTest::newRow("on another line")
        << QByteArray("[runc]\npassword = \"S3CRET-one\"\nNoNewKeyring = false\n")
        << edit(TextFormat::Toml,
                {TextChange::Kind::Set,
                 {QStringLiteral("runc"), QStringLiteral("NoNewKeyring")},
                 "true",
                 {},
                 {}})
        << QByteArray("[runc]\npassword = \"S3CRET-one\"\nNoNewKeyring = true\n");
    QTest::newRow("on the same line, no final newline")
        << QByteArray("ARGS=\"--b=0 --token=S3CRET-two --gone=2 --password=S3CRET-three --a=1\"")
        << edit(TextFormat::Lines,
                {TextChange::Kind::Replace, {}, "", {}, QStringLiteral(R"( --gone=\S*\b)")})
        << QByteArray("ARGS=\"--b=0 --token=S3CRET-two --password=S3CRET-three --a=1\"");
    QTest::newRow("in a manifest") << QByteArray(
        "kind: Pod\nspec:\n  env:\n  - name: DB_PASSWORD\n    value: S3CRET-four\n  hostNetwork: false\n")
                                   << edit(TextFormat::Yaml,
                                           {TextChange::Kind::Set,
                                            {QStringLiteral("spec"), QStringLiteral("hostNetwork")},
                                            "true",
                                            {},
                                            {}})
                                   << QByteArray("kind: Pod\nspec:\n  env:\n  - name: DB_PASSWORD\n    "
                                                 "value: S3CRET-four\n  hostNetwork: true\n");
    QTest::newRow("unlisted values in a unit")
        << QByteArray("Environment=\"A=S3CRET b\" GOGC=1 C=S3CRET\nExecStartPre=/opt/x \\\n  S3CRET\n")
        << edit(TextFormat::Lines, {TextChange::Kind::Replace, {}, "", {}, QStringLiteral(" GOGC=1")})
        << QByteArray("Environment=\"A=S3CRET b\" C=S3CRET\nExecStartPre=/opt/x \\\n  S3CRET\n");
    QTest::newRow("in one line of JSON")
        << QByteArray(R"({"k8s_auth_token": "S3CRET-five", "cniVersion": "1.1.0"})")
        << edit(TextFormat::Json,
                {TextChange::Kind::Set, {QStringLiteral("cniVersion")}, "\"0.3.1\"", {}, {}})
        << QByteArray(R"({"k8s_auth_token": "S3CRET-five", "cniVersion": "0.3.1"})");
}

void TestFixRunHostile::secretsStayOnTheNode()
{
    QFETCH(QByteArray, before);
    QFETCH(Action, edit);
    QFETCH(QByteArray, after);
    FixSandbox scene;
    const QString name = QStringLiteral("etc/with-secrets");
    scene.put(name, before);
    const QByteArray all = scene.everything();
    edit.file = scene.path(name);
    // A second edit of the same file is planned on the first.
    Fix fix = of(edit);
    Action more = edit;
    more.format = TextFormat::Lines;
    more.changes = {{TextChange::Kind::Append, {}, "# seen", {}, QStringLiteral("^# seen$")}};
    Action tells = command(QStringLiteral("cat %1").arg(edit.file));
    fix.actions = {edit, more, tells};
    const Plan plan = scene.plan(fix);
    QVERIFY2(plan.isAllowed(), plan.isAllowed() ? "" : qPrintable(plan.refusals.first().detail));
    QVERIFY(!planToJson(plan).contains("S3CRET"));
    QVERIFY(!plan.actions.first().before.contains("S3CRET"));
    QVERIFY(!plan.actions.first().diff.contains("S3CRET") && !plan.actions.first().diff.isEmpty());
    const auto applied = scene.begin(plan);
    QVERIFY2(applied.end && applied.end->state == FixRunState::Applied, FixSandbox::reportedInfo(applied));
    QVERIFY2(!applied.printed.contains("S3CRET"), applied.printed.constData());
    const QByteArray now = scene.text(name);
    QVERIFY2(now.startsWith(after) && now.mid(after.size()).trimmed() == "# seen", now.constData());
    const auto rolledBack = scene.proceed(plan.id, Way::Undo);
    QVERIFY2(rolledBack.end && rolledBack.end->state == FixRunState::RolledBack,
             FixSandbox::reportedInfo(rolledBack));
    QCOMPARE(scene.changedSince(all), QByteArray());
}

void TestFixRunHostile::unlistedVariablesStayOnTheNode()
{
    FixSandbox scene;
    const QString name = QStringLiteral("etc/kubelet.env");
    QByteArray text = "# S3CRET\nA=S3CRET\nKUBELET_ARGS=\"--v=2 \\\n--a=1 --gone=2\"\n# other\n";
    scene.put(name, text);
    Action edit;
    edit.kind = Action::Kind::Edit;
    edit.file = scene.path(name);
    edit.format = TextFormat::Lines;
    edit.changes = {{TextChange::Kind::Replace, {}, "", {}, QStringLiteral(" --gone=2")}};
    const Plan plan = scene.plan(of(edit));
    QVERIFY(plan.isAllowed() && !plan.actions.first().before.contains("S3CRET"));
    const auto applied = scene.begin(plan);
    QVERIFY2(applied.end && applied.end->state == FixRunState::Applied, FixSandbox::reportedInfo(applied));
    QCOMPARE(scene.text(name), text.replace(" --gone=2", ""));
}

void TestFixRunHostile::aSecretIsNotMovedBlindly()
{
    FixSandbox scene;
    scene.put(QStringLiteral("etc/flags"), "password=S3CRET-one\n");
    Action edit;
    edit.kind = Action::Kind::Edit;
    edit.file = scene.path(QStringLiteral("etc/flags"));
    edit.changes = {{TextChange::Kind::Replace, {}, "\\1 \\1", {}, QStringLiteral("^(password=.*)$")}};
    const QByteArray before = scene.everything();
    const Plan plan = scene.plan(of(edit));
    QCOMPARE(plan.refusals.size(), 1);
    QCOMPARE(plan.refusals.first().refusalReason, RefusalReason::CannotEdit);
    QCOMPARE(scene.changedSince(before), QByteArray());
}

QTEST_GUILESS_MAIN(TestFixRunHostile)

} // namespace tst_fixrunhostile

#include "tst_fixrunhostile.moc"
