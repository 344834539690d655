// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The Diagnosis step: one of its views below the discovered nodes or, without a case, a prompt to start one.
// Creates the views on first use and connects them to each other. Owned by the main window; GUI thread; its
// arguments outlive it.

#include "core/fault.h"
#include "core/result.h"
#include "shell/page.h"

#include <QWidget>

class QPushButton;

namespace gordian {
class ClusterTracker;
class Investigation;
struct SourceRef;
} // namespace gordian

namespace gordian::ui {

class ChangesPage;
class DiscoveredBar;
class DiscoveredHosts;
class EmptyState;
class EvidenceView;
class FindingsPage;
class Language;
class LogsPage;
class MaintenancePage;
class NetworkPage;
class OverviewPage;
class PageStack;
class TimelinePage;
class WorkloadsPage;

class DiagnosisViews : public QWidget {
    Q_OBJECT

public:
    DiagnosisViews(Investigation &investigation, ClusterTracker &tracker, Language &language,
                   DiscoveredHosts &found, QWidget *parent);

    FindingsPage *findings() const { return m_findings; }
    MaintenancePage *maintenance() const { return m_maintenance; }
    void setView(Page view);
    bool isSettled() const;
    /// An empty `component` shows the node.
    void showComponent(const QString &node, const QString &component);
    void searchLogs(const QString &text);
    void showSource(const SourceRef &source);
    void showNextBoot();
    void showRunbook(const QString &cause);
    void focusSearch();

signals:
    void pageRequested(gordian::ui::Page page);
    void demoRequested();
    void failed(const gordian::Error &error);
    void networkTestsRequested();
    void fixRequested(const QString &cause, const QString &node);
    void revertRequested(const QStringList &ids);
    void editRequested(const gordian::ObjectRef &object, const QString &node);
    void sshRequested(const QStringList &addresses);
    void retryRequested();
    void diagnosisRequested(const QStringList &nodes);
    void evidenceViewCreated(gordian::ui::EvidenceView *view);

private:
    QWidget *currentView();
    OverviewPage *overview();
    NetworkPage *network();
    TimelinePage *timeline();
    LogsPage *logs();
    WorkloadsPage *workloads();
    ChangesPage *changes();
    void refresh();
    void retranslate();

    Investigation &m_investigation;
    ClusterTracker &m_tracker;
    Language &m_language;
    Page m_view = Page::Findings;
    DiscoveredBar *m_discovered;
    PageStack *m_stack;
    EmptyState *m_empty;
    QPushButton *m_connect;
    QPushButton *m_demo;
    FindingsPage *m_findings;
    MaintenancePage *m_maintenance; ///< from the start: it keeps the results of checks
    OverviewPage *m_overview = nullptr;
    NetworkPage *m_network = nullptr;
    TimelinePage *m_timeline = nullptr;
    LogsPage *m_logs = nullptr;
    WorkloadsPage *m_workloads = nullptr;
    ChangesPage *m_changes = nullptr;
};

} // namespace gordian::ui
