// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/grading/candidate.h"

#include <algorithm>

namespace gordian {

Confidence grade(const Candidate &candidate)
{
    if (candidate.isPossible()) {
        return Confidence::Possible;
    }
    return candidate.isObserved() && candidate.isLinked ? Confidence::Confirmed : Confidence::Likely;
}

bool hasNewerReason(const Symptom &symptom, const Candidate &candidate)
{
    constexpr qint64 kLaterMs = 60'000;
    return symptom.exitedAt && candidate.rule && !candidate.isObserved()
        && std::ranges::any_of(candidate.evidence(), [](const Evidence &each) { return each.time.isValid(); })
        && std::ranges::none_of(candidate.evidence(), [&](const Evidence &each) {
               return each.time.isValid() && each.time.toMSecsSinceEpoch() + kLaterMs > *symptom.exitedAt;
           });
}

bool isDownstreamOf(const Candidate &path, const Candidate &error)
{
    const auto isExplained = [&](const Symptom *each) {
        return !each->isPath || error.explained.contains(each);
    };
    return path.source == Hypothesis::Source::IndicatorsOfCause
        && std::ranges::any_of(
               path.explained,
               [&](const Symptom *each) { return each->isPath && each->vertex() == path.vertex(); })
        && error.symptom && error.symptom->error && !error.isPossible() && error.explainsOutage
        && std::ranges::all_of(path.explained, isExplained)
        && std::ranges::any_of(error.explained, [&](const Symptom *each) {
               return each->isDown() && !path.explained.contains(each);
           });
}

} // namespace gordian
