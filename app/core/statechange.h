// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// How an object differs from a reference, and what that has to do with the current failures (ADR 36). Every
// string can come from a node, and is untrusted. Plain values, any thread.

#include "core/fault.h"
#include "core/finding.h"

#include <QDateTime>

namespace gordian {

/// The value of an object that only exists or does not, and that of a file that cannot be parsed.
inline constexpr QLatin1String kPresent("present");
inline constexpr QLatin1String kInvalid("invalid");
/// That of a file of which only the time of its last change is known.
inline constexpr QLatin1String kModified("modified");

struct ObjectChange {
    ObjectRef object;
    QString label; ///< "kubelet maxPods"; an identifier, never translated
    QString before; ///< empty: not set
    QString after; ///< empty: not set
    QStringList nodes; ///< names; none for an API object
    QString item = {}; ///< StateItem::id

    /// The file or API object that it is about, if any.
    QString file() const
    {
        return object.kind == ObjectKind::File || object.kind == ObjectKind::ApiObject ? object.name
                                                                                       : object.in;
    }
};

/// Where `before` comes from.
enum class ChangeReference {
    Baseline,
    Revision, ///< the one of a workload that still has ready pods, while the current one has none
    Peers, ///< healthy nodes, which all agree
    Copy, ///< what a package manager, kubeadm or an operator kept of a file, or a log of its value
    NextBoot, ///< `before` runs now, and the next boot loads `after`
    Defaults, ///< those of the installer, for a file that was modified lately; `before` may be a glob
    Timestamp, ///< nowhere: only the time of the file shows that it was modified
};

/// In the order of display.
enum class Relevance {
    Cause, ///< a stated cause lists it
    Related, ///< something that fails depends on it
    Pending, ///< its reader has not restarted since
    Unrelated,
    RuledOut, ///< reverting it did not help
    Expected, ///< according to the operator, or part of an upgrade
    Effect, ///< failures bring it about
    Routine, ///< it happens in healthy clusters all the time
};

enum class RevertObstacle {
    None,
    NotSuspected, ///< only the change that a cause lists is offered
    Irreversible, ///< data, credentials and versions
    Protected, ///< a security or storage setting, unless the baseline has it and it is suspected by itself
    NoContent, ///< the earlier content was not kept or has secrets, or other changes cannot be told from it
    NoFix,
    OwnFix, ///< one of Gordian's fixes made it, to repair something else
};

/// One change on one node.
struct AssessedChange : ObjectChange {
    QString id; ///< the same as long as the node, the object and the new value are
    QString node; ///< Node::id; empty: an API object
    ChangeReference reference = ChangeReference::Baseline;
    QString referenceName; ///< the revision, the peers, or where the copy is
    QString referenceText; ///< of file(); may be empty
    QString currentText;
    SourceRef source; ///< null if the object is gone
    Relevance relevance = Relevance::Unrelated;
    QString reader; ///< the component that depends on it; may be empty
    QDateTime modified; ///< of file(), UTC; invalid if unknown
    QDateTime tookEffect; ///< the latest start of a reader that reads it only then; invalid if unknown
    Evidence citation; ///< a new error that names it; without lines if there is none
    QStringList unchangedOn; ///< names of the healthy nodes that still have `before`
    RevertObstacle obstacle = RevertObstacle::NotSuspected;
    QString fixRun; ///< the ID of the fix run with which Gordian made it; empty if someone else did
    QString fix; ///< the ID of that fix
    bool hasPassedCheck = false; ///< it was in effect at a healthy check

    /// This very object is known to have worked with `before`.
    bool isSinceWorking() const
    {
        return reference == ChangeReference::Baseline || reference == ChangeReference::Revision;
    }
};

/// A new flag often comes with a volume and a mount for its file, which are no settings of their own.
inline bool isVolumeChange(const AssessedChange *change)
{
    return change->object.name.contains(u".volume");
}

/// With more differing settings than this, a file was not edited, but replaced.
inline constexpr qsizetype kMaxEditedSettings = 12;

struct ChangeAssessment {
    QVector<AssessedChange> all; ///< by relevance
    int omitted = 0; ///< the least relevant ones, of very many
    QDateTime baselineTime; ///< invalid: no node or object could be compared with a baseline
    bool isLastHealthy = false;
    int comparedValues = 0; ///< with the baseline
    QStringList notCompared; ///< with the baseline: "w1", "w1 iptables-rules", "deployments"
};

} // namespace gordian
