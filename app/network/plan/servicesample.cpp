// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/plan/servicesample.h"

#include "network/plan/targetvalidation.h"

#include <algorithm>

namespace gordian::network {

QVector<ServicePort> agreedServices(const QVector<NodeNetwork> &nodes)
{
    QMap<QString, QVector<ServicePort>> versions;
    for (const NodeNetwork &node : nodes) {
        for (const ServicePort &service : node.services) {
            versions[service.name].append(service);
        }
    }
    QVector<ServicePort> agreed;
    for (const QVector<ServicePort> &listed : std::as_const(versions)) {
        const auto found = std::ranges::find_if(
            listed, [&](const ServicePort &each) { return 2 * listed.count(each) > nodes.size(); });
        if (found != listed.cend()) {
            agreed.append(*found);
        }
    }
    return agreed;
}

QVector<ServicePort> serviceSample(const QVector<ServicePort> &services, qsizetype nodeIndex)
{
    constexpr qsizetype kPerNode = 3;
    QVector<ServicePort> sample;
    for (qsizetype i = 0; i < std::min(kPerNode, services.size()); ++i) {
        sample.append(services.at((nodeIndex * kPerNode + i) % services.size()));
    }
    return sample;
}

bool mayBeRestricted(const ServicePort &service, const NodeNetwork &sender, const QVector<NodeNetwork> &nodes)
{
    const auto enforces = [](const NodeNetwork *node) {
        return hasPolicyEngine(node, "active") || hasPolicyEngine(node, "opaque");
    };
    return enforces(&sender) || std::ranges::any_of(service.backends, [&](const QString &backend) {
               return enforces(nodeOfPod(backend.section(u':', 0, 0), nodes));
           });
}

} // namespace gordian::network
