// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A fix or a recovery, prepared for its nodes: every command as it will run, every file before and
// after, and any reasons to refuse. The user reviews it before anything runs, and its hash identifies it. A
// plain value, any thread.

#include "core/fixing/fix.h"
#include "core/fixing/fixrun.h"
#include "core/node.h"
#include "core/result.h"
#include "core/secret.h"

#include <QDateTime>

namespace gordian {

/// A path backed up before it is changed.
struct BackedUpPath {
    QString path; ///< real path, symlinks resolved
    QString digest; ///< contents, mode, owner; "absent"
    friend bool operator==(const BackedUpPath &, const BackedUpPath &) = default;
};

struct PlannedAction {
    Action action;
    bool isDone = false; ///< already applied: nothing will be done
    QVector<BackedUpPath> kept; ///< Edit, Place, MoveToBackup: the file; Command: affected paths
    QByteArray before; ///< Edit: current contents, secrets redacted
    QByteArray after; ///< Edit, Place: new contents
    QByteArray patch; ///< Edit of a file with secrets: patch applied on the node (fix/edit/linepatch.h)
    QString patched; ///< patched digest
    QByteArray diff; ///< Edit, Place, and the Command that an ApiEdit became
    QString was; ///< Command: output of `was`
    QString unitState; ///< Unit: "active enabled"
    int node = 0; ///< index in Plan::nodes()
    QVector<int> senders; ///< the nodes whose outbox it receives first
    friend bool operator==(const PlannedAction &, const PlannedAction &) = default;
};

/// A node's part in a recovery.
struct Participant {
    QString name;
    LocalizedText role;
    friend bool operator==(const Participant &, const Participant &) = default;
};

/// What a plan disrupts on one node, and what must be up there again after a rollback.
struct NodeImpact {
    int node = 0; ///< index in Plan::nodes()
    QStringList disruptions; ///< core/plannedchange.h
    QString servicesCommand = {}; ///< prints "up SERVICE" for each service that is up
    QStringList services = {}; ///< those that were up at plan time
    friend bool operator==(const NodeImpact &, const NodeImpact &) = default;
};

/// The verification of a fix, as it runs on one of several nodes.
struct NodeVerification {
    int node = 0; ///< index in Plan::nodes()
    QString command;
    friend bool operator==(const NodeVerification &, const NodeVerification &) = default;
};

/// What a recovery adds to a plan (core/fixing/recovery.h).
struct RecoveryTerms {
    QString script; ///< precedes every command
    QVector<LocalizedText> warnings; ///< possible data loss, and what the user vouches for
    int pointOfNoReturn = -1; ///< the first action after it; -1: there is none
    LocalizedText consequence; ///< of passing it
    QString confirmation; ///< what the user must type to pass it; never empty in a recovery
    QString download; ///< absolute path on the workstation; empty: none
    QString upload; ///< the same
    QStringList abandoned; ///< runs that the user abandoned, whose locks it takes over
    friend bool operator==(const RecoveryTerms &, const RecoveryTerms &) = default;
};

struct Plan {
    QString id; ///< fix id: time plus random part
    QString cause;
    LocalizedText causeSentence;
    QString by; ///< the workstation's account and name
    QString account; ///< the account used on the node
    Fix fix;
    Node node;
    QDateTime at; ///< UTC
    QVector<PlannedAction> actions;
    QVector<Refusal> refusals;
    QStringList clears; ///< findings ("node/check") cleared with the cause
    QStringList stays; ///< unhealthy findings that the cause does not explain
    QMap<QString, LocalizedText> says; ///< their messages at plan time
    QVector<Node> peers; ///< the other nodes that it changes
    QVector<Participant> participants; ///< also nodes that it leaves unchanged
    RecoveryTerms recovery;
    QVector<NodeImpact> impacts; ///< only of the nodes on which it disrupts something
    QVector<NodeVerification> verifications; ///< empty: `fix.verification` runs on `node`
    Secret secret; ///< for kSecretFile; neither saved nor hashed, so a resumed plan lacks it

    QVector<Node> nodes() const { return QList{node} + peers; }
    int enlist(const Node &added); ///< its index in nodes(), to which it is added if necessary
    QString verificationOn(int index) const; ///< a command; empty if that node is not verified
    bool isRecovery() const { return !recovery.confirmation.isEmpty(); }
    NodeImpact impactOn(int index) const; ///< empty if it disrupts nothing on that node
    bool isAllowed() const { return refusals.isEmpty(); }
};

/// Hex SHA-256 of all fields that determine the actions and target; excludes plan id and time.
QString hashOf(const Plan &plan);

/// The services that the output of NodeImpact::servicesCommand names.
QStringList servicesIn(const QByteArray &output);

/// The expected digest after a file action; empty for other kinds.
QString digestAfter(const PlannedAction &planned);

QByteArray planToJson(const Plan &plan);
/// Schema of that JSON, which adds "host", "node" and "hash": resources/schema/plan.schema.json.
QByteArray planSchema();
/// Parses a plan created locally or found on a node, from any author. Errors: Malformed (detail: the reason).
Result<Plan> planFromJson(const QByteArray &json);

} // namespace gordian
