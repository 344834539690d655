// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Sockets as POSIX and Winsock both have them. A descriptor is an int on either: Windows' handles fit one
// (https://learn.microsoft.com/windows/win32/winprog64/interprocess-communication). None is inherited by
// programs that are started from here. Plain functions, any thread.

#include "core/connection.h"
#include "core/inet.h"

#ifdef Q_OS_UNIX
#include <poll.h>
#endif

#include <array>
#include <optional>
#include <span>

namespace gordian {

/// Before the first of any of these, and of getaddrinfo(). On a thread of connections a peer that has closed
/// is an error code from then on, not the end of the program.
void prepareSockets();

/// A stream that does not block; -1: there is none.
int newSocket(int family);
/// Two that do not block, and lead to each other alone.
std::optional<std::array<int, 2>> socketPair();
void letBlock(int socket);
/// Nothing happens to -1.
void closeSocket(int socket);
void stopSending(int socket);
/// Wakes whoever waits on either end.
void hangUp(int socket);

/// Bytes moved; 0: the peer has closed; -1: none, see mustWait(). Also of the streams of a ChildProcess.
qsizetype sendSome(int socket, QByteArrayView bytes);
qsizetype receiveSome(int socket, std::span<char> room);
/// Of this thread's last call: nothing is wrong, but it is too early.
bool mustWait();

/// A descriptor below zero is passed over.
pollfd awaited(int descriptor, int events);
/// As poll(2).
int awaitSockets(std::span<pollfd> descriptors, int milliseconds);

/// 0: it is connected or on its way, and then turns writable. Else the system's code.
int startConnecting(int socket, const sockaddr_storage &address, socklen_t length);
/// Layer and detail for such a code.
ConnectFailure connectFailureOf(int code);

/// What the machine at the other end of the cable has done with our bytes. Only Linux tells.
struct OutgoingBytes {
    quint64 acknowledged = 0; ///< since the link was made
    qint64 waiting = 0; ///< sent or to be sent, not acknowledged yet
};
OutgoingBytes outgoingOf(int socket);

/// Where an agent of ssh listens unless the configuration names one; may be empty.
QString usualAgent();
/// -1: none listens there.
int connectToAgent(const QString &place);

/// Lets one thread wake another that waits for sockets.
class WakeSignal {
public:
    WakeSignal() : m_ends(socketPair().value_or(std::array{-1, -1})) { }
    ~WakeSignal()
    {
        closeSocket(m_ends[0]);
        closeSocket(m_ends[1]);
    }
    Q_DISABLE_COPY_MOVE(WakeSignal)

    /// Readable from raise() to clear().
    int descriptor() const { return m_ends[0]; }
    void raise() const { sendSome(m_ends[1], "!"); }
    void clear() const
    {
        std::array<char, 256> raised = {};
        while (receiveSome(m_ends[0], raised) == qsizetype(raised.size())) { }
    }

private:
    const std::array<int, 2> m_ends;
};

} // namespace gordian
