// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "progress/collectclock.h"

#include <algorithm>

namespace gordian::ui {

void CollectClock::startRun(qint64 now)
{
    m_total = {m_total.activity, 0, now};
}

void CollectClock::setActivity(const QString &node, Activity activity, qint64 now)
{
    Stopwatch &watch = m_nodes[node];
    if (watch.activity == activity) {
        return;
    }
    watch = {activity, watch.activity == Activity::Idle ? 0 : watch.at(now), now};
    const bool isWorking = isAnyNode(Activity::Working) && !isAtPrompt();
    m_total = {isWorking ? Activity::Working : Activity::Idle, m_total.at(now), now};
}

bool CollectClock::isAnyNode(Activity activity) const
{
    return std::any_of(m_nodes.cbegin(), m_nodes.cend(),
                       [activity](const Stopwatch &watch) { return watch.activity == activity; });
}

bool CollectClock::isAtPrompt() const
{
    return isAnyNode(Activity::AtPrompt);
}

qint64 CollectClock::total(qint64 now) const
{
    return m_total.at(now);
}

qint64 CollectClock::ofNode(const QString &node, qint64 now) const
{
    return m_nodes.value(node).at(now);
}

} // namespace gordian::ui
