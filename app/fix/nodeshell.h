// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Runs script/agent.sh functions on one node, sequentially and with root privileges. Owns its Transport;
// lives on its owner's thread and never blocks it.

#include "fix/agentexit.h"
#include "transport/transport.h"

#include <QPointer>
#include <QQueue>
#include <QTimer>

#include <functional>
#include <memory>

namespace gordian {

struct AgentReply {
    int exitCode = -1;
    QByteArray output; ///< hostile
};

class NodeShell : public QObject {
    Q_OBJECT

public:
    using Consumer = std::function<void(const AgentReply &)>;

    /// `directory` on the node holds backups and journals.
    NodeShell(std::unique_ptr<Transport> transport, QString directory, QObject *parent = nullptr);
    ~NodeShell() override;

    void open();
    /// Calls `function` on the node; `take` gets the reply if `context` still exists. No reply within
    /// `seconds` plus a grace period marks the node lost.
    void ask(QObject *context, const QByteArray &function, const QByteArrayList &arguments, int seconds,
             Consumer take);
    void close();
    Transport &transport() { return *m_transport; }

    /// Backup and journal directory, for manual inspection.
    const QString &directory() const { return m_directory; }

signals:
    void ready();
    /// Streams the output of plan commands; excludes internal output such as digests.
    void printed(const QByteArray &bytes);
    /// No more replies will come; work on the node continues.
    void lost(const gordian::ConnectFailure &failure);

private:
    struct Call {
        QByteArray text;
        int seconds = 0;
        bool streamsOutput = false;
        QPointer<QObject> context;
        Consumer take;
    };
    void start();
    void send();
    void read(const QByteArray &bytes);
    bool readStep();
    void fail(ConnectLayer layer, const QString &detail);

    std::unique_ptr<Transport> m_transport;
    QString m_directory;
    QByteArray m_nonce;
    QByteArray m_buffer;
    QQueue<Call> m_calls;
    QTimer m_timeout;
    int m_number = 0;
    bool m_callInFlight = false;
    bool m_inReply = false;
    bool m_isOpen = false;
    bool m_isLost = false;
    AgentReply m_reply;
};

} // namespace gordian
