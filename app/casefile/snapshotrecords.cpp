// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "casefile/snapshotrecords.h"

#include "casefile/recordjson.h"

#include <QHash>

namespace gordian {

Json snapshotToJson(const ClusterSnapshot &snapshot)
{
    constexpr qsizetype kRecent = 8; // variants of one group that are searched for an equal one
    Json json = JsonOf<ClusterSnapshot>::write(snapshot);
    QVector<ObjectGroup> table;
    QHash<QString, QVector<qsizetype>> variants;
    for (qsizetype i = 0; i < snapshot.nodes.size(); ++i) {
        for (const auto &[key, group] : snapshot.nodes.at(i).groups.asKeyValueRange()) {
            QVector<qsizetype> &known = variants[key];
            const auto same = std::ranges::find_if(
                known, [&, &each = group](qsizetype at) { return table.at(at) == each; });
            const qsizetype index = same == known.end() ? table.size() : *same;
            if (index == table.size()) {
                table.append(group);
                known = known.mid(0, kRecent - 1) << index;
            }
            json["nodes"][std::size_t(i)]["groups"][key.toStdString()] = index;
        }
    }
    json["groups"] = JsonOf<QVector<ObjectGroup>>::write(table);
    return json;
}

ClusterSnapshot snapshotFromJson(const Json &json)
{
    constexpr qsizetype kMaxSize = 400'000'000; // characters; 1,000 nodes have a quarter of that
    constexpr qsizetype kValueSize = 40;
    ClusterSnapshot snapshot = JsonOf<ClusterSnapshot>::read(json);
    const auto table = JsonOf<QVector<ObjectGroup>>::read(valueAt(json, "groups"));
    qsizetype size = 0;
    for (qsizetype i = 0; i < snapshot.nodes.size(); ++i) {
        for (const auto &[key, index] :
             jsonMembers(valueAt(itemsAt(json, "nodes").at(std::size_t(i)), "groups"))) {
            if (const qsizetype at = integerOr<qsizetype>(index, -1); at >= 0 && at < table.size()) {
                size += table.at(at).text.size() + kValueSize * table.at(at).values.size();
                snapshot.nodes[i].groups.insert(QString::fromStdString(key), table.at(at));
            }
        }
    }
    return size > kMaxSize ? ClusterSnapshot() : snapshot;
}

Json baselineToJson(const Baseline &baseline)
{
    return {{"snapshot", snapshotToJson(baseline.snapshot)},
            {"isLastHealthy", baseline.isLastHealthy},
            {"marks", JsonOf<ChangeMarks>::write(baseline.marks)},
            {"ownEdits", JsonOf<QVector<OwnEdit>>::write(baseline.ownEdits)}};
}

Baseline baselineFromJson(const Json &json)
{
    return {snapshotFromJson(valueAt(json, "snapshot")), isTrueAt(json, "isLastHealthy"),
            JsonOf<ChangeMarks>::read(valueAt(json, "marks")),
            JsonOf<QVector<OwnEdit>>::read(valueAt(json, "ownEdits"))};
}

} // namespace gordian
