// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The parsed output of one node's network test probes. Private to this module.

#include "core/case.h"
#include "netfilter/rulematch.h"
#include "network/networkresults.h"

#include <QMap>

namespace gordian::network {

using netfilter::isIpv6;
using netfilter::rangeCovers;

inline constexpr QLatin1String EndpointsProbe("connectivity.endpoints");
inline constexpr QLatin1String TestsProbe("connectivity.tests");
inline constexpr QLatin1String SuspectsProbe("connectivity.suspects");
inline constexpr QLatin1String BeforeProbe("connectivity.counters-before");
inline constexpr QLatin1String ResendProbe("connectivity.resend");
inline constexpr QLatin1String AfterProbe("connectivity.counters-after");
inline constexpr QLatin1String RecheckProbe("connectivity.recheck");
inline constexpr QLatin1String StateProbe("connectivity.state");

struct Pod {
    QString address; ///< empty: no pod
    int pid = 0;
    int hostLink = 0; ///< interface index of its veth on the node
    int mtu = 0;
    bool servesDns = false;
};

struct Webhook {
    QString name;
    QString address;
    int port = 0;
};

/// An application's web port, as the rules of kube-proxy on one node have it.
struct ServicePort {
    QString name; ///< NAMESPACE/NAME
    QString address;
    int port = 0;
    QStringList backends; ///< ADDRESS:PORT

    bool operator==(const ServicePort &) const = default;
};

struct PodRange {
    QString cidr;
    QString gateway; ///< if set, a plain route: it leads to pods only if the gateway is their node
    bool isLocal = false;
};

struct Link {
    QString name;
    int index = 0;
    int mtu = 0;
    QString mac;
    QString vni; ///< empty: not a VXLAN device with its own peers
    QString port;
    QString parent;
};

struct NodeNetwork {
    QString id;
    QString name;
    NetworkTest::Reason unavailable = NetworkTest::Reason::None;

    // Validated, because they become arguments on other nodes.
    QVector<Pod> pods; ///< workloads first
    QVector<Pod> routedPods; ///< every pod that has a host route; only its address is known
    QStringList nodeAddresses;
    QStringList resolvers;
    QString api;
    int apiPort = 0;
    bool isApiDown = false;
    QString apiService;
    QString dnsService;
    QString dnsName;
    QMap<QString, ServicePort> services; ///< by name

    QVector<Pod> tunnelEnds;
    QVector<Webhook> failingWebhooks;
    QVector<PodRange> podRanges;
    QStringList sshAddresses; ///< where the workstation reached it, which the node does not choose

    QVector<Link> links;
    QMap<QString, QString> state; ///< "route ADDRESS", "fdb LINK MAC", ... to the rest of that line
    QMap<QString, QStringList> answers; ///< by test key
    bool hasAllAnswers = false; ///< the first round of tests ran to its end
    QMap<QString, QStringList> resendAnswers;
    QMap<QString, NetworkDrop::Counter> counters; ///< empty unless all three readings are complete
    QByteArray dump; ///< for Topology; empty unless a test has failed

    QString value(const char *kind, const QString &key) const;
    Link linkTo(const QString &address) const;
    Link vethOf(const Pod &pod) const;
    /// Growth of a counter during the resend that background traffic does not explain.
    qint64 excess(const QString &counter) const;
};

/// Empty if the tests were not run.
QVector<NodeNetwork> readNodes(const Case &investigated);
/// `kind`: "netfilter", "opaque", "unreadable", or "active" if it has policies. False for null.
bool hasPolicyEngine(const NodeNetwork *node, const char *kind);
/// "SOURCE,TARGET,PROTOCOL NUMBER,PORT": how the kernel is asked for the route of a flow.
QString flowKey(const QString &source, const QString &target, const QString &protocol, int port);
QString wordAfter(const QString &text, const char *word);

} // namespace gordian::network
