// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// One cause of failing workloads: the objects from a workload to the fault, the evidence, and what to do.
// Owned by its parent; GUI thread.

#include "report/summary/workloadsummary.h"
#include "shared/panel.h"
#include "shared/style/theme.h"

class QPushButton;

namespace gordian::ui {

class Pill;

class GroupPanel : public Panel {
    Q_OBJECT

public:
    explicit GroupPanel(QWidget *parent);

    /// Shows the chain of the workload with that index.
    void setGroup(const ReportedGroup &group, int workload);
    QPushButton *backButton() const { return m_back; }

signals:
    void yamlRequested(const QString &object);
    void evidenceRequested(const gordian::SourceRef &source);
    void fixRequested(const QString &cause, const QString &node);
    void graphRequested();
    void sshRequested(const QStringList &addresses);

private:
    void addChain(const QVector<ReportedLink> &chain);
    void showEvidence();
    void addSteps();
    TextLabel *addLabel(QBoxLayout &layout, FontRole role, const QString &text);

    ReportedGroup m_group;
    ReportedLink m_selected;
    bool m_showsAll = true; ///< the object at fault is selected
    QPushButton *m_back;
    Pill *m_status;
    QPushButton *m_yaml;
    QPushButton *m_action;
    QVBoxLayout *m_content;
    QVBoxLayout *m_evidence = nullptr;
};

} // namespace gordian::ui
