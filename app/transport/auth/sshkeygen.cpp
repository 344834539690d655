// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/auth/sshkeygen.h"

#include "transport/childprocess.h"

#include <QDeadlineTimer>
#include <QThread>

#include <array>

namespace gordian {

namespace {

constexpr int kTimeoutMilliseconds = 20 * 1000; // a revocation list may be long, and the workstation busy
constexpr qsizetype kMaxKeygenOutput = 4096;
// Fits in the pipe buffer, so neither side blocks.
constexpr qsizetype kMaxKeyLength = 60 * 1000;

// Reads until EOF. False: canceled or timed out.
bool readKeygenOutput(const SshControl &control, int output, QByteArray &words,
                      const QDeadlineTimer &deadline)
{
    for (;;) {
        std::array<pollfd, 2> both = {awaited(control.cancelDescriptor(), POLLIN), awaited(output, POLLIN)};
        const int ready = awaitSockets(both, static_cast<int>(deadline.remainingTime()));
        if (both[0].revents != 0 || (ready <= 0 && deadline.hasExpired())) {
            return false;
        }
        std::array<char, 1024> bytes = {};
        const auto got = receiveSome(output, bytes);
        if (got == 0 || (got < 0 && !wouldBlock())) {
            return true;
        }
        words += QByteArray(bytes.data(), qMax<qsizetype>(got, 0)).left(kMaxKeygenOutput - words.size());
    }
}

} // namespace

KeygenResult runSshKeygen(const SshControl &control, const QStringList &arguments, const QByteArray &key)
{
    KeygenResult answer;
    ProgramCall command{QStringLiteral("ssh-keygen"), arguments, QProcessEnvironment::systemEnvironment()};
    command.environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C"));
    const auto child = key.size() > kMaxKeyLength ? nullptr : ChildProcess::start(command);
    if (!child || sendSome(child->input(), key) != key.size()) {
        answer.words = QStringLiteral("ssh-keygen: not usable");
        return answer;
    }
    child->closeInput();
    const QDeadlineTimer deadline(kTimeoutMilliseconds);
    QByteArray words;
    QByteArray errorPatterns;
    if (!readKeygenOutput(control, child->output(), words, deadline)
        || !readKeygenOutput(control, child->errors(), errorPatterns, deadline)) {
        answer.words = QStringLiteral("ssh-keygen: no response");
        return answer;
    }
    // Both streams are closed, so the exit code follows shortly.
    std::optional<int> code;
    while (!(code = child->exitCode()) && !deadline.hasExpired()) {
        QThread::msleep(5);
    }
    answer.code = code.value_or(-1);
    answer.words =
        QString::fromUtf8(errorPatterns.trimmed().isEmpty() ? words.trimmed() : errorPatterns.trimmed());
    return answer;
}

} // namespace gordian
