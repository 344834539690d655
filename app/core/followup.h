// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// How a case records that the operator has pasted the output of a suggested command.

namespace gordian {

/// The RunEntry::outcome of such a command, which is its `what`.
inline constexpr char kAnsweredNote[] = "output pasted";
/// The same, if the command printed nothing.
inline constexpr char kNoOutputNote[] = "no output";

} // namespace gordian
