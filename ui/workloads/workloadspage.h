// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The Workloads view of a diagnosis: failing pods by cause, and tables of all pods and events. It is computed
// on a worker, and only while it is visible. Owned by the main window; GUI thread; the investigation and the
// language outlive it.

#include "report/summary/workloadsummary.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QPushButton;
class QStackedWidget;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class EmptyState;
class GroupList;
class GroupPanel;
class Language;
class Panel;
class RowTable;
class SegmentedControl;
class TextLabel;

class WorkloadsPage : public QWidget {
    Q_OBJECT

public:
    WorkloadsPage(Investigation &investigation, Language &language, QWidget *parent = nullptr);

    bool isSettled() const { return !m_isComputing; }

signals:
    void fixRequested(const QString &cause, const QString &node);
    void graphRequested();
    void evidenceRequested(const gordian::SourceRef &source);
    void sshRequested(const QStringList &addresses);
    void retryRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildBanner();
    void buildHeader();
    void buildViews();
    void invalidate();
    void compute();
    void showContent();
    void applyFilter();
    void showEmptyState(bool isFiltered);
    void showYaml(const QString &object);
    QString bannerKey() const;

    Investigation &m_investigation;
    Language &m_language;
    Panel *m_header;
    QWidget *m_banner;
    TextLabel *m_bannerText;
    QPushButton *m_addSsh;
    QPushButton *m_closeBanner;
    TextLabel *m_headline;
    TextLabel *m_coverage;
    QPushButton *m_retry;
    SegmentedControl *m_tabs;
    QComboBox *m_namespace;
    QLineEdit *m_search;
    QStackedWidget *m_views;
    Panel *m_causes;
    GroupList *m_list;
    TextLabel *m_others;
    GroupPanel *m_detail;
    RowTable *m_pods;
    RowTable *m_events;
    EmptyState *m_empty;
    QPushButton *m_emptyAction;
    WorkloadSummary m_summary;
    ObjectTables m_tables;
    QVector<ReportedGroup> m_shown; ///< those that pass the filter
    bool m_isStale = true;
    bool m_isComputing = false;
};

} // namespace gordian::ui
