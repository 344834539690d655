// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Probes that run only on request: a suggested one when the operator clicks Run, and any other when an AI
// assistant calls it as a tool (ADR 31).

#include <QtGlobal>

namespace gordian {

inline constexpr int kToolWave = 5;

} // namespace gordian
