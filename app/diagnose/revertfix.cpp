// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/revertfix.h"

#include "core/fixing/confinement.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "diagnose/fixes.h"
#include "diagnose/hypotheses/changesuspects.h"
#include "state/apifields.h"
#include "state/configfile.h"
#include "state/diff.h"
#include "state/revertedtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

using Changed = QVector<AssessedChange *>;

/// The settings of `text` that must be kept. Those of a new file count as added, and others as changed.
QVector<FileSetting> keptSettingsIn(const QByteArray &text, const QString &path, const StateItem &item,
                                    bool isNewFile)
{
    QVector<FileSetting> settings =
        settingsOfText(formatOfFile(path, text), text).value_or(FileSettings()).all;
    settings.removeIf([&](const FileSetting &each) {
        const ObjectRef setting{ObjectKind::Setting, path + u' ' + each.name, {}};
        return !describesChange(item.keep, {setting, {}, isNewFile ? QString() : each.value, each.value, {}});
    });
    return settings;
}

RevertObstacle obstacleTo(const AssessedChange &change, const StateItem &item, const KnowledgeBase &knowledge,
                          bool isAlone)
{
    const bool isNewFile = change.object.kind == ObjectKind::File && change.before.isEmpty();
    if (describesChange(item.keep, change)
        || (isNewFile && !keptSettingsIn(change.currentText.toUtf8(), change.file(), item, true).isEmpty())) {
        return RevertObstacle::Irreversible;
    }
    if (change.before.contains(u"withheld")) {
        return RevertObstacle::NoContent;
    }
    const bool isProtected = tableProtecting(change.object.name, knowledge.settings());
    // The setting may have been there for years, and several may only work together.
    if (change.reference == ChangeReference::Defaults) {
        const bool isKnown =
            change.before.isEmpty() ? describesChange(item.tuning, change) : !isGlob(change.before);
        return isKnown && isAlone && !isProtected ? RevertObstacle::None : RevertObstacle::Protected;
    }
    // Another node's value, or an old copy's, may never have been right for this one. And hardening must not
    // be undone along with other settings.
    return (change.isSinceWorking() ? isProtected && !isAlone && change.citation.lines.isEmpty()
                                    : isProtected || change.object.in.isEmpty())
        ? RevertObstacle::Protected
        : RevertObstacle::None;
}

/// The words that `text` has more often than `other`.
QStringList extraWords(const QString &text, const QString &other)
{
    static const QRegularExpression between(QStringLiteral(R"([\s"',]+)"));
    QStringList words = text.split(between, Qt::SkipEmptyParts);
    for (const QString &each : other.split(between, Qt::SkipEmptyParts)) {
        words.removeOne(each);
    }
    return words;
}

/// An invalid file has no settings to choose from, so reverting it may restore or remove one that must be
/// kept.
bool touchesKeptSetting(const AssessedChange &file, const StateItem &item, const QByteArray &reverted)
{
    const QString restored = extraWords(QString::fromUtf8(reverted), file.currentText).join(u' ');
    const auto isRestored = [&](const FileSetting &each) {
        return restored.contains(each.value.section(u',', 0, 0));
    };
    const auto isKept = [&](const QString &word) {
        const QString name = word.section(u'=', 0, 0).section(u':', 0, 0);
        return describesChange(item.keep, {{ObjectKind::Setting, name, file.file()}, {}, word, word, {}});
    };
    return std::ranges::any_of(keptSettingsIn(reverted, file.file(), item, false), isRestored)
        || std::ranges::any_of(extraWords(file.currentText, QString::fromUtf8(reverted)), isKept);
}

/// Without the lines of the settings that the file has lost and does not get back, such as a secret. A file
/// that was replaced differs in too many lines to find those by trial.
QByteArray withoutOtherLosses(const AssessedChange &change, TextFormat format, const QStringList &names)
{
    const QByteArray reference = change.referenceText.toUtf8();
    const auto now = settingsOfText(format, change.currentText.toUtf8());
    const auto before = settingsOfText(format, reference);
    QSet<int> lost;
    QSet<int> needed;
    for (const FileSetting &each : now &&before ? before->all : QVector<FileSetting>()) {
        const bool isLost = !names.contains(each.name) && !findBy(now->all, each.name, &FileSetting::name);
        (isLost ? lost : needed).insert(each.line);
    }
    QByteArrayList lines = reference.split('\n');
    for (int line = int(lines.size()); line > 0; --line) {
        lines.remove(line - 1, lost.contains(line) && !needed.contains(line) ? 1 : 0);
    }
    return lines.join('\n');
}

/// Empty if the reference does not have what it takes.
QVector<Action> completed(Action action, const StateItem &item, const Changed &changes)
{
    const AssessedChange &first = *changes.first();
    const QByteArray reference = first.referenceText.toUtf8();
    const QStringList names = first.object.in.isEmpty()
        ? QStringList()
        : mapped(changes, [](const AssessedChange *each) { return each->object.name; });
    if (action.kind == Action::Kind::ApiEdit && action.field.isEmpty()) {
        return mapped(
            fieldReverts(first.currentText, first.referenceText, names).value_or(QVector<TextChange>()),
            [&](const TextChange &each) {
                action.changes = {each};
                return action;
            });
    }
    if (directionOf(first) != u"changed") {
        const bool isAdded = first.before.isEmpty();
        const bool isPossible = action.kind == Action::Kind::Edit
            && (isAdded || (!reference.isEmpty() && !reference.contains("withheld")));
        action.kind = isAdded ? Action::Kind::MoveToBackup : Action::Kind::Place;
        action.content = isAdded ? QByteArray() : reference;
        action.changes.clear();
        return isPossible ? QVector{action} : QVector<Action>();
    }
    action.format = formatOfFile(first.file(), reference);
    const auto revertFrom = [&](const QByteArray &text) {
        action.changes = {{TextChange::Kind::Revert, names, text, {}, {}}};
        return withSettingsReverted(first.currentText.toUtf8(), text, action.format, names);
    };
    auto result = revertFrom(reference);
    result = result ? result : revertFrom(withoutOtherLosses(first, action.format, names));
    return result && !(names.isEmpty() && touchesKeptSetting(first, item, *result)) ? QVector{action}
                                                                                    : QVector<Action>();
}

/// A file from before an upgrade would bring back the earlier version.
bool isFromBeforeUpgrade(const AssessedChange &change, const StateItem &item, const FactStore &facts)
{
    const NodeRecord *record = facts.record(change.node);
    const NodeSnapshot *earlier =
        record ? sameNodeIn(facts.investigated().baseline.snapshot, *record) : nullptr;
    const auto isUpgraded = [&](const StateItem &version) {
        const QString before = earlier->groups.value(version.id).values.value(version.name);
        const Fact *now = facts.facts(change.node, version.fact).value(0);
        return !version.upgradeChanges.isEmpty() && !before.isEmpty() && now
            && displayValue(now->value) != before;
    };
    return earlier && directionOf(change) == u"removed" && !item.upgradeChanges.isEmpty()
        && std::ranges::any_of(facts.knowledge().state(), isUpgraded);
}

} // namespace

QVector<Fix> revertFixes(RuleEvaluator &eval, const CauseVerdict &cause, const StateItem &item,
                         const QVector<AssessedChange *> &changes)
{
    const bool isOutdated = isFromBeforeUpgrade(*changes.first(), item, eval.facts());
    const bool isAlone = std::ranges::count_if(changes, std::not_fn(isVolumeChange)) <= 1;
    Changed reverted;
    for (AssessedChange *each : changes) {
        each->obstacle = isOutdated ? RevertObstacle::Irreversible
                                    : obstacleTo(*each, item, eval.facts().knowledge(), isAlone);
        reverted += each->obstacle == RevertObstacle::None ? Changed{each} : Changed();
    }
    // Without the most telling change, the others would only restart the component for nothing.
    QVector<Fix> parts = reverted.value(0) == changes.first() ? fixesForChange(eval, cause) : QVector<Fix>();
    RevertObstacle obstacle = parts.isEmpty() ? RevertObstacle::NoFix : RevertObstacle::None;
    for (Fix &part : parts) {
        part.reverts = mapped(reverted, &AssessedChange::id);
        for (const Action &action : std::exchange(part.actions, {})) {
            const bool isRevert = action.changes.value(0).kind == TextChange::Kind::Revert;
            const QVector<Action> actions = isRevert ? completed(action, item, reverted) : QVector{action};
            obstacle = actions.isEmpty() ? RevertObstacle::NoContent : obstacle;
            part.actions += actions;
        }
    }
    for (AssessedChange *each : std::as_const(reverted)) {
        each->obstacle = obstacle;
    }
    return obstacle == RevertObstacle::None ? parts : QVector<Fix>();
}

} // namespace gordian
