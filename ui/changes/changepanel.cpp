// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "changes/changepanel.h"

#include "remedy/resources/resource.h"
#include "session/changediff.h"
#include "shared/diff/diffview.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/lists/splitview.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"

#include <QGridLayout>
#include <QPushButton>

namespace gordian::ui {

using namespace Qt::StringLiterals;

ChangePanel::ChangePanel(QWidget *parent)
    : Panel(parent),
      m_back(new QPushButton(this)),
      m_status(new Pill(this)),
      m_mark(new QPushButton(this)),
      m_review(new QPushButton(this)),
      m_footer(new QWidget(this)),
      m_edit(new QPushButton(m_footer)),
      m_revert(new QPushButton(m_footer))
{
    setObjectName(u"changePanel"_s);
    m_mark->setObjectName(u"markExpected"_s);
    m_review->setObjectName(u"reviewRevert"_s);
    m_edit->setObjectName(u"editDifference"_s);
    m_revert->setObjectName(u"revertDifference"_s);
    makePrimary(m_review);
    useIcon(m_revert, u"rollback"_s);
    auto *top = rowLayout(kSpaceSm);
    top->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, 0);
    for (QWidget *part : QWidgetList{m_back, m_status, m_mark, m_review}) {
        top->addWidget(part);
    }
    top->insertStretch(2, 1);
    body()->addLayout(top);
    m_content = addScrollingColumn(*body());
    auto *bottom = rowLayout(m_footer, kSpaceSm, {kSpaceXl, kSpaceSm, kSpaceXl, kSpaceMd});
    bottom->addStretch(1);
    bottom->addWidget(m_edit);
    bottom->addWidget(m_revert);
    body()->addWidget(m_footer);
    connect(m_edit, &QPushButton::clicked, this,
            [this] { emit editRequested(m_change.first.object, m_change.first.node); });
    connect(m_revert, &QPushButton::clicked, this, [this] { emit revertRequested(m_change.ids); });
    connect(m_mark, &QPushButton::clicked, this, [this] { emit markRequested(m_change.ids, !m_isMarked); });
    connect(m_review, &QPushButton::clicked, this,
            [this] { emit fixRequested(m_change.cause, m_change.causeNode); });
}

TextLabel *ChangePanel::makeLabel(FontRole role, const QString &text)
{
    auto *label = role == FontRole::Small ? makeMutedLabel(role, this) : new TextLabel(role, this);
    label->setText(safeText(text));
    label->setMinimumWidth(1); // a long value must not widen the page
    return label;
}

QPushButton *ChangePanel::makeLink(const QString &text, const SourceRef &source)
{
    auto *link = new QPushButton(this);
    makeFlat(link);
    useIcon(link, u"external"_s);
    setTextAndName(link, text);
    link->setEnabled(!source.probe.isEmpty());
    connect(link, &QPushButton::clicked, this, [this, source] { emit evidenceRequested(source); });
    return link;
}

void ChangePanel::setChange(const ReportedChange &change, const QString &section, bool isMarked,
                            bool isRevertible)
{
    m_change = change;
    m_isMarked = isMarked;
    const bool isCause = !change.cause.isEmpty();
    showButtons(isRevertible);
    m_status->setContent(isCause ? PillTone::Amber : PillTone::Neutral,
                         !isCause              ? section
                             : change.isRevert ? tr("Likely cause")
                                               : tr("Explains a failure"));
    for (QWidget *part : QWidgetList{m_status, m_mark}) {
        part->setVisible(!change.ids.isEmpty());
    }
    discardWidgets(*m_content);
    if (change.ids.isEmpty()) {
        m_content->addWidget(makeLabel(FontRole::Small, tr("Open a section and select a change.")));
        return;
    }
    TextLabel *title = makeLabel(FontRole::Title, change.subject + u": "_s + change.values);
    title->setObjectName(u"changeTitle"_s);
    m_content->addWidget(title);
    if (isCause && !change.isRevert) {
        m_content->addWidget(makeLabel(FontRole::Body, tr("This change led to: %1").arg(change.sentence)));
    }
    addCourse();
    addReasons();
    addDiff();
    if (change.first.obstacle == RevertObstacle::OwnFix) {
        m_content->addWidget(makeLabel(FontRole::Small, change.obstacle));
    } else if (!isRevertible && m_review->isHidden()) {
        m_content->addWidget(makeLabel(FontRole::Small, tr("Gordian cannot restore the earlier state.")));
    }
}

/// The revert that a cause offers goes first: it has all the settings that only work together.
void ChangePanel::showButtons(bool isRevertible)
{
    const bool isOffered = m_change.isRevert && m_change.obstacle.isEmpty();
    setTextAndName(m_back, tr("Back"));
    m_back->setShortcut(Qt::Key_Escape); // a new text clears it
    setTextAndName(m_mark, m_isMarked ? tr("Remove the mark") : tr("Mark as expected"));
    setTextAndName(m_review, isOffered ? tr("Review revert") : tr("Review fix"));
    setTextAndName(m_edit, tr("Change…"));
    setTextAndName(m_revert, tr("Revert…"));
    m_review->setVisible(!m_change.cause.isEmpty());
    m_edit->setVisible(!operationsOn(m_change.first.object.kind).isEmpty());
    m_revert->setVisible(isRevertible && !isOffered);
    m_footer->setVisible(!m_edit->isHidden() || !m_revert->isHidden());
}

void ChangePanel::addCourse()
{
    if (m_change.course.isEmpty()) {
        return;
    }
    auto *frame = new QFrame(this);
    makeSunken(frame);
    auto *grid = new QGridLayout(frame);
    grid->setContentsMargins(kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd);
    grid->setVerticalSpacing(kSpaceXs);
    for (int column = 0; const FaultRow &event : std::as_const(m_change.course)) {
        grid->addWidget(makeLabel(FontRole::Medium, event.label), 0, column, Qt::AlignTop);
        grid->addWidget(makeLabel(FontRole::Small, event.value), 1, column);
        grid->setColumnStretch(column++, 1);
    }
    m_content->addWidget(frame);
}

void ChangePanel::addReasons()
{
    if (m_change.reasons.isEmpty()) {
        return;
    }
    auto *card = new QFrame(this);
    makeCard(card);
    auto *grid = new QGridLayout(card);
    grid->setContentsMargins(kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 5);
    for (int row = 0; const FaultRow &reason : std::as_const(m_change.reasons)) {
        const bool isQuote = m_change.first.citation.lines.contains(reason.value);
        auto *value = new FlowText(isQuote ? FontRole::Mono : FontRole::Body, card);
        value->setPlainText(visibleLines(reason.value));
        value->setAccessibleName(reason.label);
        grid->addWidget(makeLabel(FontRole::Small, reason.label), row, 0, Qt::AlignTop);
        grid->addWidget(value, row++, 1);
        if (isQuote) {
            grid->addWidget(makeLink(tr("Open the log"), m_change.first.citation.source), row++, 1,
                            Qt::AlignLeft);
        }
    }
    m_content->addWidget(card);
}

void ChangePanel::addDiff()
{
    const QString diff = diffOf(m_change.first);
    auto *card = new QFrame(this);
    makeCard(card);
    auto *heading = rowLayout(kSpaceSm);
    heading->addWidget(makeLabel(FontRole::Small, m_change.place), 1);
    heading->addWidget(makeLink(tr("Open the evidence"), m_change.first.source));
    auto *lines = new DiffView(visibleLines(diff.isEmpty() ? m_change.first.object.name : diff), card,
                               DiffView::Meaning::Drift);
    lines->setAccessibleName(tr("Diff"));
    auto *column = columnLayout(card, kSpaceXs, {kSpaceLg, kSpaceSm, kSpaceLg, kSpaceMd});
    column->addLayout(heading);
    column->addWidget(lines);
    m_content->addWidget(card);
}

} // namespace gordian::ui
