// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fourth page: how to fix each cause. Automated fixes are previewed first; next to them are the manual
// steps, each command with a copy button and its risk. Owned by the main window; GUI thread; its arguments
// outlive it.

#include "fixes/causeitems.h"
#include "session/fixing/nodewatch.h"

#include <QWidget>

class QComboBox;
class QListView;
class QMenu;
class QPushButton;
class QScrollArea;
class QStackedWidget;
class QVBoxLayout;

namespace gordian {
class FixRunner;
} // namespace gordian

namespace gordian::ui {

class CauseListModel;
class ChangeForm;
class ChangeRequests;
class EmptyState;
class Language;
class FixRunPanel;
class FixRunPresenter;
class Panel;
class Pill;
class StepsSidebar;
class TextLabel;
class UnfinishedBar;

class FixesPage : public QWidget {
    Q_OBJECT

public:
    FixesPage(Investigation &investigation, FixRunner &fixRunner, Language &language,
              QWidget *parent = nullptr);

    /// Unfinished fixes, shown by the window above all pages.
    QWidget *unfinishedBar() const;

    /// Changes and reverts that other pages ask for.
    ChangeRequests &changes() const { return *m_changes; }

    /// For a cause not in the list.
    void previewFixRun(const CauseVerdict &cause, const Fix &fix);
    /// Asks for the options, starting with the `known` ones, and then previews it. Works from any page.
    void chooseRecovery(const QString &id, const QVector<FixOption> &known);

public slots:
    void showCause(const QString &cause, const QString &node);
    /// Closes the result of a fix, which would hide them.
    void showProposals();
    /// The whole plan of the chosen cause, for a ticket.
    void copyAsMarkdown() const;

signals:
    void connectRequested();
    void reportRequested();
    void proposalArrived();
    void proposalsSettled(); ///< none waits any longer
    void collectAgainRequested();
    void showEvidenceRequested(const QString &node);
    /// An unfinished fix is resumed, or a fix requested elsewhere is previewed.
    void fixRunResumed();
    /// A fix finished on `node`; empty: a recovery changed several nodes.
    void rediagnoseRequested(const QString &node);
    void watchRequested(const QString &node, const gordian::WatchGoal &goal);
    void runRequested(const QString &node, const QString &probe);
    void terminalRequested(const QString &node);

protected:
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void buildUi();
    QWidget *buildPlan();
    QWidget *buildEditor();
    void connectSignals();
    void connectFixRun();
    void retranslate();
    void refresh();
    void refreshEmptyState();
    void showSelected();
    void showSteps(const CauseVerdict &cause);
    void showFixes(const CauseVerdict &cause);
    void showEditor(const CauseVerdict &cause);
    void addChangeButton(const CauseVerdict &cause);
    void showFixRun();
    void chooseRecoveryForCause();
    void preview(const QString &fix);
    void addStepActions(QMenu &menu, const CauseVerdict &cause);
    const CauseVerdict *chosen() const;

    Investigation &m_investigation;
    Language &m_language;
    FixRunPresenter *m_presenter;
    ChangeRequests *m_changes;
    CauseListModel *m_model;
    UnfinishedBar *m_unfinished;
    FixRunPanel *m_fixRun;
    QStackedWidget *m_stack;
    EmptyState *m_empty;
    QPushButton *m_emptyAction;
    Panel *m_causes;
    QListView *m_list;
    bool m_isUserSelected = false; ///< by the user: kept despite new findings
    QScrollArea *m_plan = nullptr;
    QScrollArea *m_notes = nullptr;
    Pill *m_confidence;
    TextLabel *m_title;
    TextLabel *m_why;
    QWidget *m_editorCard = nullptr;
    ChangeForm *m_editor = nullptr; ///< unlike the steps, it outlasts a diagnosis, with what was typed
    QWidget *m_steps = nullptr;
    QVBoxLayout *m_stepRows = nullptr;
    QPushButton *m_copy;
    TextLabel *m_guess;
    QComboBox *m_nodes;
    StepsSidebar *m_sidebar;
    QVector<CauseItem> m_offers; ///< per row
    QString m_node; ///< selected among nodes with the cause
};

} // namespace gordian::ui
