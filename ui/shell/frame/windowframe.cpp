// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/windowframe.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/noderows.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"
#include "shell/frame/nodepopup.h"
#include "shell/frame/statusbar.h"
#include "shell/frame/topbar.h"
#include "shell/frame/viewrail.h"
#include "shell/windowactions.h"

#include "session/fixing/fixrunner.h"
#include "session/investigation.h"

#include <QEvent>
#include <QMenu>

namespace gordian::ui {

WindowFrame::WindowFrame(const Investigation &investigation, const FixRunner &fixRunner,
                         const Language &language, const WindowActions &actions, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_fixRunner(fixRunner),
      m_language(language),
      m_actions(actions),
      m_status(new StatusBar(this)),
      m_top(new TopBar(actions, this)),
      m_rail(new ViewRail(actions, this)),
      m_nodes(new NodePopup(this)),
      m_content(new QVBoxLayout)
{
    constexpr int kRefreshMilliseconds = 120;
    buildLayout();
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(kRefreshMilliseconds);
    connect(&m_refresh, &QTimer::timeout, this, &WindowFrame::refresh);
    connect(&investigation, &Investigation::nodeChanged, this, &WindowFrame::refreshSoon);
    connect(&investigation, &Investigation::nodesChanged, this, &WindowFrame::refreshSoon);
    connect(&investigation, &Investigation::diagnosisChanged, this, &WindowFrame::refreshSoon);
    connect(&investigation, &Investigation::collectingChanged, this, &WindowFrame::refreshSoon);
    connect(&investigation, &Investigation::caseReplaced, this, &WindowFrame::refreshSoon);
    connect(&investigation.questions().hostKeys, &HostKeyQueue::pendingChanged, this,
            &WindowFrame::refreshSoon);
    connect(&investigation.questions().secrets, &SecretQueue::frontChanged, this, &WindowFrame::refreshSoon);
    connect(&fixRunner, &FixRunner::stateChanged, this, &WindowFrame::refreshSoon);
    connect(&fixRunner, &FixRunner::actionChanged, this, &WindowFrame::refreshSoon);
    connect(&fixRunner, &FixRunner::finished, this, &WindowFrame::refreshSoon);
    connect(&fixRunner, &FixRunner::lost, this, &WindowFrame::refreshSoon);
    connect(m_status, &StatusBar::checkAgainRequested, actions.collectAgain, &QAction::trigger);
    connect(m_rail, &ViewRail::terminalClicked, this, &WindowFrame::chooseTerminal);
    connect(actions.nodes, &QAction::triggered, this, [this] { m_nodes->showBelow(m_top->clusterButton()); });
    setPage(Page::Connect);
    refresh();
}

void WindowFrame::buildLayout()
{
    auto *column = columnLayout(this, 0);
    auto *middle = new QHBoxLayout;
    column->addWidget(m_top);
    column->addLayout(middle, 1);
    column->addWidget(m_status);
    middle->addWidget(m_rail);
    middle->addLayout(m_content, 1);
    m_content->setSpacing(kSpaceSm);
}

QWidget &WindowFrame::messageArea() const
{
    return m_status->details();
}

void WindowFrame::setPage(Page page)
{
    m_top->setPage(page);
    m_rail->setPage(page);
    m_rail->setVisible(page != Page::Connect);
    m_content->setContentsMargins(page == Page::Connect ? kSpaceSm : 0, 0, kSpaceSm, 0);
}

void WindowFrame::setClusterName(const QString &name)
{
    m_clusterName = name;
    refreshSoon();
}

void WindowFrame::refreshSoon()
{
    if (!m_refresh.isActive()) {
        m_refresh.start();
    }
}

void WindowFrame::refresh()
{
    FrameState state = frameStateOf(m_investigation, m_language);
    if (!state.name.isEmpty() && !m_clusterName.isEmpty()) {
        state.name = m_clusterName;
    }
    m_liveNodes = state.liveNodes;
    m_top->setState(state);
    m_rail->setState(state);
    m_status->setState(state,
                       m_fixRunner.isChanging()
                           ? nodeName(m_investigation.currentCase(), m_fixRunner.currentNode())
                           : QString());
    m_nodes->setRows(nodeRows(m_investigation, m_language));
    m_actions.nodes->setEnabled(!state.name.isEmpty());
    for (int view = kStepCount; view < kPageCount; ++view) {
        m_actions.pages.at(size_t(view))->setEnabled(state.views.contains(Page(view)));
    }
    fitToWidth();
}

void WindowFrame::fitToWidth()
{
    for (FrameButton *button : m_top->findChildren<FrameButton *>() + m_rail->findChildren<FrameButton *>()) {
        button->setCompact(width() < kCompactWidth);
    }
    m_top->setRailWidth(m_rail->sizeHint().width());
}

void WindowFrame::chooseTerminal(QPoint menuPosition)
{
    if (m_liveNodes.size() == 1) {
        emit terminalRequested(m_liveNodes.first());
        return;
    }
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString &node : std::as_const(m_liveNodes)) {
        menu->addAction(
            safeText(nodeName(m_investigation.currentCase(), node)).replace(u'&', QStringLiteral("&&")), this,
            [this, node] { emit terminalRequested(node); });
    }
    menu->popup(menuPosition);
}

bool WindowFrame::event(QEvent *event)
{
    if (event->type() == QEvent::Resize) {
        fitToWidth();
    } else if (event->type() == QEvent::LanguageChange) {
        refresh();
    } else if (event->type() == QEvent::Paint) {
        emit painted();
    }
    return QWidget::event(event);
}

} // namespace gordian::ui
