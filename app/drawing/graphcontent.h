// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The dependency graph of all nodes in one language, before grouping and layout. Input for both the window
// and the reports. Plain values; any thread.

#include "core/diagnosis.h"
#include "drawing/componentcard.h"

#include <QHash>

namespace gordian {

inline constexpr int kLaneCount = 4;

struct GraphBox : ComponentCard {
    int lane = -1; ///< -1: any
    int row = 0;
    bool isReached = true; ///< else this box represents the whole node
    QString blockedBy = {};
    QString description = {}; ///< tooltip and accessible name
    friend bool operator==(const GraphBox &, const GraphBox &) = default;
};

struct GraphLine {
    QString from; ///< depends on `to`
    QString to;
    EdgeKind kind = EdgeKind::Needs;
    QString why;
    bool isPrimary = false;
    friend bool operator==(const GraphLine &, const GraphLine &) = default;
};

/// Nodes with the same components in the same states.
struct NodeGroup {
    QStringList nodes;
    GraphBox lead; ///< the most urgent box of the first node
    friend bool operator==(const NodeGroup &, const NodeGroup &) = default;
};

struct GraphLabels {
    QStringList states; ///< in the order of ComponentState
    QStringList lanes;
    QStringList edges; ///< in the order of EdgeKind
    QString failurePath;
    QString notDeadlock;
    QString deadlock;
    QString allNodes; ///< "All nodes (%1)"
    QString more; ///< "%1 more"
    QString healthyCount; ///< "%1 of %2 healthy"

    QString of(ComponentState state) const { return states.value(int(state)); }
    friend bool operator==(const GraphLabels &, const GraphLabels &) = default;
};

struct GraphContent {
    QVector<GraphBox> boxes;
    QHash<QString, qsizetype> indexes; ///< in `boxes`, by id
    QVector<GraphLine> lines;
    QStringList path; ///< the chain from its cause, with the components between its steps
    QVector<NodeGroup> groups; ///< most urgent first
    QHash<QString, QString> nodeNames;
    GraphLabels words;

    const GraphBox *box(const QString &id) const;
    QStringList byWeight() const; ///< ids, by hasHigherPriority()
    QString stateText(const GraphBox &box) const; ///< "Down, CrashLoopBackOff"
    QString nodesLabel(const QStringList &nodes) const; ///< "w1 +18"
    QString nodesList(const QStringList &nodes) const; ///< "w1, w2, w3", limited for a tooltip
    friend bool operator==(const GraphContent &, const GraphContent &) = default;
};

/// By state, and then along the chain from its cause.
bool hasHigherPriority(const ComponentCard &one, const ComponentCard &other);

} // namespace gordian
