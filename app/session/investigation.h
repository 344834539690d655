// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The open case: the use cases that the GUI and CLI call. Connects inventory, collector, diagnosis and case
// file. Lives on the creating (GUI) thread; diagnosis runs on a worker and reports back by signal.

#include "collect/collector.h"
#include "core/case.h"
#include "core/diagnosis.h"
#include "core/result.h"
#include "diagnose/diagnose.h"
#include "inventory/inventory.h"
#include "pluginhost/pluginhost.h"
#include "session/pendingquestions.h"
#include "state/results.h"

#include <QObject>

#include <memory>
#include <optional>

namespace gordian {

class Investigation : public QObject {
    Q_OBJECT

public:
    /// `plugins` and `transports` outlive it.
    Investigation(const PluginHost &plugins, TransportFactory &transports, QObject *parent = nullptr);
    ~Investigation() override;

    const Case &currentCase() const;
    const Diagnosis &diagnosis() const;
    /// Changes since the previous diagnosis; set once a node has been collected again and fully evaluated.
    /// Updated with diagnosisChanged().
    const std::optional<Changes> &changes() const;
    const KnowledgeBase &knowledge() const { return plugins().knowledge(); }
    const PluginHost &plugins() const;
    NodeProgress progress(const QString &node) const;
    bool isCollecting() const;
    bool isDiagnosing() const;
    bool isBusy() const { return isCollecting() || isDiagnosing(); } ///< diagnosis() is not final yet
    /// Whether a fix for `node` may be planned from diagnosis(): this object collected the node's evidence
    /// recently, and no other evidence comes from a file or pasted text, because fixes also take values from
    /// other nodes. Errors: NothingToDo, naming the node to re-diagnose.
    Result<void> checkEvidenceIsFresh(const QString &node,
                                      const QDateTime &now = QDateTime::currentDateTimeUtc()) const;

    /// Starts an empty case. Unless `path` is empty, all data is saved there as it arrives.
    Result<void> startNew(const QString &title, const QString &path = {});
    /// Opens a case file, report or export; a case file is then updated in place.
    Result<void> openFile(const QString &path);
    Result<void> saveAs(const QString &path);
    /// Non-blocking variants for the GUI. `opened` was read elsewhere; an empty `path` means the case is not
    /// on disk. Emits savingFailed() if the file cannot be opened for writing.
    void resume(const Case &opened, const QString &path = {});
    void saveLater(const QString &path); ///< emits saved() or savingFailed()
    QString filePath() const; ///< empty: not on disk yet
    /// Copies the case file, before a collection that the user did not ask for replaces its evidence. Blocks;
    /// emits fileKept(). Does nothing without a file or without evidence.
    Result<void> keepEvidence();
    /// Blocks until all data is written, and emits the signals that are due.
    void finishWriting();

    /// What the next diagnoses are compared with. Reverts write its files to nodes, so the baseline of an
    /// opened case is dropped when a node is collected, unless it was set here.
    void setBaseline(const Baseline &baseline);
    void setChangeMarks(const ChangeMarks &marks); ///< emits changesMarked()
    void setNotes(const QString &notes); ///< the operator's, for the report

    /// Adds the new nodes, assigns IDs and returns them.
    QStringList addNodes(const QVector<Node> &nodes);
    void removeNode(const QString &node);
    /// Changes the account, address, key and jump hosts of the node with this ID. Not during its collection.
    void changeConnection(const Node &changed);

    /// The user reviewed and approved this ProxyCommand. Returns the nodes that were waiting for it.
    QStringList approveCommand(const QString &command);

    /// The baseline that changes() compares against.
    enum class ChangeBaseline { LastRun, KeepCurrent };
    /// From all nodes, or `only` these. The network tests run between nodes that are collected together.
    void collect(const CollectOptions &options = {}, const std::optional<QStringList> &only = {},
                 ChangeBaseline since = ChangeBaseline::LastRun);
    void collectNode(const QString &node, const CollectOptions &options = {})
    {
        collect(options, QStringList{node});
    }
    /// Stops all collection; keeps partial results.
    void cancel();

    /// A transport to a node for work other than collection; its prompts are handled like a collector's.
    std::unique_ptr<Transport> transportTo(const QString &node);
    /// Appends to the activity log.
    void note(const RunEntry &entry);
    /// Adds or updates a fix's transcript.
    void put(const FixRunRecord &record);
    /// Sets CauseVerdict::isOfferRefused for this fix or recovery, until the next diagnosis. A cause that has
    /// the fix `instead` offers that one first.
    void withholdOffer(const QString &offer, const QString &instead = {});

    PendingQuestions &questions() const;

signals:
    void caseReplaced(); ///< different case: reset all views
    void nodesChanged(); ///< added, removed
    void nodeChanged(const QString &node); ///< its record or progress
    void artifactArrived(const QString &node, const QString &probe);
    void leftOut(const gordian::SkippedHost &node); ///< removed as a duplicate of another node
    void diagnosisChanged();
    void changesMarked();
    void notesChanged();
    void offerWithheld(); ///< only the next step of diagnosis() has changed
    void collectingChanged(bool collecting);
    void saved(const QString &path);
    void fileKept(const QString &path, const QString &kept); ///< the earlier contents of the case file
    void savingFailed(
        const gordian::Error &error); ///< the case file could not be written; the case is kept in memory

private:
    void collectNodes(const QVector<Node> &nodes, const CollectOptions &options, ChangeBaseline since);
    void replaceCase(Case replacement, const QString &resumePath = {});
    void follow(Collector &collector);

    struct Private;
    std::unique_ptr<Private> d;
};

/// It has a node that Investigation::collect() would connect to.
bool canCollect(const Case &investigated);

} // namespace gordian
