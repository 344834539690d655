// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// From user files to the resulting SSH route, as `gordianctl nodes` shows it.

#include "inventory/inventory.h"
#include "transport/config/route.h"

#include <QTemporaryDir>
#include <QtTest>

namespace tst_targetnodes {

using namespace gordian;

namespace {

/// "name*=hop>hop>user@host:port key": a star for the control plane, a dash for a worker.
QString described(const Node &node, const NodeRoute &way)
{
    QStringList hops;
    for (const Endpoint &hop : way.hops) {
        hops << Endpoint{hop.user == localAccount() ? QString() : hop.user, hop.host,
                         quint16(hop.port == 22 ? 0 : hop.port)}
                    .display();
    }
    const char *const roles[] = {"", "*", "-"};
    return node.name + QLatin1String(roles[int(node.role)]) + u'='
        + (way.refusal ? u'!' + way.refusal->detail
                       : (way.command.isEmpty() ? QString() : u'`' + way.command + u'`') + hops.join(u'>'))
        + (way.keys.isEmpty() ? QString() : u' ' + QFileInfo(way.keys.first()).fileName());
}

QString described(const NodeList &list, const SshSettings &settings)
{
    const char *const reasons[] = {"code",    "jump",      "here",    "context",    "managed",   "same as ",
                                   "secrets", "encrypted", "invalid", "unreadable", "oversized", "link"};
    HopPlanner planner(settings);
    QStringList parts;
    for (const Node &node : list.nodes) {
        parts << described(node, routeTo(node, planner));
    }
    for (const SkippedHost &left : list.leftOut) {
        parts << QStringLiteral("(%1: %2%3)")
                     .arg(left.name, QLatin1String(reasons[int(left.why)]), left.instead);
    }
    return parts.join(QStringLiteral("; "));
}

/// `files`: "== NAME" starts a file; a trailing " <" passes it as an inventory.
void add(const char *name, const char *files, const char *understood)
{
    QTest::newRow(name) << QByteArray(files) << QString::fromLatin1(understood);
}

void addSshConfigs()
{
    add("Vagrant's configuration brings its settings",
        "== vagrant.cfg <\nHost default\n HostName 127.0.0.1\n User vagrant\n Port 2222\n IdentityFile "
        "/v/private_key\n"
        " UserKnownHostsFile /dev/null\n StrictHostKeyChecking no\n",
        "default=vagrant@127.0.0.1:2222 private_key");
    add("a user's configuration names more than nodes",
        "== config <\nHost gh\n HostName github.com\nHost review\n Port 29418\nHost forge\n User git\nHost "
        "bastion\n HostName b.example\n"
        "Host cp1 cp1.lan\n HostName 10.0.0.1\n ProxyJump bastion\nHost w1\n ProxyJump cp1\n",
        "cp1=b.example>10.0.0.1; w1=b.example>10.0.0.1>w1; (gh: code); (review: code); (forge: code); "
        "(bastion: jump); (cp1.lan: same as cp1)");
    add("one address behind two jump hosts is two machines",
        "== config <\nHost a\n ProxyJump east\nHost b\n ProxyJump west\nHost *\n Port 22\nHost a b\n "
        "HostName 10.0.0.1\n",
        "a=east>10.0.0.1; b=west>10.0.0.1");
    add("commands that are ssh to a jump host",
        "== config <\nHost a\n ProxyCommand ssh -W %h:%p gw\nHost b\n ProxyCommand ssh -q -p 23 ops@gw nc "
        "-q0 %h %p 2> /dev/null\n"
        "Host c\n ProxyCommand /usr/bin/ssh gw -l %r -W \"[%h]:%p\"\n User me\nHost d\n ProxyCommand ssh -J "
        "out -W %h:%p gw\n",
        "a=gw>a; b=ops@gw:23>b; c=me@gw>me@c; d=out>gw>d");
    add("commands that do more are not taken for those",
        "== config <\nHost a\n ProxyCommand ssh -W %h:%p gw; rm x\nHost b\n ProxyCommand ssh -W other:22 gw\n"
        "Host c\n ProxyCommand sh -c \"aws ssm --target '%h'\"\nHost d\n ProxyCommand ssh gw sudo nc %h %p\n",
        "a=`ssh -W %h:%p gw; rm x`a; b=`ssh -W other:22 gw`b; c=`sh -c \"aws ssm --target '%h'\"`c; d=`ssh "
        "gw sudo nc %h %p`d");
    add("a command within one that is ssh is not hidden by it",
        "== config <\nHost a\n ProxyCommand ssh -o 'ProxyCommand=touch x' -W %h:%p gw\n", "a=`touch x`gw>a");
    add("a command that hides its beginning or its program",
        "== config <\nHost a\n ProxyCommand evil #                nc %h %p\nHost b\n ProxyCommand %r %h\n",
        "a=!ProxyCommand: contains a token, name or character that is unsafe for a shell; "
        "b=!ProxyCommand: contains a token, name or character that is unsafe for a shell");
    add("an alias would make its key everybody's authority",
        "== config <\nHost a\n HostKeyAlias \"@cert-authority *\"\n", "a=a");
    add("only a host name reaches known_hosts", "== config <\nHost a\n HostName a;id>ran;:\n ProxyJump gw\n",
        "a=!HostName or HostKeyAlias: not a host name");
    add("a token cannot leave its directory", "== config <\nHost a\n User ../../.profile\n",
        "a=!User or Host: contains \"..\"");
    add("an Include is not followed",
        "== private\nUser secret\nHost hidden\n== config <\nInclude ~/private\nHost a\n", "a=a");
    add("a revocation list is neither read nor ignored",
        "== config <\nHost a\n RevokedHostKeys /etc/shadow\n", "a=!RevokedHostKeys");
    add("-F does not quote another program's file",
        "== private\nhost db user me password secret\nuser me secret\n== lines <\nssh -F ~/private "
        "10.0.0.1\n",
        "10.0.0.1=!user");
    add("a key on a share", "== config <\nHost a\n IdentityFile //evil.example/s/k\n",
        "a=!a file on another machine: //evil.example/s/k");
    add("a name is no part of a command", "== config <\nHost a\n HostName $(id)\n ProxyCommand nc %h %p\n",
        "a=!ProxyCommand: contains a token, name or character that is unsafe for a shell");
}

void addAnsibleInventories()
{
    add("the node that Kubespray runs on",
        "== hosts <\nlocalhost ansible_connection=local\n[kube-master]\nn1 ansible_connection=local "
        "ip=10.0.0.1\n[kube-node]\nn2 ansible_host=10.0.0.2\n",
        "n1*=10.0.0.1; n2-=10.0.0.2; (localhost: here)");
    add("Kubespray's bastion",
        "== hosts <\n[bastion]\nbastion ansible_host=1.2.3.4 ansible_user=ops\n[kube_control_plane]\nn1\n",
        "n1*=ops@1.2.3.4>n1; (bastion: jump)");
    add("a bastion without a name", "== hosts <\n[bastion]\n1.2.3.4\n[workers]\nw1\n",
        "w1-=w1; (1.2.3.4: jump)");
    add("INI, whatever it is called", "== hosts.yml <\n# ours\n[workers]\nw1 ansible_host=10.0.0.2\n",
        "w1-=10.0.0.2");
    add("YAML, whatever it is called",
        "== hosts <\n# ours\nmasters:\n  hosts:\n    m1: {ansible_host: 10.0.0.1}\n", "m1*=10.0.0.1");
    add("what ansible-inventory prints",
        R"(== list.json <
{"_meta": {"hostvars": {"m1": {"ansible_host": {"__ansible_unsafe": "10.0.0.1"}}}}, "all": {"children": ["masters"]}, "masters": {"hosts": [{"__ansible_unsafe": "m1"}]}})",
        "m1*=10.0.0.1");
    add("templates",
        "== hosts <\ngw ansible_host=1.2.3.4 "
        "ansible_ssh_common_args=\n[workers]\nw1\n[workers:vars]\nansible_host={{ inventory_hostname }}.{{ "
        "domain }}\n"
        "ansible_user={{ who | default('ops') }}\nansible_port={{ port | int }}\nport=2222\ndomain={{ site "
        "}}.example\nsite=east\n"
        "ansible_ssh_private_key_file={{ lookup('env', 'HOME') }}/.ssh/fleet\n"
        "ansible_ssh_common_args=-o ProxyCommand=\"ssh -W %h:%p -q {{ "
        "hostvars[groups['ungrouped'][0]].ansible_host }}\"\n",
        "w1-=1.2.3.4>ops@w1.east.example:2222 fleet; (gw: jump)");
    add("templates that only Ansible can resolve, or nobody",
        "== hosts <\na ansible_user=\"{{ lookup('pipe', 'id') }}\"\nb x={{y}} y={{x}} ansible_user={{x}}\nc "
        "ansible_host={{db_password}}.example db_password=x\n",
        "a=!template in ansible_user: {{ lookup('pipe', 'id') }}; b=!template in ansible_user: {{x}}; "
        "c=!template in ansible_host: {{db_password}}");
    add("deeper groups win, then later names; a port in the name is the host's own",
        "== hosts <\nall:\n  hosts: {x: , 'y:2222': }\n  vars: {ansible_user: all, ansible_port: 23}\n  "
        "children:\n"
        "    b: {hosts: {x: }, vars: &b {ansible_user: b}}\n    a: {hosts: {x: , z: }, vars: {ansible_user: "
        "a}, children: {\"0\": {hosts: {z: }, vars: {<<: *b}}}}\n",
        "x=b@x:23; y=all@y:2222; z=b@z:23");
    add("the environment is not sent to a name server",
        "== hosts <\na ansible_host=\"{{lookup('env','PATH')}}.example\"\n",
        "a=!template in ansible_host: {{lookup('env','PATH')}}");
    add("a variable that is not set has its default",
        "== hosts <\na ansible_user=\"{{ lookup('env','NOBODY_SETS_THIS') | default('rocky', true) }}\"\n",
        "a=rocky@a");
    add("a key's path contains no private values",
        "== hosts <\na ansible_private_key_file={{api_token}} api_token=x\nb "
        "ansible_user=\"{{lookup('env','DB_USER')}}\"\n",
        "a=!template in ansible_private_key_file: {{api_token}}; b=!template in ansible_user: "
        "{{lookup('env','DB_USER')}}");
    add("adjacent files",
        "== ansible.cfg\n[defaults]\nremote_user = lowest\nprivate_key_file = "
        "keys/fleet\n[ssh_connection]\nssh_args = -F ssh.cfg\n"
        "== ssh.cfg\nHost w*\n ProxyJump gw\n== prod/hosts <\nlb\n[workers]\nw1\nw2 ansible_user=own\nw3 "
        "ansible_user=own\n"
        "== prod/group_vars/workers/a.yml\nansible_user: group\n== prod/host_vars/w3.yaml\nansible_user: "
        "file\n",
        "lb=lowest@lb fleet; w1-=gw>group@w1 fleet; w2-=gw>own@w2 fleet; w3-=gw>file@w3 fleet");
}

void addVariableFiles()
{
#define GORDIAN_VAULT "\n$ANSIBLE_VAULT;1.1;AES256\n6875\n"
    add("a vault of a host", "== hosts <\n[a]\nw1\nw2\n== host_vars/w1.yml" GORDIAN_VAULT,
        "w1=!unread variables: host_vars/w1.yml; w2=w2; (host_vars/w1.yml: encrypted)");
    add("a vault of a group", "== hosts <\n[a]\nw1\n[b]\nw2\n== group_vars/b" GORDIAN_VAULT,
        "w1=w1; w2=!unread variables: group_vars/b; (group_vars/b: encrypted)");
    add("a vault of passwords beside the variables",
        "== hosts <\n[a]\nw1\nw2\n== group_vars/all/vars.yml\nansible_user: \"{{ admin | default('ops') "
        "}}\"\n"
        "ansible_become_password: '{{ vault_sudo }}'\n== group_vars/all/vault.yml" GORDIAN_VAULT,
        "w1=ops@w1; w2=ops@w2; (group_vars/all/vault.yml: secrets)");
    add("a default does not replace a value in a vault",
        "== hosts <\nw1 ansible_user=\"{{vault_user|default('ops')}}\"\n== "
        "group_vars/all/vault.yml" GORDIAN_VAULT,
        "w1=!template in ansible_user: {{vault_user|default('ops')}}; (group_vars/all/vault.yml: secrets)");
    add("the secrets of a host may include its address",
        "== hosts <\nw1 ansible_host=192.0.2.1\nw2\n== host_vars/w1/vault" GORDIAN_VAULT
        "== host_vars/w2/vault" GORDIAN_VAULT,
        "w1=192.0.2.1; w2=!unread variables: host_vars/w2/vault; (host_vars/w1/vault: secrets); "
        "(host_vars/w2/vault: secrets)");
    add("a vault in a subdirectory", "== hosts <\n[a]\nw1\n== group_vars/a/ssh/main.yml" GORDIAN_VAULT,
        "w1=!unread variables: group_vars/a/ssh/main.yml; (group_vars/a/ssh/main.yml: encrypted)");
    add("a vault of the jump host",
        "== hosts <\nbastion\n[kube_control_plane]\ncp1\n[bastion]\nbastion\n== "
        "host_vars/bastion" GORDIAN_VAULT,
        "cp1*=!unread variables: host_vars/bastion; (host_vars/bastion: encrypted); (bastion: jump)");
    add("a template refers to a host with a vault",
        "== hosts <\ngw\nw1 ansible_host=\"{{hostvars.gw.ip|default('a')}}\"\n== host_vars/gw" GORDIAN_VAULT,
        "gw=!unread variables: host_vars/gw; w1=!template in ansible_host: {{hostvars.gw.ip|default('a')}}; "
        "(host_vars/gw: encrypted)");
#undef GORDIAN_VAULT
    add("invalid variables",
        "== hosts <\n[a]\nw1\nw2\nw3\n== host_vars/w1.yml\nansible_user: [a\n== "
        "host_vars/w2\nansible_user=ops\n"
        "== host_vars/w3.yml\n---\n# none yet\n",
        "w1=!unread variables: host_vars/w1.yml; w2=!unread variables: host_vars/w2; w3=w3; "
        "(host_vars/w1.yml: invalid); (host_vars/w2: invalid)");
    add("a second document, which Ansible refuses",
        "== hosts <\n[a]\nw1\nw2\n== host_vars/w1.yml\n---\nrack: 4\n---\nansible_host: 192.0.2.1\n"
        "== host_vars/w2.yml\n---\nansible_host: 192.0.2.2\n...\n# end\n",
        "w1=!unread variables: host_vars/w1.yml; w2=192.0.2.2; (host_vars/w1.yml: invalid)");
    add("only the files that Ansible reads",
        "== hosts <\n[a]\nw1\nw2:2222\n== host_vars/w1/a.yml\nansible_user: new\n== host_vars/w1/a.yml.bak\n"
        "ansible_user: old\n== host_vars/w1/b~\nansible_user: old\n== host_vars/w1/README.md\nSee the wiki.\n"
        "== host_vars/w1.yml\nansible_port: 23\n== host_vars/w2.yml\nansible_user: own\n",
        "w1=new@w1; w2=own@w2:2222");
    add("null hides the value of a group",
        "== ansible.cfg\nremote_user = lowest\n== hosts <\n[a]\nw1\n[a:vars]\nansible_user=ops\n== "
        "host_vars/w1\nansible_user:\n",
        "w1=lowest@w1");
    add("the priority of a group",
        "== hosts <\n[a]\nw1\n[b]\nw1\n[a:vars]\nansible_group_priority=10\n== group_vars/a\nansible_user: "
        "high\n"
        "== group_vars/b\nansible_user: low\n",
        "w1=high@w1");
}

void addKubeconfigsAndTables()
{
    add("the current context, in JSON",
        R"(== config <
{"kind": "Config", "current-context": "b", "contexts": [{"name": "b", "context": {"cluster": "two"}}], "clusters": [
{"name": "one", "cluster": {"server": "https://10.0.0.1:6443"}}, {"name": "two", "cluster": {"server": "https://10.0.0.2:6443"}}]})",
        "10.0.0.2*=10.0.0.2; (one: context)");
    add("servers that are nobody's node",
        "== config <\nkind: \"Config\"\nclusters:\n- cluster: {server: 'https://127.0.0.1:6443'}\n- cluster: "
        "{server: 'https://a.eks.amazonaws.com'}\n",
        "(127.0.0.1: here); (a.eks.amazonaws.com: managed)");
    add("Rancher proxies its clusters",
        "== config <\nkind: Config\nclusters:\n- cluster: {server: 'https://r.example/k8s/clusters/c-m-1'}\n",
        "(r.example: managed)");
    add("a kubeconfig's server is in the inventory, too",
        "== config <\nkind: Config\nclusters:\n- cluster: {server: 'https://10.0.0.1:6443'}\n== hosts <\ncp "
        "ansible_host=10.0.0.1 ansible_user=ops\n",
        "cp*=ops@10.0.0.1; (10.0.0.1: same as cp)");
    add("kubectl get nodes -o wide",
        "== nodes <\n$ kubectl get nodes -o wide\nNAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP "
        "OS-IMAGE\n"
        "zeus Ready control-plane 1d v1.31.0 10.0.0.1 <none> Ubuntu 22.04 LTS\nhera "
        "NotReady,SchedulingDisabled <none> 1d v1.31.0 10.0.0.2 1.2.3.4 Debian\n",
        "zeus*=10.0.0.1; hera-=1.2.3.4");
    add("kubectl get nodes",
        "== nodes <\nNAME STATUS ROLES AGE VERSION\nzeus Ready master 1d v1.20.5\nroot@zeus:~# \n[me@zeus "
        "~]$\n$ \n",
        "zeus*=zeus");
    add("hosts(5)",
        "== hosts <\n127.0.0.1 localhost\n127.0.1.1 desk\n::1 localhost ip6-localhost ip6-loopback\nfe00::0 "
        "ip6-localnet\nff02::1 ip6-allnodes\n"
        "10.0.0.1\tzeus zeus.lan # the first\n",
        "zeus=10.0.0.1");
}

QString written(const QTemporaryDir &directory, const char *name, const QByteArray &text)
{
    QFile file(directory.filePath(QLatin1String(name)));
    const bool isWritten = QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly)
        && file.write(text) == text.size();
    return isWritten ? file.fileName() : QString();
}

} // namespace

class TestTargetNodes : public QObject {
    Q_OBJECT

private slots:
    void filesAreUnderstood_data()
    {
        QTest::addColumn<QByteArray>("files");
        QTest::addColumn<QString>("understood");
        addSshConfigs();
        addAnsibleInventories();
        addVariableFiles();
        addKubeconfigsAndTables();
    }

    void filesAreUnderstood()
    {
        QFETCH(QByteArray, files);
        const QTemporaryDir directory;
        qputenv("HOME", QFile::encodeName(directory.path()));
        QStringList named;
        for (const QString &part :
             QString::fromLatin1(files).split(QStringLiteral("== "), Qt::SkipEmptyParts)) {
            const QString head = part.section(u'\n', 0, 0);
            QFile file(directory.filePath(head.section(u' ', 0, 0)));
            QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
            file.write(part.section(u'\n', 1).toLatin1());
            named += head.endsWith(u'<') ? QStringList{file.fileName()} : QStringList();
        }
        NodeList all;
        for (const QString &path : std::as_const(named)) {
            const auto list = nodesFromFile(path);
            QVERIFY2(list, list ? "" : qPrintable(list.error().context.values().join(u' ')));
            all += *list;
        }
        SshSettings settings;
        settings.sshConfigFile = QStringLiteral("none");
        QTEST(described(filteredNodes(all, settings), settings), "understood");
    }

    void untrustedSettingsAreIgnoredAndReported_data()
    {
        QTest::addColumn<QString>("line");
        for (const char *line :
             {"UserKnownHostsFile ~/.bashrc.d/known", "UserKnownHostsFile ${PRIVATE}",
              "GlobalKnownHostsFile /x", "HashKnownHosts no", "HostKeyAlias github.com",
              "IdentityAgent $PRIVATE", "IdentityAgent /run/docker.sock", "IdentityFile ${HOME}/${PRIVATE}",
              "identityfile2 ${${USER}PRIVATE}", "IdentityFile %l", "CertificateFile ${PRIVATE}",
              "RevokedHostKeys none", "Include /etc/passwd"}) {
            QTest::newRow(line) << QString::fromLatin1(line);
        }
    }

    void untrustedSettingsAreIgnoredAndReported()
    {
        QFETCH(QString, line);
        qputenv("PRIVATE", "secret");
        const QTemporaryDir directory;
        SshSettings settings;
        settings.sshConfigFile = written(directory, "own",
                                         "UserKnownHostsFile /own\nHashKnownHosts yes\nRevokedHostKeys "
                                         "/revoked\nStrictHostKeyChecking yes\n");
        HopPlanner planner(settings);
        Node plain;
        plain.endpoint.host = QStringLiteral("a");
        HopPlan expected = planner.plan(plain)->first();
        expected.hasUntrustedSettings = true;
        expected.ignored = QStringList{line.section(u' ', 0, 0)};
        Node byOption = plain;
        byOption.sshOptions = QStringList{line, QStringLiteral("StrictHostKeyChecking no")};
        Node byFile = plain;
        byFile.sshConfigFile = written(directory, "untrusted", "Host a\n" + line.toUtf8());
        for (const Node &node : {byOption, byFile}) {
            QVERIFY(planner.plan(node).value_or(QVector<HopPlan>()) == QList{expected});
            QCOMPARE(ignoredSettings({node}, planner), expected.ignored);
        }
    }

    void aDefaultDoesNotRevealWhetherAVariableIsSet()
    {
        const auto list =
            nodesFromAnsible("a ansible_user=\"{{lookup('env','PATH')|default('ops')}}\"\n", {});
        HopPlanner planner{SshSettings()};
        QCOMPARE(list->nodes.first().endpoint.user, QStringLiteral("ops"));
        QCOMPARE(ignoredSettings(list->nodes, planner), QStringList{QStringLiteral("$PATH")});
    }

    void linksNextToAnInventoryAreNotFollowed()
    {
        const std::pair<QString, QString> links[] = {
            {QStringLiteral("host_vars/a.yml"), QStringLiteral("private/all")},
            {QStringLiteral("group_vars"), QStringLiteral("private")},
            {QStringLiteral("ansible.cfg"), QStringLiteral("private/cfg")}};
        for (const auto &[link, target] : links) {
            const QTemporaryDir directory;
            written(directory, "private/all", "ansible_user: secret\n");
            written(directory, "private/cfg", "remote_user = secret\n");
            written(directory, "host_vars/other", {});
            QVERIFY(QFile::link(directory.filePath(target), directory.filePath(link)));
            const Node node = nodesFromFile(written(directory, "hosts", "[workers]\na\n"))->nodes.first();
            QCOMPARE(node.endpoint.user, QString());
            QVERIFY2(node.blockedBy.contains(link), qPrintable(link));
        }
    }

    void aFileOfVariablesThatIsNotReadBlocksItsHosts()
    {
        const QTemporaryDir directory;
        written(directory, "host_vars/big.yml", "ansible_user: ops\n" + QByteArray(2 * 1024 * 1024, '#'));
        // Unlike a mode, this also stops root.
        QVERIFY(QFile::link(directory.filePath(QStringLiteral("gone")),
                            directory.filePath(QStringLiteral("group_vars"))));
        const NodeList list = nodesFromFile(written(directory, "hosts", "[a]\nbig\nother\n")).value();
        QCOMPARE(
            described(list, SshSettings()),
            QStringLiteral("big=!unread variables: host_vars/big.yml; other=!unread variables: group_vars; "
                           "(group_vars: unreadable); (host_vars/big.yml: oversized)"));
    }

    void theUserCanTrustAConfiguration()
    {
        const QTemporaryDir directory;
        SshSettings settings;
        settings.sshConfigFile = written(directory, "config", "Host a\nUserKnownHostsFile /project\n");
        const Node node = nodesFromFile(settings.sshConfigFile)->nodes.first();
        QCOMPARE(planHops(node, settings)->first().acceptedKeysFile, QStringLiteral("/project"));
    }

    void anotherProgramsFileIsNotAConfiguration()
    {
        const QTemporaryDir directory;
        Node node;
        node.endpoint.host = QStringLiteral("a");
        node.sshOptions = QStringList{QStringLiteral("IgnoreUnknown *")};
        for (const char *text : {"user = me:secret\n", "[client]\nuser=secret\nhost=db\n"}) {
            node.sshConfigFile = written(directory, "private", text);
            const HopPlans plans = planHops(node, {});
            QVERIFY(!plans && !plans.error().detail.contains(u"secret"));
        }
    }
};

QTEST_GUILESS_MAIN(TestTargetNodes)

} // namespace tst_targetnodes

#include "tst_targetnodes.moc"
