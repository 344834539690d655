// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The changes of a diagnosis in words, for the window, the reports, the terminal and the assistant's tools.
// Plain values in one language; any thread. All text is untrusted.

#include "report/summary/narrative.h"

namespace gordian {

class CaseFormatter;

/// What the cluster is compared with.
enum class ChangeView {
    Baseline,
    Peers, ///< and the copies that it has kept of its files
    NextBoot,
};

/// The same change on one or more nodes.
struct ReportedChange {
    AssessedChange first;
    QStringList ids;
    QStringList nodes; ///< IDs
    QString subject; ///< "kubelet maxPods on w1", with the origin in parentheses
    QString values; ///< "110 → 50", "added"
    QString origin; ///< that Gordian made it, or that it passed a healthy check; may be empty
    QString place; ///< "w1 · /var/lib/kubelet/config.yaml"
    QString time; ///< when it was made, or the range; may be empty
    QString icon; ///< a name in resources/icons
    QString sentence; ///< of its cause; may be empty
    QString cause; ///< the ID and the node of the cause that lists it
    QString causeNode;
    QString obstacle; ///< why it cannot be reverted; empty if it can
    QVector<FaultRow> reasons; ///< why it matters, or does not
    QVector<FaultRow> course; ///< events and their times, from the baseline to this check
    bool isRevert = false; ///< its cause is this change itself, and no rule with a fix of its own
};

struct ChangeSection {
    Relevance relevance = Relevance::Unrelated; ///< causes are among the related ones
    QString title;
    QVector<ReportedChange> changes;

    /// Its changes are only counted, until they are asked for.
    bool isFolded() const { return relevance >= Relevance::Expected; }
};

struct ChangeSummary {
    QString headline;
    QString detail; ///< what they explain, or what was compared
    QString notCompared; ///< a sentence; may be empty
    QVector<ChangeSection> sections; ///< the most relevant first; none is empty

    QVector<ReportedChange> unfolded() const;
};

ChangeSummary summarizeChanges(const CaseFormatter &words, ChangeView view);

/// What a report lists: the changes since the baseline, or else the differences that a failure depends on.
ChangeSummary reportedChanges(const CaseFormatter &words);

/// "Files", "Packages": a few classes, for a filter.
QString kindOfChange(const ObjectChange &change, const Phrases &phrases);

/// "110 → 50", "not set → 50", "added".
QString describeValues(const ObjectChange &change, const Phrases &phrases);

} // namespace gordian
