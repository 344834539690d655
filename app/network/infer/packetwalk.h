// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Follows the request and the reply of one test through the collected state, as the kernel would, and lists
// what is in their way (ADR 28). Private to this module.

#include "network/observe/netns.h"
#include "network/plan/testplan.h"

namespace gordian::network {

using netfilter::addressMatches;
using netfilter::Applies;
using netfilter::appliesIf;
using netfilter::Flow;
using netfilter::numberMatches;

inline std::optional<Basis> observedIf(bool isShown)
{
    return isShown ? std::optional(Basis::Observed) : std::nullopt;
}

inline std::optional<Basis> inferredIf(bool isCertain)
{
    return isCertain ? std::optional(Basis::Inferred) : std::nullopt;
}

struct Obstacle : NetworkDrop {
    bool isMeasured = false; ///< a counter shows it, so it stands even if other packets pass
    bool isInbound = false;
    bool canBeBypassed = false; ///< this test can pass in spite of it, which then does not refute it
    bool isUnfounded = false; ///< the packets may take a route that cannot be read, so it explains nothing

    /// Equal for the tests that meet the same obstacle.
    QString key() const;
};

struct Packet : Flow {
    QString protocol; ///< "tcp", "udp", "icmp" or "arp"
    int size = 0;
    int ttl = 64;
    bool isReply = false; ///< for connection tracking
    const Packet *inner = nullptr; ///< set for a VXLAN packet
    Device tunnel; ///< that encapsulated it
    std::optional<Obstacle> ttlSetBy;

    /// Valid within one namespace.
    struct Local {
        QString in;
        QString out;
        QString bridgePort; ///< on which it arrived
        quint32 mark = 0;
        quint32 unknownMarkBits = 0;
        QMap<quint32, QString> markedBy; ///< rules, by the bits that they set
        std::optional<Obstacle> unmarkedBy; ///< the first rule that cleared a bit
        bool isDnatted = false;
        std::optional<Obstacle> untrackedBy;
        std::optional<Obstacle> natSkippedBy;
    } local;
};

struct Route {
    QString text; ///< empty: none
    QString rule; ///< that selected it, unless it is a default rule
    QString device; ///< empty: the packet is discarded
    QString gateway;
    bool isLocal = false;
    QString verifiedBy; ///< see NetworkDrop; empty unless the kernel's answer holds for this packet
    QStringList undecided; ///< rules and routes that may apply instead
    bool isUnreadable = false; ///< one of those is a route with unknown syntax

    bool isCertain() const { return undecided.isEmpty(); }
    std::optional<Basis> basis() const
    {
        return verifiedBy.isEmpty() ? inferredIf(isCertain()) : Basis::Observed;
    }
    bool isDefault() const { return text.startsWith(u"default"); }
};

/// From one node to another, or out of the cluster.
struct Crossing {
    const Netns *from = nullptr;
    const Netns *to = nullptr;
    Device device; ///< the tunnel, if there is one
    bool isReply = false;
};

struct Walk {
    const Topology &topology;
    const PlannedTest &test;
    int backend = 0; ///< how many random Service rules to pass over

    QVector<Obstacle> obstacles = {};
    QVector<Crossing> crossings = {};
    QVector<std::pair<const Netns *, QString>> devices = {}; ///< that the packets passed
    bool isComplete = false; ///< the packets returned, or left the known nodes
    bool isRandom = false;
    bool meetsFilter = false; ///< a rule drops or may reject the packets, whether or not it counted any

    bool isReply = false;
    int hopsLeft = 32; ///< these end loops in routes and chains
    qsizetype rulesLeft = 50'000;
    QHash<const Netns *, Flow> untranslated = {}; ///< the request, where NAT has changed it
    QHash<const Netns *, quint32> connectionMarks = {}; ///< the bits that are known to be set
    const Netns *arrivedAt = nullptr;
    Packet arrived = {};

    /// `code` is the subject of the facts that the packs read. The obstacle is only a suspect.
    Obstacle describe(const Netns &at, const char *code, const QString &location,
                      const QString &evidence) const;
    Obstacle &add(const Netns &at, const char *code, const QString &location, const QString &evidence);
    /// For a fault that the collected state shows, and that certainly stops the packets.
    Obstacle &addObserved(const Netns &at, const char *code, const QString &location,
                          const QString &evidence);
    /// For one that follows only from the simulated rules.
    Obstacle &addInferred(const Netns &at, const char *code, const QString &location,
                          const QString &evidence);
    /// `holder` has an address that belongs to another node, pod or Service.
    Obstacle &addDuplicate(const Netns &holder, const QString &address);
    /// Whether the tested Service should lead there.
    bool isBackend(const QString &address, int port) const;
    /// Enough to tell the lost packets from stray ones.
    qint64 threshold() const;
};

// packetwalk.cpp: the IP layer
Walk walkTest(const Topology &topology, const PlannedTest &test, int backend);
void sendPacket(Walk &walk, const Netns &at, Packet packet);
void receivePacket(Walk &walk, const Netns &at, const Device &device, Packet packet);

// routelookup.cpp
/// The kernel's own answer if it was collected and holds for this packet; else from the listed rules and
/// routes.
Route lookUpRoute(const Netns &at, const Packet &packet);
/// For a packet from the namespace itself.
Route routeTo(const Netns &at, const QString &target);
/// `policy`: a line of `ip -o xfrm policy`.
Applies policySelects(const QString &policy, const Packet &packet);

// routewalk.cpp
/// False if the packet cannot be followed further.
bool checkRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route);
Obstacle &blameRoute(Walk &walk, const Netns &at, const Packet &packet, const Route &route);
/// A gateway that is none of the nodes, and does not answer ARP or neighbor discovery.
bool isDeadNextHop(const Walk &walk, const Netns &at, const QString &gateway, const QString &device);
/// The route back to the sender, if it is usable and has another device. An unusable one is the fault itself.
std::optional<Route> arrivesOffRoute(Walk &walk, const Netns &at, const Packet &packet, bool usesMark);
void checkReversePath(Walk &walk, const Netns &at, const Packet &packet);
void checkIpsec(Walk &walk, const Netns &at, const Packet &packet, QStringView direction);

// attachment.cpp: the state of links, whatever the packet
bool checkUp(Walk &walk, const Netns &at, const Device &device);
void checkAttachment(Walk &walk, const Netns &pod);

// linkwalk.cpp: veth pairs, bridges and the underlay
void passDevice(Walk &walk, const Netns &at, const Device &device, Packet &packet, bool isInbound);
void transmit(Walk &walk, const Netns &at, const Route &route, Packet packet);

// tunnelwalk.cpp
/// The VXLAN device on which `at` receives from this device of another node.
Device counterpart(const Netns &at, const Device &tunnel);
/// Test packets that the tunnels of all nodes sent, but did not receive; 0 if a counter is missing. This
/// shows a partial loss: each flow has its own outer source port, so an ACL or one bad ECMP link affects only
/// some.
qint64 lostBetweenTunnels(const Topology &topology);
void blameMissingTunnel(Walk &walk, const Netns &at, const Netns &peer, const Route &peerRoute);
void encapsulate(Walk &walk, const Netns &at, const Route &route, const Packet &packet);

// rulewalk.cpp. `family`: "ip" for both versions, "bridge", "netdev" or "arp".
void runHook(Walk &walk, const Netns &at, QStringView family, QStringView hook, Packet &packet);

} // namespace gordian::network
