// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Puts a person's answers into a fix. Any thread; reads the files that the answers name.

#include "core/fixing/fix.h"
#include "core/result.h"
#include "core/secret.h"

namespace gordian {

/// `answers`, and the values that the diagnosis knows for the other options.
Labels withKnownValues(const QVector<FixOption> &options, Labels answers);

/// What `answer` stands for: itself, the contents of the file that it names, or kSecretFile. Errors:
/// InvalidAnswer, FileNotReadable, TooLarge.
Result<QString> valueOfAnswer(const FixOption &option, const QString &answer);

/// The answer that answered() leaves out; empty if no option is secret.
Secret secretAnswer(const QVector<FixOption> &options, const Labels &answers);

/// `fix` without options: their placeholders are filled in. Errors: as valueOfAnswer().
Result<Fix> answered(Fix fix, const Labels &answers);

} // namespace gordian
