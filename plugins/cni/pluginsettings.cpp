// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The rules follow https://www.cni.dev/plugins/current/

#include "cni/pluginsettings.h"

#include "core/json.h"

#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace gordian {

namespace {

constexpr int kAddressBits = 32;

struct Prefix {
    quint32 address = 0;
    int length = -1; ///< negative for a plain address

    quint32 mask() const { return length <= 0 ? 0 : ~quint32(0) << (kAddressBits - length); }
    bool contains(const Prefix &other) const { return ((address ^ other.address) & mask()) == 0; }
};

std::optional<Prefix> prefixOf(const QString &text)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})(?:/([12]?\d|3[0-2]))?$)"));
    const QRegularExpressionMatch match = form.match(text);
    Prefix prefix{0, match.captured(5).isEmpty() ? -1 : match.captured(5).toInt()};
    for (int i = 1; i <= 4; ++i) {
        if (!match.hasMatch() || match.captured(i).toUInt() > 255) {
            return std::nullopt;
        }
        prefix.address = prefix.address << 8U | match.captured(i).toUInt();
    }
    return prefix;
}

/// IPv6 is not judged.
bool isIpv4Setting(const QString &text)
{
    return !text.isEmpty() && !text.contains(u':');
}

class Validator {
public:
    void checkNetwork(const Json &network);
    QString problem() const { return m_problem; }

private:
    void rejectIf(bool isWrong, const Json &object, const char *key, const QString &why);
    void checkTypes(const Json &object);
    void checkBridge(const Json &plugin);
    void checkRange(const Json &range);
    void checkAddresses(const Json &ipam);

    QString m_problem;
    QVector<Prefix> m_subnets;
};

void Validator::rejectIf(bool isWrong, const Json &object, const char *key, const QString &why)
{
    if (isWrong && m_problem.isEmpty()) {
        const QString value = QString::fromUtf8(compactJson(valueAt(object, key)).left(80));
        m_problem = QStringLiteral("\"%1\": %2 %3").arg(QLatin1String(key), value, why);
    }
}

void Validator::checkTypes(const Json &object)
{
    for (const char *key :
         {"isGateway", "isDefaultGateway", "ipMasq", "hairpinMode", "promiscMode", "forceAddress"}) {
        const Json &value = valueAt(object, key);
        rejectIf(!value.is_null() && !value.is_boolean(), object, key, QStringLiteral("must be a boolean"));
    }
    for (const char *key : {"mtu", "vlan"}) {
        const Json &value = valueAt(object, key);
        rejectIf(!value.is_null() && !value.is_number(), object, key, QStringLiteral("must be a number"));
    }
}

void Validator::checkBridge(const Json &plugin)
{
    constexpr int kMaxInterfaceName = 15;
    constexpr int kMinMtu = 68;
    constexpr int kMaxMtu = 65535;
    constexpr int kMaxVlan = 4094;
    checkTypes(plugin);
    const int mtu = integerAt(plugin, "mtu");
    rejectIf(mtu > 0 && (mtu < kMinMtu || mtu > kMaxMtu), plugin, "mtu", QStringLiteral("is out of range"));
    rejectIf(integerAt(plugin, "vlan") > kMaxVlan, plugin, "vlan", QStringLiteral("is out of range"));
    rejectIf(textAt(plugin, "bridge").size() > kMaxInterfaceName, plugin, "bridge",
             QStringLiteral("is too long for an interface name"));
    rejectIf(isTrueAt(plugin, "hairpinMode") && isTrueAt(plugin, "promiscMode"), plugin, "promiscMode",
             QStringLiteral("conflicts with \"hairpinMode\""));
}

void Validator::checkRange(const Json &range)
{
    if (!isIpv4Setting(textAt(range, "subnet"))) {
        return;
    }
    const Prefix subnet = prefixOf(textAt(range, "subnet")).value_or(Prefix());
    rejectIf(subnet.length < 0, range, "subnet", QStringLiteral("is not a CIDR"));
    rejectIf(subnet.length > kAddressBits - 2, range, "subnet", QStringLiteral("is too small"));
    rejectIf((subnet.address & ~subnet.mask()) != 0, range, "subnet", QStringLiteral("has host bits set"));
    for (const char *key : {"rangeStart", "rangeEnd"}) {
        const QString value = textAt(range, key);
        const auto address = prefixOf(value);
        rejectIf(isIpv4Setting(value) && !(address && subnet.contains(*address)), range, key,
                 QStringLiteral("is outside subnet ") + textAt(range, "subnet"));
    }
    m_subnets.append(subnet);
}

void Validator::checkAddresses(const Json &ipam)
{
    const Json *lastRange = &ipam;
    for (const Json &set : itemsAt(ipam, "ranges")) {
        rejectIf(!set.is_array(), ipam, "ranges", QStringLiteral("must be a list of lists"));
    }
    checkRange(ipam);
    for (const Json &set : itemsAt(ipam, "ranges")) {
        for (const Json &range : jsonItems(set)) {
            checkRange(range);
            lastRange = &range;
        }
    }
    const auto checkNextHop = [&](const Json &object, const char *key) {
        const Prefix hop = prefixOf(textAt(object, key)).value_or(Prefix());
        rejectIf(
            hop.address != 0 && !m_subnets.isEmpty()
                && std::ranges::none_of(m_subnets, [&](const Prefix &each) { return each.contains(hop); }),
            object, key, QStringLiteral("is a gateway outside the pod subnet"));
    };
    for (const Json &route : itemsAt(ipam, "routes")) {
        const Prefix destination = prefixOf(textAt(route, "dst")).value_or(Prefix());
        rejectIf(isIpv4Setting(textAt(route, "dst")) && destination.length < 0, route, "dst",
                 QStringLiteral("in \"routes\" is not a CIDR"));
        if (valueAt(route, "scope").is_number() || textAt(route, "gw") == u"0.0.0.0") {
            m_subnets.append(destination); // on the link, so later routes can use it
        } else if (valueAt(route, "gw").is_string()) {
            checkNextHop(route, "gw");
        } else if (destination.length >= 0) {
            checkNextHop(*lastRange, "gateway");
        }
    }
}

void Validator::checkNetwork(const Json &network)
{
    static const QRegularExpression name(QStringLiteral(R"(^[a-zA-Z0-9][\w.-]*$)"));
    static const QRegularExpression chained(QStringLiteral("^(?:portmap|bandwidth|tuning|firewall)$"));
    const auto isChained = [](const Json &plugin) { return textAt(plugin, "type").contains(chained); };
    const Json::array_t plugins =
        valueAt(network, "plugins").is_array() ? itemsAt(network, "plugins") : Json::array_t(1, network);
    if (plugins.empty()) {
        return;
    }
    const Json &main = plugins.front();
    rejectIf(isChained(main), main, "type", QStringLiteral("is a chained plugin and cannot be first"));
    if (textAt(main, "type") != u"bridge") {
        return;
    }
    rejectIf(!textAt(network, "name").contains(name), network, "name",
             QStringLiteral("has invalid characters for a network name"));
    checkBridge(main);
    if (const Json &ipam = valueAt(main, "ipam"); textAt(ipam, "type") == u"host-local") {
        checkAddresses(ipam);
        // An unknown plugin later in the chain may add routes.
        rejectIf(!m_subnets.isEmpty() && itemsAt(ipam, "routes").empty()
                     && !isTrueAt(main, "isDefaultGateway")
                     && std::all_of(plugins.begin() + 1, plugins.end(), isChained),
                 ipam, "routes", QStringLiteral("leaves pods without a default route"));
    }
}

} // namespace

QString unusableCniSetting(const Json &config)
{
    Validator validator;
    validator.checkNetwork(config);
    return validator.problem();
}

} // namespace gordian
