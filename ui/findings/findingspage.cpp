// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/findingspage.h"

#include "findings/findingsview.h"
#include "findings/followup.h"
#include "session/investigation.h"
#include "shared/currentnarrative.h"
#include "shared/language.h"

#include <QVBoxLayout>

namespace gordian::ui {

FindingsPage::FindingsPage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_followUp(new FollowUp(investigation, this)),
      m_view(new FindingsView(this))
{
    setObjectName(QStringLiteral("findingsPage"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(m_view);
    setFocusProxy(m_view);
    connect(&investigation, &Investigation::diagnosisChanged, this, &FindingsPage::invalidate);
    connect(&investigation, &Investigation::offerWithheld, this, &FindingsPage::invalidate);
    connect(&investigation, &Investigation::nodesChanged, this, &FindingsPage::invalidate);
    connect(&investigation, &Investigation::collectingChanged, this, &FindingsPage::invalidate);
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        if (!m_followUp->isReevaluating()) {
            m_view->resetSelection();
        }
        invalidate();
    });
    connect(&investigation, &Investigation::collectingChanged, this, [this](bool isCollecting) {
        if (isCollecting && !isVisible()) { // never while the user is reading
            closeLayers();
        }
    });
    connect(&language, &Language::changed, this, &FindingsPage::invalidate);
    connect(m_view, &FindingsView::fixRequested, this, &FindingsPage::fixRequested);
    connect(m_view, &FindingsView::tryAgainRequested, this, &FindingsPage::tryAgainRequested);
    connect(m_view, &FindingsView::diagnoseRequested, this, &FindingsPage::diagnoseRequested);
    connect(m_view, &FindingsView::terminalRequested, this, &FindingsPage::terminalRequested);
    connect(m_view, &FindingsView::restartRequested, this, &FindingsPage::restartRequested);
    connect(m_view, &FindingsView::runRequested, this, &FindingsPage::runRequested);
    connectFollowUp();
}

void FindingsPage::connectFollowUp()
{
    const auto notify = [this](Health tone, const QString &text) { m_view->setNotice(tone, text); };
    connect(m_view, &FindingsView::textAdded, m_followUp, &FollowUp::addText);
    connect(m_view, &FindingsView::fileAdded, m_followUp, &FollowUp::addFile);
    connect(&m_language, &Language::changed, this, [notify] { notify(Health::Unknown, {}); });
    connect(m_followUp, &FollowUp::caseExtended, this, &FindingsPage::caseExtended);
    connect(m_followUp, &FollowUp::failed, this, [this, notify](const Error &error) {
        notify(Health::Failed, m_language.phrases().error(error));
    });
    connect(m_followUp, &FollowUp::finished, this, [notify](FollowUp::Outcome outcome) {
        switch (outcome) {
        case FollowUp::Outcome::NothingNew:
            return notify(Health::Degraded,
                          tr("This text added nothing new. Paste the complete output of the command."));
        case FollowUp::Outcome::NoOutput:
            return notify(Health::Unknown, tr("Noted: the command printed nothing."));
        case FollowUp::Outcome::SameCauses:
            return notify(Health::Unknown, tr("Output added. It does not confirm or rule out a cause."));
        case FollowUp::Outcome::CausesChanged:
            return notify(Health::Healthy, tr("Output added. The diagnosis is updated."));
        }
    });
}

void FindingsPage::invalidate()
{
    m_isStale = true;
    if (isVisible()) {
        updatedView();
    }
}

FindingsView &FindingsPage::updatedView()
{
    // The previous verdict stays until added text is evaluated, so the page does not flicker.
    if (m_followUp->isReevaluating() || !std::exchange(m_isStale, false)) {
        return *m_view;
    }
    const Case &shown = m_investigation.currentCase();
    const KnowledgeBase &knowledge = m_investigation.knowledge();
    const bool grows = m_investigation.isBusy();
    m_view->setContent({shown, m_investigation.diagnosis(), FindingsNames::of(shown, knowledge),
                        m_investigation.changes(), knowledge,
                        grows ? DiagnosisPhase::InProgress : DiagnosisPhase::Completed,
                        connectedNodes(m_investigation), m_hasModel},
                       std::make_shared<const Phrases>(m_language.code()));
    return *m_view;
}

void FindingsPage::showEvent(QShowEvent *)
{
    updatedView();
}

bool FindingsPage::isSettled() const
{
    return !m_followUp->isBusy() && m_view->isSettled();
}

void FindingsPage::setHasModel(bool hasModel)
{
    if (std::exchange(m_hasModel, hasModel) != hasModel) {
        invalidate();
    }
}

void FindingsPage::showOpinion()
{
    invalidate();
    updatedView().showOpinion();
}

void FindingsPage::showNode(const QString &node)
{
    updatedView().follow({DetailLink::Kind::Node, {}, node});
}

void FindingsPage::showComponent(const QString &node, const QString &component)
{
    component.isEmpty() ? showNode(node) : updatedView().showVertex(node + u'/' + component);
}

void FindingsPage::closeLayers()
{
    m_view->closeLayers();
}

void FindingsPage::nextFinding()
{
    updatedView().stepFinding(1);
}

void FindingsPage::previousFinding()
{
    updatedView().stepFinding(-1);
}

void FindingsPage::copyAsMarkdown()
{
    updatedView().copyAsMarkdown();
}

void FindingsPage::focusSearch()
{
    updatedView().focusSearch();
}

} // namespace gordian::ui
