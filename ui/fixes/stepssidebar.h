// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Sidebar for a cause's steps: what Gordian does with them, and how to verify them. Owned by the Fix page;
// GUI thread.

#include "core/diagnosis.h"

#include <QFrame>

class QPushButton;

namespace gordian::ui {

class TextLabel;

class StepsSidebar : public QFrame {
    Q_OBJECT

public:
    explicit StepsSidebar(QWidget *parent = nullptr);

    void setCause(const CauseVerdict &cause, bool canCollect);

signals:
    void collectAgainRequested();
    void showEvidenceRequested();

private:
    void showNotice(const CauseVerdict &cause);

    TextLabel *m_noticeTitle;
    TextLabel *m_notice;
    TextLabel *m_verifyTitle;
    TextLabel *m_verify;
    QPushButton *m_rerun;
    QPushButton *m_proof;
};

} // namespace gordian::ui
