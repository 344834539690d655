// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/verdictbanner.h"

#include "core/text/join.h"
#include "findings/commandcard.h"
#include "findings/detaillist.h"
#include "findings/evidencestrip.h"
#include "findings/paintedbutton.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QAccessible>
#include <QPushButton>

namespace gordian::ui {

VerdictBanner::VerdictBanner(const QString &name, QWidget *parent)
    : QWidget(parent),
      m_top(new QHBoxLayout),
      m_label(new Pill(this)),
      m_confirmed(new Pill(this)),
      m_scope(new ElidedLabel(this)),
      m_why(namedButton(name + QStringLiteral("Why"), this)),
      m_path(namedButton(name + QStringLiteral("Path"), this)),
      m_ruledOut(namedButton(name + QStringLiteral("RuledOut"), this)),
      m_action(namedButton(name + QStringLiteral("Step"), this)),
      m_caveat(new TextLabel(FontRole::Medium, this)),
      m_headline(new TextLabel(FontRole::Display, this)),
      m_impact(makeMutedLabel(FontRole::Body, this)),
      m_fault(makeMutedLabel(FontRole::Small, this)),
      m_evidence(new EvidenceStrip(this)),
      m_chain(new EvidenceStrip(this)),
      m_otherCauses(new DetailList(this)),
      m_advice(new TextLabel(FontRole::Body, this)),
      m_command(new CommandCard(CommandCard::Emphasis::Primary, this))
{
    setObjectName(name + QStringLiteral("Banner"));
    m_caveat->setObjectName(name + QStringLiteral("Caveat"));
    m_headline->setObjectName(name + QStringLiteral("Headline"));
    m_impact->setObjectName(name + QStringLiteral("Impact"));
    m_fault->setObjectName(name + QStringLiteral("Fault"));
    build();
    connect(m_why, &QPushButton::clicked, this, [this] { emit activated(m_verdict.why); });
    connect(m_path, &QPushButton::clicked, this, [this] { emit activated({DetailLink::Kind::Network}); });
    connect(m_ruledOut, &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::RuledOut}); });
    connect(m_action, &QPushButton::clicked, this, [this] { emit activated(m_verdict.action); });
    connect(m_evidence, &EvidenceStrip::activated, this, &VerdictBanner::activated);
    connect(m_chain, &EvidenceStrip::activated, this, &VerdictBanner::activated);
    connect(m_otherCauses, &DetailList::activated, this, &VerdictBanner::activated);
    connect(m_command, &CommandCard::activated, this, &VerdictBanner::activated);
    refresh();
}

void VerdictBanner::build()
{
    makePrimary(m_action);
    useIcon(m_action, QStringLiteral("arrow-right"));
    m_action->setLayoutDirection(Qt::RightToLeft); // the arrow follows the text
    makeCard(m_otherCauses);
    useFont(m_scope, FontRole::Small);
    m_scope->setForegroundRole(QPalette::PlaceholderText);
    m_scope->setMinimumWidth(1);
    m_caveat->setHealthTone(Health::Degraded);
    for (TextLabel *text : {m_caveat, m_headline, m_impact, m_fault, m_advice}) {
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        text->setMinimumWidth(1); // a long path must not widen the window
    }
    auto *column = columnLayout(this, 6);
    column->addLayout(m_top);
    m_top->setSpacing(kSpaceSm);
    m_top->addStrut(32);
    m_top->setContentsMargins(0, 0, 0, 2);
    for (QWidget *part : QWidgetList{m_label, m_confirmed, m_scope, m_why, m_path, m_ruledOut, m_action}) {
        m_top->addWidget(part, part == m_scope ? 1 : 0);
    }
    for (QWidget *part : QWidgetList{m_caveat, m_headline, m_impact, m_fault, m_evidence, m_chain,
                                     m_otherCauses, m_advice, m_command}) {
        column->addWidget(part);
    }
}

void VerdictBanner::addTool(QWidget *tool)
{
    m_top->insertWidget(m_top->indexOf(m_why), tool);
}

void VerdictBanner::addRow(QWidget *row)
{
    auto *column = static_cast<QBoxLayout *>(layout());
    column->insertWidget(column->indexOf(m_advice), row);
}

void VerdictBanner::setCompact(bool isCompact)
{
    m_isCompact = isCompact;
    m_chain->setVisible(!isCompact && !m_verdict.chain.isEmpty());
}

void VerdictBanner::setVerdict(const Verdict &verdict)
{
    if (verdict == m_verdict) {
        return;
    }
    const bool isNews = verdict.headline != m_verdict.headline;
    m_verdict = verdict;
    refresh();
    if (isNews && QAccessible::isActive()) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

void VerdictBanner::refresh()
{
    const Verdict &shown = m_verdict;
    m_label->setContent(shown.tone, shown.label, shown.icon);
    m_confirmed->setContent(PillTone::Outline, tr("Confirmed"), QStringLiteral("check"));
    m_confirmed->setVisible(shown.isConfirmed);
    m_scope->setText(shown.scope);
    showButton(m_why, shown.why.isNull() ? QString() : tr("&Why"));
    showButton(m_path, shown.hasPacketPath ? tr("Packet path") : QString());
    showButton(m_ruledOut,
               shown.ruledOut == 0 ? QString() : tr("%n cause(s) ruled out", nullptr, shown.ruledOut));
    showButton(m_action, shown.actionText);
    for (const auto &[label, text] : {std::pair{m_caveat, shown.caveat},
                                      {m_headline, shown.headline},
                                      {m_impact, shown.impact},
                                      {m_fault, shown.fault},
                                      {m_advice, shown.advice}}) {
        label->setText(exactText(text));
        label->setVisible(!text.isEmpty());
    }
    m_evidence->setExcerpts(shown.evidence, shown.isMismatch);
    m_evidence->setVisible(!shown.evidence.isEmpty());
    m_chain->setChain(shown);
    setCompact(m_isCompact);
    m_otherCauses->setGroups({{QStringLiteral("otherCauses"), {}, shown.otherCauses}});
    m_otherCauses->setVisible(!shown.otherCauses.isEmpty());
    m_command->setCommand(shown.command);
    setAccessibleName(
        exactText(dotSeparated({shown.label, shown.caveat, shown.headline, shown.impact, shown.advice})));
}

} // namespace gordian::ui
