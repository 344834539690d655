// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the log line that explains why a process exited or cannot work. Pure functions over a ErrorCatalog.

#include "diagnose/logs/errorcatalog.h"

namespace gordian {

/// Process state known from outside its log.
enum class Liveness {
    Unknown, ///< the log alone must show that it exited and has not restarted
    Down, ///< not responding: its last exit counts, even if it is restarting
    Exited ///< its container exited: an ordinary error in the last line counts too
};

std::optional<ErrorMatch> findExitError(const ErrorCatalog &catalog, const LogTail &tail, Liveness liveness);

/// The line of `kind` logged at least `times` and still repeating at `now` (UTC ms). For Malfunction, returns
/// the reason in the same line if that is only a symptom; else the Malfunction match.
std::optional<ErrorMatch> findRepeatedError(const ErrorCatalog &catalog, const LogTail &tail,
                                            ErrorPattern::Kind kind, qint64 now, int times);

/// Keeps the more informative one; `next` wins a tie.
void keepMoreSpecific(std::optional<ErrorMatch> &best, std::optional<ErrorMatch> next);

/// The lines after the last one that reports a success. One with a `name` clears only failures of that name.
LogTail sinceLastSuccess(const ErrorCatalog &catalog, const LogTail &log);

} // namespace gordian
