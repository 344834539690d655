// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the objects of the default roles, cluster DNS and Calico say about each other.

#include "core/json.h"
#include "kube/corefile.h"
#include "pluginhost/pluginhost.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

namespace tst_addons {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestAddOns : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }
    void changes_data();
    void changes();
    void findsBlocksThatHideClusterNames_data();
    void findsBlocksThatHideClusterNames();
    void findsLinesThatOverrideServices();
    void anUnfinishedListProvesNoAbsence();

private:
    /// "KEY SUBJECT VALUE"
    QStringList factsIn(const QByteArray &lines) const;

    PluginHost m_plugins;
};

namespace {

QByteArray contentsOf(const char *name)
{
    QFile file(inSources("tests/data/objects/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// A semicolon ends a line.
QStringList valuesIn(QByteArray corefile, const QString &key)
{
    const Json map{{"metadata", {{"name", "coredns"}}},
                   {"data", {{"Corefile", corefile.replace(';', '\n').toStdString()}}}};
    const kube::Store store(kube::storedLine(map, *kube::kindNamed(u"ConfigMap"_s, kube::Purpose::AddOns)));
    QStringList values;
    for (const kube::Relation &each : kube::corefileRelations(*store.all(u"ConfigMap"_s).first(), u"53"_s)) {
        values +=
            key == QLatin1String(each.key) ? QStringList{each.subject + u' ' + each.value} : QStringList();
    }
    return values;
}

} // namespace

QStringList TestAddOns::factsIn(const QByteArray &lines) const
{
    const kube::Store store(lines);
    QStringList found;
    const bool isCalico = store.completeList(u"IPPool"_s);
    for (const auto &each :
         kube::relationsIn(store, isCalico ? kube::Purpose::Calico : kube::Purpose::AddOns)) {
        const bool isSound =
            m_plugins.knowledge().fact(QLatin1String(each.key)) && lines.contains(each.quote().toUtf8());
        found << u"%1%2 %3 %4"_s
                     .arg(isSound ? QString() : u"UNSOUND "_s, QLatin1String(each.key), each.subject,
                          each.value)
                     .simplified();
    }
    return found;
}

/// The file has cases, each after a line "# adds: FACT | FACT" and a comment. Its manifests replace those of
/// the recorded add-ons or, for Calico, those before the first case.
void TestAddOns::changes_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("changed");
    QTest::addColumn<QString>("added");
    for (const auto &[name, purpose] :
         {std::pair("add-ons.yml", kube::Purpose::AddOns), {"calico.yml", kube::Purpose::Calico}}) {
        const QStringList parts = QString::fromUtf8(contentsOf(name)).split(u"# adds:"_s);
        const QByteArray before = purpose == kube::Purpose::AddOns
            ? contentsOf("add-ons.jsonl")
            : test::storedManifests(parts.first().toUtf8(), purpose);
        for (const QString &part : parts.mid(1)) {
            QTest::newRow(qPrintable(part.section(u'\n', 1, 1)))
                << before << test::storedManifests(part.section(u'\n', 2).toUtf8(), purpose)
                << part.section(u'\n', 0, 0).trimmed();
        }
    }
}

void TestAddOns::changes()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, changed);
    const QStringList usual = factsIn(before);
    static const QRegularExpression fault(
        u"UNSOUND|^workloads|mistake|restriction|missing|no-|full|stray|service"_s);
    QCOMPARE(usual.filter(fault), QStringList());
    QStringList added = factsIn(before + changed);
    added.removeIf([&](const QString &each) { return usual.contains(each); });
    QTEST(added.join(u" | "), "added");
}

void TestAddOns::findsBlocksThatHideClusterNames_data()
{
    QTest::addColumn<QByteArray>("corefile");
    QTest::addColumn<bool>("hides");
    const QByteArray root = ".:53 {;kubernetes cluster.local;forward . /etc/resolv.conf;";
    QTest::newRow("default") << root + "};" << false;
    QTest::newRow("hosts") << root + "hosts {;192.0.2.1 db;};};" << true;
    QTest::newRow("hosts with fallthrough") << root + "hosts {;192.0.2.1 db;fallthrough;};};" << false;
    QTest::newRow("stub zone above the cluster domain")
        << root + "};local:53 {;forward . 192.0.2.1;};" << true;
    QTest::newRow("stub zone beside it") << root + "};corp.local:53 {;forward . 192.0.2.1;};" << false;
    const QByteArray custom = ".:53 {;kubernetes k8s.example;forward . /etc/resolv.conf;};";
    QTest::newRow("stub zone above a custom domain") << custom + "example {;forward . 192.0.2.1;};" << true;
    QTest::newRow("stub zone beside a custom domain") << custom + "local {;forward . 192.0.2.1;};" << false;
    QTest::newRow("stub zone and a rewrite")
        << root + "rewrite name a.example b.example;};local {;forward . 192.0.2.1;};" << true;
    QTest::newRow("stub zone above one of two domains")
        << QByteArray(".:53 {;kubernetes cluster.local. k8s.example;};local {;forward . 192.0.2.1;};")
        << true;
    QTest::newRow("rewrite of cluster names") << root + "rewrite name suffix .local. .example.;};" << true;
    QTest::newRow("rewrite block") << root + "rewrite stop {;name regex (.*)\\.local {1}.example;};};"
                                   << true;
    QTest::newRow("rewrite to cluster names")
        << root + "rewrite name suffix .example .default.svc.cluster.local;};" << false;
    QTest::newRow("block for another zone")
        << QByteArray("corp.test:53 {;kubernetes cluster.local;};") << true;
    QTest::newRow("block for a custom domain") << QByteArray("k8s.test:53 {;kubernetes k8s.test;};") << false;
    QTest::newRow("own block for the cluster domain")
        << QByteArray("cluster.local:53 {;kubernetes;};local:53 {;forward . 192.0.2.1;};") << false;
}

void TestAddOns::findsBlocksThatHideClusterNames()
{
    QFETCH(const QByteArray, corefile);
    QVERIFY(valuesIn(corefile, u"coredns.missing-plugin"_s).contains(u"ready 8181"));
    QTEST(!valuesIn(corefile, u"coredns.restriction"_s).isEmpty(), "hides");
}

void TestAddOns::findsLinesThatOverrideServices()
{
    QCOMPARE(
        valuesIn(".:53 {;rewrite name blog.example www.blog.svc.cluster.local;"
                 "hosts {;192.0.2.1 web.shop.svc.cluster.local;fallthrough;};kubernetes cluster.local;};",
                 u"coredns.override"_s),
        {u"shop hosts entry 192.0.2.1 web.shop.svc.cluster.local"_s});
}

void TestAddOns::anUnfinishedListProvesNoAbsence()
{
    QByteArrayList lines = contentsOf("add-ons.jsonl").split('\n');
    lines.removeIf([](const QByteArray &line) {
        return line.contains("\"name\":\"kube-proxy\"") && !line.contains("DaemonSet");
    });
    QCOMPARE(
        factsIn(lines.join('\n')).filter(u"workloads."_s),
        QStringList(
            {u"workloads.unbound-user ClusterRoleBinding kubeadm:node-proxier system:serviceaccount:kube-system:kube-proxy"_s,
             u"workloads.missing-account ServiceAccount kube-system/kube-proxy kube-system/kube-proxy"_s}));
    QCOMPARE(
        factsIn(lines.join('\n').replace("\"complete\":true", "\"complete\":false")).filter(u"workloads."_s),
        QStringList());
}

QTEST_GUILESS_MAIN(TestAddOns)

} // namespace tst_addons

#include "tst_addons.moc"
