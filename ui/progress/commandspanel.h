// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The commands that ran on one node, as they complete. Owned by the Collect page; GUI thread.

#include "report/summary/caseformatter.h"
#include "shared/panel.h"

namespace gordian::ui {

class RowTable;

class CommandsPanel : public Panel {
    Q_OBJECT

public:
    explicit CommandsPanel(QWidget *parent = nullptr);

    void setCommands(const QString &nodeName, const QVector<const Artifact *> &commands,
                     const CaseFormatter &formatter);

private:
    RowTable *m_table;
};

} // namespace gordian::ui
