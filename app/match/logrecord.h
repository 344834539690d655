// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses one log line: klog, logfmt, JSON, zap, capnslog, Calico or CoreDNS format, as journald or a runtime
// has it; or an event as kubectl prints it. Pure; any thread; lines are untrusted.

#include <QByteArrayView>
#include <QString>

namespace gordian {

struct LogRecord {
    enum class Severity {
        Trace, ///< no message: a stack trace, flag list or empty line
        Info,
        Warning,
        Bare, ///< no known format: printed before a process sets up logging, or as it exits
        Error,
        Fatal ///< the process then exits
    };
    Severity severity = Severity::Trace;
    QString program; ///< as the journal names it; else empty
    QString message; ///< "what failed: why", without time, source or escapes; empty for Trace
    bool isEvent = false; ///< then the message begins with the event's reason
    int repeats = 1; ///< the event's reported repeat count
};

/// Most lines are informational, and no rule reads those.
enum class InfoMessages { Skipped, Kept };

LogRecord logRecord(QByteArrayView line, InfoMessages info = InfoMessages::Skipped);

/// Short enough for a sentence. Go's errors grow at the front: the reason is at the end.
QString shortenMessage(QString message);

} // namespace gordian
