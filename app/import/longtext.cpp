// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/longtext.h"

#include "core/text/lineshape.h"

#include <QHashFunctions>

#include <algorithm>
#include <utility>

namespace gordian {

namespace {

constexpr std::uint64_t kMaxLinesPerShape = 8;
constexpr std::uint64_t kCountBits = 0xF;
constexpr std::size_t kShapes = 1U << 17U; // a power of two; an evicted shape is kept again
constexpr qsizetype kMaxShapeLength = 4096; // for longer lines the prefix is enough

} // namespace

LongText::LongText(qsizetype most) : m_maxSize(most)
{
}

void LongText::add(QByteArrayView block)
{
    m_kept += m_extractor.add(block);
    if (m_kept.size() > 2 * m_maxSize) {
        shorten();
    }
}

BoundedText LongText::take()
{
    m_kept += m_extractor.finish();
    if (m_shortened || m_kept.size() > 2 * m_maxSize) {
        shorten();
    }
    return {std::exchange(m_kept, {}), m_shortened, m_extractor.objects()};
}

qsizetype LongText::nextLineStart(qsizetype at) const
{
    const qsizetype end = m_kept.indexOf('\n', at);
    return end < 0 ? at : end + 1;
}

bool LongText::isNovelLine(QByteArrayView line)
{
    line = line.first(std::min(line.size(), kMaxShapeLength));
    m_shape.resize(line.size());
    foldDigits(line, m_shape.data());
    m_shapes.resize(kShapes);
    const std::uint64_t hash = qHashBits(m_shape.constData(), std::size_t(m_shape.size()));
    std::uint64_t &known = m_shapes[(hash >> 32U ^ hash) % kShapes];
    if ((known & ~kCountBits) != (hash & ~kCountBits)) {
        known = hash & ~kCountBits;
    }
    if ((known & kCountBits) >= kMaxLinesPerShape) {
        return false;
    }
    ++known;
    return true;
}

/// A tenth for the head, half for the tail, the rest for the most recent novel lines in between.
void LongText::shorten()
{
    if (m_begun == 0) {
        m_begun = m_chosen = nextLineStart(m_maxSize / 10);
    }
    const qsizetype newest =
        std::max(m_chosen, nextLineStart(std::max(m_begun, m_kept.size() - m_maxSize / 2)));
    QByteArray chosen = m_kept.mid(m_begun, m_chosen - m_begun);
    for (qsizetype at = m_chosen; at < newest;) {
        const qsizetype end = std::min(nextLineStart(at), newest);
        const qsizetype next = end > at ? end : newest;
        const QByteArrayView line = QByteArrayView(m_kept).sliced(at, next - at);
        if (isNovelLine(line)) {
            chosen.append(line.data(), line.size());
        }
        at = next;
    }
    const qsizetype room = m_maxSize - m_begun - m_maxSize / 2;
    if (chosen.size() > room) {
        const qsizetype cut = chosen.indexOf('\n', chosen.size() - room / 2);
        chosen.remove(0, cut < 0 ? chosen.size() : cut + 1);
    }
    m_kept = m_kept.left(m_begun) + chosen + m_kept.sliced(newest);
    m_chosen = m_begun + chosen.size();
    m_shortened = true;
}

BoundedText shortened(const QByteArray &text, qsizetype most)
{
    constexpr qsizetype kBlock = 1024 * 1024;
    LongText result(most);
    for (qsizetype at = 0; at < text.size(); at += kBlock) {
        result.add(QByteArrayView(text).sliced(at, std::min(kBlock, text.size() - at)));
    }
    return result.take();
}

} // namespace gordian
