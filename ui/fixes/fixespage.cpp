// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/fixespage.h"

#include "core/lists.h"
#include "fixes/causedelegate.h"
#include "fixes/causelistmodel.h"
#include "fixes/change/changeform.h"
#include "fixes/change/changerequests.h"
#include "fixes/change/proposalspanel.h"
#include "fixes/fixcard.h"
#include "fixes/fixlayout.h"
#include "fixes/planmarkdown.h"
#include "fixes/recoverydialog.h"
#include "fixes/rollbackbar.h"
#include "fixes/run/fixrunpanel.h"
#include "fixes/run/fixrunpresenter.h"
#include "fixes/stepcard.h"
#include "fixes/stepssidebar.h"
#include "fixes/unfinishedbar.h"
#include "knowledge/probeofcommand.h"
#include "remedy/resources/resource.h"
#include "report/summary/manualsteps.h"
#include "session/investigation.h"
#include "shared/currentnarrative.h"
#include "shared/emptystate.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/panel.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"

#include <QClipboard>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QEvent>
#include <QGuiApplication>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>

#include <algorithm>

namespace gordian::ui {

namespace {

/// Without the question that stands in for the editor in a terminal.
QVector<Fix> fixesWithCards(const CauseVerdict &cause)
{
    QVector<Fix> fixes = cause.fixes;
    fixes.removeIf([&](const Fix &fix) {
        return cause.editor && !fix.changes.isEmpty()
            && std::ranges::contains(fix.options, false, &FixOption::isSecret);
    });
    return fixes;
}

bool endsInEditor(const CauseVerdict &cause)
{
    return cause.editor && !cause.isRecoveryNext && fixesWithCards(cause).isEmpty();
}

} // namespace

FixesPage::FixesPage(Investigation &investigation, FixRunner &fixRunner, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_presenter(new FixRunPresenter(fixRunner, investigation, language, this)),
      m_changes(new ChangeRequests(investigation, *m_presenter, language, this)),
      m_model(new CauseListModel(this)),
      m_unfinished(new UnfinishedBar(*m_presenter, this)),
      m_fixRun(new FixRunPanel(*m_presenter, this)),
      m_stack(new QStackedWidget(this)),
      m_empty(new EmptyState(QStringLiteral("fix"), this)),
      m_emptyAction(m_empty->addButton()),
      m_causes(new Panel(this)),
      m_list(new QListView(this)),
      m_confidence(new Pill(this)),
      m_title(new TextLabel(FontRole::Display, this)),
      m_why(makeMutedLabel(FontRole::Body, this)),
      m_copy(new QPushButton(this)),
      m_guess(new TextLabel(FontRole::Strong, this)),
      m_nodes(new QComboBox(this)),
      m_sidebar(new StepsSidebar(this))
{
    setObjectName(QStringLiteral("fixesPage"));
    buildUi();
    connectSignals();
    connectFixRun();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void FixesPage::buildUi()
{
    m_list->setObjectName(QStringLiteral("fixCauses"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new CauseDelegate(m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setUniformItemSizes(true);
    m_causes->body()->setContentsMargins(kSpaceXs, kSpaceXs, kSpaceXs, kSpaceXs);
    m_causes->body()->addWidget(m_list);

    auto *notes = new Panel(this);
    m_notes = makeScrollArea(m_sidebar, notes);
    m_notes->setObjectName(QStringLiteral("fixNotes"));
    notes->body()->addWidget(m_notes);
    auto *side = new QVBoxLayout;
    for (Panel *panel : {m_causes, notes}) {
        panel->setFixedWidth(kFixSidebarWidth);
        side->addWidget(panel, 1);
    }

    auto *work = new QWidget(m_stack);
    auto *page = rowLayout(work, kSpaceSm);
    page->addWidget(buildPlan(), 1);
    page->addLayout(side);
    m_stack->addWidget(m_empty);
    m_stack->addWidget(work);
    m_stack->addWidget(m_fixRun);
    auto *outer = columnLayout(this, 0);
    auto *proposals = new ProposalsPanel(m_investigation, *m_presenter, *m_changes, m_language, this);
    connect(proposals, &ProposalsPanel::arrived, this, &FixesPage::proposalArrived);
    connect(proposals, &ProposalsPanel::emptied, this, &FixesPage::proposalsSettled);
    auto *both = columnLayout(kSpaceSm);
    both->addWidget(proposals, 2);
    both->addWidget(m_stack, 3);
    outer->addLayout(both, 1);
    auto *rollback = new RollbackBar(*m_presenter, this);
    connect(&m_investigation, &Investigation::nodesChanged, rollback, &RollbackBar::refresh);
    connect(rollback, &RollbackBar::recoveryRequested, this, &FixesPage::chooseRecoveryForCause);
    outer->addWidget(rollback);
}

void FixesPage::chooseRecoveryForCause()
{
    const CauseVerdict cause = chosen() ? *chosen() : CauseVerdict();
    chooseRecovery(cause.recovery, cause.recoveryOptions);
}

void FixesPage::chooseRecovery(const QString &id, const QVector<FixOption> &known)
{
    if (m_presenter->isBusy()) {
        emit fixRunResumed();
        return;
    }
    auto *dialog = new RecoveryDialog(m_investigation.knowledge().recoveries(), m_language.code(), window());
    dialog->select(id, known);
    connect(&m_investigation, &Investigation::caseReplaced, dialog, &QDialog::reject);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        m_presenter->previewRecovery(dialog->rule(), dialog->answers());
        emit fixRunResumed();
    });
    dialog->open();
}

QWidget *FixesPage::buildPlan()
{
    for (TextLabel *label : {m_title, m_why}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_copy->setObjectName(QStringLiteral("copyPlan"));
    m_guess->setObjectName(QStringLiteral("fixGuess"));
    m_guess->setHealthTone(Health::Degraded);
    m_nodes->setObjectName(QStringLiteral("fixNode"));
    m_nodes->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_steps = new QWidget(this);
    m_stepRows = columnLayout(m_steps, 0);
    auto *content = new QWidget;
    auto *column = columnLayout(content, kSpaceSm, {kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg});
    column->addWidget(m_confidence);
    column->addWidget(m_guess);
    column->addWidget(m_title);
    column->addWidget(m_why);
    column->addSpacing(kSpaceXs);
    column->addWidget(m_nodes, 0, Qt::AlignLeft);
    column->addWidget(buildEditor());
    column->addWidget(m_steps);
    column->addWidget(m_copy, 0, Qt::AlignLeft);
    column->addStretch(1);
    auto *panel = new Panel(this);
    m_plan = makeScrollArea(content, panel);
    m_plan->setObjectName(QStringLiteral("fixSteps"));
    panel->body()->addWidget(m_plan);
    return panel;
}

QWidget *FixesPage::buildEditor()
{
    m_editorCard = new QFrame(this);
    m_editorCard->setObjectName(QStringLiteral("changeCard"));
    makeCard(m_editorCard);
    columnLayout(m_editorCard, 0, {kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd});
    m_editorCard->hide();
    return m_editorCard;
}

// Created on first use: its highlighter loads the syntax definitions.
void FixesPage::showEditor(const CauseVerdict &cause)
{
    m_editorCard->setVisible(endsInEditor(cause));
    if (!cause.editor || !endsInEditor(cause)) {
        return;
    }
    if (!m_editor) {
        m_editor = new ChangeForm(m_investigation, m_language, ChangeForm::Place::Page, m_editorCard);
        m_editorCard->layout()->addWidget(m_editor);
        connect(m_editor, &ChangeForm::previewRequested, this, [this](const Change &change) {
            m_editor->showMistake(m_changes->preview(change, chosen()));
        });
    }
    m_editor->setEditor(*cause.editor);
}

void FixesPage::addChangeButton(const CauseVerdict &cause)
{
    const ObjectRef &object = cause.editor ? cause.editor->draft.object : cause.fault.object;
    if (endsInEditor(cause) || object.name.isEmpty() || operationsOn(object.kind).isEmpty()) {
        return;
    }
    auto *row = new QWidget(m_steps);
    auto *button = new QPushButton(tr("Change…"), row);
    button->setObjectName(QStringLiteral("changeCause"));
    auto *name = new ElidedLabel(row);
    name->setText(safeText(object.name));
    button->setAccessibleName(tr("Change %1").arg(name->text()));
    connect(button, &QPushButton::clicked, this, [this, cause] { m_changes->editFor(cause); });
    auto *layout = rowLayout(row, kSpaceSm, {0, 0, 0, kSpaceSm});
    layout->addWidget(button);
    layout->addWidget(name, 1);
    m_stepRows->addWidget(row);
}

void FixesPage::connectSignals()
{
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &FixesPage::showSelected);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this] { m_isUserSelected = m_isUserSelected || m_list->hasFocus(); });
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &FixesPage::refresh);
    connect(&m_investigation, &Investigation::caseReplaced, this, [this] {
        m_isUserSelected = false;
        refresh();
    });
    connect(m_copy, &QPushButton::clicked, this, &FixesPage::copyAsMarkdown);
    connect(m_nodes, &QComboBox::activated, this, [this] {
        m_node = m_nodes->currentData().toString();
        showSelected();
    });
    connect(m_sidebar, &StepsSidebar::collectAgainRequested, this, &FixesPage::collectAgainRequested);
    connect(m_sidebar, &StepsSidebar::showEvidenceRequested, this, [this] {
        if (const CauseVerdict *cause = chosen()) {
            emit showEvidenceRequested(cause->node);
        }
    });
    connect(m_emptyAction, &QPushButton::clicked, this, [this] {
        if (m_investigation.currentCase().artifacts.isEmpty()) {
            emit connectRequested();
        } else {
            emit showEvidenceRequested(QString());
        }
    });
}

void FixesPage::connectFixRun()
{
    connect(m_presenter, &FixRunPresenter::changed, this, &FixesPage::showFixRun);
    connect(m_changes, &ChangeRequests::previewed, this, &FixesPage::fixRunResumed);
    connect(m_unfinished, &UnfinishedBar::runResumed, this, &FixesPage::fixRunResumed);
    connect(m_presenter, &FixRunPresenter::clusterChanged, this, [this] { emit rediagnoseRequested({}); });
    connect(m_presenter, &FixRunPresenter::applied, this, &FixesPage::watchRequested);
    connect(m_presenter, &FixRunPresenter::rediagnoseRequested, this, &FixesPage::rediagnoseRequested);
    connect(m_fixRun, &FixRunPanel::connectRequested, this, &FixesPage::connectRequested);
    connect(m_fixRun, &FixRunPanel::reportRequested, this, &FixesPage::reportRequested);
    connect(m_fixRun, &FixRunPanel::graphRequested, this, &FixesPage::showEvidenceRequested);
}

QWidget *FixesPage::unfinishedBar() const
{
    return m_unfinished;
}

// One fix at a time: while it is shown, its diffs replace the cause list.
void FixesPage::showFixRun()
{
    const bool isShown = m_presenter->phase() != FixRunPresenter::Phase::None;
    m_causes->setVisible(m_model->rowCount() > 1);
    m_stack->setCurrentIndex(isShown ? 2 : m_model->rowCount() > 0 ? 1 : 0);
}

void FixesPage::preview(const QString &fix)
{
    const CauseVerdict *cause = chosen();
    const Fix *found = cause ? findBy(cause->fixes, fix, &Fix::id) : nullptr;
    if (!found) {
        return;
    }
    if (found->options.isEmpty()) {
        m_presenter->look(*cause, *found);
        return;
    }
    const QString language = m_language.code();
    auto *dialog = new QuestionDialog(safeText(found->title.in(language)), language, this);
    dialog->setQuestions(safeText(found->effect.in(language)), found->options);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog, cause = *cause, fix = *found] {
        m_presenter->look(cause, fix, dialog->answers());
    });
    dialog->open();
}

void FixesPage::previewFixRun(const CauseVerdict &cause, const Fix &fix)
{
    m_presenter->look(cause, fix);
    emit fixRunResumed();
}

const CauseVerdict *FixesPage::chosen() const
{
    const int row = m_list->currentIndex().row();
    if (row < 0 || row >= m_offers.size()) {
        return nullptr;
    }
    const QVector<CauseVerdict> &verdicts = m_offers.at(row).verdicts;
    const auto found = std::ranges::find(verdicts, m_node, &CauseVerdict::node);
    return found == verdicts.cend() ? &verdicts.first() : &*found;
}

void FixesPage::showCause(const QString &cause, const QString &node)
{
    const auto offer = std::ranges::find_if(std::as_const(m_offers), [&](const CauseItem &each) {
        return each.id == cause
            && (node.isEmpty() || std::ranges::contains(each.verdicts, node, &CauseVerdict::node));
    });
    if (offer != m_offers.cend()) {
        // The result of an earlier fix would hide it.
        if (m_presenter->phase() == FixRunPresenter::Phase::Ended && m_presenter->plan().cause != cause) {
            m_presenter->close();
        }
        m_isUserSelected = true;
        m_node = node;
        m_list->setCurrentIndex(m_model->index(int(offer - m_offers.cbegin())));
        showSelected();
    }
}

void FixesPage::showProposals()
{
    if (m_presenter->phase() == FixRunPresenter::Phase::Ended) {
        m_presenter->close();
    }
}

void FixesPage::refresh()
{
    const QString id = m_list->currentIndex().data(CauseListModel::IdRole).toString();
    const QString node = m_list->currentIndex().data(CauseListModel::NodeRole).toString();
    m_offers =
        causeItems({m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge()},
                   m_language.phrases());
    QVector<CauseRow> rows;
    for (const CauseItem &offer : std::as_const(m_offers)) {
        rows.append({offer.id, offer.verdicts.first().node, safeText(offer.title), safeText(offer.where),
                     offer.confidence});
    }
    m_model->setRows(rows);
    // An automatic selection yields to a later cause with stronger evidence.
    const int kept = m_isUserSelected ? m_model->rowOf(id, node) : 0;
    if (!rows.isEmpty()) {
        m_list->setCurrentIndex(m_model->index(std::max(0, kept)));
    }
    showFixRun();
    refreshEmptyState();
    showSelected();
}

void FixesPage::refreshEmptyState()
{
    if (m_investigation.currentCase().artifacts.isEmpty()) {
        m_empty->setTexts(tr("Nothing to fix yet"),
                          tr("Once a root cause is found, the steps to fix it and their risks appear here."));
        m_emptyAction->setText(tr("Go to &Connect"));
    } else {
        const bool isHealthy = m_offers.isEmpty()
            && currentNarrative(m_investigation, m_language).situation == Situation::Healthy;
        m_empty->setTexts(
            isHealthy ? tr("Nothing to fix") : tr("No root cause found"),
            tr("See Diagnosis for what was checked, what was ruled out and what to check next."));
        m_emptyAction->setText(tr("Show d&iagnosis"));
    }
    m_emptyAction->setAccessibleName(QString(m_emptyAction->text()).remove(QLatin1Char('&')));
}

void FixesPage::showSelected()
{
    const CauseVerdict *cause = chosen();
    if (!cause) {
        return;
    }
    const QString language = m_language.code();
    const CauseItem &offer = m_offers.at(m_list->currentIndex().row());
    m_guess->setVisible(offer.isGuess());
    const bool isRootCause = offer.confidence == Confidence::Confirmed && !cause->isOtherIssue;
    m_confidence->setContent(isRootCause ? PillTone::RootCause : PillTone::Neutral,
                             isRootCause               ? tr("Root cause")
                                 : cause->isOtherIssue ? tr("Other issue")
                                                       : m_language.phrases().confidence(offer.confidence),
                             isRootCause ? QStringLiteral("target") : QString());
    m_confidence->setVisible(!offer.id.isEmpty() && !offer.isGuess());
    m_nodes->clear();
    for (const CauseVerdict &each : offer.verdicts) {
        m_nodes->addItem(tr("On %1").arg(safeText(nodeName(m_investigation.currentCase(), each.node))),
                         each.node);
    }
    m_nodes->setCurrentIndex(m_nodes->findData(cause->node));
    m_nodes->setVisible(offer.verdicts.size() > 1);
    m_title->setText(safeText(offer.sentence));
    m_why->setText(safeText(cause->why.in(language)));
    m_why->setVisible(!m_why->text().isEmpty());
    const CauseVerdict shown = withManualSteps(*cause, m_investigation.currentCase(), m_language.phrases());
    m_sidebar->setCause(shown, canCollect(m_investigation.currentCase()));
    showSteps(shown);
}

void FixesPage::showSteps(const CauseVerdict &cause)
{
    discardWidgets(*m_stepRows);
    showEditor(cause);
    showFixes(cause);
    int number = 0;
    const NodeRecord *record = connectedNodes(m_investigation).contains(cause.node)
        ? m_investigation.currentCase().node(cause.node)
        : nullptr;
    for (const FixStep &step : cause.steps) {
        auto *card = new StepCard(++number, step, m_language.code(), m_steps);
        m_stepRows->addWidget(card);
        if (const Probe *probe = record && step.risk.isEmpty()
                ? probeOfCommand(step.command, record->distribution, m_investigation.knowledge())
                : nullptr) {
            connect(card->addRunButton(), &QPushButton::clicked, this,
                    [this, node = cause.node, id = probe->id] {
                        emit showEvidenceRequested(node);
                        emit runRequested(node, id);
                    });
        }
    }
    if (cause.steps.isEmpty() && !cause.editor) {
        auto *none = new TextLabel(FontRole::Body, m_steps);
        none->setText(tr("No fix steps for this cause yet. See Diagnosis for evidence and references."));
        m_stepRows->addWidget(none);
    }
    m_copy->setVisible(!cause.steps.isEmpty());
    orderTabsByLayout(*m_causes->parentWidget());
}

void FixesPage::showFixes(const CauseVerdict &cause)
{
    const auto addCard = [this](const Fix &fix) {
        const NodeRecord *record = m_investigation.currentCase().node(fix.node);
        auto *card = new FixCard(fix, record != nullptr ? unfixableReason(record->node) : QString(),
                                 m_language.phrases(), m_stepRows->isEmpty(), m_steps);
        m_stepRows->addWidget(card);
        m_stepRows->addSpacing(kSpaceSm);
        return card;
    };
    if (const RecoveryRule *rule =
            findBy(m_investigation.knowledge().recoveries(), cause.recovery, &RecoveryRule::id);
        rule && cause.isRecoveryNext) {
        Fix summary = summaryOf(*rule);
        summary.node = cause.node;
        connect(addCard(summary), &FixCard::previewRequested, this, [this, recovery = *rule] {
            recovery.options.isEmpty() ? m_presenter->previewRecovery(recovery, {})
                                       : chooseRecoveryForCause();
        });
    }
    for (const Fix &fix : fixesWithCards(cause)) {
        connect(addCard(fix), &FixCard::previewRequested, this, [this, id = fix.id] { preview(id); });
    }
    addChangeButton(cause);
    if ((cause.isRecoveryNext || !cause.fixes.isEmpty() || cause.editor) && !cause.steps.isEmpty()) {
        auto *byHand = new TextLabel(FontRole::Title, m_steps);
        byHand->setContentsMargins(0, kSpaceMd, 0, kSpaceSm);
        byHand->setText(cause.node.isEmpty()
                            ? tr("Or fix it manually, step by step")
                            : tr("Or fix it manually on %1")
                                  .arg(safeText(nodeName(m_investigation.currentCase(), cause.node))));
        m_stepRows->addWidget(byHand);
    }
}

void FixesPage::copyAsMarkdown() const
{
    if (const CauseVerdict *cause = chosen()) {
        QGuiApplication::clipboard()->setText(planMarkdown(
            withManualSteps(*cause, m_investigation.currentCase(), m_language.phrases()), m_language.code()));
    }
}

void FixesPage::retranslate()
{
    m_causes->setTitle(tr("Causes"));
    m_plan->setAccessibleName(tr("Steps"));
    m_notes->setAccessibleName(tr("About these steps"));
    m_list->setAccessibleName(tr("Causes"));
    m_unfinished->refresh();
    m_sidebar->setCause({}, true); // it needs its labels even without a cause
    m_guess->setText(tr("Possible cause only. Confirm it before making changes."));
    m_nodes->setAccessibleName(tr("Target node"));
    m_copy->setText(tr("Copy all as &Markdown"));
    m_copy->setAccessibleName(tr("Copy all steps as Markdown"));
    refresh();
}

void FixesPage::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isFixRunShown = m_presenter->phase() != FixRunPresenter::Phase::None;
    const CauseVerdict *cause = isFixRunShown ? nullptr : chosen();
    auto *menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("fixesMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (cause != nullptr) {
        addStepActions(*menu, *cause);
    }
    const QString node = isFixRunShown ? m_presenter->plan().fix.node
        : cause != nullptr             ? cause->node
                                       : QString();
    const NodeRecord *record = m_investigation.currentCase().node(node);
    if (record != nullptr && record->node.via != Via::Offline) {
        menu->addSeparator();
        menu->addAction(tr("Open &terminal on this node"), this,
                        [this, node] { emit terminalRequested(node); });
        // For a manual fix.
        QAction *watch = menu->addAction(tr("&Watch until healthy"), this,
                                         [this, node] { emit watchRequested(node, {}); });
        watch->setObjectName(QStringLiteral("watchNode"));
        watch->setEnabled(!m_presenter->isBusy());
    }
    menu->addAction(canCollect(m_investigation.currentCase()) ? tr("Collect &again") : tr("&Add a node"),
                    this, &FixesPage::collectAgainRequested);
    menu->popup(event->globalPos());
}

void FixesPage::addStepActions(QMenu &menu, const CauseVerdict &cause)
{
    for (const Fix &fix : cause.fixes) {
        const NodeRecord *record = m_investigation.currentCase().node(fix.node);
        const QString title = safeText(fix.title.in(m_language.code())).replace(u'&', QStringLiteral("&&"));
        menu.addAction(tr("Preview: %1").arg(title), this, [this, id = fix.id] { preview(id); })
            ->setEnabled(record != nullptr && unfixableReason(record->node).isEmpty());
    }
    menu.addAction(tr("Show evi&dence"), this,
                   [this, node = cause.node] { emit showEvidenceRequested(node); });
    menu.addSeparator();
    menu.addAction(tr("&Copy cause"), this,
                   [text = m_title->text()] { QGuiApplication::clipboard()->setText(text); });
    menu.addAction(tr("Copy all as &Markdown"), this, &FixesPage::copyAsMarkdown);
}

} // namespace gordian::ui
