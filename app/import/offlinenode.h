// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A node built from text instead of a connection: pasted lines, or files from another tool's bundle. Text is
// classified by content unless its path identifies it. One instance per node; any thread.

#include "core/case.h"
#include "import/longtext.h"
#include "import/textsorter.h"

#include <QMap>
#include <QSet>

namespace gordian {

class OfflineNode {
public:
    /// `id` is also the default name. `sorter` is an unused sorter for `probes`: its copies share the
    /// compiled patterns, which take over a megabyte.
    OfflineNode(const QString &id, const QVector<Probe> &probes, TextSorter sorter);

    void setName(const QString &name) { m_name = name; }
    /// Text of any kind, in pieces or whole.
    void add(const BoundedText &text);
    /// Adds text as part `section` of the output of `probe`.
    void addPart(const QString &probe, const QString &section, const BoundedText &text);

    /// Adds the node and its artifacts; they and the case's runs record any truncation. Ages count from the
    /// newest log line, since the text may be years old.
    void addTo(Case &whole) const;

private:
    QString name() const;

    QString m_id;
    QString m_name;
    QSet<QString> m_logs; ///< probes that read logs
    TextSorter m_sorter;
    bool m_sortedTruncated = false; ///< sorted text was shortened
    QSet<QString> m_truncatedParts; ///< probes with cut parts
    QVector<QByteArray> m_texts;
    QMap<QString, QVector<QPair<QString, QByteArray>>> m_parts; ///< by probe: section and text
};

} // namespace gordian
