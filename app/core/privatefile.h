// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Files with cluster data: readable only by their owner, and replaced atomically, even if the process is
// killed. Also size-limited reads of arbitrary files. Plain functions, any thread.

#include "core/result.h"

#include <QByteArray>
#include <QFileDevice>
#include <QString>

class QIODevice;

namespace gordian {

inline constexpr QFileDevice::Permissions kOwnerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;

/// Which existing files a new file may overwrite.
enum class OverwritePolicy {
    GordianFilesOnly, ///< only Gordian's files; the user was not asked about others
    Anything ///< the user chose this exact file and confirmed
};

/// Another account's file or link is there, unless the directory is that account's alone (sudo in a home).
/// Linux blocks these only in sticky directories, via fs.protected_symlinks and fs.protected_regular.
bool isOwnedByOtherUser(const QString &path);

/// Creates an empty file readable only by its owner. Errors: FileNotWritable, also if it exists.
Result<void> makePrivateFile(const QString &path);
/// Atomically replaces `path` with the file `made`.
Result<void> replaceAtomically(const QString &result, const QString &path);
/// Copies a file that is about to be replaced to a free name in its directory, and returns that name:
/// "a.kept-1.md" for "a.md". Errors: FileNotWritable.
Result<QString> keepBeside(const QString &path);

/// Reads the rest of `source`; TooLarge beyond `most` bytes. Pipes and devices have no size to query.
Result<QByteArray> readAtMost(QIODevice &source, qint64 most);

/// A limit was reached; `bound` is a key in report/phrases.cpp. Both appear in the user's message.
Error tooLarge(const QString &path, const QString &bound, qint64 most);

} // namespace gordian
