// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Everything that was collected, as a list of logs, files and command outputs. Each collected byte is in
// exactly one source. Pure functions and plain values that share the case's bytes; any thread.

#include "report/summary/caseformatter.h"

namespace gordian::ui {

struct LogSource {
    enum class Kind { Log, File, Command, Stderr };

    Kind kind = Kind::Command;
    QString node;
    QString component; ///< empty if no pack defines the probe
    QString probe;
    QString nodeName; ///< safe to display, like the next two
    QString componentName;
    QString title;
    QByteArray output; ///< of the whole artifact, to which line numbers refer
    Section section; ///< this source's part of `output`

    SourceRef atLine(int line) const { return {node, probe, section.name, line, line}; }
    /// Where to start reading: the last line of a log, the top of anything else.
    SourceRef start() const;
};

/// By node, component and kind. Empty output is omitted.
QVector<LogSource> logSources(const CaseFormatter &formatter);

/// The index of the source that contains `location`, or -1.
int findLogSource(const QVector<LogSource> &sources, const SourceRef &location);

/// The log line that supports the leading cause, or else the log of its component, of a failed component or
/// of the main service. Null if there are no sources.
SourceRef mostRelevantLog(const QVector<LogSource> &sources, const ReportInput &input);

} // namespace gordian::ui
