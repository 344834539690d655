// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "changes/changespage.h"

#include "changes/baselinepicker.h"
#include "changes/changelist.h"
#include "changes/changepanel.h"
#include "remedy/remedy.h"
#include "report/summary/caseformatter.h"
#include "session/investigation.h"
#include "shared/emptystate.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/lists/splitview.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"

#include <QPushButton>
#include <QStackedWidget>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

/// The first choice stands for all. `choices` has their texts by their keys.
void offerChoices(QComboBox &box, const QString &all, const QMap<QString, QString> &choices)
{
    const QSignalBlocker quiet(box);
    const QVariant kept = box.currentData();
    box.clear();
    box.addItem(all);
    for (const auto &[key, text] : choices.asKeyValueRange()) {
        box.addItem(safeText(text), key);
    }
    box.setCurrentIndex(std::max(0, box.findData(kept)));
    box.setAccessibleName(all);
}

} // namespace

ChangesPage::ChangesPage(Investigation &investigation, ClusterTracker &tracker, Language &language,
                         QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_header(new Panel(this)),
      m_headline(new TextLabel(FontRole::Display, m_header)),
      m_detail(makeMutedLabel(FontRole::Body, m_header)),
      m_gaps(new TextLabel(FontRole::Small, m_header)),
      m_tabs(new SegmentedControl({u"changesSince"_s, u"changesPeers"_s, u"changesNextBoot"_s}, m_header)),
      m_baseline(new BaselinePicker(investigation, tracker, language, m_header)),
      m_node(new QComboBox(m_header)),
      m_kind(new QComboBox(m_header)),
      m_views(new QStackedWidget(this)),
      m_changes(new Panel(this)),
      m_list(new ChangeList(m_changes)),
      m_panel(new ChangePanel(this)),
      m_empty(new EmptyState(u"changes"_s, this)),
      m_clearFilters(m_empty->addButton())
{
    setObjectName(u"changesPage"_s);
    buildHeader();
    m_changes->body()->addWidget(m_list, 1);
    m_changes->body()->addSpacing(kSpaceMd); // for the rounded corners
    m_views->addWidget(new SplitView(m_changes, m_list, m_panel, m_panel->backButton(), m_views));
    m_views->addWidget(m_empty);
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_header);
    column->addWidget(m_views, 1);
    connect(m_list, &ChangeList::selected, this, &ChangesPage::showChange);
    connect(m_panel, &ChangePanel::markRequested, this, &ChangesPage::mark);
    connect(m_panel, &ChangePanel::fixRequested, this, &ChangesPage::fixRequested);
    connect(m_panel, &ChangePanel::revertRequested, this, &ChangesPage::revertRequested);
    connect(m_panel, &ChangePanel::editRequested, this, &ChangesPage::editRequested);
    connect(m_panel, &ChangePanel::evidenceRequested, this, &ChangesPage::evidenceRequested);
    connect(m_clearFilters, &QPushButton::clicked, this, [this] {
        m_node->setCurrentIndex(0);
        m_kind->setCurrentIndex(0);
    });
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_hadBaseline.reset();
        refresh();
    });
    connect(&investigation, &Investigation::diagnosisChanged, this, &ChangesPage::refresh);
    connect(&language, &Language::changed, this, &ChangesPage::refresh);
}

void ChangesPage::buildHeader()
{
    m_headline->setObjectName(u"changesHeadline"_s);
    m_gaps->setHealthTone(Health::Degraded);
    m_node->setObjectName(u"changesNode"_s);
    m_kind->setObjectName(u"changesKind"_s);
    auto *tools = rowLayout(kSpaceSm);
    tools->addWidget(m_tabs);
    tools->addWidget(m_baseline, 4);
    tools->addStretch(1);
    for (QComboBox *filter : {m_node, m_kind}) {
        filter->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        filter->setMinimumContentsLength(6);
        tools->addWidget(filter, 2);
        connect(filter, &QComboBox::currentIndexChanged, this, &ChangesPage::applyFilter);
    }
    m_header->body()->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, kSpaceLg);
    m_header->body()->setSpacing(kSpaceSm);
    for (TextLabel *label : {m_headline, m_detail, m_gaps}) {
        m_header->body()->addWidget(label);
    }
    m_header->body()->addLayout(tools);
    connect(m_tabs, &SegmentedControl::currentChanged, this, &ChangesPage::applyFilter);
    connect(m_baseline, &BaselinePicker::failed, this, &ChangesPage::failed);
}

void ChangesPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void ChangesPage::refresh()
{
    if (!isVisible()) {
        return;
    }
    const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge()};
    const CaseFormatter words(input, m_language.phrases());
    QStringList tabs{tr("Since a check"), tr("Compared with peers"), tr("After a restart")};
    for (std::size_t view = 0; view < m_summaries.size(); ++view) {
        m_summaries.at(view) = summarizeChanges(words, ChangeView(view));
        const qsizetype count = m_summaries.at(view).unfolded().size();
        tabs[qsizetype(view)] += count > 0 ? u"  %1"_s.arg(count) : QString();
    }
    QMap<QString, QString> nodes;
    QMap<QString, QString> kinds;
    for (const AssessedChange &change : input.diagnosis.stateChanges.all) {
        nodes.insert(change.node, change.node.isEmpty() ? tr("API objects") : words.nodeNames({change.node}));
        kinds.insert(kindOfChange(change, words.phrases()), kindOfChange(change, words.phrases()));
    }
    setAccessibleName(tr("Changes"));
    m_tabs->setTexts(tabs);
    offerChoices(*m_node, tr("All nodes"), nodes);
    offerChoices(*m_kind, tr("All kinds"), kinds);
    m_baseline->refresh();
    m_changes->setTitle(tr("Changes"), tr("Most relevant first"));
    m_list->setAccessibleName(tr("Changes"));
    setTextAndName(m_clearFilters, tr("Clear filters"));
    if (const bool hasBaseline = input.investigated.baseline.exists();
        std::exchange(m_hadBaseline, hasBaseline) != hasBaseline) {
        m_tabs->setCurrent(int(hasBaseline ? ChangeView::Baseline : ChangeView::Peers));
    }
    applyFilter();
}

void ChangesPage::showNextBoot()
{
    m_tabs->setCurrent(int(ChangeView::NextBoot));
    applyFilter();
}

void ChangesPage::select(const QString &id)
{
    for (std::size_t view = 0; view < m_summaries.size(); ++view) {
        if (std::ranges::any_of(m_summaries.at(view).unfolded(),
                                [&](const ReportedChange &each) { return each.first.id == id; })) {
            m_node->setCurrentIndex(0);
            m_kind->setCurrentIndex(0);
            m_tabs->setCurrent(int(view));
            m_list->setSections(m_shown, id);
            return;
        }
    }
}

void ChangesPage::applyFilter()
{
    const ChangeSummary &summary = m_summaries.at(std::size_t(m_tabs->current()));
    m_shown = summary.sections;
    for (ChangeSection &section : m_shown) {
        section.changes.removeIf([this](const ReportedChange &each) {
            return (m_node->currentIndex() > 0 && !each.nodes.contains(m_node->currentData().toString()))
                || (m_kind->currentIndex() > 0
                    && kindOfChange(each.first, m_language.phrases()) != m_kind->currentData());
        });
    }
    m_shown.removeIf([](const ChangeSection &each) { return each.changes.isEmpty(); });
    m_headline->setText(summary.headline);
    m_detail->setText(summary.detail);
    m_gaps->setText(safeText(summary.notCompared));
    m_gaps->setVisible(!summary.notCompared.isEmpty());
    m_list->setSections(m_shown);
    m_empty->setTexts(summary.sections.isEmpty() ? tr("Nothing to list") : tr("No matches"), {});
    m_clearFilters->setVisible(!summary.sections.isEmpty());
    m_views->setCurrentIndex(m_shown.isEmpty() ? 1 : 0);
}

void ChangesPage::showChange(int section, int change)
{
    const ReportedChange shown = m_shown.value(section).changes.value(change);
    m_panel->setChange(shown, m_shown.value(section).title,
                       m_investigation.currentCase().baseline.marks.has(shown.first.id),
                       !shown.ids.isEmpty() && canRevert(shown.first, m_investigation.knowledge()));
}

void ChangesPage::mark(const QStringList &ids, bool isExpected)
{
    m_investigation.setChangeMarks(
        m_investigation.currentCase().baseline.marks.withExpected(ids, isExpected));
}

} // namespace gordian::ui
