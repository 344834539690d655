// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Reads API objects from what kubectl prints for people: `describe`, and the tables of `get`. Only
// applications are read, since the rules about nodes know the text of the cluster's own pods. The text is
// untrusted. One thread.
//
// kubectl prints what a container wrote without quoting it, so such a message can imitate any text that
// follows. As far as one may reach, only the objects of its own namespace are read; the others are counted as
// not checked.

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
    /// Text that another reader takes.
    void pass(QByteArrayView text);
    /// Whether an object that was just passed may be read. If not, it is counted.
    bool admits(const QString &kind, const QString &space) { return admitsAt(m_position, kind, space); }
    /// Lines for a Store. Those from tables come first, so that a description replaces them.
    QByteArray finish();

private:
    void noteMessage(const QString &line);
    bool isInOtherMessage(qsizetype position, const QString &space) const;
    bool admitsAt(qsizetype position, const QString &kind, const QString &space);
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
    qsizetype m_position = 0; ///< a run of spaces counts once, because kubectl expands tabs
    qsizetype m_descriptionStart = 0;
    bool m_hasExecProbe = false;
    bool m_followsExit = false; ///< the last line gave the reason why a container that ran has ended
    QMap<QString, qsizetype> m_messageEnds; ///< the last position that a message may reach, by namespace
    QMap<QString, int> m_refused; ///< by kind
};

} // namespace gordian::kube
