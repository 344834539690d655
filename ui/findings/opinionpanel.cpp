// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/opinionpanel.h"

#include "core/text/join.h"
#include "findings/detaillist.h"
#include "findings/diagnosiscontext.h"
#include "findings/paintedbutton.h"
#include "report/formats/brief.h"
#include "report/opinion/modelanswer.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

/// Code has no Copy button: a model's commands are never presented as steps.
DetailRow rowOf(const AnswerPassage &passage)
{
    using enum AnswerPassage::Kind;
    switch (passage.kind) {
    case Lead:
        return {.title = passage.text};
    case Text:
        return {.detail = passage.text};
    case Code:
        return {.code = passage.text.split(u'\n')};
    case QuoteFound:
        return {.health = Health::Healthy,
                .title = OpinionPanel::tr("Found in the evidence"),
                .code = {passage.text}};
    case QuoteNotFound:
        break;
    }
    return {.health = Health::Degraded,
            .title = OpinionPanel::tr("Not in the evidence, possibly invented"),
            .code = {passage.text}};
}

/// The latest answer comes first, and the earlier ones are folded.
QVector<DetailGroup> groupsOf(const QVector<ModelAnswer> &conversation, const Phrases &phrases)
{
    QVector<DetailGroup> groups;
    for (const ModelAnswer &answer : conversation) {
        const QString source = dotSeparated({answer.model, phrases.timePoint(answer.time)});
        DetailGroup group{.name = u"opinion%1"_s.arg(groups.size()),
                          .title = answer.isReply ? answer.question : source,
                          .isFolded = groups.size() + 1 < conversation.size()};
        std::ranges::transform(passagesOf(answer), std::back_inserter(group.rows), rowOf);
        groups.prepend(group);
    }
    return groups;
}

} // namespace

OpinionPanel::OpinionPanel(QWidget *parent)
    : Panel(parent),
      m_answer(new DetailList(this)),
      m_scroller(verticalScroller(m_answer)),
      m_reply(new QLineEdit(this)),
      m_send(namedButton(u"opinionReply"_s, this)),
      m_ask(namedButton(u"opinionAsk"_s, this)),
      m_copy(namedButton(u"opinionCopyBrief"_s, this))
{
    setObjectName(u"opinionPanel"_s);
    m_scroller->setObjectName(u"opinionAnswer"_s);
    m_ask->setProperty("dense", true);
    makeFlat(m_copy);
    useFont(m_copy, FontRole::Small);
    addTool(m_ask);
    auto *reply = rowLayout(kSpaceSm);
    reply->addWidget(m_reply, 1);
    reply->addWidget(m_send);
    auto *footer = columnLayout(kSpaceXs);
    footer->setContentsMargins(kSpaceLg, kSpaceXs, kSpaceLg, kSpaceXs);
    footer->addLayout(reply);
    footer->addWidget(m_copy, 0, Qt::AlignRight);
    body()->addWidget(m_scroller);
    body()->addLayout(footer);
    connect(m_ask, &QPushButton::clicked, this,
            [this] { emit activated({DetailLink::Kind::SecondOpinion}); });
    connect(m_copy, &QPushButton::clicked, this, [this] { emit activated({DetailLink::Kind::CopyBrief}); });
    connect(m_send, &QPushButton::clicked, this, [this] {
        emit activated({DetailLink::Kind::SecondOpinion, m_reply->text().trimmed()});
    });
    connect(m_reply, &QLineEdit::returnPressed, m_send, &QPushButton::click);
    connect(m_reply, &QLineEdit::textChanged, this,
            [this](const QString &text) { m_send->setEnabled(!text.trimmed().isEmpty()); });
    m_send->setEnabled(false);
}

void OpinionPanel::setContext(const DiagnosisContext &context)
{
    const QVector<ModelAnswer> conversation = modelConversation(context.content.shown);
    const bool hasAnswer = !conversation.isEmpty();
    const QDateTime answered = hasAnswer ? conversation.last().time : QDateTime();
    if (std::exchange(m_answered, answered) != answered) {
        m_reply->clear();
        m_answer->foldAll();
        m_scroller->verticalScrollBar()->setValue(0);
    }
    setTitle(tr("Second opinion"), hasAnswer ? tr("Not verified") : QString());
    m_answer->setGroups(groupsOf(conversation, *context.phrases));
    m_scroller->setAccessibleName(tr("Answer of the model"));
    m_scroller->setVisible(hasAnswer);
    m_reply->setPlaceholderText(tr("Ask a follow-up question"));
    m_reply->setAccessibleName(m_reply->placeholderText());
    m_reply->setVisible(hasAnswer);
    showButton(m_send, hasAnswer ? tr("Send…") : QString());
    showButton(m_ask, hasAnswer ? QString() : context.content.hasModel ? tr("Ask…") : tr("Set up…"));
    showButton(m_copy, tr("Copy for an assistant"));
    setVisible(hasAnswer || needsSecondOpinion(context.narrative));
    fitAnswer();
    orderTabsByLayout(*this);
}

void OpinionPanel::setMaximumAnswerHeight(int height)
{
    m_maximumAnswerHeight = height;
    fitAnswer();
}

void OpinionPanel::fitAnswer()
{
    const int needed = m_answer->heightForWidth(width() - 2 * frameWidth());
    m_scroller->setFixedHeight(std::clamp(needed, 0, m_maximumAnswerHeight));
}

void OpinionPanel::resizeEvent(QResizeEvent *)
{
    fitAnswer();
}

} // namespace gordian::ui
