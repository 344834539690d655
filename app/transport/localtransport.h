// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Transport to the local machine, without SSH: the same launcher through a local sh. Lives on its owner's
// thread and never blocks it.

#include "transport/shelllauncher.h"
#include "transport/transport.h"

#include <QTimer>

#include <memory>

class QProcess;
class QSocketNotifier;

namespace gordian {

class LocalTransport : public Transport {
    Q_OBJECT

public:
    explicit LocalTransport(Node node, QObject *parent = nullptr);
    ~LocalTransport() override;

    void open() override;
    void startShell(ShellPrivileges privileges) override;
    void write(const QByteArray &bytes) override;
    void closeInput() override;
    void close() override;
    void setReadingPaused(bool paused) override;

private:
    void launch(ShellPrivileges privileges);
    void readOutput();
    void readStderr();
    void flushInput();
    void askPassword();
    void submitPassword(quint64 number, const QVector<Secret> &answers);
    void continueWithoutSudo(quint64 number);
    void finishIfExited();
    void fail(ConnectLayer layer, const QString &detail);
    void dropShell();

    Node m_node;
    std::unique_ptr<ShellLauncher> m_launcher;
    QProcess *m_process = nullptr;
    std::unique_ptr<QSocketNotifier> m_reader; ///< for stdout: our own pipe, left unread while paused
    QTimer m_readyTimer;
    QByteArray m_input;
    QByteArray m_errors;
    quint64 m_question = 0;
    int m_attempts = 0;
    int m_output = -1;
    bool m_inputClosed = false;
    bool m_paused = false;
    bool m_exited = false;
    bool m_opened = false;
};

} // namespace gordian
