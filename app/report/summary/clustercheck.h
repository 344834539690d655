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
};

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
    fieldOf("changeCount", &ClusterCheck::changeCount));

/// Without changes. `skipped`: nodes of the cluster that are not part of the case.
ClusterCheck clusterCheckOf(const ReportInput &input, const ClusterSnapshot &snapshot,
                            const QVector<Node> &skipped);
QVector<ClusterChange> healthChanges(const ClusterCheck &before, const ClusterCheck &after);
ClusterChange describeSettingChange(const QString &setting, const QStringList &nodes, const QString &before,
                                    const QString &after);
/// One line per change; without changes, one line that says whether there are none or they are unknown.
QStringList changeLines(const ClusterCheck &check, const Phrases &phrases);

} // namespace gordian
