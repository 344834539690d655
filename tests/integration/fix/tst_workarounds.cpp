// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A plan names everything that it changes, and a workaround is reported until it is undone.

#include "fix/transcript.h"
#include "fixsandbox.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/skip.h"

#include <QtTest>

#include <unistd.h>

namespace tst_workarounds {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

LocalizedText english(const QString &text)
{
    return {{{u"en"_s, text}}, {}};
}

/// Moves the files in the directory `old` to `new`.
Fix movingFix(const FixSandbox &scene)
{
    const QString from = scene.path(u"old"_s);
    const QString to = scene.path(u"new"_s);
    Action move;
    move.text = english(u"Move these files."_s);
    move.targets = u"ls -r %1"_s.arg(from);
    move.command = u"cd %1 && mv $TARGETS %2"_s.arg(from, to);
    move.undo = u"cd %2 && mv $TARGETS %1"_s.arg(from, to);
    Fix fix = scene.shortFix();
    fix.actions = {move};
    fix.verification.command = u"true"_s;
    return fix;
}

} // namespace

class TestWorkarounds : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void onlyThePlannedTargetsAreChanged();
    void targetsThatAreNoPlainWordsAreRefused();
    void isReportedUntilItIsUndone_data();
    void isReportedUntilItIsUndone();
    void aFieldIsReadFromTheApi_data();
    void aFieldIsReadFromTheApi();

private:
    /// What the probe says of the record in a sandbox with its own root.
    QByteArray stateOf(const FixSandbox &scene) const
    {
        Probe probe = *m_plugins.knowledge().probe(u"host.workarounds"_s);
        probe.run.replace(u"\"$ROOT\"/var/lib"_s, scene.path(u"root-varlib"_s));
        probe.run.replace(u"kubectl --kubeconfig"_s, u"sh %1"_s.arg(scene.path(u"kubectl"_s)));
        probe.privilege = RequiredPrivilege::Any;
        const QByteArray output =
            collect(plainShell(), {{probe}}, ScriptLimits(), m_plugins.knowledge().distributions())
                .artifacts.value(probe.id)
                .output;
        static const QRegularExpression state(u"is in place|was undone"_s);
        return state.match(QString::fromUtf8(output)).captured().toUtf8();
    }

    PluginHost m_plugins;
};

void TestWorkarounds::onlyThePlannedTargetsAreChanged()
{
    FixSandbox scene;
    scene.put(u"old/a"_s, "1");
    scene.put(u"old/b"_s, "2");
    scene.put(u"new/other"_s, "3");
    const Plan plan = scene.plan(movingFix(scene));
    QVERIFY2(plan.isAllowed(), qPrintable(plan.refusals.value(0).detail));
    QCOMPARE(plan.actions.first().action.text.in(u"en"_s), u"Move these files: a, b."_s);
    QCOMPARE(hashOf(scene.plan(movingFix(scene))), hashOf(plan));

    scene.put(u"old/c"_s, "4");
    QVERIFY(hashOf(scene.plan(movingFix(scene))) != hashOf(plan));
    QCOMPARE(scene.begin(plan).end.value().state, FixRunState::Applied);
    QCOMPARE(QDir(scene.path(u"old"_s)).entryList(QDir::Files), QStringList{u"c"_s});
    QCOMPARE(scene.proceed(plan.id, FixSandbox::Way::Undo).end.value().state, FixRunState::RolledBack);
    QCOMPARE(QDir(scene.path(u"new"_s)).entryList(QDir::Files), QStringList{u"other"_s});
}

void TestWorkarounds::targetsThatAreNoPlainWordsAreRefused()
{
    for (const QString &name : {u"a'; reboot; '"_s, u"-rf"_s, u"*"_s, u"two words"_s}) {
        FixSandbox scene;
        scene.put(u"old/"_s + name, "1");
        QCOMPARE(scene.plan(movingFix(scene)).refusals.value(0).detail, name);
    }
}

void TestWorkarounds::isReportedUntilItIsUndone_data()
{
    QTest::addColumn<QString>("replacement");
    QTest::addColumn<QByteArray>("byHand");
    QTest::addColumn<bool>("staysInPlace");
    QTest::newRow("a value is restored") << "--audit=off"
                                         << "--a=1\n--audit=on\n"_ba << false;
    QTest::newRow("a value is corrected") << "--audit=off"
                                          << "--a=1\n--audit=all\n"_ba << false;
    QTest::newRow("another line is edited") << "--audit=off"
                                            << "--a=2\n  \"--audit=off\"\r\n"_ba << true;
    QTest::newRow("a removed setting returns") << ""
                                               << "--a=1\n--audit=all\n"_ba << false;
    QTest::newRow("a removed setting stays away") << ""
                                                  << "--a=2\n"_ba << true;
}

void TestWorkarounds::isReportedUntilItIsUndone()
{
    if (geteuid() != 0) {
        SKIP_OR_FAIL("needs root, for a mount namespace");
    }
    QFETCH(const QString, replacement);
    QFETCH(const QByteArray, byHand);
    QFETCH(const bool, staysInPlace);
    FixSandbox scene;
    scene.setOwnRoot();
    scene.put(u"etc/flags"_s, "--a=1\n--audit=on\n");
    Fix fix = scene.fix();
    fix.actions = {fix.actions.at(1)};
    fix.actions.first().changes = {
        {TextChange::Kind::Replace, {}, replacement.toUtf8(), {}, u"--audit=on"_s}};
    fix.verification.command = u"true"_s;
    fix.workaround = english(u"Nothing is audited."_s);

    const Plan plan = scene.plan(fix);
    QVERIFY2(plan.isAllowed(), qPrintable(plan.refusals.value(0).detail));
    QCOMPARE(hashOf(scene.plan(fix)), hashOf(plan));
    QCOMPARE(scene.begin(plan).end.value().state, FixRunState::Applied);
    QVERIFY(transcriptOf(fixRunOf(scene.journalDirectory(), plan.id).value(), {}).isWorkaround);
    QCOMPARE(stateOf(scene), "is in place");

    const QByteArray applied = scene.text(u"etc/flags"_s);
    scene.put(u"etc/flags"_s, byHand);
    QCOMPARE(stateOf(scene), staysInPlace ? "is in place" : "was undone");

    scene.put(u"etc/flags"_s, applied);
    QCOMPARE(scene.proceed(plan.id, FixSandbox::Way::Undo).end.value().state, FixRunState::RolledBack);
    QCOMPARE(stateOf(scene), "");
}

void TestWorkarounds::aFieldIsReadFromTheApi_data()
{
    QTest::addColumn<QByteArray>("kubectl");
    QTest::addColumn<QByteArray>("state");
    QTest::newRow("unchanged") << R"(printf '[\n    "Ignore"\n]\n')"_ba
                               << "is in place"_ba;
    QTest::newRow("changed back") << R"(printf '[\n    "Fail"\n]\n')"_ba
                                  << "was undone"_ba;
    QTest::newRow("deleted") << "echo 'Error from server (NotFound): a' >&2; exit 1"_ba
                             << "was undone"_ba;
    QTest::newRow("the API is down") << "echo 'connection refused' >&2; exit 1"_ba
                                     << "is in place"_ba;
}

void TestWorkarounds::aFieldIsReadFromTheApi()
{
    QFETCH(const QByteArray, kubectl);
    QFETCH(const QByteArray, state);
    const FixSandbox scene;
    scene.put(u"kubectl"_s, kubectl);
    scene.put(u"root-varlib/gordian/workarounds/a-1"_s,
              "fix a Bypass it\nhas Ignore api ValidatingWebhookConfiguration/a "
              "jsonpath-as-json={.webhooks[0].failurePolicy}\n");
    QCOMPARE(stateOf(scene), state);
}

QTEST_GUILESS_MAIN(TestWorkarounds)

} // namespace tst_workarounds

#include "tst_workarounds.moc"
