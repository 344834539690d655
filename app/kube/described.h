// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Reads API objects from what kubectl prints for people: `describe`, and the tables of `get`. Only
// applications are read, since the rules about nodes know the text of the cluster's own pods. The text is
// untrusted. One thread.

#include <QMap>
#include <QStringList>

#include <nlohmann/json_fwd.hpp>

namespace gordian::kube {

/// The reason in the Ready condition of a pod that is known only from a table, and so has no spec.
inline constexpr QLatin1String kListedReason("ListedInTable");

class DescribedObjects {
public:
    /// One line of any text.
    void add(QByteArrayView line);
    /// Lines for a Store. Those from tables come first, so that a description replaces them.
    QByteArray finish();

private:
    void endDescription();
    bool continuesDescription(const QString &line);
    void beginTable(const QString &header);
    bool addRow(const QString &line);

    QStringList m_description; ///< of the current object
    bool m_isInMessage = false; ///< a termination message, whose lines are not indented
    bool m_isInEvents = false;
    QMap<qsizetype, QString> m_columns; ///< of the current table, by their offsets
    QString m_space; ///< of the last command; empty if none was shown
    QByteArray m_rows;
    QByteArray m_objects;
    QByteArray m_nodes;
    int m_events = 0;
};

} // namespace gordian::kube
