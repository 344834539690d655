// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The strings a line must contain for a pattern to match, and a test for them that is very cheap once the
// line's shape (core/text/lineshape.h) is read. Case-insensitive. Plain values; const use from any thread.

#include "match/patterntokens.h"

#include <QByteArrayView>

#include <bitset>
#include <cstdint>
#include <string>
#include <vector>

namespace gordian {

/// Pieces of a string and their trigrams.
struct RequiredText {
    std::vector<std::string> pieces; ///< in lower case, digits made '0'
    std::vector<std::uint16_t> grams;

    void add(const std::string &piece);
};

/// A shape indexed for substring lookups.
class ShapeText {
public:
    void read(QByteArrayView shape);
    /// Most misses are rejected by the trigrams alone.
    bool has(const RequiredText &wanted) const;

private:
    friend struct RequiredText;
    static constexpr int kBits = 13;
    static std::uint16_t slot(std::uint32_t threeBytes)
    {
        return std::uint16_t((threeBytes * 0x9E3779B1U) >> (32 - kBits));
    }

    std::string m_text; ///< in lower case
    std::bitset<std::size_t(1) << kBits> m_seen; ///< its trigrams; false positives are possible
};

class PatternPrefilter {
public:
    PatternPrefilter() = default;
    explicit PatternPrefilter(const std::vector<PatternToken> &pattern);

    /// False: no line of this shape can match.
    bool areMetBy(const ShapeText &shape, bool hasIdentifiers) const
    {
        return areMet(m_all, shape, hasIdentifiers ? &Need::outside : &Need::whole);
    }

private:
    struct Need;
    using All = std::vector<Need>;
    /// A string, or one of several.
    struct Need {
        RequiredText whole;
        RequiredText outside; ///< the parts outside identifiers
        std::vector<All> oneOf;
    };
    using Wanted = RequiredText Need::*;
    class PrefilterBuilder;

    static bool areMet(const All &all, const ShapeText &shape, Wanted wanted);

    All m_all;
};

} // namespace gordian
