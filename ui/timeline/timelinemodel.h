// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The timeline of one node or all: its events as a table, and the rows of its chart. Owned by the page; GUI
// thread.

#include "drawing/timelinepicture.h"
#include "report/summary/caseformatter.h"
#include "report/summary/componentstate.h"

#include <QAbstractTableModel>

#include <optional>

namespace gordian::ui {

struct ChartRow {
    QString title;
    QString status; ///< as on the component's card
    std::optional<ComponentState> state;
    TimelineLane lane;

    bool isNodeHeading() const { return lane.events.isEmpty(); }
};

class TimelineModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { TimeColumn, NodeColumn, ComponentColumn, KindColumn, DetailsColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    /// `node` is empty for all nodes.
    void setTimeline(const CaseFormatter &formatter, const QString &node);
    const QVector<TimelineEvent> &events() const { return m_events; } ///< one per table row
    const QVector<TimelineLane> &lanes() const { return m_lanes; }
    const QVector<ChartRow> &chartRows() const { return m_chartRows; }
    int chartRowOf(int event) const { return m_chartRowOf.value(event, -1); } ///< -1: it has no mark
    /// The table row of an event from an earlier diagnosis, or -1.
    int find(const TimelineEvent &wanted) const;
    /// The row on one line.
    QString sentence(int row) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static QStringList describe(const TimelineEvent &event, const CaseFormatter &formatter);
    void buildChartRows(const CaseFormatter &formatter);
    QString text(int row, int column) const;

    QVector<TimelineEvent> m_events;
    QVector<QStringList> m_texts; ///< untrusted; from NodeColumn on
    QVector<TimelineLane> m_lanes;
    QVector<ChartRow> m_chartRows;
    QVector<int> m_chartRowOf;
};

} // namespace gordian::ui
