// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/restartbar.h"

#include "shared/colors.h"
#include "shared/theme.h"

#include <QPainter>

namespace gordian::ui {

RunHistory RunHistory::of(const QVector<TimelineEvent> &timeline, const GraphVertex &vertex)
{
    RunHistory history;
    QHash<std::pair<QString, int>, qsizetype> started;
    for (const TimelineEvent &event : timeline) {
        if (event.node != vertex.node) {
            continue;
        }
        const bool isStart = event.kind == TimelineKind::Started || event.kind == TimelineKind::Restarted;
        const bool isExit = event.kind == TimelineKind::Stopped || event.kind == TimelineKind::Killed;
        if (event.kind == TimelineKind::Collected) {
            history.to = event.time;
        }
        if (event.component != vertex.component || !(isStart || isExit)) {
            continue;
        }
        history.from = history.from.isValid() ? history.from : event.time;
        history.to = event.time;
        const std::pair run(event.subject, event.attempt);
        if (isStart) {
            started.insert(run, history.runs.size());
            history.runs.append({event.time, event.time});
        } else {
            history.exits << event.time;
            if (started.contains(run)) {
                history.runs[started.take(run)].second = event.time;
            }
        }
    }
    if (!vertex.isDown && vertex.health != Health::Unknown
        && std::ranges::count(started, history.runs.size() - 1) > 0) {
        history.runs.last().second = history.to;
    }
    return history;
}

void RestartBar::setHistory(const RunHistory &history)
{
    m_history = history;
    setAccessibleName(tr("%n recorded exit(s)", nullptr, int(history.exits.size())));
    setToolTip(accessibleName());
    setVisible(!history.exits.isEmpty());
    update();
}

void RestartBar::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    const qint64 span = std::max<qint64>(1, m_history.from.msecsTo(m_history.to));
    const auto xOf = [&](const QDateTime &time) {
        return int((width() - 2) * m_history.from.msecsTo(time) / span);
    };
    QPainter painter(this);
    painter.fillRect(0, 0, width(), 12, colors.fill);
    for (const auto &[start, end] : std::as_const(m_history.runs)) {
        painter.fillRect(xOf(start), 3, std::max(2, xOf(end) - xOf(start)), 6, colors.stroke);
    }
    for (const QDateTime &time : std::as_const(m_history.exits)) {
        painter.fillRect(xOf(time), 0, 2, 12, colors.red);
    }
    QFont small = fontFor(FontRole::Label);
    small.setWeight(QFont::Normal);
    painter.setFont(small);
    painter.setPen(colors.mutedText);
    const QString format = span < 24 * 3600 * 1000 ? QStringLiteral("HH:mm") : QStringLiteral("MM-dd");
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignLeft, m_history.from.toLocalTime().toString(format));
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignHCenter, tr("Bar: running · tick: exit"));
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignRight, m_history.to.toLocalTime().toString(format));
}

} // namespace gordian::ui
