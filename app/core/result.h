// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Result<T>: a value, or the Error that explains why there is none. The only way Gordian reports failure: no
// exceptions across modules, no bool with an out-parameter.

#include "core/error.h"

#include <expected>

namespace gordian {

template <typename T> using Result = std::expected<T, Error>;

inline std::unexpected<Error> failure(ErrorCode code, QString detail = {},
                                      QMap<QString, QString> context = {})
{
    return std::unexpected<Error>(Error{code, std::move(detail), std::move(context)});
}

} // namespace gordian
