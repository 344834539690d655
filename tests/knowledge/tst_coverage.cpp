// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// A verdict without a failure says what it leaves out, and why.

#include "casefile/casestore.h"
#include "cli/exitcode.h"
#include "core/json.h"
#include "diagnose/diagnose.h"
#include "import/pastedtext.h"
#include "pluginhost/pluginhost.h"
#include "report/document/document.h"
#include "report/summary/workloadsummary.h"
#include "session/kubeconfigsource.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

namespace tst_coverage {

using namespace gordian;
using namespace Qt::StringLiterals;

// It comes first, because moc misreads raw strings.
class TestCoverage : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_plugins.load({}, {})); }
    void aHealthyClusterNamesWhatWasNotChecked();
    void healthyObjectsNameWhatWasNotChecked();
    void otherKindsAreCounted_data();
    void otherKindsAreCounted();
    void otherKindsAreNamedBesideACause();
    void anIdleServiceGetsNoAllClear();
    void aFailedListKeepsItsReason_data();
    void aFailedListKeepsItsReason();
    void aLoneNodeHasNoOthers();

private:
    struct Outcome {
        Diagnosis diagnosis;
        Narrative narrative;
        QString verdict;
        Json report;
    };
    Outcome outcomeOf(const Case &investigated) const;
    Outcome outcomeOfText(const QByteArray &text) const
    {
        return outcomeOf(caseFromText({text}, m_plugins.knowledge().probes()));
    }

    PluginHost m_plugins;
};

namespace {

QByteArray item(const QByteArray &kind, const QByteArray &name, const QByteArray &rest)
{
    return R"({"kind":")" + kind + R"(","metadata":{"namespace":"shop","labels":{"app":"web"},"name":")"
        + name + R"(","creationTimestamp":"2026-01-01T08:00:00Z"},)" + rest + '}';
}

QByteArray readyPod(const QByteArray &spec = {})
{
    return item("Pod", "web",
                R"("spec":{)" + spec + R"("nodeName":"w1","containers":[{"name":"app"}]},)"
                    + R"("status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]})");
}

QByteArray ingress(const QByteArray &name)
{
    return item("Ingress", name, R"("apiVersion":"networking.k8s.io/v1")");
}

QByteArray listOf(const QByteArrayList &items)
{
    return R"({"apiVersion":"v1","kind":"List","items":[)" + items.join(',') + "]}\n";
}

/// `answer` is what kubectl does for each list, after a login that works.
Result<Case> caseFromKubectl(const QByteArray &answer)
{
    const QTemporaryDir directory;
    QFile kubectl(directory.filePath(u"kubectl"_s));
    if (!kubectl.open(QIODevice::WriteOnly)
        || !kubectl.setPermissions(kubectl.permissions() | QFile::ExeOwner)) {
        return failure(ErrorCode::FileNotWritable);
    }
    kubectl.write("#!/bin/sh\ncase $* in\n*config*view*) echo '{\"contexts\":[{\"name\":\"prod\"}]}' ;;\n"
                  "*'--raw=/api '*) echo '{}' ;;\n*) "
                  + answer + " ;;\nesac\n");
    kubectl.close();
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&] { qputenv("PATH", path); });
    qputenv("PATH", QByteArray(QFile::encodeName(directory.path()) + ':' + path));
    return caseFromKubeconfig({});
}

} // namespace

TestCoverage::Outcome TestCoverage::outcomeOf(const Case &investigated) const
{
    const Diagnosis diagnosis =
        DiagnosisEngine(m_plugins.knowledge(), m_plugins.parsers()).diagnose(investigated);
    const ReportInput input{investigated, diagnosis, m_plugins.knowledge()};
    const Narrative narrative = narrate(input, Phrases(u"en"_s));
    return {diagnosis, narrative, inOneLine(narrative.headline), parseJson(renderJson(input, {})).value()};
}

void TestCoverage::aHealthyClusterNamesWhatWasNotChecked()
{
    const Outcome outcome = outcomeOf(test::readCaseFixture(inSources("tests/data/base/whole.case")).value());
    QCOMPARE(exitCodeFor(outcome.diagnosis, FailOn::AsFound), ExitCode::NoProblems);
    QVERIFY2(outcome.verdict.contains(QRegularExpression(
                 u"^No issues found.*Not checked: .*Ingresses, Gateways.*custom resources"_s)),
             qPrintable(outcome.verdict));
    QVERIFY(textAt(outcome.report, "verdict").contains(outcome.narrative.notChecked));
    QCOMPARE(textAt(valueAt(outcome.report, "coverage"), "notChecked"), outcome.narrative.notChecked);
}

void TestCoverage::healthyObjectsNameWhatWasNotChecked()
{
    const QString verdict = outcomeOfText(listOf({readyPod(R"("dnsPolicy":"Default",)")})).verdict;
    QVERIFY2(verdict.startsWith(u"No failing workloads found") && verdict.contains(u"Not checked: Ingresses")
                 && verdict.contains(u"dnsPolicy of shop/web"),
             qPrintable(verdict));
}

void TestCoverage::otherKindsAreCounted_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("named");
    const QByteArray certificate = item("Certificate", "a", R"("apiVersion":"cert-manager.io/v1")");
    QTest::newRow("beside pods") << listOf({readyPod(), ingress("a"), ingress("b"), certificate})
                                 << "Certificate (1), Ingress (2)";
    QTest::newRow("alone") << QByteArray(ingress("a") + '\n') << "Ingress (1)";
    QTest::newRow("a namesake in another group")
        << listOf({readyPod(), item("Service", "a", R"("apiVersion":"serving.knative.dev/v1")")})
        << "Service.serving.knative.dev (1)";
    QTest::newRow("a typed list") << QByteArray(
        R"({"kind":"GatewayList","items":[{"metadata":{"name":"a"}}]})"
        "\n") << "Gateway (1)";
    QTest::newRow("YAML") << QByteArray(
        "apiVersion: v1\nitems:\n- kind: HTTPRoute\n  metadata: {name: a}\nkind: List\n")
                          << "HTTPRoute (1)";
}

void TestCoverage::otherKindsAreCounted()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, named);
    const Outcome outcome = outcomeOfText(text);
    QVERIFY2(outcome.verdict.contains(u"not checked: "_s + named) && !outcome.verdict.contains(u"No fail")
                 && !outcome.verdict.contains(u"No issues"),
             qPrintable(outcome.verdict));
    QCOMPARE(exitCodeFor(outcome.diagnosis, FailOn::AsFound), ExitCode::PartlyDiagnosed);
    QCOMPARE(textAt(itemsAt(valueAt(outcome.report, "coverage"), "uncheckedKinds").at(0), "kind"),
             named.section(u' ', 0, 0));
}

void TestCoverage::otherKindsAreNamedBesideACause()
{
    const Outcome outcome = outcomeOfText(
        listOf({readyPod(), item("Service", "web", R"("spec":{"selector":{"app":"wep"}})"), ingress("a")}));
    QCOMPARE(outcome.narrative.situation, Situation::Cause);
    QVERIFY2(outcome.verdict.contains(u"Ingress (1)"), qPrintable(outcome.verdict));
}

void TestCoverage::anIdleServiceGetsNoAllClear()
{
    QByteArray service = item("Service", "db-ro", R"("spec":{"selector":{"role":"replica"}})");
    service.replace(R"("labels")",
                    R"("ownerReferences":[{"kind":"Cluster","name":"db","controller":true}],"labels")");
    const Outcome outcome = outcomeOfText(listOf({readyPod(), service}));
    QVERIFY(outcome.narrative.causes.isEmpty());
    QVERIFY2(outcome.verdict.contains(u"shop/db-ro") && !outcome.verdict.contains(u"No failing workloads"),
             qPrintable(outcome.verdict));
}

void TestCoverage::aFailedListKeepsItsReason_data()
{
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<QString>("reason");
    const auto fails = [](const char *name, const QByteArray &said, const char *reason) {
        QTest::newRow(name) << QByteArray("printf '" + said + "\\n' >&2; exit 1") << reason;
    };
    fails("an expired login", "error: You must be logged in to the server (Unauthorized)", "(Unauthorized)");
    fails("Forbidden",
          R"-(Error from server (Forbidden): pods is forbidden: User "ops" cannot list resource "pods")-",
          "User \"ops\" cannot list");
    fails("429", "Error from server (TooManyRequests): the server has received too many requests",
          "too many requests");
    fails("a proxy refuses", "Error from server (Forbidden): <html>\\n<h1>Blocked by policy</h1>\\n</html>",
          "(Forbidden): Blocked by policy");
    fails("a proxy lacks the path",
          "Error from server (NotFound): the server could not find the requested resource", "(NotFound)");
    QTest::newRow("a login page") << QByteArray(
        "echo '<html><style>a{}</style><title>Sign in</title></html>'")
                                  << "not a list of objects: Sign in";
}

void TestCoverage::aFailedListKeepsItsReason()
{
    QFETCH(const QByteArray, answer);
    QFETCH(const QString, reason);
    const Result<Case> read = caseFromKubectl(answer);
    QVERIFY(read);
    const Outcome outcome = outcomeOf(*read);
    QVERIFY2(outcome.verdict.contains(reason) && outcome.verdict.contains(u"no pods were read")
                 && !outcome.verdict.contains(u"No issues"),
             qPrintable(outcome.verdict));
    QCOMPARE(outcome.narrative.okStatus, QString());
    QCOMPARE(exitCodeFor(outcome.diagnosis, FailOn::AsFound), ExitCode::PartlyDiagnosed);
    const Json::array_t &lists = itemsAt(valueAt(outcome.report, "coverage"), "unreadLists");
    const auto pods =
        std::ranges::find(lists, u"pods"_s, [](const Json &each) { return textAt(each, "resource"); });
    QVERIFY(pods != lists.cend());
    QVERIFY(textAt(*pods, "error").contains(reason.section(u": "_s, -1)));
}

void TestCoverage::aLoneNodeHasNoOthers()
{
    Case dropped = test::readCaseFixture(inSources("tests/data/base/whole.case")).value();
    dropped.nodes.first().state = ConnectState::Failed;
    dropped.nodes.first().failure.emplace().layer = ConnectLayer::TcpTimedOut;
    const Outcome outcome = outcomeOf(dropped);
    QVERIFY2(outcome.verdict.contains(u"be diagnosed") && !outcome.verdict.contains(u"other nodes"),
             qPrintable(outcome.verdict));
}

QTEST_GUILESS_MAIN(TestCoverage)

} // namespace tst_coverage

#include "tst_coverage.moc"
