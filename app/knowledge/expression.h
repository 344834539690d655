// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A pack condition on facts, log signatures and findings (resources/docs/reference/packs.md). Parsed once,
// evaluated in diagnose/ with three-valued logic. Immutable; any thread.

#include "core/fact.h"

#include <QStringList>
#include <QVector>

#include <memory>
#include <optional>

namespace gordian {

struct Expression;
using ExpressionPtr = std::shared_ptr<const Expression>;

struct Expression {
    /// Given: true on healthy nodes too, so it confirms no cause.
    enum class Kind { All, Any, Not, Fact, Seen, Finding, Always, Given };
    enum class Test {
        Exists,
        Is,
        IsNot,
        In,
        NotIn,
        Matches,
        Contains,
        AtLeast,
        AtMost,
        Above,
        Below,
        SameAs, ///< compared with another fact
        DiffersFrom,
        NewerThan, ///< versions: against another fact or a value
        OlderThan,
    };
    enum class Where { SameNode, AnyNode, OtherNode, MostNodes /* of: the value that more than half have */ };
    enum class Quantifier { Some, Every };

    Kind kind = Kind::Always;
    QVector<ExpressionPtr> children; ///< All, Any, Not, Given

    QString id; ///< Fact: key; Seen: signature; Finding: check
    Test test = Test::Exists;
    QVector<FactValue> values; ///< values to compare with
    QString otherKey; ///< the fact it is compared with; empty: `values`
    Where of = Where::SameNode; ///< `otherKey` node
    QString ofSubject; ///< glob on the other fact's subject; empty: the same subject's
    int byMinors = 0; ///< NewerThan, OlderThan: minimum minor version gap; 0: any
    QString subject; ///< glob on Fact::subject; empty: any
    Where where = Where::SameNode;
    Quantifier quantifier = Quantifier::Some;
    int atLeast = 1; ///< Seen: how often
    std::optional<int>
        withinMinutes; ///< Seen: before the collection; unset: since the component's last start
    bool history = false; ///< Seen: also before the last start
    QStringList in; ///< Seen: only in these probes; empty: any probe the signature applies to
    QStringList health; ///< Finding: "failed", "degraded", ...
    bool hasPathPlaceholders =
        false; ///< Fact: a subject or value has a distribution-specific path like "{path.pki}"
};

} // namespace gordian
