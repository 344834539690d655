// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/outputtext.h"

#include "shared/exacttext.h"

#include <QStringList>

namespace gordian::ui {

QString OutputText::take(const QByteArray &bytes)
{
    QString text = m_decoder.decode(bytes);
    if (text.isEmpty()) {
        return text;
    }
    const bool completesCrLf = m_lastWasCr && text.startsWith(u'\n');
    m_lastWasCr = text.endsWith(u'\r');
    if (completesCrLf) {
        text.remove(0, 1);
    }
    text.replace(QStringLiteral("\r\n"), QStringLiteral("\n")).replace(u'\r', u'\n');
    return visibleLines(text);
}

} // namespace gordian::ui
