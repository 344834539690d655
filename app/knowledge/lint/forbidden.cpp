// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/lint/forbidden.h"

#include "core/lists.h"
#include "core/text/glob.h"
#include "guard/referencedpaths.h"
#include "guard/secretpaths.h"

#include <QRegularExpression>
#include <QVector>

namespace gordian {

namespace {

// Commands that print file contents. Others (ls, stat, openssl with -pubout, curl --key) only use the file.
const QStringList &readers()
{
    static const QStringList names{
        QStringLiteral("cat"),     QStringLiteral("tac"),     QStringLiteral("head"),
        QStringLiteral("tail"),    QStringLiteral("grep"),    QStringLiteral("egrep"),
        QStringLiteral("fgrep"),   QStringLiteral("zcat"),    QStringLiteral("zgrep"),
        QStringLiteral("sed"),     QStringLiteral("awk"),     QStringLiteral("cut"),
        QStringLiteral("sort"),    QStringLiteral("uniq"),    QStringLiteral("od"),
        QStringLiteral("xxd"),     QStringLiteral("hexdump"), QStringLiteral("strings"),
        QStringLiteral("base64"),  QStringLiteral("dd"),      QStringLiteral("cp"),
        QStringLiteral("more"),    QStringLiteral("less"),    QStringLiteral("nl"),
        QStringLiteral("paste"),   QStringLiteral("jq"),      QStringLiteral("tee"),
        QStringLiteral("tar"),     QStringLiteral("rev"),     QStringLiteral("diff"),
        QStringLiteral("python"),  QStringLiteral("python3"), QStringLiteral("perl"),
        QStringLiteral("busybox"), QStringLiteral("setting")};
    return names;
}

struct Command {
    QString text;
    QString program;
};

/// Roughly splits a script into simple commands: enough to see which binary gets a path.
QVector<Command> commandsOf(const QString &run)
{
    static const QRegularExpression ends(QStringLiteral(R"([\n;|&(){}`]+)"));
    static const QRegularExpression skipped(QStringLiteral(
        R"(^(?:(?:if|then|else|elif|do|while|until|!|command|exec|nice|sudo|timeout\s+\S+|recall\s+\w+|ionice|\w+=\S*)\s+)+)"));
    static const QRegularExpression first(QStringLiteral(R"(^[^\s"']+)"));
    QString joined = run;
    joined.replace(QStringLiteral("\\\n"), QStringLiteral(" "));
    QVector<Command> found;
    for (const QString &piece : joined.split(ends, Qt::SkipEmptyParts)) {
        QString text = piece.trimmed();
        text.remove(skipped);
        const QString program = first.match(text).captured(0);
        found.append({text, program.mid(program.lastIndexOf(QLatin1Char('/')) + 1)});
    }
    return found;
}

bool printsOnlyFields(const Command &command)
{
    static const QRegularExpression quiet(QStringLiteral(R"(\s-[a-zA-Z]*[qlcn][a-zA-Z]*\b)"));
    if (command.program == QLatin1String("awk") || command.program == QLatin1String("setting")) {
        return true;
    }
    if (command.program.endsWith(QLatin1String("grep"))) {
        return !command.text.contains(QLatin1String(" -v"));
    }
    return command.program == QLatin1String("sed") && command.text.contains(quiet);
}

bool reads(const Command &command)
{
    static const QRegularExpression input(QStringLiteral(R"((^|[^<])<\s*["']?[$/~.\w])"));
    static const QRegularExpression noLines(QStringLiteral(R"(\s-[a-zA-Z]*[qlc][a-zA-Z]*\b)"));
    const bool quietGrep = command.program.endsWith(QLatin1String("grep")) && command.text.contains(noLines);
    return (readers().contains(command.program) && !quietGrep) || command.text.contains(input);
}

/// Was the variable computed here or validated by `number`? Any other value is external input.
bool isNumber(const QString &variable, const QString &run)
{
    const auto has = [&](const char *pattern) {
        return run.contains(QRegularExpression(QString::fromLatin1(pattern).arg(variable)));
    };
    if (has(R"re(\bnumber (?:\w+ )*%1\b)re")) {
        return true;
    }
    const bool isRead =
        has(R"re(\bread (?:-\w+ )*(?:\w+ )*%1\b)re") || has(R"re(\b(?:for|option|setting) %1\b)re");
    const bool isOther = has(R"re((?<![\w$])%1=(?!\$\(\(|[0-9]+\b))re");
    return !isRead && !isOther && has(R"re((?<![\w$])%1=)re");
}

/// The paths in a command. Shell expansions may have any value.
QStringList pathsIn(const QString &text)
{
    static const QRegularExpression path(QStringLiteral(R"re((?<![\w.*?\])}/-])/[^\s"';|)<>`]+)re"));
    static const QRegularExpression filledIn(QStringLiteral(R"re(\$\{[^}]*\}|\$\w+)re"));
    QStringList paths;
    for (auto found = path.globalMatch(text); found.hasNext();) {
        paths.append(found.next().captured(0).replace(filledIn, QStringLiteral("*")));
    }
    return paths;
}

/// The secret file that a path names or would include, as a glob or a directory read in full.
const SecretPath *secretWithin(const QString &path)
{
    if (const SecretPath *place = matchSecretPath(path)) {
        return place;
    }
    const QString directory = path.endsWith(QLatin1Char('/')) ? path : path + QLatin1Char('/');
    const QVector<SecretPath> &places = secretPaths();
    return findIf(places, [&](const SecretPath &each) {
        return globMatches(path, each.example) || each.example.startsWith(directory);
    });
}

QString violationOf(const Command &command)
{
    for (const QString &path : pathsIn(command.text)) {
        const SecretPath *secret = secretWithin(path);
        if (secret && !(secret->isKubeconfig && printsOnlyFields(command))) {
            return QStringLiteral("\"%1\" would read %2; use `certs`, `show`, ls or stat: %3")
                .arg(command.program, secret->what, command.text.left(120));
        }
    }
    return {};
}

} // namespace

QString secretIn(const QString &path)
{
    const SecretPath *place = matchSecretPath(path);
    return place ? place->what : QString();
}

QStringList forbiddenReads(const QString &run)
{
    QStringList lintErrors;
    for (const Command &command : commandsOf(expandDirectories(run))) {
        if (reads(command)) {
            lintErrors.append(violationOf(command));
        }
    }
    lintErrors.removeAll(QString());
    return lintErrors;
}

QStringList forbiddenWrites(const QString &run)
{
    QStringList lintErrors;
    for (const Command &command : commandsOf(run)) {
        // https://kubernetes.io/docs/reference/kubectl/kubectl/: its cache defaults to ~/.kube/cache.
        if (command.program == QLatin1String("kubectl")
            && !command.text.contains(QLatin1String("--cache-dir=/dev/null"))) {
            lintErrors.append(QStringLiteral("kubectl would keep a cache on the node; give it "
                                             "--cache-dir=/dev/null, and one resource type per call: %1")
                                  .arg(command.text.left(120)));
        }
    }
    return lintErrors;
}

QStringList mutatingCommands(const QString &run)
{
    static const QRegularExpression change(QStringLiteral(
        R"re(^(?:\S*/)?(?:(?:rm|rmdir|mv|cp|ln|mkdir|mktemp|touch|tee|truncate|chmod|chown|umount|modprobe|pkill|)re"
        R"re(killall|swapoff|swapon -a)\s+[^\s=]|reboot$|sed (?:-\w+ )*-i|sysctl (?:-\w+ )*(?:-w|-p|--system|\S+=)|)re"
        R"re(systemctl (?:-\S+ )*(?:start|stop|restart|reload|enable|disable|mask|unmask|kill|daemon-reload)\b))re"
        R"re(|(?:^|[\s\d])>>?\s*"?(?:\$\{?ROOT\}?"?)?/(?!dev/(?:null|std|fd/|tcp/))\w)re"));
    static const QRegularExpression awkOutput(QStringLiteral(
        R"re((?:[{};)]|\belse|\n)\s*print (?:"(?:\\.|[^"\\])*+"|(\((?:[^()]|(?1))*+\))|[^>;{}()"'\n])*+>(?! ?"/dev/std))re"));
    QStringList lintErrors;
    for (const QRegularExpressionMatch &found : awkOutput.globalMatch(run)) {
        lintErrors.append(QStringLiteral("awk would write a file; put a comparison in parentheses: %1")
                              .arg(found.captured().left(120)));
    }
    for (const Command &command : commandsOf(expandDirectories(run))) {
        if (command.text.contains(change)) {
            lintErrors.append(
                QStringLiteral("probes must be read-only; changes to the node belong in a fix: %1")
                    .arg(command.text.left(120)));
        }
    }
    return lintErrors;
}

QStringList uncheckedNumbers(const QString &run)
{
    static const QRegularExpression sum(QStringLiteral(R"re(\$\(\((?<sum>(?:[^()]|\([^()]*\))*)\)\))re"));
    static const QRegularExpression name(
        QStringLiteral(R"re((?<![\w#%])[A-Za-z_]\w*|(?<=\{)[A-Za-z_]\w*|(?<=[${])[1-9])re"));
    QStringList lintErrors;
    for (auto found = sum.globalMatch(run); found.hasNext();) {
        const QString text = found.next().captured(QStringLiteral("sum"));
        for (auto each = name.globalMatch(text); each.hasNext();) {
            const QString variable = each.next().captured(0);
            if (!isNumber(variable, run)) {
                lintErrors.append(QStringLiteral("$((%1)): bash executes array subscripts in \"%2\"; "
                                                 "call `number %2` first")
                                      .arg(text.trimmed(), variable));
            }
        }
    }
    lintErrors.removeDuplicates();
    return lintErrors;
}

QStringList uncheckedReads(const QString &run)
{
    // "$ROOT$f": the target is known only on the node, and the path has not been checked.
    static const QRegularExpression anywhere(QStringLiteral(R"re(\$\{?ROOT\}?"?\$)re"));
    QStringList lintErrors;
    for (const Command &command : commandsOf(run)) {
        if (reads(command) && command.text.contains(anywhere)) {
            lintErrors.append(QStringLiteral("\"%1\" would read a path taken from data on the node; use "
                                             "`show`, which checks who can write it: %2")
                                  .arg(command.program, command.text.left(120)));
        }
    }
    return lintErrors;
}

QStringList pseudoFileSizeTests(const QString &run)
{
    static const QRegularExpression size(
        QStringLiteral(R"((?:\[|\btest) (?:! )?-s "?(?:\$ROOT"?)?/(?:proc|sys)/[^ ;\n]*)"));
    QStringList lintErrors;
    for (auto found = size.globalMatch(run); found.hasNext();) {
        lintErrors.append(QStringLiteral("/proc and /sys files have no size; use `grep -q .`: %1")
                              .arg(found.next().captured(0)));
    }
    return lintErrors;
}

} // namespace gordian
