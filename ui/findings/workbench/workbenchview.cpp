// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/workbench/workbenchview.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "findings/causedetails.h"
#include "findings/commandcard.h"
#include "findings/detaillist.h"
#include "findings/outputbox.h"
#include "findings/paintedbutton.h"
#include "findings/workbench/digestpanel.h"
#include "report/opinion/modelanswer.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/metrics.h"

#include <QPushButton>
#include <QScrollArea>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kNearbyChanges = 4;

} // namespace

WorkbenchView::WorkbenchView(QWidget *parent)
    : QWidget(parent),
      m_content(new QWidget(this)),
      m_log(new DigestPanel(m_content)),
      m_lists(rowLayout(kSpaceSm)),
      m_changes(addList(u"workbenchChanges"_s)),
      m_allChanges(namedButton(u"workbenchAllChanges"_s, m_changes.panel)),
      m_runbooks(addList(u"workbenchRunbooks"_s)),
      m_next(new Panel(m_content)),
      m_moreChecks(namedButton(u"workbenchMoreChecks"_s, m_next)),
      m_command(new CommandCard(CommandCard::Emphasis::Primary, m_next)),
      m_output(new OutputBox(m_next)),
      m_notice(new TextLabel(FontRole::Small, m_next)),
      m_opinion(addList(u"workbenchOpinion"_s))
{
    setObjectName(u"workbench"_s);
    m_next->setObjectName(u"workbenchNextCheck"_s);
    m_output->setObjectName(u"workbenchOutput"_s);
    for (const auto &[panel, tool] : {std::pair(m_changes.panel, m_allChanges), {m_next, m_moreChecks}}) {
        makeFlat(tool);
        panel->addTool(tool);
    }
    m_next->removeSeparator();
    m_next->body()->setSpacing(kSpaceSm);
    m_next->body()->addWidget(m_command);
    m_next->body()->addWidget(m_output);
    m_next->body()->addWidget(m_notice);
    m_notice->hide();
    m_lists->addWidget(m_changes.panel, 1);
    m_lists->addWidget(m_runbooks.panel, 1);
    auto *column = columnLayout(m_content, kSpaceSm);
    column->addWidget(m_log);
    column->addLayout(m_lists);
    column->addWidget(m_next);
    column->addWidget(m_opinion.panel);
    column->addStretch(1);
    QScrollArea *scroller = verticalScroller(m_content);
    scroller->setObjectName(u"workbenchPanels"_s);
    columnLayout(this, 0)->addWidget(scroller);
    setFocusProxy(scroller);
    connect(m_log, &DigestPanel::activated, this, &WorkbenchView::activated);
    connect(m_command, &CommandCard::activated, this, &WorkbenchView::activated);
    connect(m_allChanges, &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::Change}); });
    connect(m_moreChecks, &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::NextChecks}); });
}

WorkbenchView::ListPanel WorkbenchView::addList(const QString &name)
{
    auto *panel = new Panel(m_content);
    auto *list = new DetailList(panel);
    panel->setObjectName(name);
    panel->body()->addWidget(list);
    panel->body()->addStretch(1);
    connect(list, &DetailList::activated, this, &WorkbenchView::activated);
    return {panel, list};
}

void WorkbenchView::ListPanel::show(const QString &title, const QString &note,
                                    const QVector<DetailRow> &rows) const
{
    panel->setTitle(title, note);
    list->setGroups({{panel->objectName() + u"Rows"_s, {}, rows}});
}

void WorkbenchView::showVertex(const DiagnosisContext &context, const QString &vertex)
{
    focusProxy()->setAccessibleName(tr("Workbench"));
    showNextCheck(context);
    showOpinion(context);
    const auto work = [content = context.content, language = context.phrases->language(), vertex] {
        const ReportInput input = content.input();
        const Phrases phrases(language);
        return workbenchOf(vertex, CaseFormatter(input, phrases));
    };
    onWorker(this, work, [this, request = ++m_requested, phrases = context.phrases](const Workbench &bench) {
        if (request == m_requested) {
            m_shown = request;
            showLists(bench, *phrases);
        }
    });
}

void WorkbenchView::setNotice(Health tone, const QString &text)
{
    m_notice->setHealthTone(tone);
    m_notice->setText(safeText(text));
    m_notice->setVisible(!text.isEmpty());
}

void WorkbenchView::showLists(const Workbench &bench, const Phrases &phrases)
{
    m_log->setWorkbench(bench, phrases);
    m_changes.show(tr("Changes near it"), bench.changesNote,
                   mapped(bench.changes.mid(0, kNearbyChanges), [](const NearbyChange &each) {
                       return DetailRow{.title = each.title,
                                        .detail = dotSeparated({each.detail, each.time}),
                                        .isBrief = true,
                                        .link = each.id.isEmpty()
                                            ? DetailLink::to(each.source)
                                            : DetailLink{DetailLink::Kind::Change, each.id}};
                   }));
    showButton(m_allChanges, bench.allChanges > 0 ? tr("All %1").arg(bench.allChanges) : QString());
    m_runbooks.show(tr("Related runbooks"), bench.runbooksNote, CauseDetails::runbookRows(bench.runbooks));
    // A panel with nothing to show takes one line.
    m_lists->setAlignment(m_changes.panel, bench.changes.isEmpty() ? Qt::AlignTop : Qt::Alignment());
    m_lists->setAlignment(m_runbooks.panel, bench.runbooks.isEmpty() ? Qt::AlignTop : Qt::Alignment());
    orderTabsByLayout(*m_content);
}

void WorkbenchView::showNextCheck(const DiagnosisContext &context)
{
    const QVector<NextStep> &questions = context.narrative.questions;
    const QString node = context.content.diagnosis.next.value(0).node;
    const SuggestedCommand command = context.command(node, questions.value(0).command);
    m_next->setTitle(tr("Next check"),
                     questions.isEmpty() ? tr("Gordian has every output that it knows to ask for")
                                         : questions.first().text);
    m_next->body()->setContentsMargins(kSpaceLg, 0, kSpaceLg, questions.isEmpty() ? 0 : kSpaceLg);
    m_command->setCommand(command);
    showButton(m_moreChecks, questions.size() > 1 ? tr("All %1").arg(questions.size()) : QString());
    m_output->setPlaceholderText(tr("Paste the output here"));
    m_output->setAccessibleName(m_output->placeholderText());
    m_output->setVisible(!questions.isEmpty() && command.run.isNull());
}

void WorkbenchView::showOpinion(const DiagnosisContext &context)
{
    const auto answer = latestModelAnswer(context.content.shown);
    m_opinion.panel->setVisible(answer.has_value());
    if (!answer) {
        return;
    }
    QVector<DetailRow> rows = mapped(answer->text.split(u'\n', Qt::SkipEmptyParts),
                                     [](const QString &paragraph) { return DetailRow{.detail = paragraph}; });
    for (const QString &quote : answer->quotesFound) {
        rows << DetailRow{
            .health = Health::Healthy, .title = tr("Quote found in the evidence"), .code = {quote}};
    }
    for (const QString &quote : answer->quotesNotFound) {
        rows << DetailRow{
            .health = Health::Degraded, .title = tr("Quote not found in the evidence"), .code = {quote}};
    }
    m_opinion.show(tr("Second opinion"),
                   tr("From %1; not verified, and does not change the diagnosis").arg(answer->model), rows);
}

} // namespace gordian::ui
