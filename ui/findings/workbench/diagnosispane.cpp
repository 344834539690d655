// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/workbench/diagnosispane.h"

#include "findings/changesbar.h"
#include "findings/outputbox.h"
#include "findings/verdictbanner.h"
#include "findings/workbench/workbenchview.h"
#include "graph/componentstrip.h"
#include "graph/graphpanel.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/panel.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"

#include <QEvent>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMaxPathCardWidth = 340;

enum PaneSegment { WorkbenchSegment, GraphSegment };

} // namespace

DiagnosisPane::DiagnosisPane(QWidget *parent)
    : QWidget(parent),
      m_head(new Panel(this)),
      m_banner(new VerdictBanner(u"verdict"_s, m_head)),
      m_switch(new SegmentedControl({u"showWorkbench"_s, u"showGraph"_s}, m_banner)),
      m_path(new ComponentStrip(ComponentStrip::Size::Full, m_head)),
      m_separator(makeSeparator(m_head)),
      m_changes(new ChangesBar(m_head)),
      m_graph(new GraphPanel(m_head))
{
    m_banner->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    m_banner->addTool(m_switch);
    m_banner->addRow(m_path);
    for (QWidget *part : QWidgetList{m_banner, m_separator, m_changes, m_graph}) {
        m_head->body()->addWidget(part, part == m_graph ? 1 : 0);
    }
    columnLayout(this, kSpaceSm)->addWidget(m_head);
    m_graph->installEventFilter(this);
    connect(m_banner, &VerdictBanner::activated, this, &DiagnosisPane::activated);
    connect(m_switch, &SegmentedControl::currentChanged, this, &DiagnosisPane::refresh);
    connect(m_path, &ComponentStrip::componentRequested, this,
            [this](const QString &node, const QString &component) {
                emit activated({DetailLink::Kind::Vertex, node + u'/' + component});
            });
}

void DiagnosisPane::setContext(const DiagnosisContext &context)
{
    m_context = &context;
    m_switch->setTexts({tr("Workbench"), tr("Graph")});
    m_switch->setVisible(!context.deepestFailure.isEmpty());
    m_changes->setChanges(context.content.changes, context.content.names, *context.phrases);
    m_graph->setDiagnosis(context.diagnosis, {context.content.names.nodes}, *context.phrases);
    refresh();
}

void DiagnosisPane::createWorkbench()
{
    m_workbench = new WorkbenchView(this);
    m_workbench->installEventFilter(this);
    static_cast<QBoxLayout *>(layout())->addWidget(m_workbench, 1);
    connect(m_workbench, &WorkbenchView::activated, this, &DiagnosisPane::activated);
    connect(m_workbench->output(), &OutputBox::textSubmitted, this, &DiagnosisPane::textAdded);
    connect(m_workbench->output(), &OutputBox::fileDropped, this, &DiagnosisPane::fileAdded);
}

void DiagnosisPane::refresh()
{
    const bool isWorkbench = showsWorkbench();
    if (isWorkbench && !m_workbench) {
        createWorkbench();
    }
    m_banner->setVerdict(isWorkbench ? Verdict::ofWorkbench(*m_context) : Verdict::of(*m_context));
    QVector<ComponentCard> path =
        isWorkbench ? failurePathCards(m_context->diagnosis, *m_context->phrases) : QVector<ComponentCard>();
    for (ComponentCard &card : path) {
        card.version = m_context->words.nodeNames({card.node}); // here the place matters more
    }
    m_path->setCards(path);
    m_path->setMaximumWidth(std::max(m_path->minimumWidth(), int(path.size()) * kMaxPathCardWidth));
    m_path->setVisible(isWorkbench);
    m_separator->setVisible(!isWorkbench);
    m_graph->setVisible(!isWorkbench);
    if (m_workbench) {
        m_workbench->setVisible(isWorkbench);
    }
    showCurrent();
    orderTabsByLayout(*this);
    emit contentResized();
}

void DiagnosisPane::showCurrent()
{
    if (showsWorkbench()) {
        const QString vertex = m_context->card(m_current) ? m_current : m_context->deepestFailure;
        m_path->setCurrent(vertex);
        m_workbench->showVertex(*m_context, vertex);
    }
}

void DiagnosisPane::setCurrent(const QString &vertex)
{
    const QSignalBlocker blocker(m_graph);
    m_graph->setCurrent(vertex);
    if (std::exchange(m_current, vertex) != vertex) {
        showCurrent();
    }
}

void DiagnosisPane::setNotice(Health tone, const QString &text)
{
    if (m_workbench) {
        m_workbench->setNotice(tone, text);
    }
}

void DiagnosisPane::startFresh()
{
    m_graph->startFresh();
    setNotice(Health::Unknown, {});
    m_switch->setCurrent(WorkbenchSegment);
}

void DiagnosisPane::showGraph()
{
    if (showsWorkbench()) {
        m_switch->setCurrent(GraphSegment);
    }
}

bool DiagnosisPane::showsWorkbench() const
{
    return m_context && !m_context->deepestFailure.isEmpty() && m_switch->current() == WorkbenchSegment;
}

bool DiagnosisPane::isSettled() const
{
    return !m_workbench || m_workbench->isSettled();
}

QWidget *DiagnosisPane::content() const
{
    return showsWorkbench() ? static_cast<QWidget *>(m_workbench) : m_graph;
}

void DiagnosisPane::focusContent()
{
    showsWorkbench() ? m_workbench->setFocus() : m_graph->focusContent();
}

bool DiagnosisPane::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize) {
        emit contentResized();
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace gordian::ui
