// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What each option of gordianctl sets. Constant tables; any thread.

#include "cli/options/arguments.h"

#include <QHash>

#include <functional>

namespace gordian {

/// Setters for options that take a value. They return an Error for an invalid value.
using Setter = std::function<Result<void>(Arguments &, const QString &)>;

const QHash<QString, Setter> &valueOptions();
const QHash<QString, std::function<void(Arguments &)>> &switches();

} // namespace gordian
