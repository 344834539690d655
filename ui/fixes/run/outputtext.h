// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Decodes streamed node output with all characters visible. A character split across chunks is reassembled,
// and a carriage return starts a line. A value; any thread.

#include <QByteArray>
#include <QString>
#include <QStringDecoder>

namespace gordian::ui {

class OutputText {
public:
    /// Decodes `bytes`, which continue the previous chunk.
    QString take(const QByteArray &bytes);

private:
    QStringDecoder m_decoder{QStringDecoder::Utf8};
    bool m_lastWasCr = false; ///< a following LF belongs to this CR
};

} // namespace gordian::ui
