// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Commands from the owner thread to a connection's worker, and the credit that limits the worker's output.
// Shared by both; every function is thread-safe. The wake descriptor becomes readable on each command, so a
// worker blocked in poll() sees a cancel immediately.

#include "core/secret.h"
#include "transport/sockets.h"
#include "transport/stallclock.h"
#include "transport/transport.h"

#include <QByteArray>
#include <QVector>

#include <atomic>
#include <mutex>
#include <optional>

namespace gordian {

class SshControl {
public:
    SshControl() = default;
    SshControl(const SshControl &) = delete;
    SshControl &operator=(const SshControl &) = delete;

    // The owner's side.
    void cancel();
    void startShell(ShellPrivileges privileges);
    void write(const QByteArray &bytes);
    void closeInput();
    void answerHostKey(bool accepted);
    void answerSecret(quint64 number, SecretAnswer answer);
    void setReadingPaused(bool paused);
    void consumed(qsizetype bytes);

    // The worker's side.
    int wakeDescriptor() const { return m_wake.descriptor(); }
    /// Readable once canceled, for worker helpers that do their own waiting.
    int cancelDescriptor() const { return m_cancel.descriptor(); }
    void clearWake();
    bool isCancelled() const { return m_cancelled.load(std::memory_order_acquire); }
    std::optional<ShellPrivileges> takeShell();
    /// At most `most` bytes of pending input.
    QByteArray takeInput(qsizetype most);
    bool isInputClosed() const;
    void clearInput();
    std::optional<bool> takeHostKeyAnswer();
    std::optional<SecretAnswer> takeSecretAnswer(quint64 number);
    void forgetHostKeyAnswer();
    void delivered(qsizetype bytes);
    bool mayDeliver() const;
    /// Only on the worker's thread.
    StallClock &stalls() { return m_stalls; }

private:
    void wake() const;

    StallClock m_stalls;
    WakeSignal m_wake;
    WakeSignal m_cancel;
    std::atomic<bool> m_cancelled = false;
    std::atomic<bool> m_paused = false;
    std::atomic<qint64> m_bytesInFlight = 0; ///< delivered by the worker, not yet seen by the owner
    mutable std::mutex m_mutex;
    std::optional<ShellPrivileges> m_shell;
    QByteArray m_input;
    bool m_inputClosed = false;
    std::optional<bool> m_hostKeyAnswer;
    std::optional<std::pair<quint64, SecretAnswer>> m_secretAnswer;
};

} // namespace gordian
