// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/networkboard.h"

#include "network/pathpanel.h"
#include "network/testgridview.h"
#include "shared/layouts.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"

namespace gordian::ui {

namespace {

std::pair<int, int> mostRelevantCell(const TestGrid &grid)
{
    std::pair<int, int> best;
    std::pair<int, qsizetype> highest(-1, 0);
    for (auto cell = grid.cells.cbegin(); cell != grid.cells.cend(); ++cell) {
        if (const std::pair rank(relevanceOf(*cell), cell->hops.size()); rank > highest) {
            highest = rank;
            best = cell.key();
        }
    }
    return best;
}

int gridRelevance(const TestGrid &grid)
{
    return relevanceOf(grid.cells.value(mostRelevantCell(grid)));
}

} // namespace

NetworkBoard::NetworkBoard(QWidget *parent)
    : QWidget(parent),
      m_tabs(new SegmentedControl({QStringLiteral("networkPodsTab"), QStringLiteral("networkServicesTab")},
                                  this)),
      m_podsPanel(new Panel(this)),
      m_pods(new TestGridView(QStringLiteral("networkPods"), m_podsPanel)),
      m_servicesPanel(new Panel(this)),
      m_services(new TestGridView(QStringLiteral("networkServices"), m_servicesPanel)),
      m_path(new PathPanel(this))
{
    auto *matrices = new QHBoxLayout;
    const auto add = [&](Panel *panel, TestGridView *view, int stretch) {
        panel->removeSeparator();
        panel->body()->setContentsMargins(kSpaceMd, 0, kSpaceMd, 0);
        panel->body()->addWidget(view);
        panel->body()->addStretch();
        matrices->addWidget(panel, stretch);
        connect(view, &TestGridView::cellSelected, this,
                [this, view](int row, int column) { showCell(view, row, column); });
    };
    add(m_podsPanel, m_pods, 9);
    add(m_servicesPanel, m_services, 11);
    auto *stack = columnLayout(this, kSpaceSm);
    stack->addWidget(m_tabs);
    stack->addLayout(matrices);
    stack->addWidget(m_path, 1);
    connect(m_path, &PathPanel::reverseRequested, this, [this] { m_pods->selectCell(m_reverseCell); });
    connect(m_tabs, &SegmentedControl::currentChanged, this, [this](int tab) {
        arrange();
        if (TestGridView *view = tab == 0 ? m_pods : m_services; !view->selectionModel()->hasSelection()) {
            view->selectCell(mostRelevantCell(view->grid()));
        }
    });
}

void NetworkBoard::setSummary(const NetworkSummary &summary)
{
    m_tabs->setTexts({summary.pods.title, summary.services.title});
    m_podsPanel->setTitle(summary.pods.title, summary.pods.detail);
    m_servicesPanel->setTitle(summary.services.title, summary.services.detail);
    m_pods->setGrid(summary.pods);
    m_services->setGrid(summary.services);
    arrange();
    TestGridView *view = gridRelevance(summary.services) > gridRelevance(summary.pods) ? m_services : m_pods;
    view->selectCell(mostRelevantCell(view->grid()));
}

void NetworkBoard::showCell(TestGridView *view, int row, int column)
{
    const bool isPods = view == m_pods;
    const auto &cells = view->grid().cells;
    (isPods ? m_services : m_pods)->clearSelection();
    m_tabs->setCurrent(isPods ? 0 : 1);
    m_reverseCell = {column, row};
    m_path->setTest(cells.value({row, column}), isPods && row != column && cells.contains(m_reverseCell));
}

void NetworkBoard::arrange()
{
    // From the window, because the page's scroll bar depends on the arrangement. The margin is for the rail.
    const int available = window()->width() - 7 * kSpaceXl;
    const bool fitsBoth = m_pods->sizeHint().width() <= available * 9 / 20
        && m_services->sizeHint().width() <= available * 11 / 20;
    m_tabs->setVisible(!fitsBoth);
    m_podsPanel->setVisible(fitsBoth || m_tabs->current() == 0);
    m_servicesPanel->setVisible(fitsBoth || m_tabs->current() == 1);
}

void NetworkBoard::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    // Queued: the layout that is resizing this widget would miss the change.
    QMetaObject::invokeMethod(this, &NetworkBoard::arrange, Qt::QueuedConnection);
}

} // namespace gordian::ui
