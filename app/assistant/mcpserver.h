// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Model Context Protocol, revisions 2026-07-28 and 2025-11-25, over a byte stream with one JSON-RPC
// message per line: https://modelcontextprotocol.io/specification. Owned by its command; on the thread of the
// toolbox, which outlives it.

#include "assistant/toolbox.h"

namespace gordian {

class McpServer : public QObject {
    Q_OBJECT

public:
    explicit McpServer(Toolbox &toolbox, QObject *parent = nullptr);
    ~McpServer() override;

    /// Any part of the input. Empty: its end, after which the pending calls are still answered.
    void receive(const QByteArray &bytes);

signals:
    void sent(const QByteArray &line);
    void closed();

private:
    struct Request;

    void handleLine(const QByteArray &line);
    bool checkVersion(const Request &request);
    void handleRequest(const QString &method, const Request &request);
    void enqueue(const Request &request);
    void cancelCall(const nlohmann::json &id);
    void startNext();
    void sendProgress();
    void finishCall(const ToolResult &result);
    void reply(const Request &request, nlohmann::json result);
    void reject(const Request &request, int code, const QString &message);
    void send(nlohmann::json message);

    Toolbox &m_toolbox;
    QByteArray m_line;
    QVector<Request> m_calls; ///< the first is running
    int m_progress = 0;
    bool m_isInitialized = false;
    bool m_isAtEnd = false;
};

} // namespace gordian
