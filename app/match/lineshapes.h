// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Caches match results per line shape (core/text/lineshape.h): lines that differ only in digits and
// identifiers. Logs of failing nodes are repetitive, so this avoids matching them again. Bounded; used by one
// thread, for one text.

#include <QByteArray>
#include <QByteArrayView>
#include <QHashFunctions>

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace gordian {

struct LineShape {
    /// The significant digits and characters, and which of `doubtful` such a line matches.
    struct Verdict {
        QByteArray digits;
        std::vector<int> matched;
    };

    std::vector<int> sure; ///< signatures that every line of this shape matches
    std::vector<int> doubtful; ///< signatures whose match depends on the digits
    QByteArrayView first; ///< the line that was matched first
    bool seenAgain = false; ///< if so, `places` is set
    std::vector<int> places; ///< of significant digits and characters
    std::vector<Verdict> verdicts;

    const Verdict *verdictFor(const QByteArray &digits) const;
    /// The newest few are kept.
    const Verdict &learn(Verdict verdict);
    /// Bytes of `line` at `places`.
    void pick(QByteArrayView line, QByteArray &digits) const;

private:
    std::size_t m_next = 0;
};

class LineShapes {
public:
    /// Null if the shape is unknown. Valid until the next call to add().
    LineShape *find(QByteArrayView shape);
    LineShape &add(QByteArrayView shape);

private:
    struct Hash {
        using is_transparent = void;
        std::size_t operator()(std::string_view text) const
        {
            return qHashBits(text.data(), text.size(), QHashSeed::globalSeed());
        }
    };

    std::unordered_map<std::string, LineShape, Hash, std::equal_to<>> m_shapes;
    std::size_t m_bytes = 0;
};

} // namespace gordian
