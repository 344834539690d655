// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A change alters only the setting that it names, in every format, and whatever it writes can be parsed.

#include "core/lists.h"
#include "fix/edit/textedit.h"
#include "state/configfile.h"

#include <QtTest>

namespace tst_namededit {

using namespace gordian;
using namespace Qt::StringLiterals;
using Kind = TextChange::Kind;
using Values = QMap<QString, QString>;

namespace {

const QByteArray kManifest = R"(apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/endpoint: 10.0.0.1:6443 # by kubeadm
  name: scheduler
spec:
  containers:
  - command:
    - kube-scheduler
    - --kubeconfig=/etc/kubernetes/scheduler.conf
    - --leader-elect=true
    image: registry.example/scheduler:v1.34.1
    livenessProbe:
      httpGet:
        port: 10259
        scheme: HTTPS
    name: scheduler
    resources:
      requests:
        cpu: "1"
    volumeMounts:
    - mountPath: /etc/kubernetes/scheduler.conf
      name: kubeconfig
      readOnly: true
  hostNetwork: true
  volumes:
  - hostPath:
      path: /etc/kubernetes/scheduler.conf
      type: FileOrCreate
    name: kubeconfig
  - hostPath:
      path: /etc/ssl
      type: Directory
    name: certs
)";

const QByteArray kKubelet = R"(apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Не трогать.
authentication:
  anonymous:
    enabled: false
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
clusterDNS:
- 10.96.0.10
- 10.96.0.11
evictionHard:
  memory.available: 100Mi
  nodefs.available: "10%"
maxPods: 110
)";

const QByteArray kContainerd = R"(version = 3
disabled_plugins = ['aufs', 'zfs']

[grpc] # the socket
  address = '/run/containerd/containerd.sock'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true
  BinaryName = ''
  IoUid = 0
)";

const QByteArray kCni = R"({
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [
    {"type": "bridge", "bridge": "cni0", "isGateway": true, "mtu": 1450,
     "ipam": {"type": "host-local", "subnet": "10.244.1.0/24"}},
    {"type": "portmap", "capabilities": {"portMappings": true}}
  ]
}
)";

const QByteArray kUnit = R"([Unit]
Description=kubelet
After=network.target

[Service]
# Environment="OLD=--config=/old.yaml"
Environment="KUBECONFIG_ARGS=--kubeconfig=/etc/kubernetes/kubelet.conf --node-ip=10.0.0.2"
Environment="CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
ExecStart=
ExecStart=/usr/bin/kubelet $KUBECONFIG_ARGS \
    $CONFIG_ARGS
Restart=always
)";

const QByteArray kEnvironment =
    "KUBELET_KUBEADM_ARGS=\"--pod-infra-container-image=pause:3.10 --v=2\"\nHTTP_PROXY=proxy:3128\n";

const QByteArray kCorefile = R"(.:53 {
    errors
    kubernetes cluster.local in-addr.arpa {
       pods insecure
       ttl 30
    }
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30
}
)";

Result<QByteArray> changed(const QByteArray &text, const char *path, Kind kind, const QString &name,
                           const QString &value = {})
{
    const TextChange change{kind, {name}, value.toUtf8(), {}, kind == Kind::ReplaceText ? name : QString()};
    return edited(text, formatOfFile(QLatin1String(path), text), {change});
}

Values valuesOf(const QByteArray &text, const char *path)
{
    Values values;
    for (const FileSetting &each :
         settingsOfText(formatOfFile(QLatin1String(path), text), text).value().all) {
        values.insert(each.name, each.value);
    }
    return values;
}

/// Other settings take their names from it, or it stands for a list of them.
bool namesOthers(const QString &name)
{
    return name.endsWith(u"].name") || name.endsWith(u"].type") || name == u"plugins" || name == u".:53";
}

QByteArray shown(const Result<QByteArray> &result)
{
    return result ? *result : QByteArray("refused: " + result.error().detail.toUtf8());
}

} // namespace

class TestNamedEdit : public QObject {
    Q_OBJECT

    static void addFiles()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("text");
        for (const auto &[path, text] :
             {std::pair("scheduler.yaml", kManifest), std::pair("config.yaml", kKubelet),
              std::pair("config.toml", kContainerd), std::pair("10.conflist", kCni),
              std::pair("kubelet.service", kUnit), std::pair("flags.env", kEnvironment),
              std::pair("Corefile", kCorefile)}) {
            QTest::newRow(path) << QByteArray(path) << text;
            QTest::addRow("%s with CRLF", path) << QByteArray(path) << QByteArray(text).replace("\n", "\r\n");
        }
    }

private slots:
    void aValueChangesAloneAndBack_data() { addFiles(); }
    void aValueChangesAloneAndBack()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        const Values before = valuesOf(text, path);
        QRandomGenerator random(7);
        for (const auto &[name, old] : before.asKeyValueRange()) {
            for (int round = 0; round < 4 && !namesOthers(name); ++round) {
                // A typing mistake at the end of one word, or a new value.
                QStringList words = old.split(u' ');
                QString &word = words[random.bounded(words.size())];
                const QString typo = QStringList{u"x"_s, u"7"_s, u"/é"_s, u"-b.c"_s}.at(round);
                word.insert(word.size() - (word.endsWith(u',') ? 1 : 0), typo);
                const QString value = old.contains(u"\"\"") ? u"/bin/new"_s + typo : words.join(u' ');
                // These are shown without some of their text, and are checked below.
                if (name.endsWith(u"_ARGS") || name == u"disabled_plugins"
                    || (name.startsWith(u"Service.") && old.contains(u", "))) {
                    continue;
                }
                const auto after = changed(text, path, Kind::SetSetting, name, value);
                QVERIFY2(
                    after,
                    QByteArray(name.toUtf8() + " = " + value.toUtf8() + ": " + shown(after)).constData());
                Values expected = before;
                expected[name] = value;
                QCOMPARE(valuesOf(*after, path), expected);
                QCOMPARE(after->count('\n'), text.count('\n'));
                QCOMPARE(valuesOf(changed(*after, path, Kind::SetSetting, name, old).value(), path), before);
            }
        }
    }

    void aSettingIsRemovedAloneAndAddedAgain_data() { addFiles(); }
    void aSettingIsRemovedAloneAndAddedAgain()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        const Values before = valuesOf(text, path);
        for (const auto &[name, old] : before.asKeyValueRange()) {
            const bool hasParts = name.endsWith(u"command") || name.endsWith(u"_ARGS") || old.contains(u", ")
                || std::ranges::any_of(before.keys(), [&](const QString &each) {
                                      return each != name && isWithin(each, name);
                                  });
            if (namesOthers(name) || hasParts) {
                continue;
            }
            const auto without = changed(text, path, Kind::RemoveSetting, name);
            QVERIFY2(without, QByteArray(name.toUtf8() + ": " + shown(without)).constData());
            Values left = valuesOf(*without, path);
            left.removeIf([](const Values::iterator &each) { return *each == u"{}"; });
            Values expected = before;
            expected.remove(name);
            QCOMPARE(left, expected);
            const auto again = changed(*without, path, Kind::SetSetting, name, old);
            QVERIFY2(again, QByteArray(name.toUtf8() + ": " + shown(again)).constData());
            QCOMPARE(valuesOf(*again, path), before);
        }
    }

    void renamingBackRestoresTheBytes_data() { addFiles(); }
    void renamingBackRestoresTheBytes()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        for (const auto &[name, value] : valuesOf(text, path).asKeyValueRange()) {
            const QString key = name.section(u'.', -1).section(u' ', -1);
            if (!namesOthers(name) && !(name.startsWith(u"Service.") && value.contains(u", "))) {
                const auto after = changed(text, path, Kind::RenameSetting, name, key + u'x');
                QVERIFY2(after, QByteArray(name.toUtf8() + ": " + shown(after)).constData());
                QCOMPARE(shown(changed(*after, path, Kind::RenameSetting, name + u'x', key)), text);
            }
        }
    }

    void writesWhatAPersonWould_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QByteArray>("part");
        const auto row = [](const char *path, const QByteArray &text, const char *name, const char *value,
                            const char *part) {
            QTest::addRow("%s = %s", name, value)
                << QByteArray(path) << text << name << value << QByteArray(part);
        };
        row("a.yaml", kManifest, "spec.containers[scheduler].resources.requests.cpu", "2", "cpu: \"2\"\n");
        row("a.yaml", kManifest, "spec.containers[0].livenessProbe.httpGet.port", "80", "port: 80\n");
        row("a.yaml", kManifest, "--v", "4", "    - --leader-elect=true\n    - --v=4\n");
        row("a.yaml", kManifest, "spec.volumes[audit].hostPath.path", "/a",
            "  - hostPath:\n      path: /a\n    name: audit\n");
        row("a.yaml", kManifest, "spec.volumes[certs].hostPath", R"({"path": "/b"})",
            "  - hostPath:\n      path: /b\n    name: certs\n");
        row("a.yaml", kKubelet, "clusterDNS", "10.0.0.1", "clusterDNS:\n- 10.0.0.1\nevict");
        row("a.yaml", kKubelet, "evictionHard.pid.available", "5%", "  pid.available: \"5%\"\n");
        row("a.toml", kContainerd, "disabled_plugins", "zfs", "disabled_plugins = [\"zfs\"]\n");
        row("a.toml", kContainerd, "disabled_plugins", "[ 'aufs', 'cri' ]",
            "disabled_plugins = ['aufs', \"cri\"]\n");
        row("a.env", kEnvironment, "KUBELET_KUBEADM_ARGS", "\"--v=3\"",
            "KUBELET_KUBEADM_ARGS=\"--v=3\"\nHTTP");
        row("a.service", kUnit, "Service.Environment",
            "KUBECONFIG_ARGS=, OTHER_ARGS=", "Environment=\"OTHER_ARGS=--config=");
        row("a.conflist", kCni, "plugins[firewall]", R"({"type": "firewall"})",
            "true}}, {\"type\":\"firewall\"}\n  ]");
        row("a.service", kUnit, "Service.ExecStart", "\"\", /opt/kubelet $KUBECONFIG_ARGS $CONFIG_ARGS",
            "ExecStart=\nExecStart=/opt/kubelet $KUBECONFIG_ARGS \\\n");
        row("a.service", kUnit, "--config", "/new.yaml", "OLD=--config=/old.yaml");
        row("a.service", kUnit, "Unit.Wants", "a.service", "After=network.target\nWants=a.service\n");
        row("a.service", kUnit, "Install.WantedBy", "multi-user.target",
            "\n[Install]\nWantedBy=multi-user.target\n");
        row("a.env", kEnvironment, "--node-ip", "10.0.0.3", " --v=2 --node-ip=10.0.0.3\"\n");
        row("a.env", "ARGS=\"\"\n", "--v", "1", "ARGS=\"--v=1\"\n");
        row("Corefile", kCorefile, ".:53 forward", ". 192.0.2.1 192.0.2.2",
            "    forward . 192.0.2.1 192.0.2.2 {\n");
        row("Corefile", kCorefile, ".:53 loop", "\"\"", "    cache 30\n    loop\n}");
    }
    void writesWhatAPersonWould()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        QFETCH(const QString, name);
        QFETCH(const QString, value);
        QFETCH(const QByteArray, part);
        const QByteArray after = shown(changed(text, path, Kind::SetSetting, name, value));
        QVERIFY2(after.contains(part), after.constData());
    }

    void aValueThatBreaksTheSyntaxCanBeSet_data() { addFiles(); }
    void aValueThatBreaksTheSyntaxCanBeSet()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        const TextFormat format = formatOfFile(QString::fromUtf8(path), text);
        for (const FileSetting &each : settingsOfText(format, text).value().all) {
            QByteArrayList lines = text.split('\n');
            lines[each.line - 1].replace(each.value.toUtf8(), '@' + each.value.toUtf8());
            const bool isWord = each.value.contains(QRegularExpression(u"^\\w+$"_s));
            if (isWord && text.split('\n').at(each.line - 1).count(each.value.toUtf8()) == 1
                && !settingsOfText(format, lines.join('\n')) && !namesOthers(each.name)) {
                const auto after = changed(lines.join('\n'), path, Kind::SetSetting, each.name, each.value);
                QCOMPARE(valuesOf(shown(after), path), valuesOf(text, path));
            }
        }
        QCOMPARE(shown(changed(R"({"a": {"on": treu}, "b": {"on": 1}})", "a.json", Kind::SetSetting,
                               u"a.on"_s, u"true"_s)),
                 R"({"a": {"on": true}, "b": {"on": 1}})");
        QVERIFY(!changed(R"({"a": {"on": treu}, "b": {"on": 1}})", "a.json", Kind::SetSetting, u"b.on"_s,
                         u"2"_s));
    }

    void aValueCannotAddASetting_data() { addFiles(); }
    void aValueCannotAddASetting()
    {
        QFETCH(const QByteArray, path);
        QFETCH(const QByteArray, text);
        const Values before = valuesOf(text, path);
        for (const QString &name : before.keys()) {
            for (const QString &value :
                 {u"a\nevil: 1"_s, u"a\nExecStartPre=/evil"_s, u"a\", \"evil\": \"1"_s, u"a }\nevil {"_s}) {
                const auto after = changed(text, path, Kind::SetSetting, name, value);
                const QStringList added =
                    after && !namesOthers(name) ? valuesOf(*after, path).keys() : QStringList();
                QVERIFY2(
                    std::ranges::all_of(added, [&](const QString &each) { return before.contains(each); }),
                    shown(after).constData());
            }
        }
    }

    void refusesWithAReason()
    {
        const auto refusal = [](const Result<QByteArray> &result) {
            return result ? QString() : result.error().detail;
        };
        QCOMPARE(refusal(changed(kKubelet, "a.yaml", Kind::RemoveSetting, u"maxPod"_s)),
                 u"there is no setting maxPod");
        QVERIFY(refusal(changed(kKubelet, "a.yaml", Kind::SetSetting, u"authentication"_s, u"x"_s))
                    .contains(u"settings of its own"));
        QVERIFY(refusal(changed(kKubelet, "a.yaml", Kind::ReplaceText, u"10.96"_s, u"x"_s))
                    .contains(u"occurs 2 times"));
        QCOMPARE(refusal(changed(kKubelet, "a.yaml", Kind::ReplaceText, u"110"_s, u"[1"_s)),
                 u"the result would not be valid YAML");
        QVERIFY(refusal(changed(kCorefile, "Corefile", Kind::ReplaceText, u"cache 30"_s, u"cache 30 {"_s))
                    .contains(u"braces"));
        QVERIFY(refusal(changed(kCni, "a.conflist", Kind::Rewrite, {}, u" \n"_s)).contains(u"empty"));
        QVERIFY(refusal(changed(kKubelet, "a.yaml", Kind::SetSetting, u"maxPods"_s, u"withheld"_s))
                    .contains(u"secret"));
        QVERIFY(refusal(changed("a: [1\n", "a.yaml", Kind::SetSetting, u"a"_s, u"1"_s))
                    .contains(u"cannot be parsed"));
        QVERIFY(refusal(changed("ARGS=--config /a\n", "a.env", Kind::SetSetting, u"--config"_s, u"/b"_s))
                    .contains(u"replace the text"));
        QCOMPARE(changed(kKubelet, "a.yaml", Kind::SetSetting, u"maxPods"_s, u"110"_s).error().code,
                 ErrorCode::NothingToDo);
    }

    void regeneratingKeepsWhatKubeadmDoesNotWrite()
    {
        const QByteArray own = QByteArray(kManifest).replace("    - --leader-elect=true\n",
                                                             "    - --leader-elect=true\n    - --v=4\n");
        const QString generated = QString::fromUtf8(kManifest);
        QCOMPARE(
            shown(changed(QByteArray(own).replace("10259", "1"), "a.yaml", Kind::Regenerate, {}, generated)),
            own);
        for (qsizetype length = 0; length < kManifest.size() - 1; length += 37) {
            const auto after = changed(kManifest.first(length), "a.yaml", Kind::Regenerate, {}, generated);
            QCOMPARE(valuesOf(after.value(), "a.yaml"), valuesOf(kManifest, "a.yaml"));
        }
    }
};

QTEST_GUILESS_MAIN(TestNamedEdit)

} // namespace tst_namededit

#include "tst_namededit.moc"
