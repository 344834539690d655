// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Takes the place of the graph when no cause is identified: the log of one component, the changes near it,
// related runbooks, the next check and the second opinion. Owned by the view; GUI thread.

#include "findings/diagnosiscontext.h"
#include "report/changes/workbench.h"

#include <QWidget>

class QHBoxLayout;
class QPushButton;

namespace gordian::ui {

class CommandCard;
class DetailList;
class DigestPanel;
class OutputBox;
class Panel;
class TextLabel;

class WorkbenchView : public QWidget {
    Q_OBJECT

public:
    explicit WorkbenchView(QWidget *parent);

    /// Keeps no reference to `context`. The lists follow once a worker has made them.
    void showVertex(const DiagnosisContext &context, const QString &vertex);
    void setNotice(Health tone, const QString &text); ///< about pasted output; empty: none
    bool isSettled() const { return m_shown == m_requested; }
    OutputBox *output() const { return m_output; }

signals:
    void activated(const gordian::ui::DetailLink &link);

private:
    struct ListPanel {
        Panel *panel;
        DetailList *list;

        void show(const QString &title, const QString &note, const QVector<DetailRow> &rows) const;
    };
    ListPanel addList(const QString &name);
    void showLists(const Workbench &bench, const Phrases &phrases);
    void showNextCheck(const DiagnosisContext &context);
    void showOpinion(const DiagnosisContext &context);

    QWidget *m_content;
    DigestPanel *m_log;
    QHBoxLayout *m_lists;
    ListPanel m_changes;
    QPushButton *m_allChanges;
    ListPanel m_runbooks;
    Panel *m_next;
    QPushButton *m_moreChecks;
    CommandCard *m_command;
    OutputBox *m_output;
    TextLabel *m_notice;
    ListPanel m_opinion;
    int m_requested = 0; ///< counts the calls of showVertex()
    int m_shown = 0;
};

} // namespace gordian::ui
