// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Text that somebody named or pipes in, read in blocks and within bounds: a stream need not end at all, and a
// file may say that it is a terabyte long. Used by one thread.

#include "core/foreignfile.h"
#include "core/result.h"

#include <QDeadlineTimer>
#include <QFile>

namespace gordian {

class TextSource {
public:
    /// "-" is standard input.
    explicit TextSource(const QString &path) : m_path(path), m_file(path) { }

    /// Errors: those of openForReading(), and TooLarge.
    Result<void> open();
    /// UTF-8; empty at the end. Errors: TooLarge where a stream goes on for too long.
    Result<QByteArray> next();
    /// All that next() would still give. Errors: TooLarge if that is more than any transcript.
    Result<QByteArray> rest();

private:
    bool waitForMore() const;
    QString name() const;

    QString m_path;
    QFile m_file; ///< has no name once it is open
    Utf8Text m_text;
    QDeadlineTimer m_end{QDeadlineTimer::Forever};
    qint64 m_read = 0;
    bool m_isStream = false;
};

} // namespace gordian
