// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The last log lines of a component, with the new ones marked. Owned by the workbench; GUI thread.

#include "findings/detailrow.h"
#include "report/changes/workbench.h"
#include "shared/panel.h"

class QCheckBox;
class QPushButton;

namespace gordian::ui {

class DigestPanel : public Panel {
    Q_OBJECT

public:
    explicit DigestPanel(QWidget *parent);

    void setWorkbench(const Workbench &bench, const Phrases &phrases);

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    void showRows();

    QVector<DigestRow> m_rows;
    QStringList m_remarks; ///< by row
    QCheckBox *m_newOnly;
    QPushButton *m_open;
};

} // namespace gordian::ui
