// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/mcpserver.h"

#include "core/productversion.h"
#include "report/visibletext.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

const QString kCurrentRevision = u"2026-07-28"_s;
const QString kHandshakeRevision = u"2025-11-25"_s;
const QString kVersionKey = u"io.modelcontextprotocol/protocolVersion"_s;
const QString kCapabilitiesKey = u"io.modelcontextprotocol/clientCapabilities"_s;
constexpr qsizetype kMaxMessageBytes = qsizetype(2) * 1024 * 1024;
constexpr qsizetype kMaxPendingCalls = 32;
constexpr int kProbesPerProgress = 20;

enum RpcError {
    kParseError = -32700,
    kInvalidRequest = -32600,
    kMethodNotFound = -32601,
    kInvalidParams = -32602,
    kUnsupportedVersion = -32022
};

bool isRpcId(const QJsonValue &value)
{
    return value.isString() || (value.isDouble() && value == value.toInteger());
}

QJsonObject serverInfo()
{
    return {{u"name"_s, u"gordian"_s}, {u"version"_s, productVersion()}};
}

QJsonArray listedTools(const QVector<Tool> &tools)
{
    QJsonArray listed;
    for (const Tool &tool : tools) {
        listed << QJsonObject{
            {u"name"_s, tool.name},
            {u"description"_s, tool.description},
            {u"inputSchema"_s, tool.inputSchema()},
            {u"outputSchema"_s, ToolResult::schema()},
            {u"annotations"_s, QJsonObject{{u"readOnlyHint"_s, true}, {u"openWorldHint"_s, false}}}};
    }
    return listed;
}

} // namespace

QJsonValue McpServer::Request::meta(const QString &key) const
{
    return params.value(u"_meta")[key];
}

bool McpServer::Request::isStateless() const
{
    return !meta(kVersionKey).isUndefined();
}

McpServer::McpServer(Toolbox &toolbox, QObject *parent) : QObject(parent), m_toolbox(toolbox)
{
    connect(&toolbox, &Toolbox::finished, this, &McpServer::finishCall);
    connect(&toolbox, &Toolbox::progressed, this, &McpServer::sendProgress);
}

void McpServer::receive(const QByteArray &bytes)
{
    for (const char byte : bytes.isEmpty() ? "\n"_ba : bytes) {
        if (byte == '\n') {
            handleLine(std::exchange(m_line, {}));
        } else if (m_line.size() <= kMaxMessageBytes) {
            m_line += byte;
        }
    }
    m_isAtEnd = bytes.isEmpty();
    if (m_isAtEnd && m_calls.isEmpty()) {
        emit closed();
    }
}

void McpServer::handleLine(const QByteArray &line)
{
    if (line.size() > kMaxMessageBytes) {
        reject({}, kInvalidRequest, u"The message is larger than 2 MiB."_s);
        return;
    }
    if (line.trimmed().isEmpty()) {
        return;
    }
    QJsonParseError error;
    const QJsonObject message = QJsonDocument::fromJson(line, &error).object();
    const Request request{message[u"id"], message[u"params"].toObject()};
    const QString method = message[u"method"].toString();
    if (error.error != QJsonParseError::NoError) {
        reject({}, kParseError, u"Invalid JSON: "_s + error.errorString());
    } else if (message[u"jsonrpc"] != u"2.0"_s || method.isEmpty()
               || !(request.id.isUndefined() || isRpcId(request.id))) {
        reject(request, kInvalidRequest, u"Expected one JSON-RPC 2.0 request with a string or integer ID."_s);
    } else if (!request.id.isUndefined()) {
        handleRequest(method, request);
    } else if (method == u"notifications/cancelled") {
        cancelCall(request.params[u"requestId"]);
    }
}

bool McpServer::checkVersion(const Request &request)
{
    const QJsonValue version = request.meta(kVersionKey);
    if (version.isString() && version != kCurrentRevision) {
        reject(request, kUnsupportedVersion,
               u"Unsupported protocol version. %1 needs initialize."_s.arg(kHandshakeRevision),
               QJsonObject{{u"requested"_s, version},
                           {u"supported"_s, QJsonArray{kCurrentRevision, kHandshakeRevision}}});
        return false;
    }
    if (request.isStateless() ? !version.isString() || !request.meta(kCapabilitiesKey).isObject()
                              : !m_isInitialized) {
        reject(request, kInvalidParams,
               u"Set %1 and %2 in _meta, or send initialize first."_s.arg(kVersionKey, kCapabilitiesKey));
        return false;
    }
    return true;
}

void McpServer::handleRequest(const QString &method, const Request &request)
{
    const QJsonObject capabilities{{u"tools"_s, QJsonObject()}};
    const auto replyUncached = [&](QJsonObject result) {
        // The tools depend on the command line.
        if (request.isStateless()) {
            result.insert(u"ttlMs"_s, 0);
            result.insert(u"cacheScope"_s, u"private"_s);
        }
        reply(request, result);
    };
    if (method == u"initialize" && !request.isStateless()) {
        m_isInitialized = true;
        reply(request,
              {{u"protocolVersion"_s, kHandshakeRevision},
               {u"capabilities"_s, capabilities},
               {u"serverInfo"_s, serverInfo()},
               {u"instructions"_s, toolInstructions()}});
    } else if (method == u"ping" && !request.isStateless()) {
        reply(request, {});
    } else if (!checkVersion(request)) {
        return;
    } else if (method == u"server/discover" && request.isStateless()) {
        replyUncached({{u"supportedVersions"_s, QJsonArray{kCurrentRevision, kHandshakeRevision}},
                       {u"capabilities"_s, capabilities},
                       {u"instructions"_s, toolInstructions()}});
    } else if (method == u"tools/list") {
        replyUncached({{u"tools"_s, listedTools(m_toolbox.tools())}});
    } else if (method == u"tools/call") {
        enqueue(request);
    } else {
        reject(request, kMethodNotFound, u"Unknown method. This server offers only tools."_s);
    }
}

void McpServer::enqueue(const Request &request)
{
    const QJsonValue arguments = request.params[u"arguments"];
    if (!arguments.isObject() && !arguments.isUndefined()) {
        reject(request, kInvalidParams, u"The arguments must be an object."_s);
    } else if (m_calls.size() >= kMaxPendingCalls
               || std::ranges::count(m_calls, request.id, &Request::id) > 0) {
        reject(request, kInvalidRequest,
               u"Too many calls are pending, or one has this ID. Wait for their results."_s);
    } else {
        m_calls << request;
        if (m_calls.size() == 1) {
            startNext();
        }
    }
}

void McpServer::cancelCall(const QJsonValue &id)
{
    const bool isRunning = !m_calls.isEmpty() && m_calls.first().id == id;
    m_calls.removeIf([&](const Request &each) { return each.id == id; });
    if (isRunning) {
        m_toolbox.cancel();
        startNext();
    }
}

void McpServer::startNext()
{
    m_progress = 0;
    if (!m_calls.isEmpty()) {
        const QJsonObject params = m_calls.first().params;
        m_toolbox.call(params[u"name"].toString(), params[u"arguments"].toObject());
    } else if (m_isAtEnd) {
        emit closed();
    }
}

void McpServer::sendProgress()
{
    const QJsonValue token = m_calls.value(0).meta(u"progressToken"_s);
    if (isRpcId(token) && m_progress++ % kProbesPerProgress == 0) {
        send({{u"method"_s, u"notifications/progress"_s},
              {u"params"_s,
               QJsonObject{{u"progressToken"_s, token},
                           {u"progress"_s, m_progress},
                           {u"message"_s, u"Collecting evidence"_s}}}});
    }
}

void McpServer::finishCall(const ToolResult &result)
{
    const Request request = m_calls.takeFirst();
    // Checked only now, so that the audit log has the attempt.
    if (std::ranges::count(m_toolbox.tools(), request.params[u"name"].toString(), &Tool::name) == 0) {
        reject(request, kInvalidParams, u"Unknown tool. See tools/list."_s);
    } else {
        reply(
            request,
            {{u"content"_s, QJsonArray{QJsonObject{{u"type"_s, u"text"_s}, {u"text"_s, result.forModel()}}}},
             {u"structuredContent"_s, result.toJson()},
             {u"isError"_s, result.isError}});
    }
    startNext();
}

void McpServer::reply(const Request &request, QJsonObject result)
{
    if (request.isStateless()) {
        result.insert(u"resultType"_s, u"complete"_s);
        result.insert(u"_meta"_s, QJsonObject{{u"io.modelcontextprotocol/serverInfo"_s, serverInfo()}});
    }
    send({{u"id"_s, request.id}, {u"result"_s, result}});
}

void McpServer::reject(const Request &request, int code, const QString &message, const QJsonValue &data)
{
    send({{u"id"_s, isRpcId(request.id) ? request.id : QJsonValue(QJsonValue::Undefined)},
          {u"error"_s, QJsonObject{{u"code"_s, code}, {u"message"_s, message}, {u"data"_s, data}}}});
}

void McpServer::send(QJsonObject message)
{
    message.insert(u"jsonrpc"_s, u"2.0"_s);
    emit sent(escapeInvisible(QJsonDocument(message).toJson(QJsonDocument::Compact)) + '\n');
}

} // namespace gordian
