// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Asks the questions of a fix or a recovery in the terminal. Main thread; blocks until they are answered.

#include "cli/terminal.h"
#include "core/fixing/fix.h"
#include "report/phrases.h"

#include <optional>

namespace gordian {

struct Answers {
    Labels all; ///< by option
    QString typed; ///< those from the prompt, as " --set NAME=VALUE" for the command that repeats the plan
};

/// Asks for each option that neither `given` nor the diagnosis answers. nullopt if an answer is missing or
/// invalid, which it has reported.
std::optional<Answers> askForAnswers(const QVector<FixOption> &options, const Labels &given,
                                     Terminal &terminal, const Phrases &phrases);

} // namespace gordian
