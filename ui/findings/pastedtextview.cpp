// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/pastedtextview.h"

#include "findings/annotatedlines.h"
#include "findings/causedetails.h"
#include "findings/commandcard.h"
#include "findings/detaillist.h"
#include "findings/inspectorpage.h"
#include "findings/opinionpanel.h"
#include "findings/outputbox.h"
#include "findings/paintedbutton.h"
#include "findings/verdictbanner.h"
#include "graph/componentstrip.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/panel.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"

#include <QAccessible>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>

namespace gordian::ui {

/// A title, a muted note and a link.
class SectionHeading : public QWidget {
public:
    SectionHeading(const QString &buttonName, QWidget *parent)
        : QWidget(parent),
          m_title(new TextLabel(FontRole::Title, this)),
          m_note(new ElidedLabel(this)),
          m_button(namedButton(buttonName, this))
    {
        m_title->setWordWrap(false);
        m_title->setMinimumWidth(1);
        useFont(m_note, FontRole::Small);
        m_note->setForegroundRole(QPalette::PlaceholderText);
        makeFlat(m_button);
        useFont(m_button, FontRole::Small);
        auto *row = new QHBoxLayout(this);
        row->setContentsMargins(0, kSpaceXs, 0, 0);
        row->setSpacing(kSpaceSm);
        row->addStrut(26);
        row->addWidget(m_title);
        row->addWidget(m_note, 1);
        row->addWidget(m_button);
    }

    QPushButton *button() const { return m_button; }

    void setTexts(const QString &title, const QString &note, const QString &link)
    {
        m_title->setText(safeText(title));
        m_note->setText(note);
        showButton(m_button, link);
    }

private:
    TextLabel *m_title;
    ElidedLabel *m_note;
    QPushButton *m_button;
};

PastedTextView::PastedTextView(QWidget *parent)
    : QWidget(parent),
      m_tabs(
          new SegmentedControl({QStringLiteral("pastedVerdictTab"), QStringLiteral("pastedTextTab")}, this)),
      m_textPanel(new Panel(this)),
      m_add(namedButton(QStringLiteral("addText"), m_textPanel)),
      m_lines(new AnnotatedLines(m_textPanel)),
      m_linesScroller(verticalScroller(m_lines)),
      m_stripHeading(new SectionHeading(QStringLiteral("findingsAsGraph"), m_textPanel)),
      m_strip(new ComponentStrip(ComponentStrip::Size::Small, m_textPanel)),
      m_verdictPanel(new Panel(this)),
      m_column(new QWidget(m_verdictPanel)),
      m_scroller(verticalScroller(m_column)),
      m_banner(new VerdictBanner(QStringLiteral("pastedVerdict"), m_column)),
      m_hypotheses(new DetailList(m_column)),
      m_commandHeading(new SectionHeading(QStringLiteral("connectToRun"), m_column)),
      m_command(new CommandCard(CommandCard::Emphasis::Primary, m_column)),
      m_outputHeading(new SectionHeading(QStringLiteral("analyzeOutput"), m_column)),
      m_notice(new TextLabel(FontRole::Medium, m_column)),
      m_output(new OutputBox(m_column)),
      m_fixHeading(new SectionHeading(QStringLiteral("pastedFixSteps"), m_column)),
      m_fix(new DetailList(m_column)),
      m_issues(new DetailList(m_column)),
      m_opinion(new OpinionPanel(m_column))
{
    setObjectName(QStringLiteral("pastedText"));
    m_notice->setObjectName(QStringLiteral("outputNotice"));
    m_linesScroller->setObjectName(QStringLiteral("pastedLines"));
    m_scroller->setObjectName(QStringLiteral("pastedDiagnosis"));
    setFocusProxy(m_output);
    build();
    connectSignals();
}

void PastedTextView::build()
{
    useIcon(m_add, QStringLiteral("add"));
    m_add->setProperty("dense", true);
    m_textPanel->addTool(m_add);
    m_textPanel->body()->addWidget(m_linesScroller, 1);
    m_textPanel->body()->addWidget(makeSeparator(m_textPanel));
    auto *footer = new QVBoxLayout;
    m_textPanel->body()->addLayout(footer);
    footer->setContentsMargins(kSpaceLg, kSpaceXs, kSpaceLg, kSpaceMd);
    footer->setSpacing(kSpaceXs);
    footer->addWidget(m_stripHeading);
    footer->addWidget(m_strip);

    m_notice->hide();
    m_output->setMaximumHeight(160);
    m_banner->setContentsMargins(0, 0, 0, kSpaceSm);
    auto *column = new QVBoxLayout(m_column);
    column->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, kSpaceLg);
    column->setSpacing(6);
    for (QWidget *part : QWidgetList{m_banner, m_hypotheses, m_commandHeading, m_command, m_outputHeading,
                                     m_notice, m_output, m_fixHeading, m_fix, m_issues, m_opinion}) {
        column->addWidget(part, part == m_output ? 100 : 0);
    }
    column->addStretch(1);
    m_verdictPanel->body()->addWidget(m_scroller);

    auto *page = new QVBoxLayout(this);
    page->setContentsMargins({});
    page->setSpacing(kSpaceXs);
    page->addWidget(m_tabs, 0, Qt::AlignLeft);
    auto *panels = new QHBoxLayout;
    page->addLayout(panels, 1);
    panels->setSpacing(kSpaceSm);
    panels->addWidget(m_textPanel, 53);
    panels->addWidget(m_verdictPanel, 47);
}

void PastedTextView::connectSignals()
{
    for (DetailList *list : {m_hypotheses, m_fix, m_issues}) {
        makeCard(list);
        connect(list, &DetailList::activated, this, &PastedTextView::activated);
    }
    connect(m_opinion, &OpinionPanel::activated, this, &PastedTextView::activated);
    connect(m_lines, &AnnotatedLines::activated, this, &PastedTextView::activated);
    connect(m_banner, &VerdictBanner::activated, this, &PastedTextView::activated);
    connect(m_command, &CommandCard::activated, this, &PastedTextView::activated);
    connect(m_strip, &ComponentStrip::componentRequested, this,
            [this](const QString &node, const QString &component) {
                emit activated({DetailLink::Kind::Vertex, node + u'/' + component});
            });
    connect(m_tabs, &SegmentedControl::currentChanged, this, [this] { setCompact(m_isCompact); });
    connect(m_add, &QPushButton::clicked, this, &PastedTextView::focusOutput);
    connect(m_stripHeading->button(), &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::Graph}); });
    connect(m_commandHeading->button(), &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::Diagnose}); });
    connect(m_outputHeading->button(), &QPushButton::clicked, m_output, &OutputBox::submit);
    connect(m_output, &OutputBox::textChanged, this,
            [this] { showButton(m_outputHeading->button(), submitText()); });
}

QString PastedTextView::submitText() const
{
    if (!m_output->document()->isEmpty()) {
        return tr("Analyze");
    }
    return m_commandHeading->isHidden() ? QString() : tr("It printed nothing");
}

void PastedTextView::setContext(const DiagnosisContext &context)
{
    m_tabs->setTexts({tr("Diagnosis"), tr("Pasted text")});
    m_lines->setContext(context);
    m_textPanel->setTitle(tr("Pasted text"), tr("%n line(s)", nullptr, m_lines->lineCount()));
    m_linesScroller->setAccessibleName(tr("Pasted text"));
    m_scroller->setAccessibleName(tr("Diagnosis"));
    showButton(m_add, tr("Add text"));
    m_strip->setCards(failurePathCards(context.diagnosis, *context.phrases));
    m_strip->setVisible(!m_strip->cards().isEmpty());
    m_stripHeading->setTexts(tr("Dependencies"), tr("Inferred from the text"), tr("Show graph"));

    const auto fill = [](DetailList *list, const QVector<DetailGroup> &groups) {
        list->setGroups(groups);
        list->setVisible(
            std::ranges::any_of(groups, [](const DetailGroup &each) { return !each.rows.isEmpty(); }));
    };
    m_banner->setVerdict(Verdict::ofText(context));
    fill(m_hypotheses, CauseDetails::hypotheses(context));
    setQuestion(context);
    const ReportedCause cause = context.narrative.causes.value(0);
    fill(m_fix, {{QStringLiteral("fixSummary"), {}, CauseDetails::fixSummary(cause)}});
    m_fixHeading->setTexts(m_banner->verdict().isConfirmed ? tr("Fix") : tr("Fix, if confirmed"),
                           tr("%n step(s) in total", nullptr, int(cause.steps.size())), {});
    m_fixHeading->setVisible(!m_fix->isHidden());
    fill(m_issues,
         {{QStringLiteral("pastedIssues"), tr("Other issues"), InspectorPage::otherIssues(context)},
          {QStringLiteral("pastedRunbooks"), tr("Related runbooks, not a verdict"),
           CauseDetails::runbookRows(runbooksForText(context.narrative, context.words))}});
    m_opinion->setContext(context);
    orderTabsByLayout(*this);
}

void PastedTextView::setQuestion(const DiagnosisContext &context)
{
    const bool asks = !context.narrative.questions.isEmpty();
    const NextProbe question = asks ? context.content.diagnosis.next.first() : NextProbe();
    SuggestedCommand command = context.command(question.node, question.command);
    command.meaning = context.phrases->reason(question);
    command.meaning.replace(QStringLiteral(". "), QStringLiteral("\n→  ")); // one line for each result
    m_command->setCommand(command);
    const QString node = context.words.nodeNames({question.node});
    m_commandHeading->setTexts(node.isEmpty() ? tr("Run this command") : tr("Run this on %1").arg(node),
                               tr("read-only"), command.run.isNull() ? tr("Connect instead") : QString());
    m_commandHeading->setVisible(asks);
    const QString title = asks ? tr("Paste the output") : tr("Add text");
    m_outputHeading->setTexts(title, tr("Pasted output is analyzed immediately"), submitText());
    m_output->setAccessibleName(title);
    m_output->setPlaceholderText(
        tr("%1, or drop a file").arg(QKeySequence(QKeySequence::Paste).toString(QKeySequence::NativeText)));
}

void PastedTextView::setCompact(bool isCompact)
{
    m_isCompact = isCompact;
    m_tabs->setVisible(isCompact);
    m_verdictPanel->setVisible(!isCompact || m_tabs->current() == 0);
    m_textPanel->setVisible(!isCompact || m_tabs->current() == 1);
}

void PastedTextView::setNotice(Health tone, const QString &text)
{
    m_notice->setText(safeText(text));
    m_notice->setHealthTone(tone);
    m_notice->setVisible(!text.isEmpty());
    if (!text.isEmpty() && QAccessible::isActive()) {
        QAccessibleEvent alert(m_notice, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

void PastedTextView::showVerdictTab()
{
    m_tabs->setCurrent(0);
    setCompact(m_isCompact);
}

void PastedTextView::showOpinion()
{
    showVerdictTab();
    // Its height is known once the layouts have run.
    QTimer::singleShot(0, this, [this] { m_scroller->verticalScrollBar()->setValue(m_opinion->y()); });
}

void PastedTextView::focusOutput()
{
    showVerdictTab();
    m_output->setFocus();
    m_scroller->ensureWidgetVisible(m_output);
}

} // namespace gordian::ui
