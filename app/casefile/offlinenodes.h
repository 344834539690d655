// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Texts as nodes without a connection: one for each machine that printed some of them. Make one a case; any
// thread.

#include "casefile/hosttexts.h"
#include "casefile/longtext.h"
#include "core/case.h"

#include <QMap>

namespace gordian {

class OfflineNodes {
public:
    /// `id` is the node of what belongs to no machine, or to the only one.
    OfflineNodes(const QString &id, const QVector<Probe> &probes);

    /// What machine it is of tells `place`, or else the text.
    void add(const HostPlace &place, const KeptText &text);
    /// A file of the machine, which `probe` would have shown as its part `section`.
    void addPart(const HostPlace &place, const QString &probe, const QString &section, const KeptText &text);
    /// The machine whose files are in `root` calls itself so.
    void setName(const QString &root, const QString &name) { m_names.insert(root, name); }

    /// Stops one node past the limit, so that CaseBudget::checked() rejects the case.
    void addTo(Case &whole) const;

private:
    struct Text {
        HostPlace place;
        QString probe; ///< empty: to be found out by looking
        QString section;
        KeptText kept;
    };
    class Sorting;

    QString m_id;
    const QVector<Probe> &m_probes;
    QVector<Text> m_texts;
    QMap<QString, QString> m_names; ///< by root
};

} // namespace gordian
