// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A panel with one table, or with the reason why it is empty. Owned by its page; GUI thread.

#include "overview/overviewtable.h"
#include "shared/panel.h"

namespace gordian::ui {

class TablePanel : public Panel {
    Q_OBJECT

public:
    /// `name` is the table's object name.
    TablePanel(const QString &name, int visibleRows, QWidget *parent);

    void setContent(const TableContent &content);
    OverviewTable *table() const { return m_table; }
    /// Adds an area below the table, and returns it to be shown or hidden.
    QWidget *addFooter(QLayout *content);

private:
    OverviewTable *m_table;
    TextLabel *m_placeholder;
};

} // namespace gordian::ui
