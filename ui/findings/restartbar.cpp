// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/restartbar.h"

#include "core/utc.h"
#include "shared/style/colors.h"
#include "shared/style/theme.h"

#include <QPainter>

namespace gordian::ui {

RunHistory RunHistory::of(const Diagnosis &diagnosis, const GraphVertex &vertex)
{
    RunHistory history;
    for (const TimelineLane &lane : timelineLanes(diagnosis)) {
        if (lane.node != vertex.node || lane.component != vertex.component) {
            continue;
        }
        history.runs = lane.runs;
        for (const int index : lane.events) {
            if (const TimelineEvent &event = diagnosis.timeline.at(index);
                timelineSymbol(event.kind) == TimelineSymbol::Exit) {
                history.exits << event.time.toMSecsSinceEpoch();
            }
        }
    }
    if (history.exits.isEmpty()) {
        return history;
    }
    history.axis = {history.exits.first(), history.exits.last() + 1};
    for (const TimelineRun &run : std::as_const(history.runs)) {
        history.axis = {std::min(history.axis.from, run.from), std::max(history.axis.to, run.to)};
    }
    for (const TimelineEvent &event : diagnosis.timeline) {
        if (event.kind == TimelineKind::Collected && event.node == vertex.node) {
            history.axis.to = std::max(history.axis.to, event.time.toMSecsSinceEpoch());
        }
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
    const TimeAxis &axis = m_history.axis;
    const auto xOf = [&](qint64 time) { return int((width() - 2) * axis.position(time)); };
    QPainter painter(this);
    painter.fillRect(0, 0, width(), 12, colors.fill);
    for (const auto &[start, end, symbol] : std::as_const(m_history.runs)) {
        painter.fillRect(xOf(start), 3, std::max(2, xOf(end) - xOf(start)), 6, symbolColor(symbol, colors));
    }
    for (const qint64 time : std::as_const(m_history.exits)) {
        painter.fillRect(xOf(time), 0, 2, 12, colors.red);
    }
    QFont caption = fontFor(FontRole::Label);
    caption.setWeight(QFont::Normal);
    painter.setFont(caption);
    painter.setPen(colors.mutedText);
    const QString format =
        axis.to - axis.from < 24 * 3600 * 1000 ? QStringLiteral("HH:mm") : QStringLiteral("MM-dd");
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignLeft,
                     QDateTime::fromMSecsSinceEpoch(axis.from, kUtc).toString(format));
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignHCenter, tr("Bar: running · tick: exit"));
    painter.drawText(rect(), Qt::AlignBottom | Qt::AlignRight,
                     QDateTime::fromMSecsSinceEpoch(axis.to, kUtc).toString(format) + QStringLiteral(" UTC"));
}

} // namespace gordian::ui
