// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The part of `gordianctl recover` that needs no node. Plain functions, main thread.

#include "cli/options/arguments.h"
#include "cli/terminal.h"
#include "report/phrases.h"

namespace gordian {

/// Lists the recoveries if none is named, or reports an unknown name or option. No value: the recovery can
/// start.
std::optional<ExitCode> checkRecoveryRequest(const Arguments &arguments, const QVector<RecoveryRule> &rules,
                                             Terminal &terminal, const Phrases &phrases);

} // namespace gordian
