// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The state of a cluster at a glance: nodes, datastore, certificates and drift. Packs declare which facts it
// shows. A value that was not collected is empty, never zero. Strings come from nodes and are untrusted. A
// pure function and plain values, any thread.

#include "state/diff.h"

#include <optional>

namespace gordian {

struct NodeOverview {
    QString id;
    QString name;
    Health health = Health::Unknown;
    bool isUnreachable = false;
    std::optional<bool> isReady; ///< according to the API
    NodeRole role = NodeRole::Unknown;
    QString address;
    QString os;
    QString version;
    QString runtime; ///< with its version
    std::optional<double> load; ///< load average per CPU: may exceed 1
    std::optional<double> memory; ///< the share in use, 0 to 1
    std::optional<double> disk; ///< the same, of the fullest file system
    std::optional<qint64> pods;
    std::optional<qint64> uptimeSeconds;
};

enum class MemberRole { Unknown, Leader, Follower, Learner };

struct DatastoreMember {
    QString node; ///< empty: known only from the member list
    QString name;
    Health health = Health::Unknown;
    MemberRole role = MemberRole::Unknown;
    std::optional<qint64> raftIndex;
    std::optional<qint64> bytes;
    std::optional<qint64> quota;
    std::optional<double> fsyncMs;
};

struct DatastoreOverview {
    QString component;
    LocalizedText name;
    QVector<DatastoreMember> members;
    std::optional<DatastoreMember> fullest; ///< closest to its quota; it has `bytes` and `quota`
    std::optional<int> toleratedFailures; ///< only if all members are known and healthy
    std::optional<QStringList> alarms;
    LocalizedText problem; ///< its confirmed cause, or else its first failure; may be empty
};

/// A saved copy of the datastore on a node.
struct DatastoreSnapshot {
    QString node; ///< ID
    QString nodeName;
    QString path;
    QDateTime time; ///< when the file was written; invalid for an upload, whose age is unknown
    std::optional<qint64> bytes;
    bool isVerified = false; ///< its checksum was compared, which only some checks take the time for
};

inline constexpr int kCertificateWarningDays = 30;

struct CertificateExpiry {
    QString groupId;
    LocalizedText group;
    LocalizedText renewal; ///< who renews it; known only for the default distribution
    QString name; ///< usually a path
    QString nodeName;
    QDateTime time;
    qint64 daysLeft = 0; ///< when it was collected; negative: expired
    Health health = Health::Unknown;
    bool isOptional = false; ///< the cluster usually works after it expires
    SourceRef source;

    /// Sets `daysLeft` and `health` as of `now`.
    void countFrom(const QDateTime &now);
};

struct ClusterOverview {
    QStringList components; ///< the ones to summarize, each needed by the next
    QVector<NodeOverview> nodes; ///< in the order of the case
    DatastoreOverview datastore;
    QVector<CertificateExpiry> certificates; ///< the first of each group to expire; the earliest first
    QVector<CertificateExpiry> allCertificates; ///< the earliest first
    QVector<DatastoreSnapshot> backups; ///< uploads, then the latest first
    QStringList backupDirectories; ///< those that were searched; empty if no node was
    Drift drift;
    ClusterSnapshot snapshot;
};

ClusterOverview overviewOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge);
ClusterSnapshot snapshotOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge);
/// "kubeadm 1.34.1", or as much of it as is known. It is much quicker than the others.
QString softwareOf(const Case &source, const Diagnosis &diagnosis, const KnowledgeBase &knowledge);

} // namespace gordian
