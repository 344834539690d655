// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A Transport over a local shell, with configurable shell and environment, to test the script without a
// network. Owned by the collector under test.

#include "transport/transportfactory.h"

#include <QProcess>

namespace gordian {

/// Without the developer's own directories in PATH: root would check every script in them at each start.
inline QProcessEnvironment nodeEnvironment()
{
    QProcessEnvironment result = QProcessEnvironment::systemEnvironment();
    result.insert(QStringLiteral("PATH"), QStringLiteral("/usr/sbin:/usr/bin:/sbin:/bin"));
    return result;
}

struct ShellSetup {
    QString program = QStringLiteral("/bin/dash");
    QStringList arguments{QStringLiteral("-s")};
    QProcessEnvironment environment = nodeEnvironment();
    QString directory = QStringLiteral("/");
};

class ShellTransport : public Transport {
    Q_OBJECT

public:
    explicit ShellTransport(ShellSetup setup) : m_setup(std::move(setup))
    {
        connect(&m_process, &QProcess::readyReadStandardOutput, this,
                [this] { emit output(m_process.readAllStandardOutput()); });
        connect(&m_process, &QProcess::finished, this, [this](int code) {
            ShellEnd end;
            end.exitCode = code;
            end.errorOutput = m_process.readAllStandardError().left(4096);
            emit shellEnded(end);
        });
    }

    ~ShellTransport() override
    {
        m_process.disconnect(this);
        m_process.kill();
        m_process.waitForFinished(1000);
    }

    void open() override
    {
        QMetaObject::invokeMethod(
            this, [this] { emit opened({}); }, Qt::QueuedConnection);
    }
    void startShell(ShellPrivileges) override
    {
        m_process.setProcessEnvironment(m_setup.environment);
        m_process.setWorkingDirectory(m_setup.directory);
        m_process.start(m_setup.program, m_setup.arguments);
    }
    void write(const QByteArray &bytes) override { m_process.write(bytes); }
    void closeInput() override { m_process.closeWriteChannel(); }
    void close() override { m_process.kill(); }
    void setReadingPaused(bool) override { }

protected:
    void waitForEnd() { m_process.waitForFinished(); }

private:
    ShellSetup m_setup;
    QProcess m_process;
};

class ShellFactory : public TransportFactory {
public:
    explicit ShellFactory(ShellSetup setup) : m_setup(std::move(setup)) { }
    std::unique_ptr<Transport> create(const Node &) override
    {
        return std::make_unique<ShellTransport>(m_setup);
    }

private:
    ShellSetup m_setup;
};

} // namespace gordian
