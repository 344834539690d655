// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/mainwindow.h"

#include "connect/connectpage.h"
#include "connect/demomenu.h"
#include "findings/findingspage.h"
#include "fixes/change/changerequests.h"
#include "fixes/fixespage.h"
#include "progress/collectpage.h"
#include "report/reportpage.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/messagebar.h"
#include "shared/style/icons.h"
#include "shared/summary.h"
#include "shell/casetitle.h"
#include "shell/diagnosisviews.h"
#include "shell/fileopener.h"
#include "shell/filesaver.h"
#include "shell/frame/nodepopup.h"
#include "shell/frame/searchpopup.h"
#include "shell/frame/windowframe.h"
#include "shell/help/aboutpanel.h"
#include "shell/help/causespanel.h"
#include "shell/help/shortcutspanel.h"
#include "shell/maintenanceactions.h"
#include "shell/nodeoperations.h"
#include "shell/pagenavigator.h"
#include "shell/pagestack.h"
#include "shell/windowactions.h"
#include "shell/windowappearance.h"
#include "shell/windowkeys.h"

#include "demo/demonode.h"
#include "demo/recordeddemos.h"
#include "session/clusters/clustertracker.h"
#include "session/fixing/fixrunner.h"
#include "shell/assistantwiring.h"
#include "shell/nodeactions.h"

#include <QAction>
#include <QCloseEvent>
#include <QGuiApplication>
#include <QMimeData>
#include <QVBoxLayout>

namespace gordian::ui {

MainWindow::MainWindow(Investigation &investigation, ClusterChecker &checker, Language &language,
                       Theme &theme, QWidget *parent)
    : QMainWindow(parent),
      m_investigation(investigation),
      m_fixRunner(new FixRunner(investigation, defaultJournalDirectory(), this)),
      m_language(language),
      m_actions(new WindowActions(*this)),
      m_frame(new WindowFrame(investigation, *m_fixRunner, language, *m_actions, this)),
      m_messages(new MessageBar(m_frame->messageArea())),
      m_opener(new FileOpener(investigation, language, *m_messages)),
      m_saver(new FileSaver(investigation, language, *m_messages)),
      m_title(new CaseTitle(investigation, language, *this)),
      m_navigator(new PageNavigator(investigation, language, this)),
      m_pages(new PageStack(this)),
      m_connect(new ConnectPage(investigation, checker, language, this)),
      m_nodeOperations(new NodeOperations(investigation, *m_fixRunner, language, *m_messages,
                                          [this] { return m_connect->options(); })),
      m_maintenance(new MaintenanceActions(investigation, language, *m_messages, *m_actions, *m_connect))
{
    setObjectName(QStringLiteral("mainWindow"));
    setWindowIcon(programIcon());
    setAcceptDrops(true);
    new WindowKeys(*this);
    buildUi();
    connectHome();
    connectActions();
    connectMaintenance();
    m_actions->setLanguages(languagesOf(investigation.knowledge()));
    connectAppearance(*m_actions, theme, language);
    connectOpener();
    connectInvestigation();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    restoreWindowGeometry(*this);
    if (m_investigation.currentCase().title.isEmpty()) {
        newCase();
    }
    m_connect->focusFirst();
}

void MainWindow::buildUi()
{
    m_pages->setCurrent(m_connect);
    m_frame->content().addWidget(m_nodeOperations->watchBar());
    m_frame->content().addWidget(m_pages, 1);
    setCentralWidget(m_frame);
    setMinimumSize(960, 600);
    connect(m_frame, &WindowFrame::painted, this, &MainWindow::loadPages, Qt::QueuedConnection);
    connect(m_frame, &WindowFrame::terminalRequested, m_nodeOperations, &NodeOperations::openTerminal);
}

void MainWindow::loadPages()
{
    if (m_collect) {
        return;
    }
    disconnect(m_frame, &WindowFrame::painted, this, &MainWindow::loadPages);
    m_collect = new CollectPage(m_investigation, m_language, m_pages);
    m_views =
        new DiagnosisViews(m_investigation, m_connect->cluster(), m_language, m_connect->found(), m_pages);
    m_findings = m_views->findings();
    m_fixes = new FixesPage(m_investigation, *m_fixRunner, m_language, m_pages);
    m_report = new ReportPage(m_investigation, m_language, m_pages);
    for (QWidget *step : QWidgetList{m_collect, m_views, m_fixes, m_report}) {
        step->hide();
    }
    m_frame->content().insertWidget(0, m_fixes->unfinishedBar());
    m_nodeOperations->serve(*m_findings, *m_fixes);
    m_maintenance->serve(*m_views, *m_fixes);
    m_nodeOperations->checkOffers(defaultJournalDirectory());
    connect(m_views, &DiagnosisViews::evidenceViewCreated, this,
            [this](EvidenceView *view) { m_nodeOperations->attachEvidenceView(*view); });
    connectAssistant(new AssistantActions(m_investigation, m_language, *m_messages,
                                          [this] { return m_connect->options(); }),
                     *m_actions, *m_findings, *m_report);
    connectPages();
    connectChanges();
    connectNodeLists();
    restoreSplitters(*this);
    m_collect->ensurePolished(); // styling its three tables would slow down the first click
}

void MainWindow::connectHome()
{
    m_connect->setGuard([this] { return canCloseCase(); });
    connect(m_actions->saveCluster, &QAction::triggered, m_connect, &ConnectPage::saveCluster);
    connect(&m_connect->cluster(), &ClusterTracker::changed, this, [this] {
        m_frame->setClusterName(m_connect->cluster().name());
        m_actions->saveCluster->setEnabled(m_connect->cluster().hasUnsavedNodes());
    });
    connect(m_connect, &ConnectPage::collectRequested, this, &MainWindow::collect);
    connect(m_connect, &ConnectPage::openRequested, m_opener, &FileOpener::chooseFile);
    connect(m_connect, &ConnectPage::scriptRequested, m_saver, &FileSaver::chooseScriptFile);
    connect(m_connect, &ConnectPage::logRequested, m_saver, &FileSaver::chooseLogFile);
    connect(m_connect, &ConnectPage::openFileRequested, this,
            [this](const QString &path) { openFiles({path}); });
    connect(m_connect, &ConnectPage::contextChosen, m_opener, &FileOpener::openContext);
    connect(m_connect, &ConnectPage::textPasted, m_opener, &FileOpener::handleText);
    connect(m_connect, &ConnectPage::demoRequested, this, &MainWindow::demoRequested);
    connect(m_connect, &ConnectPage::problemFound, this, &MainWindow::showProblem);
    connect(m_connect, &ConnectPage::noticePosted, this,
            [this](const LiveText &text) { m_messages->showMessage(MessageBar::Kind::Notice, text); });
}

void MainWindow::connectPages()
{
    connect(m_actions->exportReport, &QAction::triggered, m_report, &ReportPage::exportHtml);
    connect(m_actions->copyMarkdown, &QAction::triggered, this, &MainWindow::copyAsMarkdown);
    for (QAction *action : {m_actions->nextFinding, m_actions->previousFinding}) {
        connect(action, &QAction::triggered, this, [this] { goTo(Page::Findings); });
    }
    connect(m_actions->search, &QAction::triggered, m_views, &DiagnosisViews::focusSearch);
    connect(m_actions->nextFinding, &QAction::triggered, m_findings, &FindingsPage::nextFinding);
    connect(m_actions->previousFinding, &QAction::triggered, m_findings, &FindingsPage::previousFinding);
    connect(m_collect, &CollectPage::connectRequested, this, [this] { goTo(Page::Connect); });
    connect(m_collect, &CollectPage::findingsRequested, this, [this] { goTo(Page::Findings); });
    connect(m_collect, &CollectPage::rerunRequested, this, &MainWindow::collectAgain);
    connect(m_collect, &CollectPage::sudoRequested, this, [this] {
        goTo(Page::Connect);
        m_connect->collectWithSudo();
    });
    const auto showFix = [this](const QString &cause, const QString &node) {
        goTo(Page::Fixes);
        m_fixes->showCause(cause, node);
    };
    connect(m_findings, &FindingsPage::fixRequested, this, showFix);
    connect(m_views, &DiagnosisViews::fixRequested, this, showFix);
    connect(m_views, &DiagnosisViews::retryRequested, this, &MainWindow::collectAgain);
    connect(m_views, &DiagnosisViews::sshRequested, m_opener, &FileOpener::sshSuggested);
    connect(m_fixes, &FixesPage::connectRequested, this, [this] { goTo(Page::Connect); });
    connect(m_fixes, &FixesPage::reportRequested, this, [this] { goTo(Page::Report); });
    connect(m_fixes, &FixesPage::fixRunResumed, this, [this] { goTo(Page::Fixes); });
    connect(m_fixes, &FixesPage::collectAgainRequested, this, &MainWindow::collectAgain);
    connect(m_fixes, &FixesPage::showEvidenceRequested, this, [this](const QString &node) {
        goTo(Page::Findings);
        if (!node.isEmpty()) {
            m_findings->showNode(node);
        }
    });
    connect(m_report, &ReportPage::connectRequested, this, [this] { goTo(Page::Connect); });
    connect(m_report, &ReportPage::problemFound, this, &MainWindow::showProblem);
    connect(m_report, &ReportPage::writtenWhileHidden, this, [this](const QString &path) {
        m_messages->showMessage(MessageBar::Kind::Done,
                                [path] { return tr("Report saved to %1.").arg(path); });
    });
}

void MainWindow::connectChanges()
{
    ChangeRequests *changes = &m_fixes->changes();
    connect(m_actions->changeObject, &QAction::triggered, changes, [changes] { changes->edit({}, {}); });
    connect(m_views, &DiagnosisViews::editRequested, changes, &ChangeRequests::edit);
    connect(m_views, &DiagnosisViews::revertRequested, changes, &ChangeRequests::revert);
    connect(changes, &ChangeRequests::failed, this,
            [this](const QString &why) { showProblem([why] { return why; }); });
    const auto notice = [] { return tr("An AI assistant proposes a change."); };
    connect(m_fixes, &FixesPage::proposalsSettled, this, [this, notice] { m_messages->withdraw(notice()); });
    connect(m_fixes, &FixesPage::proposalArrived, this, [this, notice] {
        m_messages->showMessage(
            MessageBar::Kind::Notice, notice, [] { return tr("Show the proposal"); },
            [this] {
                goTo(Page::Fixes);
                m_fixes->showProposals();
            });
    });
}

void MainWindow::connectActions()
{
    connect(m_actions->newCase, &QAction::triggered, this, &MainWindow::newCase);
    connect(m_actions->open, &QAction::triggered, m_opener, &FileOpener::chooseFile);
    connect(m_actions->saveAs, &QAction::triggered, m_saver, &FileSaver::chooseCaseFile);
    connect(m_actions->searchAll, &QAction::triggered, this, &MainWindow::showSearch);
    connect(m_actions->quit, &QAction::triggered, this, [this] {
        QGuiApplication::setQuitOnLastWindowClosed(true); // and not only to the tray
        close();
    });
    for (int page = 0; page < kPageCount; ++page) {
        connect(m_actions->pages.at(size_t(page)), &QAction::triggered, this, [this, page] {
            // Not in goTo(): the wizard also advances by itself, before a notice can be read.
            if (m_messages->property("transient").toBool() && !m_isQuitting) {
                m_messages->hide();
            }
            goTo(Page(page));
            if (Page(page) == Page::Findings) {
                m_findings->closeLayers();
            }
        });
    }
    connect(m_actions->collectAgain, &QAction::triggered, this, &MainWindow::collectAgain);
    connect(m_actions->stop, &QAction::triggered, &m_investigation, &Investigation::cancel);
    connect(m_actions->shortcuts, &QAction::triggered, this,
            [this] { (new ShortcutsPanel(m_actions->mainMenu(), *this))->show(); });
    connect(m_actions->causes, &QAction::triggered, this,
            [this] { (new CausesPanel(m_investigation.knowledge(), m_language.code(), this))->show(); });
    connect(m_actions->demo, &QAction::triggered, this, &MainWindow::demoRequested);
    connect(&m_actions->demos(), &DemoMenu::nodeRequested, this, &MainWindow::demoRequested);
    connect(&m_actions->demos(), &DemoMenu::caseRequested, this,
            [this](const QString &path) { openFiles({path}); });
    connect(m_actions->knowledge, &QAction::triggered, this, &MainWindow::knowledgeRequested);
    connect(m_actions->saveLog, &QAction::triggered, m_saver, &FileSaver::chooseLogFile);
    m_actions->saveLog->setVisible(false);
    connect(m_actions->about, &QAction::triggered, this, &MainWindow::showAbout);
}

void MainWindow::connectOpener()
{
    m_opener->setGuard([this] { return canCloseCase(); });
    connect(m_opener, &FileOpener::caseOpened, this, [this](const QString &path) {
        m_title->setSource(path);
        if (path.isEmpty()) {
            m_saver->persistCase();
        }
        goTo(Page::Findings);
        m_findings->setFocus();
        m_navigator->waitForVerdict();
        if (hasOnlyObjects(m_investigation.currentCase())) {
            m_navigator->setDestination(Page::Workloads);
        }
    });
    connect(m_opener, &FileOpener::sshSuggested, this, [this](const QStringList &addresses) {
        goTo(Page::Connect);
        m_connect->suggestHosts(addresses);
    });
    connect(m_opener, &FileOpener::nothingOpened, this, &MainWindow::openFailed);
    connect(m_opener, &FileOpener::hostsEntered, this, &MainWindow::addLines);
    connect(m_opener, &FileOpener::nodesFound, this, [this](const NodeList &nodes) {
        goTo(Page::Connect);
        m_connect->addNodes(nodes);
    });
}

void MainWindow::connectInvestigation()
{
    connect(&m_investigation, &Investigation::caseReplaced, this, [this] {
        m_messages->hide();
        scrollToStart(*centralWidget());
    });
    connect(m_navigator, &PageNavigator::wanted, this, &MainWindow::goTo);
    connect(&m_investigation, &Investigation::collectingChanged, this, [this](bool collecting) {
        m_actions->stop->setEnabled(collecting);
        m_actions->collectAgain->setEnabled(!collecting);
    });
    m_actions->stop->setEnabled(false);
}

bool MainWindow::isSettled() const
{
    if (m_investigation.isDiagnosing() || !m_frame->isSettled()) {
        return false;
    }
    switch (page()) {
    case Page::Connect:
        return m_connect->isSettled();
    case Page::Collect:
        return m_collect->isSettled();
    case Page::Findings:
    case Page::Overview:
    case Page::Network:
    case Page::Timeline:
    case Page::Logs:
    case Page::Workloads:
    case Page::Changes:
    case Page::Maintenance:
        return m_views->isSettled();
    case Page::Report:
        return m_report->isSettled();
    case Page::Fixes:
        break;
    }
    return true;
}

void MainWindow::goTo(Page page)
{
    m_navigator->stop();
    m_messages->dismissSuccess();
    m_page = page;
    if (page != Page::Connect) {
        loadPages();
    }
    m_frame->setPage(page);
    if (stepOf(page) == Page::Findings) {
        m_views->setView(page);
    }
    m_pages->setCurrent(QWidgetList{m_connect, m_collect, m_views, m_fixes, m_report}.at(int(stepOf(page))));
}

void MainWindow::collect(const QStringList &nodes)
{
    loadPages();
    m_saver->persistOnOutput();
    if (page() == Page::Connect) {
        m_navigator->start();
    }
    m_investigation.collect(m_connect->options(), nodes);
}

void MainWindow::collectFor(const CollectOptions &options, Page destination)
{
    m_saver->persistOnOutput();
    goTo(Page::Collect);
    m_navigator->waitForPrompts();
    m_investigation.collect(options);
    m_navigator->setDestination(destination);
}

void MainWindow::connectMaintenance()
{
    connect(m_maintenance, &MaintenanceActions::pageRequested, this, &MainWindow::goTo);
    connect(m_maintenance, &MaintenanceActions::connectionNeeded, this,
            [this] { m_navigator->setNextDestination(Page::Maintenance); });
    connect(m_maintenance, &MaintenanceActions::checkRequested, this,
            [this](const PlannedChange &change, const QString &node) {
                CollectOptions options = m_connect->options();
                options.change = change;
                options.changeTarget = node;
                collectFor(options, Page::Maintenance);
            });
}

void MainWindow::collectAgain()
{
    if (const Case &shown = m_investigation.currentCase(); !canCollect(shown)) {
        // A saved case may name a kubeconfig of someone else.
        if (const auto api = shown.nodes.value(0).api; api && api->kubeconfig.isEmpty()) {
            return m_opener->openContext(api->context);
        }
        goTo(Page::Connect);
        m_connect->focusFirst();
        return;
    }
    m_saver->persistOnOutput();
    goTo(Page::Collect);
    m_navigator->waitForPrompts();
    m_investigation.collect(m_connect->options());
}

void MainWindow::addLines(const QString &lines)
{
    goTo(Page::Connect);
    m_connect->addLines(lines);
}

void MainWindow::openFiles(const QStringList &paths)
{
    m_opener->openFiles(paths);
}

void MainWindow::analyze(const Node &node)
{
    if (isDemo(node) && hasBegun(m_investigation.currentCase())) {
        if (!canCloseCase()) {
            return;
        }
        newCase(); // the demo is a cluster of its own
    }
    QStringList ids = m_investigation.addNodes({node});
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        if (ids.isEmpty() && record.node.endpoint == node.endpoint) {
            ids.append(record.node.id);
        }
    }
    goTo(Page::Connect);
    collect(ids);
}

void MainWindow::showProblem(const LiveText &text)
{
    m_messages->showMessage(MessageBar::Kind::Problem, text);
}

void MainWindow::copyAsMarkdown()
{
    switch (page()) {
    case Page::Fixes:
        m_fixes->copyAsMarkdown();
        break;
    case Page::Report:
        m_report->copyAsMarkdown();
        break;
    default:
        m_findings->copyAsMarkdown();
        break;
    }
}

void MainWindow::showAbout()
{
    auto *panel = new AboutPanel(this);
    connect(panel, &AboutPanel::logRequested, m_saver, &FileSaver::chooseLogFile);
    panel->show();
}

void MainWindow::showSearch()
{
    loadPages();
    auto *popup = new SearchPopup(SearchIndex(m_investigation, m_language.code(), actions()), this);
    connect(popup, &SearchPopup::chosen, this, [this](const SearchResult &result) {
        switch (result.kind) {
        case SearchResult::Kind::Node:
            return showNode(result.node);
        case SearchResult::Kind::Component:
        case SearchResult::Kind::Check:
            return m_views->showComponent(result.node, result.target);
        case SearchResult::Kind::Action:
            return result.action->trigger();
        case SearchResult::Kind::Logs:
            return m_views->searchLogs(result.target);
        case SearchResult::Kind::Cause:
            return m_views->showRunbook(result.target);
        }
    });
    popup->show();
}

void MainWindow::setSessionLog(const SessionLog &log)
{
    m_saver->setLog(log);
    m_actions->saveLog->setVisible(true);
}

/// A fix record is part of its case.
bool MainWindow::canCloseCase()
{
    if (m_fixRunner->isChanging()) {
        goTo(Page::Fixes);
        const auto refusal = [] {
            return tr("A fix is in progress. Wait for it to finish, or stop it first.");
        };
        showProblem(refusal);
        connect(
            m_fixRunner, &FixRunner::finished, this, [this, refusal] { m_messages->withdraw(refusal()); },
            Qt::SingleShotConnection);
    }
    return !m_fixRunner->isChanging();
}

void MainWindow::newCase()
{
    if (!canCloseCase()) {
        return;
    }
    const QString title = tr("Case %1").arg(QDate::currentDate().toString(Qt::ISODate));
    if (const auto started = m_investigation.startNew(title); !started) {
        showProblem(m_language.errorText(started.error()));
        return;
    }
    goTo(Page::Connect);
    m_connect->focusFirst();
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    if (event->mimeData()->hasUrls() || event->mimeData()->hasText()) {
        event->acceptProposedAction();
    }
}

void MainWindow::dropEvent(QDropEvent *event)
{
    m_opener->openDropped(*event->mimeData());
    event->acceptProposedAction();
}

void MainWindow::retranslate()
{
    m_actions->retranslate();
    setAccessibleName(tr("Gordian"));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_fixRunner->isChanging() && !m_isQuitting) {
        // Nothing would be lost, but it is better to wait for the running step and read its output.
        m_isQuitting = true;
        m_fixRunner->stop();
        connect(m_fixRunner, &FixRunner::finished, this, &QWidget::close);
        connect(m_fixRunner, &FixRunner::lost, this, &QWidget::close);
        m_messages->showMessage(MessageBar::Kind::Notice, [] {
            return tr("Gordian will exit after the current step. Close the window again to exit now.");
        });
        event->ignore();
        return;
    }
    saveLayout(*this);
    m_investigation.cancel();
    event->accept();
}

void MainWindow::connectNodeLists()
{
    for (QAbstractItemView *view :
         {m_frame->nodes().nodeView(), m_connect->nodeView(), m_collect->nodeView()}) {
        const auto *actions = new NodeActions(m_investigation, *view);
        connect(actions, &NodeActions::findingsRequested, this, [this](const QString &node) {
            goTo(Page::Findings);
            m_findings->showNode(node);
        });
        connect(actions, &NodeActions::diagnosisRequested, this, &MainWindow::diagnoseNodes);
        connect(actions, &NodeActions::terminalRequested, m_nodeOperations, &NodeOperations::openTerminal);
        connect(actions, &NodeActions::editRequested, this, [this](const QString &node) {
            goTo(Page::Connect);
            m_connect->editNode(node);
        });
    }
    connect(&m_investigation, &Investigation::collectingChanged, this, &MainWindow::warnUnapprovedPacks);
    connect(&m_frame->nodes(), &NodePopup::nodeSelected, this, &MainWindow::showNode);
    connect(&m_frame->nodes(), &NodePopup::retryRequested, this, &MainWindow::diagnoseNodes);
    connect(m_collect, &CollectPage::nodeSelected, this, &MainWindow::showNode);
    connect(m_collect, &CollectPage::retryRequested, this, &MainWindow::diagnoseNodes);
    connect(m_findings, &FindingsPage::tryAgainRequested, this, &MainWindow::diagnoseNodes);
    connect(m_findings, &FindingsPage::caseExtended, m_saver, &FileSaver::persistCase);
    connect(m_findings, &FindingsPage::diagnoseRequested, this, &MainWindow::collectAgain);
    connect(m_views, &DiagnosisViews::diagnosisRequested, this, &MainWindow::diagnoseNodes);
    connect(m_views, &DiagnosisViews::networkTestsRequested, this, [this] {
        CollectOptions options = m_connect->options();
        options.networkTests = true;
        collectFor(options, Page::Network);
    });
    connect(m_views, &DiagnosisViews::failed, this, [this](const Error &error) {
        m_messages->showMessage(MessageBar::Kind::Problem, m_language.errorText(error));
    });
    connect(m_views, &DiagnosisViews::pageRequested, this, &MainWindow::goTo);
    connect(m_views, &DiagnosisViews::demoRequested, this, &MainWindow::demoRequested);
}

void MainWindow::warnUnapprovedPacks()
{
    const QVector<PackCommands> pending = m_investigation.plugins().approvals().pending();
    if (m_investigation.isCollecting() && !pending.isEmpty()) {
        m_messages->showMessage(
            MessageBar::Kind::Notice,
            [pending] {
                return tr("The knowledge pack in %1 is not approved, so its commands do not run.")
                    .arg(pending.first().directory);
            },
            [] { return tr("Review"); }, [this] { emit knowledgeRequested(); });
    }
}

// Opens the most informative page; for an unresponsive node, the reason and advice.
void MainWindow::showNode(const QString &node)
{
    const NodeRecord *record = m_investigation.currentCase().node(node);
    const bool isSilent = record && record->node.via != Via::Offline
        && (record->failure || record->state == ConnectState::Idle
            || m_investigation.progress(node).waitsForUser);
    goTo(isSilent ? Page::Connect : Page::Findings);
    if (isSilent) {
        m_connect->showNode(node);
    } else {
        m_findings->showNode(node);
    }
}

void MainWindow::diagnoseNodes(const QStringList &nodes)
{
    if (const Case &shown = m_investigation.currentCase(); isRecordedDemo(shown) && !canCollect(shown)) {
        m_messages->showMessage(MessageBar::Kind::Notice, [] {
            return tr("This demo is a recording, so Gordian does not connect to its nodes.");
        });
        return;
    }
    if (page() != Page::Connect) {
        goTo(Page::Collect);
        m_navigator->waitForPrompts();
    }
    collect(nodes);
}

} // namespace gordian::ui
