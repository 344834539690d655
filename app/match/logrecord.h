// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One line of a log taken apart, whichever library wrote it: klog, logfmt, zap, capnslog, Calico's and
// CoreDNS's, behind the prefix of journald or the CRI; and an event as kubectl prints it. Pure; any thread;
// lines are hostile.

#include <QByteArrayView>
#include <QString>

namespace gordian {

struct LogRecord {
    enum class Severity {
        Trace, ///< no statement: a stack, a list of flags, an empty line
        Info,
        Warning,
        Bare, ///< in none of the forms: what a program prints before it has a log, or on its way out
        Error,
        Fatal ///< its program ends with it
    };
    Severity severity = Severity::Trace;
    QString program; ///< as the journal names it; else empty
    QString message; ///< "what failed: why", without time, place and escapes; empty for Trace and Info
    bool isEvent = false; ///< then the message begins with the event's reason
    int repeats = 1; ///< how often an event says it was seen
};

LogRecord logRecord(QByteArrayView line);

/// Short enough for a sentence. Go's errors grow at the front: the reason is at the end.
QString gistOf(QString message);

} // namespace gordian
