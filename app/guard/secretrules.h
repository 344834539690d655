// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Secrets that are known by what stands before them: the rules of script/secretrules.txt, for the filter on
// the node and the one on the workstation. Immutable after the first call, any thread.

#include <QByteArray>

#include <string>
#include <string_view>

namespace gordian {

/// One line as it may be shown.
std::string withoutRuledSecrets(std::string_view line);
/// What a program has told of a command that prints a secret, without what it printed: "stdout": "x"
std::string withoutToldOutput(std::string_view line);
/// The rules as statements of awk, a line each, which change `R` by its lower case `L`.
QByteArray rulesInAwk();
/// What a line must hold, in lower case, for any rule to be tried.
QByteArray ruleWords();

} // namespace gordian
