// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/localtransport.h"

#include "transport/config/sshconfig.h"
#include "transport/log.h"
#include "transport/posix/pipe.h"

#include <QCoreApplication>
#include <QPointer>
#include <QProcess>
#include <QSocketNotifier>

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>

namespace gordian {

namespace {

constexpr qsizetype kPipeChunkBytes = 64 * 1024;

QString signalName(int number)
{
#ifdef __GLIBC__
    return QString::fromLatin1(sigabbrev_np(number));
#else
    return QString::number(number);
#endif
}

} // namespace

LocalTransport::LocalTransport(Node node, QObject *parent) : Transport(parent), m_node(std::move(node))
{
    qRegisterMetaType<ConnectState>();
    m_readyTimer.setSingleShot(true);
    m_readyTimer.setInterval(1000 * shellTimeoutSeconds());
    connect(&m_readyTimer, &QTimer::timeout, this, [this] {
        readOutput(); // the marker may be unread because this process was suspended
        if (m_process != nullptr && !m_launcher->isReady()) {
            fail(ConnectLayer::NoResponse, m_launcher->failureDetail());
        }
    });
}

LocalTransport::~LocalTransport()
{
    dropShell();
}

void LocalTransport::open()
{
    QMetaObject::invokeMethod(
        this,
        [this] {
            m_opened = true;
            emit stateChanged(ConnectState::Opened, m_node.endpoint);
            emit opened(ConnectionInfo());
        },
        Qt::QueuedConnection);
}

void LocalTransport::startShell(ShellPrivileges privileges)
{
    if (m_opened && m_process == nullptr) {
        m_attempts = 0;
        launch(privileges);
    }
}

void LocalTransport::launch(ShellPrivileges privileges)
{
    qCInfo(transportLog, "starting a shell on this machine %s",
           privileges == ShellPrivileges::Account ? "as the login user" : "as root, with sudo if needed");
    Pipe pipe;
    if (!pipe.open()) {
        fail(ConnectLayer::Internal, QString::fromLocal8Bit(std::strerror(errno)));
        return;
    }
    m_launcher = std::make_unique<ShellLauncher>(privileges);
    m_exited = false;
    m_errors.clear();
    m_output = pipe.take(0);
    // QProcess would buffer all output in memory; our own pipe is not read while paused. A separate session
    // lets the shell and all its probes be killed together.
    m_process = new QProcess;
    m_process->setProcessChannelMode(QProcess::ForwardedOutputChannel);
    m_process->setChildProcessModifier([end = pipe.end(1)] {
        ::setsid();
        ::dup2(end, STDOUT_FILENO);
    });
    m_reader = std::make_unique<QSocketNotifier>(m_output, QSocketNotifier::Read);
    m_reader->setEnabled(!m_paused);
    connect(m_reader.get(), &QSocketNotifier::activated, this, &LocalTransport::readOutput);
    connect(m_process, &QProcess::readyReadStandardError, this, &LocalTransport::readStderr);
    connect(m_process, &QProcess::finished, this, [this] {
        m_exited = true;
        readStderr();
        readOutput();
        finishIfExited();
    });
    connect(m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) {
            fail(ConnectLayer::Shell, m_process->errorString());
        }
    });
    m_readyTimer.start();
    m_process->start(QStringLiteral("/bin/sh"),
                     {QStringLiteral("-c"), QString::fromLatin1(m_launcher->script())});
}

void LocalTransport::readOutput()
{
    QByteArray bytes(kPipeChunkBytes, Qt::Uninitialized);
    const auto got =
        m_output < 0 || m_paused ? -1 : ::read(m_output, bytes.data(), static_cast<size_t>(bytes.size()));
    if (got > 0) {
        bytes.truncate(got);
        if (!m_launcher->isReady() && m_launcher->takeOutput(bytes) == ShellLauncher::Event::Ready) {
            m_readyTimer.stop();
            emit stateChanged(ConnectState::Running, m_node.endpoint);
            emit shellStarted(m_launcher->privilege());
            flushInput();
        }
        if (!bytes.isEmpty()) {
            emit output(bytes);
        }
    } else if (got == 0 && m_output >= 0) {
        m_reader.reset();
        ::close(std::exchange(m_output, -1));
        finishIfExited();
    }
}

void LocalTransport::readStderr()
{
    if (m_process == nullptr) {
        return;
    }
    const QByteArray bytes = m_process->readAllStandardError();
    if (m_launcher->isReady()) {
        m_errors += bytes.left(kMaxKeptStderrBytes - m_errors.size());
    } else if (!bytes.isEmpty() && m_launcher->consumeStderr(bytes) == ShellLauncher::Event::PasswordWanted) {
        askPassword();
    }
}

void LocalTransport::askPassword()
{
    m_readyTimer.stop();
    SecretRequest request;
    request.node = m_node.id;
    request.hop = m_node.endpoint;
    request.kind = SecretKind::SudoPassword;
    request.identity = localAccount() + QStringLiteral("@localhost");
    request.prompts = {SecretPrompt()};
    request.attempt = ++m_attempts;
    request.number = ++m_question;
    const auto answer = [self = QPointer(this), number = request.number](const SecretAnswer &secrets) {
        if (self) {
            secrets ? self->submitPassword(number, *secrets) : self->continueWithoutSudo(number);
        }
    };
    askOrRefuse(authPrompter(), SecretQuestion{request, answer});
}

void LocalTransport::submitPassword(quint64 number, const QVector<Secret> &answers)
{
    if (m_process != nullptr && number == m_question && !m_launcher->isReady() && !answers.isEmpty()) {
        const Secret line(answers.first().reveal() + '\n');
        m_process->write(line.reveal());
        m_readyTimer.start();
    }
}

void LocalTransport::continueWithoutSudo(quint64 number)
{
    if (m_process != nullptr && number == m_question && !m_launcher->isReady()) {
        const QByteArray input = m_input;
        const bool closed = m_inputClosed;
        dropShell();
        m_input = input;
        m_inputClosed = closed;
        launch(ShellPrivileges::Account);
    }
}

void LocalTransport::write(const QByteArray &bytes)
{
    m_input += bytes;
    flushInput();
}

void LocalTransport::closeInput()
{
    m_inputClosed = true;
    flushInput();
}

void LocalTransport::flushInput()
{
    // No script data may reach sudo while it reads a password.
    if (m_process == nullptr || !m_launcher->isReady()) {
        return;
    }
    if (!m_input.isEmpty()) {
        m_process->write(std::exchange(m_input, {}));
    }
    if (m_inputClosed) {
        m_process->closeWriteChannel();
    }
}

void LocalTransport::setReadingPaused(bool paused)
{
    m_paused = paused;
    if (m_reader) {
        m_reader->setEnabled(!paused);
    }
}

void LocalTransport::finishIfExited()
{
    if (!m_exited || m_process == nullptr || m_output >= 0) {
        return;
    }
    if (!m_launcher->isReady()) {
        fail(m_launcher->failureLayer(), m_launcher->failureDetail());
        return;
    }
    ShellEnd end;
    const bool crashed = m_process->exitStatus() == QProcess::CrashExit;
    end.exitCode = crashed ? -1 : m_process->exitCode();
    end.signal = crashed ? signalName(m_process->exitCode()) : QString();
    end.errorOutput = m_errors;
    dropShell();
    emit stateChanged(ConnectState::Opened, m_node.endpoint);
    emit shellEnded(end);
}

void LocalTransport::fail(ConnectLayer layer, const QString &detail)
{
    ConnectFailure failure = failureOf(layer, detail);
    failure.hop = m_node.endpoint;
    dropShell();
    m_opened = false;
    emit stateChanged(ConnectState::Failed, m_node.endpoint);
    emit failed(failure);
}

void LocalTransport::close()
{
    dropShell();
    m_opened = false;
    emit stateChanged(ConnectState::Closed, m_node.endpoint);
    emit closed();
}

// Let the process exit on its own: it cannot be killed if it runs as root, and waiting would block.
void LocalTransport::dropShell()
{
    m_readyTimer.stop();
    m_reader.reset();
    if (m_output >= 0) {
        ::close(std::exchange(m_output, -1));
    }
    m_input.clear();
    m_inputClosed = false;
    QProcess *process = std::exchange(m_process, nullptr);
    if (process == nullptr) {
        return;
    }
    process->disconnect(this);
    if (process->state() == QProcess::NotRunning) {
        process->deleteLater();
        return;
    }
    connect(process, &QProcess::finished, process, &QObject::deleteLater);
    process->closeWriteChannel();
    if (process->processId() > 0) {
        ::kill(-static_cast<pid_t>(process->processId()), SIGKILL);
    }
}

} // namespace gordian
