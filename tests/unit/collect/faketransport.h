// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A Transport driven manually by the test, and its factory. Owned by the collector under test.

#include "transport/transportfactory.h"

#include <QHash>
#include <QPointer>

namespace gordian {

class FakeTransport : public Transport {
    Q_OBJECT

public:
    void open() override { opened_ = true; }
    void startShell(ShellPrivileges privileges) override { requestedPrivileges = privileges; }
    void write(const QByteArray &bytes) override { written += bytes; }
    void closeInput() override { inputClosed = true; }
    void close() override { wasClosed = true; }
    void setReadingPaused(bool) override { }

    /// The nonce of the script that was written.
    QByteArray nonce() const { return written.mid(5, 32); }

    bool opened_ = false;
    bool inputClosed = false;
    bool wasClosed = false;
    ShellPrivileges requestedPrivileges = ShellPrivileges::Account;
    QByteArray written;
};

class FakeFactory : public TransportFactory {
public:
    std::unique_ptr<Transport> create(const Node &node) override
    {
        auto result = std::make_unique<FakeTransport>();
        transports.insert(node.id, result.get());
        return result;
    }
    Endpoint firstHop(const Node &node) const override
    {
        return commonJump.host.isEmpty() ? TransportFactory::firstHop(node) : commonJump;
    }
    FakeTransport *operator[](const QString &id) const { return transports.value(id); }

    QHash<QString, QPointer<FakeTransport>> transports;
    Endpoint commonJump; ///< as if set in ssh config
};

} // namespace gordian
