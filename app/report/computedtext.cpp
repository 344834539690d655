// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/computedtext.h"

namespace gordian {

QString markedAsComputed(const QString &text, const Phrases &phrases)
{
    return text.isEmpty() ? text : phrases.say(QT_TRANSLATE_NOOP("report", "[computed] %1")).arg(text);
}

QStringList shownLines(const Evidence &evidence, const Phrases &phrases)
{
    QStringList lines = evidence.lines;
    if (isComputed(evidence.source.probe)) {
        for (QString &line : lines) {
            line = markedAsComputed(line, phrases);
        }
    }
    return lines;
}

} // namespace gordian
