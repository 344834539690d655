// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The result of a preflight check, on the Maintenance page. Owned by the page; GUI thread.

#include "report/summary/preflightsummary.h"
#include "shared/panel.h"

namespace gordian::ui {

class PreflightPanel : public Panel {
    Q_OBJECT

public:
    explicit PreflightPanel(QWidget *parent);

    /// Hidden without entries.
    void setContent(const PreflightSummary &summary, const Phrases &phrases);

signals:
    void evidenceRequested(const gordian::SourceRef &source);

private:
    QLayout *entryLayout(const PreflightEntry &entry);
    QWidget *passedList(const QStringList &lines);

    QWidget *m_list = nullptr;
};

} // namespace gordian::ui
