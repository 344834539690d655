// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/defaults.h"

#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "state/diff.h"

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

QStringList rowsFor(const QMap<QString, QStringList> &table, const QString &file,
                    const Distribution &distribution)
{
    QStringList rows;
    for (const auto &[glob, each] : table.asKeyValueRange()) {
        rows += globMatches(distribution.filled(glob), file) ? each : QStringList();
    }
    for (QString &row : rows) {
        row = distribution.filled(row);
    }
    return rows;
}

/// Other installers than kubeadm write more.
QStringList exemptSettings(const Distribution &distribution)
{
    static const QString prefix = u"setting:"_s;
    QStringList globs;
    for (const QString &each : distribution.exemptions) {
        globs += each.startsWith(prefix) ? QStringList{each.mid(prefix.size())} : QStringList();
    }
    return globs;
}

/// Line by line, without regard to the syntax: a revert parses the result before it is offered.
QString textWithDefaults(const ObjectGroup &file, const ObjectGroup &defaults, const GroupSource &source)
{
    QStringList lines = file.text.split(u'\n');
    QSet<qsizetype> dropped;
    QStringList missingFlags;
    for (const ObjectChange &change : changesOfGroup(defaults, file)) {
        const qsizetype at = source.lines.value(change.object.name) - 1;
        if (change.after.isEmpty() && change.object.kind == ObjectKind::Flag && !isGlob(change.before)) {
            missingFlags << change.object.name + u'=' + change.before;
        } else if (at < 0 || at >= lines.size() || isGlob(change.before)) {
            continue;
        } else if (change.before.isEmpty()) {
            dropped << at;
        } else if (const qsizetype place = lines.at(at).lastIndexOf(change.after); place >= 0) {
            lines[at].replace(place, change.after.size(), change.before);
        }
    }
    QStringList result;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const QString &line = lines.at(at);
        if (line.trimmed().startsWith(u"- --")) {
            for (const QString &flag : std::exchange(missingFlags, {})) {
                result << line.left(line.indexOf(u"--")) + flag;
            }
        }
        result += dropped.contains(at) ? QStringList() : QStringList{line};
    }
    return result.join(u'\n');
}

} // namespace

std::optional<ObjectGroup> defaultsOf(const ObjectGroup &file, const StateItem &item, const NodeState &node)
{
    const Distribution &distribution = *node.distribution;
    const QStringList written = rowsFor(item.defaults, file.in, distribution);
    const QStringList usual = written + rowsFor(item.usual, file.in, distribution);
    const auto unusualLines = node.unusualLines.constFind(file.in);
    const bool isKnownByLine = unusualLines != node.unusualLines.cend();
    if (usual.isEmpty() || !file.isComplete || (!item.unusualIn.isEmpty() && !isKnownByLine)) {
        return std::nullopt;
    }
    const GroupSource source = node.sources.value(groupKey(item.id, file.in));
    const QStringList lines = file.text.split(u'\n');
    const QStringList allowed = usual + exemptSettings(distribution);
    ObjectGroup defaults = file;
    defaults.values.removeIf([&](const QMap<QString, QString>::iterator &each) {
        const QString line = lines.value(source.lines.value(each.key()) - 1).trimmed();
        return (!isKnownByLine || unusualLines->contains(line))
            && !anyGlobMatches(allowed, each.key() + u'=' + each.value());
    });
    for (const QString &row : written) {
        if (const QString name = row.section(u'=', 0, 0); !defaults.values.contains(name)) {
            defaults.values.insert(name, row.section(u'=', 1));
        }
    }
    defaults.text = textWithDefaults(file, defaults, source);
    return defaults;
}

QStringList usualFlags(const KnowledgeBase &knowledge, const Distribution &distribution)
{
    QStringList rows;
    for (const StateItem &item : knowledge.state()) {
        for (const QStringList &each : item.defaults.values() + item.usual.values()) {
            rows += each.filter(u"--"_s);
        }
    }
    return distribution.filled(rows.join(u'\n')).split(u'\n') + exemptSettings(distribution);
}

} // namespace gordian
