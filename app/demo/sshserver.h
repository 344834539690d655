// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A small libssh-based SSH server on 127.0.0.1 for the demo node and the tests. Owned by its creator and used
// on that thread; each connection runs on its own thread. Destroying it closes all connections.

#include "core/result.h"
#include "transport/childprocess.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QProcessEnvironment>
#include <QStringList>
#include <QVector>

#include <functional>
#include <memory>

namespace gordian {

class SshServer : public QObject {
    Q_OBJECT

public:
    /// Command for an exec request, with stdio attached to the channel. `program` is looked up in PATH.
    using Command = ProgramCall;
    /// Called concurrently on connection threads: must be thread-safe. An empty `program` rejects the
    /// request.
    using ExecHandler = std::function<Command(const QString &command)>;

    struct KeyboardPrompt {
        QByteArray text;
        bool echo = false;
        QByteArray answer; ///< the only one accepted
    };
    /// Account credentials. Methods without data are not offered.
    struct Account {
        QByteArray password; ///< empty: no password login
        QVector<QByteArray> authorizedKeys; ///< "ssh-ed25519 AAAA...", comments allowed
        QVector<QVector<KeyboardPrompt>> keyboardRounds;
        int factors = 1; ///< how many different methods must succeed
    };
    struct Options {
        quint16 port = 0; ///< 0: any free one
        QHash<QString, Account> accounts; ///< by user name
        ExecHandler exec;
        QByteArray hostKeyPem; ///< empty: a fresh ed25519 key, never written to a disk
    };

    explicit SshServer(QObject *parent = nullptr);
    ~SshServer() override;

    /// Listens on 127.0.0.1; returns the port.
    Result<quint16> listen(const Options &options);
    quint16 port() const;
    /// This server's known_hosts line: "[127.0.0.1]:40022 ssh-ed25519 AAAA...".
    QByteArray knownHostsLine() const;
    int connectionCount() const;
    /// Closes all connections; keeps listening.
    void dropConnections();

    /// Creates an ed25519 key pair: private key at `path` (0600); returns the public line.
    static Result<QByteArray> generateKeyPair(const QString &path);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
