// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/plan/targetvalidation.h"

#include "core/addressrange.h"
#include "core/lists.h"

#include <algorithm>

namespace gordian::network {

namespace {

/// The API server has the first address of the Service range, and by convention DNS has the tenth.
bool isInServiceRange(const QString &api, const QString &dns)
{
    return (api.endsWith(u".1") && dns == api + u'0')
        || (api.endsWith(u"::1") && dns == api.chopped(1) + u'a');
}

} // namespace

bool isPodAddress(const QString &address, const NodeNetwork &sender, const NodeNetwork &owner)
{
    return std::ranges::any_of(sender.podRanges, [&](const PodRange &range) {
        return (range.gateway.isEmpty() || owner.sshAddresses.contains(range.gateway))
            && isInRange(address, range.cidr);
    });
}

const NodeNetwork *nodeOfPod(const QString &address, const QVector<NodeNetwork> &nodes)
{
    return findIf(nodes, [&](const NodeNetwork &node) {
        return std::ranges::any_of(node.podRanges, [&](const PodRange &range) {
            return range.isLocal && isInRange(address, range.cidr);
        });
    });
}

bool hasVerifiedTarget(const PlannedTest &test, const QVector<NodeNetwork> &nodes)
{
    const NodeNetwork &sender = *test.sender;
    if (!test.targetPod.address.isEmpty()) {
        return isPodAddress(test.target, sender, *test.receiver);
    }
    if (test.kind == NetworkTest::Kind::ApiService) {
        return test.target == sender.apiService || isInServiceRange(test.target, sender.dnsService)
            || std::ranges::count(nodes, test.target, &NodeNetwork::apiService) > 1;
    }
    if (test.kind == NetworkTest::Kind::Service) {
        // Handwritten endpoints can lead out of the cluster. The sender's own rules decide where packets go.
        const ServicePort used = sender.services.value(test.name, test.service);
        return std::ranges::all_of(used.backends, [&](const QString &backend) {
            const QString address = backend.section(u':', 0, 0);
            const NodeNetwork *owner = nodeOfPod(address, nodes);
            return owner && isPodAddress(address, sender, *owner);
        });
    }
    if (!test.receiver) {
        return test.target == sender.dnsService || sender.resolvers.contains(test.target);
    }
    return test.receiver == &sender || test.receiver->sshAddresses.contains(test.target)
        || sender.value("kubelet-server", test.target) == QString::number(test.port);
}

} // namespace gordian::network
