// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Compares a fact's value with a pack's value. Compiles each regular expression once. One thread.

#include "core/fact.h"
#include "knowledge/expression.h"

#include <QHash>

#include <memory>
#include <optional>

namespace re2 {
class RE2;
}

namespace gordian {

class Comparison {
public:
    /// `now`: UTC ms on the node's clock, for times compared with "now-10m". Empty if a value cannot be
    /// parsed as the compared type.
    std::optional<bool> holds(const FactValue &value, const Expression &test, qint64 now);
    /// The same for a test that compares with another fact, whose value is `other`.
    static std::optional<bool> holdsBetween(const FactValue &value, const Expression &test,
                                            const FactValue &other);
    static bool same(const FactValue &one, const FactValue &other);

private:
    bool matches(const FactValue &value, const QString &pattern);

    QHash<QString, std::shared_ptr<re2::RE2>> m_patterns;
};

} // namespace gordian
