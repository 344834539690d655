// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "drawing/graphcontent.h"

#include "core/lists.h"

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxNodesInToolTip = 20;

} // namespace

const GraphBox *GraphContent::box(const QString &id) const
{
    const qsizetype at = indexes.value(id, -1);
    return at < 0 ? nullptr : &boxes.at(at);
}

QStringList GraphContent::byWeight() const
{
    QStringList ids = mapped(boxes, &GraphBox::id);
    std::ranges::stable_sort(ids, [this](const QString &one, const QString &other) {
        return hasHigherPriority(*box(one), *box(other));
    });
    return ids;
}

QString GraphContent::stateText(const GraphBox &box) const
{
    const QString state = words.of(box.state);
    return state == box.status || !box.isReached ? box.status : state + QStringLiteral(", ") + box.status;
}

QString GraphContent::nodesLabel(const QStringList &nodes) const
{
    const QString first = nodeNames.value(nodes.value(0));
    return nodes.size() > 1 ? first + QStringLiteral(" +%1").arg(nodes.size() - 1) : first;
}

QString GraphContent::nodesList(const QStringList &nodes) const
{
    QStringList names =
        mapped(nodes.mid(0, kMaxNodesInToolTip), [&](const QString &node) { return nodeNames.value(node); });
    if (nodes.size() > names.size()) {
        names.append(words.more.arg(nodes.size() - names.size()));
    }
    return names.join(QStringLiteral(", "));
}

bool hasHigherPriority(const ComponentCard &one, const ComponentCard &other)
{
    return one.state == other.state ? one.step > other.step : one.state < other.state;
}

} // namespace gordian
