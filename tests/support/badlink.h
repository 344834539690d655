// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A link with one fault: proxies TCP to a port on 127.0.0.1 with limited bandwidth, added latency, or a
// cutoff after a number of response bytes. Runs in its creator's event loop.

#include <QElapsedTimer>
#include <QQueue>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

#include <memory>
#include <utility>

#include <sys/socket.h>

class BadLink : public QTcpServer {
public:
    struct Fault {
        int bytesPerSecond = 0; ///< each way; 0: unlimited
        int oneWayMs = 0;
        qint64 truncatedAfter = 0; ///< bytes from the far end; 0: never
        qint64 stallAfter = 0; ///< likewise, but traffic stops both ways without a disconnect
    };

    BadLink(quint16 target, Fault fault) : m_target(target), m_fault(fault)
    {
        listen(QHostAddress::LocalHost);
        if (fault.bytesPerSecond > 0) {
            // Data must queue at the sender, as on a real slow link. Inherited by connections.
            const int little = 2048;
            ::setsockopt(static_cast<int>(socketDescriptor()), SOL_SOCKET, SO_RCVBUF, &little, sizeof little);
        }
        m_clock.start();
        connect(this, &QTcpServer::newConnection, this, &BadLink::accept);
    }
    quint16 port() const { return serverPort(); }
    bool hasFailed() const { return m_failed; }

private:
    struct Pipe {
        QTcpSocket *from;
        QTcpSocket *to;
        bool isBack; ///< from the far end
        QQueue<std::pair<qint64, QByteArray>> waiting;
    };
    static constexpr int TickMs = 50;

    void accept()
    {
        while (QTcpSocket *client = nextPendingConnection()) {
            auto *server = new QTcpSocket(client);
            server->connectToHost(QStringLiteral("127.0.0.1"), m_target);
            client->setSocketOption(QAbstractSocket::LowDelayOption, 1);
            pass(client, server, false);
            pass(server, client, true);
            connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        }
    }

    void pass(QTcpSocket *from, QTcpSocket *to, bool isBack)
    {
        const auto pipe = std::make_shared<Pipe>(Pipe{from, to, isBack, {}});
        if (m_fault.bytesPerSecond > 0) {
            from->setReadBufferSize(qMax(64, m_fault.bytesPerSecond * TickMs / 1000));
        }
        auto *tick = new QTimer(from);
        connect(tick, &QTimer::timeout, to, [this, pipe] { move(*pipe); });
        tick->start(m_fault.bytesPerSecond > 0 || m_fault.oneWayMs > 0 ? TickMs : 1);
        connect(from, &QTcpSocket::disconnected, to, [to] { to->disconnectFromHost(); });
    }

    void move(Pipe &pipe)
    {
        if (m_stalled) {
            return;
        }
        const qint64 most =
            m_fault.bytesPerSecond > 0 ? m_fault.bytesPerSecond * TickMs / 1000 : pipe.from->bytesAvailable();
        // On a busy machine much more is waiting, and the fault would come later than it should.
        const qint64 limit = pipe.isBack ? std::max(m_fault.stallAfter, m_fault.truncatedAfter) : 0;
        const QByteArray bytes = pipe.from->read(limit > 0 ? std::min(most, limit + 1 - m_back) : most);
        if (!bytes.isEmpty()) {
            pipe.waiting.enqueue({m_clock.elapsed() + m_fault.oneWayMs, bytes});
        }
        while (!pipe.waiting.isEmpty() && pipe.waiting.head().first <= m_clock.elapsed()) {
            const QByteArray next = pipe.waiting.dequeue().second;
            m_back += pipe.isBack ? next.size() : 0;
            pipe.to->write(next);
        }
        m_stalled = m_fault.stallAfter > 0 && m_back > m_fault.stallAfter;
        const bool cut = m_fault.truncatedAfter > 0 && m_back > m_fault.truncatedAfter;
        m_failed = m_failed || m_stalled || cut;
        if (cut) {
            m_back = 0;
            (pipe.isBack ? pipe.to : pipe.from)->abort();
        }
    }

    quint16 m_target = 0;
    Fault m_fault;
    QElapsedTimer m_clock;
    qint64 m_back = 0;
    bool m_stalled = false;
    bool m_failed = false;
};
