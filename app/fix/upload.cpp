// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/upload.h"

#include "core/untrustedfile.h"

#include <QDateTime>

namespace gordian {

namespace {
constexpr int kUploadCallSeconds = 300;
constexpr qint64 kUploadBlockBytes = 512 * 1024;
} // namespace

Upload::Upload(NodeShell &shell, const QString &run, const QString &path, Done done, QObject *parent)
    : QObject(parent),
      m_shell(shell),
      m_run(run.toLatin1()),
      m_done(std::move(done)),
      m_file(path)
{
    if (openForReading(m_file)) {
        ask("gr_upload_begin", {QByteArray::number(m_file.size() / 1024)}, [this] { sendBlock(); });
    } else {
        m_done(path + QStringLiteral(": ") + m_file.errorString());
    }
}

void Upload::ask(const QByteArray &function, const QByteArrayList &arguments,
                 const std::function<void()> &next)
{
    m_shell.ask(this, function, QByteArrayList{m_run} + arguments, kUploadCallSeconds,
                [this, next](const AgentReply &reply) {
                    constexpr qsizetype kMaxReason = 300;
                    const QString reason = QString::fromUtf8(reply.output.right(kMaxReason)).trimmed();
                    if (reply.exitCode == 0) {
                        next();
                    } else {
                        m_done(reason.isEmpty() ? QStringLiteral("exit code %1").arg(reply.exitCode)
                                                : reason);
                    }
                });
}

void Upload::sendBlock()
{
    const QByteArray block = m_file.read(kUploadBlockBytes);
    m_hash.addData(block);
    if (m_file.error() != QFile::NoError) {
        m_done(m_file.fileName() + QStringLiteral(": ") + m_file.errorString());
    } else if (!block.isEmpty()) {
        ask("gr_upload", {block.toBase64()}, [this] { sendBlock(); });
    } else {
        const qint64 modified = m_file.fileTime(QFile::FileModificationTime).toSecsSinceEpoch();
        ask("gr_upload_end", {m_hash.result().toHex(), QByteArray::number(modified)}, [this] { m_done({}); });
    }
}

} // namespace gordian
