// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordianctl fixes a node over a real sshd with a test pack, from listing to rollback. Nothing runs without
// the exact plan hash, and the change ticket transcript is written in every format.

#include "../cli/gordianctlrun.h"
#include "fixsandbox.h"
#include "loopbacknode.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QtTest>

namespace tst_gordianctlfix {

using namespace gordian;

namespace {

/// A pack for one setting in one file.
QByteArray packFor(const QString &file)
{
    QFile pack(inSources("tests/data/fix/scene-pack.json"));
    return pack.open(QIODevice::ReadOnly) ? pack.readAll().replace("@FILE@", file.toUtf8()) : QByteArray();
}

} // namespace

class TestGordianctlFix : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void appliesOnlyWithPlanHash();
    void printsOutputUnderItsOwnStep();
    void advertisesOnlyAFixThatCanBeApplied();
    void rechecksIntermittentCause();
    void rejectsUnknownFixImmediately();
    void aFixIsNotPlannedBeforeApproval();

private:
    RunResult fix(const QStringList &words) const
    {
        return m_home.run(QStringList{QStringLiteral("fix")} + words + m_options, {}, 300);
    }
    bool installPack(const QByteArray &pack) const
    {
        m_home.write(QStringLiteral("scene.json"), pack);
        return m_home
                   .run({QStringLiteral("packs"), QStringLiteral("--pack"), m_home.directory(),
                         QStringLiteral("--approve-pack"), m_home.pendingHash(m_home.directory())})
                   .code
            == 0;
    }
    static QJsonObject json(const QByteArray &text) { return QJsonDocument::fromJson(text).object(); }

    LoopbackNode m_node;
    Gordianctl m_home;
    QStringList m_options;
};

void TestGordianctlFix::initTestCase()
{
    if (!LoopbackNode::isPossible()) {
        SKIP_OR_FAIL("needs root, an sshd and namespaces");
    }
    SshdFixture &server = m_node.server();
    QVERIFY(m_node.start());
    server.makeKey(QStringLiteral("key"));
    QVERIFY(server.writeFile(QStringLiteral("known_hosts"), server.knownHostsLine()));
    // Without a sign of Kubernetes, the node would get no other findings.
    QVERIFY(QDir().mkpath(m_node.varLib() + QStringLiteral("/kubelet")));
    m_options = {QStringLiteral("--ssh-config=none"), QStringLiteral("--pack=") + m_home.directory(),
                 QStringLiteral("--known-hosts=") + server.path(QStringLiteral("known_hosts")),
                 QStringLiteral("--identity=") + server.path(QStringLiteral("key"))};
}

void TestGordianctlFix::appliesOnlyWithPlanHash()
{
    FixSandbox scene;
    const QString file = QStringLiteral("etc/config.toml");
    QVERIFY(installPack(packFor(scene.path(file))));
    const QByteArray before = scene.everything();
    const QString target = QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port());
    const QStringList named{QStringLiteral("--fix"), QStringLiteral("scene-switch-on")};
    const QStringList asJson{QStringLiteral("--json"), QStringLiteral("-")};

    const RunResult listed = fix({QStringLiteral("list"), target, asJson[0], asJson[1]});
    QVERIFY2(listed.code == 0, listed.all().constData());
    bool isOffered = false;
    const QJsonArray offers = json(listed.out).value(QStringLiteral("fixes")).toArray();
    for (const auto &offer : offers) {
        isOffered = isOffered || offer.toObject().value(QStringLiteral("fix")) == named.last();
    }
    QVERIFY2(isOffered, listed.all().constData());

    const RunResult planned = fix(QStringList{QStringLiteral("plan"), target} + named + asJson);
    QVERIFY2(planned.code == 0, planned.all().constData());
    const QJsonObject plan = json(planned.out);
    const QString hash = plan.value(QStringLiteral("hash")).toString();
    QCOMPARE(hash.size(), 64);
    QVERIFY(plan.value(QStringLiteral("allowed")).toBool());
    QVERIFY(
        plan.value(QStringLiteral("steps")).toArray().first().toObject().contains(QStringLiteral("diff")));
    QCOMPARE(plan.value(QStringLiteral("clears")).toArray().size(), 1);
    QCOMPARE(scene.changedSince(before), QByteArray());
    QVERIFY(!QFile::exists(m_node.varLib() + QStringLiteral("/gordian")));

    // A near-match hash is rejected.
    const QString nearly = hash.left(63) + (hash.endsWith(u'0') ? QLatin1String("1") : QLatin1String("0"));
    const QStringList apply = QStringList{QStringLiteral("apply"), target} + named;
    const RunResult refused = fix(apply + QStringList{QStringLiteral("--yes"), nearly});
    QVERIFY2(refused.code == 3 && refused.err.contains("--yes"), refused.all().constData());
    QCOMPARE(scene.changedSince(before), QByteArray());

    const RunResult applied =
        fix(apply
            + QStringList{QStringLiteral("--yes"), hash, QStringLiteral("--case"),
                          m_home.path(QStringLiteral("after.gordian")), QStringLiteral("--appendix"),
                          QStringLiteral("--markdown"), m_home.path(QStringLiteral("after.md"))});
    QVERIFY2(applied.code == 0, applied.all().constData());
    QVERIFY(scene.text(file).contains("NoNewKeyring = true"));
    QVERIFY2(applied.out.contains("1 of 1"), applied.all().constData());
    QVERIFY(m_home.contents(QStringLiteral("after.md")).contains(hash.toUtf8()));
    const QVector<FixRun> all = fixRunsIn(m_home.path(QStringLiteral(".local/share/gordian/gordian/fixes")));
    QCOMPARE(all.size(), 1);
    const QString id = all.first().plan.id;

    // The saved case includes it too, also in the other language.
    const RunResult again = m_home.run(
        {QStringLiteral("report"), m_home.path(QStringLiteral("after.gordian")), QStringLiteral("--lang=ru"),
         QStringLiteral("--html"), m_home.path(QStringLiteral("a.html"))});
    QVERIFY2(m_home.contents(QStringLiteral("a.html")).contains("Внесённые изменения"),
             again.all().constData());

    const RunResult rolledBack = fix({QStringLiteral("rollback"), id});
    QVERIFY2(rolledBack.code == 0, rolledBack.all().constData());
    QCOMPARE(scene.changedSince(before), QByteArray());
    const RunResult twice = fix({QStringLiteral("rollback"), id});
    QCOMPARE(twice.code, 1);

    const RunResult status = fix({QStringLiteral("status"), id, QStringLiteral("--appendix"),
                                  QStringLiteral("--markdown"), m_home.path(QStringLiteral("change.md"))});
    QVERIFY2(status.code == 0 && status.out.contains(hash.toUtf8()), status.all().constData());
    QByteArray ticket = m_home.contents(QStringLiteral("change.md"));
    ticket.replace("\\", "");
    for (const QByteArray &each : {id.toUtf8(), hash.toUtf8(), QByteArray("NoNewKeyring = true"),
                                   QByteArray("127.0.0.1"), QByteArray(":644:0:0")}) {
        QVERIFY2(ticket.contains(each), ticket.constData());
    }
    const QJsonObject remembered = json(fix(QStringList{QStringLiteral("status")} + asJson).out);
    QCOMPARE(remembered.value(QStringLiteral("appliedFixes"))
                 .toArray()
                 .first()
                 .toObject()
                 .value(QStringLiteral("state")),
             QJsonValue(QStringLiteral("undone")));
}

void TestGordianctlFix::printsOutputUnderItsOwnStep()
{
    FixSandbox scene;
    const QByteArray lastAction = R"("ru": "Установить."}})";
    QVERIFY(installPack(
        packFor(scene.path(QStringLiteral("etc/config.toml")))
            .replace(
                lastAction,
                lastAction
                    + R"(, {"run": "echo some output", "undo": "true", "text": {"en": "Talk.", "ru": "Сказать."}})")));
    const QStringList named{QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port()),
                            QStringLiteral("--fix"), QStringLiteral("scene-switch-on")};
    const RunResult planned = fix(QStringList{QStringLiteral("plan"), QStringLiteral("--json=-")} + named);
    const QString hash = json(planned.out).value(QStringLiteral("hash")).toString();
    const RunResult applied =
        fix(QStringList{QStringLiteral("apply"), QStringLiteral("--yes"), hash} + named);
    QVERIFY2(applied.all().contains("2. Talk. [running]\n  some output\n2. Talk. [done]\n"),
             applied.all().constData());
}

void TestGordianctlFix::advertisesOnlyAFixThatCanBeApplied()
{
    FixSandbox scene;
    const QString file = scene.path(QStringLiteral("etc/config.toml"));
    // The test machine has other faults, which must not come first.
    QVERIFY(installPack(packFor(file).replace("\"scope\"", "\"settles\": [\"*\"], \"scope\"")));
    const QStringList diagnose = QStringList{QStringLiteral("diagnose"),
                                             QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port())}
        + m_options;
    TerminalRun offered(m_home, diagnose);
    QVERIFY2(offered.waitFor("Automated fix available"), offered.shown().right(900));
    offered.finish();

    QFile settings(file);
    QVERIFY(settings.open(QIODevice::Append) && settings.write("\n[not TOML\n") > 0 && settings.flush());
    TerminalRun refused(m_home, diagnose);
    QVERIFY2(refused.waitFor("The fix scene-switch-on cannot be applied now"), refused.shown().right(900));
    QVERIFY(!refused.shown().contains("Automated fix available"));
}

/// A kubelet that restarts every ten seconds can be running when probed.
void TestGordianctlFix::rechecksIntermittentCause()
{
    FixSandbox scene;
    const QString file = QStringLiteral("etc/config.toml");
    QVERIFY(installPack(packFor(scene.path(file))));
    const QByteArray sick = scene.text(file);
    QVERIFY(sick.contains("NoNewKeyring = false"));
    scene.put(file, QByteArray(sick).replace("NoNewKeyring = false", "NoNewKeyring = true"));
    QVERIFY(QProcess::startDetached(
        QStringLiteral("/bin/sh"),
        {QStringLiteral("-c"),
         QStringLiteral("sleep 25; sed -i 's/NoNewKeyring = true/NoNewKeyring = false/' \"$0\""),
         scene.path(file)}));

    const QString target = QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port());
    const RunResult planned =
        fix({QStringLiteral("plan"), target, QStringLiteral("--fix"), QStringLiteral("scene-switch-on")});
    QVERIFY2(planned.code == 0, planned.all().constData());
    QVERIFY2(planned.err.contains("rechecking for up to"), planned.all().constData());
    QVERIFY2(planned.out.contains("--yes"), planned.all().constData());
}

void TestGordianctlFix::rejectsUnknownFixImmediately()
{
    const QString target = QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port());
    const RunResult planned =
        fix({QStringLiteral("plan"), target, QStringLiteral("--fix"), QStringLiteral("no-such-thing")});
    QCOMPARE(planned.code, 1);
    QVERIFY2(planned.err.contains("No such fix") && !planned.err.contains("rechecking for up to"),
             planned.all().constData());
}

void TestGordianctlFix::aFixIsNotPlannedBeforeApproval()
{
    FixSandbox scene;
    QJsonObject pack = json(packFor(scene.path(QStringLiteral("etc/config.toml"))));
    const QJsonObject fixes{{QStringLiteral("schema"), 1},
                            {QStringLiteral("pack"), QStringLiteral("fixes")},
                            {QStringLiteral("fixes"), pack.take(QStringLiteral("fixes"))}};
    QVERIFY(installPack(QJsonDocument(pack).toJson()));
    const Gordianctl other;
    other.write(QStringLiteral("fixes.json"), QJsonDocument(fixes).toJson());
    const QStringList plan{QStringLiteral("fix"), QStringLiteral("plan"),
                           QStringLiteral("--fix=scene-switch-on"),
                           QStringLiteral("root@127.0.0.1:%1").arg(m_node.server().port())};
    const RunResult planned =
        m_home.run(plan + m_options << QStringLiteral("--pack") << other.directory(), {}, 300);
    QVERIFY2(planned.code > 0 && planned.out.contains("pack not approved") && !planned.out.contains("--yes"),
             planned.all());
}

QTEST_GUILESS_MAIN(TestGordianctlFix)

} // namespace tst_gordianctlfix

#include "tst_gordianctlfix.moc"
