// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/executables.h"

#include "guard/referencedpaths.h"

#include <QRegularExpression>

namespace gordian {

namespace {

/// The first group of each match outside comment lines, sorted and unique.
QStringList captured(const QRegularExpression &pattern, QString shell)
{
    static const QRegularExpression comment(QStringLiteral(R"re((?m)^[ \t]*#.*$)re"));
    QStringList found;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(shell.remove(comment))) {
        found.append(match.captured(1));
    }
    found.removeDuplicates();
    found.sort();
    return found;
}

} // namespace

QStringList namesIn(const QString &shell)
{
    // Not part of a path, a flag or a variable, but possibly the default of one: ${tool:-kubeadm}.
    static const QRegularExpression word(
        QStringLiteral(R"re((?:(?<![\w$/.+-])|(?<=:-))([A-Za-z][\w.+-]*+)(?![=/]))re"));
    const QStringList names = captured(word, shell);
    // Any phase of kubeadm may look these up in PATH, for a version or to detect the runtime.
    return names.contains(QLatin1String("kubeadm"))
        ? captured(word, shell + QLatin1String("\ncrictl docker kubelet systemctl"))
        : names;
}

QStringList literalPathsIn(const QString &shell)
{
    static const QRegularExpression path(
        QStringLiteral(R"re((?<![\w/.*?\])}\\:-])(?!/(?:etc|proc|sys|dev(?!/shm))/))re"
                       R"re(((?:\{path\.[a-z-]+\}|/[\w.+@-]++(?=/))(?:/[\w.+@-]++)*+)(?![/*?\[]|\$\w))re"));
    return captured(path, expandDirectories(shell));
}

bool loadsKubeconfig(const QString &shell)
{
    static const QRegularExpression client(QStringLiteral(
        R"re(\b(kubectl +(?:[a-z]+\b(?!-)|["$-])|kubeadm +(?:["$-]|alpha|certs|config|init|join|reset|token|upgrade)))re"));
    return !captured(client, shell).isEmpty();
}

QStringList kubeconfigsOf(const QString &shell)
{
    static const QRegularExpression byName(
        QStringLiteral(R"re(kubeconfig|/\.kube/|kubernetes\}?/[^/]+\.conf$)re"));
    static const QRegularExpression argument(QStringLiteral(R"re((?:--kubeconfig[= ]+|KUBECONFIG=)(\S+))re"));
    static const QRegularExpression variable(QStringLiteral(R"re(^"?\$\{?([a-z]\w*))re"));
    static const QRegularExpression implicit(QStringLiteral(R"re(\b(kubeadm|k0s) )re"));
    if (!loadsKubeconfig(shell)) {
        return {};
    }
    QStringList files = referencedPaths(shell).filter(byName);
    for (const QString &value : captured(argument, shell)) {
        const QString name = variable.match(value).captured(1);
        const QRegularExpression assignment(QStringLiteral(R"re(\b%1=(\S+))re").arg(name));
        files += referencedPaths(name.isEmpty() ? value : captured(assignment, shell).join(u' '));
    }
    if (!captured(implicit, shell).isEmpty()) {
        files.append(QStringLiteral("{path.admin-kubeconfig}"));
    }
    if (captured(argument, shell).isEmpty()) {
        files.append(QStringLiteral("/root/.kube/config"));
    }
    files.removeDuplicates();
    return files;
}

} // namespace gordian
