// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/faulttext.h"

#include <algorithm>

namespace gordian {

namespace {

/// In the order of ObjectKind.
constexpr std::array kObjectLabels{"",
                                   QT_TRANSLATE_NOOP("report", "Setting"),
                                   QT_TRANSLATE_NOOP("report", "Flag"),
                                   QT_TRANSLATE_NOOP("report", "File"),
                                   QT_TRANSLATE_NOOP("report", "Unit"),
                                   QT_TRANSLATE_NOOP("report", "Program"),
                                   QT_TRANSLATE_NOOP("report", "sysctl"),
                                   QT_TRANSLATE_NOOP("report", "Kernel module"),
                                   QT_TRANSLATE_NOOP("report", "Mount"),
                                   QT_TRANSLATE_NOOP("report", "Certificate"),
                                   QT_TRANSLATE_NOOP("report", "Rule"),
                                   QT_TRANSLATE_NOOP("report", "Route"),
                                   QT_TRANSLATE_NOOP("report", "Interface"),
                                   QT_TRANSLATE_NOOP("report", "Image"),
                                   QT_TRANSLATE_NOOP("report", "API object"),
                                   QT_TRANSLATE_NOOP("report", "Field"),
                                   QT_TRANSLATE_NOOP("report", "Resource")};
static_assert(kObjectLabels.size() == kObjectKindNames.size());

/// The values that packs write for a state. Any other value is literal.
constexpr std::array kStateWords{
    QT_TRANSLATE_NOOP("report", "missing"), QT_TRANSLATE_NOOP("report", "present"),
    QT_TRANSLATE_NOOP("report", "running"), QT_TRANSLATE_NOOP("report", "not running"),
    QT_TRANSLATE_NOOP("report", "expired"), QT_TRANSLATE_NOOP("report", "valid"),
    QT_TRANSLATE_NOOP("report", "invalid"), QT_TRANSLATE_NOOP("report", "unreachable"),
    QT_TRANSLATE_NOOP("report", "full")};

QString shownState(const QString &value, const Phrases &phrases)
{
    const auto word =
        std::ranges::find_if(kStateWords, [&](const char *each) { return value == QLatin1String(each); });
    return word == kStateWords.cend() ? value : phrases.say(*word);
}

QString withPlace(const QString &value, const QString &place)
{
    return value.isEmpty() || place.isEmpty() ? value : QStringLiteral("%1 (%2)").arg(value, place);
}

} // namespace

QVector<FaultRow> faultRows(const Fault &fault, const Phrases &phrases)
{
    const QString expected = withPlace(shownState(fault.expected, phrases), fault.expectedFrom);
    QVector<FaultRow> rows{
        {phrases.say(kObjectLabels.at(std::size_t(fault.object.kind))),
         withPlace(fault.object.name, fault.object.in)},
        {phrases.say(QT_TRANSLATE_NOOP("report", "Actual")), shownState(fault.actual, phrases)},
        {phrases.say(QT_TRANSLATE_NOOP("report", "Expected")),
         expected.isEmpty() ? fault.expectedFrom : expected},
        {phrases.say(QT_TRANSLATE_NOOP("report", "Traced to")), fault.related},
        {phrases.say(QT_TRANSLATE_NOOP("report", "Error")), fault.error}};
    rows.removeIf([](const FaultRow &row) { return row.value.isEmpty(); });
    return rows;
}

std::optional<QString> fitted(LocalizedText text, qsizetype limit, const QString &language)
{
    constexpr qsizetype kShortestValue = 24;
    const QString form = text.byLanguage.value(language, text.byLanguage.value(QStringLiteral("en")));
    text.values.removeIf([&](const auto &each) { return !form.contains(QString(u'{' + each.key() + u'}')); });
    for (qsizetype excess = 0; (excess = text.in(language).size() - limit) > 0;) {
        const auto longest = std::max_element(
            text.values.begin(), text.values.end(),
            [](const QString &one, const QString &other) { return one.size() < other.size(); });
        if (longest == text.values.end() || longest->size() <= kShortestValue) {
            return std::nullopt;
        }
        *longest = longest->left(std::max(kShortestValue, longest->size() - excess) - 1) + u'…';
    }
    return text.in(language);
}

} // namespace gordian
