// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/disruptions.h"

#include "core/fixing/confinement.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

using namespace Qt::StringLiterals;

struct Service {
    QString component;
    QString program;
    QString restart;
};

/// The two static pods come first.
QVector<Service> services()
{
    return {{u"etcd"_s, u"etcd"_s, disruption::kEtcdRestart},
            {u"apiserver"_s, u"kube-apiserver"_s, disruption::kApiServerRestart},
            {u"kubelet"_s, u"kubelet"_s, disruption::kKubeletRestart},
            {u"runtime"_s, u"runtime"_s, disruption::kRuntimeRestart}};
}

/// One unit may be the kubelet, the API server and etcd at once.
QStringList ofUnit(QString unit, const Distribution &distribution)
{
    unit.remove(u".service"_s);
    const bool isRuntime = QStringList{u"containerd"_s, u"crio"_s, u"docker"_s}.contains(unit);
    QStringList found = isRuntime ? QStringList{disruption::kRuntimeRestart} : QStringList();
    for (const Service &each : services()) {
        if (unit == each.program || unit == u"static-pod:"_s + each.program
            || unit == distribution.places.value(u"unit."_s + each.program, each.program)
            || unit + u".service"_s == distribution.places.value(u"runs."_s + each.program)) {
            found.append(each.restart);
        }
    }
    return found;
}

/// The kubelet restarts a static pod whose manifest changes. It also reads a copy, such as etcd.yaml.bak.
QStringList ofPath(const QString &path, const Distribution &distribution)
{
    QStringList found;
    for (const Service &each : services().first(2)) {
        if (path.startsWith(distribution.filled(u"{path.manifests}/"_s) + each.program)) {
            found.append(each.restart);
        }
    }
    const QString data = distribution.places.value(u"path.etcd-data"_s);
    if (!data.isEmpty() && QString(path + u'/').startsWith(data + u'/')) {
        found.append(disruption::kEtcdWrite);
    }
    return found;
}

/// Pods cannot move to the cgroups of another driver, so the kubelet recreates them all.
bool setsCgroupDriver(const Action &action)
{
    static const QRegularExpression setting(u"cgroup.?(driver|manager)|systemd.?cgroup"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    return QString::fromUtf8(action.content).contains(setting)
        || std::ranges::any_of(action.changes, [](const TextChange &change) {
               // The text of a revert is the whole file, of which a path selects the settings.
               const bool isSelected = change.kind == TextChange::Kind::Revert && !change.path.isEmpty();
               const QString value = isSelected ? QString() : QString::fromUtf8(change.to);
               return (change.path + QStringList{change.flag, change.pattern, value})
                   .join(u' ')
                   .contains(setting);
           });
}

/// The text of each function that begins in the first column, without comments.
QHash<QString, QString> functionsOf(const QString &script)
{
    static const QRegularExpression head(uR"(^(\w+)\(\) *[{(])"_s);
    static const QRegularExpression comment(uR"((?:^|\s)#\s.*)"_s);
    QHash<QString, QString> functions;
    QString name;
    for (QString line : script.split(u'\n')) {
        if (const auto match = head.match(line); match.hasMatch()) {
            name = match.captured(1);
        }
        functions[name] += line.remove(comment) + u'\n';
    }
    return functions;
}

/// `command`, and every function that it may call.
QString reachableFrom(const QString &command, const QString &script)
{
    static const QRegularExpression word(uR"((?<![\w$./-])\w+(?![\w=./-]))"_s);
    static const QRegularExpression message(uR"(\b(?:fail|echo) (?:"[^"\n]*"|'[^'\n]*'))"_s);
    // "systemctl stop" does not call a function named stop.
    static const QRegularExpression verb(uR"(\bsystemctl (?:-\S+ )*[\w-]+)"_s);
    QHash<QString, QString> unvisited = functionsOf(script);
    QStringList texts{command};
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const QString text = QString(texts[i].remove(message)).remove(verb);
        for (const QRegularExpressionMatch &match : word.globalMatch(text)) {
            if (unvisited.contains(match.captured())) {
                texts.append(unvisited.take(match.captured()));
            }
        }
    }
    return texts.join(u'\n');
}

QStringList distinct(QStringList names)
{
    names.removeDuplicates();
    names.sort();
    return names;
}

} // namespace

QStringList disruptionsOf(const QString &command, const QString &script, const Distribution &distribution)
{
    static const QRegularExpression declared(uR"(: disrupts ([a-z -]+))"_s);
    static const QRegularExpression units(
        uR"(\bsystemctl (?:-\S+ )*(?:[a-z-]*start|stop|kill)\b([^\n;&|]*))"_s);
    static const QRegularExpression kubeadm(
        uR"(\bkubeadm (?:upgrade (?:apply|node)(?! phase kubelet)|init phase (?:etcd|control-plane a)))"_s);
    const QString shell = reachableFrom(command, script);
    QStringList found;
    for (const QRegularExpressionMatch &match : declared.globalMatch(shell)) {
        found += match.captured(1).split(u' ', Qt::SkipEmptyParts);
    }
    for (const QRegularExpressionMatch &match : units.globalMatch(shell)) {
        for (const QString &unit : match.captured(1).remove(u'\'').remove(u'"').split(u' ')) {
            found += ofUnit(unit, distribution);
        }
    }
    if (shell.contains(kubeadm)) {
        found << disruption::kManifestRewrite << disruption::kEtcdRestart << disruption::kApiServerRestart;
    }
    return distinct(found);
}

QStringList disruptionsOf(const Fix &fix)
{
    QStringList found;
    for (const Service &each : services()) {
        if (fix.interrupts.contains(each.component)) {
            found.append(each.restart);
        }
    }
    for (const Action &action : fix.actions) {
        if (action.verb == u"start" || action.verb == u"restart" || action.verb == u"stop") {
            found += ofUnit(action.unit, fix.distribution);
        }
        for (const QString &path : pathsNamedBy(action)) {
            found += ofPath(path, fix.distribution);
        }
        found += disruptionsOf(action.command + u'\n' + action.undo, {}, fix.distribution);
        for (const Service &each : services().first(2)) {
            if (setsCgroupDriver(action)
                && fix.distribution.places.value(u"runs."_s + each.program) == u"static-pod") {
                found.append(each.restart);
            }
        }
    }
    return distinct(found);
}

} // namespace gordian
