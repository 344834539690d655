// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The step after the verdict: which fixes each cause offers, in which order, and its editor (ADR 39). Pure;
// any thread.

#include "remedy/combinedfix.h"
#include "remedy/reverts.h"

namespace gordian {

/// What only the engine knows.
struct OfferEvidence {
    PackReverts packReverts;
    /// Whether a value of the cause may come from text that a tenant wrote.
    std::function<bool(const CauseVerdict &)> isUntrusted;
    /// Whether even the name of its object may.
    std::function<bool(const CauseVerdict &)> hasUntrustedObject;
    /// The pod with this address, as "Pod shop/web-1", if there is only one and a controller would replace
    /// it.
    std::function<QString(const QString &address)> replaceablePodAt;
    /// Whether the node, or for an empty ID the API, was read by Gordian itself.
    std::function<bool(const QString &node)> isQueried;
    std::function<bool(const QString &node)> isControlPlane;
    OutagesOfCause outagesOf;
};

/// Adds repairs, reverts and other changes to the packs' fixes that the causes have, joins those of one
/// incident, and sets the obstacles of the differences.
void chooseOffers(Diagnosis &diagnosis, const RemedyContext &context, const OfferEvidence &evidence);

/// The repair or revert `id`, with a cause that has only this fix, even if another explanation now ranks
/// higher than in the diagnosis that offered it.
std::optional<CauseVerdict> outrankedOffer(const QString &id, const Diagnosis &diagnosis,
                                           const RemedyContext &context);

} // namespace gordian
