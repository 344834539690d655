// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/fixing/workaround.h"

#include "core/text/editdistance.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

bool isListedIn(QStringList SettingTable::*list, const QString &text, const QVector<SettingTable> &tables)
{
    const auto isInText = [&](const QString &pattern) {
        return text.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    };
    return std::ranges::any_of(
        tables, [&](const SettingTable &table) { return std::ranges::any_of(table.*list, isInText); });
}

/// Every item of `from` is still in `to`, apart from a typo or a wrong path.
bool keepsEveryItem(const QString &from, const QString &to)
{
    static const QRegularExpression digit(u"\\d"_s);
    const QStringList kept = to.split(u',', Qt::SkipEmptyParts);
    return std::ranges::all_of(from.split(u',', Qt::SkipEmptyParts), [&](const QString &item) {
        // Another digit is another level or version.
        return kept.contains(item) || (item.startsWith(u'/') && to.startsWith(u'/'))
            || (!item.contains(digit) && !nearestName(item, kept).isEmpty());
    });
}

} // namespace

Fix labeled(Fix fix)
{
    static const Labels prefixes{{u"en"_s, u"Workaround: "_s}, {u"ru"_s, u"Обходное решение: "_s}};
    if (!isWorkaround(fix)) {
        return fix;
    }
    for (auto [language, text] : fix.title.byLanguage.asKeyValueRange()) {
        text.prepend(prefixes.value(language, prefixes.value(u"en"_s)));
    }
    const Labels &reasons = fix.workaround.byLanguage;
    for (auto [language, text] : fix.effect.byLanguage.asKeyValueRange()) {
        text.prepend(reasons.value(language, reasons.value(u"en"_s)) + u' ');
    }
    fix.effect.values.insert(fix.workaround.values);
    return fix;
}

bool weakensSecurity(const QString &name, const QString &from, const QString &to,
                     const QVector<SettingTable> &tables)
{
    const auto isWeak = [&](const QString &value) {
        return !value.isEmpty() && isListedIn(&SettingTable::weak, name + u'=' + value, tables);
    };
    return !isWeak(from)
        && (isWeak(to) || (isListedIn(&SettingTable::hardening, name, tables) && !keepsEveryItem(from, to)));
}

} // namespace gordian
