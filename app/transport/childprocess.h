// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A program whose standard streams are descriptors (transport/sockets.h), for a loop that polls them and has
// no event loop. It ends with the object, and so does what it has started. One thread.

#include <QProcessEnvironment>
#include <QStringList>

#include <memory>
#include <optional>

namespace gordian {

struct ProgramCall {
    QString program; ///< looked up in PATH
    QStringList arguments;
    QProcessEnvironment environment;
};

class ChildProcess {
public:
    /// Null when it cannot be started.
    static std::unique_ptr<ChildProcess> start(const ProgramCall &call);
    /// As ssh runs a ProxyCommand: by the shell, and with the terminal, on which it may ask. It reads and
    /// writes `socket`, which it takes over; only errors() is left.
    static std::unique_ptr<ChildProcess> startOn(int socket, const QString &commandLine);
    ~ChildProcess();
    Q_DISABLE_COPY_MOVE(ChildProcess)

    /// Non-blocking; -1 once closed.
    int input() const { return m_input; }
    int output() const { return m_output; }
    int errors() const { return m_errors; }
    void closeInput() { closeOnce(m_input); }
    void closeOutput() { closeOnce(m_output); }
    void closeErrors() { closeOnce(m_errors); }
    /// The exit code once it has ended: 128 and the signal's number if one ended it.
    std::optional<int> exitCode();

private:
    ChildProcess() = default;
    static void closeOnce(int &descriptor);

    qintptr m_process = -1; ///< its number; on Windows its handle
    qintptr m_group = -1; ///< what ends with it: a process group, a job
    int m_input = -1;
    int m_output = -1;
    int m_errors = -1;
    std::optional<int> m_exitCode;
};

} // namespace gordian
