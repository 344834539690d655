// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/networktexts.h"

namespace gordian {

const char *testReasonText(NetworkTest::Reason reason)
{
    using enum NetworkTest::Reason;
    switch (reason) {
    case None:
        break;
    case NoPod:
        return QT_TRANSLATE_NOOP("report", "No pod to test with");
    case NoAddress:
        return QT_TRANSLATE_NOOP("report", "Target address is unknown");
    case MissingTool:
        return QT_TRANSLATE_NOOP("report", "A required tool is missing");
    case NotPermitted:
        return QT_TRANSLATE_NOOP("report", "Requires root");
    case NotCollected:
        return QT_TRANSLATE_NOOP("report", "The node returned no result");
    case Unverified:
        return QT_TRANSLATE_NOOP("report", "Not verified as a cluster address");
    case NotRunning:
        return QT_TRANSLATE_NOOP("report", "The target is not running");
    case NoUpstream:
        return QT_TRANSLATE_NOOP("report", "No external DNS; normal if air-gapped");
    case PossiblePolicy:
        return QT_TRANSLATE_NOOP("report", "No reply; a NetworkPolicy may deny it");
    case LowerPathMtu:
        return QT_TRANSLATE_NOOP("report", "The pod has learned a lower path MTU");
    case Restricted:
        return QT_TRANSLATE_NOOP("report", "Skipped where NetworkPolicies are enforced");
    case Changed:
        return QT_TRANSLATE_NOOP("report", "The Service changed during the tests");
    case PathFailed:
        return QT_TRANSLATE_NOOP("report", "Inconclusive while other tests fail");
    case PingsBlocked:
        return QT_TRANSLATE_NOOP("report", "Pings are blocked, but connections work");
    case Overridden:
        return QT_TRANSLATE_NOOP("report", "The name is overridden with a working address");
    case Timeout:
        return QT_TRANSLATE_NOOP("report", "Timeout");
    case Unreachable:
        return QT_TRANSLATE_NOOP("report", "Unreachable");
    case Refused:
        return QT_TRANSLATE_NOOP("report", "Refused");
    case BadAnswer:
        return QT_TRANSLATE_NOOP("report", "DNS error");
    }
    return QT_TRANSLATE_NOOP("report", "No result");
}

const char *hopKindText(NetworkHop::Kind kind)
{
    using enum NetworkHop::Kind;
    switch (kind) {
    case Pod:
        return QT_TRANSLATE_NOOP("report", "Pod");
    case Veth:
        return "veth";
    case Route:
        return QT_TRANSLATE_NOOP("report", "Host route");
    case Tunnel:
        return QT_TRANSLATE_NOOP("report", "Tunnel");
    case Interface:
        return QT_TRANSLATE_NOOP("report", "Interface");
    case Underlay:
        return QT_TRANSLATE_NOOP("report", "Underlay");
    case Firewall:
        return QT_TRANSLATE_NOOP("report", "Firewall");
    }
    return "";
}

const char *dropKindText(NetworkDrop::Kind kind)
{
    using enum NetworkDrop::Kind;
    switch (kind) {
    case Firewall:
        return QT_TRANSLATE_NOOP("report", "The firewall on %1 drops the packets.");
    case Policy:
        return QT_TRANSLATE_NOOP("report",
                                 "A NetworkPolicy denies the packets on %1. This is not a network fault.");
    case NoRoute:
        return QT_TRANSLATE_NOOP("report", "%1 has no route for the packets.");
    case Forwarding:
        return QT_TRANSLATE_NOOP("report", "IP forwarding is off on %1.");
    case ReversePath:
        return QT_TRANSLATE_NOOP("report", "Reverse path filtering on %1 drops the packets.");
    case TunnelPeer:
        return QT_TRANSLATE_NOOP("report",
                                 "The neighbor or FDB entry for the other node is missing or stale on %1.");
    case TunnelMismatch:
        return QT_TRANSLATE_NOOP("report", "%1 and the other node use different VXLAN ports or VNIs.");
    case Mtu:
        return QT_TRANSLATE_NOOP("report", "Only full-size packets from %1 are lost.");
    case Setting:
        return QT_TRANSLATE_NOOP("report", "A setting on %1 stops the packets.");
    case InTransit:
        return QT_TRANSLATE_NOOP("report", "The packets left %1 and were not seen on the other node.");
    }
    return "";
}

} // namespace gordian
