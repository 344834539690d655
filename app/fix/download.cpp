// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/download.h"

#include "core/system.h"

namespace gordian {

namespace {
constexpr int kDownloadCallSeconds = 300;
}

Download::Download(NodeShell &shell, const QString &run, const QString &path, Done done, QObject *parent)
    : QObject(parent),
      m_shell(shell),
      m_run(run.toLatin1()),
      m_path(path),
      m_done(std::move(done)),
      m_file(path + QStringLiteral(".part-XXXXXX"))
{
    m_shell.ask(this, "gr_download", {m_run}, kDownloadCallSeconds,
                [this](const AgentReply &reply) { begin(reply); });
}

void Download::begin(const AgentReply &reply)
{
    const QByteArrayList lines = reply.output.split('\n');
    m_remaining = lines.value(0).toLongLong();
    m_expectedHash = lines.value(1);
    m_modified = QDateTime::fromSecsSinceEpoch(lines.value(2).toLongLong());
    if (QFile existing(m_path); existing.open(QIODevice::ReadOnly)) {
        m_hash.addData(&existing);
        m_done(m_hash.result().toHex() == m_expectedHash ? QString()
                                                         : m_path + QStringLiteral(": file exists"));
    } else if (m_file.open()) {
        fetch(0);
    } else {
        m_done(m_path + QStringLiteral(": ") + m_file.errorString());
    }
}

void Download::fetch(int block)
{
    m_shell.ask(this, "gr_download", {m_run, QByteArray::number(block)}, kDownloadCallSeconds,
                [this, block](const AgentReply &reply) {
                    const QByteArray bytes = QByteArray::fromBase64(reply.output);
                    m_hash.addData(bytes);
                    m_remaining -= bytes.size();
                    const bool isWritten = m_file.write(bytes) == bytes.size() && m_file.flush();
                    if (isWritten && m_remaining > 0 && !bytes.isEmpty()) {
                        fetch(block + 1);
                    } else if (isWritten && m_hash.result().toHex() != m_expectedHash) {
                        m_done(QStringLiteral("SHA-256 mismatch"));
                    } else if (isWritten && keep()) {
                        m_done({});
                    } else {
                        m_done(m_path + QStringLiteral(": ") + m_file.errorString());
                    }
                });
}

bool Download::keep()
{
    // The time says how old a backup is. A file system that cannot set it must not lose the copy.
    m_file.setFileTime(m_modified, QFile::FileModificationTime);
    const bool isKept = syncFile(m_file) && m_file.rename(m_path);
    m_file.setAutoRemove(!isKept);
    return isKept;
}

} // namespace gordian
