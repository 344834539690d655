// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A guided recovery as a pack declares it: how to inspect the nodes, which role each gets, when to refuse,
// and the steps (ADR 30). Nodes are selected by the labels that their inspection prints:
// "etcd,!quorum,role=a|b". Plain values, any thread.

#include "core/fixing/fixfields.h"

namespace gordian {

struct RecoveryRole {
    QString id;
    QString selector;
    QStringList highest; ///< numeric labels that rank the candidates for the first role
    LocalizedText title;
};

struct RecoveryCheck {
    enum class Kind { Some, None, Several, Differs };
    Kind kind = Kind::Some;
    QString selector; ///< Differs: a label
    LocalizedText text;
    bool isWarning = false; ///< otherwise the plan is refused
};

struct RecoveryStep {
    QString selector;
    Action action; ///< a command
    QString receivesFrom; ///< selects the nodes whose $KEEP/outbox arrives as $KEEP/inbox.N
    bool isPastRollback = false; ///< it follows the point of no return
};

/// When a recovery is of use. In the order of the names in packrecoveries.cpp.
enum class RecoveryPurpose {
    Failure, ///< only while something fails
    Renewal, ///< also before certificates expire
    Backup,
    Download, ///< of the snapshot in kSnapshotOption
    Upload,
    Restore, ///< of the snapshot in kSnapshotOption
    Routine,
};

struct RecoveryRule {
    QString id;
    int order = 0;
    RecoveryPurpose purpose = RecoveryPurpose::Failure;
    LocalizedText notNeeded; ///< for a failure: why a healthy cluster has no use for it
    LocalizedText title;
    LocalizedText effect;
    LocalizedText pointOfNoReturn; ///< why a rollback is impossible from there on; empty: there is none
    QString script; ///< shell functions that all its commands can call
    QStringList inspections; ///< read-only commands; each can use the labels of the earlier ones
    QVector<FixOption> options;
    QVector<RecoveryRole> roles; ///< the first goes to one node, the primary
    QVector<RecoveryCheck> checks;
    QVector<RecoveryStep> steps;
    Verification verification; ///< runs on the primary
};

/// It makes or copies a backup, and leaves the cluster as it is.
inline bool onlyCopies(const RecoveryRule &rule)
{
    using enum RecoveryPurpose;
    return rule.purpose == Backup || rule.purpose == Download || rule.purpose == Upload;
}

/// Its title, effect and risk, without actions.
inline Fix summaryOf(const RecoveryRule &rule)
{
    Fix fix;
    fix.id = rule.id;
    fix.title = rule.title;
    fix.effect = rule.effect;
    fix.risk = rule.pointOfNoReturn.isEmpty() ? FixRisk::Low : FixRisk::High;
    return fix;
}

/// The option that names a workstation file for the primary's $KEEP/download.
inline constexpr QLatin1String kDownloadOption("download");
/// The option that names a workstation file, which the primary gets as $KEEP/upload before the first step.
inline constexpr QLatin1String kUploadOption("upload");

/// The option that names a snapshot file on a node.
inline constexpr QLatin1String kSnapshotOption("snapshot");
/// The option that names the etcd member whose file that is.
inline constexpr QLatin1String kSnapshotNodeOption("node");

/// A label with hosts that the node cannot reach, after its own. The workstation tries them too, and lists
/// those that answer in kAnsweredLabel.
inline constexpr QLatin1String kDialLabel("dial");
inline constexpr QLatin1String kAnsweredLabel("answered");

template <>
inline constexpr auto kFields<RecoveryRole> = recordfields::all(&RecoveryRole::id, &RecoveryRole::selector,
                                                                &RecoveryRole::highest, &RecoveryRole::title);

template <>
inline constexpr auto
    kFields<RecoveryCheck> = recordfields::all(&RecoveryCheck::kind, &RecoveryCheck::selector,
                                               &RecoveryCheck::text, &RecoveryCheck::isWarning);

template <>
inline constexpr auto
    kFields<RecoveryStep> = recordfields::all(&RecoveryStep::selector, &RecoveryStep::action,
                                              &RecoveryStep::receivesFrom, &RecoveryStep::isPastRollback);

template <>
inline constexpr auto kFields<RecoveryRule> = recordfields::all(
    &RecoveryRule::id, &RecoveryRule::order, &RecoveryRule::purpose, &RecoveryRule::notNeeded,
    &RecoveryRule::title, &RecoveryRule::effect, &RecoveryRule::pointOfNoReturn, &RecoveryRule::script,
    &RecoveryRule::inspections, &RecoveryRule::options, &RecoveryRule::roles, &RecoveryRule::checks,
    &RecoveryRule::steps, &RecoveryRule::verification);

} // namespace gordian
