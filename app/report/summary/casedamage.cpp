// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/casedamage.h"

#include "report/visibletext.h"

namespace gordian {

QString damageCaveat(const Case &investigated, const Phrases &phrases)
{
    constexpr qsizetype kMaxNamed = 8;
    if (!investigated.damage) {
        return {};
    }
    const CaseDamage &damage = *investigated.damage;
    QStringList lost = damage.lostRecords + damage.lostOutputs;
    if (lost.size() > kMaxNamed) {
        lost = lost.first(kMaxNamed)
            << phrases.say(QT_TRANSLATE_NOOP("report", "and %1 more")).arg(lost.size() - kMaxNamed);
    }
    if (damage.lostLogEntries > 0) {
        lost.prepend(
            phrases.say(QT_TRANSLATE_NOOP("report", "audit log entries (%1)")).arg(damage.lostLogEntries));
    }
    if (damage.lostHeader) {
        lost.prepend(phrases.say(QT_TRANSLATE_NOOP("report", "the title, notes and baseline")));
    }
    return lost.isEmpty()
        ? phrases.say(QT_TRANSLATE_NOOP("report", "The case file was damaged, and data may be missing"))
        : phrases.say(QT_TRANSLATE_NOOP("report", "The case file was damaged. Lost: %1"))
              .arg(visibleLine(lost.join(u", ")));
}

} // namespace gordian
