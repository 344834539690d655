// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "inventory/inventory.h"
#include "inventory/sshcommand.h"

#include <QTemporaryDir>
#include <QtTest>

#include <sys/stat.h>

namespace tst_inventory {

using namespace gordian;

namespace {

QString summary(const QVector<Node> &nodes)
{
    QStringList parts;
    for (const Node &node : nodes) {
        parts.append(node.name + QLatin1Char('=') + node.endpoint.display());
    }
    return parts.join(QLatin1Char(' '));
}

QVector<Node> listed(const NodeList &list)
{
    return list.nodes;
}

Artifact artifactOf(const QString &probe, const QByteArray &output, const QString &section = {})
{
    Artifact artifact;
    artifact.node = QStringLiteral("cp1");
    artifact.probe = probe;
    artifact.state = ArtifactState::Collected;
    artifact.output = output;
    if (!section.isEmpty()) {
        artifact.sections = {{section, 0, output.size()}};
    }
    return artifact;
}

/// The file's path; empty if it could not be written.
QString written(const QTemporaryDir &directory, const QString &name, const QByteArray &text)
{
    QFile file(directory.filePath(name));
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
}

} // namespace

class TestInventory : public QObject {
    Q_OBJECT

private slots:
    void lines_data();
    void lines();
    void ansible_data();
    void ansible();
    void rolesFollowTheGroups();
    void kubeconfigGivesTheServer();
    void detectsFileFormats_data();
    void detectsFileFormats();
    void rejectsExcessiveExpansion_data();
    void rejectsExcessiveExpansion();
    void pathologicalInputIsFast_data();
    void pathologicalInputIsFast();
    void rejectsAmbiguousInput_data();
    void rejectsAmbiguousInput();
    void ansibleRoutesAreUsedOrReported_data();
    void ansibleRoutesAreUsedOrReported();
    void otherFilesAreNamedNotShown_data();
    void otherFilesAreNamedNotShown();
    void listsOfShortNamesAreRead_data();
    void listsOfShortNamesAreRead();
    void rejectsNonRegularFiles();
    void windowsTextIsRead();
    void otherNodesAreFoundWithoutTheApi();
    void otherNodesAreFoundByBalancerTunnelAndApi();
    void aPastedNodeIsNotDiscoveredAgain();
    void parsesSshCommands_data();
    void parsesSshCommands();
    void foundNodesInheritFromTheSshConfig();
    void idsAreUnique();
};

void TestInventory::lines_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("nodes");
    QTest::addColumn<QString>("badLine");
    QTest::newRow("several lines, comments and blanks") << "root@a\n\n# no\nb:2222 # yes\n"
                                                        << "a=root@a b=b:2222"
                                                        << "";
    QTest::newRow("a copied ssh command") << "ssh root@a"
                                          << "a=root@a"
                                          << "";
    QTest::newRow("commas also separate nodes") << "a, b;c"
                                                << "a=a b=b c=c"
                                                << "";
    QTest::newRow("a line that is no node is named") << "a\n-oX=y\n"
                                                     << ""
                                                     << "2";
}

void TestInventory::lines()
{
    QFETCH(QString, text);
    QFETCH(QString, badLine);
    const auto nodes = nodesFromLines(text);
    if (badLine.isEmpty()) {
        QVERIFY(nodes.has_value());
        QTEST(summary(*nodes), "nodes");
    } else {
        QVERIFY(!nodes.has_value());
        QCOMPARE(nodes.error().context.value(QStringLiteral("line")), badLine);
    }
}

void TestInventory::ansible_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("nodes");
    QTest::newRow("hosts with variables")
        << QByteArray("cp1 ansible_host=10.0.0.1 ansible_user=lab ansible_port=2222\nw1\n") << "hosts"
        << "cp1=lab@10.0.0.1:2222 w1=w1";
    QTest::newRow("ranges keep their zeros")
        << QByteArray("[workers]\nw[08:10].example\n") << "hosts.ini"
        << "w08.example=w08.example w09.example=w09.example w10.example=w10.example";
    QTest::newRow("group variables reach children's hosts")
        << QByteArray("[cp]\na\n[k8s:children]\ncp\n[k8s:vars]\nansible_user = \"lab\"\n") << "x.ini"
        << "a=lab@a";
    QTest::newRow("a host's own variable wins")
        << QByteArray("[g]\na ansible_user=me\n[g:vars]\nansible_user=lab\n") << "x.ini"
        << "a=me@a";
    QTest::newRow("YAML with children")
        << QByteArray("all:\n  vars:\n    ansible_user: lab\n  children:\n    kube_control_plane:\n      "
                      "hosts:\n        cp1:\n"
                      "          ansible_host: 10.0.0.1\n    kube_node:\n      hosts:\n        w1:\n")
        << "inventory.yaml"
        << "cp1=lab@10.0.0.1 w1=lab@w1";
    QTest::newRow("ranges of all kinds, and an address in brackets")
        << QByteArray("n[:2] \nm[A:C:2]\n[::1]:2222\n") << "h.ini"
        << "n0=n0 n1=n1 n2=n2 mA=mA mC=mC ::1=[::1]:2222";
    QTest::newRow("local connections are not SSH targets")
        << QByteArray("localhost ansible_connection=local\na\n") << "h.ini"
        << "a=a";
}

void TestInventory::ansible()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, file);
    const auto nodes = nodesFromAnsible(text, file).transform(listed);
    QVERIFY(nodes.has_value());
    QTEST(summary(*nodes), "nodes");
}

void TestInventory::rolesFollowTheGroups()
{
    const auto nodes =
        nodesFromAnsible("[kube_control_plane]\na\n[kube_node]\nb\n[other]\nc\n", QStringLiteral("x.ini"))
            .transform(listed);
    QVERIFY(nodes.has_value());
    QCOMPARE(nodes->at(0).role, NodeRole::ControlPlane);
    QCOMPARE(nodes->at(1).role, NodeRole::Worker);
    QCOMPARE(nodes->at(2).role, NodeRole::Unknown);
}

void TestInventory::kubeconfigGivesTheServer()
{
    const auto nodes = nodesFromKubeconfig(
        "kind: Config\nclusters:\n- name: k\n  cluster:\n    server: https://10.0.0.1:6443\n");
    QVERIFY(nodes.has_value());
    QCOMPARE(summary(nodes->nodes), QStringLiteral("10.0.0.1=10.0.0.1"));
    const auto broken = nodesFromKubeconfig("kind: Config\nclusters: [\n");
    QVERIFY(!broken.has_value());
    QVERIFY(!broken.error().context.value(QStringLiteral("line")).isEmpty());
}

void TestInventory::detectsFileFormats_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("nodes");
    QTest::newRow("an ssh config") << QByteArray("Host cp1\n  HostName 10.0.0.1\nHost *\n  User lab\n")
                                   << "cp1=cp1";
    QTest::newRow("a kubeconfig") << QByteArray(
        "apiVersion: v1\nkind: Config\nclusters:\n- cluster:\n    server: https://h:6443\n")
                                  << "h=h";
    QTest::newRow("an inventory without a suffix")
        << QByteArray("[all]\na ansible_host=10.1.1.1\n") << "a=10.1.1.1";
    QTest::newRow("lines") << QByteArray("root@a\nroot@b\n") << "a=root@a b=root@b";
}

void TestInventory::detectsFileFormats()
{
    QFETCH(QByteArray, text);
    QTemporaryDir directory;
    QFile file(directory.filePath(QStringLiteral("given")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(text);
    file.close();
    const auto nodes = nodesFromFile(file.fileName()).transform(listed);
    QVERIFY(nodes.has_value());
    QTEST(summary(*nodes), "nodes");
}

void TestInventory::rejectsExcessiveExpansion_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("bound");
    QTest::addColumn<QString>("line");
    const auto yaml = QStringLiteral("i.yaml");
    const auto ini = QStringLiteral("i.ini");
    const auto nodes = QStringLiteral("nodes");
    QByteArray laughs = "all:\n  a0: &a0 {hosts: {x: }}\n";
    for (int i = 1; i < 25; ++i) {
        const QByteArray before = "*a" + QByteArray::number(i - 1);
        laughs += "  a" + QByteArray::number(i) + ": &a" + QByteArray::number(i) + " {children: {l: " + before
            + ", m: " + before + ", n: " + before + "}}\n";
    }
    QTest::newRow("aliases of aliases") << laughs << yaml << "entries"
                                        << "13";
    QTest::newRow("an alias inside what it stands for")
        << QByteArray("all: &a\n  children:\n    b: *a\n") << yaml << "itself"
        << "3";
    QTest::newRow("nested without end") << "all: " + QByteArray(100'000, '[') << yaml << "levels"
                                        << "1";
    QTest::newRow("a long range") << QByteArray("a\nnode[1:99999999].x\n") << ini << nodes << "2";
    QTest::newRow("a range that is no number any more")
        << QByteArray("[g]\nnode[1:999999999999999].x\n") << ini << nodes << "2";
    QTest::newRow("ranges of ranges")
        << QByteArray("n[a:z][a:z][a:z][a:z][a:z][a:z][a:z]\n") << ini << nodes << "1";
    QTest::newRow("a range in YAML") << QByteArray("all:\n  hosts:\n    n[1:9000]:\n") << yaml << nodes
                                     << "3";
    QByteArray many = "[g]\n";
    QByteArray same = many;
    for (int i = 0; i < 1000; ++i) {
        many += "n" + QByteArray::number(i) + "-[1:9]\n";
        same += "n[1:4000]\n";
    }
    QTest::newRow("many short ranges") << many << ini << nodes << "557";
    QTest::newRow("the same names again and again") << same << ini << nodes << "127";
    QTest::newRow("a list of words") << QByteArray("a ").repeated(6000) << QStringLiteral("list") << nodes
                                     << "1";
}

void TestInventory::rejectsExcessiveExpansion()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, file);
    QTemporaryDir directory;
    const QString given = written(directory, file, text);
    QVERIFY(!given.isEmpty());
    const auto nodes = nodesFromFile(given).transform(listed);
    QVERIFY(!nodes.has_value());
    QCOMPARE(nodes.error().code, ErrorCode::TooLarge);
    QCOMPARE(nodes.error().context.value(QStringLiteral("path")), given);
    QTEST(nodes.error().context.value(QStringLiteral("bound")), "bound");
    QTEST(nodes.error().context.value(QStringLiteral("line")), "line");
}

// These took quadratic time: hours. A regression fails on the CTest timeout.
void TestInventory::pathologicalInputIsFast_data()
{
    QTest::addColumn<QByteArray>("text");
    constexpr int megabytes = 3 * 1024 * 1024;
    QTest::newRow("blank lines") << QByteArray(megabytes, '\n');
    QTest::newRow("brackets that never close") << QByteArray("[\n").repeated(megabytes / 2);
    QTest::newRow("one long word") << "[g]\nhost " + QByteArray(megabytes, 'a');
    QTest::newRow("one long address") << "Host x\n" + QByteArray("a@").repeated(megabytes / 2) + " b";
    QTest::newRow("one name, many times") << "[g]\n" + QByteArray("a b=c\n").repeated(400'000);
    QByteArray groups;
    for (int i = 0; i < 60'000; ++i) {
        groups += "[g" + QByteArray::number(i + 1) + ":children]\ng" + QByteArray::number(i) + '\n';
    }
    QTest::newRow("a long chain of groups") << groups + "[g0]\nn[1:4000]\n";
}

void TestInventory::pathologicalInputIsFast()
{
    QFETCH(QByteArray, text);
    const auto nodes = nodesFromAnsible(text, QStringLiteral("x.ini")).transform(listed);
    QVERIFY(!nodes || nodes->size() <= kMaxNodes);
    QTemporaryDir directory;
    QFile file(directory.filePath(QStringLiteral("given")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(text);
    file.close();
    const auto found = nodesFromFile(file.fileName()).transform(listed);
    QVERIFY(!found || found->size() <= kMaxNodes);
}

void TestInventory::rejectsAmbiguousInput_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("wrong");
    QTest::addColumn<QString>("line");
    const auto add = [](const char *name, const QByteArray &text, const char *wrong, const char *line) {
        QTest::newRow(name) << text << QString::fromLatin1(wrong) << QString::fromLatin1(line);
    };
    add("a port too large", "a\nb ansible_port=99999999999\n", "port", "2");
    add("a negative port", "a ansible_port=-1\n", "port", "1");
    add("a port of many", "[g]\na\n[g:vars]\nansible_ssh_port = ssh\n", "port", "4");
    add("a port in YAML", "all:\n  hosts:\n    a:\n      ansible_port: 70000\n", "port", "3");
    add("a descending range", "n[5:1]\n", "range", "1");
    add("a range without steps", "n[1:5:0]\n", "range", "1");
    add("a range of words", "a\nn[a:zzz]\n", "range", "2");
    add("a range that never closes", "n[1:5\n", "range", "1");
    add("a range that overflows", "n[0:99999999999999999999999]\n", "nodes", "1");
    add("groups within each other", "[a]\nx\n[a:children]\nb\n[b:children]\na\n", "itself", "4");
    add("a group within itself", "[a]\nx\n[b:children]\na\n[a:children]\na\n", "itself", "6");
}

void TestInventory::rejectsAmbiguousInput()
{
    QFETCH(QByteArray, text);
    const auto nodes =
        nodesFromAnsible(text, text.startsWith("all:") ? QStringLiteral("x.yaml") : QStringLiteral("x.ini"))
            .transform(listed);
    QVERIFY(!nodes.has_value());
    QTEST(nodes.error().context.value(QStringLiteral("bound")), "wrong");
    QTEST(nodes.error().context.value(QStringLiteral("line")), "line");
}

// A route that cannot be used as written must be refused: ssh would take another.
void TestInventory::ansibleRoutesAreUsedOrReported_data()
{
    QTest::addColumn<QByteArray>("variables");
    QTest::addColumn<QString>("way"); // jump hosts, host, key; or the blocker
    const auto add = [](const char *variables, const char *way) {
        QTest::newRow(variables) << QByteArray(variables) << QString::fromLatin1(way);
    };
    add("ansible_ssh_common_args='-o ProxyJump=u@b:2222,c'", "u@b:2222 c a");
    add("ansible_ssh_extra_args='-J b'", "b a");
    add("ansible_ssh_args=-Jb", "b a");
    add("ansible_ssh_common_args='-vC -p 2222 -l lab -i \"/my key\"'", "lab@a:2222 /my key");
    add("ansible_ssh_common_args='-oPort=2222 -o \"User lab\"'", "lab@a:2222");
    add("ansible_user=me ansible_port=22 ansible_ssh_common_args='-p 99 -l lab'", "me@a:22");
    add("ansible_ssh_common_args='-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null "
        "-o ControlMaster=auto -o ControlPersist=60s -o ServerAliveInterval=30'",
        "a");
    add("ansible_connection=ansible.builtin.ssh", "a");
    add("ansible_ssh_common_args=\"-o ProxyCommand='sshpass -p hunter2 ssh -W %h:%p b'\"",
        "a ProxyCommand sshpass -p hunter2 ssh -W %h:%p b");
    add("ansible_ssh_extra_args='-o HostName=b'", "a HostName b");
    add("ansible_ssh_extra_args='-F /other'", "a /other");
    add("ansible_ssh_extra_args='-o ProxyJump=none'", "a ProxyJump none");
    add("ansible_ssh_extra_args='-o PasswordAuthentication=no'", "a PasswordAuthentication no");
    add("ansible_ssh_common_args='-J {{ bastion }}'", "!template in ansible_ssh_common_args: {{ bastion }}");
    add("ansible_ssh_extra_args='-o NoSuchOption=1'", "!ansible_ssh_extra_args: NoSuchOption");
    add("ansible_ssh_common_args=bastion", "!ansible_ssh_common_args");
    add("ansible_ssh_common_args='-o \"ProxyJump=b'", "!ansible_ssh_common_args");
    add("ansible_connection=docker", "!ansible_connection: docker");
    add("ansible_ssh_executable=/opt/through-the-bastion", "!ansible_ssh_executable");
}

void TestInventory::ansibleRoutesAreUsedOrReported()
{
    QFETCH(QByteArray, variables);
    const QByteArray value = variables.mid(variables.indexOf('=') + 1);
    QVector<QByteArray> texts{"a " + variables + '\n'};
    if (variables.count("ansible_") == 1) {
        texts += "a\n[all:vars]\n" + QByteArray(variables).replace("args=", "args = ") + '\n';
        if (!value.startsWith('"')) {
            texts += "all:\n  hosts:\n    a:\n      " + variables.left(variables.indexOf('=')) + ": "
                + QByteArray(value).replace('\'', "") + '\n';
        }
    }
    for (const QByteArray &text : std::as_const(texts)) {
        const auto nodes = nodesFromAnsible(text, QStringLiteral("hosts")).transform(listed);
        QVERIFY2(nodes.has_value() && nodes->size() == 1, text);
        const Node &node = nodes->first();
        QStringList way;
        for (const Endpoint &jump : node.jumps) {
            way.append(jump.display());
        }
        way << node.endpoint.display() << node.identityFile + node.sshConfigFile + node.sshOptions.join(u' ');
        const QString found = node.blockedBy.isEmpty() ? way.join(QLatin1Char(' ')).trimmed()
                                                       : QLatin1Char('!') + node.blockedBy;
        QTEST(found, "way");
    }
}

void TestInventory::otherFilesAreNamedNotShown_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QByteArray>("text");
    const auto add = [](const char *file, const char *text) {
        QTest::addRow("%s: %s", file, QByteArray(text).left(20).simplified().constData())
            << QString::fromLatin1(file) << QByteArray(text);
    };
    for (const char *file : {"given", "given.ini"}) {
        add(file, "hunter2secret\n");
        add(file, "hunter2\n");
        add(file, "admin\nhunter2\n");
        add(file, "10.0.0.5\nroot\nhunter2\n");
        add(file, "hunter2:12345\n");
        add(file, "root:$y$j9T$hunter2:19000:0:99999:7:::\n");
        add(file, "$ANSIBLE_VAULT;1.1;AES256\n6875\n");
        add(file, "-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2\n");
        add(file, "password = hunter2\n");
        add(file, "DB_PASSWORD=hunter2\n");
        add(file, "db:5432:app:admin:hunter2\n");
        add(file, "machine example.org login me password hunter2\n");
        add(file, "[default]\naws_secret_access_key = hunter2\n");
        add(file, "[client]\npassword=hunter2\n");
        add(file, "hunter[2\n");
    }
    add("given.yml", "password: hunter2\n");
    add("given.yml", "- hunter2\n");
    add("given.yml", "hunter2\n");
    add("given", "[client]\nuser 'hunter2\n");
}

void TestInventory::otherFilesAreNamedNotShown()
{
    QFETCH(QString, file);
    QFETCH(QByteArray, text);
    QTemporaryDir directory;
    const QString given = written(directory, file, text);
    QVERIFY(!given.isEmpty());
    const auto nodes = nodesFromFile(given).transform(listed);
    QVERIFY(!nodes.has_value());
    QVERIFY(!nodes.error().detail.contains(QLatin1String("hunter")));
    QCOMPARE(nodes.error().context.value(QStringLiteral("bound")) == QLatin1String("encrypted"),
             text.startsWith('$'));
}

void TestInventory::listsOfShortNamesAreRead_data()
{
    QTest::addColumn<QByteArray>("text");
    for (const char *text : {"cp1", "cp1\nw1\nw2", "master\nworker-01\nworker-02", "k8s-master-1\nk8s-node-1",
                             "frodo1\nfrodo2", "localhost", "10.0.0.1", "zeus.lab", "root@zeus", "fe80::1",
                             "ip-10-0-0-1", "KUBE-CP1", "cp1 # the first\n\nlb:2222"}) {
        QTest::newRow(text) << QByteArray(text);
    }
}

void TestInventory::listsOfShortNamesAreRead()
{
    QFETCH(QByteArray, text);
    QTemporaryDir directory;
    const QString given = written(directory, QStringLiteral("nodes.txt"), text);
    QVERIFY(!given.isEmpty());
    const auto nodes = nodesFromFile(given).transform(listed);
    QVERIFY(nodes.has_value());
    QVERIFY(!nodes->isEmpty());
}

void TestInventory::rejectsNonRegularFiles()
{
    QTemporaryDir directory;
    const QString pipe = directory.filePath(QStringLiteral("pipe"));
    QCOMPARE(::mkfifo(QFile::encodeName(pipe).constData(), 0600), 0);
    for (const auto &[path, kind] : {std::pair(QStringLiteral("/dev/zero"), QStringLiteral("special")),
                                     std::pair(pipe, QStringLiteral("special")),
                                     std::pair(directory.path(), QStringLiteral("directory"))}) {
        const auto nodes = nodesFromFile(path).transform(listed);
        QVERIFY(!nodes.has_value());
        QCOMPARE(nodes.error().context.value(QStringLiteral("bound")), kind);
    }
}

// PowerShell's ">" writes a byte order mark; output of a pipe or a tool has none.
void TestInventory::windowsTextIsRead()
{
    const QByteArray little("a\0\r\0\n\0b\0", 8);
    const QByteArray big("\0a\0\r\0\n\0b", 8);
    for (const QByteArray &text : {"\xff\xfe" + little, "\xfe\xff" + big, little, big}) {
        QTemporaryDir directory;
        QFile file(directory.filePath(QStringLiteral("hosts")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.close();
        QCOMPARE(summary(nodesFromFile(file.fileName()).transform(listed).value_or(QVector<Node>())),
                 QStringLiteral("a=a b=b"));
    }
}

void TestInventory::otherNodesAreFoundWithoutTheApi()
{
    Case inspected = newCase({});
    NodeRecord record;
    record.node.id = QStringLiteral("cp1");
    record.node.name = QStringLiteral("cp1");
    record.node.endpoint.host = QStringLiteral("10.0.0.1");
    inspected.nodes = {record};
    inspected.put(
        artifactOf(QStringLiteral("etcd.manifest"),
                   "    - --initial-cluster=cp1=https://10.0.0.1:2380,cp2=https://10.0.0.2:2380\n"));
    inspected.put(artifactOf(QStringLiteral("network.hosts"),
                             "127.0.0.1 localhost\n10.0.0.9 w9 w9.example\n::1 ip6-localhost\n",
                             QStringLiteral("/etc/hosts")));
    inspected.put(artifactOf(QStringLiteral("kubelet.journal"),
                             "dial tcp 10.0.0.3:6443: connect: connection refused\ndial tcp 10.96.0.1:443\n"
                             "Get \"https://127.0.0.1:6443/healthz\"\n"));
    inspected.put(artifactOf(QStringLiteral("kubelet.kubeconfig"), "    server: https://vip.example:6443\n"));
    const auto finds = discoverNodes(inspected);
    QStringList hosts;
    for (const DiscoveredNode &find : finds) {
        hosts.append(find.node.name + QLatin1Char('@') + find.node.endpoint.host
                     + (find.already ? QStringLiteral("!") : QString()));
    }
    hosts.sort();
    QCOMPARE(hosts,
             QStringList({QStringLiteral("10.0.0.3@10.0.0.3"), QStringLiteral("cp1@10.0.0.1!"),
                          QStringLiteral("cp2@10.0.0.2"), QStringLiteral("vip.example@vip.example"),
                          QStringLiteral("w9@10.0.0.9")}));
}

void TestInventory::otherNodesAreFoundByBalancerTunnelAndApi()
{
    Case inspected = newCase({});
    inspected.put(artifactOf(QStringLiteral("distribution.peers"),
                             "balanced 10.0.0.1:9345\ntunnel 10.0.0.1\ntunnel 10.0.0.8\ntunnel 10.0.0.9\n"));
    inspected.put(
        artifactOf(QStringLiteral("apiserver.objects"), "kubelet a9 10.0.0.9:10250 ready True curl 0\n"));
    QStringList hosts;
    for (const DiscoveredNode &find : discoverNodes(inspected)) {
        hosts.append(find.node.name + (find.node.role == NodeRole::ControlPlane ? u'*' : u'-'));
    }
    QCOMPARE(hosts.join(u' '), QStringLiteral("10.0.0.1* a9- 10.0.0.8-"));
}

void TestInventory::parsesSshCommands_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("understood"); // as it would be typed; or the bound of the error
    const auto add = [](const char *line, const char *understood) {
        QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(understood);
    };
    add("ssh -p 22 root@10.0.0.1", "root@10.0.0.1:22");
    add("ssh -Atp2222 -lops cp1", "ops@cp1:2222");
    add("ssh root@cp1 -p 2222 sudo ls -l", "root@cp1:2222");
    add("ssh -l ops root@cp1", "ops@cp1");
    add("ssh -- cp1 -p 1", "cp1");
    add("me@desk:~$ ssh ssh://root@[::1]:22", "root@[::1]:22");
    add("[me@desk ~]$ ssh -o User=ops -oPort=23 -o StrictHostKeyChecking=no cp1", "ops@cp1:23");
    add("ssh -i \"it's mine\" -J a,b@c:2 cp1", "ssh -J a,b@c:2 -i 'it'\\''s mine' cp1");
    add("ssh -o 'ProxyCommand=sshpass -p hunter2 ssh \"x y\"' cp1",
        "ssh -o 'ProxyCommand sshpass -p hunter2 ssh \"x y\"' cp1");
    add("ssh -i a -i 'b c' -c aes256-ctr cp1",
        "ssh -i a -o 'IdentityFile \"b c\"' -o 'Ciphers aes256-ctr' cp1");
    add("PS C:\\Users\\me> ssh.exe ops@cp1", "ops@cp1");
    add("ssh -W a:22 cp1", "option");
    add("ssh -F other cp1", "ssh -F other cp1");
    add("ssh -p many cp1", "option");
    add("ssh -p 22", "command");
    add("ssh 'cp1", "command");
    add("ssh does not work", "command");
    add("what is this??", "prose");
    add("is it up", "prose");
    add("Hello, world", "prose");
    add("what??", "address");
}

void TestInventory::parsesSshCommands()
{
    QFETCH(QString, line);
    const auto nodes = nodesFromLines(line);
    if (!nodes) {
        QTEST(nodes.error().context.value(QStringLiteral("bound")), "understood");
        QVERIFY(!nodes.error().detail.contains(QLatin1String("hunter")));
        return;
    }
    QCOMPARE(nodes->size(), 1);
    QTEST(typedLineOf(nodes->first()), "understood");
    QVERIFY(nodesFromLines(typedLineOf(nodes->first())) == nodes);
}

void TestInventory::foundNodesInheritFromTheSshConfig()
{
    Case inspected = newCase({});
    NodeRecord record;
    record.node.id = record.node.name = record.node.endpoint.host = QStringLiteral("cp1");
    inspected.nodes = {record};
    inspected.put(artifactOf(QStringLiteral("network.hosts"), "10.0.0.8 w8\n10.0.0.9 w9\n",
                             QStringLiteral("/etc/hosts")));
    QTemporaryDir directory;
    const QString config = written(
        directory, QStringLiteral("config"),
        "Host cp1\n User lab\n Port 2222\n IdentityFile /k\n ProxyJump gw\nHost 10.0.0.9\n User own\n");
    auto finds = discoverNodes(inspected);
    inheritFromSshConfig(finds, inspected, config);
    QCOMPARE(finds.size(), 2);
    QCOMPARE(typedLineOf(finds.first().node), QStringLiteral("ssh -p 2222 -J gw -i /k lab@10.0.0.8"));
    QCOMPARE(finds.last().node.endpoint.user, QString());
}

void TestInventory::idsAreUnique()
{
    QVector<Node> nodes(3);
    for (Node &node : nodes) {
        node.name = QStringLiteral("a");
    }
    assignIds(nodes, {QStringLiteral("a-2")});
    QCOMPARE(nodes[0].id, QStringLiteral("a"));
    QCOMPARE(nodes[1].id, QStringLiteral("a-3"));
    QCOMPARE(nodes[2].id, QStringLiteral("a-4"));
}

void TestInventory::aPastedNodeIsNotDiscoveredAgain()
{
    Case inspected = newCase({});
    inspected.put(artifactOf(QStringLiteral("kubelet.journal"), "dial tcp 10.0.0.3:6443: i/o timeout\n"));
    NodeRecord record;
    record.node.id = inspected.artifacts.first().node;
    record.node.origin = NodeOrigin::Pasted;
    inspected.nodes = {record};
    QVERIFY(discoverNodes(inspected).isEmpty());
    inspected.put(artifactOf(QStringLiteral("network.addresses"), "inet 10.0.0.9/24\n"));
    QCOMPARE(discoverNodes(inspected).size(), 1);
}

QTEST_GUILESS_MAIN(TestInventory)

} // namespace tst_inventory

#include "tst_inventory.moc"
