// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Builds offline nodes from texts, one per originating host. One instance per case; any thread.

#include "core/case.h"
#include "import/hosttexts.h"
#include "import/longtext.h"

#include <QMap>

namespace gordian {

class OfflineNodes {
public:
    /// `id` is the node for text without a host, or for the only host.
    OfflineNodes(const QString &id, const QVector<Probe> &probes);

    /// The host comes from `place`, or else from the text.
    void add(const HostLocation &place, const BoundedText &text);
    /// Adds a host file as part `section` of the output of `probe`.
    void addPart(const HostLocation &place, const QString &probe, const QString &section,
                 const BoundedText &text);
    /// Lines for a kube::Store. They are about the cluster, so all of them go to one node.
    void addObjects(const QByteArray &lines) { m_objects += lines; }
    /// Sets the name of the host whose files are in `root`.
    void setName(const QString &root, const QString &name) { m_names.insert(root, name); }

    /// Stops one node past the limit, so that CaseBudget::checked() rejects the case.
    void addTo(Case &whole) const;

private:
    struct Text {
        HostLocation place;
        QString probe; ///< empty: detect from content
        QString section;
        BoundedText kept;
    };
    class HostSorter;

    QString m_id;
    const QVector<Probe> &m_probes;
    QVector<Text> m_texts;
    QByteArray m_objects;
    QMap<QString, QString> m_names; ///< by root
};

} // namespace gordian
