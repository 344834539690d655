// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Saved clusters, shared by the GUI and the CLI: one private file each, without secrets (ADR 27). Nothing
// that was written is cached, so other processes may use the directory too. Owned by main(); lives on its
// thread.

#include "session/clusters/snapshotstore.h"
#include "transport/transport.h"

#include <QObject>

#include <functional>

namespace gordian {

inline constexpr qsizetype kMaxClusterHistory = 50;

/// Scheduled checks do not notify about this finding.
struct Silence {
    QString finding; ///< a glob for CheckFinding::id
    QString reason;
    QDateTime until;

    friend bool operator==(const Silence &, const Silence &) = default;
};

struct CheckSchedule {
    int minutes = 0; ///< between checks; 0: off
    QDateTime since; ///< when that was set
    QStringList notified; ///< the current findings that were reported, and where
    QVector<Silence> silences;
    bool reportsOnlyOutages = false;
    bool usesWebhook = false; ///< its URL is a secret, and is in ClusterStore::webhookFile()
};

template <>
inline constexpr auto kFields<Silence> = recordfields::all(fieldOf("finding", &Silence::finding),
                                                           fieldOf("reason", &Silence::reason),
                                                           fieldOf("until", &Silence::until));

template <>
inline constexpr auto kFields<CheckSchedule> = recordfields::all(
    fieldOf("minutes", &CheckSchedule::minutes), fieldOf("since", &CheckSchedule::since),
    fieldOf("notified", &CheckSchedule::notified), fieldOf("silences", &CheckSchedule::silences),
    fieldOf<FieldForm::IfSet>("onlyOutages", &CheckSchedule::reportsOnlyOutages),
    fieldOf<FieldForm::IfSet>("webhook", &CheckSchedule::usesWebhook));

struct SavedCluster {
    QString id; ///< its file name; survives renaming
    QString name;
    QVector<Node> nodes;
    ShellPrivileges privileges = ShellPrivileges::SudoIfPasswordless;
    ClusterSnapshot
        lastKnown; ///< the value of every setting, healthy or not; no time until a node was diagnosed
    QVector<ClusterCheck> history; ///< newest first, without settings
    ChangeMarks marks = {};
    CheckSchedule schedule = {};
    bool isDamaged = false; ///< parts of its file could not be read; the next write keeps a copy of it
    bool isUnsaved = false; ///< it has results that only this process knows

    /// Compares `check` with the last known values, adds it to the history and updates them. `isRoutine`
    /// tells the changes that the history leaves out.
    void addCheck(ClusterCheck check, const std::function<bool(const ObjectChange &)> &isRoutine = {});
};

struct UnreadableCluster {
    QString id;
    QString name; ///< the ID, if the name is lost too
    Error error;
};

struct ClusterList {
    QVector<SavedCluster> clusters; ///< worst first, then by name
    QVector<UnreadableCluster> unreadable; ///< these files are left untouched
    QVector<Error> warnings; ///< one for each of `clusters` that is damaged
};

class ClusterStore : public QObject {
    Q_OBJECT

public:
    static QString defaultDirectory();
    /// Not pasted text, the demo or the workstation itself.
    static bool canSave(const QVector<Node> &nodes);

    explicit ClusterStore(QString directory = defaultDirectory(), QObject *parent = nullptr);

    QString directory() const { return m_directory; }
    ClusterList list() const;
    Result<SavedCluster> read(const QString &id) const;
    Result<SavedCluster> find(const QString &name) const;
    Result<SavedCluster> add(const QString &name, const QVector<Node> &nodes, ShellPrivileges privileges);
    /// Rereads, changes and writes it under the lock, so that no other process's change is lost.
    Result<SavedCluster> update(const QString &id, const std::function<void(SavedCluster &)> &change);
    /// update() for the results of checks, which must be reported even if the disk is full. After an error,
    /// every store of this process still reads the changed cluster, until its file is written again.
    Result<SavedCluster> record(const QString &id, const std::function<void(SavedCluster &)> &change);
    Result<void> remove(const QString &id);
    Result<void> removeByName(const QString &name); ///< also one that cannot be read
    SnapshotStore snapshots(const QString &id) const;
    QString webhookFile(const QString &id) const
    {
        return QStringLiteral("%1/%2.webhook").arg(m_directory, id);
    }

signals:
    void changed(); ///< through this object

private:
    QString pathOf(const QString &id) const;
    QString nameFile(const QString &id) const;
    Result<QByteArray> bytesOf(const QString &id) const;
    QString nameOfUnreadable(const QString &id) const;
    Result<void> whileLocked(const std::function<Result<void>()> &work);
    Result<void> checkNewName(const QString &name) const;
    Result<void> write(const SavedCluster &cluster) const;

    QString m_directory;
};

} // namespace gordian
