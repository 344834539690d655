// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// One case being worked on: the use cases that a window or a command line calls. Joins inventory, collector,
// diagnosis and case file. Lives on the thread that made it (the GUI's); diagnosing runs on a worker and
// comes back by signal.

#include "collect/collector.h"
#include "core/case.h"
#include "core/diagnosis.h"
#include "core/result.h"
#include "diagnose/changes.h"
#include "diagnose/diagnose.h"
#include "inventory/inventory.h"
#include "pluginhost/pluginhost.h"
#include "session/pendingquestions.h"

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
    /// What became of it since the examination before, once a node that was examined was examined again and
    /// all of it is judged. Comes with diagnosisChanged().
    const std::optional<Changes> &changes() const;
    const KnowledgeBase &knowledge() const { return plugins().knowledge(); }
    const PluginHost &plugins() const;
    NodeProgress progress(const QString &node) const;
    bool isCollecting() const;
    bool isDiagnosing() const;
    /// Whether a fix for `node` may be planned from diagnosis(): this object collected the node's evidence
    /// recently, and no other evidence comes from a file or pasted text, because fixes also take values from
    /// other nodes. Errors: NothingToDo, naming the node to examine again.
    Result<void> checkEvidenceIsFresh(const QString &node,
                                      const QDateTime &now = QDateTime::currentDateTimeUtc()) const;

    /// Starts an empty case. Unless `path` is empty everything from now on is kept there as it comes.
    Result<void> startNew(const QString &title, const QString &path = {});
    /// A case file, a report or an export; goes on in the same file if it is a case file.
    Result<void> openFile(const QString &path);
    Result<void> saveAs(const QString &path);
    /// The two that a window uses: they never wait for a disk. `opened` was read elsewhere; an empty `path`
    /// is a case that is not on disk. What cannot be opened to go on with is told by savingFailed().
    void resume(const Case &opened, const QString &path = {});
    void saveLater(const QString &path); ///< ends with saved() or savingFailed()
    QString filePath() const; ///< empty: not on disk yet

    /// Adds those not there yet and gives them ids; returns the ids.
    QStringList addNodes(const QVector<Node> &nodes);
    void removeNode(const QString &node);
    /// Another way to the node of this id: account, address, key, jump hosts. Not while it is being examined.
    void changeWay(const Node &changed);

    /// The person has seen this ProxyCommand and lets it run. Returns the nodes that waited for that.
    QStringList agreeTo(const QString &command);

    void collect(const CollectOptions &options = {});
    /// With which examination changes() compares this one.
    enum class Since { TheLast, AsBefore };
    void collectNode(const QString &node, const CollectOptions &options = {}, Since since = Since::TheLast);
    /// Ends all collecting now and keeps what came.
    void cancel();

    /// A way to a node of the case, for other work than collecting: what it asks is asked like a collector's.
    std::unique_ptr<Transport> transportTo(const QString &node);
    /// Adds to the record of what was done.
    void note(const RunEntry &entry);
    /// Adds a repair's transcript, or brings it up to date.
    void put(const RepairRecord &record);

    PendingQuestions &questions() const;

signals:
    void caseReplaced(); ///< another case: forget everything shown
    void nodesChanged(); ///< added, removed
    void nodeChanged(const QString &node); ///< its record or progress
    void artifactArrived(const QString &node, const QString &probe);
    void leftOut(const gordian::LeftOut &node); ///< removed: it answered from where another node had
    void diagnosisChanged();
    void collectingChanged(bool collecting);
    void saved(const QString &path);
    void savingFailed(
        const gordian::Error &error); ///< the case file could not be written; the case is kept in memory

private:
    void collectNodes(const QVector<Node> &nodes, const CollectOptions &options, Since since);
    void replaceCase(Case replacement, const QString &goOnIn = {});
    void follow(Collector &collector);
    void retire(Collector *collector);
    void rememberFormer(const QVector<Node> &nodes);
    void takeDiagnosis(const Diagnosis &diagnosis);
    void takeNode(const NodeRecord &record);
    void takeArtifact(const Artifact &artifact);

    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian
