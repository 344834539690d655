// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Selects the cards and edges of one view of the graph: the whole cluster, or one node. In the cluster view a
// card stands for a component on many nodes, so the size of the graph does not depend on their number. Pure;
// any thread.

#include "drawing/graphcontent.h"

#include <QRectF>

namespace gordian {

enum class CardSize { Line, Small, Full, Large };

/// The box of the most urgent instance.
struct GraphCard : GraphBox {
    QString tag = {}; ///< the nodes that are in this state: "w1 +18"; empty if that is obvious
    bool isOnPath = false;
    bool isTinted = false;
    CardSize size = CardSize::Full; ///< this and `box` are set by the layout
    QRectF box = {};
};

struct GraphArrow {
    enum class Role { Path, Cycle, Major, Minor /* shown on hover or selection */ };

    qsizetype source = 0; ///< the card of the dependency
    qsizetype target = 0;
    Role role = Role::Major;
    EdgeKind kind = EdgeKind::Needs;
    QString why = {};
    bool isDependency = true; ///< else the source affects the target in another way
    bool isPrimary = false; ///< never Minor
    QVector<QPointF> points = {}; ///< this and `cut` are set by the layout
    QPointF cut = {}; ///< of a cycle: where the scissors are
};

struct GraphPlan {
    GraphContent content;
    QString node; ///< empty: the cluster
    QVector<GraphCard> cards;
    QHash<QString, qsizetype> cardOf; ///< by vertex: the card that stands for it
    QVector<GraphArrow> arrows; ///< by role
};

/// A node's view includes what it needs from other nodes.
GraphPlan planGraph(const GraphContent &content, const QString &node = {});

} // namespace gordian
