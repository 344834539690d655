// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Determines which digits and identifier characters of a line a pattern can distinguish. Repeated log lines
// differ only in these (times, PIDs, counts, containers), and most patterns accept any digit where they
// accept one (\d, \w, .), so they treat lines of the same shape as identical. Plain functions and values, any
// thread.

#include "core/text/lineshape.h"
#include "match/patterntokens.h"

#include <QByteArray>
#include <QByteArrayView>

#include <string>
#include <vector>

namespace gordian {

/// Positions of the characters that can vary between lines of one shape.
class ShapeOffsets {
public:
    explicit ShapeOffsets(QByteArrayView shape);

    static constexpr char kIdentifier = '\x01'; ///< in marked(): any character of an identifier

    const QByteArray &marked() const { return m_marked; }
    const std::vector<int> &all() const { return m_all; }
    const std::vector<int> &digits() const { return m_digits; }
    const std::vector<int> &identifiers() const { return m_identifiers; }

private:
    QByteArray m_marked;
    std::vector<int> m_all;
    std::vector<int> m_digits;
    std::vector<int> m_identifiers;
};

/// Consecutive byte sets that a match must contain, and which of them distinguish digits or identifier
/// characters.
struct DigitRun {
    std::vector<ByteSet> bytes; ///< '0' stands for any digit of the set, kIdentifier for any of 0-9 and a-f
    std::vector<std::size_t> digitSensitive; ///< sets that accept only some digits
    std::vector<std::size_t> hexSensitive; ///< ... some of 0-9 and a-f, and may be in an identifier
    bool onlyDigits = true; ///< the selective sets accept only digits
};

struct DigitSensitivity {
    std::vector<DigitRun> runs; ///< empty: no distinctions
    bool dependsOnDigits = false;
    bool dependsOnIdentifiers = false;
    std::string
        relaxed; ///< the pattern accepting '0' for each of them: a shape it rejects has no matching line
};

/// Lines of one shape that have the same characters wherever a run fits the shape either all match or all
/// fail: the rest of the pattern accepts any digit or identifier character.
DigitSensitivity digitSensitivity(const std::vector<PatternToken> &pattern);

/// Appends the `places` where a selective byte of `run` can occur.
void findRun(const DigitRun &run, const ShapeOffsets &places, std::vector<int> &found);

/// The parts of `text` that can never be inside an identifier.
std::vector<std::string> outsideIdentifiers(const std::string &text);

} // namespace gordian
