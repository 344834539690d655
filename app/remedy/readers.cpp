// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/readers.h"

#include "core/fixing/confinement.h"
#include "core/fixing/revision.h"
#include "core/fixing/templates.h"
#include "core/lists.h"
#include "knowledge/knowledgebase.h"
#include "remedy/objectnames.h"

#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

Action restartOf(const QString &unit)
{
    Action action;
    action.kind = Action::Kind::Unit;
    action.unit = unit;
    action.verb = u"restart"_s;
    action.text =
        bilingual("Restart {name}.", "Перезапустить {name}.", {{u"name"_s, unit.section(u':', -1)}});
    action.isFollowUp = true;
    return action;
}

Fix filledReader(const FixRule &rule, const Distribution &there)
{
    Fix reader = rule.fix;
    reader.revisions = {revisionOf(rule.fix)};
    reader.paths = mapped(rule.reads, [&](const QString &each) { return there.filled(each); });
    reader.verification.command = there.filled(reader.verification.command);
    for (Action &action : reader.actions) {
        rewriteTemplates(action, [&](QString &text) { text = there.filled(text); });
        action.isFollowUp = true;
    }
    return reader;
}

QVector<Fix> declaredReaders(const QString &container, const Distribution &there,
                             const KnowledgeBase &knowledge)
{
    const auto object = apiNameOf(container);
    QVector<Fix> readers;
    for (const FixRule &rule : knowledge.fixes()) {
        if (rule.reads.isEmpty()) {
            continue;
        }
        Fix files;
        files.paths = mapped(rule.reads, [&](const QString &each) { return there.filled(each); });
        const auto isObject = [&](const QString &each) {
            const auto read = apiNameOf(each);
            return read && read->path() == object->path();
        };
        if (object ? std::ranges::any_of(rule.reads, isObject) : declaresPath(files, container)) {
            readers << filledReader(rule, there);
        }
    }
    return readers;
}

/// https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html#Unit%20File%20Load%20Path
QVector<Fix> readerOfUnitFile(const QString &path)
{
    static const QRegularExpression unitFile(
        uR"(\A/(?:etc|run|lib|usr/lib|usr/local/lib)/systemd/system/([A-Za-z0-9][\w.-]*)\.service(?:\.d/[^/]+\.conf)?\z)"_s);
    const QString unit = unitFile.match(path).captured(1);
    if (unit.isEmpty()) {
        return {};
    }
    Fix reader;
    reader.effect = bilingual("{name} restarts.", "{name} перезапускается.", {{u"name"_s, unit}});
    reader.actions = {restartOf(unit)};
    reader.verification = {
        u"systemctl is-active "_s + unit,
        bilingual("{name} keeps running", "{name} продолжает работать", {{u"name"_s, unit}}), 10, 60};
    return {reader};
}

/// The collected files that have `path` in a value.
QStringList filesNaming(const QString &path, const NodeState &node)
{
    const QRegularExpression word(uR"((?<![\w./])%1(?![\w./-]))"_s.arg(QRegularExpression::escape(path)));
    QStringList files;
    for (const ObjectGroup &group : node.snapshot.groups) {
        if (group.in.startsWith(u'/') && group.in != path
            && std::ranges::any_of(group.values, [&](const QString &each) { return each.contains(word); })) {
            files << group.in;
        }
    }
    return files;
}

} // namespace

QVector<Fix> readersOf(const QString &container, const QString &node, const RemedyContext &context)
{
    const Distribution &there = context.distributionOf(node);
    QVector<Fix> readers = declaredReaders(container, there, context.knowledge);
    const NodeState *state = context.stateOf(node);
    if (!readers.isEmpty() || !container.startsWith(u'/') || !state) {
        return readers;
    }
    for (const QString &file : filesNaming(container, *state)) {
        for (Fix reader : declaredReaders(file, there, context.knowledge)) {
            // The kubelet notices a change to a manifest, but not to the files that it names.
            if (const QString pod = file.section(u'/', -1).section(u'.', 0, 0);
                file.startsWith(there.filled(u"{path.manifests}/"_s)) && isPlainFilePath(file)) {
                reader.actions = {restartOf(u"static-pod:"_s + pod)};
                reader.effect = bilingual("{name} restarts.", "{name} перезапускается.", {{u"name"_s, pod}});
            }
            reader.paths = {container};
            readers << reader;
        }
    }
    return readers.isEmpty() ? readerOfUnitFile(container) : readers;
}

QVector<Fix> readersOfUnit(const Change &change, const RemedyContext &context)
{
    const Distribution &there = context.distributionOf(change.node);
    const QString unit = effectiveUnit(change.object.name, there);
    const QString pod = unit.section(u"static-pod:"_s, 1);
    const FixRule *rule = findIf(context.knowledge.fixes(), [&](const FixRule &each) {
        const Action first = each.fix.actions.value(0);
        return !each.reads.isEmpty() && first.verb == u"restart" && there.filled(first.unit) == unit;
    });
    QVector<Fix> readers;
    if (!pod.isEmpty()) {
        readers =
            declaredReaders(there.filled(u"{path.manifests}/%1.yaml"_s.arg(pod)), there, context.knowledge);
    } else if (rule && change.value != u"stopped") {
        readers << filledReader(*rule, there);
    }
    for (Fix &reader : readers) {
        reader.actions = change.operation == Operation::Restart ? reader.actions.mid(1) : QVector<Action>();
        if (!pod.isEmpty()) {
            reader.effect = bilingual("{name} restarts.", "{name} перезапускается.", {{u"name"_s, pod}});
        } else if (change.operation != Operation::Restart) { // what is down cannot be interrupted
            reader.effect = {};
            reader.interrupts.clear();
            reader.risk = FixRisk::Low;
            reader.downtimeSeconds = 0;
        }
    }
    return readers;
}

QString withReadKey(const QString &container, const KnowledgeBase &knowledge)
{
    const auto object = apiNameOf(container);
    if (!object || !object->key.isEmpty()) {
        return container;
    }
    for (const FixRule &rule : knowledge.fixes()) {
        for (const QString &each : rule.reads) {
            if (const auto read = apiNameOf(each); read && read->path() == object->path()) {
                return each;
            }
        }
    }
    return container;
}

} // namespace gordian
