// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/case.h"

#include "core/lists.h"
#include "core/productversion.h"

#include <QRandomGenerator>

#include <algorithm>

namespace gordian {

const NodeRecord *Case::node(const QString &nodeId) const
{
    return findIf(nodes, [&](const NodeRecord &r) { return r.node.id == nodeId; });
}

NodeRecord *Case::node(const QString &nodeId)
{
    const auto found =
        std::find_if(nodes.begin(), nodes.end(), [&](const NodeRecord &r) { return r.node.id == nodeId; });
    return found == nodes.end() ? nullptr : &*found;
}

const Artifact *Case::artifact(const QString &nodeId, const QString &probe) const
{
    return findIf(artifacts, [&](const Artifact &a) { return a.node == nodeId && a.probe == probe; });
}

void Case::put(const Artifact &artifact)
{
    const auto found = std::find_if(artifacts.begin(), artifacts.end(), [&](const Artifact &a) {
        return a.node == artifact.node && a.probe == artifact.probe;
    });
    if (found == artifacts.end()) {
        artifacts.append(artifact);
    } else {
        *found = artifact;
    }
}

void Case::put(const FixRunRecord &record)
{
    const auto found = std::find_if(fixRuns.begin(), fixRuns.end(),
                                    [&](const FixRunRecord &each) { return each.id == record.id; });
    if (found == fixRuns.end()) {
        fixRuns.append(record);
    } else {
        *found = record;
    }
}

QStringList ApiSource::kubectlOptions() const
{
    return QStringList(kubeconfig.isEmpty() ? 0 : 1, QLatin1String("--kubeconfig=") + kubeconfig)
        + QStringList(context.isEmpty() ? 0 : 1, QLatin1String("--context=") + context);
}

bool hasOnlyObjects(const Case &investigated)
{
    const auto isObjects = [](const Artifact &each) { return each.probe == kObjectsProbe; };
    const auto isOther = [&](const Artifact &each) {
        return !isObjects(each) && each.probe != kPodLogsProbe
            && !QByteArrayView(each.output).trimmed().isEmpty();
    };
    return std::ranges::any_of(investigated.artifacts, isObjects)
        && std::ranges::none_of(investigated.artifacts, isOther);
}

Case newCase(const QString &title)
{
    QByteArray id(16, Qt::Uninitialized);
    QRandomGenerator::system()->fillRange(reinterpret_cast<quint32 *>(id.data()), id.size() / 4);
    Case result;
    result.id = QString::fromLatin1(id.toHex());
    result.title = title;
    result.createdAt = QDateTime::currentDateTimeUtc();
    result.gordianVersion = productVersion();
    return result;
}

} // namespace gordian
