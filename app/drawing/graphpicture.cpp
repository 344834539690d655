// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphpicture.h"

#include "core/lists.h"
#include "drawing/edgerouter.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gordian {

namespace {

constexpr double kLaneGap = 8;
constexpr double kLanePadding = 12;
constexpr double kGutterPadding = 20; // beside another lane
constexpr double kLonePadding = 36; // a single column needs its own tracks
constexpr double kCardWidth = 208;
constexpr double kHostCardShare = 0.7;
constexpr qsizetype kMaxHostNameLength = 14;
constexpr double kChipHeight = 26;
constexpr double kChipGap = 6;

CardSize sizeOfCard(const GraphCard &card, GraphDensity density, bool hasPath)
{
    if (density != GraphDensity::Regular) {
        return card.step > 0 || card.state <= (hasPath ? ComponentState::Suspected : ComponentState::Down)
            ? CardSize::Small
            : CardSize::Line;
    }
    if (card.lane == 0) {
        return CardSize::Small;
    }
    return card.state == ComponentState::RootCause ? CardSize::Large : CardSize::Full;
}

bool hasNodeChips(const GraphContent &content)
{
    const NodeGroup first = content.groups.value(0);
    return content.groups.size() > 1 || first.nodes.size() > 1 || !first.lead.isReached;
}

/// One row. The groups that do not fit are counted in the last chip, but the current one is always shown.
QVector<NodeChip> nodeChips(const GraphPlan &plan, double width, const TextWidth &widthOf)
{
    const GraphContent &content = plan.content;
    QVector<NodeChip> chips;
    qsizetype nodes = 0;
    for (NodeGroup group : content.groups) {
        const qsizetype current = group.nodes.indexOf(plan.node);
        group.nodes.move(std::max<qsizetype>(current, 0), 0);
        const QString name = elidedTo(150, content.nodesLabel(group.nodes), {}, widthOf, Qt::ElideMiddle);
        chips.append({NodeChip::Kind::Group,
                      group.lead.isReached ? name : name + QStringLiteral(": ") + group.lead.status, group,
                      current >= 0});
        nodes += group.nodes.size();
    }
    chips.prepend({NodeChip::Kind::Cluster, content.words.allNodes.arg(nodes), {}, plan.node.isEmpty()});
    const auto widthOfChip = [&](const NodeChip &chip) {
        return std::ceil(widthOf(chip.text, {}) * 1.1) + (chip.kind == NodeChip::Kind::Group ? 38 : 20);
    };
    double needed = 0;
    for (const NodeChip &chip : std::as_const(chips)) {
        needed += widthOfChip(chip) + kChipGap;
    }
    NodeChip more{NodeChip::Kind::More, {}};
    for (qsizetype i = chips.size() - 1; i > 0 && needed + widthOfChip(more) > width; --i) {
        if (!chips.at(i).isCurrent) {
            needed -= widthOfChip(chips.at(i)) + kChipGap;
            more.group.nodes = chips.takeAt(i).group.nodes + more.group.nodes;
            more.text = content.words.more.arg(more.group.nodes.size());
        }
    }
    if (!more.text.isEmpty()) {
        chips.append(more);
    }
    double x = 0;
    for (NodeChip &chip : chips) {
        chip.box = {x, 0, widthOfChip(chip), kChipHeight};
        x = chip.box.right() + kChipGap;
    }
    return chips;
}

/// Rows are shared by all lanes but the first, which has more and smaller cards.
class LaneLayout {
public:
    LaneLayout(const GraphPlan &plan, GraphDensity density)
        : m_picture{plan},
          m_isRegular(density == GraphDensity::Regular),
          m_top(hasNodeChips(plan.content) ? kChipHeight + kLaneGap : 0)
    {
        addCallout(density);
        QMap<std::pair<int, qsizetype>, GraphCard *> ordered;
        for (GraphCard &card : m_picture.cards) {
            card.size = sizeOfCard(card, density, !plan.content.path.isEmpty());
            if (card.lane == 0
                && (card.state <= ComponentState::Suspected || card.name.size() > kMaxHostNameLength)) {
                m_hostShare = 1;
            }
            // A second card of a component goes last, so that it does not move the others.
            const bool isRepeated =
                &*std::ranges::find(m_picture.cards, card.component, &GraphCard::component) != &card;
            ordered.insert({isRepeated ? std::numeric_limits<int>::max() : card.row, ordered.size()}, &card);
        }
        for (GraphCard *card : std::as_const(ordered)) {
            place(card->box, heightOfCard(card->size), card->lane, card->row);
        }
    }
    Q_DISABLE_COPY_MOVE(LaneLayout)
    ~LaneLayout() = default;

    QSizeF minimumSize() const
    {
        const double height = std::max(heightOf(m_rows, m_isRegular ? 24 : 18), heightOf(m_hostRows, 12));
        return {paddingWidth() + shares() * kCardWidth, m_top + titleHeight() + height + kLanePadding};
    }

    void arrangeColumns(const QSizeF &room)
    {
        const QSizeF least = minimumSize();
        const QSizeF size = room.boundedTo({least.width() * 1.4, least.height() * 1.35}).expandedTo(least);
        m_picture.body =
            QRectF({},
                   QSizeF(m_top > 0 ? std::max(size.width(), std::min(room.width(), 900.0)) : size.width(),
                          size.height()));
        const QMap<int, double> centers = spread(m_rows);
        m_channels.append(size.height() - kLanePadding / 2);
        const QVector<double> channels = m_channels;
        const QMap<int, double> hostCenters = spread(m_hostRows);
        m_channels = channels;
        const double outer = m_cells.size() == 1 ? kLonePadding : kLanePadding;
        double x = 0;
        for (const auto &[lane, cells] : m_cells.asKeyValueRange()) {
            const double width = std::floor((m_picture.body.width() - paddingWidth()) / shares()
                                            * (lane == 0 ? m_hostShare : 1));
            const double left = lane == m_cells.firstKey() ? outer : kGutterPadding;
            const double right = lane == m_cells.lastKey() ? outer : kGutterPadding;
            for (const auto &[row, box] : cells.asKeyValueRange()) {
                *box = {x + left, (lane == 0 ? hostCenters : centers).value(row) - box->height() / 2, width,
                        box->height()};
            }
            m_picture.lanes.append({m_picture.content.words.lanes.value(lane),
                                    {x, m_top, left + width + right, size.height() - m_top}});
            if (right > kLanePadding) {
                addTracks(x + left + width);
            }
            x += left + width + right + kLaneGap;
        }
    }

    void arrangeStack(double width)
    {
        const double right = width - kLonePadding - 2 * kLanePadding;
        double y = m_top;
        for (const auto &[lane, cells] : m_cells.asKeyValueRange()) {
            const double top = y;
            y += titleHeight();
            for (QRectF *box : std::as_const(cells)) {
                *box = {kLanePadding, y, right - kLanePadding, box->height()};
                y = box->bottom() + (lane == 0 ? 10 : 18);
            }
            m_picture.lanes.append({m_picture.content.words.lanes.value(lane), {0, top, width, y - top}});
            y += kLaneGap;
        }
        m_tracks = {right + 20, right + 42};
        m_picture.body = {0, 0, width, y};
        for (GraphArrow &arrow : m_picture.arrows) {
            arrow.role = arrow.role == GraphArrow::Role::Major && !arrow.isPrimary ? GraphArrow::Role::Minor
                                                                                   : arrow.role;
        }
    }

    GraphPicture routed()
    {
        QVector<QRectF> boxes;
        for (const auto &cells : std::as_const(m_cells)) {
            for (const QRectF *box : cells) {
                boxes.append(*box);
            }
        }
        EdgeRouter router(boxes, m_tracks, m_channels);
        for (GraphArrow &arrow : m_picture.arrows) {
            const bool isCycle = arrow.role == GraphArrow::Role::Cycle;
            // Only a few minor arrows are shown at a time, so they need not avoid each other.
            const int bundle = arrow.role == GraphArrow::Role::Minor
                ? -1
                : (int(arrow.source) * 3 + int(arrow.role)) * 2 + int(arrow.kind == EdgeKind::Reports);
            arrow.points =
                router.route(m_picture.cards.at(arrow.source).box, m_picture.cards.at(arrow.target).box,
                             bundle, isCycle ? EdgeRouter::Shape::Detour : EdgeRouter::Shape::Shortest);
        }
        for (GraphArrow &arrow : m_picture.arrows) {
            arrow.cut = arrow.role == GraphArrow::Role::Cycle ? cutOf(arrow.points) : QPointF();
        }
        return m_picture;
    }

private:
    using Rows = QMap<int, double>; ///< heights

    void addCallout(GraphDensity density)
    {
        const auto cycle = std::ranges::find(m_picture.arrows, GraphArrow::Role::Cycle, &GraphArrow::role);
        if (cycle == m_picture.arrows.end()) {
            return;
        }
        const GraphLabels &words = m_picture.content.words;
        const bool hasText = density != GraphDensity::Compact;
        const GraphCallout callout{cycle - m_picture.arrows.begin(),
                                   cycle->kind == EdgeKind::Apparent ? words.notDeadlock : words.deadlock,
                                   hasText ? cycle->why : QString()};
        const qsizetype lines =
            wrappedTo(kCardWidth - 2 * kLanePadding, callout.text, 5, estimatedWidth).size();
        place(m_picture.callout.emplace(callout).box, hasText ? 40 + double(lines) * kGraphLineHeight : 36,
              kLaneCount - 1, 0);
    }

    void place(QRectF &box, double height, int lane, int row)
    {
        while (m_cells[lane].contains(row)) {
            ++row;
        }
        box.setHeight(height);
        m_cells[lane].insert(row, &box);
        double &tallest = (lane == 0 ? m_hostRows : m_rows)[row];
        tallest = std::max(tallest, height);
    }

    static double heightOf(const Rows &rows, double gap)
    {
        return std::accumulate(rows.cbegin(), rows.cend(), gap * double(rows.size() - 1));
    }
    double titleHeight() const { return m_isRegular ? 38 : 32; }
    double shares() const { return double(m_cells.size()) - (m_cells.contains(0) ? 1 - m_hostShare : 0); }
    double paddingWidth() const
    {
        return m_cells.size() <= 1
            ? 2 * kLonePadding
            : 2 * kLanePadding + double(m_cells.size() - 1) * (2 * kGutterPadding + kLaneGap);
    }

    /// The center of each row. Adds the channels between them.
    QMap<int, double> spread(const Rows &rows)
    {
        double y = m_top + titleHeight();
        const double spare = m_picture.body.height() - kLanePadding - y - heightOf(rows, 0);
        const double gap =
            std::min(64.0, std::floor(spare / double(std::max<qsizetype>(rows.size() - 1, 1))));
        QMap<int, double> centers;
        for (const auto &[row, height] : rows.asKeyValueRange()) {
            if (!centers.isEmpty()) {
                m_channels.append(y - std::ceil(gap / 2) - 1);
            }
            centers.insert(row, y + height / 2);
            y += height + gap;
        }
        return centers;
    }

    void addTracks(double cardEdge)
    {
        for (const int distance : {24, 16, 32}) {
            m_tracks.append(cardEdge + distance);
        }
    }

    /// On the longest segment, between two lanes if possible. The scissors must not seem to cut another
    /// arrow.
    QPointF cutOf(const QVector<QPointF> &points) const
    {
        QRectF longest;
        for (qsizetype i = 1; i < points.size(); ++i) {
            const QRectF span = QRectF(points.at(i - 1), points.at(i)).normalized();
            longest = span.width() + span.height() > longest.width() + longest.height() ? span : longest;
        }
        QPointF cut = longest.center();
        for (const GraphLane &lane : m_picture.lanes) {
            if (lane.box.left() > longest.left() + kGutterPadding
                && lane.box.left() < longest.right() - kGutterPadding) {
                cut.setX(lane.box.left() - kLaneGap / 2);
            }
        }
        const bool hasRoom = cut.x() + kLonePadding < longest.right();
        return hasRoom && crossesDependency(cut) ? cut + QPointF(kLonePadding, 0) : cut;
    }

    bool crossesDependency(const QPointF &point) const
    {
        for (const GraphArrow &arrow : m_picture.arrows) {
            const bool isShown =
                arrow.role == GraphArrow::Role::Path || arrow.role == GraphArrow::Role::Major;
            for (qsizetype i = 1; isShown && i < arrow.points.size(); ++i) {
                if (QRectF(arrow.points.at(i - 1), arrow.points.at(i))
                        .normalized()
                        .adjusted(-12, -12, 12, 12)
                        .contains(point)) {
                    return true;
                }
            }
        }
        return false;
    }

    GraphPicture m_picture;
    bool m_isRegular;
    double m_hostShare = kHostCardShare; ///< the width of its cards, relative to the others
    double m_top; ///< of the lanes
    QMap<int, QMap<int, QRectF *>> m_cells; ///< by lane and row; they point into m_picture
    Rows m_rows;
    Rows m_hostRows;
    QVector<double> m_tracks;
    QVector<double> m_channels;
};

} // namespace

const GraphCard *GraphPicture::cardAt(const QPointF &point) const
{
    return findIf(cards, [&](const GraphCard &card) { return card.box.contains(point); });
}

const NodeChip *GraphPicture::chipAt(const QPointF &point) const
{
    return findIf(chips, [&](const NodeChip &chip) { return chip.box.contains(point); });
}

QRectF GraphPicture::placeOf(const QString &vertex) const
{
    if (cardOf.contains(vertex)) {
        return cards.at(cardOf.value(vertex)).box;
    }
    const GraphBox *box = content.box(vertex);
    const auto chip = std::ranges::find_if(
        chips, [&](const NodeChip &each) { return box && each.group.nodes.contains(box->node); });
    return chip == chips.cend() ? QRectF() : chip->box;
}

double heightOfCard(CardSize size)
{
    static constexpr double heights[] = {28, 48, 62, 92};
    return heights[int(size)];
}

QSizeF minimumGraphSize(const GraphPlan &plan, GraphDensity density)
{
    return LaneLayout(plan, density).minimumSize();
}

GraphPicture layOutGraph(const GraphPlan &plan, const QSizeF &room, GraphDensity density,
                         const TextWidth &widthOf)
{
    LaneLayout layout(plan, density);
    density == GraphDensity::Stacked ? layout.arrangeStack(room.width()) : layout.arrangeColumns(room);
    GraphPicture picture = layout.routed();
    if (hasNodeChips(plan.content)) {
        picture.chips = nodeChips(plan, picture.body.width(), widthOf);
    }
    return picture;
}

} // namespace gordian
