// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/document/explanation.h"

#include "core/lists.h"
#include "report/document/documentparts.h"

namespace gordian {

QString topicTitle(CauseTopic topic, Confidence confidence, const Phrases &phrases)
{
    const bool isConfirmed = confidence == Confidence::Confirmed;
    switch (topic) {
    case CauseTopic::Summary:
        break;
    case CauseTopic::Chain:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Causal chain"));
    case CauseTopic::Proof:
        return phrases.say(isConfirmed ? QT_TRANSLATE_NOOP("report", "Confirming evidence")
                                       : QT_TRANSLATE_NOOP("report", "Supporting evidence"));
    case CauseTopic::Conflicts:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Conflicting evidence"));
    case CauseTopic::Missing:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Missing evidence"));
    case CauseTopic::Steps:
        return phrases.say(isConfirmed ? QT_TRANSLATE_NOOP("report", "How to fix")
                                       : QT_TRANSLATE_NOOP("report", "Fix, if confirmed"));
    case CauseTopic::Symptoms:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Symptoms expected to clear after the fix"));
    case CauseTopic::LogLines:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Log lines expected to stop after the fix"));
    case CauseTopic::MoreEvidence:
        return phrases.say(QT_TRANSLATE_NOOP("report", "Additional evidence"));
    }
    return {};
}

QVector<CauseSection> explanationOf(const ReportedCause &cause, const Phrases &phrases)
{
    QVector<CauseSection> sections{{CauseTopic::Summary, {}, {listOf(cause.faultRows)}}};
    if (!cause.why.isEmpty()) {
        sections.first().blocks << TextBlock{cause.why};
    }
    const auto add = [&](CauseTopic topic, const auto &items, const auto &blockOf) {
        if (!items.isEmpty()) {
            sections.append({topic, topicTitle(topic, cause.confidence, phrases), {blockOf(items)}});
        }
    };
    const auto remarks = [](const QVector<Remark> &items) { return listOf(items); };
    const auto texts = [](const QStringList &items) {
        return ListBlock{mapped(items, [](const QString &text) { return ListEntry{{}, text}; })};
    };
    add(CauseTopic::Chain, cause.chain, remarks);
    add(CauseTopic::Proof, cause.proof, quotesOf);
    add(CauseTopic::Conflicts, cause.against, quotesOf);
    add(CauseTopic::Missing, cause.missing, texts);
    add(CauseTopic::Steps, cause.steps, [](const QVector<ReportedStep> &steps) { return StepsBlock{steps}; });
    add(CauseTopic::Symptoms, cause.follows, remarks);
    add(CauseTopic::LogLines, cause.silenced, texts);
    add(CauseTopic::MoreEvidence, cause.extraEvidence, quotesOf);
    return sections;
}

} // namespace gordian
