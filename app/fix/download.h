// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Copies a recovery's file from a node to the workstation, with its modification time. The file is private,
// and appears only once its checksum matches. Owned by its parent; on its thread; the shell outlives it.

#include "fix/nodeshell.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QTemporaryFile>

namespace gordian {

class Download : public QObject {
public:
    /// Gets the reason of a failure, or an empty text. Not called if the shell is lost.
    using Done = std::function<void(const QString &error)>;

    /// Starts at once. Never overwrites `path`; an identical file there counts as success.
    Download(NodeShell &shell, const QString &run, const QString &path, Done done, QObject *parent);

private:
    void begin(const AgentReply &reply);
    void fetch(int block);
    bool keep();

    NodeShell &m_shell;
    QByteArray m_run;
    QString m_path;
    Done m_done;
    QTemporaryFile m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
    QByteArray m_expectedHash;
    QDateTime m_modified; ///< on the node
    qint64 m_remaining = 0; ///< bytes
};

} // namespace gordian
