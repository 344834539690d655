// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "ui/shell/situations.h"

#include "session/filereading.h"
#include "support/casefixture.h"
#include "support/sourcetree.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

namespace gordian::test {

namespace {

Case fixture(const QString &path)
{
    return readCaseFixture(path.startsWith(u'/') ? path : inSources("tests/data/") + path).value_or(Case());
}

Case faultyCaseOf(const char *cause)
{
    return fixture(causeDirectory(QLatin1String(cause)) + QStringLiteral("/sick.case"));
}

Case healthyNodeCase()
{
    return fixture(QStringLiteral("base/whole.case"));
}

/// Each recording covers only some probes; the rest use the healthy node's output.
Case completed(Case part)
{
    const QString node = part.nodes.value(0).node.id;
    const bool isWorker = part.nodes.value(0).node.role == NodeRole::Worker;
    for (Artifact artifact : healthyNodeCase().artifacts) {
        const bool appliesToAnyNode =
            artifact.probe.contains(QRegularExpression(QStringLiteral("^(kubelet|runtime|cni|host)\\.")));
        const bool isMissing = !part.artifact(node, artifact.probe) && (!isWorker || appliesToAnyNode);
        if (isMissing
            || artifact.probe == QLatin1String("host.memory")) { // the worker was recorded while busy
            artifact.node = node;
            part.put(artifact);
        }
    }
    return part;
}

Case crashingApiServer()
{
    return completed(fixture(QStringLiteral("derived/apiserver.said-2.case")));
}

/// Adds a copy of the recorded worker with its own names and addresses.
void addWorker(Case &whole, int number, const Case &changes = {})
{
    static const Case worker = completed(fixture(QStringLiteral("base/worker.case")));
    NodeRecord record = worker.nodes.first();
    record.node.id = record.node.name = QStringLiteral("w%1").arg(number);
    whole.nodes << record;
    for (Artifact artifact : worker.artifacts + changes.artifacts) {
        artifact.node = record.node.id;
        artifact.output.replace("w1", record.node.id.toLatin1());
        artifact.output.replace("10.77.77.21", "10.77.77.2" + QByteArray::number(number));
        artifact.output.replace("10.244.1.", "10.244." + QByteArray::number(number) + '.');
        if (artifact.probe != QLatin1String("host.identity")) {
            whole.put(artifact);
        }
    }
}

Case stoppedKubelet()
{
    Case changes = faultyCaseOf("kubelet-stopped");
    changes.artifacts.removeIf([](const Artifact &artifact) {
        return !QStringLiteral("kubelet.unit kubelet.healthz kubelet.journal kubelet.process")
                    .split(u' ')
                    .contains(artifact.probe);
    });
    return changes;
}

Case nothingKnown()
{
    Case result = crashingApiServer();
    Artifact silent = *result.artifact(QStringLiteral("cp1"), QStringLiteral("apiserver.log"));
    silent.output.clear();
    silent.sections.clear();
    result.put(silent);
    return result;
}

Case partlyReachable()
{
    Case result = healthyNodeCase();
    addWorker(result, 1);
    for (int number = 2; number <= 7; ++number) {
        NodeRecord record;
        record.node.id = record.node.name = record.node.endpoint.host = QStringLiteral("w%1").arg(number);
        record.state = ConnectState::Failed;
        record.failure = ConnectFailure();
        record.failure->layer = ConnectLayer::TcpTimedOut;
        record.failure->hop = {QStringLiteral("root"), record.node.name, 22};
        record.failure->milliseconds = 8000;
        result.nodes << record;
    }
    return result;
}

Case stopped()
{
    Case result = healthyNodeCase();
    for (qsizetype at = result.artifacts.size() * 2 / 5; at < result.artifacts.size(); ++at) {
        Artifact never;
        never.node = result.artifacts[at].node;
        never.probe = result.artifacts[at].probe;
        never.note = QStringLiteral("cancelled");
        result.artifacts[at] = never;
    }
    return result;
}

Case tenNodes()
{
    Case result = healthyNodeCase();
    for (int number = 1; number <= 9; ++number) {
        addWorker(result, number, number % 3 == 0 ? stoppedKubelet() : Case());
    }
    return result;
}

Case twoCauses()
{
    Case result = crashingApiServer();
    addWorker(result, 1, stoppedKubelet());
    return result;
}

Case afterFixRun(Case result, FixRunState state)
{
    FixRunRecord fixRun;
    fixRun.id = QStringLiteral("1");
    fixRun.node = fixRun.nodeName = result.nodes.value(0).node.id;
    fixRun.title = {{{QStringLiteral("en"), QStringLiteral("Enable and start the kubelet")},
                     {QStringLiteral("ru"), QStringLiteral("Включить и запустить kubelet")}},
                    {}};
    fixRun.state = state;
    fixRun.plannedAt = result.artifacts.value(0).collectedAt.addSecs(-90);
    result.put(fixRun);
    return result;
}

Case pasted(const UiHarness &harness, const QByteArray &text)
{
    return caseFromTexts({text}, harness.plugins.knowledge()).value_or(Case());
}

const char kSwapPost[] =
    "My node does not come up after a reboot, any ideas?\n"
    "Mar 16 01:48:43 node-3 systemd[1]: Started kubelet.service - kubelet: The Kubernetes Node Agent.\n"
    "Mar 16 01:48:44 node-3 kubelet[1720]: I0316 01:48:44.801833 1720 server.go:467] \"Kubelet version\" "
    "kubeletVersion=\"v1.29.2\"\n"
    "Mar 16 01:48:44 node-3 kubelet[1720]: E0316 01:48:44.901833 1720 run.go:74] \"command failed\" "
    "err=\"failed "
    "to run Kubelet: running with swap on is not supported, please disable swap! or set --fail-swap-on flag "
    "to "
    "false.\"\n"
    "Mar 16 01:48:44 node-3 systemd[1]: kubelet.service: Main process exited, code=exited, status=1/FAILURE\n"
    "Mar 16 01:48:44 node-3 systemd[1]: kubelet.service: Failed with result 'exit-code'.\n";

const char kEtcdEofPost[] =
    "Is my etcd under attack?\n"
    "{\"level\":\"warn\",\"ts\":\"2024-03-16T01:48:44.801Z\",\"caller\":\"embed/"
    "config_logging.go:169\",\"msg\":"
    "\"rejected connection\",\"remote-addr\":\"127.0.0.1:41366\",\"server-name\":\"\",\"error\":\"EOF\"}\n";

using Maker = std::function<Case(const UiHarness &)>;

const QVector<std::pair<QString, Maker>> &makers()
{
    static const QVector<std::pair<QString, Maker>> all{
        {QStringLiteral("confirmed"), {}},
        {QStringLiteral("derived"), [](auto &) { return crashingApiServer(); }},
        {QStringLiteral("not-known"), [](auto &) { return nothingKnown(); }},
        {QStringLiteral("healthy"), [](auto &) { return healthyNodeCase(); }},
        {QStringLiteral("half-reached"), [](auto &) { return partlyReachable(); }},
        {QStringLiteral("stopped"), [](auto &) { return stopped(); }},
        {QStringLiteral("pasted"), [](auto &harness) { return pasted(harness, kSwapPost); }},
        {QStringLiteral("harmless"), [](auto &harness) { return pasted(harness, kEtcdEofPost); }},
        {QStringLiteral("ten-nodes"), [](auto &) { return tenNodes(); }},
        {QStringLiteral("two-causes"), [](auto &) { return twoCauses(); }},
        {QStringLiteral("fixed"),
         [](auto &) { return afterFixRun(healthyNodeCase(), FixRunState::Applied); }},
        {QStringLiteral("rolled-back"),
         [](auto &) { return afterFixRun(faultyCaseOf("kubelet-stopped"), FixRunState::RolledBack); }},
    };
    return all;
}

} // namespace

QStringList situationNames()
{
    QStringList names;
    for (const auto &each : makers()) {
        names << each.first;
    }
    return names;
}

bool enterSituation(UiHarness &harness, const QString &name)
{
    if (const Maker make = makers().at(situationNames().indexOf(name)).second) {
        const Case result = make(harness);
        if (result.nodes.isEmpty()) {
            return false;
        }
        harness.investigation->resume(result);
    } else if (!harness.diagnoseDemo()) {
        return false;
    }
    harness.window->goTo(ui::Page::Findings);
    return QTest::qWaitFor([&] { return harness.window->isSettled(); }, 60'000);
}

void takeScreenshots(UiHarness &harness, const QString &situation)
{
    const QString directory = qEnvironmentVariable("GORDIAN_SCREENSHOTS");
    if (directory.isEmpty()) {
        return;
    }
    QDir().mkpath(directory);
    const QRegularExpression wanted(qEnvironmentVariable("GORDIAN_LOOKS"));
    // The loop finishes on the initial style.
    for (const QString &language : {QStringLiteral("ru"), QStringLiteral("en")}) {
        for (const ui::ThemeChoice theme : {ui::ThemeChoice::Dark, ui::ThemeChoice::Light}) {
            for (const QSize size : {QSize(1440, 900), QSize(1024, 700)}) {
                const QString look =
                    QStringLiteral("%1-%2-%3x%4")
                        .arg(QLatin1String(theme == ui::ThemeChoice::Dark ? "dark" : "light"), language)
                        .arg(size.width())
                        .arg(harness.window->devicePixelRatio());
                if (!look.contains(wanted)) {
                    continue;
                }
                harness.words->setCode(language);
                harness.theme->setChoice(theme);
                harness.window->resize(size);
                QTest::qWait(100); // layouts pick up new text one at a time
                QTRY_VERIFY_WITH_TIMEOUT(harness.window->isSettled(), 30'000);
                QVERIFY(harness.window->grab().save(
                    QStringLiteral("%1/%2-%3.png").arg(directory, situation, look)));
            }
        }
    }
    harness.words->setCode(QStringLiteral("en"));
    harness.window->resize(1024, 700);
    QCoreApplication::processEvents();
}

} // namespace gordian::test
