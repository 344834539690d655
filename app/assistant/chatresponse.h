// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses the untrusted body of an OpenAI-compatible chat completion, streamed or not:
// https://platform.openai.com/docs/api-reference/chat-streaming. Pure; any thread.

#include "report/opinion/modelanswer.h"

namespace gordian {

struct ChatToolCall {
    QString id;
    QString name;
    QString arguments; ///< JSON, if the model is correct
};

struct ChatResponse {
    QString text;
    QVector<ChatToolCall> calls;
};

/// A response without a finish reason is incomplete, and an error.
std::expected<ChatResponse, ModelFailure> parseChatResponse(const QByteArray &body);
/// The sorted IDs in a response to GET /models. Malformed if it has no list.
std::expected<QStringList, ModelFailure> parseModelList(const QByteArray &body);

} // namespace gordian
