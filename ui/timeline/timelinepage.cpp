// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "timeline/timelinepage.h"

#include "session/investigation.h"
#include "shared/currentnarrative.h"
#include "shared/emptystate.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/panel.h"
#include "shared/rowtable.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"
#include "timeline/timelinelegend.h"
#include "timeline/timelineview.h"

#include <QComboBox>
#include <QPushButton>
#include <QSplitter>

namespace gordian::ui {

TimelinePage::TimelinePage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_model(new TimelineModel(this)),
      m_empty(new EmptyState(QStringLiteral("clock"), this)),
      m_splitter(new QSplitter(Qt::Vertical, this)),
      m_chartPanel(new Panel(m_splitter)),
      m_eventsPanel(new Panel(m_splitter)),
      m_node(new QComboBox(m_chartPanel)),
      m_span(new SegmentedControl({QStringLiteral("timeline15m"), QStringLiteral("timeline1h"),
                                   QStringLiteral("timeline6h"), QStringLiteral("timeline24h"),
                                   QStringLiteral("timelineAll")},
                                  m_chartPanel)),
      m_view(new TimelineView(*m_model, m_chartPanel)),
      m_legend(new TimelineLegend(m_chartPanel)),
      m_showComponent(new QPushButton(m_eventsPanel)),
      m_open(new QPushButton(m_eventsPanel)),
      m_table(new RowTable(m_eventsPanel))
{
    setObjectName(QStringLiteral("timelinePage"));
    buildUi();
    connectSignals();
}

void TimelinePage::buildUi()
{
    m_node->setObjectName(QStringLiteral("timelineNode"));
    m_node->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_node->setMinimumContentsLength(12);
    m_legend->setObjectName(QStringLiteral("timelineLegend"));
    useFont(m_legend, FontRole::Small);
    m_chartPanel->addTool(m_node);
    m_chartPanel->addTool(m_span);
    m_chartPanel->body()->addWidget(m_view, 1);
    m_chartPanel->body()->addWidget(makeSeparator(m_chartPanel));
    m_chartPanel->body()->addWidget(m_legend);
    m_showComponent->setObjectName(QStringLiteral("timelineComponent"));
    m_open->setObjectName(QStringLiteral("timelineOpen"));
    m_table->setObjectName(QStringLiteral("timelineTable"));
    m_table->setModel(m_model);
    m_table->setColumnWidths({18, 10, 21, 24, 0});
    m_eventsPanel->addTool(m_showComponent);
    m_eventsPanel->addTool(m_open);
    m_eventsPanel->body()->addWidget(m_table);
    m_splitter->setHandleWidth(kSpaceSm);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({6100, 3900});
    m_empty->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_empty);
    column->addWidget(m_splitter);
    m_view->setProperty("firstFocus", true);
}

void TimelinePage::connectSignals()
{
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &TimelinePage::reload);
    connect(&m_investigation, &Investigation::collectingChanged, this, &TimelinePage::reload);
    connect(&m_investigation, &Investigation::caseReplaced, this, [this] {
        m_isSpanChosen = false;
        m_node->clear();
        reload();
    });
    connect(&m_language, &Language::changed, this, &TimelinePage::reload);
    connect(m_node, &QComboBox::activated, this, &TimelinePage::reload);
    connect(m_span, &SegmentedControl::currentChanged, this, [this] {
        m_isSpanChosen = true;
        applySpan();
    });
    connect(m_view, &TimelineView::currentChanged, this, &TimelinePage::showSelection);
    connect(m_view, &TimelineView::activated, this, &TimelinePage::openEvidence);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection &selected) { m_view->setCurrent(selected.value(0).top()); });
    connect(m_table, &QTableView::activated, this,
            [this](const QModelIndex &index) { openEvidence(index.row()); });
    connect(m_open, &QPushButton::clicked, this, [this] { openEvidence(m_view->current()); });
    connect(m_showComponent, &QPushButton::clicked, this, [this] {
        const TimelineEvent selected = m_model->events().value(m_view->current());
        emit componentRequested(selected.node, selected.component);
    });
}

void TimelinePage::retranslate()
{
    m_empty->setTexts(
        tr("No timeline"),
        tr("The collected data contains no starts, exits, changes or errors with a timestamp."));
    m_span->setTexts({tr("15 min"), tr("1 h"), tr("6 h"), tr("24 h"), tr("All")});
    m_span->setAccessibleName(tr("Time range"));
    m_node->setAccessibleName(tr("Node"));
    m_view->setAccessibleName(tr("Timeline of runs, restarts and changes"));
    m_eventsPanel->setTitle(tr("Events"), m_language.phrases().number(m_model->rowCount()));
    m_table->setAccessibleName(tr("Events"));
    setTextAndName(m_showComponent, tr("Show in graph"));
    setTextAndName(m_open, tr("Open in Logs"));
}

void TimelinePage::listNodes()
{
    const Case &shown = m_investigation.currentCase();
    const QVariant chosen = m_node->currentData();
    m_node->clear();
    m_node->addItem(tr("All nodes"), QString());
    for (const NodeRecord &record : shown.nodes) {
        m_node->addItem(safeText(nodeName(shown, record.node.id)), record.node.id);
    }
    m_node->setCurrentIndex(std::max(0, m_node->findData(chosen)));
    m_node->setVisible(shown.nodes.size() > 1);
    m_table->setColumnHidden(TimelineModel::NodeColumn, shown.nodes.size() <= 1);
}

void TimelinePage::reload()
{
    m_isStale = !isVisible();
    if (m_isStale) {
        return;
    }
    listNodes();
    const Diagnosis diagnosis = displayedDiagnosis(m_investigation);
    const ReportInput input{m_investigation.currentCase(), diagnosis, m_investigation.knowledge()};
    const TimelineEvent selected = m_model->events().value(m_view->current());
    m_model->setTimeline(CaseFormatter(input, m_language.phrases()), m_node->currentData().toString());
    const bool isEmpty = m_model->lanes().isEmpty() && m_node->currentIndex() == 0;
    m_empty->setVisible(isEmpty);
    m_splitter->setVisible(!isEmpty);
    if (!m_isSpanChosen) {
        const QSignalBlocker quiet(m_span);
        m_span->setCurrent(defaultTimelineSpan(diagnosis.timeline));
    }
    retranslate();
    applySpan();
    m_view->setCurrent(m_model->find(selected));
    showSelection(m_view->current());
}

void TimelinePage::applySpan()
{
    // The axis of all nodes, so that switching between nodes keeps it.
    const TimeAxis axis =
        timeAxis(m_investigation.diagnosis().timeline, kTimelineSpans.at(size_t(m_span->current())));
    const QVector<TimelineEvent> &events = m_model->events();
    const int earlier = int(std::ranges::count_if(
        events, [&](const TimelineEvent &event) { return event.time.toMSecsSinceEpoch() < axis.from; }));
    QStringList details{
        tr("until %1").arg(m_language.phrases().timePoint(QDateTime::fromMSecsSinceEpoch(axis.to)))};
    if (earlier > 0) {
        details << tr("%n earlier event(s)", nullptr, earlier);
    }
    m_chartPanel->setTitle(tr("Timeline"), details.join(QStringLiteral(" · ")));
    m_view->setAxis(axis);
    m_legend->setSymbols(symbolsShown(m_model->lanes(), events, axis), m_language.phrases());
    if (m_view->current() < 0) {
        m_table->doItemsLayout();
        m_table->scrollTo(m_model->index(earlier, 0), QAbstractItemView::PositionAtTop);
    }
}

void TimelinePage::showSelection(int row)
{
    const TimelineEvent selected = m_model->events().value(row);
    m_showComponent->setEnabled(row >= 0);
    m_open->setEnabled(!selected.source.isNull());
    m_table->selectionModel()->setCurrentIndex(
        m_model->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    while (row >= 0 && !m_view->axis().contains(selected.time.toMSecsSinceEpoch())
           && m_span->current() + 1 < int(kTimelineSpans.size())) {
        m_span->setCurrent(m_span->current() + 1);
    }
}

void TimelinePage::openEvidence(int row)
{
    if (const SourceRef source = m_model->events().value(row).source; !source.isNull()) {
        emit evidenceRequested(source);
    }
}

void TimelinePage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_isStale) {
        reload();
    }
}

} // namespace gordian::ui
