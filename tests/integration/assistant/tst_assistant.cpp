// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The tools, the MCP server and the second opinion, over SSH to the demo node. See also tests/lab/mcp.

#include "anonymize/textaliases.h"
#include "assistant/mcpserver.h"
#include "assistant/secondopinion.h"
#include "core/json.h"
#include "demo/demonode.h"
#include "integration/assistant/scriptedmodel.h"
#include "report/opinion/quotations.h"
#include "session/fixing/proposals.h"

#include <QtTest>

namespace tst_assistant {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestAssistant : public QObject {
    Q_OBJECT

    static constexpr int kTimeout = 120'000;
    using Model = ScriptedModel;
    using Outcome = std::expected<ModelAnswer, ModelFailure>;

    QTemporaryDir m_home;
    PluginHost m_plugins;
    DemoNode m_demo;
    std::unique_ptr<DefaultTransportFactory> m_transports;
    std::unique_ptr<Investigation> m_session;
    std::unique_ptr<Toolbox> m_tools;
    AssistantBrief m_brief;

    ToolAccess access() const
    {
        return {.mayConnect = true,
                .auditLog = m_home.filePath(u"audit"_s),
                .journals = m_home.filePath(u"fixes"_s)};
    }
    QByteArray nodeName() const { return m_session->currentCase().nodes.first().node.name.toUtf8(); }

    ToolResult call(const char *tool, QByteArray arguments = "{}", Toolbox *toolbox = nullptr)
    {
        toolbox = toolbox ? toolbox : m_tools.get();
        QSignalSpy done(toolbox, &Toolbox::finished);
        toolbox->call(QLatin1String(tool),
                      parseJsonObject(arguments.replace('\'', '"').replace("NODE", nodeName()))
                          .value_or(Json::object()));
        return done.wait(kTimeout) ? done.first().first().value<ToolResult>() : ToolResult();
    }

    ToolResult propose(const QByteArray &changes)
    {
        return call("propose_change", "{'reason':'why','changes':" + changes + '}');
    }

    Change sysctlChange(int value) const
    {
        return {m_session->currentCase().nodes.first().node.id,
                {ObjectKind::Sysctl, u"vm.swappiness"_s, {}},
                Operation::Set,
                QString::number(value)};
    }

    Outcome ask(const QString &endpoint, int maxCalls = 8, int seconds = 120)
    {
        SecondOpinion opinion(*m_session, access(), {endpoint, u"scripted"_s, maxCalls, seconds}, m_brief,
                              u"password=hunter2hunter2"_s);
        std::optional<Outcome> outcome;
        connect(&opinion, &SecondOpinion::answered, [&](const ModelAnswer &answer) { outcome = answer; });
        connect(&opinion, &SecondOpinion::failed,
                [&](const ModelFailure &why) { outcome = std::unexpected(why); });
        opinion.start(Secret("the-api-key"));
        std::ignore = QTest::qWaitFor([&] { return outcome.has_value(); }, 2 * kTimeout);
        return outcome.value();
    }

    QByteArray exchange(QByteArray input)
    {
        McpServer server(*m_tools);
        QByteArray output;
        connect(&server, &McpServer::sent, [&](const QByteArray &line) { output += line; });
        QSignalSpy closed(&server, &McpServer::closed);
        server.receive(input.replace("RPC", "'jsonrpc':'2.0'")
                           .replace("META",
                                    "'_meta':{'progressToken':7,'NS/protocolVersion':'2026-07-28','NS/"
                                    "clientCapabilities':{}}")
                           .replace("NS", "io.modelcontextprotocol")
                           .replace('\'', '"'));
        server.receive({});
        return !closed.isEmpty() || closed.wait(kTimeout) ? output : "timeout"_ba;
    }

private slots:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QVERIFY(m_plugins.load({}, {}) && m_demo.start());
        m_transports = std::make_unique<DefaultTransportFactory>(m_demo.settings());
        m_session = std::make_unique<Investigation>(m_plugins, *m_transports);
        QVERIFY(m_session->startNew(u"test"_s));
        m_session->addNodes({m_demo.node()});
        m_tools = std::make_unique<Toolbox>(*m_session, access());
        const ToolResult result = call("diagnose");
        QVERIFY2(result.text.contains(u"[containerd-systemdcgroup-false]") && result.text.size() < 6000,
                 qPrintable(result.text));
        m_brief = briefJob(*m_session, u"en"_s, true)().value();
    }

    void refusesWhatIsOutOfScope()
    {
        QVERIFY(call("read_file", "{'node':'NODE','path':'/etc/containerd/config.toml'}")
                    .text.contains(u"SystemdCgroup = false"));
        for (const QByteArray path : {"/etc/os-release", "/run/systemd/transient/run-u1.service",
                                      "/etc/kubernetes/../ld.so.conf", "/etc/kubernetes/pki/ca.key"}) {
            QVERIFY2(call("read_file", "{'node':'NODE','path':'" + path + "'}").text.startsWith(u"Refused"),
                     path);
        }
        for (const QByteArray unit : {"-Hhost", "a;id", "$(id)", "*", "a\\n", "{path.pki}"}) {
            QVERIFY2(call("inspect_unit", "{'node':'NODE','unit':'" + unit + "'}")
                         .text.contains(u"invalid argument"),
                     unit);
        }
        QVERIFY(call("inspect_port", "{'node':'127.0.0.2','port':22}").text.startsWith(u"Unknown node"));
        QVERIFY(
            call("get_api_object", "{'node':'NODE','resource':'secrets.v1.'}").text.startsWith(u"Refused"));
    }

    void aSavedCaseSharesApplicationDataOnlyOnRequest()
    {
        Case saved = m_session->currentCase();
        const QByteArray now = QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toUtf8();
        const auto put = [&](const char *probe, const QByteArray &output) {
            saved.put(Artifact{.node = saved.nodes.first().node.id,
                               .probe = QLatin1String(probe),
                               .command = {},
                               .state = ArtifactState::Collected,
                               .note = {},
                               .collectedAt = QDateTime::currentDateTimeUtc(),
                               .output = output,
                               .errors = {},
                               .sections = {}});
        };
        put("workloads.log", now + " stderr F panic: T3NANT\n");
        put("workloads.objects",
            now + " Container shop/web ended=Error exit=1 restarts=9 brief=true said=\"panic: T3NANT\"\n");
        put("workloads.api-objects",
            "{\"kind\":\"Pod\",\"metadata\":{\"name\":\"web\",\"namespace\":\"shop\"},"
            "\"state\":{\"terminated\":{\"message\":\"panic: T3NANT\"}}}\n");
        put("runtime.exited", "    \"message\": \"panic: \\\"T3NANT\\\"\",\n");
        Investigation opened(m_plugins, *m_transports);
        opened.resume(saved);
        QTRY_VERIFY_WITH_TIMEOUT(!opened.isBusy(), kTimeout);
        for (const auto applications : {ApplicationData::Withheld, ApplicationData::Shared}) {
            const bool isShared = applications == ApplicationData::Shared;
            Toolbox tools(opened, {false, {}, access().auditLog, {}, applications});
            const QString log =
                call("read_evidence", "{'node':'NODE','source':'workloads.log'}", &tools).text;
            QCOMPARE(log.contains(u"--share-application-data"), !isShared);
            for (const QString &text :
                 {log, call("search_logs", "{'pattern':'panic'}", &tools).text,
                  call("list_objects", "{'resource':'pods','name':'web'}", &tools).text,
                  call("read_evidence", "{'node':'NODE','source':'runtime.exited'}", &tools).text,
                  call("read_evidence", "{'node':'NODE','source':'workloads.api-objects'}", &tools).text,
                  call("read_evidence", "{'node':'NODE','source':'workloads.objects'}", &tools).text}) {
                QVERIFY2(text.contains(u"T3NANT") == isShared, qPrintable(text));
            }
        }
    }

    void anonymizationCoversCommentsAndPersonalData()
    {
        Case saved = m_session->currentCase();
        Artifact hosts{.node = saved.nodes.first().node.id,
                       .probe = u"host.hosts"_s,
                       .command = {},
                       .state = ArtifactState::Collected,
                       .note = {},
                       .collectedAt = {},
                       .output = "# Ask Zsofia Quill\n127.0.0.1 localhost # 555 0100 223\n# kubelet\n",
                       .errors = {},
                       .sections = {}};
        hosts.sections = {{u"/etc/hosts"_s, 0, hosts.output.size()}};
        saved.put(hosts);
        const ReportInput input{saved, m_session->diagnosis(), m_plugins.knowledge()};
        const auto aliases = aliasesFor(input).value();
        const QByteArray expected = "# withheld\n127.0.0.1 localhost # withheld\n# kubelet\n";
        const Case exported = anonymize(input).value().investigated;
        const Case sent =
            caseForModel(saved, m_plugins.knowledge(), ApplicationData::Shared, aliases.get()).value();
        for (const Case &each : {exported, sent}) {
            QCOMPARE(each.artifact(each.nodes.first().node.id, hosts.probe)->section(u"/etc/hosts"_s),
                     expected);
        }
        for (const char *number : {"4111111111111111", "5555 5555 5555 4444", "3782-822463-10005"}) {
            QCOMPARE(textForModel(u"card=%1."_s.arg(QLatin1String(number)), nullptr), u"card=withheld."_s);
        }
        for (const char *local : {"node", "test.user", "o'hara+node", "жанна"}) {
            const QString text =
                textForModel(u"to <%1@corp.example>"_s.arg(QString::fromUtf8(local)), aliases.get());
            QVERIFY2(text.contains(QRegularExpression(u"<(withheld|user-\\d+)@"_s)), qPrintable(text));
        }
        const QString technical = u"1767225600000000000 9223372036854771712 getty@tty1.service "
                                  "https://127.0.0.1:6443/api/v1/namespaces/kube-system/pods"_s;
        QCOMPARE(textForModel(technical, nullptr), technical);
    }

    void anOpenedCaseConnectsNowhere()
    {
        Toolbox offline(*m_session, {false, {}, access().auditLog});
        const qsizetype runs = m_session->currentCase().runs.size();
        QVERIFY(call("diagnose", "{'refresh':true}", &offline).isEvidence);
        QVERIFY(call("inspect_port", "{'node':'NODE','port':22}", &offline).isError);
        QCOMPARE(m_session->currentCase().runs.size(), runs);
        QVERIFY(std::ranges::none_of(offline.tools(),
                                     [](const Tool &each) { return each.name.contains(u"propos"); }));
    }

    void nothingRunsWithoutTheAuditLog()
    {
        Toolbox unlogged(*m_session, {true, {}, m_home.path()});
        QVERIFY(call("diagnose", "{}", &unlogged).text.startsWith(u"The audit log"));
        call("shell", "{'command':'login --password=hunter2hunter2'}");
        QFile log(access().auditLog);
        QVERIFY(log.open(QIODevice::ReadOnly) && !(log.permissions() & QFile::ReadOther));
        QVERIFY(log.readAll().contains("login --password=withheld"));
    }

    void longResultsArePaged()
    {
        const ToolResult first = call("search_logs", "{'pattern':'.'}");
        const ToolResult second = call("next_page", "{'cursor':'" + first.nextCursor.toUtf8() + "'}");
        QVERIFY(first.text.size() <= 8000 && second.isEvidence && second.text != first.text);
        QVERIFY(call("search_logs", "{'pattern':'('}").isError);
    }

    void followsTheProtocol()
    {
        const QByteArray refresh = "{RPC,'id':1,'method':'tools/"
                                   "call','params':{META,'name':'diagnose','arguments':{'refresh':true}}}\n";
        QCOMPARE(exchange(refresh + "{RPC,'method':'notifications/cancelled','params':{'requestId':1}}"), "");
        const std::pair<QByteArray, const char *> cases[] = {
            {refresh, "notifications/progress"},
            {"{", "-32700"},
            {"[]", "-32600"},
            {QByteArray(3'000'000, ' '), "2 MiB"},
            {"{RPC,'id':1,'method':'tools/list'}", "-32602"},
            {"{RPC,'id':1,'method':'ping','params':{META}}", "-32601"},
            {"{RPC,'id':1,'method':'tools/list','params':{'_meta':{'NS/protocolVersion':'1999'}}}", "-32022"},
            {"{RPC,'id':1,'method':'initialize'}\n{RPC,'id':2,'method':'tools/list'}", "outputSchema"},
            {"{RPC,'id':1,'method':'tools/list','params':{META}}",
             R"("destructiveHint":false,"openWorldHint":false,"readOnlyHint":false)"},
        };
        for (const auto &[input, expected] : cases) {
            QVERIFY2(exchange(input).contains(expected), expected);
        }
    }

    void secondOpinionIsAnonymizedAndChecked()
    {
        Model model({Model::calls("read_file",
                                  "{'node':'host-1','path':'/etc/containerd/config.toml','match':'^state'}"),
                     Model::calls("triage_text", "{'text':'kubelet: error: the disk is on fire'}"),
                     Model::calls("diagnose", "{}"),
                     Model::says("<b>Restart host-1\\n> state =\\n> the disk is on fire")});
        const ModelAnswer answer = ask(model.endpoint()).value();
        QCOMPARE(answer.quotesFound, QStringList{u"state ="_s});
        QCOMPARE(answer.quotesNotFound, QStringList{u"the disk is on fire"_s});
        QVERIFY(!model.requests.last().contains(nodeName()) && !model.requests.last().contains("hunter2"));
        QVERIFY(latestModelAnswer(m_session->currentCase())->anonymizedText.startsWith(u"<b>Restart host-1"));
        const QByteArray html =
            renderHtml({m_session->currentCase(), m_session->diagnosis(), m_plugins.knowledge()}, {});
        QVERIFY(html.contains("&lt;b&gt;Restart " + nodeName())
                && html.contains("possibly invented: the disk"));
    }

    void aMistakenProposalIsExplainedAndNotStored()
    {
        const std::pair<const char *, const char *> cases[] = {
            {"[]", "invalid argument changes"},
            {"'reboot'", "invalid argument changes"},
            {"[7]", "is no kind of object"},
            {"[{'kind':'unit','name':'kubelet','command':'id'}]", "Unknown member"},
            {"[{'kind':'unit','name':'kubelet','operation':'move'}]", "has no operation"},
            {"[{'kind':'unit','name':'a;id','operation':'restart'}]", "not a valid name"},
            {"[{'kind':'unit','name':'kubelet','operation':'restart','node':'w9'}]",
             "not exactly one of the nodes"},
            {"[{'kind':'file','name':'/etc/motd','value':'x'}]", "only the operator"},
            {"[{'kind':'file','name':'/etc/containerd/config.toml','value':'# withheld'}]",
             "you were not shown"},
            {"[{'kind':'unit','name':'kubelet','operation':'restart'},{'kind':'sysctl','name':'vm.swappiness'"
             "}]",
             "Change 2: The new value"},
        };
        for (const auto &[changes, expected] : cases) {
            const ToolResult result = propose(changes);
            QVERIFY2(result.isError && result.text.contains(QLatin1String(expected)),
                     qPrintable(result.text));
        }
        QCOMPARE(call("get_proposals").text, u"Nothing was found."_s);
        QVERIFY(call("get_proposals", "{'proposal':'../audit'}").isError);
    }

    void aProposalWaitsForAPerson()
    {
        const QByteArray changes =
            "[{'kind':'flag','name':'--v','in':'/var/lib/kubelet/kubeadm-flags.env','value':2}]";
        const ToolResult result = propose(changes);
        const QString id = result.text.section(u':', 0, 0);
        QVERIFY2(!result.isError && !result.isEvidence && result.text.contains(u"Flagged")
                     && result.text.contains(u"--fix "_s + id),
                 qPrintable(result.text));
        QCOMPARE(propose(changes).text, result.text);
        QFile log(access().auditLog);
        QVERIFY(log.open(QIODevice::ReadOnly));
        const QByteArray audited = log.readAll();
        QVERIFY(audited.contains(R"("name":"--v")") && audited.contains(id.toUtf8()));

        const ProposalStore store(access().journals);
        QTimer::singleShot(100, this, [&] { QVERIFY(store.decline(id)); });
        const QString status = call("get_proposals", "{'wait':true}").text;
        QVERIFY2(status.startsWith(id + u": declined"_s), qPrintable(status));
    }

    void aProposalOfASecondOpinionHasRealNames()
    {
        Model model(
            {Model::calls("propose_change",
                          "{'reason':'host-1 is wrong','changes':[{'node':'host-1','kind':'setting',"
                          "'name':'providerID','in':'/var/lib/kubelet/config.yaml','value':'host-1'}]}"),
             Model::says("Approve it.")});
        QVERIFY(ask(model.endpoint()));
        QVERIFY2(model.requests.last().contains(": waiting") && !model.requests.last().contains(nodeName()),
                 model.requests.last().right(600));
        const Proposal proposal =
            ProposalStore(access().journals).waitingFor(m_session->currentCase()).value(0);
        QCOMPARE(proposal.changes.value(0).value.toUtf8(), nodeName());
        QCOMPARE(proposal.reason.toUtf8(), nodeName() + " is wrong");
    }

    void aRefusedPlanIsRecorded()
    {
        const ProposalStore store(m_home.filePath(u"refusals"_s));
        const Case &current = m_session->currentCase();
        FixRunner runner(*m_session, m_home.filePath(u"refusals"_s));
        FixSession session(*m_session, runner);
        const ProposalRecorder recorder(store, runner, session);
        const Proposal proposal = store.add({}, {sysctlChange(1)}, current).value();
        Plan plan;
        plan.fix = remedyOf(proposal, Remedies(current, m_session->diagnosis(), m_plugins.knowledge()))
                       .value()
                       .fix();
        const auto after = [&](const QVector<Refusal> &refusals) {
            plan.refusals = refusals;
            emit runner.planned(plan);
            return store.allFor(current).value(0);
        };
        QVERIFY(after({{RefusalReason::Busy, -1, u"another"_s}}).status == ProposalStatus::Waiting);
        QVERIFY(after({{RefusalReason::MissingProgram, -1, u"sysctl"_s}}).detail.contains(u"sysctl"));
        QVERIFY(store.waitingFor(current).isEmpty());
        QVERIFY(after({}).status == ProposalStatus::Waiting);
    }

    void aProposalIsOnlyForItsMachines()
    {
        const ProposalStore store(m_home.filePath(u"machines"_s));
        const auto caseOf = [](const QString &id, const QString &target) {
            Case result;
            Node &node = result.nodes.emplace_back().node;
            node.id = id;
            node.endpoint = parseEndpoint(target);
            return result;
        };
        Change change = sysctlChange(1);
        change.node = u"a"_s;
        QVERIFY(store.add({}, {change}, caseOf(u"a"_s, u"root@w1.test"_s)));
        QVERIFY(!store.add({}, {change}, caseOf(u"b"_s, u"root@w1.test"_s)));
        QVERIFY(store.waitingFor(caseOf(u"a"_s, u"root@w2.test"_s)).isEmpty());
        QCOMPARE(store.waitingFor(caseOf(u"b"_s, u"root@w1.test"_s)).value(0).changes.value(0).node, u"b"_s);
    }

    void storedProposalsAreLimitedAndDistrusted()
    {
        const ProposalStore store(m_home.filePath(u"limits"_s));
        const Case &current = m_session->currentCase();
        const Proposal first = store.add({}, {sysctlChange(0)}, current).value();
        QFile file(store.directory() + u'/' + first.id + u".json"_s);
        QVERIFY(file.open(QIODevice::ReadWrite)
                && !(file.permissions() & (QFile::ReadGroup | QFile::ReadOther)));
        const QByteArray text = file.readAll();
        const auto after = [&](const QByteArray &from, const QByteArray &to) {
            file.resize(0);
            file.seek(0);
            file.write(QByteArray(text).replace(from, to));
            file.flush();
            return store.allFor(current);
        };
        QVERIFY(after("assistant", "operator").value(0).changes.value(0).source == ValueSource::Assistant);
        QVERIFY(after("gordian.proposal/1", "gordian.proposal/2").isEmpty());
        QVERIFY(after("sysctl", "command").isEmpty());
        QVERIFY(after("}", "").isEmpty());
        QVERIFY(after(first.at.date().toString(Qt::ISODate).toUtf8(), "2020-01-01").value(0).status
                == ProposalStatus::Expired);
        QVERIFY(!store.decline(first.id));

        QVERIFY(store.add(QString(ProposalStore::kMaxBytes, u' '), {sysctlChange(1)}, current).error().code
                == ErrorCode::TooLarge);
        for (int i = 0; i <= ProposalStore::kMaxWaiting; ++i) {
            QCOMPARE(store.add({}, {sysctlChange(i)}, current).has_value(), i < ProposalStore::kMaxWaiting);
        }
    }

    void aFailureIsNeverAnAnswer()
    {
        using enum ModelFailure::Reason;
        Model elsewhere({});
        const std::pair<QByteArray, ModelFailure::Reason> cases[] = {
            {Model::http("<html>"), Malformed},
            {Model::http("data: \xff\n\n"), Malformed},
            {Model::http(QByteArray(20'000'000, 'x')), Malformed},
            {Model::http(Model::chunk("{\"content\":\"The cause\"}") + "data: {"), Truncated},
            {Model::http(Model::chunk("{\"refusal\":\"No\"}", "\"stop\"")), Refused},
            {Model::http("{\"error\":\"bad the-api-key\"}", "401 Unauthorized"), Rejected},
            {Model::http("", "307 Moved\r\nLocation: " + elsewhere.endpoint().toUtf8()), Rejected},
            {Model::calls("diagnose", "{"), CallLimit},
        };
        for (const auto &[response, reason] : cases) {
            const Outcome outcome = ask(Model({response, response}).endpoint(), 1);
            QVERIFY2(!outcome && outcome.error().reason == reason
                         && !outcome.error().detail.contains(u"the-api-key"),
                     response.left(200));
        }
        QVERIFY(elsewhere.requests.isEmpty());
        QVERIFY(ask(elsewhere.endpoint(), 1, 1).error().reason == Timeout);
        QVERIFY(ask(u"http://0.0.0.0:1"_s).error().reason == InsecureKey);
        QVERIFY(ask(u"file:///etc/hosts"_s).error().reason == InvalidEndpoint);
    }

    void listsModels()
    {
        using Listed = std::expected<QStringList, ModelFailure>;
        const auto listed = [](const QString &endpoint) {
            std::optional<Listed> result;
            ModelConnection connection({endpoint, {}}, Secret("the-api-key"));
            connection.listModels([&](const Listed &models) { result = models; });
            std::ignore = QTest::qWaitFor([&] { return result.has_value(); }, kTimeout);
            return result.value();
        };
        Model model({Model::http(R"({"data":[{"id":"b"},{"id":"A"},{"id":"x\ny"},7,{"id":"b"}]})"),
                     Model::http(R"({"object":"list","data":null})"), Model::http("<html>"),
                     Model::http(R"({"error":"bad the-api-key"})", "401 Unauthorized")});
        QCOMPARE(listed(model.endpoint() + u"/chat/completions"_s).value(), QStringList({u"A"_s, u"b"_s}));
        QVERIFY(model.requests.first().startsWith("GET /v1/models "));
        QCOMPARE(listed(model.endpoint()).value(), QStringList());
        QVERIFY(listed(model.endpoint()).error().reason == ModelFailure::Reason::Malformed);
        QCOMPARE(listed(model.endpoint()).error().detail, u"HTTP 401 bad withheld");
        QVERIFY(listed(u"http://0.0.0.0:1"_s).error().reason == ModelFailure::Reason::InsecureKey);
    }

    void splitsAnAnswerIntoPassages()
    {
        using enum AnswerPassage::Kind;
        const ModelAnswer answer{
            .model = u"m"_s,
            .text =
                u"## **Swap** is on\n\n> `swap on`\n> no swap on\n- It says \"a b c\".\n```sh\nswapoff -a\n> x\n```"_s,
            .quotesFound = {u"swap on"_s},
            .quotesNotFound = {u"no swap on"_s, u"a b c"_s}};
        const QVector<AnswerPassage> expected{
            {Lead, u"Swap is on"_s},           {QuoteFound, u"swap on"_s},   {QuoteNotFound, u"no swap on"_s},
            {Text, u"• It says \"a b c\"."_s}, {Code, u"swapoff -a\n> x"_s}, {QuoteNotFound, u"a b c"_s}};
        QCOMPARE(passagesOf(answer), expected);
    }

    void findsQuotations()
    {
        QCOMPARE(quotationsIn(u"It logs \"no space left\" for \"etcd\". Run `grep \"a b c\"`.\n- > `x: 1`"_s)
                     .join(u'|'),
                 u"no space left|x: 1"_s);
        QVERIFY(isQuotedFrom(u"... has  failed"_s, u"etcd has failed"_s));
        QVERIFY(!isQuotedFrom(u"etcd ... failed"_s, u"etcd has not failed"_s));
    }
};

QTEST_GUILESS_MAIN(TestAssistant)

} // namespace tst_assistant

#include "tst_assistant.moc"
