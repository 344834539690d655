// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The single summary of a case: outages, causes, effects, healthy components, unknowns and next steps. The
// GUI, the CLI and all reports display it and add no logic of their own. Plain values in one language, any
// thread. Any string may contain node output: untrusted until escaped.

#include "report/phrases.h"
#include "report/report.h"
#include "report/summary/faulttext.h"

namespace gordian {

/// The kind of result.
enum class Situation {
    NothingCollected,
    NotReached, ///< no node at all
    NotRecognized, ///< text unrelated to Kubernetes
    Collecting, ///< and nothing is confirmed yet
    Stopped, ///< midway, with nothing confirmed
    Cause, ///< confirmed/likely
    CauseUnknown, ///< something has failed
    Warnings,
    Harmless, ///< text whose alarming lines are benign
    NothingFound, ///< but coverage is partial
    Healthy,
    Inconclusive, ///< text or a bundle that shows no failure, which does not make the cluster healthy
};

enum class DiagnosisPhase { Completed, InProgress };

/// One or a few lines of key evidence.
struct Quote {
    QString what; ///< "The kubelet's cgroup driver: systemd"; else the probe
    QString place; ///< "cp1 · /var/lib/kubelet/config.yaml, line 12 · seen 214 times"
    QStringList lines; ///< at most kQuotedLines
    QString asked; ///< a command that shows the same on the node; may be empty
    Evidence evidence; ///< to open it
};
inline constexpr qsizetype kQuotedLines = 4;

/// One finding, grouped across nodes that share it.
struct Remark {
    Health health = Health::Unknown;
    QString place; ///< "kubelet on cp1, w1"
    QString says;
    QString node; ///< the first node
    QString component;
};

struct ReportedStep {
    QString text;
    QString command; ///< empty: advice only
    QString risk;
};

/// One cause, grouped across nodes. Evidence and steps come from the first node.
struct ReportedCause {
    QString id;
    QStringList nodes; ///< ids; one empty id: the cluster
    QString component;
    Confidence confidence = Confidence::Possible;
    QString title;
    QString sentence; ///< with the names of all its nodes; at most kHeadlineLimit characters
    QString confidenceText; ///< confidence label
    QString explains; ///< "explains 5 of 6 symptoms"; may be empty
    QString why; ///< how it leads to the symptoms
    QVector<Quote> proof; ///< the two conflicting values, or the strongest evidence
    QVector<Quote> extraEvidence;
    QVector<Quote> against;
    QVector<Remark> chain; ///< from the fault to a symptom; empty if they are the same
    QVector<Remark> follows; ///< symptoms that clear with it
    QVector<ReportedStep> steps;
    QStringList fixes; ///< titles of the automated fixes
    bool isWorkedAround = false; ///< the first of them is a workaround
    QStringList sources; ///< URLs
    QString recovery = {}; ///< title of the guided recovery that comes before any fix; empty: none
    Fault fault = {};
    QVector<FaultRow> faultRows = {};
    QStringList missing = {}; ///< title and ID of the probes that would decide it
    QStringList silenced = {}; ///< node and meaning of the log lines that stop with it
};

struct NextStep {
    enum class Kind {
        None,
        FixRun, ///< Gordian has a fix or a guided recovery for the cause
        Steps, ///< a manual fix
        Ask, ///< `command`: the most useful read-only one
        TryAgain, ///< unreachable nodes
        RunDiagnosis, ///< (again): the data is insufficient or predates a fix
    };
    Kind kind = Kind::None;
    QString text; ///< a full sentence
    QString command; ///< ready to be copied; may be empty
    friend bool operator==(const NextStep &, const NextStep &) = default;
};

/// Always three parts, preceded by a caveat on all of them.
struct Headline {
    Health health = Health::Unknown;
    QString caveat; ///< "6 of 8 machines were not reached", "Stopped at 40 %"; mostly empty
    QString what; ///< outage and its location, the warning, or "healthy"
    QString confidenceText; ///< confidence label, such as "Likely cause"; may be empty
    QString why;
    NextStep next;
    QString also = {}; ///< a second cause, independent of the first, and how many more there are
    QString impact = {}; ///< the beginning of `what` that the first cause explains; empty without a cause
    QString causeId = {};

    /// The first and second line of every output. A cause comes before its impact.
    QString title() const { return causeId.isEmpty() ? what : reason(); }
    QString subtitle() const { return causeId.isEmpty() ? reason() : what; }
    QString reason() const; ///< sureness and why as one sentence
    friend bool operator==(const Headline &, const Headline &) = default;
};

struct UnreachableNode {
    QString node; ///< id
    QString name;
    Phrases::Explanation why;
};

struct Narrative {
    Situation situation = Situation::NothingCollected;
    Headline headline;
    QVector<ReportedCause> causes; ///< confirmed and likely, best first; the headline uses the first
    QVector<ReportedCause> otherIssues; ///< real faults that explain no current failure
    QVector<ReportedCause> possibleCauses; ///< only possible; never shown first
    QVector<Remark> unexplained; ///< symptoms not explained by `causes`, worst first
    QVector<Remark> harmless; ///< input lines that look alarming but are benign, with reason
    QVector<NextStep> questions; ///< of kind Ask, best first
    QStringList cleared; ///< names of the components with a healthy check on every diagnosed node
    QString okStatus; ///< "312 checks found nothing wrong"; empty: none did
    QString coverage; ///< "212 of 228 checks answered on 5 of 6 nodes"
    QString notChecked; ///< what even a complete diagnosis leaves out; part of each verdict without a failure
    QVector<Remark> undetermined; ///< missing output that could change the verdict, by reason
    QVector<UnreachableNode> unreached;
    bool acceptsText = false; ///< built from text, so a probe's output can be added
};

Narrative narrate(const ReportInput &input, const Phrases &phrases,
                  DiagnosisPhase diagnosisPhase = DiagnosisPhase::Completed);
/// Not grouped across nodes: one for each cause of the diagnosis, in its order.
QVector<ReportedCause> ungroupedCauses(const ReportInput &input, const Phrases &phrases);

} // namespace gordian
