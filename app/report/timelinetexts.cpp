// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/timelinetexts.h"

namespace gordian {

QString symbolName(TimelineSymbol symbol, const Phrases &phrases)
{
    static const char *const names[] = {QT_TRANSLATE_NOOP("report", "Running"),
                                        QT_TRANSLATE_NOOP("report", "No exit recorded"),
                                        QT_TRANSLATE_NOOP("report", "Stopped or no data"),
                                        QT_TRANSLATE_NOOP("report", "Start"),
                                        QT_TRANSLATE_NOOP("report", "Restart"),
                                        QT_TRANSLATE_NOOP("report", "Exit"),
                                        QT_TRANSLATE_NOOP("report", "Config change"),
                                        QT_TRANSLATE_NOOP("report", "Certificate expiry"),
                                        QT_TRANSLATE_NOOP("report", "First logged error")};
    return phrases.say(names[int(symbol)]);
}

} // namespace gordian
