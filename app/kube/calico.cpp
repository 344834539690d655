// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/relations.h"

#include "core/addressrange.h"
#include "core/json.h"
#include "core/lists.h"
#include "kube/problem.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxNamed = 3;

/// Of an IPv4 range.
qint64 sizeOf(const QString &cidr)
{
    return cidr.contains(u'/') ? qint64(1) << (32 - std::clamp(cidr.section(u'/', 1).toInt(), 0, 32)) : 1;
}

bool beginsIn(const QString &cidr, const QString &range)
{
    return isInRange(cidr.section(u'/', 0, 0), range);
}

QString cidrOf(const Object &object)
{
    return textOf(object.json(), "spec.cidr");
}

/// A selector that is more than a conjunction of simple terms counts as a match.
/// https://docs.tigera.io/calico/latest/reference/resources/networkpolicy#selectors
bool selects(const QString &selector, const Object &node)
{
    static const QRegularExpression term(uR"(^(!?)(?:all\(\)|has\(([^()]+)\)|([^=!()]+)([=!])=(.*))$)"_s);
    static const QRegularExpression decoration(uR"([ "'])"_s);
    const QStringList terms = QString(selector).remove(decoration).split(u"&&"_s);
    return selector.contains(u'|') || selector.contains(u"projectcalico")
        || std::ranges::all_of(terms, [&](const QString &each) {
               const QRegularExpressionMatch match = term.match(each);
               const QString key = match.captured(2) + match.captured(3);
               const bool holds = key.isEmpty()
                   || (node.labels.contains(key)
                       && (match.captured(4).isEmpty() || node.labels.value(key) == match.captured(5)));
               return !match.hasMatch()
                   || holds == ((match.captured(1) == u"!") == (match.captured(4) == u"!"));
           });
}

class Calico {
public:
    explicit Calico(const Store &store) : m_store(store), m_nodes(store.all(u"Node"_s)) { }
    QVector<Relation> relations();

private:
    struct Pool {
        const Object *object = nullptr;
        QString obstacle; ///< why no pod gets an address from it
        qint64 free = 0;
    };

    const Object *only(const QString &kind) const { return m_store.all(kind).value(0); }
    bool hasListed(const QStringList &kinds, const QString &name);
    void addOperator();
    void addTypha();
    void addSettings();
    void addPool(const Object &pool);
    void addBlocks();
    void addAddresses(const Objects &nodes);
    Objects addUnselected();
    void addStrayAddresses();
    void addPeers();

    const Store &m_store;
    Objects m_nodes;
    QVector<Pool> m_pools; ///< IPv4 only
    QVector<Relation> m_found;
};

/// Nothing is concluded from a list that failed.
bool Calico::hasListed(const QStringList &kinds, const QString &name)
{
    if (!std::ranges::all_of(kinds, [&](const QString &kind) { return m_store.completeList(kind); })) {
        return false;
    }
    m_found.append({"calico.listed", {}, name, m_store.completeList(kinds.first())});
    return true;
}

void Calico::addOperator()
{
    for (const Object *each : m_store.all(u"Installation"_s)) {
        m_found.append({"calico.installation", {}, each->ref.name, each, "metadata.name"});
    }
    for (const Object *each : m_store.all(u"TigeraStatus"_s)) {
        for (const Json &condition : listOf(each->json(), "status.conditions")) {
            const QString message = textAt(condition, "message");
            if (textAt(condition, "status") == u"True") {
                m_found.append({"calico.status", each->ref.name, textAt(condition, "type"), each, "status"});
            }
            if (&condition == &conditionOf(each->json(), "Degraded", "True")) {
                m_found.append({"calico.degraded", each->ref.name,
                                textAt(condition, "reason") + u": "_s + message, each, "status", message});
            }
        }
    }
}

void Calico::addTypha()
{
    const Object *typha = only(u"Deployment"_s);
    const Object *service = only(u"Service"_s);
    const Object *settings = only(u"ConfigMap"_s); // the operator has none
    if (typha) {
        const int ready = integerOr(at(typha->json(), "status.readyReplicas"));
        m_found.append({"calico.typha-ready", {}, QString::number(ready), typha, "status"});
        m_found.append(
            {"calico.typha-replicas", {}, textOf(typha->json(), "spec.replicas"), typha, "spec.replicas"});
    }
    const auto add = [&](const QString &mistake, const Object *object, const char *field) {
        m_found.append({"calico.typha-service", {}, mistake, object, field});
    };
    const QString named = settings ? textOf(settings->json(), "data.typha_service_name") : QString();
    if (service && !QStringList{QString(), u"none"_s, u"calico-typha"_s}.contains(named)) {
        add(u"is not the one that calico-config names in typha_service_name"_s, settings, "data");
    }
    if (settings ? named != u"calico-typha" : !typha) {
        return;
    }
    m_found.append({"calico.typha-used",
                    {},
                    u"true"_s,
                    settings ? settings : typha,
                    settings ? "data" : "metadata.name"});
    if (!service) {
        add(u"does not exist"_s, m_store.completeList(u"Service"_s), "");
    } else if (const Json &selector = at(service->json(), "spec.selector"); typha
               && !Selector::ofMap(selector).matches(
                   labelsOf(at(typha->json(), "spec.template.metadata.labels")))) {
        add(u"has selector %1, which matches no Typha pod"_s.arg(selectorText(labelsOf(selector))), service,
            "spec.selector");
    } else if (std::ranges::none_of(listOf(service->json(), "spec.ports"), [](const Json &each) {
                   return textAt(each, "name") == u"calico-typha";
               })) {
        add(u"has no port named calico-typha"_s, service, "spec.ports");
    }
}

void Calico::addSettings()
{
    for (const QString &kind : {u"BGPConfiguration"_s, u"FelixConfiguration"_s, u"ClusterInformation"_s}) {
        if (const Object *each = m_store.find({kind, {}, u"default"_s})) {
            for (const auto &[key, value] : jsonMembers(valueAt(each->json(), "spec"))) {
                m_found.append({"calico.setting", QString::fromStdString(key),
                                QString::fromUtf8(compactJson(value)), each});
            }
        }
    }
}

/// https://docs.tigera.io/calico/latest/reference/resources/ippool
void Calico::addPool(const Object &pool)
{
    const Json &spec = valueAt(pool.json(), "spec");
    const QString cidr = cidrOf(pool);
    if (!isTrueAt(spec, "disabled")) {
        QString encapsulation = u"unencapsulated"_s;
        for (const char *key : {"ipipMode", "vxlanMode"}) {
            const QString mode = textAt(spec, key);
            encapsulation =
                mode.isEmpty() || mode == u"Never" ? encapsulation : u"%1=%2"_s.arg(QLatin1String(key), mode);
        }
        m_found.append({"calico.pool-cidr", pool.ref.name, cidr, &pool});
        m_found.append({"calico.encapsulation", pool.ref.name, encapsulation, &pool});
        if (!cidr.contains(u':')) {
            m_found.append({"calico.nat-outgoing", pool.ref.name,
                            isTrueAt(spec, "natOutgoing") ? u"true"_s : u"false"_s, &pool});
            m_found.append({"network.cluster-range", {}, cidr, &pool});
        }
    }
    const QStringList uses = textsAt(spec, "allowedUses");
    QString obstacle = isTrueAt(spec, "disabled")        ? u"is disabled"_s
        : textAt(spec, "assignmentMode") == u"Manual"    ? u"has assignmentMode Manual"_s
        : !uses.isEmpty() && !uses.contains(u"Workload") ? QString(u"has allowedUses "_s + uses.join(u','))
                                                         : QString();
    for (const Object *reservation : m_store.all(u"IPReservation"_s)) {
        for (const QString &reserved : textsAt(valueAt(reservation->json(), "spec"), "reservedCIDRs")) {
            const bool coversIt = sizeOf(reserved) >= sizeOf(cidr) && beginsIn(cidr, reserved);
            obstacle =
                coversIt ? QString(u"is reserved by IPReservation "_s + reservation->ref.name) : obstacle;
        }
    }
    if (!cidr.contains(u':')) {
        m_pools.append({&pool, obstacle, sizeOf(cidr)});
    }
}

void Calico::addBlocks()
{
    qsizetype orphans = 0;
    for (const Object *block : m_store.all(u"IPAMBlock"_s)) {
        const QString cidr = cidrOf(*block);
        const auto pool = std::ranges::find_if(
            m_pools, [&](const Pool &each) { return beginsIn(cidr, cidrOf(*each.object)); });
        const auto isOfPod = [](const Json &each) { return valueAt(each, "secondary").contains("pod"); };
        if (pool != m_pools.end()) {
            pool->free -= sizeOf(cidr) - std::ssize(listOf(block->json(), "spec.unallocated"));
        } else if (!cidr.contains(u':')
                   && std::ranges::any_of(listOf(block->json(), "spec.attributes"), isOfPod)
                   && ++orphans <= kMaxNamed) {
            m_found.append({"calico.orphan-block", {}, cidr, block, "spec.cidr"});
        }
    }
}

/// One fact for all the nodes that have no pool, and one for those whose pools are full.
void Calico::addAddresses(const Objects &nodes)
{
    std::array<Relation, 2> lacking{Relation{"calico.no-pool", {}, {}}, Relation{"calico.full-pool", {}, {}}};
    std::array<QStringList, 2> names;
    for (const Object *node : nodes) {
        QStringList obstacles;
        const Pool *roomiest = nullptr;
        for (const Pool &pool : std::as_const(m_pools)) {
            const QString selector = textOf(pool.object->json(), "spec.nodeSelector");
            if (!pool.obstacle.isEmpty() || !selects(selector, *node)) {
                obstacles << u"IPPool %1 %2"_s.arg(
                    pool.object->ref.name,
                    pool.obstacle.isEmpty() ? QString(u"has nodeSelector "_s + selector) : pool.obstacle);
            } else if (!roomiest || pool.free > roomiest->free) {
                roomiest = &pool;
            }
        }
        if (roomiest && roomiest->free > 0) {
            continue;
        }
        Relation &fact = lacking.at(roomiest ? 1 : 0);
        fact.object = roomiest  ? roomiest->object
            : m_pools.isEmpty() ? m_store.completeList(u"IPPool"_s)
                                : m_pools.first().object;
        fact.value = roomiest     ? u"%1 (%2)"_s.arg(fact.object->ref.name, cidrOf(*fact.object))
            : obstacles.isEmpty() ? u"no IPv4 IPPool exists"_s
                                  : obstacles.join(u"; ");
        QStringList &named = names.at(roomiest ? 1 : 0) << node->ref.name;
        fact.subject =
            named.mid(0, kMaxNamed).join(u',') + (named.size() > kMaxNamed ? u",..."_s : QString());
    }
    std::ranges::copy_if(lacking, std::back_inserter(m_found),
                         [](const Relation &each) { return each.object; });
}

/// If the controller has all the pods that it wants, a selector, an affinity rule or a taint excludes the
/// nodes that have none. Returns the others.
Objects Calico::addUnselected()
{
    const Object *agents = only(u"DaemonSet"_s);
    // The status of the DaemonSet is current only while the controller manager renews its Lease.
    const Object *lease = only(u"Lease"_s);
    Objects served = m_nodes;
    served.removeIf([&](const Object *node) {
        return std::ranges::all_of(m_store.podsOn(node->ref.name), &Object::isTerminating);
    });
    if (!agents || !m_store.completeList(u"Pod"_s)
        || (lease && !m_store.isWithin(textOf(lease->json(), "spec.renewTime"), kRetrySeconds))
        || served.size() < integerOr(at(agents->json(), "status.desiredNumberScheduled"))) {
        return m_nodes;
    }
    for (const Object *node : std::as_const(m_nodes)) {
        if (!served.contains(node)) {
            m_found.append({"calico.unselected", node->ref.name, node->ref.name, agents, "status"});
        }
    }
    return served;
}

/// A second network for pod traffic is intended if other nodes are on it too, or if no node uses its
/// InternalIP.
void Calico::addStrayAddresses()
{
    const auto chosenBy = [](const Object *node) {
        return textAt(at(node->json(), "metadata.annotations"), "projectcalico.org/IPv4Address");
    };
    const auto isOrdinary = [&](const Object *node) {
        return std::ranges::any_of(listOf(node->json(), "status.addresses"), [&](const Json &each) {
            return beginsIn(chosenBy(node), textAt(each, "address"));
        });
    };
    const QStringList chosen = mapped(m_nodes, chosenBy);
    const bool hasOrdinary = std::ranges::any_of(m_nodes, isOrdinary);
    for (const Object *node : std::as_const(m_nodes)) {
        const QString own = chosenBy(node);
        const QString address = own.section(u'/', 0, 0);
        if (!own.isEmpty() && (hasOrdinary || chosen.count(own) > 1) && !isOrdinary(node)
            && compactJson(at(node->json(), "status.addresses")).contains('.')
            && std::ranges::none_of(
                chosen, [&](const QString &each) { return each != own && beginsIn(each, own); })) {
            m_found.append({"calico.stray-address", address, address, node, "metadata.annotations"});
        }
    }
}

void Calico::addPeers()
{
    const Object *settings = m_store.find({u"BGPConfiguration"_s, {}, u"default"_s});
    if (!settings || at(settings->json(), "spec.nodeToNodeMeshEnabled") != false || m_nodes.size() < 2) {
        return;
    }
    Relation fact{"calico.no-peers", {}, u"no BGPPeer exists"_s, settings};
    for (const Object *peer : m_store.all(u"BGPPeer"_s)) {
        const QStringList selectors{textOf(peer->json(), "spec.nodeSelector"),
                                    textOf(peer->json(), "spec.peerSelector")};
        const auto unmatched = std::ranges::find_if(selectors, [&](const QString &selector) {
            return std::ranges::none_of(m_nodes,
                                        [&](const Object *node) { return selects(selector, *node); });
        });
        if (unmatched == selectors.cend()) {
            return;
        }
        fact.value = u"the selector %1 of BGPPeer %2 matches no node"_s.arg(*unmatched, peer->ref.name);
        fact.object = peer;
    }
    m_found.append(fact);
}

QVector<Relation> Calico::relations()
{
    const Object *agents = only(u"DaemonSet"_s);
    if (agents) {
        const int ready = integerOr(at(agents->json(), "status.numberReady"));
        m_found.append({"calico.agents-ready", {}, QString::number(ready), agents, "status"});
    }
    // The operator's resources can remain after a change to the manifests, which install into kube-system.
    if (!(agents && agents->ref.space == u"kube-system")
        && hasListed({u"Installation"_s, u"TigeraStatus"_s}, u"operator"_s)) {
        addOperator();
    }
    if (hasListed({u"DaemonSet"_s, u"Deployment"_s, u"Service"_s, u"ConfigMap"_s}, u"workloads"_s)) {
        addTypha();
    }
    if (hasListed({u"IPPool"_s, u"IPAMBlock"_s, u"BGPPeer"_s, u"Node"_s}, u"resources"_s)) {
        m_nodes.removeIf(
            [](const Object *node) { return node->labels.value(u"kubernetes.io/os"_s) == u"windows"; });
        for (const Object *pool : m_store.all(u"IPPool"_s)) {
            addPool(*pool);
        }
        addSettings();
        addBlocks();
        const Objects served = addUnselected();
        // Without blocks, another IPAM plugin is in use.
        const auto isIpv4 = [](const Object *block) { return !cidrOf(*block).contains(u':'); };
        addAddresses(std::ranges::any_of(m_store.all(u"IPAMBlock"_s), isIpv4) ? served : Objects());
        addStrayAddresses();
        addPeers();
    }
    return m_found;
}

} // namespace

QVector<Relation> calicoRelations(const Store &store)
{
    return Calico(store).relations();
}

} // namespace gordian::kube
