// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What the repair of a cause changes: which files, and what it leaves alone.

#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textedit.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "remedy/changetext.h"
#include "remedy/locate.h"
#include "remedy/offers.h"
#include "report/report.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_knownrepairs {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

const QString kConfig = u"/var/lib/kubelet/config.yaml"_s;
const QString kFlags = u"/var/lib/kubelet/kubeadm-flags.env"_s;
const QString kDefaults = u"/etc/default/kubelet"_s;

QString textOf(const Change &change)
{
    return QStringList{nameOf(change.operation), change.object.name, change.object.in, change.value}
        .join(u' ')
        .trimmed();
}

Case kubeletWith(const QByteArray &config, const QByteArray &flags, const QByteArray &defaults = {})
{
    return test::parseCaseFixture("=== base node\n=== collected 2026-11-23T14:57:18Z\n=== probe "
                                  "kubelet.config exit 0\n=== section "
                                  + kConfig.toUtf8() + "\nkind: KubeletConfiguration\n" + config
                                  + "\n=== probe kubelet.flags exit 0\n=== section " + kFlags.toUtf8()
                                  + "\nKUBELET_KUBEADM_ARGS=\"" + flags + "\"\n=== section "
                                  + kDefaults.toUtf8() + "\nKUBELET_EXTRA_ARGS=\"" + defaults + "\"\n")
        .value();
}

} // namespace

class TestKnownRepairs : public QObject {
    Q_OBJECT

    static Diagnosis diagnosisOf(const Case &cluster, const PluginHost &plugins)
    {
        return DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(cluster);
    }

    /// Loads a pack whose cause holds on any healthy node.
    static bool loadWithRepair(PluginHost &plugins, const QByteArray &repair)
    {
        const QTemporaryDir directory;
        return writeFile(directory.filePath(u"site.yaml"_s),
                         "cause: site-fault\ncomponent: kubelet\ntitle: A\nsentence: B\nwhy: C\n"
                         "proof: kubelet.unit-active is active\nsteps: [{text: D}]\nsources: "
                         "['https://example.org']\n"
                         "object: {program: kubelet}\nrepair: "
                             + repair,
                         OverwritePolicy::Anything)
            && plugins.load({}, {directory.path()}) && plugins.failures().isEmpty();
    }

    PluginHost m_plugins;

private slots:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QVERIFY(m_plugins.load({}, {}));
    }

    void aSettingChangesWhereItLasts_data()
    {
        QTest::addColumn<Case>("cluster");
        QTest::addColumn<Change>("wanted");
        QTest::addColumn<QStringList>("places");
        const auto change = [](const QString &name, const QString &in, Operation operation,
                               const QString &value = {}) {
            const ObjectKind kind = name.startsWith(u'-') ? ObjectKind::Flag : ObjectKind::Setting;
            return Change{u"cp1"_s, {kind, name, in}, operation, value};
        };
        const Change driver = change(u"cgroupDriver"_s, kConfig, Operation::Set, u"systemd"_s);
        const QString inConfig = u"set cgroupDriver %1 systemd"_s.arg(kConfig);
        QTest::newRow("not set yet") << kubeletWith("", "--v=2") << driver << QStringList{inConfig};
        QTest::newRow("overridden by a flag")
            << kubeletWith("cgroupDriver: cgroupfs", "--v=2", "--cgroup-driver=cgroupfs") << driver
            << QStringList{inConfig, u"set --cgroup-driver %1 systemd"_s.arg(kDefaults)};
        QTest::newRow("an obsolete flag, and not its setting")
            << kubeletWith("cgroupDriver: systemd", "--cgroup-driver=systemd")
            << change(u"--cgroup-driver"_s, u"kubelet"_s, Operation::Remove)
            << QStringList{u"remove --cgroup-driver "_s + kFlags};
        QTest::newRow("a key of a map, and of its flags")
            << kubeletWith("featureGates: {Old: true, New: true}", "--feature-gates=Old=true",
                           "--feature-gates=VeryOld=true,Old=false")
            << change(u"featureGates.Old"_s, u"kubelet"_s, Operation::Remove)
            << QStringList{u"remove featureGates.Old "_s + kConfig,
                           u"set --feature-gates %1 VeryOld=true"_s.arg(kDefaults),
                           u"remove --feature-gates "_s + kFlags};
        const Change rename = change(u"--node-pi"_s, u"kubelet"_s, Operation::Rename, u"--node-ip"_s);
        QTest::newRow("misspelled") << kubeletWith("", "--node-pi=10.0.0.1") << rename
                                    << QStringList{u"rename --node-pi %1 --node-ip"_s.arg(kFlags)};
        QTest::newRow("misspelled, beside the right name")
            << kubeletWith("", "--node-pi=10.0.0.1", "--node-ip=10.0.0.2") << rename << QStringList();
        QTest::newRow("a pattern adds nothing")
            << kubeletWith("", "--v=2") << change(u"*.enabled"_s, kConfig, Operation::Set, u"true"_s)
            << QStringList();
    }

    void aSettingChangesWhereItLasts()
    {
        QFETCH(const Case, cluster);
        QFETCH(const Change, wanted);
        const Diagnosis diagnosis = diagnosisOf(cluster, m_plugins);
        QTEST(mapped(placesOf(wanted, RemedyContext::of(cluster, diagnosis, m_plugins.knowledge())), textOf),
              "places");
    }

    /// Tests the names that the packs give, and the types of their values, on files as clusters have them.
    void aRepairAltersTheFileOfItsFixture()
    {
        int edits = 0;
        for (const QString &file : test::caseFiles(u"sick*.case"_s)) {
            const CauseRule *rule = m_plugins.knowledge().cause(file.section(u'/', -2, -2));
            if (!rule || rule->repairs.isEmpty()) {
                continue;
            }
            const Case cluster = test::readCaseFixture(file).value();
            const Diagnosis diagnosis = diagnosisOf(cluster, m_plugins);
            const RemedyContext context = RemedyContext::of(cluster, diagnosis, m_plugins.knowledge());
            const Fix fix = diagnosis.causes.value(0).fixes.value(0);
            for (const Action &action : fix.changes.isEmpty() ? QVector<Action>() : fix.actions) {
                const QByteArray text =
                    currentValueOf({fix.node, {ObjectKind::File, action.file, {}}}, context).toUtf8();
                if (action.kind == Action::Kind::Edit && !text.isEmpty() && action.generator.isEmpty()) {
                    const auto after = edited(text, formatFor(action, action.file, text), action.changes);
                    QVERIFY2(after || after.error().code == ErrorCode::NothingToDo,
                             qPrintable(file + u": "_s + (after ? QString() : after.error().detail)));
                    edits += int(after.has_value());
                }
            }
        }
        QCOMPARE_GE(edits, 15);
    }

    void aCustomRepairNeedsApproval()
    {
        PluginHost plugins;
        QVERIFY(loadWithRepair(plugins, "{setting: maxPods, in: '{path.kubelet-config}', to: '200'}"));
        const Diagnosis diagnosis = diagnosisOf(kubeletWith("maxPods: 1", "--v=2"), plugins);
        const Fix fix = findBy(diagnosis.causes, u"site-fault"_s, &CauseVerdict::id)->fixes.value(0);
        QCOMPARE(fix.id, u"set-maxpods"_s);
        QVERIFY(plugins.approvals().pending().value(0).text.contains(u"to: 200"));
        QVERIFY(!plugins.approvals().mayPlan(fix));
    }

    void aNodeCannotNameAProtectedSetting()
    {
        PluginHost plugins;
        QVERIFY(loadWithRepair(
            plugins, "{setting: '{kubelet.cgroup-driver}', in: '{path.kubelet-config}', do: remove}"));
        const auto fixesIf = [&](const QByteArray &name) {
            const Diagnosis diagnosis = diagnosisOf(kubeletWith("cgroupDriver: " + name, "--v=2"), plugins);
            return findBy(diagnosis.causes, u"site-fault"_s, &CauseVerdict::id)->fixes.size();
        };
        QCOMPARE(fixesIf("systemd"), 1);
        QCOMPARE(fixesIf("authorization"), 0);
    }

    void aWrongChangeIsRejectedWithItsPack()
    {
        for (const char *repair : {"{sysctl: a.b}", "{unit: a, do: restart, to: b}", "{file: /a, do: revert}",
                                   "{sysctl: a.b, to: '{no.fact}'}", "{changes: [{to: a}]}"}) {
            PluginHost plugins;
            QVERIFY2(!loadWithRepair(plugins, repair), repair);
        }
    }

    void anOfferOutlastsTheRankOfItsCause()
    {
        const Case cluster =
            test::readCaseFixture(test::causeDirectory(u"kubelet-removed-flag"_s) + u"/sick.case"_s).value();
        Diagnosis diagnosis = diagnosisOf(cluster, m_plugins);
        const Fix offered = diagnosis.causes.first().fixes.takeFirst();
        diagnosis.causes.first().confidence = Confidence::Possible;
        const RemedyContext context = RemedyContext::of(cluster, diagnosis, m_plugins.knowledge());
        QCOMPARE(outrankedOffer(offered.id, diagnosis, context).value().fixes, QVector{offered});
        QVERIFY(!outrankedOffer(u"remove-other"_s, diagnosis, context));
    }

    void aRevertOutlastsTheSuspicionOfItsDifference()
    {
        const Case before = kubeletWith("maxPods: 110", "--v=2");
        Case cluster = kubeletWith("maxPods: 3", "--v=2");
        cluster.baseline.snapshot = snapshotOf(before, diagnosisOf(before, m_plugins), m_plugins.knowledge());
        const Diagnosis diagnosis = diagnosisOf(cluster, m_plugins);
        const auto offer = outrankedOffer(u"revert-maxpods"_s, diagnosis,
                                          RemedyContext::of(cluster, diagnosis, m_plugins.knowledge()));
        QCOMPARE(offer.value().fixes.first().trial, Trial::MustHelp);
        QCOMPARE(offer->fixes.first().reverts.size(), 1);
    }
};

QTEST_GUILESS_MAIN(TestKnownRepairs)

} // namespace tst_knownrepairs

#include "tst_knownrepairs.moc"
