// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/certificateoffer.h"

#include "transport/sockets.h"
#include "transport/sshwire.h"

#include <QRandomGenerator>

#include <array>
#include <optional>

namespace gordian {

namespace {

// RFC 4253, section 12, and RFC 5656, section 4.
enum PacketType : char { Disconnect = 1, KeyExchangeInit = 20, EcdhInit = 30, EcdhReply = 31 };

constexpr qsizetype kMaxPacketBytes = 256 * 1024;
constexpr qsizetype kMaxBannerBytes = 8 * 1024;
constexpr int kMaxPackets = 16; // other messages may be interleaved

// Any curve point works, so use the well-known base points: the exchange is never completed, so the private
// key is not needed.
QByteArray pointFor(const QByteArray &exchange)
{
    return exchange.startsWith("curve25519")
        ? char(9) + QByteArray(31, '\0')
        : QByteArray::fromHex("046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296"
                              "4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5");
}

/// The SSH handshake, up to the server's key.
class CertificateExchange {
public:
    CertificateExchange(SshControl &control, SshLink *upstream, int socket, const QDeadlineTimer &deadline)
        : m_waiting(control, upstream),
          m_socket(socket),
          m_deadline(control.stalls(), deadline)
    {
    }
    ~CertificateExchange() { closeSocket(m_socket); }
    Q_DISABLE_COPY_MOVE(CertificateExchange)

    QByteArray ask(const QStringList &algorithms);

private:
    bool greet();
    bool send(QByteArray bytes);
    bool sendPacket(const QByteArray &payload);
    bool receive(qsizetype size);
    std::optional<QByteArray> packet(char wanted);

    SshLink m_waiting; ///< never connected: keeps upstream hops alive and detects cancellation
    int m_socket;
    LinkDeadline m_deadline;
    QByteArray m_received;
};

QByteArray CertificateExchange::ask(const QStringList &algorithms)
{
    const QList<QByteArray> exchanges = {"curve25519-sha256", "curve25519-sha256@libssh.org",
                                         "ecdh-sha2-nistp256"};
    const QByteArray ciphers = "aes128-ctr,aes256-ctr,aes256-gcm@openssh.com,chacha20-poly1305@openssh.com";
    const QByteArray macs = "hmac-sha2-256,hmac-sha2-512";
    QByteArray init(1, KeyExchangeInit);
    for (int i = 0; i < 4; ++i) {
        init += wireNumber(QRandomGenerator::system()->generate());
    }
    for (const QByteArray &list :
         {exchanges.join(','), algorithms.join(QLatin1Char(',')).toLatin1(), ciphers, ciphers, macs, macs,
          QByteArray("none"), QByteArray("none"), QByteArray(), QByteArray()}) {
        init += wireString(list);
    }
    init += char(0) + wireNumber(0);
    const auto theirs = greet() && sendPacket(init) ? packet(KeyExchangeInit) : std::nullopt;
    QByteArray lists = theirs.value_or(QByteArray()).mid(16); // skip their cookie
    const QList<QByteArray> offered = takeString(lists).value_or(QByteArray()).split(',');
    for (const QByteArray &exchange : exchanges) {
        if (offered.contains(exchange)) {
            QByteArray reply;
            if (sendPacket(char(EcdhInit) + wireString(pointFor(exchange)))) {
                reply = packet(EcdhReply).value_or(QByteArray());
            }
            return takeString(reply).value_or(QByteArray());
        }
    }
    return {};
}

// A server may send lines before its version (RFC 4253, section 4.2).
bool CertificateExchange::greet()
{
    if (!send("SSH-2.0-Gordian\r\n")) {
        return false;
    }
    for (qsizetype seen = 0; seen < kMaxBannerBytes;) {
        const qsizetype end = m_received.indexOf('\n');
        if (end < 0) {
            if (m_received.size() > kMaxBannerBytes || !receive(m_received.size() + 1)) {
                return false;
            }
            continue;
        }
        const QByteArray line = m_received.left(end + 1);
        m_received.remove(0, end + 1);
        if (line.startsWith("SSH-")) {
            return true;
        }
        seen += line.size();
    }
    return false;
}

bool CertificateExchange::send(QByteArray bytes)
{
    while (!bytes.isEmpty()) {
        const auto sent = sendSome(m_socket, bytes);
        if (sent < 0 && !wouldBlock()) {
            return false;
        }
        bytes.remove(0, qMax<qsizetype>(sent, 0));
        // Only 2 KB in total: the write is partial only if the peer is not reading.
        if (!bytes.isEmpty()
            && m_waiting.waitFor(m_socket, m_deadline.current()) != SshLink::Wake::Progressed) {
            return false;
        }
    }
    return true;
}

// RFC 4253, section 6: not encrypted yet, padded to 8 bytes.
bool CertificateExchange::sendPacket(const QByteArray &payload)
{
    const auto padding = static_cast<char>(8 - (payload.size() + 5) % 8 + 8);
    return send(wireNumber(static_cast<quint32>(payload.size() + padding + 1)) + padding + payload
                + QByteArray(padding, '\0'));
}

bool CertificateExchange::receive(qsizetype size)
{
    while (m_received.size() < size) {
        std::array<char, 16 * 1024> bytes = {};
        const auto got = receiveSome(m_socket, bytes);
        if (got > 0) {
            m_received.append(bytes.data(), got);
        } else if (got == 0 || !wouldBlock()
                   || m_waiting.waitFor(m_socket, m_deadline.current()) != SshLink::Wake::Progressed) {
            return false;
        }
    }
    return true;
}

// The payload after the message number; other messages are skipped.
std::optional<QByteArray> CertificateExchange::packet(char wanted)
{
    for (int i = 0; i < kMaxPackets && receive(5); ++i) {
        const auto length = static_cast<qsizetype>(takeUint32(m_received).value_or(0));
        if (length < 2 || length > kMaxPacketBytes || !receive(length)) {
            return std::nullopt;
        }
        const auto padding = static_cast<quint8>(m_received.at(0));
        const QByteArray payload = m_received.mid(1, qMax<qsizetype>(length - 1 - padding, 0));
        m_received.remove(0, length);
        if (payload.startsWith(wanted)) {
            return payload.mid(1);
        }
        if (payload.startsWith(char(Disconnect))) {
            return std::nullopt;
        }
    }
    return std::nullopt;
}

} // namespace

QByteArray offeredCertificate(SshControl &control, SshLink *upstream, int socket,
                              const QStringList &algorithms, const QDeadlineTimer &deadline)
{
    return CertificateExchange(control, upstream, socket, deadline).ask(algorithms);
}

} // namespace gordian
