// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/distributionpaths.h"

#include "core/text/placeholderregex.h"
#include "guard/referencedpaths.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

/// For a path that this distribution lacks: it exists on no node.
const auto kNowhere = QStringLiteral("/nowhere");

QByteArray variableOf(const QString &name)
{
    QByteArray result = "gp_" + name.toLatin1();
    return result.replace('.', '_').replace('-', '_');
}

QByteArray assignment(const QString &name, const QString &place)
{
    const QByteArray variable = variableOf(name);
    const QByteArray word = place.toUtf8();
    // For file names that contain the node name. A key sorts before its certificate.
    return place.contains(QLatin1Char('*'))
        ? "for gn_x in \"$ROOT\"" + word + "; do " + variable + "=${gn_x#\"$ROOT\"}; done\n"
        : variable + "=" + word + '\n';
}

/// gp_above: the ancestor directories of all paths.
QByteArray parentDirsScript(const QMap<QString, QString> &places)
{
    QStringList directories;
    for (const QString &place : places) {
        if (place.startsWith(QLatin1Char('/'))) {
            directories.append(place.left(place.lastIndexOf(QLatin1Char('/'))));
        }
    }
    QStringList above = ancestorDirectories(directories);
    std::for_each(above.begin(), above.end(), [](QString &directory) { directory.remove(0, 1); });
    return "gp_above='" + above.join(QLatin1Char(' ')).toUtf8() + "'\n";
}

/// gp_moved DIRECTORY: the distribution keeps its data there instead.
QByteArray relocationScript(const QMap<QString, QString> &places)
{
    const QString data = places.value(QStringLiteral("path.data"));
    QByteArray body;
    for (auto place = places.cbegin(); !data.isEmpty() && place != places.cend(); ++place) {
        if ((*place + u'/').startsWith(data + u'/')) {
            body += variableOf(place.key()) + "=$1" + place->mid(data.size()).toUtf8() + '\n';
        }
    }
    return body.isEmpty() ? body : "gp_moved() {\n" + body + "}\n";
}

/// gp_roles: a word "ID:UNIT:PROGRAM/ROLE" for each way in which this product runs, its own first.
QByteArray rolesScript(const Distribution &own, const QVector<Distribution> &all)
{
    QStringList roles;
    for (const Distribution &each : QVector{own} + all) {
        const QString command = each.places.value(QStringLiteral("unit.command"));
        if (each.name == own.name && !command.isEmpty()) {
            roles << each.id + u':' + each.places.value(QStringLiteral("unit.kubelet")) + u':' + command;
        }
    }
    roles.removeDuplicates();
    return "gp_roles='" + roles.join(u' ').toUtf8() + "'\n";
}

/// Directories may be stale: if the kubelet has the default distribution's kubeconfig, distributions that use
/// a different one are ruled out, unless they use that file name for something else.
QByteArray isThere(const Distribution &distribution, const Distribution &usual)
{
    QByteArrayList tests;
    for (const QString &mark : distribution.marks) {
        const QByteArray all = "[ -e \"$ROOT" + mark.toUtf8().replace(" ", "\" ] && [ -e \"$ROOT") + "\" ]";
        tests.append(mark.contains(u' ') ? QByteArray("{ " + all + "; }") : all);
    }
    const QString defaultKubeconfig = usual.places.value(QStringLiteral("path.kubelet-kubeconfig"));
    return defaultKubeconfig.isEmpty() || !distribution.places.key(defaultKubeconfig).isEmpty()
        ? tests.join(" || ")
        : "[ ! -e \"$ROOT" + defaultKubeconfig.toUtf8() + "\" ] && { " + tests.join(" || ") + "; }";
}

} // namespace

QByteArray distributionPathsShell(const QVector<Distribution> &all)
{
    const Distribution *usual = distributionOf({}, all);
    if (!usual) {
        return {};
    }
    QMap<QString, QString> known;
    for (const Distribution &each : all) {
        for (auto place = each.places.cbegin(); place != each.places.cend(); ++place) {
            known.insert(place.key(), usual->places.value(place.key(), kNowhere));
        }
    }
    QByteArray shell = "gp_use() {\ngn_kind=$1\n" + parentDirsScript(usual->places);
    for (auto place = known.cbegin(); place != known.cend(); ++place) {
        shell += assignment(place.key(), *place);
    }
    shell += "case $1 in\n";
    QByteArray detection;
    for (const Distribution &each : all) {
        if (&each == usual) {
            continue;
        }
        detection += "if " + isThere(each, *usual) + "; then gp_use " + each.id.toLatin1() + "\nel";
        shell += each.id.toLatin1() + ")\n" + parentDirsScript(each.places) + relocationScript(each.places)
            + rolesScript(each, all);
        for (auto place = known.cbegin(); place != known.cend(); ++place) {
            const QString there = each.places.value(place.key(), kNowhere);
            shell += there == *place ? QByteArray() : assignment(place.key(), there);
        }
        shell += ";;\n";
    }
    return shell + "esac\n}\n" + detection + "if :; then gp_use " + usual->id.toLatin1() + "; fi\n";
}

QByteArray withPathVariables(const QByteArray &quoted)
{
    if (!quoted.contains('{')) {
        return quoted;
    }
    QByteArray result;
    qsizetype done = 0;
    const QString text = QString::fromLatin1(quoted); // one char per byte
    for (auto each = placeholderRegex().globalMatch(text); each.hasNext();) {
        const auto match = each.next();
        result +=
            quoted.mid(done, match.capturedStart() - done) + "'\"$" + variableOf(match.captured(1)) + "\"'";
        done = match.capturedEnd();
    }
    return result + quoted.mid(done);
}

QByteArray relativePathExpr(const QString &place)
{
    const auto match = placeholderRegex().match(place, 0, QRegularExpression::NormalMatch,
                                                QRegularExpression::AnchorAtOffsetMatchOption);
    return match.hasMatch()
        ? "'\"${" + variableOf(match.captured(1)) + "#/}\"'" + place.mid(match.capturedEnd()).toUtf8()
        : place.mid(1).toUtf8();
}

} // namespace gordian
