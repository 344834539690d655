// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/plancheck.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr qsizetype kMaxActions = 200;
constexpr qsizetype kMaxPlanPaths = 200;
constexpr qsizetype kMaxChanges = 1000;
constexpr qsizetype kMaxTextSize = 4 * 1024 * 1024;
constexpr qsizetype kMaxCommandLength = 256 * 1024;
constexpr qsizetype kMaxWordLength = 4096;
constexpr int kMaxSeconds = 24 * 60 * 60;
constexpr int kModes = 07777;

bool isBetween(int value, int first, int last)
{
    return value >= first && value <= last;
}

/// Canonical paths only, so the path checked is the path changed.
bool isPlainPath(const QString &path)
{
    return path.startsWith(QLatin1Char('/')) && !path.startsWith(QLatin1String("//"))
        && path.size() <= kMaxWordLength && !path.contains(QChar::Null) && QDir::cleanPath(path) == path;
}

/// Contents, mode and owner in gr_digest format (script/digests.sh).
bool isDigest(const QString &digest)
{
    static const QRegularExpression form(QStringLiteral(
        "\\A(absent|other|link:[^\\n]*|folder:[0-9a-f]{64}|[0-9a-f]{64}:[0-7]+:[0-9]+:[0-9]+)\\z"));
    return digest.size() <= kMaxWordLength && form.match(digest).hasMatch();
}

bool isSingleFile(const Action &action)
{
    return action.kind == Action::Kind::Edit || action.kind == Action::Kind::Place
        || action.kind == Action::Kind::MoveToBackup;
}

/// Range-checks enums before any switch.
QString validateKinds(const Action &action)
{
    const bool isKnown = isBetween(int(action.kind), 0, int(Action::Kind::Command))
        && isBetween(int(action.format), 0, int(TextFormat::Json))
        && std::all_of(action.changes.cbegin(), action.changes.cend(), [](const TextChange &change) {
                             return isBetween(int(change.kind), 0, int(TextChange::Kind::Regenerate));
                         });
    if (!isKnown) {
        return QStringLiteral("unknown kind");
    }
    if (!isBetween(action.mode, 0, kModes)) {
        return QStringLiteral("invalid file mode");
    }
    return isBetween(action.seconds, 0, kMaxSeconds) ? QString() : QStringLiteral("duration out of range");
}

QString validateSizes(const PlannedAction &planned)
{
    const Action &action = planned.action;
    const auto isShort = [](const QString &command) { return command.size() <= kMaxCommandLength; };
    const bool withinLimits = planned.before.size() <= kMaxTextSize && planned.after.size() <= kMaxTextSize
        && planned.diff.size() <= 3 * kMaxTextSize && planned.patch.size() <= 3 * kMaxTextSize
        && action.content.size() <= kMaxTextSize && action.changes.size() <= kMaxChanges
        && action.touches.size() <= kMaxPlanPaths && planned.was.size() <= kMaxCommandLength
        && isShort(action.command) && isShort(action.undo) && isShort(action.was) && isShort(action.check)
        && action.unit.size() <= kMaxWordLength && planned.unitState.size() <= kMaxWordLength;
    return withinLimits ? QString() : QStringLiteral("step exceeds size limits");
}

QString validatePaths(const PlannedAction &planned)
{
    const Action &action = planned.action;
    const qsizetype needed = isSingleFile(action) ? 1
        : action.kind == Action::Kind::Command    ? action.touches.size()
                                                  : 0;
    if (planned.kept.size() != needed) {
        return QStringLiteral("%1 paths backed up, but %2 changed").arg(planned.kept.size()).arg(needed);
    }
    for (const BackedUpPath &kept : planned.kept) {
        if (!isPlainPath(kept.path)) {
            return QStringLiteral("invalid path: %1").arg(kept.path.left(100));
        }
        if (!isDigest(kept.digest)) {
            return QStringLiteral("bad digest: %1").arg(kept.digest.left(100));
        }
    }
    return planned.patch.isEmpty() || isDigest(planned.patched) ? QString() : QStringLiteral("bad digest");
}

QString validateAction(const PlannedAction &planned)
{
    for (const auto &look : {validateSizes, validatePaths}) {
        if (const QString mistake = look(planned); !mistake.isEmpty()) {
            return mistake;
        }
    }
    return {};
}

} // namespace

QString validationError(const Plan &plan)
{
    const Fix &fix = plan.fix;
    const Verification &verification = fix.verification;
    if (plan.actions.size() > kMaxActions) {
        return QStringLiteral("%1 steps").arg(plan.actions.size());
    }
    if (!isBetween(int(fix.risk), 0, int(FixRisk::High)) || !isBetween(fix.downtimeSeconds, 0, kMaxSeconds)
        || !isBetween(verification.stableSeconds, 0, kMaxSeconds)
        || !isBetween(verification.withinSeconds, 0, kMaxSeconds)
        || verification.command.size() > kMaxCommandLength) {
        return QStringLiteral("fix value out of range");
    }
    const auto isNode = [&](int node) { return isBetween(node, 0, int(plan.peers.size())); };
    const auto isValid = [&](const NodeImpact &impact) {
        return isNode(impact.node) && impact.servicesCommand.size() <= kMaxCommandLength;
    };
    if (plan.impacts.size() > plan.peers.size() + 1 || !std::ranges::all_of(plan.impacts, isValid)) {
        return QStringLiteral("impact out of range");
    }
    const auto isRunnable = [&](const NodeVerification &each) {
        return isNode(each.node) && each.command.size() <= kMaxCommandLength;
    };
    if (!std::ranges::all_of(plan.verifications, isRunnable)) {
        return QStringLiteral("verification out of range");
    }
    for (qsizetype i = 0; i < plan.actions.size(); ++i) {
        const PlannedAction &planned = plan.actions.at(i);
        QString mistake = isNode(planned.node) && std::ranges::all_of(planned.senders, isNode)
            ? validateKinds(planned.action)
            : QStringLiteral("unknown node");
        mistake = mistake.isEmpty() ? validateAction(planned) : mistake;
        if (!mistake.isEmpty()) {
            return QStringLiteral("step %1: %2").arg(i + 1).arg(mistake);
        }
    }
    return {};
}

} // namespace gordian
