// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "maintenance/maintenancepage.h"

#include "core/lists.h"
#include "fix/journal.h"
#include "maintenance/maintenancecard.h"
#include "maintenance/maintenanceformatter.h"
#include "maintenance/preflightpanel.h"
#include "session/clusters/clustertracker.h"
#include "session/investigation.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/metrics.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QScrollBar>

namespace gordian::ui {

MaintenancePage::MaintenancePage(Investigation &investigation, const ClusterTracker &tracker,
                                 const Language &language, QWidget *parent)
    : QScrollArea(parent),
      m_investigation(investigation),
      m_tracker(tracker),
      m_language(language),
      m_content(new QWidget(viewport())),
      m_badge(new HealthBadge(30, m_content)),
      m_headline(new TextLabel(FontRole::Display, m_content)),
      m_summary(makeMutedLabel(FontRole::Body, m_content)),
      m_back(new QPushButton(m_content)),
      m_export(new QPushButton(m_content)),
      m_primary(new QPushButton(m_content)),
      m_details(new PreflightPanel(m_content)),
      m_board(new QWidget(m_content)),
      m_grid(new QGridLayout(m_board))
{
    setObjectName(QStringLiteral("maintenancePage"));
    setFrameShape(NoFrame);
    setAccessibleName(tr("Maintenance"));
    setWidgetResizable(true);
    m_grid->setContentsMargins({});
    m_grid->setSpacing(kSpaceSm);
    auto *column = columnLayout(m_content, kSpaceSm);
    column->addWidget(buildHeader());
    column->addWidget(m_details, 1);
    column->addWidget(m_board, 1);
    setWidget(m_content);
    m_content->setAutoFillBackground(false);
    m_content->hide();

    connect(m_back, &QPushButton::clicked, this, [this] { showCheck({}); });
    connect(m_export, &QPushButton::clicked, this, &MaintenancePage::exportRequested);
    connect(m_primary, &QPushButton::clicked, this, [this] { activate(m_leadAction); });
    connect(m_details, &PreflightPanel::evidenceRequested, this, [this](const SourceRef &source) {
        emit activated({.kind = MaintenanceAction::Kind::ShowEvidence, .source = source});
    });
    connect(&investigation, &Investigation::caseReplaced, this, &MaintenancePage::forgetCase);
    connect(&investigation, &Investigation::diagnosisChanged, this, &MaintenancePage::invalidate);
    connect(&investigation, &Investigation::collectingChanged, this, &MaintenancePage::invalidate);
    connect(&tracker, &ClusterTracker::changed, this, &MaintenancePage::invalidate);
    connect(&language, &Language::changed, this, &MaintenancePage::invalidate);
    invalidate();
}

QWidget *MaintenancePage::buildHeader()
{
    m_badge->setObjectName(QStringLiteral("maintenanceHealth"));
    m_headline->setObjectName(QStringLiteral("maintenanceHeadline"));
    m_headline->setMinimumWidth(1);
    m_summary->setMinimumWidth(1);
    useIcon(m_export, QStringLiteral("export"));
    makePrimary(m_primary);
    auto *texts = columnLayout(2);
    texts->addWidget(m_headline);
    texts->addWidget(m_summary);
    auto *row = rowLayout(kSpaceMd);
    row->addWidget(m_badge);
    row->addLayout(texts, 1);
    for (QPushButton *button : {m_back, m_export, m_primary}) {
        row->addWidget(button);
    }
    auto *header = new ui::Panel(m_content);
    header->body()->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    header->body()->addLayout(row);
    return header;
}

void MaintenancePage::requestCheck(const QString &kind)
{
    m_request = [this, kind] {
        const auto choices =
            MaintenanceFormatter(m_state, m_tracker.cluster(), m_language.phrases()).checkChoices(kind);
        if (!choices.isEmpty()) {
            emit activated(choices.first());
        }
    };
    invalidate();
}

void MaintenancePage::requestRecovery(const QString &id)
{
    m_request = [this, id] {
        if (const RecoveryRule *rule = findBy(m_state.recoveries, id, &RecoveryRule::id)) {
            emit activated(
                MaintenanceFormatter(m_state, m_tracker.cluster(), m_language.phrases()).recover(*rule, {}));
        }
    };
    invalidate();
}

void MaintenancePage::forgetCase()
{
    ++m_caseNumber;
    m_checked.clear();
    m_shownCheck.clear();
    m_request = nullptr;
    m_content->hide();
    invalidate();
}

void MaintenancePage::invalidate()
{
    if (const auto &preflight = m_investigation.diagnosis().preflight;
        preflight && !m_investigation.isBusy()) {
        m_checked.insert(preflight->change.kind,
                         {m_investigation.currentCase(), m_investigation.diagnosis()});
    }
    m_isStale = true;
    compute();
}

void MaintenancePage::compute()
{
    // Half of a collection would show what is missing as not needed.
    m_content->setEnabled(!m_investigation.isCollecting());
    if (!m_isStale || m_isComputing || !isVisible() || m_investigation.isBusy()) {
        return;
    }
    m_isStale = false;
    m_isComputing = true;
    const auto work = [source = m_investigation.currentCase(), diagnosis = m_investigation.diagnosis(),
                       knowledge = m_investigation.knowledge(), checked = m_checked,
                       language = m_language.phrases().language(), isLive = hasLiveNodes(m_investigation)] {
        MaintenanceState state =
            maintenanceStateOf({source, diagnosis, knowledge}, checked, Phrases(language),
                               isLive ? std::optional(QDateTime::currentDateTimeUtc()) : std::nullopt);
        state.downloads = downloadedSnapshots(source, fixRunsIn(defaultJournalDirectory()));
        return state;
    };
    onWorker(this, work, [this, caseNumber = m_caseNumber](const MaintenanceState &state) {
        m_isComputing = false;
        if (caseNumber == m_caseNumber) {
            m_state = state;
            showState();
        }
        if (!m_isStale && m_request) {
            std::exchange(m_request, nullptr)();
        }
        compute();
    });
}

void MaintenancePage::showState()
{
    const MaintenanceContent content =
        MaintenanceFormatter(m_state, m_tracker.cluster(), m_language.phrases()).content();
    while (m_cards.size() < content.sections.size()) {
        m_cards << new MaintenanceCard(m_board);
        connect(m_cards.last(), &MaintenanceCard::activated, this, &MaintenancePage::activate);
    }
    for (qsizetype i = 0; i < m_cards.size(); ++i) {
        m_cards.at(i)->setContent(content.sections.at(i));
    }
    const PreflightSummary shown = m_state.checks.value(m_shownCheck).summary;
    const Headline &verdict = shown.headline;
    const bool isOutdated = m_state.checks.value(m_shownCheck).isOutdated;
    const bool showsCheck = !shown.entries.isEmpty();
    showLead(showsCheck ? MaintenanceRow{isOutdated ? Health::Unknown : verdict.health, verdict.what,
                                         verdict.why + u'\n' + verdict.next.text}
                        : content.lead);
    m_details->setContent(shown, m_language.phrases());
    m_board->setVisible(!showsCheck);
    m_back->setVisible(showsCheck);
    arrange();
    m_content->show();
    orderTabsByLayout(*m_content);
}

void MaintenancePage::showLead(const MaintenanceRow &lead)
{
    setAccessibleName(tr("Maintenance"));
    m_badge->setHealth(lead.health.value_or(Health::Unknown));
    m_headline->setText(safeText(lead.title));
    m_summary->setText(safeText(lead.detail));
    m_leadAction = lead.actions.value(0);
    setTextAndName(m_back, tr("Back"));
    setTextAndName(m_export, tr("Export report"));
    setTextAndName(m_primary, m_leadAction.text);
    m_primary->setVisible(!lead.actions.isEmpty());
    m_primary->setEnabled(m_leadAction.isEnabled);
}

void MaintenancePage::showCheck(const QString &kind)
{
    m_shownCheck = kind;
    setFocus();
    showState();
    verticalScrollBar()->setValue(0);
}

void MaintenancePage::arrange()
{
    const auto narrowest = [](const MaintenanceCard *card) { return card->minimumSizeHint().width(); };
    const int widest = m_cards.isEmpty() ? 0 : std::ranges::max(mapped(m_cards, narrowest));
    const int columns = window()->width() < kCompactWidth || 3 * (widest + kSpaceLg) > width() ? 2 : 3;
    for (int i = 0; i < m_cards.size(); ++i) {
        m_grid->removeWidget(m_cards.at(i));
        m_grid->addWidget(m_cards.at(i), i / columns, i % columns);
    }
    for (int column = 0; column < 3; ++column) {
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
    }
}

void MaintenancePage::activate(const MaintenanceAction &action)
{
    if (action.kind == MaintenanceAction::Kind::ShowCheck) {
        showCheck(action.change.kind);
    } else {
        emit activated(action);
    }
}

void MaintenancePage::hideEvent(QHideEvent *event)
{
    m_request = nullptr; // or the next visit would start it
    QScrollArea::hideEvent(event);
}

void MaintenancePage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !m_shownCheck.isEmpty()) {
        showCheck({});
    } else {
        QScrollArea::keyPressEvent(event);
    }
}

void MaintenancePage::resizeEvent(QResizeEvent *event)
{
    arrange();
    QScrollArea::resizeEvent(event);
}

void MaintenancePage::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    invalidate(); // ages advance, and a fix may have run
}

} // namespace gordian::ui
