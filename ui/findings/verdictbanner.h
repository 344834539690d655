// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Displays a verdict and announces a new one to screen readers. Owned by its parent; GUI thread.

#include "findings/verdict.h"

class QBoxLayout;
class QPushButton;

namespace gordian::ui {

class CommandCard;
class DetailList;
class ElidedLabel;
class EvidenceStrip;
class TextLabel;

class VerdictBanner : public QWidget {
    Q_OBJECT

public:
    /// `name` is the prefix of the object names.
    VerdictBanner(const QString &name, QWidget *parent);

    void setVerdict(const Verdict &verdict);
    const Verdict &verdict() const { return m_verdict; }
    /// Leaves the chain to the page behind "Why".
    void setCompact(bool isCompact);
    /// Inserts a button before the banner's own.
    void addTool(QWidget *tool);
    /// Inserts it below the headline and its details.
    void addRow(QWidget *row);

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    void build();
    void refresh();

    Verdict m_verdict;
    bool m_isCompact = false;
    QBoxLayout *m_top;
    Pill *m_label;
    Pill *m_confirmed;
    ElidedLabel *m_scope;
    QPushButton *m_why;
    QPushButton *m_path;
    QPushButton *m_ruledOut;
    QPushButton *m_action;
    TextLabel *m_caveat;
    TextLabel *m_headline;
    TextLabel *m_impact;
    TextLabel *m_fault;
    EvidenceStrip *m_evidence;
    EvidenceStrip *m_chain;
    DetailList *m_otherCauses;
    TextLabel *m_advice;
    CommandCard *m_command;
};

} // namespace gordian::ui
