// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "diagnose/combinedfix.h"

#include <algorithm>

namespace gordian {

namespace {

bool precedesRestarts(const Action &action)
{
    return action.kind != Action::Kind::Unit;
}

bool canBeCombined(const CauseVerdict &cause)
{
    return !cause.fixes.isEmpty()
        && std::ranges::is_partitioned(cause.fixes.first().actions, precedesRestarts)
        && std::ranges::none_of(cause.fixes.first().actions,
                                [](const Action &each) { return each.verb == u"stop"; });
}

LocalizedText joined(const LocalizedText &first, const char *separator, const LocalizedText &second)
{
    // As values, so that text from a node is not taken for a placeholder.
    LocalizedText both;
    for (const QString &language : first.byLanguage.keys()) {
        both.byLanguage.insert(language, u'{' + language + u'}');
        both.values.insert(language, first.in(language) + QLatin1String(separator) + second.in(language));
    }
    return both;
}

Fix combined(Fix fix, const Fix &other)
{
    fix.id += QLatin1String("-and-") + other.id;
    fix.title = joined(fix.title, "; ", other.title);
    fix.effect = joined(fix.effect, " ", other.effect);
    fix.risk = std::max(fix.risk, other.risk);
    fix.downtimeSeconds = std::max(fix.downtimeSeconds, other.downtimeSeconds);
    fix.snapshotsEtcd = fix.snapshotsEtcd || other.snapshotsEtcd;
    for (const auto list : {&Fix::interrupts, &Fix::paths, &Fix::pathValues, &Fix::affects}) {
        (fix.*list += other.*list).removeDuplicates();
    }
    fix.actions.removeIf(
        [&](const Action &each) { return !precedesRestarts(each) && other.actions.contains(each); });
    fix.actions += other.actions;
    std::ranges::stable_partition(fix.actions, precedesRestarts);
    if (Verification &check = fix.verification; check != other.verification) {
        check.command = QStringLiteral("(\n%1\n) && (\n%2\n)").arg(check.command, other.verification.command);
        check.says = joined(check.says, "; ", other.verification.says);
        check.stableSeconds = std::max(check.stableSeconds, other.verification.stableSeconds);
        check.withinSeconds = std::max(check.withinSeconds, other.verification.withinSeconds);
    }
    return fix;
}

} // namespace

QStringList findingsClearedBy(const Fix &fix, const CauseVerdict &cause, const QVector<CauseVerdict> &causes)
{
    const auto isIncluded = [&](const Fix &part) {
        return part.node == fix.node && !part.actions.isEmpty()
            && std::ranges::all_of(part.actions,
                                   [&](const Action &each) { return fix.actions.contains(each); });
    };
    QStringList cleared = cause.explains;
    for (const CauseVerdict &other : causes) {
        cleared += std::ranges::any_of(other.fixes, isIncluded) ? other.explains : QStringList();
    }
    cleared.removeDuplicates();
    return cleared;
}

void offerCombinedFixes(QVector<CauseVerdict> &causes,
                        const std::function<bool(qsizetype, qsizetype)> &shareOutage)
{
    QSet<QString> nodes;
    for (CauseVerdict &first : causes) {
        if (first.confidence != Confidence::Confirmed || !canBeCombined(first)
            || nodes.contains(first.node)) {
            continue;
        }
        nodes.insert(first.node);
        Fix fix = first.fixes.first();
        for (const CauseVerdict &other : std::as_const(causes)) {
            if (other.node == first.node && other.confidence == Confidence::Confirmed && canBeCombined(other)
                && !fix.id.contains(other.fixes.first().id)
                && shareOutage(&first - causes.constData(), &other - causes.constData())) {
                fix = combined(fix, other.fixes.first());
            }
        }
        if (fix.id != first.fixes.first().id) {
            first.fixes.prepend(fix);
        }
    }
}

} // namespace gordian
