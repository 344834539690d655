// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/sharedshell.h"

#include <QRegularExpression>
#include <QStringList>

namespace gordian {

namespace {

QStringList captured(const QRegularExpression &pattern, const QString &text)
{
    QStringList found;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        found.append(match.captured(1));
    }
    found.removeDuplicates();
    return found;
}

/// Matches keywords anywhere: a false positive costs one process.
bool modifiesShellState(const QString &run)
{
    static const QRegularExpression change(
        QStringLiteral(
            R"re((?<!\()\bcd\s|\b(?:alias|eval|export|hash|readonly|trap|ulimit|umask)\s|\bexec\s+\d*[<>]|\bset\s+[-+](?![f-]\s|[f-]?(?:;|$)))re"
            R"re(|\bg[nptx]_|(?<![&<>|])&(?![&>])|(?:^|[;&|(]|\bthen|\bdo|\belse)\s*\.\s)re"
            R"re(|(?<!\$)\b(?:PATH|ROOT|NL|PACE|HOME|LANG|LC_ALL|KUBECONFIG)=|\bunset\s+(?!IFS\b))re"
            R"re(|\b(?:certs|clock|cri|containerd|have|incomplete|na|number|pids|podlog|privileged|processes|recall|rows|runs|section)re"
            R"re(|have_cri|host_network|reads|requires|unprivileged|operand|option|setting|show|stamp|theirs|echo|printf|read|true|false|command)\s*\(\))re"),
        QRegularExpression::MultilineOption);
    return run.contains(change);
}

QStringList variablesRead(const QString &run)
{
    static const QRegularExpression expanded(QStringLiteral(R"re(\$\{?#?([a-z]\w*))re"));
    static const QRegularExpression sum(QStringLiteral(R"re(\$\(\((.*?)\)\))re"));
    static const QRegularExpression name(QStringLiteral(R"re(\b([a-z]\w*))re"));
    QStringList names = captured(expanded, run) + captured(name, captured(sum, run).join(u' '));
    // The only lowercase variables from the environment.
    names.removeIf([](const QString &each) { return each.endsWith(QLatin1String("_proxy")); });
    names.removeDuplicates();
    return names;
}

} // namespace

std::optional<QString> cleanupCommandFor(const QString &run)
{
    if (modifiesShellState(run)) {
        return std::nullopt;
    }
    static const QRegularExpression definition(QStringLiteral(R"re(\b([A-Za-z_]\w*)\s*\(\))re"));
    return QStringLiteral("unset ROW PIDS %1; unset -f _ %2")
        .arg(variablesRead(run).join(u' '), captured(definition, run).join(u' '));
}

QString withEarlyReturns(const QString &run)
{
    if (modifiesShellState(run)) {
        return run;
    }
    static const QRegularExpression definition(QStringLiteral(R"re(\(\s*\)|(?<!\S)function +\w|\z)re"));
    static const QRegularExpression onAnyLine(QStringLiteral(R"re((?m)\|\| na ([\w-]+)$)re"));
    static const QRegularExpression onLastLine(QStringLiteral(R"re(\|\| na ([\w-]+)$)re"));
    const QString returning = QStringLiteral("|| { gn_na \\1; return 0; }");
    // In a function, `return` would not end the probe. After a definition, only the last line is certainly
    // outside it.
    const qsizetype functions = definition.match(run).capturedStart();
    return run.left(functions).replace(onAnyLine, returning)
        + run.mid(functions).replace(onLastLine, returning);
}

} // namespace gordian
