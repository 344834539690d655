// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/opinion/modelanswer.h"

#include "report/formats/jsonvalues.h"
#include "report/opinion/quotations.h"
#include "report/visibletext.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

const QString kAnswerRun = kSecondOpinionRun + u"unconfirmed answer of "_s;
const QString kQuestionRun = kSecondOpinionRun + u"question"_s;
const QString kReplyRun = kSecondOpinionRun + u"follow-up question"_s;
const QString kAnonymizedRun = kSecondOpinionRun + u"answer with aliases"_s;
const QString kQuoteFoundRun = kSecondOpinionRun + u"quotation found"_s;
const QString kQuoteNotFoundRun = kSecondOpinionRun + u"quotation not found"_s;

// In the order of ModelFailure::Reason.
constexpr const char *kModelFailures[] = {
    QT_TRANSLATE_NOOP(
        "report",
        "Specify a model and an endpoint such as http://localhost:11434/v1, without credentials in the URL."),
    QT_TRANSLATE_NOOP("report",
                      "An API key is sent only over HTTPS or to this computer. Use an https:// endpoint."),
    QT_TRANSLATE_NOOP("report",
                      "Could not connect to the model. Check the endpoint and that its server is running."),
    QT_TRANSLATE_NOOP(
        "report", "The TLS handshake failed. For a private CA, set SSL_CERT_FILE to its certificate file."),
    QT_TRANSLATE_NOOP(
        "report",
        "The endpoint rejected the request. Check the URL, the model, its context size and the API key."),
    QT_TRANSLATE_NOOP(
        "report",
        "The response is not a valid chat completion. Check that the endpoint is OpenAI-compatible."),
    QT_TRANSLATE_NOOP(
        "report",
        "The response was cut short and was discarded. Try again, or raise the token limit of the server."),
    QT_TRANSLATE_NOOP("report", "The model declined to answer. Try another model."),
    QT_TRANSLATE_NOOP("report", "The model did not answer in time. Raise the timeout or use a faster model."),
    QT_TRANSLATE_NOOP(
        "report",
        "The model used all its tool calls without answering. Raise the limit or try another model."),
    QT_TRANSLATE_NOOP("report", "Stopped. Nothing more is sent."),
};
static_assert(std::size(kModelFailures) == size_t(ModelFailure::Reason::Stopped) + 1);

/// A quotation counts as found only if it is exactly one that was checked.
AnswerPassage passageOfLine(QString line, const ModelAnswer &answer)
{
    using enum AnswerPassage::Kind;
    static const QRegularExpression markup(uR"(^#+ +|\*\*(?=\S)|(?<=\S)\*\*|`)"_s);
    static const QRegularExpression bullet(uR"(^\s*[*-] +)"_s);
    if (const QString quoted = blockQuotation(line); !quoted.isEmpty()) {
        return {answer.quotesFound.contains(quoted) ? QuoteFound : QuoteNotFound, quoted};
    }
    return {Text, line.replace(bullet, u"• "_s).remove(markup).trimmed()};
}

} // namespace

QVector<RunEntry> runEntriesOf(const ModelAnswer &answer)
{
    QVector<RunEntry> entries{{answer.time, {}, kAnswerRun + answer.model, answer.text}};
    if (!answer.question.isEmpty()) {
        entries.append({answer.time, {}, answer.isReply ? kReplyRun : kQuestionRun, answer.question});
    }
    if (!answer.anonymizedText.isEmpty()) {
        entries.append({answer.time, {}, kAnonymizedRun, answer.anonymizedText});
    }
    for (const QString &quote : answer.quotesFound + answer.quotesNotFound) {
        entries.append({answer.time,
                        {},
                        answer.quotesFound.contains(quote) ? kQuoteFoundRun : kQuoteNotFoundRun,
                        quote});
    }
    return entries;
}

QVector<ModelAnswer> modelConversation(const Case &investigated)
{
    QVector<ModelAnswer> answers;
    for (const RunEntry &entry : investigated.runs) {
        if (entry.what.startsWith(kAnswerRun)) {
            answers << ModelAnswer{entry.what.mid(kAnswerRun.size()), entry.at, entry.outcome};
        } else if (answers.isEmpty() || !entry.what.startsWith(kSecondOpinionRun)) {
            continue;
        } else if (ModelAnswer &answer = answers.last();
                   entry.what == kQuestionRun || entry.what == kReplyRun) {
            answer.question = entry.outcome;
            answer.isReply = entry.what == kReplyRun;
        } else if (entry.what == kAnonymizedRun) {
            answer.anonymizedText = entry.outcome;
        } else {
            (entry.what == kQuoteFoundRun ? answer.quotesFound : answer.quotesNotFound) << entry.outcome;
        }
    }
    qsizetype first = answers.size() - 1;
    while (first > 0 && answers.at(first).isReply) {
        --first;
    }
    return answers.mid(first);
}

std::optional<ModelAnswer> latestModelAnswer(const Case &investigated)
{
    const QVector<ModelAnswer> answers = modelConversation(investigated);
    return answers.isEmpty() ? std::nullopt : std::optional(answers.last());
}

QVector<AnswerPassage> passagesOf(const ModelAnswer &answer)
{
    using enum AnswerPassage::Kind;
    QVector<AnswerPassage> passages;
    bool isCode = false;
    for (const QString &line : answer.text.split(u'\n')) {
        const AnswerPassage next = isCode ? AnswerPassage{Code, line} : passageOfLine(line, answer);
        if (line.trimmed().startsWith(u"```")) {
            isCode = !isCode;
        } else if (isCode && !passages.isEmpty() && passages.last().kind == Code) {
            passages.last().text += u'\n' + line;
        } else if (!next.text.isEmpty()) {
            passages << (passages.isEmpty() && next.kind == Text ? AnswerPassage{Lead, next.text} : next);
        }
    }
    for (const QString &quote : answer.quotesNotFound) {
        if (const AnswerPassage missing{QuoteNotFound, quote}; !passages.contains(missing)) {
            passages << missing;
        }
    }
    return passages;
}

DocumentPart modelAnswerPart(const ModelAnswer &answer, const Phrases &phrases)
{
    DocumentPart part{u"second-opinion"_s,
                      phrases.say(QT_TRANSLATE_NOOP("report", "Second opinion (not confirmed)"))};
    part.blocks << TextBlock{
        phrases
            .say(QT_TRANSLATE_NOOP(
                "report",
                "Suggested by the model %1, %2. Gordian has not verified its conclusions, code or commands."))
            .arg(answer.model, phrases.timePoint(answer.time)),
        TextEmphasis::Quiet};
    if (!answer.question.isEmpty()) {
        part.blocks << TextBlock{
            phrases.say(QT_TRANSLATE_NOOP("report", "Question: %1")).arg(answer.question)};
    }
    const qsizetype quotes = answer.quotesFound.size() + answer.quotesNotFound.size();
    part.blocks << TextBlock{
        quotes == 0 ? phrases.say(QT_TRANSLATE_NOOP("report", "The model quoted no evidence."))
                    : phrases.say(QT_TRANSLATE_NOOP("report", "Quotations found in the evidence: %1 of %2"))
                          .arg(answer.quotesFound.size())
                          .arg(quotes),
        TextEmphasis::Strong};
    for (const QString &quote : answer.quotesNotFound) {
        part.blocks << TextBlock{
            phrases.say(QT_TRANSLATE_NOOP("report", "Not in the evidence, possibly invented: %1")).arg(quote),
            TextEmphasis::Strong};
    }
    // The bar keeps the model from imitating Gordian's own lines.
    for (const QString &line : answer.text.split(u'\n', Qt::SkipEmptyParts)) {
        part.blocks << TextBlock{u"│ "_s + line};
    }
    return part;
}

QString modelAnswerText(const ModelAnswer &answer, const Phrases &phrases)
{
    const DocumentPart part = modelAnswerPart(answer, phrases);
    QStringList lines{part.title};
    for (const Block &block : part.blocks) {
        lines << visibleLine(std::get<TextBlock>(block).text);
    }
    return lines.join(u'\n');
}

Json modelAnswerAsJson(const ModelAnswer &answer)
{
    return {{"model", answer.model},
            {"time", timePoint(answer.time)},
            {"suggestion", answer.text},
            {"quotationsFound", answer.quotesFound},
            {"quotationsNotFound", answer.quotesNotFound}};
}

QString modelFailureText(const ModelFailure &failure, const Phrases &phrases)
{
    constexpr qsizetype kMaxDetail = 300;
    const QString text = phrases.say(kModelFailures[size_t(failure.reason)]);
    return failure.detail.isEmpty() ? text : u"%1 (%2)"_s.arg(text, visibleLine(failure.detail, kMaxDetail));
}

} // namespace gordian
