// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The last minutes of a log, record by record. Refers to the FactStore's readings; one thread.

#include "diagnose/facts/factstore.h"
#include "match/logrecord.h"

#include <optional>

namespace gordian {

struct TailLine {
    SourceRef source;
    QByteArrayView text;
    std::optional<qint64> time; ///< UTC ms on the node's clock
    LogRecord record;
};

/// Oldest first, without traces. Lines a signature marks as noise get severity Info.
using LogTail = QVector<TailLine>;

/// One per non-empty section, most recently written first.
QVector<LogTail> tailsOf(const FactStore &facts, const ParsedArtifact &reading,
                         TenantText tenantText = TenantText::Excluded);
/// For non-log output: all lines, up to a few thousand, each as its own message.
LogTail plainLinesOf(const FactStore &facts, const ParsedArtifact &reading,
                     TenantText tenantText = TenantText::Excluded);
std::optional<qint64> newestIn(const LogTail &tail);
/// The error is not recent, and its pod has become ready or was deleted. `time`: UTC ms on the node's clock.
bool isAboutRecoveredPod(const FactStore &facts, const QString &node, QByteArrayView line,
                         std::optional<qint64> time);

/// A signature marks the line (1-based) as harmless.
bool isNoise(const FactStore &facts, const ParsedArtifact &reading, int line);

/// Pasted lines not recognized as the kubelet's that come from the distribution service running it.
LogTail pastedServiceLog(const FactStore &facts, const QString &node);

} // namespace gordian
