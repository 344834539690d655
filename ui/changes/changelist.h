// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Changes in sections that fold. Owned by its parent; GUI thread.

#include "report/changes/changesummary.h"

#include <QTreeWidget>

namespace gordian::ui {

class ChangeList : public QTreeWidget {
    Q_OBJECT

public:
    explicit ChangeList(QWidget *parent);

    /// Selects the change `wanted`, or else keeps the selection, or else selects the first that is not
    /// folded.
    void setSections(const QVector<ChangeSection> &sections, const QString &wanted = {});

signals:
    /// Indexes in `sections` and in the changes of that section; both are -1 if nothing is selected.
    void selected(int section, int change);
};

} // namespace gordian::ui
