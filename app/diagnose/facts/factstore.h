// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A case's facts by node, and for each missing fact whether it is absent or why it is unknown. Built for one
// diagnosis, then immutable; refers to the case, the knowledge and the reader.

#include "core/case.h"
#include "core/finding.h"
#include "diagnose/facts/firewallfacts.h"
#include "diagnose/facts/podstates.h"
#include "diagnose/facts/reader.h"

#include <QHash>
#include <QMap>
#include <QSet>

namespace gordian::kube {
class Store;
}

namespace gordian {

class FactStore {
public:
    /// Output not parsed when `timeout` expires counts as not collected yet.
    FactStore(const Case &investigated, const KnowledgeBase &knowledge, const Reader &reader,
              const QDeadlineTimer &timeout = QDeadlineTimer(QDeadlineTimer::Forever));

    const Case &investigated() const { return m_case; }
    const KnowledgeBase &knowledge() const { return m_knowledge; }
    const Reader &reader() const { return m_reader; }
    const QStringList &nodes() const { return m_nodes; } ///< in the order of the case
    bool isComplete() const { return m_complete; } ///< all parsing has finished
    const NodeRecord *record(const QString &node) const { return m_records.value(node); }
    qsizetype placeOf(const QString &node) const { return m_places.value(node, -1); } ///< in nodes()
    /// The node's distribution; if unreported, and for the cluster: the first one a node reported.
    const Distribution &distribution(const QString &node) const;
    /// The component is a part or child of the distribution's single service that runs the kubelet.
    bool runsInKubeletService(const QString &node, const QString &component) const;
    /// Whether the node is known only from pasted text or the API, or is a machine selected for probing.
    bool isPasted(const QString &node) const;
    bool isQueried(const QString &node) const { return record(node) && !isPasted(node); }
    /// Pasted, and short enough that a person chose the lines. A bundle also holds every startup error.
    bool isExcerpt(const QString &node) const;
    /// Its output is a log or unrecognized text, not current state.
    bool isLog(const QString &probe) const;
    /// When the output was read, in UTC ms on the node's clock. On a busy node that is far before now().
    qint64 readAt(const QString &node, const QString &probe) const;
    /// The text this component's checks and causes may read.
    TenantText tenantTextFor(const QString &component) const;
    /// The API objects of the cluster; null if the case has none. Of several lists, the one read last.
    const kube::Store *objects() const { return m_objects ? &m_objects->store : nullptr; }
    /// The node that they were read on, or pasted for.
    const QString &objectSource() const { return m_objectSource; }
    const PodStates &pods() const { return *m_pods; }
    /// A probe returned output.
    bool inspected(const QString &node) const { return m_inspected.contains(node); }
    /// The latest login failed, so any output is from an earlier run. For the cluster: on every node.
    bool isUnreachable(const QString &node) const;

    /// The node returned no output at all, not even a refusal.
    bool isSilent(const QString &node) const { return m_representatives.contains(node); }
    /// The first of the nodes without output that differ only by name: its results apply to all of them.
    QString representative(const QString &node) const { return m_representatives.value(node, node); }

    QVector<const Fact *> facts(const QString &node, const QString &key) const;
    QVector<const Fact *> facts(const QString &node, FactRole role) const
    {
        return facts(node, m_keys.value(role));
    }
    /// The same with the facts from tenant text, for the checks and causes of workloads.
    QVector<const Fact *> factsWithTenantText(const QString &node, const QString &key) const;
    /// A tenant can write the line that it points to.
    bool isTenantText(const SourceRef &source) const;
    /// The probes of a fact, without the incomplete ones that cannot have a subject that matches the glob
    /// (Probe::subjects). Empty `subject`: any.
    QStringList sourcesOf(const QString &node, const QString &key, const QString &subject) const;
    /// An output that would contain it is complete and none is incomplete, so anything missing is absent.
    bool hasCompleteOutput(const QString &node, const QString &key, const QString &subject = {}) const;
    /// One of these probes returned its full output, or none applies to the node.
    bool isConclusive(const QString &node, const QStringList &probes, bool mustParse = false) const;
    /// Those of `probes` that were due on the node but did not deliver everything: timed out, capped, with
    /// omissions, interrupted, or too much to parse. Empty for pasted text, which is never expected to be
    /// whole.
    QStringList incompleteAmong(const QString &node, const QStringList &probes) const;
    UnknownReason probeReason(const QString &node, const QString &probe) const;
    /// The node (empty: some node) lacks its full output.
    bool lacksOutput(const QString &node, const QString &probe) const;

    const ParsedArtifact *reading(const QString &node, const QString &probe) const;
    QVector<const ParsedArtifact *> parsedArtifacts(const QString &node) const; ///< by probe id
    QVector<Fact> allFacts() const; ///< ordered

    /// Wave 2 probes that were not triggered: facts only they provide were not needed.
    void setNotNeeded(const QString &node, const QSet<QString> &probes) { m_notNeeded[node] = probes; }

    /// Collection time on the node's clock, UTC ms; if pasted, the newest line.
    qint64 now(const QString &node) const { return m_now.value(node); }
    /// A time that the node logged, in UTC ms on its clock.
    std::optional<qint64> timeOf(const QString &node, const std::optional<RawTime> &raw) const
    {
        return raw ? resolveTime(*raw, now(node), m_zone.value(node)) : std::nullopt;
    }
    /// Node's clock minus ours.
    qint64 clockOffset(const QString &node) const;

private:
    void addNode(const QString &node, const QVector<std::shared_ptr<const ParsedArtifact>> &ofNode);
    void setClock(const QString &node);
    void findRepresentatives();
    bool isSuperseded(const Artifact &objects) const;
    void addObjects(const Artifact &artifact);

    const Case &m_case;
    const KnowledgeBase &m_knowledge;
    QMap<FactRole, QString> m_keys;
    const Reader &m_reader;
    QStringList m_nodes;
    QString m_commonDistribution; ///< in this case
    QHash<QString, Distribution> m_relocated; ///< for nodes that report their data directory
    QHash<QString, const NodeRecord *> m_records;
    QHash<QString, qsizetype> m_places;
    QHash<QString, QString> m_representatives; ///< of silent nodes
    bool m_complete = true;
    QSet<QString> m_inspected;
    QHash<QString, QStringList> m_incomplete; ///< probes, by node
    QHash<QString, QMap<QString, std::shared_ptr<const ParsedArtifact>>> m_parsedArtifacts;
    QHash<QString, QHash<QString, QVector<const Fact *>>> m_facts;
    QHash<QString, QSet<QString>> m_notNeeded;
    QHash<QString, qint64> m_now;
    QHash<QString, int> m_zone;
    std::shared_ptr<const ParsedObjects> m_objects;
    QString m_objectSource;
    std::deque<Fact> m_relations; ///< between API objects
    std::unique_ptr<PodStates> m_pods;
    FirewallFacts m_firewall;
};

} // namespace gordian
