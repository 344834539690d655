// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/chatresponse.h"

#include "core/json.h"
#include "core/lists.h"

#include <QRegularExpression>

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
void mergeCalls(QMap<int, ChatToolCall> &calls, const Json::array_t &pieces)
{
    for (const Json &piece : pieces) {
        ChatToolCall &call = calls[integerAt(piece, "index", int(calls.size()))];
        const Json &function = valueAt(piece, "function");
        const Json &arguments = valueAt(function, "arguments");
        call.id = call.id.isEmpty() ? textAt(piece, "id") : call.id;
        call.name += textAt(function, "name");
        call.arguments +=
            arguments.is_object() ? QString::fromUtf8(indentedJson(arguments)) : jsonText(arguments);
        for (QString *field : {&call.id, &call.name, &call.arguments}) {
            field->truncate(kMaxFieldLength);
        }
    }
}

} // namespace

std::expected<ChatResponse, ModelFailure> parseChatResponse(const QByteArray &body)
{
    using enum ModelFailure::Reason;
    QString text;
    QString refusal;
    QString finishReason;
    QMap<int, ChatToolCall> calls;
    const QByteArrayList chunks = chunksOf(body);
    for (const QByteArray &bytes : chunks) {
        const Json chunk = parseJson(bytes).value_or(Json());
        if (const Json &error = valueAt(chunk, "error"); error.is_object() || error.is_string()) {
            return std::unexpected(
                ModelFailure{Rejected, error.is_object() ? textAt(error, "message") : jsonText(error)});
        }
        const Json &choices = valueAt(chunk, "choices");
        if (!choices.is_array() || calls.size() > kMaxCallsPerResponse) {
            return std::unexpected(ModelFailure{Malformed});
        }
        if (choices.empty()) {
            continue;
        }
        const Json &choice = choices.front();
        const Json &message = valueAt(choice, valueAt(choice, "delta").is_object() ? "delta" : "message");
        const Json &reason = valueAt(choice, "finish_reason");
        text += textAt(message, "content");
        refusal += textAt(message, "refusal");
        finishReason = reason.is_string() ? jsonText(reason) : finishReason;
        mergeCalls(calls, itemsAt(message, "tool_calls"));
    }
    if (!refusal.isEmpty() || finishReason == u"content_filter") {
        return std::unexpected(ModelFailure{Refused, refusal});
    }
    if (!chunks.isEmpty() && (finishReason.isEmpty() || finishReason == u"length")) {
        return std::unexpected(ModelFailure{Truncated});
    }
    // Some servers leave a model's reasoning in the text.
    text = (text.startsWith(u"<think>") ? text.section(u"</think>"_s, 1) : text).trimmed();
    if ((text.isEmpty() && calls.isEmpty()) || calls.size() > kMaxCallsPerResponse) {
        return std::unexpected(ModelFailure{Malformed});
    }
    return ChatResponse{text.left(kMaxFieldLength), calls.values()};
}

std::expected<QStringList, ModelFailure> parseModelList(const QByteArray &body)
{
    constexpr qsizetype kMaxModels = 2'000;
    static const QRegularExpression printable(uR"(\A[!-~]{1,200}\z)"_s);
    const Json list = parseJsonObject(body).value_or(Json::object());
    if (!list.contains("data")) { // null if Ollama has no model yet
        return std::unexpected(ModelFailure{ModelFailure::Reason::Malformed});
    }
    QStringList ids =
        mapped(itemsAt(list, "data"), [](const Json &each) { return textAt(each, "id"); }).mid(0, kMaxModels);
    ids = ids.filter(printable);
    ids.sort(Qt::CaseInsensitive);
    ids.removeDuplicates();
    return ids;
}

} // namespace gordian
