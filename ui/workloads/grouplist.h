// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The causes of failing workloads, each with the workloads that it affects. Owned by its parent; GUI thread.

#include "report/summary/workloadsummary.h"

#include <QTreeWidget>

namespace gordian::ui {

class GroupList : public QTreeWidget {
    Q_OBJECT

public:
    explicit GroupList(QWidget *parent);

    /// Keeps the selection if its cause is still there, and else selects the first.
    void setGroups(const QVector<ReportedGroup> &groups);

signals:
    /// Indexes in `groups` and in the workloads of that group.
    void selected(int group, int workload);
};

} // namespace gordian::ui
