// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/mcpserver.h"

#include "core/json.h"
#include "core/productversion.h"
#include "report/visibletext.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr char kCurrentRevision[] = "2026-07-28";
constexpr char kHandshakeRevision[] = "2025-11-25";
constexpr char kVersionKey[] = "io.modelcontextprotocol/protocolVersion";
constexpr char kCapabilitiesKey[] = "io.modelcontextprotocol/clientCapabilities";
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

bool isRpcId(const Json &value)
{
    return value.is_string() || jsonInteger(value);
}

Json rpcError(const Json &id, int code, const QString &message)
{
    Json response{{"error", {{"code", code}, {"message", message}}}};
    if (isRpcId(id)) {
        response["id"] = id;
    }
    return response;
}

Json supportedRevisions()
{
    return Json::array({kCurrentRevision, kHandshakeRevision});
}

Json serverInfo()
{
    return {{"name", "gordian"}, {"version", productVersion()}};
}

Json listedTool(const Tool &tool)
{
    Json annotations{{"readOnlyHint", tool.kind != Tool::Kind::Propose}, {"openWorldHint", false}};
    if (tool.kind == Tool::Kind::Propose) {
        annotations["destructiveHint"] = false; // it only adds a file on the workstation
    }
    return {{"name", tool.name},
            {"description", tool.description},
            {"inputSchema", tool.inputSchema()},
            {"outputSchema", ToolResult::schema()},
            {"annotations", annotations}};
}

} // namespace

struct McpServer::Request {
    Json id;
    Json params;

    const Json &meta(const char *key) const { return valueAt(valueAt(params, "_meta"), key); }
    /// Of the current revision, which has no handshake.
    bool isStateless() const { return valueAt(params, "_meta").contains(kVersionKey); }
};

McpServer::McpServer(Toolbox &toolbox, QObject *parent) : QObject(parent), m_toolbox(toolbox)
{
    connect(&toolbox, &Toolbox::finished, this, &McpServer::finishCall);
    connect(&toolbox, &Toolbox::progressed, this, &McpServer::sendProgress);
}

McpServer::~McpServer() = default;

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
    const auto message = parseJson(line);
    if (!message) {
        reject({}, kParseError, u"Invalid JSON: "_s + message.error().detail);
        return;
    }
    const Request request{valueAt(*message, "id"), valueAt(*message, "params")};
    const QString method = textAt(*message, "method");
    const bool hasId = message->contains("id");
    if (textAt(*message, "jsonrpc") != u"2.0" || method.isEmpty() || (hasId && !isRpcId(request.id))) {
        reject(request, kInvalidRequest, u"Expected one JSON-RPC 2.0 request with a string or integer ID."_s);
    } else if (hasId) {
        handleRequest(method, request);
    } else if (method == u"notifications/cancelled") {
        cancelCall(valueAt(request.params, "requestId"));
    }
}

bool McpServer::checkVersion(const Request &request)
{
    const Json &version = request.meta(kVersionKey);
    if (version.is_string() && version != kCurrentRevision) {
        Json response = rpcError(
            request.id, kUnsupportedVersion,
            u"Unsupported protocol version. %1 needs initialize."_s.arg(QLatin1String(kHandshakeRevision)));
        response["error"]["data"] = {{"requested", version}, {"supported", supportedRevisions()}};
        send(std::move(response));
        return false;
    }
    if (request.isStateless() ? !version.is_string() || !request.meta(kCapabilitiesKey).is_object()
                              : !m_isInitialized) {
        reject(request, kInvalidParams,
               u"Set %1 and %2 in _meta, or send initialize first."_s.arg(QLatin1String(kVersionKey),
                                                                          QLatin1String(kCapabilitiesKey)));
        return false;
    }
    return true;
}

void McpServer::handleRequest(const QString &method, const Request &request)
{
    const Json capabilities{{"tools", Json::object()}};
    const auto replyUncached = [&](Json result) {
        // The tools depend on the command line.
        if (request.isStateless()) {
            result["ttlMs"] = 0;
            result["cacheScope"] = "private";
        }
        reply(request, result);
    };
    if (method == u"initialize" && !request.isStateless()) {
        m_isInitialized = true;
        reply(request,
              {{"protocolVersion", kHandshakeRevision},
               {"capabilities", capabilities},
               {"serverInfo", serverInfo()},
               {"instructions", toolInstructions()}});
    } else if (method == u"ping" && !request.isStateless()) {
        reply(request, Json::object());
    } else if (!checkVersion(request)) {
        return;
    } else if (method == u"server/discover" && request.isStateless()) {
        replyUncached({{"supportedVersions", supportedRevisions()},
                       {"capabilities", capabilities},
                       {"instructions", toolInstructions()}});
    } else if (method == u"tools/list") {
        replyUncached({{"tools", jsonArray(m_toolbox.tools(), listedTool)}});
    } else if (method == u"tools/call") {
        enqueue(request);
    } else {
        reject(request, kMethodNotFound, u"Unknown method. This server offers only tools."_s);
    }
}

void McpServer::enqueue(const Request &request)
{
    if (request.params.contains("arguments") && !valueAt(request.params, "arguments").is_object()) {
        reject(request, kInvalidParams, u"The arguments must be an object."_s);
    } else if (m_calls.size() >= kMaxPendingCalls
               || std::ranges::contains(m_calls, request.id, &Request::id)) {
        reject(request, kInvalidRequest,
               u"Too many calls are pending, or one has this ID. Wait for their results."_s);
    } else {
        m_calls << request;
        if (m_calls.size() == 1) {
            startNext();
        }
    }
}

void McpServer::cancelCall(const Json &id)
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
        const Json params = m_calls.first().params;
        m_toolbox.call(textAt(params, "name"), valueAt(params, "arguments"));
    } else if (m_isAtEnd) {
        emit closed();
    }
}

void McpServer::sendProgress()
{
    if (m_calls.isEmpty()) {
        return;
    }
    const Json &token = m_calls.first().meta("progressToken");
    if (isRpcId(token) && m_progress++ % kProbesPerProgress == 0) {
        send({{"method", "notifications/progress"},
              {"params",
               {{"progressToken", token}, {"progress", m_progress}, {"message", "Collecting evidence"}}}});
    }
}

void McpServer::finishCall(const ToolResult &result)
{
    const Request request = m_calls.takeFirst();
    // Checked only now, so that the audit log has the attempt.
    if (!std::ranges::contains(m_toolbox.tools(), textAt(request.params, "name"), &Tool::name)) {
        reject(request, kInvalidParams, u"Unknown tool. See tools/list."_s);
    } else {
        reply(request,
              {{"content", Json::array({Json{{"type", "text"}, {"text", result.forModel()}}})},
               {"structuredContent", result.toJson()},
               {"isError", result.isError}});
    }
    startNext();
}

void McpServer::reply(const Request &request, Json result)
{
    if (request.isStateless()) {
        result["resultType"] = "complete";
        result["_meta"] = Json{{"io.modelcontextprotocol/serverInfo", serverInfo()}};
    }
    send({{"id", request.id}, {"result", result}});
}

void McpServer::reject(const Request &request, int code, const QString &message)
{
    send(rpcError(request.id, code, message));
}

void McpServer::send(Json message)
{
    message["jsonrpc"] = "2.0";
    emit sent(escapeInvisible(compactJson(message)) + '\n');
}

} // namespace gordian
