// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Routes orthogonal edges between boxes that stand in columns. It compares a few hundred simple shapes by
// length, bends, crossings and overlaps, so the edges routed first get the best routes. A plain value; any
// thread.

#include <QRectF>
#include <QVector>

#include <limits>

namespace gordian {

class EdgeRouter {
public:
    using Route = QVector<QPointF>;
    enum class Shape { Shortest, Detour /* with a long horizontal segment, for a marker */ };

    /// Edges run vertically along `tracks` (x) and horizontally along `channels` (y). There is always a route
    /// if each box has a track beside it and one channel is clear of all boxes.
    EdgeRouter(QVector<QRectF> boxes, QVector<double> tracks, QVector<double> channels);

    /// From the border of one box to the border of the other, never through a box; empty if there is no
    /// route. Edges of the same `bundle` may share segments.
    Route route(const QRectF &from, const QRectF &to, int bundle, Shape shape = Shape::Shortest);

private:
    struct Candidate {
        Route points;
        double cost = std::numeric_limits<double>::infinity();
    };
    struct Segment {
        QRectF span;
        int bundle = 0;
    };

    void consider(const Route &points, double extraCost, Candidate &best) const;
    void considerDirect(const QRectF &from, const QRectF &to, Candidate &best) const;
    Route exitTo(double channel, const QRectF &box, double towardX) const;

    QVector<QRectF> m_boxes;
    QVector<double> m_tracks;
    QVector<double> m_channels;
    QVector<Segment> m_used;
    int m_bundle = 0; ///< of the edge being routed
};

} // namespace gordian
