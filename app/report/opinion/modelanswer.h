// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A language model's answer, and how it is stored and labeled. It never affects the diagnosis, and all of it
// is untrusted. Plain values; any thread.

#include "report/document/document.h"

#include <nlohmann/json_fwd.hpp>

namespace gordian {

/// Starts RunEntry::what. Answers are saved in the activity log of the case.
inline constexpr QLatin1String kSecondOpinionRun("second opinion: ");

struct ModelAnswer {
    QString model;
    QDateTime time = {};
    QString text = {};
    QStringList quotesFound = {}; ///< in the evidence that the model was given
    QStringList quotesNotFound = {};
    QString question = {}; ///< what the user added; may be empty
    QString anonymizedText = {}; ///< as the model wrote it; empty if it was given real names
    bool isReply = false; ///< it continues the answer before it
};

/// A part of an answer, without Markdown.
struct AnswerPassage {
    enum class Kind { Lead, Text, Code, QuoteFound, QuoteNotFound };
    Kind kind = Kind::Text;
    QString text;
    friend bool operator==(const AnswerPassage &, const AnswerPassage &) = default;
};

struct ModelFailure {
    enum class Reason {
        InvalidEndpoint,
        InsecureKey,
        Connection,
        Certificate,
        Rejected,
        Malformed,
        Truncated,
        Refused,
        Timeout,
        CallLimit,
        Stopped
    };
    Reason reason = Reason::Malformed;
    QString detail = {};
};

QVector<RunEntry> runEntriesOf(const ModelAnswer &answer);
/// The latest answer, after those that it continues. Empty if there is none.
QVector<ModelAnswer> modelConversation(const Case &investigated);
std::optional<ModelAnswer> latestModelAnswer(const Case &investigated);
/// In the order of the text. A quotation within a sentence that was not found is added at the end.
QVector<AnswerPassage> passagesOf(const ModelAnswer &answer);

/// Only text blocks: a model's commands are never presented as steps.
DocumentPart modelAnswerPart(const ModelAnswer &answer, const Phrases &phrases);
QString modelAnswerText(const ModelAnswer &answer, const Phrases &phrases);
nlohmann::json modelAnswerAsJson(const ModelAnswer &answer);
/// What happened and what to do.
QString modelFailureText(const ModelFailure &failure, const Phrases &phrases);

} // namespace gordian
