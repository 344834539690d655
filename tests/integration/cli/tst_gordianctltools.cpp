// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What `gordianctl mcp` reads on a node: this machine, with a directory as its root and real bind mounts.

#include "gordianctlrun.h"
#include "support/skip.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_gordianctltools {

using namespace Qt::StringLiterals;

namespace {

const std::pair<const char *, const char *> kFiles[] = {
    {"var/lib/kubelet/config.yaml", "cgroupDriver: systemd # PL4NTED\n"},
    {"var/lib/kubelet/plugins/kubernetes.io/csi/d/1/globalmount/PL4NTED.json", ""},
    {"var/lib/kubelet/plugins/kubernetes.io/csi/d/1/globalmount/config.yaml", "a: PL4NTED\n"},
    {"var/lib/kubelet/data/settings.yaml", "a: PL4NTED\n"},
    {"var/lib/kubelet/pki/dump.json", "PL4NTED\n"},
    {"var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/pv/empty", ""},
    {"srv/PL4NTED.json", ""},
    {"srv/settings.yaml", "a: PL4NTED\n"},
    {"etc/kubernetes/admin.conf", "kind: Config\n"},
    {"etc/kubernetes/bound/empty", ""},
    {"etc/kubernetes/bound.yaml", ""},
    {"etc/kubernetes/local/settings.yaml", "a: PL4NTED\n"},
    {"etc/kubernetes/shop/orders.json", "PL4NTED\n"},
    {"etc/kubernetes/shop.d/orders.json", "PL4NTED\n"},
    {"etc/kubernetes/shop.yaml", "a: PL4NTED\n"},
    {"etc/kubernetes/audit/policy.yaml", "kind: Policy\n"},
    {"etc/kubernetes/manifests/kube-apiserver.yaml",
     "    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n"},
    {"etc/cni/net.d/10-pods.conflist", "{\"type\": \"bridge\"}\n"},
    {"var/log/pods/kube-system_agent_u9/agent/0.log", ""},
    {"var/lib/kubelet/pods/u9/etc-hosts", ""},
    {"container/directory/empty", ""},
    {"container/file", ""},
    {"etc/containerd/config.toml",
     "[mirror]\n  endpoint = [\"https://mirror.test/v2/PL4NTED\"]\n  health = "
     "\"https://mirror.test/healthz?k=PL4NTED\"\n"
     "  SystemdCgroup = true\n[mirror.header]\n  x-tenant = \"PL4NTED\"\n"},
    {"etc/haproxy/haproxy.cfg",
     "frontend api\n  bind *:6443\n  acl ok hdr(X-Auth-Token) -m str PL4NTED\n  # acl old hdr(X) PL4NTED\n"
     "  use_backend api if { hdr(X) PL4NTED }\nbackend api\n  option httpchk GET /PL4NTED\n"
     "  server cp1 10.0.0.1:6443 check inter 2s\n"},
    {"etc/keepalived/keepalived.conf",
     "vrrp_script alive {\n  script \"/usr/local/bin/check PL4NTED\"\n}\nvrrp_script b { script \"/bin/c "
     "PL4NTED\" }\n"
     "! PL4NTED\nvrrp_instance VI_1 {\n  priority 100\n  notify /bin/tell \\\n    PL4NTED\n"
     "  virtual_ipaddress {\n    10.0.0.9/24\n  }\n}\n"},
    {"etc/kubernetes/site.conf",
     "lower=PL4NTED\n  INDENTED=PL4NTED\n\texport Mixed = PL4NTED\ndeclare -x "
     "a=\"one\nPL4NTED\"\nb=one\\\nPL4NTED\nlast line\n"},
    {"etc/kubernetes/site.env", "lower=PL4NTED\n  INDENTED=PL4NTED\nKUBELET_EXTRA_ARGS=--v=2\n"},
    {"etc/systemd/system/a.service",
     "[Service]\nRestart=always\n  lower=PL4NTED\nExecStart=/bin/a PL4NTED\n"},
    {"etc/sysctl.d/k8s.conf", "net.ipv4.ip_forward=1\n"},
    {"var/log/pods/shop_web_1/web/0.log", "order of T3NANT\n"},
    {"var/log/pods/kube-prometheus_web_1/web/0.log", "order of T3NANT\n"},
    {"var/log/pods/kube-system_etcd-n1_1/etcd/0.log", "etcd is ready\n"},
    {"bin/journalctl",
     "#!/bin/sh\ncase $1 in --unit=shop) echo T3NANT ;; --unit=kubelet) echo kubelet is ready ;; esac\n"},
    {"bin/kubectl", R"sh(#!/bin/sh
case $* in
*'get configmaps coredns -n kube-system '*) printf 'apiVersion: v1\ndata:\n  Corefile: forward\nkind: ConfigMap\nmetadata: {}\n' ;;
*'get configmaps '*) printf 'apiVersion: v1\ndata:\n  motto: T3NANT\nkind: ConfigMap\nmetadata: {}\n' ;;
*'get pods web '*) printf 'apiVersion: v1\nkind: Pod\nstatus:\n  containerStatuses:\n  - lastState:\n      terminated:\n'
  printf '        message: |\n          panic\n\n          T3NANT\n        reason: Error\n' ;;
*) exit 1 ;;
esac
)sh"},
};

// The kubelet's directory may be on a disk of its own.
const char kMounts[] = R"(set -e; cd node
mount --bind var/lib/kubelet var/lib/kubelet
mount --bind srv etc/kubernetes/bound
mount --bind srv/settings.yaml etc/kubernetes/bound.yaml
mount --bind etc/kubernetes/local var/lib/kubelet/pods/u/volumes/kubernetes.io~local-volume/pv
container() {
  setpriv --pdeathsig KILL unshare -m sh -ec 'mount --bind -o "$3" "$1" container/directory
    mount --bind "$2" container/file; : >"$0"; exec sleep 900' "started.$$.$1" "$2" "$3" "$4" </dev/null >/dev/null 2>&1 &
  while [ ! -e "started.$$.$1" ]; do kill -0 $!; sleep 0.1; done
}
container shop etc/kubernetes/shop.d etc/kubernetes/shop.yaml rw
container scanner etc/kubernetes srv/settings.yaml ro
container agent etc/cni/net.d var/lib/kubelet/pods/u9/etc-hosts rw
export GORDIAN_ROOT="$PWD" PATH="$PWD/bin:$PATH"; cd ..; exec "$@")";

struct Call {
    QByteArray tool;
    QByteArray arguments; ///< JSON members, with single quotes
    QByteArray expected;
};

Call readFile(const QByteArray &path, const QByteArray &expected)
{
    return {"read_file", "'path':'" + path + "'", expected};
}

QList<Call> applicationCalls(const QByteArray &expected)
{
    return {{"read_pod_log", "'namespace':'shop','name':'web'", expected},
            {"read_pod_log", "'namespace':'kube-prometheus','name':'web'", expected},
            {"inspect_unit", "'unit':'shop'", expected},
            {"get_api_object", "'resource':'configmaps','namespace':'kube-prometheus','name':'kube-grafana'",
             expected},
            {"get_api_object", "'resource':'configmaps','namespace':'kube-system','name':'coredns-of-shop'",
             expected}};
}

} // namespace

class TestGordianctlTools : public QObject {
    Q_OBJECT

    Gordianctl m_home;

    /// One session, because each starts with a collection. Reports every call with an unexpected result.
    QByteArray mistakesIn(const QList<Call> &calls, const QByteArray &forbidden,
                          const QStringList &options = {})
    {
        QByteArray input = "{'jsonrpc':'2.0','id':'start','method':'initialize'}\n";
        for (qsizetype i = 0; i < calls.size(); ++i) {
            input += "{'jsonrpc':'2.0','id':" + QByteArray::number(i)
                + ",'method':'tools/call','params':{'name':'" + calls[i].tool
                + "','arguments':{'node':'localhost'," + calls[i].arguments + "}}}\n";
        }
        const RunResult run =
            m_home.runUnder({u"unshare"_s, u"-rm"_s, u"sh"_s, u"-c"_s, QLatin1String(kMounts), u"sh"_s},
                            QStringList{u"mcp"_s, u"--local"_s, u"--no-network-tests"_s} + options,
                            input.replace('\'', '"'), 400);
        QMap<int, QByteArray> results;
        for (const QByteArray &line : run.out.split('\n')) {
            const QJsonDocument reply = QJsonDocument::fromJson(line);
            results[reply[u"id"].toInt(-1)] =
                reply[u"result"][u"structuredContent"][u"untrustedText"].toString().toUtf8();
        }
        QByteArray mistakes = run.err;
        for (int i = 0; i < calls.size(); ++i) {
            if (!results[i].contains(calls[i].expected) || results[i].contains(forbidden)) {
                mistakes += '\n' + calls[i].arguments + " -> " + results[i];
            }
        }
        return mistakes;
    }

private slots:
    void initTestCase()
    {
        if (QProcess::execute(u"unshare"_s, {u"-rm"_s, u"true"_s}) != 0) {
            SKIP_OR_FAIL("Bind mounts need a user namespace.");
        }
        for (const auto &[name, text] : kFiles) {
            const QString path = u"node/"_s + QLatin1String(name);
            QVERIFY(QDir().mkpath(QFileInfo(m_home.path(path)).path()));
            m_home.write(path, text);
            QVERIFY(QFile::setPermissions(m_home.path(path),
                                          QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        }
        QVERIFY(QFile::link(u"bound/settings.yaml"_s, m_home.path(u"node/etc/kubernetes/link.yaml"_s)));
    }

    void volumesAreNeverRead()
    {
        const QByteArray staged = "/var/lib/kubelet/plugins/kubernetes.io/csi/d/1/globalmount";
        const QByteArray mistakes =
            mistakesIn({readFile(staged + "/config.yaml", "Refused"),
                        {"list_directory", "'path':'" + staged + "'", "Refused"},
                        readFile("/var/lib/kubelet/data/settings.yaml", "Refused"),
                        readFile("/var/lib/kubelet/pki/dump.json", "Refused"),
                        readFile("/etc/kubernetes/bound/settings.yaml", "another mount"),
                        readFile("/etc/kubernetes/bound.yaml", "another mount"),
                        readFile("/etc/kubernetes/link.yaml", "another mount"),
                        readFile("/etc/kubernetes/local/settings.yaml", "in a volume"),
                        {"list_directory", "'path':'/etc/kubernetes/bound'", "another mount"},
                        {"list_directory", "'path':'/var/lib/kubelet'", "config.yaml"},
                        readFile("/var/lib/kubelet/config.yaml", "cgroupDriver: systemd")},
                       "PL4NTED");
        QVERIFY2(mistakes.isEmpty(), mistakes);
    }

    void hostPathVolumesAreNeverRead()
    {
        const QByteArray mistakes =
            mistakesIn({readFile("/etc/kubernetes/shop.d/orders.json", "in a volume"),
                        readFile("/etc/kubernetes/shop.yaml", "in a volume"),
                        {"list_directory", "'path':'/etc/kubernetes/shop.d'", "in a volume"},
                        // Its pod is down.
                        readFile("/etc/kubernetes/shop/orders.json", "may be a volume"),
                        {"list_directory", "'path':'/etc/kubernetes/shop'", "may be a volume"},
                        readFile("/etc/kubernetes/audit/policy.yaml", "kind: Policy"),
                        readFile("/etc/kubernetes/manifests/kube-apiserver.yaml", "kube-apiserver.yaml"),
                        readFile("/etc/cni/net.d/10-pods.conflist", "bridge")},
                       "PL4NTED");
        QVERIFY2(mistakes.isEmpty(), mistakes);
    }

    void filesShowOnlyKnownSettings()
    {
        const QByteArray mistakes =
            mistakesIn({readFile("/etc/containerd/config.toml",
                                 "https://mirror.test/healthz?withheld\"\n  SystemdCgroup = true"),
                        readFile("/etc/haproxy/haproxy.cfg", "server cp1 10.0.0.1:6443 check inter 2s"),
                        readFile("/etc/keepalived/keepalived.conf", "virtual_ipaddress {\n    10.0.0.9/24"),
                        readFile("/etc/kubernetes/site.conf", "last line"),
                        readFile("/etc/kubernetes/site.env", "--v=2"),
                        readFile("/etc/systemd/system/a.service", "Restart=always"),
                        readFile("/etc/sysctl.d/k8s.conf", "ip_forward=1")},
                       "PL4NTED");
        QVERIFY2(mistakes.isEmpty(), mistakes);
    }

    void theDiagnosisQuotesAnApplicationOnlyOnRequest()
    {
        QVERIFY(QDir().mkpath(m_home.path(u"bundle/var/log/pods/shop_web_1/web"_s)));
        m_home.write(u"bundle/var/log/pods/shop_web_1/web/0.log"_s, "panic: order of T3NANT\n");
        m_home.write(u"bundle/pods.txt"_s,
                     "NAMESPACE   NAME   READY   STATUS             RESTARTS   AGE\n"
                     "shop        web    0/1     CrashLoopBackOff   4          12m\n");
        for (const bool isShared : {false, true}) {
            const QStringList shares(isShared ? 1 : 0, u"--share-application-data"_s);
            const QStringList from = QStringList{u"--from=bundle"_s} + shares;
            const QStringList triage = QStringList{u"triage"_s, u"bundle"_s, u"--brief=-"_s} + shares;
            const RunResult opinion =
                m_home.run(QStringList{u"second-opinion"_s, u"--show-request"_s} + from);
            const RunResult mcp = m_home.run(
                QStringList{u"mcp"_s} + from,
                QByteArray("{'jsonrpc':'2.0','id':0,'method':'initialize'}\n"
                           "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'diagnose'}}\n")
                    .replace('\'', '"'));
            for (const RunResult &run :
                 {opinion, mcp, m_home.run(triage), m_home.run(triage + QStringList{u"--anonymize"_s})}) {
                QVERIFY2(run.out.contains("CrashLoopBackOff") && run.out.contains("T3NANT") == isShared,
                         run.all());
            }
        }
    }

    void applicationDataIsOptIn()
    {
        const Call pod{"get_api_object", "'resource':'pods','namespace':'shop','name':'web'",
                       "reason: Error"};
        const QList<Call> system{
            pod,
            {"read_pod_log", "'namespace':'kube-system','name':'etcd'", "etcd is ready"},
            {"inspect_unit", "'unit':'kubelet'", "kubelet is ready"},
            {"get_api_object", "'resource':'configmaps','namespace':'kube-system','name':'coredns'",
             "forward"},
            {"read_pod_log", "'namespace':'shop','name':'web','application_data':'allowed'",
             "Unknown argument"}};
        QByteArray mistakes = mistakesIn(applicationCalls("--share-application-data") + system, "T3NANT");
        QVERIFY2(mistakes.isEmpty(), mistakes);
        mistakes = mistakesIn(applicationCalls("T3NANT") << Call{pod.tool, pod.arguments, "T3NANT"}
                                                         << readFile("/etc/kubernetes/bound.yaml", "Refused"),
                              "PL4NTED", {u"--share-application-data"_s});
        QVERIFY2(mistakes.isEmpty(), mistakes);
    }
};

QTEST_GUILESS_MAIN(TestGordianctlTools)

} // namespace tst_gordianctltools

#include "tst_gordianctltools.moc"
