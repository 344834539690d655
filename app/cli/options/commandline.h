// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses the command line with CLI11, and derives the help and shell completion from the same tree. Pure,
// except for resolving paths; any thread.

#include "cli/options/arguments.h"
#include "cli/textlayout.h"

namespace gordian {

/// `given` excludes the binary name. An error is one translated sentence.
Result<Arguments> parseArguments(const QStringList &given);

/// The help for a command such as "fix plan". For any other topic, the overview.
QVector<TextLine> helpLines(const QString &topic);

/// `shell` is "bash" or "zsh".
QString completionScript(const QString &shell);

} // namespace gordian
