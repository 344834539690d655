// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The result of evaluating facts: healthy, unhealthy or unknown. A plain value, any thread.

#include "core/basis.h"
#include "core/text/localizedtext.h"

#include <QVector>

namespace gordian {

enum class Health { Healthy, Degraded, Failed, Blocked, Unknown };

/// Why a result is unknown. A failed probe never implies a failed target.
enum class UnknownReason {
    None,
    NotCollected,
    NotPermitted,
    CommandMissing,
    TimedOut,
    NotApplicable,
    Unparsable,
    NodeNotReached,
    UntrustedPath, ///< root would open a path writable by another account
    ParseTimedOut, ///< output was collected; parsing it timed out
    OutputTooLarge, ///< the output exceeds the per-node limit
    LimitReached, ///< the output was capped, or the probe read only part of a list
    CommandFailed ///< a command within the probe failed or timed out
};

/// Human-readable evidence: its location and the exact lines.
struct Evidence {
    SourceRef source;
    QString command; ///< source command
    QStringList lines; ///< decoded, still untrusted; at most 12, each at most 2,000 characters
    QDateTime time; ///< of the line on the node's clock, where it has one
    int occurrences = 1; ///< count of lines of this kind
    Basis basis = Basis::Observed;
    friend bool operator==(const Evidence &, const Evidence &) = default;
};

struct Finding {
    QString id; ///< check ID
    QString node; ///< empty: the cluster
    QString component;
    Health health = Health::Unknown;
    UnknownReason reason = UnknownReason::None; ///< set when health is Unknown
    LocalizedText title; ///< what was checked
    LocalizedText says; ///< what was found
    QVector<Evidence> evidence;
    friend bool operator==(const Finding &, const Finding &) = default;
};

/// "node/check": how causes refer to findings.
inline QString findingKey(const Finding &finding)
{
    return finding.node + u'/' + finding.id;
}

} // namespace gordian
