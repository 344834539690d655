// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "pluginhost/packapproval.h"

#include "core/lists.h"
#include "core/privatefile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QStandardPaths>

#include <algorithm>

namespace gordian {

namespace {

// Not in the data directory: an archive of packs that is unpacked there must not bring its own approval.
QString approvalFile(const QString &hash)
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)
        + QStringLiteral("/gordian/approved-packs/") + hash;
}

bool isApproved(const PackCommands &pack)
{
    const QString file = approvalFile(pack.hash);
    return QFileInfo::exists(file) && !isOwnedByOtherUser(file);
}

/// Further lines are indented, so no value can pass for another field and different packs differ in text.
QString fieldText(const char *name, const QStringList &values)
{
    QString text;
    for (QString value : values) {
        if (!value.isEmpty()) {
            text += QStringLiteral("  %1: %2\n")
                        .arg(QLatin1String(name), value.replace(u'\n', QLatin1String("\n    ")));
        }
    }
    return text;
}

QString commandsOf(const Probe &probe)
{
    return QStringLiteral("probe %1\n").arg(probe.id) + fieldText("anyOf", probe.anyOf)
        + fieldText("run", {probe.run});
}

QString commandsOf(const Distribution &distribution)
{
    QString text =
        QStringLiteral("distribution %1\n").arg(distribution.id) + fieldText("mark", distribution.marks);
    for (auto place = distribution.places.cbegin(); place != distribution.places.cend(); ++place) {
        text += fieldText("place", {place.key() + u' ' + *place});
    }
    for (const CommandOverride &command : distribution.commands) {
        text += fieldText("usual", {command.usual}) + fieldText("here", {command.here});
    }
    return text;
}

QString commandsOf(const Fix &fix)
{
    QString text = QStringLiteral("fix %1\n").arg(fix.id);
    for (const Action &action : fix.actions) {
        text += fieldText("file", {action.file}) + fieldText("touches", action.touches)
            + fieldText("unit", {action.unit}) + fieldText("check", {action.check})
            + fieldText("was", {action.was}) + fieldText("command", {action.command})
            + fieldText("undo", {action.undo}) + fieldText("do", {action.verb})
            + fieldText("api", {action.apiObject}) + fieldText("field", action.field)
            + fieldText("targets", {action.targets});
        if (action.kind == Action::Kind::Place) {
            text += fieldText("mode", {QString::number(action.mode, 8)})
                + fieldText("content", {QString::fromUtf8(action.content)});
        }
        for (const TextChange &change : action.changes) {
            text += fieldText("change",
                              {QString::number(int(change.kind)), change.path.join(u'.'), change.flag,
                               change.pattern})
                + fieldText("to", {QString::fromUtf8(change.to)});
        }
    }
    return text + fieldText("verify", {fix.verification.command});
}

QString commandsOf(const RecoveryRule &rule)
{
    QString text = QStringLiteral("recovery %1\n").arg(rule.id) + fieldText("script", {rule.script})
        + fieldText("inspect", rule.inspections);
    for (const RecoveryStep &step : rule.steps) {
        text += fieldText("nodes", {step.selector}) + fieldText("receive", {step.receivesFrom})
            + fieldText("command", {step.action.command}) + fieldText("undo", {step.action.undo});
    }
    return text + fieldText("verify", {rule.verification.command});
}

/// The repairs of one cause or signature.
struct Repairs {
    QString id;
    QVector<RepairRule> rules;
};

QString commandsOf(const Repairs &repairs)
{
    QString text = QStringLiteral("repair %1\n").arg(repairs.id);
    for (const RepairRule &repair : repairs.rules) {
        for (const auto &[condition, change] : repair.changes) {
            text += fieldText(nameOf(change.object.kind).data(), {change.object.name})
                + fieldText("in", {change.object.in}) + fieldText("do", {nameOf(change.operation)})
                + fieldText("old", {change.current}) + fieldText("to", {change.value});
        }
    }
    return text;
}

QVector<Repairs> repairsOf(const KnowledgeBase &knowledge)
{
    const auto ofRule = [](const auto &rule) { return Repairs{rule.id, rule.repairs}; };
    QVector<Repairs> all = mapped(knowledge.causes(), ofRule) + mapped(knowledge.errorPatterns(), ofRule);
    all.removeIf([](const Repairs &each) { return each.rules.isEmpty(); });
    return all;
}

QVector<Fix> fixesOf(const KnowledgeBase &knowledge)
{
    QVector<Fix> fixes;
    std::ranges::transform(knowledge.fixes(), std::back_inserter(fixes), &FixRule::fix);
    return fixes;
}

/// Compares loaded knowledge rather than files: a pack can also use another pack's commands and paths.
template <typename Item>
QStringList appendChanged(const QVector<Item> &before, const QVector<Item> &after, QString &text)
{
    QStringList ids;
    for (const Item &item : after) {
        const auto old = std::ranges::find(before, item.id, &Item::id);
        if (const QString commands = commandsOf(item); old == before.cend() || commandsOf(*old) != commands) {
            ids.append(item.id);
            text += commands;
        }
    }
    return ids;
}

} // namespace

void PackApprovals::add(const QString &directory, const KnowledgeBase &before, const KnowledgeBase &after)
{
    PackCommands pack;
    pack.directory = directory;
    pack.probes = appendChanged(before.probes(), after.probes(), pack.text);
    pack.distributions = appendChanged(before.distributions(), after.distributions(), pack.text);
    pack.fixes = appendChanged(fixesOf(before), fixesOf(after), pack.text);
    pack.fixes += appendChanged(repairsOf(before), repairsOf(after), pack.text);
    pack.fixes += appendChanged(before.recoveries(), after.recoveries(), pack.text);
    pack.hash =
        QString::fromLatin1(QCryptographicHash::hash(pack.text.toUtf8(), QCryptographicHash::Sha256).toHex());
    if (!pack.text.isEmpty()) {
        m_packs.append(pack);
    }
}

QVector<PackCommands> PackApprovals::pending() const
{
    QVector<PackCommands> packs = m_packs;
    packs.removeIf(isApproved);
    return packs;
}

Result<void> PackApprovals::approve(const QString &hash) const
{
    const auto pack = std::ranges::find(m_packs, hash, &PackCommands::hash);
    if (pack == m_packs.cend()) {
        return failure(ErrorCode::NothingToDo, hash);
    }
    const QString file = approvalFile(hash);
    QDir().mkpath(QFileInfo(file).path());
    return isApproved(*pack) ? Result<void>() : makePrivateFile(file);
}

QVector<Probe> PackApprovals::runnable(QVector<Probe> probes) const
{
    for (const PackCommands &pack : pending()) {
        for (Probe &probe : probes) {
            if (pack.probes.contains(probe.id)) {
                Probe refusal;
                refusal.id = probe.id;
                refusal.wave = probe.wave;
                refusal.run = QStringLiteral("echo '%1' >&2; false").arg(kNotApproved);
                probe = refusal;
            }
        }
    }
    return probes;
}

QVector<Distribution> PackApprovals::runnable(QVector<Distribution> distributions) const
{
    for (const PackCommands &pack : pending()) {
        distributions.removeIf(
            [&](const Distribution &each) { return pack.distributions.contains(each.id); });
    }
    return distributions;
}

bool PackApprovals::mayPlan(const Fix &fix) const
{
    return std::ranges::none_of(pending(), [&](const PackCommands &pack) {
        // A fix that is made of others, or of changes and their readers, has another ID.
        const auto isOfPack = [&](const QString &each) {
            return pack.fixes.contains(each.section(u'@', 0, 0));
        };
        return pack.fixes.contains(fix.id) || std::ranges::any_of(fix.revisions, isOfPack)
            || pack.distributions.contains(fix.distribution.id);
    });
}

} // namespace gordian
