// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/text/lineshape.h"

#include <cstdint>
#include <cstring>

namespace gordian {

namespace {

// Eight bytes at a time: each byte's high bit flags its class membership.
constexpr std::uint64_t kLowBits = 0x0101010101010101U;
constexpr std::uint64_t kHighBits = kLowBits * 0x80;
constexpr qsizetype kBlock = 8;

std::uint64_t blockAt(const char *text)
{
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, text, sizeof bytes);
    return bytes;
}

std::uint64_t between(std::uint64_t bytes, std::uint64_t first, std::uint64_t last)
{
    const std::uint64_t plain = bytes & (kLowBits * 0x7F);
    return (plain + kLowBits * (0x80 - first)) & ~(plain + kLowBits * (0x7F - last)) & ~bytes & kHighBits;
}

std::uint64_t withoutDigits(std::uint64_t bytes, std::uint64_t digits)
{
    return bytes & ~((digits >> 7U) * 0x0F);
}

} // namespace

void foldDigits(QByteArrayView text, char *shape)
{
    qsizetype at = 0;
    for (; at + kBlock <= text.size(); at += kBlock) {
        const std::uint64_t bytes = blockAt(text.data() + at);
        const std::uint64_t folded = withoutDigits(bytes, between(bytes, '0', '9'));
        std::memcpy(shape + at, &folded, sizeof folded);
    }
    for (; at < text.size(); ++at) {
        shape[at] = text[at] >= '0' && text[at] <= '9' ? '0' : text[at];
    }
}

int lineNumberAt(QByteArrayView text, qsizetype offset)
{
    return 1 + int(text.first(qBound(qsizetype(0), offset, text.size())).count('\n'));
}

} // namespace gordian
