// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One entry in the history of a saved cluster. Its texts are kept in every language, and contain untrusted
// node output. Plain values and pure functions; any thread.

#include "core/clustersnapshot.h"
#include "core/fixing/fixfields.h"
#include "report/phrases.h"
#include "report/report.h"

namespace gordian {

struct ClusterChange {
    LocalizedText subject; ///< "kubelet maxPods on w-2"
    LocalizedText detail; ///< "110 → 250"

    friend bool operator==(const ClusterChange &, const ClusterChange &) = default;
};

/// Something that a scheduled check reports once.
struct CheckFinding {
    QString id; ///< "CAUSE@NODE" or "CHECK@NODE"; without a node for the cluster; with ":WORKLOAD" before it
    LocalizedText text;
    bool isOutage = false; ///< cannot be silenced

    friend bool operator==(const CheckFinding &, const CheckFinding &) = default;
};

/// The ID of the finding for missing data.
inline constexpr QLatin1String kNotCheckedFinding("not-checked");

struct ClusterCheck {
    ClusterSnapshot snapshot;
    Health health = Health::Unknown; ///< healthy only if every node was fully checked
    LocalizedText summary;
    LocalizedText detail;
    bool hasData = false; ///< at least one node was diagnosed
    bool isComplete = false;
    bool needsLogin = false; ///< the user must supply a secret, or approve a host key or a command
    bool isUnreachable = false; ///< every connection failed before login
    bool isFirst = true; ///< there was nothing to compare with
    QVector<ClusterChange> changes; ///< the first ones
    int changeCount = 0;
    QVector<CheckFinding> findings; ///< the first ones: causes, what they do not explain, and missing data
    QStringList checkedNodes; ///< their names, as in CheckFinding::id
    QStringList uncheckedNodes; ///< their IDs: a node that is not reached does not tell its name
};

template <>
inline constexpr auto kFields<CheckFinding> = recordfields::all(fieldOf("id", &CheckFinding::id),
                                                                fieldOf("text", &CheckFinding::text),
                                                                fieldOf("isOutage", &CheckFinding::isOutage));

template <>
inline constexpr auto kFields<ClusterChange> = recordfields::all(fieldOf("subject", &ClusterChange::subject),
                                                                 fieldOf("detail", &ClusterChange::detail));

template <>
inline constexpr auto kFields<ClusterCheck> = recordfields::all(
    fieldOf("snapshot", &ClusterCheck::snapshot), fieldOf("health", &ClusterCheck::health),
    fieldOf("summary", &ClusterCheck::summary), fieldOf("detail", &ClusterCheck::detail),
    fieldOf("hasData", &ClusterCheck::hasData), fieldOf("isComplete", &ClusterCheck::isComplete),
    fieldOf("needsLogin", &ClusterCheck::needsLogin),
    fieldOf<FieldForm::IfSet>("isUnreachable", &ClusterCheck::isUnreachable),
    fieldOf("isFirst", &ClusterCheck::isFirst), fieldOf("changes", &ClusterCheck::changes),
    fieldOf("changeCount", &ClusterCheck::changeCount),
    fieldOf<FieldForm::IfSet>("findings", &ClusterCheck::findings),
    fieldOf<FieldForm::IfSet>("checkedNodes", &ClusterCheck::checkedNodes),
    fieldOf<FieldForm::IfSet>("uncheckedNodes", &ClusterCheck::uncheckedNodes));

/// Without changes. `skipped`: nodes of the cluster that are not part of the case.
ClusterCheck clusterCheckOf(const ReportInput &input, const ClusterSnapshot &snapshot,
                            const QVector<Node> &skipped);
/// Takes the place of an entry that cannot be read, so that an older result does not pass for the latest.
ClusterCheck damagedCheck(const QDateTime &time);
QVector<ClusterChange> healthChanges(const ClusterCheck &before, const ClusterCheck &after);
ClusterChange describeSettingChange(const ObjectChange &change);
/// One line per change; without changes, one line that says whether there are none or they are unknown.
QStringList changeLines(const ClusterCheck &check, const Phrases &phrases);

} // namespace gordian
