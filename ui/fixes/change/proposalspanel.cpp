// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/change/proposalspanel.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "fixes/change/changerequests.h"
#include "fixes/fixlayout.h"
#include "fixes/run/fixrunpresenter.h"
#include "knowledge/knowledgebase.h"
#include "remedy/changetext.h"
#include "shared/exacttext.h"
#include "shared/flowtext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include <QFileSystemWatcher>
#include <QPushButton>

namespace gordian::ui {

using namespace Qt::StringLiterals;

ProposalsPanel::ProposalsPanel(const Investigation &investigation, const FixRunPresenter &presenter,
                               ChangeRequests &changes, const Language &language, QWidget *parent)
    : Panel(parent),
      m_investigation(investigation),
      m_presenter(presenter),
      m_changes(changes),
      m_language(language),
      m_scroll(makeScrollArea(new QWidget, this)),
      m_cards(columnLayout(m_scroll->widget(), kSpaceSm, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd}))
{
    setObjectName(u"proposals"_s);
    body()->addWidget(m_scroll);
    auto *watcher = new QFileSystemWatcher({m_store.directory()}, this);
    connect(watcher, &QFileSystemWatcher::directoryChanged, this, &ProposalsPanel::reload);
    connect(&investigation, &Investigation::caseReplaced, this, &ProposalsPanel::reload);
    connect(&investigation, &Investigation::nodesChanged, this, &ProposalsPanel::reload);
    connect(&investigation, &Investigation::collectingChanged, this, &ProposalsPanel::reload);
    connect(&presenter, &FixRunPresenter::changed, this, &ProposalsPanel::showIfIdle);
    onLanguageChange(this, [this] { rebuild(); });
    rebuild();
    reload();
}

void ProposalsPanel::reload()
{
    const QVector<Proposal> earlier =
        std::exchange(m_waiting, m_store.waitingFor(m_investigation.currentCase()));
    const QStringList ids = mapped(m_waiting, &Proposal::id);
    if (ids == mapped(earlier, &Proposal::id)) {
        return;
    }
    rebuild();
    const qsizetype known = m_announced.size();
    m_announced += QSet(ids.cbegin(), ids.cend());
    if (m_announced.size() > known && !isVisible()) {
        emit arrived();
    } else if (ids.isEmpty()) {
        emit emptied();
    }
}

void ProposalsPanel::showIfIdle()
{
    setVisible(!m_waiting.isEmpty() && m_presenter.phase() == FixRunPresenter::Phase::None);
}

void ProposalsPanel::rebuild()
{
    setTitle(tr("Proposed by an AI assistant"), tr("Nothing is changed until you apply it"));
    m_scroll->setAccessibleName(tr("Proposed by an AI assistant"));
    discardWidgets(*m_cards);
    for (const Proposal &proposal : std::as_const(m_waiting)) {
        m_cards->addWidget(makeProposalCard(proposal));
    }
    m_cards->addStretch();
    orderTabsByLayout(*this);
    showIfIdle();
}

void ProposalsPanel::addChange(QVBoxLayout &column, const Change &change) const
{
    auto *title = new FlowText(FontRole::Strong, m_scroll);
    title->setFocusPolicy(Qt::ClickFocus);
    title->setPlainText(exactText(dotSeparated(
        {titleOf(change).in(m_language.code()), nodeName(m_investigation.currentCase(), change.node)})));
    column.addWidget(title);
    if (const LocalizedText caution = cautionAbout(change, m_investigation.knowledge().settings());
        !caution.isEmpty()) {
        auto *flag = new TextLabel(FontRole::Medium, m_scroll);
        flag->setObjectName(u"proposalCaution"_s);
        flag->setHealthTone(Health::Degraded);
        flag->setText(tr("Check this proposal with care: a log can mislead a model.") + u' '
                      + safeText(caution.in(m_language.code())));
        column.addWidget(flag);
    }
}

// The model's own words come last, so that they can neither pass for Gordian's nor push those out of view.
QWidget *ProposalsPanel::makeProposalCard(const Proposal &proposal)
{
    auto *card = new QFrame(m_scroll->widget());
    makeCard(card);
    auto *row = rowLayout(card, kSpaceSm, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    auto *column = columnLayout(kSpaceXs);
    row->addLayout(column, 1);
    for (const Change &change : proposal.changes) {
        addChange(*column, change);
    }
    auto *mistake = new TextLabel(FontRole::Body, card);
    mistake->setHealthTone(Health::Failed);
    mistake->setMinimumWidth(1);
    mistake->hide();
    TextLabel *from = makeMutedLabel(FontRole::Small, card);
    from->setText(tr("The assistant's reason, %1:").arg(m_language.phrases().timePoint(proposal.at)));
    auto *reason = new FlowText(FontRole::Body, card);
    reason->setObjectName(u"proposalReason"_s);
    reason->setPlainText(visibleLines(proposal.reason));
    for (QWidget *part : QWidgetList{mistake, from, reason}) {
        column->addWidget(part);
    }
    const auto addButton = [&](const QString &text, const QString &name) {
        auto *button = new QPushButton(text, card);
        button->setObjectName(name);
        button->setAccessibleName(text + u' '
                                  + safeText(titleOf(proposal.changes.value(0)).in(m_language.code())));
        row->addWidget(button, 0, Qt::AlignTop);
        return button;
    };
    const auto complain = [mistake](const QString &why) {
        mistake->setText(why);
        mistake->setVisible(!why.isEmpty());
    };
    connect(addButton(tr("Decline"), u"declineProposal"_s), &QPushButton::clicked, this,
            [this, complain, id = proposal.id] {
                const auto declined = m_store.decline(id);
                complain(declined ? QString() : safeText(m_language.phrases().error(declined.error())));
                reload();
            });
    QPushButton *open = addButton(tr("Review…"), u"reviewProposal"_s);
    makePrimary(open);
    connect(open, &QPushButton::clicked, this, [this, complain, id = proposal.id] { complain(review(id)); });
    return card;
}

QString ProposalsPanel::review(const QString &id)
{
    reload(); // it may have expired
    const Proposal *proposal = findBy(m_waiting, id, &Proposal::id);
    if (!proposal) {
        return {};
    }
    const Remedies remedies(m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge());
    return m_changes.preview(remedyOf(*proposal, remedies));
}

} // namespace gordian::ui
