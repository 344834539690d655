// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "remedy/combinedfix.h"

#include "core/fixing/workaround.h"
#include "core/lists.h"

#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

bool precedesRestarts(const Action &action)
{
    return action.kind != Action::Kind::Unit;
}

bool canBeCombined(const CauseVerdict &cause)
{
    return !cause.fixes.isEmpty() && std::ranges::count(cause.fixes, cause.fixes.first().id, &Fix::id) == 1
        && !isWorkaround(cause.fixes.first()) && cause.fixes.first().node == cause.node
        && cause.fixes.first().options.isEmpty() && cause.fixes.first().reverts.isEmpty()
        && std::ranges::is_partitioned(cause.fixes.first().actions, precedesRestarts)
        && std::ranges::none_of(cause.fixes.first().actions,
                                [](const Action &each) { return each.verb == u"stop"; });
}

/// Adds what `other` does on the same node.
void absorb(Fix &fix, const Fix &other)
{
    fix.risk = std::max(fix.risk, other.risk);
    fix.downtimeSeconds = std::max(fix.downtimeSeconds, other.downtimeSeconds);
    fix.snapshotsEtcd = fix.snapshotsEtcd || other.snapshotsEtcd;
    for (const auto list :
         {&Fix::interrupts, &Fix::paths, &Fix::pathValues, &Fix::affects, &Fix::revisions, &Fix::reverts}) {
        (fix.*list += other.*list).removeDuplicates();
    }
    fix.changes += other.changes;
    const bool restartsLast = std::ranges::is_partitioned(other.actions, precedesRestarts);
    fix.actions.removeIf([&](const Action &each) { return other.actions.contains(each); });
    fix.actions += other.actions;
    if (restartsLast) {
        std::ranges::stable_partition(fix.actions, precedesRestarts);
    }
    if (Verification &check = fix.verification; !check.command.contains(other.verification.command)) {
        check.command = QStringLiteral("(\n%1\n) && (\n%2\n)").arg(check.command, other.verification.command);
        check.says = joined(check.says, "; ", other.verification.says);
        check.stableSeconds = std::max(check.stableSeconds, other.verification.stableSeconds);
        check.withinSeconds = std::max(check.withinSeconds, other.verification.withinSeconds);
    }
}

Fix combined(Fix fix, const Fix &other)
{
    fix.id += QLatin1String("-and-") + other.id;
    fix.title = joined(fix.title, "; ", other.title);
    fix.effect = joined(fix.effect, " ", other.effect);
    // The verification of a pack's fix decides by itself.
    fix.trial = std::min(fix.trial, other.trial);
    absorb(fix, other);
    return fix;
}

bool isSameFault(const CauseVerdict &one, const CauseVerdict &other)
{
    const ObjectRef &object = one.fault.object;
    return one.id == other.id
        || (!object.name.isEmpty() && object.kind == other.fault.object.kind
            && object.name == other.fault.object.name);
}

/// The parts of `fix`, beginning with those of `cause` itself. In a large cluster, the rest is left to
/// another run.
QVector<Fix> partsOfIncident(const Fix &fix, const CauseVerdict &cause, const QVector<CauseVerdict> &causes)
{
    constexpr qsizetype kMaxNodes = 20;
    QVector<Fix> parts;
    QSet<QString> nodes;
    const auto addPartsOf = [&](const CauseVerdict &each) {
        for (const Fix &part : each.fixes) {
            if (part.id != fix.id || part.options != fix.options
                || (nodes.size() >= kMaxNodes && !nodes.contains(part.node))) {
                continue;
            }
            nodes.insert(part.node);
            const int known = indexWhere(
                parts, [&](const Fix &one) { return one.stage == part.stage && one.node == part.node; });
            // What another node says about this one adds nothing to its own diagnosis.
            if (known < 0) {
                parts.append(part);
            } else if (part.actions.first().isOnControlPlane
                       || (each.node == part.node && each.id != cause.id)) {
                absorb(parts[known], part);
            }
        }
    };
    addPartsOf(cause);
    for (const CauseVerdict &other : causes) {
        if (&other != &cause && isSameFault(cause, other)) {
            addPartsOf(other);
        }
    }
    return parts;
}

/// Whether `fix` changes every API field that `other` does, and `other` does nothing else.
bool includesApiEdits(const Fix &fix, const Fix &other)
{
    const auto fieldOf = [](const Action &edit) {
        return std::tuple(edit.kind, edit.apiObject, edit.field, mapped(edit.changes, &TextChange::path));
    };
    return !other.actions.isEmpty() && std::ranges::all_of(other.actions, [&](const Action &edit) {
        return edit.isFollowUp
            || (edit.kind == Action::Kind::ApiEdit
                && std::ranges::contains(fix.actions, fieldOf(edit), fieldOf));
    });
}

/// The first part speaks for all.
void describeAll(QVector<Fix> &parts)
{
    const QString key = QStringLiteral("node");
    Fix &first = parts.first();
    for (const auto text : {&Fix::title, &Fix::effect}) {
        QStringList names = mapped(parts, [&](const Fix &part) { return (part.*text).values.value(key); });
        names.removeDuplicates();
        if ((first.*text).values.contains(key)) {
            (first.*text).values.insert(key, names.join(u", "));
        }
    }
}

} // namespace

QStringList findingsClearedBy(const Fix &fix, const CauseVerdict &cause, const QVector<CauseVerdict> &causes)
{
    const QVector<Fix> parts = cause.partsOf(fix);
    const auto isIncluded = [&](const Fix &other) {
        return !other.actions.isEmpty() && std::ranges::any_of(parts, [&](const Fix &part) {
            return part.node == other.node && std::ranges::all_of(other.actions, [&](const Action &each) {
                       return part.actions.contains(each);
                   });
        });
    };
    QStringList cleared = cause.explains;
    for (const CauseVerdict &other : causes) {
        cleared += std::ranges::any_of(other.fixes, isIncluded) ? other.explains : QStringList();
    }
    cleared.removeDuplicates();
    return cleared;
}

void joinFixes(QVector<CauseVerdict> &causes, const std::function<bool(const QString &)> &isControlPlane)
{
    const QVector<CauseVerdict> separate = causes;
    for (qsizetype i = 0; i < separate.size(); ++i) {
        CauseVerdict &cause = causes[i];
        cause.fixes.clear();
        for (const Fix &fix : separate.at(i).fixes) {
            if (findBy(cause.fixes, fix.id, &Fix::id)) {
                continue;
            }
            QVector<Fix> parts = partsOfIncident(fix, separate.at(i), separate);
            std::ranges::stable_sort(parts, {}, [&](const Fix &part) {
                return std::tuple(part.stage, !isControlPlane(part.node), part.node);
            });
            describeAll(parts);
            cause.fixes.append(parts.takeFirst());
            cause.laterParts += parts;
        }
        std::ranges::stable_partition(cause.fixes, std::not_fn(isWorkaround));
        // Two causes can see the same fault, and the better one knows what else its repair needs.
        const Fix best = causes.first().fixes.value(0);
        if (i > 0 && causes.first().partsOf(best).size() == 1 && includesApiEdits(best, cause.fixes.value(0))
            && !findBy(cause.fixes, best.id, &Fix::id)) {
            cause.fixes.prepend(best);
        }
    }
}

void offerCombinedFixes(QVector<CauseVerdict> &causes, const OutagesOfCause &outagesOf)
{
    const auto shareOutage = [&](const CauseVerdict &one, const CauseVerdict &other) {
        return std::ranges::any_of(outagesOf(one),
                                   [&](const QString &each) { return outagesOf(other).contains(each); });
    };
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
                && !fix.id.contains(other.fixes.first().id) && shareOutage(first, other)) {
                fix = combined(fix, other.fixes.first());
            }
        }
        if (fix.id != first.fixes.first().id) {
            first.fixes.prepend(fix);
        }
    }
}

} // namespace gordian
