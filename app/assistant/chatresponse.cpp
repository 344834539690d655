// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/chatresponse.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxCallsPerResponse = 64;
constexpr qsizetype kMaxFieldLength = 32'000;

QByteArrayList chunksOf(const QByteArray &body)
{
    if (body.trimmed().startsWith('{')) {
        return {body};
    }
    QByteArrayList chunks;
    for (const QByteArray &line : body.left(body.lastIndexOf('\n') + 1).split('\n')) {
        if (line.startsWith("data:")) {
            chunks << line.mid(line.indexOf(':') + 1).trimmed();
        }
    }
    chunks.removeAll("[DONE]");
    return chunks;
}

/// A stream sends each call in pieces with the same index.
void mergeCalls(QMap<int, ChatToolCall> &calls, const QJsonArray &pieces)
{
    for (const QJsonValue piece : pieces) {
        ChatToolCall &call = calls[piece[u"index"].toInt(int(calls.size()))];
        const QJsonValue arguments = piece[u"function"][u"arguments"];
        call.id = call.id.isEmpty() ? piece[u"id"].toString() : call.id;
        call.name += piece[u"function"][u"name"].toString();
        call.arguments += arguments.isObject()
            ? QString::fromUtf8(QJsonDocument(arguments.toObject()).toJson())
            : arguments.toString();
        for (QString *field : {&call.id, &call.name, &call.arguments}) {
            field->truncate(kMaxFieldLength);
        }
    }
}

} // namespace

QJsonObject ChatResponse::toMessage() const
{
    QJsonArray listed;
    for (const ChatToolCall &call : calls) {
        // Servers reject a history with invalid JSON.
        const QByteArray arguments = QJsonDocument(QJsonDocument::fromJson(call.arguments.toUtf8()).object())
                                         .toJson(QJsonDocument::Compact);
        listed << QJsonObject{
            {u"id"_s, call.id},
            {u"type"_s, u"function"_s},
            {u"function"_s,
             QJsonObject{{u"name"_s, call.name}, {u"arguments"_s, QString::fromUtf8(arguments)}}}};
    }
    return {{u"role"_s, u"assistant"_s}, {u"content"_s, text}, {u"tool_calls"_s, listed}};
}

tl::expected<ChatResponse, ModelFailure> parseChatResponse(const QByteArray &body)
{
    using enum ModelFailure::Reason;
    QString text;
    QString refusal;
    QString finishReason;
    QMap<int, ChatToolCall> calls;
    const QByteArrayList chunks = chunksOf(body);
    for (const QByteArray &bytes : chunks) {
        const QJsonObject chunk = QJsonDocument::fromJson(bytes).object();
        if (const QJsonValue error = chunk[u"error"]; error.isObject() || error.isString()) {
            return tl::unexpected(ModelFailure{Rejected, error[u"message"].toString(error.toString())});
        }
        if (!chunk[u"choices"].isArray() || calls.size() > kMaxCallsPerResponse) {
            return tl::unexpected(ModelFailure{Malformed});
        }
        const QJsonValue choice = chunk[u"choices"][0];
        const QJsonValue message = choice[u"delta"].isObject() ? choice[u"delta"] : choice[u"message"];
        text += message[u"content"].toString();
        refusal += message[u"refusal"].toString();
        finishReason = choice[u"finish_reason"].toString(finishReason);
        mergeCalls(calls, message[u"tool_calls"].toArray());
    }
    if (!refusal.isEmpty() || finishReason == u"content_filter") {
        return tl::unexpected(ModelFailure{Refused, refusal});
    }
    if (!chunks.isEmpty() && (finishReason.isEmpty() || finishReason == u"length")) {
        return tl::unexpected(ModelFailure{Truncated});
    }
    // Some servers leave a model's reasoning in the text.
    text = (text.startsWith(u"<think>") ? text.section(u"</think>"_s, 1) : text).trimmed();
    if ((text.isEmpty() && calls.isEmpty()) || calls.size() > kMaxCallsPerResponse) {
        return tl::unexpected(ModelFailure{Malformed});
    }
    return ChatResponse{text.left(kMaxFieldLength), calls.values()};
}

} // namespace gordian
