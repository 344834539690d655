// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A proposal on its way from `gordianctl mcp` to `gordianctl fix` and back, each in its own process. The node
// is the demo or this machine, with a private /var/lib and no network.

#include "gordianctlrun.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include <unistd.h>

namespace tst_gordianctlproposals {

using namespace Qt::StringLiterals;

namespace {

const auto kOff = "[runc]\nNoNewKeyring = false\n"_ba;
const auto kProposalId = u"proposal-[0-9a-f]{6}"_s;
const auto kScene = u"node/scene/config.toml"_s;

/// The scene's cause names its file, and a program reads that.
QByteArray scenePack()
{
    QFile pack(inSources("tests/data/fix/scene-pack.json"));
    return QByteArray(pack.open(QIODevice::ReadOnly) ? pack.readAll() : QByteArray())
        .replace(R"("proof":)", R"("object": {"file": "@FILE@"}, "proof":)")
        .replace(R"("fixes":)", R"("readers": [{"id": "scene-files", "reads": ["@FILE@"], "risk": "low",
            "effect": {"en": "Nothing is interrupted.", "ru": "Ничего не прерывается."},
            "actions": [{"run": "true", "undo": "true", "text": {"en": "Reload.", "ru": "Перечитать."}}],
            "verify": {"command": "test -s @FILE@", "says": {"en": "it is there", "ru": "он есть"},
              "stable": 1, "within": 10}}], "fixes":)")
        .replace("@FILE@", "/var/lib/scene/config.toml");
}

QByteArray toolCall(const QByteArray &tool, const QByteArray &arguments)
{
    static int id = 0;
    return "{'jsonrpc':'2.0','id':" + QByteArray::number(++id) + ",'method':'tools/call','params':{'name':'"
        + tool + "','arguments':{" + arguments + "}}}\n";
}

QByteArray proposing(const QByteArray &change)
{
    return toolCall("propose_change",
                    "'reason':'It is off.\\u001b[2J\\n  gordianctl forged','changes':[{" + change + "}]");
}

QByteArray mcpSession(QByteArray calls)
{
    return calls.prepend("{'jsonrpc':'2.0','id':0,'method':'initialize'}\n").replace('\'', '"');
}

QString firstMatch(const QString &pattern, const RunResult &run)
{
    return QRegularExpression(pattern).match(QString::fromUtf8(run.out)).captured();
}

} // namespace

class TestGordianctlProposals : public QObject {
    Q_OBJECT

    Gordianctl m_home;

    RunResult run(const QStringList &words, const QByteArray &input = {}) const
    {
        const QString script = u"mount --bind node /var/lib && mount -t tmpfs tmpfs /run && exec \"$@\""_s;
        return m_home.runUnder({u"unshare"_s, u"-mn"_s, u"sh"_s, u"-c"_s, script, u"sh"_s}, words, input,
                               300);
    }
    RunResult onNode(const QString &words, const QByteArray &input = {}) const
    {
        return run(words.split(u' ') << u"--local"_s << u"--pack=pack"_s, input);
    }
    QByteArray statusOf(const QString &id) const
    {
        const QByteArray call = toolCall("get_proposals", "'proposal':'" + id.toUtf8() + '\'');
        return run({u"mcp"_s, u"--local"_s}, mcpSession(call)).all();
    }

private slots:
    void initTestCase()
    {
        if (geteuid() != 0 || QProcess::execute(u"unshare"_s, {u"-mn"_s, u"true"_s}) != 0) {
            SKIP_OR_FAIL("needs root and namespaces");
        }
        // Without a sign of Kubernetes, the node would get no findings.
        for (const char *directory : {"pack", "node/scene", "node/kubelet"}) {
            QVERIFY(QDir(m_home.directory()).mkpath(QLatin1String(directory)));
        }
        m_home.write(kScene, kOff);
        m_home.write(u"node/config.yaml.off"_s, "a: PL4NTED\n");
        m_home.write(u"pack/scene.json"_s, scenePack());
        const RunResult approved =
            m_home.run({u"packs"_s, u"--pack=pack"_s, u"--approve-pack"_s, m_home.pendingHash(u"pack"_s)});
        QVERIFY2(approved.code == 0, approved.all());
    }

    void aProposalIsListedAsPlainTextUntilItIsDeclined()
    {
        const RunResult proposed = m_home.run(
            {u"mcp"_s, u"--demo"_s},
            mcpSession(
                proposing("'kind':'flag','name':'--v','value':2,'in':'/var/lib/kubelet/kubeadm-flags.env'")));
        const QString id = firstMatch(kProposalId, proposed);
        const RunResult listed = m_home.run({u"fix"_s, u"list"_s, u"--demo"_s});
        QVERIFY2(listed.out.contains("--fix " + id.toUtf8()) && listed.out.contains("Check with care")
                     && listed.out.contains("It is off. gordianctl forged") && !listed.out.contains('\x1b'),
                 proposed.all() + listed.all());
        const QJsonDocument json =
            QJsonDocument::fromJson(m_home.run({u"fix"_s, u"list"_s, u"--demo"_s, u"--json=-"_s}).out);
        QCOMPARE(json[u"proposals"][0][u"fix"].toString(), id);
        QCOMPARE(json[u"proposals"][0][u"changes"][0][u"source"].toString(), u"assistant"_s);
        QVERIFY(!QJsonDocument(json[u"fixes"].toArray()).toJson().contains("proposal-"));

        QVERIFY(statusOf(id).contains("no such proposal for these nodes"));
        QCOMPARE(m_home.run({u"fix"_s, u"decline"_s, id}).code, 0);
        QVERIFY(m_home.run({u"fix"_s, u"decline"_s, id}).reportsError("is not waiting"));
        QVERIFY(m_home.run({u"fix"_s, u"decline"_s}).reportsError("specify one proposal"));
    }

    void anAssistantProposesAndAPersonApplies()
    {
        const RunResult proposed =
            onNode(u"mcp"_s,
                   mcpSession(toolCall("diagnose", {})
                              + toolCall("find_file", "'node':'localhost','name':'config.yaml'")
                              + toolCall("find_file", "'node':'localhost','name':'scene'")
                              + proposing("'kind':'setting','name':'runc.NoNewKeyring','value':true,'in':'/"
                                          "var/lib/scene/config.toml'")));
        for (const char *expected : {R"([scene-switch-off] {\"kind\":\"file\",\"name\":\"/var/lib/scene/)",
                                     "/var/lib/config.yaml.off", "Refused: not the name"}) {
            QVERIFY2(proposed.out.contains(expected) && !proposed.out.contains("PL4NTED"), proposed.all());
        }
        const QString id = firstMatch(kProposalId, proposed);
        const RunResult planned = onNode(u"fix plan --fix="_s + id);
        QVERIFY2(planned.code == 0 && planned.out.contains("not verified: It is off."), planned.all());
        QCOMPARE(m_home.contents(kScene), kOff);

        const RunResult applied =
            onNode(u"fix apply --fix=%1 --yes=%2"_s.arg(id, firstMatch(u"[0-9a-f]{64}"_s, planned)));
        QVERIFY2(m_home.contents(kScene).contains("NoNewKeyring = true"), applied.all());
        const QByteArray kept = statusOf(id);
        QVERIFY2(kept.contains(": kept") && kept.contains("It resolved"), kept + applied.all());

        const QString fixRun =
            QString::fromUtf8(m_home.run({u"fix"_s, u"status"_s}).out).section(u'\t', 0, 0);
        QCOMPARE(run({u"fix"_s, u"rollback"_s, fixRun}).code, 0);
        QCOMPARE(m_home.contents(kScene), kOff);
        QVERIFY(statusOf(id).contains("The user rolled it back later"));
    }
};

QTEST_GUILESS_MAIN(TestGordianctlProposals)

} // namespace tst_gordianctlproposals

#include "tst_gordianctlproposals.moc"
