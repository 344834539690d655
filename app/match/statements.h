// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Lines that name a failure without reporting one: lists of flags and their defaults, help, source code, what
// somebody typed, advice ("if you see ..."), tolerations. Pure functions; any thread.

#include <QByteArrayView>

namespace gordian {

/// False: whatever words it has, it does not say that something is so.
bool isStatement(QByteArrayView line);

} // namespace gordian
