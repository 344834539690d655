// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Quoting for a POSIX shell. Pure; any thread.

#include <QByteArray>
#include <QRegularExpression>
#include <QStringList>

namespace gordian {

/// One word in single quotes. NUL bytes are dropped, since no argument can hold one.
inline QByteArray shellQuoted(QByteArray bytes)
{
    return '\'' + bytes.replace('\0', QByteArray()).replace("'", "'\\''") + '\'';
}

inline QString shellQuoted(const QString &text)
{
    return QString::fromUtf8(shellQuoted(text.toUtf8()));
}

/// A command line in which only the words that need it are quoted.
inline QString shellLine(QStringList words)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w@%+=:,./~-]++\z)"));
    for (QString &word : words) {
        word = plain.match(word).hasMatch() ? word : shellQuoted(word);
    }
    return words.join(u' ');
}

} // namespace gordian
