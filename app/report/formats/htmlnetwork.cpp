// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

namespace gordian {

Html testMatrix(const TableBlock &block)
{
    QVector<QVector<Html>> rows(block.rows.size());
    for (int row = 0; row < rows.size(); ++row) {
        for (int column = 0; column < block.heads.size(); ++column) {
            const Html text = Html::text(block.rows.at(row).value(column));
            const auto health = block.healths.constFind({row, column});
            rows[row] << (health == block.healths.cend() ? text
                                                         : element("span", {{"class", healthClass(*health)}},
                                                                   healthIcon(*health) << text));
        }
    }
    return withClass("div", "matrix", table(block.heads.join(u", "), block.heads, rows));
}

Html hopPath(const TableBlock &block)
{
    enum Column { Title, NodeName, Detail, Status };
    Html lanes;
    Html hops;
    for (int row = 0; row < block.rows.size(); ++row) {
        const QStringList &hop = block.rows.at(row);
        const Health health = block.healths.value({row, 0});
        hops << element("li", {{"class", healthClass(health)}},
                        lineIcon(block.icons.value(row)) << element("strong", {}, Html::text(hop.at(Title)))
                                                         << element("code", {}, Html::text(hop.at(Detail)))
                                                         << element("span", {}, Html::text(hop.at(Status))));
        if (const QString &node = hop.at(NodeName);
            row + 1 == block.rows.size() || node != block.rows.at(row + 1).at(NodeName)) {
            lanes << withClass("div", node.isEmpty() ? "between" : "on-node",
                               element("strong", {}, Html::text(node))
                                   << element("ol", {}, std::exchange(hops, {})));
        }
    }
    return withClass("div", "hops", lanes);
}

} // namespace gordian
