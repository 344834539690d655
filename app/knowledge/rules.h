// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Pack declarations as plain values (documented in resources/docs/reference/packs.md). Owned by
// KnowledgeBase, immutable after loading; any thread.

#include "core/diagnosis.h"
#include "core/fixing/fix.h"
#include "core/probe.h"
#include "knowledge/expression.h"

#include <QVector>

namespace gordian {

enum class Scope { Node, Cluster };

struct Need {
    QString component;
    bool otherNodes = false; ///< of any node, not only its own (kubelet -> apiserver)
    LocalizedText why;
    bool isPrimary = false; ///< see GraphEdge
};

struct Outcome {
    ExpressionPtr condition;
    Health health = Health::Unknown;
    LocalizedText says;
};

/// How a component appears in the dependency graph.
struct CardRule {
    QString icon;
    QString lane;
    int row = 0;
    QString nameFact; ///< if known, it replaces the component's name
    QStringList versionFacts; ///< the first that contains a version is used
    QVector<Outcome> statuses; ///< the first that is true and agrees with the component's health
};

struct Component {
    QString id;
    Scope scope = Scope::Node;
    LocalizedText name;
    int layer = 0; ///< order in lists: from the host upwards
    QStringList roles; ///< "control-plane", "worker"; empty: every node
    QVector<Need> needs;
    QVector<Need> reportsTo; ///< only drawn: see EdgeKind::Reports
    ExpressionPtr presentIf; ///< null: always
    QString startedFact; ///< start time of its current run: older log lines are history
    QString startedSeen; ///< signature of the lines that begin its runs
    ExpressionPtr looping; ///< true: it keeps restarting, so lines of its last runs are state, not history
    ExpressionPtr
        runningIf; ///< true: errors that it has stopped logging are history; null: it logs each only once
    ExpressionPtr exitedIf; ///< true: the last line of its log is why it exited
    QStringList uses; ///< components whose failure makes it log errors, but does not stop it
    QString log; ///< the probe to suggest when it fails for an unknown reason
    QString client; ///< the command that cannot work while it is down
    QStringList listens; ///< "ADDRESS:PORT" that its health checks and local clients connect to
    QString namedBy; ///< RE2: the API objects and events that are about it
    QString objectPattern; ///< RE2 with groups namespaceN and objectN: the pod or node that a line is about
    bool tenant = false; ///< represents workloads and may read tenant text
    bool mainService = false; ///< single-service distributions run the other components inside it
    bool ownsFiles = true; ///< false: its probes list the files of other components
    CardRule card = {};
    LocalizedText impact = {}; ///< what the operator cannot do while it is down on {node}; may be empty
    int impactOrder = 0; ///< of several outages, the lowest is stated
};

/// Timeline meaning of a timestamp.
enum class TimelineUse { None, Started, Finished, Killed, Changed, Expires, Booted };

/// The facts that the engine itself reads.
enum class FactRole { None, HostName, Address, UtcOffset, FileChanged };

struct FactDeclaration {
    QString key;
    QStringList from; ///< probes (globs); if one responded without a value, the fact is absent, not unknown
    QString type; ///< "bool", "int", "real", "text", "list", "moment"
    LocalizedText title;
    QString pattern; ///< RE2, multi-line; empty: set by a parser
    QString section; ///< glob on the sections the pattern is applied to; empty: all
    bool count = false; ///< the value is the number of matches
    TimelineUse timeline = TimelineUse::None;
    QString table; ///< rows of "VALUE NAME..."; each listed name in a match is a subject with that value
    FactRole role = FactRole::None;
};

struct Signature {
    QString id;
    QString component;
    QString pattern; ///< RE2 syntax; named groups become captures
    QStringList in; ///< probes (globs); empty: every log
    LocalizedText title;
    bool noise = false; ///< known to be harmless: never shown as an error
    Health health = Health::Failed;
    /// A line must contain one of these (knowledge/literals.h); empty: any line; unset: not computed.
    std::optional<QVector<QByteArray>> literals;
};

struct Check {
    QString id;
    QString component;
    LocalizedText title;
    QVector<Outcome> outcomes; ///< the first true one wins
    Outcome otherwise; ///< mandatory
    bool healthyCheck = false; ///< healthy: rules out the component
    bool state = false; ///< failed: shows that the component is down, but not why
    QStringList observes; ///< other components on the node whose failure also fails this check
    QStringList before; ///< kinds of PlannedChange; if any, it is evaluated only in their preflight check
    bool stopsComponent = false; ///< of a preflight check: after the change, the component would be down
    QVector<FixStep> steps;
    QStringList sources;
    QString recovery; ///< of a preflight check: the ID of one that does what the steps say; may be empty
};

struct WeightedCondition {
    ExpressionPtr condition;
    double weight = 1;
};

/// One of the objects that a cause can point to. The first that applies, and whose name is known, is used.
struct ObjectRule {
    ExpressionPtr condition; ///< null: always
    Fault fault; ///< with placeholders
    QString component; ///< that owns the object; empty: that of the cause
    LocalizedText sentence; ///< replaces that of the cause; may be empty
};

struct ChangeRule {
    ExpressionPtr condition; ///< null: always
    /// With placeholders. A Rename without a value looks up the name in the settings of the program that
    /// rejects it.
    Change change;
};

/// The values that would end a cause. The first of its repairs that applies is used.
struct RepairRule {
    ExpressionPtr condition; ///< null: always
    QVector<ChangeRule> changes;
};

/// One of the recoveries that a cause can lead to. The first that applies is used.
struct RecoveryChoice {
    ExpressionPtr condition; ///< null: always
    QString id;
    QVector<FixOption> options; ///< with placeholders
};

struct CauseRule {
    QString id;
    QString component;
    Scope scope = Scope::Node;
    LocalizedText title;
    LocalizedText sentence;
    LocalizedText why;
    LocalizedText impact; ///< for the runbook; may be empty
    LocalizedText diagnosis; ///< the proof in words; may be empty
    QStringList aliases; ///< former IDs
    QStringList messages; ///< error messages that people search for; "..." is a variable part
    ExpressionPtr proof; ///< null: can only be likely
    QVector<WeightedCondition> supports;
    QVector<WeightedCondition> contradicts;
    ExpressionPtr excludedBy;
    QStringList
        settles; ///< causes (globs) that its proof rules out on the node; "*" also hides missing output
    double prior = 0; ///< tie-breaker for ranking
    QStringList explains; ///< components or checks (globs) that it breaks directly; empty: its own component
    QStringList decidedBy; ///< probes that would decide it
    QVector<FixStep> steps;
    QVector<RecoveryChoice> recoveries;
    QStringList sources;
    QVector<ObjectRule> objects;
    QVector<RepairRule> repairs;
};

/// Where to look up the object an error names.
struct ErrorPatternProof {
    QStringList in; ///< probes (globs); empty: all non-log output
    QString line; ///< RE2 with {object} and other error pattern groups; empty: any line containing the object
};

/// A signature with a `kind`, from which the engine derives a symptom or a cause; or the words for a problem
/// that the engine finds by itself.
struct ErrorPattern {
    enum class Kind {
        Reason, ///< says why
        Symptom, ///< another component did not respond
        Malfunction, ///< the process cannot perform its main function; the reason is in the same line
        Stuck, ///< a line of API state that starts with the time an object began waiting
        Dependency, ///< current state that is a fault if a symptom matches `error`
        Endpoint, ///< a route or firewall rule that can block a connection
        Failure, ///< a fixed form of failure in pasted text
        Success, ///< makes the errors before it history
        Change, ///< the words for a change that is a cause; its ID says for which form of change
        Object ///< the words for a `problem` of API objects; `pattern`, if any, must match its message
    };
    QString id; ///< "file-missing"
    int order = 0; ///< the lowest wins among fatal errors
    QString pattern; ///< RE2; its groups fill the texts, "object" is the subject of the error
    Kind kind = Kind::Reason;
    QString unless; ///< RE2: lines to exclude
    QStringList in; ///< probes (globs) besides the component logs
    bool ends = false; ///< the line alone shows the process exited
    ErrorPatternProof proof;
    LocalizedText title;
    LocalizedText why;
    QVector<FixStep> steps;
    QStringList sources;
    bool quotes = false; ///< it reports a failure without naming anything to change: a symptom, never a cause
    QStringList checks; ///< (globs, with {component}) of the dependencies that this error is about
    QString error; ///< of a Dependency: RE2 with the groups of `pattern`
    QString component; ///< of a Failure or a Dependency
    Scope scope = Scope::Node; ///< of a Dependency: Cluster for API objects
    bool suspected = false; ///< of a Dependency: it confirms nothing
    int afterSeconds = 0; ///< of Stuck: a shorter wait is normal
    QVector<ObjectRule> objects;
    QString fact; ///< of a Dependency or Stuck: replaces `in`; its subject is the object, and its value the
                  ///< detail
    QString problem; ///< of an Object: one of kube::kProblemNames, or "impact"
    QString clears; ///< of a Success: RE2 for the earlier errors about its object that are over
    std::optional<QVector<QByteArray>> literals; ///< as in Signature
    QVector<RepairRule> repairs;
};

/// An alert of Prometheus, and the causes that it most often has.
struct Alert {
    QString id; ///< "KubeNodeNotReady"
    QStringList causes; ///< the most frequent first
};

/// A fix template, before findings are filled in.
struct FixRule {
    Fix fix;
    QStringList causes; ///< causes that it fixes
    ExpressionPtr condition; ///< null: always; unknown: it is not offered
    QVector<ExpressionPtr> actionConditions; ///< of `fix.actions`, in their order; null: always
    QString rejected; ///< placeholder for the name of a setting that a process rejects: "{seen.flag}"
    QVector<Fault> objects; ///< globs; it fixes any cause with such an object that has no fix of its own
    ExpressionPtr
        alsoOn; ///< other nodes that have the fault, even if it does not show there yet; may be null
    /// Of a reader: globs of its files, and "ConfigMap NAMESPACE/NAME:KEY". `fix` follows any change to them.
    QStringList reads;
};

/// Components that wait for each other, or seem to.
struct CycleRule {
    QString id;
    CycleKind kind = CycleKind::Apparent;
    QString from; ///< component; the edge from -> to is either only apparent or the one to break
    QString to;
    QStringList through; ///< components on the path from `to` to `from`
    ExpressionPtr condition;
    LocalizedText title;
    LocalizedText text;
    LocalizedText edgeWhy; ///< why the edge from -> to does not exist, or why it does
    LocalizedText cut; ///< how to cut a real cycle
};

/// The first command an expert would run for a symptom that many causes share.
struct Question {
    QString id;
    int order = 0; ///< the lowest is suggested first
    ExpressionPtr condition;
    QString ask; ///< a read-only command
    LocalizedText reason;
    QStringList confirms; ///< if set: suggested only when one of these causes is a candidate
};

/// Lines whose writer differs from the rest of their probe's output.
struct ProvenanceRule {
    QStringList in; ///< probes (globs)
    QString line; ///< RE2
    Provenance writer = Provenance::Undeclared; ///< Undeclared: same as previous line
};

struct ProbeCondition {
    QString probe;
    ExpressionPtr when; ///< wave 2 only; unknown counts as true
};

} // namespace gordian
