// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/fixing/confinement.h"

#include "core/lists.h"
#include "core/text/glob.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

QStringList pathsNamedBy(const Action &action)
{
    QStringList paths = QStringList{action.file, action.replacedBy} + action.touches;
    paths.removeAll(QString());
    return paths;
}

bool declaresPath(const Fix &fix, const QString &path)
{
    const auto matches = [&path](const QString &glob) {
        return globMatches(glob, path) && (glob.endsWith(u"/**") || glob.count(u'/') == path.count(u'/'));
    };
    return path.startsWith(u'/') && QDir::cleanPath(path) == path && std::ranges::any_of(fix.paths, matches);
}

bool linksOutside(const Fix &fix, const QString &path, const QString &resolved)
{
    return !fix.paths.contains(path) && !declaresPath(fix, resolved)
        && path.section(u'/', -1) != resolved.section(u'/', -1);
}

std::optional<QString> undeclaredPath(const Fix &fix)
{
    QStringList used = fix.pathValues;
    for (const Action &action : fix.actions) {
        used += pathsNamedBy(action);
    }
    for (const QString &path : std::as_const(used)) {
        // An answer is checked once it is given.
        if (!declaresPath(fix, path) && !(!fix.options.isEmpty() && path.contains(u"{option."))) {
            return path;
        }
    }
    return std::nullopt;
}

const SettingTable *tableProtecting(const QString &name, const QVector<SettingTable> &tables)
{
    const auto isInName = [&name](const QString &pattern) {
        return name.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    };
    return findIf(tables, [&](const SettingTable &table) {
        return std::ranges::any_of(table.protectedNames, isInName);
    });
}

} // namespace gordian
