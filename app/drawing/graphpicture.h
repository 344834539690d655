// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The graph laid out in lanes for the available space. The window and all reports show this same picture;
// graphfigures.h defines its style. Pure; any thread.

#include "drawing/graphplan.h"
#include "drawing/graphtext.h"

#include <optional>

namespace gordian {

class ReportContext;
struct Incident;

enum class GraphDensity {
    Regular,
    Compact, ///< cards off the failure path take one line
    Stacked ///< for phones: compact, with the lanes below each other
};

struct GraphLane {
    QString title;
    QRectF box;
};

/// A button above the lanes that selects a view.
struct NodeChip {
    enum class Kind { Cluster, Group, More };

    Kind kind = Kind::Group;
    QString text;
    NodeGroup group = {};
    bool isCurrent = false;
    QRectF box = {};
};

/// Explains the first cycle.
struct GraphCallout {
    qsizetype arrow = 0;
    QString title;
    QString text; ///< empty if there is no room for it
    QRectF box = {};
};

struct GraphPicture : GraphPlan {
    QRectF body = {};
    QVector<GraphLane> lanes = {};
    QVector<NodeChip> chips = {};
    std::optional<GraphCallout> callout = {};

    const GraphCard *cardAt(const QPointF &point) const;
    const NodeChip *chipAt(const QPointF &point) const;
    /// The card that stands for the vertex, or else the chip of its node.
    QRectF placeOf(const QString &vertex) const;
};

double heightOfCard(CardSize size);
/// The smallest picture at this density.
QSizeF minimumGraphSize(const GraphPlan &plan, GraphDensity density);
/// Fills `room`, or exceeds it if it is below the minimum size.
GraphPicture layOutGraph(const GraphPlan &plan, const QSizeF &room, GraphDensity density,
                         const TextWidth &widthOf = estimatedWidth);

/// The cluster view for a report: that of `incident` if there is one, else the current one.
GraphPicture graphPicture(const ReportContext &context, const Incident *incident = nullptr);

} // namespace gordian
