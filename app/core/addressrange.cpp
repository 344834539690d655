// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/addressrange.h"

#include "core/inet.h"

#include <QList>

#include <algorithm>
#include <array>

namespace gordian {

bool isInRange(const QString &address, const QString &cidr)
{
    constexpr int kMinPrefixLength = 8;
    const int family = address.contains(u':') ? AF_INET6 : AF_INET;
    const int bits = family == AF_INET6 ? 128 : 32;
    const QByteArrayList parts = cidr.toLatin1().split('/');
    const int length = parts.size() > 1 ? parts.at(1).toInt() : bits;
    std::array<unsigned char, 16> one{};
    std::array<unsigned char, 16> other{};
    if (length < kMinPrefixLength || length > bits
        || inet_pton(family, address.toLatin1().constData(), one.data()) != 1
        || inet_pton(family, parts.first().constData(), other.data()) != 1) {
        return false;
    }
    const int whole = length / 8;
    return std::equal(one.cbegin(), one.cbegin() + whole, other.cbegin())
        && (length % 8 == 0 || (one.at(whole) ^ other.at(whole)) >> (8 - length % 8) == 0);
}

} // namespace gordian
