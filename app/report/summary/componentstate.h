// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How components and the causal chain are displayed. Every view and report takes them from here, so they
// cannot contradict each other. Pure functions and plain values; any thread. Texts may contain node output:
// control characters are made visible, but markup is not escaped.

#include "core/diagnosis.h"
#include "drawing/componentcard.h"
#include "report/phrases.h"

namespace gordian {

struct ChainStep {
    int number = 0; ///< 1: the symptom
    QString node;
    QString component;
    QString text; ///< a few words: "etcd: CrashLoopBackOff"; the last step has the title of the cause
    QString detail; ///< the finding in full
    SourceRef source; ///< may be empty
    friend bool operator==(const ChainStep &, const ChainStep &) = default;
};
inline constexpr qsizetype kMaxChainSteps = 5;

/// One card per vertex, in the order of `diagnosis.vertices`.
QVector<ComponentCard> componentCards(const Diagnosis &diagnosis, const Phrases &phrases);

/// The chain of the leading cause: the symptom first, the cause last, one step per component. Empty without a
/// confirmed or likely cause, or if the cause affects no other component.
QVector<ChainStep> chainSteps(const Diagnosis &diagnosis, const Phrases &phrases);

/// The same chain for any cause, from its title to the symptom. If it affects no other component, the chain
/// ends with the symptom of its own. Empty for possible causes and other issues.
QVector<ChainLink> chainLinks(const Diagnosis &diagnosis, const CauseVerdict &cause);

/// One card for each of `components` that exists, in that order, covering all nodes: the worst state and "2
/// of 3 healthy". `id` and `node` are those of the worst instance.
QVector<ComponentCard> summaryCards(const QVector<ComponentCard> &cards, const QStringList &components,
                                    const Phrases &phrases);

/// At most kMaxChainSteps cards, each needed by the next: the chain from its cause, or else the dependency
/// path with the most problems, plus those inferred from text. Empty if there is no problem.
QVector<ComponentCard> failurePathCards(const Diagnosis &diagnosis, const Phrases &phrases);

/// The diagnosis to display while collection is running or after it was stopped. A cause may only look likely
/// because output is missing, so only confirmed ones remain, as in narrate().
Diagnosis withConfirmedCausesOnly(Diagnosis diagnosis);

QString stateName(ComponentState state, const Phrases &phrases); ///< "Root cause", "Down"
int laneIndex(const GraphVertex &vertex); ///< its column in the graph; -1: any

} // namespace gordian
