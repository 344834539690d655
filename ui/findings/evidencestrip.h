// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The key evidence and the causal chain of a verdict, each as one row of buttons. Owned by the banner; GUI
// thread.

#include "findings/verdict.h"

#include <QWidget>

class QBoxLayout;

namespace gordian::ui {

class EvidenceStrip : public QWidget {
    Q_OBJECT

public:
    explicit EvidenceStrip(QWidget *parent);

    /// Each of these replaces the content.
    void setExcerpts(const QVector<EvidenceExcerpt> &excerpts, bool isMismatch);
    void setChain(const Verdict &verdict);

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    QBoxLayout *m_row;
};

} // namespace gordian::ui
