// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The result for a case: each component's health, the causes with their evidence, the graph, and the coverage
// gaps. Produced by diagnose/ as a pure function of a Case and the knowledge: the same case gives the same
// Diagnosis, byte for byte. Plain values, any thread.

#include "core/fault.h"
#include "core/finding.h"
#include "core/fixing/fix.h"
#include "core/plannedchange.h"
#include "core/statechange.h"

#include <QDateTime>
#include <QMap>
#include <QVector>

#include <memory>
#include <optional>

namespace gordian {

struct ClusterState; // state/nodestate.h

enum class Confidence { Confirmed, Likely, Possible };

struct FixStep {
    LocalizedText text;
    QString command; ///< to run on the node; empty if advice only
    LocalizedText risk;
};

/// Why a cause ranks above the next one.
enum class Precedence {
    None,
    HigherConfidence, ///< confirmed > likely > possible
    NotAConsequence, ///< the other's symptom follows from a component that is down
    ExplainsMore,
    MoreEvidence,
    Deeper, ///< closer to the host in dependency order
    Order ///< tie: the case's node order, then alphabetical
};

/// One step from a root cause to a symptom.
struct ChainLink {
    QString node;
    QString component;
    LocalizedText says;
    SourceRef source;
};

struct CauseVerdict {
    QString id; ///< "containerd-systemdcgroup-false"
    QString node; ///< empty: the cluster
    QString component;
    Confidence confidence = Confidence::Possible;
    double weight = 0; ///< orders causes of equal confidence
    LocalizedText title; ///< "containerd does not use the systemd cgroup driver"
    LocalizedText sentence; ///< subject, fact, location: for the top of the window and for tickets
    LocalizedText why; ///< how this leads to the symptoms
    QVector<Evidence> proof; ///< key evidence
    QVector<Evidence> supports;
    QVector<Evidence> contradicts;
    QStringList explains; ///< ids ("node/check") of the findings that follow from it: they clear with it
    QStringList silences; ///< ids ("node/signature") of the log lines that follow from it: they stop with it
    QVector<FixStep> steps;
    QVector<Fix> fixes; ///< the first part of each fix that Gordian can apply, filled in from the evidence
    QStringList decidedBy; ///< if unconfirmed: probes that would decide it, best first
    QStringList sources; ///< URLs
    Precedence outrankedBy = Precedence::None; ///< why the cause before it comes first
    QVector<ChainLink> chain = {}; ///< the fault first; empty for possible causes and other issues
    bool isOtherIssue = false; ///< a real fault that explains no current failure: never the headline
    QString recovery = {}; ///< ID of the guided recovery to recommend; may be empty
    bool isRecoveryNext = false; ///< the recovery applies to this cluster, and comes before any fix
    QVector<FixOption> recoveryOptions = {}; ///< those that the diagnosis fills in or asks about
    Fault fault = {};
    QVector<Fix> laterParts = {}; ///< of `fixes`, which have the same IDs; in the order in which they run
    bool isOfferRefused = false; ///< its plan cannot be applied now, so it is not presented as the next step
    QStringList changes = {}; ///< IDs of the changes behind it, the most telling one first
    std::optional<ChangeEditor> editor = {}; ///< its object, if that can be changed
    KnownRepair repair = {}; ///< app/remedy makes one of `fixes` from it

    /// Whether the packs or the objects say how to repair it. Known before the offers are chosen.
    bool hasRepair() const { return !fixes.isEmpty() || !repair.changes.isEmpty(); }

    /// The ID of the fix or recovery that is the next step; empty if there is none.
    QString firstOffer() const { return isRecoveryNext ? recovery : fixes.value(0).id; }
    /// What a report may present as the next step: nothing, once the offer has been refused.
    QString advertisedRecovery() const { return isRecoveryNext && !isOfferRefused ? recovery : QString(); }
    QVector<Fix> advertisedFixes() const { return isOfferRefused ? QVector<Fix>() : fixes; }

    /// `fix` and its later parts.
    QVector<Fix> partsOf(const Fix &fix) const
    {
        QVector<Fix> parts = laterParts;
        parts.removeIf([&](const Fix &part) { return part.id != fix.id; });
        parts.prepend(fix);
        return parts;
    }
};

enum class DismissalReason {
    Excluded, ///< a known fact rules it out as the cause
    Disproved, ///< its confirming condition evaluated to false
    Outweighed, ///< as much evidence against as for it
    ExplainsNothing, ///< nothing downstream is unhealthy
    Covered, ///< a confirmed cause explains all of its symptoms
    Superseded, ///< a confirmed cause fully explains the node's state
    Resolved ///< its errors have stopped
};

/// A cause that has supporting evidence but is not reported.
struct DismissedCause {
    QString id;
    QString node; ///< empty: the cluster
    QString component;
    DismissalReason why = DismissalReason::Outweighed;
    QString by; ///< the cause that covers or settles it
    LocalizedText title;
    QVector<Evidence> supports;
    QVector<Evidence> against;
    QStringList decidedBy; ///< probes that would settle it, best first
};

/// The next thing to check when the case is inconclusive.
struct NextProbe {
    QString node; ///< empty: wherever kubectl works
    QString command; ///< ready to copy; read-only
    LocalizedText reason; ///< the cause it would confirm or rule out, or what it shows
    bool wouldConfirm = false; ///< `reason` is such a cause
};

struct HealthyCheck {
    QString node;
    QString component;
    LocalizedText text; ///< "etcd: quorum answers, no alarm, 38 % of quota"
    QVector<Evidence> evidence;
};

/// What a line of pasted text means.
struct LineMeaning {
    SourceRef source;
    LocalizedText meaning;
    Health health = Health::Failed; ///< healthy: harmless, even if it looks alarming
};

struct GraphVertex {
    QString id; ///< "node/component", or "/component" of the cluster
    QString node;
    QString component;
    LocalizedText name;
    Health health = Health::Unknown;
    UnknownReason reason = UnknownReason::None;
    QString blockedBy; ///< vertex id, when health is Blocked
    QStringList causes; ///< ids of this vertex's causes
    QString version = {}; ///< untrusted; "1.34.1"; empty if unknown
    LocalizedText status = {}; ///< observed state: "CrashLoopBackOff · 7 restarts"; may be empty
    QString icon = {}; ///< a name in resources/icons
    QString lane = {}; ///< its column in the graph
    int row = 0; ///< order within the lane
    bool isDown = false; ///< stopped or crashing itself, even if a dependency is the reason
    friend bool operator==(const GraphVertex &, const GraphVertex &) = default;
};

enum class EdgeKind {
    Needs, ///< `from` needs `to`
    Apparent, ///< the symptom text suggests it, but it does not exist; drawn dashed, with `why`
    Circular, ///< real, and closes a cycle: the edge to break; drawn bold, with `why`
    Reports, ///< `from` starts and runs without `to`, but gets its work from it; never blocks `from`
};

/// Whether `from` fails without `to`.
inline bool isRequirement(EdgeKind kind)
{
    return kind == EdgeKind::Needs || kind == EdgeKind::Circular;
}

/// Whether the edge closes a cycle, real or apparent.
inline bool closesCycle(EdgeKind kind)
{
    return kind == EdgeKind::Apparent || kind == EdgeKind::Circular;
}

struct GraphEdge {
    QString from;
    QString to;
    EdgeKind kind = EdgeKind::Needs;
    LocalizedText why;
    bool isPrimary = false; ///< part of the path that every drawing shows, even if other edges imply it
    friend bool operator==(const GraphEdge &, const GraphEdge &) = default;
};

enum class CycleKind {
    Apparent, ///< one of its edges is not real: no circular wait
    Real ///< each waits for the next: none starts until one edge is broken
};

/// Components that seem to wait for each other, and the edge that is not real or must be broken.
struct CycleExplanation {
    QString id;
    QString node;
    CycleKind kind = CycleKind::Apparent;
    QStringList vertices; ///< in cycle order
    LocalizedText title;
    LocalizedText text;
    LocalizedText cut; ///< how to break the cycle; empty if it is only apparent
    QVector<Evidence> evidence;
};

enum class TimelineKind {
    Started,
    Stopped,
    Restarted,
    Killed,
    FirstError,
    ConfigChanged,
    CertificateExpiry,
    Boot,
    Collected
};

struct TimelineEvent {
    QDateTime time; ///< UTC, corrected by the node's measured clock offset
    QString node;
    QString component;
    QString subject; ///< container, unit, file
    TimelineKind kind = TimelineKind::FirstError;
    int attempt = -1;
    SourceRef source;
    QString line; ///< hostile
};

struct CoverageGap {
    QString node;
    QString probe;
    UnknownReason reason = UnknownReason::None;
    bool couldChangeVerdict = false;
    QString place; ///< untrusted; for UntrustedPath: path on the node; else what the output omits, if known
};

struct Coverage {
    int nodes = 0;
    int nodesDiagnosed = 0;
    int checks = 0;
    int checksEvaluated = 0;
    QVector<CoverageGap> gaps;
};

enum class Overall { NothingDiagnosed, NoProblems, PartlyDiagnosedNoProblems, Warnings, Failures };

/// Failed is a blocker, degraded is a warning, and unknown could not be checked.
struct PreflightItem {
    Finding finding;
    QVector<FixStep> steps = {};
    QStringList dependents = {}; ///< of a blocker: the components on its node that need the affected one
    QStringList sources = {}; ///< URLs
};

struct Preflight {
    PlannedChange change;
    QStringList nodes; ///< the IDs of its targets
    QVector<PreflightItem> items; ///< failed, unknown, degraded, healthy
    Health verdict = Health::Unknown; ///< that of the first item
};

/// One object on the way from a failing workload to what is at fault.
struct ObjectLink {
    QString object; ///< "Pod shop/web-1"
    QString status; ///< in the words of the API: "Pending", "0/4", "replicas: 0"; empty if there is none
    bool isMissing = false;
};

struct AffectedWorkload {
    QString subject; ///< "Deployment shop/web"; also a Service, a claim or a node
    QStringList pods; ///< "Pod shop/web-1": those that fail for this reason
    QVector<ObjectLink> chain; ///< the subject first, the object at fault last
};

/// The failures of API objects that have the same object at fault.
struct FailureGroup {
    QString id; ///< of its finding
    QString node; ///< of its finding
    bool hasCause = false;
    LocalizedText title; ///< the cause, or else the failure
    QString status; ///< of its first pod: "CrashLoopBackOff"
    QString machine; ///< untrusted; the address of the node to which the trail leads, if it does
    QVector<Evidence> evidence;
    QVector<FixStep> steps; ///< without a cause: the next check
    QVector<AffectedWorkload> workloads;
};

/// Why a list of API objects was not read to its end.
struct ListFailure {
    QString resource; ///< "pods"
    QString message; ///< untrusted; from kubectl, or the text of an unexpected reply
    bool isUnexpectedReply = false; ///< something answered, but not with a list
};

/// What the API objects of a case cover, and what fails among them.
struct WorkloadCoverage {
    QString source; ///< the node whose artifact has them
    QString focus; ///< as in ApiSource
    int pods = 0; ///< that were checked
    int startingPods = 0;
    QStringList unread; ///< resources whose lists were forbidden or cut off: "pods"
    bool isEmpty = false; ///< not one object was read
    QVector<FailureGroup> groups; ///< the most important first
    int gradedGroups = 0; ///< only these, at the beginning, are also findings and causes
    QVector<ListFailure> listFailures = {}; ///< for those of `unread` whose reason is known
    bool arePodsRead = false; ///< there is a pod, or a list that shows that there is none
    QMap<QString, int> uncheckedKinds = {}; ///< untrusted; the objects in the input that no rule reads
    QStringList idleServices = {}; ///< "shop/web": without pods, but not known to need any
    QStringList ownResolvers = {}; ///< "shop/web": workloads that bypass the cluster's DNS
};

struct Diagnosis {
    Overall overall = Overall::NothingDiagnosed;
    QVector<CauseVerdict> causes; ///< best first
    QVector<DismissedCause> dismissed; ///< other causes considered
    QVector<NextProbe> next; ///< best first; empty if a confirmed cause explains all failures
    QVector<Finding> findings; ///< ordered by node, component, id
    QVector<GraphVertex> vertices;
    QVector<GraphEdge> edges;
    QVector<CycleExplanation> cycles;
    QVector<HealthyCheck> healthyChecks;
    QVector<LineMeaning> meanings; ///< pasted text only: users do not read a node's logs top to bottom
    QVector<TimelineEvent> timeline; ///< by time
    QVector<Fact> facts;
    Coverage coverage;
    std::optional<Preflight> preflight; ///< if the case was collected for a planned change
    std::optional<WorkloadCoverage> workloads; ///< if the case has API objects
    ChangeAssessment stateChanges;
    /// The objects as they were collected, which changes start from. Null if nothing was diagnosed.
    std::shared_ptr<const ClusterState> state;
    QString apiNode; ///< ID of the control plane node that changes API objects; empty if there is none
};

} // namespace gordian
