// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lists unreadable data and the reasons, so gaps are never taken as healthy. Hidden when nothing is missing.
// Owned by the Collect page; GUI thread; the investigation and the language outlive it.

#include "shared/panel.h"

#include <QStringList>

class QPushButton;

namespace gordian {
class CaseFormatter;
class Investigation;
struct CoverageGap;
} // namespace gordian

namespace gordian::ui {

class Language;
class RowTable;

class GapsPanel : public Panel {
    Q_OBJECT

public:
    GapsPanel(const Investigation &investigation, Language &language, QWidget *parent = nullptr);
    void refresh();

signals:
    /// Requests a password prompt and a new collection from nodes with non-root accounts.
    void sudoRequested();

private:
    QStringList texts(const CoverageGap &gap, const CaseFormatter &words) const;

    const Investigation &m_investigation;
    Language &m_language;
    QPushButton *m_sudo;
    RowTable *m_view;
};

} // namespace gordian::ui
