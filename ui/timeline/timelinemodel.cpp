// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "timeline/timelinemodel.h"

#include "core/text/join.h"
#include "knowledge/knowledgebase.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/style/colors.h"

#include <algorithm>

namespace gordian::ui {

namespace {

/// A confirmed cause in another component explains this logged error.
bool isSymptom(const TimelineEvent &error, const Diagnosis &diagnosis)
{
    const QString id = error.node + u'/' + error.subject;
    return std::ranges::any_of(diagnosis.causes, [&](const CauseVerdict &cause) {
        return cause.confidence == Confidence::Confirmed && cause.component != error.component
            && cause.silences.contains(id);
    });
}

} // namespace

void TimelineModel::setTimeline(const CaseFormatter &formatter, const QString &node)
{
    beginResetModel();
    Diagnosis diagnosis = formatter.input().diagnosis;
    diagnosis.timeline.removeIf(
        [&](const TimelineEvent &event) { return !node.isEmpty() && event.node != node; });
    m_events = diagnosis.timeline;
    m_lanes = timelineLanes(diagnosis);
    m_texts.clear();
    for (const TimelineEvent &event : std::as_const(m_events)) {
        m_texts << describe(event, formatter);
    }
    buildChartRows(formatter);
    endResetModel();
}

QStringList TimelineModel::describe(const TimelineEvent &event, const CaseFormatter &formatter)
{
    QString kind = formatter.phrases().timelineKind(event.kind);
    QString details = event.subject;
    if (event.kind == TimelineKind::FirstError) {
        const Signature *signature = formatter.input().knowledge.signature(event.subject);
        details = signature ? formatter.in(signature->title) : event.line;
        kind = isSymptom(event, formatter.input().diagnosis) ? tr("%1 (symptom)").arg(kind) : kind;
    } else if (event.attempt > 0) {
        kind = tr("%1 (attempt %2)").arg(kind).arg(event.attempt);
    }
    const QString component = event.component.isEmpty() ? event.subject.section(u'/', 1, 1)
                                                        : formatter.componentName(event.component);
    return {formatter.nodeName(event.node), component, kind, details};
}

void TimelineModel::buildChartRows(const CaseFormatter &formatter)
{
    const QVector<ComponentCard> cards = componentCards(formatter.input().diagnosis, formatter.phrases());
    QHash<QString, const ComponentCard *> cardsById;
    for (const ComponentCard &card : cards) {
        cardsById.insert(card.id, &card);
    }
    m_chartRows.clear();
    m_chartRowOf.fill(-1, m_events.size());
    const bool hasHeadings = formatter.input().investigated.nodes.size() > 1;
    for (const TimelineLane &lane : std::as_const(m_lanes)) {
        if (hasHeadings && (m_chartRows.isEmpty() || m_chartRows.constLast().lane.node != lane.node)) {
            ChartRow &heading = m_chartRows.emplace_back();
            heading.title = text(lane.events.first(), NodeColumn);
            heading.lane.node = lane.node;
        }
        const ComponentCard *card =
            cardsById.value(lane.node + u'/' + lane.component, cardsById.value(u'/' + lane.component));
        for (const int event : lane.events) {
            m_chartRowOf[event] = int(m_chartRows.size());
            if (card) {
                m_texts[event][ComponentColumn - NodeColumn] = card->name;
            }
        }
        m_chartRows.append({text(lane.events.first(), ComponentColumn),
                            card ? card->status : exactText(lane.pod.section(u'/', 0, 0)),
                            card ? std::optional(card->state) : std::nullopt, lane});
    }
}

int TimelineModel::find(const TimelineEvent &wanted) const
{
    const auto key = [](const TimelineEvent &event) {
        return std::tie(event.time, event.node, event.component, event.subject, event.kind);
    };
    const auto found =
        std::ranges::find_if(m_events, [&](const TimelineEvent &event) { return key(event) == key(wanted); });
    return found == m_events.cend() ? -1 : int(found - m_events.cbegin());
}

QString TimelineModel::text(int row, int column) const
{
    return column == TimeColumn
        ? m_events.at(row).time.toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"))
        : exactText(m_texts.at(row).at(column - NodeColumn));
}

QString TimelineModel::sentence(int row) const
{
    QStringList parts;
    for (int column = 0; column < ColumnCount; ++column) {
        parts << text(row, column);
    }
    return dotSeparated(parts);
}

int TimelineModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_events.size());
}

int TimelineModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant TimelineModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const bool isTime = index.column() == TimeColumn;
    switch (role) {
    case Qt::DisplayRole:
        return text(index.row(), index.column());
    case Qt::ToolTipRole:
        return safeToolTip(sentence(index.row()) + u'\n' + m_events.at(index.row()).line.left(600));
    case Qt::AccessibleTextRole:
        return isTime ? sentence(index.row()) : text(index.row(), index.column());
    case Qt::FontRole:
        return fontFor(isTime                                  ? FontRole::Mono
                           : index.column() == ComponentColumn ? FontRole::Medium
                                                               : FontRole::Body);
    case Qt::ForegroundRole:
        return isTime || index.column() == DetailsColumn ? tokens().secondaryText : QVariant();
    default:
        return {};
    }
}

QVariant TimelineModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Time (UTC)"), tr("Node"), tr("Component"), tr("Event"), tr("Details")}.value(
        section);
}

} // namespace gordian::ui
