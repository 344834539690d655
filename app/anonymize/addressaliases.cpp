// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "anonymize/addressaliases.h"

#include "core/inet.h"

#include <QMessageAuthenticationCode>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kIpv4Bytes = 4;
constexpr qsizetype kIpv6Bytes = 16;
constexpr int kInterfaceBit = 64; ///< IPv6: later bits may be derived from a MAC address

// Special ranges that identify no host.
const char *const kUnchangedRanges[] = {"0.0.0.0/8",   "127.0.0.0/8", "169.254.0.0/16",
                                        "224.0.0.0/3", "::/16",       "ff00::/8"};
// Aliases stay within these ranges: private ranges; defaults of distributions, network plugins and
// hypervisors, which packs use to detect causes; public resolvers.
const char *const kKeptRanges[] = {
    "10.0.0.0/8",   "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10",    "10.96.0.0/24",  "10.244.0.0/16",
    "10.42.0.0/16", "10.43.0.0/24",  "10.233.0.0/24",  "10.152.183.0/24",  "10.88.0.0/24",  "10.85.0.0/24",
    "10.32.0.0/24", "10.4.0.0/24",   "10.0.2.0/24",    "192.168.122.0/24", "172.17.0.0/24", "8.8.8.0/24",
    "8.8.4.0/24",   "1.1.1.0/24",    "9.9.9.0/24",     "2000::/12",        "fd00::/8",      "fe80::/64"};

/// Empty if invalid.
QByteArray addressBytes(const QString &range)
{
    const QByteArray text = range.section(u'/', 0, 0).toLatin1();
    QByteArray bytes(text.contains(':') ? kIpv6Bytes : kIpv4Bytes, 0);
    return inet_pton(text.contains(':') ? AF_INET6 : AF_INET, text.constData(), bytes.data()) == 1
        ? bytes
        : QByteArray();
}

QString addressText(const QByteArray &bytes)
{
    char text[INET6_ADDRSTRLEN] = {};
    inet_ntop(bytes.size() == kIpv4Bytes ? AF_INET : AF_INET6, bytes.constData(), text, sizeof text);
    return QLatin1String(text);
}

int prefixLength(const QString &range)
{
    return range.section(u'/', 1).toInt();
}

QByteArray leadingBits(QByteArray address, int count)
{
    for (qsizetype at = 0; at < address.size(); ++at) {
        address[at] = char(address.at(at) & (0xff00 >> std::clamp(count - int(at) * 8, 0, 8)));
    }
    return address;
}

int bitsReplacedIn(const QByteArray &address)
{
    return address.size() == kIpv4Bytes ? 24 : 120;
}

} // namespace

QByteArray keyedHash(const QByteArray &secret, const QByteArray &text)
{
    return QMessageAuthenticationCode::hash(text, secret, QCryptographicHash::Sha256);
}

AddressAliases::AddressAliases(QByteArray secret) : m_secret(std::move(secret))
{
    for (const char *range : kUnchangedRanges) {
        m_pins.append({addressBytes(QLatin1String(range)), 0, prefixLength(QLatin1String(range))});
    }
    for (const char *range : kKeptRanges) {
        m_pins.append({addressBytes(QLatin1String(range)), 0, prefixLength(QLatin1String(range))});
    }
}

void AddressAliases::preservePrefix(const QString &range)
{
    if (const QByteArray start = addressBytes(range); !start.isEmpty() && prefixLength(range) > 0) {
        m_pins.append({start, prefixLength(range), bitsReplacedIn(start)});
    }
}

bool AddressAliases::isPinned(const QByteArray &address, int bit) const
{
    const QByteArray before = leadingBits(address, bit);
    if (bit >= kInterfaceBit && before == leadingBits(address, kInterfaceBit)) {
        return true; // "::1" stays short
    }
    return std::ranges::any_of(m_pins, [&](const Pin &pin) {
        return bit >= pin.from && bit < pin.to && leadingBits(pin.address, bit) == before;
    });
}

/// Whether a bit flips depends only on the preceding bits, which preserves prefixes and avoids collisions.
/// The first eligible bit always flips, so no address survives by chance.
QByteArray AddressAliases::permuted(const QByteArray &address) const
{
    QByteArray result = address;
    for (int bit = 0; bit < bitsReplacedIn(address); ++bit) {
        if (!isPinned(address, bit)
            && (result == address
                || (keyedHash(m_secret, leadingBits(address, bit) + char(bit)).at(0) & 1) != 0)) {
            result[bit / 8] = char(result.at(bit / 8) ^ (0x80 >> bit % 8));
        }
    }
    return result;
}

QString AddressAliases::aliasFor(const QString &text) const
{
    const QByteArray address = addressBytes(text);
    const bool isUnchanged = std::ranges::any_of(kUnchangedRanges, [&](const char *range) {
        return leadingBits(address, prefixLength(QLatin1String(range))) == addressBytes(QLatin1String(range));
    });
    if (address.isEmpty() || isUnchanged) {
        return text;
    }
    const QByteArray result = permuted(address);
    const qsizetype slash = text.indexOf(u'/');
    if (slash < 0) {
        return addressText(result);
    }
    const bool isNetwork = leadingBits(address, prefixLength(text)) == address;
    return addressText(isNetwork ? leadingBits(result, prefixLength(text)) : result) + text.mid(slash);
}

} // namespace gordian
