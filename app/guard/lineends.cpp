// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/lineends.h"

namespace gordian {

namespace {

bool endsLine(const QByteArray &text, qsizetype at)
{
    return text[at] == '\0' || (text[at] == '\r' && at + 1 < text.size() && text[at + 1] != '\n');
}

} // namespace

bool looksLikeUtf16(const QByteArray &text)
{
    constexpr qsizetype kMinLength = 8;
    qsizetype zeros = 0;
    for (qsizetype i = 1; i < text.size(); i += 2) {
        zeros += text[i] == '\0' ? 1 : 0;
    }
    return text.size() >= kMinLength && text.size() % 2 == 0 && zeros * 3 > text.size();
}

bool hasOtherLineEnds(const QByteArray &text)
{
    for (qsizetype at = text.indexOf('\r'); at >= 0; at = text.indexOf('\r', at + 1)) {
        if (endsLine(text, at)) {
            return true;
        }
    }
    return text.contains('\0');
}

PlainLines::PlainLines(const QByteArray &text) : m_text(text)
{
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (endsLine(text, i)) {
            m_text[i] = '\n';
        }
        if (m_text[i] == '\n') {
            m_ends += text[i];
        }
    }
}

QByteArray PlainLines::restoreLineEnds(QByteArray result) const
{
    qsizetype next = 0;
    for (qsizetype i = 0; i < result.size() && next < m_ends.size(); ++i) {
        if (result[i] == '\n') {
            result[i] = m_ends[next++];
        }
    }
    return result;
}

} // namespace gordian
