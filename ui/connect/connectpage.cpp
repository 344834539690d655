// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/connectpage.h"

#include "connect/addnodespanel.h"
#include "connect/clusterdialogs.h"
#include "connect/clusterspanel.h"
#include "connect/contextspanel.h"
#include "connect/discoveredhosts.h"
#include "connect/discoveredpanel.h"
#include "connect/hostkeyspanel.h"
#include "connect/howitworkspanel.h"
#include "connect/nodespanel.h"
#include "connect/othersourcespanel.h"
#include "connect/pastepanel.h"
#include "connect/recentpanel.h"
#include "connect/secretpanel.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/preferences.h"
#include "shared/recent.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include "demo/demonode.h"
#include "demo/recordeddemos.h"
#include "guard/secretfilter.h"
#include "inventory/sshcommand.h"
#include "session/clusters/clusterchecker.h"
#include "session/clusters/clustertracker.h"
#include "session/investigation.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>

namespace gordian::ui {

namespace {
constexpr int kRefreshMilliseconds = 80;
constexpr int kHomeContentWidth = 1232;
constexpr int kHomeLogoSize = 52;

/// The sunken top of the page, with the logo at the start of its layout.
class HomeHeader : public QWidget {
protected:
    bool event(QEvent *event) override
    {
        // Qt repaints only the children that a layout moves, not the logo beside them.
        if (event->type() == QEvent::LayoutRequest) {
            update();
        }
        return QWidget::event(event);
    }

    void paintEvent(QPaintEvent *) override
    {
        const DesignTokens colors = tokens();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.sunken);
        painter.drawRoundedRect(rect().adjusted(0, 0, 0, kSpaceLg), 9, 9);
        painter.fillRect(0, height() - 1, width(), 1, colors.divider);
        m_logo.paint(&painter,
                     {layout()->itemAt(0)->geometry().topLeft(), QSize(kHomeLogoSize, kHomeLogoSize)});
    }

private:
    QIcon m_logo = programIcon();
};

} // namespace

ConnectPage::ConnectPage(Investigation &investigation, ClusterChecker &checker, Language &language,
                         QWidget *parent)
    : Panel(parent),
      m_investigation(investigation),
      m_language(language),
      m_found(new DiscoveredHosts(investigation, this)),
      m_tracker(new ClusterTracker(investigation, checker.store(), this)),
      m_dialogs(new ClusterDialogs(
          checker.store(), *m_tracker, language, [this] { return options().privileges; }, this)),
      m_scroll(new QScrollArea(this)),
      m_headline(new TextLabel(FontRole::Display, this)),
      m_tagline(makeMutedLabel(FontRole::Body, this)),
      m_add(new AddNodesPanel(language, this)),
      m_other(new OtherSourcesPanel(this)),
      m_secret(new SecretPanel(investigation, this)),
      m_hostKeys(new HostKeysPanel(investigation, this)),
      m_discovered(new DiscoveredPanel(*m_found, this)),
      m_nodes(new NodesPanel(investigation, language, this)),
      m_clusters(new ClustersPanel(checker, *m_dialogs, language, this)),
      m_recent(new RecentPanel(investigation, this)),
      m_howItWorks(new HowItWorksPanel(this)),
      m_paste(new PastePanel(this)),
      m_lists(new QWidget(this))
{
    setObjectName(QStringLiteral("connectPage"));
    buildUi();
    connectPanels();
    connectSignals();
    connectClusters();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    refresh();
}

void ConnectPage::buildUi()
{
    auto *contexts = new ContextsPanel(this);
    connect(contexts, &ContextsPanel::chosen, this, &ConnectPage::contextChosen);
    auto *lists = columnLayout(m_lists, kSpaceLg);
    for (QWidget *panel : QWidgetList{m_secret, m_hostKeys, m_discovered, m_nodes, m_clusters, contexts,
                                      m_recent, m_howItWorks}) {
        lists->addWidget(panel);
    }
    lists->addStretch(1);
    m_paste->hide();
    auto *lower = new QVBoxLayout;
    lower->addWidget(m_lists);
    lower->addWidget(m_paste);

    auto *content = new QWidget;
    auto *column = columnLayout(content, 0);
    QWidget *header = buildHeader();
    column->addWidget(header);
    column->addLayout(lower, 1);
    m_centered = {header->layout(), lower};
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidget(content);
    content->setAutoFillBackground(false);
    m_scroll->viewport()->setAutoFillBackground(false);
    body()->addWidget(m_scroll);
}

QWidget *ConnectPage::buildHeader()
{
    auto *titles = new QVBoxLayout;
    titles->setContentsMargins(kHomeLogoSize + kSpaceLg, 2, 0, kSpaceMd);
    titles->setSpacing(kSpaceXs);
    titles->addWidget(m_headline);
    titles->addWidget(m_tagline);
    auto *header = new HomeHeader;
    auto *column = new QVBoxLayout(header);
    column->setSpacing(kSpaceMd);
    column->addLayout(titles);
    column->addWidget(m_add);
    column->addWidget(m_other);
    return header;
}

void ConnectPage::resizeEvent(QResizeEvent *event)
{
    Panel::resizeEvent(event);
    const int side = std::max(kSpaceXl, (width() - kHomeContentWidth) / 2);
    const int padding = window()->width() < kCompactWidth ? kSpaceLg : 2 * kSpaceLg;
    m_centered.first()->setContentsMargins(side, padding, side, padding);
    m_centered.last()->setContentsMargins(side, kSpaceLg, side, kSpaceLg);
    m_scroll->widget()->update(); // the logo moves with the margins
}

void ConnectPage::retranslate()
{
    m_headline->setText(tr("Find the root cause"));
    m_tagline->setText(
        tr("Connect to any node over SSH. Works with the API server down. Read-only until you apply a fix."));
}

void ConnectPage::reveal(QWidget *panel)
{
    m_paste->hide();
    m_lists->show();
    // Its place is known only after the layouts have settled.
    QTimer::singleShot(kRefreshMilliseconds, this, [this, panel] {
        if (panel->isVisible() && panel != m_add) {
            m_scroll->ensureWidgetVisible(panel, 0, kSpaceLg);
        }
    });
}

void ConnectPage::connectClusters()
{
    connect(m_clusters, &ClustersPanel::openRequested, this, &ConnectPage::openCluster);
    connect(m_clusters, &ClustersPanel::maintenanceRequested, this, [this](const SavedCluster &saved) {
        emit maintenanceRequested();
        openCluster(saved);
    });
    connect(m_clusters, &ClustersPanel::rowFocused, this, [this](const QPoint &center) {
        m_scroll->ensureVisible(0, m_clusters->mapTo(m_scroll->widget(), center).y());
    });
    connect(m_clusters, &ClustersPanel::reloaded, this, &ConnectPage::refresh);
    connect(m_clusters, &ClustersPanel::problemFound, this, &ConnectPage::problemFound);
    connect(m_tracker, &ClusterTracker::failed, this,
            [this](const Error &error) { emit problemFound(m_language.errorText(error)); });
}

void ConnectPage::saveCluster()
{
    m_dialogs->saveOpenCase();
}

bool ConnectPage::replaceCase(const QString &title)
{
    return (!m_mayReplace || m_mayReplace()) && m_investigation.startNew(title).has_value();
}

void ConnectPage::openCluster(const SavedCluster &saved)
{
    if (replaceCase(saved.name)) {
        m_add->setPrivileges(saved.privileges);
        const QStringList nodes = m_investigation.addNodes(saved.nodes);
        m_tracker->follow(saved);
        reveal(m_nodes);
        emit collectRequested(nodes);
    }
}

void ConnectPage::connectPanels()
{
    connect(m_add, &AddNodesPanel::analysisRequested, this, &ConnectPage::textPasted);
    connect(m_add, &AddNodesPanel::connectRequested, this, &ConnectPage::connectNow);
    connect(m_add, &AddNodesPanel::noticePosted, this, &ConnectPage::noticePosted);
    connect(m_add, &AddNodesPanel::nodesEntered, this,
            [this](const QVector<Node> &nodes, AddNodesPanel::Intent intent) {
                // An unrelated host must not end up in a demo, or in the history of the saved cluster that is
                // open.
                const Case &open = m_investigation.currentCase();
                const bool isClosedSet = !m_tracker->name().isEmpty() || isRecordedDemo(open)
                    || std::ranges::any_of(open.nodes, isDemo, &NodeRecord::node);
                if (isClosedSet && intent != AddNodesPanel::Intent::Extend && !replaceCase({})) {
                    return;
                }
                reveal(m_nodes);
                if (m_investigation.addNodes(nodes).isEmpty()) {
                    emit noticePosted([] { return tr("These nodes are already added."); });
                }
            });
    connect(m_other, &OtherSourcesPanel::openRequested, this, &ConnectPage::openRequested);
    connect(m_add, &AddNodesPanel::scriptRequested, this, &ConnectPage::scriptRequested);
    connect(m_recent, &RecentPanel::fileChosen, this, &ConnectPage::openFileRequested);
    connect(m_other, &OtherSourcesPanel::demoRequested, this, &ConnectPage::demoRequested);
    connect(m_other, &OtherSourcesPanel::demoCaseRequested, this, &ConnectPage::openFileRequested);
    connect(m_other, &OtherSourcesPanel::maintenanceMenuRequested, this,
            &ConnectPage::maintenanceMenuRequested);
    connect(m_other, &OtherSourcesPanel::pasteRequested, this, &ConnectPage::showPaste);
    connect(m_recent, &RecentPanel::connectionSelected, this, &ConnectPage::addLines);
    connect(m_paste, &PastePanel::cancelled, this, [this] {
        reveal(m_add);
        focusFirst();
    });
    connect(m_paste, &PastePanel::pasted, this,
            &ConnectPage::textPasted); // text stays until a case is created
    connect(m_nodes, &NodesPanel::connectRequested, this, &ConnectPage::connectNow);
    connect(m_nodes, &NodesPanel::sudoRequested, this, &ConnectPage::collectWithSudo);
    connect(m_nodes, &NodesPanel::logRequested, this, &ConnectPage::logRequested);
    connect(m_nodes, &NodesPanel::retryRequested, this,
            [this](const QString &node) { emit collectRequested({node}); });
}

void ConnectPage::connectSignals()
{
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(kRefreshMilliseconds);
    connect(&m_refresh, &QTimer::timeout, this, &ConnectPage::refresh);
    const auto soon = [this] {
        if (!m_refresh.isActive()) {
            m_refresh.start();
        }
    };
    connect(&m_investigation, &Investigation::nodeChanged, this, soon);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, soon);
    connect(&m_investigation, &Investigation::leftOut, this,
            [this](const SkippedHost &left) { m_add->printSkippedHosts({left}); });
    connect(&m_investigation, &Investigation::nodesChanged, this, &ConnectPage::refresh);
    connect(&m_investigation, &Investigation::caseReplaced, this, &ConnectPage::startFresh);
    const auto revealPrompt = [this] {
        if (const PendingQuestions &questions = m_investigation.questions(); !questions.isEmpty()) {
            reveal(questions.secrets.front() ? static_cast<QWidget *>(m_secret) : m_hostKeys);
        }
    };
    connect(&m_investigation.questions().secrets, &SecretQueue::frontChanged, this, revealPrompt);
    connect(&m_investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this, revealPrompt);
    connect(new QShortcut(QKeySequence::Paste, this), &QShortcut::activated, this, [this] {
        m_paste->setText(QGuiApplication::clipboard()->text());
        showPaste();
    });
}

void ConnectPage::startFresh()
{
    m_add->setText({});
    m_paste->setText({});
    reveal(m_add);
    refresh();
}

QAbstractItemView *ConnectPage::nodeView() const
{
    return m_nodes->view();
}

void ConnectPage::showNode(const QString &node)
{
    reveal(m_nodes);
    m_nodes->choose(node);
}

void ConnectPage::editNode(const QString &node)
{
    reveal(m_nodes);
    m_nodes->edit(node);
}

void ConnectPage::refresh()
{
    m_nodes->refresh();
    const bool hasNodes = !m_investigation.currentCase().nodes.isEmpty();
    m_nodes->setVisible(hasNodes);
    m_add->setHasNodes(!m_nodes->waitingNodes().isEmpty());
    m_howItWorks->setVisible(!hasNodes && m_clusters->isEmpty());
}

CollectOptions ConnectPage::options() const
{
    CollectOptions options;
    options.privileges = m_add->privileges();
    options.networkTests = networkTestsEnabled();
    return options;
}

void ConnectPage::collectWithSudo()
{
    m_add->setPrivileges(ShellPrivileges::SudoPassword);
    emit collectRequested(nodesWithoutRoot(m_investigation.currentCase()));
}

void ConnectPage::focusFirst()
{
    m_add->focusText();
}

void ConnectPage::addLines(const QString &text)
{
    m_add->setText(text);
    m_add->submit(AddNodesPanel::Intent::Add);
}

void ConnectPage::addNodes(const NodeList &nodes)
{
    m_add->offer(nodes);
}

void ConnectPage::suggestHosts(const QStringList &addresses)
{
    reveal(m_add);
    m_add->setText(addresses.join(u'\n'));
    focusFirst();
}

void ConnectPage::showPaste()
{
    m_lists->hide();
    m_paste->show();
    m_paste->focusText();
}

void ConnectPage::connectNow()
{
    const QStringList nodes = m_nodes->waitingNodes();
    if (nodes.isEmpty()) {
        return;
    }
    QStringList lines;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        if (record.node.via == Via::Ssh && record.node.origin != NodeOrigin::Recorded) {
            lines.append(withoutSecrets(typedLineOf(record.node)));
        }
    }
    Recent::addConnection(lines);
    m_recent->refresh();
    emit collectRequested(nodes);
}

} // namespace gordian::ui
