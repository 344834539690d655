// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/lint/rootshell.h"

#include "core/text/glob.h"
#include "guard/referencedpaths.h"
#include "guard/secretpaths.h"
#include "knowledge/expressions.h"
#include "knowledge/lint/forbidden.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

constexpr int kShown = 120;

/// Start of a command, just before the binary name.
const auto kBegin =
    QStringLiteral(R"re((?:^|[\n;|&({`!])\s*(?:(?:then|do|else|if|elif|while|until|exec|command|!)\s+)*)re");

/// User directories and entries in world-writable ones. Only the node knows who owns a subdirectory of the
/// latter.
bool isUserWritable(const QString &path)
{
    static const QRegularExpression theirs(
        QStringLiteral("^/((home|run/user|var/spool/cron|export/home|Users|proc/[^/]+/(root|cwd|fd))(/|$)"
                       "|(tmp|var/tmp|dev/shm|run/lock|var/lock|var/crash)(/[^/]*)?$)"));
    return theirs.match(QDir::cleanPath(path)).hasMatch()
        || (isGlob(path) && globMatches(path, QStringLiteral("/home/anna/.kube/config")));
}

QStringList pathsOf(const QString &shell)
{
    static const QRegularExpression path(QStringLiteral(R"re((?<![\w.*?\])}:-])/[^\s"'`;|&()<>]*)re"));
    QStringList paths;
    const QString text = expandDirectories(shell);
    for (auto found = path.globalMatch(text); found.hasNext();) {
        paths.append(found.next().captured(0));
    }
    return paths;
}

QStringList userWritablePaths(const QString &shell)
{
    QStringList lintErrors;
    for (const QString &path : pathsOf(shell)) {
        lintErrors.append(unsafePathError(path));
    }
    static const QRegularExpression home(QStringLiteral(R"re((?:^|[\s=:])(~[A-Za-z_$][\w.$-]*))re"));
    if (const auto match = home.match(shell); match.hasMatch()) {
        lintErrors.append(unsafePathError(QStringLiteral("/home/") + match.captured(1)));
    }
    return lintErrors;
}

/// True if every value assigned to the variable starts with `form`.
bool alwaysAssignedAs(const QString &variable, const QString &shell, const QString &form)
{
    static const auto assigned = QStringLiteral(R"re((?<![\w$])%1=["']?)re");
    const auto count = [&shell](const QString &pattern) {
        qsizetype found = 0;
        for (auto match = QRegularExpression(pattern).globalMatch(shell); match.hasNext(); match.next()) {
            ++found;
        }
        return found;
    };
    const qsizetype all = count(assigned.arg(variable));
    const bool isRead =
        QRegularExpression(
            QStringLiteral(R"re(\b(?:for|option|setting) %1\b|\bread (?:[\w-]+ )*%1\b)re").arg(variable))
            .match(shell)
            .hasMatch();
    return all > 0 && !isRead && count(assigned.arg(variable) + form) == all;
}

QStringList userKubeconfigs(const QString &shell)
{
    static const QRegularExpression option(
        QStringLiteral(R"re((?:--kubeconfig(?:=|\s+)|\bKUBECONFIG=)["']?([^\s"';|&)]+))re"));
    static const auto roots = QStringLiteral("/(?:etc|root|var/lib/(?:kubelet|rancher|k0s))/");
    // The parameter of a shared action is checked in each fix that fills it.
    static const QRegularExpression ours(QStringLiteral(R"re(^(?:%1|\$\{?KEEP\b|\{with\.))re").arg(roots));
    static const QRegularExpression variable(QStringLiteral(R"re(^\$\{?(\w+)\}?$)re"));
    QStringList lintErrors;
    for (auto found = option.globalMatch(shell); found.hasNext();) {
        const QString file = found.next().captured(1);
        const auto named = variable.match(file);
        const bool isOurs = (ours.match(file).hasMatch() && !isUserWritable(file))
            || (named.hasMatch() && alwaysAssignedAs(named.captured(1), shell, roots));
        if (!isOurs) {
            lintErrors.append(
                QStringLiteral("a kubeconfig can make kubectl run commands, here as root: \"%1\" is "
                               "not root-only")
                    .arg(file));
        }
    }
    return lintErrors;
}

QVector<QRegularExpression> compileAll(const QStringList &patterns)
{
    QVector<QRegularExpression> result;
    for (const QString &pattern : patterns) {
        result.emplace_back(pattern);
    }
    return result;
}

QString firstOf(const QRegularExpression &pattern, const QString &shell)
{
    return pattern.match(shell).captured(0).trimmed().left(kShown);
}

struct Bare {
    QString text; ///< without single-quoted text and comments, where nothing is run or expanded
    QString commands; ///< also without command separators that are inside double quotes
};

Bare withoutLiterals(const QString &shell)
{
    Bare bare;
    QString open; // quotes and brackets
    const auto add = [&](const QString &text) {
        bare.text += text;
        const bool isWord =
            text.front().isLetterOrNumber() || QStringLiteral("$_{}\"").contains(text.front());
        bare.commands += !open.endsWith(QLatin1Char('"')) || isWord ? text : QString();
    };
    for (qsizetype i = 0; i < shell.size(); ++i) {
        const QChar c = shell.at(i);
        const QChar before = i > 0 ? shell.at(i - 1) : QLatin1Char(' ');
        const bool isQuoted = open.endsWith(QLatin1Char('"'));
        const bool isComment = c == QLatin1Char('#') && before.isSpace();
        if (c == QLatin1Char('\\')) {
            if (const QString escape = shell.mid(i++, 2); escape != u"\\\n") { // that only joins two lines
                add(escape);
            }
            continue;
        }
        if ((c == QLatin1Char('\'') || isComment) && !isQuoted) {
            const qsizetype end = shell.indexOf(isComment ? QLatin1Char('\n') : c, i + 1);
            i = end < 0 ? shell.size() : end;
            add(isComment ? QStringLiteral("\n") : QStringLiteral("''"));
            continue;
        }
        const bool opens =
            c == QLatin1Char('(') && (before == QLatin1Char('$') || (!isQuoted && !open.isEmpty()));
        if (opens || (c == QLatin1Char('"') && !isQuoted)) {
            open.append(c);
        } else if ((c == QLatin1Char('"')) || (c == QLatin1Char(')') && !isQuoted)) {
            open.chop(1);
        }
        add(c);
    }
    return bare;
}

/// Executed code that is not written in the pack.
QStringList dynamicCommands(const QString &shell)
{
    static const auto filledIn = QStringLiteral(R"re((?:"[^"]*[$`]|[$`])[^\n]*)re");
    static const auto forms = compileAll(
        {// eval and sourced files.
         kBegin + QStringLiteral(R"re((?:eval|source|\.)\s+\S+)re"),
         // A shell or interpreter whose script is interpolated or comes from elsewhere.
         QStringLiteral(R"re(\b(?:sh|bash|dash|ash|ksh|zsh|su|runuser)\s+(?:-\S+\s+)*-\w*c\s+)re") + filledIn,
         QStringLiteral(R"re(\b(?:perl|python[0-9.]*|ruby|node)\s+(?:-\S+\s+)*-\w*[ceE]\s+)re") + filledIn,
         QStringLiteral(R"re(\bawk\s+(?:-[vF]\s*\S+\s+)*)re") + filledIn,
         QStringLiteral(
             R"re(\|\s*(?:sh|bash|dash|ash|ksh|zsh|python[0-9.]*|perl)\b(?:\s+-s?)?\s*(?=$|[\n;|&)]))re"),
         kBegin + QStringLiteral(R"re((?:trap|rows|option|setting)\s+)re") + filledIn,
         // Bash arithmetic, which executes array subscripts.
         kBegin + QStringLiteral(R"re((?:let|declare|typeset)\s+\S+)re"),
         QStringLiteral(R"re((?:^|[\s;|&!])\[\[\s[^\n]*)re"),
         QStringLiteral(R"re((?:^|[\s;|&!])\(\([^\n]*)re"),
         QStringLiteral(R"re((?:\[|\btest)\s+-v\s+\S+)re")});
    static const auto quotedForms = compileAll(
        {// A file name interpolated into script text.
         QStringLiteral(R"re((?:-exec|\bxargs\b[^\n;|]*)\s(?:sh|bash|dash)\s+-c\s+'[^']*\{\}[^']*')re"),
         // GNU sed's "e" flag executes the result.
         QStringLiteral(R"re(\bsed\s+(?:-\S+\s+)*'[^']*[/|#,][gipm0-9]*e[gipm0-9]*(?:;[^']*)?')re")});
    const Bare bare = withoutLiterals(shell);
    QStringList found;
    for (const QRegularExpression &form : forms) {
        found.append(firstOf(form, bare.text));
    }
    for (const QRegularExpression &form : quotedForms) {
        found.append(firstOf(form, shell));
    }
    // "$in etcdctl": every value of the variable starts with a binary name.
    static const QRegularExpression filled(
        kBegin + QStringLiteral(R"re("?\$\{?([A-Za-z_]\w*)\}?"?(?=[\s;|&]|$))re"));
    for (auto match = filled.globalMatch(bare.commands); match.hasNext();) {
        const QString name = match.next().captured(1);
        if (!alwaysAssignedAs(name, shell, QStringLiteral("[a-z][a-z0-9-]*(?=[\\s\"'])"))) {
            found.append(QLatin1Char('$') + name);
        }
    }
    found.removeAll(QString());
    for (QString &each : found) {
        each.prepend(QStringLiteral("it would run code from outside the pack: "));
    }
    return found;
}

/// Any process can be named "kubelet".
QString namedProcesses(const QString &shell)
{
    static const QRegularExpression byName(
        kBegin + QStringLiteral(R"re((?:pkill|killall|pidof|pgrep)\b[^\n;|&)]*)re"));
    const QString found = firstOf(byName, withoutLiterals(shell).commands);
    const bool checksCgroup =
        found.contains(QLatin1String("pgrep")) && shell.contains(QLatin1String("/cgroup"));
    return found.isEmpty() || checksCgroup
        ? QString()
        : QStringLiteral(
              "process names can be spoofed: get the MainPID from systemctl, or compare /proc/N/cgroup: %1")
              .arg(found);
}

bool isCredential(const QString &path)
{
    const SecretPath *place = matchSecretPath(path);
    return place != nullptr || path.endsWith(QLatin1String("/admin.conf"));
}

/// Keys, tokens and kubeconfigs may move between root-owned directories, never to other users.
QStringList exposedCredentials(const QString &shell)
{
    static const QRegularExpression ends(QStringLiteral("(?:[\n;|(){}]|&&)+"));
    static const QRegularExpression gives(
        QStringLiteral(R"re(^(?:cp|mv|install|ln|tee|cat|dd|rsync|scp|tar|base64)\b)re"));
    static const QRegularExpression owner(QStringLiteral(
        R"re(^(?:install\b.*\s(?:-o|-g|--owner|--group)[=\s]*+"?+(?!0\b|root\b)|ch(?:own|grp)\s++(?:-\S+\s++)*+"?+(?!0\b|root\b)))re"));
    static const QRegularExpression opens(QStringLiteral(
        R"re(^(?:chmod|install)\b.*\s(?:-m\s*|--mode=)?(?:[0-7]?[0-7][0-7][1-7]|[0-7]?[0-7][1-7][0-7]|(?:[ugoa]*[goa][ugoa]*)?\+\S*r\S*)\s)re"));
    static const QRegularExpression last(QStringLiteral(R"re(>?\s*["']?([^\s"'>]+)["']?\s*$)re"));
    static const QRegularExpression ours(QStringLiteral(
        R"re(^(?:/etc/(?:kubernetes|ssl/etcd|rancher|k0s)(?:/|$)|/root(?:/|$)|/var/lib/(?:kubelet|etcd|rancher|k0s)(?:/|$)|\$|/dev/null$|[^/]))re"));
    QStringList lintErrors;
    for (const QString &piece : expandDirectories(shell).split(ends, Qt::SkipEmptyParts)) {
        const QString text = piece.trimmed();
        const QStringList paths = pathsOf(text);
        if (std::ranges::none_of(paths, isCredential)) {
            continue;
        }
        const bool leaves =
            gives.match(text).hasMatch() && !ours.match(last.match(text).captured(1)).hasMatch();
        if (leaves || owner.match(text).hasMatch() || opens.match(text).hasMatch()) {
            lintErrors.append(QStringLiteral("a credential would be readable by users other than root: %1")
                                  .arg(text.left(kShown)));
        }
    }
    if (shell.contains(QLatin1String("--print-join-command"))) {
        lintErrors.append(
            QStringLiteral("a join command is a credential: the user must create it where it is needed"));
    }
    return lintErrors;
}

} // namespace

QString unsafePathError(const QString &path)
{
    return isUserWritable(path)
        ? QStringLiteral("a non-root user can change \"%1\": unsafe for root; describe in the cause's steps "
                         "what the user must do")
              .arg(path.left(kShown))
        : QString();
}

QStringList rootShellErrors(const QString &shell)
{
    QStringList lintErrors = userWritablePaths(shell) + userKubeconfigs(shell) + dynamicCommands(shell)
        + exposedCredentials(shell) + uncheckedNumbers(shell) + QStringList{namedProcesses(shell)};
    lintErrors.removeAll(QString());
    lintErrors.removeDuplicates();
    return lintErrors;
}

QString subjectError(const QString &text, const QVector<ExpressionPtr> &conditions)
{
    if (!text.contains(QLatin1String("{subject}"))) {
        return {};
    }
    bool mayBeUserOwned = false;
    for (const ExpressionPtr &condition : conditions) {
        forEachLeaf(condition, [&mayBeUserOwned](const Expression &leaf) {
            const bool isAny = leaf.kind == Expression::Kind::Fact
                && (leaf.subject.isEmpty()
                    || globMatches(leaf.subject, QStringLiteral("/home/anna/.kube/config")));
            mayBeUserOwned = mayBeUserOwned || isAny || isUserWritable(leaf.subject);
        });
    }
    return mayBeUserOwned
        ? QStringLiteral("{subject} may be a non-root user's file: the conditions must list "
                         "the subjects, none under /home")
        : QString();
}

} // namespace gordian
