// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "graph/graphpanel.h"

#include "graph/graphlistmodel.h"
#include "graph/graphview.h"
#include "report/summary/graphsummary.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QHeaderView>
#include <QSortFilterProxyModel>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeView>

namespace gordian::ui {

GraphPanel::GraphPanel(QWidget *parent)
    : QWidget(parent),
      m_view(new GraphView),
      m_list(new QTreeView),
      m_model(new GraphListModel(this)),
      m_sorted(new QSortFilterProxyModel(this)),
      m_stack(new QStackedWidget),
      m_title(new TextLabel(FontRole::Strong)),
      m_count(new TextLabel(FontRole::Small)),
      m_zoom(new TextLabel(FontRole::Small)),
      m_modes(new SegmentedControl({QStringLiteral("graphAsGraph"), QStringLiteral("graphAsList")}))
{
    buildList();
    m_stack->addWidget(m_view);
    m_stack->addWidget(m_list);
    auto *column = columnLayout(this, 0);
    column->addLayout(buildHeader());
    column->addWidget(m_stack, 1);
    connectSignals();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QToolButton *GraphPanel::addTool(const QString &name, const QString &icon)
{
    auto *button = new QToolButton;
    button->setObjectName(name);
    makeFlat(button);
    useIcon(button, icon);
    return button;
}

QLayout *GraphPanel::buildHeader()
{
    m_out = addTool(QStringLiteral("graphZoomOut"), QStringLiteral("minus"));
    m_in = addTool(QStringLiteral("graphZoomIn"), QStringLiteral("add"));
    m_fit = addTool(QStringLiteral("graphFit"), QStringLiteral("fit"));
    for (TextLabel *label : {m_title, m_count, m_zoom}) {
        label->setWordWrap(false);
        label->setMuted(label != m_title);
    }
    m_count->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_zoom->setObjectName(QStringLiteral("graphZoom"));
    m_zoom->setAlignment(Qt::AlignCenter);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(kSpaceXl, 6, kSpaceMd, 6);
    row->setSpacing(kSpaceXs);
    row->addWidget(m_title);
    row->addSpacing(kSpaceXs);
    row->addWidget(m_count, 1);
    for (QWidget *tool : std::initializer_list<QWidget *>{m_modes, m_out, m_zoom, m_in, m_fit}) {
        row->addWidget(tool);
    }
    return row;
}

void GraphPanel::buildList()
{
    m_list->setObjectName(QStringLiteral("graphList"));
    m_sorted->setSourceModel(m_model);
    m_sorted->setSortRole(GraphListModel::SortRole);
    m_sorted->setSortCaseSensitivity(Qt::CaseInsensitive);
    m_list->setModel(m_sorted);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAlternatingRowColors(true);
    m_list->setSortingEnabled(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setResizeContentsPrecision(0); // only the visible rows: there may be thousands
    m_list->sortByColumn(GraphListModel::StateColumn, Qt::AscendingOrder);
}

void GraphPanel::connectSignals()
{
    connect(m_fit, &QToolButton::clicked, m_view, &GraphView::fit);
    connect(m_in, &QToolButton::clicked, m_view, &GraphView::zoomIn);
    connect(m_out, &QToolButton::clicked, m_view, &GraphView::zoomOut);
    connect(m_modes, &SegmentedControl::currentChanged, this, [this](int index) { setMode(Mode(index)); });
    connect(m_view, &GraphView::listRequested, this, [this] { setMode(Mode::List); });
    connect(m_view, &GraphView::viewChanged, this, &GraphPanel::updateHeader);
    connect(m_view, &GraphView::cycleRequested, this, &GraphPanel::cycleRequested);
    connect(m_view, &GraphView::menuRequested, this, &GraphPanel::menuRequested);
    connect(m_list, &QWidget::customContextMenuRequested, this, [this](const QPoint &at) {
        emit menuRequested(m_list->indexAt(at).data(GraphListModel::VertexRole).toString(),
                           m_list->viewport()->mapToGlobal(at));
    });
    connect(m_view, &GraphView::currentChanged, this, &GraphPanel::currentChanged);
    connect(m_view, &GraphView::vertexActivated, this, &GraphPanel::vertexActivated);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &GraphPanel::listCurrentChanged);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex &index) {
        emit vertexActivated(index.data(GraphListModel::VertexRole).toString());
    });
}

void GraphPanel::listCurrentChanged(const QModelIndex &index)
{
    const QString vertex = index.siblingAtColumn(0).data(GraphListModel::VertexRole).toString();
    if (!vertex.isEmpty() && vertex != m_view->current()) {
        m_view->setCurrent(vertex);
    }
}

void GraphPanel::setDiagnosis(const Diagnosis &diagnosis, const GraphNames &names, const Phrases &phrases)
{
    const QString kept = m_view->current();
    const GraphContent content = graphContent(diagnosis, names.nodes, phrases);
    m_view->setContent(content);
    m_model->setContent(content);
    const QModelIndex row = m_sorted->mapFromSource(m_model->indexOf(kept));
    if (row.isValid() && m_list->currentIndex().row() != row.row()) {
        m_list->setCurrentIndex(row);
    }
}

GraphPanel::Mode GraphPanel::mode() const
{
    return m_stack->currentWidget() == m_list ? Mode::List : Mode::Picture;
}

void GraphPanel::setMode(Mode mode)
{
    const bool list = mode == Mode::List;
    const bool hadFocus = m_stack->currentWidget()->hasFocus();
    m_stack->setCurrentWidget(list ? static_cast<QWidget *>(m_list) : m_view);
    m_modes->setCurrent(int(mode));
    for (QToolButton *button : {m_fit, m_in, m_out}) {
        button->setEnabled(!list);
    }
    m_stack->setContentsMargins(0, 0, 0, list ? kSpaceSm : 0); // clear of the panel's rounded corners
    if (list) {
        setCurrent(m_view->current());
    }
    if (hadFocus) {
        m_stack->currentWidget()->setFocus();
    }
}

// Not a focus proxy: with one, Tab would skip the tools beside it.
void GraphPanel::focusContent()
{
    m_stack->currentWidget()->setFocus();
}

void GraphPanel::setCurrent(const QString &vertex)
{
    m_view->setCurrent(vertex);
    const QModelIndex row = m_sorted->mapFromSource(m_model->indexOf(vertex));
    if (row.isValid()) {
        m_list->setCurrentIndex(row);
    }
}

void GraphPanel::startFresh()
{
    setMode(Mode::Picture);
    m_list->selectionModel()->clear();
    m_list->scrollToTop();
    m_view->startFresh();
}

void GraphPanel::updateHeader()
{
    m_count->setText(tr("%n component(s)", nullptr, int(m_view->picture().cardOf.size())));
    m_zoom->setText(QStringLiteral("%1%").arg(m_view->zoomPercent()));
}

void GraphPanel::retranslate()
{
    const auto name = [](QToolButton *button, const QString &tip) {
        button->setToolTip(tip);
        button->setAccessibleName(tip);
    };
    m_title->setText(tr("Dependencies"));
    m_modes->setTexts({tr("Graph"), tr("List")});
    name(m_fit, tr("Zoom to fit (0)"));
    name(m_in, tr("Zoom in (+)"));
    name(m_out, tr("Zoom out (−)"));
    updateHeader();
    m_view->setAccessibleDescription(tr("Home and the arrow keys select a component. Page Up and Page Down "
                                        "switch nodes. D explains the dependency cycle."));
    m_list->setAccessibleName(tr("Component list"));
}

} // namespace gordian::ui
