// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Copies a file from the workstation to $KEEP/upload of a recovery, with its modification time. It appears
// there only once its checksum matches. Owned by its parent; on its thread; the shell outlives it.

#include "fix/nodeshell.h"

#include <QCryptographicHash>
#include <QFile>

namespace gordian {

class Upload : public QObject {
public:
    /// Gets the reason of a failure, or an empty text. Not called if the shell is lost.
    using Done = std::function<void(const QString &error)>;

    /// Starts at once, from the beginning of the file. Fails early if it would nearly fill the node's disk.
    Upload(NodeShell &shell, const QString &run, const QString &path, Done done, QObject *parent);

private:
    void ask(const QByteArray &function, const QByteArrayList &arguments, const std::function<void()> &next);
    void sendBlock();

    NodeShell &m_shell;
    QByteArray m_run;
    Done m_done;
    QFile m_file;
    QCryptographicHash m_hash{QCryptographicHash::Sha256};
};

} // namespace gordian
