// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/secondopinion.h"

#include "anonymize/textaliases.h"
#include "core/json.h"
#include "core/lists.h"
#include "guard/secretfilter.h"
#include "report/formats/brief.h"
#include "report/opinion/quotations.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxAnswerLength = 12'000;

Json chatMessage(const char *role, const QString &content)
{
    return {{"role", role}, {"content", content}};
}

/// Empty if they are invalid.
Json chatArguments(const ChatToolCall &call)
{
    return parseJsonObject(call.arguments.toUtf8()).value_or(Json::object());
}

Json chatCall(const ChatToolCall &call)
{
    // Servers reject a history with invalid JSON.
    const QString arguments = QString::fromUtf8(compactJson(chatArguments(call)));
    return {
        {"id", call.id}, {"type", "function"}, {"function", {{"name", call.name}, {"arguments", arguments}}}};
}

Json chatTool(const Tool &tool)
{
    return {{"type", "function"},
            {"function",
             {{"name", tool.name}, {"description", tool.description}, {"parameters", tool.inputSchema()}}}};
}

QString answerInstructions()
{
    return u" Answer in the user's language, in plain text of at most 250 words: the root cause, the "
           u"evidence, and the fix. "
           "Put each piece of evidence on its own line that starts with \"> \", copied exactly; quotations "
           "are checked. "
           "If the evidence is not enough, say so and name the next check."_s;
}

} // namespace

std::function<Result<AssistantBrief>()> briefJob(const Investigation &investigation, const QString &language,
                                                 bool anonymize, ApplicationData applications)
{
    return [investigated = investigation.currentCase(), diagnosis = investigation.diagnosis(),
            knowledge = investigation.knowledge(), plugins = &investigation.plugins(), language, anonymize,
            applications] {
        const auto brief = [&](const std::shared_ptr<TextAliases> &aliases) {
            return AssistantBrief{briefForModel({investigated, diagnosis, knowledge}, *plugins, language,
                                                applications, aliases.get()),
                                  aliases, applications};
        };
        return (anonymize ? aliasesFor({investigated, diagnosis, knowledge}) : std::shared_ptr<TextAliases>())
            .transform(brief);
    };
}

SecondOpinion::SecondOpinion(Investigation &investigation, const ToolAccess &access, ModelSettings settings,
                             const AssistantBrief &brief, const QString &question, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      // A copy, so that the names in a discarded draft of the question do not become aliases.
      m_access{access.mayConnect,  access.options,
               access.auditLog,    brief.aliases ? std::make_shared<TextAliases>(*brief.aliases) : nullptr,
               brief.applications, access.journals},
      m_settings(std::move(settings)),
      m_toolbox(investigation, m_access),
      m_answer{.model = m_settings.model,
               .question = withoutSecrets(question.trimmed()),
               .isReply = !brief.earlier.isEmpty()},
      m_messages(std::make_unique<Json>()),
      m_evidence(brief.text),
      m_callsLeft(m_settings.maxToolCalls)
{
    m_messages->push_back(chatMessage("system", toolInstructions() + answerInstructions()));
    // The model gets the current brief with the first question, and not the results of its earlier calls.
    QString lead = brief.text + u'\n';
    const auto ask = [&](const QString &text) {
        m_messages->push_back(
            chatMessage("user", QString(std::exchange(lead, {}) + m_access.redacted(text)).trimmed()));
    };
    for (const ModelAnswer &each : brief.earlier) {
        ask(each.question);
        // These aliases lack the names that were learned from the results of tool calls.
        const bool keepsAliases = m_access.aliases && !each.anonymizedText.isEmpty();
        m_messages->push_back(
            chatMessage("assistant", keepsAliases ? each.anonymizedText : m_access.redacted(each.text)));
    }
    ask(question);
    connect(&m_toolbox, &Toolbox::finished, this, &SecondOpinion::addToolResult);
    connect(&m_toolbox, &Toolbox::proposed, this, &SecondOpinion::proposed);
    connect(&m_deadline, &QTimer::timeout, this, [this] { fail({ModelFailure::Reason::Timeout}); });
    connect(&investigation, &Investigation::caseReplaced, this, &SecondOpinion::stop);
}

SecondOpinion::~SecondOpinion() = default;

QString SecondOpinion::incoming(const QString &text) const
{
    return m_access.aliases ? m_access.aliases->restored(text) : text;
}

QByteArray SecondOpinion::request() const
{
    Json body{{"model", m_settings.model}, {"messages", *m_messages}, {"stream", true}};
    if (m_settings.maxToolCalls > 0) {
        body["tools"] = jsonArray(m_toolbox.tools(), chatTool);
        body["tool_choice"] = m_callsLeft > 0 ? "auto" : "none";
    }
    return compactJson(body);
}

QString SecondOpinion::transcript() const
{
    const QStringList names = mapped(m_toolbox.tools(), &Tool::name);
    QString text = m_settings.maxToolCalls > 0 ? u"[tools]\n%1\n\n"_s.arg(names.join(u", ")) : QString();
    for (const Json &message : *m_messages) {
        text += u"[%1]\n%2\n"_s.arg(textAt(message, "role"), textAt(message, "content"));
        for (const Json &call : itemsAt(message, "tool_calls")) {
            const Json &function = valueAt(call, "function");
            text += u"%1 %2\n"_s.arg(textAt(function, "name"), textAt(function, "arguments"));
        }
        text += u'\n';
    }
    return text;
}

void SecondOpinion::start(const Secret &apiKey)
{
    m_deadline.start(std::chrono::seconds(std::max(1, m_settings.timeoutSeconds)));
    m_connection = new ModelConnection(m_settings, apiKey, this);
    if (!m_settings.isValid()) {
        fail({ModelFailure::Reason::InvalidEndpoint});
    } else if (const auto refusal = m_connection->refusal()) {
        fail(*refusal);
    } else {
        post();
    }
}

void SecondOpinion::post()
{
    const QByteArray body = request();
    const auto logged =
        appendToAuditLog(m_access.auditLog,
                         {{"sentTo", m_settings.url().toString(QUrl::RemoveQuery)},
                          {"model", m_settings.model},
                          {"bytes", body.size()},
                          {"anonymized", bool(m_access.aliases)},
                          {"applicationData", m_access.applications == ApplicationData::Shared}});
    if (!logged) {
        fail({ModelFailure::Reason::Stopped, u"%1: %2"_s.arg(m_access.auditLog, logged.error().detail)});
        return;
    }
    m_connection->complete(body, [this](const auto &response) { handleResponse(response); });
    emit transcriptChanged();
}

void SecondOpinion::handleResponse(const std::expected<ChatResponse, ModelFailure> &response)
{
    if (!m_deadline.isActive()) {
        return;
    }
    if (!response) {
        fail(response.error());
    } else if (response->calls.isEmpty()) {
        conclude(response->text);
    } else if (m_callsLeft <= 0) {
        fail({ModelFailure::Reason::CallLimit});
    } else {
        m_messages->push_back(chatMessage("assistant", response->text));
        m_messages->back()["tool_calls"] = jsonArray(response->calls, chatCall);
        m_pending = response->calls;
        callNextTool();
    }
}

void SecondOpinion::callNextTool()
{
    if (m_pending.isEmpty()) {
        post();
    } else if (m_callsLeft-- <= 0) {
        addToolResult({u"No tool calls are left. Answer now."_s, true});
    } else {
        const ChatToolCall call = m_pending.first();
        m_toolbox.call(call.name, chatArguments(call));
        emit toolCalled(call.name + u' ' + incoming(call.arguments).simplified());
    }
}

void SecondOpinion::addToolResult(const ToolResult &result)
{
    if (result.isEvidence) {
        m_evidence += u'\n' + result.text;
    }
    Json message = chatMessage("tool", result.forModel());
    message["tool_call_id"] = m_pending.takeFirst().id;
    m_messages->push_back(std::move(message));
    callNextTool();
}

void SecondOpinion::conclude(const QString &text)
{
    m_deadline.stop();
    const QString kept =
        withoutSecrets(text.size() > kMaxAnswerLength ? QString(text.left(kMaxAnswerLength) + u'…') : text);
    ModelAnswer answer = m_answer;
    answer.time = QDateTime::currentDateTimeUtc();
    answer.text = incoming(kept);
    answer.anonymizedText = m_access.aliases ? kept : QString();
    m_evidence = m_evidence.simplified();
    for (const QString &quote : quotationsIn(kept)) {
        (isQuotedFrom(quote, m_evidence) ? answer.quotesFound : answer.quotesNotFound) << incoming(quote);
    }
    for (const RunEntry &entry : runEntriesOf(answer)) {
        m_investigation.note(entry);
    }
    emit answered(answer);
}

void SecondOpinion::fail(const ModelFailure &failure)
{
    if (!m_deadline.isActive()) {
        return;
    }
    m_deadline.stop();
    m_toolbox.cancel();
    std::exchange(m_connection, nullptr)->deleteLater();
    emit failed(failure);
}

} // namespace gordian
