// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// What an operator would look at next if no cause is identified: the log of one component, the changes near
// it and related runbooks. For the window, the reports, the terminal and the assistant's tools. None of it
// affects the verdict. Plain values in one language; any thread. All text is untrusted.

#include "drawing/componentcard.h"
#include "report/changes/logdigest.h"
#include "report/summary/narrative.h"
#include "report/summary/relatedrunbooks.h"

namespace gordian {

class CaseFormatter;

struct NearbyChange {
    QString title; ///< "kubelet maxPods", "Node rebooted"
    QString detail; ///< "110 → 50"
    QString time; ///< may be empty
    QString id; ///< AssessedChange::id; empty for an event of the timeline
    SourceRef source; ///< of such an event
};

/// Each note says what its list is compared with, or why the list is empty.
struct Workbench {
    ComponentCard subject;
    QString place; ///< "kube-apiserver on cp1"
    QVector<DigestRow> log;
    QString logNote;
    QVector<NearbyChange> changes; ///< the most relevant first
    QString changesNote;
    int allChanges = 0; ///< in the cluster, without routine ones
    QVector<RelatedRunbook> runbooks; ///< at most three
    QString runbooksNote;

    /// The most severe first, then the latest.
    QVector<DigestRow> notableRows() const;
};

/// The vertex that the workbench opens on: the deepest one that fails. Empty if a cause is stated, nothing
/// fails, or the case is pasted text, which has a view of its own.
QString workbenchSubject(const Narrative &narrative, const CaseFormatter &words);

/// Empty if there is no such vertex. Takes tens of milliseconds.
Workbench workbenchOf(const QString &vertex, const CaseFormatter &words);

/// "New · ×198", "Also when healthy"; may be empty.
QString remarkOn(const DigestRow &row, const Phrases &phrases);

} // namespace gordian
