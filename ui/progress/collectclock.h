// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// How long a collection has been working, in total and per node. Time at a password or host key prompt is not
// counted. Callers pass a monotonic time in milliseconds. A plain value; any thread.

#include <QHash>
#include <QStringList>

namespace gordian::ui {

class CollectClock {
public:
    enum class Activity { Idle, Working, AtPrompt };

    /// Resets the total. The time of a node is reset when it stops being idle.
    void startRun(qint64 now);
    void setActivity(const QString &node, Activity activity, qint64 now);

    QStringList nodes() const { return m_nodes.keys(); }
    bool isAtPrompt() const;
    /// -1 before the first run. Any prompt pauses it, because other nodes can be waiting for the same login.
    qint64 total(qint64 now) const;
    qint64 ofNode(const QString &node, qint64 now) const; ///< -1 if it never ran

private:
    struct Stopwatch {
        Activity activity = Activity::Idle;
        qint64 counted = -1;
        qint64 since = 0;

        qint64 at(qint64 now) const { return counted + (activity == Activity::Working ? now - since : 0); }
    };
    bool isAnyNode(Activity activity) const;

    Stopwatch m_total;
    QHash<QString, Stopwatch> m_nodes;
};

} // namespace gordian::ui
