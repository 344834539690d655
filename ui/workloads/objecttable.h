// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// A sortable table of pods or events. Owned by its parent; GUI thread.

#include "report/summary/workloadsummary.h"
#include "shared/rowtable.h"

namespace gordian::ui {

struct WorkloadFilter {
    QString space; ///< empty: all
    QString text; ///< in lowercase

    bool accepts(const ObjectRow &row) const
    {
        return (space.isEmpty() || row.space == space) && row.searchText.contains(text);
    }
};

class ObjectTable : public RowTable {
    Q_OBJECT

public:
    /// `widths`: see setColumnWidths().
    ObjectTable(const QVector<int> &widths, QWidget *parent);

    void setRows(const QStringList &heads, const QVector<ObjectRow> &rows, const WorkloadFilter &filter);

signals:
    void objectActivated(const QString &object);

private:
    class Model;
    Model *m_model;
};

} // namespace gordian::ui
