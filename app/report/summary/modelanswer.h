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
    QDateTime time;
    QString text;
    QStringList quotesFound = {}; ///< in the evidence that the model was given
    QStringList quotesNotFound = {};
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
std::optional<ModelAnswer> latestModelAnswer(const Case &investigated);

/// Only text blocks: a model's commands are never presented as steps.
DocumentPart modelAnswerPart(const ModelAnswer &answer, const Phrases &phrases);
QString modelAnswerText(const ModelAnswer &answer, const Phrases &phrases);
nlohmann::json modelAnswerAsJson(const ModelAnswer &answer);
/// What happened and what to do.
QString modelFailureText(const ModelFailure &failure, const Phrases &phrases);

} // namespace gordian
