// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The Changes view of a diagnosis: what differs from the baseline, from peers, and after a restart. Owned by
// the main window; GUI thread; its arguments outlive it.

#include "report/changes/changesummary.h"

#include <QWidget>

#include <array>

class QComboBox;
class QPushButton;
class QStackedWidget;

namespace gordian {
class ClusterTracker;
class Investigation;
} // namespace gordian

namespace gordian::ui {

class BaselinePicker;
class ChangeList;
class ChangePanel;
class EmptyState;
class Language;
class Panel;
class SegmentedControl;
class TextLabel;

class ChangesPage : public QWidget {
    Q_OBJECT

public:
    ChangesPage(Investigation &investigation, ClusterTracker &tracker, Language &language, QWidget *parent);

    /// By AssessedChange::id, on its tab and without filters. Does nothing if it is not listed.
    void select(const QString &id);
    void showNextBoot();

signals:
    void fixRequested(const QString &cause, const QString &node);
    void revertRequested(const QStringList &ids);
    void editRequested(const gordian::ObjectRef &object, const QString &node);
    void evidenceRequested(const gordian::SourceRef &source);
    void failed(const gordian::Error &error);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildHeader();
    void refresh();
    void applyFilter();
    void showChange(int section, int change);
    void mark(const QStringList &ids, bool isExpected);

    Investigation &m_investigation;
    Language &m_language;
    Panel *m_header;
    TextLabel *m_headline;
    TextLabel *m_detail;
    TextLabel *m_gaps;
    SegmentedControl *m_tabs;
    BaselinePicker *m_baseline;
    QComboBox *m_node;
    QComboBox *m_kind;
    QStackedWidget *m_views;
    Panel *m_changes;
    ChangeList *m_list;
    ChangePanel *m_panel;
    EmptyState *m_empty;
    QPushButton *m_clearFilters;
    std::array<ChangeSummary, 3> m_summaries; ///< by ChangeView
    QVector<ChangeSection> m_shown; ///< what passes the filters
    std::optional<bool> m_hadBaseline; ///< when the tab was last chosen for the user
};

} // namespace gordian::ui
