// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One section of the Maintenance page. Owned by the page; GUI thread.

#include "maintenance/maintenancecontent.h"
#include "shared/panel.h"

class QComboBox;
class QPushButton;

namespace gordian::ui {

class MaintenanceCard : public Panel {
    Q_OBJECT

public:
    explicit MaintenanceCard(QWidget *parent);

    void setContent(const MaintenanceSection &section);

signals:
    void activated(const gordian::ui::MaintenanceAction &action);

private:
    void setTools(const MaintenanceSection &section);
    QWidget *makeRow(const MaintenanceRow &row, bool isSummary);
    QPushButton *makeButton(const MaintenanceRow &row);

    QComboBox *m_choice;
    QPushButton *m_tool;
    QVector<MaintenanceAction> m_tools;
};

} // namespace gordian::ui
