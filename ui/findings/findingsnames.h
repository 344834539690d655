// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Names of nodes, components and probes for the findings page, copied once from the case and the knowledge
// base so that models and texts need neither. Plain values; any thread.

#include "core/case.h"
#include "core/diagnosis.h"
#include "knowledge/knowledgebase.h"
#include "report/phrases.h"

#include <QHash>

namespace gordian::ui {

struct FindingsNames {
    QHash<QString, QString> nodes; ///< id -> display name
    QHash<QString, LocalizedText> components;
    QHash<QString, LocalizedText> probes; ///< id -> title
    QHash<QString, QString> syntaxes; ///< probe -> Probe::syntax

    static FindingsNames of(const Case &shown, const KnowledgeBase &knowledge);
    QString node(const QString &id) const { return nodes.value(id, id); }
    QString component(const QString &id, const QString &language) const;
    QString probe(const QString &id, const QString &language) const;
    /// "containerd on cp-1", the component alone for the cluster, the node alone where no component is known.
    QString place(const QString &component, const QString &node, const QString &language) const;
};

/// The vertex a finding belongs to; a node's finding about a cluster's component belongs to the cluster's
/// vertex.
QString vertexOf(const Diagnosis &diagnosis, const QString &node, const QString &component);
const GraphVertex *findVertex(const Diagnosis &diagnosis, const QString &id);

} // namespace gordian::ui
