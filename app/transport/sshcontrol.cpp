// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/sshcontrol.h"

#include <utility>

namespace gordian {

namespace {
// Max bytes in flight from worker to a slow owner: enough to saturate a fast link, small enough for 50 nodes.
constexpr qint64 kMaxBytesInFlight = 2 * 1024 * 1024;
} // namespace

void SshControl::wake() const
{
    m_wake.raise();
}

void SshControl::clearWake()
{
    m_wake.clear();
}

void SshControl::cancel()
{
    m_cancelled.store(true, std::memory_order_release);
    m_cancel.raise();
    wake();
}

void SshControl::startShell(ShellPrivileges privileges)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_shell = privileges;
    }
    wake();
}

void SshControl::write(const QByteArray &bytes)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_input += bytes;
    }
    wake();
}

void SshControl::closeInput()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_inputClosed = true;
    }
    wake();
}

void SshControl::answerHostKey(bool accepted)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_hostKeyAnswer = accepted;
    }
    wake();
}

void SshControl::answerSecret(quint64 number, SecretAnswer answer)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_secretAnswer = std::make_pair(number, std::move(answer));
    }
    wake();
}

void SshControl::setReadingPaused(bool paused)
{
    m_paused.store(paused);
    wake();
}

void SshControl::consumed(qsizetype bytes)
{
    const qint64 before = m_bytesInFlight.fetch_sub(bytes);
    if (before >= kMaxBytesInFlight && before - bytes < kMaxBytesInFlight) {
        wake();
    }
}

std::optional<ShellPrivileges> SshControl::takeShell()
{
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_shell, std::nullopt);
}

QByteArray SshControl::takeInput(qsizetype most)
{
    const std::scoped_lock lock(m_mutex);
    QByteArray taken = m_input.left(most);
    m_input.remove(0, taken.size());
    return taken;
}

bool SshControl::isInputClosed() const
{
    const std::scoped_lock lock(m_mutex);
    return m_inputClosed && m_input.isEmpty();
}

void SshControl::clearInput()
{
    const std::scoped_lock lock(m_mutex);
    m_input.clear();
    m_inputClosed = false;
}

std::optional<bool> SshControl::takeHostKeyAnswer()
{
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_hostKeyAnswer, std::nullopt);
}

void SshControl::forgetHostKeyAnswer()
{
    const std::scoped_lock lock(m_mutex);
    m_hostKeyAnswer.reset();
}

std::optional<SecretAnswer> SshControl::takeSecretAnswer(quint64 number)
{
    const std::scoped_lock lock(m_mutex);
    if (!m_secretAnswer || m_secretAnswer->first != number) {
        return std::nullopt;
    }
    auto answer = std::move(m_secretAnswer->second);
    m_secretAnswer.reset();
    return answer;
}

void SshControl::delivered(qsizetype bytes)
{
    m_bytesInFlight.fetch_add(bytes);
}

bool SshControl::mayDeliver() const
{
    return !m_paused.load() && m_bytesInFlight.load() < kMaxBytesInFlight;
}

} // namespace gordian
