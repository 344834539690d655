// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads text of any length in blocks and keeps a bounded amount. Short text is kept whole. For long text, the
// head and tail are kept verbatim, and in between the first few lines of each shape (core/text/lineshape.h),
// since long logs are repetitive. API objects are taken out first, so that none is lost. Used by one thread.

#include "kube/extractor.h"

#include <QByteArray>
#include <QByteArrayView>

#include <cstdint>
#include <vector>

namespace gordian {

/// Result of shortening a text.
struct BoundedText {
    QByteArray bytes;
    bool shortened = false;
    QByteArray objects = {}; ///< the API objects that were taken out of it, for a kube::Store
};

class LongText {
public:
    /// `most`: bytes kept in the result; twice as many while reading.
    explicit LongText(qsizetype most);

    void add(QByteArrayView block);
    /// Finishes reading.
    BoundedText take();

private:
    void shorten();
    bool isNovelLine(QByteArrayView line);
    qsizetype nextLineStart(qsizetype at) const;

    const qsizetype m_maxSize;
    kube::Extractor m_extractor;
    QByteArray m_kept; ///< the head, the selected lines, and the unfiltered tail
    qsizetype m_begun = 0; ///< end of the head
    qsizetype m_chosen = 0; ///< end of the selected lines
    bool m_shortened = false;
    std::vector<std::uint64_t> m_shapes; ///< by hash: the last shape seen, and how often it was kept
    QByteArray m_shape;
};

/// For text already in memory.
BoundedText shortened(const QByteArray &text, qsizetype most);

} // namespace gordian
