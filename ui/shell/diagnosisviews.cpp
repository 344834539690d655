// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/diagnosisviews.h"

#include "changes/changespage.h"
#include "findings/findingspage.h"
#include "findings/findingsview.h"
#include "logs/logspage.h"
#include "maintenance/maintenancepage.h"
#include "network/networkpage.h"
#include "overview/overviewpage.h"
#include "shared/emptystate.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"
#include "shell/frame/discoveredbar.h"
#include "shell/help/causespanel.h"
#include "shell/pagestack.h"
#include "timeline/timelinepage.h"
#include "workloads/workloadspage.h"

#include "session/clusters/clustertracker.h"
#include "session/investigation.h"

#include <QPushButton>

namespace gordian::ui {

DiagnosisViews::DiagnosisViews(Investigation &investigation, ClusterTracker &tracker, Language &language,
                               DiscoveredHosts &found, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_tracker(tracker),
      m_language(language),
      m_discovered(new DiscoveredBar(found, this)),
      m_stack(new PageStack(this)),
      m_empty(new EmptyState(QStringLiteral("findings"), m_stack)),
      m_connect(m_empty->addButton()),
      m_demo(m_empty->addButton()),
      m_findings(new FindingsPage(investigation, language, m_stack)),
      m_maintenance(new MaintenancePage(investigation, tracker, language, m_stack))
{
    m_empty->setObjectName(QStringLiteral("noFindings"));
    m_empty->hide();
    m_findings->setProperty("firstFocus", true);
    m_findings->hide();
    m_maintenance->setProperty("firstFocus", true);
    m_maintenance->hide();
    connect(m_maintenance, &MaintenancePage::exportRequested, this,
            [this] { emit pageRequested(Page::Report); });
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_discovered);
    column->addWidget(m_stack, 1);
    connect(m_connect, &QPushButton::clicked, this, [this] { emit pageRequested(Page::Connect); });
    connect(m_demo, &QPushButton::clicked, this, &DiagnosisViews::demoRequested);
    connect(m_findings->view(), &FindingsView::runbookRequested, this, &DiagnosisViews::showRunbook);
    connect(m_findings->view(), &FindingsView::networkRequested, this,
            [this] { emit pageRequested(Page::Network); });
    connect(m_findings->view(), &FindingsView::changeRequested, this, [this](const QString &id) {
        emit pageRequested(Page::Changes);
        changes()->select(id);
    });
    connect(m_discovered, &DiscoveredBar::accepted, this, &DiagnosisViews::diagnosisRequested);
    connect(&investigation, &Investigation::nodesChanged, this, &DiagnosisViews::refresh);
    connect(&investigation, &Investigation::nodeChanged, this, &DiagnosisViews::refresh);
    onLanguageChange(this, [this] { retranslate(); });
    refresh();
    retranslate();
}

void DiagnosisViews::refresh()
{
    m_stack->setCurrent(hasBegun(m_investigation.currentCase()) ? currentView() : m_empty);
}

void DiagnosisViews::setView(Page view)
{
    m_view = view;
    refresh();
}

QWidget *DiagnosisViews::currentView()
{
    switch (m_view) {
    case Page::Overview:
        return overview();
    case Page::Network:
        return network();
    case Page::Timeline:
        return timeline();
    case Page::Logs:
        return logs();
    case Page::Workloads:
        return workloads();
    case Page::Changes:
        return changes();
    case Page::Maintenance:
        return m_maintenance;
    default:
        return m_findings;
    }
}

OverviewPage *DiagnosisViews::overview()
{
    if (!m_overview) {
        m_overview = new OverviewPage(m_investigation, m_language, m_stack);
        m_overview->setProperty("firstFocus", true);
        const auto compare = [this] { m_overview->setBaseline(m_tracker.previousState()); };
        connect(&m_tracker, &ClusterTracker::changed, m_overview, compare);
        compare();
        connect(m_overview, &OverviewPage::componentRequested, this, &DiagnosisViews::showComponent);
        connect(m_overview, &OverviewPage::evidenceRequested, this, &DiagnosisViews::showSource);
        connect(m_overview, &OverviewPage::editRequested, this, &DiagnosisViews::editRequested);
        connect(m_overview, &OverviewPage::maintenanceRequested, this,
                [this] { emit pageRequested(Page::Maintenance); });
        connect(m_overview, &OverviewPage::exportRequested, this,
                [this] { emit pageRequested(Page::Report); });
    }
    return m_overview;
}

NetworkPage *DiagnosisViews::network()
{
    if (!m_network) {
        m_network = new NetworkPage(m_investigation, m_language, m_stack);
        m_network->setProperty("firstFocus", true);
        connect(m_network, &NetworkPage::testsRequested, this, &DiagnosisViews::networkTestsRequested);
        connect(m_network, &NetworkPage::fixRequested, this, [this] { emit pageRequested(Page::Fixes); });
    }
    return m_network;
}

TimelinePage *DiagnosisViews::timeline()
{
    if (!m_timeline) {
        m_timeline = new TimelinePage(m_investigation, m_language, m_stack);
        m_timeline->setProperty("firstFocus", true);
        connect(m_timeline, &TimelinePage::componentRequested, this, &DiagnosisViews::showComponent);
        connect(m_timeline, &TimelinePage::evidenceRequested, this, &DiagnosisViews::showSource);
    }
    return m_timeline;
}

LogsPage *DiagnosisViews::logs()
{
    if (!m_logs) {
        m_logs = new LogsPage(m_investigation, m_language, m_stack);
        m_logs->setProperty("firstFocus", true);
        m_logs->hide();
        emit evidenceViewCreated(m_logs->evidence());
    }
    return m_logs;
}

WorkloadsPage *DiagnosisViews::workloads()
{
    if (!m_workloads) {
        m_workloads = new WorkloadsPage(m_investigation, m_language, m_stack);
        connect(m_workloads, &WorkloadsPage::evidenceRequested, this, &DiagnosisViews::showSource);
        connect(m_workloads, &WorkloadsPage::fixRequested, this, &DiagnosisViews::fixRequested);
        connect(m_workloads, &WorkloadsPage::sshRequested, this, &DiagnosisViews::sshRequested);
        connect(m_workloads, &WorkloadsPage::retryRequested, this, &DiagnosisViews::retryRequested);
        connect(m_workloads, &WorkloadsPage::graphRequested, this,
                [this] { emit pageRequested(Page::Findings); });
    }
    return m_workloads;
}

ChangesPage *DiagnosisViews::changes()
{
    if (!m_changes) {
        m_changes = new ChangesPage(m_investigation, m_tracker, m_language, m_stack);
        connect(m_changes, &ChangesPage::evidenceRequested, this, &DiagnosisViews::showSource);
        connect(m_changes, &ChangesPage::fixRequested, this, &DiagnosisViews::fixRequested);
        connect(m_changes, &ChangesPage::revertRequested, this, &DiagnosisViews::revertRequested);
        connect(m_changes, &ChangesPage::editRequested, this, &DiagnosisViews::editRequested);
        connect(m_changes, &ChangesPage::failed, this, &DiagnosisViews::failed);
    }
    return m_changes;
}

bool DiagnosisViews::isSettled() const
{
    const auto isDone = [](const auto *view) { return !view || view->isHidden() || view->isSettled(); };
    return isDone(m_findings) && isDone(m_overview) && isDone(m_network) && isDone(m_timeline)
        && isDone(m_logs) && isDone(m_workloads) && isDone(m_maintenance);
}

void DiagnosisViews::showComponent(const QString &node, const QString &component)
{
    emit pageRequested(Page::Findings);
    m_findings->showComponent(node, component);
}

void DiagnosisViews::searchLogs(const QString &text)
{
    emit pageRequested(Page::Logs);
    logs()->search(text);
}

void DiagnosisViews::showSource(const SourceRef &source)
{
    logs()->showSource(source);
    emit pageRequested(Page::Logs);
}

void DiagnosisViews::showNextBoot()
{
    emit pageRequested(Page::Changes);
    changes()->showNextBoot();
}

void DiagnosisViews::showRunbook(const QString &cause)
{
    auto *panel = new CausesPanel(m_investigation.knowledge(), m_language.code(), window());
    panel->search(cause);
    panel->show();
}

void DiagnosisViews::focusSearch()
{
    if (m_logs && m_logs->isVisible()) {
        m_logs->focusSearch();
    } else {
        emit pageRequested(Page::Findings);
        m_findings->focusSearch();
    }
}

void DiagnosisViews::retranslate()
{
    m_empty->setTexts(tr("No findings yet"),
                      tr("Failures, root causes, evidence and next steps appear here. Connect to a node, "
                         "paste a log or open a file first."));
    m_connect->setText(tr("Go to &Connect"));
    m_connect->setAccessibleName(tr("Go to Connect"));
    m_demo->setText(tr("&Try the demo node"));
    m_demo->setAccessibleName(tr("Try the demo node"));
}

} // namespace gordian::ui
