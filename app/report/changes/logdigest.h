// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The end of a log with one row for each kind of message (state/messages.h). Pure; any thread. All text is
// untrusted.

#include "core/artifact.h"
#include "core/finding.h"

#include <QSet>

#include <optional>

namespace gordian {

/// Whether a healthy reference logs the same kind of message.
enum class Novelty { Unknown, New, AlsoWhenHealthy };

struct DigestRow {
    QString time; ///< of its last line, as the log has it: "14:12:02"; may be empty
    QChar level; ///< I, W, E or F, as in klog; a space if the line has none
    QString message; ///< of its last line
    int count = 0;
    Novelty novelty = Novelty::Unknown;
    SourceRef source;

    /// A warning or worse that is not known to be harmless.
    bool isNotable() const { return level != u'I' && novelty != Novelty::AlsoWhenHealthy; }
};

/// At most `limit` rows, the oldest first. Notable rows are kept before later ones. `healthy` has the kinds
/// of messages of the reference, if there is one.
QVector<DigestRow> digestOf(const Artifact &log, const std::optional<QSet<QString>> &healthy,
                            qsizetype limit);

/// The kinds of messages in the part of `log` that digestOf() reads.
QSet<QString> messageKindsIn(const Artifact &log);

} // namespace gordian
