// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A recorded node, unpacked and ready to probe: its files, its command outputs, and an environment that
// limits a shell to them. The format is described in resources/demo/README.md. Owns and removes a private
// directory. Create and destroy on one thread; other calls work from any.

#include "core/result.h"
#include "core/workdirectory.h"

#include <QDateTime>
#include <QHash>
#include <QMutex>
#include <QProcessEnvironment>
#include <QStringList>

#include <memory>

namespace gordian {

class Recording {
public:
    /// Gordian's original use case.
    static QString builtIn();

    /// `source` is a directory or a resource. Timestamps are shifted as if recorded at `now`.
    static Result<std::unique_ptr<Recording>> unpack(const QString &source, const QDateTime &now);

    /// Shifts the recording to `now` and selects the scene, broken or fixed, based on the actions applied to
    /// it. File edits are kept.
    Result<void> bringUpToDate(const QDateTime &now);

    const QString &host() const { return m_host; }
    QString directory() const { return m_directory.path(); }
    QString root() const { return m_directory.filePath(QStringLiteral("files")); }
    /// Makes a shell see the recorded node instead of this machine.
    QProcessEnvironment environment() const;
    /// Commands missing from the recording, as typed.
    QStringList unanswered() const;

private:
    Recording() = default;
    Result<void> fill(const QString &source, const QDateTime &now);
    bool isFixApplied() const;
    /// The source of each scene file, by its path in the directory.
    QHash<QString, QString> scene() const;
    Result<void> lay(const QDateTime &now);
    Result<void> installFile(const QString &place, const QString &source);
    void makeDirectories();
    Result<void> makeSockets();
    Result<void> embedCertificates();
    Result<void> linkPrograms();

    WorkDirectory m_directory;
    QString m_source;
    QString m_fixedBy;
    QStringList m_goneWhenFixed;
    QStringList m_directories;
    QStringList m_programs;
    QStringList m_sockets;
    QString m_host;
    QDateTime m_recordedAt;
    QMutex m_installMutex; ///< guards what follows
    qint64 m_shift = 0;
    bool m_showsFixed = false;
    QHash<QString, QString> m_installedFiles; ///< the current scene
};

} // namespace gordian
