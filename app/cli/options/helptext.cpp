// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "cli/options/helptext.h"

#include "cli/clitext.h"
#include "cli/options/commandreference.h"

#include <algorithm>

namespace gordian {

namespace {

QVector<TextLine> helpSection(const QString &title, const QVector<TextLine> &lines)
{
    return lines.isEmpty() ? lines : QVector<TextLine>{{}, {Tone::Heading, 0, title}} + lines;
}

TextLine helpRow(const QString &name, const QString &summary, int width)
{
    return {Tone::Plain, 2, name.leftJustified(width) + summary, width};
}

/// The arms of two `case` statements that set `offers`: by the command, and by the previous word.
std::pair<QString, QString> completionCases()
{
    const auto arm = QStringLiteral("        %1) offers='%2' ;;\n");
    QStringList names;
    QString byCommand;
    QStringList byPrevious;
    for (const CommandEntry &entry : subcommandsOf({})) {
        QStringList options{QStringLiteral("--help")};
        CommandEntry widest = entry;
        widest.command = entry.command == Command::Clusters ? Command::ClustersAdd : entry.command;
        for (const OptionEntry &option : optionsOfCommand(widest)) {
            options += option.name;
            if (option.value.contains(u'|')) {
                byPrevious += arm.arg(QLatin1String("*:") + option.name, option.value.split(u'|').join(u' '));
            }
        }
        QStringList operands =
            entry.operands.isLower() ? entry.operands.split(u'|', Qt::SkipEmptyParts) : QStringList();
        for (const CommandEntry &below : subcommandsOf(entry.name)) {
            operands += below.name.section(u' ', 1);
        }
        names += entry.name;
        byCommand += arm.arg(entry.name, options.join(u' '));
        byPrevious +=
            operands.isEmpty() ? QString() : arm.arg(QLatin1String("2:") + entry.name, operands.join(u' '));
    }
    byPrevious.removeDuplicates();
    return {byCommand, arm.arg(QLatin1String("1:* | 2:help"), names.join(u' ')) + byPrevious.join(QString())};
}

} // namespace

QVector<TextLine> helpLines(const QString &topic)
{
    constexpr int kCommandWidth = 16;
    constexpr int kOptionWidth = 23;
    const QVector<CommandEntry> siblings = subcommandsOf(topic.section(u' ', 0, -2));
    const CommandEntry overview{
        Command::Help,
        {},
        QStringLiteral("COMMAND"),
        CliText::tr("Find the root cause of a failure in a self-managed Kubernetes cluster"),
        {}};
    const CommandEntry entry =
        siblings.value(std::ranges::find(siblings, topic, &CommandEntry::name) - siblings.cbegin(), overview);
    QVector<TextLine> commands;
    QStringList examples = entry.examples;
    for (const CommandEntry &each : subcommandsOf(entry.name)) {
        commands += helpRow(each.name.section(u' ', -1), each.summary, kCommandWidth);
        examples += each.examples.mid(0, examples.size() < 3 ? 1 : 0);
    }
    QVector<TextLine> options;
    for (const OptionEntry &each : commands.isEmpty() ? optionsOfCommand(entry) : QVector<OptionEntry>()) {
        options += helpRow(each.name + u' ' + each.value, each.summary, kOptionWidth);
    }
    const auto invocation = [](const QString &words) {
        return TextLine{Tone::Command, 2, QLatin1String("gordianctl ") + words.simplified()};
    };
    QVector<TextLine> invocations;
    std::ranges::transform(examples, std::back_inserter(invocations), invocation);
    QVector<TextLine> lines = QVector<TextLine>{{Tone::Plain, 0, entry.summary}}
        + helpSection(CliText::tr("Usage:"),
                      {invocation(QStringLiteral("%1 %2 [OPTION...]").arg(entry.name, entry.operands))})
        + helpSection(CliText::tr("Commands:"), commands) + helpSection(CliText::tr("Examples:"), invocations)
        + helpSection(CliText::tr("Options:"), options);
    if (entry.name.isEmpty()) {
        lines += helpSection(
            CliText::tr("Exit codes:"),
            {{Tone::Plain, 2,
              CliText::tr("0 healthy; 1 usage or internal error; 2 no node could be diagnosed; 3 failures "
                          "found; 4 only warnings; 5 partly checked, no problems found")}});
    }
    if (!commands.isEmpty()) {
        lines +=
            {{},
             {Tone::Plain, 0,
              CliText::tr(
                  "Add --help to a command for its options and examples. A NODE is [user@]host[:port].")}};
    }
    return lines;
}

QString completionScript(const QString &shell)
{
    const auto [byCommand, byPrevious] = completionCases();
    const QString body = QStringLiteral("    case $position:$previous in\n%1    esac\n"
                                        "    [[ $current != -* ]] || case $command in\n%2    esac\n")
                             .arg(byPrevious, byCommand);
    const auto bash = QStringLiteral(R"sh(_gordianctl() {
    local offers='' position=$COMP_CWORD command=${COMP_WORDS[1]} current=$2 previous=$3
%1    COMPREPLY=($(compgen -W "$offers" -- "$current"))
}
complete -o default -F _gordianctl gordianctl
)sh");
    const auto zsh = QStringLiteral(R"sh(#compdef gordianctl
_gordianctl() {
    local offers='' position=$((CURRENT - 1)) command=$words[2] current=$PREFIX previous=$words[CURRENT-1]
%1    compadd -- ${=offers} || _files
}
if [[ $funcstack[1] == _gordianctl ]]; then _gordianctl; return; fi
(($+functions[compdef])) || { autoload -U compinit; compinit; }
compdef _gordianctl gordianctl
)sh");
    return (shell == u"zsh" ? zsh : bash).arg(body);
}

} // namespace gordian
