// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests pack fixes on the fixtures of their causes: each is offered at least once, with no unfilled
// placeholders, and its commands are valid shell syntax.

#include "core/fixing/confinement.h"
#include "core/fixing/revision.h"
#include "core/fixing/templates.h"
#include "core/lists.h"
#include "diagnose/diagnose.h"
#include "fix/answers.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textedit.h"
#include "match/matcher.h"
#include "overview/overview.h"
#include "pluginhost/pluginhost.h"
#include "remedy/combinedfix.h"
#include "report/report.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

#include <algorithm>

namespace tst_fixes {

using namespace gordian;
using namespace gordian::test;

namespace {

QStringList shellTexts(const Fix &fix)
{
    QStringList texts{fix.verification.command};
    for (const Action &action : fix.actions) {
        texts += QStringList{action.check, action.command, action.undo, action.was};
    }
    texts.removeAll(QString());
    return texts;
}

QVector<LocalizedText> sentences(const Fix &fix)
{
    QVector<LocalizedText> texts{fix.title, fix.effect, fix.verification.says};
    for (const Action &action : fix.actions) {
        texts += {action.text, action.risk};
    }
    return texts;
}

Fix withAnyAnswers(Fix fix)
{
    for (const FixOption &option : std::as_const(fix.options)) {
        const auto answer = [&](QString &text) {
            text.replace(u'{' + placeholderOf(option) + u'}', QLatin1String("/answer"));
        };
        answer(fix.verification.command);
        for (Action &action : fix.actions) {
            rewriteTemplates(action, answer);
        }
    }
    return fix;
}

/// Shell syntax errors, found without running the commands; empty if none.
QByteArray shellSyntaxError(const QString &text)
{
    QProcess shell;
    shell.start(QStringLiteral("sh"), {QStringLiteral("-n"), QStringLiteral("-c"), text});
    shell.waitForFinished();
    const bool isRead = shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == 0;
    return isRead ? QByteArray() : shell.readAllStandardError() + "in: " + text.toUtf8();
}

void verifyFilledIn(const Fix &open)
{
    const Fix offered = withAnyAnswers(open);
    QVERIFY(!offered.node.isEmpty());
    for (const LocalizedText &sentence : sentences(offered)) {
        for (const char *language : {"en", "ru"}) {
            // A question mark stands for a missing value, unless a pack has written it into one.
            const QString text =
                sentence.in(QString::fromLatin1(language)).remove(offered.changes.value(0).value);
            QVERIFY2(!text.contains(QLatin1Char('?')), qPrintable(text));
        }
    }
    static const QRegularExpression unfilled(
        QStringLiteral("(?<!\\$)\\{[a-z][a-z0-9-]*\\.[a-z0-9.-]+\\}|\\{use:"));
    for (const QString &text : shellTexts(offered)) {
        QVERIFY2(!unfilled.match(text).hasMatch(), qPrintable(text));
        const QByteArray mistake = shellSyntaxError(text);
        QVERIFY2(mistake.isEmpty(), mistake.constData());
    }
    for (const Action &action : offered.actions) {
        const bool isFileAction = action.kind == Action::Kind::Edit || action.kind == Action::Kind::Place
            || action.kind == Action::Kind::MoveToBackup;
        QVERIFY2(!isFileAction || action.file.startsWith(QLatin1Char('/')), qPrintable(action.file));
    }
}

/// The cluster before and after the change that `cause` is about, from tests/data/reverts.tsv.
std::pair<Case, Case> casesAround(const QString &cause, bool isFile)
{
    QFile table(inSources("tests/data/reverts.tsv"));
    const QString rows = QString::fromUtf8(table.open(QIODevice::ReadOnly) ? table.readAll() : QByteArray());
    const QStringList row =
        rows.section(u'\n' + cause.section(u'.', 1) + u'\t', 1).section(u'\n', 0, 0).split(u'\t');
    const auto with = [&](const QString &value) {
        static const QRegularExpression directive(QStringLiteral("(?m)^(?=base |probe |section |objects)"));
        const QString lines =
            isFile && value.isEmpty() ? row.first().section(QLatin1String("|section "), 0, 0) : row.first();
        const QString text =
            QString(QLatin1String("base control-plane|") + lines + u'|' + value + u'|').replace(u'|', u'\n');
        const QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("a.case"));
        std::ignore = writeFile(path, QString(text).replace(directive, QStringLiteral("=== ")).toUtf8(),
                                OverwritePolicy::Anything);
        return readCaseFixture(path).value();
    };
    return {with(cause.startsWith(u"added") ? QString() : row.value(1)),
            with(cause.startsWith(u"removed") ? QString() : row.value(cause.startsWith(u"added") ? 1 : 2))};
}

} // namespace

class TestFixes : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void isOffered_data();
    void isOffered();
    void aRepairIsOffered_data();
    void aRepairIsOffered();
    void isOfferedForVariant_data();
    void isOfferedForVariant();
    void aDifferenceIsReverted_data();
    void aDifferenceIsReverted();
    void aPackCanRevertInItsOwnWay();
    void clearsWhatItsProofShows();
    void everyCauseHasAnObject();
    void anObjectGetsTheFixForItsKind_data();
    void anObjectGetsTheFixForItsKind();
    void aSettingIsChangedAlone_data();
    void aSettingIsChangedAlone();
    void onlyACsrForTheNodeItselfIsApproved_data();
    void onlyACsrForTheNodeItselfIsApproved();
    void oneFixCoversEveryAffectedNode();
    void networkChangesUndoThemselves();
    void noStepOverwritesAFile();
    void theStepForTheCriPluginKeepsOtherSettings();

private:
    static Fix fixForObject(const QByteArray &object);
    void offersOf(const QString &cause, const QString &form, const QString &fix, QVector<Fix> *offers) const;
    void revertsOf(const QString &cause, QVector<Fix> *offers, const QString &ownFixes = {}) const;

    PluginHost m_plugins;
    mutable std::map<QString, PluginHost> m_failingReaders; ///< by the text of their pack
    mutable QHash<QString, QVector<CauseVerdict>> m_causesByFixture;
    std::unique_ptr<DiagnosisEngine> m_diagnostician;
};

void TestFixes::initTestCase()
{
    const auto loaded = m_plugins.load({}, {});
    QVERIFY2(loaded.has_value(), loaded ? "" : qPrintable(loaded.error().detail));
    m_diagnostician = std::make_unique<DiagnosisEngine>(m_plugins.knowledge(), m_plugins.parsers());
}

void TestFixes::isOffered_data()
{
    QTest::addColumn<int>("index");
    const auto &rules = m_plugins.knowledge().fixes();
    for (qsizetype i = 0; i < rules.size(); ++i) {
        if (!rules.at(i).causes.isEmpty()) {
            QTest::newRow(qPrintable(rules.at(i).fix.id)) << int(i);
        }
    }
}

/// Searches the cause's failing fixtures whose names match the glob `form`. `fix` is an ID or a revision.
void TestFixes::offersOf(const QString &cause, const QString &form, const QString &fix,
                         QVector<Fix> *offers) const
{
    const bool isDerived = cause.startsWith(QLatin1String("derived."));
    const QString directory = isDerived ? inSources("tests/data/derived") : causeDirectory(cause);
    const QString names = isDerived ? cause.section(QLatin1Char('.'), 1) + QLatin1String("*.case") : form;
    for (QDirIterator files(directory, {names}, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        const QString file = files.next();
        if (!m_causesByFixture.contains(file)) {
            const auto fixture = readCaseFixture(file);
            QVERIFY2(fixture.has_value(), fixture ? "" : qPrintable(fixture.error().detail));
            m_causesByFixture.insert(file, m_diagnostician->diagnose(*fixture).causes);
        }
        for (const CauseVerdict &verdict : m_causesByFixture.value(file)) {
            for (const Fix &offered : verdict.fixes + verdict.laterParts) {
                if (verdict.id == cause && (offered.id == fix || offered.revisions.contains(fix))) {
                    offers->append(offered);
                }
            }
        }
    }
}

/// A pack makes the readers of the changed item fail.
void TestFixes::revertsOf(const QString &cause, QVector<Fix> *offers, const QString &ownFixes) const
{
    const StateItem &item = *findBy(m_plugins.knowledge().state(), cause.section(u'.', 1), &StateItem::id);
    auto [before, after] = casesAround(cause, item.kind == ObjectKind::File);
    after.baseline.snapshot = snapshotOf(before, m_diagnostician->diagnose(before), m_plugins.knowledge());
    after.baseline.snapshot.failures.clear();
    // One at a time: a static pod is not suspected while the kubelet is down.
    for (const QString &reader : item.readBy.keys()) {
        const QString checks =
            QStringLiteral(
                "checks:\n  site.%1: {component: %1, title: A, state: true, otherwise: {healthy: C},\n"
                "    outcomes: [{if: host.kernel exists, failed: B}]}\n")
                .arg(reader)
            + ownFixes;
        PluginHost &plugins = m_failingReaders[checks];
        if (plugins.knowledge().checks().isEmpty()) {
            const QTemporaryDir directory;
            QVERIFY(writeFile(directory.filePath(QStringLiteral("site.yaml")), checks.toUtf8(),
                              OverwritePolicy::Anything));
            QVERIFY(plugins.load({}, {directory.path()}) && plugins.failures().isEmpty());
        }
        for (const CauseVerdict &verdict :
             DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(after).causes) {
            std::ranges::copy_if(verdict.fixes, std::back_inserter(*offers),
                                 [&](const Fix &each) { return !each.reverts.isEmpty(); });
        }
    }
}

void TestFixes::isOffered()
{
    QFETCH(const int, index);
    const FixRule &rule = m_plugins.knowledge().fixes().at(index);
    QVector<Fix> offers;
    for (const QString &cause : rule.causes) {
        const qsizetype before = offers.size();
        offersOf(cause, QStringLiteral("sick*.case"), rule.fix.id, &offers);
        QVERIFY2(offers.size() > before, qPrintable(cause + QStringLiteral(": in none of its fixtures")));
    }
    for (const Fix &open : std::as_const(offers)) {
        verifyFilledIn(open);
        // Restarting a static pod that does not exist succeeds, and does nothing.
        static const QRegularExpression staticPod(
            QStringLiteral("^(?:etcd|kube-(?:apiserver|controller-manager|scheduler)|nginx:|)$"));
        for (const Action &action : open.actions) {
            QVERIFY2(action.unit.section(QLatin1String("static-pod:"), 1).contains(staticPod),
                     qPrintable(action.unit));
        }
    }
}

void TestFixes::aRepairIsOffered_data()
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("revision");
    const auto addRows = [](const QString &cause, const auto &rule) {
        for (const RepairRule &repair : rule.repairs) {
            QTest::addRow("%s %d", qPrintable(rule.id), int(&repair - rule.repairs.constData()))
                << cause << revisionOf(rule.id, mapped(repair.changes, &ChangeRule::change));
        }
    };
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        addRows(cause.id, cause);
    }
    for (const ErrorPattern &pattern : m_plugins.knowledge().errorPatterns()) {
        addRows(QLatin1String("derived.kubelet.") + pattern.id, pattern);
    }
}

void TestFixes::aRepairIsOffered()
{
    QFETCH(const QString, cause);
    QFETCH(const QString, revision);
    QVector<Fix> offers;
    offersOf(cause, QStringLiteral("sick*.case"), revision, &offers);
    QVERIFY2(!offers.isEmpty(), "in none of its fixtures");
    for (const Fix &offer : std::as_const(offers)) {
        verifyFilledIn(offer);
        QVERIFY(!undeclaredPath(offer));
        QCOMPARE(offer.changes.first().source, ValueSource::Rule);
    }
}

void TestFixes::aDifferenceIsReverted_data()
{
    QTest::addColumn<QString>("cause");
    const auto rows = [](const char *directions, const char *items) {
        for (const QByteArray &direction : QByteArray(directions).split(' ')) {
            for (const QByteArray &item : QByteArray(items).split(' ')) {
                const QByteArray cause = direction + '.' + item;
                QTest::newRow(cause.constData()) << QString::fromUtf8(cause);
            }
        }
    };
    rows("changed added removed",
         "kubelet-config kubelet-flags kubelet-unit runtime-files runtime-unit cni-files manifests "
         "distribution-files");
    rows("changed removed", "name-files");
    rows("changed",
         "kube-proxy-config coredns-config kubeconfig-servers sysctl tuning mtu services deployments "
         "daemon-sets stateful-sets");
    rows("added removed", "routes iptables-rules");
    rows("added", "nftables-rules");
}

void TestFixes::aDifferenceIsReverted()
{
    QFETCH(const QString, cause);
    QVector<Fix> offers;
    revertsOf(cause, &offers);
    QVERIFY(!offers.isEmpty());
    for (const Fix &offer : std::as_const(offers)) {
        verifyFilledIn(offer);
        QCOMPARE(offer.changes.first().source, ValueSource::Baseline);
    }
}

void TestFixes::aPackCanRevertInItsOwnWay()
{
    QVector<Fix> offers;
    revertsOf(QStringLiteral("changed.kubelet-config"), &offers, QStringLiteral(R"(
fixes:
  site-revert:
    causes: [changed.kubelet-config]
    title: A
    effect: B
    risk: moderate
    paths: ['{path.kubelet-config}']
    actions: [{text: C, edit: '{object.file}', revert: true}, restart-kubelet]
    verify: kubelet-answers
)"));
    QCOMPARE(offers.value(0).id, u"site-revert");
    const Action edit = offers.first().actions.first();
    QCOMPARE(edit.text.in({}), u"C");
    QCOMPARE(edited("maxPods: 99\n", TextFormat::Yaml, edit.changes).value(), "maxPods: 110\n");
}

void TestFixes::everyCauseHasAnObject()
{
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        QVERIFY2(!cause.objects.isEmpty(), qPrintable(cause.id));
    }
}

/// The first fix that a cause with this `object` (YAML) gets on a healthy node; without an ID if there is
/// none.
Fix TestFixes::fixForObject(const QByteArray &object)
{
    const QTemporaryDir directory;
    QFile pack(directory.filePath(QStringLiteral("site.yaml")));
    if (!pack.open(QIODevice::WriteOnly)) {
        qFatal("cannot write the pack");
    }
    pack.write("cause: site-fault\ncomponent: kubelet\ntitle: A\nsentence: B\nwhy: C\nproof: "
               "kubelet.unit-active is active\n"
               "steps: [{text: D}]\nsources: ['https://example.org']\nobject: "
               + object);
    pack.close();
    PluginHost plugins;
    if (!plugins.load({}, {directory.path()}) || !plugins.failures().isEmpty()) {
        qFatal("cannot load the pack");
    }
    const auto cluster =
        readCaseFixture(object.contains("/k3s/") ? inSources("tests/data/base/k3s.case")
                                                 : causeDirectory(QStringLiteral("kubelet-removed-flag"))
                                + QLatin1String("/healthy.case"));
    const Diagnosis diagnosis =
        DiagnosisEngine(plugins.knowledge(), plugins.parsers()).diagnose(cluster.value());
    const CauseVerdict *cause = findBy(diagnosis.causes, u"site-fault", &CauseVerdict::id);
    if (!cause) {
        qFatal("the cause was not found");
    }
    return cause->fixes.value(0);
}

void TestFixes::anObjectGetsTheFixForItsKind_data()
{
    QTest::addColumn<QByteArray>("object");
    QTest::addColumn<QString>("fix");
    QTest::addColumn<QString>("lastTarget");
    QSet<QString> covered;
    const auto row = [&covered](const char *object, const char *fix = "", const char *lastTarget = "") {
        QTest::newRow(object) << QByteArray(object) << fix << lastTarget;
        covered.insert(QLatin1String(fix));
    };
    row("{sysctl: vm.max_map_count, expected: '262144'}", "set-vm-max-map-count",
        "/etc/sysctl.d/zz-gordian-vm.max_map_count.conf");
    row("{module: overlay, expected: present}", "set-overlay", "/etc/modules-load.d/gordian-overlay.conf");
    row("{unit: iscsid, expected: running}", "start-iscsid", "iscsid");
    row("{flag: --snapshot-count, in: /etc/kubernetes/manifests/etcd.yaml}", "set-snapshot-count",
        "/etc/kubernetes/manifests/etcd.yaml");
    row("{setting: maxPods, in: /var/lib/kubelet/config.yaml}", "set-maxpods", "kubelet");
    row("{setting: snapshotter, in: /etc/containerd/config.toml, actual: 'snapshotter = zfs'}",
        "set-v1-cri-containerd-snapshotter", "kubelet");
    row("{setting: snapshotter, in: /etc/rancher/k3s/config.yaml}", "set-snapshotter", "k3s");
    row("{setting: mode, in: /api/v1/namespaces/kube-system/configmaps/kube-proxy, actual: 'mode: ipsv'}",
        "set-mode");
    row("{apiField: spec.replicas, in: Deployment kube-system/coredns, expected: '2'}", "set-spec-replicas");
    row("{file: /var/lib/kubelet/config.yaml, actual: missing}", "regenerate-config-yaml", "kubelet");
    row("{mount: /etc/kubernetes/audit.yaml, in: kube-apiserver, expected: present}", "mount-apiserver-file",
        "/etc/kubernetes/manifests/kube-apiserver.yaml");
    row("{route: 10.1.0.0/16 via 192.0.2.9}", "remove-route");

    row("{flag: --data-dir, in: /etc/kubernetes/manifests/etcd.yaml}");
    row("{file: /etc/kubernetes/manifests/etcd.yaml, actual: missing}");
    row("{file: /var/lib/kubelet/config.yaml, actual: invalid}");
    row("{mount: /etc/shadow, in: kube-apiserver, expected: present}");
    row("{route: default via 192.0.2.9}");
    row("{sysctl: vm.max_map_count, actual: '1'}");
    row("{sysctl: vm.max_map_count, expected: missing}");
    row("{unit: 'a; reboot', expected: running}");
    // A fix with a condition may need more than a healthy node.
    for (const FixRule &rule : m_plugins.knowledge().fixes()) {
        QVERIFY2(rule.objects.isEmpty() || rule.condition || covered.contains(rule.fix.id),
                 qPrintable(rule.fix.id));
    }
}

void TestFixes::anObjectGetsTheFixForItsKind()
{
    QFETCH(const QByteArray, object);
    const Fix fix = fixForObject(object);
    const Action last = fix.actions.value(fix.actions.size() - 1);
    QTEST(fix.id, "fix");
    QTEST(QString(last.file + last.unit), "lastTarget");
    if (!fix.id.isEmpty()) {
        verifyFilledIn(fix);
    }
}

void TestFixes::aSettingIsChangedAlone_data()
{
    QTest::addColumn<QByteArray>("object");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    const QByteArray containerd =
        "{setting: snapshotter, in: /etc/containerd/config.toml, actual: 'snapshotter = zfs'}";
    const QByteArray tables = "[a]\nsnapshotter = 'zfs'\n[plugins.'io.containerd.grpc.v1.cri'.containerd]\n";
    QTest::newRow("containerd, in two tables")
        << containerd << QByteArray(tables + "  snapshotter = \"zfs\" # b\n  c = 'zfs'\n")
        << QByteArray(tables + "  snapshotter = \"native\" # b\n  c = 'zfs'\n");
    const QByteArray k3s = "{setting: snapshotter, in: /etc/rancher/k3s/config.yaml}";
    QTest::newRow("k3s") << k3s << QByteArray("# a\nsnapshotter: zfs\nb:\n  snapshotter: zfs\n")
                         << QByteArray("# a\nsnapshotter: native\nb:\n  snapshotter: zfs\n");
    QTest::newRow("k3s, a list") << k3s << QByteArray("snapshotter:\n  - zfs\n")
                                 << QByteArray("snapshotter:\n  - native\n");
}

void TestFixes::aSettingIsChangedAlone()
{
    QFETCH(const QByteArray, object);
    QFETCH(const QByteArray, before);
    const Result<Fix> fix =
        answered(fixForObject(object), {{QStringLiteral("value"), QStringLiteral("native")}});
    QVERIFY(fix && !fix->actions.isEmpty());
    const Action edit = *findBy(fix->actions, Action::Kind::Edit, &Action::kind);
    QTEST(edited(before, formatFor(edit, edit.file, before), edit.changes).value(), "after");
}

void TestFixes::onlyACsrForTheNodeItselfIsApproved_data()
{
    QTest::addColumn<QString>("node");
    QTest::addColumn<QString>("names");
    QTest::addColumn<bool>("isApproved");
    QTest::newRow("its own") << "cp1"
                             << "DNS:cp1,IP:10.77.77.11" << true;
    QTest::newRow("in another order") << "cp1"
                                      << "IP:10.77.77.11,DNS:cp1" << true;
    QTest::newRow("the API's Service") << "cp1"
                                       << "DNS:cp1,IP:10.96.0.1" << false;
    QTest::newRow("another subject") << "cp2"
                                     << "DNS:cp1" << false;
    // "cp1\n" or "cp1\0", and then 10.96.0.1
    QTest::newRow("behind a newline") << "cp1"
                                      << "DER:300C82046370310A87040A600001" << false;
    QTest::newRow("behind NUL") << "cp1"
                                << "DER:300C82046370310087040A600001" << false;
}

void TestFixes::onlyACsrForTheNodeItselfIsApproved()
{
    QFETCH(const QString, node);
    QFETCH(const QString, names);
    QVector<Fix> offers;
    offersOf(QStringLiteral("kubelet-serving-csr-pending"), QStringLiteral("sick.case"),
             QStringLiteral("approve-kubelet-serving-csr"), &offers);
    QCOMPARE(offers.size(), 1);
    const QString server = QStringLiteral(R"(kubectl() {
        case $* in
        *jsonpath*) openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null \
            -subj /O=system:nodes/CN=system:node:%1 -addext subjectAltName=%2 2>/dev/null | base64 ;;
        *) echo 'csr-bjtrd   9s   kubernetes.io/kubelet-serving   system:node:cp1   <none>   Pending' ;;
        esac
    }
    )")
                               .arg(node, names);
    const QString check = offers.first().actions.first().targets;
    QTEST(QProcess::execute(QStringLiteral("sh"), {QStringLiteral("-c"), server + check}) == 0, "isApproved");
}

void TestFixes::oneFixCoversEveryAffectedNode()
{
    Case cluster =
        readCaseFixture(causeDirectory(QStringLiteral("kubelet-removed-flag")) + QLatin1String("/sick.case"))
            .value();
    NodeRecord twin = cluster.nodes.first();
    twin.node.id = twin.node.name = QStringLiteral("cp2");
    cluster.nodes.append(twin);
    for (Artifact artifact : QVector(cluster.artifacts)) {
        artifact.node = twin.node.id;
        cluster.put(artifact);
    }
    const QVector<CauseVerdict> causes = m_diagnostician->diagnose(cluster).causes;
    for (const CauseVerdict &cause : {causes.value(0), causes.value(1)}) {
        const Fix fix = cause.fixes.value(0);
        QCOMPARE(mapped(cause.partsOf(fix), &Fix::node),
                 (QStringList{cluster.nodes.first().node.id, twin.node.id}));
        QVERIFY(findingsClearedBy(fix, cause, causes).size() > cause.explains.size());
    }
}

/// In a fixture with one fault, a warning from the file or output that proves the cause is part of that
/// fault.
void TestFixes::clearsWhatItsProofShows()
{
    QStringList left;
    for (const QString &file : caseFiles(QStringLiteral("sick*.case"))) {
        const QDir directory = QFileInfo(file).dir();
        const CauseRule *rule = m_plugins.knowledge().cause(directory.dirName());
        if (!directory.exists(QStringLiteral("fix.yaml")) && (!rule || rule->repairs.isEmpty())) {
            continue;
        }
        const Diagnosis diagnosis = m_diagnostician->diagnose(readCaseFixture(file).value());
        const CauseVerdict cause = diagnosis.causes.value(0);
        const QStringList cleared = findingsClearedBy(cause.fixes.value(0), cause, diagnosis.causes);
        for (const Finding &finding : cause.fixes.isEmpty() ? QVector<Finding>() : diagnosis.findings) {
            const SourceRef source = finding.evidence.value(0).source;
            const SourceRef fault = cause.proof.value(0).source;
            const bool isSameOutput = !fault.isNull() && fault.node == source.node
                && fault.probe == source.probe && fault.section == source.section;
            if (finding.health == Health::Degraded && isSameOutput
                && !cleared.contains(finding.node + u'/' + finding.id)) {
                left << cause.id + u' ' + finding.id;
            }
        }
    }
    // This fix changes the CA in kubelet.conf, not its client certificate.
    left.removeAll(QStringLiteral("kubelet-stale-ca-after-rotation kubelet.embedded-certificate"));
    QVERIFY2(left.isEmpty(), qPrintable(left.join(u'\n')));
}

/// A change to a firewall, route or link can cut off the SSH connection that would roll it back.
void TestFixes::networkChangesUndoThemselves()
{
    static const QRegularExpression change(
        QStringLiteral(R"(\bip (?:-4 )?\w+ (?:add|del|flush|replace|set)\b|\b(?:ufw|firewall-cmd) )"
                       R"(|\bnft (?:insert|add|delete)|\biptables [^|\n]*-[ADI] )"));
    QStringList unguarded;
    for (const FixRule &rule : m_plugins.knowledge().fixes()) {
        for (const Action &action : rule.fix.actions) {
            if (!action.isGuarded && action.command.contains(change)) {
                unguarded << rule.fix.id;
            }
        }
    }
    QVERIFY2(unguarded.isEmpty(), qPrintable(unguarded.join(u' ')));
}

/// The file may hold settings that have nothing to do with the fault. A step edits it, appends to it, or
/// first tests that there is nothing to lose. Its own files are in /root or the working directory.
void TestFixes::noStepOverwritesAFile()
{
    static const QRegularExpression overwrite(
        QStringLiteral("(?:(?<![>\\d-])>|\\btee) *[\"']?(?!/root/|/dev/)[/{$]"));
    static const QRegularExpression guard(QStringLiteral(R"(set -C;|\[ -[es] \S+ \] \|\|)"));
    QVector<FixStep> steps;
    for (const CauseRule &cause : m_plugins.knowledge().causes()) {
        steps += cause.steps;
    }
    for (const ErrorPattern &pattern : m_plugins.knowledge().errorPatterns()) {
        steps += pattern.steps;
    }
    QStringList overwriting;
    for (const FixStep &step : std::as_const(steps)) {
        if (step.command.contains(overwrite) && !step.command.contains(guard)) {
            overwriting << step.command;
        }
    }
    QVERIFY2(overwriting.isEmpty(), qPrintable(overwriting.join(u'\n')));
}

void TestFixes::theStepForTheCriPluginKeepsOtherSettings()
{
    const QByteArray rest =
        "[plugins.'io.containerd.cri.v1.images'.registry]\n  config_path = '/etc/containerd/cri'\n";
    QTemporaryFile file;
    QVERIFY(file.open());
    file.write(
        "disabled_plugins = [\"cri\", 'io.containerd.cri.v1.runtime', 'io.containerd.grpc.v1.cri', 'zfs']\n"
        + rest);
    file.close();
    QString command =
        m_plugins.knowledge().cause(QStringLiteral("containerd-cri-disabled"))->steps.at(1).command;
    command.replace(QLatin1String("{path.runtime-settings}"), file.fileName());
    QCOMPARE(QProcess::execute(QStringLiteral("sh"), {QStringLiteral("-c"), command}), 0);
    QFile edited(file.fileName());
    QVERIFY(edited.open(QIODevice::ReadOnly));
    QCOMPARE(edited.readAll(), "disabled_plugins = ['zfs']\n" + rest);
}

void TestFixes::isOfferedForVariant_data()
{
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("form");
    QTest::addColumn<QString>("fix");
    QTest::newRow("a chain that drops all input") << "firewall-blocks-ports"
                                                  << "sick-policy.case"
                                                  << "allow-cluster-traffic-until-reboot";
    QTest::newRow("etcd's key") << "control-plane-file-missing"
                                << "sick.case"
                                << "regenerate-server-crt";
    QTest::newRow("a client's certificate") << "control-plane-file-missing"
                                            << "sick-client.case"
                                            << "regenerate-apiserver-etcd-client-crt";
    QTest::newRow("a deleted kubelet configuration") << "kubelet-config-invalid"
                                                     << "sick-2.case"
                                                     << "regenerate-config-yaml";
    QTest::newRow("an encryption configuration") << "apiserver-encryption-config-not-mounted"
                                                 << "sick.case"
                                                 << "mount-apiserver-file";
    QTest::newRow("an audit policy") << "apiserver-file-not-mounted"
                                     << "sick-live.case"
                                     << "mount-apiserver-file";
    const auto problem = [](const char *name, const char *fix) {
        QTest::newRow(name) << QString(QLatin1String("derived.workloads.") + QLatin1String(name)) << ""
                            << fix;
    };
    problem("oversized-request", "set-resources-requests-cpu");
    problem("memory-limit-exceeded", "set-resources-limits-memory");
    problem("image-absent", "set-image");
    problem("image-name-invalid", "set-image");
    problem("image-wrong-platform", "set-image");
    problem("probe-on-closed-port", "set-readinessprobe-httpget-port");
    problem("wrong-target-port", "set-targetport");
    problem("stopped-provisioner", "set-spec-replicas");
    problem("paused-rollout", "set-spec-paused");
    problem("wrong-selector", "set-spec-selector-app");
    QTest::newRow("a bridge that is down") << "pod-path-link-down"
                                           << "sick-bridge.case"
                                           << "set-cni0";
}

/// A failure has several variants; a fix that covers one may miss another.
void TestFixes::isOfferedForVariant()
{
    QFETCH(const QString, cause);
    QFETCH(const QString, form);
    QFETCH(const QString, fix);
    QVector<Fix> offers;
    offersOf(cause, form, fix, &offers);
    QVERIFY(form.isEmpty() ? !offers.isEmpty() : offers.size() == 1); // a problem has several fixtures
    verifyFilledIn(offers.first());
}

QTEST_GUILESS_MAIN(TestFixes)

} // namespace tst_fixes

#include "tst_fixes.moc"
