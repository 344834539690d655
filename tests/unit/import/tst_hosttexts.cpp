// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/hosttexts.h"
#include "import/pastedtext.h"

#include <QTest>

namespace tst_hosttexts {

using namespace gordian;

namespace {

QVector<Probe> probes()
{
    Probe status;
    status.id = QStringLiteral("kubelet.status");
    status.syntax = QStringLiteral("text");
    status.recognize = QStringLiteral("^● kubelet");
    return {status};
}

QByteArray status(const char *state, const char *journal = "")
{
    return QByteArray("● kubelet.service - kubelet: The Kubernetes Node Agent\n     Active: ") + state
        + "\n\n" + journal;
}

/// "name: its first artifact's second line", in the order of the nodes.
QStringList reportedInfo(const Case &pasted)
{
    QStringList all;
    for (const NodeRecord &record : pasted.nodes) {
        for (const Artifact &artifact : pasted.artifacts) {
            if (artifact.node == record.node.id && artifact.probe != QLatin1String("pasted.text")) {
                all.append(record.node.name + QLatin1Char(':')
                           + QString::fromUtf8(artifact.output.split('\n').value(1).trimmed().mid(7)));
            }
        }
    }
    return all;
}

} // namespace

class TestHostTexts : public QObject {
    Q_OBJECT

private slots:
    void detectsHostFromText_data()
    {
        QTest::addColumn<QVector<QByteArray>>("texts");
        const auto row = [](const char *name, const QVector<QByteArray> &texts) {
            QTest::newRow(name) << texts;
        };
        row("by the journal below",
            {status("active", "Mar 06 10:11:12 w1 systemd[1]: Started x.\n"),
             status("dead", "Mar 06 10:11:12 w2 systemd[1]: Stopped x.\n")});
        row("in one text",
            {status("active", "Mar 06 10:11:12 w1 systemd[1]: Started x.\n")
             + status("dead", "Mar 06 10:11:12 w2 systemd[1]: Stopped x.\n")});
        row("by prompts",
            {"root@w1:~# systemctl status kubelet\n" + status("active")
             + "root@w2:~# systemctl status kubelet\n" + status("dead")});
        row("by prompts, one with a journal",
            {"root@w1:~# systemctl status kubelet\n"
             + status("active", "Mar 06 10:11:12 w1 systemd[1]: Started x.\n")
             + "root@w2:~# systemctl status kubelet\n" + status("dead")});
        row("by headings", {"===== w1 =====\n" + status("active") + "===== w2 =====\n" + status("dead")});
        row("by Ansible",
            {"w1 | CHANGED | rc=0 >>\n" + status("active") + "w2 | FAILED | rc=3 >>\n" + status("dead")});
        row("by pdsh",
            {"w1: ● kubelet.service - x\nw1:      Active: active\nw1: x\nw2: ● kubelet.service - x\nw2:      "
             "Active: dead\nw2: x\n"});
    }

    void detectsHostFromText()
    {
        QFETCH(const QVector<QByteArray>, texts);
        QCOMPARE(reportedInfo(caseFromText(texts, probes())),
                 (QStringList{QStringLiteral("w1: active"), QStringLiteral("w2: dead")}));
    }

    void singleHostIsNotSplit_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("a prompt and a journal by two names") << "root@k8s:~# systemctl status kubelet\n"
                + status("active", "Mar 06 10:11:12 cp-1 systemd[1]: x\n");
        QTest::newRow("with and without its domain") << status(
            "active", "Mar 06 10:11:12 cp-1 systemd[1]: x\nMar 06 10:11:12 cp-1.example systemd[1]: x\n");
        QTest::newRow("a list of addresses") << "- 10.96.0.10\n- 10.96.0.11\n" + status("active");
        QTest::newRow("one heading") << "=== w1 ===\n" + status("active");
        QTest::newRow("levels where others have hosts")
            << "2024-03-16T01:48:44Z info main: x\n2024-03-16T01:48:44Z warn main: x\n" + status("active");
    }

    void singleHostIsNotSplit()
    {
        QFETCH(const QByteArray, text);
        QCOMPARE(caseFromText({text}, probes()).nodes.size(), 1);
    }

    void detectsHostFromPath_data()
    {
        QTest::addColumn<QStringList>("paths");
        QTest::addColumn<QStringList>("hosts");
        const auto row = [](const char *name, const QString &paths, const QString &hosts) {
            QTest::newRow(name) << paths.split(QLatin1Char(' ')) << hosts.split(QLatin1Char(' '));
        };
        row("directories of outputs",
            QStringLiteral("w1/systemctl-status-kubelet.txt w1/notes.md w2/df.txt dump/pods.json"),
            QStringLiteral("w1 w1 w2 -"));
        row("kind's", QStringLiteral("kind-worker/kubelet.log kind-worker/pods/x/0.log kind-version.txt"),
            QStringLiteral("kind-worker kind-worker -"));
        row("in front of the command",
            QStringLiteral("master-01-systemctl-status-kubelet.txt worker-02-systemctl-status-kubelet.txt"),
            QStringLiteral("master-01 worker-02"));
        row("behind it", QStringLiteral("journalctl-kubelet.w1.log journalctl-kubelet.w2.log"),
            QStringLiteral("w1 w2"));
        row("a directory for each service",
            QStringLiteral("snap.microk8s.daemon-kubelite/journal.log containerd/journal.log"),
            QStringLiteral("- -"));
        row("logs of a machine's guests",
            QStringLiteral("m1/var/log/unit-web-1.log m1/var/log/unit-web-2.log"), QStringLiteral("m1 m1"));
        row("numbered files", QStringLiteral("01.txt 02.txt log1.txt log2.txt kubelet-1.28.log"),
            QStringLiteral("- - - - -"));
    }

    void detectsHostFromPath()
    {
        QFETCH(const QStringList, paths);
        QFETCH(const QStringList, hosts);
        QStringList found;
        for (const HostLocation &place : hostLocations(paths)) {
            found.append(place.host.isEmpty() ? QStringLiteral("-") : place.host);
        }
        QCOMPARE(found, hosts);
    }
};

QTEST_GUILESS_MAIN(TestHostTexts)

} // namespace tst_hosttexts

#include "tst_hosttexts.moc"
