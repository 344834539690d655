// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/viewrail.h"

#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shell/windowactions.h"

#include <QMenu>

namespace gordian::ui {

ViewRail::ViewRail(const WindowActions &actions, QWidget *parent) : QWidget(parent), m_actions(actions)
{
    setObjectName(QStringLiteral("viewRail"));
    auto *column = columnLayout(this, kSpaceXs, {6, 0, 6, 0});
    m_views = {{Page::Findings, addButton("view-graph", "graph")},
               {Page::Overview, addButton("view-overview", "overview")},
               {Page::Changes, addButton("view-changes", "changes")},
               {Page::Workloads, addButton("view-workloads", "cube")},
               {Page::Network, addButton("view-network", "network")},
               {Page::Timeline, addButton("view-timeline", "clock")},
               {Page::Logs, addButton("view-logs", "logs")},
               {Page::Maintenance, addButton("view-maintenance", "wrench")}};
    for (const auto &[page, button] : m_views.asKeyValueRange()) {
        button->setCheckable(true);
        connect(button, &QAbstractButton::clicked, actions.pages.at(size_t(page)), &QAction::trigger);
    }
    m_terminal = addButton("view-terminal", "terminal");
    column->addStretch();
    m_settings = addButton("view-settings", "settings");
    connect(m_terminal, &QAbstractButton::clicked, this,
            [this] { emit terminalClicked(mapToGlobal(QPoint(width(), m_terminal->y()))); });
    connect(m_settings, &QAbstractButton::clicked, this, [this] {
        QMenu &menu = m_actions.viewMenu();
        menu.popup(mapToGlobal(QPoint(width(), height() - menu.sizeHint().height())));
    });
}

ViewButton *ViewRail::addButton(const char *name, const char *icon)
{
    auto *button = new ViewButton(name, icon, this);
    button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    layout()->addWidget(button);
    return button;
}

void ViewRail::setState(const FrameState &state)
{
    setAccessibleName(tr("Views"));
    for (const auto &[page, button] : m_views.asKeyValueRange()) {
        const bool hasData = state.views.contains(page);
        button->setEnabled(hasData);
        button->setTitle(page == Page::Findings ? tr("Graph") : m_actions.pages.at(size_t(page))->iconText(),
                         hasData ? QString() : tr("no data"));
    }
    m_terminal->setEnabled(!state.liveNodes.isEmpty());
    m_terminal->setTitle(tr("Terminal"), state.liveNodes.isEmpty() ? tr("not connected") : QString());
    m_settings->setTitle(tr("Settings"));
}

void ViewRail::setPage(Page page)
{
    for (const auto &[view, button] : m_views.asKeyValueRange()) {
        button->setChecked(view == page);
    }
}

} // namespace gordian::ui
