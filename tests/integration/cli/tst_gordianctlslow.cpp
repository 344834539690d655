// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordianctl against real sshd servers whose shells are slow or run no commands. The runs mostly wait, so
// they all start together.

#include "gordianctlrun.h"
#include "support/sshdfixture.h"

#include <QJsonDocument>
#include <QTest>

#include <map>

namespace tst_gordianctlslow {

using namespace Qt::StringLiterals;

namespace {

const auto kShell = R"(eval "$SSH_ORIGINAL_COMMAND")"_ba;
// Holds back the script for longer than a healthy node ever needs, and then each wave.
const auto kSlowInput =
    R"({ sleep 18; while IFS= read -r l; do case $l in 'gn_wave '*) sleep 4 ;; esac; printf '%s\n' "$l"; done; } | )"_ba;
// A node whose only component is a kubelet that has failed.
const auto kFailedKubelet = R"sh(#!/bin/sh
case $* in show*kubelet*) printf 'Id=kubelet.service\nLoadState=loaded\nActiveState=failed\nSubState=failed\nResult=exit-code\n' ;; esac
)sh"_ba;

} // namespace

class TestGordianctlSlow : public QObject {
    Q_OBJECT

    struct Login {
        SshdFixture server;
        std::unique_ptr<QProcess> client;
    };
    Gordianctl m_home;
    std::map<QByteArray, Login> m_logins;

    void start(const QByteArray &name, const QByteArray &loginScript, const QString &option)
    {
        Login &login = m_logins[name];
        SshdFixture &server = login.server;
        QVERIFY(server.writeFile(u"login"_s,
                                 "export GORDIAN_ROOT=${0%/*} PATH=${0%/*}:$PATH\n" + loginScript + '\n'));
        QVERIFY(server.writeFile(u"systemctl"_s, kFailedKubelet));
        QVERIFY(QFile::setPermissions(server.path(u"systemctl"_s), QFile::ReadOwner | QFile::ExeOwner));
        QVERIFY(server.start({u"ForceCommand /bin/sh "_s + server.path(u"login"_s)}));
        QVERIFY(server.writeFile(u"known"_s, server.knownHostsLine() + '\n'));
        login.client =
            m_home.start({},
                         {u"diagnose"_s, u"%1@127.0.0.1:%2"_s.arg(SshdFixture::account()).arg(server.port()),
                          u"--ssh-config=none"_s, u"--known-hosts="_s + server.path(u"known"_s),
                          u"--identity="_s + server.makeKey(u"key"_s), u"--no-sudo"_s,
                          u"--no-network-tests"_s, u"--verbose"_s, option});
    }

    RunResult resultOf(const QByteArray &name)
    {
        QProcess &client = *m_logins[name].client;
        client.waitForFinished(240'000);
        return {client.exitCode(), client.readAllStandardOutput(), client.readAllStandardError()};
    }

private slots:
    void initTestCase()
    {
        const QString impatient = u"--connect-timeout=2"_s; // 30 s for the shell
        start("slow", kSlowInput + kShell, u"--json=-"_s);
        start("late", "echo Welcome; sleep 38; " + kShell, u"--connect-timeout=3"_s);
        start("too late", "echo Welcome; sleep 38; " + kShell, impatient);
        start("stalled", "cat >/dev/null | " + kShell, impatient);
        start("no processes", "echo 'bash: fork: retry: Resource temporarily unavailable' >&2; exit 254",
              impatient);
        start("menu", "echo '1) Status  2) Quit'; read -r choice", impatient);
    }

    void aSlowNodeIsDiagnosedWithEarlySymptoms()
    {
        const RunResult run = resultOf("slow");
        QVERIFY2(QJsonDocument::fromJson(run.out)[u"coverage"][u"nodesExamined"].toInt() == 1, run.all());
        QVERIFY2(run.err.contains("is slow or overloaded. Still waiting"), run.err);
        QVERIFY2(run.err.contains("Symptom: kubelet"), run.err);
    }

    void aLongerTimeoutHelps()
    {
        const RunResult run = resultOf("late");
        QVERIFY2(run.out.contains("on 1 of 1 nodes"), run.all());
    }

    void aTimeoutBlamesTheLoad_data()
    {
        QTest::addColumn<QByteArray>("name");
        for (const char *name : {"too late", "stalled", "no processes"}) {
            QTest::newRow(name) << QByteArray(name);
        }
    }

    void aTimeoutBlamesTheLoad()
    {
        QFETCH(QByteArray, name);
        const RunResult run = resultOf(name);
        QVERIFY2(run.code == 2 && run.out.contains("slow or overloaded")
                     && run.out.contains("--connect-timeout"),
                 run.all());
        QVERIFY2(!run.all().contains("POSIX"), run.all());
    }

    void aMenuIsNotSlow()
    {
        const RunResult run = resultOf("menu");
        QVERIFY2(run.out.contains("POSIX shell") && !run.out.contains("overloaded"), run.all());
    }
};

QTEST_GUILESS_MAIN(TestGordianctlSlow)

} // namespace tst_gordianctlslow

#include "tst_gordianctlslow.moc"
