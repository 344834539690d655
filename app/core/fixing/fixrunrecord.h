// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The record of one fix, as stored in a case and shown in reports: who did what and when, hashes before and
// after, the prediction and the outcome. Plain values, any thread; text from a node is untrusted.

#include "core/diagnosis.h"
#include "core/fixing/fixrun.h"
#include "core/text/localizedtext.h"

#include <QDateTime>
#include <QVector>

namespace gordian {

/// A changed path: contents, mode and owner as one token, before and after.
struct ChangedPath {
    QString path;
    QString before; ///< "absent" if nonexistent
    QString after; ///< empty: not known, or not changed
    friend bool operator==(const ChangedPath &, const ChangedPath &) = default;
};

struct FixRunStep {
    LocalizedText text;
    QString change; ///< the exact command, or the unified diff; empty: nothing to do
    bool isDiff = false;
    QString undo; ///< the rollback command, if any
    bool isIrreversible = false;
    QVector<ChangedPath> places;
    ActionState state = ActionState::Waiting;
    QDateTime began; ///< UTC; invalid: never started
    QDateTime ended;
    QDateTime rolledBack;
    QString trouble; ///< fatal error, if any
    friend bool operator==(const FixRunStep &, const FixRunStep &) = default;
};

struct FixRunEvent {
    QDateTime at; ///< UTC
    JournalEvent what = JournalEvent::Unknown;
    int step = -1;
    QString detail;
    friend bool operator==(const FixRunEvent &, const FixRunEvent &) = default;
};

/// A finding ("node/check") and its earlier message.
struct Prediction {
    QString finding;
    LocalizedText says;
    friend bool operator==(const Prediction &, const Prediction &) = default;
};

struct IncidentEvidence {
    LocalizedText title;
    LocalizedText location;
    QStringList lines;
    friend bool operator==(const IncidentEvidence &, const IncidentEvidence &) = default;
};

/// The dependency graph at the time of a failure.
struct IncidentGraph {
    QVector<GraphVertex> vertices; ///< those of the cause list it in `causes`, and no other cause
    QVector<GraphEdge> edges;
    QStringList chain; ///< IDs of vertices, from the cause to the symptom
    int omittedNodes = 0; ///< the least affected ones of a large cluster
    friend bool operator==(const IncidentGraph &, const IncidentGraph &) = default;
};

/// The diagnosis that a fix or a recovery was planned from. The next collection replaces the data behind it.
struct Incident {
    QString cause; ///< ID
    LocalizedText title;
    LocalizedText sentence;
    LocalizedText impact;
    bool isConfirmed = false;
    LocalizedText explanation;
    QVector<IncidentEvidence> evidence;
    QVector<LocalizedText> chain; ///< symptom first
    QDateTime firstErrorAt; ///< UTC; invalid if unknown
    QDateTime diagnosedAt; ///< UTC; invalid if the case has no such diagnosis, as for a restart
    IncidentGraph graph;
    QVector<LocalizedText> changes; ///< those behind the cause, each with both values
    friend bool operator==(const Incident &, const Incident &) = default;
};

struct FixRunRecord {
    QString id;
    QString node; ///< its id in the case
    QString nodeName;
    QString address;
    QString by; ///< the workstation's account and name: "anna@desk-7"
    QString account; ///< the account used on the node
    QString cause;
    LocalizedText causeSentence;
    QString fix;
    LocalizedText title;
    LocalizedText effect;
    QString planHash;
    FixRunState state = FixRunState::Planned;
    QDateTime plannedAt; ///< UTC
    QVector<FixRunStep> steps;
    LocalizedText verification;
    QString verificationCommand;
    QVector<Prediction> clears;
    QVector<Prediction> stays;
    QVector<FixRunEvent> events; ///< by time
    Incident incident;
    bool isWorkaround = false;
    friend bool operator==(const FixRunRecord &, const FixRunRecord &) = default;
};

} // namespace gordian
