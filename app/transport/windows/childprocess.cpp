// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Windows processes need pipes, which WSAPoll() cannot poll: one thread per stream relays data to or from a
// socket, and exits when either side closes.

#include "transport/childprocess.h"

#include "transport/sockets.h"

#include <QDir>
#include <QMutex>
#include <QRegularExpression>
#include <QStandardPaths>

#include <windows.h>

#include <thread>
#include <utility>

namespace gordian {

namespace {

/// Closed by the last thread that uses it.
using SharedSocket = std::shared_ptr<const int>;

SharedSocket shared(int socket)
{
    makeBlocking(socket);
    return {new int(socket), [](const int *last) {
                closeSocket(*last);
                delete last;
            }};
}

void pumpToProgram(const SharedSocket &socket, HANDLE pipe)
{
    std::array<char, 32 * 1024> bytes = {};
    DWORD written = 0;
    for (qsizetype got = 0; (got = receiveSome(*socket, bytes)) > 0
         && ::WriteFile(pipe, bytes.data(), DWORD(got), &written, nullptr) != 0;) { }
    ::CloseHandle(pipe);
}

void pumpFromProgram(const SharedSocket &socket, HANDLE pipe)
{
    std::array<char, 32 * 1024> bytes = {};
    for (DWORD got = 0; ::ReadFile(pipe, bytes.data(), DWORD(bytes.size()), &got, nullptr) != 0
         && (sendSome(*socket, {bytes.data(), qsizetype(got)}) >= 0 || wouldBlock());) { }
    stopSending(*socket);
    ::CloseHandle(pipe);
}

/// Connects `socket` to a new pipe. Returns the child's end.
HANDLE pipeOf(const SharedSocket &socket, bool isInput)
{
    HANDLE reading = nullptr;
    HANDLE writing = nullptr;
    ::CreatePipe(&reading, &writing, nullptr, 0);
    std::thread(isInput ? pumpToProgram : pumpFromProgram, socket, isInput ? writing : reading).detach();
    const HANDLE theirs = isInput ? reading : writing;
    ::SetHandleInformation(theirs, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
    return theirs;
}

/// Quotes a word for CommandLineToArgvW().
QString quoted(QString word)
{
    static const QRegularExpression beforeQuote(QStringLiteral(R"re((\\*)")re"));
    static const QRegularExpression atEnd(QStringLiteral(R"((\\+)$)"));
    return u'"'
        + word.replace(beforeQuote, QStringLiteral(R"(\1\1\")")).replace(atEnd, QStringLiteral(R"(\1\1)"))
        + u'"';
}

struct Started {
    HANDLE process = nullptr;
    HANDLE job = nullptr;
};

Started spawn(const QString &commandLine, const std::array<SharedSocket, 3> &streams)
{
    // Concurrent children would inherit pipes and prevent EOF.
    static QMutex starting;
    const QMutexLocker alone(&starting);
    STARTUPINFOW start = {};
    start.cb = sizeof start;
    start.dwFlags = STARTF_USESTDHANDLES;
    start.hStdInput = pipeOf(streams[0], true);
    start.hStdOutput = pipeOf(streams[1], false);
    start.hStdError = pipeOf(streams[2], false);
    std::wstring line = commandLine.toStdWString();
    PROCESS_INFORMATION result = {};
    const DWORD flags = CREATE_SUSPENDED | (::GetConsoleWindow() == nullptr ? CREATE_NO_WINDOW : 0);
    const bool isStarted = ::CreateProcessW(nullptr, line.data(), nullptr, nullptr, TRUE, flags, nullptr,
                                            nullptr, &start, &result)
        != 0;
    for (const HANDLE theirs : {start.hStdInput, start.hStdOutput, start.hStdError}) {
        ::CloseHandle(theirs);
    }
    if (!isStarted) {
        return {};
    }
    const HANDLE job = ::CreateJobObjectW(nullptr, nullptr);
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    ::SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    ::AssignProcessToJobObject(job, result.hProcess);
    ::ResumeThread(result.hThread);
    ::CloseHandle(result.hThread);
    return {result.hProcess, job};
}

/// A new pair: `ours` gets one end.
SharedSocket pairedWith(int &ours)
{
    const auto ends = socketPair().value_or(std::array{-1, -1});
    ours = ends[0];
    return shared(ends[1]);
}

} // namespace

// Uses our environment.
std::unique_ptr<ChildProcess> ChildProcess::start(const ProgramCall &call)
{
    const QString program =
        QStandardPaths::findExecutable(call.program); // Windows would search the current directory first
    if (program.isEmpty()) {
        return nullptr;
    }
    QString line = quoted(QDir::toNativeSeparators(program));
    for (const QString &word : call.arguments) {
        line += u' ' + quoted(word);
    }
    std::unique_ptr<ChildProcess> child(new ChildProcess);
    const Started started =
        spawn(line, {pairedWith(child->m_input), pairedWith(child->m_output), pairedWith(child->m_errors)});
    child->m_process = reinterpret_cast<qintptr>(started.process);
    child->m_group = reinterpret_cast<qintptr>(started.job);
    return started.process != nullptr ? std::move(child) : nullptr;
}

// Without a shell, as Microsoft's ssh does.
std::unique_ptr<ChildProcess> ChildProcess::startOn(int socket, const QString &commandLine)
{
    static const QRegularExpression first(QStringLiteral(R"re(^(?|"([^"]+)"|(\S+)))re"));
    const SharedSocket both = shared(socket);
    const auto named = first.match(commandLine);
    const QString program = QStandardPaths::findExecutable(QDir::fromNativeSeparators(named.captured(1)));
    if (program.isEmpty()) {
        return nullptr;
    }
    const QString line = quoted(QDir::toNativeSeparators(program)) + commandLine.mid(named.capturedEnd());
    std::unique_ptr<ChildProcess> child(new ChildProcess);
    const SharedSocket errors = pairedWith(child->m_errors);
    // stderr is read only after a failure: overflow is dropped so that the child does not block.
    u_long isNonBlocking = 1;
    ::ioctlsocket(SOCKET(*errors), long(FIONBIO), &isNonBlocking);
    const Started started = spawn(line, {both, both, errors});
    child->m_process = reinterpret_cast<qintptr>(started.process);
    child->m_group = reinterpret_cast<qintptr>(started.job);
    return started.process != nullptr ? std::move(child) : nullptr;
}

ChildProcess::~ChildProcess()
{
    closeInput();
    closeOutput();
    closeStderr();
    if (m_process > 0) {
        ::CloseHandle(reinterpret_cast<HANDLE>(m_group));
        ::CloseHandle(reinterpret_cast<HANDLE>(m_process));
    }
}

void ChildProcess::closeOnce(int &descriptor)
{
    closeSocket(std::exchange(descriptor, -1));
}

std::optional<int> ChildProcess::exitCode()
{
    const auto process = reinterpret_cast<HANDLE>(m_process);
    if (DWORD code = 0; !m_exitCode && ::WaitForSingleObject(process, 0) == WAIT_OBJECT_0
        && ::GetExitCodeProcess(process, &code) != 0) {
        m_exitCode = int(code);
    }
    return m_exitCode;
}

} // namespace gordian
