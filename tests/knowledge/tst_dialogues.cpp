// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Replays what `tests/lab/incidents --paste` recorded. A file in tests/data/dialogues starts with the ID of
// the cause. Each line "=== COMMAND" is followed by its output; the first is what the operator saw.

#include "casefile/casestore.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "report/summary/narrative.h"
#include "session/filereading.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QTest>

namespace tst_dialogues {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestDialogues : public QObject {
    Q_OBJECT

    Case caseOf(const QString &text) const
    {
        return caseFromTexts({text.toUtf8() + '\n'}, m_plugins.knowledge()).value();
    }
    Diagnosis diagnosed(const Case &pasted) const
    {
        return DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(pasted);
    }
    Narrative narrated(const Case &pasted, const QString &language = u"en"_s) const
    {
        const Diagnosis diagnosis = diagnosed(pasted);
        return narrate({pasted, diagnosis, m_plugins.knowledge()}, Phrases(language));
    }

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void theSuggestedCommandsLeadToTheCause_data()
    {
        QTest::addColumn<QString>("path");
        for (const QFileInfo &file : QDir(inSources("tests/data/dialogues")).entryInfoList(QDir::Files)) {
            QTest::newRow(qPrintable(file.baseName())) << file.filePath();
        }
    }

    void theSuggestedCommandsLeadToTheCause()
    {
        QFETCH(const QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList parts = QString::fromUtf8(file.readAll()).split(u"\n==="_s);
        Case pasted = caseOf(parts.at(1).section(u'\n', 1));
        for (const QString &exchange : parts.mid(2)) {
            const Diagnosis asking = diagnosed(pasted);
            QCOMPARE(asking.next.value(0).command, exchange.section(u'\n', 0, 0).trimmed());
            const Case answer = caseOf(exchange.section(u'\n', 1));
            markAnswered(pasted, asking, answer);
            addFollowUp(pasted, answer, m_plugins.knowledge().probes());
        }
        QCOMPARE(narrated(pasted).headline.causeId, parts.first());
    }

    void onlyAMissingConfigFileConfirmsTheStory_data()
    {
        QTest::addColumn<QString>("output");
        QTest::addColumn<bool>("isConfirmed");
        const QString failed = u"containerd: failed to load TOML: /etc/containerd/config.toml: "_s;
        const QString missing = failed + u"open /etc/containerd/config.toml: no such file or directory\n"_s;
        QTest::newRow("missing") << missing << true;
        QTest::newRow("created since") << QString(missing + u"SystemdCgroup = true\n"_s) << false;
        QTest::newRow("invalid") << QString(failed + u"(12, 3): duplicated tables\n"_s) << false;
    }

    void onlyAMissingConfigFileConfirmsTheStory()
    {
        QFETCH(const QString, output);
        QFile story(inSources("tests/data/story/pasted.txt"));
        QVERIFY(story.open(QIODevice::ReadOnly));
        Case pasted = caseOf(QString::fromUtf8(story.readAll()));
        addFollowUp(pasted, caseOf(output + u"cgroupDriver: systemd"_s), m_plugins.knowledge().probes());
        const CauseVerdict first = diagnosed(pasted).causes.value(0);
        QTEST(first.id == u"containerd-systemdcgroup-false" && first.confidence == Confidence::Confirmed,
              "isConfirmed");
    }

    void theFirstCommandSettlesACommonCause_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("confirming");
        QTest::addColumn<QString>("refuting");
        QTest::newRow("swap-enabled")
            << "E0104 17:45:15.243198 1513 run.go:72] \"command failed\" err=\"failed to run Kubelet: "
               "running "
               "with swap on is not supported, please disable swap or set --fail-swap-on flag to false\""
            << "Swap devices: 1"
            << "Swap devices: 0";
        QTest::newRow("apiserver-cert-expired")
            << "Unable to connect to the server: tls: failed to verify certificate: x509: certificate has "
               "expired or is not yet valid: current time 2027-01-04T17:01:39Z is after 2027-01-04T17:01:06Z"
            << "API server: notAfter=Jan  4 17:01:06 2027 GMT\nAPI server: Certificate will expire\n"
               "API server: NTPSynchronized=yes"
            << "API server: notAfter=Jan  4 17:05:06 2028 GMT\nAPI server: Certificate will not expire";
        QTest::newRow("kubectl-without-kubeconfig") << "The connection to the server localhost:8080 was "
                                                       "refused - did you specify the right host or port?"
                                                    << "kubectl contexts: 0"
                                                    << "kubectl contexts: 2";
    }

    void theFirstCommandSettlesACommonCause()
    {
        QFETCH(const QString, error);
        QFETCH(const QString, confirming);
        QFETCH(const QString, refuting);
        const QString cause = QLatin1String(QTest::currentDataTag());
        const auto answered = [&](const QString &output) {
            Case pasted = caseOf(error);
            addFollowUp(pasted, caseOf(output), m_plugins.knowledge().probes());
            return diagnosed(pasted).causes;
        };
        const Narrative asking = narrated(caseOf(error));
        QCOMPARE(asking.headline.causeId, cause);
        QCOMPARE(asking.headline.next.command, diagnosed(caseOf(error)).next.value(0).command);
        QCOMPARE(answered(confirming).value(0).id, cause);
        QCOMPARE(answered(confirming).value(0).confidence, Confidence::Confirmed);
        QVERIFY(!mapped(answered(refuting), &CauseVerdict::id).contains(cause));
    }

    void anAnswerThatSettlesNothingIsAskedForOnlyTwice()
    {
        Case pasted =
            caseOf(u"Unable to connect to the server: x509: certificate has expired or is not yet valid: "
                   "current time 2037-01-04T17:01:39Z is after 2027-11-03T10:01:06Z"_s);
        const QString first = diagnosed(pasted).next.value(0).command;
        for (int answers = 0; answers < 2; ++answers) {
            const Diagnosis asking = diagnosed(pasted);
            QCOMPARE(asking.next.value(0).command, first);
            const Case answer =
                caseOf(u"API server: Certificate will expire\nAPI server: NTPSynchronized=no"_s);
            markAnswered(pasted, asking, answer);
            addFollowUp(pasted, answer, m_plugins.knowledge().probes());
        }
        const Diagnosis last = diagnosed(pasted);
        QCOMPARE(last.causes.value(0).confidence, Confidence::Likely);
        QVERIFY(last.next.value(0).command != first);
    }

    void aSentenceLeavesOutANodeWithoutAName()
    {
        const Case pasted = caseOf(u"NAME STATUS ROLES AGE VERSION\nw1 NotReady <none> 5m v1.34.3\n"
                                   "disabled_plugins = [\"cri\"]"_s);
        QVERIFY(narrated(pasted).causes.value(0).sentence.startsWith(u"containerd runs with"));
        QVERIFY(!narrated(pasted, u"ru"_s).causes.value(0).sentence.contains(u"  "));
    }

    void aPastedLogHidesNoOtherText()
    {
        const Case pasted =
            caseOf(u"Jan 04 16:54:37 w1 kubelet[573]: I0104 16:54:37.542589 573 factory.go:221] Registration "
                   u"of the crio "
                   "container factory failed: dial unix /var/run/crio/crio.sock: connect: no such file or "
                   "directory\n\n"
                   "  Ready False KubeletNotReady container runtime network not ready: NetworkReady=false "
                   "reason:NetworkPluginNotReady"_s);
        QCOMPARE(mapped(diagnosed(pasted).causes, &CauseVerdict::id), QStringList{u"cni-config-missing"_s});
    }

    void aDamagedDatabaseIsThatOfTheProgramThatCrashed_data()
    {
        QTest::addColumn<QString>("caller");
        QTest::addColumn<QString>("cause");
        const QString containerd = u"github.com/containerd/containerd/services/server.New(0xc0003a41d8)"_s;
        QTest::newRow("containerd") << containerd << "containerd-database-damaged";
        QTest::newRow("shortened") << u"[... 12 more ...]\n"_s + containerd << "containerd-database-damaged";
        QTest::newRow("remark") << u"\nand further down:\n\n"_s + containerd << "containerd-database-damaged";
        QTest::newRow("etcd") << "go.etcd.io/etcd/server/v3/mvcc/backend.New(...)"
                              << "etcd-db-corrupt";
    }

    void aDamagedDatabaseIsThatOfTheProgramThatCrashed()
    {
        QFETCH(const QString, caller);
        QFETCH(const QString, cause);
        const Case pasted = caseOf(
            u"panic: assertion failed: Page expected to be: 21, but self identifies as 0\n\n"
            "goroutine 1 [running]:\ngo.etcd.io/bbolt.(*DB).freepages(0xc000380488)\n"
            "\tgo.etcd.io/bbolt/db.go:1205 +0x21b\ngo.etcd.io/bbolt.(*DB).loadFreelist(0xc000380488?)\n"
            "\tgo.etcd.io/bbolt/db.go:413 +0x3b\n"_s
            + caller);
        QCOMPARE(mapped(diagnosed(pasted).causes, &CauseVerdict::id), QStringList{cause});
    }

    void aGuessFromAnExcerptIsCheckedBeforeAnythingIsChanged()
    {
        const Headline headline =
            narrated(caseOf(u"panic: assertion failed: Page expected to be: 21, but self identifies as 0"_s))
                .headline;
        QCOMPARE(headline.causeId, u"etcd-db-corrupt"_s);
        QVERIFY2(headline.next.command.startsWith(u"crictl logs"), qPrintable(headline.next.command));
    }

    void aFailedRequestBlamesOnlyWhatIsInItsWay_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("cause");
        const QString timeout = u"wget: download timed out\n"_s;
        const QString ufw = u"udp UNCONN 0 0 0.0.0.0:8472 0.0.0.0:*\n*filter\n:INPUT DROP [0:0]\n"
                            "-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT\n"_s;
        const QString bridge =
            u"{\n\"cniVersion\": \"1.0.0\",\n\"ipam\": {\"subnet\": \"10.244.0.0/16\"}\n}"_s;
        const auto row = [](const char *name, const QString &text, const char *cause) {
            QTest::newRow(name) << text << QString::fromLatin1(cause);
        };
        row("the overlay port", timeout + ufw, "overlay-port-blocked");
        row("a trusted network", timeout + ufw + u"-A INPUT -s 192.168.1.0/24 -j ACCEPT"_s, "");
        row("the API server",
            u"dial tcp 10.0.0.1:6443: i/o timeout\ncurl: (28) Connection timed out\n"_s + ufw,
            "firewall-blocks-ports");
        row("an allowed bridge", timeout + u":FORWARD DROP [0:0]\n-A FORWARD -i br0 -j ACCEPT"_s, "");
        row("a single node", timeout + u"PodCIDR: 10.244.0.0/24\n"_s + bridge, "");
    }

    void aFailedRequestBlamesOnlyWhatIsInItsWay()
    {
        QFETCH(const QString, text);
        QTEST(narrated(caseOf(text)).headline.causeId, "cause");
    }

    void commandsFitTheDistribution_data()
    {
        QTest::addColumn<QString>("text");
        const QString refused = u"The connection to the server 127.0.0.1:6443 was refused\n"
                                "Error from server: etcdserver: request timed out\n"_s;
        QTest::newRow("k3s") << QString(u"$ ls /var/lib/rancher/k3s\n"_s + refused);
        QTest::newRow("microk8s") << QString(u"$ ls /var/snap/microk8s\n"_s + refused);
    }

    void commandsFitTheDistribution()
    {
        static const QRegularExpression ofKubeadm(
            uR"(/var/log/pods|/etc/kubernetes|kubeadm|(?<!k3s )crictl|-u kubelet)"_s);
        QFETCH(const QString, text);
        const QVector<NextProbe> next = diagnosed(caseOf(text)).next;
        QVERIFY(next.size() >= 2);
        for (const NextProbe &each : next) {
            QVERIFY2(!each.command.contains(ofKubeadm), qPrintable(each.command));
        }
    }
};

QTEST_GUILESS_MAIN(TestDialogues)

} // namespace tst_dialogues

#include "tst_dialogues.moc"
