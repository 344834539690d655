// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The last stage of the filter: of environments and the command lines of unknown programs, only the values in
// script/allowlist.txt stay. Mirrors script/allowlist.awk. Pure functions, any thread.

#include <string>
#include <string_view>

namespace gordian {

/// The text with every other value replaced by `withheld`. `path` is the file it came from, or empty.
std::string withAllowedValues(std::string_view text, std::string_view path);

bool isAllowedVariable(std::string_view name);
bool isKnownProgram(std::string_view command);
bool isProgramName(std::string_view word);
/// One unquoted argument of an unknown program. `last` is the argument before it, and is updated.
std::string allowedArgument(std::string_view argument, std::string &last);

} // namespace gordian
