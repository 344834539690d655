// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a secret leaves behind on the lines after it. The same steps as in script/secretlines.awk.

#include "guard/secretvalue.h"

#include <optional>

namespace gordian {

/// What a log says without when and who is read as in a file; a line may end as Windows writes it.
struct LineParts {
    explicit LineParts(std::string_view line);

    std::string_view head;
    std::string_view text;
    std::string_view tail;
    bool isLogged;
};

/// A line that goes on from an earlier one, as it is to be shown; none where it begins anew.
std::optional<std::string> continued(std::string_view line, Unfinished &unfinished);
/// The line above ended with the JSON key of a secret, so this one starts with its value.
std::string withoutFirstWord(std::string_view line);
/// One of several continued lines, with its words taken from the start of `joined`, their filtered form.
std::string alignedWith(std::string_view line, std::string_view &joined);

} // namespace gordian
