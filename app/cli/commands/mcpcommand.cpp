// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/commands/mcpcommand.h"

#include "assistant/mcpserver.h"
#include "core/system.h"
#include "session/filereading.h"

#include <QMutex>
#include <QSemaphore>

#include <cerrno>
#include <cstdio>
#include <thread>
#include <unistd.h>

namespace gordian {

namespace {

/// Only a blocking read works for pipes on every platform. It cannot be interrupted, so its thread is
/// detached.
void forwardStandardInput(McpServer *server)
{
    struct Link {
        QMutex mutex;
        QSemaphore consumed;
        bool isOpen = true;
    };
    const auto link = std::make_shared<Link>();
    QObject::connect(server, &QObject::destroyed, [link] {
        const QMutexLocker lock(&link->mutex);
        link->isOpen = false;
    });
    std::thread([link, server] {
        constexpr int kBlockBytes = 65536;
        for (bool isAtEnd = false; !isAtEnd;) {
            QByteArray bytes(kBlockBytes, Qt::Uninitialized);
            const auto count = ::read(STDIN_FILENO, bytes.data(), kBlockBytes);
            if (count < 0 && (errno == EINTR || errno == EAGAIN)) {
                awaitInput(STDIN_FILENO, -1);
                continue;
            }
            isAtEnd = count <= 0;
            bytes.truncate(isAtEnd ? 0 : count);
            if (const QMutexLocker lock(&link->mutex); link->isOpen) {
                QMetaObject::invokeMethod(server, [link, server, bytes] {
                    server->receive(bytes);
                    link->consumed.release();
                });
            }
            link->consumed.acquire();
        }
    }).detach();
}

} // namespace

Result<ToolAccess> openForAssistant(const Arguments &arguments, const QVector<Node> &nodes,
                                    Investigation &investigation, const Questions &questions)
{
    const ToolAccess access{arguments.sourceFiles.isEmpty(),
                            questions.collectOptions(),
                            arguments.auditLog.isEmpty() ? defaultAuditLog() : arguments.auditLog,
                            {},
                            ApplicationData(arguments.outputs.sharesApplicationData)};
    if (access.mayConnect) {
        investigation.addNodes(nodes);
        return access;
    }
    return caseFromFiles(arguments.sourceFiles, investigation.knowledge())
        .and_then([&](const Case &opened) {
            investigation.resume(opened);
            return arguments.outputs.caseFile.isEmpty() ? Result<void>()
                                                        : investigation.saveAs(arguments.outputs.caseFile);
        })
        .transform([&] { return access; });
}

void McpCommand::start(const QVector<Node> &nodes)
{
    const auto access = openForAssistant(m_arguments, nodes, m_investigation, m_questions);
    if (!access) {
        m_terminal.say(m_phrases.error(access.error()));
        emit finished(ExitCode::UsageOrInternal);
        return;
    }
    auto *server = new McpServer(*new Toolbox(m_investigation, *access, this), this);
    connect(server, &McpServer::closed, this, &McpCommand::interrupt);
    connect(server, &McpServer::sent, this, [this](const QByteArray &line) {
        if (std::fwrite(line.constData(), size_t(line.size()), 1, stdout) != 1 || std::fflush(stdout) != 0) {
            emit finished(ExitCode::UsageOrInternal);
        }
    });
    forwardStandardInput(server);
}

void McpCommand::interrupt()
{
    m_investigation.cancel();
    emit finished(ExitCode::NoProblems);
}

} // namespace gordian
