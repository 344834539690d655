// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/diagnosisviews.h"

#include "findings/findingspage.h"
#include "shared/emptystate.h"
#include "shared/metrics.h"
#include "shared/summary.h"
#include "shell/discoveredbar.h"
#include "shell/pagestack.h"

#include "session/investigation.h"

#include <QEvent>
#include <QPushButton>
#include <QVBoxLayout>

namespace gordian::ui {

DiagnosisViews::DiagnosisViews(Investigation &investigation, Language &language, DiscoveredHosts &found,
                               QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_discovered(new DiscoveredBar(found, this)),
      m_stack(new PageStack(this)),
      m_empty(new EmptyState(QStringLiteral("findings"), m_stack)),
      m_connect(m_empty->addButton()),
      m_demo(m_empty->addButton()),
      m_findings(new FindingsPage(investigation, language, m_stack))
{
    m_empty->setObjectName(QStringLiteral("noFindings"));
    m_empty->hide();
    m_findings->setProperty("firstFocus", true);
    m_findings->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(kSpaceSm);
    column->addWidget(m_discovered);
    column->addWidget(m_stack, 1);
    connect(m_connect, &QPushButton::clicked, this, [this] { emit pageRequested(Page::Connect); });
    connect(m_demo, &QPushButton::clicked, this, &DiagnosisViews::demoRequested);
    connect(m_discovered, &DiscoveredBar::accepted, this, &DiagnosisViews::diagnosisRequested);
    connect(&investigation, &Investigation::nodesChanged, this, &DiagnosisViews::refresh);
    connect(&investigation, &Investigation::nodeChanged, this, &DiagnosisViews::refresh);
    refresh();
    retranslate();
}

void DiagnosisViews::refresh()
{
    m_stack->setCurrent(hasBegun(m_investigation.currentCase()) ? currentView() : m_empty);
}

void DiagnosisViews::setView(Page view)
{
    m_view = view;
    refresh();
}

QWidget *DiagnosisViews::currentView()
{
    return m_findings;
}

bool DiagnosisViews::isSettled() const
{
    return m_findings->isHidden() || m_findings->isSettled();
}

void DiagnosisViews::showComponent(const QString &node, const QString &)
{
    emit pageRequested(Page::Findings);
    m_findings->showNode(node);
}

void DiagnosisViews::searchLogs(const QString &)
{
    emit pageRequested(Page::Logs);
}

void DiagnosisViews::retranslate()
{
    m_empty->setTexts(tr("No findings yet"),
                      tr("Failures, root causes, evidence and next steps appear here. Connect to a node, "
                         "paste a log or open a file first."));
    m_connect->setText(tr("Go to &Connect"));
    m_connect->setAccessibleName(tr("Go to Connect"));
    m_demo->setText(tr("&Try the demo node"));
    m_demo->setAccessibleName(tr("Try the demo node"));
}

void DiagnosisViews::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
}

} // namespace gordian::ui
