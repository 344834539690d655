// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Handles line endings other than LF (NULs in an environment, CRs from a terminal) and UTF-16 text. Pure
// functions, any thread.

#include <QByteArray>

namespace gordian {

/// In UTF-16, every second byte of Latin text is zero. The BOM may be missing.
bool looksLikeUtf16(const QByteArray &text);
bool hasOtherLineEnds(const QByteArray &text);

/// Text with line endings normalized to LF.
class PlainLines {
public:
    explicit PlainLines(const QByteArray &text);
    const QByteArray &text() const { return m_text; }
    /// Restores line endings; `made` has as many lines as text().
    QByteArray restoreLineEnds(QByteArray result) const;

private:
    QByteArray m_text;
    QByteArray m_ends;
};

} // namespace gordian
