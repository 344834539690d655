// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The result of a probe on a node, even a failed one. Immutable once collected; QByteArray shares its bytes,
// so copying an Artifact is cheap. A plain value, any thread. All of its content is untrusted.

#include "core/basis.h"

#include <QByteArray>
#include <QDateTime>
#include <QMap>
#include <QString>
#include <QVector>

namespace gordian {

enum class ArtifactState {
    Collected, ///< the command ran; its exit code may still be non-zero
    TimedOut, ///< killed on the node at its timeout; output is partial
    CommandMissing, ///< none of the binaries it needs is installed
    NotApplicable, ///< the node reports nothing to probe (no such unit, no such file)
    NotPermitted, ///< needs privileges that the session lacks
    NotCollected, ///< canceled, connection lost, or never run; `note` says which
};

/// A named part of an output: one file or container of a probe that covers several.
struct Section {
    QString name; ///< a path, a container; empty for the only part
    qsizetype offset = 0; ///< into Artifact::output
    qsizetype length = 0;
    friend bool operator==(const Section &, const Section &) = default;
};

/// Data that an output lacks although its probe ran to the end. The probe declares it with `incomplete`.
struct Omission {
    enum class Kind {
        Limit, ///< only part of a list was read
        Failure, ///< a command within the probe failed or timed out
    };
    Kind kind = Kind::Failure;
    QString what; ///< the list or command, such as "pods"; may be empty
    friend bool operator==(const Omission &, const Omission &) = default;
};

/// The `note` of an artifact that was not collected because another account can change a file root would have
/// opened; `errors` holds the path.
inline constexpr QLatin1String UntrustedPathNote("changeable");

struct Artifact {
    QString node;
    QString probe;
    QString command; ///< the exact command, as typed in a shell
    ArtifactState state = ArtifactState::NotCollected;
    QString note; ///< machine-readable reason: "cancelled", "link-lost", "no-unit", ...
    int exitCode = 0;
    qint64 milliseconds = 0; ///< on the node
    QDateTime collectedAt; ///< UTC, workstation's clock, when the frame was complete
    QByteArray output; ///< standard output, at most the probe's cap; bytes as the node sent them
    QByteArray errors; ///< standard error, at most 4 KiB
    qint64 outputBytes = 0; ///< how much the command printed before the cap (-1: not known)
    bool truncated = false;
    QVector<Section> sections; ///< in the order of the output; empty means one unnamed part
    QVector<Omission> omissions = {}; ///< see isWhole() in core/completeness.h
    QMap<int, Derivation> derivations = {}; ///< of a computed output, by line; never saved

    /// Adds an omission once. Their number and length are bounded; the first one is always kept.
    void addOmission(Omission::Kind kind, const QString &what);
    bool answered() const { return state == ArtifactState::Collected || state == ArtifactState::TimedOut; }
    QByteArray section(const QString &name) const;
    /// The 1-based number in `output` of the line that holds byte `offset`.
    int lineAt(qsizetype offset) const;
    /// Lines `first`..`last` (1-based, inclusive, clipped), without line ends.
    QVector<QByteArray> lines(int first, int last) const;
};

} // namespace gordian
