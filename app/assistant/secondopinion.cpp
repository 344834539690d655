// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/secondopinion.h"

#include "anonymize/textaliases.h"
#include "assistant/quotations.h"
#include "core/json.h"
#include "core/lists.h"
#include "guard/secretfilter.h"
#include "report/formats/brief.h"

#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslConfiguration>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMaxResponseBytes = qint64(16) * 1024 * 1024;
constexpr qsizetype kMaxAnswerLength = 12'000;
constexpr int kHttpOk = 200;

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

/// Qt ignores the variable with which curl and OpenSSL take a private CA.
void trustPrivateCa([[maybe_unused]] QNetworkRequest &request)
{
#if QT_CONFIG(ssl)
    if (QFile file(qEnvironmentVariable("SSL_CERT_FILE")); file.exists() && file.open(QIODevice::ReadOnly)) {
        QSslConfiguration tls = request.sslConfiguration();
        tls.setCaCertificates(QSslConfiguration::systemCaCertificates() + QSslCertificate::fromDevice(&file));
        request.setSslConfiguration(tls);
    }
#endif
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
            const auto filtered = caseForModel(investigated, knowledge, applications, aliases.get());
            const Diagnosis shown =
                filtered ? DiagnosisEngine(knowledge, plugins->parsers()).diagnose(*filtered) : diagnosis;
            const QByteArray text =
                renderBrief({filtered ? *filtered : investigated, shown, knowledge}, {language});
            return AssistantBrief{textForModel(QString::fromUtf8(text), aliases.get()), aliases,
                                  applications};
        };
        return (anonymize ? aliasesFor({investigated, diagnosis, knowledge}) : std::shared_ptr<TextAliases>())
            .map(brief);
    };
}

SecondOpinion::SecondOpinion(Investigation &investigation, const ToolAccess &access, ModelSettings settings,
                             const AssistantBrief &brief, const QString &question, QObject *parent)
    : QObject(parent),
      m_investigation(investigation),
      // A copy, so that the names in a discarded draft of the question do not become aliases.
      m_access{access.mayConnect, access.options, access.auditLog,
               brief.aliases ? std::make_shared<TextAliases>(*brief.aliases) : nullptr, brief.applications},
      m_settings(std::move(settings)),
      m_toolbox(investigation, m_access),
      m_messages(std::make_unique<Json>()),
      m_evidence(brief.text),
      m_callsLeft(m_settings.maxToolCalls)
{
    m_messages->push_back(chatMessage("system", toolInstructions() + answerInstructions()));
    m_messages->push_back(
        chatMessage("user", QString(brief.text + u'\n' + m_access.redacted(question)).trimmed()));
    connect(&m_toolbox, &Toolbox::finished, this, &SecondOpinion::addToolResult);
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
    m_apiKey = apiKey;
    m_deadline.start(std::chrono::seconds(std::max(1, m_settings.timeoutSeconds)));
    m_network = new QNetworkAccessManager(this);
    // A redirect would send the evidence and the key to a host that the user did not name.
    m_network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    m_network->setAutoDeleteReplies(true);
    if (m_settings.isLoopback()) {
        m_network->setProxy(QNetworkProxy::NoProxy);
    }
    if (!m_settings.isValid()) {
        fail({ModelFailure::Reason::InvalidEndpoint});
    } else if (!apiKey.isEmpty() && m_settings.url().scheme() != u"https" && !m_settings.isLoopback()) {
        fail({ModelFailure::Reason::InsecureKey});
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
    QNetworkRequest header(m_settings.url());
    if (header.url().scheme() == u"https") {
        trustPrivateCa(header);
    }
    header.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    if (!m_apiKey.isEmpty()) {
        header.setRawHeader("Authorization", "Bearer " + m_apiKey.reveal());
    }
    header.setRawHeader("Accept-Encoding", "identity"); // so that the size limit applies to what is parsed
    QNetworkReply *reply = m_network->post(header, body);
    connect(reply, &QNetworkReply::finished, this, [this, reply] { handleReply(*reply); });
    connect(reply, &QNetworkReply::readyRead, this, [this, reply] {
        if (reply->bytesAvailable() > kMaxResponseBytes) {
            fail({ModelFailure::Reason::Malformed});
        }
    });
    emit transcriptChanged();
}

void SecondOpinion::handleReply(QNetworkReply &reply)
{
    if (!m_deadline.isActive()) {
        return;
    }
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const auto response = parseChatResponse(reply.readAll());
    if (reply.error() == QNetworkReply::SslHandshakeFailedError) {
        fail({ModelFailure::Reason::Certificate, reply.errorString()});
    } else if (status == 0) {
        fail({ModelFailure::Reason::Connection, reply.errorString()});
    } else if (status != kHttpOk) {
        fail({ModelFailure::Reason::Rejected,
              u"HTTP %1 %2"_s.arg(status).arg(response ? QString() : response.error().detail).trimmed()});
    } else if (!response) {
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
    ModelAnswer answer{m_settings.model, QDateTime::currentDateTimeUtc(), incoming(kept)};
    m_evidence = m_evidence.simplified();
    for (const QString &quote : quotationsIn(kept)) {
        (isQuotedFrom(quote, m_evidence) ? answer.quotesFound : answer.quotesNotFound) << incoming(quote);
    }
    for (const RunEntry &entry : runEntriesOf(answer)) {
        m_investigation.note(entry);
    }
    emit answered(answer);
}

void SecondOpinion::fail(ModelFailure failure)
{
    if (!m_deadline.isActive()) {
        return;
    }
    m_deadline.stop();
    m_toolbox.cancel();
    std::exchange(m_network, nullptr)->deleteLater(); // aborts the request
    if (!m_apiKey.isEmpty()) { // servers echo a rejected key
        failure.detail = QString::fromUtf8(failure.detail.toUtf8().replace(m_apiKey.reveal(), "withheld"));
    }
    emit failed(failure);
}

} // namespace gordian
