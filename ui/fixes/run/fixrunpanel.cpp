// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunpanel.h"

#include "fixes/fixlayout.h"
#include "fixes/recoverywidgets.h"
#include "fixes/run/fixruncard.h"
#include "fixes/run/fixrunsidebar.h"
#include "fixes/run/transcriptpanel.h"
#include "shared/healthbadge.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/metrics.h"

#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace gordian::ui {

namespace {
constexpr int kBadgeSize = 16;
constexpr QSize kBusySize(120, 6);
} // namespace

FixRunPanel::FixRunPanel(FixRunPresenter &presenter, QWidget *parent)
    : QWidget(parent),
      m_presenter(presenter),
      m_title(new TextLabel(FontRole::Display, this)),
      m_effect(makeMutedLabel(FontRole::Body, this)),
      m_progress(new Pill(this)),
      m_badge(new HealthBadge(kBadgeSize, this)),
      m_headline(new TextLabel(FontRole::Strong, this)),
      m_detail(new TextLabel(FontRole::Body, this)),
      m_busy(new QProgressBar(this)),
      m_steps(new Panel(this)),
      m_transcript(new TranscriptPanel(presenter.log(), this)),
      m_apply(new QPushButton(this)),
      m_resume(new QPushButton(this)),
      m_rerun(new QPushButton(this)),
      m_takeOver(new QPushButton(this)),
      m_rollback(new QPushButton(this)),
      m_stop(new QPushButton(this)),
      m_ask(new QPushButton(this)),
      m_graph(new QPushButton(this)),
      m_report(new QPushButton(this)),
      m_confirm(new QPushButton(this)),
      m_close(new QPushButton(this))
{
    buildUi();
    connectSignals();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void FixRunPanel::buildUi()
{
    m_sheet = new QWidget;
    m_rows = columnLayout(m_sheet, 0, {kSpaceSm, kSpaceSm, kSpaceSm, kSpaceSm});
    m_scroll = makeScrollArea(m_sheet, m_steps);
    m_scroll->setObjectName(QStringLiteral("fixRunSteps"));
    m_scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_steps->body()->addWidget(m_scroll);
    m_steps->addTool(m_busy);
    m_steps->addTool(m_progress);
    m_split = new QHBoxLayout;
    m_split->addWidget(m_steps, 4);
    m_split->addWidget(m_transcript, 3);

    auto *side = new Panel(this);
    side->setFixedWidth(kFixSidebarWidth);
    m_details = makeScrollArea(new FixRunSidebar(m_presenter), side);
    m_details->setObjectName(QStringLiteral("fixRunDetails"));
    side->body()->addWidget(m_details);
    auto *middle = new QHBoxLayout;
    middle->addLayout(m_split, 1);
    middle->addWidget(side);

    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(buildHeader());
    column->addLayout(middle, 1);
    column->addWidget(buildButtons());
}

void FixRunPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_split->setDirection(window()->width() < kCompactWidth ? QBoxLayout::TopToBottom
                                                            : QBoxLayout::LeftToRight);
}

QWidget *FixRunPanel::buildHeader()
{
    auto *head = new Panel(this);
    m_headline->setObjectName(QStringLiteral("fixRunHeadline"));
    m_detail->setObjectName(QStringLiteral("fixRunDetail"));
    for (TextLabel *label : {m_headline, m_detail}) {
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_busy->setRange(0, 0);
    m_busy->setTextVisible(false);
    m_busy->setFormat({});
    m_busy->setFixedSize(kBusySize);
    auto *line = rowLayout(kSpaceSm);
    line->addWidget(m_badge, 0, Qt::AlignTop);
    line->addWidget(m_headline, 1);
    QVBoxLayout *column = head->body();
    column->setContentsMargins(kSpaceXl, kSpaceLg, kSpaceXl, kSpaceLg);
    column->setSpacing(kSpaceSm);
    column->addWidget(m_title);
    column->addWidget(m_effect);
    column->addLayout(line);
    column->addWidget(m_detail);
    m_takeOver->setObjectName(QStringLiteral("takeOverFix"));
    column->addWidget(m_takeOver, 0, Qt::AlignLeft); // in the button row it would raise the minimum width
    return head;
}

QWidget *FixRunPanel::buildButtons()
{
    auto *bar = new Panel(this);
    for (QPushButton *button : {m_apply, m_resume, m_rerun, m_report, m_confirm, m_ask}) {
        makePrimary(button);
    }
    useIcon(m_rollback, QStringLiteral("rollback"));
    useIcon(m_stop, QStringLiteral("pause"));
    auto *row = new QHBoxLayout;
    bar->body()->addLayout(row);
    row->setContentsMargins(kSpaceMd, kSpaceSm, kSpaceMd, kSpaceSm);
    row->setSpacing(kSpaceSm);
    for (const auto &[button, name] : {std::pair{m_rollback, "rollBackFix"},
                                       {m_stop, "stopFix"},
                                       {m_close, "closeFix"},
                                       {m_graph, "showGraph"},
                                       {m_report, "showReport"},
                                       {m_rerun, "lookAgain"},
                                       {m_ask, "answerFix"},
                                       {m_resume, "resumeFix"},
                                       {m_apply, "applyFix"},
                                       {m_confirm, "confirmRollback"}}) {
        button->setObjectName(QLatin1String(name));
        row->addWidget(button);
    }
    // Roll back and its confirmation are at opposite ends, so that a double click cannot hit both.
    row->insertStretch(row->indexOf(m_close));
    m_confirmation = new ConfirmationBar(m_presenter, bar);
    row->addWidget(m_confirmation, 1);
    return bar;
}

void FixRunPanel::connectSignals()
{
    connect(&m_presenter, &FixRunPresenter::changed, this, &FixRunPanel::refresh);
    connect(&m_presenter, &FixRunPresenter::actionChanged, this, [this](int action) {
        showStates();
        showProgress();
        follow(action);
    });
    connect(m_apply, &QPushButton::clicked, &m_presenter, &FixRunPresenter::apply);
    connect(m_resume, &QPushButton::clicked, this, [this] { m_presenter.resume(m_presenter.plan().id); });
    connect(m_rerun, &QPushButton::clicked, &m_presenter, &FixRunPresenter::diagnoseAgain);
    connect(m_takeOver, &QPushButton::clicked, &m_presenter, &FixRunPresenter::takeOver);
    connect(m_rollback, &QPushButton::clicked, this,
            [this] { m_presenter.previewRollback(m_presenter.plan().id); });
    connect(m_confirm, &QPushButton::clicked, &m_presenter, &FixRunPresenter::confirmRollback);
    connect(m_report, &QPushButton::clicked, this, &FixRunPanel::reportRequested);
    connect(m_stop, &QPushButton::clicked, &m_presenter, &FixRunPresenter::stop);
    connect(m_close, &QPushButton::clicked, &m_presenter, &FixRunPresenter::close);
    connect(m_ask, &QPushButton::clicked, this, &FixRunPanel::connectRequested);
    connect(m_graph, &QPushButton::clicked, this,
            [this] { emit graphRequested(m_presenter.plan().fix.node); });
}

void FixRunPanel::refresh()
{
    const auto phase = m_presenter.phase();
    m_badge->setHealth(m_presenter.words().tone());
    m_badge->setVisible(m_presenter.words().tone() != Health::Unknown);
    m_headline->setText(m_presenter.words().headline());
    m_headline->setAccessibleName(m_presenter.words().headline());
    m_detail->setText(m_presenter.words().detail());
    m_detail->setVisible(!m_presenter.words().detail().isEmpty());
    showProgress();
    if (m_shown != m_presenter.plan().id || m_shownActions != m_presenter.sheet().actions
        || phase == FixRunPresenter::Phase::Inspecting) {
        rebuild();
    }
    showStates();
    const bool hasTranscript = phase != FixRunPresenter::Phase::RollbackPreview
        && (phase == FixRunPresenter::Phase::Working || !m_presenter.log().text().isEmpty());
    m_transcript->setVisible(hasTranscript);
    m_effect->setVisible(!hasTranscript && !m_effect->text().isEmpty());
    // The focus of a hidden button would pass to the next one, and a repeated key would press that.
    if (std::exchange(m_shownPhase, phase) != phase && isAncestorOf(window()->focusWidget())) {
        m_scroll->setFocus();
    }
    showButtons();
}

void FixRunPanel::showButtons()
{
    const FixRunPresenter::Choices choices = m_presenter.choices();
    const auto phase = m_presenter.phase();
    m_confirmation->refresh();
    m_confirm->setVisible(choices.testFlag(FixRunPresenter::ConfirmRollback));
    m_apply->setVisible(choices.testFlag(FixRunPresenter::Apply));
    m_resume->setVisible(choices.testFlag(FixRunPresenter::Proceed));
    m_rerun->setVisible(choices.testFlag(FixRunPresenter::Recheck));
    m_takeOver->setVisible(choices.testFlag(FixRunPresenter::TakeOver));
    m_rollback->setVisible(choices.testFlag(FixRunPresenter::Undo));
    m_stop->setVisible(choices.testFlag(FixRunPresenter::Stop));
    m_ask->setVisible(m_presenter.isQueried());
    m_graph->setVisible(phase == FixRunPresenter::Phase::Ended && !m_rerun->isVisibleTo(this)
                        && m_presenter.words().tone() == Health::Healthy);
    m_report->setVisible(m_graph->isVisibleTo(this));
    const bool mayCancel = choices.testFlag(FixRunPresenter::Cancel);
    m_close->setVisible(mayCancel || choices.testFlag(FixRunPresenter::Close));
    m_close->setText(mayCancel ? tr("&Cancel") : tr("C&lose"));
    m_resume->setText(phase == FixRunPresenter::Phase::Lost ? tr("Check status and res&ume") : tr("Res&ume"));
}

void FixRunPanel::showProgress()
{
    const FixRunPresenter::Progress progress = m_presenter.progress();
    m_busy->setVisible(m_presenter.isBusy());
    m_busy->setRange(0, progress.wanted);
    m_busy->setValue(progress.done);
    const bool isVerifying = m_presenter.verificationState() == ActionState::Running;
    m_progress->setContent(PillTone::Accent,
                           isVerifying ? tr("Verification")
                                       : tr("%1 of %2 done").arg(progress.done).arg(progress.wanted));
    m_progress->setVisible(progress.wanted > 0);
}

/// Scrolls to the running step.
void FixRunPanel::follow(int action)
{
    if (m_presenter.stateOf(action) == ActionState::Running && action < m_cards.size()) {
        m_scroll->ensureWidgetVisible(m_cards.at(action), 0, kSpaceSm);
    }
}

TextLabel *FixRunPanel::addText(const QString &text, bool isHeading)
{
    auto *label = new TextLabel(isHeading ? FontRole::Strong : FontRole::Body, m_sheet);
    label->setText(text);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMuted(!isHeading);
    label->setContentsMargins(kSpaceSm, isHeading ? kSpaceMd : kSpaceXs, kSpaceSm, 0);
    m_rows->addWidget(label);
    return label;
}

void FixRunPanel::rebuild()
{
    m_shown = m_presenter.plan().id;
    m_cards.clear();
    m_verification = nullptr;
    discardWidgets(*m_rows);
    m_scroll->verticalScrollBar()->setValue(0);
    const FixRunPreview sheet = m_presenter.sheet();
    m_shownActions = sheet.actions;
    m_title->setText(sheet.title);
    m_effect->setText(sheet.effect);
    for (const QString &refusal : sheet.refusals) {
        auto *label = new TextLabel(FontRole::Body, m_sheet);
        label->setObjectName(QStringLiteral("refusal"));
        label->setText(refusal);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setMargin(kSpaceSm);
        label->setHealthTone(Health::Failed);
        m_rows->addWidget(label);
    }
    if (!sheet.roles.isEmpty()) {
        m_rows->addWidget(makeRecoveryHeader(sheet, m_sheet));
    }
    for (const FixRunAction &action : sheet.actions) {
        if (m_cards.size() == sheet.pointOfNoReturn) {
            TextLabel *marker = addText(tr("Point of no return: %1").arg(sheet.consequence), true);
            marker->setHealthTone(Health::Failed);
            marker->setContentsMargins(kSpaceSm, kSpaceMd, kSpaceSm, kSpaceMd);
        }
        m_cards.append(new FixRunCard(int(m_cards.size()) + 1, action, m_sheet));
        m_rows->addWidget(m_cards.last());
    }
    if (!sheet.actions.isEmpty() && !sheet.verification.isEmpty()) {
        addVerification(sheet);
    }
    m_rows->addStretch(1);
    orderTabsByLayout(*this);
    m_confirm->setText(tr("Confirm rollback on %1").arg(sheet.node));
    m_apply->setText(tr("&Apply %n step(s) on %1", nullptr, sheet.toDo).arg(sheet.node));
    m_apply->setAccessibleName(QString(m_apply->text()).remove(QLatin1Char('&')));
}

void FixRunPanel::addVerification(const FixRunPreview &sheet)
{
    FixRunAction action;
    action.text = sheet.verification;
    m_verification = new FixRunCard(0, action, m_sheet);
    m_rows->addWidget(m_verification);
    if (!sheet.script.isEmpty()) {
        QWidget *script = makeScriptDisclosure(
            sheet.script, FixRunCard::tr("Show the verification script and shell functions"), "showScript",
            m_sheet);
        script->setContentsMargins(kSpaceSm, kSpaceXs, kSpaceSm, 0);
        m_rows->addWidget(script);
    }
    const QString point = QStringLiteral("• ");
    if (!sheet.clears.isEmpty()) {
        addText(tr("Expected to resolve"), true);
        addText(point + sheet.clears.join(QLatin1Char('\n') + point), false);
    }
    if (!sheet.stays.isEmpty()) {
        addText(tr("Not linked to the cause; may remain"), true);
        addText(point + sheet.stays.join(QLatin1Char('\n') + point), false);
    }
}

void FixRunPanel::showStates()
{
    const auto phase = m_presenter.phase();
    const bool wasStarted = phase != FixRunPresenter::Phase::Preview
        && phase != FixRunPresenter::Phase::Inspecting && phase != FixRunPresenter::Phase::RollbackPreview;
    if (m_verification) {
        m_verification->setState(m_presenter.verificationState(), {});
    }
    for (int action = 0; action < m_cards.size(); ++action) {
        const ActionState state = m_presenter.stateOf(action);
        m_cards.at(action)->setState(
            state,
            wasStarted || state == ActionState::Skipped ? m_presenter.words().stateText(action) : QString());
    }
}

void FixRunPanel::retranslate()
{
    m_rerun->setText(tr("Refresh &preview"));
    m_rerun->setToolTip(tr("Generate a new preview. Makes no changes."));
    m_takeOver->setText(tr("&Take over from another computer"));
    m_takeOver->setToolTip(tr("Load the state of the unfinished fix from the node. Makes no changes."));
    m_rollback->setText(tr("Roll &back…"));
    m_stop->setText(tr("&Stop after this step"));
    m_stop->setToolTip(tr("It is safe to stop at any time: the current step finishes first."));
    m_ask->setText(tr("Ans&wer prompt"));
    m_graph->setText(tr("Show g&raph"));
    m_report->setText(tr("Show rep&ort"));
    m_transcript->retranslate();
    m_steps->setTitle(tr("Steps"));
    m_busy->setAccessibleName(tr("Fix progress"));
    m_details->setAccessibleName(tr("Risks and backup"));
    m_scroll->setAccessibleName(tr("Steps"));
    m_shown.clear();
    rebuild();
    refresh();
}

} // namespace gordian::ui
