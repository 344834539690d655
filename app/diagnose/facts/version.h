// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Parses and compares versions as binaries print them ("v1.28.5+k3s1", "Kubernetes v1.28.5", "1.6.20~ds1").
// Plain values, any thread.

#include <QString>

#include <compare>
#include <optional>

namespace gordian {

struct Version {
    int major = 0;
    int minor = 0;
    std::optional<int> patch; ///< unset for "1.28"

    /// The first version in `text`; a build or pre-release suffix after the patch is ignored.
    static std::optional<Version> in(const QString &text);

    /// Compares only the parts that both have: 1.28.5 is neither newer nor older than 1.28.
    std::strong_ordering against(const Version &other) const;
    /// Minor versions ahead; a major difference exceeds any minor difference.
    int minorsAbove(const Version &other) const;
};

} // namespace gordian
