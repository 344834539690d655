// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/networkpage.h"

#include "demo/demonode.h"
#include "demo/recordeddemos.h"
#include "network/networkboard.h"
#include "report/summary/caseformatter.h"
#include "session/investigation.h"
#include "shared/emptystate.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/panel.h"
#include "shared/preferences.h"
#include "shared/style/metrics.h"
#include "shared/verdictstatus.h"

#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

namespace {

bool hasTestableNode(const Case &shown)
{
    return !isRecordedDemo(shown) && std::ranges::any_of(shown.nodes, [](const NodeRecord &record) {
        return record.node.via != Via::Offline && !isDemo(record.node);
    });
}

void offerButton(QPushButton *button, const QString &text, bool isOffered)
{
    button->setText(text);
    button->setAccessibleName(text);
    button->setVisible(isOffered);
}

} // namespace

NetworkPage::NetworkPage(Investigation &investigation, Language &language, QWidget *parent)
    : QScrollArea(parent),
      m_investigation(investigation),
      m_language(language),
      m_content(new QWidget(viewport())),
      m_empty(new EmptyState(QStringLiteral("network"), m_content)),
      m_run(m_empty->addButton()),
      m_header(new ui::Panel(m_content)),
      m_status(new Pill(m_header)),
      m_confirmed(new Pill(m_header)),
      m_headline(new TextLabel(FontRole::Display, m_header)),
      m_impact(new TextLabel(FontRole::Body, m_header)),
      m_totals(makeMutedLabel(FontRole::Small, m_header)),
      m_notChecked(makeMutedLabel(FontRole::Small, m_content)),
      m_runAgain(new QPushButton(m_header)),
      m_fix(new QPushButton(m_header)),
      m_board(new NetworkBoard(m_content))
{
    setObjectName(QStringLiteral("networkPage"));
    setAccessibleName(tr("Network"));
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    m_empty->setObjectName(QStringLiteral("networkEmpty"));
    m_run->setObjectName(QStringLiteral("networkRun"));
    buildHeader();
    auto *column = columnLayout(m_content, kSpaceSm);
    column->addWidget(m_empty, 1);
    column->addWidget(m_header);
    column->addWidget(m_board, 1);
    column->addWidget(m_notChecked);
    m_notChecked->setContentsMargins(kSpaceLg, 0, kSpaceLg, kSpaceXs);
    setWidget(m_content);
    m_content->setAutoFillBackground(false);
    m_content->hide();

    connect(m_run, &QPushButton::clicked, this, &NetworkPage::testsRequested);
    connect(m_runAgain, &QPushButton::clicked, this, &NetworkPage::testsRequested);
    connect(m_fix, &QPushButton::clicked, this, &NetworkPage::fixRequested);
    connect(&investigation, &Investigation::caseReplaced, m_content, &QWidget::hide);
    connect(&investigation, &Investigation::caseReplaced, this, &NetworkPage::invalidate);
    connect(&investigation, &Investigation::diagnosisChanged, this, &NetworkPage::invalidate);
    connect(&investigation, &Investigation::nodesChanged, this, &NetworkPage::invalidate);
    connect(&investigation, &Investigation::collectingChanged, this, &NetworkPage::invalidate);
    connect(&language, &Language::changed, this, &NetworkPage::invalidate);
}

void NetworkPage::buildHeader()
{
    m_totals->setObjectName(QStringLiteral("networkTotals"));
    m_status->setObjectName(QStringLiteral("networkStatus"));
    makePrimary(m_fix);
    useIcon(m_fix, QStringLiteral("arrow-right"));
    m_fix->setLayoutDirection(Qt::RightToLeft); // the arrow follows the text
    auto *row = rowLayout(kSpaceSm);
    for (QWidget *part : QWidgetList{m_status, m_confirmed, m_totals, m_runAgain, m_fix}) {
        row->addWidget(part, part == m_totals ? 1 : 0);
    }
    m_header->body()->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, kSpaceMd);
    m_header->body()->setSpacing(kSpaceXs);
    m_header->body()->addLayout(row);
    for (TextLabel *label : {m_headline, m_impact}) {
        label->setMuted(label != m_headline);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setMinimumWidth(1); // a long path must not widen the page
        m_header->body()->addWidget(label);
    }
}

void NetworkPage::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    m_isStale = m_isStale || m_empty->isVisible(); // the option may have changed
    compute();
}

void NetworkPage::invalidate()
{
    m_isStale = true;
    compute();
}

void NetworkPage::compute()
{
    if (!m_isStale || m_isComputing || !isVisible()) {
        return;
    }
    m_isStale = false;
    if (m_investigation.isCollecting()) {
        return showContent({}, {}); // a test that is still running would be shown as not checked
    }
    m_isComputing = true;
    const auto work = [source = m_investigation.currentCase(), diagnosis = m_investigation.diagnosis(),
                       knowledge = m_investigation.knowledge(), language = m_language.phrases().language(),
                       isInProgress = m_investigation.isDiagnosing()] {
        const ReportInput input{source, diagnosis, knowledge};
        const Phrases phrases(language);
        const auto phase = isInProgress ? DiagnosisPhase::InProgress : DiagnosisPhase::Completed;
        return std::pair(narrate(input, phrases, phase),
                         summarizeNetwork(networkResults(source), CaseFormatter(input, phrases)));
    };
    onWorker(this, work, [this](const std::pair<Narrative, NetworkSummary> &content) {
        if (!m_isStale) {
            showContent(content.first, content.second);
        }
        m_isComputing = false;
        compute();
    });
}

void NetworkPage::showContent(const Narrative &narrative, const NetworkSummary &summary)
{
    const bool isLive = hasTestableNode(m_investigation.currentCase());
    const bool hasResults = !summary.tests.isEmpty();
    setAccessibleName(tr("Network"));
    m_empty->setVisible(!hasResults);
    m_header->setVisible(hasResults);
    m_board->setVisible(hasResults);
    m_notChecked->setVisible(!summary.notChecked.isEmpty());
    if (hasResults) {
        const Headline &headline = narrative.headline;
        VerdictStatus status;
        status.setStatus(narrative);
        QStringList impact{headline.caveat, headline.subtitle()};
        impact.removeAll(QString());
        m_status->setContent(status.tone, status.label, status.icon);
        m_confirmed->setContent(PillTone::Outline, tr("Confirmed"), QStringLiteral("check"));
        m_confirmed->setVisible(status.isConfirmed);
        m_headline->setText(safeText(status.headline));
        m_impact->setText(safeText(impact.join(u" · ")));
        m_impact->setVisible(!impact.isEmpty());
        m_totals->setText(safeText(summary.totals));
        m_notChecked->setText(safeText(summary.notChecked.join(u'\n')));
        const bool isManual = headline.next.kind == NextStep::Kind::Steps;
        offerButton(m_fix, isManual ? tr("How to fix") : tr("Review fix"),
                    isManual || headline.next.kind == NextStep::Kind::FixRun);
        offerButton(m_runAgain, tr("Test again"), isLive);
        m_board->setSummary(summary);
    } else {
        showEmptyState(isLive);
    }
    m_content->show();
}

void NetworkPage::showEmptyState(bool isLive)
{
    const bool isBusy = m_investigation.isCollecting();
    QStringList paragraphs{
        tr("The tests send a few TCP, UDP and ICMP packets from the nodes and their existing pods to other "
           "nodes and pods, the API server, cluster DNS and the configured resolvers. Nothing is deployed or "
           "changed. They require root, and a security monitor may report the use of nsenter.")};
    if (!isLive) {
        paragraphs << tr("To run them, connect to the nodes of a live cluster.");
    } else if (!networkTestsEnabled()) {
        paragraphs << tr("The tests are turned off under SSH options on the Connect page.");
    }
    m_empty->setTexts(isBusy ? tr("Collecting…") : tr("The pod network has not been tested"),
                      paragraphs.join(u"\n\n"));
    offerButton(m_run, tr("Run network tests"), isLive && !isBusy);
}

} // namespace gordian::ui
