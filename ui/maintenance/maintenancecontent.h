// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the Maintenance page shows, and what its controls ask for. Plain values; texts are untrusted.

#include "core/finding.h"
#include "core/fixing/fix.h"
#include "core/plannedchange.h"

#include <QMetaType>

#include <optional>

namespace gordian::ui {

/// None of them changes a node: a recovery opens its preview.
struct MaintenanceAction {
    enum class Kind {
        Check, ///< runs the preflight check of `change`, for the node `target` or for all
        ShowCheck, ///< the latest result for `change`
        Recover, ///< `target` is its ID
        CollectAgain,
        ShowDiagnosis,
        ShowEvidence,
        ShowNextBoot,
        ExportCalendar,
        Schedule, ///< first saves the cluster, if it is not saved
        Silence,
        Unsilence, ///< `target` is Silence::finding
    };

    Kind kind = Kind::ShowDiagnosis;
    QString text = {}; ///< empty: shown as an arrow
    QString target = {};
    bool isEnabled = true;
    PlannedChange change = {};
    QVector<FixOption> options = {}; ///< of the recovery, as far as they are known
    SourceRef source = {};
};

struct MaintenanceRow {
    std::optional<Health> health;
    QString title;
    QString detail = {};
    QString value = {}; ///< at the right
    QVector<MaintenanceAction> actions = {}; ///< several are shown as a menu
};

struct MaintenanceSection {
    QString id; ///< never translated
    QString title;
    QString note = {}; ///< follows the title
    /// One is shown as a button. Of several, one is chosen from a list, and run by a button with `toolText`.
    QVector<MaintenanceAction> tools = {};
    QString toolText = {};
    MaintenanceRow summary = {}; ///< without a title, there is none
    QVector<MaintenanceRow> rows = {};
};

struct MaintenanceContent {
    MaintenanceRow lead; ///< the most urgent item, with at most one action
    QVector<MaintenanceSection> sections;
};

} // namespace gordian::ui
