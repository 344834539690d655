// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The script that reads API objects on a node keeps the same fields as the workstation, and no secret.

#include "core/json.h"
#include "kube/kinds.h"
#include "kube/store.h"
#include "pluginhost/pluginhost.h"
#include "scriptrun.h"
#include "support/fakenode.h"

#include <QTest>

namespace tst_objectlists {

using namespace gordian;
using namespace Qt::StringLiterals;

// It comes first, because moc misreads raw strings.
class TestObjectLists : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {}).has_value()); }
    void everyPageGivesTheAllowedFields_data() { addShells(); }
    void everyPageGivesTheAllowedFields();
    void aListThatDoesNotEndIsIncomplete_data();
    void aListThatDoesNotEndIsIncomplete();
    void aFailedListKeepsItsReason_data() { addShells(); }
    void aFailedListKeepsItsReason();
    void aPreflightCheckKeepsKeysAndNames();
    void addOnsKeepNoCredentialsOrPeople_data() { addShells(); }
    void addOnsKeepNoCredentialsOrPeople();
    void aResourceThatIsNotInstalledIsNoOmission();
    void aLostLineMakesItsListIncomplete();
    void partsCannotExhaustMemory();

private:
    /// `answers` has the cases of a shell's `case $* in`. Any other list is empty.
    Artifact read(const QByteArray &answers, const QString &id, ShellSetup setup = plainShell()) const;

    PluginHost m_plugins;
};

namespace {

Json podNamed(const char *name)
{
    Json pod = parseJson(R"({"metadata": {"namespace": "shop", "labels": {"app": "a\\"},
        "annotations": {"note": "\"}], PLANTED \\"}},
      "spec": {"hostNetwork": true, "overhead": null, "containers": [{"name": "app", "args": ["PLANTED"],
        "ports": [{"containerPort": 80}, {"hostPort": 443}],
        "env": [{"name": "A", "value": "PLANTED"}, {"valueFrom": {"secretKeyRef": {"name": "db", "key": "a"}}}]}],
        "initContainers": [{"command": ["sh", "until nc \"db.shop.svc\" $x.shop.svc PLANTED; do :; done"]}]},
      "status": {"conditions": [{"type": "Ready", "message": "a \"b\" \\ {[,"}]}})")
                   .value();
    pod["metadata"]["name"] = name;
    return pod;
}

QByteArray page(const QByteArray &request, const Json &item, const char *next = "")
{
    return '*' + request + ") cat <<'END'\n{\"metadata\":" + compactJson({{"continue", next}})
        + ",\"items\":[" + compactJson(item) + "]}\nEND\n;;\n";
}

} // namespace

Artifact TestObjectLists::read(const QByteArray &answers, const QString &id, ShellSetup setup) const
{
    test::FakeNode node;
    if (!node.make("\n=== file /etc/kubernetes/admin.conf\nkind: Config\n")
        || !node.putProgram(u"kubectl"_s,
                            "case $* in\n" + answers + "*--raw*) echo '{\"items\":[]}' ;;\nesac")) {
        return {};
    }
    setup.environment = node.environment();
    Probe asked = *m_plugins.knowledge().probe(id);
    asked.privilege = RequiredPrivilege::Any;
    return collect(setup, {{asked}}, ScriptLimits(), m_plugins.knowledge().distributions())
        .artifacts.value(id);
}

void TestObjectLists::everyPageGivesTheAllowedFields()
{
    const Artifact artifact =
        read(page("/pods?*continue=", podNamed("a"), "eyJ2") + page("/pods?*continue=eyJ2", podNamed("b")),
             kObjectsProbe, shellOfRow());
    const kube::Kind &kind = *kube::kindNamed(u"Pod"_s);
    const QByteArray expected = storedLine(podNamed("a"), kind) + storedLine(podNamed("b"), kind);
    QCOMPARE(artifact.output.left(expected.size()), expected);
    QVERIFY(expected.contains("secretKeyRef") && !artifact.output.contains("PLANTED"));
    QCOMPARE(kube::Store(artifact.output).unfinishedLists(), QStringList());
}

void TestObjectLists::aListThatDoesNotEndIsIncomplete_data()
{
    QTest::addColumn<QByteArray>("second");
    QTest::newRow("forbidden") << QByteArray("echo 'Error from server (Forbidden)' >&2; exit 1");
    QTest::newRow("cut off") << QByteArray("echo '{\"items\":[{\"metadata\":{\"na'");
    QTest::newRow("a token with a query")
        << QByteArray("echo '{\"metadata\":{\"continue\":\"a&watch=1\"},\"items\":[]}'");
}

void TestObjectLists::aListThatDoesNotEndIsIncomplete()
{
    QFETCH(const QByteArray, second);
    const Artifact artifact =
        read(page("/pods?*continue=", podNamed("a"), "eyJ2") + "*continue=eyJ2) " + second + " ;;\n",
             kObjectsProbe);
    const kube::Store store(artifact.output);
    QCOMPARE(store.all(u"Pod"_s).size(), 1);
    QCOMPARE(store.unfinishedLists(), {u"pods"_s});
    QCOMPARE(artifact.omissions.size(), 1);
}

void TestObjectLists::aFailedListKeepsItsReason()
{
    const Artifact artifact = read("*/pods?*) printf 'Warning: old\\nError from server (Forbidden): "
                                   "<html>\\n<h1>Blocked</h1>\\n</html>\\n' >&2 ;;\n"
                                   "*/services?*) echo 'Warning: old' >&2; echo '{\"items\":[]}' ;;\n"
                                   "*/jobs?*) echo '<html>Sign in</html>' ;;\n",
                                   kObjectsProbe, shellOfRow());
    const kube::Store store(artifact.output);
    QCOMPARE(store.unfinishedLists(), QStringList({u"jobs"_s, u"pods"_s}));
    QCOMPARE(store.listErrors().value(u"pods"_s).message, u"Error from server (Forbidden): Blocked"_s);
    QVERIFY(store.listErrors().value(u"jobs"_s).isUnexpectedReply);
}

void TestObjectLists::aPreflightCheckKeepsKeysAndNames()
{
    const Json names{{"name", "db"}, {"namespace", "shop"}};
    const Json map{{"metadata", names}, {"data", {{"password", "PLANTED"}, {"a.conf", "\"PLANTED\"\n"}}}};
    const Json subsets = parseJson(R"([{"addresses": [{"ip": "10.244.0.9"}]}, {}])").value();
    const Artifact artifact = read(page("/pods?*", podNamed("a")) + page("/configmaps?*", map)
                                       + page("/endpoints?*", {{"metadata", names}, {"subsets", subsets}})
                                       + "*'get secrets'*) echo 'shop db Opaque 1 5d' ;;\n",
                                   QLatin1String("preflight.api-objects"));
    const kube::Store store(artifact.output);
    QCOMPARE(store.unfinishedLists(), QStringList());
    QVERIFY2(!artifact.output.contains("PLANTED")
                 && artifact.output.contains(R"("waitsFor":["","db.shop.svc"])"),
             artifact.output.constData());
    const auto field = [&](const char *kind, const char *path) {
        const kube::Object *object = store.find({QLatin1String(kind), u"shop"_s, u"db"_s});
        return object ? compactJson(kube::at(object->json(), path)) : QByteArray();
    };
    QCOMPARE(field("ConfigMap", "data"), R"({"a.conf":{},"password":{}})");
    QCOMPARE(field("Endpoints", "subsets"), compactJson(subsets));
    QCOMPARE(field("Secret", "metadata"), compactJson(names));
}

void TestObjectLists::addOnsKeepNoCredentialsOrPeople()
{
    const Json map{
        {"metadata", {{"name", "coredns"}, {"namespace", "kube-system"}}},
        {"data",
         {{"other", "PLANTED"},
          {"Corefile",
           ".:53 {\n\troute53 \"PLANTED\" {\n forward PLANTED\n PLANTED\n}\n"
           "forward . 192.0.2.1 # PLANTED\n}\na { etcd {\ncredentials PLANTED\n}\n"
           "forward . https://a:PLANTED@b\ntemplate IN TXT {\nanswer PLANTED\n}\n}\nb\nsql PLANTED\n"}}}};
    const Json binding = parseJson(R"({"metadata": {"name": "system:a"},
        "subjects": [{"name": "PLANTED"}, {"name": "system:nodes"}]})")
                             .value();
    const Artifact artifact =
        read(page("/configmaps?*", map) + page("/clusterrolebindings?*", binding)
                 + page("/services?*", {{"metadata", {{"name", "a"}, {"namespace", "PLANTED"}}}}),
             u"workloads.add-ons"_s, shellOfRow());
    QVERIFY2(
        !artifact.output.contains("PLANTED") && artifact.output.contains("system:nodes")
            && artifact.output.contains(
                R"(".:53 {\n\troute53 { # withheld\n withheld # withheld\n withheld # withheld\n}\nforward . 192.0.2.1\n}\n)"),
        artifact.output.constData());
    QCOMPARE(kube::Store(artifact.output).unfinishedLists(), QStringList());
}

void TestObjectLists::aResourceThatIsNotInstalledIsNoOmission()
{
    const QByteArray refusal = "*tigera*) echo 'Error from server (NotFound)' >&2; exit 1 ;;\n";
    const Artifact artifact = read(refusal, u"calico.resources"_s);
    QVERIFY(artifact.omissions.isEmpty() && !kube::Store(artifact.output).completeList(u"Installation"_s));
    QCOMPARE(
        read(QByteArray(refusal).replace("NotFound", "Forbidden"), u"calico.resources"_s).omissions.size(),
        2);
}

void TestObjectLists::aLostLineMakesItsListIncomplete()
{
    const QByteArray part = R"({"part":1,"labels":{"app":"web"}})"
                            "\n";
    const QByteArray pod = R"({"kind":"Pod","metadata":{"name":"a","labels":{"part":1}}})"
                           "\n";
    const auto listing = [](const QByteArray &lines) {
        const QByteArray whole = lines + R"({"kind":"PodList","complete":true})";
        return kube::Store(linesFromNode(whole, kube::Purpose::Diagnosis)).listing(u"Pod"_s);
    };
    QCOMPARE(listing(part + pod), kube::Listing::Complete);
    QCOMPARE(listing(pod), kube::Listing::Unknown);
    QCOMPARE(listing(part + "withheld\n" + pod), kube::Listing::Unknown);
}

void TestObjectLists::partsCannotExhaustMemory()
{
    QByteArray output = R"({"part":1,"labels":{"a":")" + QByteArray(1'000'000, 'x') + "\"}}\n";
    for (int i = 2; i < 40; ++i) { // each is twice its predecessor
        const QByteArray half = R"({"labels":{"part":)" + QByteArray::number(i - 1) + "}}";
        output += R"({"part":)" + QByteArray::number(i) + R"(,"labels":[)" + half + ',' + half + "]}\n";
    }
    output += R"({"kind":"Pod","metadata":{"name":"a","labels":{"part":39}}})";
    QVERIFY(kube::Store(linesFromNode(output, kube::Purpose::Diagnosis)).all(u"Pod"_s).isEmpty());
}

QTEST_GUILESS_MAIN(TestObjectLists)

} // namespace tst_objectlists

#include "tst_objectlists.moc"
