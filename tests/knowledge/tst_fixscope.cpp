// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A fix of the node's packs changes what is at fault, and nothing next to it.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "fix/edit/apiedit.h"
#include "match/matcher.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace tst_fixscope {

using namespace gordian;
using namespace gordian::test;
using namespace Qt::StringLiterals;

class TestFixScope : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void relabelsOnlyWhatIsDenied_data();
    void relabelsOnlyWhatIsDenied();
    void noStepForcesALabel();
    void aNewNameReachesNodesThatJoinLater_data();
    void aNewNameReachesNodesThatJoinLater();
    void changesOnlyTheseFiles_data();
    void changesOnlyTheseFiles();
    void noCaIsTrustedForTheWholeNode();
    void turnsOffOnlyThePlannedSwap();
    void aResignedCertificateGetsNoNewUsage();
    void isAWorkaround_data();
    void isAWorkaround();

private:
    /// For the fixture CAUSE/FILE, followed by the lines `more`.
    CauseVerdict verdictOn(const QString &fixture, const QString &more = {}) const;

    PluginHost m_plugins;
};

// These follow the class, because moc misreads raw strings.
namespace {

/// SELinux as restorecon(8) describes it, with the labels in a file: the test machine has none.
constexpr auto kSelinux = R"sh(
label_of() { awk -v path="$1" '$1 == path { label = $2 } END { print label }' labels; }
policy_of() { case $1 in */opt/cni*) echo u:r:container_file_t:s0 ;; *) echo u:r:default_t:s0 ;; esac; }
chcon() { echo "$3 $2" >>labels; }
stat() { shift 2; for file; do echo "$(label_of "$file") $file"; done; }
journalctl() { :; }
restorecon() {
  options=; case $1 in -*) options=$1; shift ;; esac
  case $options in *R*) set -- $(find "$@") ;; esac
  for file; do
    from=$(label_of "$file") to=$(policy_of "$file")
    case $options:$from in *:"$to" | *:) continue ;; *F*:*) ;; *:container_file_t:*) continue ;; esac
    case $options in *n*) echo "Would relabel $file from $from to $to" ;; *) echo "$file $to" >>labels ;; esac
  done
}
label() { mkdir -p "$(dirname ".$2")"; [ -e ".$2" ] || touch ".$2"; echo "$PWD$2 u:r:$1:s0" >>labels; }
deny() {
  mkdir -p var/log/audit
  echo "type=AVC msg=audit(1783939702.157:400): avc:  denied  { write } for  pid=3390 comm=\"$1\" name=\"${2##*/}\"" \
    "dev=\"vda4\" ino=$(command stat -c %i ".$2") scontext=system_u:system_r:container_t:s0:c254,c465" \
    "tcontext=$(label_of "$PWD$2") tclass=dir permissive=0" >>var/log/audit/audit.log
}
types() { for file; do label_of "$PWD$file" | cut -d : -f 3; done; }
)sh";

constexpr auto kExpiredClientCertificate = R"sh(
mkdir -p etc/ssl/etcd/ssl && cd etc/ssl/etcd/ssl
new() { openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "$@"; }
new -x509 -subj /CN=ca -keyout ca-key.pem -out ca.pem
printf 'extendedKeyUsage=clientAuth\nsubjectAltName=DNS:cp1,IP:192.0.2.1\n' >extensions
new -subj /CN=node -keyout node-cp1-key.pem |
  openssl x509 -req -CA ca.pem -CAkey ca-key.pem -set_serial 1 -days -1 -extfile extensions -out node-cp1.pem
)sh";

/// A directory that stands for the root of a node.
class NodeRoot {
public:
    /// Standard output. The script's own paths must be relative.
    QString run(const QString &script) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_root.path());
        shell.start(u"sh"_s, {u"-c"_s, u"KEEP=$PWD\n"_s + script});
        shell.waitForFinished(-1);
        return QString::fromUtf8(shell.readAllStandardOutput()).simplified();
    }

    /// A command of the action, with its targets and the paths of this node.
    QString command(const Action &action, QString Action::*part) const
    {
        static const QRegularExpression top(uR"((?<![\w/])/(etc|opt|var|proc)/)"_s);
        return u"TARGETS=$(\n%1\n) || exit\n%2\n"_s.arg(action.targets, action.*part)
            .replace(top, m_root.path() + uR"(/\1/)"_s);
    }

private:
    QTemporaryDir m_root;
};

QStringList filesOf(const Fix &fix)
{
    QStringList files;
    for (const Action &action : fix.actions) {
        files += action.file.isEmpty() ? action.touches : QStringList{action.file};
    }
    return files;
}

} // namespace

CauseVerdict TestFixScope::verdictOn(const QString &fixture, const QString &more) const
{
    static const QRegularExpression collected(u"=== collected .*"_s);
    QFile base(causeDirectory(fixture.section(u'/', 0, 0)) + u'/' + fixture.section(u'/', 1));
    const QString text = QString::fromUtf8(base.open(QIODevice::ReadOnly) ? base.readAll() : QByteArray());
    const QString extended = u"=== base %1\n%2\n%3\n"_s.arg(fixture, collected.match(text).captured(), more);
    const Diagnosis diagnosis = DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers())
                                    .diagnose(parseCaseFixture(extended.toUtf8()).value());
    const CauseVerdict *cause = findBy(diagnosis.causes, fixture.section(u'/', 0, 0), &CauseVerdict::id);
    if (!cause) {
        qFatal("the cause was not found");
    }
    return *cause;
}

void TestFixScope::relabelsOnlyWhatIsDenied_data()
{
    QTest::addColumn<QString>("denials");
    QTest::addColumn<QString>("types"); // of the CNI directory, etcd's, two certificates and a kubeconfig
    QTest::newRow("the CNI installer")
        << "deny cp /opt/cni/bin"
        << "container_file_t container_file_t admin_home_t admin_home_t admin_home_t";
    QTest::newRow("a certificate, and the next one that would be")
        << "deny kube-apiserver /etc/kubernetes/pki/ca.crt"
        << "usr_t container_file_t default_t default_t admin_home_t";
    QTest::newRow("another program is denied the data of etcd")
        << "label container_var_lib_t /var/lib/etcd; deny backup /var/lib/etcd; deny cp /opt/cni/bin"
        << "container_file_t container_var_lib_t admin_home_t admin_home_t admin_home_t";
    QTest::newRow("nothing that restorecon would change")
        << "deny etcd /var/lib/etcd"
        << "usr_t container_file_t admin_home_t admin_home_t admin_home_t";
}

void TestFixScope::relabelsOnlyWhatIsDenied()
{
    QFETCH(const QString, denials);
    const Fix fix = verdictOn(u"selinux-denies-cni-install/sick.case"_s).fixes.value(0);
    QCOMPARE(fix.actions.size(), 1);
    const NodeRoot node;
    const auto run = [&](const QString &script) { return node.run(QLatin1String(kSelinux) + script); };
    const QString others =
        u" /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/admin.conf"_s;
    run(u"mkdir -p opt/cni/bin var/lib/etcd; label usr_t /opt/cni/bin; label container_file_t /var/lib/etcd\n"
        "for each in %1; do label admin_home_t $each; done\n%2"_s.arg(others, denials));
    const QString types = u"types /opt/cni/bin /var/lib/etcd"_s + others;
    const QString before = run(types);
    run(u"mkdir keep; KEEP=keep\n"_s + node.command(fix.actions.first(), &Action::command));
    QTEST(run(types), "types");
    run(u"KEEP=keep\n"_s + fix.actions.first().undo);
    QCOMPARE(run(types), before);
    QVERIFY(fix.verification.command.contains(u"for each in etcd kube-apiserver"));
}

void TestFixScope::noStepForcesALabel()
{
    static const QRegularExpression forced(uR"(\brestorecon -\w*F)"_s);
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        for (const FixStep &step : cause.steps) {
            QVERIFY2(!step.command.contains(forced), qPrintable(step.command));
        }
    }
}

void TestFixScope::aNewNameReachesNodesThatJoinLater_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    const auto row = [](const char *name, const char *before, const char *after) {
        QTest::newRow(name) << QByteArray(before) << QByteArray(after);
    };
    row("no settings", "apiServer: {}\n", "apiServer:\n  certSANs:\n  - k8s.corp.test\n");
    row("other settings", "apiServer:\n  timeoutForControlPlane: 4m0s\n",
        "apiServer:\n  certSANs:\n  - k8s.corp.test\n  timeoutForControlPlane: 4m0s\n");
    row("other names", "apiServer:\n  certSANs:\n  - a\n",
        "apiServer:\n  certSANs:\n  - a\n  - k8s.corp.test\n");
    row("in one line", "apiServer:\n  certSANs: []\n", "apiServer:\n  certSANs: [\"k8s.corp.test\"]\n");
    row("already there", "apiServer:\n  certSANs:\n  - k8s.corp.test\n",
        "apiServer:\n  certSANs:\n  - k8s.corp.test\n");
}

void TestFixScope::aNewNameReachesNodesThatJoinLater()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, after);
    const CauseVerdict cause = verdictOn(u"apiserver-san-missing/sick-operator.case"_s);
    const QVector<Fix> parts = cause.partsOf(cause.fixes.value(0));
    QCOMPARE(parts.size(), 2);
    QCOMPARE(mapped(parts, &Fix::snapshotsEtcd), (QVector<bool>{false, true}));
    const Action edit = parts.first().actions.first();
    QCOMPARE(edit.apiObject, u"kube-system/configmap/kubeadm-config");
    const QByteArray rest = "kind: ClusterConfiguration\n";
    const auto planned =
        plannedApiEdit(edit, "0b9f3c1e-7a52-4d0c-9d55-3f6f2f1c8e77\n" + before + rest + "<end>\n");
    QVERIFY(planned);
    QCOMPARE(planned->after, after + rest);
    QCOMPARE(planned->isDone, before == after);
}

void TestFixScope::changesOnlyTheseFiles_data()
{
    QTest::addColumn<QString>("fixture");
    QTest::addColumn<QString>("more");
    QTest::addColumn<QString>("files");
    QTest::newRow("one certificate is from the future")
        << "apiserver-cert-not-yet-valid/sick.case"
        << ""
        << "/etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key";
    QTest::newRow("one key is missing")
        << "control-plane-file-missing/sick.case"
        << ""
        << "/etc/kubernetes/pki/etcd/server.crt /etc/kubernetes/pki/etcd/server.key";
    QTest::newRow("only forwarding is off") << "br-netfilter-or-ip-forward-off/sick.case"
                                            << ""
                                            << "/etc/sysctl.d/zz-gordian-net.ipv4.ip_forward.conf";
    QTest::newRow("Calico needs no br_netfilter")
        << "br-netfilter-or-ip-forward-off/sick.case"
        << "=== probe host.kernel-settings\n=== section sysctl\nnet.ipv4.ip_forward = 0\n"
           "=== probe cni.config\n=== section /etc/cni/net.d/10-calico.conflist\n"
           "{\"cniVersion\": \"0.3.1\", \"name\": \"k8s-pod-network\", \"plugins\": [{\"type\": \"calico\"}]}"
        << "/etc/sysctl.d/zz-gordian-net.ipv4.ip_forward.conf";
}

void TestFixScope::changesOnlyTheseFiles()
{
    QFETCH(const QString, fixture);
    QFETCH(const QString, more);
    QTEST(filesOf(verdictOn(fixture, more).fixes.value(0)).join(u' '), "files");
}

void TestFixScope::noCaIsTrustedForTheWholeNode()
{
    const QString more = u"=== probe runtime.registry-trust\nconfig-path /etc/containerd/certs.d\n"
                         "registry r.test has a certificate from a CA that this node does not trust\n"_s;
    const QString fixture = u"registry-ca-untrusted/sick.case"_s;
    QCOMPARE(filesOf(verdictOn(fixture, more).fixes.value(0)),
             QStringList{u"/etc/containerd/certs.d/r.test/gordian-ca.crt"_s});
    QVERIFY(verdictOn(fixture, more + u"indirect r.test\nstore update-ca-certificates"_s).fixes.isEmpty());
}

void TestFixScope::turnsOffOnlyThePlannedSwap()
{
    Action action = verdictOn(u"swap-enabled/sick.case"_s).fixes.value(0).actions.value(1);
    const NodeRoot node;
    node.run(u"mkdir proc; printf 'Filename Type\\n/swapfile file 1 0 -2\\n' >proc/swaps"_s);
    action.command.prepend(u"echo '/added file 1 0 -3' >>/proc/swaps\n"_s);
    QCOMPARE(node.run(u"swapoff() { echo \"$@\"; }\n"_s + node.command(action, &Action::command)),
             u"/swapfile");
}

void TestFixScope::aResignedCertificateGetsNoNewUsage()
{
    const auto &rules = m_plugins.knowledge().fixes();
    Action action = findBy(rules, u"re-sign-etcd-certificates", [](const FixRule &rule) {
                        return rule.fix.id;
                    })->fix.actions.value(2);
    const Distribution *kubespray =
        findBy(m_plugins.knowledge().distributions(), u"kubespray", &Distribution::id);
    action.command = kubespray->filled(action.command).replace(u"node-*"_s, u"node-cp1"_s);
    const NodeRoot node;
    node.run(QLatin1String(kExpiredClientCertificate));
    node.run(node.command(action, &Action::command));
    QCOMPARE(node.run(u"openssl x509 -in etc/ssl/etcd/ssl/node-cp1.pem -noout -checkend 0 "
                      "-ext extendedKeyUsage,subjectAltName"_s),
             u"X509v3 Extended Key Usage: TLS Web Client Authentication "
             "X509v3 Subject Alternative Name: DNS:cp1, IP Address:192.0.2.1 Certificate will not expire");
}

void TestFixScope::isAWorkaround_data()
{
    QTest::addColumn<QString>("id");
    QTest::newRow("the node stays on cgroup v1") << "allow-cgroup-v1";
    QTest::newRow("the mirrors are gone") << "disable-invalid-registry-tables";
}

void TestFixScope::isAWorkaround()
{
    QFETCH(const QString, id);
    const FixRule *rule =
        findBy(m_plugins.knowledge().fixes(), id, [](const FixRule &each) { return each.fix.id; });
    QVERIFY(!rule->fix.workaround.isEmpty());
}

QTEST_GUILESS_MAIN(TestFixScope)

} // namespace tst_fixscope

#include "tst_fixscope.moc"
