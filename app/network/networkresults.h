// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The results of the active network tests, computed only from the artifacts of a case. Plain values, any
// thread. Every string except the node IDs comes from a node and is untrusted.

#include "core/case.h"

#include <QStringList>

#include <optional>

namespace gordian {

/// One step on the way from a pod to a pod.
struct NetworkHop {
    enum class Kind { Pod, Veth, Route, Tunnel, Interface, Underlay, Firewall };
    enum class State { Passed, Dropped, NotReached, Unknown };

    Kind kind = Kind::Pod;
    State state = State::Unknown;
    QString node; ///< empty for the underlay
    QString name; ///< "vxlan.calico", "eth0"; may be empty
    QString detail; ///< "10.244.4.17", "VNI 4096", "UDP 4789"; may be empty
    std::optional<qint64> packets; ///< how much its counter grew while the test was repeated
};

/// Where and why the packets of a test were lost.
struct NetworkDrop {
    enum class Kind {
        Firewall, ///< a rule or chain policy counted them
        Policy, ///< a NetworkPolicy rule counted them; not a fault
        NoRoute,
        Forwarding, ///< forwarding is off on an interface
        ReversePath, ///< rp_filter
        TunnelPeer, ///< the neighbor or FDB entry for the other node is missing or stale
        TunnelMismatch, ///< the nodes use different VXLAN ports or VNIs
        Mtu, ///< only full-size packets are lost
        InTransit, ///< left one node and never reached the other's tunnel; nothing shows why
        Setting, ///< anything else; the packs explain each `code`
    };
    struct Counter {
        qint64 before = 0;
        qint64 after = 0;
        qint64 idle = 0; ///< growth in an interval without test packets
    };

    Kind kind = Kind::InTransit;
    QString node; ///< the sender for InTransit and Mtu
    QString location; ///< "nftables inet filter input", "iptables filter INPUT", or an interface
    QString evidence; ///< the rule, route or setting; may be empty
    std::optional<Counter> counter;
    bool reply = false; ///< the request arrived, and the reply was lost
    QString code = {}; ///< "link-down", "ipsec"; for the other kinds, their networkCode()
    NetworkHop::Kind hop = NetworkHop::Kind::Underlay;
    std::optional<Basis> basis = {}; ///< nullopt: it is on the path, but may not be the reason
    QString packet = {}; ///< that a firewall dropped: "TCP 6443", "VXLAN UDP 4789"; may be empty
    QString verifiedBy = {}; ///< how the line with the kernel's route lookup begins; empty: none holds
    int pid = 0; ///< of a process in the pod where it is; 0: on the node itself
    bool isQuotation = false; ///< a node printed `evidence`; otherwise Gordian composed it
    QVector<SourceRef> sources = {}; ///< the lines of the node's output that show it

    bool isSuspect() const { return !basis; }
};

struct NetworkTest {
    enum class Kind {
        NodeToNode,
        PodToNode, ///< its own node
        PodToPod,
        FullSize, ///< pod to pod, at the pod's MTU with DF set
        ApiServer, ///< pod to an endpoint
        ApiService,
        DnsPod, ///< a cluster name, at one DNS pod
        DnsService,
        DnsUpstream, ///< from the node, at its configured resolver
        Tunnel, ///< between the tunnel addresses of two nodes, which no NetworkPolicy covers
        Webhook, ///< from an API server's node to the pod of a failing webhook
        Service, ///< pod to the cluster IP of an application
        ServiceName, ///< its name must resolve to that address
    };
    /// In ascending order of severity. Denied: by a NetworkPolicy, which is not a fault.
    enum class Outcome { NotChecked, Passed, Denied, Failed };
    enum class Reason {
        None,
        // NotChecked:
        NoPod, ///< one end has no pod on the pod network (on the same node: no second pod)
        NoAddress, ///< the target's address is not known
        MissingTool, ///< `detail` names it
        NotPermitted, ///< needs root
        NotCollected, ///< the node returned no result
        Unverified, ///< only the target itself claims that its address is in the cluster
        NotRunning, ///< the target's process
        NoUpstream, ///< nothing shows that external names resolve at this site
        PossiblePolicy, ///< lost where a NetworkPolicy leaves no counter to read
        LowerPathMtu, ///< the sender has learned one, and no link on the nodes is too small
        Restricted, ///< not sent: an application may be closed to the tested pod by a NetworkPolicy
        Changed, ///< the Service or its endpoints, during the tests
        PathFailed, ///< an application did not respond, but a path that it may depend on fails too
        PingsBlocked, ///< TCP passes between the same pods, and nothing on the path stops UDP
        // Passed:
        Overridden, ///< a Service name leads to the address in `detail`, which accepts connections
        // Failed, Denied:
        Timeout,
        Unreachable, ///< an ICMP error, or no route
        Refused, ///< NotChecked if an application refuses: that says nothing about the network
        BadAnswer, ///< `detail` has the DNS response code, or the wrong and the expected address
    };

    Kind kind = Kind::PodToPod;
    QString from; ///< node ID
    QString to; ///< node ID; empty for a Service, a resolver or a node outside the case
    QString source; ///< address; empty if sent from the node itself
    QString target; ///< address, IPv4 or IPv6
    int port = 0;
    QString protocol; ///< "tcp", "udp", "icmp"
    Outcome outcome = Outcome::NotChecked;
    Reason reason = Reason::None;
    QString detail; ///< if Denied: the policies
    QString name; ///< of the webhook, or NAMESPACE/NAME of the Service; may be empty
    std::optional<qint64> microseconds; ///< round trip
    int resent = 0; ///< packets sent between the counter readings; 0: not repeated
    QVector<NetworkHop> path; ///< PodToPod and FullSize only
    std::optional<NetworkDrop> drop; ///< not set if the drop was not located
};

struct NetworkResults {
    QStringList nodes; ///< IDs, in the order of the case
    QVector<NetworkTest> tests; ///< empty: the tests were not run
    QDateTime testedAt; ///< UTC
    qint64 milliseconds = 0;

    /// A cell of the matrix: the worst PodToPod or FullSize test. Null if the pair was not selected.
    const NetworkTest *between(const QString &from, const QString &to) const;
    int count(NetworkTest::Outcome outcome) const;
};

NetworkResults networkResults(const Case &investigated);

/// Stable names for JSON and facts, such as "pod-to-pod" and "not-checked".
QString networkCode(NetworkTest::Kind kind);
QString networkCode(NetworkTest::Outcome outcome);
QString networkCode(NetworkTest::Reason reason);
QString networkCode(NetworkDrop::Kind kind);
QString networkCode(NetworkHop::Kind kind);
QString networkCode(NetworkHop::State state);

} // namespace gordian
