// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A node that is named with a common word gets an alias, and the word keeps its meaning for the rules.

#include "anonymize/textaliases.h"
#include "diagnose/diagnose.h"
#include "session/exportedcase.h"
#include "support/casefixture.h"

#include <QTest>

namespace tst_commonnames {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

/// With the node cp1 under another name.
Case renamed(Case whole, const QString &name)
{
    for (NodeRecord &record : whole.nodes) {
        record.node.id.replace(u"cp1"_s, name);
        record.node.name.replace(u"cp1"_s, name);
    }
    for (Artifact &artifact : whole.artifacts) {
        artifact.node.replace(u"cp1"_s, name);
        const auto shifted = [&](qsizetype offset) {
            return offset + artifact.output.left(offset).count("cp1") * (name.size() - 3);
        };
        for (Section &part : artifact.sections) {
            part = {QString(part.name).replace(u"cp1"_s, name), shifted(part.offset),
                    shifted(part.offset + part.length) - shifted(part.offset)};
        }
        artifact.output.replace("cp1", name.toUtf8());
    }
    return whole;
}

} // namespace

class TestCommonNames : public QObject {
    Q_OBJECT

    PluginHost m_plugins;

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }

    void onlyTheNameIsReplaced_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *name, const char *text) { QTest::newRow(text) << name << text; };
        row("master", "Mar 16 11:59:58 NAME kubelet[592]: node \"NAME\" not found");
        row("master", "NAME   NotReady   control-plane,master   3d");
        row("master", "kube-apiserver-NAME_kube-system --master node-role.kubernetes.io/master");
        row("master", "--name=NAME --initial-cluster=NAME=https://[::1]:2380 DNS:NAME, root@NAME:~");
        row("master", "5: veth1@if2: <UP> mtu 1450 qdisc noqueue master cni0 state UP");
        row("master", "failed to lookup master on NAME; state MASTER");
        row("storage", "127.0.0.1 NAME\n  storage: 1Gi\nstorage.k8s.io /api/v1/nodes/NAME ephemeral-storage");
        row("server", R"(server: https://NAME:6443 "nodeName":"NAME")");
    }
    void onlyTheNameIsReplaced()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, text);
        TextAliases aliases(m_plugins.knowledge(), "secret");
        QVERIFY(aliases.names().learnHost(name));
        QCOMPARE(aliases.replaced(QString(text).replace(u"NAME"_s, name)),
                 QString(text).replace(u"NAME"_s, u"host-1"_s));
    }

    void theDiagnosisStays_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("name");
        const QStringList names{u"master"_s, u"storage"_s, u"backup"_s, u"worker"_s};
        const QStringList files = test::caseFiles(u"sick.case"_s);
        const qsizetype step = qEnvironmentVariableIsSet("GORDIAN_NIGHTLY") ? 1 : 45;
        for (qsizetype i = 0; i < files.size(); i += step) {
            const QString &name = names.at(i % names.size());
            QTest::newRow(qPrintable(files.at(i).section(u'/', -2, -2) + u' ' + name)) << files.at(i) << name;
        }
    }
    void theDiagnosisStays()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, name);
        const auto exported = [&](const QString &as) {
            const Case whole = renamed(test::readCaseFixture(file).value(), as);
            return anonymized(
                       {whole, DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(whole)},
                       m_plugins, Phrases(u"en"_s))
                .value();
        };
        const ExportedCase common = exported(name);
        QVERIFY(std::ranges::none_of(common.investigated.nodes,
                                     [&](const NodeRecord &each) { return each.node.name == name; }));
        if (!common.warnings.isEmpty()) {
            QCOMPARE(common.warnings, exported(u"cp1"_s).warnings);
        }
    }
};

QTEST_GUILESS_MAIN(TestCommonNames)

} // namespace tst_commonnames

#include "tst_commonnames.moc"
