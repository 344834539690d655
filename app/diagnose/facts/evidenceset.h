// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A condition's result with its supporting facts and lines, and the combined result of all nodes. Values that
// point into the FactStore and the LogIndex of one diagnosis; one thread.

#include "diagnose/logs/logindex.h"
#include "diagnose/missingoutputs.h"

namespace gordian {

enum class Truth { False, True, Unknown };

/// A signature that counted, on one node.
struct LogEvidence {
    const Signature *signature = nullptr;
    QVector<LogLine> lines; ///< those that counted, oldest first
};

/// The evidence for a result. Points into the FactStore and the LogIndex.
struct EvidenceSet {
    QVector<const Fact *> facts;
    QVector<const Fact *> others; ///< other nodes' facts used in the comparison
    QVector<LogEvidence> seen;
    QVector<const Finding *> findings;
    QMap<QString, QString> supplied; ///< placeholders that are not facts: "object.name", "difference.file"
    UnknownReason reason = UnknownReason::None; ///< of an unknown result
    MissingOutputs missing; ///< needed to decide
    /// The rest of an incomplete output could change the result, even one that is true or false.
    bool isProvisional = false;

    void add(const EvidenceSet &other);
    /// Like add(), but the facts that are already here hide those of `other` with the same key.
    void addOtherKeys(const EvidenceSet &other);
    /// Makes each of `values` the placeholder {PREFIX.NAME}.
    void supply(const char *prefix, const QMap<QString, QString> &values);
    /// Removes one node's evidence.
    void excludeNode(const QString &node);
};

struct EvalResult {
    Truth truth = Truth::Unknown;
    EvidenceSet evidenceSet;
};

/// Both cite the same place in an output.
bool overlap(const QVector<Evidence> &some, const QVector<Evidence> &others);
/// False for a name so short that it could occur by chance.
bool mentions(const QVector<Evidence> &evidence, const QString &name);
/// The evidence names `workload` (NAMESPACE/NAME) or any of its replicas. False if `workload` is empty.
bool citesWorkload(const QVector<Evidence> &evidence, const QString &workload);

/// Appends the facts that are not in `list` yet.
void addOnce(QVector<const Fact *> &list, const QVector<const Fact *> &more);
/// The result of a condition that needs the missing output of these probes.
EvalResult unknownWithout(const FactStore &facts, const QString &node, const QStringList &probes);

/// Combines the results of several nodes: true if true on any, false if there are none. Can exclude one node,
/// since each node may query all the others.
class NodeResults {
public:
    void add(const QString &node, const EvalResult &answer);
    /// Call after the last add().
    void finish();

    EvalResult all() const { return without(QString()); }
    EvalResult without(const QString &node) const;

private:
    struct Side {
        qsizetype nodes = 0;
        EvidenceSet evidenceSet;
        QHash<UnknownReason, qsizetype> reasons; ///< node count per reason
    };
    QHash<Truth, Side> m_sides;
    QHash<QString, std::pair<Truth, UnknownReason>> m_answers; ///< by node
};

} // namespace gordian
