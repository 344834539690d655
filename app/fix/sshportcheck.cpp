// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/sshportcheck.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>

#include <chrono>
#include <utility>

namespace gordian {

SshPortCheck::SshPortCheck(const QString &reference, const QStringList &hosts, quint16 port,
                           std::function<void(const QStringList &)> done, QObject *parent)
    : QObject(parent),
      m_reference(reference),
      m_done(std::move(done))
{
    constexpr std::chrono::seconds kTimeout(4);
    constexpr qsizetype kMaxHosts = 16; // a node names them
    m_pending = QStringList{reference} + hosts.mid(0, kMaxHosts);
    for (const QString &host : std::as_const(m_pending)) {
        auto *socket = new QTcpSocket(this);
        socket->setProxy(QNetworkProxy::NoProxy);
        // A completed handshake is not enough: some VPN clients accept every connection themselves.
        connect(socket, &QTcpSocket::readyRead, this, [this, host] { settle(host, true); });
        connect(
            socket, &QTcpSocket::errorOccurred, this,
            [this, host](QAbstractSocket::SocketError error) {
                settle(host, error == QAbstractSocket::ConnectionRefusedError && host != m_reference);
            },
            Qt::QueuedConnection);
        socket->connectToHost(host, port, QIODevice::ReadOnly);
    }
    QTimer::singleShot(kTimeout, this, &SshPortCheck::finish);
}

void SshPortCheck::settle(const QString &host, bool hasAnswered)
{
    if (m_pending.removeAll(host) > 0 && hasAnswered) {
        m_answered.append(host);
    }
    if (m_pending.isEmpty()) {
        finish();
    }
}

void SshPortCheck::finish()
{
    if (const auto done = std::exchange(m_done, {})) {
        deleteLater();
        m_answered.sort();
        done(m_answered.removeOne(m_reference) ? m_answered : QStringList());
    }
}

} // namespace gordian
