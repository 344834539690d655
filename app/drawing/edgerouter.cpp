// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/edgerouter.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gordian {

namespace {

// In pixels of length.
constexpr double kBendCost = 70;
constexpr double kCrossingCost = 70;
constexpr double kOverlapCost = 600;
constexpr double kOffCenterFactor = 1.2;

constexpr double kClearance = 2; // on each side of a segment
constexpr double kTrackReach = 48;
constexpr double kArrowheadRoom = 8;

std::array<double, 3> sidePorts(const QRectF &box)
{
    const double y = box.center().y();
    const double step = std::min(14.0, box.height() / 4);
    return {y, y + step, y - step};
}

/// The right half of the top border stays free for a label.
std::array<double, 3> topPorts(const QRectF &box)
{
    const double x = box.center().x();
    const double step = std::round(box.width() / 8);
    return {x - step, x, x - 2 * step};
}

double sideFacing(const QRectF &box, double x)
{
    return x < box.center().x() ? box.left() : box.right();
}

bool isBeside(const QRectF &box, double track)
{
    return std::abs(track - sideFacing(box, track)) < kTrackReach;
}

double offCenter(const QRectF &box, double y)
{
    return kOffCenterFactor * std::abs(y - box.center().y());
}

/// The middle track is preferred, so that the edges of a bundle merge.
double offMiddle(const QRectF &box, double track)
{
    return 3 * std::abs(std::abs(track - sideFacing(box, track)) - kTrackReach / 2);
}

/// Without its ends, which touch the boxes that it connects.
QRectF spanOf(const QPointF &from, const QPointF &to)
{
    const QRectF line = QRectF(from, to).normalized();
    return line.width() > line.height() ? line.adjusted(0.1, -kClearance, -0.1, kClearance)
                                        : line.adjusted(-kClearance, 0.1, kClearance, -0.1);
}

} // namespace

EdgeRouter::EdgeRouter(QVector<QRectF> boxes, QVector<double> tracks, QVector<double> channels)
    : m_boxes(std::move(boxes)),
      m_tracks(std::move(tracks)),
      m_channels(std::move(channels))
{
}

void EdgeRouter::consider(const Route &points, double extraCost, Candidate &best) const
{
    double cost = extraCost + kBendCost * double(points.size() - 2);
    for (qsizetype i = 1; i < points.size(); ++i) {
        cost += (points.at(i) - points.at(i - 1)).manhattanLength();
    }
    for (qsizetype i = 1; i < points.size() && cost < best.cost; ++i) {
        const QRectF span = spanOf(points.at(i - 1), points.at(i));
        if (std::ranges::any_of(m_boxes, [&](const QRectF &box) { return box.intersects(span); })) {
            return;
        }
        for (const Segment &used : m_used) {
            if (used.bundle != m_bundle && used.span.intersects(span)) {
                const bool isParallel =
                    (span.width() > span.height()) == (used.span.width() > used.span.height());
                cost += isParallel ? kOverlapCost : kCrossingCost;
            }
        }
    }
    if (cost < best.cost - 0.01) { // the first of equal routes wins, whatever the rounding
        best = {points, cost};
    }
}

void EdgeRouter::considerDirect(const QRectF &from, const QRectF &to, Candidate &best) const
{
    const bool isDownward = from.top() < to.top();
    for (const double x : topPorts(from)) {
        if (x > to.left() && x < to.right()) {
            consider({{x, isDownward ? from.bottom() : from.top()}, {x, isDownward ? to.top() : to.bottom()}},
                     0, best);
        }
    }
    for (const double start : sidePorts(from)) {
        if (std::abs(start - to.center().y()) < to.height() / 2 - 6) {
            consider({{sideFacing(from, to.center().x()), start}, {sideFacing(to, from.center().x()), start}},
                     offCenter(from, start) + offCenter(to, start), best);
        }
        for (const double x : m_tracks) {
            for (const double end : sidePorts(to)) {
                if (isBeside(from, x) || isBeside(to, x)) {
                    consider({{sideFacing(from, x), start}, {x, start}, {x, end}, {sideFacing(to, x), end}},
                             offCenter(from, start) + offCenter(to, end)
                                 + offMiddle(isBeside(from, x) ? from : to, x),
                             best);
                }
            }
        }
    }
}

EdgeRouter::Route EdgeRouter::exitTo(double channel, const QRectF &box, double towardX) const
{
    Candidate best;
    for (const double x : topPorts(box)) {
        if (const double y = channel < box.top() ? box.top() : box.bottom();
            std::abs(channel - y) >= kArrowheadRoom) {
            consider({{x, y}, {x, channel}}, std::abs(x - towardX) / 8, best);
        }
    }
    for (const double x : m_tracks) {
        for (const double y : sidePorts(box)) {
            if (isBeside(box, x)) {
                consider({{sideFacing(box, x), y}, {x, y}, {x, channel}},
                         std::abs(x - towardX) / 8 + offCenter(box, y), best);
            }
        }
    }
    return best.points;
}

EdgeRouter::Route EdgeRouter::route(const QRectF &from, const QRectF &to, int bundle, Shape shape)
{
    m_bundle = bundle;
    Candidate best;
    if (shape == Shape::Shortest || qFuzzyCompare(from.center().x(), to.center().x())) {
        considerDirect(from, to, best);
    }
    for (const double channel : std::as_const(m_channels)) {
        const double least = 2 * kBendCost + std::abs(channel - from.center().y())
            + std::abs(channel - to.center().y()) - (from.height() + to.height()) / 2;
        if (least >= best.cost) {
            continue;
        }
        const Route start = exitTo(channel, from, to.center().x());
        const Route end = exitTo(channel, to, from.center().x());
        if (!start.isEmpty() && !end.isEmpty()) {
            // A detour prefers to pass above: most other edges leave their boxes downward.
            consider(start + Route(end.crbegin(), end.crend()), shape == Shape::Detour ? channel / 4 : 0,
                     best);
        }
    }
    for (qsizetype i = 1; i < best.points.size(); ++i) {
        m_used.append({spanOf(best.points.at(i - 1), best.points.at(i)), bundle});
    }
    return best.points;
}

} // namespace gordian
