// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The output of --help and of `gordianctl completion`. Pure; any thread.

#include "cli/textlayout.h"

namespace gordian {

/// The help for a command such as "fix plan". For any other topic, the overview.
QVector<TextLine> helpLines(const QString &topic);

/// `shell` is "bash" or "zsh".
QString completionScript(const QString &shell);

} // namespace gordian
