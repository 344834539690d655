// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/collectpage.h"

#include "core/text/join.h"
#include "progress/collectrows.h"
#include "progress/collecttable.h"
#include "progress/commandspanel.h"
#include "progress/gapspanel.h"
#include "progress/interimverdict.h"
#include "shared/emptystate.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include "report/summary/headline.h"
#include "session/investigation.h"

#include <QProgressBar>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>

namespace gordian::ui {

namespace {
constexpr int kRefreshMilliseconds = 120;
constexpr int kTickMilliseconds = 1000;
} // namespace

CollectPage::CollectPage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_stack(new QStackedWidget(this)),
      m_empty(new EmptyState(QStringLiteral("collect"), this)),
      m_goConnect(m_empty->addButton()),
      m_title(new TextLabel(FontRole::Display, this)),
      m_state(makeMutedLabel(FontRole::Body, this)),
      m_bar(new QProgressBar(this)),
      m_cancel(new QPushButton(this)),
      m_rerun(new QPushButton(this)),
      m_banner(new InterimVerdict(investigation, language, this)),
      m_nodes(new Panel(this)),
      m_table(new CollectTable(m_nodes)),
      m_gaps(new GapsPanel(investigation, language, this)),
      m_commandList(new CommandsPanel(this))
{
    setObjectName(QStringLiteral("collectPage"));
    m_uptime.start();
    buildUi();
    connectSignals();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void CollectPage::buildUi()
{
    auto *work = new QWidget(m_stack);
    auto *summary = new Panel(work);
    summary->body()->addLayout(buildHeader());
    summary->body()->addWidget(makeSeparator(summary));
    summary->body()->addWidget(m_banner);
    m_nodes->body()->addWidget(m_table);
    auto *column = columnLayout(work, kSpaceSm);
    column->addWidget(summary);
    column->addWidget(m_nodes);
    column->addWidget(m_gaps);
    column->addWidget(m_commandList, 1);
    m_stack->addWidget(m_empty);
    m_stack->addWidget(work);
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->addWidget(m_stack);
}

QLayout *CollectPage::buildHeader()
{
    useIcon(m_rerun, QStringLiteral("retry"));
    m_state->setObjectName(QStringLiteral("collectState"));
    m_bar->setTextVisible(false);
    m_bar->setFixedHeight(6);
    m_cancel->setObjectName(QStringLiteral("cancelCollecting"));
    m_rerun->setObjectName(QStringLiteral("collectAgain"));
    auto *texts = columnLayout(2);
    texts->addWidget(m_title);
    texts->addWidget(m_state);
    auto *row = rowLayout(kSpaceSm);
    row->addLayout(texts, 1);
    row->addWidget(m_cancel, 0, Qt::AlignTop);
    row->addWidget(m_rerun, 0, Qt::AlignTop);
    auto *column = new QVBoxLayout;
    column->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    column->setSpacing(kSpaceSm);
    column->addLayout(row);
    column->addWidget(m_bar);
    return column;
}

QAbstractItemView *CollectPage::nodeView() const
{
    return m_table;
}

void CollectPage::connectSignals()
{
    connect(m_goConnect, &QPushButton::clicked, this, &CollectPage::connectRequested);
    connect(m_cancel, &QPushButton::clicked, &m_investigation, &Investigation::cancel);
    connect(m_rerun, &QPushButton::clicked, this, &CollectPage::rerunRequested);
    connect(m_gaps, &GapsPanel::sudoRequested, this, &CollectPage::sudoRequested);
    connect(m_banner, &InterimVerdict::findingsRequested, this, &CollectPage::findingsRequested);
    connect(m_banner, &InterimVerdict::retryRequested, this, &CollectPage::retryRequested);
    connect(m_table, &CollectTable::retryRequested, this,
            [this](const QString &node) { emit retryRequested({node}); });
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex &index) {
        emit nodeSelected(index.siblingAtColumn(0).data(NodeModel::IdRole).toString());
    });
    m_refresh.setSingleShot(true);
    m_refresh.setInterval(kRefreshMilliseconds);
    m_tick.setInterval(kTickMilliseconds);
    connect(&m_refresh, &QTimer::timeout, this, &CollectPage::refresh);
    connect(&m_tick, &QTimer::timeout, this, &CollectPage::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &CollectPage::refresh,
            Qt::QueuedConnection);
    connect(&m_investigation, &Investigation::artifactArrived, this, &CollectPage::refreshSoon);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &CollectPage::refreshSoon);
    connect(&m_investigation, &Investigation::nodesChanged, this, &CollectPage::refreshSoon);
    connect(&m_investigation, &Investigation::nodeChanged, this, &CollectPage::refreshSoon);
    connect(&m_investigation, &Investigation::nodeChanged, this, &CollectPage::updateNodeTimer);
    connect(&m_investigation, &Investigation::caseReplaced, this, [this] {
        m_clock = {};
        m_runStart = {};
        refresh();
    });
    connect(&m_investigation, &Investigation::nodesChanged, this, [this] {
        const QStringList timed = m_clock.nodes(); // a removed node reports no further state
        for (const QString &node : timed) {
            updateNodeTimer(node);
        }
    });
    connect(&m_investigation, &Investigation::collectingChanged, this, [this](bool collecting) {
        if (collecting) {
            m_clock.startRun(m_uptime.elapsed());
            m_runStart = QDateTime::currentDateTimeUtc();
            m_bar->reset();
            m_tick.start();
        } else {
            m_tick.stop();
        }
        refresh();
    });
}

void CollectPage::updateNodeTimer(const QString &node)
{
    using Activity = CollectClock::Activity;
    const NodeRecord *record = m_investigation.currentCase().node(node);
    const Activity busy =
        m_investigation.progress(node).waitsForUser ? Activity::AtPrompt : Activity::Working;
    m_clock.setActivity(node, record && isNodeBusy(*record) ? busy : Activity::Idle, m_uptime.elapsed());
}

void CollectPage::refreshSoon()
{
    if (isVisible() && !m_refresh.isActive()) {
        m_refresh.start();
    }
}

void CollectPage::refresh()
{
    if (!isVisible()) {
        return;
    }
    const Case &shown = m_investigation.currentCase();
    m_stack->setCurrentIndex(hasBegun(shown) || m_investigation.isCollecting() ? 1 : 0);
    const CommandsByNode commands = commandsRun(shown, m_runStart);
    QVector<CollectRow> rows = collectRows(m_investigation, m_language, commands);
    m_commands = 0;
    for (CollectRow &row : rows) {
        const qint64 milliseconds = m_clock.ofNode(row.id, m_uptime.elapsed());
        row.time = milliseconds < 0 ? QStringLiteral("—") : m_language.phrases().duration(milliseconds);
        m_commands += row.commands;
    }
    m_table->setRows(rows);
    const CollectRow current = m_table->currentRow();
    const ReportInput input{shown, m_investigation.diagnosis(), m_investigation.knowledge()};
    m_commandList->setCommands(current.name, commands.value(current.id),
                               CaseFormatter(input, m_language.phrases()));
    refreshHeader();
    m_banner->refresh();
    m_gaps->refresh();
}

void CollectPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

QString CollectPage::remaining() const
{
    constexpr qint64 kEtaDelayMs = 1500;
    if (m_clock.isAtPrompt()) {
        return tr("waiting for your input");
    }
    // The first results include the login, and say little about the rest.
    if (2 * m_done < m_total || m_total <= m_done || elapsed() < kEtaDelayMs) {
        return {};
    }
    const qint64 seconds = elapsed() * (m_total - m_done) / m_done / 1000;
    if (seconds < 5) {
        return tr("a few seconds left");
    }
    constexpr qint64 kMinute = 60;
    return seconds < kMinute ? tr("about %n second(s) left", nullptr, int((seconds + 4) / 5 * 5))
                             : tr("about %n minute(s) left", nullptr, int((seconds + kMinute - 1) / kMinute));
}

void CollectPage::refreshHeader()
{
    m_done = 0;
    m_total = 0;
    bool anyLive = false;
    for (const NodeRecord &record : m_investigation.currentCase().nodes) {
        const NodeProgress progress = m_investigation.progress(record.node.id);
        m_done += progress.probesDone;
        m_total += progress.probesTotal;
        anyLive = anyLive || record.node.via != Via::Offline;
    }
    const bool busy = m_investigation.isCollecting();
    m_bar->setVisible(busy);
    // The bar never moves back when more commands are planned.
    m_bar->setValue(busy ? std::max(m_bar->value(), collectPercent(m_done, m_total)) : 0);
    m_cancel->setVisible(busy);
    m_rerun->setVisible(!busy && anyLive);
    m_title->setText(titleText());
    m_state->setText(stateText());
    m_state->setVisible(!m_state->text().isEmpty());
}

QString CollectPage::titleText() const
{
    const Case &shown = m_investigation.currentCase();
    if (m_investigation.isCollecting()) {
        return tr("Collecting from %n node(s)", nullptr,
                  std::max(1, int(std::ranges::count_if(shown.nodes, isNodeBusy))));
    }
    if (shown.artifacts.isEmpty()) {
        return tr("No data collected");
    }
    if (m_investigation.isDiagnosing() && !wasStopped(shown)) {
        return tr("Analyzing the data");
    }
    return wasStopped(shown) ? tr("Stopped") : tr("Collection finished");
}

// No total is shown: the number of probes depends on their output.
QString CollectPage::stateText() const
{
    QStringList parts;
    if (m_commands > 0) {
        parts << tr("%n command(s) run", nullptr, m_commands);
    }
    if (m_investigation.isCollecting()) {
        const auto hasLoggedIn = [](const NodeRecord &each) { return !each.account.isEmpty(); };
        const bool isLoggingIn =
            m_done == 0 && std::ranges::none_of(m_investigation.currentCase().nodes, hasLoggedIn);
        parts << (isLoggingIn ? tr("authenticating") : QString()) << remaining();
    } else if (m_commands > 0 && elapsed() >= 0) {
        parts << m_language.phrases().duration(elapsed());
    }
    return dotSeparated(parts);
}

void CollectPage::retranslate()
{
    m_empty->setTexts(tr("No data collected yet"),
                      tr("Add nodes or open a saved case. Results from each node appear here as they arrive, "
                         "with an initial diagnosis in a few seconds."));
    m_goConnect->setText(tr("Go to &Connect"));
    m_goConnect->setAccessibleName(tr("Go to Connect"));
    m_cancel->setText(tr("&Stop collecting"));
    m_cancel->setAccessibleName(tr("Stop collecting and keep the data"));
    m_rerun->setText(tr("Collect &again"));
    m_rerun->setAccessibleName(tr("Collect data again from all nodes"));
    m_bar->setAccessibleName(tr("Collection progress"));
    m_table->setAccessibleName(tr("Nodes and components"));
    m_nodes->setTitle(tr("Nodes"));
    refresh();
}

} // namespace gordian::ui
