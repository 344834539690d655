// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/reverts.h"

#include "core/fixing/confinement.h"
#include "core/fixing/workaround.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "remedy/objectnames.h"
#include "remedy/readers.h"
#include "remedy/resources/resource.h"
#include "state/apifields.h"
#include "state/configfile.h"
#include "state/diff.h"
#include "state/revertedtext.h"

#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using Differences = QVector<AssessedChange>;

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

Change changeFor(const AssessedChange &difference, Operation operation, const QString &value)
{
    const ValueSource source = difference.reference == ChangeReference::Peers ? ValueSource::Peer
        : difference.reference == ChangeReference::Defaults                   ? ValueSource::Default
                                                                              : ValueSource::Baseline;
    return {difference.node, difference.object,       operation, value, difference.after,
            source,          difference.referenceName};
}

QVector<Change> fileReverts(const Differences &differences, const StateItem &item)
{
    const AssessedChange &first = differences.first();
    const QByteArray reference = first.referenceText.toUtf8();
    if (first.object.name == kServerLine && !first.before.isEmpty() && !first.before.contains(u',')) {
        Change change = changeFor(first, Operation::Set, first.before);
        change.object.name = kServerSetting;
        return {change};
    }
    if (directionOf(first) != u"changed") {
        const bool isAdded = first.before.isEmpty();
        const bool isWhole = !reference.isEmpty() && !reference.contains("withheld") && item.unless.isEmpty();
        return apiNameOf(first.file()) || !(isAdded || isWhole)
            ? QVector<Change>()
            : QVector{isAdded ? changeFor(first, Operation::Remove, {})
                              : changeFor(first, Operation::Set, first.referenceText)};
    }
    const QStringList names = first.object.in.isEmpty()
        ? QStringList()
        : mapped(differences, [](const AssessedChange &each) { return each.object.name; });
    const TextFormat format = formatOfFile(first.file(), reference);
    for (const QByteArray &text : {reference, withoutOtherLosses(first, format, names)}) {
        if (const auto result = withSettingsReverted(first.currentText.toUtf8(), text, format, names)) {
            if (names.isEmpty() && touchesKeptSetting(first, item, *result)) {
                break;
            }
            return mapped(differences, [&](const AssessedChange &each) {
                Change change = changeFor(each, Operation::Revert, names.isEmpty() ? QString() : each.before);
                change.referenceText = QString::fromUtf8(text);
                return change;
            });
        }
    }
    return {};
}

QVector<Change> fieldChanges(Differences differences)
{
    // Removing an item moves those after it, which other changes address by position.
    std::ranges::stable_partition(differences,
                                  [](const AssessedChange &each) { return !each.before.isEmpty(); });
    return mapped(differences, [](const AssessedChange &each) {
        Change change = changeFor(each, Operation::Revert, each.before);
        change.referenceText = each.referenceText;
        change.currentText = each.currentText;
        return change;
    });
}

/// Of an object that is in no file.
std::optional<Change> objectRevert(const AssessedChange &difference, const StateItem &item)
{
    const bool isAdded = difference.before.isEmpty();
    const bool comesAndGoes = isAdded || difference.after.isEmpty();
    Change change = isAdded ? changeFor(difference, Operation::Remove, {})
                            : changeFor(difference, Operation::Set, difference.before);
    switch (difference.object.kind) {
    case ObjectKind::Rule:
        change.object.in = item.name;
        change.object.name = ruleText(change.object.name, difference.before + difference.after);
        [[fallthrough]];
    case ObjectKind::Route:
    case ObjectKind::Module:
        change.value = isAdded ? QString() : QString(kPresent);
        return comesAndGoes ? std::optional(change) : std::nullopt;
    case ObjectKind::ApiObject:
        return isAdded ? std::optional(change) : std::nullopt;
    case ObjectKind::Sysctl:
    case ObjectKind::Link:
        return comesAndGoes ? std::nullopt : std::optional(change);
    default:
        return std::nullopt;
    }
}

/// The others may have been made to keep someone out, and nothing here can tell. So may a route that discards
/// packets.
bool mayRevertUnasked(const Change &change, const RemedyContext &context)
{
    const auto object = apiNameOf(change.container());
    switch (change.object.kind) {
    case ObjectKind::ApiField:
        return object && (object->isWorkload() || object->is("Service"));
    case ObjectKind::Route:
        return change.operation == Operation::Set
            ? change.object.name.contains(u" via ")
            : change.object.name.contains(u" via ") || change.object.name.section(u' ', 1, 1) == u"dev";
    case ObjectKind::Setting:
    case ObjectKind::Flag:
    case ObjectKind::File:
        return !readersOf(change.container(), change.node, context).isEmpty();
    default:
        return change.operation == Operation::Set || change.object.kind == ObjectKind::Rule;
    }
}

/// A file from before an upgrade would bring back the earlier version.
bool isFromBeforeUpgrade(const AssessedChange &change, const StateItem &item, const RemedyContext &context,
                         const QVector<Fact> &facts)
{
    const NodeRecord *record = context.investigated.node(change.node);
    const NodeSnapshot *earlier =
        record ? sameNodeIn(context.investigated.baseline.snapshot, *record) : nullptr;
    const auto isUpgraded = [&](const StateItem &version) {
        const QString before = earlier->groups.value(version.id).values.value(version.name);
        const Fact *now = version.upgradeChanges.isEmpty() || before.isEmpty()
            ? nullptr
            : findIf(facts, [&](const Fact &each) {
                  return each.key == version.fact && each.source.node == change.node;
              });
        return now && displayValue(now->value) != before;
    };
    return earlier && directionOf(change) == u"removed" && !item.upgradeChanges.isEmpty()
        && std::ranges::any_of(context.knowledge.state(), isUpgraded);
}

/// Whether its revert removes a rule that blocks or restores one that accepts, for every source that it
/// covers.
bool opensFirewall(const AssessedChange &rule)
{
    static const QRegularExpression blocks(QStringLiteral(R"(\b(?:DROP|REJECT|drop|reject)\b)"));
    static const QRegularExpression accepts(QStringLiteral(R"(\b(?:ACCEPT|accept)\b)"));
    const QString text = rule.object.name + u' ' + rule.before;
    return text.contains(rule.before.isEmpty() ? blocks : accepts);
}

/// The settings whose revert gives up some security. All those of a new file count.
QStringList weakenedBy(const Differences &changes, const QVector<SettingTable> &tables)
{
    QStringList names;
    for (const AssessedChange &change : changes) {
        const auto add = [&](const QString &name, const QString &from, const QString &to) {
            names += weakensSecurity(name, from, to, tables) ? QStringList{name} : QStringList();
        };
        if (change.object.kind == ObjectKind::Rule) {
            names += opensFirewall(change) ? QStringList{change.object.name} : QStringList();
        } else if (change.object.kind != ObjectKind::File) {
            add(change.object.name, change.after, change.before);
        } else if (change.before.isEmpty()) {
            const QByteArray text = change.currentText.toUtf8();
            const auto settings = settingsOfText(formatOfFile(change.file(), text), text);
            for (const FileSetting &each : settings.value_or(FileSettings()).all) {
                add(each.name, each.value, {});
            }
        }
    }
    return names;
}

QVector<Change> confinedBy(const Action &action, QVector<Change> changes)
{
    for (Change &change : changes) {
        change.source = ValueSource::Operator; // the pack's `paths` confine it
        if (const auto object = apiNameOf(change.container()); object && !action.field.isEmpty()) {
            containerOf(change) = object->shown() + u':' + action.field.last();
        }
    }
    return changes;
}

/// A pack's action with `revert` takes its edit from the resource, and keeps its own text, check and mode.
QVector<Fix> completed(QVector<Fix> parts, const QVector<Change> &changes, const RemedyContext &context)
{
    for (Fix &part : parts) {
        for (const Action &action : std::exchange(part.actions, {})) {
            if (action.changes.value(0).kind != TextChange::Kind::Revert) {
                part.actions << action;
                continue;
            }
            const auto made = fixOfChanges(confinedBy(action, changes), Trial::MustHelp, context);
            if (!made) {
                return {};
            }
            for (const Action &edit : made->parts.first().actions) {
                if (!edit.isFollowUp) {
                    Action &own = part.actions.emplace_back(action);
                    own.kind = edit.kind;
                    own.changes = edit.changes;
                }
            }
        }
    }
    return parts;
}

/// For the text under a key of a ConfigMap.
QVector<Change> withKey(QVector<Change> changes, const QString &key)
{
    for (Change &change : changes) {
        containerOf(change) += u':' + key;
    }
    return changes;
}

} // namespace

QVector<Change> changesReverting(const QVector<AssessedChange> &differences, const KnowledgeBase &knowledge)
{
    const AssessedChange &first = differences.first();
    const StateItem *item = findBy(knowledge.state(), first.item, &StateItem::id);
    const ObjectKind kind = first.object.kind;
    if (!item || first.reference == ChangeReference::Timestamp || first.before.contains(u"withheld")
        || (first.reference == ChangeReference::NextBoot && kind != ObjectKind::Sysctl)
        || (first.reference == ChangeReference::Defaults && isGlob(first.before))) {
        return {};
    }
    const bool isOfFile =
        kind == ObjectKind::File || (!first.object.in.isEmpty() && kind != ObjectKind::ApiField);
    const auto single = isOfFile || kind == ObjectKind::ApiField ? std::nullopt : objectRevert(first, *item);
    QVector<Change> changes = isOfFile ? fileReverts(differences, *item)
        : kind == ObjectKind::ApiField ? fieldChanges(differences)
        : single                       ? QVector{*single}
                                       : QVector<Change>();
    if (isOfFile && !item->object.isEmpty()) {
        changes = withKey(changes, item->fields.first().section(u'.', 1));
    }
    const auto isPossible = [&](Change each) {
        QString &container = containerOf(each);
        container =
            isOfFile && apiNameOf(container) && apiNameOf(container)->key.isEmpty() ? u"/file"_s : container;
        return stepsFor(each, {knowledge.distribution(), {}}).has_value();
    };
    return std::ranges::all_of(changes, isPossible) ? changes : QVector<Change>();
}

Fix labeledIfWeaker(Fix part, const QVector<AssessedChange> &reverted, const KnowledgeBase &knowledge)
{
    const QStringList weakened = weakenedBy(reverted, knowledge.settings());
    if (weakened.isEmpty() || isWorkaround(part)) {
        return part;
    }
    part.workaround =
        bilingual("The earlier state is less secure: {weakened}. The repair is to make the new one work.",
                  "Прежнее состояние менее безопасно: {weakened}. Исправление — добиться работы нового.",
                  {{u"weakened"_s, weakened.join(u", ")}});
    return labeled(part);
}

QVector<Fix> revertFixes(const QVector<AssessedChange *> &differences, const RemedyContext &context,
                         const QVector<Fact> &facts, const PackReverts &packReverts)
{
    const AssessedChange &first = *differences.first();
    const StateItem &item = *findBy(context.knowledge.state(), first.item, &StateItem::id);
    const bool isOutdated = isFromBeforeUpgrade(first, item, context, facts);
    const bool isAlone = std::ranges::count_if(differences, std::not_fn(isVolumeChange)) <= 1;
    Differences reverted;
    for (AssessedChange *each : differences) {
        each->obstacle =
            isOutdated ? RevertObstacle::Irreversible : obstacleTo(*each, item, context.knowledge, isAlone);
        reverted += each->obstacle == RevertObstacle::None ? Differences{*each} : Differences();
    }
    // Without the most telling change, the others would only restart the component for nothing.
    const bool isUseful = first.obstacle == RevertObstacle::None;
    const QVector<Change> changes =
        isUseful ? changesReverting(reverted, context.knowledge) : QVector<Change>();
    QVector<Fix> parts = isUseful ? packReverts(first) : QVector<Fix>();
    const bool isOfPack = !parts.isEmpty();
    if (isOfPack) {
        parts = completed(parts, changes, context);
    } else if (!changes.isEmpty() && mayRevertUnasked(changes.first(), context)) {
        parts = fixOfChanges(changes, Trial::MustHelp, context).value_or(ChangeFix()).parts;
    }
    for (Fix &part : parts) {
        part = labeledIfWeaker(part, reverted, context.knowledge);
        part.reverts = mapped(reverted, &AssessedChange::id);
        part.affects = isOfPack ? part.affects : QStringList{u"*"_s}; // obstacleTo() has decided that
    }
    const bool lacksContent = isUseful && (isOfPack || (changes.isEmpty() && !first.file().isEmpty()));
    for (AssessedChange *each : differences) {
        if (each->obstacle == RevertObstacle::None && parts.isEmpty()) {
            each->obstacle = lacksContent ? RevertObstacle::NoContent : RevertObstacle::NoFix;
        }
    }
    return parts;
}

} // namespace gordian
