// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// For tests that build a diagnosis by hand.

#include "core/diagnosis.h"

#include <algorithm>

namespace gordian::test {

inline QString latin(const char *text)
{
    return QString::fromLatin1(text);
}

/// It must exist.
inline GraphVertex &vertex(Diagnosis &diagnosis, const QString &id)
{
    return *std::ranges::find(diagnosis.vertices, id, &GraphVertex::id);
}

} // namespace gordian::test
